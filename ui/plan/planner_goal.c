/* SPDX-License-Identifier: Apache-2.0 */
/* Asks for a goal's argument, waits for the facts, and makes the plan. */
#include <string.h>

#include "base/oddchar.h"
#include "base/typed.h"
#include "core/rates/rates.h"
#include "core/run/reversal.h"
#include "planner_parts.h"

enum { SIZES_MAX_AGE_MS = 10 * 60 * 1000 };

/* ---- waiting for facts ---- */

/* A report from before a topic was created or extended lacks its sizes. */
static wall_ms oldest_useful_report(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	wall_ms now = session_now(co->ss), since = { now.ms - SIZES_MAX_AGE_MS };

	for (size_t i = 0; i < cl->n_topics; i++)
		since = wall_latest(since, cl->topics[i]->changed);
	return since.ms < now.ms ? since : now;
}

static bool lacks_sizes(const struct console *co, const struct broker *br)
{
	if (!br->up || br->disks_fact.know == KNOW_UNREADABLE)
		return false;
	return !br->disks ||
		(!session_replay(co->ss).is_replay &&
			br->disks_seen.ms < co->planner->sizes_since.ms);
}

/* A broker that doesn't report would keep the sample from ever being complete. */
static const char *missing_sample(const struct console *co)
{
	struct plan_ui *pl = co->planner;
	dur_ms left = SAMPLE_DEFAULT_MS - mono_since(session_mono(co->ss), pl->measured_since);

	if (session_replay(co->ss).paused) /* no time passes */
		return NULL;
	if (left <= -SAMPLE_DEFAULT_MS ||
		rates_sample_time(pl->form.fa.cl) >= SAMPLE_DEFAULT_MS - 2000)
		return NULL;
	str_printf(pl->waiting, sizeof(pl->waiting),
		"Measuring the traffic%s%s. The plan appears when that is done. Press Enter to "
		"plan now, with less exact rates.",
		left > 0 ? " for another " : "", left > 0 ? UNITS_DUR(left + 999) : "");
	return pl->waiting;
}

/* What the goal is waiting for, or NULL. */
static const char *missing_facts(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);

	if (!cluster_was_read(cl))
		return "kafops is still reading the cluster. The plan appears when that is done.";
	if (cluster_is_stale(cl)) {
		str_printf(co->planner->waiting, sizeof(co->planner->waiting),
			"Waiting for %s, because the assignment may have changed. Press Enter to "
			"plan with the stale assignment.",
			behaviour_of(cl)->origin);
		return co->planner->waiting;
	}
	if (co->planner->form.is_measuring)
		return missing_sample(co);
	if (goal_only_reorders(co->planner->goal))
		return NULL;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (lacks_sizes(co, cl->brokers[i]))
			return "Waiting for the brokers to report the sizes of their replicas. The "
			       "plan appears when they have. Press Enter to plan now; the plan may "
			       "then fill the disks unevenly.";
	return NULL;
}

/* ---- making the plan ---- */

/* A limit that is typed after the argument replaces the same limit of the menu. */
static bool read_goal(const struct console *co, struct goal *goal, struct err *err)
{
	const struct plan_ui *pl = co->planner;
	const struct plan_scope *scope = &pl->form.scope;
	struct err refusal = { 0 };

	if (!goal_parse(goal, pl->goal, pl->subject, co->key_ar, err))
		return false;
	for (enum goal_limit limit = 0; limit < GOAL_LIMITS; limit++) {
		if (pl->form.limits[limit] && goal_takes_limit(pl->goal, limit) &&
			!goal->has_limit[limit] &&
			!goal_set_limit(goal, limit, pl->form.limits[limit], &refusal))
			return err_set(err, ERR_USAGE, "%s. Press Esc and l to change the limits.",
				refusal.text);
	}
	goal->topics = scope->topics.n > 0 ? &scope->topics : NULL;
	goal->replicas = scope->replicas;
	goal->n_replicas = scope->n_replicas;
	return true;
}

static const struct plan_finding *failure_of(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].severity == SEVERITY_ERROR && plan->findings[i].partition < 0)
			return &plan->findings[i];
	return NULL;
}

