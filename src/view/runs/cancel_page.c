/* SPDX-License-Identifier: Apache-2.0 */
/* What a cancel would do, above its confirmation. */
#include "base/minmax.h"
#include "core/run/part.h"
#include "core/run/run_counts.h"
#include "view/changes/batch_command.h"
#include "view/runs/run_views.h"

enum { PARTITIONS_SHOWN = 200 };

/* In the order of the page, which only counts the last section. */
enum section { SECTION_REFUSED, SECTION_MOVING, SECTION_IDLE, SECTION_MOVED };

/* Counts the partitions that their runs only have to verify. `sections` may be NULL. */
static size_t mark_moved(
	const struct plan *cancel, const struct world_facts *world, enum section *sections)
{
	const struct run_entry *owner;
	size_t n = 0;

	for (size_t at = 0; (owner = run_entry_open_at(world->runs, at)); at++)
		for (size_t i = 0; i < owner->run->n_parts; i++) {
			const struct run_part *part = &owner->run->parts[i];

			if (!part_has_moved(part, world->cl))
				continue;
			const struct plan_entry *entry =
				plan_find(cancel, part->target.topic, part->target.partition);

			n += entry != NULL;
			if (entry && sections)
				sections[entry - cancel->v] = SECTION_MOVED;
		}
	return MIN(n, cancel->n);
}

size_t run_count_cancellable(const struct plan *cancel, const struct world_facts *world)
{
	size_t n = cancel->n - mark_moved(cancel, world, NULL);

	for (size_t i = 0; i < cancel->n_findings && n > 0; i++) {
		const struct plan_finding *finding = &cancel->findings[i];

		if (finding->severity != SEVERITY_ERROR)
			continue;
		if (!finding->topic)
			return 0;
		n -= plan_find(cancel, finding->topic, finding->partition) != NULL;
	}
	return n;
}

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

/* One for each entry. */
static const enum section *sections_of(struct view *view, const struct plan *plan)
{
	enum section *sections = arena_alloc(view->page.text, (plan->n + 1) * sizeof(*sections));
	const struct plan_entry *entry;
	const struct move *mv;

	for (size_t i = 0; i < plan->n; i++)
		sections[i] = SECTION_IDLE;
	for (size_t i = 0; (mv = moves_at(view->world->moves, i)); i++) {
		if (!move_is_active(mv))
			continue;
		entry = plan_find(plan, mv->topic, mv->partition);
		if (entry)
			sections[entry - plan->v] = SECTION_MOVING;
	}
	mark_moved(plan, view->world, sections);
	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *finding = &plan->findings[i];

		if (finding->severity != SEVERITY_ERROR || !finding->topic)
			continue;
		entry = plan_find(plan, finding->topic, finding->partition);
		if (entry)
			sections[entry - plan->v] = SECTION_REFUSED;
	}
	return sections;
}

/* Kafka can end a move before the run knows that, and a cancel moves nothing back. */
static const char *final_brokers_text(struct view *view, const struct plan_entry *entry)
{
	const struct partition *pt = part_lookup(view->cl, entry);

	if (pt && !partition_is_moving(pt))
		return ids_text(pt->ids, pt->n_replicas, view->page.text);
	return ids_text(entry->replicas, entry->n_replicas, view->page.text);
}

static void put_section(struct view *view, const enum section *sections, enum section wanted)
{
	static const char *const labels[] = { "REFUSED", "CANCEL", "CANCEL" };
	const struct plan *plan = view->world->run_form->cancel;
	struct page *pg = &view->page;
	size_t n = 0, at = 0;

	for (size_t i = 0; i < plan->n; i++) {
		const struct plan_entry *entry = &plan->v[i];
		const char *label = n > 0 ? "" : labels[wanted];

		if (sections[i] != wanted || n++ >= PARTITIONS_SHOWN)
			continue;
		const char *moves = moves_text(view, entry, &at);

		if (wanted == SECTION_REFUSED)
			page_printf(pg, label, CELL_WRONG, "%s %d (%s)", entry->topic,
				entry->partition, moves);
		else
			page_printf(pg, label, CELL_NORMAL, "%s %d (%s) stays on %s", entry->topic,
				entry->partition, moves, final_brokers_text(view, entry));
	}
	if (n > PARTITIONS_SHOWN)
		page_printf(
			pg, "", CELL_DIM, "and %s more", view_count(view, n - PARTITIONS_SHOWN));
}

/* A run can also end without a cancel, which spares the restart of a broker. */
static void put_stop_advice(struct view *view, const struct run_form *form)
{
	for (size_t i = 0; form->cancel_run[0] && i < form->cancel->n_findings; i++)
		if (str_same(form->cancel->findings[i].kind, "cleaning-off")) {
			view_line(view, CELL_NORMAL,
				"To avoid a broker's restart, press Esc, then x to stop the run "
				"after its moves.");
			return;
		}
}

static void describe(struct view *view)
{
	const struct run_form *form = view->world->run_form;
	const enum section *sections = sections_of(view, form->cancel);
	size_t n = run_count_cancellable(form->cancel, view->world);
	size_t n_moved = mark_moved(form->cancel, view->world, NULL);
	size_t n_refused = form->cancel->n - n_moved - n;

	view_title(view, "Cancel the move of %s",
		view_counted(view, n > 0 ? n : n_refused, "partition"));
	view_title(view, "%s%s?", form->cancel_run[0] ? " in " : "", form->cancel_run);
	if (form->n_ended > 0)
		view_line(view, CELL_DEGRADED, "%s stopped moving after this page opened.",
			view_counted(view, form->n_ended, "partition"));
	if (n_moved > 0)
		view_line(view, CELL_NORMAL, "%s %s moved already, and won't move back.",
			view_counted(view, n_moved, "partition"), n_moved > 1 ? "have" : "has");
	if (n == 0)
		view_line(view, CELL_WRONG, "Nothing can be cancelled. Press Esc to go back.");
	if (n > 0 && n_refused > 0)
		view_line(view, CELL_WRONG, "%s can't be cancelled, and will keep moving.",
			view_counted(view, n_refused, "other partition"));
	put_stop_advice(view, form);
	if (form->shows_command)
		batch_command_of_cancel(view, form->cancel_run, form->cancels_all, form->cancel->n);
	run_put_findings(&view->page, form->cancel);
	put_section(view, sections, SECTION_REFUSED);
	if (n == 0)
		return;
	put_section(view, sections, SECTION_MOVING);
	put_section(view, sections, SECTION_IDLE);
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
