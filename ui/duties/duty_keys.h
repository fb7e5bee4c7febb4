/* SPDX-License-Identifier: Apache-2.0 */
/* The keys on the pages of the duties and of a lost broker. */
#ifndef UI_DUTIES_DUTY_KEYS_H
#define UI_DUTIES_DUTY_KEYS_H

#include "ui/console/console.h"

/* For the duty or the step under the cursor. */
void duty_keys_begin(struct console *co);
void duty_keys_dismiss(struct console *co);
obstacle_fn duty_keys_begin_obstacle, duty_keys_dismiss_obstacle;
/* Moves the cursor to a lost broker's next step, when that has changed. */
void duty_keys_update(struct console *co);

#endif
