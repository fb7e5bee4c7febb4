/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the recent runs that a new plan would undo, and the limit of its goal that avoids this. */
#include "core/run/reversal.h"

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/goals/goal.h"
#include "core/reassign/plan_edit.h"
#include "core/run/part.h"

enum { RECENT_MS = 7 * 24 * 3600 * 1000, NAMED_TOPICS_MAX = 8, BROKERS_LISTED = 10 };

/* What a run's goal has relieved: a broker, its leaders, or one of its log dirs. */
struct relief {
	const struct goal *goal;
	int32_t broker;
};

/* A warning that still needs its advice. */
struct refill {
	struct relief relief;
	size_t finding;
	const char *advice;
};

/* One run, compared with the new plan. */
struct reversal {
	struct plan *plan;
	const struct goal *goal;    /* of the plan */
	const struct plan *earlier; /* that the goal adds to; may be NULL */
	const struct plan_facts *fa;
	const struct run_list *runs;
	const struct run *run;
	struct ids excluded;         /* by the goal, and by the advice so far */
	struct strbuf excluded_dirs; /* likewise */
	struct ids left_out;         /* the goal's own targets that the advice removes */
	struct refill *refills;
	size_t n_refills, cap_refills;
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

/* Only a row shows a `brief`, so here it keeps the advice, for a new text after an edit. */
static void add_advice(struct plan *plan, size_t at, const char *advice)
{
	struct plan_finding *finding = &plan->findings[at];

	finding->brief = advice;
	finding->text = arena_printf(plan->ar, "%s%s", finding->text, advice);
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
		goal_names_target(rv->goal, id)) {
		ids_add(&rv->left_out, id);
		return arena_printf(rv->plan->ar, "leave broker %d out of the goal", id);
	}
	ids_add(&rv->excluded, id);
	if (rv->fa->is_in_form)
		return arena_printf(rv->plan->ar, "uncheck broker %d on the page Goal", id);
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

static size_t count_refills(const struct plan *plan, const struct cluster *cl, struct relief relief)
{
	size_t n = 0;

	for (size_t i = 0; i < plan->n; i++)
		n += refills(cl, relief, origin_of(&plan->v[i]), &plan->v[i]);
	return n;
}

static const char *refill_text(
	const struct run *run, struct relief relief, size_t n, struct arena *ar)
{
	const char *noun = relief.goal->kind == GOAL_DEMOTE ? "leader" : "replica";
	const char *dir = "";

	if (relief.goal->dir)
		dir = arena_printf(ar, "log dir %s of ", relief.goal->dir);
	return arena_printf(ar, "Run %s moved %ss off %sbroker %d, and this plan puts %s there.",
		run->id, noun, dir, relief.broker, str_counted(ar, n, noun));
}

static void check_relief(struct reversal *rv, struct relief relief)
{
	size_t n = count_refills(rv->plan, rv->fa->cl, relief);

	if (n == 0 || is_refilled_since(rv, relief))
		return;
	struct refill refill = { .relief = relief, .finding = rv->plan->n_findings };

	*array_push(rv->refills, rv->n_refills, rv->cap_refills) = refill;
	warn(rv, relief.broker, refill_text(rv->run, relief, n, rv->plan->ar));
}

/* ---- whether that advice works ---- */

/* If none would remain, the operator must name others, so the list stays. */
static struct ids without(struct ids all, const struct ids *removed, struct arena *ar)
{
	struct ids rest = { .v = arena_alloc(ar, (all.n + 1) * sizeof(*rest.v)) };

	for (uint32_t i = 0; i < all.n; i++)
		if (!ids_has(removed->v, removed->n, all.v[i]))
			rest.v[rest.n++] = all.v[i];
	return rest.n > 0 ? rest : all;
}

/* A balance fails only without a second broker, so it needs no second search. */
static bool can_balance(const struct reversal *rv)
{
	const struct cluster *cl = rv->fa->cl;
	int n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool is_used = br->replicas > 0 || goal_names_target(rv->goal, br->id);

		n += br->up && is_used && !ids_has(rv->excluded.v, rv->excluded.n, br->id);
	}
	return n >= 2;
}

