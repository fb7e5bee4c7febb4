/* SPDX-License-Identifier: Apache-2.0 */
/* The overview, over view/overview/vm_overview. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_OVERVIEW_H
#define UI_VIEWS_SCR_OVERVIEW_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_overview;

#endif
