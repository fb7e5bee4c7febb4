/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The rows below the overview's fixed lines: events, runs, the last hour and brokers. Each row
 * takes the whole width. A row's key is "event:ID", "run:ID", "broker:ID" or "".
 */
#ifndef VIEW_OVERVIEW_WALL_H
#define VIEW_OVERVIEW_WALL_H

#include "overview_lines.h"
#include "view/list/view.h"

enum { WALL_EVENTS_MIN = 3 }; /* rows that problems and runs leave to the events */

/* The rows of each part, without its gap and heading. Only `events` changes with the cluster's
 * state, so the other parts stay in place. */
struct wall_layout {
	int events, chart, brokers; /* `chart` is the height of one sparkline */
	bool has_headings;
	bool is_text; /* rows may be longer than the width */
};

/* `room` is the number of free rows. */
struct wall_layout wall_layout_of(int room, size_t n_brokers);
/* Writes at most the layout's `room` rows, with texts in view->kept. Returns their number. */
size_t wall_rows(struct view *view, struct wall_layout layout, struct overview_line *out);

#endif
