/* SPDX-License-Identifier: Apache-2.0 */
/* The log dirs of all brokers. Thread: UI thread. */
#ifndef UI_VIEWS_SCR_DIRS_H
#define UI_VIEWS_SCR_DIRS_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_dirs;

#endif
