/* SPDX-License-Identifier: Apache-2.0 */
/* The menu of goals. Makes a plan from a goal, a file, pasted text or a run. */
#include <string.h>

#include "app/planfile.h"
#include "core/reassign/plan_json.h"
#include "core/run/unmet.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"

enum { SIZES_MAX_AGE_MS = 10 * 60 * 1000 };

static void ask_goal(struct console *co, enum goal_kind kind);

/* ---- where R was pressed ---- */

static void scope_selection(struct console *co, const char *cursor)
{
	size_t n;
	struct choice_mark *marks = choice_list(co->marks, &n);
	const char **names = arena_alloc(co->key_ar, (n + 1) * sizeof(*names));

	names[0] = cursor;
	for (size_t i = 0; i < n; i++)
		names[i] = marks[i].name;
	strset_fill(&co->planner->form.scope, names, n > 0 ? n : *cursor != '\0');
	mem_free(&marks);
}

/* Returns the menu's row that fits best. */
static const char *take_origin(struct console *co, const struct screen *sc)
{
	struct plan_ui *pl = co->planner;
	const char *key = screen_key(sc), *arg = sc->view->arg;
	uint64_t where = sc->type->where;

	if (where == IN_TOPICS) {
		scope_selection(co, key);
		return goal_name(GOAL_DRAIN);
	}
	if (where == IN_TOPIC) {
		strset_fill(&pl->form.scope, &arg, 1);
		pl->origin_row = mem_strdup(arena_printf(co->key_ar, "%s-%s", arg, key));
		return PLAN_ROW_BY_HAND;
	}
	str_printf(pl->form.origin, sizeof(pl->form.origin), "%s", arg ? arg : key);
	if (!arg)
		return goal_name(where == IN_DIRS ? GOAL_DRAIN_DIR : GOAL_DRAIN);
	pl->origin_row = mem_strndup(key, strcspn(key, " ")); /* without " future" */
	return PLAN_ROW_BY_HAND;
}

void planner_enter(struct console *co, bool has_origin)
{
	struct plan_ui *pl = co->planner;
	const struct screen *sc = screens_top(&co->st);
	const char *row;

	strset_fini(&pl->form.scope);
	pl->form.origin[0] = '\0';
	mem_free(&pl->origin_row);
	row = has_origin ? take_origin(co, sc) : NULL;
	if (has_origin && sc->type->where == IN_TOPICS && pl->form.scope.n == 0) {
		console_say(co, false,
			"No topic to reassign. Change the filter, or press 7 to plan for all "
			"topics.");
		return;
	}
	planner_list_drafts(co);
	tablewin_reset(&console_show(co, &goal_page)->tw);
	if (row)
		console_move_to(co, row);
}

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
			cluster_traits(cl)->origin);
		return co->planner->waiting;
	}
	for (size_t i = 0; co->planner->goal != GOAL_SPREAD_LEADERS && i < cl->n_brokers; i++)
		if (lacks_sizes(co, cl->brokers[i]))
			return "Waiting for the brokers to report the sizes of their replicas. The "
			       "plan appears when they have. Press Enter to plan now; the plan may "
			       "then fill the disks unevenly.";
	return NULL;
}

/* Returns false unless the goal has failed as a whole, and has an argument to correct. */
static bool ask_again(struct console *co, const struct plan *plan)
{
	struct plan_ui *pl = co->planner;

	if (plan->n > 0 || !goal_rows[pl->goal].question)
		return false;
	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *finding = &plan->findings[i];

		if (finding->severity != SEVERITY_ERROR || finding->partition >= 0)
			continue;
		ask_goal(co, pl->goal);
		lineedit_set(&co->pr.le, pl->subject);
		err_set(&co->mistake, ERR_USAGE, "%s%s%s", finding->topic ? finding->topic : "",
			finding->topic ? ": " : "", finding->text);
		return true;
	}
	return false;
}

static bool make_plan(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	struct plan *plan;
	struct goal goal;

	if (!cluster_was_read(pl->form.fa.cl) || !goal_parse(&goal, pl->goal, pl->subject, err))
		return false;
	goal.topics = pl->form.scope.n > 0 ? &pl->form.scope : NULL;
	plan = plan_new();
	goal_plan(plan, &goal, &pl->form.fa);
	goal_fini(&goal);
	if (ask_again(co, plan))
		plan_free(&plan);
	else
		planner_begin(co, plan_editor_new(plan, &pl->form.fa),
			plan->goal ? plan->goal : goal_name(pl->goal), NULL);
	return true;
}

