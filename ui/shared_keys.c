/* SPDX-License-Identifier: Apache-2.0 */
/* Passes Enter, Esc, q, /, Left, Right and Tab to the folder that owns the page. */
#include "ui/shared_keys.h"

#include "ui/clusters/cluster_keys.h"
#include "ui/duties/duty_keys.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"

const char *shared_open_obstacle(const struct console *co)
{
	struct view_target to;

	if (console_where(co) & IN_DUTIES)
		return duty_keys_begin_obstacle(co);
	if (!screen_target(screens_top(&co->st), &to))
		return "This line has no details to open.";
	return NULL;
}

void shared_open(struct console *co)
{
	if (console_where(co) & IN_DUTIES)
		duty_keys_begin(co);
	else if (console_where(co) & IN_CLUSTERS)
		cluster_keys_open(co, arena_strdup(co->key_ar, screen_key(screens_top(&co->st))));
	else
		console_enter(co);
}

void shared_escape(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (console_range_drop(co) || console_change_cancel(co))
		return;
	if (console_is_confirming(co)) {
		console_change_leave(co);
		return;
	}
	if (sc->qu.text[0] && !sc->frozen && !sc->is_filtered_by_row)
		console_filter(co, "");
	else
		screens_pop(&co->st, session_now(co->ss));
}

void shared_back(struct console *co)
{
	if (console_is_confirming(co))
		console_change_leave(co);
	else if (!screens_pop(&co->st, session_now(co->ss)))
		cluster_keys_leave(co, switching_returns_to_list() ? TO_LIST : TO_SHELL);
}

void shared_filter(struct console *co, const char *typed)
{
	const struct view *view = screens_top(&co->st)->view;
	bool has_many_brokers =
		view->cl->n_brokers >= MANY_BROKERS && view->world->form->goal.job->columns[0];

	if (view->type == &goal_page && !has_many_brokers)
		console_show(co, &job_page);
	console_filter_open(co, typed);
}

void shared_shift(struct console *co, int columns)
{
	struct screen *sc = screens_top(&co->st);

	if (!planner_move_in_row(co, columns > 0))
		tablewin_shift(&sc->tw, screen_table(sc), (size_t)sc->rect.width, columns);
}

const char *shared_command_obstacle(const struct console *co)
{
	if (console_is_confirming(co) && !change_is_open(co->world.op.change))
		return "The change has been sent.";
	return NULL;
}

void shared_toggle_command(struct console *co)
{
	if (console_is_confirming(co))
		console_change_toggle_command(co);
	else if (console_where(co) & IN_START)
		planner_toggle_command(co);
	else
		runs_toggle_command(co);
}
