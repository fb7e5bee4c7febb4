/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The counters of partitions, each in one row with its chart. On the overview, spare rows show the
 * worst topics. Next to a run, they show the worst groups.
 */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "chart.h"
#include "core/groups/readers.h"
#include "core/timeline/timeline.h"
#include "line_list.h"
#include "panes.h"
#include "recent.h"
#include "view/groups/group_text.h"
#include "view/list/partition_strip.h"
#include "view/overview/overview_views.h"
#include "view/runs/run_views.h"

enum { LEAST_ROWS = 4, STRIPS_MIN = 2 };
enum { NAME_COLUMNS_MAX = 60, NOTE_COLUMNS = 11 };
enum { PEAK_FROM = 20 }; /* a narrower chart has no room for its peak */
enum { STATE_COLUMNS = 11, LAG_COLUMNS = 10, GROUPS_MAX = 12 };
/* Ages and charts change without a change of the cluster. */
enum { QUIET_MS = 10000 };

struct partition_state {
	struct overview_rows rows;
	struct overview_sums sums;
	struct ranking topics;
	struct chart_axis axis;
	struct chart charts[MEASURES];
	int n_charts; /* with a value above 0 */
	int n_wanted; /* rows */
	wall_ms made;
};

/* ---- counters ---- */

static int text_columns(const struct view *view)
{
	return clamped(view->page.width - PANE_MARGIN - line_indent(view), 2, INT16_MAX);
}

static int64_t read_peak(const struct timeline *tl, int measure, wall_ms from, wall_ms to)
{
	return timeline_peak(tl, (enum timeline_measure)measure, from, (wall_ms){ to.ms + 1 });
}

/* For " max 1,204". 0: the charts get all columns. */
static int peak_columns(const struct view *view)
{
	wall_ms from = { view->now.ms - RECENT_MS };
	const struct timeline *tl = view->world->timeline;
	int64_t peak = 0;

	for (int measure = 0; tl && measure < MEASURES; measure++)
		peak = MAX(peak, read_peak(tl, measure, from, view->now));
	if (peak == 0 || text_columns(view) < PEAK_FROM)
		return 0;
	return (int)(strlen(" max ") + strlen(UNITS_COUNT(peak)));
}

static void read_charts(struct view *view)
{
	struct chart_source source = { .read = read_peak, .what = MEASURE_OFFLINE };
	struct partition_state *pane = view->state;

	pane->axis = chart_axis_of(view, source, text_columns(view) - peak_columns(view));
	pane->n_charts = 0;
	for (source.what = 0; source.what < MEASURES; source.what++) {
		pane->charts[source.what] = chart_of(view, source, pane->axis);
		pane->n_charts += pane->charts[source.what].peak > 0;
	}
}

static void set_chart(struct view *view, struct overview_line *line, enum timeline_measure measure)
{
	static const unsigned flags[MEASURES] = { [MEASURE_OFFLINE] = PT_OFFLINE,
		[MEASURE_UNDER_MIN] = PT_UNDER_MIN,
		[MEASURE_UNDER] = PT_UNDER };
	const struct partition_state *pane = view->state;
	const struct chart *chart = &pane->charts[measure];
	enum cell_style style = measure == MEASURE_OFFLINE ? CELL_WRONG : CELL_DEGRADED;
	bool was_higher = chart->peak > topic_count(&view->cl->totals, flags[measure]);

	line->cell = chart_row(view, chart, style, 0, 1);
	if (was_higher && pane->axis.columns < text_columns(view))
		cell_printf(&line->cell, view->kept, CELL_DIM, " max %s", UNITS_COUNT(chart->peak));
	line->is_past = was_higher && line->count_style == CELL_DIM;
	line->text = "";
}

/* The reason why a count is unknown takes the place of its chart. */
static void put_counter(struct view *view, struct overview_line line)
{
	const struct partition_state *pane = view->state;
	enum timeline_measure measure = recent_measure_of(line.key);
	bool has_reason = line.count[0] == '?' && *line.text;

	if (measure < MEASURES && pane->charts[measure].peak >= 0 && !has_reason)
		set_chart(view, &line, measure);
	line.text = line_clauses(view->kept, line.text, text_columns(view));
	line_put_wrapped(view, line, INT16_MAX);
}

static bool is_worth_a_row(const struct view *view, const struct overview_line *line)
{
	if (view->type == &run_health_pane)
		return line->rank == RANK_HARM;
	if (str_same(line->key, "topics")) /* the pane's rule has the totals */
		return line->text_style == CELL_WRONG;
	return line->rank == RANK_HARM || !overview_line_is_empty(line);
}

