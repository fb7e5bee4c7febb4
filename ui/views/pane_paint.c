/* SPDX-License-Identifier: Apache-2.0 */
/* Paints every pane, also one that fills the screen. */
#include "ui/views/pane_paint.h"

#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "core/cluster/freshness.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/paragraph.h"
#include "ui/views/panes.h"
#include "ui/views/text_below.h"
#include "view/list/form.h"

/* In a pane of WRAP_HEIGHT lines, a head line may take HEAD_LINES. The table keeps TABLE_MIN. */
enum { WRAP_HEIGHT = 12, HEAD_LINES = 3, TABLE_MIN = 3 };
enum { ROOMY_WIDTH = 120, LEGEND_LINES = 2 };
enum {
	TITLE_MARGIN = 30,
	NAME_INDENT = 2,
	NAME_SHARE = 3
}; /* a name takes at most a third of the lines */

struct painter {
	const struct screens *st;
	struct arena *ar;
	bool has_several; /* panes with a rule */
};

/* ---- rules ---- */

static bool has_rule(const struct screen *sc)
{
	return sc && sc->rect.height > 1;
}

static bool is_accented(const struct painter *pa, const struct screen *sc)
{
	return pa->has_several && sc == screens_top(pa->st);
}

/* It also covers the blank before a divider. */
static void paint_rule(const struct painter *pa, const struct screen *sc)
{
	unsigned style = is_accented(pa, sc) ? STYLE_PLACE : STYLE_RULE;
	int width = MIN(sc->rect.width + 1, pa->st->width - sc->rect.x);

	canvas_hline(sc->rect.x, sc->rect.y, width, style);
}

/* At the left of the pane, down to the next rule. */
static void paint_divider(const struct painter *pa, struct rect rect)
{
	const char *top = "┬";
	int x = rect.x - 1, end = rect.y + rect.height;

	for (int i = 0; i < PANES_MAX; i++) {
		const struct screen *other = panes_shown(pa->st, i);

		if (!has_rule(other))
			continue;
		if (other->rect.x == rect.x && other->rect.y + other->rect.height == rect.y)
			top = "┼";
		if (other->rect.y == end)
			canvas_put(x, end, 1, STYLE_RULE, "┴");
	}
	canvas_put(x, rect.y, 1, STYLE_RULE, top);
	canvas_vline(x, rect.y + 1, rect.height - 1);
}

/* ---- titles ---- */

static bool starts_piece(const char *text)
{
	return str_starts(text, "; ") || str_starts(text, "   ");
}

/* The bytes of a title that fit. It loses whole pieces, from the last. */
static size_t title_length(const char *title, int width)
{
	size_t len = strlen(title);

	if (canvas_columns(title) <= width)
		return len;
	for (size_t end = len; end > 0; end--)
		if (starts_piece(title + end) && (int)utf8_columnsn(title, end) <= width)
			return end;
	return len;
}

/* A text in the rule, between two blanks. Returns the column after them. */
static int put_styled_label(int x, int room, unsigned style, struct cell text)
{
	int width = MIN(canvas_columns(text.text), room);

	if (width <= 0)
		return x;
	canvas_put(x - 1, 0, width + 2, STYLE_NORMAL, "");
	return x + canvas_put_cell(x, 0, width, style, text) + 1;
}

static int put_label(int x, int room, unsigned style, const char *text)
{
	return put_styled_label(x, room, style, cell_of(CELL_NORMAL, text));
}

/* Why the pane doesn't show the present, or "". For a single pane, the frame says so. */
static const char *age_text(const struct painter *pa, const struct screen *sc)
{
	if (!pa->has_several)
		return "";
	if (sc->frozen)
		return "PAUSED";
	if (cluster_was_read(sc->view->cl) && cluster_is_stale(sc->view->cl))
		return "STALE";
	return "";
}

static const char *right_text(const struct painter *pa, const struct screen *sc)
{
	const struct table *tb = screen_table(sc);
	bool is_cut_form = sc->view->form_fields && sc->tw.top + sc->tw.page < tb->n_rows;

	if (is_cut_form)
		return arena_printf(
			pa->ar, "%zu more below (PgDn)", tb->n_rows - sc->tw.top - sc->tw.page);
	if (!sc->type->is_text || tb->n_rows <= sc->tw.page)
		return tb->sort_text;
	return arena_printf(pa->ar, "lines %zu to %zu of %zu", sc->tw.top + 1,
		sc->tw.top + sc->tw.page, tb->n_rows);
}

