/* SPDX-License-Identifier: Apache-2.0 */
/* The rate of a counter over its last two samples, or over about 20 s if samples are frequent. */
#ifndef CORE_CLUSTER_RATE_GAUGE_H
#define CORE_CLUSTER_RATE_GAUGE_H

#include <stdint.h>

#include "base/units.h"

enum { GAUGE_LEAST_MS = 4000, GAUGE_PART_MS = 9000 };

/* All zero: nothing is measured. The newer part comes last. */
struct rate_gauge {
	float amounts[2];
	int32_t times[2];
};

static inline void gauge_add(struct rate_gauge *gauge, int64_t amount, dur_ms time)
{
	if (time <= 0 || time > INT32_MAX / 4)
		return;
	if (time >= (dur_ms)2 * GAUGE_PART_MS)
		*gauge = (struct rate_gauge){ 0 };
	else if (gauge->times[1] >= GAUGE_PART_MS)
		*gauge = (struct rate_gauge){ { gauge->amounts[1] }, { gauge->times[1] } };
	gauge->amounts[1] += (float)amount;
	gauge->times[1] += (int32_t)time;
}

/* Per second. -1: the samples are too short. */
static inline double gauge_rate(const struct rate_gauge *gauge)
{
	int32_t time = gauge->times[0] + gauge->times[1];

	return time < GAUGE_LEAST_MS
		? -1
		: (double)(gauge->amounts[0] + gauge->amounts[1]) * 1000 / time;
}

#endif
