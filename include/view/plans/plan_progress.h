/* SPDX-License-Identifier: Apache-2.0 */
/* How far the cluster has come with a plan that another tool runs. Pure. */
#ifndef VIEW_PLANS_PLAN_PROGRESS_H
#define VIEW_PLANS_PLAN_PROGRESS_H

#include "core/reassign/plan_edit.h"

enum plan_phase { PLAN_NOT_RUNNING, PLAN_RUNNING, PLAN_DONE };

struct plan_progress {
	enum plan_phase phase;
	size_t n_moving, n_done, n_pending;
	size_t n_unconfirmed; /* moved, but the broker hasn't reported the log dir yet */
	size_t n_errors;      /* without the plan's own moves */
};

/* Reads the whole plan. */
struct plan_progress plan_progress_of(const struct plan_editor *ed);
/* Not for PLAN_NOT_RUNNING. */
const char *plan_progress_text(const struct plan_progress *progress, struct arena *ar);
/* The partition is moving to the entry's target, and has no other error. */
bool plan_entry_runs_well(const struct plan_editor *ed, const struct plan_entry *entry);

#endif
