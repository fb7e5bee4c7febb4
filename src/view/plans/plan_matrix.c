/* SPDX-License-Identifier: Apache-2.0 */
/* The columns of the brokers in the matrix, their cells, and the cursor. */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { ROLE_COLUMNS = sizeof("[+R]") - 1, DIR_COLUMNS_MAX = 8, RACK_COLUMNS_MAX = 6 };

/* ---- the cursor ---- */

struct plan_key matrix_cursor_row(const struct matrix_cursor *cursor)
{
	return (struct plan_key){ cursor->topic[0] ? cursor->topic : NULL, cursor->partition };
}

static bool changes_dir(struct plan_cell cell)
{
	return cell.dir && !str_same(cell.dir, cell.dir_now);
}

/* For sorting, and to find the cell that matters most. */
static int rank_of(struct plan_cell cell)
{
	enum { EMPTY, KEPT, LEADS, REMOVED, MOVED, ADDED };

	if (!cell.is_planned)
		return cell.is_present ? REMOVED : EMPTY;
	if (!cell.is_present)
		return ADDED;
	if (changes_dir(cell))
		return MOVED;
	return cell.leads ? LEADS : KEPT;
}

static void list_row_brokers(struct matrix_cursor *cursor, struct plan_slots slots)
{
	ids_fini(&cursor->row_brokers);
	for (size_t i = 0; i < slots.n; i++) {
		if (slots.v[i].from != BROKER_NONE)
			ids_add(&cursor->row_brokers, slots.v[i].from);
		if (slots.v[i].to != BROKER_NONE)
			ids_add(&cursor->row_brokers, slots.v[i].to);
	}
	ids_sort(&cursor->row_brokers);
}

static void go_to_change(
	struct matrix_cursor *cursor, const struct plan_editor *ed, struct plan_slots slots)
{
	int best = -1;

	for (size_t i = 0; i < slots.n; i++) {
		int32_t broker = plan_slot_broker(slots.v[i]);
		int rank = rank_of(plan_cell_at(ed, matrix_cursor_row(cursor), broker));

		if (rank > best)
			cursor->broker = broker;
		best = MAX(best, rank);
	}
}

bool matrix_cursor_go(struct matrix_cursor *cursor, const struct plan_editor *ed,
	struct plan_key row, bool is_list)
{
	bool is_new_row = !str_same(matrix_cursor_row(cursor).topic, row.topic) ||
		cursor->partition != row.partition;
	struct plan_slots slots = { .n = 0 };
	int32_t before = cursor->broker;

	if (!is_new_row && (!is_list || !row.topic))
		return false;
	struct arena *ar = arena_new(0);

	if (row.topic)
		slots = plan_slots_at(ed, row, ar);
	if (is_new_row) {
		str_printf(cursor->topic, sizeof(cursor->topic), "%s", row.topic ? row.topic : "");
		cursor->partition = row.partition;
		list_row_brokers(cursor, slots);
	}
	size_t at = plan_slots_find(slots, cursor->broker);

	if ((is_new_row && !cursor->is_steered) || (is_list && at == slots.n))
		go_to_change(cursor, ed, slots);
	else if (is_list)
		cursor->broker = plan_slot_broker(slots.v[at]);
	arena_free(&ar);
	return is_new_row || cursor->broker != before;
}

/* ---- the cells ---- */

static struct cell role_of(struct plan_cell cell)
{
	if (!cell.is_planned)
		return cell.is_present ? cell_of(CELL_WRONG, " -") : cell_of(CELL_DIM, " .");
	if (!cell.is_present)
		return cell_of(CELL_GOOD, cell.leads ? "+L" : "+R");
	if (cell.leads)
		return cell_of(cell.leads_now ? CELL_NORMAL : CELL_GOOD, " L");
	return cell_of(CELL_NORMAL, " R");
}

static bool has_hidden(const int32_t *ids, size_t n, const int32_t *shown, size_t n_shown)
{
	for (size_t i = 0; i < n; i++)
		if (!ids_has(shown, n_shown, ids[i]))
			return true;
	return false;
}

/* The last cell of a row has a mark if the row has a replica on a broker without a column. */
static bool needs_mark(const struct item *it)
{
	const struct matrix_columns *columns = matrix_columns_of(it->view);
	const struct plan_entry *entry = it->of;
	size_t n_shown = it->view->page.tb.n_cols - MATRIX_FIRST_BROKER;

	if ((size_t)it->arg + 1 != n_shown || n_shown == columns->order.n || it->form == FORM_ORDER)
		return false;
	if (entry && has_hidden(entry->replicas, entry->n_replicas, columns->shown, n_shown))
		return true;
	return it->pt && has_hidden(it->pt->ids, it->pt->n_replicas, columns->shown, n_shown);
}

/* The mark takes the place of the cursor's closing bracket. */
static struct cell marked_cell(const struct item *it, enum cell_style style, const char *text)
{
	int width = it->view->page.tb.cols[MATRIX_FIRST_BROKER].min;
	struct cell cell = cell_of(CELL_NORMAL, "");

	cell_printf(&cell, it->ar, style, "%s", text);
	cell_printf(&cell, it->ar, CELL_HEADING, "%*s", width - (int)utf8_columns(text), ">");
	return cell;
}

