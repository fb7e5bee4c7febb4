/* SPDX-License-Identifier: Apache-2.0 */
/* The partitions that a run moves now, or else what the run waits for. */
#include "base/minmax.h"
#include "base/utf8.h"
#include "view/list/form.h"
#include "view/runs/run_views.h"

enum { NAME_COLUMNS_MIN = 10, METER_MIN = 10, METER_MAX = 30, ROUTE_MAX = 24 };
enum { FIGURES_COLUMNS = 34 }; /* margins, share, size, and the start of the remark */

/* Problems come first. An empty partition has no copy to watch, so it comes last. */
static int rank_of(const struct move *mv)
{
	bool is_empty = mv->phase >= MOVE_COPYING && mv->progress.total == 0;

	return (int)mv->phase + (is_empty ? MOVE_LEFTOVER : 0);
}

struct own_moves run_moves_of(const struct view *view, const struct run_entry *entry)
{
	const struct moves *all = view->world->moves;
	size_t n_active = moves_totals(all)->n_active, n_found = 0;
	size_t size = (n_active + 1) * sizeof(const struct move *);
	const struct move **found = arena_alloc(view->page.text, size);
	struct own_moves own = { .v = arena_alloc(view->page.text, size) };
	const struct move *mv = NULL;

	for (size_t i = 0; n_found < n_active && (mv = moves_at(all, i)); i++)
		if (mv->phase < MOVE_LEFTOVER && move_owner(view->world->runs, mv) == entry)
			found[n_found++] = mv;
	for (int rank = 0; rank < 2 * MOVE_LEFTOVER; rank++)
		for (size_t i = 0; i < n_found; i++)
			if (rank_of(found[i]) == rank)
				own.v[own.n++] = found[i];
	return own;
}

/* ---- the wait ---- */

static const char *wait_of_move(const struct move *mv, struct arena *ar)
{
	if (mv->waits_for != BROKER_NONE)
		return arena_printf(ar, "waits for broker %d", mv->waits_for);
	return "waits for Kafka";
}

static const char *wait_of_driver(const struct run_entry *entry)
{
	const struct driver_status *status = run_entry_status(entry);
	const struct run *run = entry->run;

	if (run->mode == RUN_PAUSED && run->has_open_order && entry->held != HELD_BY_NONE)
		return "not paused yet";
	if (run->mode == RUN_PAUSED || entry->held == HELD_BY_NONE)
		return "waits for you";
	if (status && status->is_giving_way)
		return "waits for consumers";
	if (run_entry_has_blocker(entry))
		return "blocked: see WHY";
	if (status && status->is_measuring)
		return "measures the writes";
	if (run->by_state[PART_WAITING] + run_count_started(run) == 0)
		return "verifies the result";
	if (run->mode == RUN_ACTIVE && run->by_state[PART_WAITING] > 0)
		return NULL; /* the next partitions follow at once */
	return "waits for Kafka";
}

const char *run_wait_text(const struct run_entry *entry, struct own_moves own, struct arena *ar)
{
	bool lacks_driver = entry->held == HELD_BY_NONE || run_entry_allows_takeover(entry);

	if (lacks_driver && entry->run->by_state[PART_WAITING] > 0)
		return entry->held == HELD_BY_NONE ? "waits for you" : "blocked: see WHY";
	if (run_entry_stuck_text(entry))
		return "stuck: see WHY";
	for (size_t i = 0; i < own.n; i++)
		if (own.v[i]->phase == MOVE_COPYING)
			return NULL;
	if (own.n > 0 && own.v[0]->phase < MOVE_COPYING && entry->run->mode != RUN_PAUSED)
		return wait_of_move(own.v[0], ar);
	return wait_of_driver(entry);
}

/* ---- the table ---- */

struct move_columns {
	int name, route, meter;
	int sender; /* with its margin; 0: left out */
};

static const char *name_of(const struct move *mv, struct arena *ar)
{
	return arena_printf(ar, "%s %d", mv->topic, mv->partition);
}

/* The leader sends the copy, and it need not be the broker that loses its replica. */
static const char *sender_of(const struct view *view, const struct move *mv)
{
	const struct partition *pt = cluster_partition_find(view->cl, mv->topic, mv->partition);

	if (mv->n_synced >= mv->adding.n || !pt || pt->leader < 0)
		return "";
	return arena_printf(view->page.text, "sender %d  ", pt->leader);
}

static struct move_columns columns_of(const struct view *view, struct own_moves own)
{
	const struct page *pg = &view->page;
	struct move_columns columns = { .name = NAME_COLUMNS_MIN };

	for (size_t i = 0; i < own.n; i++) {
		int name = (int)utf8_columns(name_of(own.v[i], pg->text));
		int route = (int)utf8_columns(move_route_text(own.v[i], pg->text));

		columns.name = MAX(columns.name, name);
		columns.route = MAX(columns.route, MIN(route, ROUTE_MAX));
		columns.sender = MAX(columns.sender, (int)utf8_columns(sender_of(view, own.v[i])));
	}
	int room = pg->width - FIGURES_COLUMNS - columns.route;

	if (columns.name + columns.sender + METER_MIN > room)
		columns.sender = 0;
	room -= columns.sender;
	columns.name = MAX(MIN(columns.name, room - METER_MIN), NAME_COLUMNS_MIN);
	columns.meter = MAX(MIN(room - columns.name, METER_MAX), METER_MIN);
	return columns;
}

static void put_move(struct view *view, const struct move *mv, struct move_columns columns)
{
	struct arena *ar = view->page.text;
	struct cell line = { 0 };

	cell_printf(&line, ar, CELL_NORMAL, "%s  %s  ",
		form_fit(view, name_of(mv, ar), columns.name),
		form_fit(view, move_route_text(mv, ar), columns.route));
	if (columns.sender > 0)
		cell_printf(&line, ar, CELL_NORMAL, "%-*s", columns.sender, sender_of(view, mv));
	cell_append(&line, ar, move_meter(mv, columns.meter, ar));
	if (mv->percent >= 0 && mv->progress.total >= 0)
		cell_printf(&line, ar, CELL_NORMAL, " %3d%% of %-8s", mv->percent,
			UNITS_BYTES(mv->progress.total));
	else
		cell_printf(&line, ar, CELL_DIM, "  size unknown   ");
	if (mv->phase != MOVE_COPYING)
		cell_printf(&line, ar, move_style(mv), "%s", move_phase_name(mv->phase));
	page_wide_cell(&view->page, "", line);
}

void run_put_moves(struct view *view, struct own_moves own, int room)
{
	struct page *pg = &view->page;
	size_t n_all = own.n;

	if (n_all == 0)
		return;
	own.n = MIN(n_all, (size_t)MAX(room - 2, 1));
	struct move_columns columns = columns_of(view, own);

	if (pg->n_rows > 0)
		page_gap(pg);
	if (own.n < n_all)
		page_wide_row(pg,
			arena_printf(
				pg->text, "MOVING NOW: %zu of %zu. Enter shows all.", own.n, n_all),
			CELL_DIM);
	else
		page_wide_row(pg, "MOVING NOW", CELL_DIM);
	for (size_t i = 0; i < own.n; i++)
		put_move(view, own.v[i], columns);
}
