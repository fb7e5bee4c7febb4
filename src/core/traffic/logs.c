/* SPDX-License-Identifier: Apache-2.0 */
/* The samples of each partition's end, and its offsets at probed times. */
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"

static const struct log_range unknown_range = { -1, -1, -1 };

struct topic_logs *logs_need(struct traffic *tr, const char *topic)
{
	struct topic_logs *logs = map_find(tr->logs, topic);

	if (!logs) {
		logs = mem_dup(&(struct topic_logs){ .name = mem_strdup(topic) }, sizeof(*logs));
		map_set(tr->logs, topic, logs);
	}
	return logs;
}

static size_t place_of(const struct topic_logs *logs, int32_t partition)
{
	if ((size_t)partition < logs->n && logs->v[partition]->partition == partition)
		return (size_t)partition;
	return lower_bound(i, logs->n, logs->v[i]->partition < partition);
}

struct partition_log *log_need(struct traffic *tr, struct topic_logs *logs, int32_t partition)
{
	size_t at = place_of(logs, partition);

	if (at == logs->n || logs->v[at]->partition != partition) {
		struct partition_log log = { logs->name, partition, .range = unknown_range,
			.incoming = unknown_range, .leader_end = -1, .incoming_leader_end = -1 };

		array_insert(logs->v, logs->n, at);
		logs->v[at] = mem_dup(&log, sizeof(log));
	}
	logs->v[at]->used = tr->round;
	return logs->v[at];
}

const struct topic_logs *logs_find(const struct traffic *tr, const char *topic)
{
	return map_find(tr->logs, topic);
}

struct partition_log *logs_partition(const struct topic_logs *logs, int32_t partition)
{
	size_t at = logs ? place_of(logs, partition) : 0;

	return logs && at < logs->n && logs->v[at]->partition == partition ? logs->v[at] : NULL;
}

struct partition_log *log_find(const struct traffic *tr, const char *topic, int32_t partition)
{
	return logs_partition(logs_find(tr, topic), partition);
}

const struct partition_log *traffic_log(
	const struct traffic *tr, const char *topic, int32_t partition)
{
	return log_find(tr, topic, partition);
}

static void log_free(struct partition_log **pp)
{
	mem_free(&(*pp)->probes);
	mem_free(&(*pp)->dates);
	mem_free(&(*pp)->earlier_probes);
	mem_free(pp);
}

void logs_free(void *p)
{
	struct topic_logs *logs = p;

	while (logs->n > 0)
		log_free(&logs->v[--logs->n]);
	mem_free(&logs->v);
	mem_free(&logs->name);
	mem_free(&logs);
}

void logs_begin(struct traffic *tr)
{
	void *value;

	for (struct map_iter it = map_iter(tr->logs); map_next(&it, NULL, &value);) {
		const struct topic_logs *logs = value;

		for (size_t i = 0; i < logs->n; i++) {
			logs->v[i]->incoming = unknown_range;
			logs->v[i]->incoming_leader_end = -1;
			logs->v[i]->incoming_follower = (struct follower_start){ 0 };
			logs->v[i]->error = 0;
		}
	}
}

static void retire_probes(struct partition_log *log)
{
	mem_free(&log->earlier_probes);
	log->earlier_probes = log->probes;
	log->n_earlier_probes = log->n_probes;
	log->probes = NULL;
	log->n_probes = 0;
}

static void take_offset(struct partition_log *log, const struct traffic_answer *an,
	const struct reported_offset *one)
{
	int64_t offset = larger(one->offset, -1);

	if (one->error != 0 || offset > OFFSET_MAX) {
		log->error = one->error;
	} else if (an->kind == TRAFFIC_BY_TIME) {
		array_insert(log->probes, log->n_probes, 0);
		log->probes[0] = (struct time_probe){ an->time, one->offset, one->timestamp };
	} else if (an->kind == TRAFFIC_STARTS) {
		log->incoming.start = offset;
		retire_probes(log); /* only now, because a reset reads them after their round */
	} else if (an->kind == TRAFFIC_ENDS) {
		log->incoming.end = offset;
	} else if (an->kind == TRAFFIC_LEADER_ENDS) {
		log->incoming_leader_end = offset;
	} else if (log->incoming.end >= 0 && offset > log->incoming.end) {
		log->incoming.stable = log->incoming.end; /* that end was read earlier */
	} else {
		log->incoming.stable = offset;
	}
}

