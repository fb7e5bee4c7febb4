/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the brokers by the table in defaults.def. */
#include "core/configs/defaults.h"

#include <ctype.h>
#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/cluster/traffic_answer.h"
#include "core/configs/configs.h"
#include "core/configs/retention.h"

enum { LISTENERS_MAX = 62, VALUE_TEXT_MAX = 60 };

enum value_type {
	TYPE_NUMBER,   /* a negative number is no limit */
	TYPE_OPTIONAL, /* so is a missing number */
	TYPE_TIME,     /* a broker can also have it in minutes or hours */
	TYPE_FLAG,
	TYPE_WORD,
	TYPE_POLICY,
	TYPE_FORMAT,
	/* These have a bit for each name. A value is lower if it lacks a bit. */
	TYPE_PROTOCOLS,
	TYPE_LISTENERS
};

static const struct default_rule {
	const char *topic_key, *broker_key;
	enum value_type type;
	enum { HARM_LOWER, HARM_HIGHER, HARM_DIFFERENT } harm;
	enum { AS_REPLICA, AS_LEADER } role;
	enum {
		FOR_ALL,
		FOR_DELETED,
		FOR_COMPACTED,
		FOR_TIERED,
		FOR_GROUPS,
		FOR_TRANSACTIONS
	} topics;
	const char *effect;
} rules[] = {
#define DEFAULT(id, topic_key, broker_key, type, harm, role, topics, effect) \
	{ topic_key, broker_key, TYPE_##type, HARM_##harm, AS_##role, FOR_##topics, effect },
#include "core/configs/defaults.def"
};

static_assert(DEFAULTS < 64, "a set has a bit for each setting, and one for DEFAULTS");

struct broker_values {
	int32_t id;
	int64_t values[DEFAULTS];
};

struct broker_defaults {
	const struct cluster *cl;
	struct arena *ar;
	struct broker_values *brokers; /* those with known settings, by id */
	size_t n_brokers;
	uint64_t differing;
	const char *listeners[LISTENERS_MAX];
	int n_listeners;
};

/* ---- reading ---- */

/* The record format has changed only in Kafka 0.10 and 0.11. */
static int64_t parse_format(const char *version)
{
	if (str_starts(version, "0.8") || str_starts(version, "0.9"))
		return 0;
	return str_starts(version, "0.10") ? 1 : 2;
}

static int64_t parse_policy(const char *text)
{
	int64_t policy = 0;

	if (config_has_word(text, "delete"))
		policy |= CLEANUP_DELETES;
	if (config_has_word(text, "compact"))
		policy |= CLEANUP_COMPACTS;
	return policy;
}

/* Share groups depend on a feature of the cluster, whatever this list says. */
static int64_t parse_protocols(const char *text)
{
	static const char *const names[] = { "classic", "consumer", "streams" };
	int64_t bits = 0;

	for (size_t i = 0; i < array_length(names); i++)
		if (config_has_word(text, names[i]))
			bits |= INT64_C(1) << i;
	return bits;
}

static int64_t parse_value(enum value_type type, const char *text)
{
	if (!text)
		return type == TYPE_OPTIONAL ? INT64_MAX : -1;
	switch (type) {
	case TYPE_FLAG:
		return config_has_word(text, "true");
	case TYPE_WORD:
		return (int64_t)(hash_text(HASH_START, text) >> 1);
	case TYPE_POLICY:
		return parse_policy(text);
	case TYPE_FORMAT:
		return parse_format(text);
	case TYPE_PROTOCOLS:
		return parse_protocols(text);
	default:
		return retention_limit(text, 1);
	}
}

/* Kafka ignores the case of a name, and prints it in capitals. */
static int64_t listener_bit(struct broker_defaults *all, char *name)
{
	int at = 0;

	for (char *ch = name; *ch; ch++)
		*ch = (char)toupper((unsigned char)*ch);
	while (at < all->n_listeners && !str_same(all->listeners[at], name))
		at++;
	if (at == LISTENERS_MAX)
		return 0;
	if (at == all->n_listeners)
		all->listeners[all->n_listeners++] = name;
	return INT64_C(1) << at;
}

/* `list` is "NAME,..." or "NAME://HOST:PORT,...", and may be NULL. */
static int64_t parse_listeners(struct broker_defaults *all, const char *list)
{
	int64_t bits = 0;

	while (list && *list) {
		size_t length = strcspn(list, ":, \t");

		if (length > 0) {
			bits |= listener_bit(all, arena_strndup(all->ar, list, length));
			list += strcspn(list, ",");
		} else {
			list++;
		}
	}
	return bits;
}

static int64_t read_listeners(struct broker_defaults *all, const struct broker *br)
{
	int64_t advertised = parse_listeners(all, broker_advertised_listeners(br));

	if (advertised == 0)
		return -1;
	return advertised & ~parse_listeners(all, broker_setting(br, "controller.listener.names"));
}

static int64_t read_value(
	struct broker_defaults *all, const struct broker *br, const struct default_rule *rule)
{
	if (rule->type == TYPE_LISTENERS)
		return read_listeners(all, br);
	if (rule->type == TYPE_TIME)
		return retention_default(br, rule->topic_key);
	return parse_value(rule->type, broker_setting(br, rule->broker_key));
}

static void add_broker(struct broker_defaults *all, const struct broker *br)
{
	struct broker_values *own = &all->brokers[all->n_brokers++];

	own->id = br->id;
	for (enum default_id id = 0; id < DEFAULTS; id++) {
		own->values[id] = read_value(all, br, &rules[id]);
		if (own->values[id] != all->brokers[0].values[id])
			all->differing |= default_bit(id);
	}
}

struct broker_defaults *defaults_new(const struct cluster *cl)
{
	struct broker_defaults *all = mem_zalloc(sizeof(*all));

	all->cl = cl;
	all->ar = arena_new(0);
	all->brokers = arena_alloc(all->ar, (cl->n_brokers + 1) * sizeof(*all->brokers));
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->settings_fact.know == KNOW_PRESENT)
			add_broker(all, cl->brokers[i]);
	return all;
}

