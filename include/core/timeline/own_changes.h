/* SPDX-License-Identifier: Apache-2.0 */
/* Events for what kafops itself did: a few for each run, and one for each other command. */
#ifndef CORE_TIMELINE_OWN_CHANGES_H
#define CORE_TIMELINE_OWN_CHANGES_H

#include "core/timeline/store.h"

struct record;
struct record_item;
struct run_list;

/* Both add only the events that the timeline lacks. `runs` may be NULL. */
void own_changes_add_runs(struct timeline *tl, const struct run_list *runs);
void own_changes_add_record(struct timeline *tl, const struct record *re);

/* What one process has seen of the runs that need a person. {0}: it hasn't looked yet. */
struct seen_alarms {
	uint64_t hash;
	wall_ms since; /* the alarms have been as they are now */
	bool is_late;  /* they were so at the first look, and began at an unknown time */
	bool is_recorded;
};

/*
 * Adds an event when a run begins or ceases to need a person. The timeline must have its history,
 * which was recorded until `recorded` ({0}: never).
 */
void own_changes_add_alarms(struct timeline *tl, const struct run_list *runs,
	struct seen_alarms *seen, wall_ms recorded);

/* The record is a request of a run or of a rescue, and so no change of its own. */
bool own_changes_is_step(const struct record *re);
/* -1: the item is about no partition. */
int32_t own_changes_partition(const struct record_item *it);

/* A recent rescue has set the replicas of this move, or restored them. */
bool own_changes_rescue(const struct timeline *tl, const struct timeline_row *move);
/* A run had this partition in its plan between the times. */
bool own_changes_move(const struct run_list *runs, const char *topic, int32_t partition,
	wall_ms from, wall_ms to);
/* A run may have changed the throttles of this topic, or with NULL of a broker, between the times.
 */
bool own_changes_throttle(const struct run_list *runs, const char *topic, wall_ms from, wall_ms to);

#endif
