/* SPDX-License-Identifier: Apache-2.0 */
/* The health of the brokers that have, or get, a replica of a run's partitions. */
#include "base/minmax.h"
#include "view/list/views.h"
#include "view/runs/run_views.h"

enum { BROKERS_MAX = 12, FRAME_ROWS = 3 }; /* a gap, the heading, and "and 3 more" */

/* From the list of brokers. */
static const struct {
	const char *name;
	int width;
} columns[] = {
	{ "broker", 6 },
	{ "state", 12 },
	{ "leaders", 9 },
	{ "replicas", 9 },
	{ "under_replicated_followers", 7 },
	{ "bytes_in_per_s", 11 },
};

enum { N_COLUMNS = sizeof(columns) / sizeof(*columns) };

static void add_brokers(struct ids *ids, const struct plan_entry *entry)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		ids_add(ids, entry->replicas[i]);
}

static bool has_problem(const struct cluster *cl, const struct broker *br)
{
	return !br->up || cluster_broker_is_silent(cl, br) || br->under_followers > 0;
}

/* Those with a problem come first. Returns their number. */
static size_t list_brokers(
	const struct cluster *cl, const struct run *run, const struct broker **out)
{
	struct ids ids = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < run->n_parts; i++) {
		add_brokers(&ids, &run->parts[i].original);
		add_brokers(&ids, &run->parts[i].target);
	}
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (ids_has(ids.v, ids.n, cl->brokers[i]->id) && has_problem(cl, cl->brokers[i]))
			out[n++] = cl->brokers[i];
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (ids_has(ids.v, ids.n, cl->brokers[i]->id) && !has_problem(cl, cl->brokers[i]))
			out[n++] = cl->brokers[i];
	ids_fini(&ids);
	return n;
}

/* Without a broker, the row is the heading. */
static void put_row(struct view *view, const struct broker *br)
{
	struct arena *ar = view->page.text;
	struct item it = { .cl = view->cl, .now = view->now, .ar = ar, .br = br };
	struct cell row = { 0 };

	for (size_t i = 0; i < N_COLUMNS; i++) {
		const struct field *field =
			&broker_list.fields[view_column(&broker_list, columns[i].name)];
		struct cell cell = br ? field_cell(field, &it) : cell_of(CELL_DIM, field->title);

		cell_printf(&row, ar, cell.style, "%*s ", columns[i].width, cell.text);
	}
	page_wide_cell(&view->page, "", row);
}

void run_put_brokers(struct view *view, const struct run *run, int room)
{
	struct page *pg = &view->page;

	if (room <= FRAME_ROWS)
		return;
	const struct broker **brokers =
		arena_alloc(pg->text, (view->cl->n_brokers + 1) * sizeof(const struct broker *));
	size_t n = list_brokers(view->cl, run, brokers);
	size_t n_shown = MIN(n, (size_t)MIN(room - FRAME_ROWS, BROKERS_MAX));

	if (n == 0)
		return;
	page_gap(pg);
	put_row(view, NULL);
	for (size_t i = 0; i < n_shown; i++)
		put_row(view, brokers[i]);
	if (n_shown < n)
		page_wide_row(pg, arena_printf(pg->text, "and %zu more in view 3", n - n_shown),
			CELL_DIM);
}
