/* SPDX-License-Identifier: Apache-2.0 */
/* One problem opened from the overview, over view/overview/vm_problem; `arg` is its key (core/problems/problems). Thread: UI thread. */
#ifndef UI_VIEWS_SCR_PROBLEM_H
#define UI_VIEWS_SCR_PROBLEM_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_problem;

/* `self` is this screen's: the page offers to move the controller. */
bool scr_problem_moves_controller(const void *self);
/* It has a command to copy. */
bool scr_problem_has_command(const void *self);

#endif
