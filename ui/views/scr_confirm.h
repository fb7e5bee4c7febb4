/* SPDX-License-Identifier: Apache-2.0 */
/* The change that is on its way (core/change/change): what the check found, the effect, and what came of it. */
#ifndef UI_VIEWS_SCR_CONFIRM_H
#define UI_VIEWS_SCR_CONFIRM_H

#include "ui/views/screen.h"

extern const struct view_type scr_confirm;

void scr_confirm_toggle_command(struct view *view);

#endif
