/* SPDX-License-Identifier: Apache-2.0 */
/* Step 4 of a plan: the progress of its run, and at the end the verified result. */
#include <ctype.h>
#include <limits.h>
#include <string.h>

#include "base/utf8.h"
#include "core/health/report.h"
#include "core/run/alarm.h"
#include "core/run/run_counts.h"
#include "view/list/advice.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"
#include "view/polled/eligible_text.h"
#include "view/runs/run_report.h"
#include "view/runs/run_views.h"

enum { ERRORS_SHOWN = 3, LOG_ROWS_MIN = 3, BAR_MIN = 10, BAR_MAX = 100, END_COLUMNS = 24 };
enum { MOVE_ROWS_MIN = 4, BROKERS_FROM_ROWS = 30 };
enum { BOTTLENECK_SECONDS = 11 }; /* a run that ends sooner has none worth naming */

/* NULL while the run needs nothing. */
static const char *next_text(
	struct view *view, const struct run_entry *entry, const char *after_stuck)
{
	const struct driver_status *status = run_entry_status(entry);
	const struct run *run = entry->run;

	bool is_pausing = run->mode == RUN_PAUSED && run->has_open_order;

	if (is_pausing && (run_entry_allows_takeover(entry) || entry->held == HELD_BY_NONE))
		return "The copies may still have their rate. {Pause-run} to repeat the pause in a "
		       "new process.";
	if (run_entry_allows_takeover(entry))
		return "{Resume} to take over the run in a new process. A pause, a new throttle or "
		       "a "
		       "cancel takes over too.";
	if (is_pausing)
		return "kafops is setting the low rate on the brokers.";
	if (status && status->has_full_dir)
		return "{Cancel-full} to cancel the copies into the full disk, or free space and "
		       "{resume} to resume. Otherwise kafops cancels the copies within a minute.";
	if (run->mode == RUN_PAUSED)
		return "{Resume} to resume. The run stays paused after you quit.";
	if (entry->held == HELD_BY_NONE)
		return run_keys_text(run, view->cl, view->page.text);
	if (run->mode == RUN_CANCELLING)
		return "kafops restores the original replicas, then the throttles.";
	if (run->mode == RUN_STOPPING)
		return "The moving partitions finish, and no others start. Then kafops restores "
		       "the throttles. {Resume} to resume the run instead.";
	if (run_awaits_confirmation(run))
		return "The run stops after the moving partitions. {Resume} to confirm its topics.";
	if (run_needs_continue(run))
		return "The run stops after the moving partitions. {Throttle} to set the throttle "
		       "again and retry, or {resume} to resume at your own risk.";
	if (status && status->has_closed_gate)
		return "The run resumes by itself when this is resolved. {Resume} to resume "
		       "anyway.";
	if (status && status->blocker)
		return "The run resumes by itself when this is resolved.";
	return after_stuck;
}

/* A console that can't steer the run says so, in place of the sentences with keys. */
static const char *usable_advice(struct view *view, const char *text)
{
	const char *refusal = view->world->form ? view->world->form->refusal : NULL;
	const char *end = text ? strchr(text, '{') : NULL;

	if (!refusal || !end)
		return advice_text(view, text, view->page.text);
	while (end > text && end[-1] != '.')
		end--;
	if (end == text)
		return refusal;
	return arena_printf(view->page.text, "%.*s %s", (int)(end - text), text, refusal);
}

/* Returns what happens next. A move's own advice doesn't fit here, where C cancels the whole run.
 */
static const char *put_stuck(struct view *view, const struct progress *pr)
{
	struct page *pg = &view->page;
	const struct move *mv = pr->stuck;
	struct move_advice advice = move_advice(view->cl, mv, pg->text);
	const char *caution = start_caution(view->cl, mv->waits_for, pg->text);
	size_t n = pr->n_stuck;

	view_append(view, "; %s %s stuck", view_counted(view, n, "move"), n > 1 ? "are" : "is");
	view->head[view->n_head - 1].style = CELL_WRONG;
	page_printf(pg, "STUCK", CELL_WRONG, "%s %d%s: %s", mv->topic, mv->partition,
		n > 1 ? ", for example" : "", advice.why);
	if (mv->blocker == MOVE_BROKER_DOWN && caution)
		page_text(pg, "DO", caution, CELL_NORMAL);
	else if (mv->blocker == MOVE_BROKER_DOWN)
		page_printf(pg, "DO", CELL_NORMAL,
			"Start broker %d. If it is lost, press Enter, cancel each stuck move with "
			"C, and plan again.",
			mv->waits_for);
	else
		page_text(
			pg, "DO", "Press Enter, and open the move to see what helps.", CELL_NORMAL);
	return advice.next;
}

