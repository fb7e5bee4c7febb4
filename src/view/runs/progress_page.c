/* SPDX-License-Identifier: Apache-2.0 */
/* The page of a run. Step 4 shows its progress and what comes next, step 5 its result. */
#include <ctype.h>

#include "core/run/run_counts.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_report.h"
#include "view/runs/run_views.h"

enum { ERRORS_SHOWN = 3 };

static const char *next_text(
	struct view *view, const struct run_entry *entry, const char *after_stuck)
{
	const struct run *run = entry->run;

	if (entry->is_stalled)
		return run_stalled_text(entry, view->page.text);
	if (entry->status && entry->status->has_full_dir)
		return "Press F to cancel the copies into the full disk, or free space and press c "
		       "to continue.";
	if (run->mode == RUN_PAUSED)
		return "Press c to continue. A paused run doesn't finish without kafops, and "
		       "stays paused after you quit.";
	if (entry->held == HELD_BY_NONE)
		return run_keys_text(run, view->cl, view->page.text);
	if (run->mode == RUN_CANCELLING)
		return "kafops restores the original replicas, then the throttles.";
	if (run->mode == RUN_STOPPING)
		return "The moving partitions finish, and no others start. Then kafops restores "
		       "the throttles. Press c to continue the run instead.";
	if (run_awaits_confirmation(run))
		return "The run stops after the moving partitions. Press c to confirm its topics.";
	if (run_needs_continue(run))
		return "The run stops after the moving partitions. Press t to set the throttle "
		       "again and retry, or c to continue at your own risk.";
	if (entry->status && entry->status->has_closed_gate)
		return "The run continues by itself when this is resolved. Press c to continue "
		       "anyway.";
	if (entry->status && entry->status->blocker)
		return "The run continues by itself when this is resolved.";
	if (after_stuck)
		return after_stuck;
	if (entry->status && entry->status->pace)
		return entry->status->pace;
	if (run->by_state[PART_WAITING] > 0)
		return "When a partition is done, kafops starts the next one.";
	return "When all partitions are done, kafops verifies the result and restores the "
	       "throttles.";
}

/* Returns what happens next. A move's own advice doesn't fit here, where C cancels the whole run.
 */
static const char *put_stuck(struct view *view, const struct progress *pr)
{
	struct page *pg = &view->page;
	const struct move *mv = pr->stuck;
	struct move_advice advice = move_advice(view->cl, mv, pg->text);
	size_t n = pr->n_stuck;

	view_append(view, "; %s %s stuck", view_counted(view, n, "move"), n > 1 ? "are" : "is");
	view->head[view->n_head - 1].style = CELL_WRONG;
	page_printf(pg, "STUCK", CELL_WRONG, "%s %d%s: %s", mv->topic, mv->partition,
		n > 1 ? ", for example" : "", advice.why);
	if (mv->blocker == MOVE_BROKER_DOWN)
		page_printf(pg, "DO", CELL_NORMAL,
			"Start broker %d. If it is lost, press Enter, cancel each stuck move with "
			"C, and plan again.",
			mv->waits_for);
	else
		page_text(
			pg, "DO", "Press Enter, and open the move to see what helps.", CELL_NORMAL);
	return advice.next;
}

static void put_errors(struct page *pg, const struct run *run)
{
	size_t n = 0;

	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if ((part->state == PART_FAILED || part->state == PART_REFUSED) &&
			n++ < ERRORS_SHOWN)
			page_printf(pg, n == 1 ? "FAILED" : "", CELL_WRONG, "%s %d: %s",
				part->target.topic, part->target.partition, why_text(part->error));
	}
	if (n > ERRORS_SHOWN)
		page_printf(pg, "", CELL_WRONG, "and %zu more. Press r for the report.",
			n - ERRORS_SHOWN);
}

static void put_open(struct view *view, const struct run_entry *entry)
{
	struct progress pr = progress_of(view->world->moves, NULL, entry, view->now);
	const struct run *run = entry->run;
	struct page *pg = &view->page;
	bool is_paused = run->mode == RUN_PAUSED;
	const char *after_stuck = NULL;

	if (entry->status && (!is_paused || entry->status->has_full_dir))
		page_text(pg, "WHY", entry->status->blocker, CELL_DEGRADED);
	if (run->is_cancelled_elsewhere && run->mode == RUN_STOPPING)
		page_text(
			pg, "WHY", "Another tool has cancelled a move of this run.", CELL_DEGRADED);
	if (pr.stuck && !is_paused)
		after_stuck = put_stuck(view, &pr);
	if (pr.sum.total > 0 || !pr.has_all_sizes)
		view_line(view, CELL_NORMAL, "%s", progress_text(&pr, view->now, pg->text));
	if (is_paused && run_counts_of(run, view->cl).moving > 0)
		page_text(pg, "PAUSE", progress_floor_text(&pr, pg->text), CELL_DEGRADED);
	page_text(pg, "NEXT", next_text(view, entry, after_stuck),
		is_paused ? CELL_DEGRADED : CELL_NORMAL);
	put_errors(pg, run);
	run_put_unmet(pg, run, view->cl);
	if (entry->held == HELD_BY_OTHER)
		page_printf(pg, "DRIVER", CELL_NORMAL, "%s. %s",
			entry->holder ? entry->holder : "unknown",
			entry->has_orders ? "Your request is pending there."
					  : "The run continues if you quit this console.");
	if (entry->held == HELD_BY_US && !is_paused)
		page_text(pg, "STOP",
			"You can quit at any time. Kafka finishes the moving partitions. The "
			"throttles stay until you resume the run in view 7.",
			CELL_NORMAL);
	page_printf(pg, "THROTTLE", CELL_NORMAL, "%s%s", run_throttle_text(run, pg->text),
		is_paused ? ", after the pause" : "");
}