void planner_goal_update(struct console *co)
{
	struct ui_question *question = &co->question;

	if (co->pr.kind != PROMPT_QUESTION || question->answer != make_plan)
		return;
	question->help = missing_facts(co);
	if (question->help)
		return;
	prompt_close(&co->pr, false);
	make_plan(co, "", NULL);
}

/* ---- goals ---- */

static bool start_goal(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	struct goal goal;

	if (pl->goal == GOAL_DRAIN_DIR)
		text = plan_input_path(pl->form.fa.cl, text, co->key_ar);
	if (!goal_parse(&goal, pl->goal, text, err))
		return false;
	goal_fini(&goal);
	pl->subject = text;
	pl->sizes_since = oldest_useful_report(co);
	console_ask(co, (struct ui_question){ "waiting ", .answer = make_plan }, "");
	planner_goal_update(co);
	return true;
}

static const char *proposal(const struct console *co)
{
	const struct plan_ui *pl = co->planner;
	const char *origin = pl->form.origin;
	const char *broker = arena_strndup(co->key_ar, origin, strcspn(origin, ":"));

	if (!*origin || pl->goal == GOAL_FACTOR || pl->goal == GOAL_KAFKA_LAYOUT)
		return "";
	if (pl->goal == GOAL_DRAIN_DIR)
		return strchr(origin, ':') ? origin : arena_printf(co->key_ar, "%s:", broker);
	return pl->goal == GOAL_REPLACE ? arena_printf(co->key_ar, "%s=", broker) : broker;
}

static void ask_goal(struct console *co, enum goal_kind kind)
{
	const struct goal_row *row = &goal_rows[kind];

	co->planner->goal = kind;
	console_move_to(co, goal_name(kind));
	if (row->question)
		console_ask(co,
			(struct ui_question){
				row->question, row->help, row->input, .answer = start_goal },
			proposal(co));
	else
		start_goal(co, "", NULL);
}

static void edit_by_hand(struct console *co)
{
	struct plan_ui *pl = co->planner;

	planner_begin(co, plan_editor_new(plan_new(), &pl->form.fa), "by-hand", NULL);
	planner_edit(co, ACTION_PLAN_ALL);
	if (pl->origin_row)
		console_move_to(co, pl->origin_row);
}

/* ---- loading. pl->subject is the file, or NULL for pasted text. ---- */

static void begin_loaded(struct console *co, struct plan *plan, enum plan_use use)
{
	struct plan_ui *pl = co->planner;
	/* Kafka's tool would refuse a file with headings or other findings. */
	bool is_plain = plan->n_findings == 0 && use == PLAN_USE_NONE;
	const char *name = pl->subject ? planner_stem(pl->subject, co->key_ar) : "pasted";

	/* Saving must not propose a file that has more than the plan. */
	if (pl->subject && !is_plain)
		name = arena_printf(co->key_ar, "%s-edited", name);
	planner_forget_text(pl);
	strset_fini(&pl->form.scope);
	plan_add_origins(plan, pl->form.fa.cl);
	planner_begin(co, plan_editor_new(plan, &pl->form.fa), name, is_plain ? pl->subject : NULL);
}

static bool load_one_of_two(struct console *co, const char *text, struct err *err)
{
	enum plan_use use = str_starts("current", text) ? PLAN_USE_CURRENT : PLAN_USE_PROPOSED;
	struct plan *plan;

	if (!*text || (use == PLAN_USE_PROPOSED && !str_starts("proposed", text)))
		return err_set(err, ERR_USAGE, "Type proposed or current.");
	plan = plan_new();
	plan_read(plan, co->planner->text.s, co->planner->text.len, use);
	begin_loaded(co, plan, use);
	return true;
}

static void load_topics(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct plan *faults = plan_new();

	if (!plan_read_topics(faults, pl->text.s, pl->text.len, &pl->form.scope)) {
		begin_loaded(co, faults, PLAN_USE_NONE);
		return;
	}
	plan_free(&faults);
	if (pl->form.scope.n > 0)
		ask_goal(co, GOAL_KAFKA_LAYOUT);
	else
		console_say(co, true, "The file names no topic.");
}

