/* SPDX-License-Identifier: Apache-2.0 */
/* Loads a plan from a file or from pasted text. pl->subject is the file, or NULL. */
#include <string.h>

#include "app/planfile.h"
#include "core/reassign/plan_json.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"

/* Typed values stay on the page Goal, but they don't apply to the loaded plan. */
static void detach_goal(struct console *co)
{
	struct goal_form *gf = &co->planner->form.goal;

	if (!gf->is_edited)
		planner_reset_goal(co);
	co->planner->caller = NULL;
	gf->may_add = gf->adds = gf->has_made_plan = false;
	strset_fini(&gf->topics);
}

static void begin_loaded(struct console *co, struct plan *plan, enum plan_use use)
{
	struct plan_ui *pl = co->planner;
	/* Kafka's tool would refuse a file with headings or other findings. */
	bool is_plain = plan->n_findings == 0 && use == PLAN_USE_NONE;
	const char *name = pl->subject ? planner_stem(pl->subject, co->key_ar) : "pasted";
	bool was_edited = pl->form.goal.is_edited;

	/* Saving must not propose a file that has more than the plan. */
	if (pl->subject && !is_plain)
		name = arena_printf(co->key_ar, "%s-edited", name);
	strbuf_fini(&pl->text);
	detach_goal(co);
	plan_add_origins(plan, pl->form.fa.cl);
	planner_begin(co, plan_editor_new(plan, &pl->form.fa), name, is_plain ? pl->subject : NULL);
	pl->form.goal.is_edited = was_edited;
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
	struct plan_scope scope = { .n_replicas = 0 };

	if (!plan_read_topics(faults, pl->text.s, pl->text.len, &scope.topics)) {
		strset_fini(&scope.topics);
		begin_loaded(co, faults, PLAN_USE_NONE);
		return;
	}
	plan_free(&faults);
	detach_goal(co);
	strset_fini(&pl->form.goal.scope.topics);
	mem_free(&pl->form.goal.scope.replicas);
	pl->form.goal.scope = scope;
	pl->form.goal.ignores_scope = false;
	pl->form.goal.job = goal_job_of(GOAL_KAFKA_LAYOUT, false);
	planner_show_goal(co);
	planner_go_to_field(co, SET_TARGETS);
	if (pl->form.goal.scope.topics.n == 0)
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

	strbuf_fini(&pl->text);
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
		strbuf_fini(&pl->text);
		strbuf_putn(&pl->text, ev->text, ev->n);
		pl->subject = NULL;
		load_text(co);
	}
}
