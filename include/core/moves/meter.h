/* SPDX-License-Identifier: Apache-2.0 */
/* The recent rate of a copy, and when the copy will end at that rate. Pure. */
#ifndef CORE_MOVES_METER_H
#define CORE_MOVES_METER_H

#include "base/units.h"

enum { METER_SAMPLES = 8 };

/* {0} is an empty one. */
struct meter {
	struct meter_sample {
		mono_ms at;
		int64_t bytes;
	} v[METER_SAMPLES]; /* oldest first */
	size_t n;
	mono_ms from; /* earlier samples are ignored */
};

/* All {0} if unknown. */
struct eta {
	wall_ms earliest, likely, latest;
};

/* `bytes` is a running total. */
void meter_add(struct meter *meter, mono_ms at, int64_t bytes);
/* Bytes per second; -1 until the samples cover GROWTH_WINDOW_MS. */
int64_t meter_rate(const struct meter *meter);
/* `left` bytes were missing at `from`, and producers add `writes` per second. */
struct eta meter_eta(const struct meter *meter, wall_ms from, int64_t left, int64_t writes);

#endif