/* A lower end means a new topic, or a truncation. */
static void measure(struct partition_log *log, wall_ms now)
{
	int64_t gain = log->incoming.end - log->measured.offset;

	if (log->measured.at.ms && gain >= 0)
		gauge_add(&log->written, gain, now.ms - log->measured.at.ms);
	log->measured = (struct offset_sample){ now, log->incoming.end };
}

void logs_take(struct traffic *tr, const struct traffic_answer *an, wall_ms now)
{
	struct topic_logs *logs = NULL;

	tr->answered = now;
	for (uint32_t i = 0; i < an->offsets.n; i++) {
		const struct reported_offset *one = &an->offsets.v[i];

		if (one->error != 0 && str_same(one->topic, PROBE_TOPIC)) {
			tr->sees_topics =
				one->error == ERROR_TOPIC_FORBIDDEN ? KNOW_ABSENT : KNOW_PRESENT;
			continue;
		}
		if (!logs || one->topic != one[-1].topic)
			logs = logs_need(tr, one->topic);
		struct partition_log *log = log_need(tr, logs, one->partition);

		take_offset(log, an, one);
		if (an->kind == TRAFFIC_ENDS && log->incoming.end >= 0)
			measure(log, now);
	}
}

void logs_take_follower(struct traffic *tr, const struct traffic_answer *an, int32_t broker)
{
	for (uint32_t i = 0; i < an->offsets.n; i++) {
		const struct reported_offset *one = &an->offsets.v[i];
		struct partition_log *log = log_need(tr, logs_need(tr, one->topic), one->partition);

		log->incoming_follower.error = one->error;
		if (one->error != 0 || one->offset < 0 || one->offset > OFFSET_MAX)
			continue;
		log->incoming_follower.is_known = true;
		log->incoming_follower.broker = broker;
		log->incoming_follower.start = one->offset;
	}
}

/* A log that doesn't grow keeps two samples. A lower end means a new topic, or a truncation. */
static void add_sample(struct partition_log *log, struct offset_sample sample)
{
	struct offset_sample *v = log->samples;

	if (log->n_samples > 0 && sample.offset < v[log->n_samples - 1].offset)
		log->n_samples = 0;
	if (log->n_samples > 0 && sample.offset > v[log->n_samples - 1].offset)
		log->grew_after = v[log->n_samples - 1].at;
	if (log->n_samples > 1 && v[log->n_samples - 2].offset == sample.offset)
		log->n_samples--;
	if (log->n_samples == LOG_SAMPLES)
		array_remove(v, log->n_samples, 0);
	v[log->n_samples++] = sample;
}

/* The last sample of an offline partition bounds the loss of its rescue. */
static bool is_needed(
	const struct traffic *tr, const struct topic *tp, const struct partition_log *log)
{
	const struct partition *pt =
		log->used != tr->round ? topic_partition_find(tp, log->partition) : NULL;

	return log->used == tr->round || (pt && (pt->flags & PT_OFFLINE) && log->n_samples > 0);
}

/* The leader has answered all requests, so the round hasn't queried this log. */
static bool is_skipped(
	const struct traffic *tr, const struct topic *tp, const struct partition_log *log)
{
	if (!tr->is_narrow || log->incoming.end >= 0 || log->error != 0)
		return false;
	int32_t leader = live_leader(topic_partition_find(tp, log->partition));
	const struct traffic_broker *br = traffic_broker_find(tr, leader);

	return leader != BROKER_NONE && !(br && br->failure);
}

static void publish_topic(
	struct traffic *tr, struct topic_logs *logs, const struct topic *tp, wall_ms now)
{
	bool is_new = topic_replaces(tp, &logs->identity);
	size_t n = 0;

