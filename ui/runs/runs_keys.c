/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of moves and runs: which of them work now, and where each leads. */
#include "core/problems/problems.h"
#include "core/run/unmet.h"
#include "ui/runs/runs.h"
#include "view/overview/overview_views.h"

/* The problem that lists them, or NULL. */
static const struct problem *leftover_replicas(const struct console *co)
{
	for (size_t i = 0; i < problems_count(co->world.problems); i++)
		if (problems_at(co->world.problems, i)->kind == PROBLEM_ORPHAN_ADOPTED)
			return problems_at(co->world.problems, i);
	return NULL;
}

const char *runs_leftovers_obstacle(const struct console *co)
{
	if (!leftover_replicas(co))
		return "No leftover replica is known.";
	return NULL;
}

void runs_open_leftovers(struct console *co)
{
	console_open(co, &problem_page, leftover_replicas(co)->key);
}

void runs_open_here(struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (entry)
		runs_open(co, entry->id);
	else
		console_view(co, &runs_list);
}

const char *runs_entry_obstacle(const struct console *co)
{
	if (!runs_entry_here(co))
		return "No run is under the cursor.";
	return NULL;
}

void runs_open_report(struct console *co)
{
	screens_push(&co->st, &report_page, runs_entry_here(co)->id, session_now(co->ss));
}

const char *runs_undo_obstacle(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (run_entry_is_open(entry))
		return "The run hasn't ended. Finish, cancel or close it first.";
	if (!entry || !entry->run || !run_can_undo(entry->run))
		return "Nothing to undo: no partition is known to have moved.";
	return NULL;
}

const char *runs_steering_obstacle(const struct console *co)
{
	if (!run_entry_is_open(runs_entry_here(co)))
		return "This needs an open run.";
	return NULL;
}

const char *runs_throttle_obstacle(const struct console *co)
{
	const struct move *mv = runs_move_here(co);

	if (mv && move_is_active(mv) && !runs_entry_here(co))
		return NULL;
	return runs_steering_obstacle(co);
}

/* ---- for rows with STEERS_RUN, so the run is open ---- */

static bool can_resume(const struct run_entry *entry)
{
	const struct run *run = entry->run;
	const struct driver_status *status = run_entry_status(entry);
	/* The holder may not have posted its status yet. */
	bool may_wait = !status || status->has_closed_gate;

	return entry->held == HELD_BY_NONE || run_entry_allows_takeover(entry) ||
		run->mode != RUN_ACTIVE || may_wait || run_awaits_confirmation(run) ||
		run_blocking_group(run);
}

const char *runs_resume_obstacle(const struct console *co)
{
	if (!can_resume(runs_entry_here(co)))
		return "The run isn't paused.";
	return NULL;
}

const char *runs_pause_obstacle(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (entry->run->mode == RUN_PAUSED && !entry->has_orders && !entry->run->has_open_order)
		return "The run is paused.";
	return NULL;
}

const char *runs_cancel_full_obstacle(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);
	const struct driver_status *status = run_entry_status(entry);

	if (status && !status->has_full_dir && entry->run->mode == RUN_ACTIVE)
		return "No copy of this run goes into a full log dir.";
	return NULL;
}

const char *runs_pacing_obstacle(const struct console *co)
{
	if (runs_entry_here(co)->run->settings.plan.throttle == 0)
		return "{Throttle} and type a rate first.";
	return NULL;
}

const char *runs_close_obstacle(const struct console *co)
{
	struct err err = { 0 };

	if (!run_may_close(runs_entry_here(co)->run, session_cluster(co->ss), &err))
		return arena_strdup(co->ar, err.text);
	return NULL;
}
