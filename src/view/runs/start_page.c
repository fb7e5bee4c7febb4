/* SPDX-License-Identifier: Apache-2.0 */
/* Step 4 before the confirmation: what kafops and Kafka will do, and where it is safe to stop. */
#include "core/reassign/plan_outage.h"
#include "core/run/run_check.h"
#include "core/run/run_counts.h"
#include "view/changes/batch_command.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_views.h"

struct start_state {
	uint64_t version;
	const char *time; /* in view->kept */
	bool never;
};

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct start_state *state = view->state;
	struct forecast fc;

	if (state->version == view->world->form->version)
		return false;
	arena_clear(view->kept);
	fc = forecast_of(view->world->form->ed->check, view->kept);
	*state = (struct start_state){ view->world->form->version,
		forecast_time_text(&fc, view->kept), fc.never };
	return true;
}

static void put_verdict(struct view *view)
{
	const struct run_form *form = view->world->run_form;

	if (plan_check_totals(view->world->form->ed->check).n_errors > 0 || form->run->n_parts == 0)
		view_line(view, CELL_WRONG,
			"The cluster has changed, and the plan can't run. Press Esc to see why.");
	else if (!plan_has_error(form->findings))
		view_line(view, CELL_BUSY, "Nothing has been sent yet. Press Enter to confirm.");
	else if (!form->is_additional && plan_has_kind(form->findings, "other-moves"))
		view_line(view, CELL_WRONG,
			"Other moves are in progress. {Moves} to see them, or {additional} to run "
			"next to "
			"them.");
	else
		view_line(view, CELL_WRONG, "The run can't start.");
}

static bool removes_replicas(const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].target.n_replicas < run->parts[i].original.n_replicas)
			return true;
	return false;
}

static const char *kafkas_part(const struct run *run, bool copies)
{
	if (copies)
		return "Copies each replica, and deletes the old copy only when the new copy has "
		       "caught up. Clients continue to read and write.";
	if (removes_replicas(run))
		return "Changes the replica lists at once, and deletes the replicas that the plan "
		       "removes. No data is copied.";
	return "Changes the order of the replicas at once. No data is copied or deleted.";
}

static void put_steps(struct page *pg, size_t n_stopped, bool elects, const char *kafka)
{
	page_printf(pg, "KAFOPS", CELL_NORMAL,
		"Saves the current replicas and throttles, then starts the partitions step by "
		"step. Waits if a broker is lost or a disk fills. At the end verifies the result%s "
		"and restores the throttles.",
		elects ? ", elects new preferred leaders" : "");
	if (n_stopped > 0)
		page_printf(pg, "OUTAGE", CELL_WRONG,
			"The clients of %s stop until the copy is in sync. A pause or a low "
			"throttle prolongs that.",
			str_counted(pg->text, n_stopped, "partition"));
	else
		page_text(pg, "KAFKA", kafka, CELL_NORMAL);
	page_text(pg, "STOP",
		"You can pause, stop, cancel or quit at any time. After you quit, Kafka finishes "
		"the moving partitions, and you can resume the rest.",
		CELL_NORMAL);
}

static void put_pacing(struct page *pg, const struct plan_settings *settings)
{
	page_text(pg, "TIMETABLE", settings->timetable, CELL_NORMAL);
	page_text(pg, "GIVE WAY", settings->give_way, CELL_NORMAL);
	if (!plan_is_paced(settings))
		page_text(pg, "", "Press H for a timetable, or W to give way to consumers.",
			CELL_DIM);
}

static void describe(struct view *view)
{
	const struct start_state *state = view->state;
	const struct run *run = view->world->run_form->run;
	struct page *pg = &view->page;
	bool has_copies = run_has_copy(run, COPY_BETWEEN_BROKERS);
	bool has_dirs = run_has_copy(run, COPY_BETWEEN_DIRS);
	int64_t rate = has_copies ? run->settings.plan.throttle : run->settings.plan.dir_throttle;

	plan_describe_step(view, 4);
	put_verdict(view);
	if (view->world->run_form->shows_command)
		batch_command_of_start(view, run, view->world->run_form->is_additional);
	run_put_findings(pg, view->world->run_form->findings);
	if (has_copies || has_dirs) {
		page_printf(pg, "THROTTLE", rate > 0 ? CELL_NORMAL : CELL_DEGRADED,
			"%s. Press t to change it, now or later.",
			run_throttle_text(run, pg->text));
		if (has_copies && rate > 0)
			put_pacing(pg, &run->settings.plan);
		page_text(pg, "TIME", state->time, state->never ? CELL_WRONG : CELL_NORMAL);
		page_gap(pg);
	}
	put_steps(pg, plan_stopped_partitions(view->world->form->ed->check),
		has_copies || !has_dirs, kafkas_part(run, has_copies || has_dirs));
}

const struct view_type start_page = {
	.tab = "plan",
	.where = IN_START,
	.fills_screen = true,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.is_text = true,
	.state_size = sizeof(struct start_state),
	.is_outdated = is_outdated,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = 9,
	.needs = plan_check_needs,
};
