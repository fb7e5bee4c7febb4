/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the entries of a plan. */
#include "core/reassign/plan.h"

#include <string.h>

#include "base/array.h"
#include "base/str.h"

struct plan *plan_new(void)
{
	struct plan *plan = mem_zalloc(sizeof(*plan));

	plan->ar = arena_new(0);
	return plan;
}

void plan_free(struct plan **pp)
{
	if (!*pp)
		return;
	mem_free(&(*pp)->v);
	mem_free(&(*pp)->findings);
	arena_free(&(*pp)->ar);
	mem_free(pp);
}

int plan_entry_cmp(const void *a, const void *b)
{
	const struct plan_entry *x = a, *y = b;
	int order = topic_name_cmp(x->topic, y->topic);

	return order ? order : ids_cmp(&x->partition, &y->partition);
}

bool plan_same_target(const struct plan_entry *a, const struct plan_entry *b)
{
	if (!ids_same(a->replicas, a->n_replicas, b->replicas, b->n_replicas))
		return false;
	for (size_t i = 0; i < a->n_replicas; i++)
		if (!str_same(plan_dir(a, i), plan_dir(b, i)))
			return false;
	return true;
}

const char *plan_dir_on(const struct plan_entry *entry, int32_t broker)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (entry->replicas[i] == broker && plan_dir(entry, i))
			return entry->dirs[i];
	return NULL;
}

size_t plan_place(const struct plan *plan, const char *topic, int32_t partition)
{
	struct plan_entry key = { .topic = topic, .partition = partition };

	if (plan->n == 0 || plan_entry_cmp(&plan->v[plan->n - 1], &key) < 0)
		return plan->n;
	return lower_bound(i, plan->n, plan_entry_cmp(&plan->v[i], &key) < 0);
}

const struct plan_entry *plan_find(const struct plan *plan, const char *topic, int32_t partition)
{
	size_t at = plan_place(plan, topic, partition);

	if (at == plan->n || plan->v[at].partition != partition)
		return NULL;
	return str_same(plan->v[at].topic, topic) ? &plan->v[at] : NULL;
}

static const int32_t *copy_ids(struct arena *ar, const int32_t *ids, size_t n)
{
	return n > 0 ? memcpy(arena_alloc(ar, n * sizeof(*ids)), ids, n * sizeof(*ids)) : NULL;
}

static const char *const *copy_dirs(struct arena *ar, const struct plan_entry *entry)
{
	const char **dirs = NULL;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		if (!plan_dir(entry, i))
			continue;
		if (!dirs)
			dirs = arena_alloc(ar, entry->n_replicas * sizeof(*dirs));
		dirs[i] = arena_strdup(ar, entry->dirs[i]);
	}
	return dirs;
}

struct plan_entry plan_entry_copy(
	const struct plan_entry *entry, const char *topic, struct arena *ar)
{
	struct plan_entry copy = *entry;

	copy.topic = topic;
	copy.replicas = copy_ids(ar, entry->replicas, entry->n_replicas);
	copy.from = copy_ids(ar, entry->from, entry->n_from);
	copy.dirs = copy_dirs(ar, entry);
	return copy;
}

/* `at` is the index that the copy will get. */
static struct plan_entry copy_entry(struct plan *plan, size_t at, const struct plan_entry *entry)
{
	bool shares_topic = at > 0 && str_same(plan->v[at - 1].topic, entry->topic);

	return plan_entry_copy(entry,
		shares_topic ? plan->v[at - 1].topic : arena_strdup(plan->ar, entry->topic),
		plan->ar);
}

void plan_append(struct plan *plan, const struct plan_entry *entry)
{
	struct plan_entry copy = copy_entry(plan, plan->n, entry);

	*array_push(plan->v, plan->n, plan->cap) = copy;
}

void plan_set(struct plan *plan, const struct plan_entry *entry)
{
	size_t at = plan_place(plan, entry->topic, entry->partition);
	struct plan_entry copy = copy_entry(plan, at, entry);

	if (at == plan->n || plan_entry_cmp(&plan->v[at], &copy) != 0) {
		array_reserve(plan->v, plan->cap, plan->n + 1);
		memmove(&plan->v[at + 1], &plan->v[at], (plan->n++ - at) * sizeof(copy));
	}
	plan->v[at] = copy;
}

void plan_remove(struct plan *plan, const char *topic, int32_t partition)
{
	const struct plan_entry *entry = plan_find(plan, topic, partition);

	if (entry)
		array_remove(plan->v, plan->n, (size_t)(entry - plan->v));
}

struct plan_finding *plan_report(struct plan *plan, const struct plan_entry *entry,
	enum severity severity, const char *kind, const char *fmt, ...)
{
	struct plan_finding *fi = array_push(plan->findings, plan->n_findings, plan->cap_findings);
	va_list ap;

	*fi = (struct plan_finding){ severity, kind, .partition = -1, .broker = BROKER_NONE };
	if (entry) {
		fi->topic = entry->topic ? arena_strdup(plan->ar, entry->topic) : NULL;
		fi->partition = entry->partition;
		fi->line = entry->line;
		fi->column = entry->column;
	}
	va_start(ap, fmt);
	fi->text = arena_vprintf(plan->ar, fmt, ap);
	va_end(ap);
	return fi;
}

void plan_add_finding(struct plan *plan, const struct plan_finding *finding)
{
	struct plan_finding *copy =
		array_push(plan->findings, plan->n_findings, plan->cap_findings);
	const char **texts[] = { &copy->kind, &copy->topic, &copy->text, &copy->brief, &copy->run };

	*copy = *finding;
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		if (*texts[i])
			*texts[i] = arena_strdup(plan->ar, *texts[i]);
}

bool plan_has_finding(const struct plan *plan, enum severity severity)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].severity == severity)
			return true;
	return false;
}

bool plan_has_error(const struct plan *plan)
{
	return plan_has_finding(plan, SEVERITY_ERROR);
}

bool plan_has_kind(const struct plan *plan, const char *kind)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (str_same(plan->findings[i].kind, kind))
			return true;
	return false;
}

bool plan_names_dirs(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n; i++)
		if (plan->v[i].dirs)
			return true;
	return false;
}

const char **plan_topic_names(const struct plan *plan, size_t *n)
{
	const char **names = mem_array(plan->n + 1, sizeof(*names));

	*n = 0;
	for (size_t i = 0; i < plan->n; i++)
		if (*n == 0 || strcmp(names[*n - 1], plan->v[i].topic) != 0)
			names[(*n)++] = plan->v[i].topic;
	return names;
}
