/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reports of the mouse, read byte by byte. Curses would wait for the rest of a report that was cut off (a slow line, a
 * paste, a garbage byte), and nothing would be painted meanwhile.
 *
 * Two forms (xterm's control sequences): "ESC [ <" button ; column ; row "M" or "m" for a release, and the old
 * "ESC [ M" and three bytes, each with 32 added. What begins a report is a key of curses' own (ui/terminal/term).
 * Thread: UI thread; pure.
 */
#ifndef UI_TERMINAL_MOUSE_H
#define UI_TERMINAL_MOUSE_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

enum mouse_form { MOUSE_NONE, MOUSE_SGR, MOUSE_OLD };

enum { MOUSE_REPORT_MAX = 24, MOUSE_LATE_MS = 2000 /* how late the next byte may come */ };

struct mouse {
	enum mouse_form form;   /* MOUSE_NONE: no report is under way */
	char text[MOUSE_REPORT_MAX];
	size_t n;
	mono_ms last;           /* byte */
};

enum mouse_result {
	MOUSE_MORE,     /* the byte was taken */
	MOUSE_EVENT,    /* and ended a report: *key, *x and *y are set */
	MOUSE_IGNORED,  /* and ended one that means nothing here: a release, another button */
	MOUSE_NO_PART   /* the byte is no part of it: the report is given up, the byte is a key */
};

/* A report begins. */
void mouse_begin(struct mouse *mo, enum mouse_form form, mono_ms now);
/* The next byte. Key: KEYS_CLICK, KEYS_WHEEL_UP, KEYS_WHEEL_DOWN; place from 0, 0. */
enum mouse_result mouse_take(struct mouse *mo, int byte, mono_ms now, int32_t *key, int *x, int *y);
/* Nothing more is there for now: a report whose rest is too late is given up. */
void mouse_look(struct mouse *mo, mono_ms now);

#endif
