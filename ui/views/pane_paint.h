/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints the panes: for each its rule with the title, its head lines, its table and its foot.
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_PANE_PAINT_H
#define UI_VIEWS_PANE_PAINT_H

struct arena;
struct screens;

/* Also scrolls each pane so that its cursor is in sight. `ar` is scratch. */
void pane_paint_all(const struct screens *st, struct arena *ar);

#endif
