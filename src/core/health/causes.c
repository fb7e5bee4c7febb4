/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/causes.h"

#include <stdlib.h>

#include "base/array.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "core/deletion/deletion.h"
#include "core/health/transients.h"
#include "core/moves/moves.h"
#include "core/problems/problems.h"
#include "core/problems/under_cause.h"
#include "core/rates/full_dirs.h"
#include "core/run/alarm.h"

/* ---- one topic ---- */

static void backlog_add(struct backlog *sum, struct backlog more)
{
	sum->bytes = disk_bytes_plus(sum->bytes, more.bytes);
	sum->throttle = more.throttle < sum->throttle ? more.throttle : sum->throttle;
	sum->is_unexplained |= more.is_unexplained;
	sum->is_unmeasured |= more.is_unmeasured;
}

static struct topic_hurt *blame(struct topic_hurts *hurts, const struct partition *pt,
	enum health_cause_kind kind, int32_t broker)
{
	enum hurt_kind hurt = pt->flags & PT_UNDER_MIN ? HURT_UNDER_MIN : HURT_UNDER;
	size_t i = 0;

	while (i < hurts->n && (hurts->v[i].kind != kind || hurts->v[i].broker != broker))
		i++;
	if (i == hurts->n) {
		array_insert(hurts->v, hurts->n, i);
		hurts->v[i] = (struct topic_hurt){ kind, broker, .backlog.throttle = INT64_MAX };
	}
	if (kind == CAUSE_DIR_OFFLINE && broker == pt->leader)
		hurt = HURT_UNUSABLE;
	if (pt->flags & PT_OFFLINE)
		hurt = HURT_OFFLINE;
	struct topic_hurt *found = &hurts->v[i];
	uint32_t n_in_sync = hurt == HURT_OFFLINE ? 0 : pt->n_isr;

	if (found->n_partitions[hurt] == 0 || n_in_sync < found->fewest_in_sync[hurt])
		found->fewest_in_sync[hurt] = n_in_sync;
	found->n_partitions[hurt]++;
	return found;
}

/* Only a replica that can become the leader ends the outage. */
static void blame_offline(struct topic_hurts *hurts, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt)
{
	struct ids candidates = health_candidates(pt);
	bool is_explained = false;

	if (candidates.n == 0)
		candidates = (struct ids){ pt->ids, pt->n_replicas };
	for (size_t i = 0; i < candidates.n; i++) {
		int32_t id = candidates.v[i];
		bool is_down = cluster_broker_alive(cl, id) == KNOW_ABSENT;

		if (!is_down && !health_is_in_offline_dir(cl, tp, pt, id))
			continue;
		blame(hurts, pt, is_down ? CAUSE_BROKER_DOWN : CAUSE_DIR_OFFLINE, id);
		is_explained = true;
	}
	if (!is_explained)
		blame(hurts, pt, CAUSE_NO_LEADER, BROKER_NONE);
}

static bool is_removing(const struct partition *pt, int32_t id)
{
	return ids_has(partition_removing(pt), pt->n_removing, id);
}

/*
 * A target that is down, if all other targets are in sync; else BROKER_NONE. The controller may
 * have dropped the removed replicas from the ISR just before that broker died.
 */
static int32_t lost_target(const struct cluster *cl, const struct partition *pt)
{
	int32_t lost = BROKER_NONE;

	for (size_t i = 0; i < pt->n_replicas; i++) {
		int32_t id = pt->ids[i];

		if (is_removing(pt, id) || ids_has(pt->isr, pt->n_isr, id))
			continue;
		if (cluster_broker_alive(cl, id) != KNOW_ABSENT)
			return BROKER_NONE;
		lost = id;
	}
	return lost;
}

static void blame_followers(struct topic_hurts *hurts, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt, const struct under_lists *lists)
{
	int32_t lost = pt->n_removing > 0 ? lost_target(cl, pt) : BROKER_NONE;
	bool has_dropped = false;

	for (size_t i = 0; i < pt->n_replicas; i++) {
		struct under_item it = { .broker = pt->ids[i], .cause = UNDER_BROKER_DOWN };

		if (!health_misses(pt, it.broker))
			continue;
		if (cluster_broker_alive(cl, it.broker) != KNOW_ABSENT)
			under_cause_of_replica(cl, tp, pt, lists, &it);
		if (it.cause == UNDER_BROKER_DOWN)
			blame(hurts, pt, CAUSE_BROKER_DOWN, it.broker);
		else if (it.cause == UNDER_DIR_OFFLINE)
			blame(hurts, pt, CAUSE_DIR_OFFLINE, it.broker);
		else if (it.cause == UNDER_SILENT)
			blame(hurts, pt, CAUSE_BROKER_SILENT, it.broker);
		else if (lost != BROKER_NONE)
			has_dropped = true;
		else
			backlog_add(&blame(hurts, pt, CAUSE_LAGGING, it.broker)->backlog,
				(struct backlog){ .bytes = it.bytes,
					.throttle = it.rate,
					.is_unexplained = it.cause == UNDER_UNKNOWN,
					.is_unmeasured = it.cause == UNDER_UNMEASURED });
	}
	if (has_dropped && !health_misses(pt, lost))
		blame(hurts, pt, CAUSE_BROKER_DOWN, lost);
}

