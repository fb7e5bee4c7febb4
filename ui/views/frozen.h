/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A copy of a table: what a paused screen shows and scrolls in while the model goes on.
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_FROZEN_H
#define UI_VIEWS_FROZEN_H

#include "view/list/view.h"

struct frozen {
	struct table tb;
	struct cell head[VIEW_HEAD_MAX];
	size_t n_head;
	struct frozen_row *rows;
	struct arena *ar; /* has the rows and all texts */
};

/* Copies the table, all its cells, and n_head lines. */
struct frozen *frozen_new(const struct table *tb, const struct cell *head, size_t n_head);
void frozen_free(struct frozen **pp);

#endif
