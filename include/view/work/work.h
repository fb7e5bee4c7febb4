/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of the progress pane. A row owns its texts, so it outlasts changes of the cluster. */
#ifndef VIEW_WORK_WORK_H
#define VIEW_WORK_WORK_H

#include "view/list/view.h"

/* In the order of the list. */
enum work_state { WORK_STUCK, WORK_HELD, WORK_RUNNING };

struct work_item {
	const char *key;
	const char *kind, *name; /* "delete", "orders" */
	enum work_state state;
	size_t n;            /* the deletions that share the row; else 1 */
	int64_t done, total; /* for the bar; there is none unless `total` is above 0 */
	const char *amount;  /* "8 of 12 replicas" */
	const char *status;  /* the pace, or what blocks the work */
	const char *detail;  /* follows the status if there is room; may be NULL */

	/* Enter opens a page with `arg`, or else a list with the cursor on `row`. */
	const struct view_type *opens;
	const char *arg, *row;
};

struct works {
	struct work_item *v;
	size_t n, cap;
};

/* Each appends rows, with their texts in view->kept. */
void works_add_deletions(struct works *all, const struct view *view);
void works_add_runs(struct works *all, const struct view *view);
void works_add_moves(struct works *all, const struct view *view);
void works_add_catch_ups(struct works *all, const struct view *view);

#endif