/* All replicas are in sync, except those that a move adds. */
static void blame_assignment(
	struct topic_hurts *hurts, const struct cluster *cl, const struct partition *pt)
{
	const struct broker *leader = cluster_broker_find(cl, pt->leader);

	/* Without the leader's version, the verdict is only the worse case. */
	if (leader && cluster_broker_is_silent(cl, leader) &&
		kafka_caps_min_isr(cl, leader->id) == KNOW_UNKNOWN) {
		blame(hurts, pt, CAUSE_BROKER_SILENT, leader->id);
		return;
	}
	for (size_t i = 0; i < pt->n_adding; i++)
		if (cluster_broker_alive(cl, partition_adding(pt)[i]) == KNOW_ABSENT) {
			blame(hurts, pt, CAUSE_BROKER_DOWN, partition_adding(pt)[i]);
			return;
		}
	blame(hurts, pt, partition_is_copying(pt) ? CAUSE_MOVE_HOLDS : CAUSE_FEW_REPLICAS,
		BROKER_NONE);
}

void topic_hurts_find(struct topic_hurts *hurts, const struct cluster *cl, const struct topic *tp,
	const struct ids *failed)
{
	uint32_t n_hurt =
		topic_count(&tp->counts, PT_UNDER) + topic_count(&tp->counts, PT_UNDER_MIN);
	struct under_lists lists;

	topic_hurts_fini(hurts);
	if (tp->deleting || (n_hurt == 0 && failed->n == 0))
		return;
	lists = under_lists_of(tp);
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		if (pt->flags & PT_OFFLINE)
			blame_offline(hurts, cl, tp, pt);
		else if (ids_has(failed->v, failed->n, pt->leader) &&
			health_is_in_offline_dir(cl, tp, pt, pt->leader))
			blame(hurts, pt, CAUSE_DIR_OFFLINE, pt->leader);
		else if (pt->flags & PT_UNDER)
			blame_followers(hurts, cl, tp, pt, &lists);
		else if (pt->flags & PT_UNDER_MIN)
			blame_assignment(hurts, cl, pt);
	}
	under_lists_fini(&lists);
}

void topic_hurts_fini(struct topic_hurts *hurts)
{
	mem_free(&hurts->v);
	hurts->n = 0;
}

/* ---- all topics ---- */

static struct health_cause *find(const struct health_causes *all, enum health_cause_kind kind,
	int32_t broker, size_t variant)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].kind == kind && all->v[i].broker == broker &&
			all->v[i].variant == variant)
			return &all->v[i];
	return NULL;
}

static struct health_cause *add(
	struct health_causes *all, enum health_cause_kind kind, int32_t broker, size_t variant)
{
	struct health_cause *cause = find(all, kind, broker, variant);

	if (cause)
		return cause;
	cause = array_push(all->v, all->n, all->cap);
	*cause = (struct health_cause){ kind, broker, variant, .backlog.throttle = INT64_MAX };
	return cause;
}

static bool is_worse(const struct hurt_topic *topic, const struct hurt_topic *other)
{
	if (!other->name)
		return true;
	if (topic->fewest_in_sync != other->fewest_in_sync)
		return topic->fewest_in_sync < other->fewest_in_sync;
	return topic->n_partitions > other->n_partitions;
}

static void hurt_add(struct hurt *hurt, struct hurt_topic topic)
{
	size_t at = HURT_NAMED;

	if (topic.n_partitions == 0)
		return;
	hurt->n_partitions += topic.n_partitions;
	hurt->n_topics++;
	for (; at > 0 && is_worse(&topic, &hurt->worst[at - 1]); at--)
		if (at < HURT_NAMED)
			hurt->worst[at] = hurt->worst[at - 1];
	if (at < HURT_NAMED)
		hurt->worst[at] = topic;
}

