/* SPDX-License-Identifier: Apache-2.0 */
/* What keeps a stored throttle from working as its values suggest. Pure. */
#ifndef CORE_THROTTLES_THROTTLE_EFFECT_H
#define CORE_THROTTLES_THROTTLE_EFFECT_H

#include "core/throttles/throttle.h"

/* Brokers average a throttle over this time, so a shorter time gives no useful rate. */
enum { QUOTA_WINDOW_MS = 11000, QUOTA_WINDOW_SECONDS = QUOTA_WINDOW_MS / 1000 };
/* Bytes per second. Under any throttle, a follower fetches 1 MiB of a partition in each window. */
enum { THROTTLE_FLOOR = (1 << 20) / QUOTA_WINDOW_SECONDS + 1 };

/*
 * The broker fails on this value of a list (NULL: not set), and applies no further setting of the
 * topic. BROKER_NONE: every broker fails.
 */
bool throttle_list_fails_on(const char *text, int32_t broker);

/* Followers on one broker that are throttled although no move adds them. */
struct throttle_sharers {
	int32_t broker;
	size_t n;
	char topic[ZNODE_NAME_MAX + 1]; /* of the first */
};

/* Their fetches count against the follower rate. One for each of cl->brokers; free the array. */
struct throttle_sharers *throttle_sharers_of(const struct cluster *cl);

#endif
