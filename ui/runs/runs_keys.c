/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the move or run that a key applies to, and leads from one screen of a run to another. */
#include <string.h>

#include "core/problems/problems.h"
#include "core/run/unmet.h"
#include "runs_parts.h"
#include "view/overview/overview_views.h"

static const char *key_here(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return sc->view->arg ? sc->view->arg : screen_key(sc);
}

const struct move *runs_move_here(const struct console *co)
{
	return console_where(co) & IN_FOLLOWING ? moves_find(co->world.moves, key_here(co)) : NULL;
}

const struct run_entry *runs_entry_here(const struct console *co)
{
	const struct run_list *list = co->runs->list;
	const struct move *mv = runs_move_here(co);

	if (!(console_where(co) & IN_FOLLOWING))
		return run_entry_named(list, key_here(co));
	if (mv && (move_is_active(mv) || !run_entry_open_at(list, 0)))
		return move_owner(list, mv);
	return run_entry_open_at(list, 1) ? NULL : run_entry_open_at(list, 0);
}

void runs_open(struct console *co, const char *id)
{
	wall_ms now = session_now(co->ss);

	if (!screens_pop_to(&co->st, &progress_page, now) || !str_same(key_here(co), id))
		screens_push(&co->st, &progress_page, id, now);
}

static bool can_undo(const struct run_entry *entry)
{
	return entry && entry->run && run_can_undo(entry->run);
}

static void undo(struct console *co, const struct run_entry *entry)
{
	if (run_entry_is_open(entry)) {
		console_say(co, false, "The run hasn't ended. Finish, cancel or close it first.");
	} else if (!can_undo(entry)) {
		console_say(co, false, "Nothing to undo: no partition is known to have moved.");
	} else if (planner_may_drop(co)) {
		planner_enter(co, false);
		planner_begin(co,
			plan_editor_new(run_inverse(entry->run, session_cluster(co->ss)),
				&co->planner->form.fa),
			arena_printf(co->ar, "undo-%s", run_entry_name(entry, co->ar)), NULL);
	}
}

static void plan_again(struct console *co, const struct run_entry *entry)
{
	const char *goal = entry && entry->run && entry->run->goal ? entry->run->goal : "";

	if (!planner_may_drop(co))
		return;
	planner_enter(co, false);
	for (enum goal_kind kind = 0; kind < GOAL_KINDS; kind++) {
		const char *start = arena_printf(co->ar, "%s ", goal_name(kind));

		if (goal_rows[kind].question && str_starts(goal, start)) {
			planner_ask_goal(co, kind);
			lineedit_set(&co->pr.le, goal + strlen(start));
		}
	}
}

static void open_leftover_replicas(struct console *co)
{
	for (size_t i = 0; i < problems_count(co->world.problems); i++) {
		const struct problem *problem = problems_at(co->world.problems, i);

		if (problem->kind == PROBLEM_ORPHAN_ADOPTED) {
			screens_push(&co->st, &problem_page, problem->key, session_now(co->ss));
			return;
		}
	}
	console_say(co, false, "No leftover replica is known.");
}

static void lead_on(struct console *co, enum action a)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (a == ACTION_RUN_UNDO)
		undo(co, entry);
	else if (a == ACTION_RUN_AGAIN)
		plan_again(co, entry);
	else if (a == ACTION_RUN_MOVES)
		screens_push(&co->st, &move_list, NULL, session_now(co->ss));
	else if (a == ACTION_LEFTOVER_THROTTLES)
		console_change_cluster(co, &command_clear_throttles);
	else if (a == ACTION_LEFTOVER_REPLICAS)
		open_leftover_replicas(co);
	else if (!entry)
		console_view(co, &runs_list);
	else if (a == ACTION_RUN_REPORT)
		screens_push(&co->st, &report_page, entry->id, session_now(co->ss));
	else
		runs_open(co, entry->id);
}

bool runs_act(struct console *co, enum action a)
{
	if (a < ACTION_RUN_START || a > ACTION_LEFTOVER_REPLICAS)
		return false;
	if (console_is_frozen(co))
		return true;
	if (a == ACTION_RUN_START)
		runs_ask_start(co);
	else if (a == ACTION_RUN_ADDITIONAL)
		runs_toggle_additional(co);
	else if (a == ACTION_RUN_CONFIRM_CANCEL)
		runs_ask_cancel(co);
	else if (a == ACTION_RUN_CANCEL || a == ACTION_RUN_CANCEL_ALL)
		runs_offer_cancel(co, a == ACTION_RUN_CANCEL_ALL);
	else if (a == ACTION_RUN_THROTTLE)
		runs_ask_throttle(co);
	else if (a == ACTION_RUN_PAUSE)
		runs_steer(co, ORDER_PAUSE);
	else if (a == ACTION_RUN_CONTINUE)
		runs_steer(co, ORDER_CONTINUE);
	else if (a == ACTION_RUN_STOP)
		runs_steer(co, ORDER_STOP);
	else if (a == ACTION_RUN_CLOSE)
		runs_steer(co, ORDER_CLOSE);
	else if (a == ACTION_RUN_CANCEL_FULL)
		runs_steer(co, ORDER_CANCEL_FULL);
	else
		lead_on(co, a);
	return true;
}

static bool can_steer(const struct console *co, const struct run_entry *entry, enum action a)
{
	enum run_mode mode = entry->run->mode;

	switch (a) {
	case ACTION_RUN_CONTINUE:
		return entry->held == HELD_BY_NONE || mode == RUN_PAUSED || mode == RUN_STOPPING ||
			(entry->status && entry->status->has_closed_gate);
	case ACTION_RUN_PAUSE:
	case ACTION_RUN_STOP:
		return entry->held != HELD_BY_NONE && mode == RUN_ACTIVE;
	case ACTION_RUN_CANCEL_FULL:
		return entry->status && entry->status->has_full_dir;
	case ACTION_RUN_CANCEL:
	case ACTION_RUN_THROTTLE:
		return entry->run->by_state[PART_WAITING] + run_count_started(entry->run) > 0;
	case ACTION_RUN_CLOSE:
		return entry->run->by_state[PART_WAITING] == 0 &&
			(entry->held == HELD_BY_NONE || run_count_started(entry->run) > 0) &&
			run_may_close(entry->run, session_cluster(co->ss), NULL);
	default:
		return true;
	}
}

bool runs_key_works(const struct console *co, enum action a)
{
	const struct run_entry *entry;
	const struct move *mv;

	if (a == ACTION_FILTER)
		return !(console_where(co) & (IN_START | IN_CANCEL | IN_PROGRESS | IN_REPORT));
	if (a < ACTION_RUN_MOVES || a > ACTION_LEFTOVER_REPLICAS)
		return true;
	entry = runs_entry_here(co);
	mv = runs_move_here(co);
	if (a == ACTION_RUN_UNDO)
		return can_undo(entry);
	if (a == ACTION_RUN_MOVES)
		return run_entry_is_open(entry);
	if (a == ACTION_RUN_OPEN || a == ACTION_RUN_REPORT)
		return entry != NULL;
	if (runs_refusal(co))
		return false;
	if (a == ACTION_RUN_CANCEL_ALL)
		return moves_totals(co->world.moves)->n_active > 1;
	if ((console_where(co) & IN_FOLLOWING) &&
		(a == ACTION_RUN_CANCEL || (a == ACTION_RUN_THROTTLE && !entry)))
		return mv && move_is_active(mv);
	return run_entry_is_open(entry) && can_steer(co, entry, a);
}