void defaults_free(struct broker_defaults **pp)
{
	if (*pp)
		arena_free(&(*pp)->ar);
	mem_free(pp);
}

/* NULL: unknown. */
static const int64_t *values_of(const struct broker_defaults *all, int32_t broker)
{
	size_t at = lower_bound(i, all->n_brokers, all->brokers[i].id < broker);

	if (at == all->n_brokers || all->brokers[at].id != broker)
		return NULL;
	return all->brokers[at].values;
}

bool defaults_are_known(const struct broker_defaults *all, int32_t broker)
{
	return values_of(all, broker) != NULL;
}

bool defaults_differ(const struct broker_defaults *all)
{
	return all->differing != 0;
}

const char *defaults_listener_at(const struct broker_defaults *all, int at)
{
	return at < all->n_listeners ? all->listeners[at] : NULL;
}

static const char *override_of(const struct topic *tp, enum default_id id)
{
	return rules[id].topic_key ? kafka_config_find(&tp->config, rules[id].topic_key) : NULL;
}

int64_t default_in_force(const struct broker_defaults *all, const struct topic *tp, int32_t broker,
	enum default_id id)
{
	const char *override = override_of(tp, id);
	const int64_t *values = values_of(all, broker);

	if (override)
		return parse_value(rules[id].type, override);
	if (!values)
		return -1;
	if (id == DEFAULT_CLEANUP_POLICY && values[id] < 0)
		return CLEANUP_DELETES; /* Kafka's default */
	return values[id];
}

/* ---- comparing ---- */

/* Followers delete what their leader has deleted, so the leader decides what is kept today. */
static int32_t source_of(const struct partition *pt)
{
	if (pt->leader >= 0)
		return pt->leader;
	if (pt->n_isr > 0)
		return pt->isr[0];
	return pt->n_replicas > 0 ? pt->ids[0] : BROKER_NONE;
}

static int32_t known_source(
	const struct broker_defaults *all, const struct partition *pt, int32_t newcomer)
{
	int32_t source = source_of(pt);

	if (defaults_are_known(all, source))
		return source;
	for (size_t i = 0; i < pt->n_replicas; i++)
		if (pt->ids[i] != newcomer && defaults_are_known(all, pt->ids[i]))
			return pt->ids[i];
	return source;
}

/* A move from a broker that is down begins when that broker is back, without another check. */
static void guess_source(struct newcomer *nc)
{
	nc->is_source_guessed = true;
	for (size_t i = 0; i < nc->defaults->n_brokers; i++) {
		nc->source = nc->defaults->brokers[i].id;
		if (newcomer_differences(nc))
			return;
	}
}

struct newcomer newcomer_of(const struct broker_defaults *all, const struct topic *tp,
	const struct partition *pt, int32_t broker)
{
	struct newcomer nc = { .cl = all->cl,
		.defaults = all,
		.tp = tp,
		.pt = pt,
		.broker = broker,
		.source = known_source(all, pt, broker),
		.is_added = !ids_has(pt->ids, pt->n_replicas, broker) };

	if (!defaults_are_known(all, nc.source))
		guess_source(&nc);
	return nc;
}

