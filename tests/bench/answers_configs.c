/* SPDX-License-Identifier: Apache-2.0 */
/* Answers DescribeConfigs for mdserve: each requested resource, with the requested keys or all. */
#include <string.h>

#include "base/str.h"
#include "tests/bench/answers.h"
#include "wire/configs.h"

struct setting {
	const char *name, *value;
};

static const struct setting broker_settings[] = { { "auto.create.topics.enable", "false" },
	{ "delete.topic.enable", "true" }, { "inter.broker.protocol.version", "2.8-IV1" },
	{ "log.dirs", "/data/d1/kafka,/data/d2/kafka" }, { "min.insync.replicas", "2" }, { NULL } };

/* The keys of a topic in Kafka 2.8, so that the answer has its real size. */
static const struct setting topic_settings[] = { { "cleanup.policy", "delete" },
	{ "compression.type", "producer" }, { "delete.retention.ms", "86400000" },
	{ "file.delete.delay.ms", "60000" }, { "flush.messages", "9223372036854775807" },
	{ "flush.ms", "9223372036854775807" }, { "follower.replication.throttled.replicas", "" },
	{ "index.interval.bytes", "4096" }, { "leader.replication.throttled.replicas", "" },
	{ "max.compaction.lag.ms", "9223372036854775807" }, { "max.message.bytes", "1048588" },
	{ "message.downconversion.enable", "true" }, { "message.format.version", "2.8-IV1" },
	{ "message.timestamp.difference.max.ms", "9223372036854775807" },
	{ "message.timestamp.type", "CreateTime" }, { "min.cleanable.dirty.ratio", "0.5" },
	{ "min.compaction.lag.ms", "0" }, { "min.insync.replicas", "2" },
	{ "preallocate", "false" }, { "retention.bytes", "-1" }, { "retention.ms", "604800000" },
	{ "segment.bytes", "1073741824" }, { "segment.index.bytes", "10485760" },
	{ "segment.jitter.ms", "0" }, { "segment.ms", "604800000" },
	{ "unclean.leader.election.enable", "false" }, { NULL } };

/* One bit for each requested setting. A null list requests all. */
static uint32_t read_keys(struct wire_reader *request, const struct setting *settings)
{
	uint32_t n_keys_plus_1 = wire_get_uvarint(request, "keys"), wanted = 0;

	for (size_t i = 0; n_keys_plus_1 == 0 && settings[i].name; i++)
		wanted |= 1u << i;
	for (uint32_t k = 1; k < n_keys_plus_1 && wire_reader_ok(request); k++) {
		struct wire_span key = wire_get_string(request, "key");

		for (size_t i = 0; key.s && settings[i].name; i++)
			if (strlen(settings[i].name) == key.n &&
				memcmp(settings[i].name, key.s, key.n) == 0)
				wanted |= 1u << i;
	}
	return wanted;
}

static void put_setting(struct wire_writer *wr, const struct setting *setting)
{
	wire_put_string(wr, setting->name, "name");
	wire_put_string(wr, setting->value, "value");
	wire_put_bool(wr, true);
	wire_put_i8(wr, WIRE_SOURCE_STATIC);
	wire_put_bool(wr, false);
	wire_put_count(wr, 0, "synonyms");
	wire_put_i8(wr, 2); /* ConfigType.STRING */
	wire_put_string(wr, NULL, "documentation");
	wire_put_tags(wr);
}

static void put_resource(struct wire_writer *wr, struct wire_reader *request)
{
	int8_t type = wire_get_i8(request, "type");
	struct wire_span span = wire_get_string(request, "resource");
	const struct setting *settings =
		type == WIRE_RESOURCE_TOPIC ? topic_settings : broker_settings;
	uint32_t keys = read_keys(request, settings);
	uint32_t wanted = span.n > 0 ? keys : 0; /* the cluster has no default of its own */
	char name[256];

	wire_skip_tags(request);
	str_printf(name, sizeof(name), "%.*s", (int)span.n, span.s ? span.s : "");
	wire_put_i16(wr, 0);
	wire_put_string(wr, NULL, "message");
	wire_put_i8(wr, type);
	wire_put_string(wr, name, "resource");
	wire_put_count(wr, (size_t)__builtin_popcount(wanted), "configs");
	for (size_t i = 0; settings[i].name; i++)
		if (wanted & 1u << i)
			put_setting(wr, &settings[i]);
	wire_put_tags(wr);
}

void answers_requested_configs(struct wire_writer *wr, struct wire_reader *request)
{
	uint32_t n = wire_get_count(request, 1, 1, "resources");

	answers_begin(wr, WIRE_DESCRIBE_CONFIGS, ANSWERS_VERSION_CONFIGS);
	wire_put_i32(wr, 0);
	wire_put_count(wr, n, "results");
	for (uint32_t i = 0; i < n; i++)
		put_resource(wr, request);
	wire_put_tags(wr);
}
