/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts the clues into groups, and then the groups by time. */
#include "clues.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/timeline/causes.h"

struct clue_group {
	const struct clue *v;
	size_t n;
};

static int compare(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static int compare_texts(const char *a, const char *b)
{
	return a && b ? strcmp(a, b) : compare(a != NULL, b != NULL);
}

static int compare_causes(const struct clue *a, const struct clue *b)
{
	int order = compare(a->kind, b->kind);

	order = order ? order : compare(a->broker, b->broker);
	order = order ? order : compare(a->from.ms, b->from.ms);
	order = order ? order : compare_texts(a->name, b->name);
	return order ? order : compare_texts(a->after, b->after);
}

static int by_cause(const void *pa, const void *pb)
{
	const struct clue *a = pa, *b = pb;
	int order = compare_causes(a, b);

	order = order ? order : compare(a->at.ms, b->at.ms);
	order = order ? order : compare_texts(a->row.topic, b->row.topic);
	return order ? order : compare(a->row.partition, b->row.partition);
}

static int by_time(const void *pa, const void *pb)
{
	const struct clue_group *a = pa, *b = pb;
	int order = compare(a->v->at.ms, b->v->at.ms);

	return order ? order : by_cause(a->v, b->v);
}

static void add_event(struct timeline *tl, const struct clue_group *group)
{
	const struct clue *first = group->v;
	struct timeline_event ev = timeline_event_of(first->kind, first->at);

	ev.from = first->from;
	ev.is_reconstructed = true;
	ev.broker = first->broker;
	ev.name = first->name;
	ev.before = first->before;
	ev.after = first->after;
	for (size_t i = 0; i < group->n; i++) {
		ev.n_partitions += group->v[i].n_partitions;
		if (!str_same(ev.before, group->v[i].before))
			ev.before = NULL;
	}
	struct timeline_entry *en = timeline_open(tl, &ev);

	for (size_t i = 0; i < group->n; i++)
		if (group->v[i].row.topic)
			timeline_add_row(tl, en, group->v[i].row);
	timeline_close(tl, en);
}

void clues_to_events(struct clues *clues, struct timeline *tl)
{
	struct clue_group *groups = NULL;
	size_t n = 0, cap = 0;

	if (clues->n == 0)
		return;
	qsort(clues->v, clues->n, sizeof(*clues->v), by_cause);
	for (const struct clue *clue = clues->v; clue < clues->v + clues->n; clue++) {
		if (n == 0 || compare_causes(clue - 1, clue) != 0 ||
			clue->at.ms - clue[-1].at.ms >= CAUSE_QUIET_MS)
			*array_push(groups, n, cap) = (struct clue_group){ clue, 0 };
		groups[n - 1].n++;
	}
	qsort(groups, n, sizeof(*groups), by_time);
	for (size_t i = n > TIMELINE_EVENTS_MAX ? n - TIMELINE_EVENTS_MAX : 0; i < n; i++)
		add_event(tl, &groups[i]);
	mem_free(&groups);
	mem_free(&clues->v);
}
