/* SPDX-License-Identifier: Apache-2.0 */
/* Checks an entry that isn't in the plan, to show what a choice would cost. Pure. */
#ifndef CORE_REASSIGN_PLAN_TRIAL_H
#define CORE_REASSIGN_PLAN_TRIAL_H

#include "core/reassign/plan_check.h"

/* Its errors, then its warnings, without those that depend on other entries. */
void plan_check_trial(const struct plan_check *ck, const struct plan_entry *entry,
	plan_finding_fn *fn, void *ctx);

#endif
