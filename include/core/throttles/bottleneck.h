/* SPDX-License-Identifier: Apache-2.0 */
/* What decides how long a run takes, for its forecast and for its progress. Pure. */
#ifndef CORE_THROTTLES_BOTTLENECK_H
#define CORE_THROTTLES_BOTTLENECK_H

#include <stdint.h>

struct bottleneck {
	enum bottleneck_kind {
		BOTTLENECK_NONE,
		BOTTLENECK_TARGET,
		BOTTLENECK_SENDER,
		BOTTLENECK_DIRS,
		BOTTLENECK_PARALLEL,
		BOTTLENECK_CONTROLLER
	} kind;
	int32_t broker; /* of the first three kinds */
	int64_t amount; /* its bytes, or the value of --parallel, or the number of partitions */
	double seconds; /* a rough time, which isn't shown */
};

/* Replaces `slowest` only if `other` takes clearly longer. */
static inline void bottleneck_consider(struct bottleneck *slowest, struct bottleneck other)
{
	if (other.seconds > slowest->seconds * 1.01)
		*slowest = other;
}

#endif
