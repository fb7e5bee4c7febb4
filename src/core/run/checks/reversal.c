/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the recent runs that a new plan would undo, and the limit of its goal that avoids this. */
#include "core/run/reversal.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/run/part.h"

enum { RECENT_MS = 7 * 24 * 3600 * 1000, NAMED_TOPICS_MAX = 8 };

/* One run, compared with the new plan. */
struct reversal {
	struct plan *plan;
	const struct goal *goal; /* of the plan */
	const struct plan_facts *fa;
	const struct run_list *runs;
	const struct run *run;
	struct ids excluded;         /* by the goal, and by the advice so far */
	struct strbuf excluded_dirs; /* likewise */
};

/* What a run's goal has relieved: a broker, its leaders, or one of its log dirs. */
struct relief {
	const struct goal *goal;
	int32_t broker;
};

static int32_t first_of(const struct plan_entry *entry)
{
	return entry->n_replicas > 0 ? entry->replicas[0] : BROKER_NONE;
}

static bool is_in_effect(const struct cluster *cl, const struct run_part *part)
{
	const struct partition *pt = part_lookup(cl, &part->target);

	return pt && !topic_replaces(cluster_topic_find(cl, part->target.topic), &part->identity) &&
		(part->state < PART_DONE ||
			(part->state == PART_DONE && part_heads_for(pt, &part->target)));
}

static bool matters(const struct run *run, const struct cluster *cl, wall_ms now)
{
	if (!run || run->goal.is_undo || run->mode == RUN_CANCELLING ||
		(run->ended_at.ms && now.ms - run->ended_at.ms > RECENT_MS))
		return false;
	for (size_t i = 0; i < run->n_parts; i++)
		if (is_in_effect(cl, &run->parts[i]))
			return true;
	return false;
}

/* A plan of several goals keeps the warnings of its earlier goals. */
static bool is_reported(const struct plan *plan, const struct run *run)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (str_same(plan->findings[i].run, run->id))
			return true;
	return false;
}

static void warn(const struct reversal *rv, int32_t broker, const char *text)
{
	struct plan_finding *fi =
		plan_report(rv->plan, NULL, SEVERITY_WARNING, "undoes-run", "%s", text);

	fi->broker = broker;
	fi->run = arena_strdup(rv->plan->ar, rv->run->id);
}

static struct plan_entry origin_of(const struct plan_entry *entry)
{
	return (struct plan_entry){ .replicas = entry->from, .n_replicas = entry->n_from };
}

/* ---- brokers and log dirs ---- */

static bool refills(const struct cluster *cl, struct relief relief, struct plan_entry before,
	const struct plan_entry *after)
{
	int32_t id = relief.broker;
	bool adds = plan_entry_has(after, id) && !plan_entry_has(&before, id);

	if (relief.goal->kind == GOAL_DEMOTE)
		return first_of(after) == id && first_of(&before) != id;
	if (!relief.goal->dir)
		return adds;
	const struct broker *br = cluster_broker_find(cl, id);

	if (br && br->disks && br->disks->n_dirs == 1)
		return adds && disks_dir(br->disks, relief.goal->dir);
	return str_same(plan_dir_on(after, id), relief.goal->dir) &&
		!str_same(plan_dir_on(&before, id), relief.goal->dir);
}

static bool is_refilled_since(const struct reversal *rv, struct relief relief)
{
	for (size_t r = 0; r < rv->runs->n; r++) {
		const struct run *later = rv->runs->v[r].run;

		if (!later || later->started_at.ms <= rv->run->started_at.ms)
			continue;
		for (size_t i = 0; i < later->n_parts; i++) {
			const struct run_part *part = &later->parts[i];

			if (part->state == PART_DONE &&
				refills(rv->fa->cl, relief, part->original, &part->target))
				return true;
		}
	}
	return false;
}

static const char *broker_advice(struct reversal *rv, int32_t id)
{
	if (!goal_takes_limit(rv->goal->kind, LIMIT_EXCLUDE_BROKERS) ||
		goal_names_target(rv->goal, id))
		return arena_printf(rv->plan->ar, "leave broker %d out of the goal", id);
	if (rv->fa->is_in_form)
		return arena_printf(rv->plan->ar, "uncheck broker %d on the page Goal", id);
	ids_add(&rv->excluded, id);
	return arena_printf(rv->plan->ar, "plan with --exclude-brokers %s",
		ids_text(rv->excluded.v, rv->excluded.n, rv->plan->ar));
}