/* Plans the goal again with all of the advice. */
static bool can_plan(const struct reversal *rv)
{
	struct plan *trial = plan_new();
	struct goal goal = *rv->goal;

	goal.ar = trial->ar;
	goal.targets = without(goal.targets, &rv->left_out, trial->ar);
	if (goal.kind == GOAL_TO || goal.kind == GOAL_KAFKA_LAYOUT)
		goal.brokers = without(goal.brokers, &rv->left_out, trial->ar);
	goal.excluded = rv->excluded;
	bool is_valid = rv->excluded_dirs.len == 0 ||
		goal_set_limit(&goal, LIMIT_EXCLUDE_DIRS, rv->excluded_dirs.s, NULL);

	if (rv->earlier) {
		trial->goal = rv->earlier->goal;
		for (size_t i = 0; i < rv->earlier->n; i++)
			plan_append(trial, &rv->earlier->v[i]);
	}
	if (is_valid)
		goal_plan(trial, &goal, rv->fa);
	bool works = is_valid && !plan_has_error(trial);

	plan_free(&trial);
	return works;
}

static bool advice_works(const struct reversal *rv)
{
	if (goal_balances_brokers(rv->goal->kind))
		return can_balance(rv);
	return goal_is_balance(rv->goal->kind) || can_plan(rv);
}

/* What all of the advice would take from the goal: "brokers 1, 3 together". */
static const char *avoided_text(const struct reversal *rv)
{
	struct ids brokers = { 0 };
	SCOPED_STRBUF(text);

	for (uint32_t i = 0; i < rv->excluded.n; i++)
		ids_add(&brokers, rv->excluded.v[i]);
	for (uint32_t i = 0; i < rv->left_out.n; i++)
		ids_add(&brokers, rv->left_out.v[i]);
	ids_sort(&brokers);
	if (brokers.n > 0) {
		strbuf_put(&text, brokers.n == 1 ? "broker " : "brokers ");
		ids_put(&text, &brokers, BROKERS_LISTED);
	}
	if (rv->excluded_dirs.len > 0)
		strbuf_printf(&text, "%s%s", brokers.n > 0 ? " and " : "", rv->excluded_dirs.s);
	if (brokers.n + (rv->excluded_dirs.len > 0) > 1)
		strbuf_put(&text, " together");
	ids_fini(&brokers);
	return strbuf_to_arena(&text, rv->plan->ar);
}

static bool is_of_demotion(const struct refill *refill)
{
	return refill->relief.goal->kind == GOAL_DEMOTE;
}

