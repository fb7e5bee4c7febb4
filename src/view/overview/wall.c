/* SPDX-License-Identifier: Apache-2.0 */
/* Divides the overview's free rows, and writes the events, runs, sparklines and brokers. */
#include "wall.h"

#include <string.h>

#include "base/utf8.h"
#include "core/change/address_map.h"
#include "recent.h"
#include "view/events/event_views.h"
#include "view/moves/run_text.h"
#include "view/overview/overview_views.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/text/sparkline.h"

enum { HEADING_ROWS = 2, SPARKLINES = 2, BROKERS_MIN = 3 };
/* MARGIN is the cursor's. The fixed lines have their texts at INDENT. */
enum { MARGIN = 2, INDENT = 26, TIME_COLUMNS = 11, CLOCK_COLUMNS = 8, USUAL_KIND_COLUMNS = 13 };
enum { BAR_MIN = 5, BAR_MAX = 40, RUN_BAR = 20 };

struct wall {
	struct view *view;
	struct arena *ar;
	struct overview_line *rows;
	size_t n;
	struct strbuf text; /* of the next row */
	size_t from, to;    /* its state word */
	bool is_text;
};

static int least(int a, int b)
{
	return a < b ? a : b;
}

/* Gives rows up to `want` to a part of `cost` blocks. The first row also pays for the heading, and
 * for the gaps between the blocks. */
static void grow(int *room, int *rows, int want, int cost)
{
	int heading = *rows == 0 ? HEADING_ROWS + cost - 1 : 0;
	int more = least(want - *rows, (*room - heading) / cost);

	if (more <= 0)
		return;
	*rows += more;
	*room -= more * cost + heading;
}

struct wall_layout wall_layout_of(int room, size_t n_brokers)
{
	enum { EVENTS_FIRST = 5, EVENTS_USUAL = 10, BROKERS_USUAL = 12, CHART_MAX = 4 };
	struct wall_layout lo = { .has_headings = room >= HEADING_ROWS + EVENTS_FIRST };
	int brokers = (int)n_brokers;

	if (!lo.has_headings)
		return (struct wall_layout){ .events = room };
	grow(&room, &lo.events, EVENTS_FIRST, 1);
	if (room < HEADING_ROWS + least(brokers, BROKERS_MIN))
		brokers = 0;
	grow(&room, &lo.brokers, least(brokers, BROKERS_MIN), 1);
	grow(&room, &lo.chart, 1, SPARKLINES);
	grow(&room, &lo.events, EVENTS_FIRST + 1, 1);
	grow(&room, &lo.brokers, least(brokers, BROKERS_USUAL), 1);
	grow(&room, &lo.events, EVENTS_USUAL, 1);
	grow(&room, &lo.chart, 2, SPARKLINES);
	grow(&room, &lo.brokers, brokers, 1);
	grow(&room, &lo.chart, CHART_MAX, SPARKLINES);
	lo.events += room;
	return lo;
}

static void end_row(struct wall *wall, const char *key, enum cell_style style)
{
	wall->rows[wall->n++] = (struct overview_line){ key, arena_strdup(wall->ar, wall->text.s),
		"", "", .text_style = style, .is_live = !str_starts(key, "broker:"),
		.is_wide = true, .from = wall->from, .to = wall->to };
	strbuf_clear(&wall->text);
	wall->from = wall->to = 0;
}

/* Only the text from byte `from` to here gets the row's style. */
static void end_state(struct wall *wall, size_t from)
{
	wall->from = from;
	wall->to = wall->text.len;
}

/* Leaves out the last clauses of a row that is too long. Enter shows them. */
static void put_clauses(struct wall *wall, const char *text)
{
	int room = wall->view->page.width - MARGIN - (int)utf8_columns(wall->text.s) -
		wall->view->is_ascii;
	size_t n = wall->is_text ? strlen(text) : utf8_fit(text, room > 0 ? (size_t)room : 0);

	while (n > 0 && text[n] && !(strchr(",;:", text[n]) && text[n + 1] == ' ') &&
		!str_starts(text + n, " ("))
		n--;
	strbuf_putn(&wall->text, text, n > 0 ? n : strlen(text));
}

static void add_blank_row(struct wall *wall)
{
	end_row(wall, "", CELL_NORMAL);
}

