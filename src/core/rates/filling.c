/* SPDX-License-Identifier: Apache-2.0 */
/* Forecasts how far the replicas of a log dir will still grow. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "core/traffic/answers.h"

/* ---- the size of one replica ---- */

static double least(double a, double b)
{
	return a < b ? a : b;
}

static double written_in(double per_s, dur_ms time)
{
	return time == NEVER_MS ? HUGE_VAL : per_s * (double)time / 1000;
}

/* What retention always keeps. */
static double kept_bytes(const struct retention *re, double per_s)
{
	return least(written_in(per_s, re->local.ms),
		re->local.bytes == NEVER_MS ? HUGE_VAL : (double)re->local.bytes);
}

/* Kafka deletes only whole segments, and only at its next check. */
static double extra_bytes(const struct retention *re, dur_ms check_interval, double per_s)
{
	return least((double)re->segment_bytes, written_in(per_s, re->segment_ms)) +
		written_in(per_s, check_interval);
}

static int64_t peak_bytes(const struct retention *re, dur_ms check_interval, double per_s)
{
	double peak = kept_bytes(re, per_s) + extra_bytes(re, check_interval, per_s);

	if (re->local.ms < 0 || re->local.bytes < 0)
		return -1;
	return peak < (double)NEVER_MS / 2 ? (int64_t)peak : NEVER_MS;
}

int64_t retention_peak(const struct retention *re, const struct broker *br, double per_s)
{
	return peak_bytes(re, retention_check_interval(br), per_s);
}

int64_t copy_final_size(const struct cluster *cl, const struct disk_replica *re)
{
	const struct disk_replica *source = cluster_disk_replica(cl,
		live_leader(cluster_partition_find(cl, re->topic, re->partition)), re->topic,
		re->partition, false, NULL);

	return source ? source->size_bytes : -1;
}

/* ---- retention that doesn't work ---- */

/* However often Kafka checks, an upload to remote storage takes a moment. */
enum { LEAST_PATIENCE_MS = 8000 };

static uint32_t hash_of(struct retention_limits limits)
{
	const uint64_t odd = UINT64_C(0x9e3779b97f4a7c15);

	return (uint32_t)((((uint64_t)limits.ms * odd + (uint64_t)limits.bytes) * odd) >> 32);
}

/* A log may be large because producers were faster before. So only waiting tests a time limit. */
static void judge_retention(
	struct replica_growth *growth, const struct broker *br, const struct retention *limits)
{
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	struct retention_watch *watch = &growth->retention;
	double per_s = (double)growth->per_s;
	double closed = (double)re->size_bytes - (double)limits->segment_bytes;

	if (limits->local.ms < 0 || limits->local.bytes < 0)
		return;
	bool is_first = watch->state == RETENTION_UNJUDGED;
	bool has_new_limits = !is_first && watch->limits != hash_of(limits->local);

	watch->limits = hash_of(limits->local);
	/* Kafka pauses retention while a replica moves to another log dir. */
	if (closed <= kept_bytes(limits, per_s) || has_new_limits ||
		disks_replica(br->disks, re->topic, re->partition, true)) {
		watch->state = RETENTION_HOLDS;
		watch->time = 0;
		return;
	}
	dur_ms patience = dur_longer(2 * retention_check_interval(br), LEAST_PATIENCE_MS);
	double excess = closed - (double)limits->local.bytes;

	if (is_first)
		watch->time = dur_sooner(
			watch->time, time_of((closed - kept_bytes(limits, per_s)) / per_s));
	bool is_too_large = excess > 0 && watch->time >= patience;
	bool is_too_old = watch->time - patience >= limits->local.ms;

	if (is_too_large || is_too_old)
		watch->state = RETENTION_FAILS;
	else if (is_first && excess > written_in(per_s, patience))
		watch->state = RETENTION_SUSPECT;
	else if (watch->state != RETENTION_SUSPECT)
		watch->state = RETENTION_DUE;
}

