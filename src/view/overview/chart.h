/* SPDX-License-Identifier: Apache-2.0 */
/* Charts of the time that is known, up to an hour. The newest column is at the right. */
#ifndef VIEW_OVERVIEW_CHART_H
#define VIEW_OVERVIEW_CHART_H

#include "view/list/view.h"

/* A chart moves at most this often. */
enum { CHART_STEP_MS = 2000 };

struct chart_source {
	/* One value for the time between `from` and `to`. -1: all of that time is unknown. */
	int64_t (*read)(const struct timeline *tl, int what, wall_ms from, wall_ms to);
	int what;
};

/* Columns begin at multiples of `step`, so that a chart moves only as a whole. */
struct chart_axis {
	int columns;
	dur_ms step;
	wall_ms start; /* of the first column */
	dur_ms known;  /* the age of the oldest value */
};

struct chart {
	int64_t *values;
	int columns;
	int64_t peak; /* -1: no value is known */
	int64_t top;  /* fills the whole height; at first the peak */
};

/* All results are in view->kept. */
struct chart_axis chart_axis_of(const struct view *view, struct chart_source source, int columns);
struct chart chart_of(const struct view *view, struct chart_source source, struct chart_axis axis);
/* Row `y` of `height` rows. The bottom row is 0. */
struct cell chart_row(const struct view *view, const struct chart *chart, enum cell_style style,
	int y, int height);
/* The times below a chart that begins after `indent` columns. */
struct cell chart_times(const struct view *view, struct chart_axis axis, int indent);
/* "last 15m" */
const char *chart_span_text(const struct view *view, struct chart_axis axis);

#endif