/* A broker with one log dir is excluded as a whole. */
static const char *relief_advice(struct reversal *rv, struct relief relief)
{
	const struct broker *br = cluster_broker_find(rv->fa->cl, relief.broker);
	bool has_other_dir = relief.goal->dir && br && br->disks && br->disks->n_dirs > 1;
	SCOPED_STRBUF(advice);

	if (!has_other_dir || !goal_takes_limit(rv->goal->kind, LIMIT_EXCLUDE_DIRS))
		return broker_advice(rv, relief.broker);
	strbuf_printf(&rv->excluded_dirs, "%s%d:%s", rv->excluded_dirs.len > 0 ? "," : "",
		relief.broker, relief.goal->dir);
	if (rv->fa->is_in_form)
		return arena_printf(rv->plan->ar, "set Avoid dirs to %s", rv->excluded_dirs.s);
	strbuf_put(&advice, "plan with --exclude-log-dirs ");
	strbuf_put_shell(&advice, rv->excluded_dirs.s);
	return strbuf_to_arena(&advice, rv->plan->ar);
}

static void check_relief(struct reversal *rv, struct relief relief)
{
	struct plan *plan = rv->plan;
	const char *dir = relief.goal->dir;
	size_t n = 0;

	for (size_t i = 0; i < plan->n; i++)
		n += refills(rv->fa->cl, relief, origin_of(&plan->v[i]), &plan->v[i]);
	if (n == 0 || is_refilled_since(rv, relief))
		return;
	const char *noun = relief.goal->kind == GOAL_DEMOTE ? "leader" : "replica";

	warn(rv, relief.broker,
		arena_printf(plan->ar,
			"Run %s moved %ss off %sbroker %d, and this plan puts %s there. To avoid "
			"that, %s.",
			rv->run->id, noun, dir ? arena_printf(plan->ar, "log dir %s of ", dir) : "",
			relief.broker, str_counted(plan->ar, n, noun), relief_advice(rv, relief)));
}

/* ---- partitions ---- */

static bool drops_replica(const struct plan_entry *before, const struct plan_entry *after)
{
	for (size_t i = 0; i < before->n_replicas; i++)
		if (!plan_entry_has(after, before->replicas[i]))
			return true;
	return false;
}

/* A further replica on a broker that the run has left moves nothing back. */
static bool takes_back(const struct run_part *part, const struct plan_entry *entry)
{
	const struct plan_entry *old = &part->original, *now = &part->target;

	for (size_t i = 0; i < old->n_replicas; i++) {
		int32_t id = old->replicas[i];
		const char *dir = plan_dir_on(entry, id), *dir_now = plan_dir_on(now, id);
		bool has_broker_again = plan_entry_has(entry, id) && !plan_entry_has(now, id);
		bool has_old_dir = dir && str_same(dir, plan_dir(old, i));

		if (has_broker_again && drops_replica(now, entry))
			return true;
		if (has_old_dir && dir_now && !str_same(dir, dir_now))
			return true;
	}
	return (now->n_replicas - old->n_replicas) * (entry->n_replicas - now->n_replicas) < 0 ||
		(first_of(entry) == first_of(old) && first_of(old) != first_of(now));
}

/* The run's goal also covers the partitions that were on its brokers already. */
static bool leaves_targets(
	const struct run *run, const struct goal *goal, const struct plan_entry *entry)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (!goal_names_target(goal, entry->replicas[i]) &&
			!ids_has(entry->from, entry->n_from, entry->replicas[i]))
			return run_find_topic(run, entry->topic) != NULL;
	return false;
}

/* Excluding the run's topics leaves the goal something to plan. */
static bool covers_other_topic(const struct reversal *rv)
{
	const struct goal *goal = rv->goal;
	const struct cluster *cl = rv->fa->cl;

	for (size_t i = 0; i < goal->n_replicas; i++)
		if (!run_find_topic(rv->run, goal->replicas[i].topic))
			return true;
	for (size_t i = 0; goal->n_replicas == 0 && i < cl->n_topics; i++) {
		const char *topic = cl->topics[i]->name;
		bool is_selected = !goal->topics || strset_has(goal->topics, topic);

		if (is_selected && !run_find_topic(rv->run, topic))
			return true;
	}
	return false;
}

