/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/console.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "base/str.h"
#include "view/overview/overview_views.h"
#include "view/plans/plan_form.h"

void console_filter(struct console *co, const char *text)
{
	struct screen *sc = screens_top(&co->st);
	struct err err = { 0 };

	if (!query_set_text(&sc->qu, text, &err)) {
		if (co->pr.kind == PROMPT_FILTER)
			prompt_note(&co->pr, err.text);
		else
			console_say(co, true, "%s", err.text);
		return;
	}
	sc->is_filtered_by_row = false;
	screen_requery(sc, session_now(co->ss));
}

/* As one types: the cursor is where it was before, or at the top while that doesn't match. */
void console_filter_live(struct console *co)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb;
	size_t at;

	console_filter(co, co->pr.le.text);
	if (sc->frozen)
		return; /* it shows when the screen is resumed */
	tb = screen_table(sc);
	at = co->before_tw.key ? tb->find(tb, co->before_tw.key) : tb->n_rows;
	if (sc->type->found_row)
		at = tb->find(tb, sc->type->found_row);
	if (at < tb->n_rows)
		tablewin_move_to(&sc->tw, tb, at);
	else
		tablewin_reset(&sc->tw);
}

const char *console_filter_obstacle(const struct console *co)
{
	const struct view_type *type = screens_top(&co->st)->type;
	bool filters_itself = type == &goal_page || type == &job_page || type == &overview_page || type->where == IN_HELP;

	if ((!type->fields && !filters_itself) || type->where == IN_CONFIRM)
		return "This page has no filter.";
	return NULL;
}

void console_filter_open(struct console *co, const char *typed)
{
	struct screen *sc = screens_top(&co->st);

	if (*typed) {
		console_filter(co, typed);
		return;
	}
	co->before = sc->qu;
	tablewin_copy_place(&co->before_tw, &sc->tw);
	prompt_open(&co->pr, PROMPT_FILTER, "");
	if (sc->frozen)
		prompt_note(&co->pr, "paused: press P to see the result");
}

void console_filter_propose(struct console *co, const char *text)
{
	console_filter_open(co, "");
	lineedit_set(&co->pr.le, text);
	console_filter_live(co);
}

void console_filter_cancel(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	sc->qu = co->before;
	tablewin_copy_place(&sc->tw, &co->before_tw);
	screen_requery(sc, session_now(co->ss));
}

void console_sort_by(struct console *co, int col)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	bool desc = col >= 0 && tb->cols[col].big_first;

	if (col >= 0 && tb->sort_col == col)
		desc = !tb->sort_desc;
	query_sort_by(&sc->qu, col, desc);
	screen_requery(sc, session_now(co->ss));
}

/* By the title of a column, or the name it has in files. */
void console_sort(struct console *co, const char *name)
{
	const struct table *tb = screen_table(screens_top(&co->st));

	if (!*name) {
		co->is_sorting = true;
		return;
	}
	for (size_t i = 0; i < tb->n_cols; i++)
		if (!strcasecmp(tb->cols[i].title, name) || !strcasecmp(tb->cols[i].name, name)) {
			console_sort_by(co, (int)i);
			return;
		}
	console_say(co, true, "No column is named %s. {Sort} for a list of the columns.", name);
}

/* ---- choosing a column: s, and the column's letter ------------------------------------------------ */

void console_sort_letters(const struct table *tb, char out[TABLE_COLUMNS_MAX])
{
	char taken[TABLE_COLUMNS_MAX + 1] = "";

	for (size_t i = 0; i < tb->n_cols; i++) {
		const char *from = tb->cols[i].title, *next = "abcdefghijklmnopqrstuvwxyz";
		char c = '\0';

		for (; *from && !c; from++)
			if (isalpha((unsigned char)*from) && !strchr(taken, tolower((unsigned char)*from)))
				c = (char)tolower((unsigned char)*from);
		for (; *next && !c; next++)
			if (!strchr(taken, *next))
				c = *next;
		out[i] = taken[i] = c;
	}
}

void console_sort_key(struct console *co, int32_t key)
{
	const struct table *tb = screen_table(screens_top(&co->st));
	char letters[TABLE_COLUMNS_MAX], text[KEYMAP_KEY_MAX];

	co->is_sorting = false;
	console_sort_letters(tb, letters);
	for (size_t i = 0; i < tb->n_cols; i++)
		if (letters[i] == key) {
			console_sort_by(co, (int)i);
			return;
		}
	if (key == KEYS_ENTER)
		console_sort_by(co, -1);
	else if (key < KEYS_UP) /* not for Esc, an arrow or the mouse */
		console_say(co, false, "No column has the key %s. The order is unchanged.", keymap_key_text(key, text));
}

const char *console_reverse_obstacle(const struct console *co)
{
	if (screen_table(screens_top(&co->st))->sort_col < 0)
		return "The default order can't be reversed.";
	return NULL;
}

void console_sort_reverse(struct console *co)
{
	console_sort_by(co, screen_table(screens_top(&co->st))->sort_col);
}