void health_causes_add(
	struct health_causes *sum, const char *topic, const struct topic_hurts *hurts)
{
	for (size_t i = 0; i < hurts->n; i++) {
		struct health_cause *cause = add(sum, hurts->v[i].kind, hurts->v[i].broker, 0);

		for (enum hurt_kind hurt = 0; hurt < HURT_KINDS; hurt++)
			hurt_add(&cause->hurt[hurt],
				(struct hurt_topic){ .name = topic,
					.n_partitions = hurts->v[i].n_partitions[hurt],
					.fewest_in_sync = hurts->v[i].fewest_in_sync[hurt] });
		backlog_add(&cause->backlog, hurts->v[i].backlog);
	}
}

/* ---- the report's findings ---- */

static void add_brokers(struct health_causes *all, const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (cluster_broker_has_left(cl, br))
			continue;
		if (cluster_broker_alive(cl, br->id) == KNOW_ABSENT)
			add(all, CAUSE_BROKER_DOWN, br->id, 0);
		else if (br->disks && disks_offline(br->disks) > 0)
			add(all, CAUSE_DIR_OFFLINE, br->id, 0);
		if (cluster_broker_is_silent(cl, br) || br->link.map == LINK_MAP_WRONG)
			add(all, CAUSE_BROKER_SILENT, br->id, 0);
		for (size_t k = 0; br->disks && k < br->disks->n_dirs; k++)
			if (dir_full_level(br, &br->disks->dirs[k]) != DIR_FINE)
				add(all, CAUSE_DIR_FULL, br->id, k)->full_dir = &br->disks->dirs[k];
	}
}

static struct health_cause *failed_broker(const struct health_causes *all, int32_t id)
{
	struct health_cause *cause = find(all, CAUSE_BROKER_DOWN, id, 0);

	return cause ? cause : find(all, CAUSE_BROKER_SILENT, id, 0);
}

static void add_controllers(struct health_causes *all, const struct quorum *quorum)
{
	for (size_t i = 0; i < quorum->n_voters; i++) {
		struct health_cause *cause = failed_broker(all, quorum->voters[i].id);

		if (!voter_is_lost(&quorum->voters[i]))
			continue;
		if (cause)
			cause->is_lost_controller = true;
		else
			add(all, CAUSE_CONTROLLER_LOST, quorum->voters[i].id, 0);
	}
}

/* Takes over the partitions that only lack an election. */
static void explain_no_leader(struct health_causes *all, struct health_cause *cause)
{
	const struct health_cause *effect = find(all, CAUSE_NO_LEADER, BROKER_NONE, 0);

	if (!effect)
		return;
	cause->hurt[HURT_OFFLINE] = effect->hurt[HURT_OFFLINE];
	array_remove(all->v, all->n, (size_t)(effect - all->v));
}

static void add_problems(struct health_causes *all, const struct problems *problems)
{
	for (size_t i = 0; problems && i < problems_count(problems); i++) {
		const struct problem *problem = problems_at(problems, i);
		struct health_cause *cause = NULL;

		if (problem->is_poison)
			cause = add(all, CAUSE_PROBLEM, BROKER_NONE, i);
		else if (problem->kind == PROBLEM_DIR_OFFLINE)
			cause = find(all, CAUSE_DIR_OFFLINE, problem->broker, 0);
		if (!cause)
			continue;
		cause->problem = problem;
		if (problem->kind == PROBLEM_NO_CONTROLLER || problem->kind == PROBLEM_NO_ELECTION)
			explain_no_leader(all, cause);
	}
}

static void add_move(struct health_causes *all, const struct move *mv)
{
	struct health_cause *cause = find(all, CAUSE_BROKER_DOWN, mv->waits_for, 0);

	if (!cause && (mv->blocker == MOVE_DIR_OFFLINE || mv->blocker == MOVE_NO_LEADER))
		cause = find(all, CAUSE_DIR_OFFLINE, mv->waits_for, 0);
	if (!cause && move_waits_for_controller(mv))
		cause = find(all, CAUSE_NO_CONTROLLER, BROKER_NONE, 0);
	if (!cause)
		cause = add(all, CAUSE_MOVE_STUCK, mv->waits_for, mv->blocker);
	if (cause->n_moves++ == 0)
		cause->move = mv;
}

static void count_deletion(struct health_cause *cause, const struct deletion *dl)
{
	if (cause->n_deletions++ == 0)
		cause->deletion = dl;
}

