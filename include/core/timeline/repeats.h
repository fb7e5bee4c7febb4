/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the changes that this process has seen, and has also adopted from the history file. */
#ifndef CORE_TIMELINE_REPEATS_H
#define CORE_TIMELINE_REPEATS_H

#include "core/cluster/transitions.h"
#include "core/timeline/store.h"

/*
 * Two processes can group the same rows differently. Removes each event after `from` whose rows
 * the other process has too. Adopted events up to the timeline's version `shown` remain.
 */
void repeats_remove(struct timeline *tl, wall_ms from, uint64_t shown);

/* A slow poll reports a change that another process has recorded between the two times. */
bool repeats_adopted_change(
	const struct timeline *tl, const struct transition *tr, wall_ms from, wall_ms to);

#endif
