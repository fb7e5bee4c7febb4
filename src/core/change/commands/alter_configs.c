/* SPDX-License-Identifier: Apache-2.0 */
/* Sets and removes overrides of topics. Kafka changes all settings of a topic together, or none. */
#include "core/change/alter_configs.h"

#include <string.h>

#include "base/map.h"
#include "config_effects.h"
#include "core/cluster/behaviour.h"
#include "core/groups/readers.h"
#include "core/needs/need.h"
#include "core/pattern/policy.h"
#include "core/problems/topic_config.h"
#include "core/removal/removal.h"
#include "core/settings/secrets.h"

enum { EVIDENCE_EVERY_MS = 1000 };

/* ---- items ---- */

void command_add_edits(struct command *cm, const struct cluster *cl,
	const struct command_subject *subject, struct config_edits edits)
{
	for (const struct config_edit *edit = edits.v; edit < edits.v + edits.n; edit++) {
		struct command_item it = command_item_of(cm, cl,
			(struct replica_name){ subject->topic->name, PARTITION_NONE, BROKER_NONE });

		it.name = arena_printf(cm->text, "%s %s", it.topic, edit->key);
		it.setting = arena_strdup(cm->text, edit->key);
		it.after = edit->value ? arena_strdup(cm->text, edit->value) : NULL;
		it.by_hand = subject->by_hand;
		command_append(cm, cl, &it);
	}
}

static struct config_edits edits_of(const struct command *cm, struct arena *ar)
{
	struct config_edits all = { arena_alloc(ar, (cm->n_items + 1) * sizeof(*all.v)),
		cm->n_items };

	for (size_t i = 0; i < cm->n_items; i++)
		all.v[i] = (struct config_edit){ cm->items[i].topic, cm->items[i].setting,
			cm->items[i].after };
	return all;
}

size_t command_count_topics(const struct command *cm)
{
	size_t n = 0;

	for (size_t i = 0; i < cm->n_items; i++)
		n += item_begins_topic(cm, i);
	return n;
}

static bool is_in_force(const struct command_item *it, const struct cluster *cl)
{
	const struct described_topic *dt = described_find(cl, it->topic);

	return dt && config_values_same(described_override(dt, it->setting), it->after);
}

/* The items of one topic share its forecast, which the command owns. */
static void forecast(struct command *cm, const struct command_facts *fa)
{
	struct arena *ar = arena_new(0);
	struct config_edits all = edits_of(cm, ar), one;
	struct map *readers = readers_by_topic(fa->cl->traffic, ar);

	for (size_t at = 0; at < all.n; at += one.n) {
		one = config_edits_from(all, at);
		struct removal *removal = arena_alloc(ar, sizeof(*removal));

		*removal = removal_of(fa->cl, one, map_find(readers, one.v->topic), ar);
		for (size_t i = at; i < at + one.n; i++)
			cm->items[i].removal = removal;
		cm->destroys |= removal->is_possible;
	}
	map_free(&readers, NULL);
	arena_free(&cm->forecasts);
	cm->forecasts = ar;
}

/* ---- what kafops refuses ---- */

/* The brokers' log.retention.hours is retention.ms for a topic. */
static const char *as_topic_setting(const char *key, struct arena *ar)
{
	key += str_starts(key, "log.") ? strlen("log.") : 0;
	return str_ends(key, ".hours") || str_ends(key, ".minutes")
		? arena_printf(ar, "%.*s.ms", (int)(strrchr(key, '.') - key), key)
		: key;
}

static struct finding unknown_setting(
	const struct described_topic *dt, const char *key, struct arena *ar)
{
	const char *nearest = NULL, *meant = as_topic_setting(key, ar);
	size_t least = SIZE_MAX;

	for (size_t i = 0; i < dt->n; i++) {
		size_t distance = str_distance(meant, dt->v[i].key);

		if (distance < least) {
			nearest = dt->v[i].key;
			least = distance;
		}
	}
	return obstacle_new("unknown-setting",
		arena_printf(ar, "Topics have no setting %s.%s", STR_QUOTE(key, 80),
			nearest ? arena_printf(ar, " Did you mean %s?", nearest) : ""));
}

static struct finding invalid_value(const struct command_item *it, struct arena *ar)
{
	SCOPED_STRBUF(expected);

	topic_config_put_expected(&expected, it->setting);
	return obstacle_new(
		"invalid-value", arena_printf(ar, "%s must be %s.", it->setting, expected.s));
}

