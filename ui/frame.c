/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/frame.h"

#include <string.h>

#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/change/address_map.h"
#include "ui/menu.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/paragraph.h"
#include "ui/views/pane_paint.h"
#include "ui/views/panes.h"
#include "ui/plan/planner.h"
#include "ui/key_line.h"
#include "ui/top_lines.h"
#include "ui/terminal/layout.h"
#include "ui/console/status.h"
#include "view/polled/polled_text.h"

/* What is left beside a note for what is typed. */
enum { FRAME_ANSWER_COLUMNS = 12, FRAME_CURSOR_COLUMNS = 3, FRAME_CHOICE_MAX = 4 };

/* The list of clusters has no tabs. */
static struct layout frame_layout(const struct console *co)
{
	struct layout lo = layout_frame(co->width, co->height);

	if (console_lists_clusters(co) && !lo.too_small) {
		lo.title--;
		lo.content--;
		lo.content_height++;
	}
	return lo;
}

static void frame_clear(const struct layout *lo, int y, int lines)
{
	for (int i = 0; i < lines; i++)
		canvas_put(0, y + i, lo->width, STYLE_NORMAL, "");
}

/* What must be known before all else. */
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

/* Where lines are scarce, the banner takes the place of a numbered view's title. */
static bool frame_banner_covers_title(const struct console *co)
{
	bool is_small = co->width < PANES_WIDE && co->height < PANES_TALL;

	return (is_small || co->st.hides_panes) && frame_is_view(screens_main(&co->st));
}

/* ---- content ---------------------------------------------------------------------- */

/* Until the cluster answers: what kafops tries, and why it fails. It covers the panes. */
static void frame_connecting(const struct console *co, const struct layout *lo)
{
	SCOPED_STRBUF(sb);
	int y = 1;

	if (*session_zookeeper(co->ss))
		zktext_put_connecting(&sb, session_cluster(co->ss), session_zookeeper(co->ss));
	if (sb.len == 0)
		polled_put_connecting(&sb, session_cluster(co->ss), session_address(co->ss));
	if (sb.len > 0)
		frame_clear(lo, lo->content, lo->content_height);
	for (const char *s = sb.s; *s && y < lo->content_height;) {
		size_t len = strcspn(s, "\n");

		y += paragraph_paint(lo->content + y, lo->width, lo->content_height - y, cell_of(y > 1 ? CELL_NORMAL : CELL_HEADING, arena_strndup(co->ar, s, len)));
		s += len + (s[len] != '\0');
	}
}

static void frame_content(struct console *co, const struct layout *lo)
{
	char banner[STATUS_TEXT_MAX];

	pane_paint_all(&co->st, co->ar);
	console_form_follow(co);
	console_form_paint(co);
	if (!screens_main(&co->st)->type->is_text && !console_lists_clusters(co))
		frame_connecting(co, lo);
	if (frame_banner(co, banner)) {
		frame_clear(lo, lo->title, 1);
		canvas_put_cell(1, lo->title, lo->width - 1, STYLE_NORMAL, cell_of(CELL_WRONG, banner));
	}
}

static void frame_pattern_rule(const struct console *co, const struct layout *lo)
{
	static const char text[] = " As in kafka-topics, the whole name must match. .* is any text, a,b is a or b ";

	if (co->pr.kind != PROMPT_PATTERN)
		return;
	canvas_hline(0, lo->message - 1, lo->width, STYLE_RULE);
	canvas_put(1, lo->message - 1, MIN(canvas_columns(text), lo->width - 1), STYLE_DIM, text);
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
	frame_clear(lo, lo->message - lines, lines);
	for (size_t i = 0; i < tb->n_cols; i++) {
		int line = lo->message - lines + y[i] - 1;

		str_printf(text, sizeof(text), "%c", letters[i]);
		canvas_put(x[i], line, 1, STYLE_STRONG, text);
		canvas_put(x[i] + 2, line, canvas_columns(tb->cols[i].title), (int)i == tb->sort_col ? STYLE_PLACE : STYLE_NORMAL, tb->cols[i].title);
	}
}

static int frame_footer_lines(struct plan_footer footer, const struct layout *lo)
{
	return MIN(footer.height, lo->content_height / 3);
}

/* Explains the plan's row or question, below the panes. */
static void frame_footer(const struct console *co, const struct layout *lo)
{
	struct plan_footer footer = planner_footer(co);
	int lines = frame_footer_lines(footer, lo);
	bool has_hint = footer.hint.text && (lines > 1 || !footer.text.text);
	int choice_lines = planner_choice_lines(co, lo->content_height);

	if (choice_lines > 0)
		planner_choice_paint(co, lo->message - choice_lines, choice_lines);
	if (footer.text.text) {
		int used = paragraph_lines(lo->width, lines - has_hint, footer.text.text);

		paragraph_paint(lo->message - has_hint - used, lo->width, used, footer.text);
	}
	if (has_hint)
		canvas_put_cell(1, lo->message - 1, lo->width - 1, STYLE_NORMAL, footer.hint);
}

/* ---- the last two lines --------------------------------------------------------------- */

