/* SPDX-License-Identifier: Apache-2.0 */
/* The page of drafts and open runs. */
#include "view/moves/run_text.h"
#include "view/plans/plan_form.h"

struct form_field open_run_button(const struct view *view, const struct run_entry *entry)
{
	struct arena *ar = view->page.text;

	return (struct form_field){ .kind = FORM_BUTTON,
		.key = arena_printf(ar, GOAL_ROW_RUN "%s", entry->id),
		.id = BUTTON_RUN,
		.value = entry->held == HELD_BY_NONE ? "Resume a run" : "Follow a run",
		.note = arena_printf(ar, "%s, %s: %s", run_entry_name(entry, ar),
			run_entry_state(entry).text, run_done_text(entry->run, view->cl, ar)),
		.verb = "open",
		.help = "Open the page of this run." };
}

static void put_run(struct view *view, const struct run_entry *entry)
{
	struct form_field button = open_run_button(view, entry);

	page_row(&view->page, button.key, button.value, button.note, run_entry_state(entry).style);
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
