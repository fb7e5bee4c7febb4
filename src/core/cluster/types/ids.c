/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of broker ids, and what is known of topic names. See core/cluster/types/ids.h. */
#include "core/cluster/types/ids.h"

#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"

void ids_fini(struct ids *l)
{
	mem_free(&l->v);
	l->n = 0;
}

void ids_push(struct ids *l, int32_t id)
{
	assert(l->n < UINT32_MAX);
	l->v = mem_realloc_array(l->v, (size_t)l->n + 1, sizeof *l->v);
	l->v[l->n++] = id;
}

void ids_add(struct ids *l, int32_t id)
{
	if (!ids_has(l->v, l->n, id))
		ids_push(l, id);
}

void ids_sort(struct ids *l)
{
	if (l->n > 1)
		qsort(l->v, l->n, sizeof(*l->v), ids_cmp);
}

bool ids_has(const int32_t *v, size_t n, int32_t id)
{
	for (size_t i = 0; i < n; i++)
		if (v[i] == id)
			return true;
	return false;
}

bool ids_same(const int32_t *a, size_t n_a, const int32_t *b, size_t n_b)
{
	return n_a == n_b && (n_a == 0 || memcmp(a, b, n_a * sizeof(*a)) == 0);
}

bool ids_same_set(const int32_t *a, size_t n_a, const int32_t *b, size_t n_b)
{
	for (size_t i = 0; i < n_a; i++)
		if (!ids_has(b, n_b, a[i]))
			return false;
	return n_a == n_b;
}

const char *ids_text(const int32_t *v, size_t n, struct arena *ar)
{
	SCOPED_STRBUF(text);

	strbuf_put_numbers(&text, v, n);
	return strbuf_to_arena(&text, ar);
}

void ids_put(struct strbuf *out, const struct ids *l, uint32_t most)
{
	for (uint32_t i = 0; i < l->n && i < most; i++)
		strbuf_printf(out, "%s%d", i > 0 ? ", " : "", (int)l->v[i]);
	if (l->n > most)
		strbuf_printf(out, " and %u more", (unsigned)(l->n - most));
}

const char *ids_listed(const struct ids *l, uint32_t most, struct arena *ar)
{
	SCOPED_STRBUF(text);

	ids_put(&text, l, most);
	return strbuf_to_arena(&text, ar);
}

int ids_cmp(const void *a, const void *b)
{
	int32_t x = *(const int32_t *)a, y = *(const int32_t *)b;

	return (x > y) - (x < y);
}

/* Topic.java, INTERNAL_TOPICS: the first two in every version, the third in 3.9. Tiered storage needs the last. */
const char *const internal_topics[] = { "__consumer_offsets", "__transaction_state", "__share_group_state", "__remote_log_metadata", NULL };

bool topic_is_internal(const char *name)
{
	for (size_t i = 0; internal_topics[i] != NULL; i++)
		if (strcmp(name, internal_topics[i]) == 0)
			return true;
	return false;
}

bool topic_name_is_legal(const char *name)
{
	size_t n = strlen(name);

	return n > 0 && n <= TOPIC_NAME_MAX && strcmp(name, ".") != 0 && strcmp(name, "..") != 0 &&
		strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") == n;
}

int topic_name_cmp(const char *a, const char *b)
{
	return strcmp(a, b); /* compares as unsigned char */
}

size_t names_place(const void *list, size_t n, const char *(*at)(const void *list, size_t i), const char *name, bool *is_there)
{
	size_t low = lower_bound(i, n, topic_name_cmp(at(list, i), name) < 0);

	if (is_there)
		*is_there = low < n && topic_name_cmp(at(list, low), name) == 0;
	return low;
}

void assignment_fini(struct assignment *as)
{
	ids_fini(&as->replicas);
	ids_fini(&as->adding);
	ids_fini(&as->removing);
}
