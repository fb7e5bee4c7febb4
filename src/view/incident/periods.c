/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of times, as lists of periods. */
#include <stdlib.h>

#include "incident_parts.h"

void periods_add(struct periods *list, int64_t from, int64_t to)
{
	if (from < to)
		*array_push(list->v, list->n, list->cap) =
			(struct period){ .from = from, .to = to };
}

static int by_start(const void *a, const void *b)
{
	const struct period *x = a, *y = b;

	return (x->from > y->from) - (x->from < y->from);
}

void periods_join(struct periods *list)
{
	if (list->n == 0)
		return;
	qsort(list->v, list->n, sizeof(*list->v), by_start);
	struct period *last = list->v;

	for (size_t i = 1; i < list->n; i++) {
		struct period next = list->v[i];

		if (next.from > last->to) {
			next.before = last->before + last->to - last->from;
			*++last = next;
		} else if (next.to > last->to) {
			last->to = next.to;
		}
	}
	list->n = (size_t)(last - list->v) + 1;
}

const struct period *periods_after(const struct periods *list, int64_t at)
{
	size_t place = lower_bound(i, list->n, list->v[i].to <= at);

	return place < list->n ? &list->v[place] : NULL;
}

static dur_ms length_until(const struct periods *list, int64_t at)
{
	size_t n_begun = lower_bound(i, list->n, list->v[i].from < at);

	if (n_begun == 0)
		return 0;
	const struct period *last = &list->v[n_begun - 1];

	return last->before + smaller(last->to, at) - last->from;
}

dur_ms periods_overlap(const struct periods *list, int64_t from, int64_t to)
{
	return larger(length_until(list, to) - length_until(list, from), 0);
}
