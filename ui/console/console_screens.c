/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and leaves screens, and moves the cursor. */
#include "ui/console/console.h"

#include <string.h>

#include "ui/views/panes.h"
#include "ui/views/scr_confirm.h"

uint64_t console_where(const struct console *co)
{
	uint64_t where = screens_top(&co->st)->type->where;

	return where | (session_replay(co->ss).is_replay ? IN_REPLAY : 0);
}

bool console_lists_clusters(const struct console *co)
{
	return co->world.watchers != NULL;
}

bool console_lacks_cluster_for(const struct console *co, enum action a)
{
	return console_lists_clusters(co) && (keymap_row(a)->flags & (HELP_VIEWS | TAKES_BROKERS));
}

bool console_is_frozen(struct console *co)
{
	if (!screens_top(&co->st)->frozen)
		return false;
	console_say(co, false, "The screen is paused. Press P to resume.");
	return true;
}

bool console_is_confirming(const struct console *co)
{
	return screens_top(&co->st)->type == &scr_confirm;
}

void console_change_leave(struct console *co)
{
	gate_drop(co->world.op.gate);
	if (console_is_confirming(co))
		screens_pop(&co->st, session_now(co->ss));
	co->dirty = true;
}

/* Another screen takes its place, so a change that is not sent is dropped. */
void console_change_away(struct console *co)
{
	if (console_is_confirming(co) && !change_running(co->world.op.change))
		console_change_leave(co);
}

/* Leaving a paused screen resumes it, here and in console_view. */
void console_open(struct console *co, const struct view_type *type, const char *arg)
{
	arg = arg ? arena_strdup(co->ar, arg) : NULL; /* it may belong to the paused screen */
	if (co->st.n > 0)
		screens_resume(&co->st);
	screens_push(&co->st, type, arg, session_now(co->ss));
}

/* Drops a filter that the row of another view has set. A typed filter stays. */
void console_view(struct console *co, const struct view_type *type)
{
	if (screens_main(&co->st)->type != type) {
		console_change_away(co);
		screens_resume(&co->st);
	}
	if (!screens_pop_to(&co->st, type, session_now(co->ss)))
		console_open(co, type, NULL);
	if (screens_top(&co->st)->is_filtered_by_row)
		console_filter(co, "");
}

struct screen *console_show(struct console *co, const struct view_type *type)
{
	console_view(co, type);
	screen_requery(screens_top(&co->st), session_now(co->ss));
	return screens_top(&co->st);
}

void console_move(struct console *co, long rows)
{
	screen_move(screens_top(&co->st), rows);
}

void console_move_pages(struct console *co, long pages)
{
	screen_move_pages(screens_top(&co->st), pages);
}

void console_move_to_end(struct console *co, int direction)
{
	console_move(co, direction * (long)INT32_MAX);
}

const char *console_pane_obstacle(const struct console *co)
{
	if (co->st.hides_panes)
		return "The other panes are hidden. {Panes} to show them.";
	if (panes_next(&co->st) < 0)
		return "There is no other pane to go to.";
	return NULL;
}

void console_next_pane(struct console *co)
{
	panes_choose(&co->st, panes_next(&co->st));
}

void console_toggle_panes(struct console *co)
{
	co->st.hides_panes = !co->st.hides_panes;
	for (size_t i = 0; i < co->st.n; i++)
		co->st.v[i]->is_arranged = false;
	if (co->st.hides_panes)
		console_say(co, false, "The other panes are hidden. Press | to show them.");
}

bool console_move_to(struct console *co, const char *key)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	size_t row;

	screen_requery(sc, session_now(co->ss));
	row = tb->find(tb, key);
	if (row < tb->n_rows)
		tablewin_move_to(&sc->tw, tb, row);
	return row < tb->n_rows;
}
