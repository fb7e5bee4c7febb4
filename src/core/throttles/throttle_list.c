/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of throttled replicas, as they stand in topic configs. */
#include "core/throttles/throttle.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"

static int pair_cmp(const void *a, const void *b)
{
	const int32_t *x = a, *y = b;

	return x[0] != y[0] ? (x[0] < y[0] ? -1 : 1) : (x[1] > y[1]) - (x[1] < y[1]);
}

/* "12:3" of len bytes. Digits alone, as the validator's pattern has it. */
static bool parse_pair(const char *s, size_t len, int32_t *partition, int32_t *broker)
{
	size_t colon = strcspn(s, ":"), n = colon + 1;

	if (n >= len || strspn(s, "0123456789") != colon || strspn(s + n, "0123456789") < len - n)
		return false;
	*partition = str_number(s, colon);
	*broker = str_number(s + n, len - n);
	return *partition >= 0 && *broker >= 0;
}

static const char blanks[] = " \t\r\n";

/* The next member of a list without blanks around; *s moves behind its comma. */
static const char *next_member(const char **s, size_t *len)
{
	size_t n = strcspn(*s, ",");
	const char *member = *s;

	*s += n + ((*s)[n] == ',');
	while (n > 0 && strchr(blanks, *member)) {
		member++;
		n--;
	}
	while (n > 0 && strchr(blanks, member[n - 1]))
		n--;
	*len = n;
	return member;
}

bool throttle_list_parse(const char *text, struct throttle_list *out)
{
	const char *s = text, *member;
	size_t len, cap = 0;

	memset(out, 0, sizeof(*out));
	member = next_member(&s, &len);
	if (*s == '\0' && ((len == 1 && *member == '*') || (len == 4 && strncmp(member, "none", 4) == 0))) {
		out->is_all = len == 1;
		return true;
	}
	for (s = text; *s != '\0';) {
		member = next_member(&s, &len);
		if (len == 0)
			continue;
		array_reserve(out->v, cap, out->n + 1);
		if (!parse_pair(member, len, &out->v[out->n].partition, &out->v[out->n].broker)) {
			throttle_list_fini(out);
			return false;
		}
		out->n++;
	}
	if (out->n > 1)
		qsort(out->v, out->n, sizeof(*out->v), pair_cmp);
	return true;
}

void throttle_list_fini(struct throttle_list *l)
{
	mem_free(&l->v);
	memset(l, 0, sizeof(*l));
}

bool throttle_list_has(const struct throttle_list *l, int32_t partition, int32_t broker)
{
	int32_t key[2] = { partition, broker };

	return l->is_all || (l->n > 0 && bsearch(key, l->v, l->n, sizeof(*l->v), pair_cmp) != NULL);
}

static struct throttle_list list_of_names(const struct replica_name *v, size_t n)
{
	struct throttle_list list = { mem_array(n + 1, sizeof(*list.v)), n, false };

	for (size_t i = 0; i < n; i++) {
		list.v[i].partition = v[i].partition;
		list.v[i].broker = v[i].broker;
	}
	qsort(list.v, n, sizeof(*list.v), pair_cmp);
	return list;
}

/* Returns how many entries it has left out. Empty members and blanks go, too: with one, brokers ignore the list. */
static size_t put_kept(struct strbuf *out, const char *text, const struct follower_edit *edit)
{
	struct throttle_list remove = list_of_names(edit->remove, edit->n_remove);
	size_t n = 0, len;

	while (*text != '\0') {
		const char *member = next_member(&text, &len);
		int32_t partition, broker;

		if (!parse_pair(member, len, &partition, &broker))
			continue;
		if (throttle_list_has(&remove, partition, broker))
			n++;
		else
			strbuf_printf(out, "%s%.*s", out->len > 0 ? "," : "", (int)len, member);
	}
	throttle_list_fini(&remove);
	return n;
}

static size_t put_added(struct strbuf *out, const struct throttle_list *old, const struct follower_edit *edit)
{
	struct throttle_list add = list_of_names(edit->add, edit->n_add);
	size_t n = 0;

	for (size_t i = 0; i < add.n; i++) {
		if (throttle_list_has(old, add.v[i].partition, add.v[i].broker) || (i > 0 && pair_cmp(&add.v[i - 1], &add.v[i]) == 0))
			continue;
		strbuf_printf(out, "%s%d:%d", out->len > 0 ? "," : "", add.v[i].partition, add.v[i].broker);
		n++;
	}
	throttle_list_fini(&add);
	return n;
}

bool throttle_list_edit(const char **text, const struct follower_edit *edit, struct arena *ar)
{
	const char *before = *text != NULL ? *text : "";
	struct throttle_list old;
	SCOPED_STRBUF(out);
	size_t n_changes;

	if (!throttle_list_parse(before, &old))
		return false;
	n_changes = put_kept(&out, before, edit);
	n_changes += put_added(&out, &old, edit);
	if (n_changes > 0 || (edit->writes_again && old.n > 0))
		*text = out.len > 0 || edit->keeps_key ? arena_strdup(ar, out.s) : NULL;
	throttle_list_fini(&old);
	return true;
}