/* Appends `text` in exactly `width` columns, and a blank. */
static void put_cell(struct wall *wall, const char *text, int width, bool is_right)
{
	int more = wall->view->is_ascii && str_starts(text, "≤"); /* it becomes "<=" */
	int pad = width - least(width, (int)utf8_columns(text) + more);

	strbuf_printf(&wall->text, "%*s", is_right ? pad : 0, "");
	if ((int)utf8_columns(text) > width)
		utf8_shorten(&wall->text, text, (size_t)width, 0, wall->view->is_ascii);
	else
		strbuf_put(&wall->text, text);
	strbuf_printf(&wall->text, "%*s ", is_right ? 0 : pad, "");
}

/* ---- events and runs ---- */

static void put_event(struct wall *wall, const struct timeline_event *ev)
{
	const char *time = event_time_text(ev, wall->view->now, wall->ar);
	bool is_aligned = wall->is_text || wall->view->page.width >= OVERVIEW_WIDE;
	struct cell sign = event_sign(ev);
	size_t from;

	put_cell(wall, time,
		is_aligned || utf8_columns(time) > CLOCK_COLUMNS ? TIME_COLUMNS : CLOCK_COLUMNS,
		false);
	from = wall->text.len;
	strbuf_printf(&wall->text, "%1s %-*s ", sign.text,
		is_aligned ? EVENT_KIND_COLUMNS : USUAL_KIND_COLUMNS, timeline_kind_name(ev->kind));
	if (sign.style != CELL_DIM)
		end_state(wall, from);
	put_clauses(wall, event_text(ev, wall->ar));
	end_row(wall, arena_printf(wall->ar, "event:%llu", (unsigned long long)ev->id), sign.style);
	wall->rows[wall->n - 1].is_reconstructed = ev->is_reconstructed && ev->kind != TIMELINE_GAP;
}

/* The newest of the worst events of the last hour. NULL: none was a problem. */
static const struct timeline_event *recent_problem(const struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	const struct timeline_event *worst = NULL;

	for (size_t i = timeline_count(tl); i-- > 0;) {
		const struct timeline_event *ev = timeline_at(tl, i);

		if (view->now.ms - ev->at.ms > RECENT_MS)
			break;
		if (!timeline_is_future(ev->at, view->now) &&
			timeline_severity(ev) > (worst ? timeline_severity(worst) : SEVERITY_INFO))
			worst = ev;
	}
	return worst;
}

static bool has_only_gaps(const struct timeline *tl)
{
	for (size_t i = 0; i < timeline_count(tl); i++)
		if (timeline_at(tl, i)->kind != TIMELINE_GAP)
			return false;
	return true;
}

static const char *no_events_text(const struct wall *wall)
{
	const struct timeline *tl = wall->view->world->timeline;
	size_t n = timeline_count(tl);

	if (n == 0)
		return "none";
	return has_only_gaps(tl)
		? arena_printf(wall->ar, "none since %s",
			  event_time_text(timeline_at(tl, n - 1), wall->view->now, wall->ar))
		: "";
}

/* A recent problem keeps the last row, so that its recovery doesn't push it out. */
static void put_events(struct wall *wall, int rows)
{
	const struct timeline *tl = wall->view->world->timeline;
	const struct timeline_event *problem = recent_problem(wall->view);

	if (has_only_gaps(tl))
		return;
	for (size_t i = timeline_count(tl); i > 0 && rows > 0; rows--) {
		const struct timeline_event *ev = timeline_at(tl, --i);

		if (ev == problem)
			problem = NULL;
		put_event(wall, rows == 1 && problem ? problem : ev);
	}
}

static void put_run(struct wall *wall, const struct run_entry *entry)
{
	const struct view *view = wall->view;
	struct progress pr = progress_of(view->world->moves, NULL, entry, view->now);
	struct cell state = run_entry_state(entry);

	put_cell(wall, arena_printf(wall->ar, "Run %s", run_entry_name(entry, wall->ar)),
		INDENT - 1, false);
	strbuf_put(&wall->text, state.text);
	end_state(wall, wall->text.len - strlen(state.text));
	strbuf_printf(&wall->text, "%*s %s  %s", (int)(strlen("unfinished") - strlen(state.text)),
		"", run_bar(entry->run, &pr, RUN_BAR, wall->ar).text,
		run_done_text(entry->run, view->cl, wall->ar));
	if (pr.n_stuck > 0)
		strbuf_printf(&wall->text, ", %zu stuck", pr.n_stuck);
	if (pr.sum.total > 0)
		strbuf_printf(&wall->text, "; %s", progress_text(&pr, view->now, wall->ar));
	end_row(wall, arena_printf(wall->ar, "run:%s", entry->id),
		pr.n_stuck > 0 ? CELL_DEGRADED : state.style);
}

