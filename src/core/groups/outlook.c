/* SPDX-License-Identifier: Apache-2.0 */
/* What happens next to a group at the present rates: it catches up, loses data, or expires. */
#include "base/map.h"
#include "base/str.h"
#include "core/configs/retention.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };

dur_ms group_time_left(const struct consumer_group *gr, int64_t lag)
{
	struct group_rates rates = group_rates_of(gr);

	switch (group_state_of(gr)) {
	case GROUP_OK:
	case GROUP_IDLE:
		return gr->n_behind > 1 ? NEVER_MS : 0;
	case GROUP_SLOW:
		return NEVER_MS;
	case GROUP_CATCHING_UP:
	case GROUP_LOSING_DATA:
		if (rates.is_known && rates.read > rates.written)
			return time_of((double)lag / (rates.read - rates.written));
		return rates.is_known && gr->state == GROUP_LOSING_DATA ? NEVER_MS : -1;
	default:
		return -1;
	}
}

/* `pace`: offsets read per offset written. The next record ages by the rest of each second. */
static dur_ms until_too_old(dur_ms retention, dur_ms behind, double pace)
{
	if (retention == NEVER_MS || retention < 0 || behind < 0)
		return retention == NEVER_MS ? NEVER_MS : -1;
	return time_of((double)(retention - behind) / 1000 / (1 - pace));
}

static dur_ms until_too_large(const struct cluster *cl, const struct group_partition *pa,
	int32_t leader, int64_t limit, double pace)
{
	const struct partition_log *log = pa->log;
	const struct disk_replica *re =
		cluster_disk_replica(cl, leader, log->topic, log->partition, false, NULL);
	double growth = log_rate(log, WINDOW_MINUTES) * (1 - pace);

	if (limit == NEVER_MS || limit < 0 || !re || re->size_bytes <= 0 || growth < 0)
		return limit == NEVER_MS ? NEVER_MS : -1;
	double per_offset =
		(double)re->size_bytes / (double)larger(log->range.end - log->range.start, 1);
	int64_t unread = pa->offset >= 0 ? pa->lag : log->range.end - log->range.start;
	double room = (double)limit / per_offset - (double)unread;

	return room <= 0 ? 0 : growth > 0 ? time_of(room / growth) : NEVER_MS;
}

static dur_ms sooner_if_known(dur_ms a, dur_ms b)
{
	return a < 0 || b < 0 ? -1 : dur_sooner(a, b);
}

static dur_ms until_loss(const struct cluster *cl, const struct group_partition *pa, double pace)
{
	const struct topic *tp = cluster_topic_find(cl, pa->log->topic);
	int32_t leader = live_leader(topic_partition_find(tp, pa->log->partition));
	struct retention_limits limits = retention_of(tp, cluster_broker_find(cl, leader)).all;

	if (tp && limits.bytes != NEVER_MS && topic_has_remote_data(cl, tp))
		return -1;
	return sooner_if_known(
		until_too_old(limits.ms, partition_behind(pa, cl->traffic->seen), pace),
		until_too_large(cl, pa, leader, limits.bytes, pace));
}

dur_ms group_until_loss(
	const struct cluster *cl, const struct consumer_group *gr, struct topic_filter filter)
{
	enum group_state state = group_state_of(gr);
	struct group_rates rates = group_rates_of(gr);
	bool reads = group_is_running(gr);
	bool is_slow = state == GROUP_SLOW || (state == GROUP_REBALANCING && gr->n_behind > 0);
	double group_pace = is_slow ? rates.read / (rates.written > 0 ? rates.written : 1) : 1;
	const struct group_partition *pa;
	dur_ms first = NEVER_MS;

	if (!gr->is_current || (reads && state == GROUP_UNKNOWN))
		return -1;
	for (size_t at = 0; (pa = group_next(gr, filter, &at));) {
		double pace = reads && !pa->is_stuck && !pa->is_unassigned ? group_pace : 0;
		enum next_kind next = group_next_read(pa, READ_COMMITTED).kind;
		bool has_start =
			pa->lag >= 0 || (partition_is_unclaimed(pa) && next != NEXT_UNKNOWN);

		if (pa->is_left)
			continue;
		if (state == GROUP_LOSING_DATA && pa->lost > 0)
			return 0;
		if (pa->lag != 0 && next != NEXT_NOTHING && pace < 1)
			first = sooner_if_known(first, has_start ? until_loss(cl, pa, pace) : -1);
	}
	return first;
}

dur_ms group_offsets_retention(const struct cluster *cl, const struct consumer_group *gr)
{
	const struct broker *br = cluster_broker_find(cl, gr->coordinator);
	dur_ms retention =
		retention_limit(broker_setting(br, "offsets.retention.minutes"), MINUTE_MS);

	return retention == NEVER_MS ? -1 : retention;
}

