/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the rows of the key table that have a label, and lets the operator choose one. */
#include "ui/menu.h"

#include <string.h>
#include <strings.h>

#include "ui/action.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/layout.h"
#include "ui/terminal/term.h"

enum {
	VERB_X = 2,
	KEY_X = VERB_X + 26,
	NOTE_X = KEY_X + 8,
	HELP_COLUMNS = 61,
	PAGE_ROWS = 10,
	ROWS_MAX = 22,
	UNCOVERED_LINES = 4
};

/* In the order of the menu. */
enum match { MATCH_WHOLE, MATCH_START, MATCH_WORDS, MATCH_HELP, MATCH_NONE };

/* ---- the entries ---- */

static bool has_words(const char *text, const char *typed, struct arena *ar)
{
	for (char *rest = arena_strdup(ar, typed); rest;) {
		const char *word = strsep(&rest, " ");

		if (*word && !str_casefind(text, word))
			return false;
	}
	return true;
}

static enum match match_of(const struct action_row *row, const char *typed, struct arena *ar)
{
	const char *start = arena_printf(ar, "%.*s", (int)strlen(typed), row->label);

	if (strcasecmp(row->label, typed) == 0)
		return MATCH_WHOLE;
	if (strcasecmp(start, typed) == 0)
		return MATCH_START;
	if (has_words(arena_printf(ar, "%s %s", row->label, row->name), typed, ar))
		return MATCH_WORDS;
	return has_words(row->help, typed, ar) ? MATCH_HELP : MATCH_NONE;
}

static bool is_tab(enum action a)
{
	for (size_t i = 0; tab_at(i); i++)
		if (tab_at(i)->action == a)
			return true;
	return false;
}

static bool needs_cluster(const struct action_row *row)
{
	const struct action_ops *ops = action_ops(row->id);

	return ops->needs_cluster || ops->change || (row->flags & (NEEDS_RUNNER | STEERS_RUN));
}

/* With --operate, a replay is for practising changes. */
static bool is_hidden_by_replay(const struct console *co, const struct action_row *row)
{
	if (!session_replay(co->ss).is_replay || co->opt->operate || !needs_cluster(row))
		return false;
	bool is_advised_by_page = (row->flags & ADVISES_MENU) && !action_obstacle(co, row->id);

	return !is_advised_by_page;
}

/* Line 2 has the tabs, so only a search lists them. */
static bool is_listed(const struct console *co, const struct action_row *row)
{
	bool is_open_view = action_ops(row->id)->view == screens_main(&co->st)->type;

	if (!(row->where & console_where(co)) || !*row->label || is_open_view)
		return false;
	if (is_hidden_by_replay(co, row) || console_lacks_cluster_for(co, row->id))
		return false;
	return co->pr.le.text[0] || !is_tab(row->id);
}

static void add_matches(const struct console *co, enum match match, struct menu *menu)
{
	const char *typed = co->pr.le.text;
	struct menu_entry blocked[ACTION_COUNT];
	size_t n_blocked = 0;

	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		const struct action_row *row = keymap_row(a);

		if (!is_listed(co, row) || match_of(row, typed, co->ar) != match)
			continue;
		struct menu_entry entry = { .action = a, .obstacle = action_obstacle(co, a) };

		if (entry.obstacle)
			blocked[n_blocked++] = entry;
		else
			menu->v[menu->n++] = entry;
	}
	for (size_t i = 0; i < n_blocked; i++)
		menu->v[menu->n++] = blocked[i];
}

void menu_list(const struct console *co, struct menu *menu)
{
	menu->n = menu->cursor = 0;
	for (enum match match = 0; match < MATCH_HELP; match++)
		add_matches(co, match, menu);
	if (menu->n == 0)
		add_matches(co, MATCH_HELP, menu);
	for (size_t i = 0; i < menu->n; i++)
		if (menu->v[i].action == co->menu_cursor)
			menu->cursor = i;
}

/* ---- keys ---- */

/* The cursor stays on its action when the cluster changes the order. */
static void move_cursor(struct console *co, long by)
{
	struct menu menu;

	menu_list(co, &menu);
	long to = (long)menu.cursor + by;

	if (to >= (long)menu.n)
		to = (long)menu.n - 1;
	if (menu.n > 0)
		co->menu_cursor = menu.v[to < 0 ? 0 : to].action;
}

static void reset_cursor(struct console *co)
{
	co->menu_cursor = ACTION_NONE;
	move_cursor(co, 0);
}

void menu_open(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	console_return_to_row(co);
	tablewin_move(&sc->tw, screen_table(sc), 0); /* from now on, the cursor follows its row */
	console_note_row(co);
	prompt_open(&co->pr, PROMPT_MENU, "");
	reset_cursor(co);
}

static enum action choose(struct console *co)
{
	enum action chosen = co->menu_cursor;

	if (chosen == ACTION_NONE)
		return ACTION_NONE;
	if (!(keymap_row(chosen)->where & console_where(co))) { /* the page has changed */
		reset_cursor(co);
		return ACTION_NONE;
	}
	prompt_close(&co->pr, false);
	if (!(keymap_row(chosen)->flags & NEEDS_ARGUMENT) || action_obstacle(co, chosen))
		return chosen;
	prompt_open(&co->pr, PROMPT_COMMAND, arena_printf(co->ar, "%s ", keymap_row(chosen)->name));
	return ACTION_NONE;
}

static long rows_of_key(int32_t key)
{
	if (key == KEYS_DOWN || key == KEYS_TAB || key == KEYS_WHEEL_DOWN)
		return 1;
	if (key == KEYS_UP || key == KEYS_WHEEL_UP)
		return -1;
	if (key == KEYS_PGDN)
		return PAGE_ROWS;
	return key == KEYS_PGUP ? -PAGE_ROWS : 0;
}