static const char *restore_text(const struct run *run)
{
	if (run->n_rates == 0)
		return "The run has set no throttle.";
	if (run->is_closed)
		return "The run was closed. kafops has restored the throttles that it could.";
	return run->settings.preserves_throttles ? "The run's throttles stay, as requested."
						 : "The run's throttles are removed.";
}

static void put_result(struct view *view, const struct run *run)
{
	struct page *pg = &view->page;
	char took[UNITS_TEXT_MAX], at[UNITS_TEXT_MAX];
	size_t n_done = run->by_state[PART_DONE];

	view_append(view, "; ended %s, after %s", units_moment(at, run->ended_at, view->now),
		units_dur(took, run->ended_at.ms - run->started_at.ms));
	page_text(pg, "GOAL", run_goal_text(run, view->cl, pg->text),
		run->is_goal_missed ? CELL_DEGRADED : CELL_NORMAL);
	if (n_done > 0)
		page_printf(pg, "VERIFIED", CELL_NORMAL,
			"%s reached the planned replicas and log dirs.",
			view_counted(view, n_done, "partition"));
	put_errors(pg, run);
	run_put_unmet(pg, run, view->cl);
	page_text(pg, "THROTTLE", restore_text(run), CELL_NORMAL);
	page_printf(pg, "NEXT", CELL_NORMAL, "Press r to read the report, or w to save it.%s",
		run_can_undo(run) ? " Press u to plan the undo." : "");
}

static void put_transcript(struct view *view, const struct run *run)
{
	struct page *pg = &view->page;

	page_gap(pg);
	for (size_t i = 0; i < run->n_notes; i++) {
		const struct run_note *note = &run->notes[run->n_notes - 1 - i];

		page_text(pg,
			units_moment(arena_alloc(pg->text, UNITS_TEXT_MAX), note->at, view->now),
			note->text, plan_severity_style(note->severity));
	}
}

static void put_state(struct view *view, const struct run_entry *entry)
{
	struct cell state = run_entry_state(entry);
	struct page *pg = &view->page;
	char *word = arena_strdup(pg->text, state.text);

	for (char *at = word; *at; at++)
		*at = (char)toupper((unsigned char)*at);
	view_line(view, state.style, "%s   %s: %s", word, run_entry_name(entry, pg->text),
		entry->run ? run_done_text(entry->run, view->cl, pg->text)
			   : "its state is unknown");
	page_text(pg, "ERROR", entry->error, CELL_WRONG);
	page_text(pg, "REFUSED", entry->refusal, CELL_WRONG);
}

static void describe(struct view *view)
{
	const struct run_entry *entry = run_entry_named(view->world->runs, view->arg);
	const struct run *run = entry ? entry->run : NULL;
	char at[UNITS_TEXT_MAX];

	plan_put_steps(
		view, run && run->by_state[PART_WAITING] + run_count_started(run) == 0 ? 5 : 4);
	view_empty(view, "The runs folder no longer lists the run %s.", view->arg);
	if (entry)
		put_state(view, entry);
	if (!run)
		return;
	if (run_entry_is_open(entry))
		put_open(view, entry);
	else
		put_result(view, run);
	page_text(&view->page, "REPORT", entry->report_path, CELL_NORMAL);
	page_printf(&view->page, "STARTED", CELL_NORMAL, "%s by %s on %s, as %s",
		units_moment(at, run->started_at, view->now), run->user ? run->user : "?",
		run->host ? run->host : "?", entry->id);
	put_transcript(view, run);
}

const struct view_type progress_page = {
	.tab = "plan",
	.where = IN_PROGRESS,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.is_text = true,
	.describe_on = VIEW_RUNS | VIEW_MOVES | VIEW_WIDTH | CHG_BROKERS | CHG_DISKS,
	.describe = describe,
	.label_columns = 10,
	.write = run_put_report,
};
