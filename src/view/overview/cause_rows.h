/* SPDX-License-Identifier: Apache-2.0 */
/* The first rows of the overview: each cause, what it hurts, and the next step. */
#ifndef VIEW_OVERVIEW_CAUSE_ROWS_H
#define VIEW_OVERVIEW_CAUSE_ROWS_H

#include "core/health/causes.h"
#include "overview_lines.h"
#include "view/list/view.h"

/* For view_type.follows. Of several faults, such a view has the details of only one. */
bool cause_rows_has_key(const char *key);
/*
 * Fills `room` rows at most (0: no limit), but always shows the first cause and the first step.
 * Returns how many more rows the details of another cause would need. Texts are in view->kept.
 */
size_t cause_rows_put(struct overview_rows *rows, const struct view *view,
	const struct health_causes *causes, size_t room);
/* Only the title and the effects of each cause, without advice. */
void cause_rows_put_effects(
	struct overview_rows *rows, const struct view *view, const struct health_causes *causes);

#endif
