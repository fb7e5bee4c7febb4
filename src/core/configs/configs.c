/* SPDX-License-Identifier: Apache-2.0 */
/* Plans and stores the descriptions of topics, and Kafka's verdict on edits of their configs. */
#include "core/configs/configs.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/configs/retention.h"
#include "core/settings/secrets.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"

enum { TEXT_BLOCK_BYTES = 4096, MESSAGE_MAX = 200 };

/* ---- steps ---- */

/* The defaults of a leader are those in force. */
static int32_t describer_of(const struct cluster *cl, const char *topic)
{
	const struct topic *tp = cluster_topic_find(cl, topic);

	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		const struct broker *br = cluster_broker_find(cl, live_leader(&tp->parts[i]));

		if (br && !cluster_broker_is_silent(cl, br))
			return br->id;
	}
	for (size_t i = 0; tp && i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && !cluster_broker_is_silent(cl, cl->brokers[i]))
			return cl->brokers[i]->id;
	return BROKER_NONE;
}

static void query_description(struct next_step *ns, const char *topic)
{
	step_add(ns,
		(struct traffic_subject){
			describer_of(ns->cl, topic), TRAFFIC_CONFIGS, .name = topic });
}

/* A broker reads ZooKeeper for the answer. Without ZooKeeper, each request blocks a thread. */
void query_configs(struct next_step *ns, const struct need *need)
{
	bool has_settings = need->facts & NEED_TOPIC_SETTINGS;

	if (cluster_is_stale(ns->cl))
		return;
	for (size_t i = 0; has_settings && i < need->n_topics; i++)
		query_description(ns, need->topics[i]);
	for (size_t i = 0; i < need->edits.n; i += config_edits_from(need->edits, i).n)
		query_description(ns, need->edits.v[i].topic);
}

/* A refusal could quote a secret. */
static bool may_validate(const struct described_topic *dt, struct config_edits edits)
{
	for (size_t i = 0; dt && i < edits.n; i++) {
		const struct reported_config *config = described_config(dt, edits.v[i].key);

		if (!config || config->is_sensitive ||
			setting_is_secret(edits.v[i].key, edits.v[i].value))
			return false;
	}
	return dt != NULL;
}

void query_validation(struct next_step *ns, const struct need *need)
{
	struct config_edits one;

	for (size_t at = 0; at < need->edits.n; at += one.n) {
		one = config_edits_from(need->edits, at);
		if (!may_validate(described_find(ns->cl, one.v->topic), one))
			continue;
		int32_t broker = describer_of(ns->cl, one.v->topic);

		for (const struct config_edit *edit = one.v; edit < one.v + one.n; edit++)
			step_add(ns,
				(struct traffic_subject){ broker, TRAFFIC_VALIDATION,
					.name = edit->topic, .number = edit - one.v,
					.key = arena_strdup(ns->step->ar, edit->key),
					.value = edit->value
						? arena_strdup(ns->step->ar, edit->value)
						: NULL });
	}
}

/* ---- answers ---- */

/* Most topics have the same configs, so each topic stores only what differs from the one before. */
struct described_texts {
	struct arena *ar;
	size_t n_topics;
};

void described_free(void *p)
{
	struct described_topic *dt = p;

	if (dt && --dt->texts->n_topics == 0) {
		arena_free(&dt->texts->ar);
		mem_free(&dt->texts);
	}
	mem_free(&dt);
}

static int config_cmp(const void *a, const void *b)
{
	return strcmp(
		((const struct reported_config *)a)->key, ((const struct reported_config *)b)->key);
}

static const char *error_text(
	const struct reported_topic *from, const char *right, struct arena *ar)
{
	if (from->error == ERROR_TOPIC_FORBIDDEN)
		return arena_printf(ar, "this login needs %s on the topic", right);
	if (from->error == ERROR_UNKNOWN_PARTITION)
		return "the broker doesn't know the topic";
	return from->message && *from->message
		? arena_strdup(ar, STR_QUOTE(from->message, MESSAGE_MAX))
		: arena_printf(ar, "the broker answers with error %d", from->error);
}

/* A broker lists no synonym for a default that it counts in hours, or that it has no name for. */
static const char *unlisted_default(const struct broker *br, const char *key, struct arena *ar)
{
	int64_t limit = retention_default(br, key);

	if (str_same(key, "remote.storage.enable"))
		return "false";
	return limit < 0            ? NULL
		: limit == NEVER_MS ? "-1"
				    : arena_printf(ar, "%lld", (long long)limit);
}

/* Returns the topic's configs by key, with the defaults that the broker doesn't list. */
static struct reported_config *sorted_configs(
	const struct reported_topic *from, const struct broker *br, struct arena *scratch)
{
	struct reported_config *v = arena_alloc(scratch, (from->n_configs + 1) * sizeof(*v));

	for (size_t i = 0; i < from->n_configs; i++) {
		v[i] = from->configs[i];
		if (!v[i].without_override)
			v[i].without_override = unlisted_default(br, v[i].key, scratch);
	}
	qsort(v, from->n_configs, sizeof(*v), config_cmp);
	return v;
}

