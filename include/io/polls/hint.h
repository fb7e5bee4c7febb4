/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells changes from ticks in a KRaft cluster. A broker's applied offset rises with each record of
 * the metadata log, and a quiet controller writes one record, the tick, every 500 ms. So any other
 * step is a change. Other tick intervals only cause more hints.
 *
 * A slow answer also gives a hint, because it spans several ticks. So a second test counts the
 * records against the time, and finds the signs of a change that a delay can't explain.
 * Thread: any (pure).
 */
#ifndef IO_POLLS_HINT_H
#define IO_POLLS_HINT_H

#include <stdint.h>

#include "base/units.h"

/* Starts as all zero. */
struct hint {
	int64_t offset, newest; /* the last one, and the highest of any broker */
	mono_ms stepped;        /* when `offset` was first seen; {0}: none yet */
	bool has_stepped;
	bool awaits_tick; /* the last step was taken for a tick */

	mono_ms sampled; /* the last offset */
	mono_ms changed; /* the last sign of a change; {0}: none */
	/* A phase is the time of a step, less one tick for each record. Only a change lowers it. */
	dur_ms phase, least_phase; /* the reference, and the lowest of the `n_inexact` steps */
	int n_inexact;
	bool is_exact, was_ever_exact; /* the time of the last step is known to within one poll */
};

/* Takes the next applied offset. True: Metadata may have changed. */
bool hint_take(struct hint *hint, int64_t offset, mono_ms now);
/* The log has had only ticks from this time to the last offset. */
mono_ms hint_quiet_since(const struct hint *hint);

#endif
