/* SPDX-License-Identifier: Apache-2.0 */
/* What `kafops peek` and the console say about one record. */
#ifndef VIEW_GROUPS_PEEK_TEXT_H
#define VIEW_GROUPS_PEEK_TEXT_H

#include "base/str.h"
#include "core/groups/peek.h"

extern const struct view_type peek_page;

/* UTF-8 without control characters, except tabs and line ends. */
bool record_is_text(struct record_bytes bytes);
/* Appends printable lines, wrapped at `columns`. A long key or value is cut. */
void peek_put_record(struct strbuf *out, const struct peek *pk, size_t columns, bool is_ascii);

/* Each returns sentences, or NULL if there is nothing to say. */
const char *peek_failure_text(const struct peek *pk, struct arena *ar);
const char *peek_place_text(
	const struct peek *pk, const struct traffic *tr, struct arena *ar); /* outside the log */
const char *peek_absence_text(const struct peek *pk, struct arena *ar);
const char *peek_isolation_text(const struct peek *pk, struct arena *ar); /* the levels differ */
/* Why there is no value to save, or NULL. */
const char *peek_why_unsaved(const struct peek *pk);

#endif