static void put_leader_throttle(struct page *pg, const struct progress *pr)
{
	page_printf(pg, "SLOW", CELL_DEGRADED,
		"Broker %d has a leader throttle of %s/s that this run didn't set. It slows the "
		"copies from that broker. Type :throttles to see how to remove it.",
		pr->leader, UNITS_BYTES(pr->leader_rate));
}

static void put_outrun(struct view *view, const struct move *mv)
{
	struct page *pg = &view->page;

	page_printf(pg, "SLOW", CELL_DEGRADED, "%s %d: %s %s", mv->topic, mv->partition,
		move_advice(view->cl, mv, pg->text).why,
		usable_advice(view, "{Throttle} to raise the throttle."));
}

static void put_errors(struct view *view, const struct run *run)
{
	struct page *pg = &view->page;
	size_t n = 0;

	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if ((part->state == PART_FAILED || part->state == PART_REFUSED) &&
			n++ < ERRORS_SHOWN)
			page_printf(pg, n == 1 ? "FAILED" : "", CELL_WRONG, "%s %d: %s",
				part->target.topic, part->target.partition, why_text(part->error));
	}
	if (n > ERRORS_SHOWN)
		page_printf(pg, "", CELL_WRONG, "and %zu more. %s", n - ERRORS_SHOWN,
			view_advice(view, "{Report} for the report."));
}

static bool shows_blocker(const struct run *run, const struct driver_status *status)
{
	if (status->cannot_act || status->has_full_dir)
		return true;
	return !status->is_giving_way && (run->mode != RUN_PAUSED || run->has_open_order);
}

static void put_advice(struct view *view, const struct run_entry *entry, const struct progress *pr)
{
	const struct run *run = entry->run;
	struct page *pg = &view->page;
	bool is_paused = run->mode == RUN_PAUSED;
	const struct driver_status *status = run_entry_status(entry);
	const char *after_stuck = NULL;

	struct run_alarm alarm = run_alarm_of(entry, pg->text);

	if (entry->is_stalled || entry->held == HELD_BY_NONE)
		page_text(pg, "WHY", alarm.detail, CELL_DEGRADED);
	else if (status && shows_blocker(run, status))
		page_text(pg, "WHY", status->blocker, CELL_DEGRADED);
	if (run_entry_stuck_text(entry) && !pr->stuck && !str_same(status->stuck, status->blocker))
		page_text(pg, "WHY", status->stuck, CELL_DEGRADED);
	if (!status && entry->held == HELD_BY_OTHER && !is_paused)
		page_text(pg, "WHY", run_noted_blocker(run), CELL_DEGRADED);
	if (run->is_cancelled_elsewhere && run->mode == RUN_STOPPING)
		page_text(
			pg, "WHY", "Another tool has cancelled a move of this run.", CELL_DEGRADED);
	if (!is_paused) {
		page_text(pg, "GIVE WAY", run_give_way_text(entry, view->now, pg->text),
			run->n_groups > 0 || run->lacks_groups ? CELL_DEGRADED : CELL_NORMAL);
		page_text(pg, "TIMETABLE", run_timetable_text(entry, view->now, pg->text),
			CELL_NORMAL);
	}
	if (pr->stuck && !is_paused)
		after_stuck = put_stuck(view, pr);
	if (pr->outrun && !is_paused)
		put_outrun(view, pr->outrun);
	if (pr->leader_rate > 0 && !is_paused)
		put_leader_throttle(pg, pr);
	if (is_paused && !run->has_open_order && run_counts_of(run, view->cl).moving > 0)
		page_text(pg, "PAUSE", progress_floor_text(pr, pg->text), CELL_DEGRADED);
	page_text(pg, "NEXT", usable_advice(view, next_text(view, entry, after_stuck)),
		is_paused ? CELL_DEGRADED : CELL_NORMAL);
	put_errors(view, run);
	run_put_unmet(pg, run, view->cl);
	if (entry->held == HELD_BY_OTHER && entry->awaits_effect)
		page_text(pg, "PENDING", "The run's process hasn't received your request yet.",
			CELL_NORMAL);
}

