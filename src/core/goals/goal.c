/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that a goal fits the cluster, and hands it to the code that plans it. */
#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "context.h"
#include "core/cluster/unlisted.h"
#include "core/pattern/pattern.h"
#include "kafka_layout.h"

static void use_kafka_layout(struct goal_context *gc)
{
	struct plan *plan = gc->plan;
	size_t n = 0;

	kafka_layout_plan(plan, gc->goal, gc->fa);
	for (size_t i = 0; i < plan->n; i++)
		if (goal_selects_replica(gc, plan->v[i].topic, plan->v[i].partition, BROKER_NONE))
			plan->v[n++] = plan->v[i];
	plan->n = n;
}

static const struct {
	void (*plan)(struct goal_context *gc);
	bool needs_broker_placement;
} kinds[GOAL_KINDS] = {
	[GOAL_DRAIN] = { goal_drain, true },
	[GOAL_REPLACE] = { goal_drain, true },
	[GOAL_ADD] = { goal_balance, true },
	[GOAL_FACTOR] = { goal_set_factor, true },
	[GOAL_FIX_RACKS] = { goal_fix_racks, true },
	[GOAL_SPREAD_LEADERS] = { goal_spread_leaders, true },
	[GOAL_DRAIN_DIR] = { goal_move_dirs, false },
	[GOAL_BALANCE_DIRS] = { goal_move_dirs, false },
	[GOAL_KAFKA_LAYOUT] = { use_kafka_layout, false },
	[GOAL_REBALANCE] = { goal_balance, true },
	[GOAL_TO] = { goal_move_to, true },
	[GOAL_DEMOTE] = { goal_demote, true },
	[GOAL_REPLACE_LOST] = { goal_replace_lost, true },
	[GOAL_FREE] = { goal_free, true },
};

static void check_brokers(struct goal_context *gc, const struct ids *ids)
{
	for (uint32_t i = 0; i < ids->n; i++)
		if (!cluster_broker_find(gc->cl, ids->v[i]))
			plan_report_broker(gc->plan, ids->v[i], SEVERITY_ERROR, "unknown-broker",
				"Broker %d is unknown: it isn't registered and has no replicas. "
				"Check the id.",
				ids->v[i]);
}

static const char *except_term(const struct goal_context *gc)
{
	return plan_term(gc->fa, "--exclude-topic", "Except");
}

static void check_excluded_dirs(struct goal_context *gc)
{
	for (size_t i = 0; i < gc->goal->n_excluded_dirs; i++) {
		struct goal_dir dir = gc->goal->excluded_dirs[i];
		const struct broker *br = cluster_broker_find(gc->cl, dir.broker);

		if (!br)
			plan_report_broker(gc->plan, dir.broker, SEVERITY_ERROR, "unknown-broker",
				"Can't exclude %s: there is no broker %d.", dir.path, dir.broker);
		else if (br->disks && !disks_dir(br->disks, dir.path))
			plan_report_broker(gc->plan, dir.broker, SEVERITY_ERROR, "unknown-dir",
				"Can't exclude %s: broker %d has no such log dir.", dir.path,
				dir.broker);
	}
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
			behaviour_of(gc->cl)->origin);
		return;
	}
	check_brokers(gc, &gc->goal->brokers);
	check_brokers(gc, &gc->goal->replacements);
	check_brokers(gc, &gc->goal->targets);
	check_brokers(gc, &gc->goal->excluded);
	check_excluded_dirs(gc);
	check_topics(gc);
	if (gc->goal->kind == GOAL_TO && !gc->is_by_topic)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "nothing-selected",
			"No topic is selected. Select the topics or partitions to move.");
	if ((size_t)gc->goal->factor > gc->cl->n_brokers)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "cannot-place",
			"Replication factor %d is larger than the number of brokers (%zu up). "
			"Choose a smaller factor or add brokers.",
			gc->goal->factor, cluster_brokers_up(gc->cl));
}

