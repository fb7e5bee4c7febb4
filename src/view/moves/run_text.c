/* SPDX-License-Identifier: Apache-2.0 */
/* Joins a run with the moves in the cluster, and names its state. */
#include "view/moves/run_text.h"

#include <string.h>

#include "core/run/run_counts.h"
#include "core/throttles/lag_limit.h"
#include "core/throttles/throttle_advice.h"

bool run_entry_is_open(const struct run_entry *entry)
{
	return entry && entry->run && entry->run->ended_at.ms == 0;
}

const struct run_entry *run_entry_named(const struct run_list *list, const char *id)
{
	for (size_t i = 0; list && i < list->n; i++)
		if (str_same(list->v[i].id, id))
			return &list->v[i];
	return NULL;
}

const struct run_entry *run_entry_open_at(const struct run_list *list, size_t i)
{
	for (size_t at = 0; list && at < list->n; at++)
		if (run_entry_is_open(&list->v[at]) && i-- == 0)
			return &list->v[at];
	return NULL;
}

/* NULL if the move was before the run sent its partition, or after the partition ended. */
static const struct run_part *part_of(const struct run *run, const struct move *mv)
{
	const struct run_part *part = run ? run_find(run, mv->topic, mv->partition) : NULL;

	if (!part || part->sent_at.ms == 0 || mv->phase == MOVE_LEFTOVER)
		return NULL;
	if (move_has_ended(mv) && move_phase_since(mv).ms < part->sent_at.ms)
		return NULL;
	return part->state < PART_DONE ||
			(move_has_ended(mv) && mv->steps[0].at.ms <= part->ended_at.ms)
		? part
		: NULL;
}

const struct run_entry *move_owner(const struct run_list *list, const struct move *mv)
{
	for (size_t i = 0; list && i < list->n; i++)
		if (part_of(list->v[i].run, mv) && !list->v[i].run->only_cancels)
			return &list->v[i];
	return NULL;
}

bool move_is_on_hold(const struct run_list *list, const struct move *mv)
{
	const struct run_entry *owner = move_owner(list, mv);

	return owner && (owner->run->mode == RUN_PAUSED || run_entry_stuck_text(owner));
}

const struct run_entry *plan_owner(const struct run_list *list, const struct plan *plan)
{
	const struct run_entry *owner = NULL;

	for (size_t i = 0; i < plan->n && !owner; i++)
		owner = run_list_owner(list, plan->v[i].topic, plan->v[i].partition);
	return owner;
}

static struct cell end_state(const struct run *run)
{
	if (run->by_state[PART_FAILED] + run->by_state[PART_REFUSED] > 0)
		return cell_of(CELL_WRONG, "failed");
	return cell_of(CELL_NORMAL, run->by_state[PART_DONE] < run->n_parts ? "cancelled" : "done");
}

struct cell run_entry_state(const struct run_entry *entry)
{
	const struct run *run = entry->run;

	if (!run)
		return cell_of(CELL_WRONG, "unreadable");
	if (!run_entry_is_open(entry))
		return end_state(run);
	if (entry->is_stalled)
		return cell_of(CELL_DEGRADED, "stalled");
	if (run->mode == RUN_PAUSED)
		return cell_of(CELL_DEGRADED, run->has_open_order ? "pausing" : "paused");
	if (!run_entry_has_driver(entry))
		return cell_of(CELL_DEGRADED,
			run->mode == RUN_STOPPING && run_count_started(run) == 0 ? "stopped"
										 : "unfinished");
	if (run_entry_stuck_text(entry))
		return cell_of(CELL_DEGRADED, "stuck");
	if (run->mode != RUN_ACTIVE)
		return cell_of(CELL_BUSY, run_mode_names[run->mode]);
	if (entry->error || run_entry_has_blocker(entry))
		return cell_of(CELL_DEGRADED, "waiting");
	if (run_entry_status(entry) && run_entry_status(entry)->phase == DRIVER_VERIFYING)
		return cell_of(CELL_BUSY, "verifying");
	return cell_of(CELL_BUSY, "running");
}

const char *run_entry_name(const struct run_entry *entry, struct arena *ar)
{
	return arena_strndup(ar, entry->id, run_name_length(entry->id));
}

const char *run_ended_text(const struct run_entry *entry, struct arena *ar)
{
	const struct run *run = entry->run;
	struct cell state = run_entry_state(entry);

	if (run && run->only_cancels && run->by_state[PART_CANCELLED] > 0 &&
		state.style == CELL_NORMAL)
		return arena_printf(ar, "Cancelled the move of %s.",
			str_counted(ar, run->by_state[PART_CANCELLED], "partition"));
	return arena_printf(ar, "Run %s: %s.", run_entry_name(entry, ar), state.text);
}

