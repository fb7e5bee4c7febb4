/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the outages of the last hour from the timeline, and describes them. */
#include "recent.h"

#include "core/timeline/recovery.h"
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

	if (!outage->from.ms)
		return arena_printf(view->kept, "until %s, start unknown", to);
	return arena_printf(view->kept, "from %s to %s (%s%s)", time_text(view, outage->from, true),
		to, outage->is_end_exact ? "" : "≤", UNITS_DUR(outage->to.ms - outage->from.ms));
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

enum timeline_measure recent_measure_of(const char *key)
{
	enum timeline_measure measure = 0;

	while (measure < MEASURES && !str_same(measures[measure].key, key))
		measure++;
	return measure;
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

	if (!timeline_last_outage(tl, measure, since, &outage) || !outage.to.ms)
		return NULL;
	timeline_worst_outage(tl, measure, since, &outage);
	count = arena_printf(
		view->kept, "%s%s", bound_text(tl, measure, &outage), UNITS_COUNT(outage.peak));
	text = arena_printf(view->kept, "was %s %s", count, span_text(view, &outage));
	if (*line->text)
		append(view, &text, line->text);
	line->text = text;
	line->text_style = line->text_style == CELL_DIM ? CELL_NORMAL : line->text_style;
	line->is_past = true;
	return arena_printf(view->kept, "%s %s %s %s", count,
		outage.peak == 1 ? "partition was" : "partitions were", measures[measure].state,
		brief_span_text(view, &outage));
}

/* The recent events of brokers that are up now. */
struct restarts {
	struct ids down, started;
	size_t n_down;
	struct timeline_outage span; /* from the first that went down, to the last that started */
};

static struct restarts find_restarts(const struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	struct restarts found = { 0 };
	size_t i = timeline_count(tl);

	while (i > 0 && view->now.ms - timeline_at(tl, i - 1)->at.ms <= RECENT_MS)
		i--;
	for (; i < timeline_count(tl); i++) {
		const struct timeline_event *ev = timeline_at(tl, i);

		if ((ev->kind != TIMELINE_BROKER_UP && ev->kind != TIMELINE_BROKER_DOWN) ||
			timeline_is_future(ev->at, view->now) ||
			cluster_broker_alive(view->cl, ev->broker) != KNOW_PRESENT)
			continue;
		bool is_stop = ev->kind == TIMELINE_BROKER_DOWN;

		if (is_stop && found.n_down == 0 && !ev->from.ms)
			found.span.from = ev->at;
		if (is_stop || timeline_is_unseen_restart(tl, i)) {
			ids_add(&found.down, ev->broker);
			found.n_down++;
		}
		if (!is_stop)
			ids_add(&found.started, ev->broker);
		if (ev->kind == TIMELINE_BROKER_UP &&
			(found.n_down == 0 || ids_has(found.down.v, found.down.n, ev->broker))) {
			found.span.to = ev->at;
			found.span.is_end_exact = !ev->from.ms;
		}
	}
	return found;
}

static const char *brokers_text(const struct view *view, struct ids *ids)
{
	SCOPED_STRBUF(sb);

	ids_sort(ids);
	brokers_put(&sb, ids);
	return strbuf_to_arena(&sb, view->kept);
}

static const char *downtime_text(const struct view *view, const struct restarts *found)
{
	const char *to = time_text(view, found->span.to, found->span.is_end_exact);

	if (found->n_down == 1)
		return span_text(view, &found->span);
	if (found->n_down == found->down.n && found->span.from.ms)
		return arena_printf(view->kept, "between %s and %s",
			time_text(view, found->span.from, true), to);
	return arena_printf(view->kept, "%zu times until %s", found->n_down, to);
}

static void append_downtime(const struct view *view, struct overview_line *line, const char *text)
{
	SCOPED_STRBUF(down);

	/* "all up" would leave no room at 80 columns. */
	if (line->count_style == CELL_NORMAL && view->page.width < OVERVIEW_WIDE)
		line->text = "";
	/* Otherwise the past outage would seem to explain the red count. */
	if (!*line->text && brokers_put_down(&down, view->cl, view->now, 0))
		line->text = strbuf_to_arena(&down, view->kept);
	append(view, &line->text, text);
}

/* Returns the sentence for the headline; NULL if no broker is known to have been down. */
static const char *recall_brokers(const struct view *view, struct overview_line *line)
{
	struct restarts found = find_restarts(view);
	wall_ms since = { view->now.ms - RECENT_MS };
	struct rolling_restart roll = rolling_restart_of(view->world->timeline, since, view->now);
	const char *text = NULL;

	if (roll.brokers.n > 0) {
		text = arena_printf(
			view->kept, "%u brokers restarted one at a time", roll.brokers.n);
		append_downtime(view, line,
			arena_printf(view->kept, "%s restarted one at a time, from %s to %s",
				brokers_text(view, &roll.brokers), time_text(view, roll.from, true),
				time_text(view, roll.to, true)));
	} else if (found.n_down > 0 && found.span.to.ms > found.span.from.ms) {
		text = arena_printf(view->kept, "%s %s down", brokers_text(view, &found.down),
			found.down.n == 1 ? "was" : "were");
		append_downtime(view, line,
			arena_printf(view->kept, "%s %s", text, downtime_text(view, &found)));
	} else if (found.span.to.ms) {
		append(view, &line->text,
			arena_printf(view->kept, "%s started %s %s",
				brokers_text(view, &found.started),
				found.started.n == 1 ? "at" : "by",
				time_text(view, found.span.to, found.span.is_end_exact)));
	}
	ids_fini(&roll.brokers);
	ids_fini(&found.down);
	ids_fini(&found.started);
	return text;
}

const char *recent_losses(const struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	const struct timeline_event *last = NULL;
	bool is_one_topic = true, is_emptied = true;

	for (size_t i = tl ? timeline_count(tl) : 0; i-- > 0;) {
		const struct timeline_event *ev = timeline_at(tl, i);

		if (view->now.ms - ev->at.ms > RECENT_MS)
			break;
		if (ev->kind != TIMELINE_DATA_LOST || timeline_is_future(ev->at, view->now))
			continue;
		last = last ? last : ev;
		is_emptied &= ev->name != NULL;
		is_one_topic &= ev->topic && str_same(ev->topic, last->topic);
	}
	if (!last)
		return "";
	return arena_printf(view->kept, "%s in %s (%s%.5s)",
		is_emptied ? "partitions were emptied" : "records may be lost",
		is_one_topic ? last->topic : "several topics", last->from.ms ? "≤" : "",
		UNITS_CLOCK(last->at));
}

const char *recent_describe(const struct view *view, struct overview_line *lines, size_t n)
{
	const char *headline = "", *brokers = NULL;

	for (size_t i = 0; view->world->timeline && i < n; i++) {
		enum timeline_measure measure = recent_measure_of(lines[i].key);
		const char *outage = NULL;

		if (measure < MEASURES)
			outage = recall_outage(view, measure, &lines[i]);
		else if (str_same(lines[i].key, "brokers"))
			brokers = recall_brokers(view, &lines[i]);
		if (outage && !*headline)
			headline = outage;
	}
	if (brokers)
		append(view, &headline, brokers);
	return headline;
}
