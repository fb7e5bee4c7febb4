/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/needs.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"

enum { ADDRESSES_MAX = 4096 };

void address_list_clear(struct address_list *list)
{
	while (list->n > 0)
		mem_free(&list->v[--list->n].host);
	mem_free(&list->v);
}

void address_list_add(struct address_list *list, int32_t id, const char *host, int port)
{
	if (list->n == ADDRESSES_MAX)
		return;
	list->v = mem_realloc_array(list->v, list->n + 1, sizeof(*list->v));
	list->v[list->n++] = (struct broker_address){ id, mem_strdup(host), port };
}

const struct broker_address *address_list_find(const struct address_list *list, int32_t id)
{
	for (size_t i = 0; i < list->n; i++)
		if (list->v[i].id == id)
			return &list->v[i];
	return NULL;
}

bool address_list_equal(const struct address_list *a, const struct address_list *b)
{
	for (size_t i = 0; a->n == b->n && i < a->n; i++)
		if (a->v[i].id != b->v[i].id || a->v[i].port != b->v[i].port ||
			strcmp(a->v[i].host, b->v[i].host) != 0)
			return false;
	return a->n == b->n;
}

void needs_copy(struct needs *to, const struct needs *from)
{
	needs_fini(to);
	*to = *from;
	to->cluster_id = mem_strdup_or_null(from->cluster_id);
	to->brokers = (struct address_list){ 0 };
	memset(to->subjects, 0, sizeof(to->subjects));
	for (size_t i = 0; i < from->brokers.n; i++) {
		const struct broker_address *address = &from->brokers.v[i];

		address_list_add(&to->brokers, address->id, address->host, address->port);
	}
	for (int k = 0; k < POLL_KINDS; k++)
		poll_subjects_fill(&to->subjects[k], from->subjects[k].v, from->subjects[k].n);
}

static bool subjects_equal(const struct poll_subjects *a, const struct poll_subjects *b)
{
	for (size_t i = 0; a->n == b->n && i < a->n; i++)
		if (poll_subject_cmp(&a->v[i], &b->v[i]) != 0 ||
			a->v[i].hot_until.ms != b->v[i].hot_until.ms ||
			a->v[i].version != b->v[i].version)
			return false;
	return a->n == b->n;
}

bool needs_equal(const struct needs *a, const struct needs *b)
{
	for (int k = 0; k < POLL_KINDS; k++)
		if (!subjects_equal(&a->subjects[k], &b->subjects[k]))
			return false;
	return a->is_idle == b->is_idle && a->often == b->often &&
		a->quiet_from.ms == b->quiet_from.ms && a->sizes_from.ms == b->sizes_from.ms &&
		a->settings_from.ms == b->settings_from.ms &&
		a->metadata_from.ms == b->metadata_from.ms && a->question.ms == b->question.ms &&
		a->has_controller == b->has_controller && a->controller == b->controller &&
		a->controller_term == b->controller_term &&
		a->controller_progress == b->controller_progress &&
		a->has_brokers == b->has_brokers && str_same(a->cluster_id, b->cluster_id) &&
		address_list_equal(&a->brokers, &b->brokers) &&
		a->why_no_brokers == b->why_no_brokers && a->has_subjects == b->has_subjects;
}

void needs_fini(struct needs *needs)
{
	mem_free(&needs->cluster_id);
	address_list_clear(&needs->brokers);
	for (int k = 0; k < POLL_KINDS; k++)
		poll_subjects_fini(&needs->subjects[k]);
}
