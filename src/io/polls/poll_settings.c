/* SPDX-License-Identifier: Apache-2.0 */
/* The poll of the settings in force on each broker. */
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/configs.h"

/* Sorted, as the settings in an event are. */
static const char *const keys[] = {
	"auto.create.topics.enable",
	"auto.leader.rebalance.enable",
	"default.replication.factor",
	"delete.topic.enable",
	"follower.replication.throttled.rate",
	"inter.broker.protocol.version",
	SETTING_BARRIER,
	"leader.replication.throttled.rate",
	"log.dir",
	"log.dirs",
	"log.segment.delete.delay.ms",
	"min.insync.replicas",
	"num.partitions",
	"replica.alter.log.dirs.io.max.bytes.per.second",
	"replica.fetch.max.bytes",
	"replica.lag.time.max.ms",
	"unclean.leader.election.enable",
	"zookeeper.session.timeout.ms",
};
enum { N_KEYS = sizeof(keys) / sizeof(keys[0]) };

static void encode(struct wire_writer *wr, const struct poll_request *request)
{
	char name[16];
	struct wire_config_query query = { WIRE_RESOURCE_BROKER, name, keys, N_KEYS };

	str_printf(name, sizeof(name), "%d", (int)request->broker);
	wire_configs_encode(wr, request->version, &query, 1, false);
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

static struct event *decode(
	const struct poll_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_configs body;
	struct kafka_config *settings;
	struct event *ev;

	if (!wire_configs_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (body.n_resources == 0) {
		err_set(err, ERR_FORMAT, "DescribeConfigs: the broker's answer is empty");
		return NULL;
	}
	if (body.resources->error != WIRE_NO_ERROR)
		return poll_error(answer, body.resources->error, body.resources->message, err);
	ev = poll_event(answer, NULL);
	settings = &ev->u.config;
	settings->v = mem_array(N_KEYS, sizeof(*settings->v));
	for (size_t i = 0; i < N_KEYS; i++) {
		const char *value = find_value(body.resources, keys[i]);

		if (!value)
			continue;
		settings->v[settings->n].key = mem_strdup(keys[i]);
		settings->v[settings->n++].value = mem_strdup(value);
	}
	return ev;
}

const struct poll_type poll_settings = {
	.api = WIRE_DESCRIBE_CONFIGS,
	.target = POLL_TO_EACH,
	/* A broker applies a change some time after its answer. */
	.pace = { .every = 60000, .after_change = 20, .repeat_often = 5000 },
	.often_with = ASK_DISKS,
	.follows_reconnect = true,
	.throttles_since = 2,
	.forbidden = "no permission for DescribeConfigs (needs DESCRIBE_CONFIGS on the cluster). "
		     "The settings of running brokers stay unknown",
	.encode = encode,
	.decode = decode,
};
