/* SPDX-License-Identifier: Apache-2.0 */
/* One line for each command in the journal, which also stands for the events that it caused. */
#include <string.h>

#include "core/change/aftermath.h"
#include "core/change/rescue.h"
#include "core/cluster/outcome.h"
#include "core/timeline/own_changes.h"
#include "incident_parts.h"
#include "view/text/event_text.h"

enum {
	VALUES_SHOWN = 3,
	EFFECT_MS = 30000, /* after the outcome, until a poll has shown the effect */
	EFFECT_KEY_MAX = ZNODE_NAME_MAX + 512
};

struct requested_effect {
	const struct record *change;
	const struct requested_effect *earlier;
};

static int32_t requested_leader(const struct record_item *it)
{
	return it->after ? str_number(it->after, strcspn(it->after, ",")) : BROKER_NONE;
}

/* ---- reading ---- */

static const char *leader_key(char *key, const char *topic, int32_t partition, int32_t leader)
{
	str_printf(key, EFFECT_KEY_MAX, "leader %d %d %s", leader, partition, topic);
	return key;
}

static const char *replicas_key(char *key, const char *topic, int32_t partition, const char *ids)
{
	str_printf(key, EFFECT_KEY_MAX, "replicas %s %d %s", ids ? ids : "", partition, topic);
	return key;
}

static const char *setting_key(char *key, const char *topic, const char *name, const char *value)
{
	str_printf(key, EFFECT_KEY_MAX, "setting %s %s %s", topic, name ? name : "",
		value ? value : "");
	return key;
}

static const char *command_key(char *key, wall_ms at)
{
	str_printf(key, EFFECT_KEY_MAX, "command %lld", (long long)at.ms);
	return key;
}

static void add_request(struct incident_draft *dr, const struct record *change, const char *key)
{
	struct requested_effect *request = arena_alloc(dr->ar, sizeof(*request));

	request->change = change;
	request->earlier = map_set(dr->requests, key, request);
}

static void add_requests(struct incident_draft *dr, const struct record *change)
{
	char key[EFFECT_KEY_MAX];

	for (size_t i = 0; i < change->n_items; i++) {
		const struct record_item *it = &change->items[i];
		int32_t partition = own_changes_partition(it);
		bool names_leader =
			partition >= 0 && !it->consumer_group && requested_leader(it) >= 0;

		if (rescue_is_command(change->command)) {
			add_request(dr, change, replicas_key(key, it->topic, partition, it->after));
			add_request(
				dr, change, replicas_key(key, it->topic, partition, it->before));
		}
		if (!joined_may_be_done(change, it))
			continue;
		if (names_leader)
			add_request(dr, change,
				leader_key(key, it->topic, partition, requested_leader(it)));
		if (it->setting)
			add_request(
				dr, change, setting_key(key, it->topic, it->setting, it->after));
	}
}

void incident_read_changes(struct incident_draft *dr)
{
	const struct journal_facts *journal = dr->question->journal;
	char id[RECORD_ID_MAX], key[EFFECT_KEY_MAX];

	dr->journal = joined_of(journal->records, journal->n);
	dr->changes = map_new();
	dr->requests = map_new();
	for (size_t i = 0; i < dr->journal.n; i++) {
		struct record *change = dr->journal.v[i];
		bool is_command = change->phase == RECORD_INTENT && !own_changes_is_step(change);

		if (!is_command || !incident_has_record(dr, change))
			continue;
		map_set(dr->changes, record_id_text(id, change->id), change);
		add_request(dr, change, command_key(key, change->at));
		add_requests(dr, change);
	}
	/* The line of a change already has its outcome. */
	for (size_t i = 0; i < journal->n; i++) {
		const struct record *re = journal->records[i];
		const struct record *change = map_find(dr->changes, record_id_text(id, re->id));

		if (change && re->phase == RECORD_OUTCOME)
			add_request(dr, change, command_key(key, re->at));
	}
}