static void ask_again(struct console *co, const char *mistake)
{
	if (!goal_rows[co->planner->goal].question) {
		console_say(co, true, "%s", mistake);
		return;
	}
	planner_propose_goal(co, co->planner->goal, co->planner->subject);
	err_set(&co->mistake, ERR_USAGE, "%s", mistake);
}

static void begin_added(struct console *co, struct plan *plan)
{
	struct plan_form *form = &co->planner->form;
	const char *before = str_counted(co->key_ar, form->ed->plan->n, "partition");
	bool was_saved = form->is_saved;
	struct plan_editor *ed = plan_editor_new(plan, &form->fa);
	struct plan_choices choices = form->ed->choices;

	choices.accept = NULL; /* the addition may stop more partitions */
	plan_edit_choose(ed, choices);
	planner_begin(co, ed, arena_strdup(co->key_ar, form->name), NULL);
	strset_fini(&form->topics);
	console_say(co, false, "Added to the plan, which had %s.%s", before,
		was_saved || form->draft_error.code ? "" : " A draft keeps that state.");
}

static bool make_plan(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	struct goal goal;

	if (!cluster_was_read(pl->form.fa.cl) || !read_goal(co, &goal, err))
		return false;
	struct plan *plan = pl->adds ? plan_edit_snapshot(pl->form.ed, &goal) : plan_new();

	goal_plan(plan, &goal, &pl->form.fa);
	reversal_check(plan, &goal, pl->form.fa.cl, co->world.facts.runs, session_now(co->ss));
	const struct plan_finding *failure = plan->n == 0 || pl->adds ? failure_of(plan) : NULL;

	if (failure) {
		ask_again(co,
			arena_printf(co->key_ar, "%s%s%s", failure->topic ? failure->topic : "",
				failure->topic ? ": " : "", failure->text));
		plan_free(&plan);
	} else if (pl->adds) {
		begin_added(co, plan);
	} else {
		planner_begin(co, plan_editor_new(plan, &pl->form.fa), plan->goal.title, NULL);
		if (pl->caller)
			console_show(co, &check_page);
	}
	return true;
}

void planner_goal_update(struct console *co)
{
	struct ui_question *question = &co->question;

	if (co->pr.kind != PROMPT_QUESTION || question->answer != make_plan) {
		co->planner->form.is_measuring = false;
		return;
	}
	question->help = missing_facts(co);
	if (question->help)
		return;
	prompt_close(&co->pr, false);
	make_plan(co, "", NULL);
}

static bool refuse_text(struct console *co, int32_t key)
{
	bool is_character = key >= ' ' && key < KEYS_UP;

	if (is_character)
		prompt_note(&co->pr, "to leave, press Esc");
	return is_character;
}

static bool start(struct console *co, enum goal_kind kind, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	enum goal_kind asked = pl->goal;
	struct goal goal;

	pl->goal = kind;
	pl->subject = text;
	if (!read_goal(co, &goal, err)) {
		pl->goal = asked;
		return false;
	}
	pl->sizes_since = oldest_useful_report(co);
	pl->form.is_measuring = goal.by_traffic;
	pl->measured_since = session_mono(co->ss);
	if (goal.by_traffic && !session_replay(co->ss).is_replay)
		model_restart_sample(session_model(co->ss));
	console_ask(co,
		(struct ui_question){ "waiting ", .answer = make_plan, .take_key = refuse_text },
		"");
	planner_goal_update(co);
	return true;
}

void planner_start_goal(struct console *co, enum goal_kind kind, const char *argument)
{
	struct err err = { 0 };

	if (!start(co, kind, argument, &err))
		console_say(co, true, "%s", err.text);
}

/* ---- questions ---- */

static bool answer_size(struct console *co, const char *text, struct err *err)
{
	const char *dir = co->planner->subject;
	int64_t bytes;

	/* A bare number would be bytes, which the operator can't have meant. */
	if (str_to_i64(text, 0, INT64_MAX, &bytes) || !*text)
		return err_set(err, ERR_USAGE, "Type a size with a unit (500GiB), or all.");
	if (start(co, GOAL_FREE, arena_printf(co->key_ar, "%s=%s", dir, text), err))
		return true;
	co->planner->subject = dir;
	return false;
}

