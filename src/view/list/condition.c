/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and tests the values of filter words, and says why a word can't match. */
#include "view/list/condition.h"

#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "core/pattern/pattern.h"
#include "view/text/topic_facts.h"

static const struct {
	const char *word, *name, *example, *syntax;
} kinds[] = {
	[QUERY_LEADER] = { "leader:", "leader", "leader:1", "a colon and a broker id" },
	[QUERY_BROKER] = { "broker:", "broker", "broker:3", "a colon and a broker id" },
	[QUERY_RACK] = { "broker:", "rack", "rack:a", "a colon and a rack" },
	[QUERY_SIZE] = { "size>", "size", "size>1G", "> or < and a size" },
	[QUERY_NEWEST] = { "newest>", "newest record", "newest>90d", "> and an age" },
};

/* ---- getters ---- */

static struct value ids_so_far(bool is_whole, const int32_t *ids, size_t n)
{
	struct value value = value_ids(ids, n);

	value.is_bound = !is_whole;
	return value;
}

struct value condition_get_leaders(const struct item *it)
{
	size_t n_parts = it->pt ? 1 : it->tp ? it->tp->n_parts : 0, n = 0;
	int32_t *ids = arena_alloc(it->ar, (n_parts + 1) * sizeof(*ids));
	bool is_whole = it->pt || (it->tp && topic_is_whole(it->tp));

	for (size_t i = 0; i < n_parts; i++) {
		const struct partition *pt = it->pt ? it->pt : &it->tp->parts[i];

		if (pt->flags & PT_KNOWN)
			ids[n++] = pt->leader;
		else
			is_whole = false;
	}
	return ids_so_far(is_whole, ids, n);
}

struct value condition_get_replicas(const struct item *it)
{
	size_t n = 0;
	int32_t *ids;

	if (it->pt || !it->tp)
		return it->pt ? value_ids(it->pt->ids, it->pt->n_replicas) : value_unknown();
	for (size_t i = 0; i < it->tp->n_parts; i++)
		n += it->tp->parts[i].n_replicas;
	ids = arena_alloc(it->ar, (n + 1) * sizeof(*ids));
	n = 0;
	for (size_t i = 0; i < it->tp->n_parts; i++)
		for (size_t j = 0; j < it->tp->parts[i].n_replicas; j++)
			ids[n++] = it->tp->parts[i].ids[j];
	return ids_so_far(topic_is_read(it->tp), ids, n);
}

struct value condition_one_broker(const struct item *it, int32_t id)
{
	int32_t *copy = arena_alloc(it->ar, sizeof(*copy));

	*copy = id;
	return value_ids(copy, id != BROKER_NONE);
}

struct value condition_get_broker(const struct item *it)
{
	return condition_one_broker(it, it->br->id);
}

/* ---- reading the value ---- */

#define complain(cond, ...) str_printf((cond)->problem, sizeof((cond)->problem), __VA_ARGS__)

/* The length of the first item of "a,b". */
static size_t item_length(const char *list)
{
	return strcspn(list, ",");
}

static const char *next_item(const char *list)
{
	list += item_length(list);
	return list + (*list == ',');
}

static bool read_brokers(struct condition *cond, const char *list, const struct cluster *cl)
{
	for (; *list; list = next_item(list)) {
		int32_t id = str_number(list, item_length(list));

		if (id < 0)
			return false;
		ids_add(&cond->brokers, id);
		if (cluster_brokers_are_known(cl) && !cluster_broker_find(cl, id))
			complain(cond, "No broker has the id %d. Press 3 for the brokers.", id);
	}
	return true;
}

static void read_racks(struct condition *cond, const char *list, const struct cluster *cl)
{
	const char *example = NULL;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const char *rack = br->has_info ? br->info.rack : NULL;

		if (!br->has_info)
			ids_push(&cond->unsure, br->id);
		example = example ? example : rack;
		for (const char *at = list; rack && *at; at = next_item(at))
			if (strlen(rack) == item_length(at) &&
				strncasecmp(rack, at, strlen(rack)) == 0)
				ids_add(&cond->brokers, br->id);
	}
	if (cond->brokers.n > 0 || !cluster_brokers_are_known(cl))
		return;
	if (example)
		complain(cond,
			"No broker reports the rack %s. Type a whole name, for example "
			"rack:%s",
			STR_QUOTE(list, 60), STR_QUOTE(example, 60));
	else
		complain(cond, "No broker reports a rack.");
}

static bool read_size(struct condition *cond, const struct query_word *word)
{
	bool is_strict = word->sign[1] == '\0';
	int64_t bytes;

	if ((!is_strict && strcmp(word->sign + 1, "=") != 0) ||
		!units_parse_bytes(word->value, &bytes) || bytes == INT64_MAX)
		return false;
	cond->least = word->sign[0] == '>' ? bytes + is_strict : 0;
	cond->most = word->sign[0] == '<' ? bytes - is_strict : INT64_MAX;
	return word->sign[0] == '<' || word->sign[0] == '>';
}

