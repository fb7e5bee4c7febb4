/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints the last line: a few of the keys that work now.
 * Thread: UI thread.
 */
#ifndef UI_KEY_LINE_H
#define UI_KEY_LINE_H

#include "ui/console/console.h"
#include "ui/terminal/layout.h"

struct key_hint {
	enum action action;
	const char *key, *label; /* in scratch memory */
	bool stays;              /* also in a narrow line */
};

struct key_line {
	struct key_hint v[LAYOUT_PIECES_MAX];
	size_t n;
};

struct key_line key_line_of(const struct console *co);
void key_line_paint(const struct console *co, const struct layout *lo);

#endif
