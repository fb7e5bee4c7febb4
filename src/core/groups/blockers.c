/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what in the cluster holds a reader back. The judge decides whether that has lasted. */
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/groups/next.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

static bool has_flag(const struct partition *pt, uint32_t flags)
{
	return pt && (pt->flags & PT_KNOWN) && (pt->flags & flags);
}

/* A first round can end before the topic's config is read. */
static bool may_be_under_min(const struct partition *pt)
{
	return has_flag(pt, PT_UNDER_MIN) ||
		(has_flag(pt, PT_UNDER) && has_flag(pt, PT_MIN_UNKNOWN));
}

static bool lacks_replicas(const struct cluster *cl)
{
	return cluster_unwritable_partitions(cl) > 0 || topic_count(&cl->totals, PT_UNDER) > 0;
}

/* The partition of SHARE_STATE_TOPIC for one partition of a group, as in SharePartitionKey. */
static const struct partition *share_state_of(
	const struct cluster *cl, const struct consumer_group *gr, const struct partition_log *log)
{
	const struct topic *tp = cluster_topic_find(cl, log->topic);
	SCOPED_STRBUF(key);

	if (gr->type != GROUP_SHARE || !tp || !tp->topic_id)
		return NULL;
	strbuf_printf(&key, "%s:%s:%d", gr->name, tp->topic_id, log->partition);
	return coordinating_partition(cluster_topic_find(cl, SHARE_STATE_TOPIC), key.s);
}

static bool has_share_state_with(
	const struct cluster *cl, const struct consumer_group *gr, uint32_t flag)
{
	const struct topic *state = NULL;

	if (gr->type == GROUP_SHARE)
		state = cluster_topic_find(cl, SHARE_STATE_TOPIC);
	size_t n_flagged = state ? topic_count(&state->counts, flag) : 0;

	if (n_flagged == 0)
		return false;
	if (n_flagged == state->n_parts)
		return true;
	for (size_t i = 0; i < gr->n_parts; i++)
		if (has_flag(share_state_of(cl, gr, gr->parts[i].log), flag))
			return true;
	return false;
}

bool group_lacks_share_state(const struct cluster *cl, const struct consumer_group *gr)
{
	return has_share_state_with(cl, gr, PT_OFFLINE);
}

bool group_cannot_write_share_state(const struct cluster *cl, const struct consumer_group *gr)
{
	return has_share_state_with(cl, gr, PT_UNDER_MIN);
}

bool group_lacks_coordinator(const struct cluster *cl, const struct consumer_group *gr)
{
	return has_flag(group_home(cl, gr->name), PT_OFFLINE | PT_NO_LEADER) ||
		group_lacks_share_state(cl, gr) || group_cannot_write_share_state(cl, gr);
}

static bool is_offline_for_share(const struct consumer_group *gr, const struct group_partition *pa,
	const struct partition *pt)
{
	return gr->type == GROUP_SHARE && !pa->is_left && has_flag(pt, PT_OFFLINE | PT_NO_LEADER);
}

const struct partition_log *share_offline_log(
	const struct cluster *cl, const struct consumer_group *gr)
{
	for (size_t i = 0; gr->type == GROUP_SHARE && i < gr->n_parts; i++) {
		const struct partition_log *log = gr->parts[i].log;
		const struct partition *pt = cluster_partition_find(cl, log->topic, log->partition);

		if (is_offline_for_share(gr, &gr->parts[i], pt))
			return log;
	}
	return NULL;
}

/* Without a fetch, one offset before the transaction counts as the marker of an earlier one. */
static bool awaits_transaction(const struct group_partition *pa)
{
	const struct log_range *range = &pa->log->range;
	struct next_read next = judged_next_read(pa);
	bool is_open = range->stable >= 0 && range->stable < range->end;

	if (next.kind == NEXT_UNFETCHED)
		return is_open && range->stable - MARKER_LAG <= next.offset;
	return next.kind == NEXT_HELD;
}

/* The leader has records that it gives to no consumer. A new leader then reports no end at all. */
static bool awaits_high_watermark(const struct group_partition *pa)
{
	const struct partition_log *log = pa->log;
	bool has_risen =
		log->n_samples > 1 && log->samples[log->n_samples - 2].offset < log->range.end;

	return log->leader_end > log->range.end && !has_risen && !pa->has_unread;
}

