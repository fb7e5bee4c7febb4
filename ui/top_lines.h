/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints the first two lines: the cluster's state and the tabs.
 * Thread: UI thread.
 */
#ifndef UI_TOP_LINES_H
#define UI_TOP_LINES_H

struct console;
struct layout;

void top_lines_paint(struct console *co, const struct layout *lo);

#endif