static void put_counters(struct view *view)
{
	struct partition_state *pane = view->state;
	struct overview_look look = overview_look_of(view, &pane->sums);
	struct overview_line lines[OVERVIEW_LINES_MAX];

	look.width = OVERVIEW_WIDE; /* the texts are cut later */
	size_t n = overview_lines(&look, LINES_OF_PARTITIONS, lines);

	pane->made = view->now;
	pane->rows.n = 0;
	read_charts(view);
	for (size_t i = 0; i < n; i++)
		if (is_worth_a_row(view, &lines[i]))
			put_counter(view, lines[i]);
}

static bool counters_are_outdated(struct view *view, const struct changes *ch)
{
	struct partition_state *pane = view->state;
	dur_ms step = pane->n_charts > 0 ? CHART_STEP_MS : QUIET_MS;

	pane->sums.skips_causes = true;
	overview_sums_update(&pane->sums, view, ch);
	return view->now.ms / step != pane->made.ms / step;
}

static void close_pane(struct view *view)
{
	struct partition_state *pane = view->state;

	overview_sums_fini(&pane->sums);
	line_close(view);
}

/* ---- the overview's pane ---- */

/* Of the partitions that lack a replica. 0: the topic has another state. */
static uint32_t fewest_in_sync(const struct topic *tp)
{
	enum topic_state state = health_topic(tp);
	uint32_t fewest = REPLICAS_MAX;

	if (state != TOPIC_UNDER && state != TOPIC_UNDER_MIN)
		return 0;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		if (pt->flags & (PT_UNDER | PT_UNDER_MIN))
			fewest = MIN(fewest, (uint32_t)pt->n_isr);
	return fewest;
}

/* Nearest to an outage first, then by partitions. Kafka's own topics are the last of their rank. */
static void rank_topics(struct ranking *topics, const struct cluster *cl)
{
	topics->n = 0;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];
		int64_t rank = (int64_t)(TOPIC_OK - health_topic(tp)) * (REPLICAS_MAX + 1);
		int64_t score = (rank - fewest_in_sync(tp)) * INT32_MAX;

		if (!str_starts(tp->name, "__"))
			score += (int64_t)tp->n_parts;
		ranking_add(topics, i, score);
	}
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct partition_state *pane = view->state;

	if (view->reasons & (CHG_TOPICS | CHG_TOPIC | CHG_COUNTS | CHG_DELETIONS))
		rank_topics(&pane->topics, view->cl);
	return counters_are_outdated(view, ch);
}

/* The state of a topic that isn't ok, or else its size. Without a text: it is ok and empty. */
static struct cell topic_note(const struct view *view, const struct topic *tp)
{
	struct item it = { .cl = view->cl, .now = view->now, .ar = view->kept, .tp = tp };
	enum topic_state state = health_topic(tp);
	const char *word = health_topic_word(state);
	uint32_t n_in_sync = fewest_in_sync(tp);

	if (n_in_sync > 0)
		word = arena_printf(view->kept, "%s, %u in sync", word, n_in_sync);
	if (state != TOPIC_OK)
		return cell_of(n_in_sync == 1 ? CELL_WRONG : state_style(state), word);
	if (!view_has_disks(view))
		return cell_of(CELL_DIM, word);
	const struct field *column = &topic_list.fields[view_column(&topic_list, "bytes")];
	struct value size = pane_borrow(&topic_list, "bytes", &it);

	if (size.type == VALUE_BYTES && size.n == 0 && !size.is_bound)
		return (struct cell){ 0 };
	return cell_of(CELL_DIM, field_cell(column, &it).text);
}

struct listed_topics {
	struct {
		const struct topic *tp;
		struct cell note;
	} v[RANKING_MAX];
	int n;
	int name_columns, note_columns; /* of the longest */
};

/* While a topic lacks a replica, healthy topics would only distract. */
static void list_topics(const struct view *view, struct listed_topics *list)
{
	const struct partition_state *pane = view->state;
	bool has_harm = false;

	*list = (struct listed_topics){ .note_columns = NOTE_COLUMNS };
	for (int i = 0; i < pane->topics.n; i++) {
		const struct topic *tp = view->cl->topics[pane->topics.v[i].at];
		struct cell note = topic_note(view, tp);

		has_harm |= health_topic(tp) <= TOPIC_UNDER;
		if (!note.text || (has_harm && health_topic(tp) == TOPIC_OK))
			continue;
		list->v[list->n].tp = tp;
		list->v[list->n++].note = note;
		list->name_columns = MAX(list->name_columns, (int)strlen(tp->name));
		list->note_columns = MAX(list->note_columns, (int)utf8_columns(note.text));
	}
}

