/* SPDX-License-Identifier: Apache-2.0 */
/* Adds up the futures of a log dir's replicas, and finds the time at which they fill it. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "core/rates/full_dirs.h"
#include "core/traffic/answers.h"
#include "rates_parts.h"

int64_t copy_final_size(const struct cluster *cl, const struct disk_replica *re)
{
	const struct disk_replica *source = cluster_disk_replica(cl,
		live_leader(cluster_partition_find(cl, re->topic, re->partition)), re->topic,
		re->partition, false, NULL);

	return source ? source->size_bytes : -1;
}

/* ---- the future of a log dir ---- */

struct dir_future {
	struct rise *v; /* by topic */
	size_t n, cap;
	double to_copy;
	bool lacks_limits;
};

static void add_rise(struct dir_future *future, struct rise rise)
{
	if (rise.per_s > 0)
		*array_push(future->v, future->n, future->cap) = rise;
}

static void add_copy(struct dir_future *future, const struct growing_log *log)
{
	double final_size = (double)copy_final_size(log->cl, log->re);

	add_rise(future, rise_up_to(log->re, log->per_s, final_size));
	if (final_size > log->size && !log->re->is_orphan)
		future->to_copy += final_size - log->size;
}

static void add_written(struct dir_future *future, const struct growing_log *log)
{
	struct disk_dir *dir = &log->br->disks->dirs[log->re->dir];
	const struct replica_growth *growth = log->growth;

	dates_take(log);
	judge_retention(log);
	if (replica_is_overdue(growth) && (!dir->overdue || growth->per_s > dir->overdue->per_s))
		dir->overdue = growth;
	dir->lacks_dates |= log_lacks_dates(log);
	future->lacks_limits |= !log_limits_are_known(log);
	add_rise(future, rise_of(log, log->per_s));
}

/* Held replicas above their mean size make up for those below it, but free no room for others. */
static double growth_after(const struct dir_future *future, dur_ms time)
{
	double held = 0, others = 0;

	for (size_t i = 0; i < future->n; i++) {
		if (future->v[i].is_held)
			held += rise_after(&future->v[i], time);
		else
			others += rise_after(&future->v[i], time);
	}
	return others + most(held, 0);
}

/* The sum is highest when the fastest replica has a whole segment too much. Returns all writes. */
static double assume_peak(struct dir_future *future)
{
	struct rise *fastest = future->v;
	double per_s = 0;

	for (size_t i = 0; i < future->n; i++) {
		per_s += future->v[i].per_s;
		if (future->v[i].per_s > fastest->per_s)
			fastest = &future->v[i];
	}
	fastest->segment_share = 1;
	return per_s;
}

/* The growth can fall again when records expire, so the steps are short while an alarm is near. */
static dur_ms time_to_take(struct dir_future *future, double bytes, dur_ms horizon)
{
	enum { PRECISION = 500, NEAR_STEPS = 25 };

	if (future->n == 0)
		return NEVER_MS;
	double per_s = assume_peak(future), missing = bytes;
	dur_ms early = 0, late = 0;

	while (missing > 0) {
		dur_ms soonest = time_of(missing / per_s);
		dur_ms step = late < DIR_ALARM_HORIZON_MS ? late / NEAR_STEPS : late;

		if (soonest > horizon - late)
			return NEVER_MS;
		early = late + soonest;
		late += dur_longer(soonest, step) + 1;
		missing = bytes - growth_after(future, late);
	}
	while (late - early > late / PRECISION + 1) {
		dur_ms middle = early + (late - early) / 2;

		if (growth_after(future, middle) >= bytes)
			late = middle;
		else
			early = middle;
	}
	return early;
}

/* Replicas in step can fill the log dir before retention deletes a segment of any of them. */
static double net_rate(const struct disk_dir *dir, const struct rise *rise)
{
	bool fills_first = rise->is_in_step && dir->until_full >= 0 && dir->until_full != NEVER_MS;

	if (!fills_first)
		return rise_net_rate(rise);
	dur_ms time = dur_longer(dir->until_full, 1);

	return most(rise_net_rate(rise), rise_after(rise, time) / written_in(1, time));
}

static double net_growth(const struct disk_dir *dir, const struct dir_future *future)
{
	double per_s = 0;

	for (size_t i = 0; i < future->n; i++)
		per_s += net_rate(dir, &future->v[i]);
	return per_s;
}

/* `volume` is the future of all log dirs that share its space. */
static void forecast_dir(struct disk_dir *dir, struct dir_future *volume)
{
	int64_t room = disk_dir_space(dir).usable;
	double written = written_in(dir->volume_written_per_s, (dur_ms)2 * FILLING_MS);

	dir->may_fill = room >= 0 && written > (double)room;
	dir->until_full = -1;
	if (room >= 0 && !volume->lacks_limits)
		dir->until_full = time_to_take(volume, (double)room, (dur_ms)YEARS_MS);
	dir->volume_growth_per_s = net_growth(dir, volume);
}

