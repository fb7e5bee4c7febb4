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

struct traffic_step *step_end(struct next_step *ns)
{
	struct traffic_step *step = ns->step;
	size_t n = 0;

	if (step->n == 0) {
		traffic_step_free(&step);
		return NULL;
	}
	qsort(step->v, step->n, sizeof(*step->v), subject_cmp);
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
