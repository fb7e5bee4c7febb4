/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the page Start. A run begins after a fresh check and a typed confirmation. */
#include <string.h>

#include "core/change/unsent.h"
#include "core/reassign/forecast.h"
#include "core/reassign/plan_loss.h"
#include "planner_parts.h"

/* Making a run reads every partition, so a key in the throttle keeps the run. */
static void update_run(struct console *co, const struct run_settings *settings, wall_ms now)
{
	const struct plan_form *plan = &co->planner->form;
	struct run_form *form = &co->runs->form;

	if (form->run && co->planner->run_version == plan->check_version) {
		run_take_settings(form->run, settings, now);
		return;
	}
	run_free(&form->run);
	form->run = run_new(plan->ed->plan, plan->fa.cl, settings, now);
	run_note_accepted_loss(form->run, plan->ed->check, now);
	co->planner->run_version = plan->check_version;
}

static void prepare(struct console *co)
{
	const struct plan_form *plan = &co->planner->form;
	struct run_form *form = &co->runs->form;
	struct run_settings settings = { .plan = plan->fa.settings };
	struct run_facts fa = runner_facts(co->world.runner);
	struct command_facts names = operate_facts(&co->world.op);
	struct plan_totals totals = plan_check_totals(plan->ed->check);

	settings.plan.accept = plan_form_accepted(plan);
	if (settings.plan.within > 0) {
		int64_t rate = forecast_of_traffic(plan->ed->check, co->ar).throttle;

		settings.plan.throttle = rate > 0 ? rate : 0;
	}
	plan_free(&form->findings);
	form->findings = plan_new();
	co->runs->plan_version = plan->version;
	if (totals.n_errors > 0 || totals.n_changed == 0) {
		run_free(&form->run);
		return;
	}
	update_run(co, &settings, fa.now);
	fa.is_in_form = true;
	if (!plan->refusal)
		run_check_start(form->findings, form->run, &fa, form->is_additional);
	str_printf(
		form->cluster, sizeof(form->cluster), "%s", command_cluster_name(co->ar, &names));
}

void planner_start_update(struct console *co)
{
	struct plan_form *plan = &co->planner->form;
	bool was_for_run = plan->fa.is_for_run, was_in_form = plan->fa.is_in_form;

	plan->refusal = runs_refusal(co);
	if (!plan->refusal && co->world.op.unwritable.code != ERR_NONE)
		plan->refusal = co->world.op.unwritable.text;
	plan->fa.is_in_form = !(console_where(co) & IN_COMMANDS);
	plan->fa.is_for_run = !plan->refusal && plan->fa.is_in_form;
	plan->version += plan->fa.is_for_run != was_for_run || plan->fa.is_in_form != was_in_form;
	if (screens_main(&co->st)->type != &start_page)
		start_form_type(plan, TEXT_CONFIRM, "");
	else if (co->runs->plan_version != plan->version)
		prepare(co);
}

/* ---- the cursor ---- */

static bool go_to_empty_box(struct console *co)
{
	const struct plan_check *ck = co->planner->form.ed->check;

	for (int id = BOX_PROTECTION; id <= BOX_OUTAGE; id++)
		if (plan_lacks_consent(ck, start_form_harm(id)) && planner_go_to_field(co, id))
			return true;
	return false;
}

/* True: only consent is missing, and the cursor is now on its box. */
static bool shows_empty_box(struct console *co)
{
	if (plan_has_other_errors(co->planner->form.ed->check) || !go_to_empty_box(co))
		return false;
	console_say(co, true, "Press Space to accept that, or Esc to edit the plan.");
	return true;
}

/* A box that accepts the error comes before the error itself. */
static void go_to_error(struct console *co)
{
	const struct table *tb = screen_table(screens_top(&co->st));

	if (go_to_empty_box(co))
		return;
	for (size_t i = 0; i < tb->n_rows; i++)
		if (str_starts(tb->key(tb, i), START_ROW_FIRST_FINDING))
			tablewin_move_to(&screens_top(&co->st)->tw, tb, i);
}

static void go_to_end(struct console *co)
{
	if (!planner_go_to_field(co, TEXT_CONFIRM))
		planner_go_to_field(co, BUTTON_TOOL);
}

bool planner_show_lack(struct console *co)
{
	const struct plan_form *form = &co->planner->form;
	struct plan_totals totals = plan_check_totals(form->ed->check);
	enum start_field next = start_form_next(form);

	if (shows_empty_box(co))
		return true;
	if (totals.n_errors > 0) {
		go_to_error(co);
		console_say(co, true, "The plan has errors. Fix them first.");
	} else if (totals.n_changed == 0) {
		console_say(co, false, "There is nothing to run. Press Esc to go back.");
	} else if (next != TEXT_CONFIRM) {
		planner_go_to_field(co, (int)next);
		console_say(co, false, "This field needs a valid value first.");
	} else {
		return false;
	}
	return true;
}

void planner_go_to_start(struct console *co)
{
	const struct run_form *form = &co->runs->form;
	bool needs_consent = !form->is_additional && plan_has_error(form->findings);

	if (!plan_form_has_started(&co->planner->form) && planner_show_lack(co))
		return;
	if (needs_consent && planner_go_to_field(co, BOX_ADDITIONAL))
		console_say(co, false, "Wait for the other moves, or press Space to start anyway.");
	else
		go_to_end(co);
}

void planner_open_start(struct console *co)
{
	struct plan_form *form = &co->planner->form;

	operate_check_journal(&co->world.op);
	plan_form_check_soon(form);
	start_form_open(form);
	co->runs->form.is_additional = false;
	co->runs->form.shows_command = false;
	prepare(co);
	console_show(co, &start_page);
	if (plan_form_has_started(form))
		return;
	if (plan_check_totals(form->ed->check).n_errors > 0)
		go_to_error(co);
	else if (!start_form_needs_throttle(form))
		go_to_end(co);
}

