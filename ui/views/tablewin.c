/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/tablewin.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "ui/terminal/canvas.h"
#include "view/list/table.h"

enum { TABLEWIN_MARK = 2 };

void tablewin_init(struct tablewin *tw, bool has_cursor)
{
	*tw = (struct tablewin){ .has_cursor = has_cursor };
}

void tablewin_fini(struct tablewin *tw)
{
	mem_free(&tw->key);
}

void tablewin_reset(struct tablewin *tw)
{
	mem_free(&tw->key);
	tw->row = tw->top = 0;
}

/* ---- cursor and scroll ------------------------------------------------------ */

static size_t tablewin_top_max(const struct tablewin *tw, const struct table *tb)
{
	return tb->n_rows > tw->page ? tb->n_rows - tw->page : 0;
}

/* The heading then covers the first line. */
static bool tablewin_has_passed_heading(const struct tablewin *tw, const struct table *tb)
{
	return tw->top > tb->heading && tw->top + 1 < tb->heading_end && tw->page > 1;
}

/* A field's error can be in the line below the field. */
static size_t tablewin_last_line(const struct tablewin *tw, const struct table *tb)
{
	size_t next = tw->row + 1;

	if (tw->page < 2 || next >= tb->n_rows || *tb->key(tb, next))
		return tw->row;
	struct arena *ar = arena_new(0);
	struct row ro = table_row(tb, next, ar);
	bool is_error = !ro.is_wide && ro.cells[tb->n_cols - 1].style == CELL_WRONG;

	arena_free(&ar);
	return is_error ? next : tw->row;
}

/* Keeps the cursor in the table, the top in bounds and the cursor in sight. */
static void tablewin_clamp(struct tablewin *tw, const struct table *tb)
{
	size_t top_max = tablewin_top_max(tw, tb);

	if (!tb->n_rows)
		tw->row = 0;
	else if (tw->row >= tb->n_rows)
		tw->row = tb->n_rows - 1;
	if (tw->top > top_max)
		tw->top = top_max;
	if (!tw->has_cursor || !tw->page)
		return;
	size_t last = tablewin_last_line(tw, tb);

	if (tw->row < tw->top)
		tw->top = tw->row;
	else if (last >= tw->top + tw->page)
		tw->top = last - tw->page + 1;
	if (tw->row == tw->top && tablewin_has_passed_heading(tw, tb))
		tw->top--;
}

static void tablewin_hold(struct tablewin *tw, const struct table *tb)
{
	if (!tw->has_cursor || !tb->n_rows)
		return;
	mem_free(&tw->key);
	tw->key = mem_strdup(tb->key(tb, tw->row));
}

/* The next row that is no gap, onwards in the direction, or else back; `row` when there is nothing but gaps. */
static size_t tablewin_past_gap(const struct table *tb, size_t row, bool is_up)
{
	for (size_t turn = 0; turn < 2; turn++, is_up = !is_up)
		for (size_t i = row; i < tb->n_rows; i += is_up ? (size_t)-1 : 1)
			if (*tb->key(tb, i))
				return i;
	return row;
}

static void tablewin_place(struct tablewin *tw, const struct table *tb, size_t row, bool is_up)
{
	if (!tb->n_rows)
		return;
	tw->row = tablewin_past_gap(tb, row < tb->n_rows ? row : tb->n_rows - 1, is_up);
	tablewin_clamp(tw, tb);
	tablewin_hold(tw, tb);
}

void tablewin_sync(struct tablewin *tw, const struct table *tb, size_t page)
{
	size_t at, offset = tw->row - tw->top;

	tw->page = page;
	if (!tw->key) {
		if (tw->has_cursor)
			tw->row = tablewin_past_gap(tb, tw->top = 0, false);
		if (tw->row >= page)
			tw->row = 0; /* the beginning is read first */
		tablewin_clamp(tw, tb);
		return;
	}
	if (!tb->n_rows)
		return; /* nothing to hold on to: the place is kept for when rows come back */
	if (!*tw->key) {
		tablewin_clamp(tw, tb);
		return;
	}
	at = tb->find(tb, tw->key);
	if (at < tb->n_rows) {
		tw->row = at;
		if (tw->top > 0)
			tw->top = at > offset ? at - offset : 0;
		tablewin_clamp(tw, tb);
		return;
	}
	tablewin_place(tw, tb, tw->row, false);
}

void tablewin_move_to(struct tablewin *tw, const struct table *tb, size_t row)
{
	tablewin_place(tw, tb, row, false);
}

/* Where the window begins after so many lines up or down. */
static size_t tablewin_scrolled(const struct tablewin *tw, const struct table *tb, size_t by, bool is_up)
{
	size_t max = tablewin_top_max(tw, tb);

	if (is_up)
		return tw->top > by ? tw->top - by : 0;
	return by < max && tw->top + by < max ? tw->top + by : max;
}

