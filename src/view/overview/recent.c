/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the outages of the last hour from the timeline, and words them. */
#include "recent.h"

#include "core/timeline/timeline.h"
#include "view/overview/overview_views.h"
#include "view/text/broker_facts.h"

/* Worst first. */
static const struct {
	const char *key, *state;
} measures[MEASURES] = { [MEASURE_OFFLINE] = { "offline", "offline" },
	[MEASURE_UNDER_MIN] = { "under-min", "under min ISR" },
	[MEASURE_UNDER] = { "under", "under-replicated" } };

static const char *time_text(const struct view *view, wall_ms at, bool is_exact)
{
	return units_since(arena_alloc(view->kept, UNITS_TEXT_MAX), at, is_exact, view->now);
}

/* "from 03:09:51 to 03:11:20 (1m29s)" */
static const char *span_text(const struct view *view, const struct timeline_outage *outage)
{
	const char *to = time_text(view, outage->to, outage->is_end_exact);
	char length[UNITS_TEXT_MAX];

	if (!outage->from.ms)
		return arena_printf(view->kept, "until %s, start unknown", to);
	return arena_printf(view->kept, "from %s to %s (%s%s)", time_text(view, outage->from, true),
		to, outage->is_end_exact ? "" : "≤",
		units_dur(length, outage->to.ms - outage->from.ms));
}

/* "from 03:09 to 03:11" */
static const char *brief_span_text(const struct view *view, const struct timeline_outage *outage)
{
	enum { MINUTE_MS = 60000 };
	dur_ms length = outage->to.ms - outage->from.ms;
	char from[UNITS_TEXT_MAX], to[UNITS_TEXT_MAX];

	units_clock(from, outage->from);
	units_clock(to, outage->to);
	if (!outage->is_end_exact)
		return arena_printf(view->kept, "before %.5s", to);
	if (!outage->from.ms || length > RECENT_MS)
		return arena_printf(view->kept, "until %.5s", to);
	if (length < MINUTE_MS)
		return arena_printf(view->kept, "for %s at %.5s", units_dur(to, length), from);
	return arena_printf(view->kept, "from %.5s to %.5s", from, to);
}

static void append(const struct view *view, const char **text, const char *more)
{
	*text = arena_printf(view->kept, "%s%s%s", *text, **text ? "; " : "", more);
}

static struct overview_line *line_named(struct overview_line *lines, size_t n, const char *key)
{
	size_t i = 0;

	while (i + 1 < n && !str_same(lines[i].key, key))
		i++;
	return &lines[i];
}

/* The peak may have been much shorter than the outage. */
static const char *bound_text(const struct timeline *tl, enum timeline_measure measure,
	const struct timeline_outage *outage)
{
	int32_t last = timeline_peak(tl, measure, (wall_ms){ outage->to.ms - 1 }, outage->to);

	if (outage->is_reconstructed)
		return "at least ";
	return last > 0 && last < outage->peak ? "up to " : "";
}

/* Returns the sentence for the headline; NULL if no outage has ended recently. */
static const char *recall_outage(
	const struct view *view, enum timeline_measure measure, struct overview_line *line)
{
	wall_ms since = { view->now.ms - RECENT_MS };
	const struct timeline *tl = view->world->timeline;
	struct timeline_outage outage;
	const char *text, *count;
	char number[UNITS_TEXT_MAX];
	int32_t peak;

	if (!timeline_last_outage(tl, measure, since, &outage) || !outage.to.ms)
		return NULL;
	peak = timeline_peak(tl, measure, since, view->now);
	count = arena_printf(view->kept, "%s%s", bound_text(tl, measure, &outage),
		units_count(number, outage.peak));
	text = arena_printf(view->kept, "was %s %s", count, span_text(view, &outage));
	if (peak > outage.peak)
		text = arena_printf(view->kept, "%s, earlier %s", text, units_count(number, peak));
	if (*line->text)
		append(view, &text, line->text);
	line->text = text;
	line->text_style = line->text_style == CELL_DIM ? CELL_NORMAL : line->text_style;
	if (peak > outage.peak)
		return arena_printf(view->kept, "up to %s were %s in the last hour",
			str_counted(view->kept, (size_t)peak, "partition"),
			measures[measure].state);
	return arena_printf(view->kept, "%s %s %s %s", count,
		outage.peak == 1 ? "partition was" : "partitions were", measures[measure].state,
		brief_span_text(view, &outage));
}

/* The brokers that kafops saw return, and the time that covers their absences. */
struct restarts {
	struct ids brokers;
	size_t n;
	struct timeline_outage span;
};

static struct restarts find_restarts(const struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	struct restarts found = { 0 };

	for (size_t i = timeline_count(tl); i > 0; i--) {
		const struct timeline_event *ev = timeline_at(tl, i - 1);

		if (view->now.ms - ev->at.ms > RECENT_MS)
			break;
		if (ev->kind == TIMELINE_BROKER_UP &&
			cluster_broker_alive(view->cl, ev->broker) == KNOW_PRESENT) {
			if (found.n++ == 0)
				found.span = (struct timeline_outage){ .to = ev->at,
					.is_end_exact = !ev->from.ms };
			found.span.from.ms = 0;
			ids_add(&found.brokers, ev->broker);
		} else if (ev->kind == TIMELINE_BROKER_DOWN && !ev->from.ms &&
			ids_has(found.brokers.v, found.brokers.n, ev->broker)) {
			found.span.from = ev->at;
		}
	}
	ids_sort(&found.brokers);
	return found;
}

/* Returns the sentence for the headline; NULL if no broker is known to have been down. */
static const char *recall_brokers(const struct view *view, struct overview_line *line)
{
	struct restarts found = find_restarts(view);
	const char *who, *text = NULL;
	const char *to = time_text(view, found.span.to, found.span.is_end_exact);
	struct strbuf sb;

	if (found.n == 0)
		return NULL;
	strbuf_init(&sb);
	brokers_put(&sb, &found.brokers);
	who = strbuf_to_arena(&sb, view->kept);
	if (found.span.from.ms)
		text = arena_printf(
			view->kept, "%s %s down", who, found.brokers.n == 1 ? "was" : "were");
	if (text && found.n == 1)
		who = arena_printf(view->kept, "%s %s", text, span_text(view, &found.span));
	else if (text && found.n == found.brokers.n)
		who = arena_printf(view->kept, "%s between %s and %s", text,
			time_text(view, found.span.from, true), to);
	else if (text)
		who = arena_printf(view->kept, "%s %zu times until %s", text, found.n, to);
	else
		who = arena_printf(
			view->kept, "%s started %s %s", who, found.n == 1 ? "at" : "by", to);
	/* "all up" would leave no room at 80 columns. */
	if (line->count_style == CELL_NORMAL && view->page.width < OVERVIEW_WIDE && text)
		line->text = "";
	append(view, &line->text, who);
	ids_fini(&found.brokers);
	return text;
}

const char *recent_describe(const struct view *view, struct overview_line *lines, size_t n)
{
	const char *headline = "", *text;

	if (!view->world->timeline)
		return "";
	for (enum timeline_measure measure = 0; measure < MEASURES; measure++) {
		text = recall_outage(view, measure, line_named(lines, n, measures[measure].key));
		if (text && !*headline)
			headline = text;
	}
	text = recall_brokers(view, line_named(lines, n, "brokers"));
	if (text)
		append(view, &headline, text);
	return headline;
}