int32_t newcomer_unknown_broker(const struct newcomer *nc)
{
	if (!defaults_are_known(nc->defaults, source_of(nc->pt)))
		return source_of(nc->pt);
	if (!defaults_are_known(nc->defaults, nc->broker))
		return nc->broker;
	return BROKER_NONE;
}

static bool is_worse(const struct default_rule *rule, int64_t today, int64_t then)
{
	if (today == then || today < 0 || then < 0)
		return false;
	if (rule->type == TYPE_LISTENERS || rule->type == TYPE_PROTOCOLS)
		return (today & ~then) != 0;
	if (rule->harm == HARM_LOWER)
		return then < today;
	if (rule->harm == HARM_HIGHER)
		return then > today;
	return true;
}

static bool suits_policy(const struct default_rule *rule, int64_t policy)
{
	if (rule->topics == FOR_DELETED)
		return policy & CLEANUP_DELETES;
	if (rule->topics == FOR_COMPACTED)
		return policy & CLEANUP_COMPACTS;
	return true;
}

static bool applies(const struct newcomer *nc, enum default_id id)
{
	if (override_of(nc->tp, id))
		return false;
	if (rules[id].role == AS_REPLICA && !nc->is_added)
		return false;
	if (rules[id].topics == FOR_TIERED)
		return topic_is_tiered(nc->tp);
	if (rules[id].topics == FOR_GROUPS)
		return str_same(nc->tp->name, OFFSETS_TOPIC);
	if (rules[id].topics == FOR_TRANSACTIONS)
		return str_same(nc->tp->name, TRANSACTIONS_TOPIC);
	return suits_policy(&rules[id],
		default_in_force(nc->defaults, nc->tp, nc->broker, DEFAULT_CLEANUP_POLICY));
}

uint64_t newcomer_differences(const struct newcomer *nc)
{
	if (!defaults_differ(nc->defaults))
		return 0;
	const int64_t *today = values_of(nc->defaults, nc->source);
	const int64_t *then = values_of(nc->defaults, nc->broker);
	uint64_t found = 0;

	if (!today || !then)
		return 0;
	for (enum default_id id = 0; id < DEFAULTS; id++)
		if (is_worse(&rules[id], today[id], then[id]) && applies(nc, id))
			found |= default_bit(id);
	return found;
}

static bool most_brokers_have(const struct broker_defaults *all, int64_t listener)
{
	size_t n = 0;

	for (size_t i = 0; i < all->n_brokers; i++) {
		int64_t listeners = all->brokers[i].values[DEFAULT_LISTENERS];

		if (listeners >= 0 && (listeners & listener))
			n++;
	}
	return 2 * n > all->n_brokers;
}

static bool lacks_listener(const struct newcomer *nc, int at)
{
	int64_t today = default_in_force(nc->defaults, nc->tp, nc->source, DEFAULT_LISTENERS);
	int64_t then = default_in_force(nc->defaults, nc->tp, nc->broker, DEFAULT_LISTENERS);

	return today >= 0 && then >= 0 && (today & ~then & INT64_C(1) << at);
}

const char *newcomer_next_missing_listener(const struct newcomer *nc, int *at)
{
	while (*at < nc->defaults->n_listeners) {
		int listener = (*at)++;

		if (lacks_listener(nc, listener) &&
			most_brokers_have(nc->defaults, INT64_C(1) << listener))
			return nc->defaults->listeners[listener];
	}
	return NULL;
}

/* ---- texts ---- */

/* The key that decides on this broker, so that the operator finds it there. */
static const char *key_on(const struct broker *br, const struct default_rule *rule)
{
	if (rule->type == TYPE_TIME)
		return retention_default_key(br, rule->topic_key);
	return rule->broker_key;
}

static const char *value_text(const struct broker *br, const char *key, struct arena *ar)
{
	const char *value = broker_setting(br, key);

	if (!value)
		return "(not set)";
	if (retention_limit(value, 1) == INT64_MAX)
		return arena_printf(ar, "%s (no limit)", value);
	return arena_strdup(ar, STR_QUOTE(value, VALUE_TEXT_MAX));
}

static const char *missing_listener(const struct newcomer *nc)
{
	for (int at = 0; at < nc->defaults->n_listeners; at++)
		if (lacks_listener(nc, at))
			return nc->defaults->listeners[at];
	return "";
}

