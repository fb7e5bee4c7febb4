/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/key_line.h"

#include <string.h>

#include "base/str.h"
#include "ui/dispatch.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/layout.h"

/* While a column is chosen. */
static void frame_sort_keys(const struct layout *lo)
{
	static const struct {
		const char *key, *label;
	} keys[] = { { "Enter", "default order" }, { "Esc", "cancel" } };
	int x = 0;

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		x += canvas_put(x, lo->keys, lo->width - x, STYLE_STRONG, keys[i].key) + 1;
		x += canvas_put(x, lo->keys, lo->width - x, STYLE_DIM, keys[i].label) + 3;
	}
}

/* Its key is text now, and does nothing. */
static bool frame_is_text(const struct console *co, enum action a)
{
	const char *at = keymap_row(a)->keys;
	int32_t key;

	return co->pr.kind == PROMPT_NONE && keymap_next_key(&at, &key) &&
		console_key_is_text(co, key);
}

enum { FRAME_WIDE = 120 }; /* columns, from which the line of keys has room for rare ones */

static void frame_keys(const struct console *co, const struct layout *lo)
{
	uint64_t where = co->pr.kind != PROMPT_NONE ? IN_PROMPT : console_where(co);
	struct layout_piece lp[LAYOUT_PIECES_MAX] = { 0 };
	struct {
		char key[16];
		const char *label;
	} fk[LAYOUT_PIECES_MAX];
	uint8_t step = LAYOUT_PIECES_MAX;
	size_t n = 0;

	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT && n < LAYOUT_PIECES_MAX; a++) {
		const struct action_row *ar = keymap_row(a);
		bool clears = a == ACTION_ESCAPE && screens_top(&co->st)->qu.text[0];
		bool cancels = a == ACTION_ESCAPE && frame_is_text(co, ACTION_BACK);
		bool is_next = (a == ACTION_DELETE || a == ACTION_REASSIGN || a == ACTION_ELECT) &&
			co->marked.topics > 0;
		bool selects = screens_top(&co->st)->view->selection.n > 0
			? a == ACTION_RUN_CANCEL || a == ACTION_REASSIGN
			: a == ACTION_SELECT_ROW && (where & IN_MOVES);
		bool writes = a == ACTION_WRITE && (where & IN_EVENTS);
		bool keep = a == ACTION_HELP || a == ACTION_BACK || writes || clears || cancels ||
			is_next || selects || where == IN_PROMPT;

		if (!(ar->where & where) || !(*ar->label || clears || cancels || writes) ||
			!console_key_works(co, a) || !planner_key_works(co, a) ||
			!runs_key_works(co, a) || frame_is_text(co, a))
			continue;
		if (lo->width < FRAME_WIDE &&
			(a == ACTION_PLAN_TIMETABLE || a == ACTION_PLAN_GIVE_WAY ||
				a == ACTION_RUN_TIMETABLE || a == ACTION_RUN_GIVE_WAY))
			continue;
		if (co->pr.kind == PROMPT_CONFIRM &&
			(a == ACTION_LINE_COMPLETE || a == ACTION_LINE_OLDER))
			continue;
		fk[n].label = a == ACTION_BACK && !screens_can_pop(&co->st) ? "quit"
			: clears                                            ? "show all"
			: cancels                                           ? "cancel"
			: writes                                            ? "write"
									    : ar->label;
		str_printf(fk[n].key, sizeof(fk[n].key), "%.*s", (int)strcspn(ar->keys, " "),
			ar->keys);
		if (a == ACTION_RUN_THROTTLE && (where & IN_PROGRESS))
			str_printf(fk[n].key, sizeof(fk[n].key), "+ - %s", ar->keys);
		lp[n].full = canvas_columns(fk[n].key) + 1 + canvas_columns(fk[n].label);
		/* The topics' line has room for only one of s and R at 80 columns. */
		lp[n].drop_at = keep ? 0 : a == ACTION_SORT && (where & IN_TOPICS) ? 1 : step--;
		n++;
	}
	layout_line(lp, n, lo->width);
	for (size_t i = 0; i < n; i++) {
		int w = canvas_columns(fk[i].key);

		if (lp[i].x < 0)
			continue;
		canvas_put(lp[i].x, lo->keys, w, STYLE_STRONG, fk[i].key);
		canvas_put(lp[i].x + w + 1, lo->keys, lp[i].full - w - 1, STYLE_DIM, fk[i].label);
	}
}

void key_line_paint(const struct console *co, const struct layout *lo)
{
	if (co->is_sorting)
		frame_sort_keys(lo);
	else
		frame_keys(co, lo);
}
