/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/frame.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/change/address_map.h"
#include "ui/terminal/canvas.h"
#include "ui/dispatch.h"
#include "ui/plan/planner.h"
#include "ui/key_line.h"
#include "ui/top_lines.h"
#include "ui/terminal/layout.h"
#include "ui/console/status.h"
#include "ui/terminal/term.h"
#include "view/topics/preview_text.h"
#include "view/polled/polled_text.h"

/* A line of an opened thing's head is wrapped to so many lines, where the content is so high. */
enum { FRAME_HEAD_LINES = 3, FRAME_WRAP_HEIGHT = 16, FRAME_TABLE_MIN = 3 };
/* What is left beside a note for what is typed. */
enum { FRAME_ANSWER_COLUMNS = 12, FRAME_CHOICE_MAX = 4 };

/* Bytes of a title that fit: what doesn't goes piece by piece, from the last. */
static size_t frame_title_len(const char *title, int width)
{
	size_t len = strlen(title), end = len;

	while (end > 0 && (int)utf8_columnsn(title, end) > width)
		for (end--; end > 0 && strncmp(title + end, "; ", 2) != 0;)
			end--;
	return end > 0 ? end : len;
}

/* What must be known before all else takes the title's place. */
static bool frame_banner(const struct console *co, char banner[STATUS_TEXT_MAX])
{
	if (map_error(session_cluster(co->ss)))
		return str_copy(banner, STATUS_TEXT_MAX, "WRONG ADDRESS MAP. Changes are disabled");
	return status_other_cluster(session_cluster(co->ss), &co->opt->policy, banner) ||
	       zktext_banner(session_cluster(co->ss), session_mono(co->ss), session_now(co->ss), banner) ||
	       polled_banner(session_cluster(co->ss), banner, STATUS_TEXT_MAX);
}

/* One of the numbered views: its title can be spared. That of anything else names what is open. */
static bool frame_is_view(const struct screen *sc)
{
	for (size_t i = 0; tab_at(i); i++)
		if (tab_at(i)->type == sc->type)
			return true;
	return false;
}

static void frame_title(const struct console *co, const struct layout *lo)
{
	const struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	char banner[STATUS_TEXT_MAX], right[STATUS_WORD_MAX];
	char text[TABLE_TITLE_MAX];
	int w, title, x = 1;

	if (frame_banner(co, banner)) {
		canvas_put(1, lo->title, lo->width - 1, STYLE_WRONG, banner);
		return;
	}
	if (sc->qu.text[0] && !sc->frozen && !sc->type->is_text) {
		str_printf(text, sizeof(text), "/%s/", sc->qu.text);
		w = canvas_columns(text);
		x += canvas_put(x, lo->title, w < lo->width / 3 ? w : lo->width / 3, STYLE_PLACE, text) + 1;
	}
	if (!str_copyn(text, sizeof(text), tb->title, frame_title_len(tb->title, lo->width - x)))
		text[0] = '\0';
	title = x - 1 + canvas_put(x, lo->title, lo->width - x, tb->title_styled ? STYLE_NORMAL : canvas_style_of(tb->title_style), text);
	if (tb->title_styled && str_copyn(text, sizeof(text), tb->title, tb->title_styled))
		canvas_put(x, lo->title, canvas_columns(text), canvas_style_of(tb->title_style), text);
	if (sc->type->is_text && tb->n_rows > sc->tw.page)
		str_printf(right, sizeof(right), "lines %zu to %zu of %zu", sc->tw.top + 1, sc->tw.top + sc->tw.page, tb->n_rows);
	else
		str_printf(right, sizeof(right), "%s", tb->sort_text);
	w = canvas_columns(right);
	if (1 + title + 2 + w <= lo->width)
		canvas_put_right(lo->width - w, lo->title, w, STYLE_DIM, right);
}

/* ---- content ---------------------------------------------------------------------- */

/* Bytes of `s` up to the last blank that leaves at most `width` columns. */
static size_t frame_fit(const char *s, int width)
{
	size_t end;

	if (canvas_columns(s) <= width)
		return strlen(s);
	end = utf8_fit_words(s, (size_t)width);
	return (int)utf8_columnsn(s, end) <= width ? end : 0;
}

