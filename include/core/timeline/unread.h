/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the records that Kafka deleted before a group read them. The next commit hides them. */
#ifndef CORE_TIMELINE_UNREAD_H
#define CORE_TIMELINE_UNREAD_H

#include "core/cluster/cluster.h"

/* All zero: empty. */
struct unread_peaks {
	struct map *by_group; /* an int64_t for each group that is losing data */
	uint32_t n_rounds;
};

void unread_update(struct unread_peaks *peaks, const struct cluster *cl);
/* For a TRANSITION_GROUP to or from losing data, the most lost records so far. Else 0. */
int64_t unread_take(
	struct unread_peaks *peaks, const struct cluster *cl, const struct transition *tr);
void unread_fini(struct unread_peaks *peaks);

#endif
