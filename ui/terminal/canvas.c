/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/canvas.h"

#include <curses.h>
#include <string.h>
#include <wchar.h>

#include "base/str.h"
#include "base/utf8.h"
#include "ui/terminal/layout.h"

enum { DEFAULT = -1, MANY_COLORS = 256, BLACK = 16, WHITE = 231, CURSOR_BACKGROUND = 24 };

/* Each colour must be readable on a dark and on a light background. */
static const struct {
	attr_t attrs;
	short of_8, of_256;
	short on_cursor;  /* of 256; 0: white */
	short badge_text; /* of 256; the colour is then the background */
} palette[STYLE_TINT_LAST + 1] = {
	[STYLE_NORMAL] = { A_NORMAL, DEFAULT, DEFAULT, 0, 0 },
	[STYLE_WRONG] = { A_BOLD, COLOR_RED, COLOR_RED, 217, 0 },
	[STYLE_DEGRADED] = { A_BOLD, COLOR_YELLOW, 136, 221, 0 },
	[STYLE_BUSY] = { A_NORMAL, COLOR_MAGENTA, COLOR_MAGENTA, 219, 0 },
	[STYLE_DIM] = { A_DIM, DEFAULT, DEFAULT, 152, 0 },
	[STYLE_STRONG] = { A_BOLD, DEFAULT, DEFAULT, 0, 0 },
	[STYLE_PLACE] = { A_BOLD, COLOR_CYAN, COLOR_CYAN, 0, 0 },
	[STYLE_OPEN_TAB] = { A_BOLD | A_UNDERLINE, COLOR_CYAN, COLOR_CYAN, 0, 0 },
	[STYLE_GOOD] = { A_NORMAL, COLOR_GREEN, COLOR_GREEN, 120, 0 },
	[STYLE_CHART] = { A_NORMAL, COLOR_CYAN, 67, 153, 0 },
	[STYLE_RULE] = { A_DIM, DEFAULT, 244, 0, 0 },
	[STYLE_OPERATE] = { A_BOLD | A_REVERSE, COLOR_MAGENTA, 127, 0, WHITE },
	[STYLE_BADGE_GOOD] = { A_BOLD | A_REVERSE, COLOR_GREEN, 28, 0, WHITE },
	[STYLE_BADGE_DEGRADED] = { A_BOLD | A_REVERSE, COLOR_YELLOW, 178, 0, BLACK },
	[STYLE_BADGE_WRONG] = { A_BOLD | A_REVERSE, COLOR_RED, 160, 0, WHITE },
	[STYLE_BADGE_UNKNOWN] = { A_BOLD | A_REVERSE, DEFAULT, 241, 0, WHITE },
	[STYLE_TINT] = { A_BOLD, COLOR_RED, COLOR_RED, 0, 0 },
	{ A_BOLD, COLOR_GREEN, COLOR_GREEN, 0, 0 },
	{ A_BOLD, COLOR_YELLOW, COLOR_YELLOW, 0, 0 },
	{ A_BOLD, COLOR_BLUE, COLOR_BLUE, 0, 0 },
	{ A_BOLD, COLOR_MAGENTA, COLOR_MAGENTA, 0, 0 },
	{ A_BOLD, COLOR_CYAN, COLOR_CYAN, 0, 0 },
};

/* A style as curses takes it. */
struct pen {
	attr_t attrs;
	short pair;
};

static struct {
	enum canvas_charset charset;
	bool ascii;
	struct pen pens[2 * STYLE_CURSOR];
	bool has_cursor;
	int cursor_x, cursor_y;
	struct strbuf text, mapped, part, words;
	struct rect clip;
} canvas = { .text.s = strbuf_nothing, .mapped.s = strbuf_nothing, .part.s = strbuf_nothing, .words.s = strbuf_nothing };

/* ---- styles --------------------------------------------------------------------- */

static void set_pen(short style, attr_t attrs, short text, short background)
{
	canvas.pens[style] = (struct pen){ .attrs = attrs };
	if (text != DEFAULT && init_pair(style, text, background) == OK)
		canvas.pens[style].pair = style;
}

