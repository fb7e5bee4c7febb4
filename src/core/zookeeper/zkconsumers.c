/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the groups of /consumers by topic. */
#include "core/zookeeper/zkconsumers.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"

struct zk_consumers *zk_consumers_new(void)
{
	struct zk_consumers *all = mem_zalloc(sizeof(*all));

	all->ar = arena_new(0);
	return all;
}

void zk_consumers_free(struct zk_consumers **pp)
{
	if (!*pp)
		return;
	arena_free(&(*pp)->ar);
	mem_free(&(*pp)->v);
	mem_free(pp);
}

size_t zk_consumers_add(struct zk_consumers *all, const char *group, const char *topic)
{
	*array_push(all->v, all->n, all->cap) =
		(struct zk_reader){ .topic = arena_strdup(all->ar, topic), .group = group };
	return all->n - 1;
}

void zk_consumers_fail(struct zk_consumers *all, const char *path, const char *why)
{
	if (!all->failure)
		all->failure = arena_printf(all->ar, "%s in ZooKeeper is unknown (%s)", path, why);
}

static int reader_cmp(const void *a, const void *b)
{
	const struct zk_reader *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	return order ? order : strcmp(x->group, y->group);
}

void zk_consumers_finish(struct zk_consumers *all)
{
	if (all->n > 1)
		qsort(all->v, all->n, sizeof(*all->v), reader_cmp);
}

struct zk_readers zk_consumers_of(const struct zk_consumers *all, const char *topic)
{
	if (!all || all->n == 0)
		return (struct zk_readers){ 0 };
	size_t first = lower_bound(i, all->n, strcmp(all->v[i].topic, topic) < 0);
	size_t end = lower_bound(i, all->n, strcmp(all->v[i].topic, topic) <= 0);

	return (struct zk_readers){ .v = all->v + first, .n = end - first };
}

const char *zk_consumers_failure(const struct zk_consumers *all)
{
	return all ? all->failure : NULL;
}
