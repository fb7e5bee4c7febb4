/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that a goal fits the cluster, and hands it to the code that plans it. */
#include "base/str.h"
#include "context.h"
#include "core/cluster/unlisted.h"
#include "kafka_layout.h"

static void use_kafka_layout(struct goal_context *gc)
{
	kafka_layout_plan(gc->plan, gc->goal, gc->fa);
}

static const struct {
	void (*plan)(struct goal_context *gc);
	bool needs_broker_placement;
} kinds[GOAL_KINDS] = {
	[GOAL_DRAIN] = { goal_drain, true },
	[GOAL_REPLACE] = { goal_drain, true },
	[GOAL_ADD] = { goal_add, true },
	[GOAL_FACTOR] = { goal_set_factor, true },
	[GOAL_FIX_RACKS] = { goal_fix_racks, true },
	[GOAL_SPREAD_LEADERS] = { goal_spread_leaders, true },
	[GOAL_DRAIN_DIR] = { goal_move_dirs, false },
	[GOAL_BALANCE_DIRS] = { goal_move_dirs, false },
	[GOAL_KAFKA_LAYOUT] = { use_kafka_layout, false },
};

static void check_brokers(struct goal_context *gc, const struct ids *ids)
{
	for (uint32_t i = 0; i < ids->n; i++)
		if (!cluster_broker_find(gc->cl, ids->v[i]))
			plan_report(gc->plan, NULL, SEVERITY_ERROR, "unknown-broker",
				"Broker %d is unknown: it isn't registered and has no replicas. "
				"Check the id.",
				ids->v[i])
				->broker = ids->v[i];
}

static void check_topics(struct goal_context *gc)
{
	const struct strset *names = gc->goal->topics;

	for (size_t i = 0; names && i < names->n; i++)
		if (!cluster_topic_find(gc->cl, names->v[i]))
			plan_report(gc->plan, NULL, SEVERITY_ERROR, "unknown-topic",
				"Topic %s doesn't exist. Remove it from the selection.",
				names->v[i]);
	for (size_t i = 0; i < gc->cl->n_topics; i++) {
		const struct topic *tp = gc->cl->topics[i];

		if (tp->n_parts == 0 && !fact_is_known(&tp->node) && goal_selects(gc, tp))
			plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
				"The plan leaves out topic %s, whose assignment is unknown. Any "
				"broker may have replicas of it.",
				tp->name);
	}
}

static void check_goal(struct goal_context *gc)
{
	if (!cluster_brokers_are_known(gc->cl) ||
		(gc->cl->n_topics == 0 && !fact_is_known(&gc->cl->topics_fact))) {
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "cluster-unknown",
			"The list of brokers or of topics is unknown. Plan again when kafops can "
			"read both from %s.",
			cluster_traits(gc->cl)->origin);
		return;
	}
	check_brokers(gc, &gc->goal->brokers);
	check_brokers(gc, &gc->goal->replacements);
	check_topics(gc);
	if ((size_t)gc->goal->factor > gc->cl->n_brokers)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "cannot-place",
			"Replication factor %d is larger than the number of brokers (%zu up). "
			"Choose a smaller factor or add brokers.",
			gc->goal->factor, cluster_brokers_up(gc->cl));
}

/* The check names these replicas. */
static bool may_leave_unlisted(const struct goal *goal, const struct cluster *cl)
{
	bool drains = goal->kind == GOAL_DRAIN || goal->kind == GOAL_REPLACE ||
		goal->kind == GOAL_DRAIN_DIR;

	for (uint32_t i = 0; drains && i < goal->brokers.n; i++)
		if (unlisted_replicas(cl, cluster_broker_find(cl, goal->brokers.v[i]), goal->dir) !=
			0)
			return true;
	return false;
}

void goal_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa)
{
	struct goal_context gc = { .plan = plan, .goal = goal, .fa = fa, .cl = fa->cl };

	plan->goal = goal_text(goal, plan->ar);
	if (goal->kind != GOAL_KAFKA_LAYOUT) /* which follows the rules of Kafka's tool */
		check_goal(&gc);
	if (plan_has_error(plan) || !kinds[goal->kind].plan)
		return;
	if (kinds[goal->kind].needs_broker_placement) {
		broker_placement_read(&gc);
		kinds[goal->kind].plan(&gc);
		broker_placement_write(&gc);
		placement_fini(&gc.pm);
	} else {
		kinds[goal->kind].plan(&gc);
	}
	if (goal->any_log_dir)
		plan_use_any_dirs(plan, fa->cl);
	if (plan->n == 0 && !plan_has_error(plan))
		plan_report(plan, NULL, SEVERITY_INFO, "nothing-to-do", "%s",
			plan_has_finding(plan, SEVERITY_WARNING) || may_leave_unlisted(goal, fa->cl)
				? "The plan is empty. See the warnings."
				: "Nothing to do: the goal is already met.");
}
