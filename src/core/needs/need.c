/* SPDX-License-Identifier: Apache-2.0 */
#include "core/needs/need.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/pattern/pattern.h"

/* ---- adding ---- */

static void digest_number(struct need_list *list, int64_t number)
{
	list->digest = hash_int(list->digest, number);
}

/* Also adds the text to the digest. It may be NULL. */
static const char *keep_text(struct need_list *list, const char *text)
{
	list->digest = hash_text(list->digest, text);
	return text ? arena_strdup(list->ar, text) : NULL;
}

static int name_cmp(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void keep_topics(struct need_list *list, struct need *need)
{
	const char **names = arena_alloc(list->ar, (need->n_topics + 1) * sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; i < need->n_topics; i++)
		names[i] = need->topics[i];
	qsort(names, need->n_topics, sizeof(*names), name_cmp);
	for (size_t i = 0; i < need->n_topics; i++) {
		/* A znode can have a name that no broker accepts. */
		bool is_valid = names[i][0] != '\0' && strlen(names[i]) <= TOPIC_NAME_MAX;
		bool repeats = n > 0 && str_same(names[n - 1], names[i]);

		if (is_valid && !repeats)
			names[n++] = keep_text(list, names[i]);
	}
	need->topics = names;
	need->n_topics = n;
}

static void keep_brokers(struct need_list *list, struct need *need)
{
	int32_t *ids = arena_alloc(list->ar, (need->n_brokers + 1) * sizeof(*ids));

	for (size_t i = 0; i < need->n_brokers; i++) {
		ids[i] = need->brokers[i];
		digest_number(list, ids[i]);
	}
	need->brokers = ids;
}

static void keep_edits(struct need_list *list, struct config_edits *edits)
{
	struct config_edit *copy = arena_alloc(list->ar, (edits->n + 1) * sizeof(*copy));

	for (size_t i = 0; i < edits->n; i++) {
		copy[i].topic = keep_text(list, edits->v[i].topic);
		copy[i].key = keep_text(list, edits->v[i].key);
		copy[i].value = keep_text(list, edits->v[i].value);
	}
	edits->v = copy;
}

static void keep_subjects(struct need_list *list, struct poll_subjects *subjects)
{
	struct poll_subject *copy = arena_alloc(list->ar, (subjects->n + 1) * sizeof(*copy));

	for (size_t i = 0; i < subjects->n; i++) {
		copy[i] = subjects->v[i];
		copy[i].topic = keep_text(list, copy[i].topic);
		digest_number(list, copy[i].partition);
		digest_number(list, copy[i].broker);
		digest_number(list, copy[i].version);
	}
	subjects->v = copy;
}

static struct pattern *compile(const char *text)
{
	return text ? pattern_new(text, NULL) : NULL;
}

void need_add(struct need_list *list, struct need need)
{
	if (!list->ar) {
		list->ar = arena_new(0);
		list->digest = HASH_START;
	}
	digest_number(list, need.facts);
	digest_number(list, need.asks);
	digest_number(list, need.every);
	digest_number(list, need.is_urgent);
	digest_number(list, need.sizes_from.ms);
	digest_number(list, need.settings_from.ms);
	digest_number(list, need.metadata_from.ms);
	digest_number(list, need.deadline.ms);
	digest_number(list, need.time.ms);
	keep_topics(list, &need);
	keep_brokers(list, &need);
	need.group = keep_text(list, need.group);
	need.group_pattern = keep_text(list, need.group_pattern);
	need.topic_pattern = keep_text(list, need.topic_pattern);
	keep_edits(list, &need.edits);
	keep_subjects(list, &need.marks);
	keep_subjects(list, &need.newcomers);
	need.matches_group = compile(need.group_pattern);
	need.matches_topic = compile(need.topic_pattern);
	*array_push(list->v, list->n, list->cap) = need;
}

void need_list_fini(struct need_list *list)
{
	for (size_t i = 0; i < list->n; i++) {
		pattern_free(&list->v[i].matches_group);
		pattern_free(&list->v[i].matches_topic);
	}
	mem_free(&list->v);
	arena_free(&list->ar);
	*list = (struct need_list){ 0 };
}

/* ---- reading ---- */

const struct need *need_next(const struct need_list *list, unsigned facts, size_t *at)
{
	while (*at < list->n) {
		const struct need *need = &list->v[(*at)++];

		if (need->facts & facts)
			return need;
	}
	return NULL;
}

bool needs_have(const struct need_list *list, unsigned facts)
{
	size_t at = 0;

	return need_next(list, facts, &at) != NULL;
}

bool need_has_group(const struct need *need, const char *group)
{
	if (!need->group && !need->group_pattern)
		return true;
	return str_same(need->group, group) || pattern_matches(need->matches_group, group);
}

unsigned needs_of_group(const struct need_list *list, const char *group)
{
	const struct need *need;
	unsigned facts = 0;

	for (size_t at = 0; (need = need_next(list, NEEDS_OF_GROUPS, &at));)
		if (need_has_group(need, group))
			facts |= need->facts;
	return facts & NEEDS_OF_GROUPS;
}

bool needs_name_group(const struct need_list *list, const char *group)
{
	const struct need *need;

	for (size_t at = 0; (need = need_next(list, NEEDS_OF_GROUPS, &at));)
		if (str_same(need->group, group))
			return true;
	return false;
}

dur_ms needs_every(const struct need_list *list, unsigned facts)
{
	const struct need *need;
	dur_ms every = 0;

	for (size_t at = 0; (need = need_next(list, facts, &at));)
		if (need->every > 0 && (every == 0 || need->every < every))
			every = need->every;
	return every;
}

static bool has_group_pattern(const struct need_list *list, const char *pattern)
{
	for (size_t i = 0; i < list->n; i++)
		if (str_same(list->v[i].group_pattern, pattern))
			return true;
	return false;
}

static bool has_topic(const struct need_list *list, unsigned facts, const char *topic)
{
	const struct need *need;

	for (size_t at = 0; (need = need_next(list, facts, &at));)
		if (bsearch(&topic, need->topics, need->n_topics, sizeof(topic), name_cmp))
			return true;
	return false;
}

static bool adds_topic(const struct need *need, const struct need_list *served, unsigned facts)
{
	for (size_t i = 0; (need->facts & facts) && i < need->n_topics; i++)
		if (!has_topic(served, facts, need->topics[i]))
			return true;
	return false;
}

bool needs_add_topic(const struct need_list *added, const struct need_list *served, unsigned facts)
{
	for (size_t i = 0; i < added->n; i++)
		if (adds_topic(&added->v[i], served, facts))
			return true;
	return false;
}

/* New offsets aren't worth a round, or scrolling would send requests for each row. */
static bool is_new(const struct need *need, const struct need_list *served)
{
	unsigned survey = need->facts & (NEEDS_OF_SURVEYS | NEED_NEWCOMERS);

	if (need->group && !needs_name_group(served, need->group))
		return true;
	if (need->group_pattern && !has_group_pattern(served, need->group_pattern))
		return true;
	if (survey && !needs_have(served, survey))
		return true;
	return adds_topic(need, served, NEED_TOPIC_SETTINGS);
}

bool needs_are_new(const struct need_list *added, const struct need_list *served)
{
	for (size_t i = 0; i < added->n; i++)
		if (added->v[i].every > 0 && is_new(&added->v[i], served))
			return true;
	return false;
}
