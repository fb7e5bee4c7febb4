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
#include "zkdata_read.h"

static const char mask[] = "***";

static bool has_any(const char *s, const char *const *words)
{
	for (; *words; words++)
		if (str_casefind(s, *words))
			return true;
	return false;
}

static bool is_any(const char *s, const char *const *words)
{
	for (; *words; words++)
		if (str_casefind(s, *words) == s && strlen(s) == strlen(*words))
			return true;
	return false;
}

/* "listener.name.internal.ssl.key.password" is ssl.key.password of one listener. */
static const char *without_listener(const char *name)
{
	static const char prefix[] = "listener.name.";
	const char *rest = str_starts(name, prefix) ? strchr(name + sizeof(prefix) - 1, '.') : NULL;

	return rest ? rest + 1 : name;
}

/* The name alone tells: what Kafka types as PASSWORD, and what plug-ins call their secrets. */
static bool is_secret_name(const char *name)
{
	static const char *const inside[] = {
		"password", "passwd", "passphrase", "secret", "credential", "jaas", "scram-", "token", "api.key", "apikey", "access.key",
		"accesskey", "private.key", "privatekey", "user.info", NULL
	};
	static const char *const last_words[] = { "key", "pass", "pwd", "pem", "certificates", "chain", "license", NULL };
	/* password.encoder.iterations, delegation.token.expiry.time.ms */
	static const char *const harmless[] = { "ms", "iterations", "algorithm", "length", "location", "type", "class", "mechanism", "enabled", NULL };
	const struct config_key *row = config_key_find(without_listener(name));
	size_t from = strlen(name);

	while (from > 0 && !strchr(".-_", name[from - 1]))
		from--;
	if (row && row->shown != CONFIG_SHOWN)
		return true;
	return is_any(name + from, last_words) || (has_any(name, inside) && !is_any(name + from, harmless));
}

/* "https://user:password@proxy" */
static bool has_login_in_url(const char *value)
{
	for (const char *at = strstr(value, "://"); at; at = strstr(at, "://")) {
		at += 3;
		if (at[strcspn(at, "@/?# ")] == '@')
			return true;
		/* After the colon comes no port, so the password has a slash. */
		const char *colon = at + strcspn(at, ":/?#,[ ");

		if (*colon == ':' && !strchr("/?#, ", colon[1 + strspn(colon + 1, "0123456789")]) && colon[strcspn(colon, "@ ")] == '@')
			return true;
	}
	return false;
}

/* Whatever the name is: a login, a key, a password in a list of options, or what PasswordEncoder wrote. */
bool zk_value_is_secret(const char *value)
{
	static const char *const words[] = {
		"LoginModule", "PRIVATE KEY-----", "encryptedPassword", "password=", "password:", "passwd=", "secret=", "stored_key=",
		"password\":", "secret\":", "token=", NULL
	};

	return has_any(value, words) || has_login_in_url(value);
}

bool zk_setting_is_secret(const char *key, const char *value)
{
	return is_secret_name(key) || zk_value_is_secret(value);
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
	bool is_unknown = entity == ZK_ENTITY_BROKER && !is_known_to_brokers(without_listener(key));
	bool is_secret = is_unknown || zk_setting_is_secret(key, value);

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