static struct finding refuse_setting(
	const struct command_item *it, const struct described_topic *dt, struct arena *ar)
{
	const struct reported_config *config = described_config(dt, it->setting);

	if (!config)
		return unknown_setting(dt, it->setting, ar);
	if (str_ends(it->setting, ".replication.throttled.replicas"))
		return obstacle_new(
			"throttle", "Throttled replicas belong to moves. See kafops throttles.");
	if (str_same(it->after, SETTING_HIDDEN) && !config->is_sensitive)
		return obstacle_new("invalid-value",
			SETTING_HIDDEN " is a placeholder for a secret. Enter the real value.");
	if (config->is_sensitive)
		return obstacle_new("sensitive",
			"The setting is sensitive, so the journal can't keep it. Change it with "
			"kafka-configs.");
	return it->after && !topic_config_is_valid(it->setting, it->after) ? invalid_value(it, ar)
									   : NO_OBSTACLE;
}

static struct finding refuse_unread(
	const struct command_item *it, const struct command_facts *fa, struct arena *ar)
{
	if (!described_find(fa->cl, it->topic))
		return obstacle_new("unread",
			arena_printf(ar, "Can't read the topic's config: %s.",
				why_undescribed(fa->cl, it->topic)));
	return NO_OBSTACLE;
}

/* ---- the present values ---- */

/* ZooKeeper has the value as it was written, and a broker reports it in its own spelling. */
static const char *present_value(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const char *described = described_override(described_find(cl, it->topic), it->setting);
	const char *stored = kafka_config_find(&command_item_topic(it, cl)->config, it->setting);

	return described
		? arena_strdup(ar, config_values_same(described, stored) ? stored : described)
		: NULL;
}

static const char *side_text(
	const struct described_topic *dt, const char *key, const char *value, struct arena *ar)
{
	const char *otherwise =
		config_value_text(key, described_config(dt, key)->without_override, ar);

	if (value)
		return *value ? config_value_text(key, value, ar) : "[]";
	return otherwise ? arena_printf(ar, "%s (default)", otherwise) : "default";
}

static struct finding complete_item(
	struct command *cm, struct command_item *it, const struct command_facts *fa)
{
	const struct described_topic *dt = described_find(fa->cl, it->topic);
	const struct reported_config *config = dt ? described_config(dt, it->setting) : NULL;
	struct finding ob = obstacle_of_topic(cm, it, fa, cm->text);

	if (!ob.kind && kafka_lacks_config_api(fa->cl))
		ob = obstacle_new("unsupported",
			"kafops can't change configs here, because the brokers don't support "
			"IncrementalAlterConfigs. Apache Kafka added it in 2.3.");
	if (!ob.kind)
		ob = refuse_unread(it, fa, cm->text);
	if (!ob.kind)
		ob = refuse_setting(it, dt, cm->text);
	if (it->after && (!config || config->is_sensitive))
		it->after = SETTING_HIDDEN;
	if (ob.kind)
		return ob;
	const char *present = present_value(it, fa->cl, cm->text);
	bool is_overtaken = cm->is_undo && !config_values_same(present, it->before);

	if (config_values_same(present, it->after))
		command_leave_out(it, ITEM_NOT_NEEDED, "not-needed", NULL);
	it->before = present;
	if (is_overtaken && !it->reason)
		return obstacle_new("config-changed",
			arena_printf(cm->text,
				"%s has changed since then, so kafops can't undo the change.",
				it->setting));
	it->detail =
		arena_printf(cm->text, "%s -> %s", side_text(dt, it->setting, it->before, cm->text),
			side_text(dt, it->setting, it->after, cm->text));
	if (it->reason)
		return NO_OBSTACLE;
	if (dt->refusal)
		return obstacle_new("invalid-config",
			arena_printf(cm->text, "Kafka would refuse the change: %s", dt->refusal));
	return obstacle_of_offline(it, fa->cl);
}

/* Reads the present values and the forecast, and leaves out the topics that can't be changed. */
static void complete(struct command *cm, const struct command_facts *fa)
{
	/* The undo of one topic counts as its name, and that of several as a pattern. */
	bool is_named = cm->is_undo && command_count_topics(cm) == 1;

	forecast(cm, fa);
	for (size_t from = 0, end; from < cm->n_items; from = end) {
		struct finding first = NO_OBSTACLE;

		for (end = from; end < cm->n_items && (end == from || !item_begins_topic(cm, end));
			end++) {
			cm->items[end].by_hand |= is_named;
			struct finding ob = complete_item(cm, &cm->items[end], fa);

			first = first.kind ? first : ob;
		}
		for (size_t i = from; first.kind && i < end; i++)
			command_leave_out(&cm->items[i], ITEM_EXCLUDED, first.kind, first.text);
	}
	for (size_t i = 0; i < cm->n_items; i++)
		cm->items[i].removal = NULL;
	command_set_aside(cm);
	cm->destroys = false;
	forecast(cm, fa);
}

/* ---- the check ---- */