/* ---- the fields ---- */

static size_t count_warnings(const struct console *co)
{
	return plan_check_totals(co->planner->form.ed->check).n_warnings +
		co->runs->form.findings->n_findings;
}

void planner_edit_start(struct console *co, struct form_edit edit)
{
	struct plan_form *form = &co->planner->form;

	if (edit.id == BUTTON_TOOL) {
		planner_continue(co);
		return;
	}
	if (edit.id == TEXT_CONFIRM) {
		if (!start_form_text(form, TEXT_CONFIRM)->typed[0])
			co->planner->n_warnings = count_warnings(co);
		start_form_type(form, TEXT_CONFIRM, edit.text);
		return;
	}
	start_form_type(form, TEXT_CONFIRM, "");
	if (edit.id == BOX_ADDITIONAL)
		co->runs->form.is_additional = edit.is_checked;
	else if (start_form_harm(edit.id) != HARM_NONE)
		plan_form_confirm(form, start_form_harm(edit.id), edit.is_checked);
	else
		start_form_type(form, edit.id, edit.text);
	planner_keep_draft(co);
	prepare(co);
}

void planner_use_field(struct console *co, enum start_field id)
{
	if (!planner_go_to_field(co, (int)id))
		console_say(co, false, "That setting doesn't apply to this plan.");
	else if (id == BOX_OUTAGE || id == BOX_ADDITIONAL)
		console_form_press(co, planner_edit_start);
}

void planner_toggle_command(struct console *co)
{
	if (planner_show_lack(co))
		return;
	co->runs->form.shows_command = !co->runs->form.shows_command;
	go_to_end(co);
}

/* ---- Enter ---- */

/* Why the run can't start now, or NULL. */
static const char *check_again(struct console *co)
{
	struct plan_form *plan = &co->planner->form;
	const struct run_form *form = &co->runs->form;

	plan->is_stale = true; /* changes since the last frame haven't reached the form */
	plan_form_check(plan);
	prepare(co);
	if (cluster_is_stale(plan->fa.cl))
		return arena_printf(co->ar,
			"Can't check the plan, because %s's data isn't up to date.",
			behaviour_of(plan->fa.cl)->origin);
	if (plan_check_totals(plan->ed->check).n_errors > 0 || plan_has_error(form->findings))
		return "The run can't start until the errors are resolved.";
	if (plan_awaits_configs(plan->ed->check))
		return "kafops is still reading the topics' configs. Try again in a moment.";
	if (!form->run || form->run->n_parts == 0)
		return "The cluster already matches the plan.";
	if (plan->fa.settings.within > 0 && form->run->settings.plan.throttle == 0)
		return "Can't derive a throttle from the time. Type a rate instead.";
	if (count_warnings(co) > co->planner->n_warnings)
		return "The plan has a new warning. Read it, then confirm again.";
	return NULL;
}

static void start(struct console *co)
{
	const struct view_type *caller = co->planner->caller;
	struct err err = { 0 };
	const struct run_entry *entry = runner_start(co->world.runner, co->runs->form.run, &err);

	co->runs->form.run = NULL;
	if (entry) {
		console_selection_release(co, JOB_OF_RUN, true);
		planner_enter(co, false);
		planner_close(co);
		if (!caller || !screens_pop_to(&co->st, caller, session_now(co->ss)))
			runs_open(co, entry->id);
	} else {
		prepare(co);
		console_say(co, true, "%s", err.text);
	}
	runs_changed(co);
}

static void confirm(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	const char *typed = arena_strdup(co->key_ar, start_form_text(form, TEXT_CONFIRM)->typed);
	struct err err = { 0 };

	if (!*typed) {
		console_say(co, false, "Type the number first.");
		return;
	}
	start_form_type(form, TEXT_CONFIRM, "");
	const char *why = check_again(co);

	if (shows_empty_box(co))
		return;
	if (why)
		console_say(co, true, "%s", UNSENT(.event = why));
	else if (!console_is_count(typed, co->runs->form.run->n_parts, &err))
		console_say(co, true, "%s", err.text);
	else if (!planner_show_lack(co) && runs_may_write(co))
		start(co);
}

/* The key of the plan's row that the finding under the cursor is about, or NULL. */
static const char *row_of_finding(const struct console *co)
{
	const struct plan_editor *ed = co->planner->form.ed;
	const char *colon = strchr(screen_key(screens_top(&co->st)), ':');
	struct plan_key row = plan_key_parse(colon ? colon + 1 : "", co->ar);

	if (row.topic &&
		(plan_find(ed->plan, row.topic, row.partition) || plan_edit_is_pinned(ed, row)))
		return plan_key_text(row, co->ar);
	return NULL;
}

const char *planner_start_label(const struct console *co)
{
	const struct form_field *field = console_field(co);

	if (field && field->verb)
		return field->verb;
	return row_of_finding(co) ? "go to the row" : "next";
}

void planner_enter_at_start(struct console *co)
{
	const struct form_field *field = console_field(co);
	const char *row = row_of_finding(co);

	if (row) {
		row = arena_strdup(co->key_ar, row);
		screens_pop(&co->st, session_now(co->ss));
		planner_show_rows(co);
		planner_reveal(co, row);
	} else if (field && field->id == TEXT_CONFIRM) {
		confirm(co);
	} else if (field && field->id == BUTTON_TOOL) {
		planner_continue(co);
	} else {
		planner_go_to_start(co);
	}
}