/* `text` may have the size already. */
static bool answer_dir(struct console *co, const char *text, struct err *err)
{
	static const struct ui_question size = { "space to free: ",
		"Type a size (500GiB), or all. Replicas go to the broker's other log dirs if these "
		"have room, else to other brokers.",
		.answer = answer_size };
	const char *equals = strchr(text, '=');
	const char *dir = plan_input_path(co->planner->form.fa.cl,
		arena_strndup(co->key_ar, text, strcspn(text, "=")), co->key_ar);
	struct goal goal;

	if (equals)
		return start(co, GOAL_FREE, arena_printf(co->key_ar, "%s%s", dir, equals), err);
	if (!goal_parse(&goal, GOAL_DRAIN_DIR, dir, co->key_ar, err))
		return false;
	co->planner->subject = dir;
	console_ask(co, size, "all");
	co->pr.is_proposed = true;
	return true;
}

static bool answer_goal(struct console *co, const char *text, struct err *err)
{
	enum goal_kind kind = co->planner->goal;

	if (kind == GOAL_FREE)
		return answer_dir(co, text, err);
	if (kind == GOAL_ADD && (!*text || typed_is(text, SIZE_MAX, "none")))
		return start(co, GOAL_REBALANCE, "", err);
	if (kind == GOAL_DRAIN_DIR)
		text = plan_input_path(co->planner->form.fa.cl, text, co->key_ar);
	return start(co, kind, text, err);
}

void planner_propose_goal(struct console *co, enum goal_kind kind, const char *argument)
{
	const struct goal_row *row = &goal_rows[kind];

	co->planner->goal = kind;
	if (row->question)
		console_ask(co,
			(struct ui_question){
				row->question, row->help, row->input, .answer = answer_goal },
			argument);
	else
		planner_start_goal(co, kind, argument);
}

static bool answer_topics(struct console *co, const char *text, struct err *err)
{
	if (!planner_scope_topics(co, oddchar_skip_blanks(text), err))
		return false;
	planner_propose_goal(co, GOAL_TO, "");
	return true;
}

/* The empty brokers that no limit names or excludes, or "". */
static const char *empty_brokers(const struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	const struct cluster *cl = form->fa.cl;
	int32_t *ids = arena_alloc(co->key_ar, (cl->n_brokers + 1) * sizeof(*ids));
	struct goal goal;
	size_t n = 0;

	if (!cluster_was_read(cl) || form->limits[LIMIT_TO] ||
		!goal_parse(&goal, GOAL_REBALANCE, goal_limits_text(form, GOAL_KINDS, co->key_ar),
			co->key_ar, NULL))
		return "";
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && cl->brokers[i]->replicas == 0 &&
			!goal_excludes(&goal, cl->brokers[i]->id))
			ids[n++] = cl->brokers[i]->id;
	return n > 0 ? ids_text(ids, n, co->key_ar) : "";
}

/* From the broker or the log dir where R was pressed. */
static const char *proposal(const struct console *co, enum goal_kind kind)
{
	const char *origin = co->planner->form.scope.origin;
	const char *broker = arena_strndup(co->key_ar, origin, strcspn(origin, ":"));

	if (!*origin)
		return "";
	if (kind == GOAL_FREE)
		return strchr(origin, ':') ? origin : arena_printf(co->key_ar, "%s:", broker);
	if (kind == GOAL_REPLACE)
		return arena_printf(co->key_ar, "%s=", broker);
	return kind == GOAL_DRAIN || kind == GOAL_DEMOTE || kind == GOAL_BALANCE_DIRS ? broker : "";
}

void planner_ask_goal(struct console *co, enum goal_kind kind)
{
	static const struct ui_question topics = { "topics to move: ",
		"Type a topic, several with commas, or a pattern such as orders.*", INPUT_TOPICS,
		.answer = answer_topics };
	const char *text = kind == GOAL_REBALANCE ? empty_brokers(co) : proposal(co, kind);

	console_move_to(co, goal_name(kind));
	if (kind == GOAL_TO && co->planner->form.scope.topics.n == 0) {
		console_ask(co, topics, "");
		return;
	}
	planner_propose_goal(co, kind == GOAL_REBALANCE && *text ? GOAL_ADD : kind, text);
	co->pr.is_proposed = *text && !str_ends(text, ":") && !str_ends(text, "=");
}