/* A sentence, wrapped; what does not fit into `height` lines ends in a mark. Returns the lines it took; `y` -1: would take. */
static int frame_paragraph(int y, int width, int height, unsigned style, const char *s)
{
	char line[STATUS_TEXT_MAX];
	int n = 0;

	do {
		size_t len = frame_fit(s, width - 2);

		if (!len || n + 1 >= height || !str_copyn(line, sizeof(line), s, len)) {
			if (y >= 0)
				canvas_put(1, y + n, width - 1, style, s);
			return n + 1;
		}
		if (y >= 0)
			canvas_put(1, y + n, width - 1, style, line);
		n++;
		s += len + strspn(s + len, " ");
	} while (*s && n < height);
	return n;
}

/* The lines above the table, which keeps room for its first rows. Returns how many there are; `y` -1: would be. */
static int frame_head(const struct console *co, const struct screen *sc, const struct layout *lo, int y)
{
	int room = lo->content_height - (screen_table(sc)->n_rows ? FRAME_TABLE_MIN : 0), used = 0;
	int most = lo->content_height >= FRAME_WRAP_HEIGHT ? FRAME_HEAD_LINES : 1;
	struct cell head[VIEW_HEAD_MAX];
	size_t n = screen_head(sc, head);
	char banner[STATUS_TEXT_MAX];

	if (!frame_is_view(sc) && frame_banner(co, banner) && room > 0)
		used += frame_paragraph(y, lo->width, 1, canvas_style_of(screen_table(sc)->title_style), screen_table(sc)->title);
	for (size_t i = 0; i < n && used < room; i++)
		used += frame_paragraph(y < 0 ? y : y + used, lo->width, most < room - used ? most : room - used, canvas_style_of(head[i].style),
			head[i].text ? head[i].text : "");
	return used;
}

/* Until the cluster answers: what kafops tries, and why it fails. False: there is something to show. */
static bool frame_connecting(const struct console *co, const struct layout *lo)
{
	SCOPED_STRBUF(sb);
	int y = 1;

	if (*session_zookeeper(co->ss))
		zktext_put_connecting(&sb, session_cluster(co->ss), session_zookeeper(co->ss));
	if (sb.len == 0)
		polled_put_connecting(&sb, session_cluster(co->ss), session_address(co->ss));
	for (const char *s = sb.s; *s && y < lo->content_height;) {
		size_t len = strcspn(s, "\n");

		y += frame_paragraph(lo->content + y, lo->width, lo->content_height - y, y > 1 ? STYLE_NORMAL : STYLE_STRONG, arena_strndup(co->ar, s, len));
		s += len + (s[len] != '\0');
	}
	return y > 1;
}

static void frame_content(struct console *co, const struct layout *lo)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	int y = lo->content, end = lo->content + lo->content_height;

	if (!sc->type->is_text && frame_connecting(co, lo))
		return;
	y += frame_head(co, sc, lo, y) - sc->type->is_dense;
	co->table_y = y;
	if (tb->n_rows)
		tablewin_paint(&sc->tw, tb, y, lo->width, end - y, co->ar);
	else if (y + 1 < end)
		frame_paragraph(y + 1, lo->width, end - y - 1, STYLE_NORMAL, tb->empty);
	if (sc->type->is_dense)
		frame_head(co, sc, lo, lo->content);
}

/* Over the last lines of the content, which stay where they are behind it. */
static void frame_preview(const struct console *co, const struct layout *lo)
{
	struct preview_line lines[PREVIEW_LINES_MAX];
	int n = lo->content_height / 2 < PREVIEW_LINES ? lo->content_height / 2 : PREVIEW_LINES, tall = lo->content_height / 4;

	if (tall > n)
		n = tall < PREVIEW_LINES_MAX ? tall : PREVIEW_LINES_MAX;
	if (co->pr.kind != PROMPT_PATTERN)
		return;
	preview_text(&co->preview, (size_t)lo->width - 1, lines, (size_t)n);
	for (int i = 0; i < n; i++) {
		int y = lo->content + lo->content_height - n + i;

		canvas_put(0, y, 1, STYLE_NORMAL, "");
		canvas_put(1, y, lo->width - 1, canvas_style_of(lines[i].style), lines[i].text);
	}
}

