/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's chart of the bytes that producers write, and the busiest topics. */
#include <stdlib.h>

#include "base/utf8.h"
#include "chart.h"
#include "core/rates/rates.h"
#include "core/timeline/inflow.h"
#include "line_list.h"
#include "panes.h"
#include "view/text/disk_text.h"

enum { RATE_COLUMNS = 10, NAME_COLUMNS_MIN = 12 };
enum { LEAST_ROWS = 4, ROWS_FOR_TIMES = 3, ROWS_FOR_GAP = 8 };
/* Each broker reports on its own, so a large cluster's topics aren't ranked for each report. */
enum { PARTITIONS_PER_MS = 10 };

struct traffic_state {
	struct overview_rows rows;
	struct ranking topics; /* by bytes per second */
	bool is_estimate[RANKING_MAX];
	bool has_new_rates;
	wall_ms ranked, made;
	struct chart_axis axis;
	struct chart chart;
};

static void rank_topics(struct traffic_state *pane, const struct cluster *cl)
{
	struct rate *rates = topic_inflows(cl);

	pane->topics.n = 0;
	for (size_t i = 0; i < cl->n_topics; i++)
		if (rates[i].per_s > 0)
			ranking_add(&pane->topics, i, rate_whole(rates[i].per_s));
	for (int i = 0; i < pane->topics.n; i++)
		pane->is_estimate[i] = rates[pane->topics.v[i].at].is_estimate;
	mem_free(&rates);
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct traffic_state *pane = view->state;
	dur_ms pause = (dur_ms)view->cl->n_partitions / PARTITIONS_PER_MS;

	if (view->reasons & (CHG_DISKS | CHG_GROUPS | CHG_BROKERS | CHG_LINKS))
		pane->has_new_rates = true;
	bool is_due = pane->has_new_rates && llabs(view->now.ms - pane->ranked.ms) >= pause;

	if (!is_due && !(view->reasons & CHG_TOPICS))
		return view->now.ms / CHART_STEP_MS != pane->made.ms / CHART_STEP_MS;
	rank_topics(pane, view->cl);
	pane->has_new_rates = false;
	pane->ranked = view->now;
	return true;
}

static const char *rate_text(const struct view *view, int64_t per_s, bool is_estimate)
{
	if (per_s < 0)
		return "?";
	return arena_printf(view->kept, "%s%s/s", is_estimate ? "~" : "", UNITS_BYTES(per_s));
}

static const char *why_unknown(const struct view *view, struct arena *ar)
{
	const struct broker *br = rates_missing_leader(view->cl);

	if (!br && view->cl->n_brokers > 0)
		br = view->cl->brokers[0];
	if (!br)
		return "No broker has reported its sizes.";
	const char *why = broker_disks_why(view->cl, br, ar);

	if (!why)
		return "Measuring the rates.";
	if (!rates_seen(view->cl).ms)
		return arena_printf(ar, "No sizes: %s.", why);
	return arena_printf(ar, "Without broker %d: %s.", br->id, why);
}

static int64_t read_mean(const struct timeline *tl, int what, wall_ms from, wall_ms to)
{
	return inflow_mean(tl, from, to);
}

/* A round number above the peak, so that steady traffic isn't a full rectangle. */
static int64_t scale_above(int64_t peak)
{
	static const int64_t steps[] = { 1, 2, 3, 4, 6, 8, 10, 12, 16, 20, 30, 40, 60, 80, 100, 120,
		160, 200, 300, 400, 600, 800 };

	for (int64_t unit = 1; unit < INT64_MAX / 1024; unit *= 1024)
		for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
			if (steps[i] * unit - peak / 16 > peak)
				return steps[i] * unit;
	return peak;
}

/* The present rate is at its own height. The scale takes the ends that remain. */
static struct cell label_at(const struct view *view, int y, int height)
{
	const struct traffic_state *pane = view->state;
	int64_t present = rate_whole(cluster_inflow(view->cl));
	int present_y = height - 1;

	if (present >= 0 && present < pane->chart.top)
		present_y = (int)((double)present * height / (double)pane->chart.top);
	if (y == present_y)
		return cell_of(CELL_HEADING, rate_text(view, present, false));
	if (y == height - 1)
		return cell_of(CELL_DIM, rate_text(view, pane->chart.top, false));
	return cell_of(CELL_DIM, y == 0 ? "0" : "");
}

