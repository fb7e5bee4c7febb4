/* SPDX-License-Identifier: Apache-2.0 */
/* The reads of configs: the settings of brokers and of topics, and the validation of edits. */
#include <stdlib.h>
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/configs.h"
#include "wire/survey.h"

static const char *const keys[] = {
#define DEFAULT(id, topic_key, broker_key, ...) broker_key,
#include "core/configs/defaults.def"
	"auto.create.topics.enable",
	"auto.leader.rebalance.enable",
	"confluent.balancer.enable",
	"controller.listener.names",
	"default.replication.factor",
	"delete.topic.enable",
	"follower.replication.throttled.rate",
	"inter.broker.listener.name",
	PROTOCOL_SETTING,
	SETTING_BARRIER,
	"leader.replication.throttled.rate",
	"listener.security.protocol.map",
	"listeners",
	"log.dir",
	"log.dirs",
	"log.local.retention.bytes",
	"log.local.retention.ms",
	"log.retention.check.interval.ms",
	"log.retention.hours",
	"log.retention.minutes",
	"log.roll.hours",
	"log.segment.delete.delay.ms",
	"metadata.log.dir",
	"num.partitions",
	"process.roles",
	"replica.alter.log.dirs.io.max.bytes.per.second",
	"replica.fetch.max.bytes",
	"replica.lag.time.max.ms",
	"security.inter.broker.protocol",
	"share.coordinator.state.topic.replication.factor",
	"unclean.leader.election.enable",
	"zookeeper.session.timeout.ms",
};
enum { N_KEYS = sizeof(keys) / sizeof(keys[0]) };

/* Without ZooKeeper, only all keys show the broker's overrides. The name "" gives the defaults. */
static void encode_settings(struct wire_writer *wr, const struct read_request *request)
{
	char name[16];
	struct wire_config_query queries[] = {
		{ WIRE_RESOURCE_BROKER, name, request->is_alone ? NULL : keys, N_KEYS },
		{ WIRE_RESOURCE_BROKER, "", NULL, 0 },
	};

	str_printf(name, sizeof(name), "%d", (int)request->broker);
	wire_configs_encode(wr, request->version, queries, request->is_alone ? 2 : 1, false);
}

/* Version 0 has no sources, and marks only the values that aren't overrides. */
static struct kafka_config settings_from(
	const struct wire_config_resource *resource, enum wire_source source)
{
	struct kafka_config out = { .v = mem_array(resource->n_configs + 1, sizeof(*out.v)) };

	for (uint32_t i = 0; i < resource->n_configs; i++) {
		const struct wire_config *config = &resource->configs[i];
		bool is_old_override = config->source == WIRE_SOURCE_UNKNOWN &&
			source == WIRE_SOURCE_TOPIC && !config->is_default;

		if (config->source != source && !is_old_override)
			continue;
		out.v[out.n].key = mem_strdup(config->name);
		out.v[out.n++].value =
			mem_strdup(wire_config_is_secret(config) || !config->value ? SETTING_HIDDEN
										   : config->value);
	}
	qsort(out.v, out.n, sizeof(*out.v), kafka_setting_cmp);
	out.v = mem_realloc_array(out.v, out.n + 1, sizeof(*out.v));
	return out;
}

/* A broker also lists the default rate and the rate in its file. A run restores neither. */
static const char *value_of(const struct wire_config *config)
{
	bool is_hidden = config->is_sensitive || !config->value;

	if (!str_ends(config->name, ".rate") && !str_ends(config->name, ".per.second") &&
		!str_same(config->name, SETTING_BARRIER))
		return is_hidden ? NULL : config->value;
	if (config->source != WIRE_SOURCE_BROKER)
		return NULL;
	return is_hidden ? SETTING_HIDDEN : config->value;
}

static const char *find_value(const struct wire_config_resource *resource, const char *key)
{
	for (uint32_t i = 0; i < resource->n_configs; i++)
		if (strcmp(resource->configs[i].name, key) == 0)
			return value_of(&resource->configs[i]);
	return NULL;
}

static struct kafka_config settings_in_force(const struct wire_config_resource *resource)
{
	struct kafka_config out = { .v = mem_array(N_KEYS, sizeof(*out.v)) };

	for (size_t i = 0; i < N_KEYS; i++) {
		const char *value = find_value(resource, keys[i]);

		if (!value)
			continue;
		out.v[out.n].key = mem_strdup(keys[i]);
		out.v[out.n++].value = mem_strdup(value);
	}
	qsort(out.v, out.n, sizeof(*out.v), kafka_setting_cmp);
	return out;
}