static int put_title(const struct painter *pa, const struct screen *sc, int x)
{
	const struct table *tb = screen_table(sc);
	int room = sc->rect.width - x;
	struct cell title =
		names_fit(tb->names, table_title(tb, pa->ar), (size_t)MAX(room, 0), pa->ar);

	title = cell_slice(pa->ar, title, 0, title_length(title.text, room));
	return put_styled_label(x, room, STYLE_STRONG, title);
}

static void paint_labels(const struct painter *pa, const struct screen *sc)
{
	const char *right = right_text(pa, sc);
	int width = sc->rect.width, x = 1, right_x = width - canvas_columns(right);

	if (!pa->st->hides_panes) { /* the rule shows at both ends */
		x++;
		right_x -= sc->rect.x + width < pa->st->width ? 1 : 2;
	}
	x = put_label(x, width, STYLE_WRONG, age_text(pa, sc));
	if (sc->qu.text[0] && !sc->frozen && !sc->type->is_text)
		x = put_label(x, width / 3, STYLE_PLACE, arena_printf(pa->ar, "/%s/", sc->qu.text));
	if (put_title(pa, sc, x) < right_x)
		put_label(right_x, width, STYLE_DIM, right);
}

/* ---- below the rule ---- */

static bool is_roomy(const struct painter *pa)
{
	return pa->st->width >= ROOMY_WIDTH && !pa->st->hides_panes;
}

/* This and the next two functions take their lines from `body`. */
static void paint_legend(const char *legend, struct rect *body)
{
	if (!legend || body->height <= 2 * TABLE_MIN)
		return;
	int lines = paragraph_lines(body->width, LEGEND_LINES, legend);

	body->height -= lines;
	paragraph_paint(body->y + body->height, body->width, lines, cell_of(CELL_DIM, legend));
}

static void paint_foot(const struct view *view, struct rect *body)
{
	for (size_t i = view->n_foot; i-- > 0 && body->height > 2 * TABLE_MIN;) {
		body->height--;
		canvas_put_cell(
			1, body->y + body->height, body->width - 1, STYLE_NORMAL, view->foot[i]);
	}
}

static void paint_head(const struct painter *pa, const struct screen *sc, struct rect *body)
{
	struct cell head[VIEW_HEAD_MAX];
	size_t n = screen_head(sc, head), n_rows = screen_table(sc)->n_rows;
	int most = body->height >= WRAP_HEIGHT ? HEAD_LINES : 1;
	int kept = n_rows > 0 ? (int)MIN(n_rows + !sc->type->is_dense, TABLE_MIN) : 0;

	for (size_t i = 0; i < n && body->height > kept; i++) {
		/* A view that wraps its own lines doesn't know of the indent. */
		bool fits = head[i].text && canvas_columns(head[i].text) <= sc->rect.width - 2;
		int room = fits ? 1 : MIN(most, body->height - kept);
		struct cell line = names_fit(
			screen_table(sc)->names, head[i], (size_t)MAX(body->width - 2, 0), pa->ar);
		int lines = paragraph_paint(body->y, body->width, room, line);

		body->y += lines;
		body->height -= lines;
	}
}

/* The lines for the whole name of the cursor's row. Their number is the same for all rows. */
static int count_name_lines(
	const struct painter *pa, const struct screen *sc, size_t col, int body_height)
{
	const struct table *tb = screen_table(sc);
	int width = sc->rect.width - NAME_INDENT;

	if (col == tb->n_cols || tb->n_rows == 0 || sc != screens_top(pa->st) || width <= 0)
		return 0;
	const struct screen *details = sc->type->has_details && sc == screens_main(pa->st)
		? panes_shown(pa->st, PANE_SECOND)
		: NULL;

	if (details && (sc->type->where & (IN_TOPICS | IN_DELETIONS)) &&
		details->rect.width >= tb->cols[col].widest + TITLE_MARGIN)
		return 0; /* their title has it */
	return MIN((tb->cols[col].widest - 1) / width + 1, body_height / NAME_SHARE);
}

/* The bytes of a name's first line. It ends after a separator, if the other lines hold the rest. */
static size_t line_bytes(const char *name, size_t width, size_t n_lines)
{
	size_t most = utf8_fit(name, width), len = most;

	if (n_lines == 1 || !name[most])
		return strlen(name);
	while (len > 0 && !strchr("-._/", name[len - 1]))
		len--;
	return utf8_columns(name + len) <= width * (n_lines - 1) ? len : most;
}