/* The bar and the figures, with the end and the health in a column at their right. */
static void put_progress(struct view *view, const struct run_entry *entry,
	const struct progress *pr, const char *wait)
{
	const struct world_facts *world = view->world;
	const struct health_input in = { view->cl, world->policy, world->problems, world->deletions,
		.moves = world->moves };
	struct page *pg = &view->page;
	struct health_report health = health_report_of(&in, pg->text);
	enum cell_style style = health.headline == HEADLINE_UNHEALTHY ? CELL_WRONG : CELL_DEGRADED;
	int room = pg->width - END_COLUMNS - (int)sizeof(" [] 100%  ");
	struct cell bar = run_bar(entry->run, pr,
		room < BAR_MIN           ? BAR_MIN
			: room > BAR_MAX ? BAR_MAX
					 : room,
		pg->text);
	bool has_data = pr->sum.total > 0 || !pr->has_all_sizes;
	const char *figures = "no data to copy";
	const char *end = wait ? wait : "";
	struct cell line = bar;

	if (has_data)
		figures = wait ? progress_bytes_text(pr, pg->text)
			       : progress_text(pr, view->now, pg->text);
	if (!wait && (has_data || pr->sum.eta.latest.ms))
		end = run_end_text(pr, view->now, pg->text);
	cell_printf(&line, pg->text, CELL_HEADING, "   %s", end);
	view_line_cell(view, line);
	view_line(view, CELL_NORMAL, "%-*s   cluster %s", (int)utf8_columns(bar.text), figures,
		health.headline == HEADLINE_HEALTHY ? "healthy" : headline_word(health.headline));
	if (health.headline != HEADLINE_HEALTHY)
		page_text(pg, "CLUSTER", health.summary, style);
}

/* The rows that are left above the log. */
static int room_of(const struct view *view)
{
	if (view->height == 0)
		return INT_MAX;
	return view->height - (int)(view->n_head + view->page.n_rows) - 2 - LOG_ROWS_MIN;
}

static void put_bottleneck(struct view *view, const struct run *run, const struct progress *pr)
{
	double seconds = (double)(pr->sum.eta.likely.ms - run->started_at.ms) / 1000;
	const char *text = bottleneck_text(&pr->bottleneck, view->page.text);

	if (text && seconds >= BOTTLENECK_SECONDS)
		view_line(view, CELL_NORMAL, "The limit is %s.", text);
}

/* Returns the brokers that have no room above the log. */
static struct run_lanes put_open(struct view *view, const struct run_entry *entry)
{
	struct page *pg = &view->page;
	const char *wait_reason = NULL; /* why a broker waits */
	struct own_moves own = run_moves_of(view, entry);
	struct run_lanes lanes;
	struct progress pr =
		progress_by_broker(view->world->moves, entry, view->now, &lanes, pg->text);

	put_advice(view, entry, &pr);
	put_progress(view, entry, &pr, run_wait_text(entry, own, pg->text));
	put_bottleneck(view, entry->run, &pr);
	if (pg->n_rows > 0 && lanes.n > 0)
		page_gap(pg);
	const struct driver_status *status = run_entry_status(entry);

	if (status && status->is_reading)
		wait_reason = status->wait_reason;
	for (size_t i = 0; status && i < lanes.n; i++)
		if (status->is_measuring || (lanes.v[i].has_work && !lanes.v[i].has_started))
			wait_reason = status->wait_reason;
	lanes = run_put_lanes(view, entry->run, lanes, room_of(view) - MOVE_ROWS_MIN);
	page_text(pg, "", wait_reason, CELL_DIM);
	run_put_moves(view, own, room_of(view));
	if (view->height >= BROKERS_FROM_ROWS)
		run_put_brokers(view, entry->run, room_of(view));
	return lanes;
}

static const char *restore_text(const struct run *run, struct arena *ar)
{
	struct ids brokers = { 0 };
	const char *text = "The run's throttles are removed.";

	if (run->n_rates == 0)
		return "The run has set no throttle.";
	if (run->is_closed)
		return "The run was closed. kafops has restored the throttles that it could.";
	if (run->settings.preserves_throttles)
		return "The run's throttles stay, as requested.";
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].before && run->rates[i].is_restored)
			ids_add(&brokers, run->rates[i].broker);
	if (brokers.n > 0)
		text = arena_printf(ar,
			"kafops restored the earlier throttle of broker%s %s. Type :throttles to "
			"review it.",
			brokers.n > 1 ? "s" : "", ids_text(brokers.v, brokers.n, ar));
	ids_fini(&brokers);
	return text;
}

