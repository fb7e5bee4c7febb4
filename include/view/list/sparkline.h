/* SPDX-License-Identifier: Apache-2.0 */
/* Draws values over time, one column each. Pure. */
#ifndef VIEW_LIST_SPARKLINE_H
#define VIEW_LIST_SPARKLINE_H

#include "base/str.h"
#include "view/list/cell.h"

struct sparkline {
	const int64_t *values; /* -1: unknown */
	int n;
	int64_t top; /* the value that fills the whole height */
	int height;  /* in rows */
	bool is_ascii;
	bool leaves_gap; /* the top doesn't touch the row above */
};

/* Row `y`; the bottom row is 0. Unknown values are dots, but blank before the first known one. */
struct cell sparkline_cell(
	struct arena *ar, enum cell_style style, const struct sparkline *line, int y);

#endif
