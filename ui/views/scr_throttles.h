/* SPDX-License-Identifier: Apache-2.0 */
/* The replication throttles, and how each is removed. Opened from the overview. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_THROTTLES_H
#define UI_VIEWS_SCR_THROTTLES_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_throttles;

#endif
