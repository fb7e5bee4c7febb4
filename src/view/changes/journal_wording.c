/* SPDX-License-Identifier: Apache-2.0 */
/* The searches in the texts of a journal record. */
#include "journal_wording.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/change/record.h"

bool journal_text_has_state(const char *text, const char *state)
{
	return str_starts(text, state);
}

void journal_put_effect(struct strbuf *out, const struct record *re, size_t columns)
{
	const char *rest = re->effect ? re->effect : "";

	for (size_t i = 0; i < re->n_items; i++) {
		const char *name = re->items[i].topic, *at;

		if (strlen(name) <= columns)
			continue;
		if (!(at = strstr(rest, name)))
			break;
		strbuf_putn(out, rest, (size_t)(at - rest));
		utf8_shorten(out, name, columns,
			utf8_difference(name, i > 0 ? re->items[i - 1].topic : NULL,
				i + 1 < re->n_items ? re->items[i + 1].topic : NULL),
			false);
		rest = at + strlen(name);
	}
	strbuf_put(out, rest);
}
