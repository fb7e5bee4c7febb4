/* SPDX-License-Identifier: Apache-2.0 */
/* Finds reassignments in the topic nodes and in /admin/reassign_partitions, with their phases. */
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/problems/under_cause.h"
#include "moves_parts.h"

enum {
	PICKUP_MS = 10000,          /* the controller reacts to an entry or a dead leader by then */
	FINISH_MS = 30000,          /* and ends a move whose replicas are in sync */
	THROTTLED_STALL_MS = 15000, /* a throttled copy pauses for up to 11 s */
	STALL_MS = 30000            /* the default of replica.lag.time.max.ms */
};

static struct ids ids_without(const int32_t *v, size_t n, const int32_t *drop, size_t n_drop)
{
	struct ids rest = { 0 };

	for (size_t i = 0; i < n; i++)
		if (!ids_has(drop, n_drop, v[i]))
			ids_push(&rest, v[i]);
	return rest;
}

/* Another target, or a recreated topic, makes it a new move. */
static void set_target(struct move *mv, const struct topic *tp, const struct ids *target)
{
	struct identity id = tp ? tp->identity : (struct identity){ 0 };

	if (!move_has_ended(mv) && identity_hash(&mv->identity) == identity_hash(&id) &&
		ids_same(mv->target.v, mv->target.n, target->v, target->n))
		return;
	move_reset(mv);
	mv->identity = id;
	mv->target = ids_without(target->v, target->n, NULL, 0);
}

/* Before Kafka 2.4, new replicas can't be told from kept ones that are out of sync. */
static void start_copies(struct move *mv, const struct partition *pt)
{
	mv->adding = pt->flags & PT_MOVING
		? ids_without(partition_adding(pt), pt->n_adding, NULL, 0)
		: ids_without(mv->target.v, mv->target.n, pt->isr, pt->n_isr);
	mv->removing = ids_without(pt->ids, pt->n_replicas, mv->target.v, mv->target.n);
	mv->origin = ids_without(pt->ids, pt->n_replicas, mv->adding.v, mv->adding.n);
	ids_sort(&mv->origin);
	copies_init(mv, mv->adding.v, mv->adding.n);
}

/* The broker's last report is from before the move had run for `time`. */
static bool is_report_before(const struct moves *all, const struct move *mv, const struct topic *tp,
	int32_t broker, dur_ms time)
{
	const struct broker *br = cluster_broker_find(all->cl, broker);

	if (!br || br->disks_seen.ms - time >= tp->changed.ms)
		return false;
	return mv->n_steps == 0 ||
		moves_wall(all, br->disks_fact.seen).ms - time < mv->steps[0].at.ms;
}

/* A report from before the move can't list the new replica. */
static bool is_report_older(
	const struct moves *all, const struct move *mv, const struct topic *tp, int32_t broker)
{
	return is_report_before(all, mv, tp, broker, 0);
}

/* While a broker creates a replica, it also lists the empty log as unused. */
static bool refuses_replica(
	const struct moves *all, const struct move *mv, const struct topic *tp, int32_t broker)
{
	if (!cluster_replica_is_refused(all->cl, broker, tp->name, mv->partition))
		return false;
	const struct disk_replica *log =
		cluster_disk_replica(all->cl, broker, tp->name, mv->partition, false, NULL);
	dur_ms creation = log && log->size_bytes == 0 ? PICKUP_MS : 0;

	return !copy_on(mv, broker) || !is_report_before(all, mv, tp, broker, creation);
}

static bool lacks_leader(const struct partition *pt)
{
	return pt->flags & (PT_OFFLINE | PT_NO_LEADER);
}

/* A broker's registration ends just before the controller replaces it as the leader. */
static void block_without_leader(struct moves *all, struct move *mv, const struct partition *pt)
{
	struct ids candidates = health_candidates(pt);
	int32_t needed = candidates.n ? candidates.v[0] : mv->last_leader;
	bool has_successor = false;

	for (size_t i = 0; pt->leader >= 0 && i < pt->n_isr; i++)
		has_successor |= cluster_broker_alive(all->cl, pt->isr[i]) == KNOW_PRESENT;
	if (!has_successor)
		move_block(mv, needed == BROKER_NONE ? MOVE_NO_ISR : MOVE_NO_LEADER, needed,
			pt->offline_since);
	else if (moves_has_passed(
			 all, anchor_at(all, &mv->pickup, pt->offline_since.at), PICKUP_MS))
		move_block(mv, MOVE_NO_ELECTION, pt->leader,
			(struct since){ mv->pickup.at, pt->offline_since.exact });
}