/* Runs take the last rows of the events. */
static void put_events_and_runs(struct wall *wall, int rows)
{
	const struct world_facts *world = wall->view->world;
	const char *warning = timeline_warning(world->timeline);
	int n_runs = 0;
	size_t end;

	while (n_runs + 1 + WALL_EVENTS_MIN < rows &&
		run_entry_open_at(world->runs, (size_t)n_runs))
		n_runs++;
	rows -= n_runs + (n_runs > 0);
	add_blank_row(wall);
	put_cell(wall, "LAST EVENTS", INDENT - 1, false);
	strbuf_put(&wall->text, warning ? warning : no_events_text(wall));
	end_row(wall, "", warning ? CELL_WRONG : CELL_HEADING);
	end = wall->n + (size_t)rows + (n_runs > 0);
	put_events(wall, rows);
	while (wall->n < end)
		add_blank_row(wall);
	for (int i = 0; i < n_runs; i++)
		put_run(wall, run_entry_open_at(world->runs, (size_t)i));
}

/* ---- the last hour ---- */

enum { CELLS_STEP = 15, CELLS_MAX = 180, TICK_MS = 600000 };

/* Cells begin at multiples of `step`, so that a sparkline moves only as a whole. */
struct axis {
	int cells;
	dur_ms step;
	int64_t start; /* of the first cell, as wall_ms */
};

static void put_axis(struct wall *wall, struct axis axis)
{
	put_cell(wall, "LAST HOUR", INDENT - 1, false);
	for (int i = 0; i < axis.cells; i++) {
		int64_t from = axis.start + i * axis.step;
		int64_t tick = (from + TICK_MS - 1) / TICK_MS * TICK_MS;
		int gap = INDENT + i - (int)wall->text.len;

		if (tick < from + axis.step && gap >= 0 &&
			INDENT + i + (int)strlen("|03:10") + MARGIN <= wall->view->page.width)
			strbuf_printf(
				&wall->text, "%*s|%.5s", gap, "", UNITS_CLOCK((wall_ms){ tick }));
	}
	end_row(wall, "", CELL_HEADING);
}

/* Returns the highest value, which is -1 if all are unknown. */
static int64_t read_values(
	const struct view *view, struct axis axis, enum timeline_measure measure, int64_t *values)
{
	int64_t peak = -1;

	for (int i = 0; i < axis.cells; i++) {
		wall_ms from = { axis.start + i * axis.step }, to = { from.ms + axis.step - 1 };

		values[i] = timeline_peak(view->world->timeline, measure, from,
			to.ms < view->now.ms ? to : view->now);
		peak = values[i] > peak ? values[i] : peak;
	}
	return peak;
}

static void put_sparkline(
	struct wall *wall, struct axis axis, enum timeline_measure measure, int height)
{
	enum cell_style style = measure == MEASURE_OFFLINE ? CELL_WRONG : CELL_DEGRADED;
	int64_t values[CELLS_MAX], peak = read_values(wall->view, axis, measure, values);
	struct sparkline line = { values, axis.cells, peak, height, wall->view->is_ascii };
	const char *most = arena_printf(wall->ar, "max %s", UNITS_COUNT(peak));
	size_t first = 0; /* the cells before the first bar are ASCII */

	while (peak > 0 && values[first] <= 0)
		first++;
	for (int y = height - 1; y >= 0; y--) {
		const char *label = measure == MEASURE_OFFLINE ? "offline" : "under-repl.";

		strbuf_printf(&wall->text, "%-11s %12s  ", y == 0 ? label : "",
			y == height - 1 && peak > 0 ? most : "");
		sparkline_put(&wall->text, &line, y);
		if (peak > 0)
			end_state(wall, INDENT + first);
		end_row(wall, "", peak > 0 ? style : CELL_DIM);
	}
}

