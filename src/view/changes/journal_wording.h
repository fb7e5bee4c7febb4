/* SPDX-License-Identifier: Apache-2.0 */
/* Lays out the texts of a journal record. The format has only the texts, so this searches them. */
#ifndef VIEW_CHANGES_JOURNAL_WORDING_H
#define VIEW_CHANGES_JOURNAL_WORDING_H

#include <stddef.h>

#include "view/list/names.h"

struct record;
struct strbuf;

/* An edited journal may lack any text, such as a finding's kind. */
static inline const char *or_unknown(const char *text)
{
	return text && *text ? text : "unknown";
}

/* Does an item's text begin with the word for its state, as "elected: no answer, but ..." does? */
bool journal_text_has_state(const char *text, const char *state);
/* The effect as it was shown. Names over `columns` are shortened so that they still differ. */
void journal_put_effect(
	struct strbuf *out, const struct record *re, struct names names, size_t columns);

#endif
