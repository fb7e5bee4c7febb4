/* SPDX-License-Identifier: Apache-2.0 */
/* The goals that even out replicas and leaders. The plan's check reports what stays uneven. */
#include "base/str.h"
#include "context.h"
#include "core/cluster/health.h"
#include "core/harm/harm.h"
#include "core/pattern/pattern.h"
#include "optimise.h"

static const char *uneven_topics(const struct goal_context *gc, struct uneven_topics uneven)
{
	if (uneven.n == 1)
		return arena_printf(gc->plan->ar, "topic %s", uneven.example->name);
	return arena_printf(
		gc->plan->ar, "%zu topics, such as %s,", uneven.n, uneven.example->name);
}

/* A broker that is down will probably return, so a balance takes nothing from it. */
static void prepare_balance(struct goal_context *gc)
{
	int n_up = 0;

	gc->pm.evens_each_topic = gc->is_by_topic;
	goal_leave_out_busy(gc, true);
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++)
		if (!node->is_up && node->n_replicas > 0)
			plan_report_broker(gc->plan, node->id, SEVERITY_WARNING, "broker-left-out",
				"Broker %d was down when this plan was made. It keeps its "
				"replicas and preferred leaders, and doesn't count for the mean. "
				"To include it, plan again when it is up.",
				node->id);
	/* An empty or cordoned broker may be retired. */
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++) {
		node->is_up &= !node->is_cordoned && !node->is_excluded;
		if (!node->is_up || node->n_replicas > 0 || goal_names_target(gc->goal, node->id))
			continue;
		node->is_up = node->is_open = false;
		if (gc->goal->kind != GOAL_SPREAD_LEADERS)
			plan_report_broker(gc->plan, node->id, SEVERITY_INFO, "broker-stays-empty",
				"Broker %d stays empty. To use it, %s.", node->id,
				gc->goal->kind == GOAL_ADD
					? "name it too"
					: plan_term(gc->fa, "plan for new brokers (--add)",
						  "check its box TAKES PART"));
	}
	for (int i = 0; i < gc->pm.n_nodes; i++)
		n_up += gc->pm.nodes[i].is_up;
	if (n_up < 2 && gc->goal->excluded.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "not-balanced",
			"A balance needs 2 brokers, but %s leaves %d. Excluded "
			"brokers keep what they have. Exclude fewer brokers.",
			plan_term(gc->fa, "--exclude-brokers", "the column TAKES PART"), n_up);
}

/* ---- leaders ---- */

static void spread_leaders(struct goal_context *gc)
{
	struct uneven_topics uneven = balance_leaders(&gc->pm);

	if (uneven.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_INFO, "leaders-not-balanced",
			"No order of the replicas spreads the leaders of %s evenly, because a "
			"broker can only lead where it has an in-sync replica. The plan comes as "
			"close as possible.",
			uneven_topics(gc, uneven));
}

void goal_spread_leaders(struct goal_context *gc)
{
	prepare_balance(gc);
	spread_leaders(gc);
}

/* ---- replicas ---- */

/* Until the console has read a topic's config, the leader's default is the best guess. */
static bool is_fragile(const struct cluster *cl, const struct part *part)
{
	const struct partition *pt = part->pt;

	if (part->tp->config_fact.know != KNOW_UNKNOWN)
		return health_move_stops(cl, part->tp, pt, 1);
	const struct broker *leader = cluster_broker_find(cl, pt->leader);

	return leader && leader->min_isr > pt->n_replicas &&
		kafka_caps_min_isr(cl, pt->leader) == KNOW_PRESENT;
}

/* The check would refuse their moves, which stop the clients. A new order is harmless. */
static void leave_out_fragile(struct goal_context *gc)
{
	struct consent consent = { .pattern = plan_accepted_new(&gc->fa->settings) };
	const struct topic *example = NULL;
	size_t n = 0;

	for (struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++) {
		if (part->is_fixed || !is_fragile(gc->cl, part) ||
			!harm_stops(HARM_OUTAGE, part->tp->name, &consent))
			continue;
		part->keeps_nodes = true;
		example = example ? example : part->tp;
		n++;
	}
	pattern_free(&consent.pattern);
	if (example)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"The plan copies none of %s with fewer replicas than min.insync.replicas, "
			"such as those of %s. A move would stop their clients. To include them, "
			"lower that setting%s.",
			str_counted(gc->plan->ar, n, "partition"), example->name,
			plan_term(gc->fa, " or add --accept", ""));
}