/* Of the first partition that has one, such as a higher min ISR. */
static void put_cancel_reason(struct page *pg, const struct run *run, const char *label)
{
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++)
		if (part->state == PART_CANCELLED && part->error) {
			page_printf(pg, label, CELL_DEGRADED, "%s %d: %s", part->target.topic,
				part->target.partition, part->error);
			return;
		}
}

static void put_retirement(struct view *view, const struct run *run)
{
	const char *last = behaviour_of(view->cl)->keeps_registrations
		? "press U there to unregister it"
		: "choose \"Forget broker\" in its line of view 1";

	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];

		if (br->up && run_has_emptied(run, br))
			page_printf(&view->page, "RETIRE", CELL_NORMAL,
				"Check in view 3 that broker %d is safe to stop. Stop it, then %s.",
				br->id, last);
	}
}

static void put_result(struct view *view, const struct run *run)
{
	struct page *pg = &view->page;
	size_t n_done = run->by_state[PART_DONE];
	const char *restored = run_restored_text(run, view->cl, pg->text);

	view_append(view, "; ended %s, after %s", UNITS_MOMENT(run->ended_at, view->now),
		UNITS_DUR(run->ended_at.ms - run->started_at.ms));
	page_text(pg, "CANCELLED", restored, CELL_NORMAL);
	put_cancel_reason(pg, run, restored ? "" : "CANCELLED");
	page_text(pg, "GOAL", run_goal_text(run, view->cl, pg->text),
		run->is_goal_missed ? CELL_DEGRADED : CELL_NORMAL);
	if (n_done > 0)
		page_printf(pg, "VERIFIED", CELL_NORMAL,
			"%s reached the planned replicas and log dirs.",
			view_counted(view, n_done, "partition"));
	put_errors(view, run);
	run_put_unmet(pg, run, view->cl);
	page_text(pg, "THROTTLE", restore_text(run, pg->text), CELL_NORMAL);
	put_retirement(view, run);
	page_text(pg, "NEXT",
		view_advice(view,
			"{Copy-summary} to copy a summary for the ticket, or {report} to read and "
			"save the report.%s",
			run_can_undo(run) ? " {Undo-run} to plan the undo." : ""),
		CELL_NORMAL);
}

static void put_log(struct view *view, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	struct page *pg = &view->page;

	if (pg->n_rows > 0)
		page_gap(pg);
	for (size_t i = run->n_notes; i-- > 0;)
		if (!run_note_is_routine(&run->notes[i]))
			page_text(pg,
				units_moment(arena_alloc(pg->text, UNITS_TEXT_MAX),
					run->notes[i].at, view->now),
				run->notes[i].text, plan_severity_style(run->notes[i].severity));
	page_printf(pg, "", CELL_DIM, "Run %s, by %s on %s.", entry->id,
		run->user ? run->user : "?", run->host ? run->host : "?");
	if (entry->held == HELD_BY_OTHER && entry->holder)
		page_printf(pg, "", CELL_DIM, "Driver: %s.", entry->holder);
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
	if (!entry->is_only_saved)
		page_text(pg, "REFUSED", entry->refusal, CELL_WRONG);
}

static void describe(struct view *view)
{
	const struct run_entry *entry = run_entry_named(view->world->runs, view->arg);
	const struct run *run = entry ? entry->run : NULL;
	struct run_lanes more = { 0 };

	plan_put_steps(view, 4);
	view_empty(view, "The runs folder no longer lists the run %s.", view->arg);
	if (entry)
		put_state(view, entry);
	if (!run)
		return;
	if (run_entry_is_open(entry))
		more = put_open(view, entry);
	else
		put_result(view, run);
	page_text(&view->page, "REPORT", entry->report_path, CELL_NORMAL);
	put_log(view, entry);
	if (more.n > 0)
		page_gap(&view->page);
	run_put_lanes(view, run, more, INT_MAX);
}

const struct view_type progress_page = {
	.tab = "plan",
	.where = IN_PROGRESS,
	.asks = ASK_DISKS | ASK_REASSIGNING,
	.is_text = true,
	.side = &run_health_pane,
	.describe_on = VIEW_RUNS | VIEW_MOVES | VIEW_WIDTH | CHG_BROKERS | CHG_DISKS,
	.describe = describe,
	.label_columns = 10,
	.copy = run_put_ticket,
	.write = run_put_report,
};
