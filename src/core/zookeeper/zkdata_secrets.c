/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Secrets in configs that Kafka keeps in ZooKeeper. Brokers store passwords, keys and logins there: as text when an
 * administrator wrote them before the first start, else encrypted with password.encoder.secret, which is often short.
 * They are masked here, before anything else sees them, so that no screen, recording or export can hold one.
 */
#include "core/zookeeper/zkdata.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/config_keys.h"
#include "core/settings/secrets.h"
#include "zkdata_read.h"

static const char mask[] = "***";

static bool is_any(const char *s, const char *const *words)
{
	for (; *words; words++)
		if (str_casefind(s, *words) == s && strlen(s) == strlen(*words))
			return true;
	return false;
}

/*
 * The settings that a broker reads from ZooKeeper (DynamicBrokerConfig.AllDynamicConfigs and
 * DynamicConfig.Broker, up to Kafka 3.9). Those that clients also have are in config_keys.def.
 */
static bool is_known_to_brokers(const char *name)
{
	static const char *const names[] = {
		"advertised.listeners", "background.threads", "follower.replication.throttled.rate",
		"leader.replication.throttled.rate", "listener.security.protocol.map", "listeners",
		"log.cleaner.backoff.ms", "log.cleaner.dedupe.buffer.size",
		"log.cleaner.delete.retention.ms", "log.cleaner.io.buffer.load.factor",
		"log.cleaner.io.buffer.size", "log.cleaner.io.max.bytes.per.second",
		"log.cleaner.max.compaction.lag.ms", "log.cleaner.min.cleanable.ratio",
		"log.cleaner.min.compaction.lag.ms", "log.cleaner.threads", "log.cleanup.policy",
		"log.flush.interval.messages", "log.flush.interval.ms", "log.index.interval.bytes",
		"log.index.size.max.bytes", "log.local.retention.bytes", "log.local.retention.ms",
		"log.message.downconversion.enable", "log.message.format.version",
		"log.message.timestamp.after.max.ms", "log.message.timestamp.before.max.ms",
		"log.message.timestamp.difference.max.ms", "log.message.timestamp.type",
		"log.preallocate", "log.retention.bytes", "log.retention.ms", "log.roll.jitter.ms",
		"log.roll.ms", "log.segment.bytes", "log.segment.delete.delay.ms",
		"max.connection.creation.rate", "max.connections", "max.connections.per.ip",
		"max.connections.per.ip.overrides", "min.insync.replicas", "num.io.threads",
		"num.network.threads", "num.recovery.threads.per.data.dir", "num.replica.fetchers",
		"principal.builder.class", "producer.id.expiration.ms", "remote.fetch.max.wait.ms",
		"remote.log.index.file.cache.total.size.bytes",
		"remote.log.manager.copy.max.bytes.per.second",
		"remote.log.manager.fetch.max.bytes.per.second",
		"replica.alter.log.dirs.io.max.bytes.per.second",
		"sasl.kerberos.principal.to.local.rules", "sasl.mechanism.inter.broker.protocol",
		"transaction.partition.verification.enable", "unclean.leader.election.enable", NULL
	};

	return is_any(name, names) || config_key_find(name);
}

const char *zk_setting_shown(enum zk_entity entity, const char *key, const char *value)
{
	/* Any setting of a plug-in may be a secret. Kafka's DescribeConfigs hides them, too. */
	bool is_unknown = entity == ZK_ENTITY_BROKER && !is_known_to_brokers(config_key_without_listener(key));
	bool is_secret = is_unknown || setting_is_secret(key, value);

	return value[0] != '\0' && is_secret ? mask : value;
}

/* Of the same kind, so that a value of the wrong kind stays one. */
static json_t *masked(enum zk_entity entity, const char *key, json_t *value)
{
	if (json_is_string(value)) {
		char *text = zkread_text(value); /* one that holds a NUL is JSON here */
		json_t *out = zk_setting_shown(entity, key, text) == mask ? json_text(mask) : json_incref(value);

		mem_free(&text);
		return out;
	}
	if (json_is_object(value))
		return json_object();
	if (json_is_array(value))
		return json_array();
	return json_is_number(value) ? json_integer(0) : json_incref(value);
}

char *zk_config_masked(enum zk_entity entity, const char *data, size_t n)
{
	json_t *top = zkread_value(data, n, NULL), *config = json_object_get(top, "config"), *value, *out;
	SCOPED_STRBUF(sb);
	const char *key;

	if (!top)
		return NULL;
	out = json_object();
	if (json_is_integer(json_object_get(top, "version")))
		json_put(out, "version", json_incref(json_object_get(top, "version")));
	if (json_is_object(config)) {
		json_t *shown = json_object();

		json_object_foreach(config, key, value)
			json_put(shown, key, masked(entity, key, value));
		json_put(out, "config", shown);
	}
	json_write(&sb, out);
	json_decref(out);
	json_decref(top);
	return strbuf_take(&sb);
}
