/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What a screen shows, with all rows, as the text of a file.
 * Thread: UI thread.
 */
#ifndef UI_CONSOLE_EXPORT_H
#define UI_CONSOLE_EXPORT_H

#include <stddef.h>

struct cell;
struct strbuf;
struct table;

/* `about` is the first line: whose state this was, and when. */
void export_text(struct strbuf *out, const char *about, const struct table *tb, const struct cell *head, size_t n_head, bool ascii);

#endif