static void set_pens_of_256(short style)
{
	attr_t attrs = palette[style].attrs;
	short on_cursor = palette[style].on_cursor;

	if (palette[style].badge_text)
		set_pen(style, A_BOLD, palette[style].badge_text, palette[style].of_256);
	else
		set_pen(style, attrs, palette[style].of_256, DEFAULT);
	set_pen(style | STYLE_CURSOR, attrs & A_BOLD, on_cursor ? on_cursor : WHITE, CURSOR_BACKGROUND);
}

static void set_pens_of_8(short style, bool color)
{
	attr_t attrs = palette[style].attrs;

	if (color && style == STYLE_DEGRADED) /* bold yellow is too light on white */
		attrs = A_NORMAL;
	set_pen(style, attrs, color ? palette[style].of_8 : DEFAULT, DEFAULT);
	set_pen(style | STYLE_CURSOR, A_REVERSE, DEFAULT, DEFAULT);
}

void canvas_init(enum canvas_charset charset, bool color)
{
	canvas.charset = charset;
	canvas.ascii = charset == CHARSET_ASCII;
	for (short style = 0; style <= STYLE_TINT_LAST; style++) {
		/* With even more colours, as in xterm-direct, the numbers from 8 are RGB values. */
		if (color && COLORS == MANY_COLORS)
			set_pens_of_256(style);
		else
			set_pens_of_8(style, color);
	}
}

unsigned canvas_style_of(enum cell_style style)
{
	static const uint8_t styles[] = {
		[CELL_WRONG] = STYLE_WRONG, [CELL_BUSY] = STYLE_BUSY, [CELL_DIM] = STYLE_DIM,
		[CELL_OLD] = STYLE_DIM, [CELL_DEGRADED] = STYLE_DEGRADED, [CELL_HEADING] = STYLE_STRONG,
		[CELL_GOOD] = STYLE_GOOD, [CELL_CHART] = STYLE_CHART,
	};

	return styles[style];
}

/* ---- text ------------------------------------------------------------------------- */

struct substitute {
	const char *sign, *by;
};

static const struct substitute in_ascii[] = {
	{ "─", "-" }, { "│", "|" }, { "┬", "+" }, { "┴", "+" }, { "├", "+" }, { "┤", "+" }, { "┼", "+" },
	{ "…", UTF8_CUT_ASCII }, { "·", "." }, { "≤", "<=" }, { "≥", ">=" }, { "×", "x" }, { "→", "->" },
	{ "←", "<-" }, { "↑", "^" }, { "↓", "v" }, { "–", "-" }, { "—", "-" }, { "▲", "^" }, { "▼", "v" },
	{ NULL, NULL }
};

static const struct substitute on_console[] = {
	{ "━", "■" }, { "╸", "·" },
	{ "▁", "_" }, { "▂", "░" }, { "▃", "░" }, { "▄", "▒" }, { "▅", "▒" }, { "▆", "▒" }, { "▇", "█" },
	{ NULL, NULL }
};

/* Replaces those of our own signs that the terminal lacks. */
static const char *canvas_map(const char *text)
{
	if (canvas.charset == CHARSET_UNICODE)
		return text;
	strbuf_clear(&canvas.mapped);
	while (*text) {
		const struct substitute *sub = canvas.ascii ? in_ascii : on_console;
		bool is_plain = (unsigned char)*text < 0x80;

		while (!is_plain && sub->sign && !str_starts(text, sub->sign))
			sub++;
		if (is_plain || !sub->sign) {
			strbuf_putc(&canvas.mapped, *text++);
		} else {
			strbuf_put(&canvas.mapped, sub->by);
			text += strlen(sub->sign);
		}
	}
	return canvas.mapped.s;
}

int canvas_columns(const char *text)
{
	SCOPED_STRBUF(sb);

	text = canvas_map(text);
	if (!canvas.ascii)
		return (int)utf8_columns(text);
	utf8_printable(&sb, text, strlen(text), true);
	return (int)sb.len;
}

/* One character and what combines with it, at x. The C library may know other widths than base/utf8, and
 * curses goes by the former: what they don't agree on is shown as question marks, so that columns stand. */
