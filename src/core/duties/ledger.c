/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the debts in the records of the journal. An intent opens a debt, because its outcome may
 * never be written. A refusal removes the debt, and a later change or a note closes it.
 */
#include "core/duties/ledger.h"

#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/aftermath.h"
#include "core/change/intents.h"
#include "core/change/joined.h"
#include "core/change/rescue.h"
#include "core/change/reset_offsets.h"
#include "core/cluster/outcome.h"
#include "core/configs/retention.h"

enum { SHORT_RETENTION_MS = 3600000, COMMAND_NAME_MAX = 32 };

static const struct {
	const char *name;
	const struct command_ops *cause;
} kinds[DUTY_KINDS] = {
	[DUTY_RESET] = { "reset-needed", &command_elect_unclean },
	[DUTY_REPLICAS] = { "replicas-missing", &command_rescue },
	[DUTY_SETTING] = { "setting-lowered", &command_alter_configs },
	[DUTY_RESTART] = { "restart-needed", &command_move_log_dirs },
};

static const char *const state_names[] = { "open", "done", "dismissed" };

const char *duty_kind_name(enum duty_kind kind)
{
	return kinds[kind].name;
}

enum duty_kind duty_kind_of(const char *name)
{
	enum duty_kind kind = 0;

	while (kind < DUTY_KINDS && !str_same(name, kinds[kind].name))
		kind++;
	return kind;
}

/* ---- the map ---- */

static void free_change(void *value)
{
	struct record *change = value;

	record_free(&change);
}

void ledger_fini(struct ledger *ledger)
{
	map_free(&ledger->pending, free_change);
	map_free(&ledger->debts, NULL);
	arena_free(&ledger->ar);
	*ledger = (struct ledger){ 0 };
}

static const char *key_of(struct strbuf *key, const struct debt *debt)
{
	strbuf_printf(key, "%d/%s/%s/%d/%d", (int)debt->kind, debt->cluster_id, debt->topic,
		debt->partition, debt->broker);
	if (debt->name)
		strbuf_printf(key, "/%s", debt->name);
	return key->s;
}

static struct debt *find(const struct ledger *ledger, const struct debt *like)
{
	SCOPED_STRBUF(key);

	return ledger->debts ? map_find(ledger->debts, key_of(&key, like)) : NULL;
}

static struct debt *find_open(const struct ledger *ledger, const struct debt *like)
{
	struct debt *debt = find(ledger, like);

	if (!debt || debt->is_closed || identity_differs(&debt->identity, &like->identity))
		return NULL;
	return debt;
}

bool ledger_has(const struct ledger *ledger, const struct debt *like)
{
	return find(ledger, like) != NULL;
}

static const char *copy(struct ledger *ledger, const char *text)
{
	return text ? arena_strdup(ledger->ar, text) : NULL;
}

static void close_debt(struct ledger *ledger, struct debt *debt)
{
	ledger->n_open_resets -= debt->kind == DUTY_RESET && !debt->is_closed;
	debt->is_closed = true;
}

/* Replaces an earlier debt about the same thing. */
static struct debt *put(struct ledger *ledger, struct debt debt)
{
	struct debt *kept = find(ledger, &debt);
	SCOPED_STRBUF(key);

	if (!ledger->debts) {
		ledger->debts = map_new();
		ledger->pending = map_new();
		ledger->ar = arena_new(0);
	}
	if (kept)
		close_debt(ledger, kept);
	else
		kept = arena_alloc(ledger->ar, sizeof(*kept));
	*kept = debt;
	kept->cluster_id = copy(ledger, debt.cluster_id);
	kept->topic = copy(ledger, debt.topic);
	kept->name = copy(ledger, debt.name);
	kept->override = copy(ledger, debt.override);
	kept->down = copy(ledger, debt.down);
	ledger->n_open_resets += debt.kind == DUTY_RESET;
	map_set(ledger->debts, key_of(&key, kept), kept);
	return kept;
}

const struct debt *ledger_next(const struct ledger *ledger, const char *cluster_id, size_t *at)
{
	struct map_iter iter = { ledger->debts, *at };
	void *value;

	while (ledger->debts && map_next(&iter, NULL, &value)) {
		const struct debt *debt = value;

		*at = iter.at;
		if (str_same(debt->cluster_id, cluster_id))
			return debt;
	}
	return NULL;
}

static struct debt debt_of(
	enum duty_kind kind, const struct record *re, const struct record_item *it)
{
	struct debt debt = { .kind = kind,
		.cluster_id = re->cluster_id,
		.topic = it->topic,
		.partition = it->partition,
		.broker = it->broker,
		.name = kind == DUTY_RESET ? it->consumer_group : it->setting,
		.identity = it->identity,
		.id = re->id,
		.at = re->at,
		.down = it->down };

	if (kind == DUTY_RESTART)
		debt.name = re->run;
	if (it->topic_id)
		str_printf(debt.identity.topic_id, TOPIC_ID_LENGTH + 1, "%s", it->topic_id);
	return debt;
}

