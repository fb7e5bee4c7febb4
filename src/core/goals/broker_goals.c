/* SPDX-License-Identifier: Apache-2.0 */
/* The goals that change replica lists: each chooses the replicas that need a new broker. */
#include <string.h>

#include "base/str.h"
#include "context.h"
#include "core/cluster/health.h"
#include "core/removal/newcomer.h"
#include "optimise.h"

static int32_t id_of(const struct goal_context *gc, int node)
{
	return gc->pm.nodes[node].id;
}

bool goal_may_move(const struct goal_context *gc, const struct replica *re)
{
	const struct part *part = re->part;

	return !part->is_fixed &&
		goal_selects_replica(gc, part->tp->name, part->pt->id, id_of(gc, re->home));
}

bool goal_can_receive(struct goal_context *gc, const struct ids *brokers)
{
	bool ok = true;

	for (uint32_t i = 0; i < brokers->n; i++) {
		const struct node *node =
			&gc->pm.nodes[cluster_broker_place(gc->cl, brokers->v[i])];

		ok &= node->is_open;
		if (node->is_cordoned)
			plan_report_broker(gc->plan, node->id, SEVERITY_ERROR, "broker-cordoned",
				"All log dirs of broker %d are cordoned, so it can't receive "
				"replicas. Change its cordoned.log.dirs or choose another broker.",
				node->id);
		else if (!node->is_open)
			plan_report_broker(gc->plan, node->id, SEVERITY_ERROR,
				node->is_up ? "new-replica-blocked" : "broker-down",
				"Broker %d %s, so it can't receive replicas. Repair it or choose "
				"another broker.",
				node->id, node->is_up ? "has an offline log dir" : "is down");
	}
	return ok;
}

void goal_evict_cordoned(struct placement *pm, struct part *part)
{
	for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (re->node != NOWHERE && pm->nodes[re->node].is_cordoned) {
			re->is_evicted = true;
			placement_move(pm, re, NOWHERE);
		}
}

static void complete_lists(struct placement *pm)
{
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		bool changes = part->needs_entry;

		for (int i = 0; i < part->n; i++)
			changes |= part->replicas[i].node == NOWHERE;
		if (changes)
			goal_evict_cordoned(pm, part);
	}
	place_replicas(pm);
	choose_disks(pm);
}

/* A leader whose log is shorter, or whose broker has other settings, could lose records. */
static bool could_lose_records(
	const struct broker_defaults *defaults, const struct part *part, int32_t broker)
{
	struct newcomer nc = newcomer_of(defaults, part->tp, part->pt, broker);
	struct newcomer_loss loss = newcomer_loss_of(&nc);

	return newcomer_differences(&nc) != 0 || loss.cause != LOSS_NONE || loss.is_unchecked;
}

/* Only a partition that loses its preferred leader gets another one. */
static void replace_leaders(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;
	struct broker_defaults *defaults = defaults_new(gc->cl);

	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		part->needs_leader = replica_is_copy(part->replicas);
		for (int i = 1; part->needs_leader && i < part->n; i++) {
			struct replica *re = &part->replicas[i];

			if (re->node == NOWHERE || replica_is_copy(re))
				continue;
			re->is_unfit = goal_is_lost(gc, re) ||
				could_lose_records(defaults, part, id_of(gc, re->node));
		}
	}
	defaults_free(&defaults);
	for (struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++) {
		bool is_drained = gc->goal->kind == GOAL_DRAIN && goal_names(gc->goal, node->id);

		node->is_up &= node->n_replicas > 0 && !node->is_excluded && !is_drained;
	}
	choose_leaders(pm);
}

static void send_to_replacement(struct goal_context *gc, struct replica *re, int32_t id)
{
	int node = (int)cluster_broker_place(gc->cl, id);
	struct plan_entry key = part_key(re->part);

	if (placement_is_candidate(&gc->pm, re, node)) {
		re->only = node;
		return;
	}
	struct plan_finding *fi =
		plan_report(gc->plan, &key, SEVERITY_WARNING, "replacement-has-replica",
			"Broker %d already has %s of this partition, so the replica from "
			"broker %d needs another broker.",
			id, placement_is_barred(re->part, node) ? "an old copy" : "a replica",
			id_of(gc, re->home));

	fi->broker = id;
	fi->brief = "not to the replacement";
}

