/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the ten lines of a run's report that belong in a change ticket. */
#include <string.h>

#include "base/utf8.h"
#include "core/run/unmet.h"
#include "view/moves/run_text.h"
#include "view/runs/run_report.h"

static const char *or_unknown(const char *text)
{
	return text ? text : "unknown";
}

static const char *time_text(wall_ms at, struct arena *ar)
{
	char text[UNITS_TEXT_MAX] = "";

	units_rfc3339(text, at);
	return arena_printf(ar, "%.10s %.8s", text, text + strlen("2026-01-02T"));
}

/* Without the date on the day of the run's start. */
static const char *short_time_text(const struct run *run, wall_ms at, struct arena *ar)
{
	const char *text = time_text(at, ar);
	size_t date = strlen("2026-01-02 ");

	return strncmp(text, time_text(run->started_at, ar), date) == 0 ? text + date : text;
}

static const char *end_text(const struct run *run, struct arena *ar)
{
	if (run->ended_at.ms == 0)
		return run->mode == RUN_PAUSED ? "not yet, the run is paused"
					       : "not yet, the run is open";
	return arena_printf(ar, "%s UTC, after %s", time_text(run->ended_at, ar),
		run->ended_at.ms < run->started_at.ms
			? "a change of the clock"
			: UNITS_DUR(run->ended_at.ms - run->started_at.ms));
}

/* The result has the goal, and an open run is expected to have its throttles. */
bool run_needs_attention(const struct run *run, const struct plan_finding *unmet)
{
	return !str_same(unmet->kind, "goal-missed") &&
		(run->ended_at.ms != 0 || !str_same(unmet->kind, "throttle-remains"));
}

static const char *result_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	const char *goal = run_goal_text(run, cl, ar);
	struct plan *unmet = run_unmet(run, cl);
	size_t n = 0;

	for (size_t i = 0; i < unmet->n_findings; i++)
		n += run_needs_attention(run, &unmet->findings[i]);
	plan_free(&unmet);
	return arena_printf(ar, "%s: %s.%s%s%s", str_counted(ar, run->n_parts, "partition"),
		run_report_counts(run, cl, ar), goal ? " " : "", goal ? goal : "",
		n > 0 ? arena_printf(ar, " The report has %s.", str_counted(ar, n, "warning"))
		      : "");
}

/* Of the partitions that are done. */
struct moved {
	int64_t bytes;
	bool is_whole;
	int64_t unfinished; /* the bytes that the other partitions have copied */
};

static struct moved moved_by(const struct run *run)
{
	struct moved moved = { .is_whole = true };

	for (size_t i = 0; i < run->n_parts; i++) {
		if (run->parts[i].state != PART_DONE) {
			moved.unfinished = disk_bytes_plus(moved.unfinished, run->parts[i].copied);
			continue;
		}
		moved.is_whole &= run->parts[i].bytes >= 0;
		moved.bytes = disk_bytes_plus(moved.bytes, run->parts[i].bytes);
	}
	return moved;
}

/* The run keeps only its latest rates. The earlier ones are in the transcript. */
bool run_has_changed_throttle(const struct run *run)
{
	for (size_t i = 0; i < run->n_notes; i++)
		if (run->notes[i].kind == NOTE_THROTTLE)
			return true;
	return false;
}

static const char *moved_text(const struct run *run, struct arena *ar)
{
	struct moved moved = moved_by(run);
	const char *size = moved.is_whole ? "no data" : "unknown";

	if (moved.bytes > 0)
		size = arena_printf(ar, "%s%s as sized at the start",
			moved.is_whole ? "" : "at least ", UNITS_BYTES(moved.bytes));
	else if (moved.unfinished > 0) /* explains the rates in the next line */
		size = arena_printf(ar, "%s; unfinished copies reached %s", size,
			UNITS_BYTES(moved.unfinished));
	if (plan_is_paced(&run->settings.plan))
		return arena_printf(ar, "%s; throttle by %s, last %s", size,
			!run->settings.plan.give_way           ? "the hour"
				: run->settings.plan.timetable ? "hour and lag"
							       : "lag",
			run_throttle_text(run, ar));
	return arena_printf(ar, "%s; %sthrottle %s", size,
		run_has_changed_throttle(run) ? "last " : "", run_throttle_text(run, ar));
}

/* Sizes are seconds apart, so they can miss the rate of a throttle that lasted only briefly. */
const char *run_measured_text(const struct run *run, const struct run_rate *rate, struct arena *ar)
{
	int64_t mean = run_rate_mean(rate);

	if (rate->peak < mean || rate->peak == 0)
		return arena_printf(ar, "mean %s/s", UNITS_BYTES(mean));
	return arena_printf(ar, "mean %s/s, peak %s%s/s", UNITS_BYTES(mean),
		run_has_changed_throttle(run) ? "at least " : "", UNITS_BYTES(rate->peak));
}

