/* SPDX-License-Identifier: Apache-2.0 */
/* What would help a deletion (argument "topic/identity"): who can do it, and what can be done from here. Keys of rows: SCR_ACTS_*. */
#ifndef UI_VIEWS_SCR_ACTS_H
#define UI_VIEWS_SCR_ACTS_H

#include "ui/views/screen.h"

#define SCR_ACTS_MARKER "act:marker"
#define SCR_ACTS_CONTROLLER "act:controller"

extern const struct view_type scr_acts;

#endif
