/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/appraisal.h"

#include <stdint.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"

static const char **list_copy(const char *const *list, size_t n)
{
	const char **v = n > 0 ? mem_array(n, sizeof(*v)) : NULL;

	for (size_t i = 0; i < n; i++)
		v[i] = mem_strdup(list[i]);
	return v;
}

static void list_free(const char *const *list, size_t n)
{
	const char **v = (const char **)(uintptr_t)list;

	for (size_t i = 0; i < n; i++)
		mem_free(&v[i]);
	mem_free(&v);
}

static void list_add(const char *const **list, size_t *n, const char *s)
{
	const char **v = (const char **)(uintptr_t)*list;

	v = mem_realloc_array(v, *n + 1, sizeof(*v));
	v[(*n)++] = mem_strdup(s);
	*list = v;
}

static bool list_same(const char *const *a, size_t n_a, const char *const *b, size_t n_b)
{
	if (n_a != n_b)
		return false;
	for (size_t i = 0; i < n_a; i++)
		if (strcmp(a[i], b[i]) != 0)
			return false;
	return true;
}

void appraisal_copy(const struct appraisal *from, struct appraisal *to)
{
	*to = *from;
	to->active = list_copy(from->active, from->n_active);
	to->groups = list_copy(from->groups, from->n_groups);
	to->why_writes = mem_strdup_or_null(from->why_writes);
	to->why_groups = mem_strdup_or_null(from->why_groups);
	to->newest = mem_array(from->n_newest + 1, sizeof(*to->newest));
	for (size_t i = 0; i < from->n_newest; i++) {
		to->newest[i].topic = mem_strdup(from->newest[i].topic);
		to->newest[i].record = from->newest[i].record;
	}
}

void appraisal_fini(struct appraisal *ap)
{
	list_free(ap->active, ap->n_active);
	list_free(ap->groups, ap->n_groups);
	mem_free(&ap->why_writes);
	mem_free(&ap->why_groups);
	for (size_t i = 0; i < ap->n_newest; i++)
		mem_free(&ap->newest[i].topic);
	mem_free(&ap->newest);
	*ap = (struct appraisal){ .n_active = 0 };
}

void appraisal_add_active(struct appraisal *ap, const char *topic)
{
	list_add(&ap->active, &ap->n_active, topic);
}

void appraisal_add_group(struct appraisal *ap, const char *group)
{
	list_add(&ap->groups, &ap->n_groups, group);
}

struct newest_record appraisal_newest(const struct appraisal *ap, const char *topic)
{
	static const struct newest_record unknown = { .state = NEWEST_UNKNOWN };

	if (ap == NULL)
		return unknown;
	if (ap->newest_pending)
		return (struct newest_record){ .state = NEWEST_PENDING };
	size_t at = lower_bound(i, ap->n_newest, strcmp(ap->newest[i].topic, topic) < 0);

	if (at == ap->n_newest || !str_same(ap->newest[at].topic, topic))
		return unknown;
	return ap->newest[at].record;
}

bool appraisal_says_same(const struct appraisal *a, const struct appraisal *b)
{
	if (a->newest_pending != b->newest_pending)
		return false;
	if (a->writes_pending != b->writes_pending || a->writes_known != b->writes_known || a->groups_pending != b->groups_pending ||
	    a->groups_known != b->groups_known || !str_same(a->why_writes, b->why_writes) || !str_same(a->why_groups, b->why_groups))
		return false;
	if (!a->groups_pending && (a->groups_seen != b->groups_seen || a->groups_total != b->groups_total))
		return false;
	return list_same(a->active, a->n_active, b->active, b->n_active) && list_same(a->groups, a->n_groups, b->groups, b->n_groups);
}

void appraisal_give_up(struct appraisal *ap, const char *why)
{
	ap->newest_pending = false;
	if (ap->writes_pending) {
		ap->writes_pending = ap->writes_known = false;
		mem_free(&ap->why_writes);
		ap->why_writes = mem_strdup(why);
	}
	if (ap->groups_pending) {
		ap->groups_pending = ap->groups_known = false;
		mem_free(&ap->why_groups);
		ap->why_groups = mem_strdup(why);
	}
}

static const char *these(size_t n)
{
	return n == 1 ? "this topic" : "these topics";
}

static const char *cannot_tell(struct arena *ar, const char *question, const char *why)
{
	return arena_printf(ar, "Can't tell %s%s%s.", question, why ? ": " : "", why ? why : "");
}

const char *appraisal_writes_question(const struct appraisal *ap, size_t n)
{
	if (ap->n_active > 0)
		return "whether the other topics receive writes";
	return n == 1 ? "whether this topic receives writes"
		      : "whether these topics receive writes";
}

const char *appraisal_writes_unknown(struct arena *ar, const struct appraisal *ap, size_t n)
{
	return cannot_tell(ar, appraisal_writes_question(ap, n), ap->why_writes);
}

const char *appraisal_no_writes(struct arena *ar, size_t n)
{
	return arena_printf(ar, "No writes to %s in the last %d s.", these(n), APPRAISAL_APART_S);
}

const char *appraisal_groups_question(size_t n)
{
	return n == 1 ? "which consumer groups have offsets on this topic"
		      : "which consumer groups have offsets on these topics";
}

const char *appraisal_groups_found(struct arena *ar, const struct appraisal *ap, size_t n)
{
	enum { NAMED_MAX = 8 };
	const char *names;

	if (ap->n_groups == 0)
		return arena_printf(ar,
			"No consumer group has offsets on %s. kafops can't see readers that don't commit.",
			these(n));
	names = ap->groups[0];
	for (size_t i = 1; i < ap->n_groups && i < NAMED_MAX; i++)
		names = arena_printf(ar, "%s, %s", names, ap->groups[i]);
	if (ap->n_groups > NAMED_MAX)
		names = arena_printf(ar, "%s and %s more", names,
			UNITS_COUNT((int64_t)(ap->n_groups - NAMED_MAX)));
	return arena_printf(ar, "Consumer groups with offsets on %s: %s.", these(n), names);
}

const char *appraisal_groups_unknown(struct arena *ar, const struct appraisal *ap, size_t n)
{
	if (!ap->groups_known)
		return cannot_tell(ar, appraisal_groups_question(n), ap->why_groups);
	if (ap->groups_seen == ap->groups_total && ap->why_groups == NULL)
		return NULL;
	if (ap->lacks_groups)
		return arena_printf(ar,
			"The list of consumer groups may be incomplete, because %s. "
			"Other groups may have offsets on %s.",
			ap->why_groups, these(n));
	return arena_printf(ar,
		"Checked %s of %s consumer groups. Others may have offsets on %s, too%s.",
		UNITS_COUNT((int64_t)ap->groups_seen),
		UNITS_COUNT((int64_t)ap->groups_total), these(n),
		ap->why_groups ? arena_printf(ar, " (%s)", ap->why_groups) : "");
}
