/* SPDX-License-Identifier: Apache-2.0 */
/* The goals that even out bytes and leaders: over all topics, or for each selected topic first. */
#include "base/str.h"
#include "context.h"
#include "optimise.h"

/* The selected topics that stay uneven. */
struct uneven {
	struct goal_context *gc;
	const struct topic *example;
	size_t n;
};

static void note_uneven(struct uneven *un, const struct placement *view)
{
	if (un->n++ == 0)
		un->example = view->parts->tp;
}

static const char *uneven_topics(const struct uneven *un)
{
	return un->n == 1 ? arena_printf(un->gc->plan->ar, "topic %s", un->example->name)
			  : arena_printf(un->gc->plan->ar, "%zu topics, such as %s,", un->n,
				    un->example->name);
}

/* A broker that is down will probably return, so a balance takes nothing from it. */
static void prepare_balance(struct goal_context *gc)
{
	int n_up = 0;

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

/* Only the brokers that have the topic count for its mean. */
static int64_t spread_topic(struct placement *view)
{
	for (struct node *node = view->nodes; node < view->nodes + view->n_nodes; node++)
		node->is_up &= node->n_replicas > 0;
	return spread_leaders(view);
}

static void spread_within_topic(struct placement *view, void *ctx)
{
	if (spread_topic(view) > 0)
		note_uneven(ctx, view);
}

static void spread_for_totals(struct placement *view, void *ctx)
{
	const struct band *all = view->all_leaders = ctx;
	bool can_help = false;

	for (const struct node *node = view->nodes; node < view->nodes + view->n_nodes; node++)
		can_help |= node->is_up && node->n_replicas > 0 &&
			band_distance(*all, node->n_leaders + node->other_leaders) > 0;
	if (can_help)
		spread_topic(view);
}

static void balance_leaders(struct goal_context *gc)
{
	struct band band = placement_leader_band(&gc->pm);
	struct uneven un = { .gc = gc };

	if (gc->is_by_topic) {
		goal_each_topic(gc, spread_within_topic, &un);
		goal_each_topic(gc, spread_for_totals, &band);
	} else if (spread_leaders(&gc->pm) > 0) {
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "leaders-not-balanced",
			"No order of the replicas gives every broker %s preferred leaders, "
			"because %sa broker can only lead where it has an in-sync replica. The "
			"plan comes as close as possible.",
			band.low < band.high ? arena_printf(gc->plan->ar, "%d to %d", (int)band.low,
						       (int)band.high)
					     : arena_printf(gc->plan->ar, "%d", (int)band.low),
			gc->goal->topics ? "some topics are excluded, and " : "");
	}
	if (un.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "leaders-not-balanced",
			"No order of the replicas spreads the leaders of %s evenly, because a "
			"broker can only lead where it has an in-sync replica. The plan comes as "
			"close as possible.",
			uneven_topics(&un));
}

void goal_spread_leaders(struct goal_context *gc)
{
	prepare_balance(gc);
	balance_leaders(gc);
}

/* ---- bytes ---- */

/*
 * Counting is right for a topic without data, or with at most one replica per broker. It is also
 * right for a few partitions of about one size, where bytes would swap replicas for little gain.
 */
static bool is_better_counted(const struct placement *view)
{
	int64_t least = INT64_MAX, most = 0, n_replicas = 0, n_up = 0;

	for (const struct part *part = view->parts; part < view->parts + view->n_parts; part++) {
		least = part->bytes < least ? part->bytes : least;
		most = larger(most, part->bytes);
	}
	for (const struct node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
		n_replicas += node->is_up ? node->n_replicas : 0;
		n_up += node->is_up;
	}
	if (view->counts_replicas || most == 0 || n_replicas <= n_up)
		return true;
	int64_t fewest = n_replicas / n_up * n_up, slack = n_replicas * view->tolerance / 1000;

	return most - least <= least / 4 && fewest < n_replicas &&
		(n_replicas - fewest > slack || fewest + n_up - n_replicas > slack);
}

static void weigh_topic(struct placement *view, bool counts_replicas)
{
	view->counts_replicas = view->takes_smallest = counts_replicas;
	for (struct part *part = view->parts; part < view->parts + view->n_parts; part++)
		placement_set_weight(view, part, counts_replicas ? 1 : part->bytes);
}

