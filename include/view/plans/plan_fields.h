/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of a plan's entry, for the form and for `kafops plan`. Pure. */
#ifndef VIEW_PLANS_PLAN_FIELDS_H
#define VIEW_PLANS_PLAN_FIELDS_H

#include "core/reassign/plan_check.h"
#include "view/list/field.h"

extern const struct field plan_fields[]; /* for batch commands */
extern const struct field list_fields[], matrix_fields[];

/*
 * Makes `it`, which has its cluster and arena, the item of the plan's entry `at`. An item with only
 * `tp` and `pt` is a partition that the plan doesn't name.
 */
void plan_item_load(
	struct item *it, const struct plan *plan, const struct plan_check *ck, size_t at);

#endif
