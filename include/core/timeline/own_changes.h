/* SPDX-License-Identifier: Apache-2.0 */
/* Events for what kafops itself did: a few for each run, and one for each other command. */
#ifndef CORE_TIMELINE_OWN_CHANGES_H
#define CORE_TIMELINE_OWN_CHANGES_H

#include "core/timeline/store.h"

struct record;
struct run_list;

/* Both add only the events that the timeline lacks. `runs` may be NULL. */
void own_changes_add_runs(struct timeline *tl, const struct run_list *runs);
void own_changes_add_record(struct timeline *tl, const struct record *re);

/* A run had this partition in its plan between the times. */
bool own_changes_move(const struct run_list *runs, const char *topic, int32_t partition,
	wall_ms from, wall_ms to);
/* A run may have changed the throttles of this topic, or with NULL of a broker, between the times.
 */
bool own_changes_throttle(const struct run_list *runs, const char *topic, wall_ms from, wall_ms to);

#endif
