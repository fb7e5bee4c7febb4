/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the needs of each owner, and merges them into one list. */
#include <stdlib.h>

#include "base/array.h"
#include "base/mem.h"
#include "core/needs/need.h"

const struct need_list *declarations_of(const struct declarations *all, const void *owner)
{
	static const struct need_list none;

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].owner == owner)
			return &all->v[i].needs;
	return &none;
}

static void withdraw(struct declarations *all, const void *owner)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].owner == owner) {
			need_list_fini(&all->v[i].needs);
			array_remove(all->v, all->n, i);
			return;
		}
}

static int size_cmp(const void *a, const void *b)
{
	const struct need *x = a, *y = b;

	return (x->n_topics > y->n_topics) - (x->n_topics < y->n_topics);
}

/* A request takes only so many topics. With this order, a screen doesn't wait for a large plan. */
static void merge(struct declarations *all)
{
	struct need_list *merged = &all->merged;

	merged->n = 0;
	for (size_t i = 0; i < all->n; i++)
		for (size_t k = 0; k < all->v[i].needs.n; k++)
			*array_push(merged->v, merged->n, merged->cap) = all->v[i].needs.v[k];
	if (merged->n > 0)
		qsort(merged->v, merged->n, sizeof(*merged->v), size_cmp);
}

bool declarations_take(struct declarations *all, const void *owner, struct need_list *needs)
{
	if (needs->digest == declarations_of(all, owner)->digest) {
		need_list_fini(needs);
		return false;
	}
	withdraw(all, owner);
	if (needs->n > 0)
		*array_push(all->v, all->n, all->cap) = (struct declaration){ owner, *needs };
	*needs = (struct need_list){ 0 };
	merge(all);
	return true;
}

void declarations_fini(struct declarations *all)
{
	for (size_t i = 0; i < all->n; i++)
		need_list_fini(&all->v[i].needs);
	mem_free(&all->v);
	mem_free(&all->merged.v);
	*all = (struct declarations){ 0 };
}