bool replica_is_overdue(const struct replica_growth *growth)
{
	return growth && growth->retention.state >= RETENTION_SUSPECT;
}

/* ---- the future of a log dir ---- */

/* A replica grows at this rate until it has taken `room`. */
struct rise {
	double per_s, room;
	const char *topic;
};

struct dir_future {
	struct rise *v;
	size_t n, cap;
	/* The replicas that retention holds. Some are above their mean size, and some below. */
	struct rise held;
	double fastest_held;
	double written, to_copy;
	bool lacks_limits;
};

/* What a forecast reads of one replica. It moves along the replicas of a broker. */
struct growing_log {
	const struct cluster *cl;
	const struct broker *br;
	dur_ms check_interval;

	/* Of the topic. */
	struct retention limits;
	const struct topic_logs *logs;

	const struct replica_growth *growth;
	const struct disk_replica *re;
	bool is_untrimmed; /* if the log's start is unknown, the alarm is late rather than false */
};

static struct growing_log growing_log_begin(const struct cluster *cl, const struct broker *br)
{
	return (struct growing_log){
		.cl = cl, .br = br, .check_interval = retention_check_interval(br)
	};
}

static void growing_log_move(struct growing_log *log, const struct replica_growth *growth)
{
	const struct disk_replica *re = &log->br->disks->replicas[growth->at];

	if (!log->re || log->re->topic != re->topic) {
		log->limits = retention_of(cluster_topic_find(log->cl, re->topic), log->br);
		log->logs = logs_find(log->cl->traffic, re->topic);
	}
	const struct partition_log *offsets = logs_partition(log->logs, re->partition);

	log->growth = growth;
	log->re = re;
	log->is_untrimmed = !growth->has_shrunk && offsets && offsets->range.start == 0;
}

static void add_rise(struct dir_future *future, const char *topic, double per_s, double room)
{
	if (per_s > 0 && room > 0)
		*array_push(future->v, future->n, future->cap) =
			(struct rise){ .per_s = per_s, .room = room, .topic = topic };
}

static void add_limited(struct dir_future *future, const struct growing_log *log, double per_s)
{
	const struct retention *limits = &log->limits;
	const char *topic = log->re->topic;
	double size = (double)log->re->size_bytes;
	double kept = kept_bytes(limits, per_s),
	       extra = extra_bytes(limits, log->check_interval, per_s);

	if (log->is_untrimmed) {
		add_rise(future, topic, per_s, kept + extra - size);
	} else if (size < kept) { /* retention deletes at the mean rate of the past */
		add_rise(future, topic, per_s - size / written_in(1, limits->local.ms),
			kept + extra / 2 - size);
	} else {
		future->held.per_s += per_s;
		future->held.room += extra / 2 - least(size - kept, extra);
		if (per_s > future->fastest_held) {
			future->fastest_held = per_s;
			future->held.topic = topic;
		}
	}
}

/* False: the log's limits are unknown, so nothing is added. */
static bool add_writes(struct dir_future *future, const struct growing_log *log, double per_s)
{
	int64_t peak = peak_bytes(&log->limits, log->check_interval, per_s);

	if (peak < 0)
		return false;
	if (replica_is_overdue(log->growth))
		add_rise(future, log->re->topic, per_s, HUGE_VAL);
	else if (!log->limits.compacts || peak != NEVER_MS)
		add_limited(future, log, per_s);
	else if (!log->growth->has_shrunk) /* the cleaner starts when half of the log is new */
		add_rise(future, log->re->topic, per_s,
			(double)log->re->size_bytes + (double)log->limits.segment_bytes);
	return true;
}

static void add_replica(
	struct dir_future *future, struct growing_log *log, struct replica_growth *growth)
{
	const struct broker *br = log->br;
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	struct disk_dir *dir = &br->disks->dirs[re->dir];
	double per_s = (double)growth->per_s;

