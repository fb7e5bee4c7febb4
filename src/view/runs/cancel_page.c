/* SPDX-License-Identifier: Apache-2.0 */
/* What a cancel would do, above its confirmation. */
#include "view/changes/batch_command.h"
#include "view/runs/run_views.h"

enum { PARTITIONS_SHOWN = 200 };

static int compare_move(const struct move *mv, const struct plan_entry *entry)
{
	return plan_entry_cmp(&(struct plan_entry){ mv->topic, .partition = mv->partition }, entry);
}

/* A cancel is for a whole partition, which can have several moves. `*at` follows the moves. */
static const char *moves_text(struct view *view, const struct plan_entry *entry, size_t *at)
{
	struct arena *ar = view->page.text;
	const char *text = NULL;
	const struct move *mv;

	for (; (mv = moves_at(view->world->moves, *at)) && compare_move(mv, entry) <= 0; ++*at) {
		const struct run_entry *owner;

		if (compare_move(mv, entry) < 0 || !move_is_active(mv))
			continue;
		owner = move_owner(view->world->runs, mv);
		text = arena_printf(ar, "%s%s%s, %s%s%s", text ? text : "", text ? "; " : "",
			move_route_text(mv, ar), move_phase_name(mv->phase), owner ? ", run " : "",
			owner ? run_entry_name(owner, ar) : "");
	}
	return text ? text : "not moving now";
}

static void put_partitions(struct view *view, const struct plan *plan, bool wants_refused)
{
	struct page *pg = &view->page;
	bool *is_refused = arena_alloc(pg->text, plan->n + 1);
	size_t n = 0, at = 0;

	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *finding = &plan->findings[i];
		const struct plan_entry *entry =
			finding->severity == SEVERITY_ERROR && finding->topic
			? plan_find(plan, finding->topic, finding->partition)
			: NULL;

		if (entry)
			is_refused[entry - plan->v] = true;
	}
	for (size_t i = 0; i < plan->n; i++) {
		const struct plan_entry *entry = &plan->v[i];
		const char *label = n > 0 ? "" : wants_refused ? "REFUSED" : "CANCEL";

		if (is_refused[i] != wants_refused || n++ >= PARTITIONS_SHOWN)
			continue;
		const char *moves = moves_text(view, entry, &at);

		if (wants_refused)
			page_printf(pg, label, CELL_WRONG, "%s %d (%s)", entry->topic,
				entry->partition, moves);
		else
			page_printf(pg, label, CELL_NORMAL, "%s %d (%s) stays on %s", entry->topic,
				entry->partition, moves,
				ids_text(entry->replicas, entry->n_replicas, pg->text));
	}
	if (n > PARTITIONS_SHOWN)
		page_printf(
			pg, "", CELL_DIM, "and %s more", view_count(view, n - PARTITIONS_SHOWN));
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
	if (n > 0 && n < form->cancel->n)
		view_line(view, CELL_WRONG, "%s can't be cancelled, and will keep moving.",
			view_counted(view, form->cancel->n - n, "other partition"));
	if (form->shows_command)
		batch_command_of_cancel(view, form->cancel_run, form->cancels_all, form->cancel->n);
	run_put_findings(&view->page, form->cancel);
	put_partitions(view, form->cancel, true);
	if (n == 0)
		return;
	put_partitions(view, form->cancel, false);
	page_text(&view->page, "KAFKA",
		"Stops the copies, and keeps the original replicas in their log dirs. The progress "
		"of these copies is lost. Partitions that are done stay as they are.",
		CELL_NORMAL);
}

const struct view_type cancel_page = {
	.tab = "moves",
	.where = IN_CANCEL,
	.fills_screen = true,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.is_text = true,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = 9,
};
