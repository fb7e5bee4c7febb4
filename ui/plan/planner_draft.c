/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes the plan, and keeps every unsaved plan as a draft. */
#include <stdio.h>
#include <string.h>

#include "app/planfile.h"
#include "core/reassign/plan_json.h"
#include "core/run/reversal.h"
#include "planner_parts.h"
#include "ui/terminal/term.h"
#include "ui/views/panes.h"

/* Drafts from a replay must not be offered for the live cluster. In co->ar. */
static const char *draft_folder(const struct console *co)
{
	const char *id = session_cluster(co->ss)->cluster_id;

	return arena_printf(co->ar, "%s%s", session_replay(co->ss).is_replay ? "replay-" : "",
		id ? id : session_zookeeper(co->ss));
}

/* The console has ended before the goal was planned. */
static bool has_only_values(const struct plan_editor *ed)
{
	return ed->goal_values && !ed->plan->goal.text && ed->plan->n == 0;
}

static bool is_unsaved(const struct plan_form *form)
{
	if (!form->ed || form->is_saved)
		return false;
	bool has_edits = form->ed->n_done > 0 || form->is_typing;

	return form->ed->plan->n > 0 || has_edits || has_only_values(form->ed);
}

/* A saved plan has a draft, too, so that its next edit only needs to be appended. */
void planner_keep_draft(struct console *co)
{
	struct plan_ui *pl = co->planner;
	struct err *err = &pl->form.draft_error;
	struct strbuf *text = &pl->form.ed->draft;

	err_init(err);
	if (!pl->form.fa.cl->cluster_id && !cluster_was_read(pl->form.fa.cl))
		err_set(err, ERR_NOT_FOUND, "the cluster id was not read yet");
	else if (!pl->draft)
		pl->draft = draftfile_create(draft_folder(co), pl->form.name, err);
	if (!pl->draft || !draftfile_append(pl->draft, text, err))
		return;
	strbuf_fini(text);
	draftfile_set_needed(pl->draft, is_unsaved(&pl->form), err);
}

void planner_note_action(struct console *co, enum action a)
{
	co->planner->continues = false;
	co->planner->has_warned &= a == co->planner->last_action;
	co->planner->last_action = a;
}

bool planner_may_drop(struct console *co)
{
	struct plan_ui *pl = co->planner;

	if (!is_unsaved(&pl->form) || pl->has_warned)
		return true;
	planner_keep_draft(co);
	if (!pl->form.draft_error.code)
		return true;
	pl->has_warned = true;
	console_say(co, true,
		"The plan %s is not saved and has no draft. Open it and press w to save it, or "
		"repeat this to discard it.",
		pl->form.name);
	return false;
}

static void keep_goal_values(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	SCOPED_STRBUF(values);

	if (form->ed)
		planner_keep_draft(co);
	if (form->ed && form->draft_error.code)
		return;
	if (!form->goal.has_made_plan)
		planner_begin(
			co, plan_editor_new(plan_new(), &form->fa), form->goal.job->name, NULL);
	goal_values_write(&form->goal, &values);
	plan_edit_keep_goal(form->ed, values.s);
	form->is_saved = false;
}

/* The text is no edit yet: "1,2" may be the start of "1,2,3". */
static void keep_typed_cell(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	struct typed_cell cell = { .row = co->planner->row,
		.is_dirs = co->question.input == INPUT_DIRS,
		.text = co->pr.le.text };

	plan_draft_put_cell(&form->ed->draft, &cell);
	form->is_saved = false;
}

/* Ctrl-C and other signals end the console without a question. */
void planner_report_unsaved(struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	SCOPED_STRBUF(text);

	if (form->is_typing && !co->pr.is_proposed)
		keep_typed_cell(co);
	if (form->goal.is_edited && !co->quit)
		keep_goal_values(co);
	if (!is_unsaved(form))
		return;
	planner_keep_draft(co); /* the file may have been removed */
	if (term_is_lost())
		return;
	if (!form->draft_error.code) {
		fprintf(stderr, "kafops: the plan %s is kept as a draft in view 7.\n", form->name);
		return;
	}
	plan_edit_cancel(form->ed);
	plan_write(&text, form->ed->plan, true);
	fprintf(stderr, "%skafops: can't keep a draft: %s. The unsaved plan is printed above.\n",
		text.s, form->draft_error.text);
}

void planner_reset_goal(struct console *co)
{
	struct plan_ui *pl = co->planner;

	background_free(&pl->planning.job);
	pl->planning = (struct planning){ .job = NULL };
	pl->caller = NULL;
	goal_form_fini(&pl->form.goal);
	goal_form_init(&pl->form.goal);
}

void planner_restore_goal(struct console *co, const struct plan_editor *ed)
{
	struct plan_form *form = &co->planner->form;

	planner_reset_goal(co);
	if (ed->goal_values && goal_values_read(&form->goal, ed->goal_values))
		goal_form_read(&form->goal, form->fa.cl, &(struct goal){ 0 }, co->ar);
}

static bool matrix_fits(struct console *co)
{
	if (session_cluster(co->ss)->n_brokers > MATRIX_BROKERS)
		return false;
	struct screen *trial = screen_new(&co->st, &plan_matrix, NULL);

	view_resize(trial->view, panes_main_columns(&co->st));
	trial->view->has_side = panes_main_columns(&co->st) < co->st.width;
	screen_requery(trial, session_now(co->ss));
	bool fits = matrix_shows_all(trial->view);

	screen_free(&trial);
	return fits;
}

