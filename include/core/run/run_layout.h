/* SPDX-License-Identifier: Apache-2.0 */
/* The layout of the cluster before and after a run, by the present sizes. Pure. */
#ifndef CORE_RUN_RUN_LAYOUT_H
#define CORE_RUN_RUN_LAYOUT_H

#include "core/reassign/plan_layout.h"
#include "core/run/run.h"

struct run_layout {
	struct plan_layout *layout;
	bool has_moved_since; /* a partition of the run, so the state before the run is unknown */
	struct plan *origins;
	struct plan_facts facts;
};

/* Reads all partitions. Borrows both arguments. */
struct run_layout *run_layout_new(const struct run *run, const struct cluster *cl);
void run_layout_free(struct run_layout **pp);

#endif
