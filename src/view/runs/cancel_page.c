/* SPDX-License-Identifier: Apache-2.0 */
/* What a cancel would do, above its confirmation. */
#include "view/runs/run_views.h"

enum { PARTITIONS_SHOWN = 200 };

static void put_partitions(struct view *view, const struct plan *plan)
{
	struct page *pg = &view->page;

	for (size_t i = 0; i < plan->n && i < PARTITIONS_SHOWN; i++) {
		const struct plan_entry *entry = &plan->v[i];

		page_printf(pg, i ? "" : "ORIGINAL", CELL_NORMAL, "%s %d: replicas %s",
			entry->topic, entry->partition,
			ids_text(entry->replicas, entry->n_replicas, pg->text));
	}
	if (plan->n > PARTITIONS_SHOWN)
		page_printf(pg, "", CELL_DIM, "and %s more",
			view_count(view, plan->n - PARTITIONS_SHOWN));
}

static void describe(struct view *view)
{
	const struct run_form *form = view->world->run_form;
	size_t n = run_count_cancellable(form->cancel);

	view_title(view, "Cancel the move of %s",
		view_counted(view, n > 0 ? n : form->cancel->n, "partition"));
	view_title(view, "%s%s?", form->cancel_run[0] ? " in " : "", form->cancel_run);
	if (n == 0)
		view_line(view, CELL_WRONG, "Nothing can be cancelled. Press Esc to go back.");
	else
		view_line(view, CELL_BUSY, "Nothing has been sent yet. Press Enter to confirm.");
	run_put_findings(&view->page, form->cancel);
	if (n == 0)
		return;
	page_text(&view->page, "KAFKA",
		"Stops the copies, and keeps the original replicas in their log dirs. The progress "
		"of these copies is lost. Partitions that are done stay as they are.",
		CELL_NORMAL);
	put_partitions(view, form->cancel);
}

const struct view_type cancel_page = {
	.tab = "moves",
	.where = IN_CANCEL,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.is_text = true,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = 9,
};