static void drain_broker(struct goal_context *gc, uint32_t nth)
{
	struct placement *pm = &gc->pm;
	int32_t id = gc->goal->brokers.v[nth];
	int node = (int)cluster_broker_place(gc->cl, id);
	size_t n_leaving = (size_t)pm->nodes[node].n_leaving, n_unselected = 0;

	pm->nodes[node].is_open = false;
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++) {
			if (re->home != node || goal_is_pinned(gc, part->tp->name, part->pt->id))
				continue;
			n_unselected += !goal_may_move(gc, re);
			if (!goal_may_move(gc, re) || goal_skips_deletion(gc, part->tp))
				continue;
			placement_move(pm, re, NOWHERE);
			if (gc->goal->kind == GOAL_REPLACE)
				send_to_replacement(gc, re, gc->goal->replacements.v[nth]);
		}
	}
	if (n_leaving > 0)
		plan_report_broker(gc->plan, id, SEVERITY_WARNING, "left-out",
			"Kafka is already moving %s off broker %d. Wait for that too "
			"before you stop the broker.",
			str_counted(gc->plan->ar, n_leaving, "replica"), id);
	if (n_unselected > 0) {
		struct plan_finding *fi = plan_report(gc->plan, NULL, SEVERITY_INFO, "not-selected",
			"Broker %d keeps %s %s.", id,
			str_counted(gc->plan->ar, n_unselected, "replica"),
			gc->goal->n_replicas > 0 ? "outside the selection"
						 : "of topics that aren't selected");

		fi->broker = id;
		fi->n_staying = n_unselected;
	}
}

static bool is_target(const struct goal_context *gc, const struct replica *re)
{
	return goal_names_target(gc->goal, id_of(gc, re->home));
}

/* Reports the first partition of each topic that needs more brokers than the goal names. */
static bool has_enough_targets(struct goal_context *gc)
{
	const struct topic *reported = NULL;

	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++) {
		uint32_t n = 0;

		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			n += is_target(gc, re) || goal_may_move(gc, re);
		if (n <= gc->goal->brokers.n || part->tp == reported || part->tp->deleting)
			continue;
		reported = part->tp;
		plan_report(gc->plan,
			&(struct plan_entry){ .topic = reported->name, .partition = -1 },
			SEVERITY_ERROR, "cannot-place",
			"The topic needs %u brokers for the replicas of a partition, but the goal "
			"names only %u. Name more brokers, or lower the replication factor first.",
			n, gc->goal->brokers.n);
	}
	return !reported;
}

void goal_move_to(struct goal_context *gc)
{
	if (!goal_can_receive(gc, &gc->goal->brokers) || !has_enough_targets(gc))
		return;
	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++)
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (!is_target(gc, re) && goal_may_move(gc, re) &&
				!goal_skips_deletion(gc, part->tp))
				placement_move(&gc->pm, re, NOWHERE);
	gc->pm.evens_each_topic = true;
	complete_lists(&gc->pm);
	replace_leaders(gc);
}

bool goal_is_lost(const struct goal_context *gc, const struct replica *re)
{
	const struct node *node = &gc->pm.nodes[re->home];
	const struct part *part = re->part;

	if (node->is_open && !part->pt->reported) /* the usual case, and cheap */
		return false;
	const struct broker *br = cluster_broker_find(gc->cl, node->id);

	if (br && br->lacks_listener)
		return false;
	return !node->is_up ||
		(ids_has(part->pt->ids, part->pt->n_replicas, node->id) &&
			health_is_in_offline_dir(gc->cl, part->tp, part->pt, node->id));
}

bool goal_has_lost_replica(const struct goal_context *gc, const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (goal_is_lost(gc, &part->replicas[i]))
			return true;
	return false;
}

/* A new replica copies from the leader. */
static bool can_repair(struct goal_context *gc, const struct part *part)
{
	struct plan_entry key = part_key(part);
	struct ids candidates = health_candidates(part->pt);
	int n_lost = 0;

	for (int i = 0; i < part->n; i++)
		n_lost += goal_is_lost(gc, &part->replicas[i]);
	if (partition_is_moving(part->pt))
		plan_report(gc->plan, &key, SEVERITY_WARNING, "left-out",
			"The partition has a lost replica, but is already moving. Wait for that "
			"move or cancel it, then plan again.")
			->brief = "already moving";
	else if (n_lost == part->n || part->pt->flags & PT_OFFLINE)
		plan_report(gc->plan, &key, SEVERITY_WARNING, "no-live-replica",
			"Can't replace the lost replicas, because the partition has %s to copy "
			"from. Bring back the replica on broker %d first. If it is lost for good, "
			"see kafops rescue.",
			n_lost == part->n ? "no live replica" : "no leader and no in-sync replica",
			candidates.n > 0 ? candidates.v[0] : id_of(gc, part->replicas->home))
			->brief = "nothing to copy from";
	else
		return true;
	return false;
}

void goal_replace_lost(struct goal_context *gc)
{
	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++) {
		if (part->is_fixed || !goal_has_lost_replica(gc, part) ||
			goal_skips_deletion(gc, part->tp) || !can_repair(gc, part))
			continue;
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (goal_is_lost(gc, re) && goal_may_move(gc, re))
				placement_move(&gc->pm, re, NOWHERE);
	}
	complete_lists(&gc->pm);
	replace_leaders(gc);
}

