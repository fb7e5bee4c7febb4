/* SPDX-License-Identifier: Apache-2.0 */
/* Step 4: turns the open plan into a run, after a fresh check and a typed confirmation. */
#include "core/change/unsent.h"
#include "core/reassign/forecast.h"
#include "planner_parts.h"

static void prepare(struct console *co)
{
	const struct plan_form *plan = &co->planner->form;
	struct run_form *form = &co->runs->form;
	struct run_settings settings = { .plan = plan->fa.settings };
	struct run_facts fa = runner_facts(co->world.runner);

	if (settings.plan.within > 0) {
		int64_t rate = forecast_of_traffic(plan->ed->check, co->ar).throttle;

		settings.plan.throttle = rate > 0 ? rate : 0;
	}
	run_free(&form->run);
	plan_free(&form->findings);
	form->run = run_new(plan->ed->plan, fa.cl, &settings, fa.now);
	form->findings = plan_new();
	run_check_start(form->findings, form->run, &fa, form->is_additional);
	co->runs->plan_version = plan->version;
}

void planner_start_update(struct console *co)
{
	struct plan_form *plan = &co->planner->form;
	bool was_for_run = plan->fa.is_for_run;

	plan->refusal = runs_refusal(co);
	plan->fa.is_for_run = !plan->refusal && !(console_where(co) & IN_COMMANDS);
	plan->version += plan->fa.is_for_run != was_for_run;
	if ((console_where(co) & IN_START) && co->runs->plan_version != plan->version)
		prepare(co);
}

void planner_offer_start(struct console *co)
{
	struct plan_form *plan = &co->planner->form;

	/* From here on, no new proposal replaces the throttle. */
	plan->has_chosen_throttle |= plan->fa.settings.throttle > 0;
	co->runs->form.is_additional = false;
	co->runs->form.shows_command = false;
	prepare(co);
	console_show(co, &start_page);
}

void planner_toggle_additional(struct console *co)
{
	co->runs->form.is_additional = !co->runs->form.is_additional;
	prepare(co);
	console_say(co, false, "The run %s start next to other moves.",
		co->runs->form.is_additional ? "may" : "won't");
}

/* Returns false, and says why, if the run can't start now. */
static bool check_again(struct console *co)
{
	struct plan_form *plan = &co->planner->form;
	struct run_ui *ru = co->runs;
	struct plan_totals totals;
	const char *why = NULL;

	plan->is_stale = true; /* changes since the last frame haven't reached the form */
	plan_form_check(plan);
	prepare(co);
	totals = plan_check_totals(plan->ed->check);
	co->planner->n_warnings = totals.n_warnings + ru->form.findings->n_findings;
	if (cluster_is_stale(plan->fa.cl))
		why = arena_printf(co->ar,
			"Can't check the plan, because %s's data isn't up to date.",
			behaviour_of(plan->fa.cl)->origin);
	else if (totals.n_errors > 0 || plan_has_error(ru->form.findings))
		why = "The run can't start until the errors are resolved.";
	else if (ru->form.run->n_parts == 0)
		why = "The cluster already matches the plan.";
	else if (plan->fa.settings.within > 0 && ru->form.run->settings.plan.throttle == 0)
		why = "Can't derive a throttle from the time. Press t and type a rate.";
	if (why)
		console_say(co, true, "%s", UNSENT(.event = why));
	return !why && runs_may_write(co);
}

static bool start(struct console *co, const char *text, struct err *err)
{
	struct run_ui *ru = co->runs;
	size_t n_warnings = co->planner->n_warnings;
	const struct view_type *caller = co->planner->caller;
	const struct run_entry *entry;

	if (!check_again(co))
		return true;
	if (co->planner->n_warnings > n_warnings) {
		console_say(co, true, "%s",
			UNSENT(.event = "The plan has a new warning",
				.advice = "Press Esc to see it."));
		return true;
	}
	if (!console_is_count(text, ru->form.run->n_parts, err))
		return false;
	entry = runner_start(co->world.runner, ru->form.run, err);
	ru->form.run = NULL;
	if (entry) {
		planner_enter(co, false);
		planner_close(co);
		if (!caller || !screens_pop_to(&co->st, caller, session_now(co->ss)))
			runs_open(co, entry->id);
	} else {
		prepare(co);
		console_say(co, true, "%s", err->text);
	}
	runs_changed(co);
	return true;
}

void planner_ask_start(struct console *co)
{
	struct command_facts fa = operate_facts(&co->world.op);

	if (check_again(co))
		console_ask(co,
			(struct ui_question){ "Type how many partitions to move: ",
				arena_printf(co->key_ar, "This starts a run of %s in cluster %s.",
					str_counted(co->key_ar, co->runs->form.run->n_parts,
						"partition"),
					command_cluster_name(co->ar, &fa)),
				.answer = start, .must_be_typed = true },
			"");
}
