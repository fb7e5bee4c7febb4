/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How far a live broker is with its replicas that are out of sync, as after its return.
 * Pure. Rates are bytes per second, and -1 is unknown.
 */
#ifndef CORE_MOVES_CATCH_UP_H
#define CORE_MOVES_CATCH_UP_H

#include "core/moves/moves.h"

struct catch_up {
	size_t n_replicas; /* 0: nothing is known to be left to copy */
	bool has_all_sizes;
	struct move_progress progress; /* `done` counts from the first report that kafops saw */
	dur_ms stalled;                /* without progress; 0: it isn't stuck */
	bool is_outrun;                /* producers are faster */

	/* Of several throttles, the one under which the copies take longest. */
	int64_t throttle;       /* INT64_MAX: none is known */
	int32_t throttle_on;    /* the broker itself, or a leader */
	bool is_below_throttle; /* so something else limits the rate */
};

/* A cheap test: if it fails, catch_up_of finds nothing. */
bool broker_may_catch_up(const struct cluster *cl, const struct broker *br);
/* Reads every under-replicated partition. */
struct catch_up catch_up_of(const struct cluster *cl, const struct broker *br);

#endif