void planner_show_rows(struct console *co)
{
	const struct view_type *layout = co->planner->form.layout;

	if (!layout)
		layout = matrix_fits(co) ? &plan_matrix : &plan_list;
	console_show(co, layout);
}

void planner_begin(struct console *co, struct plan_editor *ed, const char *name, const char *path)
{
	struct plan_ui *pl = co->planner;
	bool has_sample = pl->form.ed || pl->form.is_measuring;

	co->message[0] = '\0';
	if (is_unsaved(&pl->form) && !pl->form.draft_error.code)
		console_say(co, false, "The earlier plan %s is now under Drafts and runs.",
			pl->form.name);
	console_show(co, &goal_page);
	draftfile_close(&pl->draft);
	planner_forget(&pl->earlier);
	planner_forget(&pl->later);
	planner_take(co, ed, name, path);
	if (!has_sample) { /* the console may have been open for days */
		model_restart_sample(session_model(co->ss));
		pl->form.is_stale = true;
	}
}

void planner_take(struct console *co, struct plan_editor *ed, const char *name, const char *path)
{
	struct plan_ui *pl = co->planner;

	reversal_recount(ed, co->world.facts.runs); /* a draft may have edits */
	plan_form_take(&pl->form, ed, name);
	pl->form.goal.has_made_plan = ed->goal_values != NULL;
	pl->form.goal.is_edited = pl->form.goal.drops_pins = false;
	pl->form.is_saved = path && str_copy(pl->form.path, sizeof(pl->form.path), path);
	pl->has_warned = false;
	planner_keep_draft(co);
	planner_list_drafts(co);
	console_move_to(co, GOAL_ROW_CONTINUE);
	if (has_only_values(ed))
		console_move_to(co, GOAL_ROW_JOB);
	else if (ed->plan->n == 0 && ed->plan->n_findings > 0)
		planner_open_start(co);
	else
		planner_show_rows(co);
}

void planner_close(struct console *co)
{
	struct plan_ui *pl = co->planner;

	if (pl->draft)
		draftfile_set_needed(pl->draft, false, NULL);
	draftfile_close(&pl->draft);
	plan_editor_free(&pl->form.ed);
	planner_forget(&pl->earlier);
	planner_forget(&pl->later);
}

void planner_list_drafts(struct console *co)
{
	struct plan_ui *pl = co->planner;

	arena_clear(pl->drafts_ar);
	err_init(&pl->form.drafts_error);
	draftfile_list(draft_folder(co), pl->draft, &pl->form.drafts, pl->drafts_ar,
		&pl->form.drafts_error);
}

const char *planner_stem(const char *path, struct arena *ar)
{
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;

	return arena_strndup(ar, name, strcspn(name, "."));
}

/* The plan continues in a new draft. The old draft stays unless the new one has all of it. */
static void restore(struct console *co, struct draftfile *old, const char *path)
{
	struct plan_ui *pl = co->planner;
	bool is_whole;
	struct plan_editor *ed = plan_draft_read(&pl->text, &pl->form.fa, &is_whole);

	if (!ed) {
		console_say(co, true, "The draft %s is damaged. {Discard} to discard it.", path);
		return;
	}
	planner_restore_goal(co, ed);
	planner_begin(co, ed, planner_stem(path, co->key_ar), NULL);
	if (!is_whole)
		console_say(co, true, "The draft is damaged after %s. Later edits are missing.",
			str_counted(co->key_ar, ed->n_done, "edit"));
	else if (!pl->form.draft_error.code)
		draftfile_set_needed(old, false, NULL);
	if (ed->unfinished.text)
		planner_resume_typing(co, ed->unfinished);
}

void planner_open_draft(struct console *co, const char *path)
{
	struct err err = { 0 };

	if (!planner_may_drop(co))
		return;
	struct draftfile *old = draftfile_open(path, &err);

	strbuf_fini(&co->planner->text);
	if (old && planfile_read_draft(path, &co->planner->text, &err))
		restore(co, old, path);
	else
		console_say(co, true, "Can't open the draft: %s.", err.text);
	strbuf_fini(&co->planner->text);
	draftfile_close(&old);
	planner_list_drafts(co);
}

static bool discard(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	struct draftfile *df = pl->draft;

	if (!console_is_yes(text))
		return true;
	if (str_same(pl->subject, GOAL_ROW_CONTINUE)) {
		pl->draft = NULL;
		planner_close(co);
		planner_reset_goal(co);
	} else {
		df = draftfile_open(pl->subject, err);
	}
	if (df)
		draftfile_set_needed(df, false, err);
	draftfile_close(&df);
	if (err->code)
		console_say(co, true, "Can't discard the draft: %s.", err->text);
	planner_list_drafts(co);
	return true;
}

const char *planner_discard_obstacle(const struct console *co)
{
	const char *key = screen_key(screens_top(&co->st));

	if (key[0] != '/' && !str_same(key, GOAL_ROW_CONTINUE))
		return "This works on a draft or on the open plan.";
	return NULL;
}

void planner_ask_discard(struct console *co)
{
	co->planner->subject = arena_strdup(co->key_ar, screen_key(screens_top(&co->st)));
	console_ask(co,
		(struct ui_question){ "Discard it? (yes or no) ",
			"This can't be undone. Files that you have saved stay.",
			.answer = discard },
		"");
}