enum action menu_key(struct console *co, const struct term_event *ev)
{
	if (rows_of_key(ev->key) != 0) {
		move_cursor(co, rows_of_key(ev->key));
		return ACTION_NONE;
	}
	if (co->menu_cursor == ACTION_GO_ON && ev->key == KEYS_ENTER &&
		console_refuse_paste(co, ev))
		return ACTION_NONE;
	enum prompt_result result = console_prompt_edit(co, ev);

	if (result == PROMPT_ACCEPTED)
		return choose(co);
	if (result == PROMPT_CANCELLED)
		prompt_close(&co->pr, false);
	if (result == PROMPT_EDITED)
		reset_cursor(co);
	return ACTION_NONE;
}

/* ---- painting ---- */

static int smaller(int a, int b)
{
	return a < b ? a : b;
}

/* The menu may cover the row, so its title names the row. NULL: the page as a whole. */
static const char *subject_of(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	struct row row = { .mark = ' ' };

	if (console_count_selected(co) > 0)
		return str_counted(co->ar, console_count_selected(co),
			sc->type == &topic_list ? "selected topic" : "selected row");
	if (!sc->type->fields || sc->tw.row >= tb->n_rows)
		return NULL;
	if (sc->type->place) {
		struct row_places rows = selection_places(sc->view, screen_key(sc), co->ar);

		if (rows.n > 0)
			return arena_printf(co->ar, "%s %d", rows.v->topic, rows.v->partition);
	}
	if (sc->type == &dir_list || sc->type->where == IN_PLAN)
		return screen_key(sc);
	tb->fill(tb, sc->tw.row, &row, co->ar);
	if (!sc->type->noun || !row.cells[0].text)
		return row.cells[0].text;
	return arena_printf(co->ar, "%s %s", sc->type->noun, row.cells[0].text);
}

static void paint_rule(const struct console *co, const struct menu *menu, int y, int width)
{
	const char *subject = subject_of(co);
	const char *title =
		subject ? arena_printf(co->ar, " Actions for %s ", subject) : " Actions ";
	const char *count = arena_printf(co->ar, " %zu of %zu ", menu->cursor + 1, menu->n);
	int count_x = width - 1 - canvas_columns(count);

	canvas_hline(0, y, width, STYLE_RULE);
	canvas_put(1, y, smaller(canvas_columns(title), count_x - 1), STYLE_PLACE, title);
	if (menu->n > 0)
		canvas_put(count_x, y, canvas_columns(count), STYLE_DIM, count);
}

/* The backticks of the help are for the manual. */
static const char *note_of(const struct menu_entry *entry, struct arena *ar)
{
	SCOPED_STRBUF(help);

	if (entry->obstacle)
		return entry->obstacle;
	for (const char *ch = keymap_row(entry->action)->help; *ch; ch++)
		if (*ch != '`')
			strbuf_putc(&help, *ch);
	return strbuf_to_arena(&help, ar);
}

static bool has_room_for_help(int width)
{
	return width >= NOTE_X + HELP_COLUMNS;
}

static void paint_entry(const struct console *co, const struct menu_entry *entry, int y, int width)
{
	const struct action_row *row = keymap_row(entry->action);
	bool is_chosen = entry->action == co->menu_cursor;
	unsigned bar = is_chosen ? STYLE_CURSOR : 0;
	const char *key = *row->keys ? keymap_way(console_where(co), row->id, co->ar) : "";
	const char *note =
		entry->obstacle || has_room_for_help(width) ? note_of(entry, co->ar) : "";

	if (canvas_columns(note) > width - NOTE_X && !has_room_for_help(width))
		note = "not now";
	canvas_put(0, y, width, bar, is_chosen ? ">" : "");
	canvas_put(VERB_X, y, KEY_X - VERB_X, bar | (entry->obstacle ? STYLE_DIM : STYLE_NORMAL),
		row->label);
	canvas_put(
		KEY_X, y, NOTE_X - KEY_X, bar | (entry->obstacle ? STYLE_DIM : STYLE_STRONG), key);
	canvas_put(NOTE_X, y, width - NOTE_X, bar | STYLE_DIM, note);
}

/* A narrow menu explains only the chosen action, in a rule below it. */
void menu_paint(const struct console *co, const struct layout *lo)
{
	struct menu menu;

	if (co->pr.kind != PROMPT_MENU)
		return;
	menu_list(co, &menu);
	bool has_last_line = menu.n == 0 || !has_room_for_help(lo->width);
	int end = lo->message - has_last_line;
	int room = end - lo->content - 1;

	if (room > PAGE_ROWS + UNCOVERED_LINES)
		room = smaller(room - UNCOVERED_LINES, ROWS_MAX);
	int n = smaller((int)menu.n, room);
	int first = (int)menu.cursor - n / 2;

	if (first > (int)menu.n - n)
		first = (int)menu.n - n;
	if (first < 0)
		first = 0;
	paint_rule(co, &menu, end - n - 1, lo->width);
	for (int i = 0; i < n; i++)
		paint_entry(co, &menu.v[first + i], end - n + i, lo->width);
	if (!has_last_line)
		return;
	const char *note =
		menu.n > 0 ? note_of(&menu.v[menu.cursor], co->ar) : "No action matches.";

	canvas_hline(0, end, lo->width, STYLE_RULE);
	canvas_put(1, end, smaller(canvas_columns(note) + 2, lo->width - 1), STYLE_NORMAL,
		arena_printf(co->ar, " %s", note));
}