/* Empty partitions cost nothing to copy, and can even out the numbers of replicas. */
static void spread_empty_partitions(struct placement *view)
{
	bool *was_fixed = placement_array(view, view->n_parts, bool), has_empty = false;

	for (size_t i = 0; i < view->n_parts; i++) {
		was_fixed[i] = view->parts[i].is_fixed;
		view->parts[i].is_fixed |= view->parts[i].bytes > 0;
		has_empty |= !view->parts[i].is_fixed;
	}
	if (has_empty) {
		weigh_topic(view, true);
		balance_loads(view);
		placement_settle(view);
		weigh_topic(view, false);
	}
	for (size_t i = 0; i < view->n_parts; i++)
		view->parts[i].is_fixed = was_fixed[i];
}

/* Later moves may bring no node further from the topic's band. */
static void keep_even(struct placement *view, struct placement *pm)
{
	struct band band = placement_load_band(view);
	struct slack *slack = placement_array(pm, pm->n_nodes, struct slack);

	for (int i = 0; i < view->n_nodes; i++)
		slack[i] = (struct slack){ band.high - view->nodes[i].load,
			view->nodes[i].load - band.low };
	for (struct part *part = view->parts; part < view->parts + view->n_parts; part++) {
		part->slack = slack;
		part->share = part->weight;
	}
}

static void balance_topic(struct placement *view, void *ctx)
{
	struct uneven *un = ctx;

	if (view->n_parts == 1)
		return;
	weigh_topic(view, is_better_counted(view));
	if (!balance_loads(view))
		note_uneven(un, view);
	placement_settle(view);
	if (!view->counts_replicas)
		spread_empty_partitions(view);
	keep_even(view, &un->gc->pm);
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

/* The totals come second, so it is no fault if they stay uneven. */
static void balance_topics(struct goal_context *gc)
{
	struct uneven un = { .gc = gc };

	goal_each_topic(gc, balance_topic, &un);
	gc->pm.n_sharing = 2;
	balance_loads(&gc->pm);
	if (un.n > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "not-balanced",
			"kafops found no plan that spreads %s over the brokers within %g %% of the "
			"mean. %s or partitions that may not move prevent a closer balance.",
			uneven_topics(&un), gc->pm.tolerance / 10.0, obstacles(gc));
}

/* Empty partitions cost nothing to copy and may grow, so the new brokers get their share. */
static void share_empty_partitions(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;

	for (struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		node->is_open = goal_names_target(gc->goal, node->id);
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		placement_set_weight(pm, part, part->bytes == 0 && !part->is_fixed);
	pm->n_sharing = 10; /* empty partitions get a tenth of the budget */
	pm->budget = INT64_MAX;
	balance_loads(pm);
}

static void balance_totals(struct goal_context *gc)
{
	if (!balance_loads(&gc->pm))
		goal_report_unbalanced(gc, "brokers", obstacles(gc));
	if (!gc->pm.counts_replicas && gc->goal->brokers.n + gc->goal->targets.n > 0)
		share_empty_partitions(gc);
}

void goal_balance(struct goal_context *gc)
{
	if (plan_has_error(gc->plan) || !goal_can_receive(gc, &gc->goal->brokers))
		return;
	prepare_balance(gc);
	for (struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++)
		if (node->is_silent && !goal_names_target(gc->goal, node->id))
			node->is_open = false;
	if (gc->goal->max_bytes > 0)
		gc->pm.budget = gc->goal->max_bytes;
	if (gc->goal->by_traffic) {
		goal_balance_traffic(gc);
		return;
	}
	if (gc->is_by_topic)
		balance_topics(gc);
	else
		balance_totals(gc);
	balance_leaders(gc);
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

static void move_in_list(struct part *part, int from, int to)
{
	struct replica moved = part->replicas[from];

	for (int step = from < to ? 1 : -1; from != to; from += step)
		part->replicas[from] = part->replicas[from + step];
	part->replicas[to] = moved;
}

/* A partition without a successor gets an unchanged entry, so that the check names it. */
static void demote(struct goal_context *gc, struct part *part)
{
	for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		re->is_lost = goal_is_lost(gc, re);
	bool keeps_first = !is_on_demoted(gc, part->replicas) &&
		(!goal_names(gc->goal, part->pt->leader) ||
			placement_can_lead(&gc->pm, part->replicas));
	int first = keeps_first ? 0 : successor(&gc->pm, part);

	part->needs_entry = true;
	part->is_fixed = keeps_first || first == NOWHERE;
	if (first == NOWHERE)
		return;
	placement_set_leader(&gc->pm, part, first);
	move_in_list(part, first, 0);
	part->leader = 0;
	for (int i = part->n, end = part->n; i-- > 1;)
		if (is_on_demoted(gc, &part->replicas[i]))
			move_in_list(part, i, --end);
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
	pm->tolerance = 0;
	spread_leaders(pm);
}