const char *newcomer_difference_text(
	const struct newcomer *nc, enum default_id id, struct arena *ar)
{
	if (id == DEFAULT_LISTENERS)
		return arena_printf(ar, "Broker %d lacks the listener %s, which broker %d has.",
			nc->broker, STR_QUOTE(missing_listener(nc), VALUE_TEXT_MAX), nc->source);
	const struct broker *target = cluster_broker_find(nc->cl, nc->broker);
	const struct broker *source = cluster_broker_find(nc->cl, nc->source);
	const char *key = key_on(target, &rules[id]);
	const char *source_key = key_on(source, &rules[id]);
	const char *today = value_text(source, source_key, ar);

	if (!str_same(key, source_key))
		today = arena_printf(ar, "%s=%s", source_key, today);
	return arena_printf(ar, "Broker %d has %s=%s, unlike broker %d with %s.", nc->broker, key,
		value_text(target, key, ar), nc->source, today);
}

static const char *effect_of(const struct newcomer *nc, enum default_id id)
{
	bool is_under_min = id == DEFAULT_MIN_ISR && !nc->is_added &&
		nc->pt->n_isr <
			cluster_min_isr_in_force(nc->cl, nc->tp, nc->broker, nc->pt->n_replicas);

	if (is_under_min)
		return "Fewer replicas are in sync, so as the leader it stops producers with "
		       "acks=all.";
	return rules[id].effect;
}

const char *newcomer_warning_text(
	const struct newcomer *nc, enum default_id id, size_t n_partitions, struct arena *ar)
{
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s %s This can affect ", newcomer_difference_text(nc, id, ar),
		effect_of(nc, id));
	if (n_partitions > 1)
		strbuf_printf(&text, "%s, such as ", str_counted(ar, n_partitions, "partition"));
	strbuf_printf(&text, "%s:%d", nc->tp->name, nc->pt->id);
	if (!rules[id].topic_key)
		strbuf_put(&text, ".");
	else if (fact_is_known(&nc->tp->config_fact))
		strbuf_printf(&text, ". To avoid that, set %s on the topic.", rules[id].topic_key);
	else
		strbuf_put(&text, ", unless the topic has its own value. Its config is unknown.");
	return strbuf_to_arena(&text, ar);
}

const char *defaults_unknown_text(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	const char *why = "it hasn't reported them";

	if (cluster_broker_alive(cl, broker) == KNOW_ABSENT)
		why = "it is down";
	else if (br && br->settings_why)
		why = br->settings_why;
	return arena_printf(ar,
		"Not checked: whether the brokers' defaults differ. The settings of broker %d are "
		"unknown: %s.",
		broker, why);
}

/* ---- the cure ---- */

struct value_range {
	int64_t least, most;
};

/* An override also applies to the partitions that stay, so all partitions count. */
static struct value_range range_today(
	const struct broker_defaults *all, const struct topic *tp, enum default_id id)
{
	struct value_range range = { .least = INT64_MAX, .most = -1 };

	for (size_t i = 0; i < tp->n_parts; i++) {
		int64_t value = default_in_force(all, tp, source_of(&tp->parts[i]), id);

		if (value < range.least)
			range.least = value;
		if (value > range.most)
			range.most = value;
	}
	return range;
}

static void put_override(struct strbuf *out, enum default_id id, int64_t value)
{
	static const char *const policies[] = { "[]", "delete", "compact", "[compact,delete]" };

	if (out->len > 0)
		strbuf_put(out, ",");
	strbuf_printf(out, "%s=", rules[id].topic_key);
	if (id == DEFAULT_CLEANUP_POLICY)
		strbuf_put(out, policies[value]);
	else if (value == INT64_MAX && id != DEFAULT_COMPACTION_LAG)
		strbuf_put(out, "-1");
	else
		strbuf_printf(out, "%lld", (long long)value);
}

const char *defaults_keeping_overrides(
	const struct broker_defaults *all, const struct topic *tp, struct arena *ar)
{
	struct value_range policy = range_today(all, tp, DEFAULT_CLEANUP_POLICY);
	SCOPED_STRBUF(text);

	if (policy.least != policy.most)
		return NULL;
	for (enum default_id id = DEFAULT_CLEANUP_POLICY; id <= DEFAULT_COMPACTION_LAG; id++) {
		bool can_change = (all->differing & default_bit(id)) && !override_of(tp, id);

		if (!can_change || !suits_policy(&rules[id], policy.most))
			continue;
		struct value_range today = range_today(all, tp, id);

		if (today.least < 0)
			return NULL;
		put_override(&text, id, today.most);
	}
	return text.len > 0 ? strbuf_to_arena(&text, ar) : NULL;
}
