/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the limits of logs, and forecasts how far the replicas of a log dir will still grow. */
#include "core/traffic/retention.h"

#include <math.h>
#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "core/traffic/configs.h"
#include "core/traffic/rates.h"
#include "traffic_parts.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };
enum {
	USUAL_CHECK_MS = 5 * MINUTE_MS,
	USUAL_SEGMENT_BYTES = 1 << 30,
	USUAL_ROLL_MS = 168 * HOUR_MS
};

/* ---- limits ---- */

int64_t retention_limit(const char *text, int64_t unit)
{
	int64_t n;

	if (!text || !str_to_i64(text, INT64_MIN, INT64_MAX, &n))
		return -1;
	return n < 0 || n > INT64_MAX / unit ? NEVER_MS : n * unit;
}

static int64_t known_or(int64_t limit, int64_t otherwise)
{
	return limit >= 0 ? limit : otherwise;
}

static int64_t topic_limit(const struct topic *tp, const struct broker *br, const char *broker_key)
{
	return retention_limit(topic_log_setting(tp, br, broker_key), 1);
}

static int64_t broker_limit(const struct broker *br, const char *key, int64_t unit)
{
	return retention_limit(broker_setting(br, key), unit);
}

int64_t retention_default(const struct broker *br, const char *key)
{
	if (str_same(key, "segment.ms"))
		return known_or(broker_limit(br, "log.roll.ms", 1),
			broker_limit(br, "log.roll.hours", HOUR_MS));
	if (str_same(key, "retention.bytes"))
		return broker_limit(br, "log.retention.bytes", 1);
	if (!str_same(key, "retention.ms"))
		return -1;
	return known_or(broker_limit(br, "log.retention.ms", 1),
		known_or(broker_limit(br, "log.retention.minutes", MINUTE_MS),
			broker_limit(br, "log.retention.hours", HOUR_MS)));
}

static int64_t time_limit(const struct topic *tp, const struct broker *br, const char *key)
{
	return known_or(retention_limit(kafka_config_find(&tp->config, key), 1),
		retention_default(br, key));
}

/* -2 stands for the limit of the whole log. */
static int64_t local_limit(
	const struct topic *tp, const struct broker *br, const char *broker_key, int64_t of_all)
{
	const char *text = topic_is_tiered(tp) ? topic_log_setting(tp, br, broker_key) : NULL;

	return !text || str_same(text, "-2") ? of_all : retention_limit(text, 1);
}

struct retention retention_of(const struct topic *tp, const struct broker *br)
{
	struct retention re = { { -1, -1 }, { -1, -1 }, USUAL_SEGMENT_BYTES, USUAL_ROLL_MS, false };

	if (!tp || !br || !fact_is_known(&tp->config_fact))
		return re;
	const char *policy = topic_log_setting(tp, br, "log.cleanup.policy");

	re.compacts = config_has_word(policy, "compact");
	re.segment_bytes = known_or(topic_limit(tp, br, "log.segment.bytes"), re.segment_bytes);
	re.segment_ms = known_or(time_limit(tp, br, "segment.ms"), re.segment_ms);
	re.all.bytes = topic_limit(tp, br, "log.retention.bytes");
	re.all.ms = time_limit(tp, br, "retention.ms");
	if (policy && !config_has_word(policy, "delete"))
		re.all = (struct retention_limits){ NEVER_MS, NEVER_MS };
	re.local.ms = local_limit(tp, br, "log.local.retention.ms", re.all.ms);
	re.local.bytes = local_limit(tp, br, "log.local.retention.bytes", re.all.bytes);
	return re;
}

const char *const tiering_keys[] = { "remote.storage.enable", "confluent.tier.enable",
	"redpanda.remote.write", "redpanda.remote.read", NULL };

/* Redpanda lists remote storage as a log dir. */
static bool has_remote_dir(const struct broker *br, const char *topic)
{
	size_t n = 0;
	const struct disk_replica *v = br && br->disks ? disks_topic(br->disks, topic, &n) : NULL;

	for (size_t i = 0; v && i < n; i++)
		if (str_starts(br->disks->dirs[v[i].dir].path, "remote://"))
			return true;
	return false;
}

bool topic_has_remote_data(const struct cluster *cl, const struct topic *tp)
{
	const struct described_topic *dt = described_find(cl, tp->name);

	for (const char *const *key = tiering_keys; *key; key++) {
		const char *value = dt ? config_after(dt, (struct config_edits){ 0 }, *key)
				       : kafka_config_find(&tp->config, *key);

		if (config_has_word(value, "true"))
			return true;
	}
	for (size_t i = 0; tp->n_parts > 0 && i < tp->parts[0].n_replicas; i++)
		if (has_remote_dir(cluster_broker_find(cl, tp->parts[0].ids[i]), tp->name))
			return true;
	return topic_is_tiered(tp);
}