size_t run_count_started(const struct run *run)
{
	size_t n = 0;

	for (enum part_state state = PART_SUBMITTED; state < PART_DONE; state++)
		n += run->by_state[state];
	return n;
}

static void put_count(struct strbuf *out, size_t n, const char *state)
{
	if (n > 0)
		strbuf_printf(out, ", %s %s", UNITS_COUNT((int64_t)n), state);
}

const char *run_done_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	struct run_counts counts = run_counts_of(run, cl);
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s of %s done", UNITS_COUNT((int64_t)run->by_state[PART_DONE]),
		UNITS_COUNT((int64_t)run->n_parts));
	put_count(&text, counts.moving, "moving");
	put_count(&text, counts.starting, "starting");
	put_count(&text, counts.to_verify, "to verify");
	put_count(&text, counts.cancelling, "being cancelled");
	put_count(&text, counts.unknown, "unknown");
	for (enum part_state state = PART_DONE + 1; state < PART_STATES; state++)
		put_count(&text, run->by_state[state], part_state_names[state]);
	return strbuf_to_arena(&text, ar);
}

int run_percent(const struct run *run, const struct progress *pr)
{
	bool has_bytes = pr->has_all_sizes && pr->sum.total > 0;
	int64_t done = has_bytes ? pr->sum.done : (int64_t)run->by_state[PART_DONE];
	int64_t total = has_bytes ? pr->sum.total : (int64_t)run->n_parts;
	int percent = total > 0 ? disk_percent(done, total) : 0;

	if (percent >= 100 && run->by_state[PART_DONE] < run->n_parts)
		percent = 99;
	return percent;
}

struct cell run_bar(const struct run *run, const struct progress *pr, int columns, struct arena *ar)
{
	int percent = run_percent(run, pr);
	struct cell bar =
		cell_meter(ar, pr->stuck ? CELL_DEGRADED : CELL_BUSY, percent, 100, columns);

	cell_printf(&bar, ar, CELL_HEADING, " %3d%%", percent);
	return bar;
}

static const char *minute_text(wall_ms at, struct arena *ar)
{
	return arena_printf(ar, "%.5s", UNITS_CLOCK(at));
}

/* A time of day alone is clear only within a day. After three days, it says nothing. */
const char *run_end_text(const struct progress *pr, wall_ms now, struct arena *ar)
{
	enum { DAY_MS = 86400000, MINUTE_MS = 60000 };
	const struct eta *eta = &pr->sum.eta;
	const char *first = minute_text(wall_latest(eta->earliest, now), ar);
	const char *last = minute_text((wall_ms){ eta->latest.ms + MINUTE_MS - 1 }, ar);
	wall_ms end = pr->has_all_times ? eta->latest : eta->earliest;

	if (end.ms <= now.ms)
		return "end unknown";
	if (end.ms - now.ms < DAY_MS - MINUTE_MS)
		return pr->has_all_times ? arena_printf(ar, "ends %s to %s", first, last)
					 : arena_printf(ar, "ends after %s", first);
	end = pr->has_all_times ? eta->likely : end;
	if (end.ms - now.ms >= 3 * (dur_ms)DAY_MS)
		return arena_printf(ar, "ends in %s %s", pr->has_all_times ? "about" : "over",
			UNITS_AGE(end.ms - now.ms));
	return arena_printf(ar, "ends %s %s, in %s", pr->has_all_times ? "near" : "after",
		minute_text(end, ar), UNITS_AGE(end.ms - now.ms));
}

static const char *rate_text(int64_t rate, const char *scope, struct arena *ar)
{
	return rate > 0 ? arena_printf(ar, "%s %s", throttle_rate_text(rate, ar), scope) : NULL;
}

const char *run_throttle_text(const struct run *run, struct arena *ar)
{
	const char *brokers = rate_text(run_throttle_now(run), "per broker", ar);
	const char *dirs = rate_text(run->settings.plan.dir_throttle, "between log dirs", ar);

	if (!run_has_copy(run, COPY_BETWEEN_DIRS))
		return brokers ? brokers : "none";
	if (!run_has_copy(run, COPY_BETWEEN_BROKERS) || (!brokers && !dirs))
		return dirs ? dirs : "none";
	return arena_printf(ar, "%s, %s", brokers ? brokers : "none between brokers",
		dirs ? dirs : "none between log dirs");
}

