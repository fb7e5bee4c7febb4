/* SPDX-License-Identifier: Apache-2.0 */
/* Warns if the plan of a goal would undo a run that is open or has ended within a week. Pure. */
#ifndef CORE_RUN_REVERSAL_H
#define CORE_RUN_REVERSAL_H

#include "core/reassign/plan_facts.h"
#include "core/reassign/plan_goal.h"
#include "core/run/run_list.h"

struct plan_editor;

/* Call it after goal_plan. The goal adds to the plan `earlier`. That and `runs` may be NULL. */
void reversal_check(struct plan *plan, const struct goal *goal, const struct plan *earlier,
	const struct plan_facts *fa, const struct run_list *runs);
/* Corrects the numbers in these warnings after an edit. A warning ends at zero. */
void reversal_recount(struct plan_editor *ed, const struct run_list *runs);

#endif