dur_ms retention_check_interval(const struct broker *br)
{
	dur_ms interval = broker_limit(br, "log.retention.check.interval.ms", 1);

	return interval >= 0 && interval < OFFSET_MAX ? interval : USUAL_CHECK_MS;
}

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
static double extra_bytes(const struct retention *re, const struct broker *br, double per_s)
{
	return least((double)re->segment_bytes, written_in(per_s, re->segment_ms)) +
		written_in(per_s, retention_check_interval(br));
}

int64_t retention_peak(const struct retention *re, const struct broker *br, double per_s)
{
	double peak = kept_bytes(re, per_s) + extra_bytes(re, br, per_s);

	if (re->local.ms < 0 || re->local.bytes < 0)
		return -1;
	return peak < (double)NEVER_MS / 2 ? (int64_t)peak : NEVER_MS;
}

int64_t copy_final_size(const struct cluster *cl, const struct disk_replica *re)
{
	const struct disk_replica *source = cluster_disk_replica(cl,
		live_leader(cluster_partition_find(cl, re->topic, re->partition)), re->topic,
		re->partition, false, NULL);

	return source ? source->size_bytes : -1;
}

/* ---- the future of a log dir ---- */

/* A replica grows at this rate until it has taken `room`. */
struct rise {
	double per_s, room;
};

struct dir_future {
	struct rise *v;
	size_t n, cap;
	/* The replicas that retention holds. Some are above their mean size, and some below. */
	struct rise held;
	double written;
	bool lacks_limits;
};

static void add_rise(struct dir_future *future, double per_s, double room)
{
	if (per_s > 0 && room > 0)
		*array_push(future->v, future->n, future->cap) = (struct rise){ per_s, room };
}

/* If the log's start is unknown, the alarm is late rather than false. */
static void add_limited(struct dir_future *future, const struct cluster *cl,
	const struct broker *br, const struct replica_growth *growth,
	const struct retention *limits)
{
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	const struct partition_log *log = traffic_log(cl->traffic, re->topic, re->partition);
	double per_s = (double)growth->per_s, size = (double)re->size_bytes;
	double kept = kept_bytes(limits, per_s), extra = extra_bytes(limits, br, per_s);

	if (!growth->has_shrunk && log && log->range.start == 0) {
		add_rise(future, per_s, kept + extra - size);
	} else if (size < kept) { /* retention deletes at the mean rate of the past */
		add_rise(future, per_s - size / written_in(1, limits->local.ms),
			kept + extra / 2 - size);
	} else {
		future->held.per_s += per_s;
		future->held.room += extra / 2 - least(size - kept, extra);
	}
}

static void add_replica(struct dir_future *future, const struct cluster *cl,
	const struct broker *br, const struct replica_growth *growth)
{
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	struct retention limits = retention_of(cluster_topic_find(cl, re->topic), br);
	double per_s = (double)growth->per_s, size = (double)re->size_bytes;

	future->written += per_s;
	if (growth->is_copy) {
		add_rise(future, per_s, (double)copy_final_size(cl, re) - size);
	} else if (retention_peak(&limits, br, per_s) < 0) {
		future->lacks_limits = true;
		add_rise(future, per_s, HUGE_VAL);
	} else if (limits.compacts && retention_peak(&limits, br, per_s) == NEVER_MS) {
		/* The cleaner starts when half of the log is new. */
		add_rise(future, per_s,
			growth->has_shrunk ? 0 : size + (double)limits.segment_bytes);
	} else {
		add_limited(future, cl, br, growth, &limits);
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
	add_rise(future, future->held.per_s, future->held.room);
	dir->until_full =
		room < 0 || future->lacks_limits ? -1 : time_to_take(future, (double)room);
}

void forecast_dirs(const struct cluster *cl, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct dir_future *futures = mem_array(ds->n_dirs + 1, sizeof(*futures));

	for (size_t i = 0; i < ds->n_growing; i++)
		if (ds->growing[i].per_s > 0)
			add_replica(&futures[ds->replicas[ds->growing[i].at].dir], cl, br,
				&ds->growing[i]);
	for (size_t i = 0; i < ds->n_dirs; i++) {
		forecast_dir(&ds->dirs[i], &futures[i]);
		mem_free(&futures[i].v);
	}
	mem_free(&futures);
}
