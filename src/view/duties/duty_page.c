/* SPDX-License-Identifier: Apache-2.0 */
/* The page of the open duties, each with its partitions or topics, its key and its commands. */
#include "view/duties/duty_views.h"

#include "view/list/advice.h"

enum { LABEL_COLUMNS = 6, DEBTS_SHOWN = 8, COMMANDS_SHOWN = 3 };

static void put_duty(struct view *view, const struct duty *duty)
{
	struct page *pg = &view->page;
	size_t n = duty->debts.n < DEBTS_SHOWN ? duty->debts.n : DEBTS_SHOWN;

	page_text_keyed(pg, arena_strdup(pg->text, duty->key), "TO DO", duty->title, CELL_HEADING);
	page_text(pg, "WHY", duty->detail, CELL_NORMAL);
	page_text(pg, "SINCE", UNITS_MOMENT(duty->since, view->now), CELL_NORMAL);
	for (size_t i = 0; i < n; i++)
		page_text(pg, i == 0 ? "WHERE" : "",
			debt_text(&duty->debts.v[i], view->cl, pg->text), CELL_NORMAL);
	if (n < duty->debts.n)
		page_printf(pg, "", CELL_DIM, "and %s more", view_count(view, duty->debts.n - n));
	page_text(pg, "DO",
		duty->verb ? view_advice(view, "{Open} to %s, or run:", duty->verb) : "Run:",
		CELL_NORMAL);
	for (size_t i = 0; i < duty->n_commands && i < COMMANDS_SHOWN; i++)
		page_command(pg, "", duty->commands[i], "-");
	if (duty->n_commands > COMMANDS_SHOWN)
		page_printf(pg, "", CELL_DIM, "kafops status prints all %zu commands.",
			duty->n_commands);
	page_gap(pg);
}

static void describe(struct view *view)
{
	const struct duties *duties = view->world->duties;

	view_title(view, "What is left to do");
	if (!duties || duties->is_loading) {
		view_empty(view, "kafops is still reading the journal.");
		return;
	}
	const struct duty *opened = duties_find(duties, view->arg);

	if (opened)
		put_duty(view, opened);
	for (size_t i = 0; i < duties->n; i++)
		if (&duties->v[i] != opened)
			put_duty(view, &duties->v[i]);
	page_text(&view->page, "NOTE", duties->gap, CELL_DEGRADED);
	view_empty(view, "Your changes have left nothing to do.");
}

const struct view_type duty_page = {
	.tab = "overview",
	.where = IN_DUTIES,
	.describe_on = VIEW_PROBLEMS | VIEW_WIDTH | CHG_GROUPS,
	.describe = describe,
	.label_columns = LABEL_COLUMNS,
};