static void canvas_cell(int x, int y, int columns, const wchar_t *wc, attr_t a, short pair)
{
	static const wchar_t question[] = L"?";
	cchar_t cc;

	if (wcwidth(wc[0]) == columns) {
		setcchar(&cc, wc, a, pair, NULL);
		mvadd_wch(y, x, &cc);
		return;
	}
	for (int i = 0; i < columns; i++) {
		setcchar(&cc, question, a, pair, NULL);
		mvadd_wch(y, x + i, &cc);
	}
}

/* Paints text that is printable and fits. */
static void canvas_cells(int x, int y, const char *s, size_t n, attr_t a, short pair)
{
	for (size_t i = 0; i < n;) {
		wchar_t wc[CCHARW_MAX + 1] = { 0 };
		size_t n_wc = 0;
		int32_t cp;
		int columns;

		i += utf8_decode(s + i, n - i, &cp);
		columns = cp < 0 ? 1 : utf8_cp_columns(cp);
		wc[n_wc++] = cp < 0 ? L'?' : (wchar_t)cp;
		while (i < n) {
			size_t step = utf8_decode(s + i, n - i, &cp);

			if (cp < 0 || utf8_cp_columns(cp) != 0)
				break;
			if (n_wc < CCHARW_MAX && wcwidth((wchar_t)cp) == 0)
				wc[n_wc++] = (wchar_t)cp;
			i += step;
		}
		if (columns <= 0)
			continue;
		canvas_cell(x, y, columns, wc, a, pair);
		x += columns;
	}
}

/* Blanks have no style but the cursor's, because the terminal can erase plain ones cheaply. */
static void canvas_blank(int x, int y, int width, unsigned style)
{
	struct pen pen = canvas.pens[style & STYLE_CURSOR];
	cchar_t cc;

	if (width <= 0)
		return;
	setcchar(&cc, L" ", pen.attrs, pen.pair, NULL);
	mvhline_set(y, x, &cc, width);
}

/* Fills canvas.text. Returns its columns. */
static int fit_text(const char *text, int width)
{
	strbuf_clear(&canvas.text);
	return (int)utf8_clip(&canvas.text, canvas_map(text), (size_t)width, canvas.ascii);
}

static void paint_fitted(int x, int y, unsigned base, enum cell_style style)
{
	struct pen pen = canvas.pens[base];

	if (style != CELL_NORMAL)
		pen = canvas.pens[canvas_style_of(style) | (base & STYLE_CURSOR)];
	canvas_cells(x, y, canvas.text.s, canvas.text.len, pen.attrs, pen.pair);
}

/* Fills canvas.part with the bytes from `at` that have one style. Returns their end. */
static size_t read_part(struct cell cell, size_t at)
{
	static const char *const shapes[] = { [SHAPE_HALF] = "╸", [SHAPE_FULL] = "━",
		[SHAPE_TRACK] = "─", [SHAPE_SQUARE] = "■", [SHAPE_BASELINE] = "▁" };
	uint8_t style = cell_attr_at(cell, at).style;

	strbuf_clear(&canvas.part);
	for (; cell.text[at]; at++) {
		struct cell_attr attr = cell_attr_at(cell, at);

		if (attr.style != style)
			break;
		if (attr.shape == SHAPE_NONE || canvas.ascii)
			strbuf_putc(&canvas.part, cell.text[at]);
		else
			strbuf_put(&canvas.part, shapes[attr.shape]);
	}
	return at;
}

static void paint_parts(int x, int y, int width, unsigned base, struct cell cell)
{
	for (size_t at = 0; cell.text[at] && width > 0;) {
		enum cell_style style = cell_attr_at(cell, at).style;
		int used;

		at = read_part(cell, at);
		if (cell.text[at] && canvas_columns(canvas.part.s) == width)
			strbuf_put(&canvas.part, "…"); /* the next part has no room for the mark */
		used = fit_text(canvas.part.s, width);
		paint_fitted(x, y, base, style);
		x += used;
		width -= used;
	}
}