/* ---- rescues ---- */

static int64_t count_brokers(const char *list)
{
	int64_t n = 1;

	for (const char *at = list; *at; at++)
		n += *at == ',';
	return n;
}

static void take_rescue(
	struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	struct debt debt = debt_of(DEBT_ELECTION, re, it), *begun = find_open(ledger, &debt);

	if (begun && (it->outcome == OUTCOME_DONE || it->outcome == OUTCOME_REFUSED))
		close_debt(ledger, begun);
	if (re->phase != RECORD_INTENT || !it->before || !it->after)
		return;
	debt.is_recreation = record_item_is_recreation(it);
	debt.wanted = count_brokers(it->before);
	if (it->has_log)
		put(ledger, debt);
	debt.kind = DUTY_REPLICAS;
	if (debt.is_recreation && debt.wanted > 1 && !find_open(ledger, &debt))
		put(ledger, debt);
}

static void take_list(struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	struct debt like = debt_of(DEBT_ELECTION, re, it);
	const struct debt *rescue = find_open(ledger, &like);

	if (re->phase != RECORD_INTENT || !rescue || !it->after)
		return;
	struct debt debt = *rescue;

	debt.kind = DUTY_REPLICAS;
	if (count_brokers(it->after) < debt.wanted && !find_open(ledger, &debt))
		put(ledger, debt);
}

/* After two rescues of one partition, the lower end counts. */
static void add_reset(struct ledger *ledger, struct debt debt)
{
	struct debt *earlier = find_open(ledger, &debt);

	if (!earlier) {
		put(ledger, debt);
		return;
	}
	earlier->at = debt.at;
	if (debt.wanted < earlier->wanted)
		earlier->wanted = debt.wanted;
	if (debt.found > earlier->found)
		earlier->found = debt.found;
}

static void take_election(
	struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	if (re->phase != RECORD_INTENT || !it->commits || it->end_offset < 0)
		return;
	json_t *commits = json_read(it->commits, strlen(it->commits), NULL);
	struct debt debt = debt_of(DUTY_RESET, re, it);

	debt.wanted = it->end_offset;
	for (size_t i = 0; i < json_array_size(commits); i++) {
		const json_t *commit = json_array_get(commits, i);

		debt.name = json_string_value(json_object_get(commit, "group"));
		debt.found = json_integer_value(json_object_get(commit, "offset"));
		if (!debt.name || debt.found > debt.wanted)
			add_reset(ledger, debt);
	}
	json_decref(commits);
}

static void take_reset(struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	struct debt like = debt_of(DUTY_RESET, re, it), *debt = find_open(ledger, &like);

	if (debt && it->outcome == OUTCOME_DONE && reset_offset_of(it->after) <= debt->wanted)
		close_debt(ledger, debt);
}

/* ---- settings ---- */

static bool is_lowering(const struct debt *debt)
{
	if (debt->found < 0 || debt->found >= debt->wanted)
		return false;
	if (str_same(debt->name, "retention.ms"))
		return debt->found < SHORT_RETENTION_MS;
	return str_same(debt->name, "min.insync.replicas");
}

static void take_setting(
	struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	struct debt debt = debt_of(DUTY_SETTING, re, it), *earlier = find_open(ledger, &debt);

	debt.override = it->before;
	debt.wanted = retention_limit(it->before ? it->before : it->default_value, 1);
	debt.found = retention_limit(it->after ? it->after : it->default_value, 1);
	/* An earlier release didn't record the default. */
	if (debt.wanted < 0 && str_same(debt.name, "retention.ms"))
		debt.wanted = SHORT_RETENTION_MS;
	bool is_still_lowered = earlier && debt.wanted < earlier->wanted;

	if (re->phase == RECORD_INTENT && !re->is_undo && !is_still_lowered && is_lowering(&debt))
		put(ledger, debt);
	if (!earlier || it->outcome != OUTCOME_DONE)
		return;
	/* A config that was read between the intent and the outcome may have the old value. */
	if (earlier->id == re->id)
		earlier->at = re->at;
	if (debt.found >= earlier->wanted || str_same(it->after, earlier->override))
		close_debt(ledger, earlier);
	else if (debt.found >= 0)
		earlier->found = debt.found;
}

/* ---- refusals and notes ---- */

static const char *item_key(
	struct strbuf *key, const char *topic, int32_t partition, const char *setting)
{
	strbuf_clear(key);
	strbuf_printf(key, "%s/%d/%s", topic, partition, setting ? setting : "");
	return key->s;
}