static void frame_prompt(const struct console *co, const struct layout *lo)
{
	const struct prompt *pr = &co->pr;
	const char *label = prompt_label(pr);
	char wrong[PROMPT_NOTE_MAX + 2];
	int x = canvas_columns(label), note = canvas_columns(pr->note), width;
	int answer = pr->keeps_question ? FRAME_CURSOR_COLUMNS : FRAME_ANSWER_COLUMNS; /* the first key removes the note */
	size_t begin, cursor;

	if (pr->keeps_question && x + note + answer > lo->width)
		note = 0;
	if (note > 0 && x + note + answer > lo->width && pr->kind == PROMPT_CONFIRM) { /* what is wrong, then, in place of the question, which one has read */
		str_printf(wrong, sizeof(wrong), "%s: ", pr->note);
		label = wrong;
		x = note + 2;
		note = 0;
	}
	if (x > lo->width - 10) /* a long question in a narrow terminal: room for the answer first */
		x = lo->width - 10;
	canvas_put(0, lo->message, x, label == wrong ? STYLE_WRONG : STYLE_STRONG, label);
	width = lo->width - x;
	if (note > width - answer)
		note = width - answer;
	if (note > 0) {
		canvas_put_right(lo->width - note, lo->message, note, STYLE_DIM, pr->note);
		width -= note + 1;
	}
	lineedit_window(&pr->le, (size_t)width, &begin, &cursor);
	canvas_put(x, lo->message, width, pr->is_proposed ? STYLE_CURSOR : STYLE_NORMAL, pr->le.text + begin);
	canvas_cursor(x + (int)cursor, lo->message);
}

static const char *frame_legend(const struct console *co)
{
	return panes_have_legends(&co->st) ? NULL : screen_legend(screens_top(&co->st));
}

static bool frame_has_state(const struct console *co)
{
	char brokers[STATUS_TEXT_MAX];

	return *console_marks_text(co) || frame_legend(co) ||
		status_broker_side(session_cluster(co->ss), session_mono(co->ss), session_now(co->ss), brokers);
}

/* What is marked, and behind it what must be known of the brokers. Without both, the legend. */
static void frame_state(const struct console *co, const struct layout *lo)
{
	const char *marks = console_marks_text(co);
	char brokers[STATUS_TEXT_MAX];
	int x = 1;

	if (marks[0])
		x += canvas_put(x, lo->message, lo->width - x, STYLE_PLACE, marks) + 2;
	if (x < lo->width && status_broker_side(session_cluster(co->ss), session_mono(co->ss), session_now(co->ss), brokers))
		canvas_put(x, lo->message, lo->width - x, STYLE_WRONG, brokers);
	else if (!marks[0] && frame_legend(co))
		canvas_put(x, lo->message, lo->width - x, STYLE_DIM, frame_legend(co));
}

/* What doesn't fit into its line goes over the last lines of the content, until the next key: what to do stands at the end. */
static void frame_say(const struct console *co, const struct layout *lo)
{
	int lines = paragraph_lines(lo->width, lo->content_height / 2 + 1, co->message);

	frame_clear(lo, lo->message - lines + 1, lines);
	paragraph_paint(lo->message - lines + 1, lo->width, lines, cell_of(co->is_bad ? CELL_WRONG : CELL_NORMAL, co->message));
}

static void frame_message(const struct console *co, const struct layout *lo)
{
	if (co->is_sorting || co->pr.kind != PROMPT_NONE || frame_has_state(co))
		frame_clear(lo, lo->message, 1); /* it may show the progress */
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

/* The question of a confirmation follows its page directly, also on a tall terminal. */
static int frame_message_line(const struct console *co, const struct layout *lo)
{
	const struct screen *sc = screens_top(&co->st);
	bool confirms = co->pr.kind == PROMPT_CONFIRM || (co->pr.kind == PROMPT_QUESTION && co->question.must_be_typed);

	if (!confirms)
		return lo->message;
	if (sc->view->text_below)
		return MIN(sc->rect.y + sc->end_y, lo->message);
	int page_end = sc->rect.y + sc->table_y + 1 + (int)screen_table(sc)->n_rows;
	struct plan_footer footer = planner_footer(co);
	int lines = footer.text.text ? paragraph_lines(lo->width, footer.height, footer.text.text) : 0;

	return MIN(page_end + 1 + lines, lo->message);
}

static void frame_too_small(const struct layout *lo)
{
	char text[64];

	str_printf(text, sizeof(text), "too small: %dx%d needed", LAYOUT_WIDTH_MIN, LAYOUT_HEIGHT_MIN);
	if (lo->width > 3)
		canvas_put(0, 0, lo->width, STYLE_NORMAL, text);
}

static bool frame_place_panes(struct console *co)
{
	struct layout lo = frame_layout(co);
	char banner[STATUS_TEXT_MAX];

	if (lo.too_small)
		return false;
	int top = lo.title + (frame_banner(co, banner) && !frame_banner_covers_title(co));
	int footer = frame_footer_lines(planner_footer(co), &lo) + planner_choice_lines(co, lo.content_height) +
		(co->pr.kind == PROMPT_PATTERN);
	struct pane_room room = {
		.progress = &work_list,
		.terminal_height = lo.height,
		.area = { .y = top, .width = lo.width, .height = lo.message - footer - top },
		.has_spare_line = footer == 0 && !frame_has_state(co),
		.holds_focus = co->pr.kind != PROMPT_NONE || co->is_sorting || co->change_from,
	};

	return panes_arrange(&co->st, &room, session_now(co->ss));
}

void frame_arrange(struct console *co)
{
	if (frame_place_panes(co))
		frame_place_panes(co);
}

void frame_paint(struct console *co)
{
	struct layout lo = frame_layout(co);

	canvas_begin();
	if (lo.too_small) {
		frame_too_small(&lo);
	} else {
		arena_clear(co->ar);
		top_lines_paint(co, &lo);
		frame_content(co, &lo);
		lo.message = frame_message_line(co, &lo);
		frame_footer(co, &lo);
		frame_pattern_rule(co, &lo);
		frame_sort(co, &lo);
		menu_paint(co, &lo);
		frame_message(co, &lo);
		key_line_paint(co, &lo);
		console_note_row(co);
	}
	canvas_end();
}
