/* SPDX-License-Identifier: Apache-2.0 */
/* Verdicts on partitions and topics (doc/kafka-in-zookeeper.md#health). */
#include "core/cluster/health.h"

#include "core/cluster/assignment.h"

static bool isr_has(const struct partition *pt, int32_t id)
{
	return ids_has(pt->isr, pt->n_isr, id);
}

static bool is_adding(const struct partition *pt, int32_t id)
{
	return ids_has(partition_adding(pt), pt->n_adding, id);
}

static bool is_removing(const struct partition *pt, int32_t id)
{
	return ids_has(partition_removing(pt), pt->n_removing, id);
}

/* The controller then drops the removed replicas from the ISR, and from the assignment in a later write. */
static bool is_move_ending(const struct partition *pt)
{
	for (uint32_t i = 0; i < pt->n_replicas; i++)
		if (!isr_has(pt, pt->ids[i]) && !is_removing(pt, pt->ids[i]))
			return false;
	return pt->n_removing < pt->n_replicas;
}

bool health_misses(const struct partition *pt, int32_t broker)
{
	if (isr_has(pt, broker) || !ids_has(pt->ids, pt->n_replicas, broker) || is_adding(pt, broker))
		return false;
	return !is_removing(pt, broker) || !is_move_ending(pt);
}

/* Better than |R| - |ISR|: an adding member that has joined would hide one that is missing. */
bool health_misses_any(const struct partition *pt)
{
	for (uint32_t i = 0; i < pt->n_replicas; i++)
		if (health_misses(pt, pt->ids[i]))
			return true;
	return false;
}

bool health_has_failed_replica(const struct cluster *cl, const struct partition *pt)
{
	for (uint32_t i = 0; i < pt->n_replicas; i++)
		if (cluster_broker_alive(cl, pt->ids[i]) == KNOW_ABSENT || partition_is_offline_on(pt, pt->ids[i]))
			return true;
	return false;
}

bool health_is_in_grace(const struct cluster *cl, const struct partition *pt)
{
	return pt->grace_until.ms != 0 && !health_has_failed_replica(cl, pt);
}

/* A first replica that is being added counts only once it has joined (ControllerContext.hasPreferredLeader). */
static bool is_off_preferred(const struct partition *pt)
{
	if (pt->n_replicas == 0 || pt->leader == pt->ids[0])
		return false;
	return !is_adding(pt, pt->ids[0]) || isr_has(pt, pt->ids[0]);
}

bool health_uses_default_min_isr(const struct cluster *cl)
{
	return cl->only_looks && cl->skips_topic_configs;
}

/*
 * The topic may override the default. So the default raises no alarm for a partition that has all
 * its replicas, and doesn't clear a partition that misses one.
 */
static uint32_t default_min_isr_flags(const struct cluster *cl, const struct partition *pt)
{
	const struct broker *leader = cluster_broker_find(cl, pt->leader);

	if (leader == NULL || leader->min_isr < 0)
		return PT_MIN_UNKNOWN;
	bool is_below_default = pt->n_isr < leader->min_isr;
	bool misses_replica = health_misses_any(pt) && !health_is_in_grace(cl, pt);

	if (is_below_default && misses_replica)
		return PT_UNDER_MIN | PT_AT_MIN_OPEN;
	if (is_below_default || misses_replica)
		return PT_MIN_UNKNOWN;
	return PT_AT_MIN_OPEN;
}

static uint32_t min_isr_flags(const struct cluster *cl, const struct topic *tp, const struct partition *pt, enum know alive)
{
	int32_t min_isr = cluster_min_isr_in_force(cl, tp, pt->leader, pt->n_replicas);
	bool is_capped = min_isr == pt->n_replicas && min_isr < cluster_min_isr(cl, tp, pt);

	if (alive == KNOW_ABSENT && tp->deleting)
		return 0;
	if (min_isr < 0 && alive != KNOW_ABSENT && health_uses_default_min_isr(cl))
		return default_min_isr_flags(cl, pt);
	if (min_isr < 0)
		return alive == KNOW_ABSENT ? PT_UNDER_MIN | PT_AT_MIN_OPEN : PT_MIN_UNKNOWN;
	/* At min asks for no leader (TopicCommand, isAtMinIsrPartitions), so without one it may be both. */
	return (alive == KNOW_ABSENT || pt->n_isr < min_isr ? PT_UNDER_MIN : 0) | (pt->n_isr == min_isr ? PT_AT_MIN : 0) |
		(is_capped ? PT_MIN_CAPPED : 0);
}