/* The first blocker always gets a cause. Further brokers that are down have one already. */
static void add_deletion(struct health_causes *all, const struct deletion *dl)
{
	enum blocker_kind kind = dl->n_blockers > 0 ? dl->blockers[0].kind : BLOCKER_UNKNOWN;
	int32_t broker = dl->n_blockers > 0 ? dl->blockers[0].broker : BROKER_NONE;
	struct health_cause *cause = NULL;

	if (kind == BLOCKER_BROKER_DOWN || kind == BLOCKER_BROKER_SILENT)
		cause = failed_broker(all, broker);
	else if (kind == BLOCKER_LOG_DIR_OFFLINE)
		cause = find(all, CAUSE_DIR_OFFLINE, broker, 0);
	else if (kind == BLOCKER_CONTROLLER_ABSENT)
		cause = find(all, CAUSE_NO_CONTROLLER, BROKER_NONE, 0);
	if (!cause)
		cause = add(all, CAUSE_DELETION_WAITING, broker, kind);
	count_deletion(cause, dl);
	for (size_t i = 1; i < dl->n_blockers; i++) {
		struct health_cause *other = failed_broker(all, dl->blockers[i].broker);

		if (dl->blockers[i].kind == BLOCKER_BROKER_DOWN && other && other != cause)
			count_deletion(other, dl);
	}
}

static void add_blocked_work(
	struct health_causes *all, const struct health_input *in, const struct health_finding *of)
{
	for (size_t i = 0; of[HEALTH_MOVE_STUCK].count > 0 && moves_at(in->moves, i); i++)
		if (moves_at(in->moves, i)->phase == MOVE_STUCK)
			add_move(all, moves_at(in->moves, i));
	for (size_t i = 0;
		of[HEALTH_DELETION_WAITING].count > 0 && i < deletions_count(in->deletions); i++)
		if (deletions_at(in->deletions, i)->state == DELETION_WAITING)
			add_deletion(all, deletions_at(in->deletions, i));
	for (size_t i = 0; in->runs && i < in->runs->n; i++) {
		const struct run_entry *entry = &in->runs->v[i];

		if (run_needs_person(entry) || health_run_is_unfinished(entry))
			add(all, CAUSE_RUN_UNFINISHED, BROKER_NONE, i)->run = entry;
	}
}

static int worst_first(const void *left, const void *right)
{
	const struct health_cause *a = left, *b = right;
	bool leads = a->kind < CAUSE_BROKER_DOWN || b->kind < CAUSE_BROKER_DOWN;

	for (enum hurt_kind hurt = 0; hurt < HURT_UNDER && !leads; hurt++)
		if (a->hurt[hurt].n_partitions != b->hurt[hurt].n_partitions)
			return a->hurt[hurt].n_partitions > b->hurt[hurt].n_partitions ? -1 : 1;
	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	if (a->full_dir && dir_urgency_cmp(a->full_dir, b->full_dir) != 0)
		return dir_urgency_cmp(a->full_dir, b->full_dir);
	if (a->broker != b->broker)
		return a->broker < b->broker ? -1 : 1;
	return (a->variant > b->variant) - (a->variant < b->variant);
}

void health_causes_of(struct health_causes *out, const struct health_causes *sum,
	const struct health_input *in, const struct health_report *report)
{
	const struct health_finding *of = report->of;
	/* Only a controller can tell a replica that lags from one that a move adds. */
	bool may_blame_lag = !moves_may_count_as_under(in->cl);

	out->n = 0;
	for (size_t i = 0; i < sum->n; i++)
		if (sum->v[i].kind != CAUSE_LAGGING || may_blame_lag)
			*array_push(out->v, out->n, out->cap) = sum->v[i];
	if (of[HEALTH_NO_CONTROLLER].count > 0)
		explain_no_leader(out, add(out, CAUSE_NO_CONTROLLER, BROKER_NONE, 0));
	if (of[HEALTH_NO_BROKERS].count > 0)
		add(out, CAUSE_NO_BROKERS, BROKER_NONE, 0);
	if (of[HEALTH_INTERNAL_DELETING].count > 0)
		add(out, CAUSE_INTERNAL_DELETING, BROKER_NONE, 0);
	add_brokers(out, in->cl);
	if (of[HEALTH_LISTENER_MISSING].count > 0)
		add(out, CAUSE_LISTENER_MISSING, BROKER_NONE, 0);
	if (of[HEALTH_CONTROLLER_DOWN].count > 0)
		add_controllers(out, &in->cl->kraft.quorum);
	add_problems(out, in->problems);
	add_blocked_work(out, in, of);
	if (out->n > 1)
		qsort(out->v, out->n, sizeof(*out->v), worst_first);
}

void health_causes_fini(struct health_causes *causes)
{
	mem_free(&causes->v);
	causes->n = causes->cap = 0;
}
