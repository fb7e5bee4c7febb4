/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints a text that is wrapped between words, with a margin of one column on each side.
 * Thread: UI thread.
 */
#ifndef UI_TERMINAL_PARAGRAPH_H
#define UI_TERMINAL_PARAGRAPH_H

#include "view/list/cell.h"

/* The lines that the text takes: at least one, and otherwise at most `height`. */
int paragraph_lines(int width, int height, const char *text);
/* Returns the same. A text that needs more lines ends in a mark. */
int paragraph_paint(int y, int width, int height, struct cell cell);

#endif