uint32_t health_partition(const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	enum know alive = pt->leader >= 0 ? cluster_broker_alive(cl, pt->leader) : KNOW_ABSENT;
	uint32_t flags = 0;

	if (partition_is_moving(pt))
		flags |= PT_MOVING;
	if (pt->stops_controllers)
		flags |= PT_STOPS_CONTROLLERS;
	if (pt->state.know == KNOW_UNKNOWN)
		return flags;
	if (pt->state.know == KNOW_UNREADABLE)
		return flags | PT_UNREADABLE;
	flags |= PT_KNOWN;
	if (pt->state.know == KNOW_ABSENT)
		flags |= PT_NO_STATE;
	if (pt->state.know == KNOW_ABSENT && pt->grace_until.ms != 0 && !tp->deleting)
		return flags | PT_NO_LEADER | PT_ALIVE_UNKNOWN;
	if (pt->reported != NULL && pt->reported->differs)
		flags |= PT_DIFFERS;
	if (pt->leader < 0)
		flags |= PT_NO_LEADER;
	if (!tp->deleting && alive != KNOW_PRESENT)
		flags |= alive == KNOW_ABSENT ? PT_OFFLINE : PT_ALIVE_UNKNOWN;
	/* A deletion takes replicas and leaders away by design: Kafka counts neither of a topic that is queued for it. */
	if (!tp->deleting && health_misses_any(pt) && !health_is_in_grace(cl, pt))
		flags |= PT_UNDER;
	if (!tp->deleting && is_off_preferred(pt))
		flags |= PT_NOT_PREFERRED;
	if (pt->recovering)
		flags |= PT_RECOVERING;
	return flags | min_isr_flags(cl, tp, pt, alive);
}

unsigned health_doubts(unsigned flag)
{
	switch (flag) {
	case PT_OFFLINE:
		return PT_ALIVE_UNKNOWN;
	case PT_UNDER_MIN:
		return PT_ALIVE_UNKNOWN | PT_MIN_UNKNOWN;
	case PT_AT_MIN:
		return PT_MIN_UNKNOWN | PT_AT_MIN_OPEN;
	default:
		return 0;
	}
}

bool health_count_is_open(const struct topic_counts *counts, unsigned flag)
{
	for (unsigned doubts = health_doubts(flag); doubts != 0; doubts &= doubts - 1)
		if (topic_count(counts, doubts) > 0)
			return true;
	return false;
}

enum verdict health_verdict(const struct partition *pt, unsigned flag)
{
	/* The assignment alone decides. */
	if (flag == PT_MOVING)
		return pt->flags & PT_MOVING ? VERDICT_YES : VERDICT_NO;
	if (!(pt->flags & (PT_KNOWN | PT_UNREADABLE)))
		return VERDICT_UNDECIDED;
	if (flag == PT_UNREADABLE)
		return pt->flags & PT_UNREADABLE ? VERDICT_YES : VERDICT_NO;
	if (!(pt->flags & PT_KNOWN))
		return VERDICT_UNDECIDED;
	if (pt->flags & flag)
		return VERDICT_YES;
	return pt->flags & health_doubts(flag) ? VERDICT_UNDECIDED : VERDICT_NO;
}

enum verdict health_tool_verdict(const struct partition *pt, unsigned flag)
{
	if ((pt->flags & PT_MIN_CAPPED) && (flag == PT_UNDER_MIN || flag == PT_AT_MIN))
		return flag == PT_UNDER_MIN ? VERDICT_YES : VERDICT_NO;
	return health_verdict(pt, flag);
}

bool health_move_stops(const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t n_added)
{
	/* Only the cap rises with the list, and a partition at its cap needs all its replicas. */
	return n_added > 0 && pt->n_isr == pt->n_replicas && !(pt->flags & PT_OFFLINE) &&
		pt->n_isr < cluster_min_isr_in_force(cl, tp, pt->leader, pt->n_replicas + n_added) &&
		kafka_caps_min_isr(cl, pt->leader) != KNOW_ABSENT;
}

enum topic_state health_topic(const struct topic *tp)
{
	const struct topic_counts *c = &tp->counts;