enum welcome { BROKER_DRAINED, BROKER_LIMITED, BROKER_WELCOME };

/* When a list gets shorter, the goal and its limits also say which replicas should stay. */
static enum welcome welcome_of(const struct goal *goal, int32_t id)
{
	bool is_outside = goal->targets.n > 0 && !goal_names_target(goal, id);

	if (goal->kind == GOAL_DRAIN && goal_names(goal, id))
		return BROKER_DRAINED;
	if (goal->kind != GOAL_FIX_RACKS && (is_outside || goal_excludes(goal, id)))
		return BROKER_LIMITED;
	return BROKER_WELCOME;
}

/*
 * The best replica to remove, among those with at least `mates` rack mates; or NULL.
 * The ISR ranks first, because its last member has all the data, even on a broker that is down.
 */
static struct replica *most_dispensable(const struct goal_context *gc, struct part *part, int mates)
{
	enum { CRITERIA = 9 };
	struct ids in_sync = health_candidates(part->pt);
	struct replica *best = NULL;
	int64_t best_rank[CRITERIA] = { INT64_MAX };

	for (struct replica *re = part->replicas + part->n; re != part->replicas;) {
		if ((--re)->node == NOWHERE || placement_rack_mates(&gc->pm, re, re->node) < mates)
			continue;
		const struct node *node = &gc->pm.nodes[re->node];
		bool is_barred_leader = node->is_excluded && node->id != part->pt->ids[0];
		int64_t rank[CRITERIA] = {
			ids_has(in_sync.v, in_sync.n, id_of(gc, re->node)),
			!goal_is_lost(gc, re),
			welcome_of(gc->goal, node->id),
			!node->is_cordoned,
			replica_leads(re) ? (is_barred_leader ? -1 : 1) : 0,
			-placement_rack_mates(&gc->pm, re, re->node),
			id_of(gc, re->node) == part->pt->leader,
			part->weight > 0 ? -node->load : 0,
			-node->n_replicas,
		};

		if (ranks_before(rank, best_rank, CRITERIA)) {
			memcpy(best_rank, rank, sizeof(rank));
			best = re;
		}
	}
	return best;
}

static void remove_replica(struct placement *pm, struct replica *re)
{
	struct part *part = re->part;

	if (replica_leads(re))
		placement_set_leader(pm, part, 1);
	placement_move(pm, re, NOWHERE);
	part->n--;
	part->needs_entry = true;
	memmove(re, re + 1, (size_t)(part->replicas + part->n - re) * sizeof(*re));
	part->leader = 0;
}

/* If the preferred leader is removed, the first in-sync replica takes its place. */
static void shrink(struct goal_context *gc, struct part *part, int factor)
{
	int preferred = part->replicas[0].node;

	while (part->n > factor)
		remove_replica(&gc->pm, most_dispensable(gc, part, 0));
	for (int i = 0; part->replicas[0].node != preferred && i < part->n; i++)
		if (!gc->pm.nodes[part->replicas[i].node].is_excluded &&
			ids_has(part->pt->isr, part->pt->n_isr,
				id_of(gc, part->replicas[i].node))) {
			placement_set_leader(&gc->pm, part, i);
			return;
		}
}

void goal_set_factor(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;
	bool has_surplus = false;

	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		if (!part->is_fixed && part->n != gc->goal->factor)
			part->is_fixed = goal_skips_deletion(gc, part->tp);
		while (!part->is_fixed && part->n < gc->goal->factor)
			placement_add_replica(pm, part, NOWHERE);
		has_surplus |= part->n > gc->goal->factor;
	}
	if (has_surplus) {
		struct replicas leaders = placement_select(pm, replica_leads);

		for (size_t i = 0; i < leaders.n; i++)
			shrink(gc, leaders.v[i]->part, gc->goal->factor);
	}
	complete_lists(pm);
}

static bool is_drained(const struct goal_context *gc, const struct part *part)
{
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (goal_names(gc->goal, id_of(gc, re->home)) && goal_may_move(gc, re))
			return true;
	return false;
}

/* Kafka fills a new replica before it drops the old ones. Without one, it needn't wait. */
static void check_shorter_list(struct goal_context *gc, const struct part *part)
{
	const struct partition *pt = part->pt;
	struct ids in_sync = health_candidates(pt);
	struct plan_entry key = part_key(part);

	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++) {
		if (re->node == NOWHERE) /* which is an error already */
			return;
		int32_t id = id_of(gc, re->node);

		if (ids_has(in_sync.v, in_sync.n, id) || !ids_has(pt->ids, pt->n_replicas, id))
			return;
	}
	plan_report(gc->plan, &key, SEVERITY_ERROR, "isr-dropped",
		"The drain would drop the last in-sync replica. Wait until another replica is in "
		"sync, then plan again.")
		->brief = "drops the ISR";
}

