/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells changes from ticks in a KRaft cluster. A broker's applied offset rises with each record of
 * the metadata log, and a quiet controller writes one record, the tick, every 500 ms. So any other
 * step is a change. Other tick intervals only cause more hints. Thread: any (pure).
 */
#ifndef IO_POLLS_HINT_H
#define IO_POLLS_HINT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/units.h"

/* Starts as all zero. */
struct hint {
	int64_t offset, newest; /* the last one, and the highest of any broker */
	mono_ms stepped;        /* when `offset` was first seen; {0}: none yet */
	bool has_stepped;
	bool awaits_tick; /* the last step was taken for a tick */
};

/* Takes the next applied offset. True: Metadata may have changed. */
bool hint_take(struct hint *hint, int64_t offset, mono_ms now);

#endif
