/* SPDX-License-Identifier: Apache-2.0 */
/* How the faults in a timeline have ended. Pure. */
#ifndef CORE_TIMELINE_RECOVERY_H
#define CORE_TIMELINE_RECOVERY_H

#include "core/timeline/timeline.h"

struct cluster;

struct recovery {
	bool has_ended;
	dur_ms length; /* of the fault; 0: unknown */
};

/* Of the fault that event `index` reports. A loss of data never ends. */
struct recovery recovery_of(const struct timeline *tl, const struct cluster *cl, size_t index);

struct rolling_restart {
	struct ids brokers; /* sorted; the caller frees them. None: there was no such restart */
	wall_ms from, to;
};

/*
 * Finds a restart only if it explains all stops between the two times: several brokers stopped
 * once, each soon after the return of the one before. A last broker that is still down is left out.
 */
struct rolling_restart rolling_restart_of(const struct timeline *tl, wall_ms since, wall_ms until);

#endif
