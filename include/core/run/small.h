/* SPDX-License-Identifier: Apache-2.0 */
/* What counts as a small copy under a throttle, for a run and for its forecast. Pure. */
#ifndef CORE_RUN_SMALL_H
#define CORE_RUN_SMALL_H

#include <stdbool.h>
#include <stdint.h>

/* A partition is small if all its copies together take at most this time at the throttle. */
enum { SMALL_COPY_SECONDS = 3 };
/* Empty partitions that a run moves in a second, as measured by make bench BENCH=drains. */
enum { PARTITIONS_PER_SECOND_LEAST = 50, PARTITIONS_PER_SECOND_MOST = 100 };

/* The number of such copies decides how long they take, not their bytes. */
static inline bool copy_is_tiny(int64_t bytes, int64_t throttle)
{
	return bytes <= throttle / PARTITIONS_PER_SECOND_MOST;
}

#endif