/* Onto a gap: to the next thing that way where it is in sight; else the text is gone through by lines, and where no thing is in sight then, the
 * cursor is on a line of it. */
static void tablewin_read(struct tablewin *tw, const struct table *tb, size_t to, size_t by, bool is_up)
{
	size_t at = tablewin_past_gap(tb, to, is_up), top = tablewin_scrolled(tw, tb, by, is_up);
	bool is_onward = is_up ? at <= to : at >= to;

	if (is_onward && at >= tw->top && at < tw->top + tw->page) {
		tw->row = at;
	} else {
		tw->top = top;
		tw->row = at >= top && at < top + tw->page ? at : is_up ? top : top + tw->page - 1;
	}
	tablewin_clamp(tw, tb);
	tablewin_hold(tw, tb);
}

void tablewin_move(struct tablewin *tw, const struct table *tb, long rows)
{
	size_t from = tw->has_cursor ? tw->row : tw->top;
	size_t by = (size_t)(rows < 0 ? -rows : rows);
	size_t to = rows < 0 ? (by > from ? 0 : from - by) : from + by;

	if (tw->has_cursor) {
		to = to < tb->n_rows ? to : tb->n_rows > 0 ? tb->n_rows - 1 : 0;
		if (tw->page > 0 && to < tb->n_rows && !*tb->key(tb, to))
			tablewin_read(tw, tb, to, by, rows < 0);
		else
			tablewin_place(tw, tb, to, rows < 0);
		return;
	}
	tw->top = to;
	tablewin_clamp(tw, tb);
}

const char *tablewin_key(const struct tablewin *tw, const struct table *tb)
{
	return tw->has_cursor && tw->row < tb->n_rows ? tb->key(tb, tw->row) : NULL;
}

void tablewin_copy_place(struct tablewin *to, const struct tablewin *from)
{
	mem_free(&to->key);
	to->key = from->key ? mem_strdup(from->key) : NULL;
	to->row = from->row;
	to->top = from->top;
}

/* ---- columns --------------------------------------------------------------------- */

/* The width of each column, 0 if it is shifted out or has no room, and where it begins. */
struct tablewin_cols {
	uint16_t widths[TABLE_COLUMNS_MAX];
	int x[TABLE_COLUMNS_MAX];
	size_t n_hidden; /* for lack of room */
};

/* Replaces `widths` with those for two blanks between all columns. False: that would hide something. */
static bool tablewin_spread(struct column *cols, size_t n_cols, int width, uint16_t *widths)
{
	enum { LONG_TEXT = 60 };
	uint16_t spread[TABLE_COLUMNS_MAX];

	for (size_t i = 0; i < n_cols; i++) {
		cols[i].min++;
		cols[i].max++;
		cols[i].right = false;
	}
	table_layout(&(struct table){ cols, .n_cols = n_cols }, (size_t)width + 1, spread);
	for (size_t i = 0; i < n_cols; i++) {
		spread[i] -= spread[i] > 0;
		if (spread[i] < widths[i] && spread[i] < LONG_TEXT)
			return false;
	}
	memcpy(widths, spread, n_cols * sizeof(*widths));
	return true;
}

static struct tablewin_cols tablewin_cols(const struct tablewin *tw, const struct table *tb, int width)
{
	struct column cols[TABLE_COLUMNS_MAX];
	struct tablewin_cols tc = { 0 };
	bool has_titles = tw->has_cursor && tb->n_cols > 0 && *tb->cols[0].title;
	int x = TABLEWIN_MARK;

	for (size_t i = 0; i < tb->n_cols; i++) {
		cols[i] = tb->cols[i];
		if (i > 0 && i <= tw->shift)
			cols[i].need = NEED_NEVER;
	}
	table_layout(&(struct table){ cols, .n_cols = tb->n_cols }, width > 0 ? (size_t)width : 0, tc.widths);
	bool is_spread = tw->is_roomy && has_titles && tablewin_spread(cols, tb->n_cols, width, tc.widths);

	for (size_t i = 0; i < tb->n_cols; i++) {
		int gap = (int)table_gap(tb, tc.widths, i);

		tc.x[i] = x + (is_spread && gap > 0 ? 2 : gap);
		if (tc.widths[i] > 0)
			x = tc.x[i] + tc.widths[i];
		else if (cols[i].need != NEED_NEVER)
			tc.n_hidden++;
	}
	return tc;
}

void tablewin_shift(struct tablewin *tw, const struct table *tb, size_t width, int by)
{
	if (by < 0)
		tw->shift -= tw->shift > 0;
	else if (tablewin_cols(tw, tb, (int)width).n_hidden > 0 && tw->shift + 2 < tb->n_cols)
		tw->shift++;
}

/* ---- paint -------------------------------------------------------------------------- */

