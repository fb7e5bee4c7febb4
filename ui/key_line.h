/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints the last line: the keys that work now.
 * Thread: UI thread.
 */
#ifndef UI_KEY_LINE_H
#define UI_KEY_LINE_H

struct console;
struct layout;

void key_line_paint(const struct console *co, const struct layout *lo);

#endif
