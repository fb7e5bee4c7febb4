/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the page Goal, and the plans that start from a run or a duty. */
#include <string.h>

#include "core/run/unmet.h"
#include "planner_parts.h"

/* ---- the fields ---- */

static size_t step_around(size_t at, int step, size_t n)
{
	return (step < 0 ? at + n - 1 : at + 1) % n;
}

static void step_job(struct goal_form *gf, int step)
{
	size_t at = 0;

	while (goal_job_at(gf, at) != gf->job)
		at++;
	gf->job = goal_job_at(gf, step_around(at, step, GOAL_JOBS));
}

static void step_broker(struct goal_form *gf, const struct cluster *cl, int step)
{
	size_t at = plan_broker_index(cl, gf->dir_broker);

	if (cl->n_brokers > 0)
		gf->dir_broker = cl->brokers[step_around(at, step, cl->n_brokers)]->id;
	gf->dir[0] = '\0';
}

static void check_dir(struct goal_form *gf, const struct cluster *cl, struct form_edit edit)
{
	const struct broker *br = cluster_broker_find(cl, gf->dir_broker);

	gf->dir[0] = '\0';
	if (edit.is_checked && br && br->disks && (size_t)edit.item < br->disks->n_dirs)
		str_printf(gf->dir, sizeof(gf->dir), "%s", br->disks->dirs[edit.item].path);
}

/* Unchecking all also covers a broker that has no box now, and may get one later. */
static void check_brokers(struct goal_form *gf, const struct view *view, struct form_edit edit)
{
	const struct cluster *cl = view->cl;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool is_meant = edit.item == br->id;

		if (edit.item == BROKER_NONE)
			is_meant = plan_broker_matches(cl, br->id, view->qu.text);
		if (is_meant && (!edit.is_checked || !goal_form_barrier(gf, edit.id, br)))
			goal_form_check(gf, edit.id, br->id, edit.is_checked);
	}
}

static void set_value(struct goal_form *gf, const struct view *view, struct form_edit edit)
{
	const struct cluster *cl = view->cl;

	if (edit.id < GOAL_SETS)
		check_brokers(gf, view, edit);
	else if (edit.id < GOAL_TEXTS_END)
		goal_form_type(gf, edit.id, edit.text);
	else if (edit.id == CHOICE_JOB)
		step_job(gf, edit.step);
	else if (edit.id == CHOICE_BROKER)
		step_broker(gf, cl, edit.step);
	else if (edit.id == BOX_DIR)
		check_dir(gf, cl, edit);
	else if (edit.id == BOX_SELECTION)
		gf->ignores_scope = !edit.is_checked;
	else if (edit.id == BOX_ADDS)
		gf->adds = edit.is_checked;
	else if (edit.id == BOX_PINS)
		gf->drops_pins = !edit.is_checked;
	gf->is_edited |= edit.id != CHOICE_JOB;
}

static void open_row(struct console *co)
{
	const char *key = arena_strdup(co->key_ar, screen_key(screens_top(&co->st)));
	const struct goal_job *job = goal_job_named(key);

	if (job) {
		co->planner->form.goal.job = job;
		planner_goal_changed(co);
		console_show(co, &goal_page);
		planner_go_to_field(co, CHOICE_JOB);
	} else if (str_starts(key, GOAL_ROW_RUN)) {
		runs_open(co, key + strlen(GOAL_ROW_RUN));
	} else if (str_same(key, GOAL_ROW_RUNS)) {
		console_show(co, &runs_list);
	} else {
		planner_open_draft(co, key);
	}
}

void planner_edit_goal(struct console *co, struct form_edit edit)
{
	struct plan_form *form = &co->planner->form;

	if (edit.id == BUTTON_REVIEW) {
		planner_review(co);
	} else if (edit.id == BUTTON_CONTINUE) {
		planner_show_rows(co);
	} else if (edit.id == BUTTON_RUN) {
		open_row(co);
	} else if (edit.id == BUTTON_DRAFTS) {
		console_show(co, &draft_page);
	} else if (edit.id == BUTTON_LOAD) {
		planner_load(co, "");
	} else if (edit.id == CHOICE_JOB && edit.step == 0) {
		console_show(co, &job_page);
		console_move_to(co, form->goal.job->name);
	} else {
		set_value(&form->goal, screens_top(&co->st)->view, edit);
		planner_goal_changed(co);
	}
}

/* ---- actions ---- */

const char *planner_choose_obstacle(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	if (sc->type != &goal_page && !*screen_key(sc))
		return "No row is under the cursor.";
	return NULL;
}

const char *planner_choose_label(const struct console *co)
{
	const struct form_field *field = console_field(co);

	if (screens_top(&co->st)->type != &goal_page)
		return "choose";
	return field && field->verb ? field->verb : "review the plan";
}

void planner_choose(struct console *co)
{
	const struct form_field *field = console_field(co);

	if (screens_top(&co->st)->type != &goal_page)
		open_row(co);
	else if (field && field->kind == FORM_BUTTON)
		console_form_press(co, planner_edit_goal);
	else
		planner_review(co);
}

void planner_go_to_limits(struct console *co)
{
	console_show(co, &goal_page);
	if (!planner_go_to_field(co, SET_BARRED) && !planner_go_to_field(co, TEXT_EXCEPT))
		planner_go_to_field(co, TEXT_TOPICS);
}

void planner_plan_for(struct console *co, enum goal_kind kind, const char *argument,
	const struct replica_name *replicas, size_t n)
{
	const struct view_type *caller = screens_top(&co->st)->type;
	struct plan_form *form = &co->planner->form;
	struct err err = { 0 };
	struct goal goal;

	if (!goal_parse(&goal, kind, argument, co->key_ar, &err)) {
		console_say(co, true, "%s", err.text);
		return;
	}
	if (!planner_may_drop(co))
		return;
	planner_reset_goal(co);
	goal_form_fill(&form->goal, &goal, form->fa.cl);
	goal_form_select(&form->goal, replicas, n);
	planner_show_goal(co);
	planner_go_to_field(co, CHOICE_JOB);
	co->planner->caller = caller;
	planner_review(co);
}

/* ---- from a run ---- */

/* The inverse needs no edits, so it opens at the start. */
void planner_undo_run(struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (planner_may_drop(co)) {
		planner_enter(co, false);
		planner_begin(co,
			plan_editor_new(run_inverse(entry->run, session_cluster(co->ss)),
				&co->planner->form.fa),
			arena_printf(co->ar, "undo-%s", run_entry_name(entry, co->ar)), NULL);
		planner_open_start(co);
	}
}

void planner_plan_again(struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);
	struct plan_goal goal = entry && entry->run ? entry->run->goal : (struct plan_goal){ 0 };

	planner_enter(co, false);
	if (goal.n == 0)
		return;
	if (goal.v->had_selection) {
		console_say(co, false,
			"The run was for a selection. Select the rows again, and press R there.");
		return;
	}
	goal_form_fill(&co->planner->form.goal, goal.v, session_cluster(co->ss));
	planner_goal_changed(co);
	if (goal.later)
		console_say(co, false, "This is the run's first goal. Then came --%s.", goal.later);
}
