/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a plan for a goal. The same cluster and goal give the same plan. Pure. */
#ifndef CORE_GOALS_GOAL_H
#define CORE_GOALS_GOAL_H

#include "core/reassign/plan_facts.h"
#include "core/reassign/plan_goal.h"
#include "core/reassign/plan_marks.h"

/*
 * Adds an entry for each partition that changes, and sets plan->goal. A partition with a replica
 * that can't be placed gets an entry and an error. A goal that doesn't fit the cluster gives an
 * error about the whole plan.
 *
 * The plan may have entries and a goal already, but no error. The new goal then starts from the
 * cluster as these entries leave it, changes them where it must, and joins plan->goal.
 */
void goal_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa);
/* The same for the form. The entries that `pins` names stay as they are. Appends to `reasons` why
 * each replica leaves or gets its broker. Both may be NULL. */
void goal_plan_around(struct plan *plan, const struct goal *goal, const struct plan_facts *fa,
	const struct plan_marks *pins, struct plan_marks *reasons);

#endif