static void put_last_hour(struct wall *wall, int height)
{
	int steps = (wall->view->page.width - MARGIN - INDENT) / CELLS_STEP;
	struct axis axis = { .cells = least((steps > 0 ? steps : 1) * CELLS_STEP, CELLS_MAX) };

	axis.step = RECENT_MS / axis.cells;
	axis.start = (wall->view->now.ms / axis.step - axis.cells + 1) * axis.step;
	add_blank_row(wall);
	put_axis(wall, axis);
	put_sparkline(wall, axis, MEASURE_OFFLINE, height);
	add_blank_row(wall);
	put_sparkline(wall, axis, MEASURE_UNDER, height);
}

/* ---- brokers ---- */

/* Columns of the list of brokers, and the terminal width from which each is shown. */
static const struct {
	const char *name;
	int width, from_width;
} columns[] = { { "broker", 6, 0 }, { "state", 5, 0 }, { "since", 11, 100 },
	{ "address", 0, OVERVIEW_WIDE }, { "rack", 4, 0 }, { "leaders", 8, 0 },
	{ "replicas", 9, 0 }, { "under_replicated_followers", 8, 0 }, { "bytes", 9, 0 } };

enum { COLUMNS = sizeof(columns) / sizeof(columns[0]) };

struct broker_table {
	const struct field *fields[COLUMNS];
	int widths[COLUMNS]; /* 0: not shown */
	int bar;             /* its width */
	bool knows_disks;    /* brokers report the size of their disks; else bars compare brokers */
	int64_t most_bytes;
};

static struct item broker_item(const struct wall *wall, const struct broker *br)
{
	return (struct item){
		.cl = wall->view->cl, .now = wall->view->now, .ar = wall->ar, .br = br
	};
}

/* In thousandths; -1 is unknown. */
static int fullest_disk(const struct disks *ds)
{
	int most = -1;

	for (size_t i = 0; ds && i < ds->n_dirs; i++)
		if (disk_dir_used(&ds->dirs[i]) > most)
			most = disk_dir_used(&ds->dirs[i]);
	return most;
}

static int column_width(const struct wall *wall, const struct field *field, int width)
{
	const struct cluster *cl = wall->view->cl;

	/* Numbers have room to grow. Only names and ids are measured. */
	for (size_t i = 0; i < cl->n_brokers && (field->flags & FIELD_SEARCH); i++) {
		struct item it = broker_item(wall, cl->brokers[i]);
		int need = least((int)field_width(field, &it), wall->view->page.width / 5);

		width = need > width ? need : width;
	}
	return width > (int)strlen(field->title) ? width : (int)strlen(field->title);
}

static struct broker_table measure_brokers(const struct wall *wall)
{
	const struct cluster *cl = wall->view->cl;
	struct broker_table table = { .bar = wall->view->page.width - MARGIN -
			(int)strlen(" [] 100% !") };

	for (size_t i = 0; i < COLUMNS; i++) {
		table.fields[i] = &broker_list.fields[view_column(&broker_list, columns[i].name)];
		if (wall->view->page.width < columns[i].from_width)
			continue;
		table.widths[i] = column_width(wall, table.fields[i], columns[i].width);
		table.bar -= table.widths[i] + 1;
	}
	table.bar = table.bar < BAR_MIN ? BAR_MIN : least(table.bar, BAR_MAX);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct disks *ds = cl->brokers[i]->disks;

		table.knows_disks |= fullest_disk(ds) >= 0;
		if (ds && disks_size(ds) > table.most_bytes)
			table.most_bytes = disks_size(ds);
	}
	return table;
}

/* Returns the style of the broker's row. */
static enum cell_style put_disks(
	struct wall *wall, const struct broker_table *table, const struct broker *br)
{
	const struct cluster *cl = wall->view->cl;
	const struct disks *ds = broker_current_disks(cl, br);
	int used = fullest_disk(ds);