/* A bare number would count as seconds, and nearly every topic would match. */
static bool read_age(struct condition *cond, const struct query_word *word)
{
	bool has_unit = word->value[strspn(word->value, "0123456789.")] != '\0';

	cond->most = INT64_MAX;
	return (str_same(word->sign, ">") || str_same(word->sign, ">=")) && has_unit &&
		units_parse_dur(word->value, &cond->least);
}

static bool read_value(
	struct condition *cond, const struct query_word *word, const struct cluster *cl)
{
	if (word->field == QUERY_SIZE)
		return read_size(cond, word);
	if (word->field == QUERY_NEWEST)
		return read_age(cond, word);
	if (!word->value[0] || !(str_same(word->sign, ":") || str_same(word->sign, "=")))
		return false;
	if (word->field != QUERY_RACK)
		return read_brokers(cond, word->value, cl);
	read_racks(cond, word->value, cl);
	return true;
}

/* Appends " Here you can filter by broker:3, rack:a." */
static void name_conditions(struct condition *cond, const struct field *fields)
{
	const char *before = " Here you can filter by ";

	for (int kind = QUERY_LEADER; kind <= QUERY_NEWEST; kind++) {
		size_t len = strlen(cond->problem);

		if (!field_of_word(fields, kinds[kind].word))
			continue;
		str_printf(cond->problem + len, sizeof(cond->problem) - len, "%s%s", before,
			kinds[kind].example);
		before = ", ";
	}
}

/* As a regular expression, team1* would also find team2. */
static bool has_shell_wildcard(const char *text)
{
	for (size_t i = 1; text[i]; i++) {
		bool is_escaped = i > 1 && text[i - 2] == '\\';

		if (text[i] == '*' && !is_escaped && !strchr(".])\\", text[i - 1]))
			return true;
	}
	return false;
}

static void read_regex(struct condition *cond, const struct query_word *word)
{
	struct err err = { 0 };

	if (word->quoted || !strpbrk(word->text, QUERY_REGEX_SIGNS))
		return;
	if (has_shell_wildcard(word->text)) {
		complain(cond, "The wildcard is .*, as in a regular expression.");
		return;
	}
	cond->pattern = pattern_new_search(word->text, &err);
	if (word->text[0] == '*')
		complain(cond, "A filter can't start with *. Type any part of a name.");
	else if (!cond->pattern)
		complain(cond, "Can't read the %s.", err.text);
}

void condition_set(struct condition *cond, const struct query_word *word,
	const struct field *fields, const struct cluster *cl)
{
	int name = (int)strspn(word->text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ");

	condition_fini(cond);
	if (word->field == QUERY_PLAIN) {
		read_regex(cond, word);
		if (word->quoted || name == 0 || !word->text[name] ||
			!strchr(QUERY_SIGNS, word->text[name]))
			return;
		complain(cond, "The filter has no field named %s.",
			STR_QUOTEN(word->text, (size_t)name, 60));
		name_conditions(cond, fields);
	} else if (!field_of_word(fields, kinds[word->field].word)) {
		complain(cond, "The rows of this list have no %s.", kinds[word->field].name);
		name_conditions(cond, fields);
	} else if (read_value(cond, word, cl)) {
		cond->field = field_of_word(fields, kinds[word->field].word);
	} else {
		complain(cond, "Can't read %s. Type %s, for example %s", STR_QUOTE(word->text, 60),
			kinds[word->field].syntax, kinds[word->field].example);
	}
}

void condition_fini(struct condition *cond)
{
	ids_fini(&cond->brokers);
	ids_fini(&cond->unsure);
	pattern_free(&cond->pattern);
	*cond = (struct condition){ 0 };
}

/* ---- testing ---- */

static enum verdict test_brokers(const struct condition *cond, struct value value)
{
	bool is_sure = !value.is_bound;

	for (int64_t i = 0; i < value.n; i++) {
		if (ids_has(cond->brokers.v, cond->brokers.n, value.ids[i]))
			return VERDICT_YES;
		is_sure &= !ids_has(cond->unsure.v, cond->unsure.n, value.ids[i]);
	}
	return is_sure ? VERDICT_NO : VERDICT_UNDECIDED;
}

/* A size that is a bound may be any larger size. */
static enum verdict test_size(const struct condition *cond, struct value value)
{
	if (value.n > cond->most)
		return VERDICT_NO;
	if (value.n >= cond->least && (!value.is_bound || cond->most == INT64_MAX))
		return VERDICT_YES;
	return value.is_bound ? VERDICT_UNDECIDED : VERDICT_NO;
}

enum verdict condition_test(const struct condition *cond, struct item *it)
{
	struct value value = cond->field ? cond->field->get(it) : value_none(true);

	if (value.type == VALUE_IDS)
		return test_brokers(cond, value);
	if (value.type == VALUE_BYTES || value.type == VALUE_BYTES_SHORT ||
		value.type == VALUE_NUMBER)
		return test_size(cond, value);
	return value.type == VALUE_ABSENT ? VERDICT_NO : VERDICT_UNDECIDED;
}
