/* SPDX-License-Identifier: Apache-2.0 */
/* The goals that change replica lists: which replicas each goal hands to which optimiser. */
#include <string.h>

#include "base/str.h"
#include "context.h"
#include "core/cluster/health.h"
#include "optimise.h"

static int32_t id_of(const struct goal_context *gc, int node)
{
	return gc->pm.nodes[node].id;
}

/* Reports each broker that the goal names as a target but that may not receive replicas. */
static bool can_receive(struct goal_context *gc, const struct ids *brokers)
{
	bool ok = true;

	for (uint32_t i = 0; i < brokers->n; i++) {
		const struct node *node =
			&gc->pm.nodes[cluster_broker_place(gc->cl, brokers->v[i])];

		if (node->is_open)
			continue;
		ok = false;
		if (node->is_cordoned) {
			plan_report(gc->plan, NULL, SEVERITY_ERROR, "broker-cordoned",
				"All log dirs of broker %d are cordoned, so it can't receive "
				"replicas. Change its cordoned.log.dirs or choose another broker.",
				node->id)
				->broker = node->id;
			continue;
		}
		plan_report(gc->plan, NULL, SEVERITY_ERROR,
			node->is_up ? "new-replica-blocked" : "broker-down",
			"Broker %d %s, so it can't receive replicas. Repair it or choose another "
			"broker.",
			brokers->v[i], node->is_up ? "has an offline log dir" : "is down")
			->broker = brokers->v[i];
	}
	return ok;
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
			n_unselected += re->home == node && part->is_fixed;
			if (re->home != node || part->is_fixed || goal_skips_deletion(gc, part->tp))
				continue;
			placement_move(pm, re, NOWHERE);
			if (gc->goal->kind == GOAL_REPLACE)
				send_to_replacement(gc, re, gc->goal->replacements.v[nth]);
		}
	}
	if (n_leaving > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"Kafka is already moving %s off broker %d. Wait for that too "
			"before you stop the broker.",
			str_counted(gc->plan->ar, n_leaving, "replica"), id)
			->broker = id;
	if (n_unselected > 0) {
		struct plan_finding *fi = plan_report(gc->plan, NULL, SEVERITY_INFO, "not-selected",
			"Broker %d keeps %s of topics that aren't selected.", id,
			str_counted(gc->plan->ar, n_unselected, "replica"));

		fi->broker = id;
		fi->n_staying = n_unselected;
	}
}

void goal_drain(struct goal_context *gc)
{
	if (!can_receive(gc, &gc->goal->replacements))
		return;
	for (uint32_t i = 0; i < gc->goal->brokers.n; i++)
		drain_broker(gc, i);
	place_replicas(&gc->pm);
}

/*
 * The best replica to remove, among those with at least `mates` rack mates; or NULL.
 * The ISR ranks first, because its last member has all the data, even on a broker that is down.
 */
static struct replica *most_dispensable(const struct goal_context *gc, struct part *part, int mates)
{
	enum { CRITERIA = 8 };
	struct ids in_sync = health_candidates(part->pt);
	struct replica *best = NULL;
	int64_t best_rank[CRITERIA] = { INT64_MAX };