	for (size_t i = 0; i < logs->n; i++) {
		struct partition_log *log = logs->v[i];

		log->is_skipped = !is_new && is_skipped(tr, tp, log);
		if (log->is_skipped || (tr->skips_groups && log->used != tr->round)) {
			logs->v[n++] = log;
			continue;
		}
		if (!is_needed(tr, tp, log)) {
			log_free(&log);
			continue;
		}
		logs->v[n++] = log;
		if (log->range.start >= 0 && log->incoming.start > log->range.start)
			log->trimmed = now;
		if (log->incoming.end >= 0)
			log->sampled = tr->round;
		if (log->incoming.end >= 0 && !tr->is_narrow)
			tr->logs_round = tr->round;
		tr->has_writes |= log->range.end >= 0 && log->incoming.end > log->range.end;
		log->range = log->incoming;
		log->leader_end = log->incoming_leader_end;
		log->follower = log->incoming_follower;
		log->last_error = log->error != 0 ? log->error : log->follower.error;
		if (log->range.start >= 0)
			log->last_start = log->range.start;
		if (is_new) {
			log->n_samples = 0;
			log->written = (struct rate_gauge){ 0 };
			log->trimmed = (wall_ms){ 0 };
			mem_free(&log->dates);
		}
		if (log->range.end >= 0)
			add_sample(log, (struct offset_sample){ now, log->range.end });
		if (log->range.end < 0)
			log->sampled_since = 0;
		else if (log->sampled_since == 0)
			log->sampled_since = tr->round;
	}
	logs->n = n;
}

void logs_publish(struct traffic *tr, const struct cluster *cl, wall_ms now)
{
	void *value;

	tr->has_writes &= tr->is_narrow;
	for (struct map_iter it = map_iter(tr->logs); map_next(&it, NULL, &value);) {
		struct topic_logs *logs = value;
		const struct topic *tp = cluster_topic_find(cl, logs->name);

		publish_topic(tr, logs, tp, now);
		if (tp)
			logs->identity = tp->identity;
		if (logs->n == 0)
			logs_free(map_remove(tr->logs, logs->name));
	}
}

double log_rate(const struct partition_log *log, enum rate_window window)
{
	return log->range.end < 0 ? -1 : gauge_rate(&log->written, window);
}

const struct time_probe *log_probe_at(const struct partition_log *log, int64_t time)
{
	for (size_t i = 0; i < log->n_probes; i++)
		if (log->probes[i].asked == time)
			return &log->probes[i];
	return NULL;
}

static int64_t probed_offset(
	const struct partition_log *log, const struct time_probe *probes, size_t n, wall_ms time)
{
	for (size_t i = 0; i < n; i++)
		if (probes[i].asked == time.ms)
			return probes[i].offset >= 0 ? probes[i].offset : log->range.end;
	return -1;
}

int64_t log_offset_at(const struct partition_log *log, wall_ms time)
{
	return probed_offset(log, log->probes, log->n_probes, time);
}

int64_t log_latest_offset_at(
	const struct traffic *tr, const struct partition_log *log, wall_ms time)
{
	if (tr->round == tr->n_rounds)
		return log_offset_at(log, time);
	time.ms -= tr->begun.ms - tr->begun_before.ms;
	return larger(log_offset_at(log, time),
		probed_offset(log, log->earlier_probes, log->n_earlier_probes, time));
}

static bool is_slow(const struct broker *br)
{
	return br && cluster_broker_accepts(br) == KNOW_PRESENT && br->link.latency >= LINK_SLOW_MS;
}

const char *log_failure(const struct cluster *cl, const struct partition_log *log)
{
	const struct partition *pt = cluster_partition_find(cl, log->topic, log->partition);
	const struct traffic_broker *leader = traffic_broker_find(cl->traffic, live_leader(pt));

	if (log->error == ERROR_TOPIC_FORBIDDEN)
		return "this login needs DESCRIBE on the topic";
	if (!pt || log->error == ERROR_UNKNOWN_PARTITION)
		return "the brokers don't list the partition";
	if (live_leader(pt) == BROKER_NONE)
		return "the partition has no leader";
	if (log->error == ERROR_STORAGE)
		return "its log dir is offline";
	if (log->error == ERROR_END_WITHHELD)
		return "its new leader reports no end until enough replicas have caught up";
	if (log->error == ERROR_OLD_FORMAT)
		return "its records have no timestamps";
	if ((log->error < 0 || log->error == ERROR_TIMED_OUT) && cluster_has_tiering(cl))
		return "its leader reports an error, perhaps of remote storage";
	if (leader && leader->failure && !leader->is_unreachable)
		return leader->failure;
	if (leader && leader->failure && is_slow(cluster_broker_find(cl, live_leader(pt))))
		return "its leader is slow";
	if (leader && leader->failure)
		return "its leader doesn't answer";
	if (leader && leader->has_slow_search)
		return "its leader's search takes too long, perhaps in remote storage";
	return "its leader is changing";
}
