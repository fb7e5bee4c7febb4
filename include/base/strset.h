/* SPDX-License-Identifier: Apache-2.0 */
/* A set of strings, sorted by their bytes. It owns its strings. A cleared struct is empty. */
#ifndef BASE_STRSET_H
#define BASE_STRSET_H

#include <stddef.h>

struct strset {
	char **v;
	size_t n;
};

/* Replaces the content by copies of `names`, which may be unsorted and may repeat. */
void strset_fill(struct strset *set, const char *const *names, size_t n);
/* Leaves the set empty. */
void strset_fini(struct strset *set);
/* The member that equals `name`, or NULL. */
char *const *strset_find(const struct strset *set, const char *name);

static inline bool strset_has(const struct strset *set, const char *name)
{
	return strset_find(set, name) != NULL;
}

#endif
