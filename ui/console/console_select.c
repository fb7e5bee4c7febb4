/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that select replicas, partitions, moves, and the rows of a plan. */
#include <string.h>

#include "base/map.h"
#include "core/moves/moves.h"
#include "ui/console/console.h"

void console_select_row(struct console *co)
{
	struct view *view = screens_top(&co->st)->view;
	const char *key = screen_key(screens_top(&co->st));

	if (*key && !selection_toggle(view, key))
		console_say(co, false, "%s",
			view->type->unselectable ? view->type->unselectable
						 : "This row no longer exists.");
	console_move(co, 1);
}

void console_select_all(struct console *co)
{
	struct view *view = screens_top(&co->st)->view;
	const char *why = "The list is empty.";

	selection_add_shown(view, NULL);
	if (view_table(view)->n_rows > 0 && view->type->unselectable)
		why = view->type->unselectable;
	if (map_count(view->selected) == 0)
		console_say(co, false, "Nothing was selected. %s", why);
}

void console_select_none(struct console *co)
{
	selection_clear(screens_top(&co->st)->view);
}

const char *console_stuck_obstacle(const struct console *co)
{
	if (moves_totals(co->world.moves)->by_phase[MOVE_STUCK] == 0)
		return "No move is stuck.";
	return NULL;
}

void console_select_stuck(struct console *co)
{
	struct view *view = screens_top(&co->st)->view;

	selection_clear(view);
	selection_add_shown(view, "stuck");
	if (map_count(view->selected) == 0)
		console_say(co, false, "Nothing was selected. No stuck move is listed.");
}

size_t console_count_selected(const struct console *co)
{
	const struct view *view = screens_top(&co->st)->view;

	if (view->type == &topic_list)
		return choice_count(co->marks);
	return view->selected ? map_count(view->selected) : 0;
}

struct row_places console_selection(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return selection_places(sc->view, screen_key(sc), co->key_ar);
}

void console_selection_give(struct console *co, enum selection_use use, enum selection_job job)
{
	if (use == SELECTED_TOPICS && choice_count(co->marks) > 0)
		co->marks_jobs |= job;
	if (use == SELECTED_ROWS && console_count_selected(co) > 0)
		screens_top(&co->st)->selection_jobs |= job;
}

static void release_rows(struct screen *sc, enum selection_job job, bool has_started)
{
	if (!sc || !(sc->selection_jobs & job))
		return;
	sc->selection_jobs &= ~job;
	if (has_started) {
		sc->selection_jobs = 0;
		selection_clear(sc->view);
	}
}

void console_selection_release(struct console *co, enum selection_job job, bool has_started)
{
	if (has_started && (co->marks_jobs & job)) {
		choice_clear(co->marks);
		console_marks_count(co);
	}
	co->marks_jobs &= ~job;
	for (size_t i = 0; i < co->st.n; i++)
		for (int pane = 0; pane < PANES_MAX; pane++)
			release_rows(co->st.v[i]->panes[pane], job, has_started);
}

void console_note_row(struct console *co)
{
	if (co->pr.kind != PROMPT_NONE)
		return;
	co->seen.screen = screens_top(&co->st);
	co->seen.has_selection = console_count_selected(co) > 0;
	co->seen.is_outdated = false;
	str_printf(co->seen.key, sizeof(co->seen.key), "%s", screen_key(co->seen.screen));
}

bool console_return_to_row(struct console *co)
{
	const struct seen_row *seen = &co->seen;
	const struct screen *sc = screens_top(&co->st);

	if (seen->screen != sc)
		return true;
	if (seen->has_selection && console_count_selected(co) == 0)
		return false;
	if (!seen->key[0] || strncmp(seen->key, screen_key(sc), sizeof(seen->key) - 1) == 0)
		return true;
	return console_move_to(co, seen->key);
}
