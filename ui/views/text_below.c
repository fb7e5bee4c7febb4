/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/text_below.h"

#include "base/minmax.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/paragraph.h"

enum {
	ROWS_LEAST = 3,    /* stay, however long the text is */
	ROWS_USUAL = 8,    /* come before the lines that aren't vital */
	GAPS_FROM = 10,    /* a lower pane has no empty lines */
	CLOSING_SHARE = 3, /* the closing takes at most a third of the lines */
};

/* Lines, from top to bottom. */
struct line_shares {
	int frame; /* of the list: its titles, and the whole name */
	int rows, gap, text, closing_gap, closing;
	bool hides; /* a last line says what is hidden */
};

static int count_lines(const struct view_text *below)
{
	return below->lines ? (int)below->lines->n_rows : 0;
}

static struct line_shares share_lines(const struct screen *sc, int name_lines, struct rect body)
{
	const struct view_text *below = sc->view->text_below;
	struct line_shares out = { .rows = (int)screen_table(sc)->n_rows,
		.text = count_lines(below) };

	if (out.rows > 0)
		out.frame = 1 + name_lines;
	if (below->closing.text)
		out.closing = paragraph_lines(
			body.width, MAX(body.height / CLOSING_SHARE, 1), below->closing.text);
	out.gap = body.height >= GAPS_FROM && out.text + out.closing > 0;
	int room = body.height - out.frame - out.gap - out.closing;

	if (out.rows + out.text <= room) {
		out.closing_gap = out.text > 0 && out.rows + out.text < room;
		return out;
	}
	out.hides = true;
	room = MAX(room - 1, 1);
	int least = MIN(ROWS_LEAST, (room + 1) / 2);
	int usual = MIN(ROWS_USUAL, room - (int)below->n_vital);
	int spare = room - out.text;

	out.rows = MIN(out.rows, MAX(spare, MAX(least, usual)));
	out.text = MIN(out.text, room - out.rows);
	return out;
}

static const char *hidden_text(const struct screen *sc, struct line_shares shares, struct arena *ar)
{
	const struct view_text *below = sc->view->text_below;
	size_t n_rows = screen_table(sc)->n_rows - (size_t)shares.rows;
	size_t n_lines = (size_t)(count_lines(below) - shares.text);
	const char *rows = str_counted(ar, n_rows, below->noun);
	const char *lines = str_counted(ar, n_lines, "line");

	if (n_lines == 0)
		return arena_printf(ar, "Not shown: %s (PgDn)", rows);
	const char *key = sc->text_tw.top >= n_lines ? "PgUp" : "PgDn";

	if (n_rows == 0)
		return arena_printf(ar, "Not shown: %s (%s)", lines, key);
	return arena_printf(ar, "Not shown: %s (Down) and %s (%s)", rows, lines, key);
}

static void paint_lines(struct screen *sc, int y, int height, struct arena *ar)
{
	const struct table *lines = sc->view->text_below->lines;

	if (!lines || height == 0)
		return;
	tablewin_sync(&sc->text_tw, lines, (size_t)height);
	canvas_clip(sc->rect.x, sc->rect.y + y, sc->rect.width, height);
	tablewin_paint(
		&sc->text_tw, lines, -1, sc->rect.width, height + 1, ar); /* without titles */
}

void text_below_paint(struct screen *sc, int *name_lines, struct rect *body, struct arena *ar)
{
	struct line_shares shares = share_lines(sc, *name_lines, *body);

	/* The warnings need a line to scroll in. */
	while (*name_lines > 0 && shares.text == 0 && count_lines(sc->view->text_below) > 0)
		shares = share_lines(sc, --*name_lines, *body);
	int text_y = body->y + shares.frame + shares.rows + shares.gap;
	int y = text_y + shares.text + shares.closing_gap;

	if (shares.closing > 0)
		y += paragraph_paint(y, body->width, shares.closing, sc->view->text_below->closing);
	if (shares.hides)
		canvas_put(1, y++, body->width - 1, STYLE_STRONG, hidden_text(sc, shares, ar));
	sc->end_y = y;
	paint_lines(sc, text_y, shares.text, ar);
	body->height = shares.frame + shares.rows;
}
