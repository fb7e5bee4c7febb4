/* SPDX-License-Identifier: Apache-2.0 */
/* The keys on the pages of the duties and of a lost broker. */
#ifndef UI_DUTIES_DUTY_KEYS_H
#define UI_DUTIES_DUTY_KEYS_H

#include "ui/console/console.h"

/* False: no such page is shown, or the action isn't one of theirs. */
bool duty_keys_act(struct console *co, enum action a);
/* For ui/obstacle.h. */
const char *duty_keys_obstacle(const struct console *co, enum action a);
/* Moves the cursor to a lost broker's next step, when that has changed. */
void duty_keys_update(struct console *co);

#endif