static void put_strips(struct view *view, const struct listed_topics *list, int room)
{
	int width = view->page.width - PANE_MARGIN - list->note_columns - 2;
	int name_columns = clamped(MAX(list->name_columns + 1, view->page.width / 4),
		line_indent(view) - 1 - (list->note_columns - NOTE_COLUMNS),
		MIN(width * 3 / 4, NAME_COLUMNS_MAX));

	if (room <= 0 || list->n == 0 || width <= name_columns)
		return;
	if (room > STRIPS_MIN && room > list->n / 2) {
		line_put_gap(view);
		room--;
	}
	for (int i = 0; i < list->n && i < room; i++) {
		const struct topic *tp = list->v[i].tp;
		struct cell row = cell_of(CELL_NORMAL, pane_name(view, tp->name, name_columns - 1));

		cell_printf(&row, view->kept, list->v[i].note.style, " %*s  ", list->note_columns,
			list->v[i].note.text);
		cell_append(
			&row, view->kept, partition_strip(view->kept, tp, width - name_columns));
		line_put_wide(view, arena_printf(view->kept, "topic:%s", tp->name), row);
	}
}

static size_t count(struct view *view)
{
	struct partition_state *pane = view->state;
	struct listed_topics list;

	put_counters(view);
	list_topics(view, &list);
	pane->n_wanted = (int)pane->rows.n + (list.n > 0 ? list.n + 1 : 0);
	put_strips(view, &list, view->height - (int)pane->rows.n);
	return pane->rows.n;
}

static void describe(struct view *view)
{
	const struct partition_state *pane = view->state;
	const struct cluster *cl = view->cl;

	view_title(view, "Partitions");
	pane_note(view, "%s in %s, %s",
		UNITS_COUNT_SO_FAR((int64_t)cl->n_partitions, cluster_assignments_are_whole(cl)),
		view_so_far(view, cl->n_topics, fact_is_known(&cl->topics_fact), "topic"),
		chart_span_text(view, pane->axis));
	line_describe(view);
}

static struct pane_lines lines(const struct view *view)
{
	const struct partition_state *pane = view->state;

	return (struct pane_lines){ .least = LEAST_ROWS, .most = MAX(pane->n_wanted, LEAST_ROWS) };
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

/* ---- the pane next to a run ---- */

static struct cell group_cell(struct item *it, const char *column)
{
	return field_cell(&group_list.fields[view_column(&group_list, column)], it);
}

static void put_group(struct view *view, const struct consumer_group *gr, int name_columns)
{
	/* Without the view, whose argument the list of groups would take for a topic. */
	struct item it = { .cl = view->cl, .now = view->now, .ar = view->kept, .of = gr };
	struct cell row = cell_of(CELL_NORMAL, pane_name(view, gr->name, name_columns));
	struct cell state = group_cell(&it, "state"), lag = group_cell(&it, "lag");

	cell_printf(&row, view->kept, state.style, " %-*s", STATE_COLUMNS, state.text);
	cell_printf(&row, view->kept, lag.style, "%*s", LAG_COLUMNS, lag.text);
	line_put_wide(view, arena_printf(view->kept, GROUP_KEY "%s", gr->name), row);
}

static size_t count_with_groups(struct view *view)
{
	int name_columns = MAX(view->page.width - PANE_MARGIN - STATE_COLUMNS - LAG_COLUMNS - 1, 1);
	const struct traffic *tr = view->cl->traffic;
	struct partition_state *pane = view->state;
	struct ranking worst = { 0 };

	put_counters(view);
	for (size_t i = 0; i < tr->n_groups; i++)
		ranking_add(&worst, i, -group_rank(tr->groups[i]));
	if (worst.n == 0)
		return pane->rows.n;
	line_put_gap(view);
	line_put_wide(view, "",
		cell_of(CELL_DIM,
			arena_printf(view->kept, "%-*s %-*s%*s", name_columns, "GROUP",
				STATE_COLUMNS, "STATE", LAG_COLUMNS, "LAG")));
	int n_shown = clamped(view->height - (int)pane->rows.n - 1, 1, MIN(worst.n, GROUPS_MAX));
	size_t n_more = tr->n_groups - (size_t)n_shown;

	for (int i = 0; i < n_shown; i++)
		put_group(view, tr->groups[worst.v[i].at], name_columns);
	if (n_more > 0)
		line_put_wide(view, "",
			cell_of(CELL_DIM,
				arena_printf(
					view->kept, "and %s more", UNITS_COUNT((int64_t)n_more))));
	return pane->rows.n;
}

static void describe_health(struct view *view)
{
	const struct partition_state *pane = view->state;

	view_title(view, "Health");
	pane_note(view, "%s", chart_span_text(view, pane->axis));
	line_describe(view);
}

const struct view_type run_health_pane = {
	LINE_LIST,
	.is_dense = true,
	.state_size = sizeof(struct partition_state),
	.close = close_pane,
	.rebuild_on = VIEW_ANY_CHANGE & ~VIEW_TICK,
	.is_outdated = counters_are_outdated,
	.describe = describe_health,
	.count = count_with_groups,
};