const char *run_timetable_text(const struct run_entry *entry, wall_ms now, struct arena *ar)
{
	const struct run *run = entry->run;

	if (!run->settings.plan.timetable)
		return NULL;
	if (entry->held == HELD_BY_NONE)
		return arena_printf(ar, "Inactive, because no process drives the run: %s",
			run->settings.plan.timetable);
	if (entry->is_stalled)
		return arena_printf(ar, "Inactive, because the driver is stalled: %s",
			run->settings.plan.timetable);
	if (entry->error && run_has_varying_rate(run))
		return "Inactive, because the run can send nothing. " RUN_RATE_STAYS;
	struct timetable tt = plan_timetable(&run->settings.plan, now);
	const struct timetable_row *row = timetable_at(&tt, now);
	const char *rate = arena_printf(ar, "%s%s",
		run->lag_throttle && run->lag_throttle < row->rate ? "Without giving way: " : "",
		throttle_rate_text(row->rate, ar));
	const char *text = row->hours
		? arena_printf(ar, "%s for %.*s.", rate, row->n_bytes, row->hours)
		: arena_printf(ar, "%s outside the timetable's hours.", rate);
	wall_ms next = timetable_next(&tt, now);

	return next.ms ? arena_printf(ar, "%s In %s, at %s: %s.", text,
				 UNITS_DUR(next.ms - now.ms + 999), timetable_clock(&tt, next, ar),
				 throttle_rate_text(timetable_at(&tt, next)->rate, ar))
		       : text;
}

/* Lower is more urgent. */
static int urgency_of(const struct run_group *group)
{
	return group->is_ignored ? 1 : group->is_behind ? 0 : group->failure ? 2 : 3;
}

static void put_group(struct strbuf *out, const struct run_group *group, size_t n_others)
{
	strbuf_printf(out, "Group %s", group->name);
	if (n_others > 0)
		strbuf_printf(out, " (and %zu more)", n_others);
	if (group->failure)
		strbuf_printf(out, " has an unknown lag: %s.", group->failure);
	else if (group->state)
		strbuf_printf(out, " is %s behind (%s).", UNITS_DUR(group->behind), group->state);
	else
		strbuf_printf(out, " is %s behind.", UNITS_DUR(group->behind));
	if (group->is_ignored)
		strbuf_put(out, " kafops ignores it until it has caught up.");
}

const char *run_give_way_text(const struct run_entry *entry, wall_ms now, struct arena *ar)
{
	const struct run *run = entry->run;
	const struct run_group *worst = NULL;
	const char *limit = run->settings.plan.give_way;
	SCOPED_STRBUF(text);

	if (!limit)
		return NULL;
	if (entry->held == HELD_BY_NONE)
		return arena_printf(ar, "Inactive, because no process drives the run: %s", limit);
	if (!run_has_copy(run, COPY_BETWEEN_BROKERS))
		return "Not needed, because the run copies nothing between brokers.";
	if (entry->error && run_has_varying_rate(run))
		return "Inactive, because the run can send nothing.";
	int n_pattern = (int)strcspn(limit, "=");

	for (size_t i = 0; i < run->n_groups; i++)
		if (!worst || urgency_of(&run->groups[i]) < urgency_of(worst))
			worst = &run->groups[i];
	if (worst)
		put_group(&text, worst, run->n_groups - 1);
	else if (run->lacks_groups)
		strbuf_printf(&text, "No group matches %.*s.", n_pattern, limit);
	else
		strbuf_printf(&text, "No group that matches %.*s is more than %s behind.",
			n_pattern, limit, limit + n_pattern + 1);
	/* A timetable can be lower still. */
	bool is_limiting = run->lag_throttle && run->lag_throttle <= run_throttle_now(run);
	const struct driver_status *status = run_entry_status(entry);

	if (is_limiting)
		strbuf_printf(&text, " The throttle is limited to %s.",
			throttle_rate_text(run->lag_throttle, ar));
	if (run_blocking_group(run))
		strbuf_printf(&text,
			" No partition starts, and the throttle %s. After %s without improvement, "
			"kafops ignores the group.",
			worst->failure ? "stays" : "halves while the copies can still finish",
			UNITS_DUR(LAG_PATIENCE_MS));
	else if (is_limiting && status && status->rises_at.ms > now.ms)
		strbuf_printf(&text, " That doubles in %s.",
			UNITS_DUR(status->rises_at.ms - now.ms + 999));
	else if (is_limiting)
		strbuf_put(&text, " That doubles in steps.");
	return strbuf_to_arena(&text, ar);
}

const char *run_left_throttle_text(const struct run_entry *entry, struct arena *ar)
{
	const struct run *run = entry->run;

	if (entry->status && entry->status->n_unlisted > 0)
		return arena_printf(ar,
			"kafops couldn't confirm the throttle of %s. Kafka may copy at full speed "
			"until you resume the run.",
			str_counted(ar, entry->status->n_unlisted, "moving partition"));
	if (!entry->status || !run_has_varying_rate(run))
		return NULL;
	return arena_printf(ar,
		entry->status->is_settled && !entry->status->lacks_throttle
			? "The throttle stays at %s until you resume the run."
			: "kafops couldn't confirm its last throttle, %s. Check it with kafops "
			  "throttles.",
		throttle_rate_text(run_throttle_now(run), ar));
}
