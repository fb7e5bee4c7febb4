/* SPDX-License-Identifier: Apache-2.0 */
/* The searches in the texts of a journal record. */
#include "journal_wording.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/strset.h"
#include "core/change/record.h"

bool journal_text_has_state(const char *text, const char *state)
{
	return str_starts(text, state);
}

void journal_put_effect(
	struct strbuf *out, const struct record *re, struct names names, size_t columns)
{
	const char *rest = re->effect ? re->effect : "";
	const char **topics = mem_array(re->n_items + 1, sizeof(*topics));
	struct strset named = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < re->n_items; i++) {
		if (strlen(re->items[i].topic) <= columns)
			continue;
		if (!strstr(rest, re->items[i].topic))
			break;
		topics[n++] = re->items[i].topic;
	}
	strset_fill(&named, topics, n);
	names.others = &named;
	for (size_t i = 0; i < n; i++) {
		const char *at = strstr(rest, topics[i]);

		if (!at)
			break;
		strbuf_putn(out, rest, (size_t)(at - rest));
		names_put(names, out, topics[i], columns);
		rest = at + strlen(topics[i]);
	}
	strbuf_put(out, rest);
	strset_fini(&named);
	mem_free(&topics);
}