/* NULL if the run has measured none. It measures only throttled copies. */
static const struct run_rate *fastest_of(const struct run *run)
{
	const struct run_rate *fastest = NULL;

	for (size_t i = 0; i < run->n_rates; i++)
		if (run_rate_mean(&run->rates[i]) >= 0 &&
			(!fastest || run_rate_peak(&run->rates[i]) > run_rate_peak(fastest)))
			fastest = &run->rates[i];
	return fastest;
}

static const char *rates_text(const struct run *run, struct arena *ar)
{
	const struct run_rate *fastest = fastest_of(run);
	struct moved moved = moved_by(run);
	int64_t mean = run_rate_mean(&(struct run_rate){
		.copied = moved.bytes, .copy_ms = run->ended_at.ms - run->started_at.ms });
	const char *overall = NULL, *broker = NULL;

	if (mean > 0)
		overall = arena_printf(ar, "%s%s/s overall",
			moved.is_whole && !run->unwatched ? "" : "at least ", UNITS_BYTES(mean));
	if (fastest)
		broker = arena_printf(ar, "fastest broker %d: %s%s", fastest->broker,
			run_measured_text(run, fastest, ar),
			run_has_changed_throttle(run) ? " while throttled" : "");
	if (overall && broker)
		return arena_printf(ar, "%s; %s", overall, broker);
	return overall ? overall : broker ? broker : "not measured";
}

/* Why partitions may have been affected unseen, or NULL. */
static const char *gap_text(
	const struct run_entry *entry, const struct run_outage *outage, struct arena *ar)
{
	const struct run *run = entry->run;
	const char *until = short_time_text(run, run->watched_until, ar);
	bool is_left = !run->ended_at.ms && (entry->held == HELD_BY_NONE || entry->is_stalled);
	char time[UNITS_TEXT_MAX];

	units_dur(time, disk_bytes_plus(run->unwatched, 999));
	if (is_left && run->unwatched)
		return arena_printf(ar, "not watched for %s, and since %s UTC", time, until);
	if (is_left)
		return arena_printf(ar, "not watched since %s UTC", until);
	if (run->unwatched)
		return arena_printf(ar, "not watched for %s of the run", time);
	return outage->is_undecided ? "some partitions couldn't be checked" : NULL;
}

/* The partitions may have recovered between the first and the last time. */
static const char *affected_text(
	const struct run *run, const struct run_outage *outage, struct arena *ar)
{
	const char *first = outage->first_at.ms == run->started_at.ms
		? "before the start"
		: short_time_text(run, outage->first_at, ar);
	const char *last = outage->last_at.ms == run->ended_at.ms
		? "at the end"
		: arena_printf(ar, "%s UTC", short_time_text(run, outage->last_at, ar));

	return arena_printf(ar, "up to %s, e.g. %s; first %s, last %s",
		str_counted(ar, (size_t)outage->most, "partition"), or_unknown(outage->first),
		first, last);
}

static const char *outage_text(
	const struct run_entry *entry, const struct run_outage *outage, struct arena *ar)
{
	const struct run *run = entry->run;
	const char *gap = gap_text(entry, outage, ar), *when = "during the run";

	if (!run->watched_until.ms)
		return "unknown: an older kafops wrote the run file, and didn't record this";
	if (outage->most > 0)
		return arena_printf(ar, "%s%s%s", affected_text(run, outage, ar), gap ? "; " : "",
			gap ? gap : "");
	if (gap)
		return arena_printf(ar, "unknown: %s; otherwise none seen", gap);
	if (!run->ended_at.ms)
		when = arena_printf(
			ar, "up to %s UTC", short_time_text(run, run->watched_until, ar));
	if (outage == &run->under_min && run->lacked_min_isr)
		return arena_printf(ar, "none %s; topics of unknown min ISR were in sync", when);
	return arena_printf(
		ar, "none %s%s", when, run->was_polled ? ", as the brokers reported it" : "");
}

void run_ticket(const struct run_entry *entry, const struct cluster *cl, struct strbuf *out)
{
	const struct run *run = entry->run;
	struct arena *ar = arena_new(0);
	const char *const lines[][2] = {
		{ "Run", run->id },
		{ "Cluster", or_unknown(run->cluster_id) },
		{ "Goal", run->goal.text ? run->goal.text : "not stated in the plan" },
		{ "Started",
			arena_printf(ar, "%s UTC by %s on %s", time_text(run->started_at, ar),
				or_unknown(run->user), or_unknown(run->host)) },
		{ "Ended", end_text(run, ar) },
		{ "Result", result_text(run, cl, ar) },
		{ "Moved", moved_text(run, ar) },
		{ "Rates", rates_text(run, ar) },
		{ "Offline", outage_text(entry, &run->offline, ar) },
		{ "Under min", outage_text(entry, &run->under_min, ar) },
	};

	for (size_t i = 0; i < sizeof(lines) / sizeof(*lines); i++)
		utf8_put_line(out,
			arena_printf(ar, "%-*s%s", REPORT_LABEL_COLUMNS, lines[i][0], lines[i][1]),
			false);
	arena_free(&ar);
}