void incident_free_changes(struct incident_draft *dr)
{
	joined_fini(&dr->journal);
	map_free(&dr->changes, NULL);
	map_free(&dr->requests, NULL);
}

/* ---- the events of a change ---- */

static bool explains_row(const struct incident_draft *dr, const struct timeline_event *ev,
	const struct timeline_row *row)
{
	char key[EFFECT_KEY_MAX];

	if (row->kind == TIMELINE_CONFIG_CHANGED)
		setting_key(key, row->topic, ev->name, row->after);
	else if (row->kind == TIMELINE_MOVE_STARTED || row->kind == TIMELINE_MOVE_ENDED)
		replicas_key(key, row->topic, row->partition, row->after);
	else
		leader_key(key, row->topic, row->partition, row->leader_after);
	const struct requested_effect *request = map_find(dr->requests, key);

	while (request && request->change->at.ms > row->at.ms)
		request = request->earlier;
	if (!request)
		return false;
	wall_ms ended = wall_latest(request->change->at, request->change->answered);

	return timeline_earliest(ev).ms <= ended.ms + EFFECT_MS;
}

bool incident_explains(const struct incident_draft *dr, const struct timeline_event *ev)
{
	char key[EFFECT_KEY_MAX];

	if (ev->run || ev->broker != BROKER_NONE)
		return false;
	/* An earlier release has also recorded the steps of a rescue. */
	if (ev->kind == TIMELINE_KAFOPS_CHANGE)
		return map_find(dr->requests, command_key(key, ev->at)) || rescue_is_step(ev->name);
	for (size_t i = 0; i < ev->n_rows; i++)
		if (!explains_row(dr, ev, &ev->rows[i]))
			return false;
	return ev->n_rows > 0;
}

/* ---- lines ---- */

const char *incident_values_text(
	const struct incident_draft *dr, const struct incident_value *values, size_t n)
{
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < n && i < VALUES_SHOWN; i++) {
		const struct incident_value *value = &values[i];

		strbuf_printf(&text, "%s%s", i > 0 ? "; " : "", value->name);
		if (value->before && str_same(value->before, value->after))
			strbuf_printf(&text, " stays at %s", STR_QUOTE(value->before, 200));
		else if (value->before || value->after)
			strbuf_printf(&text, " %s%s", value->before && value->after ? "from " : "",
				STR_QUOTE(event_values_text(value->before, value->after, dr->ar),
					200));
	}
	if (n > VALUES_SHOWN)
		strbuf_printf(&text, "; %s more", UNITS_COUNT((int64_t)(n - VALUES_SHOWN)));
	return strbuf_to_arena(&text, dr->ar);
}

static const char *value_or_default(
	const struct incident_draft *dr, const char *value, const struct record_item *it)
{
	if (!value && it->default_value)
		return arena_printf(dr->ar, "%s (default)", it->default_value);
	return incident_copy(dr, value);
}

static struct incident_value value_of_item(
	const struct incident_draft *dr, const struct record *re, const struct record_item *it)
{
	const char *outcome = record_outcome_name(it->outcome);
	struct incident_value value = { .name = incident_copy(dr, record_item_name(it)),
		.before = value_or_default(dr, it->before, it),
		.after = value_or_default(dr, it->after, it),
		.outcome = outcome ? outcome : "unknown" };

	if (!rescue_is_command(re->command))
		return value;
	if (record_item_is_recreation(it)) {
		value.name = arena_printf(dr->ar, "%s recreated empty, replicas", value.name);
	} else {
		value.name = arena_printf(dr->ar, "%s leader", value.name);
		value.before = "none";
		value.after = arena_printf(dr->ar, "%d", requested_leader(it));
	}
	return value;
}

/* The names in the effect give way to the same names with their values. */
static void put_effect(struct strbuf *text, const struct incident_draft *dr,
	const struct record *re, const struct incident_value *values)
{
	const char *effect = re->effect ? re->effect : why_text(re->command);
	bool has_values = re->n_items > 0 && (values->before || values->after);

	if (!has_values) {
		strbuf_put(text, effect);
		return;
	}
	const char *names =
		strstr(effect, arena_printf(dr->ar, ": %s", record_item_name(re->items)));

	strbuf_putn(text, effect, names ? (size_t)(names - effect) : strlen(effect));
	strbuf_printf(text, " (%s)", incident_values_text(dr, values, re->n_items));
}