/* The columns to sort by, each behind its letter, over the last lines of the content. */
static void frame_sort(const struct console *co, const struct layout *lo)
{
	const struct table *tb = screen_table(screens_top(&co->st));
	char letters[TABLE_COLUMNS_MAX], text[FRAME_CHOICE_MAX];
	int x[TABLE_COLUMNS_MAX], y[TABLE_COLUMNS_MAX], at = 1, lines = 1;

	if (!co->is_sorting)
		return;
	console_sort_letters(tb, letters);
	for (size_t i = 0; i < tb->n_cols; i++) {
		int w = canvas_columns(tb->cols[i].title) + 2;

		if (at > 1 && at + w > lo->width) {
			at = 1;
			lines++;
		}
		x[i] = at;
		y[i] = lines;
		at += w + 2;
	}
	for (int i = 0; i < lines; i++)
		canvas_put(0, lo->message - lines + i, lo->width, STYLE_NORMAL, "");
	for (size_t i = 0; i < tb->n_cols; i++) {
		int line = lo->message - lines + y[i] - 1;

		str_printf(text, sizeof(text), "%c", letters[i]);
		canvas_put(x[i], line, 1, STYLE_STRONG, text);
		canvas_put(x[i] + 2, line, canvas_columns(tb->cols[i].title), (int)i == tb->sort_col ? STYLE_PLACE : STYLE_NORMAL, tb->cols[i].title);
	}
}

/* Explains the plan's row or question, and takes its lines from the content. */
static void frame_footer(const struct console *co, struct layout *lo)
{
	struct plan_footer footer = planner_footer(co);
	int lines = footer.height < lo->content_height / 3 ? footer.height : lo->content_height / 3;
	bool has_hint = footer.hint.text && (lines > 1 || !footer.text.text);

	lo->content_height -= lines;
	if (footer.text.text) {
		int used = frame_paragraph(-1, lo->width, lines - has_hint, 0, footer.text.text);

		frame_paragraph(lo->message - has_hint - used, lo->width, used, canvas_style_of(footer.text.style), footer.text.text);
	}
	if (has_hint)
		canvas_put(1, lo->message - 1, lo->width - 1, canvas_style_of(footer.hint.style), footer.hint.text);
}

static void frame_foot(const struct console *co, struct layout *lo)
{
	const struct view *view = screens_top(&co->st)->view;

	for (size_t i = view->n_foot; i-- > 0 && lo->content_height > 2 * FRAME_TABLE_MIN;)
		canvas_put(1, lo->content + --lo->content_height, lo->width - 1, canvas_style_of(view->foot[i].style), view->foot[i].text);
}

/* Paints the line editor over the cell that is being edited. False if there is none, or no room. */
static bool frame_cell_editor(const struct console *co, const struct layout *lo)
{
	const struct screen *sc = screens_top(&co->st);
	const struct lineedit *le = &co->pr.le;
	int col = planner_edited_column(co), need = canvas_columns(le->text) + 1, width = 0;
	int x = col < 0 ? -1 : tablewin_column_x(&sc->tw, screen_table(sc), lo->width, (size_t)col, &width);
	int y = co->table_y + 1 + (int)(sc->tw.row - sc->tw.top);

	if (x < 0 || x + need > lo->width)
		return false;
	canvas_put(x, y, need > width ? need : width, STYLE_STRONG, le->text);
	canvas_cursor(x + (int)utf8_columnsn(le->text, le->at), y);
	canvas_put(1, lo->message, lo->width - 1, STYLE_DIM, co->pr.note);
	return true;
}

/* ---- the last two lines --------------------------------------------------------------- */