static void tablewin_paint_header(const struct table *tb, const struct tablewin_cols *tc, int y, int width)
{
	for (size_t i = 0; i < tb->n_cols; i++) {
		const struct column *co = &tb->cols[i];
		bool sorted = tb->sort_col == (int)i;
		unsigned style = sorted ? STYLE_PLACE : STYLE_DIM;
		int at = tc->x[i], w = tc->widths[i];

		if (!w)
			continue;
		if (co->right)
			canvas_put_right(at, y, w, style, co->title);
		else
			canvas_put(at, y, w, style, column_heading(co));
		/* The blank between columns says which way it is sorted. */
		if (sorted && at + w < width) {
			int used = co->right ? w : canvas_columns(column_heading(co));

			canvas_put(at + (used < w ? used : w), y, 1, style, tb->sort_desc ? "↓" : "↑");
		}
	}
}

/* In a text, a first cell alone stands over the whole width. */
static bool tablewin_is_title(const struct row *row)
{
	for (size_t i = 1; i < TABLE_COLUMNS_MAX; i++)
		if (row->cells[i].text)
			return false;
	return row->cells[0].text != NULL;
}

static void tablewin_paint_row(const struct tablewin *tw, const struct table *tb, const struct tablewin_cols *tc, struct arena *ar,
	const struct row *row, bool cursor, int y, int width)
{
	unsigned base = canvas_style_of(row->style) | (cursor ? STYLE_CURSOR : 0);
	char mark[2] = { row->mark ? row->mark : ' ', '\0' };

	if (!tw->has_cursor && tablewin_is_title(row)) {
		canvas_put(TABLEWIN_MARK, y, width - TABLEWIN_MARK, STYLE_STRONG, row->cells[0].text);
		return;
	}
	if (row->mark == '*')
		base = STYLE_PLACE | (base & STYLE_CURSOR);
	canvas_put(0, y, cursor ? width : TABLEWIN_MARK, base, tw->has_cursor || mark[0] != ' ' ? mark : "");
	if (row->is_wide) {
		canvas_put_cell(TABLEWIN_MARK, y, width - TABLEWIN_MARK, base,
			names_fit(tb->names, row->cells[0], (size_t)(width - TABLEWIN_MARK), ar));
		return;
	}
	for (size_t i = 0; i < tb->n_cols; i++) {
		int at = tc->x[i], w = tc->widths[i];

		if (!w)
			continue;
		struct cell cell = table_fit(tb, i, row->cells[i], (size_t)w, ar);

		if (tb->cols[i].right)
			canvas_put_cell_right(at, y, w, base, cell);
		else
			canvas_put_cell(at, y, w, base, cell);
	}
}

void tablewin_paint(const struct tablewin *tw, const struct table *tb, int y, int width, int height, struct arena *ar)
{
	struct tablewin_cols tc = tablewin_cols(tw, tb, width);

	if (height <= 0)
		return;
	tablewin_paint_header(tb, &tc, y, width);
	for (size_t i = 0; i < (size_t)(height - 1) && tw->top + i < tb->n_rows; i++) {
		struct row row = table_row(tb, i == 0 && tablewin_has_passed_heading(tw, tb) ? tb->heading : tw->top + i, ar);
		bool is_current = tw->has_cursor && !tw->hides_cursor && tw->top + i == tw->row && *tb->key(tb, tw->row);

		if (is_current && (!row.mark || row.mark == ' '))
			row.mark = '>';
		tablewin_paint_row(tw, tb, &tc, ar, &row, is_current && !tw->is_unfocused, y + 1 + (int)i, width);
	}
}

size_t tablewin_cut_column(const struct tablewin *tw, const struct table *tb, int width, size_t *columns)
{
	struct tablewin_cols tc = tablewin_cols(tw, tb, width);
	size_t col = 0;

	while (col < tb->n_cols && (tc.widths[col] == 0 || tc.widths[col] >= tb->cols[col].widest))
		col++;
	*columns = col < tb->n_cols ? tc.widths[col] : 0;
	return col;
}

enum tablewin_hit tablewin_hit(const struct tablewin *tw, const struct table *tb, int width, int dx, int dy, size_t *which)
{
	struct tablewin_cols tc = tablewin_cols(tw, tb, width);

	if (dy > 0) {
		*which = tw->top + (size_t)dy - 1;
		return *which < tb->n_rows && (size_t)dy <= tw->page ? TABLEWIN_ROW : TABLEWIN_NOTHING;
	}
	for (size_t i = 0; dy == 0 && i < tb->n_cols; i++) {
		if (tc.widths[i] > 0 && dx >= tc.x[i] && dx <= tc.x[i] + tc.widths[i]) {
			*which = i;
			return TABLEWIN_HEADER;
		}
	}
	return TABLEWIN_NOTHING;
}
