/* SPDX-License-Identifier: Apache-2.0 */
/* The page of drafts and open runs. */
#include "view/moves/run_text.h"
#include "view/plans/plan_form.h"

static void put_run(struct view *view, const struct run_entry *entry)
{
	struct arena *ar = view->page.text;
	struct cell state = run_entry_state(entry);

	page_row(&view->page, arena_printf(ar, GOAL_ROW_RUN "%s", entry->id),
		entry->held == HELD_BY_NONE ? "Resume a run" : "Follow a run",
		arena_printf(ar, "%s, %s: %s", run_entry_name(entry, ar), state.text,
			run_done_text(entry->run, view->cl, ar)),
		state.style);
}

static void put_draft(struct view *view, const struct draft_info *draft)
{
	struct arena *ar = view->page.text;
	const char *state = draft->is_open ? "open in another console"
					   : arena_printf(ar, "last changed %s ago",
						     UNITS_AGE(view->now.ms - draft->changed.ms));

	page_row(&view->page, arena_strdup(ar, draft->path), "Open a draft",
		arena_printf(ar, "%s, %s", draft->name, state),
		draft->is_open ? CELL_DIM : CELL_NORMAL);
}

static size_t count_runs(const struct view *view)
{
	return view->world->runs ? view->world->runs->n + view->world->runs->n_older : 0;
}

static void describe_drafts(struct view *view)
{
	const struct plan_form *form = view->world->form;
	const struct run_entry *entry;

	plan_describe_step(view, 1);
	if (form->drafts_error.code)
		view_line(view, CELL_WRONG, "Can't list drafts: %s", form->drafts_error.text);
	else
		view_line(view, CELL_NORMAL,
			"kafops keeps each plan that you haven't saved or run as a draft.");
	for (size_t i = 0; (entry = run_entry_open_at(view->world->runs, i)); i++)
		put_run(view, entry);
	for (size_t i = 0; i < form->drafts.n; i++)
		put_draft(view, &form->drafts.v[i]);
	page_row(&view->page, GOAL_ROW_RUNS, "List the runs",
		arena_printf(view->page.text, "%s; read a report, or undo a run",
			view_counted(view, count_runs(view), "run")),
		CELL_NORMAL);
}

const struct view_type draft_page = {
	.tab = "plan",
	.where = IN_GOALS,
	.describe_on = VIEW_ALWAYS,
	.label_columns = 14,
	.describe = describe_drafts,
};
