/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's counters of partitions, with their charts. Spare rows show the worst topics. */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "chart.h"
#include "core/timeline/timeline.h"
#include "line_list.h"
#include "panes.h"
#include "recent.h"
#include "view/list/partition_strip.h"
#include "view/overview/overview_views.h"

enum { CHART_ROWS_MAX = 10, LEAST_ROWS = 4, ROWS_TO_WRAP = 10, STRIPS_MIN = 2 };
enum { NAME_COLUMNS_MAX = 60, NOTE_COLUMNS = 11 };
enum { TEXT_COLUMNS = 44 }; /* next to a chart */
/* Ages and charts change without a change of the cluster. */
enum { QUIET_MS = 10000 };

struct partition_state {
	struct overview_rows rows;
	struct overview_sums sums;
	struct ranking topics;
	struct chart_axis axis;
	struct chart charts[MEASURES];
	int n_counters, n_charts; /* a chart counts if it has a value above 0 */
	wall_ms made;
};

static int text_columns(const struct view *view)
{
	return clamped(view->page.width - PANE_MARGIN - line_indent(view), 2, INT16_MAX);
}

static int64_t read_peak(const struct timeline *tl, int measure, wall_ms from, wall_ms to)
{
	return timeline_peak(tl, (enum timeline_measure)measure, from, (wall_ms){ to.ms + 1 });
}

static void read_charts(struct view *view, int columns)
{
	struct chart_source source = { .read = read_peak, .what = MEASURE_OFFLINE };
	struct partition_state *pane = view->state;

	pane->axis = chart_axis_of(view, source, columns);
	pane->n_charts = 0;
	for (source.what = 0; source.what < MEASURES; source.what++) {
		pane->charts[source.what] = chart_of(view, source, pane->axis);
		pane->n_charts += pane->charts[source.what].peak > 0;
	}
}

/* Worst first, then by the number of partitions. Kafka's own topics are the last of a state. */
static void rank_topics(struct ranking *topics, const struct cluster *cl)
{
	topics->n = 0;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];
		int64_t score = (int64_t)(TOPIC_OK - health_topic(tp)) * INT32_MAX;

		if (!str_starts(tp->name, "__"))
			score += (int64_t)tp->n_parts;
		ranking_add(topics, i, score);
	}
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct partition_state *pane = view->state;
	dur_ms step = pane->n_charts > 0 ? CHART_STEP_MS : QUIET_MS;

	pane->sums.skips_causes = true;
	overview_sums_update(&pane->sums, view, ch);
	if (view->reasons & (CHG_TOPICS | CHG_TOPIC | CHG_COUNTS | CHG_DELETIONS))
		rank_topics(&pane->topics, view->cl);
	return view->now.ms / step != pane->made.ms / step;
}

static void put_chart(
	struct view *view, const struct chart *chart, enum cell_style style, int height)
{
	for (int y = height - 1; y >= 0; y--) {
		const char *scale = "";
		struct cell row = { 0 };

		if (y == height - 1)
			scale = arena_printf(view->kept, "max %s   ", UNITS_COUNT(chart->peak));
		cell_printf(&row, view->kept, CELL_DIM, "%*s", line_indent(view), scale);
		cell_append(&row, view->kept, chart_row(view, chart, style, y, height));
		line_put_wide(view, "", row)->continues = true;
	}
}

/* With `chart_rows` 0, the chart is in the row, and the text follows if it has room. */
static void put_counter(struct view *view, struct overview_line line, int chart_rows, bool wraps)
{
	const struct partition_state *pane = view->state;
	enum timeline_measure measure = recent_measure_of(line.key);
	enum cell_style style = measure == MEASURE_OFFLINE ? CELL_WRONG : CELL_DEGRADED;
	bool has_chart = measure < MEASURES && pane->charts[measure].peak > 0;
	bool is_flat = measure < MEASURES && pane->charts[measure].peak == 0 && !*line.text;

	if (is_flat || (has_chart && chart_rows == 0)) {
		line.cell = chart_row(view, &pane->charts[measure], style, 0, 1);
		if (pane->axis.columns < text_columns(view))
			cell_printf(&line.cell, view->kept, CELL_NORMAL, "  %s",
				line_clauses(view->kept, line.text, TEXT_COLUMNS - 2));
		line.text = "";
	}
	if (!wraps)
		line.text = line_clauses(view->kept, line.text, text_columns(view));
	bool has_spare_rows = view->height > pane->n_counters;

	line_put_wrapped(view, line, has_spare_rows ? (size_t)text_columns(view) : INT16_MAX);
	if (has_chart)
		put_chart(view, &pane->charts[measure], style, chart_rows);
	if (measure == MEASURES - 1 && chart_rows > 0)
		line_put_wide(view, "", chart_times(view, pane->axis, line_indent(view)));
}

/* The state of a topic that isn't ok, or else its size. */
static struct cell topic_note(const struct view *view, const struct topic *tp)
{
	struct item it = { .cl = view->cl, .now = view->now, .ar = view->kept, .tp = tp };
	enum topic_state state = health_topic(tp);