struct value matrix_get_cell(const struct item *it)
{
	const struct matrix_cursor *cursor = &it->view->world->form->cursor;
	const struct plan_entry *entry = it->of;
	const char *topic = entry ? entry->topic : it->tp->name;
	int32_t broker = matrix_columns_of(it->view)->shown[it->arg];
	int32_t partition = entry ? entry->partition : it->pt->id;
	bool has_cursor = broker == cursor->broker && partition == cursor->partition &&
		str_same(topic, cursor->topic);
	struct plan_cell cell = plan_cell_of(it->cl, topic, it->pt, entry, broker);
	struct cell role = role_of(cell);
	bool is_empty = !cell.is_present && !cell.is_planned;
	bool has_mark = !has_cursor && needs_mark(it);
	SCOPED_STRBUF(text);

	if (is_empty && !has_cursor && !has_mark) /* most cells, so keep it cheap */
		return value_ranked(rank_of(cell), role.style, "  .");
	strbuf_putc(&text, has_cursor ? '[' : ' ');
	strbuf_put(&text, role.text);
	if (changes_dir(cell)) {
		role.style = CELL_GOOD;
		strbuf_putc(&text, cell.is_present ? '>' : ' ');
		strbuf_put(
			&text, plan_dir_cut(it->view, broker, cell.dir, DIR_COLUMNS_MAX, it->ar));
	}
	if (has_mark)
		return value_cell(it, rank_of(cell), marked_cell(it, role.style, text.s));
	if (has_cursor)
		strbuf_put(&text, changes_dir(cell) ? "]" : " ]");
	if (has_cursor && role.style == CELL_DIM)
		role.style = CELL_HEADING;
	return value_ranked(rank_of(cell), role.style, strbuf_to_arena(&text, it->ar));
}

/* ---- the columns ---- */

const char *matrix_rack_end(const char *rack)
{
	if (!rack)
		return "";
	if (strlen(rack) > RACK_COLUMNS_MAX)
		rack += utf8_begin(rack, strlen(rack) - RACK_COLUMNS_MAX);
	const char *dash = strrchr(rack, '-');

	return dash ? dash + 1 : rack;
}

static void write_title(char title[UNITS_TEXT_MAX], const struct cluster *cl, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	str_printf(title, UNITS_TEXT_MAX, "%3d%c%s", id, br && br->up ? ' ' : '!',
		matrix_rack_end(plan_rack(br)));
}

static size_t cell_columns(const struct view *view, const struct ids *brokers)
{
	size_t columns = ROLE_COLUMNS + 1;

	for (uint32_t i = 0; i < brokers->n; i++) {
		const struct broker *br = cluster_broker_find(view->cl, brokers->v[i]);
		size_t id = table_number_columns(brokers->v[i]);
		size_t title = MAX(id, 3) + 1 + strlen(matrix_rack_end(plan_rack(br)));
		size_t dir = br && br->disks && br->disks->n_dirs > 1
			? disks_label_columns(br->disks, view->page.text)
			: 0;

		columns = MAX(MAX(columns, title), ROLE_COLUMNS + 1 + MIN(dir, DIR_COLUMNS_MAX));
	}
	return columns;
}

/* A broker that the cluster lacks has a column too, so that its replica can be removed. */
static void list_brokers(const struct view *view, struct ids *order)
{
	const struct matrix_cursor *cursor = &view->world->form->cursor;
	const struct ids *first = &cursor->row_brokers;

	ids_fini(order);
	for (uint32_t i = 0; i < first->n; i++)
		ids_push(order, first->v[i]);
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (!ids_has(first->v, first->n, view->cl->brokers[i]->id))
			ids_push(order, view->cl->brokers[i]->id);
	if (cursor->is_steered)
		ids_add(order, cursor->broker);
}

static void scroll_to(
	struct matrix_columns *columns, int32_t broker, size_t n_fixed, size_t n_shown)
{
	for (size_t at = n_fixed; at < columns->order.n; at++) {
		if (columns->order.v[at] != broker)
			continue;
		columns->scroll = MIN(columns->scroll, at - n_fixed);
		if (at >= columns->scroll + n_shown)
			columns->scroll = at + 1 - n_shown;
	}
	columns->scroll = MIN(columns->scroll, columns->order.n - n_shown);
}

static size_t count_fitting(const struct view *view, size_t used, size_t width)
{
	size_t room = (size_t)view->page.width > used ? (size_t)view->page.width - used : 0;

	return MIN(MAX(room / (width + 1), 1), MATRIX_BROKERS);
}

void matrix_lay_out(struct view *view, struct matrix_columns *columns, size_t used)
{
	const struct matrix_cursor *cursor = &view->world->form->cursor;
	size_t n_fixed = 0;

	list_brokers(view, &columns->order);
	size_t width = cell_columns(view, &columns->order);
	size_t n_shown = MIN(count_fitting(view, used, width), columns->order.n);

	if (n_shown == columns->order.n)
		ids_sort(&columns->order);
	else
		n_fixed = MIN(cursor->row_brokers.n, n_shown - 1);
	scroll_to(columns, cursor->broker, n_fixed, n_shown);
	for (size_t i = 0; i < n_shown; i++) {
		char *title = columns->titles[i];

		columns->shown[i] = columns->order.v[i < n_fixed ? i : i + columns->scroll];
		write_title(title, view->cl, columns->shown[i]);
		*view_column_at(view, (int)(MATRIX_FIRST_BROKER + i)) =
			(struct column){ .title = title,
				.name = arena_printf(view->page.text, "%d", columns->shown[i]),
				.min = width,
				.max = width,
				.big_first = true };
	}
	view->page.tb.n_cols = MATRIX_FIRST_BROKER + n_shown;
	view_line(view, CELL_DIM, "L leader  R replica  + added  - removed%s",
		view->world->form->ed->pins.n > 0 ? "  * pinned" : "");
	if (n_shown < columns->order.n)
		view_append(view, "  > on %s (Right)",
			view_counted(view, columns->order.n - n_shown, "more broker"));
}
