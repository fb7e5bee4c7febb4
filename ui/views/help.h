/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The help screen, made from the tables of keys and filter words that the program uses, and from the states
 * and signs in cells. The same lines make the manual.
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_HELP_H
#define UI_VIEWS_HELP_H

#include "ui/views/screen.h"

extern const struct view_type help_page;

/* Takes a line of help: a key (word, mark) and what it means, or a title with NULL as key. */
struct help_sink {
	void (*fn)(const char *key, const char *text, void *ctx);
	void *ctx;
};

/* The parts of the help. `where` selects the keys and filter words: IN_*, with IN_REPLAY in a replay, or 0 for all, as in the
 * manual. help_page takes `where` as its `arg`, a decimal number. */
void help_filter(const struct help_sink *si, uint64_t where);
void help_states(const struct help_sink *si);
void help_marks(const struct help_sink *si);

#endif
