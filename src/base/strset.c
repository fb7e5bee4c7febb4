/* SPDX-License-Identifier: Apache-2.0 */
/* A set of strings as a sorted array. */
#include "base/strset.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

static int compare(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

void strset_fill(struct strset *set, const char *const *names, size_t n)
{
	struct strset fresh = { 0 };

	if (n > 0) {
		fresh.v = mem_dup(names, n * sizeof(*names));
		qsort(fresh.v, n, sizeof(*fresh.v), compare);
	}
	for (size_t i = 0; i < n; i++)
		if (fresh.n == 0 || strcmp(fresh.v[fresh.n - 1], fresh.v[i]) != 0)
			fresh.v[fresh.n++] = mem_strdup(fresh.v[i]);
	strset_fini(set);
	*set = fresh;
}

void strset_fini(struct strset *set)
{
	for (size_t i = 0; i < set->n; i++)
		mem_free(&set->v[i]);
	mem_free(&set->v);
	set->n = 0;
}

char *const *strset_find(const struct strset *set, const char *name)
{
	return set->n > 0 ? bsearch(&name, set->v, set->n, sizeof(*set->v), compare) : NULL;
}