static void put_outcome(struct strbuf *text, const char *outcome, size_t n, size_t n_items)
{
	if (n > 0 && n == n_items)
		strbuf_printf(text, " %s.", outcome);
	else if (n > 0)
		strbuf_printf(text, " %s for %zu of %zu.", outcome, n, n_items);
}

static const char *user_of(const struct record *re)
{
	return re->who.login ? re->who.login : "an unknown user";
}

static struct incident_line *add_line(
	struct incident_draft *dr, const struct record *re, const char *kind, const char *text)
{
	struct incident_line *line = incident_add(dr, INCIDENT_TIMELINE, kind,
		incident_time(dr, re->at), "Change by %s: %s", user_of(re), text);

	line->at = re->at;
	line->name = incident_copy(dr, re->duty ? re->duty : re->command);
	line->user = incident_copy(dr, re->who.login);
	line->journal_id = re->id;
	return line;
}

static void add_change(struct incident_draft *dr, const struct record *re)
{
	struct incident_value *values = arena_alloc(dr->ar, (re->n_items + 1) * sizeof(*values));
	size_t n_unknown = record_count(re, OUTCOME_UNKNOWN) + record_count(re, RECORD_NO_OUTCOME);
	size_t n_all = record_count(re, RECORD_ANY_OUTCOME), n_needless = 0;
	bool is_closed = false;
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < re->n_items; i++) {
		values[i] = value_of_item(dr, re, &re->items[i]);
		n_needless += re->items[i].kafka_error == RESCUE_NOT_NEEDED;
		is_closed |= re->items[i].is_closed;
	}
	put_effect(&text, dr, re, values);
	strbuf_putc(&text, '.');
	put_outcome(&text, "Refused", record_count(re, OUTCOME_REFUSED), n_all);
	put_outcome(&text, "Not needed", n_needless, n_all);
	put_outcome(&text, "Outcome unknown", n_unknown, n_all);
	struct incident_line *line = add_line(dr, re, "kafops-change", text.s);

	line->values = values;
	line->n_values = re->n_items;
	dr->n_changes++;
	incident_add_name(dr->users, user_of(re));
	if (n_unknown == 0 || is_closed)
		return;
	line = incident_add(dr, INCIDENT_OPEN, "outcome-unknown", "Change",
		"The outcome of %s at %s is unknown.", why_text(re->command),
		incident_time(dr, re->at));
	line->journal_id = re->id;
	line->command = "kafops journal";
}

static void add_dismissal(struct incident_draft *dr, const struct record *re)
{
	struct map *subjects = map_new();

	for (size_t i = 0; i < re->n_items; i++) {
		const struct record_item *it = &re->items[i];

		if (it->consumer_group)
			incident_add_name(subjects, it->consumer_group);
		else if (it->broker != BROKER_NONE)
			incident_add_name(subjects, arena_printf(dr->ar, "broker %d", it->broker));
		else
			incident_add_name(subjects, it->topic);
	}
	add_line(dr, re, "duty-dismissed",
		arena_printf(dr->ar, "dismiss the duty %s of %s.", re->duty,
			incident_names(dr, subjects, VALUES_SHOWN)));
	map_free(&subjects, NULL);
}

void incident_add_changes(struct incident_draft *dr)
{
	const struct journal_facts *journal = dr->question->journal;
	void *change;

	for (struct map_iter it = map_iter(dr->changes); map_next(&it, NULL, &change);)
		add_change(dr, change);
	for (size_t i = 0; i < journal->n; i++) {
		const struct record *re = journal->records[i];

		if (re->duty && str_same(re->duty_state, "dismissed") &&
			incident_has_record(dr, re))
			add_dismissal(dr, re);
	}
}