	if (state != TOPIC_OK)
		return cell_of(state_style(state), health_topic_word(state));
	if (!view_has_disks(view))
		return cell_of(CELL_DIM, "ok");
	const struct field *size = &topic_list.fields[view_column(&topic_list, "bytes")];

	return cell_of(CELL_DIM, field_cell(size, &it).text);
}

static int longest_name(const struct view *view)
{
	const struct partition_state *pane = view->state;
	int longest = view->page.width / 4;

	for (int i = 0; i < pane->topics.n; i++)
		longest = MAX(longest, (int)strlen(view->cl->topics[pane->topics.v[i].at]->name));
	return longest;
}

static void put_strips(struct view *view, int room)
{
	const struct partition_state *pane = view->state;
	int name_columns = clamped(longest_name(view), line_indent(view) - 1,
		MIN(view->page.width / 2, NAME_COLUMNS_MAX));
	int columns = view->page.width - PANE_MARGIN - name_columns - NOTE_COLUMNS - 2;

	if (room <= STRIPS_MIN || columns <= 0)
		return;
	line_put_gap(view);
	for (int i = 0; i < pane->topics.n && i < room - 1; i++) {
		const struct topic *tp = view->cl->topics[pane->topics.v[i].at];
		struct cell row = cell_of(CELL_NORMAL, pane_name(view, tp->name, name_columns));
		struct cell note = topic_note(view, tp);

		cell_printf(&row, view->kept, note.style, "%*s  ", NOTE_COLUMNS, note.text);
		cell_append(&row, view->kept, partition_strip(view->kept, tp, columns));
		line_put_wide(view, arena_printf(view->kept, "topic:%s", tp->name), row);
	}
}

/* Leaves out the minor counters that have nothing to show. The totals come last. */
static int read_counters(struct view *view, struct overview_line shown[OVERVIEW_LINES_MAX])
{
	struct partition_state *pane = view->state;
	struct overview_look look = overview_look_of(view, &pane->sums);
	struct overview_line lines[OVERVIEW_LINES_MAX];
	int n_shown = 0;

	look.width = OVERVIEW_WIDE; /* the texts are cut or wrapped later */
	size_t n = overview_lines(&look, LINES_OF_PARTITIONS, lines);

	recent_describe(view, lines, n);
	for (size_t i = 0; i < n; i++)
		if (lines[i].rank == RANK_HARM || !overview_line_is_empty(&lines[i]))
			shown[n_shown++] = lines[i];
	overview_lines(&look, LINES_OF_TOPICS, lines);
	shown[n_shown++] = lines[0];
	return n_shown;
}

static size_t count(struct view *view)
{
	struct partition_state *pane = view->state;
	struct overview_line lines[OVERVIEW_LINES_MAX];
	int chart_rows = 0;

	pane->made = view->now;
	pane->rows.n = 0;
	pane->n_counters = read_counters(view, lines);
	read_charts(view, text_columns(view));
	int spare = view->height - pane->n_counters;
	int for_charts = spare - 1;

	if (spare >= ROWS_TO_WRAP)
		for_charts = spare / 2;
	if (pane->n_charts > 0)
		chart_rows = clamped(for_charts / pane->n_charts, 0, CHART_ROWS_MAX);
	if (pane->n_charts > 0 && chart_rows == 0 && text_columns(view) >= 2 * TEXT_COLUMNS)
		read_charts(view, text_columns(view) - TEXT_COLUMNS);
	for (int i = 0; i < pane->n_counters; i++)
		put_counter(view, lines[i], chart_rows, spare >= ROWS_TO_WRAP);
	put_strips(view, view->height - (int)pane->rows.n);
	return pane->rows.n;
}

static void describe(struct view *view)
{
	const struct partition_state *pane = view->state;
	const struct cluster *cl = view->cl;
	const char *span = chart_span_text(view, pane->axis);
	bool shows_totals = (int)pane->rows.n <= view->height;

	view_title(view, "Partitions");
	if (shows_totals)
		pane_note(view, "%s", span);
	else
		pane_note(view, "%s in %s, %s",
			UNITS_COUNT_SO_FAR(
				(int64_t)cl->n_partitions, cluster_assignments_are_whole(cl)),
			view_so_far(view, cl->n_topics, fact_is_known(&cl->topics_fact), "topic"),
			span);
	line_describe(view);
}

static struct pane_lines lines(const struct view *view)
{
	const struct partition_state *pane = view->state;
	int strips = clamped(pane->topics.n, STRIPS_MIN, RANKING_MAX) + 1;

	return (struct pane_lines){ .least = LEAST_ROWS,
		.most = pane->n_counters + pane->n_charts * (CHART_ROWS_MAX + 1) + strips };
}

static void close_pane(struct view *view)
{
	struct partition_state *pane = view->state;

	overview_sums_fini(&pane->sums);
	line_close(view);
}

const struct view_type partition_pane = {
	LINE_LIST,
	.is_dense = true,
	.state_size = sizeof(struct partition_state),
	.close = close_pane,
	.rebuild_on = VIEW_ANY_CHANGE & ~VIEW_TICK,
	.is_outdated = is_outdated,
	.describe = describe,
	.lines = lines,
	.count = count,
};
