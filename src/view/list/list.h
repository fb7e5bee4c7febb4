/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of a view that is a list. Only view.c and selection.c call these functions. */
#ifndef VIEW_LIST_LIST_H
#define VIEW_LIST_LIST_H

#include "view/list/view.h"

/* Takes over the view's table. */
struct list *list_new(struct view *view);
void list_free(struct list **pp);
/* Returns true if it has made all rows again. */
bool list_update(struct list *list, const struct changes *ch, bool is_outdated);
bool list_can_search(const struct view_type *type);
/* A sentence about the word that hides all rows or, with "!", no row; or NULL. */
const char *list_filter_problem(const struct list *list);
void list_set_widths(struct list *list);
/* The entity of a row. Its arena is cleared by the next call or update. */
bool list_item(const struct list *list, size_t row, struct item *it);
/* Calls `fn` with each entity and its key, before filtering and sorting. */
void list_each(
	struct list *list, void (*fn)(struct item *it, const char *key, void *ctx), void *ctx);
bool list_shows(const struct list *list, struct item *it); /* it passes the filter */

/* Counts the selection, and removes the rows that no longer exist. */
void selection_update(struct view *view);
/* The texts of a column, also those that the filter hides. */
const struct strset *list_names(struct list *list, size_t col);

#endif
