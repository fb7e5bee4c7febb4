/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the time that a chart covers, and reads its values. */
#include "chart.h"

#include <string.h>

#include "base/array.h"
#include "recent.h"
#include "view/list/sparkline.h"

enum { MINUTE_MS = 60000, TICK_COLUMNS = 12 };

static int64_t read_value(
	const struct view *view, struct chart_source source, int64_t from, int64_t to)
{
	if (!view->world->timeline)
		return -1;
	if (to > view->now.ms)
		to = view->now.ms;
	return source.read(view->world->timeline, source.what, (wall_ms){ from }, (wall_ms){ to });
}

static dur_ms known_time(const struct view *view, struct chart_source source)
{
	int64_t from = view->now.ms - RECENT_MS;
	size_t n_unknown = lower_bound(i, RECENT_MS / CHART_STEP_MS,
		read_value(view, source, from, from + (dur_ms)i * CHART_STEP_MS) < 0);

	return RECENT_MS - (dur_ms)n_unknown * CHART_STEP_MS;
}

struct chart_axis chart_axis_of(const struct view *view, struct chart_source source, int columns)
{
	struct chart_axis axis = { .columns = columns, .known = known_time(view, source) };

	if (axis.columns < 1)
		axis.columns = 1;
	axis.step = dur_longer((axis.known / axis.columns / 1000 + 1) * 1000, CHART_STEP_MS);
	axis.start.ms = (view->now.ms / axis.step - axis.columns + 1) * axis.step;
	return axis;
}

struct chart chart_of(const struct view *view, struct chart_source source, struct chart_axis axis)
{
	struct chart chart = { .columns = axis.columns, .peak = -1 };

	chart.values = arena_alloc(view->kept, (size_t)axis.columns * sizeof(*chart.values));
	for (int i = 0; i < axis.columns; i++) {
		int64_t from = axis.start.ms + i * axis.step;

		chart.values[i] = read_value(view, source, from, from + axis.step - 1);
		if (chart.values[i] > chart.peak)
			chart.peak = chart.values[i];
	}
	chart.top = chart.peak;
	return chart;
}

struct cell chart_row(const struct view *view, const struct chart *chart, enum cell_style style,
	int y, int height)
{
	struct sparkline line = { .values = chart->values,
		.n = chart->columns,
		.top = chart->top,
		.height = height,
		.is_ascii = view->is_ascii,
		.leaves_gap = true };

	return sparkline_cell(view->kept, style, &line, y);
}

static dur_ms tick_of(struct chart_axis axis)
{
	static const dur_ms minutes[] = { 1, 2, 5, 10, 15 };

	for (size_t i = 0; i < sizeof(minutes) / sizeof(minutes[0]); i++)
		if (minutes[i] * MINUTE_MS >= TICK_COLUMNS * axis.step)
			return minutes[i] * MINUTE_MS;
	return RECENT_MS / 2;
}

struct cell chart_times(const struct view *view, struct chart_axis axis, int indent)
{
	dur_ms apart = tick_of(axis);
	SCOPED_STRBUF(text);

	for (int i = 0; i + (int)strlen("03:10") <= axis.columns; i++) {
		int64_t from = axis.start.ms + i * axis.step;
		wall_ms tick = { (from + apart - 1) / apart * apart };

		if (tick.ms < from + axis.step && i >= (int)text.len)
			strbuf_printf(&text, "%*s%.5s", i - (int)text.len, "", UNITS_CLOCK(tick));
	}
	return cell_of(CELL_DIM, arena_printf(view->kept, "%*s%s", indent, "", text.s));
}

const char *chart_span_text(const struct view *view, struct chart_axis axis)
{
	return arena_printf(
		view->page.text, "last %s", UNITS_AGE(dur_longer(axis.known, MINUTE_MS)));
}