static void frame_prompt(const struct console *co, const struct layout *lo)
{
	const struct prompt *pr = &co->pr;
	const char *label = prompt_label(pr);
	char wrong[PROMPT_NOTE_MAX + 2];
	int x = canvas_columns(label), note = canvas_columns(pr->note), width;
	size_t begin, cursor;

	if (note > 0 && x + note + FRAME_ANSWER_COLUMNS > lo->width && pr->kind == PROMPT_CONFIRM) { /* what is wrong, then, in place of the question, which one has read */
		str_printf(wrong, sizeof(wrong), "%s: ", pr->note);
		label = wrong;
		x = note + 2;
		note = 0;
	}
	if (x > lo->width - 10) /* a long question in a narrow terminal: room for the answer first */
		x = lo->width - 10;
	canvas_put(0, lo->message, x, label == wrong ? STYLE_WRONG : STYLE_STRONG, label);
	width = lo->width - x;
	if (note > width - FRAME_ANSWER_COLUMNS)
		note = width - FRAME_ANSWER_COLUMNS;
	if (note > 0) {
		canvas_put_right(lo->width - note, lo->message, note, STYLE_DIM, pr->note);
		width -= note + 1;
	}
	lineedit_window(&pr->le, (size_t)width, &begin, &cursor);
	canvas_put(x, lo->message, width, pr->is_proposed ? STYLE_CURSOR : STYLE_NORMAL, pr->le.text + begin);
	canvas_cursor(x + (int)cursor, lo->message);
}

/* What is marked, and behind it what must be known of the brokers. Without both, the legend. */
static void frame_state(const struct console *co, const struct layout *lo)
{
	const struct screen *sc = screens_top(&co->st);
	const char *marks = console_marks_text(co);
	char brokers[STATUS_TEXT_MAX];
	int x = 1;

	if (marks[0])
		x += canvas_put(x, lo->message, lo->width - x, STYLE_PLACE, marks) + 2;
	if (x < lo->width && status_broker_side(session_cluster(co->ss), session_mono(co->ss), session_now(co->ss), brokers))
		canvas_put(x, lo->message, lo->width - x, STYLE_WRONG, brokers);
	else if (!marks[0] && !sc->frozen && sc->view->legend)
		canvas_put(x, lo->message, lo->width - x, STYLE_DIM, sc->view->legend);
}

/* What doesn't fit into its line goes over the last lines of the content, until the next key: what to do stands at the end. */
static void frame_say(const struct console *co, const struct layout *lo)
{
	int most = lo->content_height / 2 + 1, lines = 1;

	for (const char *s = co->message; lines < most; lines++) {
		size_t len = frame_fit(s, lo->width - 2);

		s += len + strspn(s + len, " ");
		if (!len || !*s)
			break;
	}
	for (int i = 1; i < lines; i++)
		canvas_put(0, lo->message - i, lo->width, STYLE_NORMAL, "");
	frame_paragraph(lo->message - lines + 1, lo->width, lines, co->is_bad ? STYLE_WRONG : STYLE_NORMAL, co->message);
}

static void frame_message(const struct console *co, const struct layout *lo)
{
	if (frame_cell_editor(co, lo))
		return;
	if (co->is_sorting)
		canvas_put(1, lo->message, lo->width - 1, STYLE_STRONG, "Sort by which column? Press its letter.");
	else if (co->pr.kind != PROMPT_NONE)
		frame_prompt(co, lo);
	else if (co->message[0])
		frame_say(co, lo);
	else
		frame_state(co, lo);
}

/* ---- all of it ------------------------------------------------------------------------- */

static void frame_too_small(const struct layout *lo)
{
	char text[64];

	str_printf(text, sizeof(text), "too small: %dx%d needed", LAYOUT_WIDTH_MIN, LAYOUT_HEIGHT_MIN);
	if (lo->width > 3)
		canvas_put(0, 0, lo->width, STYLE_NORMAL, text);
}

/* Cursor and scroll for the height there is. */
static void frame_sync(struct console *co, const struct layout *lo)
{
	struct screen *sc = screens_top(&co->st);
	int page = lo->content_height - frame_head(co, sc, lo, -1) - !sc->type->is_dense;

	tablewin_sync(&sc->tw, screen_table(sc), page > 0 ? (size_t)page : 0);
}

void frame_paint(struct console *co)
{
	struct layout lo;

	term_size(&co->width, &co->height);
	lo = layout_frame(co->width, co->height);
	canvas_begin();
	if (lo.too_small) {
		frame_too_small(&lo);
	} else {
		arena_clear(co->ar);
		frame_footer(co, &lo);
		frame_foot(co, &lo);
		frame_sync(co, &lo);
		top_lines_paint(co, &lo);
		frame_title(co, &lo);
		frame_content(co, &lo);
		frame_preview(co, &lo);
		frame_sort(co, &lo);
		frame_message(co, &lo);
		key_line_paint(co, &lo);
	}
	canvas_end();
}