void query_blockers(struct next_step *ns, const struct consumer_group *gr)
{
	bool is_read = group_is_running(gr);
	bool has_faults = lacks_replicas(ns->cl);
	bool has_standstill = false;

	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		bool stands_still = is_read && pa->has_unread && pa->incoming == pa->offset;
		bool may_be_held = stands_still || pa->blocker == BLOCKED_BY_TRANSACTION;

		if (!may_be_held && !has_faults)
			continue;
		const struct topic *tp = cluster_topic_find(ns->cl, pa->log->topic);

		if (may_be_held)
			query_log(ns, tp, pa->log->partition, TRAFFIC_STABLE_ENDS, 0);
		if (may_be_under_min(topic_partition_find(tp, pa->log->partition)))
			query_log(ns, tp, pa->log->partition, TRAFFIC_LEADER_ENDS, 0);
		has_standstill |= stands_still;
	}
	if (has_standstill && gr->type != GROUP_SHARE)
		step_add(ns,
			(struct traffic_subject){
				gr->coordinator, TRAFFIC_STABLE_COMMITS, .name = gr->name });
}

/* Kafka assigns a partition to a share group only after it has stored the partition's state. */
static bool cannot_store_share_state(const struct cluster *cl)
{
	const struct topic *tp = cluster_topic_find(cl, SHARE_STATE_TOPIC);

	return !tp || topic_count(&tp->counts, PT_UNDER_MIN) > 0;
}

enum group_blocker blocker_of(
	const struct cluster *cl, const struct consumer_group *gr, const struct group_partition *pa)
{
	bool has_faults = lacks_replicas(cl);
	const struct partition *pt = NULL;

	if (pa->is_left)
		return BLOCKED_BY_NOTHING;
	if (gr->type == GROUP_SHARE && pa->is_unassigned && cannot_store_share_state(cl))
		return BLOCKED_BY_SHARE_START;
	if (has_faults)
		pt = cluster_partition_find(cl, pa->log->topic, pa->log->partition);
	if (has_flag(pt, PT_OFFLINE | PT_NO_LEADER))
		return BLOCKED_BY_NO_LEADER;
	if (may_be_under_min(pt) && awaits_high_watermark(pa))
		return BLOCKED_BY_MIN_ISR;
	if (!pa->has_unread)
		return BLOCKED_BY_NOTHING;
	if (awaits_transaction(pa))
		return BLOCKED_BY_TRANSACTION;
	if (pa->pending_commit == cl->traffic->round)
		return BLOCKED_BY_PENDING_COMMIT;
	if (has_faults && has_flag(group_home(cl, gr->name), PT_UNDER_MIN))
		return BLOCKED_BY_OFFSETS_TOPIC;
	return BLOCKED_BY_NOTHING;
}

/* An offline partition is under min ISR, too. */
size_t cluster_unwritable_partitions(const struct cluster *cl)
{
	return topic_count(&cl->totals, PT_UNDER_MIN);
}

/* The partition is short of this broker's replica. */
static bool misses_replica(const struct partition *pt, int32_t broker)
{
	if (!has_flag(pt, PT_UNDER_MIN) || !ids_has(pt->ids, pt->n_replicas, broker))
		return false;
	return live_leader(pt) == BROKER_NONE || !ids_has(pt->isr, pt->n_isr, broker);
}

bool group_awaits_broker(const struct cluster *cl, const struct consumer_group *gr, int32_t broker)
{
	if (group_state_of(gr) != GROUP_BLOCKED)
		return false;
	if (misses_replica(group_home(cl, gr->name), broker))
		return true;
	for (size_t i = 0; gr->type == GROUP_SHARE && i < gr->n_parts; i++)
		if (misses_replica(share_state_of(cl, gr, gr->parts[i].log), broker))
			return true;
	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		const struct partition *pt =
			cluster_partition_find(cl, pa->log->topic, pa->log->partition);
		bool is_blocked =
			gr->is_current ? pa->is_blocked : is_offline_for_share(gr, pa, pt);

		if (is_blocked && misses_replica(pt, broker))
			return true;
	}
	return false;
}
