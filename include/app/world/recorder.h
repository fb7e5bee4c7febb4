/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the timeline of a session. Each process makes its own events, and takes from the history
 * file only the time that it didn't see. A replay uses no file.
 */
#ifndef APP_WORLD_RECORDER_H
#define APP_WORLD_RECORDER_H

#include "base/units.h"
#include "core/world/world_facts.h"

struct options;
struct session;

/* Borrows all three. A console writes the history, and so does a command with --watch. */
struct recorder *recorder_new(
	const struct options *opt, struct session *ss, const struct world_facts *facts);
/* Writes what is left, and waits for the disk. */
void recorder_free(struct recorder **pp);
/* Forgets all events, after a replay has gone back in time. */
void recorder_restart(struct recorder *rc);
const struct timeline *recorder_timeline(const struct recorder *rc);
/* True if the timeline has changed. Call it before the ring of transitions overflows. */
bool recorder_update(struct recorder *rc);
/* Gives the model the times at which its present problems began. Adds to the model's changes. */
void recorder_recall(struct recorder *rc);
/* The session's time until recorder_update is due; -1: never. */
dur_ms recorder_wait(const struct recorder *rc);

#endif