/* The check names these replicas. */
static bool may_leave_unlisted(const struct goal *goal, const struct cluster *cl)
{
	bool drains = goal_drains_brokers(goal->kind) || goal_empties_dir(goal);

	for (uint32_t i = 0; drains && i < goal->brokers.n; i++)
		if (unlisted_replicas(cl, cluster_broker_find(cl, goal->brokers.v[i]), goal->dir) !=
			0)
			return true;
	return false;
}

/* The topics that the goal may change before --exclude-topic. The caller frees the array. */
static const char **list_topics(const struct goal_context *gc, size_t *n)
{
	const struct goal *goal = gc->goal;
	size_t most = goal->n_replicas ? goal->n_replicas
		: goal->topics         ? goal->topics->n
				       : gc->cl->n_topics;
	const char **names = mem_array(most + 1, sizeof(*names));

	*n = 0;
	for (size_t i = 0; i < most; i++) {
		const char *name = goal->n_replicas ? goal->replicas[i].topic
			: goal->topics              ? goal->topics->v[i]
						    : gc->cl->topics[i]->name;

		if (!goal->topics || strset_has(goal->topics, name))
			names[(*n)++] = name;
	}
	return names;
}

/* An item may name a topic outside the selection. */
static void check_excluded_items(struct goal_context *gc, const struct pattern *pattern)
{
	const char **names = mem_array(gc->cl->n_topics + 1, sizeof(*names));
	SCOPED_STRBUF(item);

	for (size_t i = 0; i < gc->cl->n_topics; i++)
		names[i] = gc->cl->topics[i]->name;
	if (pattern_find_unmatched(pattern, names, gc->cl->n_topics, &item))
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "nothing-excluded",
			"%s %s matches no topic. Check its spelling.", except_term(gc), item.s);
	mem_free(&names);
}

/* Returns how many names remain. */
static size_t exclude_topics(struct goal_context *gc, const char **names, size_t n)
{
	const char *typed = gc->goal->excluded_topics;
	struct err err = { 0 };
	struct pattern *pattern = pattern_new(typed, &err);
	size_t n_kept = 0;

	for (size_t i = 0; i < n && !err.code; i++)
		if (pattern_test(pattern, names[i], &err) == PATTERN_NO)
			names[n_kept++] = names[i];
	if (err.code)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "bad-pattern",
			"Can't use %s: %s. Write a simpler pattern.", except_term(gc), err.text);
	else if (n_kept == n)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "nothing-excluded",
			"%s %s matches no %stopic. The pattern is a regular "
			"expression for the whole name, such as logs.*",
			except_term(gc), STR_QUOTE(typed, 80), gc->is_by_topic ? "selected " : "");
	else if (n_kept == 0)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "nothing-selected",
			"%s %s matches every %stopic, so nothing may move. Change the "
			"pattern.",
			except_term(gc), STR_QUOTE(typed, 80), gc->is_by_topic ? "selected " : "");
	else
		check_excluded_items(gc, pattern);
	pattern_free(&pattern);
	return n_kept;
}

static void select_topics(struct goal_context *gc, struct strset *topics)
{
	size_t n;
	const char **names = list_topics(gc, &n);

	strset_fill(topics, names, gc->goal->excluded_topics ? exclude_topics(gc, names, n) : n);
	mem_free(&names);
}

/* The goals write into an empty plan, because only appending is cheap. */
static void set_earlier_aside(struct goal_context *gc)
{
	struct plan *plan = gc->plan;

	gc->earlier = (struct plan){ plan->v, .n = plan->n };
	if (plan->n > 0)
		gc->earlier.goal = plan->goal;
	plan->v = NULL;
	plan->n = plan->cap = 0;
}

static void merge_earlier(struct goal_context *gc)
{
	struct plan *plan = gc->plan;
	size_t n_new = plan->n;

	for (size_t i = 0; i < gc->earlier.n; i++) {
		struct plan_entry entry = gc->earlier.v[i];

		if (!plan_find(&(struct plan){ .v = plan->v, n_new }, entry.topic, entry.partition))
			*array_push(plan->v, plan->n, plan->cap) = entry;
	}
	if (plan->n > n_new)
		qsort(plan->v, plan->n, sizeof(*plan->v), plan_entry_cmp);
	mem_free(&gc->earlier.v);
}

