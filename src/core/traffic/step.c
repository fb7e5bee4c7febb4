/* SPDX-License-Identifier: Apache-2.0 */
#include "core/traffic/step.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/traffic/answers.h"

struct next_step step_begin(const struct cluster *cl, const struct need_list *needs)
{
	struct traffic_step step = { .ar = arena_new(0) };

	return (struct next_step){
		.cl = cl, .tr = cl->traffic, .needs = needs, .step = mem_dup(&step, sizeof(step))
	};
}

void traffic_step_free(struct traffic_step **pp)
{
	if (!*pp)
		return;
	arena_free(&(*pp)->ar);
	mem_free(&(*pp)->v);
	mem_free(pp);
}

/* A broker that has failed in this round would only delay it again. */
void step_add(struct next_step *ns, struct traffic_subject subject)
{
	const struct traffic_broker *br = traffic_broker_find(ns->tr, subject.broker);

	if (subject.broker == BROKER_NONE || (br && br->is_unreachable))
		return;
	if (subject.kind == TRAFFIC_BY_TIME && br && br->has_slow_search)
		return;
	if (subject.name != ns->name) {
		ns->name = subject.name;
		ns->copy = arena_strdup(ns->step->ar, subject.name);
	}
	subject.name = ns->copy;
	*array_push(ns->step->v, ns->step->n, ns->step->cap) = subject;
}

static int subject_cmp(const void *a, const void *b)
{
	const struct traffic_subject *x = a, *y = b;

	if (x->broker != y->broker)
		return ids_cmp(&x->broker, &y->broker);
	if (x->kind != y->kind)
		return (int)x->kind - (int)y->kind;
	if (x->time != y->time)
		return x->time < y->time ? -1 : 1;
	int order = x->name == y->name ? 0 : strcmp(x->name, y->name);

	if (order == 0 && x->partition == y->partition)
		return (x->number > y->number) - (x->number < y->number);
	return order ? order : ids_cmp(&x->partition, &y->partition);
}

/* A broker has a bucket for each kind, after one bucket for unknown brokers with a lower id. */
enum { BROKER_BUCKETS = 1 + TRAFFIC_KINDS };

static size_t bucket_of(const struct cluster *cl, const struct traffic_subject *subject)
{
	size_t place = cluster_broker_place(cl, subject->broker);

	if (place == cl->n_brokers || cl->brokers[place]->id != subject->broker)
		return place * BROKER_BUCKETS;
	return place * BROKER_BUCKETS + 1 + subject->kind;
}

static void sort_bucket(struct traffic_subject *v, size_t n)
{
	size_t n_sorted = 1;

	while (n_sorted < n && subject_cmp(&v[n_sorted - 1], &v[n_sorted]) <= 0)
		n_sorted++;
	if (n_sorted < n)
		qsort(v, n, sizeof(*v), subject_cmp);
}

/* Large steps are made in the order of the topics, so most buckets need no sorting. */
static void sort_subjects(struct traffic_step *step, const struct cluster *cl)
{
	size_t n_buckets = cl->n_brokers * BROKER_BUCKETS + 1;
	size_t *next = mem_array(n_buckets + 1, sizeof(*next)); /* the free place of each bucket */
	struct traffic_subject *sorted = mem_array(step->n, sizeof(*sorted));

	for (size_t i = 0; i < step->n; i++)
		next[bucket_of(cl, &step->v[i]) + 1]++;
	for (size_t b = 1; b < n_buckets; b++)
		next[b] += next[b - 1];
	for (size_t i = 0; i < step->n; i++)
		sorted[next[bucket_of(cl, &step->v[i])]++] = step->v[i];
	for (size_t b = 0, first = 0; b < n_buckets; b++) {
		sort_bucket(&sorted[first], next[b] - first);
		first = next[b];
	}
	mem_free(&next);
	mem_free(&step->v);
	step->v = sorted;
	step->cap = step->n;
}

struct traffic_step *step_end(struct next_step *ns)
{
	struct traffic_step *step = ns->step;
	size_t n = 0;

	if (step->n == 0) {
		traffic_step_free(&step);
		return NULL;
	}
	sort_subjects(step, ns->cl);
	for (size_t i = 0; i < step->n; i++)
		if (n == 0 || subject_cmp(&step->v[n - 1], &step->v[i]) != 0)
			step->v[n++] = step->v[i];
	step->n = n;
	step->has_tiering = cluster_has_tiering(ns->cl);
	return step;
}

bool step_surveys(const struct next_step *ns, unsigned survey, const struct topic *tp)
{
	const struct need *need;

	if (tp->deleting)
		return false;
	for (size_t at = 0; (need = need_next(ns->needs, survey, &at));)
		if (!need->topic_pattern || pattern_matches(need->matches_topic, tp->name))
			return true;
	return false;
}

void query_log(struct next_step *ns, const struct topic *tp, int32_t partition,
	enum traffic_kind kind, int64_t time)
{
	int32_t leader = live_leader(topic_partition_find(tp, partition));

	if (tp)
		step_add(ns,
			(struct traffic_subject){
				leader, kind, time, tp->name, .partition = partition });
}

void query_range(struct next_step *ns, const struct topic *tp, int32_t partition)
{
	query_log(ns, tp, partition, TRAFFIC_STARTS, 0);
	query_log(ns, tp, partition, TRAFFIC_ENDS, 0);
}