static bool decode_body(const struct read_answer *answer, struct arena *scratch,
	struct wire_configs *body, struct err *err)
{
	return wire_configs_decode(answer->rd, answer->version, scratch, body, err) &&
		(body->n_resources > 0 ||
			err_set(err, ERR_FORMAT, "DescribeConfigs: the broker's answer is empty"));
}

static struct event *decode_settings(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	const struct wire_config_resource *own, *defaults = NULL;
	struct wire_configs body;
	struct event *ev;

	if (!decode_body(answer, scratch, &body, err))
		return NULL;
	own = body.resources;
	/* The order of the resources is the broker's. */
	if (answer->is_alone && body.n_resources == 2) {
		defaults = &body.resources[own->name[0] ? 1 : 0];
		own = &body.resources[own->name[0] ? 0 : 1];
	}
	if (own->error != WIRE_NO_ERROR)
		return read_error(answer, own->error, own->message, err);
	ev = read_event(answer, NULL);
	ev->u.settings.in_force = settings_in_force(own);
	if (defaults && defaults->error == WIRE_NO_ERROR) {
		ev->u.settings.overrides = settings_from(own, WIRE_SOURCE_BROKER);
		ev->u.settings.defaults = settings_from(defaults, WIRE_SOURCE_CLUSTER);
		ev->u.settings.has_defaults = true;
	}
	return ev;
}

static void censor_settings(
	struct wire_writer *wr, const struct read_answer *answer, const struct event *ev)
{
	wire_configs_censor(wr, answer->version, answer->rd);
}

const struct poll_type poll_settings = {
	.read.api = WIRE_DESCRIBE_CONFIGS,
	.read.target = READ_TO_EACH,
	.read.forbidden =
		"no permission for DescribeConfigs (needs DESCRIBE_CONFIGS on the cluster). "
		"The settings of running brokers stay unknown",
	.read.forbidden_alone = "this login needs DESCRIBE_CONFIGS on the cluster",
	.read.encode = encode_settings,
	.read.decode = decode_settings,
	.read.censor = censor_settings,
	/* A broker applies a change some time after its answer. */
	.pace = { .every = 60000, .after_change = 20, .repeat_often = 5000 },
	.pace_alone = { .every = 30000, .often = 2000, .after_change = 20 },
	.hint_apart = 2000,
	.often_with = ASK_DISKS,
	.follows_reconnect = true,
};

static void encode_broker_configs(struct wire_writer *wr, const struct read_request *request)
{
	char name[16];
	struct wire_config_query query = { .type = WIRE_RESOURCE_BROKER, .name = name };

	str_printf(name, sizeof(name), "%d", (int)request->broker);
	wire_configs_encode(wr, request->version, &query, 1, true);
}

static struct reported_config broker_config_of(const struct wire_config *from, struct arena *ar)
{
	struct reported_config config = { .key = arena_strdup(ar, from->name) };

	config.is_sensitive = wire_config_is_secret(from);
	if (config.is_sensitive)
		config.value = SETTING_HIDDEN;
	else if (from->value)
		config.value = arena_strdup(ar, wire_config_own_value(from));
	if (from->is_default)
		config.source = CONFIG_OF_KAFKA;
	else if (from->source >= WIRE_SOURCE_BROKER && from->source <= WIRE_SOURCE_STATIC)
		config.source = (enum config_source)from->source;
	return config;
}

static int config_cmp(const void *a, const void *b)
{
	const struct reported_config *x = a, *y = b;

	return strcmp(x->key, y->key);
}

static struct broker_description description_of(const struct wire_config_resource *resource)
{
	struct broker_description out = { .ar = arena_new(0), .n = resource->n_configs };

	out.v = arena_alloc(out.ar, out.n * sizeof(*out.v));
	for (size_t i = 0; i < out.n; i++)
		out.v[i] = broker_config_of(&resource->configs[i], out.ar);
	qsort(out.v, out.n, sizeof(*out.v), config_cmp);
	return out;
}

