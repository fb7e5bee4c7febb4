/* SPDX-License-Identifier: Apache-2.0 */
/* The first rows of the overview: each cause, what it hurts, and the next step. */
#ifndef VIEW_OVERVIEW_CAUSE_ROWS_H
#define VIEW_OVERVIEW_CAUSE_ROWS_H

#include "core/health/causes.h"
#include "overview_lines.h"
#include "view/list/view.h"

/* Fills `room` rows at most (0: no limit), but always shows the first cause. Texts are in
 * view->kept. */
void cause_rows_put(struct overview_rows *rows, const struct view *view,
	const struct health_causes *causes, size_t room);
/* Only the title and the effects of each cause, without advice. */
void cause_rows_put_effects(
	struct overview_rows *rows, const struct view *view, const struct health_causes *causes);

#endif