static void paint_whole_name(const struct painter *pa, const struct screen *sc, size_t col,
	size_t columns, struct rect place)
{
	const struct table *tb = screen_table(sc);

	if (place.height == 0 || sc->tw.row >= tb->n_rows)
		return;
	const char *name = table_row(tb, sc->tw.row, pa->ar).cells[col].text;

	if (!name || utf8_columns(name) <= columns)
		return;
	for (int i = 0; i < place.height; i++) {
		size_t len = line_bytes(name, (size_t)place.width, (size_t)(place.height - i));

		canvas_put(place.x, place.y + i, place.width, STYLE_PLACE,
			arena_strndup(pa->ar, name, len));
		name += len;
	}
}

static void paint_table(const struct painter *pa, struct screen *sc, struct rect body)
{
	const struct table *tb = screen_table(sc);
	int titles_y = sc->type->is_dense ? -1 : 0; /* at -1, they are cut off */

	sc->table_y = body.y + titles_y;
	sc->tw.is_unfocused = sc != screens_top(pa->st);
	sc->tw.hides_cursor = sc->tw.is_unfocused && sc != screens_main(pa->st);
	tablewin_sync(&sc->tw, tb, (size_t)MAX(body.height - titles_y - 1, 0));
	if (!sc->frozen && form_count_fields(sc->view, screen_key(sc)) > 0)
		sc->tw.is_unfocused = true; /* only the field gets the bar */
	canvas_clip(sc->rect.x, sc->rect.y + body.y, sc->rect.width, body.height);
	if (tb->n_rows > 0)
		tablewin_paint(
			&sc->tw, tb, titles_y, sc->rect.width, body.height - titles_y, pa->ar);
}

static void paint_empty(const struct table *tb, struct rect body)
{
	int gap = body.height > TABLE_MIN;

	if (tb->n_rows == 0 && body.height > 0)
		paragraph_paint(body.y + gap, body.width, body.height - gap,
			cell_of(CELL_NORMAL, tb->empty));
}

static void paint_pane(const struct painter *pa, struct screen *sc)
{
	struct rect rect = sc->rect;
	int indent = is_roomy(pa); /* texts begin where the title and the table do */
	struct rect body = { .y = has_rule(sc),
		.width = rect.width - indent,
		.height = rect.height - has_rule(sc) };

	canvas_clip(rect.x + indent, rect.y, body.width, rect.height);
	if (panes_have_legends(pa->st))
		paint_legend(screen_legend(sc), &body);
	paint_foot(sc->view, &body);
	paint_head(pa, sc, &body);
	sc->tw.is_roomy = is_roomy(pa) && !sc->type->is_dense;
	size_t columns;
	size_t cut_column = tablewin_cut_column(&sc->tw, screen_table(sc), rect.width, &columns);
	struct rect name = { .x = NAME_INDENT,
		.width = rect.width - NAME_INDENT,
		.height = count_name_lines(pa, sc, cut_column, body.height) };

	if (sc->view->text_below)
		text_below_paint(sc, &name.height, &body, pa->ar);
	body.height -= name.height;
	name.y = body.y + body.height;
	paint_empty(screen_table(sc), body);
	paint_table(pa, sc, body);
	canvas_clip(rect.x, rect.y, rect.width, rect.height);
	paint_whole_name(pa, sc, cut_column, columns, name);
	canvas_clip(rect.x, rect.y, rect.width, 1);
	if (has_rule(sc))
		paint_labels(pa, sc);
	canvas_unclip();
}

void pane_paint_all(const struct screens *st, struct arena *ar)
{
	struct painter pa = { .st = st, .ar = ar, .has_several = panes_are_several(st) };
	struct screen *shown[PANES_MAX];
	int n = 0;

	for (int i = 0; i < PANES_MAX; i++) {
		struct screen *sc = panes_shown(st, i);

		if (sc)
			shown[n++] = sc;
	}
	for (int i = 0; i < n; i++)
		if (has_rule(shown[i]) && !st->hides_panes)
			paint_rule(&pa, shown[i]);
	for (int i = 0; i < n; i++)
		if (shown[i]->rect.x > 0)
			paint_divider(&pa, shown[i]->rect);
	for (int i = 0; i < n; i++)
		paint_pane(&pa, shown[i]);
}
