/* SPDX-License-Identifier: Apache-2.0 */
/* The table on the page of a run: what each broker copies, against its throttle and over time. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/throttles/throttle_advice.h"
#include "view/list/sparkline.h"
#include "view/runs/run_views.h"
#include "view/text/disk_text.h"

/* TEXT_COLUMNS: a row without its bar and its sparkline, with the margin. */
enum { TEXT_COLUMNS = 55, BAR_MIN = 10, BAR_MAX = 40, CELLS_MIN = 15 };
enum { LANES_MIN = 3, REMARK_COLUMNS = sizeof("[] of 1.0 MiB/s") };

struct lane_table {
	struct view *view;
	const struct run *run;
	struct arena *ar;
	int bar, cells;
	int steps;       /* of the history, for each cell */
	int64_t fastest; /* in the history of any lane */
	bool has_disks;  /* the use of some lane's disk is known */
};

static int by_bytes_left(const void *a, const void *b)
{
	const struct run_lane *x = a, *y = b;
	int by = y->has_work - x->has_work;

	by = by ? by : (y->left > x->left) - (y->left < x->left);
	return by ? by : ids_cmp(&x->broker, &y->broker);
}

static int by_kind_and_broker(const void *a, const void *b)
{
	const struct run_lane *x = a, *y = b;
	int by = x->is_between_dirs - y->is_between_dirs;

	return by ? by : ids_cmp(&x->broker, &y->broker);
}

static const char *rate_text(const struct lane_table *table, int64_t rate)
{
	if (rate <= 0)
		return rate < 0 ? "?" : "0";
	return arena_printf(table->ar, "%s/s", UNITS_BYTES(rate));
}

static int64_t throttle_of(const struct run *run, const struct run_lane *lane)
{
	return lane->is_between_dirs ? run->settings.plan.dir_throttle : run_throttle_now(run);
}

static void put_heading(const struct lane_table *table, const struct run_lane *lane)
{
	int64_t throttle = throttle_of(table->run, lane);
	const char *last = arena_printf(
		table->ar, "LAST %d MIN", table->cells * table->steps * HISTORY_STEP_MS / 60000);

	page_wide_row(&table->view->page,
		arena_printf(table->ar, "%-6s %10s  %-*s %*s %9s%s", "BROKER",
			lane->is_between_dirs ? "DIR TO DIR" : "RECEIVES",
			table->bar + REMARK_COLUMNS,
			throttle > 0 ? arena_printf(table->ar, "THROTTLE %s",
					       throttle_rate_text(throttle, table->ar))
				     : "NO THROTTLE",
			table->cells, table->cells > 0 ? last : "", "LEFT",
			table->has_disks ? "  DISK" : ""),
		CELL_DIM);
}

/* Of the fullest log dir; -1: unknown. The run may know sizes that the broker doesn't report. */
static int percent_used(const struct lane_table *table, const struct broker *br)
{
	const struct plan_facts fa = { .cl = table->view->cl,
		.settings = table->run->settings.plan };
	const struct disks *ds = broker_current_disks(fa.cl, br);
	int most = -1;

	for (size_t i = 0; ds && i < ds->n_dirs; i++) {
		struct volume vo = plan_volume(&fa, br->id, &ds->dirs[i]);

		if (!ds->dirs[i].error && vo.total > 0 && disk_percent(vo.used, vo.total) > most)
			most = disk_percent(vo.used, vo.total);
	}
	return most;
}

/* The time before the run stays blank. */
static void put_history(
	struct cell *out, const struct lane_table *table, const struct run_lane *lane)
{
	int64_t age = table->view->now.ms - table->run->started_at.ms, values[HISTORY_STEPS];
	int64_t n = dur_longer(age, 0) / HISTORY_STEP_MS / table->steps + 1;
	int64_t top = throttle_of(table->run, lane);
	struct sparkline line = { values, n < table->cells ? (int)n : table->cells, .height = 1,
		.is_ascii = table->view->is_ascii };

	for (int i = 0; i < line.n; i++)
		values[i] = lane->history[HISTORY_STEPS - 1 - (line.n - 1 - i) * table->steps];
	top = top > table->fastest ? top : table->fastest;
	line.top = disk_bytes_plus(top, top / 6); /* leaves a gap to the row above */
	cell_printf(out, table->ar, CELL_NORMAL, "%*s", table->cells - line.n, "");
	cell_append(out, table->ar, sparkline_cell(table->ar, CELL_CHART, &line, 0));
}

static bool is_idle(const struct run_lane *lane)
{
	return !lane->has_started && lane->rate <= 0 && !lane->is_measuring;
}

/* The bar's scale: the broker's throttle, or the fastest rate. */
static struct cell gauge_cell(const struct lane_table *table, const struct run_lane *lane)
{
	bool is_paused = table->run->mode == RUN_PAUSED && !table->run->has_open_order;
	int64_t throttle = is_paused ? throttle_of(table->run, lane) : lane->throttle;
	int64_t scale = throttle > 0 ? throttle : table->fastest;
	const char *remark = "", *own = rate_text(table, throttle);
	int64_t sign = scale / table->bar + 1, shown;

