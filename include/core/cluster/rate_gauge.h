/* SPDX-License-Identifier: Apache-2.0 */
/* Measures how fast a counter rises: the size of a replica, or the end offset of a partition. */
#ifndef CORE_CLUSTER_RATE_GAUGE_H
#define CORE_CLUSTER_RATE_GAUGE_H

#include <stdint.h>

#include "base/units.h"

/* The time that a rate covers. If samples are rare, it covers at least the last two. */
enum rate_window {
	WINDOW_RECENT,  /* about 20 s, for lists and disks */
	WINDOW_QUOTA,   /* at least a whole quota window of Kafka, to compare with a throttle */
	WINDOW_MINUTES, /* about 2 minutes, to compare with consumers, which commit rarely */
	WINDOW_SAMPLE,  /* since gauge_restart_sample, to weigh partitions in a plan */
	RATE_WINDOWS
};

/* Of WINDOW_RECENT: the time until it has a rate, and the length of each of its two parts. */
enum { GAUGE_LEAST_MS = 4000, GAUGE_PART_MS = 9000 };

/* All zero: nothing is measured. */
struct rate_gauge {
	struct gauge_window {
		struct gauge_part {
			float amount;
			int32_t time;
		} older, newer;
	} windows[RATE_WINDOWS];
};

/* The counter has risen by `amount` during `time`. */
void gauge_add(struct rate_gauge *gauge, int64_t amount, dur_ms time);
void gauge_restart_sample(struct rate_gauge *gauge);

/* Per second. -1: the samples are too short. */
double gauge_rate(const struct rate_gauge *gauge, enum rate_window window);
/* The time that the rate covers. */
dur_ms gauge_time(const struct rate_gauge *gauge, enum rate_window window);
bool gauge_has_risen(const struct rate_gauge *gauge, enum rate_window window);

#endif