	if (cluster_broker_is_silent(cl, br)) {
		strbuf_put(&wall->text,
			br->link.map == LINK_MAP_WRONG ? " wrongly mapped"
				: map_lacks(cl, br)    ? " not in the address map"
						       : " doesn't answer");
		return CELL_WRONG;
	}
	if (ds && disks_offline(ds) > 0) {
		strbuf_printf(&wall->text, " %s offline",
			str_counted(wall->ar, disks_offline(ds), "log dir"));
		return CELL_WRONG;
	}
	if (used >= 0)
		strbuf_printf(&wall->text, " %s %3d%%%s",
			table_bar(wall->ar, used, 1000, table->bar), used / 10,
			used >= DISK_FULL ? " !" : "");
	else if (ds && !table->knows_disks && table->most_bytes > 0)
		strbuf_printf(&wall->text, " %s",
			table_bar(wall->ar, disks_size(ds), table->most_bytes, table->bar));
	else
		strbuf_put(&wall->text, " ?");
	if (cluster_broker_alive(cl, br->id) == KNOW_ABSENT || used >= DISK_FULL)
		return CELL_WRONG;
	return br->under_followers > 0 ? CELL_DEGRADED : CELL_NORMAL;
}

static void put_broker(struct wall *wall, const struct broker_table *table, const struct broker *br)
{
	struct item it = broker_item(wall, br);
	bool is_down = cluster_broker_alive(it.cl, br->id) == KNOW_ABSENT;
	enum cell_style style;
	size_t from;

	for (size_t i = 0; i < COLUMNS; i++) {
		from = wall->text.len;
		if (table->widths[i] > 0)
			put_cell(wall, field_cell(table->fields[i], &it).text, table->widths[i],
				table->fields[i]->flags & FIELD_RIGHT);
		if (str_same(columns[i].name, is_down ? "state" : "under_replicated_followers"))
			end_state(wall, from);
	}
	from = wall->text.len;
	style = put_disks(wall, table, br);
	if (style == CELL_WRONG && !is_down)
		end_state(wall, from);
	end_row(wall, arena_printf(wall->ar, "broker:%d", br->id), style);
}

/* Decides which brokers are shown if there is no room for all. */
static int urgency(const struct view *view, const struct broker *br)
{
	enum { RESTARTED = 1001, OUT_OF_SYNC, FAILED };
	const struct disks *ds = br->disks;
	struct since since = broker_since(view->cl, br);

	if (cluster_broker_alive(view->cl, br->id) == KNOW_ABSENT ||
		cluster_broker_is_silent(view->cl, br) || (ds && disks_offline(ds) > 0))
		return FAILED;
	if (br->under_followers > 0)
		return OUT_OF_SYNC;
	return since.exact && view->now.ms - since.at.ms < RECENT_MS ? RESTARTED : fullest_disk(ds);
}

static void put_brokers(struct wall *wall, int rows)
{
	const struct cluster *cl = wall->view->cl;
	struct broker_table table = measure_brokers(wall);
	int shown = (size_t)rows < cl->n_brokers ? rows - 1 : rows;
	int *ranks = arena_alloc(wall->ar, cl->n_brokers * sizeof(*ranks));

	add_blank_row(wall);
	for (size_t i = 0; i < COLUMNS; i++)
		if (table.widths[i] > 0)
			put_cell(wall, table.fields[i]->title, table.widths[i],
				table.fields[i]->flags & FIELD_RIGHT);
	strbuf_put(&wall->text,
		table.knows_disks || table.most_bytes == 0 ? " FULLEST DISK" : " RELATIVE SIZE");
	end_row(wall, "", CELL_HEADING);
	for (size_t i = 0; i < cl->n_brokers; i++)
		ranks[i] = urgency(wall->view, cl->brokers[i]);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		int ahead = 0;

		for (size_t j = 0; j < cl->n_brokers; j++)
			ahead += ranks[j] > ranks[i] || (ranks[j] == ranks[i] && j < i);
		if (ahead < shown)
			put_broker(wall, &table, cl->brokers[i]);
	}
	if (shown == rows)
		return;
	strbuf_printf(&wall->text, "and %zu more brokers", cl->n_brokers - (size_t)shown);
	end_row(wall, "", CELL_DIM);
}

size_t wall_rows(struct view *view, struct wall_layout layout, struct overview_line *out)
{
	struct wall wall = { view, view->kept, .rows = out, .is_text = layout.is_text };

	strbuf_init(&wall.text);
	if (layout.has_headings)
		put_events_and_runs(&wall, layout.events);
	else
		put_events(&wall, layout.events);
	if (layout.chart > 0)
		put_last_hour(&wall, layout.chart);
	if (layout.brokers > 0)
		put_brokers(&wall, layout.brokers);
	strbuf_fini(&wall.text);
	return wall.n;
}