	if (per_s > 0)
		future->written += per_s;
	if (growth->is_copy) {
		double missing = (double)copy_final_size(log->cl, re) - (double)re->size_bytes;

		add_rise(future, re->topic, per_s, missing);
		if (missing > 0 && !re->is_orphan)
			future->to_copy += missing;
		return;
	}
	growing_log_move(log, growth);
	judge_retention(growth, br, &log->limits);
	if (replica_is_overdue(growth) && (!dir->overdue || growth->per_s > dir->overdue->per_s))
		dir->overdue = growth;
	if (!add_writes(future, log, per_s)) {
		future->lacks_limits = true;
		add_rise(future, re->topic, per_s, HUGE_VAL);
	}
}

static int rise_cmp(const void *a, const void *b)
{
	const struct rise *x = a, *y = b;

	return (x->room / x->per_s > y->room / y->per_s) -
		(x->room / x->per_s < y->room / y->per_s);
}

static double sum_of_rates(const struct dir_future *future)
{
	double sum = 0;

	for (size_t i = 0; i < future->n; i++)
		sum += future->v[i].per_s;
	return sum;
}

/* The rate falls each time a replica reaches its limit. */
static dur_ms time_to_take(struct dir_future *future, double bytes)
{
	add_rise(future, future->held.topic, future->held.per_s, future->held.room);
	double per_s = sum_of_rates(future);

	if (future->n > 1)
		qsort(future->v, future->n, sizeof(*future->v), rise_cmp);
	for (size_t i = 0; i < future->n && per_s > 0; i++) {
		if (bytes / per_s <= future->v[i].room / future->v[i].per_s)
			return time_of(bytes / per_s);
		bytes -= future->v[i].room;
		per_s -= future->v[i].per_s;
	}
	return NEVER_MS;
}

static void forecast_dir(struct disk_dir *dir, struct dir_future *future)
{
	int64_t room = disk_dir_space(dir).usable;

	dir->growth_per_s = sum_of_rates(future);
	dir->may_fill =
		room >= 0 && written_in(future->written, (dur_ms)2 * FILLING_MS) > (double)room;
	dir->until_full =
		room < 0 || future->lacks_limits ? -1 : time_to_take(future, (double)room);
}

/* ---- the alarm ---- */

int64_t dir_leaving_bytes(
	const struct cluster *cl, const struct broker *br, const struct disk_dir *dir)
{
	const struct disks *ds = br->disks;
	int64_t bytes = 0;

	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *re = &ds->replicas[i];

		if (&ds->dirs[re->dir] != dir || re->is_future)
			continue;
		const struct partition *pt = cluster_partition_find(cl, re->topic, re->partition);
		bool is_removed = pt && ids_has(partition_removing(pt), pt->n_removing, br->id);

		if (is_removed || disks_replica(ds, re->topic, re->partition, true))
			bytes = disk_bytes_plus(bytes, re->size_bytes);
	}
	return bytes;
}

/* An alarm has one future for each sample, and one at the present rates. */
enum { PRESENT = DISK_SAMPLES, FUTURES };

static double rate_for(const struct replica_growth *growth, int future)
{
	if (future == PRESENT || growth->record_bytes > 0 || growth->samples[future] < 0)
		return (double)growth->per_s;
	return (double)growth->samples[future];
}

static void add_samples(struct dir_future futures[FUTURES], struct growing_log *log,
	const struct replica_growth *growth)
{
	for (int i = 0; i < FUTURES; i++) {
		if (rate_for(growth, i) <= 0)
			continue;
		if (log->growth != growth)
			growing_log_move(log, growth);
		bool has_limits = add_writes(&futures[i], log, rate_for(growth, i));

		if (!has_limits && !growth->has_shrunk) /* the disk is the only evidence */
			add_rise(&futures[i], log->re->topic, rate_for(growth, i), HUGE_VAL);
	}
}

static int topic_cmp(const void *a, const void *b)
{
	return strcmp(((const struct rise *)a)->topic, ((const struct rise *)b)->topic);
}

