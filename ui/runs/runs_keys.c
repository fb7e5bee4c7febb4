/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of moves and runs: which of them work now, and where each leads. */
#include "core/problems/problems.h"
#include "core/run/unmet.h"
#include "runs_parts.h"
#include "view/overview/overview_views.h"

/* The problem that lists them, or NULL. */
static const struct problem *leftover_replicas(const struct console *co)
{
	for (size_t i = 0; i < problems_count(co->world.problems); i++)
		if (problems_at(co->world.problems, i)->kind == PROBLEM_ORPHAN_ADOPTED)
			return problems_at(co->world.problems, i);
	return NULL;
}

static void lead_on(struct console *co, enum action a)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (a == ACTION_RUN_MOVES)
		screens_push(&co->st, &move_list, NULL, session_now(co->ss));
	else if (a == ACTION_LEFTOVER_THROTTLES)
		console_command_act(co, ACTION_CLEAR_LEFTOVER, "");
	else if (a == ACTION_LEFTOVER_REPLICAS)
		console_open(co, &problem_page, leftover_replicas(co)->key);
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

/* ---- obstacles ---- */

#define NO_OPEN_RUN "This needs an open run."

static bool can_resume(const struct run_entry *entry)
{
	const struct run *run = entry->run;
	/* Only the process that drives a run knows whether it waits. */
	bool may_wait = !entry->status || entry->status->has_closed_gate;

	return entry->held == HELD_BY_NONE || run->mode != RUN_ACTIVE || may_wait ||
		run_awaits_confirmation(run) || run_blocking_group(run);
}

static const char *steering_obstacle(const struct console *co, enum action a)
{
	const struct run_entry *entry = runs_entry_here(co);
	bool varies_throttle = a == ACTION_RUN_TIMETABLE || a == ACTION_RUN_GIVE_WAY;
	struct err err = { 0 };

	if (!run_entry_is_open(entry))
		return NO_OPEN_RUN;
	if (a == ACTION_RUN_CONTINUE && !can_resume(entry))
		return "The run isn't paused.";
	if (a == ACTION_RUN_PAUSE && entry->run->mode == RUN_PAUSED && !entry->has_orders)
		return "The run is paused.";
	if (a == ACTION_RUN_CANCEL_FULL && entry->status && !entry->status->has_full_dir &&
		entry->run->mode == RUN_ACTIVE)
		return "No copy of this run goes into a full log dir.";
	if (varies_throttle && entry->run->settings.plan.throttle == 0)
		return "{Throttle} and type a rate first.";
	if (a == ACTION_RUN_CLOSE && !run_may_close(entry->run, session_cluster(co->ss), &err))
		return arena_strdup(co->ar, err.text);
	return NULL;
}

static const char *change_obstacle(const struct console *co, enum action a)
{
	const struct move *mv = runs_move_here(co);
	bool sets_throttle =
		a == ACTION_RUN_THROTTLE || a == ACTION_RUN_FASTER || a == ACTION_RUN_SLOWER;

	if (runs_refusal(co))
		return runs_refusal(co);
	if (a == ACTION_RUN_CANCEL || a == ACTION_RUN_CANCEL_ALL)
		return runs_cancel_obstacle(co, a == ACTION_RUN_CANCEL_ALL);
	if (sets_throttle && mv && move_is_active(mv) && !runs_entry_here(co))
		return NULL;
	return steering_obstacle(co, a);
}

static const char *undo_obstacle(const struct run_entry *entry)
{
	if (run_entry_is_open(entry))
		return "The run hasn't ended. Finish, cancel or close it first.";
	if (!entry || !entry->run || !run_can_undo(entry->run))
		return "Nothing to undo: no partition is known to have moved.";
	return NULL;
}

const char *runs_obstacle(const struct console *co, enum action a)
{
	bool changes_moves = (keymap_row(a)->where == IN_STEERING) || a == ACTION_RUN_CANCEL ||
		a == ACTION_RUN_CANCEL_ALL;

	if (changes_moves)
		return change_obstacle(co, a);
	if (a == ACTION_RUN_UNDO)
		return undo_obstacle(runs_entry_here(co));
	if ((a == ACTION_RUN_REPORT || a == ACTION_RUN_AGAIN) && !runs_entry_here(co))
		return "No run is under the cursor.";
	if (a == ACTION_RUN_CONFIRM_CANCEL && run_count_cancellable(co->runs->form.cancel) == 0)
		return "Nothing can be cancelled.";
	if (a == ACTION_LEFTOVER_REPLICAS && !leftover_replicas(co))
		return "No leftover replica is known.";
	if (a == ACTION_SELECT_STUCK && moves_totals(co->world.moves)->by_phase[MOVE_STUCK] == 0)
		return "No move is stuck.";
	return NULL;
}
