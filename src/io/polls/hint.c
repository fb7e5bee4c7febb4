/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/hint.h"

#include "core/cluster/quorum.h"

/* The tick interval, give or take a poll's interval and jitter. */
enum { TICK_LEAST_MS = 320, EXACT_MS = QUORUM_TICK_MS - TICK_LEAST_MS };
/* Ticks are a little slower than our clock, so the reference is renewed after so many steps. */
enum { REFERENCE_STEPS = 16 };

static dur_ms phase_of(int64_t offset, mono_ms now)
{
	return now.ms - offset % INT32_MAX * QUORUM_TICK_MS; /* can't overflow */
}

/* The step happened at some time since the last sample. */
static bool is_off_beat(const struct hint *hint, int64_t offset, mono_ms now)
{
	dur_ms blind = mono_since(now, hint->sampled);
	dur_ms late = phase_of(offset, now) - hint->phase;

	if (offset <= hint->newest)
		return true;
	if (blind > EXACT_MS)
		return late < -QUORUM_TICK_MS / 2 || late > blind + QUORUM_TICK_MS / 2;
	return !hint->was_ever_exact || late < -EXACT_MS || late > TICK_MOST_MS - QUORUM_TICK_MS;
}

static void follow_phase(struct hint *hint, int64_t offset, mono_ms now)
{
	dur_ms phase = phase_of(offset, now);
	bool is_first = !hint->stepped.ms;
	bool is_sign = !is_first && is_off_beat(hint, offset, now);

	hint->is_exact = !is_first && mono_since(now, hint->sampled) <= EXACT_MS;
	hint->was_ever_exact |= hint->is_exact;
	if (is_sign)
		hint->changed = now;
	if (is_first || is_sign || hint->is_exact) {
		hint->phase = phase;
		hint->n_inexact = 0;
		return;
	}
	if (hint->n_inexact == 0 || phase < hint->least_phase)
		hint->least_phase = phase;
	hint->n_inexact = (hint->n_inexact + 1) % REFERENCE_STEPS;
	if (hint->n_inexact == 0)
		hint->phase = hint->least_phase;
}

mono_ms hint_quiet_since(const struct hint *hint)
{
	bool has_next_tick = mono_since(hint->sampled, hint->stepped) <= TICK_MOST_MS;

	return hint->is_exact && has_next_tick ? hint->changed : hint->stepped;
}

bool hint_take(struct hint *hint, int64_t offset, mono_ms now)
{
	dur_ms gap = mono_since(now, hint->stepped);

	if (hint->stepped.ms && offset == hint->offset) {
		/* Without a further tick, that step may have been a change. */
		bool is_missed = hint->awaits_tick && gap > TICK_MOST_MS;

		hint->awaits_tick &= !is_missed;
		hint->sampled = now;
		return is_missed;
	}
	follow_phase(hint, offset, now);
	/* Each step of a broker that is behind is a hint, because the model drops its Metadata. */
	hint->awaits_tick = hint->stepped.ms && offset - 1 == hint->newest &&
		hint->offset == hint->newest && gap >= TICK_LEAST_MS && gap <= TICK_MOST_MS;
	hint->has_stepped |= hint->stepped.ms && offset > hint->newest;
	hint->newest = offset > hint->newest ? offset : hint->newest;
	hint->offset = offset;
	hint->stepped = hint->sampled = now;
	return !hint->awaits_tick;
}