/* Names all topics of the run, because the next plan could choose any other of them. */
static const char *topic_advice(const struct reversal *rv)
{
	const struct run_part *parts = rv->run->parts;
	struct arena *ar = rv->plan->ar;
	const char *pattern = rv->goal->excluded_topics;
	SCOPED_STRBUF(quoted);
	size_t n = 0;

	if (!covers_other_topic(rv))
		return "";
	for (size_t i = 0; i < rv->run->n_parts; i++) {
		const char *topic = parts[i].target.topic;

		if (i > 0 && str_same(topic, parts[i - 1].target.topic))
			continue;
		if (++n <= NAMED_TOPICS_MAX)
			pattern = pattern ? arena_printf(ar, "%s,%s", pattern, topic) : topic;
	}
	if (n > NAMED_TOPICS_MAX)
		return arena_printf(ar, " To leave that run's %s as they are, exclude them %s.",
			str_counted(ar, n, "topic"),
			plan_term(rv->fa, "with --exclude-topic", "in the field Except"));
	strbuf_put_shell(&quoted, pattern);
	return arena_printf(ar, " To leave that run's topics as they are, %s %s",
		plan_term(rv->fa, "plan with --exclude-topic", "set Except to"),
		rv->fa->is_in_form ? pattern : quoted.s);
}

/* `goal` is the run's. NULL: the operator has chosen each replica. */
static void check_partitions(struct reversal *rv, const struct goal *goal)
{
	struct plan *plan = rv->plan;
	size_t n = 0;

	/* Nothing should hold up a repair. And drains and balances may change an earlier balance.
	 */
	if (rv->goal->kind == GOAL_REPLACE_LOST || is_reported(plan, rv->run) ||
		(goal && goal_is_balance(goal->kind) &&
			(goal_relieves(rv->goal) || goal_is_balance(rv->goal->kind))))
		return;
	for (size_t i = 0; i < plan->n; i++) {
		const struct plan_entry *entry = &plan->v[i];
		const struct run_part *part = run_find(rv->run, entry->topic, entry->partition);

		if (part && !is_in_effect(rv->fa->cl, part))
			continue;
		if (goal && goal->kind == GOAL_TO && !goal->had_replicas)
			n += leaves_targets(rv->run, goal, entry);
		else
			n += part && takes_back(part, entry);
	}
	if (n > 0)
		warn(rv, BROKER_NONE,
			arena_printf(plan->ar, "This plan undoes run %s for %s.%s", rv->run->id,
				str_counted(plan->ar, n, "partition"), topic_advice(rv)));
}

static void check_run(struct reversal *rv)
{
	for (size_t g = 0; g < rv->run->goal.n; g++) {
		const struct goal *goal = &rv->run->goal.v[g];

		for (uint32_t i = 0; goal_relieves(goal) && i < goal->brokers.n; i++)
			check_relief(rv, (struct relief){ goal, goal->brokers.v[i] });
		if (!goal_relieves(goal))
			check_partitions(rv, goal);
	}
	if (rv->run->goal.n == 0)
		check_partitions(rv, NULL);
}

void reversal_check(struct plan *plan, const struct goal *goal, const struct plan_facts *fa,
	const struct run_list *runs)
{
	struct reversal rv = { .plan = plan, .goal = goal, .fa = fa, .runs = runs };

	for (uint32_t i = 0; i < goal->excluded.n; i++)
		ids_add(&rv.excluded, goal->excluded.v[i]);
	strbuf_init(&rv.excluded_dirs);
	goal_put_excluded_dirs(&rv.excluded_dirs, goal);
	for (size_t i = 0; runs && i < runs->n; i++) {
		rv.run = runs->v[i].run;
		if (matters(rv.run, fa->cl, fa->now) && !is_reported(plan, rv.run))
			check_run(&rv);
	}
	ids_fini(&rv.excluded);
	strbuf_fini(&rv.excluded_dirs);
}
