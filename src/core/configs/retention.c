/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the limits of logs. */
#include "core/configs/retention.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "core/configs/configs.h"
#include "core/traffic/answers.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };
enum {
	USUAL_CHECK_MS = 5 * MINUTE_MS,
	USUAL_SEGMENT_BYTES = 1 << 30,
	USUAL_ROLL_MS = 168 * HOUR_MS
};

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

const char *retention_default_key(const struct broker *br, const char *key)
{
	if (str_same(key, "segment.ms"))
		return broker_setting(br, "log.roll.ms") ? "log.roll.ms" : "log.roll.hours";
	if (str_same(key, "retention.bytes"))
		return "log.retention.bytes";
	if (!str_same(key, "retention.ms"))
		return NULL;
	if (broker_setting(br, "log.retention.ms"))
		return "log.retention.ms";
	if (broker_setting(br, "log.retention.minutes"))
		return "log.retention.minutes";
	return "log.retention.hours";
}

int64_t retention_default(const struct broker *br, const char *key)
{
	const char *broker_key = retention_default_key(br, key);

	if (!broker_key)
		return -1;
	if (str_ends(broker_key, ".hours"))
		return broker_limit(br, broker_key, HOUR_MS);
	if (str_ends(broker_key, ".minutes"))
		return broker_limit(br, broker_key, MINUTE_MS);
	return broker_limit(br, broker_key, 1);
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

static bool dir_has_topic(const struct disks *ds, size_t dir, const char *topic)
{
	size_t n = 0;
	const struct disk_replica *v = disks_topic(ds, topic, &n);

	for (size_t i = 0; i < n; i++)
		if (v[i].dir == dir)
			return true;
	return false;
}

/* Redpanda lists remote storage as a log dir. */
static bool has_remote_dir(const struct broker *br, const char *topic)
{
	const struct disks *ds = br ? br->disks : NULL;

	for (size_t i = 0; ds && i < ds->n_dirs; i++)
		if (str_starts(ds->dirs[i].path, "remote://") && dir_has_topic(ds, i, topic))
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

enum know topic_remote_data(const struct cluster *cl, const struct topic *tp)
{
	if (topic_has_remote_data(cl, tp))
		return KNOW_PRESENT;
	if (!fact_is_known(&tp->config_fact) && cluster_has_tiering(cl))
		return KNOW_UNKNOWN;
	return KNOW_ABSENT;
}

dur_ms compaction_lag(const struct topic *tp, const struct broker *br)
{
	const char *text = kafka_config_find(&tp->config, "min.compaction.lag.ms");

	if (!text)
		text = broker_setting(br, "log.cleaner.min.compaction.lag.ms");
	return known_or(retention_limit(text, 1), 0);
}

dur_ms retention_check_interval(const struct broker *br)
{
	dur_ms interval = broker_limit(br, "log.retention.check.interval.ms", 1);

	return interval >= 0 && interval < OFFSET_MAX ? interval : USUAL_CHECK_MS;
}