/* The check warns of each such log dir. */
static bool keeps_full_dir(const struct goal_context *gc)
{
	for (size_t i = 0; i < gc->cl->n_brokers; i++) {
		const struct broker *br = gc->cl->brokers[i];

		if (!br->up || !br->disks || !goal_balances_disks_of(gc->goal, br->id))
			continue;
		for (size_t d = 0; d < br->disks->n_dirs; d++) {
			struct volume vo = plan_volume(gc->fa, br->id, &br->disks->dirs[d]);

			if (!br->disks->dirs[d].error && vo.total > 0 && vo.used > vo.limit)
				return true;
		}
	}
	return false;
}

static void report_no_entries(struct goal_context *gc)
{
	struct plan *plan = gc->plan;
	bool has_warning = plan_has_finding(plan, SEVERITY_WARNING) ||
		may_leave_unlisted(gc->goal, gc->cl) || keeps_full_dir(gc);

	if (gc->earlier.n > 0)
		plan_report(plan, NULL, SEVERITY_INFO, "nothing-added",
			"The new goal adds nothing to the earlier plan.%s",
			has_warning ? " See the warnings." : "");
	else if (has_warning)
		plan_report(plan, NULL, SEVERITY_INFO, "nothing-to-do",
			"The plan is empty. See the warnings.");
	else
		plan_report(plan, NULL, SEVERITY_INFO, "nothing-to-do", "Nothing to do: %s.",
			gc->was_uneven ? "kafops found no change that would help enough"
				       : "the goal is already met");
}

static void make_entries(struct goal_context *gc)
{
	const struct goal *goal = gc->goal;
	struct plan *plan = gc->plan;

	if (kinds[goal->kind].needs_broker_placement) {
		broker_placement_read(gc);
		if (goal_can_receive(gc, &goal->targets))
			kinds[goal->kind].plan(gc);
		broker_placement_write(gc);
		gc->was_uneven = gc->pm.was_uneven;
		placement_fini(&gc->pm);
	} else {
		kinds[goal->kind].plan(gc);
	}
	if (goal->any_log_dir)
		plan_use_any_dirs(plan, gc->cl);
	if (plan->n == 0 && !plan_has_error(plan) && !gc->pins)
		report_no_entries(gc);
}

void goal_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa)
{
	goal_plan_around(plan, goal, fa, NULL, NULL);
}

void goal_plan_around(struct plan *plan, const struct goal *goal, const struct plan_facts *fa,
	const struct plan_marks *pins, struct plan_marks *reasons)
{
	struct goal narrowed = *goal;
	struct strset topics = { 0 };
	struct goal_context gc = { plan, &narrowed, fa, fa->cl,
		.is_by_topic = goal->topics || goal->n_replicas > 0, .pins = pins,
		.reasons = reasons };

	set_earlier_aside(&gc);
	gc.replicas = mem_array(goal->n_replicas + 1, sizeof(*gc.replicas));
	for (size_t i = 0; i < goal->n_replicas; i++)
		gc.replicas[i] = goal->replicas[i];
	qsort(gc.replicas, goal->n_replicas, sizeof(*gc.replicas), goal_partition_cmp);
	if (goal->n_replicas > 0 || goal->excluded_topics) {
		select_topics(&gc, &topics);
		narrowed.topics = &topics;
	}
	if (goal->kind != GOAL_KAFKA_LAYOUT) /* which follows the rules of Kafka's tool */
		check_goal(&gc);
	if (!plan_has_error(plan))
		make_entries(&gc);
	if (plan->n > 0 || !gc.earlier.goal.text)
		plan->goal = plan_goal_add(&gc.earlier.goal, goal, plan->ar);
	merge_earlier(&gc);
	strset_fini(&topics);
	mem_free(&gc.replicas);
}