/* The overrides of struct topic may be newer than the last round. */
static bool has_changed(const struct command_item *it, const struct cluster *cl)
{
	const struct described_topic *dt = described_find(cl, it->topic);
	const struct topic *tp = command_item_topic(it, cl);

	return !config_values_same(described_override(dt, it->setting), it->before) ||
		(fact_is_known(&tp->config_fact) && tp->config_fact.seen.ms > dt->seen.ms &&
			!str_same(config_masked(it->setting, it->before), SETTING_HIDDEN) &&
			!config_values_same(
				kafka_config_find(&tp->config, it->setting), it->before));
}

static void check_item(struct check *ck, const struct topic *tp)
{
	const struct command_item *it = ck->item;
	struct finding ob = refuse_unread(it, ck->fa, ck->out.text);

	if (ob.kind)
		check_error(ck, ob.kind, "%s", ob.text);
	else if (has_changed(it, ck->cl))
		check_error(ck, "config-changed", "The setting has just changed. Start again.");
	else
		check_config_effect(ck, tp);
	if (setting_is_secret(it->setting, it->before) || setting_is_secret(it->setting, it->after))
		check_warn(ck, "no-undo",
			"The journal doesn't keep a value with a secret, so this setting can't be "
			"undone.");
}

static void check(struct check *ck)
{
	check_controller(ck, "change the configs");
	check_items(ck, check_item, "No setting would change.");
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return is_in_force(it, cl) ? "changed: no answer, but the topic has the value" : NULL;
}

static bool is_large(const struct command *cm, const struct command_facts *fa)
{
	uint64_t n_topics = 0, n_partitions = 0;

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct topic *tp = command_item_topic(&cm->items[i], fa->cl);

		if (tp && item_begins_topic(cm, i) && cm->items[i].removal->is_possible) {
			n_topics++;
			n_partitions += tp->n_parts;
		}
	}
	return policy_is_many(fa->po, n_topics, n_partitions, fa->cl->n_partitions);
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	size_t n = command_count_topics(cm);
	struct command_words out = {
		.title = arena_printf(ar, "%s the config of %s", cm->is_undo ? "Restore" : "Change",
			str_counted(ar, n, "topic")),
		.effect = arena_printf(
			ar, "%s %s", cm->is_undo ? "restore" : "change", command_names(ar, cm)),
		.request = "IncrementalAlterConfigs to the controller",
	};

	if (!cm->destroys)
		return out;
	out.how = removal_text(cm, ar);
	out.warning = "An undo restores the setting, but not the records.";
	out.question = "Type the number of topics: ";
	out.answer_name = "the number of topics";
	out.answer = arena_printf(ar, "%zu", n);
	out.cluster = is_large(cm, fa) ? command_cluster_name(ar, fa) : NULL;
	return out;
}

static bool may_remove(const struct command *cm)
{
	for (size_t i = 0; i < cm->n_items; i++)
		if (edit_may_remove(cm->items[i].setting))
			return true;
	return false;
}

static void needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	struct arena *ar = arena_new(0);
	struct need need = { .facts = NEED_FORECAST, .edits = edits_of(cm, ar) };

	/* A transaction marker after the commit is no unread record. */
	if (phase < PHASE_SEND && may_remove(cm))
		need.facts |= NEED_NEXT_RECORDS;
	if (phase == PHASE_SELECT && fa->po->operate)
		need.facts |= NEED_VALIDATION;
	if (phase == PHASE_CHECK)
		need.every = TRAFFIC_CONFIRMING_MS;
	if (phase == PHASE_SEND)
		need.every = EVIDENCE_EVERY_MS;
	need_add(list, need);
	arena_free(&ar);
}

static const char *unconfirmed(
	const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar)
{
	return arena_printf(ar,
		"Kafka accepted the change, but the brokers don't show %s yet. See kafops configs.",
		str_counted(ar, n, "setting"));
}

const struct command_ops command_alter_configs = {
	.name = "alter-configs",
	.danger = DANGER_REVERSIBLE,
	.aftermath = AFTERMATH_SETTINGS,
	.effect = EFFECT_EDITS_CONFIG,
	.api = REQUEST_ALTER_CONFIGS,
	.group = 200,
	.item_ms = 50,
	.refreshes = ASK_TOPIC_CONFIGS,
	.is_per_broker = true, /* a refused topic doesn't stop the others */
	.inverse = &command_alter_configs,
	.apply_ms = 5000,
	.view = "configs",
	.noun = "setting",
	.done = "changed",
	.afterwards = "To undo that, {undo-config}.",
	.undo_subject = "change of this topic's config",
	.forecast = forecast,
	.needs = needs,
	.complete = complete,
	.check = check,
	.words = words,
	.evidence = evidence,
	.is_in_force = is_in_force,
	.unconfirmed = unconfirmed,
};
