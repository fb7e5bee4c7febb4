/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the world's duties up to date, and notes their end in the journal. */
#ifndef APP_WORLD_DUTY_KEEPER_H
#define APP_WORLD_DUTY_KEEPER_H

#include "app/world/world.h"
#include "core/duties/duties.h"

/* Borrows `world`, which must have its gate. A large journal is read in the background. */
struct duty_keeper *duty_keeper_new(const struct world *world);
void duty_keeper_free(struct duty_keeper **pp);
/* The pointer stays valid. What it leads to lasts until the next update. */
const struct duties *duty_keeper_duties(const struct duty_keeper *keeper);
/* True: the duties differ. Without `is_urgent`, it works at most once a second. */
bool duty_keeper_update(struct duty_keeper *keeper, bool is_urgent);
/* The time until an update is due; -1: never. */
dur_ms duty_keeper_wait(const struct duty_keeper *keeper);
/* The duty disappears in the next update. */
bool duty_keeper_dismiss(struct duty_keeper *keeper, const struct duty *duty, struct err *err);

#endif