static void put_chart(struct view *view, int room)
{
	const struct traffic_state *pane = view->state;
	bool has_times = room >= ROWS_FOR_TIMES;
	bool has_gap = room >= ROWS_FOR_GAP;
	int height = room - has_times - has_gap;

	for (int y = height - 1; y >= 0; y--) {
		struct cell label = label_at(view, y, height), row = { 0 };
		bool is_first = y == height - 1;

		cell_printf(&row, view->kept, label.style, "%*s  ", RATE_COLUMNS - 1, label.text);
		cell_append(&row, view->kept, chart_row(view, &pane->chart, CELL_CHART, y, height));
		line_put_wide(view, is_first ? "topics" : "", row)->continues = !is_first;
	}
	if (has_times)
		line_put_wide(view, "", chart_times(view, pane->axis, RATE_COLUMNS + 1));
	if (has_gap)
		line_put_gap(view);
}

static void put_topics(struct view *view, int n)
{
	const struct traffic_state *pane = view->state;
	const struct ranked *ranked = pane->topics.v;
	int room = view->page.width - PANE_MARGIN - RATE_COLUMNS - 3;
	int name_columns = NAME_COLUMNS_MIN;

	for (int i = 0; i < n; i++) {
		int columns = (int)utf8_columns(view->cl->topics[ranked[i].at]->name);

		name_columns = clamped(columns, name_columns, room * 2 / 3);
	}
	for (int i = 0; i < n; i++) {
		const char *name = view->cl->topics[ranked[i].at]->name;
		struct cell row = { 0 };

		cell_printf(&row, view->kept, CELL_NORMAL, "%s %*s  ",
			pane_name(view, name, name_columns), RATE_COLUMNS,
			rate_text(view, ranked[i].score, pane->is_estimate[i]));
		cell_append(&row, view->kept,
			cell_bar(view->kept, CELL_CHART, ranked[i].score, ranked[0].score,
				clamped(room - name_columns, 1, room)));
		line_put_wide(view, arena_printf(view->kept, "topic:%s", name), row);
	}
}

/* A chart that is much taller than this looks like a wall. */
static int tallest_chart(const struct view *view)
{
	const struct traffic_state *pane = view->state;

	if (pane->chart.peak <= 0)
		return pane->chart.peak == 0;
	return view->page.width / 4;
}

static size_t count(struct view *view)
{
	struct chart_source source = { .read = read_mean };
	struct traffic_state *pane = view->state;
	const char *note = NULL;

	pane->made = view->now;
	pane->rows.n = 0;
	pane->axis = chart_axis_of(view, source, view->page.width - PANE_MARGIN - RATE_COLUMNS - 1);
	pane->chart = chart_of(view, source, pane->axis);
	pane->chart.top = scale_above(pane->chart.peak);
	if (pane->chart.peak < 0 && pane->topics.n == 0)
		return 0;
	if (cluster_inflow(view->cl) < 0)
		note = why_unknown(view, view->kept);
	else if (pane->topics.n == 0)
		note = "No topic gets new records.";
	int room = view->height - (note != NULL);
	int for_topics = clamped(pane->topics.n, 0, room / 2);
	int for_chart = clamped(room - for_topics, 0, tallest_chart(view));

	put_chart(view, for_chart);
	if (note)
		line_put_wide(view, "", cell_of(CELL_DIM, note));
	if (*view->qu.text)
		put_topics(view, pane->topics.n);
	else
		put_topics(view, clamped(pane->topics.n, 0, room - for_chart));
	return pane->rows.n;
}

static void describe(struct view *view)
{
	const struct traffic_state *pane = view->state;

	view_title(view, "Traffic");
	pane_title_age(view, rates_seen(view->cl));
	pane_note(view, "%s", "");
	if (pane->chart.peak > 0)
		pane_note(view, "max %s/s, %s", UNITS_BYTES(pane->chart.peak),
			chart_span_text(view, pane->axis));
	line_describe(view);
	if (pane->rows.n == 0)
		view_empty(view, "%s", why_unknown(view, view->page.text));
}

static struct pane_lines lines(const struct view *view)
{
	const struct traffic_state *pane = view->state;
	int most = tallest_chart(view) + clamped(pane->topics.n, 1, RANKING_MAX);

	if (!brokers_are_queried(view->cl))
		return (struct pane_lines){ 0 };
	return (struct pane_lines){ .least = clamped(most, 1, LEAST_ROWS), .most = most };
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	if (view_has_disks(view))
		pane_need(view, NEED_RATES, needs);
}

const struct view_type traffic_pane = {
	LINE_LIST,
	.is_dense = true,
	.state_size = sizeof(struct traffic_state),
	.close = line_close,
	.rebuild_on = VIEW_WIDTH | CHG_CONN,
	.is_outdated = is_outdated,
	.describe = describe,
	.lines = lines,
	.count = count,
	.needs = add_needs,
};
