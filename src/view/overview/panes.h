/* SPDX-License-Identifier: Apache-2.0 */
/* The panes of the overview on a large terminal, and what they share. */
#ifndef VIEW_OVERVIEW_PANES_H
#define VIEW_OVERVIEW_PANES_H

#include "view/list/view.h"

extern const struct view_type partition_pane, traffic_pane, broker_pane, group_pane, event_pane;

/* The columns of the cursor's mark, and a blank before the next pane. */
enum { PANE_MARGIN = 3 };

static inline int clamped(int n, int least, int most)
{
	if (n > most)
		n = most;
	return n < least ? least : n;
}

/* Sets the text at the right of the pane's rule. */
void pane_note(struct view *view, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Adds " as of 03:09:51" to the title if a round is overdue. `seen` may be {0}. */
void pane_title_age(struct view *view, wall_ms seen);
/* A name in exactly so many columns, in view->kept. */
const char *pane_name(const struct view *view, const char *name, int columns);
/* What a column of another list shows for the item. */
struct value pane_borrow(const struct view_type *list, const char *column, const struct item *it);
/* False with ZooKeeper alone, where rates and groups can never be known. */
bool brokers_are_queried(const struct cluster *cl);
/* Adds a need at a pace that a console can keep all day. */
void pane_need(const struct view *view, unsigned facts, struct need_list *needs);

/* The indexes of the highest scores, highest first. Equal scores stay in order. Starts cleared. */
enum { RANKING_MAX = 64 };
struct ranking {
	struct ranked {
		int64_t score;
		size_t at;
	} v[RANKING_MAX];
	int n;
};

void ranking_add(struct ranking *ranking, size_t at, int64_t score);

#endif
