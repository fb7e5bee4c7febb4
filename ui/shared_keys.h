/* SPDX-License-Identifier: Apache-2.0 */
/* The actions whose effect depends on the page, so that they need several folders of ui. */
#ifndef UI_SHARED_KEYS_H
#define UI_SHARED_KEYS_H

#include "ui/console/console.h"

void shared_open(struct console *co);
void shared_escape(struct console *co);
void shared_back(struct console *co);
void shared_filter(struct console *co, const char *typed);
void shared_shift(struct console *co, int columns);
void shared_toggle_command(struct console *co);
obstacle_fn shared_open_obstacle, shared_command_obstacle;

#endif