void goal_drain(struct goal_context *gc)
{
	struct part *end = gc->pm.parts + gc->pm.n_parts;
	int most = gc->goal->most_replicas;

	if (!goal_can_receive(gc, &gc->goal->replacements))
		return;
	for (struct part *part = gc->pm.parts; most > 0 && part < end; part++)
		if (!part->tp->deleting && is_drained(gc, part))
			shrink(gc, part, most);
	for (uint32_t i = 0; i < gc->goal->brokers.n; i++)
		drain_broker(gc, i);
	complete_lists(&gc->pm);
	if (gc->goal->kind == GOAL_DRAIN)
		replace_leaders(gc);
	for (const struct part *part = gc->pm.parts; most > 0 && part < end; part++)
		if (part->needs_entry)
			check_shorter_list(gc, part);
}

static bool has_cordoned_replica(const struct goal_context *gc, const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (gc->pm.nodes[part->replicas[i].home].is_cordoned)
			return true;
	return false;
}

void goal_leave_out_busy(struct goal_context *gc, bool copies)
{
	unsigned busy = copies ? PT_MOVING | PT_OFFLINE : PT_MOVING;
	size_t n = 0, n_dead = 0, n_cordoned = 0;

	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++)
		if (!part->is_fixed && (part->tp->deleting || part->pt->flags & busy)) {
			part->is_fixed = true;
			n++;
		} else if (!part->is_fixed && copies && goal_has_lost_replica(gc, part)) {
			part->is_fixed = true;
			n_dead++;
		} else if (!part->is_fixed && has_cordoned_replica(gc, part)) {
			part->is_fixed = true;
			n_cordoned++;
		}
	if (n_cordoned > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"The plan leaves out %s with a replica on a broker whose log dirs are all "
			"cordoned. Kafka refuses a new list that keeps this replica. Drain the "
			"broker, then plan again.",
			str_counted(gc->plan->ar, n_cordoned, "partition"));
	if (n_dead > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"The plan leaves out %s with a replica on a broker that is "
			"down or in an offline log dir. A move would wait for that replica. Repair "
			"or drain the broker, then plan again.",
			str_counted(gc->plan->ar, n_dead, "partition"));
	if (n > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"The plan leaves out %zu %s moving, offline or queued for deletion.", n,
			n == 1 ? "partition that is" : "partitions that are");
}

/* Removes one replica from a shared rack for each rack that the partition isn't in. */
static void free_crowded_replicas(
	struct goal_context *gc, struct part *part, const struct ids *racks)
{
	const struct replica outsider = { .part = part };

	for (uint32_t i = 0; i < racks->n; i++) {
		if (placement_rack_mates(&gc->pm, &outsider, racks->v[i]) > 0)
			continue;
		struct replica *re = most_dispensable(gc, part, 1);

		if (re)
			placement_move(&gc->pm, re, NOWHERE);
	}
}

static void keep_unplaced_replicas(struct goal_context *gc)
{
	const struct part *example = NULL;
	size_t n = 0;

	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++) {
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (re->node == NOWHERE) {
				placement_move(&gc->pm, re, re->home);
				n += example != part;
				example = part;
			}
	}
	if (example)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "racks-not-fixed",
			"Replicas still share a rack in %s, such as %s-%d. The "
			"brokers in the other racks are down, have an offline log dir or would be "
			"more than %d %% full.",
			str_counted(gc->plan->ar, n, "partition"), example->tp->name,
			example->pt->id, plan_fill_percent(gc->fa));
}

void goal_fix_racks(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;
	struct ids racks = { 0 }, unknown = plan_unknown_racks(gc->cl);

	goal_leave_out_busy(gc, true);
	for (int i = 0; i < pm->n_nodes; i++) {
		if (plan_rack(gc->cl->brokers[i]))
			ids_add(&racks, pm->nodes[i].rack);
		else
			pm->nodes[i].is_open = false; /* a copy there may gain nothing */
	}
	if (unknown.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "rack-unknown",
			"The rack of %s is unknown, so replicas may still share a rack. "
			"Plan again when kafops can read the registrations in /brokers/ids.",
			str_counted(gc->plan->ar, unknown.n, "broker"));
	else if (racks.n == 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "rack-unknown",
			"No broker has a rack. Set broker.rack on every broker.");
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		if (!part->is_fixed && part->crowding > 0)
			free_crowded_replicas(gc, part, &racks);
	ids_fini(&racks);
	ids_fini(&unknown);
	pm->needs_own_rack = true;
	place_replicas(pm);
	keep_unplaced_replicas(gc);
	choose_disks(pm);
}