/* The topic that adds most within `time`, or NULL. */
static const char *main_topic(struct dir_future *future, dur_ms time)
{
	const char *topic = NULL;
	double sum = 0, most = 0;

	if (future->n > 1)
		qsort(future->v, future->n, sizeof(*future->v), topic_cmp);
	for (size_t i = 0; i < future->n; i++) {
		const struct rise *rise = &future->v[i];

		if (i > 0 && rise->topic != rise[-1].topic)
			sum = 0;
		sum += least(rise->room, written_in(rise->per_s, dur_longer(time, 1)));
		if (sum > most) {
			most = sum;
			topic = rise->topic;
		}
	}
	return topic;
}

static int time_cmp(const void *a, const void *b)
{
	dur_ms x = *(const dur_ms *)a, y = *(const dur_ms *)b;

	return (x > y) - (x < y);
}

/* `room` is what the copies leave. */
static void judge_samples(
	const struct cluster *cl, const struct broker *br, struct disk_dir *dir, double room)
{
	const struct disks *ds = br->disks;
	struct dir_outlook outlook = { .n_samples = ds->n_samples };
	struct dir_future futures[FUTURES] = { 0 };
	struct growing_log log = growing_log_begin(cl, br);
	dur_ms times[FUTURES];

	for (size_t i = 0; i < ds->n_growing; i++)
		if (&ds->dirs[ds->replicas[ds->growing[i].at].dir] == dir &&
			!ds->growing[i].is_copy)
			add_samples(futures, &log, &ds->growing[i]);
	for (int i = 0; i < FUTURES; i++)
		times[i] = time_to_take(&futures[i], room);
	outlook.left = times[PRESENT];
	memcpy(outlook.by_sample, times, sizeof(outlook.by_sample));
	qsort(outlook.by_sample, (size_t)outlook.n_samples, sizeof(dur_ms), time_cmp);
	dir->alarm = dir_alarm_of(dir, &outlook);
	for (int i = PRESENT; i >= 0; i--) {
		if (dir->alarm.by_time != DIR_FINE && times[i] == dir->alarm.left && !dir->filler)
			dir->filler = main_topic(&futures[i], times[i]);
		mem_free(&futures[i].v);
	}
}

/* Only a log dir that is short of room costs a second pass over its replicas. */
static void judge_dir(const struct cluster *cl, const struct broker *br, struct disk_dir *dir,
	const struct dir_future *future)
{
	double usable = (double)disk_dir_space(dir).usable, room = usable - future->to_copy;
	bool is_short = room < written_in(future->written, DIR_ALARM_HORIZON_MS);

	dir->filler = NULL;
	if (usable < 0 || (!is_short && dir->last_alarm.by_time == DIR_FINE)) {
		dir->alarm = dir_alarm_of(dir, NULL);
		return;
	}
	if (future->to_copy > 0)
		room = least(usable, room + (double)dir_leaving_bytes(cl, br, dir));
	if (room < 0)
		dir->alarm = dir_alarm_of(dir, &(struct dir_outlook){ .overflows = true });
	else
		judge_samples(cl, br, dir, room);
}

void forecast_dirs(const struct cluster *cl, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct dir_future *futures = mem_array(ds->n_dirs + 1, sizeof(*futures));
	struct growing_log log = growing_log_begin(cl, br);

	for (size_t i = 0; i < ds->n_dirs; i++)
		ds->dirs[i].overdue = NULL;
	for (size_t i = 0; i < ds->n_growing; i++)
		if (ds->growing[i].per_s > 0 || ds->growing[i].is_copy)
			add_replica(&futures[ds->replicas[ds->growing[i].at].dir], &log,
				&ds->growing[i]);
	for (size_t i = 0; i < ds->n_dirs; i++) {
		forecast_dir(&ds->dirs[i], &futures[i]);
		judge_dir(cl, br, &ds->dirs[i], &futures[i]);
		mem_free(&futures[i].v);
	}
	mem_free(&futures);
}