/* A classic group counts from its last member, and the others from each partition's last commit. */
wall_ms group_expiry(const struct cluster *cl, const struct consumer_group *gr)
{
	dur_ms retention = group_offsets_retention(cl, gr);
	wall_ms from = gr->committed;

	if (gr->type == GROUP_CLASSIC) {
		from = gr->empty_since.exact ? gr->empty_since.at : gr->past.emptied;
		if (gr->committed.ms > from.ms + MINUTE_MS) /* a reset can have its own retention */
			from.ms = 0;
	}
	bool is_known = gr->n_members == 0 && gr->type != GROUP_SHARE && retention > 0 && from.ms;

	return (wall_ms){ is_known && (double)retention < YEARS_MS ? from.ms + retention : 0 };
}

/* ---- the target of a reset ---- */

static int32_t leader_of(const struct cluster *cl, const struct partition_log *log)
{
	return live_leader(cluster_partition_find(cl, log->topic, log->partition));
}

/* Unknown for a tiered topic, whose size is unknown and whose old records are slow to search. */
static struct retention_limits limits_of(const struct cluster *cl, const struct partition_log *log)
{
	const struct topic *tp = cluster_topic_find(cl, log->topic);

	if (!tp || topic_has_remote_data(cl, tp))
		return (struct retention_limits){ -1, -1 };
	return retention_of(tp, cluster_broker_find(cl, leader_of(cl, log))).all;
}

/* Records from before this time may be deleted before the group has started. 0: none. */
static int64_t deleted_soon_before(const struct cluster *cl, const struct partition_log *log)
{
	dur_ms retention = limits_of(cl, log).ms;
	dur_ms soon = dur_sooner(larger(retention / 10, (dur_ms)10 * MINUTE_MS), HOUR_MS);

	return retention < 0 ? 0 : larger(cl->traffic->begun.ms - retention + soon, 0);
}

static void query_target(
	struct next_step *ns, const struct need *need, const struct partition_log *log)
{
	const struct topic *tp = cluster_topic_find(ns->cl, log->topic);

	/* Before version 5, ListOffsets reports a withheld end as a missing leader. */
	if (log->error == ERROR_END_WITHHELD || log->error == ERROR_NO_LEADER)
		query_log(ns, tp, log->partition, TRAFFIC_LEADER_ENDS, 0);
	if (!(need->facts & NEED_NEXT_DELETION) || log->incoming.start >= log->incoming.end)
		return;
	int64_t time = deleted_soon_before(ns->cl, log);

	if (time > 0)
		query_log(ns, tp, log->partition, TRAFFIC_BY_TIME, time);
	if (time > 0 || need->time.ms)
		query_log(ns, tp, log->partition, TRAFFIC_BY_TIME, 0);
}

void query_reset(struct next_step *ns, const struct need *need)
{
	if (!need->group)
		return;
	const struct consumer_group *gr = map_find(ns->tr->by_name, need->group);

	for (size_t i = 0; gr && gr->fetched == ns->tr->round && i < gr->n_parts; i++)
		query_target(ns, need, gr->parts[i].log);
	for (size_t i = 0; i < need->n_topics; i++) {
		const struct topic_logs *logs = map_find(ns->tr->logs, need->topics[i]);

		for (size_t k = 0; logs && k < logs->n; k++)
			query_target(ns, need, logs->v[k]);
	}
}

bool log_has_dates(const struct partition_log *log)
{
	for (size_t i = 0; i < log->n_probes; i++)
		if (log->probes[i].offset >= 0)
			return true;
	return false;
}

static bool is_too_old(const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	int64_t limit = deleted_soon_before(cl, log);

	for (size_t i = 0; i < log->n_probes; i++) {
		wall_ms time = { log->probes[i].asked };

		if (time.ms > 0 && time.ms <= limit && log_offset_at(log, time) > offset)
			return log_has_dates(log);
	}
	return false;
}

/* The records from `offset` on take nine tenths of retention.bytes. */
static bool is_too_far(const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	int64_t limit = limits_of(cl, log).bytes;
	const struct disk_replica *re = cluster_disk_replica(
		cl, leader_of(cl, log), log->topic, log->partition, false, NULL);
	double part =
		(double)(log->range.end - offset) / (double)(log->range.end - log->range.start);

	return re && limit >= 0 && (double)re->size_bytes * part >= (double)limit * 0.9;
}

bool reset_is_near_deletion(
	const struct cluster *cl, const struct partition_log *log, int64_t offset)
{
	return offset < log->range.end &&
		(is_too_old(cl, log, offset) || is_too_far(cl, log, offset));
}