static const char *store_text(struct arena *ar, const char *text, const char *stored)
{
	if (!text)
		return NULL;
	return str_same(text, stored) ? stored : arena_strdup(ar, text);
}

/* Stores the `n` configs of `v` in the arena of `before`, and changes `v`. */
static const struct reported_config *store_configs(
	struct reported_config *v, size_t n, const struct described_topic *before)
{
	struct arena *ar = before->texts->ar;
	bool is_same = n == before->n;

	for (size_t i = 0; i < n; i++) {
		struct reported_config old = { 0 };

		if (i < before->n)
			old = before->v[i];
		v[i].key = store_text(ar, v[i].key, old.key);
		v[i].value = store_text(ar, v[i].value, old.value);
		v[i].without_override = store_text(ar, v[i].without_override, old.without_override);
		is_same &= v[i].key == old.key && v[i].value == old.value &&
			v[i].without_override == old.without_override &&
			v[i].source == old.source && v[i].is_sensitive == old.is_sensitive;
	}
	if (is_same)
		return before->v;
	return memcpy(arena_alloc(ar, (n + 1) * sizeof(*v)), v, n * sizeof(*v));
}

static void take_descriptions(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	const struct broker *br = cluster_broker_find(cl, ev->id);
	struct traffic *tr = cl->traffic;

	if (an->n_topics == 0)
		return;
	struct described_texts texts = { .ar = arena_new(TEXT_BLOCK_BYTES),
		.n_topics = an->n_topics };
	struct described_topic dt = {
		.texts = mem_dup(&texts, sizeof(texts)), .seen = ev->seen, .round = tr->round
	};
	struct arena *scratch = arena_new(0);

	for (uint32_t i = 0; i < an->n_topics; i++) {
		const struct reported_topic *from = &an->topics[i];

		arena_clear(scratch);
		dt.v = store_configs(sorted_configs(from, br, scratch), from->n_configs, &dt);
		dt.n = from->n_configs;
		dt.failure = from->error ? error_text(from, "DESCRIBE_CONFIGS", texts.ar) : NULL;
		described_free(map_set(tr->described, from->name, mem_dup(&dt, sizeof(dt))));
	}
	arena_free(&scratch);
}

/* Other errors say nothing about the edits. */
static void take_verdict(struct traffic *tr, const struct reported_topic *from)
{
	struct described_topic *dt = map_find(tr->described, from->name);
	bool is_refused = from->error == ERROR_TOPIC_FORBIDDEN ||
		from->error == ERROR_INVALID_CONFIG || from->error == ERROR_INVALID_REQUEST ||
		from->error == ERROR_POLICY;

	if (!dt)
		return;
	dt->refusal = is_refused ? error_text(from, "ALTER_CONFIGS", dt->texts->ar) : NULL;
}

void configs_take(const struct cluster *cl, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;

	if (an->kind == TRAFFIC_CONFIGS) {
		take_descriptions(cl, ev);
		return;
	}
	for (uint32_t i = 0; i < an->n_topics; i++)
		take_verdict(cl->traffic, &an->topics[i]);
}

void configs_publish(struct traffic *tr)
{
	const char *topic;
	void *value;

	for (struct map_iter it = map_iter(tr->described); map_next(&it, &topic, &value);)
		if (((const struct described_topic *)value)->round != tr->round)
			described_free(map_remove(tr->described, topic));
}

/* ---- reading ---- */

const struct described_topic *described_find(const struct cluster *cl, const char *topic)
{
	const struct described_topic *dt = map_find(cl->traffic->described, topic);

	return dt && !dt->failure ? dt : NULL;
}

const char *why_undescribed(const struct cluster *cl, const char *topic)
{
	const struct described_topic *dt = map_find(cl->traffic->described, topic);
	const struct traffic_broker *br = traffic_broker_find(cl->traffic, describer_of(cl, topic));

	if (dt)
		return dt->failure;
	if (!cluster_topic_find(cl, topic))
		return "the topic no longer exists";
	if (cluster_is_stale(cl))
		return cluster_stale_reason(cl);
	if (br && br->failure)
		return br->failure;
	if (cl->is_replayed)
		return "the recording doesn't have it at this point";
	return "no broker has answered yet";
}

const struct reported_config *described_config(const struct described_topic *dt, const char *key)
{
	size_t at = lower_bound(i, dt->n, strcmp(dt->v[i].key, key) < 0);

	return at < dt->n && str_same(dt->v[at].key, key) ? &dt->v[at] : NULL;
}

const char *described_override(const struct described_topic *dt, const char *key)
{
	const struct reported_config *config = described_config(dt, key);

	return config && config->source == CONFIG_OF_TOPIC ? config->value : NULL;
}

const char *config_source_name(enum config_source source)
{
	static const char *const names[] = { NULL, "topic", "broker", "cluster", "static",
		"default" };

	return names[source];
}