static void block_on_controller(
	const struct cluster *cl, struct move *mv, const struct partition *pt)
{
	struct since since = { .at = pt->changed, .exact = true };

	if (cl->controller_fact.know == KNOW_PRESENT && cl->controller.broker != BROKER_NONE)
		move_block(mv, MOVE_CONTROLLER, cl->controller.broker, since);
	else
		move_block(mv, MOVE_NO_CONTROLLER, BROKER_NONE, since);
}

/* The last poll of the topic's configs is from before kafops saw the move. */
static bool are_lists_older(const struct moves *all, const struct move *mv, const struct topic *tp)
{
	if (!tp->config_asked.ms || mv->n_steps == 0)
		return false;
	return moves_wall(all, tp->config_asked).ms < mv->steps[0].at.ms;
}

/*
 * Polls can show a move before its entry in the throttle list, and a run gives small copies no
 * entry. Neither must reset the rate.
 */
static bool follows_throttled_copy(const struct moves *all, const struct move *mv,
	const struct topic *tp, const struct copy *copy)
{
	const struct inflow *inflow = inflow_find(all, copy->broker, false);

	if (!inflow || inflow->throttle == INT64_MAX)
		return false;
	if (!copy->has_grown || are_lists_older(all, mv, tp))
		return true;
	return copy->source_size / QUOTA_WINDOW_SECONDS <= inflow->throttle;
}

/* Returns true if the replica is in sync. */
static bool follow_replica(struct moves *all, struct move *mv, const struct topic *tp,
	const struct partition *pt, const struct under_lists *lists, int32_t broker)
{
	bool is_synced = ids_has(pt->isr, pt->n_isr, broker);
	bool is_blocked = move_block_if_down(all->cl, mv, broker) || lacks_leader(pt);
	struct under_item why = { .broker = broker, .cause = UNDER_UNKNOWN };
	struct copy *copy = copy_on(mv, broker);

	if (!is_synced && !is_blocked)
		under_cause_of_replica(all->cl, tp, pt, lists, &why);
	if (why.cause == UNDER_DIR_OFFLINE && !(copy && is_report_older(all, mv, tp, broker))) {
		move_block(mv, MOVE_DIR_OFFLINE, broker, (struct since){ 0 });
		is_blocked = true;
	}
	if (!is_synced && !is_blocked && refuses_replica(all, mv, tp, broker))
		move_block(mv, MOVE_REFUSED, broker, (struct since){ 0 });
	if (why.cause == UNDER_THROTTLED && why.rate < mv->throttle)
		mv->throttle = why.rate;
	if (copy) {
		copy->source = pt->leader;
		copy->is_complete = is_synced;
		copy->is_blocked = is_blocked;
		copy->has_leader_throttle = why.sides & UNDER_LEADER_LIST;
		copy->throttle = why.cause == UNDER_THROTTLED ? why.rate : INT64_MAX;
		copy->broker_throttle = INT64_MAX;
		if ((why.sides & UNDER_FOLLOWER_LIST) || follows_throttled_copy(all, mv, tp, copy))
			throttle_rate_on(
				all->cl, broker, THROTTLE_FOLLOWER_RATE, &copy->broker_throttle);
		copy->patience = why.sides ? THROTTLED_STALL_MS : STALL_MS;
		copy_sample(all, mv, copy);
		copy->has_old_log |= copy->size > 0 && is_report_older(all, mv, tp, broker) &&
			!behaviour_of(all->cl)->sets_old_copies_aside;
		mv->n_synced += is_synced;
	} else if (!is_synced && pt->state.know == KNOW_PRESENT) {
		move_block(mv, MOVE_KEPT_REPLICA, broker, (struct since){ 0 });
	}
	return is_synced;
}

/* Most KRaft versions end a move without its kept replicas, unless the move leaves fewer. */
static bool may_end_without_kept(const struct cluster *cl, const struct partition *pt)
{
	for (size_t i = 0; behaviour_of(cl)->ends_moves_early && i < pt->n_adding; i++)
		if (!ids_has(pt->isr, pt->n_isr, partition_adding(pt)[i]))
			return true;
	return false;
}