/* The caller frees the rises. */
static struct dir_future future_of_volume(
	const struct disks *ds, const struct disk_dir *dir, const struct dir_future *futures)
{
	struct dir_future volume = { 0 };

	for (size_t d = 0; d < ds->n_dirs; d++) {
		if (!disk_dirs_share_space(dir, &ds->dirs[d]))
			continue;
		for (size_t i = 0; i < futures[d].n; i++)
			add_rise(&volume, futures[d].v[i]);
		volume.to_copy += futures[d].to_copy;
		volume.lacks_limits |= futures[d].lacks_limits;
	}
	return volume;
}

/* ---- the alarm ---- */

int64_t dir_leaving_bytes(
	const struct cluster *cl, const struct broker *br, const struct disk_dir *dir)
{
	const struct disks *ds = br->disks;
	int64_t bytes = 0;

	for (size_t i = 0; i < ds->n_replicas; i++) {
		const struct disk_replica *re = &ds->replicas[i];

		if (!disk_dirs_share_space(&ds->dirs[re->dir], dir) || re->is_future)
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

static void add_samples(
	struct dir_future futures[FUTURES], struct growing_log *log, struct replica_growth *growth)
{
	for (int i = 0; i < FUTURES; i++) {
		if (rate_for(growth, i) <= 0)
			continue;
		if (log->growth != growth)
			growing_log_move(log, growth);
		add_rise(&futures[i], rise_of(log, rate_for(growth, i)));
	}
}

/* The topic that adds most within `time`, or NULL. */
static const char *main_topic(const struct dir_future *future, dur_ms time)
{
	const char *topic = NULL;
	double sum = 0, largest = 0;

	for (size_t i = 0; i < future->n; i++) {
		const struct rise *rise = &future->v[i];

		if (i > 0 && rise->topic != rise[-1].topic)
			sum = 0;
		sum += rise_after(rise, dur_longer(time, 1));
		bool is_last = i + 1 == future->n || rise->topic != rise[1].topic;

		if (is_last && sum > largest) {
			largest = sum;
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
		if (disk_dirs_share_space(&ds->dirs[ds->replicas[ds->growing[i].at].dir], dir) &&
			!ds->growing[i].is_copy)
			add_samples(futures, &log, &ds->growing[i]);
	for (int i = 0; i < FUTURES; i++)
		times[i] = time_to_take(&futures[i], room, DIR_ALARM_HORIZON_MS);
	outlook.left = times[PRESENT];
	memcpy(outlook.by_sample, times, sizeof(outlook.by_sample));
	qsort(outlook.by_sample, (size_t)outlook.n_samples, sizeof(dur_ms), time_cmp);
	dir->alarm = dir_alarm_of(cl, dir, &outlook);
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
	bool is_short = room < written_in(dir->volume_written_per_s, DIR_ALARM_HORIZON_MS);

	dir->filler = NULL;
	if (usable < 0 || (!is_short && dir->last_alarm.by_time == DIR_FINE)) {
		dir->alarm = dir_alarm_of(cl, dir, NULL);
		return;
	}
	if (future->to_copy > 0)
		room = least(usable, room + (double)dir_leaving_bytes(cl, br, dir));
	if (room < 0)
		dir->alarm = dir_alarm_of(cl, dir, &(struct dir_outlook){ .overflows = true });
	else
		judge_samples(cl, br, dir, room);
}

static void begin_dirs(const struct disks *ds)
{
	for (size_t i = 0; i < ds->n_dirs; i++) {
		ds->dirs[i].overdue = NULL;
		ds->dirs[i].lacks_dates = false;
		ds->dirs[i].written_per_s = 0;
	}
	for (size_t i = 0; i < ds->n_growing; i++) {
		struct disk_dir *dir = &ds->dirs[ds->replicas[ds->growing[i].at].dir];

		dir->written_per_s += most((double)ds->growing[i].per_s, 0);
	}
	for (struct disk_dir *dir = ds->dirs; dir < ds->dirs + ds->n_dirs; dir++) {
		dir->volume_written_per_s = 0;
		for (size_t i = 0; i < ds->n_dirs; i++)
			if (disk_dirs_share_space(dir, &ds->dirs[i]))
				dir->volume_written_per_s += ds->dirs[i].written_per_s;
	}
}

void forecast_dirs(const struct cluster *cl, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct dir_future *futures = mem_array(ds->n_dirs + 1, sizeof(*futures));
	struct growing_log log = growing_log_begin(cl, br);

	begin_dirs(ds);
	mark_replicas_in_step(cl, br);
	for (size_t i = 0; i < ds->n_growing; i++) {
		struct replica_growth *growth = &ds->growing[i];

		if (growth->per_s <= 0 && !growth->is_copy)
			continue;
		growing_log_move(&log, growth);
		if (growth->is_copy)
			add_copy(&futures[log.re->dir], &log);
		else
			add_written(&futures[log.re->dir], &log);
	}
	for (size_t i = 0; i < ds->n_dirs; i++) {
		struct disk_dir *dir = &ds->dirs[i];
		struct dir_future volume = future_of_volume(ds, dir, futures);

		forecast_dir(dir, &volume);
		dir->growth_per_s = dir->volume_growth_per_s;
		if (volume.n > futures[i].n)
			dir->growth_per_s = net_growth(dir, &futures[i]);
		judge_dir(cl, br, dir, &volume);
		mem_free(&volume.v);
	}
	for (size_t i = 0; i < ds->n_dirs; i++)
		mem_free(&futures[i].v);
	mem_free(&futures);
}
