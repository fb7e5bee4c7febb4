/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the family of a name, and finds the names in a text. */
#include "view/list/names.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/history.h"
#include "core/groups/groups.h"

/* No word of a sentence is as long. A name that is cut further is hard to read. */
enum { NAME_COLUMNS_MIN = 30 };

static const char *topic_at(const void *items, size_t i)
{
	return ((const struct topic *const *)items)[i]->name;
}

static const char *group_at(const void *items, size_t i)
{
	return ((const struct consumer_group *const *)items)[i]->name;
}

static const char *deleted_at(const void *items, size_t i)
{
	return ((const struct deletion_history *const *)items)[i]->topic;
}

static struct name_family topics(const struct cluster *cl)
{
	return (struct name_family){ .items = cl->topics, .n = cl->n_topics, .name_at = topic_at };
}

static bool is_topic(struct names names, const char *name)
{
	return names.cl && cluster_topic_find(names.cl, name);
}

static bool is_group(struct names names, const char *name)
{
	return names.cl && names.cl->traffic && traffic_group(names.cl->traffic, name);
}

bool names_has(struct names names, const char *name)
{
	return is_topic(names, name) || is_group(names, name);
}

static struct name_family deleted_topics(const struct cluster *cl)
{
	return (struct name_family){
		.items = cl->histories, .n = cl->n_histories, .name_at = deleted_at
	};
}

static struct name_family groups(const struct traffic *tr)
{
	return (struct name_family){ .items = tr->groups, .n = tr->n_groups, .name_at = group_at };
}

size_t names_put(struct names names, struct strbuf *out, const char *name, size_t columns)
{
	struct name_family family[4] = { { .items = NULL } };
	bool is_known = names_has(names, name);
	bool may_be_topic = is_topic(names, name) || (!is_known && names.cl && name[0] != '/');
	size_t n = 0;

	if (is_group(names, name))
		family[n++] = groups(names.cl->traffic);
	if (may_be_topic) { /* the last v2 must not look like the deleted v1 */
		family[n++] = topics(names.cl);
		family[n++] = deleted_topics(names.cl);
	}
	if (!is_known && names.others)
		family[n++] = name_family_of(names.others);
	for (size_t i = 1; i < n; i++)
		family[i - 1].more = &family[i];
	return shorten_name(out, name, columns, family, names.is_ascii);
}

const char *names_cut(struct names names, const char *name, size_t columns, struct arena *ar)
{
	SCOPED_STRBUF(cut);

	names_put(names, &cut, name, columns);
	return strbuf_to_arena(&cut, ar);
}

const char *names_pad(struct names names, const char *name, size_t columns, struct arena *ar)
{
	SCOPED_STRBUF(cut);
	size_t used = names_put(names, &cut, name, columns);

	return arena_printf(ar, "%s%*s", cut.s, (int)(columns - used), "");
}

/* ---- names in a text ---- */

struct word {
	size_t at, len, columns;
};

/* The next word from word.at + word.len on that may be cut. Its length is 0 if there is none. */
static struct word next_name(struct cell text, struct word word)
{
	static const char delimiters[] = " ()\",;";

	for (;;) {
		word.at += word.len;
		word.at += strspn(text.text + word.at, delimiters);
		word.len = strcspn(text.text + word.at, delimiters);
		if (word.len == 0)
			return word;
		if (word.len > NAME_COLUMNS_MIN && strchr(".:", text.text[word.at + word.len - 1]))
			word.len--;
		word.columns = utf8_columnsn(text.text + word.at, word.len);
		if (word.columns > NAME_COLUMNS_MIN &&
			cell_attr_at(text, word.at).shape == SHAPE_NONE)
			return word;
	}
}

static size_t saved_columns(struct cell text, size_t most)
{
	size_t saved = 0;

	for (struct word word = next_name(text, (struct word){ 0 }); word.len > 0;
		word = next_name(text, word))
		if (word.columns > most)
			saved += word.columns - most;
	return saved;
}

struct cell names_fit(struct names names, struct cell text, size_t columns, struct arena *ar)
{
	size_t whole = text.text ? utf8_columns(text.text) : 0, done = 0;
	struct cell fitted = cell_of(text.style, "");

	if (whole <= columns || columns <= NAME_COLUMNS_MIN ||
		saved_columns(text, NAME_COLUMNS_MIN) == 0)
		return text;
	size_t less = lower_bound(
		i, columns - NAME_COLUMNS_MIN, saved_columns(text, columns - i) < whole - columns);
	size_t most = columns - less;

	for (struct word word = next_name(text, (struct word){ 0 }); word.len > 0;
		word = next_name(text, word)) {
		const char *name = arena_strndup(ar, text.text + word.at, word.len);

		cell_append(&fitted, ar, cell_slice(ar, text, done, word.at - done));
		cell_append(&fitted, ar,
			cell_of(cell_attr_at(text, word.at).style,
				names_cut(names, name, most, ar)));
		done = word.at + word.len;
	}
	cell_append(&fitted, ar, cell_slice(ar, text, done, SIZE_MAX));
	return fitted;
}
