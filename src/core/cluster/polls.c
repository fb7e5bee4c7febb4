/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/polls.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "core/cluster/cluster.h"

static int name_cmp(const char *a, const char *b)
{
	return a == b ? 0 : strcmp(a ? a : "", b ? b : "");
}

int poll_subject_cmp(const void *a, const void *b)
{
	const struct poll_subject *x = a, *y = b;

	if (x->broker != y->broker)
		return x->broker < y->broker ? -1 : 1;

	int order = name_cmp(x->consumer_group, y->consumer_group);

	if (order == 0)
		order = name_cmp(x->topic, y->topic);
	return order ? order : (x->partition > y->partition) - (x->partition < y->partition);
}

void poll_subjects_fill(struct poll_subjects *subjects, const struct poll_subject *v, size_t n)
{
	struct poll_subject *copy = mem_array(n + 1, sizeof(*copy));
	size_t n_valid = 0, n_kept = 0;

	/* A znode can have any name. */
	for (size_t i = 0; i < n; i++)
		if (!v[i].topic || (v[i].topic[0] && strlen(v[i].topic) <= TOPIC_NAME_MAX))
			copy[n_valid++] = v[i];
	qsort(copy, n_valid, sizeof(*copy), poll_subject_cmp);
	for (size_t i = 0; i < n_valid; i++) {
		if (n_kept == 0 || poll_subject_cmp(&copy[n_kept - 1], &copy[i]) != 0) {
			copy[n_kept] = copy[i];
			copy[n_kept].consumer_group = mem_strdup_or_null(copy[i].consumer_group);
			copy[n_kept++].topic = mem_strdup_or_null(copy[i].topic);
		}
		copy[n_kept - 1].hot_until =
			mono_latest(copy[n_kept - 1].hot_until, copy[i].hot_until);
	}
	poll_subjects_fini(subjects);
	*subjects = (struct poll_subjects){ copy, n_kept };
}

void poll_subjects_fill_topics(struct poll_subjects *subjects, const char *const *names, size_t n)
{
	struct poll_subject *v = mem_array(n + 1, sizeof(*v));

	for (size_t i = 0; i < n; i++)
		v[i].topic = names[i];
	poll_subjects_fill(subjects, v, n);
	mem_free(&v);
}

void poll_subjects_fini(struct poll_subjects *subjects)
{
	while (subjects->n > 0) {
		mem_free(&subjects->v[--subjects->n].topic);
		mem_free(&subjects->v[subjects->n].consumer_group);
	}
	mem_free(&subjects->v);
}

static const char *failure(const struct fact *fact, const char *why)
{
	return fact->know == KNOW_UNREADABLE ? why_text(why) : NULL;
}

const char *poll_failure(const struct cluster *cl, const struct broker *br, enum poll_kind kind)
{
	const char *failures[POLL_KINDS] = {
#define BROKER_FACT(x) (br ? failure(&br->x##_fact, br->x##_why) : NULL)
#define CLUSTER_FACT(x) (br ? NULL : failure(&cl->x##_fact, cl->x##_why))
#define NO_FACT NULL
#define POLL(id, type, event, name, payload, free, handler, fact) [POLL_##id] = fact,
#include "core/cluster/reads.def"
	};

	return failures[kind];
}

const char *poll_refusal(const struct cluster *cl, enum poll_kind kind)
{
	const char *why = poll_failure(cl, NULL, kind);
	bool has_refused_topic = kind == POLL_TOPIC_CONFIGS && cl->n_configs_refused > 0;

	if (!behaviour_of(cl)->is_polled || cluster_is_stale(cl))
		return NULL;
	if (kind == POLL_REASSIGNING && cl->reassigning_fact.know == KNOW_UNREADABLE)
		return why_text(cl->reassigning_why);
	for (size_t i = 0; !why && has_refused_topic && i < cl->n_topics; i++)
		if (cl->topics[i]->config_fact.know == KNOW_UNREADABLE)
			return why_text(cl->topics[i]->config_why);
	for (size_t i = 0; !why && i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->link.state == LINK_UP && !br->link.error[0])
			why = poll_failure(cl, br, kind);
	}
	return why;
}

const char *poll_name(enum poll_kind kind)
{
	static const char *const names[POLL_KINDS] = {
#define POLL(id, type, event, name, ...) [POLL_##id] = name,
#include "core/cluster/reads.def"
	};

	return names[kind];
}
