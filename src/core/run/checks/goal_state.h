/* SPDX-License-Identifier: Apache-2.0 */
/* What the checks of a run's goals share. */
#ifndef CORE_RUN_CHECKS_GOAL_STATE_H
#define CORE_RUN_CHECKS_GOAL_STATE_H

#include "core/reassign/plan_goal.h"
#include "core/run/run.h"

struct goal_check {
	const struct run *run;
	const struct cluster *cl;
	struct arena *ar;
	bool is_later; /* than the end of the run, so the operator may want what is there now */
	bool is_missed;
};

/* Appends the state of a goal that is no drain, if kafops can check that goal. */
void goal_put_state(struct strbuf *out, struct goal_check *ck, const struct goal *goal);

#endif
