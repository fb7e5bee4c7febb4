/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/hint.h"

/* The tick interval, give or take a poll's interval and jitter. */
enum { TICK_LEAST_MS = 320, TICK_MOST_MS = 700 };

bool hint_take(struct hint *hint, int64_t offset, mono_ms now)
{
	dur_ms gap = mono_since(now, hint->stepped);

	if (hint->stepped.ms && offset == hint->offset) {
		/* Without a further tick, that step may have been a change. */
		bool is_missed = hint->awaits_tick && gap > TICK_MOST_MS;

		hint->awaits_tick &= !is_missed;
		return is_missed;
	}
	/* Each step of a broker that is behind is a hint, because the model drops its Metadata. */
	hint->awaits_tick = hint->stepped.ms && offset - 1 == hint->newest &&
		hint->offset == hint->newest && gap >= TICK_LEAST_MS && gap <= TICK_MOST_MS;
	hint->has_stepped |= hint->stepped.ms && offset > hint->newest;
	hint->newest = offset > hint->newest ? offset : hint->newest;
	hint->offset = offset;
	hint->stepped = now;
	return !hint->awaits_tick;
}
