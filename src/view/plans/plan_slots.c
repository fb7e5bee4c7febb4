/* SPDX-License-Identifier: Apache-2.0 */
/* The cells of the plan's list, one for each replica: "1015  1016 [1017 > 1020 d1]". */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { DIR_COLUMNS_MAX = 12, BRACKETS = 2, ARROW_COLUMNS = sizeof(" > ") - 1 };

/* A row that is too long gets the next one. */
enum detail { DETAIL_ALL, DETAIL_BROKERS, DETAIL_CHANGES };

struct slot_row {
	const struct item *it;
	const char *topic;
	struct plan_slots slots;
	size_t cursor; /* slots.n: on another row */
	enum detail detail;
};

/* ---- their room ---- */

struct slot_room slot_room_of(const struct view *view)
{
	struct slot_room room = { .id = 1 };

	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];

		room.id = MAX(room.id, table_number_columns(br->id));
		room.dir = MAX(room.dir, disks_label_columns(br->disks, view->page.text));
	}
	room.dir = MIN(room.dir, DIR_COLUMNS_MAX);
	return room;
}

/* It looks nothing up, because a plan can have many rows. */
void slot_room_widen(struct slot_room *room, const struct plan_entry *entry)
{
	size_t all = 0;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		bool is_added = entry->n_from > 0 &&
			!ids_has(entry->from, entry->n_from, entry->replicas[i]);
		size_t columns = BRACKETS + room->id;

		if (is_added)
			columns += ARROW_COLUMNS + room->id;
		if (plan_dir(entry, i))
			columns += 1 + room->dir + (is_added ? 0 : ARROW_COLUMNS + room->dir);
		if (i == 0)
			room->first = MAX(room->first, columns);
		all += columns;
	}
	if (entry->n_from > entry->n_replicas)
		all += (size_t)(entry->n_from - entry->n_replicas) * (BRACKETS + 1 + room->id);
	room->all = MAX(room->all, all);
}

/* ---- their text ---- */

static const char *dir_text(const struct slot_row *row, int32_t broker, const char *path)
{
	return plan_dir_cut(row->it->view, broker, path, DIR_COLUMNS_MAX, row->it->ar);
}

static void put_dirs(
	struct cell *line, const struct slot_row *row, int32_t broker, struct plan_cell cell)
{
	struct arena *ar = row->it->ar;

	if (cell.dir_now && row->detail == DETAIL_ALL)
		cell_printf(line, ar, CELL_WRONG, " %s", dir_text(row, broker, cell.dir_now));
	if (cell.is_present)
		cell_printf(line, ar, CELL_DIM, " >");
	if (cell.is_present || row->detail == DETAIL_ALL)
		cell_printf(line, ar, CELL_GOOD, " %s", dir_text(row, broker, cell.dir));
}

static void put_slot(struct cell *line, const struct slot_row *row, size_t at)
{
	const struct item *it = row->it;
	struct plan_slot slot = row->slots.v[at];
	struct plan_cell cell =
		plan_cell_of(it->cl, row->topic, it->pt, it->of, plan_slot_broker(slot));
	bool changes_dir = cell.dir && !str_same(cell.dir, cell.dir_now);
	bool gains_lead = cell.leads && !cell.leads_now;

	if (slot.to == BROKER_NONE) {
		cell_printf(line, it->ar, CELL_WRONG, "-%d", slot.from);
	} else if (slot.from == BROKER_NONE) {
		cell_printf(line, it->ar, CELL_GOOD, "+%d", slot.to);
	} else if (slot.from != slot.to) {
		cell_printf(line, it->ar, CELL_WRONG, "%d", slot.from);
		cell_printf(line, it->ar, CELL_DIM, row->detail == DETAIL_ALL ? " > " : ">");
		cell_printf(line, it->ar, CELL_GOOD, "%d", slot.to);
	} else if (row->detail == DETAIL_CHANGES && at != row->cursor && !changes_dir &&
		!gains_lead) {
		cell_printf(line, it->ar, CELL_DIM, "=");
	} else {
		cell_printf(line, it->ar, gains_lead ? CELL_GOOD : CELL_NORMAL, "%d", slot.to);
	}
	if (changes_dir)
		put_dirs(line, row, slot.to, cell);
}

/* The slots from `first` up to `end`. */
static struct cell line_of(const struct slot_row *row, size_t first, size_t end)
{
	struct arena *ar = row->it->ar;
	struct cell line = cell_of(CELL_NORMAL, first > 0 ? "…" : "");
	int leader_columns =
		row->detail == DETAIL_ALL ? (int)slots_leader_columns(row->it->view) : 0;

	for (size_t i = first; i < end; i++) {
		cell_printf(&line, ar, CELL_HEADING, i == row->cursor ? "[" : " ");
		put_slot(&line, row, i);
		if (i == row->cursor)
			cell_printf(&line, ar, CELL_HEADING, "]");
		else if (row->detail == DETAIL_ALL)
			cell_printf(&line, ar, CELL_NORMAL, " ");
		if (i == 0)
			cell_printf(&line, ar, CELL_NORMAL, "%*s",
				MAX(leader_columns - (int)utf8_columns(line.text), 0), "");
	}
	return line;
}

struct value slots_get_cells(const struct item *it)
{
	const struct matrix_cursor *cursor = &it->view->world->form->cursor;
	const struct plan_entry *entry = it->of;
	struct slot_row row = { .it = it,
		.topic = entry ? entry->topic : it->tp->name,
		.slots = plan_slots_of(it->pt, entry, it->ar) };
	int64_t rank = row.slots.n > 0 ? plan_slot_broker(row.slots.v[0]) : RANK_LAST;

	if (it->form == FORM_ORDER)
		return value_ranked(rank, CELL_NORMAL, "");
	size_t room = view_table(it->view)->cols[view_column(it->view->type, "replicas")].min,
	       first = 0;
	bool has_cursor = cursor->partition == (entry ? entry->partition : it->pt->id) &&
		str_same(row.topic, cursor->topic);

	row.cursor = has_cursor ? plan_slots_find(row.slots, cursor->broker) : row.slots.n;
	struct cell line = line_of(&row, 0, row.slots.n);

	while (utf8_columns(line.text) > room && row.detail < DETAIL_CHANGES) {
		row.detail++;
		line = line_of(&row, 0, row.slots.n);
	}
	bool is_cut = row.cursor < row.slots.n && utf8_columns(line.text) > room;

	if (row.cursor + 1 < row.slots.n)
		room--; /* for the sign that more follows */
	while (is_cut && first < row.cursor &&
		utf8_columns(line_of(&row, first, row.cursor + 1).text) > room)
		first++;
	return value_cell(it, rank, first > 0 ? line_of(&row, first, row.slots.n) : line);
}
