/* SPDX-License-Identifier: Apache-2.0 */
/* Adds, reads and removes the mark of a temporary rate. */
#include "core/throttles/rate_mark.h"

enum { KB = 1000, KIB = 1024, COMMON_FACTOR = 8, BARRIER_BYTES = 2 };

static bool is_round(int64_t rate)
{
	return rate % KB == 0 || rate % KIB == 0;
}

static int64_t gap_of(int64_t rate)
{
	return COMMON_FACTOR - rate % COMMON_FACTOR;
}

enum rate_mark rate_mark_of(int64_t rate)
{
	int64_t gap = gap_of(rate);

	if (rate <= 0 || rate > INT64_MAX - gap || !is_round(rate + gap))
		return RATE_UNMARKED;
	if (gap == RATE_HANDED_OVER)
		return RATE_HANDED_OVER;
	if (gap >= RATE_OF_RUN && gap <= RATE_OF_RUN + BARRIER_BYTES)
		return RATE_OF_RUN;
	return RATE_UNMARKED;
}

int64_t rate_with_mark(int64_t rate, enum rate_mark mark)
{
	if (rate < KB)
		return rate;
	if (!is_round(rate))
		rate -= rate % KB;
	return rate - mark;
}

int64_t rate_without_mark(int64_t rate)
{
	if (rate_mark_of(rate) == RATE_UNMARKED)
		return rate;
	return rate + gap_of(rate);
}