static void load_text(struct console *co)
{
	static const struct ui_question which = { "proposed or current: ",
		"This output of --generate has two plans. Type proposed for the new layout, or "
		"current to return to the layout from before.",
		.answer = load_one_of_two };
	struct plan *plan = plan_new();

	switch (plan_read(plan, co->planner->text.s, co->planner->text.len, PLAN_USE_NONE)) {
	case PLAN_TEXT_TWO_PLANS:
		console_ask(co, which, "");
		break;
	case PLAN_TEXT_TOPICS:
		load_topics(co);
		break;
	default:
		begin_loaded(co, plan, PLAN_USE_NONE);
		return;
	}
	plan_free(&plan);
}

static bool load_file(struct console *co, const char *path, struct err *err)
{
	struct plan_ui *pl = co->planner;

	planner_forget_text(pl);
	if (!planfile_read(path, &pl->text, err))
		return false;
	pl->subject = arena_strdup(co->key_ar, path);
	load_text(co);
	return true;
}

void planner_load(struct console *co, const char *path)
{
	static const struct ui_question question = { "file: ",
		"Type the name of a file, or paste its text now.", .answer = load_file,
		.is_file = true };
	struct err err = { 0 };

	if (!planner_may_drop(co))
		return;
	if (!*path)
		console_ask(co, question, "");
	else if (!load_file(co, path, &err))
		console_say(co, true, "%s", err.text);
}

void planner_paste(struct console *co, const struct term_event *ev)
{
	struct plan_ui *pl = co->planner;

	if (!ev->text) {
		console_say(co, true,
			"The pasted text is too long or incomplete. Load it from a file.");
	} else if (!memchr(ev->text, '{', ev->n)) {
		console_say(co, true,
			"The pasted text is not a plan. To load a file, type :plan FILE.");
	} else if (planner_may_drop(co)) {
		planner_forget_text(pl);
		strbuf_putn(&pl->text, ev->text, ev->n);
		pl->subject = NULL;
		load_text(co);
	}
}

void planner_choose(struct console *co)
{
	const char *key = arena_strdup(co->key_ar, screen_key(screens_top(&co->st)));

	if (str_same(key, PLAN_ROW_CONTINUE))
		console_show(co, &plan_list);
	else if (str_starts(key, PLAN_ROW_RUN))
		runs_open(co, key + strlen(PLAN_ROW_RUN));
	else if (str_same(key, PLAN_ROW_RUNS))
		console_show(co, &runs_list);
	else if (str_same(key, PLAN_ROW_LOAD))
		planner_load(co, "");
	else if (!planner_may_drop(co))
		return;
	else if (str_same(key, PLAN_ROW_BY_HAND))
		edit_by_hand(co);
	else if (key[0] == '/')
		planner_open_draft(co, key);
	for (enum goal_kind kind = 0; kind < GOAL_KINDS; kind++)
		if (str_same(key, goal_name(kind)))
			ask_goal(co, kind);
}

/* ---- from a run ---- */

void planner_undo_run(struct console *co, const struct run_entry *entry)
{
	if (run_entry_is_open(entry)) {
		console_say(co, false, "The run hasn't ended. Finish, cancel or close it first.");
	} else if (!entry || !entry->run || !run_can_undo(entry->run)) {
		console_say(co, false, "Nothing to undo: no partition is known to have moved.");
	} else if (planner_may_drop(co)) {
		planner_enter(co, false);
		planner_begin(co,
			plan_editor_new(run_inverse(entry->run, session_cluster(co->ss)),
				&co->planner->form.fa),
			arena_printf(co->ar, "undo-%s", run_entry_name(entry, co->ar)), NULL);
	}
}

void planner_plan_again(struct console *co, const struct run_entry *entry)
{
	const char *goal = entry && entry->run && entry->run->goal ? entry->run->goal : "";

	if (!planner_may_drop(co))
		return;
	planner_enter(co, false);
	for (enum goal_kind kind = 0; kind < GOAL_KINDS; kind++) {
		const char *start = arena_printf(co->ar, "%s ", goal_name(kind));

		if (goal_rows[kind].question && str_starts(goal, start)) {
			ask_goal(co, kind);
			lineedit_set(&co->pr.le, goal + strlen(start));
		}
	}
}
