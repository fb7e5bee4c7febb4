/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Escape sequences that a slow line cut apart. Terminals send an arrow, a function key, a mouse report or the start of pasted text as Esc and
 * some characters. Curses knows a sequence that comes at once. If the rest comes late, curses gives Esc and the rest as single keys, of which A
 * selects all topics and D deletes. This module puts them together again:
 *   - the rest comes before Esc counted as a key: the sequence is the key that it stands for
 *   - Esc was a key already: the rest is dropped
 *   - an Esc that was typed, and keys behind it that can't belong to a sequence, stay what they are.
 * Form: "ESC [" parameters final, "ESC O" final (ECMA-48, xterm's control sequences), "ESC [ [" letter (Linux console).
 * Thread: UI thread; pure.
 */
#ifndef UI_TERMINAL_ESCAPE_H
#define UI_TERMINAL_ESCAPE_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

/* ESCAPE_LATE_MS: how late the next byte of a sequence may come. */
enum { ESCAPE_MAX = 40, ESCAPE_LATE_MS = 2000 };

struct escape {
	bool is_open;          /* an Esc came, and what follows may belong to it */
	bool is_spent;         /* that Esc was a key already */
	char text[ESCAPE_MAX]; /* what followed it so far */
	size_t n;
	dur_ms delay;          /* how long an Esc waits for the rest before it is a key (ESCDELAY) */
	mono_ms last;          /* byte */
};

enum escape_result {
	ESCAPE_NO_PART,   /* the byte is a key of its own */
	ESCAPE_MORE,      /* it was taken */
	ESCAPE_KEY,       /* it ended a sequence, or the time is over: *key, or KEYS_NONE where that means nothing */
	ESCAPE_AGAIN,     /* the same, and escape_held has bytes that are keys of their own, to be read before this one */
	ESCAPE_PASTE,     /* pasted text begins */
	ESCAPE_MOUSE_SGR, /* a mouse report begins, in one of the two forms of ui/terminal/mouse */
	ESCAPE_MOUSE_OLD
};

void escape_begin(struct escape *es, mono_ms now); /* Esc came */
/* The next byte; -1: a key that curses knows. After ESCAPE_AGAIN it has not been taken. */
enum escape_result escape_take(struct escape *es, int byte, mono_ms now, int32_t *key);
/* Nothing more is there for now: ESCAPE_NO_PART, ESCAPE_KEY or ESCAPE_AGAIN. */
enum escape_result escape_look(struct escape *es, mono_ms now, int32_t *key);
/* After ESCAPE_AGAIN: the bytes; forgets them. */
size_t escape_held(struct escape *es, char out[ESCAPE_MAX]);
/* Milliseconds until escape_look has something to do; -1: nothing. */
dur_ms escape_wait(const struct escape *es, mono_ms now);

#endif