static void follow(struct moves *all, struct move *mv, const struct topic *tp,
	const struct partition *pt, const struct under_lists *lists)
{
	const struct cluster *cl = all->cl;
	bool is_synced = true, ignores_kept = may_end_without_kept(cl, pt);
	bool is_overdue = move_waits_for_controller(mv) ||
		(mv->phase == MOVE_FINISHING && !cluster_is_stale(cl) &&
			moves_has_passed(all, move_phase_since(mv), FINISH_MS));

	if (!mv->copies)
		start_copies(mv, pt);
	/* KRaft empties the ISR, and the eligible replicas come with a later answer. */
	if (pt->leader >= 0 || mv->n_steps == 0 || !behaviour_of(cl)->empties_isr)
		mv->last_leader = pt->leader;
	move_found(all, mv, MOVE_COPYING);
	if (tp->deleting && pt->leader < 0)
		move_block(mv, MOVE_DELETING, BROKER_NONE, (struct since){ 0 });
	else if (lacks_leader(pt))
		block_without_leader(all, mv, pt);
	mv->n_synced = 0;
	for (size_t i = 0; i < mv->target.n; i++)
		if (!ignores_kept || copy_on(mv, mv->target.v[i]))
			is_synced &= follow_replica(all, mv, tp, pt, lists, mv->target.v[i]);
	if (mv->phase == MOVE_STUCK || mv->n_synced < mv->adding.n)
		return;
	mv->phase = is_synced ? MOVE_FINISHING : MOVE_WAITING;
	if (is_synced && is_overdue)
		block_on_controller(cl, mv, pt);
	else if (is_synced)
		moves_has_passed(all, all->now, FINISH_MS);
}

static void find_in_topic(struct moves *all, const struct topic *tp)
{
	struct under_lists lists = under_lists_of(tp);

	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];
		int32_t ids[REPLICAS_MAX];
		struct move *mv;

		if (!(pt->flags & PT_MOVING))
			continue;
		mv = move_at(all, (struct replica_name){ tp->name, pt->id, BROKER_NONE });
		set_target(mv, tp, &(struct ids){ ids, partition_target(pt, ids) });
		follow(all, mv, tp, pt, &lists);
	}
	under_lists_fini(&lists);
}

/* Before Kafka 2.4, the controller only appends the new replicas to the assignment. */
static bool runs_unmarked(const struct partition *pt, const struct ids *target)
{
	bool has_work = pt->n_replicas > target->n;

	for (size_t i = 0; i < target->n; i++) {
		if (!ids_has(pt->ids, pt->n_replicas, target->v[i]))
			return false;
		has_work |= !ids_has(pt->isr, pt->n_isr, target->v[i]);
	}
	return has_work;
}

static void find_entry(struct moves *all, const struct zk_move *entry)
{
	const struct cluster *cl = all->cl;
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = topic_partition_find(tp, entry->partition);
	struct move *mv;

	if (tp && tp->node.know != KNOW_PRESENT)
		return;
	mv = move_at(all, (struct replica_name){ entry->topic, entry->partition, BROKER_NONE });
	if (mv->round == all->round)
		return;
	if (pt && !kafka_marks_moves(cl, tp) && runs_unmarked(pt, &entry->replicas)) {
		struct under_lists lists = under_lists_of(tp);

		set_target(mv, tp, &entry->replicas);
		follow(all, mv, tp, pt, &lists);
		under_lists_fini(&lists);
		return;
	}
	/* The controller removes an entry only after it has ended the move. */
	if (mv->copies &&
		!moves_has_passed(
			all, move_has_ended(mv) ? move_phase_since(mv) : all->now, PICKUP_MS))
		return;
	set_target(mv, tp, &entry->replicas);
	if (mv->phase == MOVE_LEFTOVER ||
		moves_has_passed(
			all, anchor_at(all, &mv->pickup, cl->zk.reassign_changed), PICKUP_MS)) {
		move_found(all, mv, MOVE_LEFTOVER);
		mv->stalled.at = cl->zk.reassign_changed;
	} else {
		move_found(all, mv, MOVE_SUBMITTED);
	}
}

void reassignments_find(struct moves *all)
{
	const struct cluster *cl = all->cl;

	for (size_t i = 0; topic_count(&cl->totals, PT_MOVING) > 0 && i < cl->n_topics; i++)
		if (topic_count(&cl->topics[i]->counts, PT_MOVING) > 0)
			find_in_topic(all, cl->topics[i]);
	if (!cluster_was_read(cl) || cl->zk.reassign_fact.know != KNOW_PRESENT ||
		cl->zk.reassign.shape != ZK_REASSIGN_OK)
		return;
	for (size_t i = 0; i < cl->zk.reassign.n; i++)
		find_entry(all, &cl->zk.reassign.v[i]);
}

void reassignment_missing(struct moves *all, struct move *mv)
{
	const struct topic *tp = cluster_topic_find(all->cl, mv->topic);
	const struct partition *pt = topic_partition_find(tp, mv->partition);

	if (cluster_is_stale(all->cl) ||
		(tp && (!fact_is_known(&tp->node) || !topic_moves_are_known(all->cl, tp))))
		return;
	if (!pt || !topic_is(tp, &mv->identity) || mv->phase == MOVE_LEFTOVER) {
		move_found(all, mv, MOVE_REMOVED);
		return;
	}
	mv->result = ids_without(pt->ids, pt->n_replicas, NULL, 0);
	move_found(all, mv,
		partition_is_at(pt, mv->target.v, mv->target.n) ? MOVE_DONE : MOVE_CANCELLED);
}
