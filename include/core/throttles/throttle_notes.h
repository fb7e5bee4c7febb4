/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Brokers don't report when a throttle was set. Without ZooKeeper, kafops therefore notes when it
 * first saw a throttle unused, and counts the throttle's age from then. Pure.
 */
#ifndef CORE_THROTTLES_THROTTLE_NOTES_H
#define CORE_THROTTLES_THROTTLE_NOTES_H

#include "base/json.h"
#include "base/units.h"
#include "core/throttles/throttle.h"

struct throttle_notes;

struct throttle_notes *throttle_notes_new(void);
void throttle_notes_free(struct throttle_notes **pp);

/* Notes a leftover throttle that has no note yet. `left_at` is the end of its run, or {0}. */
void throttle_notes_add(struct throttle_notes *notes, const struct cluster *cl,
	const struct throttle *to, wall_ms left_at, wall_ms now);
/* Drops the notes of throttles that are used, changed or removed, as far as `all` shows. */
void throttle_notes_review(
	struct throttle_notes *notes, const struct cluster *cl, const struct throttles *all);
/* kafops has removed or changed this throttle. Brokers may still report the old value for a moment.
 */
void throttle_notes_forget(struct throttle_notes *notes, const char *topic, int32_t broker,
	const char *setting, wall_ms now);

/* Something has changed since the last throttle_notes_merge. */
bool throttle_notes_have_news(const struct throttle_notes *notes);
/*
 * Applies the changes of this process to `stored`, an object of all processes' notes, and adopts
 * the result. Drops each note whose throttle no process has seen for `kept`.
 */
void throttle_notes_merge(struct throttle_notes *notes, json_t *stored, dur_ms kept, wall_ms now);

/* How long a leftover throttle has been unchanged. -1: unknown. `notes` may be NULL. */
dur_ms throttle_age(const struct cluster *cl, const struct throttle_notes *notes,
	const struct throttle *to, wall_ms now);

#endif