	for (struct replica *re = part->replicas + part->n; re != part->replicas;) {
		if ((--re)->node == NOWHERE || placement_rack_mates(&gc->pm, re, re->node) < mates)
			continue;
		const struct node *node = &gc->pm.nodes[re->node];
		int64_t rank[CRITERIA] = {
			ids_has(in_sync.v, in_sync.n, id_of(gc, re->node)),
			node->is_up,
			!node->is_cordoned,
			replica_leads(re),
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
	memmove(re, re + 1, (size_t)(part->replicas + part->n - re) * sizeof(*re));
	part->leader = 0;
}

/* If the preferred leader is removed, the first in-sync replica takes its place. */
static void shrink(struct goal_context *gc, struct part *part)
{
	int preferred = part->replicas[0].node;

	while (part->n > gc->goal->factor)
		remove_replica(&gc->pm, most_dispensable(gc, part, 0));
	for (int i = 0; part->replicas[0].node != preferred && i < part->n; i++)
		if (ids_has(part->pt->isr, part->pt->n_isr, id_of(gc, part->replicas[i].node))) {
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
			shrink(gc, leaders.v[i]->part);
	}
	place_replicas(pm);
}

static bool has_dead_replica(const struct placement *pm, const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (!pm->nodes[part->replicas[i].home].is_up)
			return true;
	return part->pt->reported && part->pt->reported->n_offline > 0;
}

static bool has_cordoned_replica(const struct placement *pm, const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (pm->nodes[part->replicas[i].home].is_cordoned)
			return true;
	return false;
}

/* For goals that need no particular partition: leaves alone those that can't move now. */
static void exclude_busy_partitions(struct goal_context *gc)
{
	size_t n = 0, n_dead = 0, n_cordoned = 0;

	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++)
		if (!part->is_fixed &&
			(part->tp->deleting || part->pt->flags & (PT_MOVING | PT_OFFLINE))) {
			part->is_fixed = true;
			n++;
		} else if (!part->is_fixed && has_dead_replica(&gc->pm, part)) {
			part->is_fixed = true;
			n_dead++;
		} else if (!part->is_fixed && has_cordoned_replica(&gc->pm, part)) {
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

	exclude_busy_partitions(gc);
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
	even_out(pm, placement_select(pm, replica_is_copy)); /* the kept replicas count again */
}

/* A broker that is down will probably return, so a balance takes nothing from it. */
static void prepare_balance(struct goal_context *gc)
{
	exclude_busy_partitions(gc);
	for (int i = 0; i < gc->pm.n_nodes; i++)
		if (!gc->pm.nodes[i].is_up && gc->pm.nodes[i].n_replicas > 0)
			plan_report(gc->plan, NULL, SEVERITY_WARNING, "broker-left-out",
				"Broker %d is down. It keeps its replicas and preferred leaders, "
				"and doesn't count for the mean.",
				id_of(gc, i))
				->broker = id_of(gc, i);
	/* An empty or cordoned broker may be retired. */
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++) {
		node->is_up &= !node->is_cordoned;
		if (!node->is_up || node->n_replicas > 0 ||
			ids_has(gc->goal->brokers.v, gc->goal->brokers.n, node->id))
			continue;
		node->is_up = node->is_open = false;
		if (gc->goal->kind == GOAL_ADD)
			plan_report(gc->plan, NULL, SEVERITY_INFO, "broker-stays-empty",
				"Broker %d stays empty. To use it, name it too.", node->id)
				->broker = node->id;
	}
}

static void balance_leaders(struct goal_context *gc)
{
	struct band band = placement_leader_band(&gc->pm);

	if (spread_leaders(&gc->pm) > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "leaders-not-balanced",
			"No order of the replicas gives every broker %d to %d preferred leaders, "
			"because %sa broker can only lead where it has an in-sync replica. The "
			"plan comes as close as possible.",
			(int)band.low, (int)band.high,
			gc->goal->topics ? "only the selected topics may change, and " : "");
}

void goal_spread_leaders(struct goal_context *gc)
{
	prepare_balance(gc);
	balance_leaders(gc);
}

/* Empty partitions cost nothing to copy and may grow, so the new brokers get their share. */
static void share_empty_partitions(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;

	for (int i = 0; i < pm->n_nodes; i++)
		pm->nodes[i].is_open =
			ids_has(gc->goal->brokers.v, gc->goal->brokers.n, id_of(gc, i));
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		placement_set_weight(pm, part, part->bytes == 0 && !part->is_fixed);
	pm->n_sharing = 10; /* empty partitions get a tenth of the budget */
	balance_loads(pm);
}

void goal_add(struct goal_context *gc)
{
	if (!can_receive(gc, &gc->goal->brokers))
		return;
	prepare_balance(gc);
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++)
		if (node->is_silent && !ids_has(gc->goal->brokers.v, gc->goal->brokers.n, node->id))
			node->is_open = false;
	if (!balance_loads(&gc->pm))
		goal_report_unbalanced(gc, "brokers", "Rack spread, large partitions, full disks");
	if (!gc->pm.counts_replicas)
		share_empty_partitions(gc);
	balance_leaders(gc);
}
