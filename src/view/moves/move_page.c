/* SPDX-License-Identifier: Apache-2.0 */
/* The page of one move: why it waits, what helps, its replicas and its phases. */
#include "core/throttles/throttle_advice.h"
#include "view/list/advice.h"
#include "view/moves/run_text.h"
#include "view/polled/eligible_text.h"

enum { BAR_COLUMNS = 34, HOSTS_FROM = 70 };

/* A move can be a second behind the last report, and its page must have one size for a copy. */
static const char *size_text(const struct view *view, const struct move *mv, int32_t id)
{
	const struct disk_replica *re =
		cluster_disk_replica(view->cl, id, mv->topic, mv->partition, false, NULL);
	int64_t copied = move_is_active(mv) ? move_copy_size(mv, id) : -1;

	if (!re)
		return "?";
	return arena_strdup(view->page.text, UNITS_BYTES(copied >= 0 ? copied : re->size_bytes));
}

static struct cell replica_cell(
	const struct view *view, const struct move *mv, const struct partition *pt, int32_t id)
{
	const struct broker *br = cluster_broker_find(view->cl, id);
	const struct endpoint *endpoint = br ? broker_main_endpoint(&br->info) : NULL;
	const char *state = "out of sync", *role = "kept";
	struct arena *ar = view->page.text;

	if (cluster_broker_alive(view->cl, id) == KNOW_ABSENT)
		state = "down";
	else if (pt->state.know != KNOW_PRESENT)
		state = "?";
	else if (ids_has(pt->isr, pt->n_isr, id))
		state = id == pt->leader ? "leader" : "in sync";
	if (ids_has(mv->adding.v, mv->adding.n, id))
		role = "new";
	else if (move_is_active(mv) && ids_has(mv->removing.v, mv->removing.n, id))
		role = "to be removed";
	const char *text =
		arena_printf(ar, "%-4d %-11s  %-13s %8s", id, state, role, size_text(view, mv, id));
	struct cell cell = cell_highlight(ar, text, "down", CELL_WRONG);

	if (endpoint && endpoint->host && view->page.width >= HOSTS_FROM)
		cell_printf(&cell, ar, CELL_DIM, "  %s", endpoint->host);
	return cell;
}

static void describe_replicas(struct view *view, const struct move *mv)
{
	const struct partition *pt = cluster_partition_find(view->cl, mv->topic, mv->partition);
	struct page *pg = &view->page;

	view_title(view, "   replicas %s%sto %s", ids_text(mv->origin.v, mv->origin.n, pg->text),
		mv->origin.n ? " " : "", ids_text(mv->target.v, mv->target.n, pg->text));
	if (move_is_active(mv) && mv->adding.n > 0)
		page_printf(pg, "IN SYNC", CELL_NORMAL, "%u of %s", mv->n_synced,
			view_counted(view, mv->adding.n, "new replica"));
	for (size_t i = 0; pt && i < pt->n_replicas; i++)
		page_cell(pg, "", i ? "" : "REPLICAS", replica_cell(view, mv, pt, pt->ids[i]));
}

static void describe_dirs(struct view *view, const struct move *mv)
{
	view_title(view, "   between log dirs of broker %d", mv->broker);
	page_text(&view->page, "FROM", mv->from_dir ? mv->from_dir : "?", CELL_NORMAL);
	page_text(&view->page, "TO", mv->to_dir, CELL_NORMAL);
	if (mv->offset_lag >= 0)
		page_text(&view->page, "LAG", view_counted(view, (size_t)mv->offset_lag, "offset"),
			CELL_NORMAL);
}

static void describe_steps(struct page *pg, const struct move *mv, wall_ms now)
{
	for (size_t i = 0; i < mv->n_steps; i++) {
		const struct move_step *step = &mv->steps[i];
		const char *note = i == 0 ? "when first seen"
					  : arena_printf(pg->text, "after %s",
						    UNITS_DUR(step->at.ms - mv->steps[0].at.ms));

		page_printf(pg, i ? "" : "PHASES", CELL_NORMAL, "%s %s %s",
			UNITS_MOMENT(step->at, now), move_phase_name(step->phase), note);
	}
}

/* Kafka doesn't record who started a move. */
static void describe_owner(struct page *pg, const struct run_entry *owner)
{
	if (!owner) {
		page_text(pg, "STARTED", "unknown: not by a known run", CELL_DIM);
		return;
	}
	page_printf(pg, "STARTED", CELL_NORMAL, "run %s (%s), by %s on %s",
		run_entry_name(owner, pg->text), run_entry_state(owner).text,
		owner->run->user ? owner->run->user : "?",
		owner->run->host ? owner->run->host : "?");
}

static void describe_bar(struct view *view, const struct move *mv)
{
	struct arena *ar = view->page.text;

	if (mv->n_copies == 0 || mv->percent < 0)
		return;
	struct cell line = move_meter(mv, view->page.width < 50 ? 10 : BAR_COLUMNS, ar);

	cell_printf(&line, ar, CELL_HEADING, " %d%%", mv->percent);
	view_line_cell(view, line);
}

static void describe(struct view *view)
{
	const struct move *mv = moves_find(view->world->moves, view->arg);
	struct page *pg = &view->page;
	struct move_advice advice;

	if (!mv) {
		view_title(view, "%s", view->arg);
		view_empty(view, "This move is not in progress.");
		return;
	}
	view_title(view, "%s %d   %s", mv->topic, mv->partition, move_phase_name(mv->phase));
	if (mv->stalled.at.ms)
		view_title(view, " since %s",
			UNITS_SINCE(mv->stalled.at, mv->stalled.exact, view->now));
	view_title_highlight(view, move_style(mv), move_phase_name(mv->phase));
	if (!view->owner) /* the list has the bar */
		describe_bar(view, mv);
	advice = move_advice(view->cl, mv, pg->text);
	page_text(pg, "WHY", advice.why, CELL_HEADING);
	page_text(pg, "NEXT", advice.next, CELL_NORMAL);
	const char *caution = start_caution_advice(view->cl, mv->waits_for, pg->text);

	page_text(pg, "DO",
		advice_text(view, caution && advice.help ? caution : advice.help, pg->text),
		CELL_NORMAL);
	if (pg->n_rows > 0)
		page_gap(pg);
	if (mv->n_copies > 0)
		page_text(pg, "COPIED", move_progress_text(mv, view->now, pg->text), CELL_NORMAL);
	if (mv->throttle < INT64_MAX)
		page_printf(pg, "THROTTLE", CELL_NORMAL,
			"%s, shared with the broker's other copies",
			throttle_rate_text(mv->throttle, pg->text));
	if (move_is_between_dirs(mv))
		describe_dirs(view, mv);
	else
		describe_replicas(view, mv);
	describe_steps(pg, mv, view->now);
	describe_owner(pg, move_owner(view->world->runs, mv));
}

const struct view_type move_page = {
	.tab = "moves",
	.where = IN_MOVE,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.is_text = true,
	.describe_on = VIEW_MOVES | VIEW_RUNS | VIEW_WIDTH,
	.describe = describe,
	.label_columns = 8,
};
