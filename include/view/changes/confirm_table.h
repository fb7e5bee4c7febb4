/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The items of a change as a list, riskiest first. A row's key is the item's name.
 * The functions are for a view_type whose state is a struct vm_confirm. Pure.
 */
#ifndef VIEW_CHANGES_CONFIRM_TABLE_H
#define VIEW_CHANGES_CONFIRM_TABLE_H

#include "view/list/view.h"

size_t confirm_table_count(struct view *view);
bool confirm_table_load(struct item *it);
const char *confirm_table_key(const struct item *it, int32_t *partition);
struct value confirm_table_order(const struct item *it);
void confirm_table_style(const struct item *it, struct row *row);
void confirm_table_describe(struct view *view);

extern const struct field confirm_table_fields[];

#endif