static void remove_refused(struct ledger *ledger, const struct record *re)
{
	struct map *refused = map_new();
	struct map_iter iter = map_iter(ledger->debts);
	SCOPED_STRBUF(item);
	const char *key;
	void *value;

	for (size_t i = 0; i < re->n_items; i++) {
		struct record_item *it = &re->items[i];

		if (!joined_may_be_done(re, it))
			map_set(refused, item_key(&item, it->topic, it->partition, it->setting),
				it);
	}
	while (map_count(refused) > 0 && map_next(&iter, &key, &value)) {
		struct debt *debt = value;
		const char *setting = debt->kind == DUTY_SETTING ? debt->name : NULL;

		if (debt->id != re->id ||
			!map_find(refused, item_key(&item, debt->topic, debt->partition, setting)))
			continue;
		close_debt(ledger, debt);
		map_remove(ledger->debts, key);
	}
	map_free(&refused, NULL);
}

static void follow_change(struct ledger *ledger, const struct record *re)
{
	char id[RECORD_ID_MAX];
	struct record *change = map_find(ledger->pending, record_id_text(id, re->id));

	if (!change) {
		if (re->phase == RECORD_INTENT)
			map_set(ledger->pending, id, record_copy(re));
		return;
	}
	record_join(change, re, JOIN_OWNS);
	remove_refused(ledger, change);
	if (record_count(change, RECORD_NO_OUTCOME) == 0)
		free_change(map_remove(ledger->pending, id));
}

static void take_note(struct ledger *ledger, const struct record *re, const struct record_item *it)
{
	struct debt like = debt_of(duty_kind_of(re->duty), re, it), *debt = find(ledger, &like);

	if (!debt && like.kind == DUTY_RESTART)
		debt = put(ledger, like);
	if (!debt || debt->id != re->id || str_same(re->duty_state, state_names[DUTY_OPEN]))
		return;
	close_debt(ledger, debt);
	debt->is_dismissed = str_same(re->duty_state, state_names[DUTY_DISMISSED]);
}

struct record debts_note(const struct debt *v, size_t n, enum duty_state state, struct arena *ar)
{
	struct record note = { .id = v->id,
		.phase = RECORD_NOTE,
		.cluster_id = v->cluster_id,
		.command = kinds[v->kind].cause->name,
		.items = arena_alloc(ar, n * sizeof(*note.items)),
		.n_items = n,
		.broker = BROKER_NONE,
		.controller_epoch = -1,
		.text = arena_printf(
			ar, "The duty %s is %s.", duty_kind_name(v->kind), state_names[state]),
		.run = v->kind == DUTY_RESTART ? v->name : NULL,
		.duty = duty_kind_name(v->kind),
		.duty_state = state_names[state] };

	note.effect = note.text;
	for (size_t i = 0; i < n; i++)
		note.items[i] = (struct record_item){ .topic = v[i].topic,
			.identity = v[i].identity,
			.partitions = -1,
			.replicas = -1,
			.size_bytes = -1,
			.outcome = RECORD_NO_OUTCOME,
			.has_key = true,
			.partition = v[i].partition,
			.broker = v[i].broker,
			.setting = v->kind == DUTY_SETTING ? v[i].name : NULL,
			.consumer_group = v->kind == DUTY_RESET ? v[i].name : NULL };
	return note;
}

/* ---- records ---- */

bool ledger_wants(const struct ledger *ledger, const char *line)
{
	const char *command = strstr(line, "\"command\":\"");
	char name[COMMAND_NAME_MAX];

	if (!command) /* the parser reports the damage */
		return true;
	command += strlen("\"command\":\"");
	if (!str_copyn(name, sizeof(name), command, strcspn(command, "\"")))
		return false;
	const struct command_ops *ops = command_ops_find(name);

	switch (ops ? ops->aftermath : AFTERMATH_NONE) {
	case AFTERMATH_NONE:
		return false;
	case AFTERMATH_SETTINGS:
		return strstr(command, "min.insync.replicas") || strstr(command, "retention.ms");
	case AFTERMATH_CLEANING:
		return strstr(command, "\"duty\":") != NULL;
	case AFTERMATH_COMMITS:
		return ledger->n_open_resets > 0;
	default:
		return true;
	}
}

void ledger_take(struct ledger *ledger, const struct record *re)
{
	const struct command_ops *ops = record_ops(re);

	for (size_t i = 0; re->cluster_id && i < re->n_items; i++) {
		const struct record_item *it = &re->items[i];

		if (duty_kind_of(re->duty) < DUTY_KINDS)
			take_note(ledger, re, it);
		else if (ops->aftermath == AFTERMATH_REPLICAS)
			take_rescue(ledger, re, it);
		else if (ops->aftermath == AFTERMATH_LIST)
			take_list(ledger, re, it);
		else if (ops->aftermath == AFTERMATH_CUT)
			take_election(ledger, re, it);
		else if (ops->aftermath == AFTERMATH_COMMITS)
			take_reset(ledger, re, it);
		else if (ops->aftermath == AFTERMATH_SETTINGS)
			take_setting(ledger, re, it);
	}
	if (ledger->debts)
		follow_change(ledger, re);
}