	if (tp->node.know == KNOW_UNREADABLE)
		return TOPIC_UNREADABLE;
	if (tp->deleting)
		return TOPIC_DELETING;
	if (topic_count(c, PT_OFFLINE) > 0)
		return TOPIC_OFFLINE;
	if (topic_count(c, PT_UNDER_MIN) > 0)
		return TOPIC_UNDER_MIN;
	if (topic_count(c, PT_UNDER) > 0)
		return TOPIC_UNDER;
	if (topic_count(c, PT_UNREADABLE) > 0 || topic_config_is_broken(tp))
		return TOPIC_UNREADABLE;
	if (topic_count(c, PT_MOVING) > 0)
		return TOPIC_MOVING;
	if (tp->node.know != KNOW_PRESENT || topic_count(c, PT_KNOWN) < tp->n_parts || topic_count(c, PT_ALIVE_UNKNOWN) > 0)
		return TOPIC_UNKNOWN;
	return TOPIC_OK;
}

struct ids health_candidates(const struct partition *pt)
{
	if (pt->eligible != NULL && pt->eligible->replicas.n > 0)
		return pt->eligible->replicas;
	if (pt->eligible != NULL && pt->eligible->last_known.n > 0)
		return pt->eligible->last_known;
	return (struct ids){ pt->isr, pt->n_isr };
}

int32_t health_hidden_leader(const struct cluster *cl, const struct partition *pt)
{
	for (uint32_t i = 0; pt->leader < 0 && i < pt->n_isr; i++) {
		const struct broker *br = cluster_broker_find(cl, pt->isr[i]);

		if (br != NULL && br->lacks_listener)
			return br->id;
	}
	return BROKER_NONE;
}

bool health_waits_for(const struct cluster *cl, const struct partition *pt, int32_t broker)
{
	struct ids candidates = health_candidates(pt);

	if (health_hidden_leader(cl, pt) != BROKER_NONE)
		return false;
	return pt->flags & PT_OFFLINE && ids_has(candidates.v, candidates.n, broker) && cluster_broker_alive(cl, broker) == KNOW_ABSENT;
}

const char *health_topic_word(enum topic_state st)
{
	static const char *const words[] = {
		[TOPIC_OFFLINE] = "offline", [TOPIC_UNDER_MIN] = "under-min", [TOPIC_UNDER] = "under",
		[TOPIC_UNREADABLE] = "unreadable", [TOPIC_DELETING] = "deleting", [TOPIC_MOVING] = "moving",
		[TOPIC_UNKNOWN] = "?", [TOPIC_OK] = "ok",
	};

	return words[st];
}

enum replica_state health_replica(const struct cluster *cl, const struct partition *pt, int32_t broker)
{
	if (cluster_broker_alive(cl, broker) == KNOW_ABSENT)
		return REPLICA_BROKER_DOWN;
	if (partition_is_offline_on(pt, broker))
		return REPLICA_DIR_OFFLINE;
	if (!fact_is_known(&pt->state))
		return REPLICA_UNKNOWN;
	if (is_adding(pt, broker))
		return REPLICA_ADDING;
	if (is_removing(pt, broker))
		return REPLICA_REMOVING;
	return isr_has(pt, broker) ? REPLICA_IN_SYNC : REPLICA_OUT_OF_SYNC;
}

bool health_is_in_offline_dir(const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return health_replica(cl, pt, broker) == REPLICA_DIR_OFFLINE ||
		(br != NULL && br->disks != NULL && disks_offline(br->disks) > 0 &&
			br->disks_seen.ms > pt->changed.ms &&
			!disks_replica(br->disks, tp->name, pt->id, false));
}

const char *health_replica_word(enum replica_state st)
{
	static const char *const words[] = {
		[REPLICA_IN_SYNC] = "in-sync", [REPLICA_OUT_OF_SYNC] = "out-of-sync", [REPLICA_ADDING] = "adding",
		[REPLICA_REMOVING] = "removing", [REPLICA_BROKER_DOWN] = "broker-down",
		[REPLICA_DIR_OFFLINE] = "dir-offline", [REPLICA_UNKNOWN] = "unknown",
	};

	return words[st];
}

const char *health_replica_mark(enum replica_state st)
{
	static const char *const marks[] = {
		[REPLICA_IN_SYNC] = "", [REPLICA_OUT_OF_SYNC] = "~", [REPLICA_ADDING] = "+",
		[REPLICA_REMOVING] = "-", [REPLICA_BROKER_DOWN] = "!", [REPLICA_DIR_OFFLINE] = "x",
		[REPLICA_UNKNOWN] = "?",
	};

	return marks[st];
}
