/* SPDX-License-Identifier: Apache-2.0 */
/* The last events, below the counters or as a pane. */
#ifndef VIEW_OVERVIEW_EVENT_ROWS_H
#define VIEW_OVERVIEW_EVENT_ROWS_H

#include "view/list/view.h"

/* Appends at most `room` rows to a line list, newest first. */
void event_rows_put(struct view *view, int room);

#endif
