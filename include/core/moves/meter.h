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
	mono_ms from;  /* earlier samples are ignored */
	mono_ms began; /* when the total was 0; {0}: unknown, or before the window */
};

/* All {0} if unknown. */
struct eta {
	wall_ms earliest, likely, latest;
};

/* The rate to expect. */
struct pace {
	int64_t rate;  /* -1: unknown */
	int64_t limit; /* what the throttle allows; INT64_MAX: none */
	double error;  /* as a share of the time */
};

/* The mean of some samples. */
struct measured_rate {
	int64_t rate; /* -1: unknown */
	dur_ms span;
};

/* `bytes` is a running total. */
void meter_add(struct meter *meter, mono_ms at, int64_t bytes);
/* Bytes per second; -1 until the samples cover QUOTA_WINDOW_MS. */
int64_t meter_rate(const struct meter *meter);
/* The rate to show: from the second sample on, and too rough for decisions. `limit` is what the
 * throttle allows. -1: unknown. */
int64_t meter_early_rate(const struct meter *meter, int64_t limit);
/* True if the samples show a rate above `limit`, by more than one jump. */
bool meter_exceeds(const struct meter *meter, int64_t limit);
/* `limit`, unless the samples show a rate below `metered`, the limit while they were taken. */
struct pace meter_pace(const struct meter *meter, int64_t metered, int64_t limit);
/* The same two for the samples of a gauge. */
bool rate_exceeds(struct measured_rate measured, int64_t limit);
struct pace pace_of(struct measured_rate measured, int64_t metered, int64_t limit);
struct pace pace_at(int64_t limit);
/* `left` bytes were missing at `from`, and producers add `writes` per second. */
struct eta pace_eta(struct pace pace, wall_ms from, int64_t left, int64_t writes);
struct eta eta_later(struct eta a, struct eta b);

#endif