static int canvas_paint(int x, int y, int width, unsigned base, struct cell cell, bool right)
{
	int used;

	if (x < 0) {
		width += x;
		x = 0;
	}
	if (width > canvas.clip.width - x)
		width = canvas.clip.width - x;
	if (width <= 0 || y < 0 || y >= canvas.clip.height)
		return 0;
	x += canvas.clip.x;
	y += canvas.clip.y;
	if (!cell.text)
		cell.text = "";
	used = fit_text(cell.text, width);
	canvas_blank(right ? x : x + used, y, width - used, base);
	if (right)
		x += width - used;
	if (cell.n_attrs > 0)
		paint_parts(x, y, used, base, cell);
	else
		paint_fitted(x, y, base, cell.style);
	return used;
}

int canvas_put(int x, int y, int width, unsigned style, const char *text)
{
	return canvas_paint(x, y, width, style, cell_of(CELL_NORMAL, text), false);
}

int canvas_put_right(int x, int y, int width, unsigned style, const char *text)
{
	return canvas_paint(x, y, width, style, cell_of(CELL_NORMAL, text), true);
}

/* "orders.eve" or "9lk", but neither a word nor a number. */
static bool starts_name(const char *text, size_t len)
{
	enum { WORD_MAX = 18 };
	bool is_word = strcspn(text, "0123456789._/") >= len;
	bool is_number = strspn(text, "0123456789.,:") >= len;

	return len > WORD_MAX || !(is_word || is_number);
}

/* Drops the word that `width` would cut. A name is cut anyway, because its start says more. */
static struct cell whole_words(struct cell cell, int width)
{
	size_t fit, end;

	if (!cell.text || width < 2 || canvas_columns(cell.text) <= width)
		return cell;
	end = fit = utf8_fit(cell.text, (size_t)width - 1);
	while (end > 0 && cell.text[end - 1] != ' ')
		end--;
	if (!strchr(cell.text, ' ') || starts_name(cell.text + end, fit - end))
		return cell;
	strbuf_clear(&canvas.words);
	strbuf_printf(&canvas.words, "%.*s…", (int)end, cell.text);
	cell.text = canvas.words.s;
	if (cell.n_attrs > end)
		cell.n_attrs = (uint32_t)end;
	return cell;
}

int canvas_put_cell(int x, int y, int width, unsigned base, struct cell cell)
{
	return canvas_paint(x, y, width, base, whole_words(cell, width), false);
}

int canvas_put_cell_right(int x, int y, int width, unsigned base, struct cell cell)
{
	return canvas_paint(x, y, width, base, cell, true);
}

static cchar_t rule_char(const wchar_t *sign, unsigned style)
{
	cchar_t cc;

	setcchar(&cc, sign, canvas.pens[style].attrs, canvas.pens[style].pair, NULL);
	return cc;
}

void canvas_hline(int x, int y, int width, unsigned style)
{
	cchar_t cc = rule_char(canvas.ascii ? L"-" : L"─", style);

	if (width > 0)
		mvhline_set(y, x, &cc, width);
}

void canvas_vline(int x, int y, int height)
{
	cchar_t cc = rule_char(canvas.ascii ? L"|" : L"│", STYLE_RULE);

	if (height > 0)
		mvvline_set(y, x, &cc, height);
}

void canvas_clip(int x, int y, int width, int height)
{
	canvas.clip = (struct rect){ .x = x, .y = y, .width = width, .height = height };
}

void canvas_unclip(void)
{
	canvas_clip(0, 0, COLS, LINES);
}

/* ---- frames ------------------------------------------------------------------------- */

void canvas_begin(void)
{
	erase();
	canvas_unclip();
	canvas.has_cursor = false;
}

void canvas_cursor(int x, int y)
{
	canvas.has_cursor = true;
	canvas.cursor_x = x < COLS ? x : COLS - 1;
	canvas.cursor_y = y < LINES ? y : LINES - 1;
}

void canvas_end(void)
{
	curs_set(canvas.has_cursor ? 1 : 0);
	if (canvas.has_cursor)
		move(canvas.cursor_y, canvas.cursor_x);
	else
		move(LINES - 1, 0);
	wnoutrefresh(stdscr);
	doupdate();
}

void canvas_repaint(void)
{
	clearok(curscr, TRUE);
}
