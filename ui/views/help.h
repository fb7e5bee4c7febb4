/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The help screen, made from the tables of keys and filter words that the program uses, and from the states
 * and signs in cells. The same lines make the manual.
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_HELP_H
#define UI_VIEWS_HELP_H

#include <stdbool.h>

#include "ui/views/screen.h"

extern const struct view_type help_page;

/* A line of help: a title ("" as key), or a key (word, mark) and what it means. */
struct help_line {
	bool is_title;
	char key[64];
	char text[256];
};

enum help_part { HELP_KEYS, HELP_FILTER, HELP_STATES, HELP_MARKS, HELP_TYPING, HELP_PARTS };

/* Calls back with each line of a part, in order: keys and filter words that work `where` (IN_*, with IN_REPLAY in a replay), or 0: all, for the
 * manual. help_page takes `where` as its `arg`, a decimal number. */
void help_each(enum help_part part, uint64_t where, void (*fn)(const struct help_line *hl, void *ctx), void *ctx);

#endif