static struct event *decode_broker_configs(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_configs body;

	if (!wire_configs_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	const struct wire_config_resource *own = body.resources;

	if (body.n_resources > 0 && own->error != WIRE_NO_ERROR)
		return read_error(answer, own->error, own->message, err);
	if (body.n_resources == 0 || own->n_configs == 0)
		return read_event(answer, "the broker's answer is empty");
	struct event *ev = read_event(answer, NULL);

	ev->u.description = description_of(own);
	return ev;
}

/* All settings with their sources, for core/configs/comparison.h. */
const struct poll_type poll_broker_configs = {
	.read.api = WIRE_DESCRIBE_CONFIGS,
	.read.target = READ_TO_EACH,
	.read.forbidden = "this login needs DESCRIBE_CONFIGS on the cluster",
	.read.encode = encode_broker_configs,
	.read.decode = decode_broker_configs,
	.read.censor = censor_settings,
	.pace = { .every = 10000 },
	.follows_reconnect = true,
};

/* Asking for fewer keys would cost the broker the same read in ZooKeeper. */
static void encode_topics(struct wire_writer *wr, const struct read_request *request)
{
	struct wire_config_query queries[POLL_SUBJECTS_MAX];

	for (size_t i = 0; i < request->n; i++)
		queries[i] = (struct wire_config_query){ WIRE_RESOURCE_TOPIC, request->names[i],
			NULL, 0 };
	wire_configs_encode(wr, request->version, queries, request->n, false);
}

static struct topic_config topic_config_of(
	const struct read_answer *answer, const struct wire_config_resource *resource)
{
	struct topic_config config = { .topic = mem_strdup(resource->name) };
	struct err why = { 0 };

	if (resource->error == WIRE_NO_ERROR) {
		config.is_read = true;
		config.overrides = settings_from(resource, WIRE_SOURCE_TOPIC);
	} else if (wire_code_act(resource->error) == WIRE_ACT_FORBIDDEN) {
		config.why = mem_strdup(answer->row->type->forbidden);
	} else if (resource->error != ERROR_UNKNOWN_PARTITION) {
		wire_code_err(resource->error, resource->message, &why);
		err_wrap(&why, "DescribeConfigs");
		config.why = mem_strdup(why.text);
	}
	return config;
}

static struct event *decode_topics(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct topic_configs *configs;
	struct wire_configs body;
	struct event *ev;

	if (!decode_body(answer, scratch, &body, err))
		return NULL;
	ev = read_event(answer, NULL);
	configs = &ev->u.topic_configs;
	configs->round_trip = answer->round_trip;
	configs->v = mem_array(body.n_resources, sizeof(*configs->v));
	for (uint32_t i = 0; i < body.n_resources; i++)
		configs->v[configs->n++] = topic_config_of(answer, &body.resources[i]);
	return ev;
}

/* A broker refuses a topic, or finds it unknown, before it reads ZooKeeper. */
static bool has_read_zookeeper(const struct event *ev)
{
	for (size_t i = 0; i < ev->u.topic_configs.n; i++)
		if (ev->u.topic_configs.v[i].is_read)
			return true;
	return false;
}

static const char topics_forbidden[] = "this login needs DESCRIBE_CONFIGS on the topic";

/* src/app/session/session_configs.c chooses the topics. */
const struct poll_type poll_topic_configs = {
	.read.api = WIRE_DESCRIBE_CONFIGS,
	.read.target = READ_TO_ANY,
	.read.needs_zookeeper = true,
	.read.forbidden = topics_forbidden,
	.read.has_read_zookeeper = has_read_zookeeper,
	.read.encode = encode_topics,
	.read.decode = decode_topics,
	.read.censor = censor_settings,
	.when = POLL_SWEEP,
	.pace = { .every = 5000 },
	.view = POLL_VIEW_KNOWN_IF_REPEATED,
	.is_only_alone = true,
	.is_second_round = true,
	.asked_with = ASK_METADATA,
};

/* One broker's share of the topics of a batch command. */
const struct poll_type poll_shared_configs = {
	.read.api = WIRE_DESCRIBE_CONFIGS,
	.read.target = READ_TO_EACH,
	.read.needs_zookeeper = true,
	.read.forbidden = topics_forbidden,
	.read.encode = encode_topics,
	.read.decode = decode_topics,
	.read.censor = censor_settings,
	.when = POLL_SWEEP,
	.pace = { .every = 5000 },
	.on_kraft = POLL_ONLY_ON_KRAFT,
	.is_second_round = true,
	.asked_with = ASK_METADATA,
};

static bool has_accepted_a_topic(const struct event *ev)
{
	for (uint32_t i = 0; i < ev->u.traffic->n_topics; i++)
		if (ev->u.traffic->topics[i].error == WIRE_NO_ERROR)
			return true;
	return false;
}

static struct event *decode_descriptions(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_descriptions_decode(answer->rd, answer->version, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

/* All settings of a few topics, with their defaults. The polls keep only overrides. */
const struct read_type step_configs = {
	.api = WIRE_DESCRIBE_CONFIGS,
	.needs_zookeeper = true,
	.has_read_zookeeper = has_accepted_a_topic,
	.encode = wire_descriptions_encode,
	.decode = decode_descriptions,
	.censor = censor_settings,
};

static struct event *decode_verdicts(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_validation_decode(answer->rd, answer->version, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

const struct read_type step_validation = {
	.api = WIRE_VALIDATE_CONFIGS,
	.needs_zookeeper = true,
	.has_read_zookeeper = has_accepted_a_topic,
	.encode = wire_validation_encode,
	.decode = decode_verdicts,
};