static const char *obstacles(const struct goal_context *gc)
{
	const char *limit = NULL;

	if (gc->goal->max_bytes > 0)
		limit = plan_term(gc->fa, "--max-bytes", "The field Copy up to");
	else if (gc->goal->targets.n > 0)
		limit = plan_term(gc->fa, "--to", "The column MAY RECEIVE");
	if (!limit)
		return "Rack spread, large partitions, full disks";
	return arena_printf(gc->plan->ar, "%s, rack spread, large partitions, full disks", limit);
}

void goal_balance(struct goal_context *gc)
{
	if (plan_has_error(gc->plan) || !goal_can_receive(gc, &gc->goal->brokers))
		return;
	prepare_balance(gc);
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++)
		if (node->is_silent && !goal_names_target(gc->goal, node->id))
			node->is_open = false;
	gc->pm.has_budget = gc->goal->max_bytes > 0;
	if (gc->pm.has_budget)
		gc->pm.budget = gc->goal->max_bytes;
	leave_out_fragile(gc);
	if (gc->goal->by_traffic) {
		goal_balance_traffic(gc);
		return;
	}
	struct uneven_topics uneven = balance_replicas(&gc->pm);

	if (uneven.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_INFO, "not-balanced",
			"kafops found no plan that spreads %s over the brokers within %g %% of the "
			"mean. %s or partitions that may not move prevent a closer balance.",
			uneven_topics(gc, uneven), gc->pm.tolerance / 10.0, obstacles(gc));
	choose_disks(&gc->pm);
	spread_leaders(gc);
}

/* ---- demoting ---- */

static bool is_on_demoted(const struct goal_context *gc, const struct replica *re)
{
	return goal_names(gc->goal, gc->pm.nodes[re->node].id);
}

static bool needs_demotion(const struct goal_context *gc, const struct part *part)
{
	for (int i = 1; i < part->n; i++)
		if (is_on_demoted(gc, &part->replicas[i - 1]) &&
			!is_on_demoted(gc, &part->replicas[i]))
			return true;
	return is_on_demoted(gc, part->replicas) || goal_names(gc->goal, part->pt->leader);
}

/* Of the replicas that can lead, the one on the broker with the fewest leaders; or NOWHERE. */
static int successor(const struct placement *pm, const struct part *part)
{
	const struct replica *best = NULL;

	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (!(part->pt->flags & PT_OFFLINE) && placement_can_lead(pm, re) &&
			(!best || pm->nodes[re->node].n_leaders < pm->nodes[best->node].n_leaders))
			best = re;
	return best ? (int)(best - part->replicas) : NOWHERE;
}

/* A partition without a successor gets an unchanged entry, so that the check names it. */
static void demote(struct goal_context *gc, struct part *part)
{
	for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		re->is_unfit = goal_is_lost(gc, re);
	bool keeps_first = !is_on_demoted(gc, part->replicas) &&
		(!goal_names(gc->goal, part->pt->leader) ||
			placement_can_lead(&gc->pm, part->replicas));
	int first = keeps_first ? 0 : successor(&gc->pm, part);

	part->needs_entry = true;
	part->is_fixed = first == NOWHERE;
	part->needs_leader = !keeps_first;
	if (first == NOWHERE)
		return;
	placement_reorder(&gc->pm, part, first, 0);
	for (int i = part->n, end = part->n; i-- > 1;)
		if (is_on_demoted(gc, &part->replicas[i]))
			placement_reorder(&gc->pm, part, i, --end);
}

void goal_demote(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;

	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		part->is_fixed |= !needs_demotion(gc, part);
	goal_leave_out_busy(gc, false);
	for (struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		node->is_up &= node->n_replicas > 0 && !node->is_excluded &&
			!goal_names(gc->goal, node->id);
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		if (!part->is_fixed)
			demote(gc, part);
	choose_leaders(pm);
}
