/* SPDX-License-Identifier: Apache-2.0 */
/* Joins a run with the moves in the cluster, and names its state. */
#include "view/moves/run_text.h"

#include <string.h>

#include "core/run/run_counts.h"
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
		return (struct cell){ "failed", CELL_WRONG };
	return (struct cell){ run->by_state[PART_DONE] < run->n_parts ? "cancelled" : "done",
		CELL_NORMAL };
}

struct cell run_entry_state(const struct run_entry *entry)
{
	const struct run *run = entry->run;

	if (!run)
		return (struct cell){ "unreadable", CELL_WRONG };
	if (!run_entry_is_open(entry))
		return end_state(run);
	if (entry->is_stalled)
		return (struct cell){ "stalled", CELL_DEGRADED };
	if (run->mode == RUN_PAUSED)
		return (struct cell){ "paused", CELL_DEGRADED };
	if (entry->held == HELD_BY_NONE)
		return (struct cell){ run->mode == RUN_STOPPING && run_count_started(run) == 0
				? "stopped"
				: "unfinished",
			CELL_DEGRADED };
	if (run->mode != RUN_ACTIVE)
		return (struct cell){ run_mode_names[run->mode], CELL_BUSY };
	if (entry->error || (entry->status ? entry->status->blocker : run_noted_blocker(run)))
		return (struct cell){ "waiting", CELL_DEGRADED };
	if (entry->status && entry->status->phase == DRIVER_VERIFYING)
		return (struct cell){ "verifying", CELL_BUSY };
	return (struct cell){ "running", CELL_BUSY };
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

const char *run_bar_text(
	const struct run *run, const struct progress *pr, int columns, struct arena *ar)
{
	bool has_bytes = pr->has_all_sizes && pr->sum.total > 0;
	int64_t done = has_bytes ? pr->sum.done : (int64_t)run->by_state[PART_DONE];
	int64_t total = has_bytes ? pr->sum.total : (int64_t)run->n_parts;
	int percent = total > 0 ? disk_percent(done, total) : 0;

	if (percent >= 100 && run->by_state[PART_DONE] < run->n_parts)
		percent = 99;
	return arena_printf(ar, "%s %3d%%", table_bar(ar, percent, 100, columns), percent);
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
	const char *brokers = rate_text(run->settings.plan.throttle, "per broker", ar);
	const char *dirs = rate_text(run->settings.plan.dir_throttle, "between log dirs", ar);

	if (!run_has_copy(run, COPY_BETWEEN_DIRS))
		return brokers ? brokers : "none";
	if (!run_has_copy(run, COPY_BETWEEN_BROKERS) || (!brokers && !dirs))
		return dirs ? dirs : "none";
	return arena_printf(ar, "%s, %s", brokers ? brokers : "none between brokers",
		dirs ? dirs : "none between log dirs");
}
