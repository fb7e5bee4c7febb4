/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the notes of leftover throttles (core/throttles/throttle_notes.h) up to date, and shares
 * them with other processes in memory/CLUSTER-ID.throttles.json. Thread: UI thread.
 */
#ifndef APP_WORLD_THROTTLE_KEEPER_H
#define APP_WORLD_THROTTLE_KEEPER_H

#include "app/world/world.h"

struct throttle_keeper *throttle_keeper_new(const struct world *world);
void throttle_keeper_free(struct throttle_keeper **pp);
const struct throttle_notes *throttle_keeper_notes(const struct throttle_keeper *keeper);
/* Call before the gate's update, whose checks read the notes. */
void throttle_keeper_update(struct throttle_keeper *keeper);
/* Call after the gate's update. Drops the notes of the throttles that kafops has changed. */
void throttle_keeper_follow_gate(struct throttle_keeper *keeper);

#endif
