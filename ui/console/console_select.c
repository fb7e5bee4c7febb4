/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that select replicas, partitions, moves, and the rows of a plan. */
#include "base/map.h"
#include "ui/console/console.h"

static void select_row(struct console *co, struct view *view)
{
	const char *key = screen_key(screens_top(&co->st));

	if (*key && !selection_toggle(view, key))
		console_say(co, false, "%s",
			view->type->unselectable ? view->type->unselectable
						 : "This row no longer exists.");
	console_move(co, ACTION_DOWN);
}

void console_select(struct console *co, enum action a)
{
	struct view *view = screens_top(&co->st)->view;

	if (a == ACTION_SELECT_ROW) {
		select_row(co, view);
	} else if (a == ACTION_SELECT_NONE) {
		selection_clear(view);
	} else if (a == ACTION_SELECT_ALL) {
		selection_add_shown(view, NULL);
	} else {
		selection_clear(view);
		selection_add_shown(view, "stuck");
	}
	if (a != ACTION_SELECT_ROW && a != ACTION_SELECT_NONE && map_count(view->selected) == 0)
		console_say(co, false, "Nothing was selected. %s",
			a == ACTION_SELECT_STUCK ? "No stuck move is listed."
				: view_table(view)->n_rows > 0 && view->type->unselectable
				? view->type->unselectable
				: "The list is empty.");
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
