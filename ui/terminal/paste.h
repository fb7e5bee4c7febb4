/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Text that is pasted, told from what is typed: a terminal that is asked to (bracketed paste, xterm's mode 2004) sends "ESC [ 200 ~" before it and
 * "ESC [ 201 ~" behind it. Read byte by byte. What begins one is a key of curses' own (ui/terminal/term_keys), or known by ui/terminal/escape.
 * One that does not end is over PASTE_WAIT_MS after its last byte, and none of it counts.
 * Thread: UI thread; pure.
 */
#ifndef UI_TERMINAL_PASTE_H
#define UI_TERMINAL_PASTE_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

enum { PASTE_MAX = 4 * 1024 * 1024 /* a pasted plan */, PASTE_WAIT_MS = 2000 };

struct paste {
	bool is_under_way;
	char *text;                    /* as sent: line ends and all */
	size_t n, cap;
	bool is_cut;                   /* there was more than PASTE_MAX */
	size_t n_mark;                 /* bytes of the end's mark that may be coming */
	mono_ms last;                  /* byte */
};

enum paste_result {
	PASTE_NO_PART,  /* it is a key */
	PASTE_MORE,     /* it was taken */
	PASTE_WHOLE,    /* and ended the paste: `text` holds it until the next byte */
	PASTE_LOST      /* what did not end is over; `text` is nothing */
};

void paste_fini(struct paste *pa);
void paste_begin(struct paste *pa, mono_ms now);
/* The next byte; -1: a key that is none, such as an arrow. */
enum paste_result paste_take(struct paste *pa, int byte, mono_ms now);
/* The end has come as one key. PASTE_NO_PART: of nothing. */
enum paste_result paste_end(struct paste *pa);
/* Nothing more is there for now: PASTE_LOST, or PASTE_NO_PART where there is nothing to do. */
enum paste_result paste_look(struct paste *pa, mono_ms now);
/* Milliseconds until paste_look has something to do; -1: nothing. */
dur_ms paste_wait(const struct paste *pa, mono_ms now);

#endif