/* Completes the warnings about demotions, or the others. Their advice needs only one trial. */
static void advise(struct reversal *rv, bool of_demotions)
{
	struct refill *end = rv->refills + rv->n_refills;
	uint32_t n_excluded = rv->excluded.n;
	uint32_t n_left_out = rv->left_out.n;
	struct arena *ar = rv->plan->ar;
	const char *excluded_dirs = arena_strdup(ar, rv->excluded_dirs.s);
	bool has_advice = false;

	for (struct refill *it = rv->refills; it < end; it++)
		if (is_of_demotion(it) == of_demotions) {
			it->advice = relief_advice(rv, it->relief);
			has_advice = true;
		}
	bool works = !has_advice || advice_works(rv);

	for (const struct refill *it = rv->refills; it < end; it++) {
		if (is_of_demotion(it) != of_demotions)
			continue;
		const char *text = arena_printf(ar, " To avoid that, %s.", it->advice);

		if (!works)
			text = arena_printf(ar, " The goal can't avoid %s.", avoided_text(rv));
		add_advice(rv->plan, it->finding, text);
	}
	if (works)
		return;
	rv->excluded.n = n_excluded;
	rv->left_out.n = n_left_out;
	strbuf_clear(&rv->excluded_dirs);
	strbuf_put(&rv->excluded_dirs, excluded_dirs);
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
static size_t count_undone(const struct plan *plan, const struct cluster *cl, const struct run *run,
	const struct goal *goal)
{
	size_t n = 0;

	for (size_t i = 0; i < plan->n; i++) {
		const struct plan_entry *entry = &plan->v[i];
		const struct run_part *part = run_find(run, entry->topic, entry->partition);

		if (part && !is_in_effect(cl, part))
			continue;
		if (goal && goal->kind == GOAL_TO && !goal->had_replicas)
			n += leaves_targets(run, goal, entry);
		else
			n += part && takes_back(part, entry);
	}
	return n;
}

static const char *undone_text(const struct run *run, size_t n, struct arena *ar)
{
	return arena_printf(
		ar, "This plan undoes run %s for %s.", run->id, str_counted(ar, n, "partition"));
}

static void check_partitions(struct reversal *rv, const struct goal *goal)
{
	struct plan *plan = rv->plan;

	/* Nothing should hold up a repair. And drains and balances may change an earlier balance.
	 */
	if (rv->goal->kind == GOAL_REPLACE_LOST || is_reported(plan, rv->run) ||
		(goal && goal_is_balance(goal->kind) &&
			(goal_relieves(rv->goal) || goal_is_balance(rv->goal->kind))))
		return;
	size_t n = count_undone(plan, rv->fa->cl, rv->run, goal);

	if (n == 0)
		return;
	warn(rv, BROKER_NONE, undone_text(rv->run, n, plan->ar));
	add_advice(plan, plan->n_findings - 1, topic_advice(rv));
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

void reversal_check(struct plan *plan, const struct goal *goal, const struct plan *earlier,
	const struct plan_facts *fa, const struct run_list *runs)
{
	struct reversal rv = {
		.plan = plan, .goal = goal, .earlier = earlier, .fa = fa, .runs = runs
	};

	for (uint32_t i = 0; i < goal->excluded.n; i++)
		ids_add(&rv.excluded, goal->excluded.v[i]);
	strbuf_init(&rv.excluded_dirs);
	goal_put_excluded_dirs(&rv.excluded_dirs, goal);
	for (size_t i = 0; runs && i < runs->n; i++) {
		rv.run = runs->v[i].run;
		if (matters(rv.run, fa->cl, fa->now) && !is_reported(plan, rv.run))
			check_run(&rv);
	}
	/* Replicas cost more to move off again than leaders, so their advice comes first. */
	if (rv.n_refills > 0) {
		advise(&rv, false);
		advise(&rv, true);
	}
	mem_free(&rv.refills);
	ids_fini(&rv.left_out);
	ids_fini(&rv.excluded);
	strbuf_fini(&rv.excluded_dirs);
}

/* ---- edits ---- */

/* NULL also if several goals of the run name the broker, because a warning may be about any. */
static const struct goal *reliever_of(const struct run *run, int32_t broker)
{
	const struct goal *found = NULL;

	for (size_t g = 0; g < run->goal.n; g++) {
		const struct goal *goal = &run->goal.v[g];

		if (!goal_relieves(goal) || !goal_names(goal, broker))
			continue;
		if (found)
			return NULL;
		found = goal;
	}
	return found;
}

static size_t recount_undone(const struct plan_editor *ed, const struct run *run)
{
	size_t n = run->goal.n == 0 ? count_undone(ed->plan, ed->cl, run, NULL) : 0;

	for (size_t g = 0; g < run->goal.n && n == 0; g++)
		if (!goal_relieves(&run->goal.v[g]))
			n = count_undone(ed->plan, ed->cl, run, &run->goal.v[g]);
	return n;
}

/* The advice is about the goal, so no edit changes it. A draft of release 1.2 has no `brief`. */
static void recount(struct plan_editor *ed, size_t at, const struct run *run)
{
	const struct plan_finding *finding = &ed->plan->findings[at];
	struct relief relief = { .goal = reliever_of(run, finding->broker),
		.broker = finding->broker };
	const char *text = NULL;
	size_t n = 0;

	if (!finding->brief || (finding->broker != BROKER_NONE && !relief.goal))
		return;
	struct arena *ar = arena_new(0);

	if (relief.goal) {
		n = count_refills(ed->plan, ed->cl, relief);
		text = refill_text(run, relief, n, ar);
	} else {
		n = recount_undone(ed, run);
		text = undone_text(run, n, ar);
	}
	text = arena_printf(ar, "%s%s", text, finding->brief);
	plan_check_restate(ed->check, at, n > 0 ? text : NULL);
	arena_free(&ar);
}

void reversal_recount(struct plan_editor *ed, const struct run_list *runs)
{
	for (size_t at = 0; runs && at < ed->plan->n_findings; at++) {
		const char *id = ed->plan->findings[at].run;

		for (size_t i = 0; id && i < runs->n; i++)
			if (runs->v[i].run && str_same(runs->v[i].run->id, id))
				recount(ed, at, runs->v[i].run);
	}
}
