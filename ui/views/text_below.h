/* SPDX-License-Identifier: Apache-2.0 */
/* Shares a pane between a list and the text below it (struct view_text). Thread: UI thread. */
#ifndef UI_VIEWS_TEXT_BELOW_H
#define UI_VIEWS_TEXT_BELOW_H

#include "ui/views/screen.h"

/*
 * Paints the text, and says how much of the list and the text is hidden. Leaves in `body` the lines
 * for the list: its titles, its rows, and `name_lines` for the whole name of the cursor's row.
 * A very low pane gets fewer of those.
 */
void text_below_paint(struct screen *sc, int *name_lines, struct rect *body, struct arena *ar);

#endif
