/* SPDX-License-Identifier: Apache-2.0 */
/* View 4: the deletions. */
#ifndef UI_VIEWS_SCR_DELETIONS_H
#define UI_VIEWS_SCR_DELETIONS_H

#include "ui/views/screen.h"

extern const struct screen_ops scr_deletions;

#endif
