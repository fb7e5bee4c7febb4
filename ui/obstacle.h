/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether an action can be used now: for its key, the menu and the line of keys. */
#ifndef UI_OBSTACLE_H
#define UI_OBSTACLE_H

#include "ui/console/console.h"

/*
 * Why an action of the focused pane can't be used now, or NULL. In scratch memory.
 * The code of an action runs only after NULL, and relies on that.
 */
const char *action_obstacle(const struct console *co, enum action a);

bool action_may_use_row(enum action a);

#endif