	if (!lane->has_work)
		return cell_of(CELL_DIM, "no copy left");
	if (cluster_broker_alive(table->view->cl, lane->broker) == KNOW_ABSENT)
		return cell_of(CELL_WRONG, "broker is down");
	if (is_paused || is_idle(lane))
		remark = is_paused ? "paused" : "waiting";
	else if (lane->is_at_floor)
		remark = "at minimum";
	else if (lane->rate < 0) /* "of 1.0 MiB/s" needs a rate before it */
		remark = "";
	else if (throttle > 0 && !str_same(own, rate_text(table, throttle_of(table->run, lane))))
		remark = arena_printf(table->ar, "of %s", own);
	if (lane->rate < 0 && !is_idle(lane)) /* an empty bar would mean that nothing arrives */
		return cell_of(CELL_NORMAL, remark);
	/* To the nearest sign, because a throttled copy stays just below its throttle. */
	shown = disk_bytes_plus(lane->rate, sign / 2);
	if (lane->rate > 0 && shown < sign)
		shown = sign;
	struct cell gauge =
		cell_meter(table->ar, CELL_BUSY, lane->rate > 0 ? shown : 0, scale, table->bar);

	cell_printf(&gauge, table->ar, CELL_NORMAL, " %s", remark);
	return gauge;
}

static enum cell_style disk_style(
	const struct lane_table *table, const struct run_lane *lane, int used)
{
	const struct plan_facts fa = { .settings = table->run->settings.plan };

	if (!lane->has_work)
		return CELL_DIM;
	if (used >= PLAN_FULL_PERCENT)
		return CELL_WRONG;
	if (used >= plan_fill_percent(&fa))
		return CELL_DEGRADED;
	return CELL_NORMAL;
}

static void put_lane(const struct lane_table *table, const struct run_lane *lane)
{
	int used = percent_used(table, cluster_broker_find(table->view->cl, lane->broker));
	enum cell_style style = lane->has_work ? CELL_NORMAL : CELL_DIM;
	const char *rate = lane->is_measuring ? "measuring" : rate_text(table, lane->rate);
	struct cell gauge = gauge_cell(table, lane), row = { 0 };
	int padding = table->bar + REMARK_COLUMNS - (int)strlen(gauge.text);

	if (is_idle(lane) || !lane->has_work) /* the rate of the run leaves it out too */
		rate = "-";
	cell_printf(&row, table->ar, style, "%6d %10s  ", lane->broker, rate);
	cell_append(&row, table->ar, gauge);
	cell_printf(&row, table->ar, style, "%*s ", padding > 0 ? padding : 0, "");
	put_history(&row, table, lane);
	cell_printf(&row, table->ar, style, " %9s",
		lane->left == 0 && !lane->has_all_sizes
			? "?"
			: UNITS_BYTES_SO_FAR(lane->left, lane->has_all_sizes));
	if (table->has_disks)
		cell_printf(&row, table->ar, disk_style(table, lane, used), " %5s",
			used < 0 ? "?" : arena_printf(table->ar, "%d%%", used));
	page_wide_cell(&table->view->page, "", row);
}

/* Says why the figures of a row differ from the throttle in the heading. */
static void put_reasons(struct page *pg, const struct run_lane *lanes, size_t n)
{
	bool is_at_floor = false, shares_leader = false;

	for (size_t i = 0; i < n; i++) {
		is_at_floor |= lanes[i].is_at_floor;
		shares_leader |= lanes[i].shares_leader && !lanes[i].is_at_floor;
	}
	if (shares_leader)
		page_text(pg, "", "Brokers that copy from the same leader share the throttle.",
			CELL_DIM);
	if (is_at_floor)
		page_text(pg, "", "Kafka can't slow a copy below one fetch (up to 1 MiB) in 11 s.",
			CELL_DIM);
}

static struct lane_table measure(struct view *view, const struct run *run, struct run_lanes lanes)
{
	struct lane_table table = { view, run, .ar = view->page.text };
	int room = view->page.width - TEXT_COLUMNS;
	/* A young run would leave most of a long sparkline blank. */
	int most = HISTORY_STEPS / 2;

	if (view->now.ms - run->started_at.ms > (dur_ms)most * HISTORY_STEP_MS)
		most = HISTORY_STEPS;
	for (int cells = CELLS_MIN; cells <= most && cells + BAR_MIN <= room; cells *= 2)
		table.cells = cells;
	table.steps = table.cells == CELLS_MIN ? 2 : 1;
	table.bar = room - table.cells < BAR_MAX ? room - table.cells : BAR_MAX;
	table.bar = table.bar > 1 ? table.bar : 1;
	for (size_t i = 0; i < lanes.n; i++)
		for (int step = 0; step < HISTORY_STEPS; step++)
			if (lanes.v[i].history[step] > table.fastest)
				table.fastest = lanes.v[i].history[step];
	for (size_t i = 0; i < lanes.n; i++)
		table.has_disks |=
			percent_used(&table, cluster_broker_find(view->cl, lanes.v[i].broker)) >= 0;
	return table;
}

struct run_lanes run_put_lanes(
	struct view *view, const struct run *run, struct run_lanes lanes, int room)
{
	struct lane_table table = measure(view, run, lanes);
	size_t most = room - 2 > LANES_MIN ? (size_t)room - 2 : LANES_MIN;
	size_t n = lanes.n <= most + 1 ? lanes.n : most;

	if (lanes.n == 0)
		return lanes;
	qsort(lanes.v, lanes.n, sizeof(*lanes.v), by_bytes_left);
	qsort(lanes.v, n, sizeof(*lanes.v), by_kind_and_broker);
	for (size_t i = 0; i < n; i++) {
		if (i == 0 || lanes.v[i].is_between_dirs != lanes.v[i - 1].is_between_dirs)
			put_heading(&table, &lanes.v[i]);
		put_lane(&table, &lanes.v[i]);
	}
	if (n < lanes.n)
		page_wide_row(&view->page,
			arena_printf(table.ar, "and %zu more with fewer bytes left, below the log",
				lanes.n - n),
			CELL_DIM);
	put_reasons(&view->page, lanes.v, n);
	return (struct run_lanes){ lanes.v + n, lanes.n - n };
}
