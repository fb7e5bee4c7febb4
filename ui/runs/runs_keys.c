/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of moves and runs: which of them work now, and where each leads. */
#include "core/problems/problems.h"
#include "core/run/unmet.h"
#include "runs_parts.h"
#include "view/overview/overview_views.h"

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

	if (a == ACTION_RUN_MOVES)
		screens_push(&co->st, &move_list, NULL, session_now(co->ss));
	else if (a == ACTION_LEFTOVER_THROTTLES)
		console_command_act(co, ACTION_CLEAR_LEFTOVER, "");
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
	if (a < ACTION_RUN_CONFIRM_CANCEL || a > ACTION_LEFTOVER_REPLICAS)
		return false;
	if (console_is_frozen(co))
		return true;
	if (a == ACTION_RUN_CONFIRM_CANCEL)
		runs_ask_cancel(co);
	else if (a == ACTION_RUN_CANCEL || a == ACTION_RUN_CANCEL_ALL)
		runs_offer_cancel(co, a == ACTION_RUN_CANCEL_ALL);
	else if (a == ACTION_RUN_THROTTLE)
		runs_ask_throttle(co, 0);
	else if (a == ACTION_RUN_FASTER || a == ACTION_RUN_SLOWER)
		runs_ask_throttle(co, a == ACTION_RUN_FASTER ? 1 : -1);
	else if (a == ACTION_RUN_TIMETABLE || a == ACTION_RUN_GIVE_WAY)
		runs_steer_pacing(co, a == ACTION_RUN_TIMETABLE ? ORDER_TIMETABLE : ORDER_GIVE_WAY);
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
			run_awaits_confirmation(entry->run) || run_blocking_group(entry->run) ||
			(entry->status && entry->status->has_closed_gate);
	case ACTION_RUN_PAUSE:
	case ACTION_RUN_STOP:
		return entry->held != HELD_BY_NONE && mode == RUN_ACTIVE;
	case ACTION_RUN_CANCEL_FULL:
		return entry->status && entry->status->has_full_dir;
	case ACTION_RUN_CANCEL:
	case ACTION_RUN_THROTTLE:
	case ACTION_RUN_TIMETABLE:
	case ACTION_RUN_GIVE_WAY:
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

	if (a == ACTION_RUN_COPY) /* also works during the run, where the line of keys is full */
		return (console_where(co) & IN_REPORT) || !run_entry_is_open(runs_entry_here(co));
	if (a < ACTION_RUN_MOVES || a > ACTION_LEFTOVER_REPLICAS)
		return true;
	entry = runs_entry_here(co);
	mv = runs_move_here(co);
	if (a == ACTION_RUN_UNDO)
		return entry && entry->run && run_can_undo(entry->run);
	if (a == ACTION_RUN_MOVES)
		return run_entry_is_open(entry);
	if (a == ACTION_RUN_OPEN || a == ACTION_RUN_REPORT)
		return entry != NULL;
	if (runs_refusal(co))
		return false;
	if ((a == ACTION_RUN_TIMETABLE || a == ACTION_RUN_GIVE_WAY) &&
		!(console_where(co) & IN_PROGRESS))
		return false;
	if (a == ACTION_RUN_CANCEL && screens_top(&co->st)->view->selection.n > 0)
		return moves_totals(co->world.moves)->n_active > 0;
	if (a == ACTION_RUN_CANCEL_ALL)
		return moves_totals(co->world.moves)->n_active > 1;
	if ((console_where(co) & IN_FOLLOWING) &&
		(a == ACTION_RUN_CANCEL || (a == ACTION_RUN_THROTTLE && !entry)))
		return mv && move_is_active(mv);
	return run_entry_is_open(entry) && can_steer(co, entry, a);
}
