/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The selected rows of a list: replicas, partitions or moves. The selection is a set of row keys,
 * so it survives sorting, filtering and updates. It ends with its view.
 *
 * Topics are not selected here. Their selection can be deleted, so core/select/choice.h keeps it.
 */
#ifndef VIEW_LIST_SELECTION_H
#define VIEW_LIST_SELECTION_H

#include "view/list/view.h"

struct row_places {
	struct row_place *v;
	size_t n;
};

/* Selects or unselects a row. Returns false if the row can't be selected. */
bool selection_toggle(struct view *view, const char *key);
/* Adds the rows that the filter shows. With a `word`, only those that match this filter word. */
void selection_add_shown(struct view *view, const char *word);
void selection_clear(struct view *view);

/* The selected rows, also those that the filter hides. Without a selection, the row `cursor`.
 * Empty in a list without `place`. Everything is copied into `ar`. */
struct row_places selection_places(const struct view *view, const char *cursor, struct arena *ar);
/* "3 replicas selected, 1 hidden by the filter: 1.2 GiB", or "". */
const char *selection_text(const struct view *view, struct arena *ar);

#endif
