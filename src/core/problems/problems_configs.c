/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Configs in ZooKeeper with a value that is no JSON string. Kafka then can't read the node at all (ConfigEntityZNode.decode), and for more than
 * the topic itself: when a broker fails, the controller reads the configs of partitions that lost their last in-sync replica together with the
 * elections of all others, so none of them gets a leader; nor do they at the next election of a controller. Kafka's own tools read the node
 * before they write it, so they fail, too (all run on 2.5.1, 2.8.2, 3.9.1). Of brokers: one that starts exits (run on 2.8.2).
 */
#include <limits.h>
#include <string.h>
#include <strings.h>

#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "problems_parts.h"

/* Of topics. */
static const char mends[] = "Write the node again, with the value as a string or without it. Without it, the brokers' default applies, which can delete "
	"records earlier. Kafka's config tool can't do it, because it can't read the node. If partitions still have no leader after that, look at Problems "
	"again: kafops then offers to move the controller.";

static const char topic_next[] = "When a broker fails, partitions of any topic can stay without a leader, although their in-sync replicas are up. Moving the controller doesn't "
	"help before the node is corrected.";
static const char broker_next[] = "A broker that uses this config exits with an error when it starts. Running brokers continue. /config/brokers/<default> is used by all brokers.";
static const char broker_mends[] = "Don't restart these brokers before the node is corrected. Read the node, and write it again with `set` and without this value. "
	"Kafka's config tool can't do it, because it can't read the node.";

static const struct problem_advice topic_advice = { topic_next, mends, "zookeeper-shell {zk} set /config/topics/{topic} '{data}'", false };
/* Values in these nodes can be secrets: they are not shown. */
static const struct problem_advice broker_advice = { broker_next, broker_mends, "zookeeper-shell {zk} get {place}", false };

static void see_bad(const struct problem_scan *scan, struct sighting *si, const char *path, const struct zk_config *cfg)
{
	problems_see(scan->tr, si, "%s: the value of %s is %s, not a string.%s", path, cfg->bad_key, cfg->bad_kind,
		cfg->n_bad > 1 ? " There are more values like this in the node." : "");
}

static void scan_topic(const struct problem_scan *scan, const struct topic *tp)
{
	struct sighting si = SIGHTING(PROBLEM_CONFIG_TYPE);
	char path[300];

	if (tp->config.bad_key == NULL)
		return;
	str_printf(path, sizeof(path), "/config/topics/%s", tp->name);
	si.topic = tp->name;
	si.place = tp->config.bad_key;
	si.since = tp->config_changed;
	si.advice = &topic_advice;
	si.plan = tp->config.without_bad;
	see_bad(scan, &si, path, &tp->config);
}

static void scan_broker(const struct problem_scan *scan, int32_t broker, const struct zk_config *cfg)
{
	struct sighting si = SIGHTING(PROBLEM_CONFIG_TYPE);
	char path[64] = "/config/brokers/<default>";

	if (cfg->bad_key == NULL)
		return;
	if (broker != BROKER_NONE)
		str_printf(path, sizeof(path), "/config/brokers/%d", broker);
	si.broker = broker;
	si.place = path;
	si.advice = &broker_advice;
	see_bad(scan, &si, path, cfg);
}

/* ---- values that Kafka rejects --------------------------------------------------------------- */

enum value_type { VALUE_LONG, VALUE_INT, VALUE_BOOLEAN, VALUE_POLICY };

/* What LogConfig.fromProps of Kafka 2.4.1, 2.8.2 or 3.9.1 accepts. A setting that isn't listed is never rejected here. */
static const struct value_rule {
	const char *key;
	enum value_type type;
	int64_t min;
} value_rules[] = {
	{ "cleanup.policy", VALUE_POLICY, 0 },
	{ "delete.retention.ms", VALUE_LONG, 0 },
	{ "file.delete.delay.ms", VALUE_LONG, 0 },
	{ "flush.messages", VALUE_LONG, 0 },
	{ "flush.ms", VALUE_LONG, 0 },
	{ "index.interval.bytes", VALUE_INT, 0 },
	{ "max.compaction.lag.ms", VALUE_LONG, 1 },
	{ "max.message.bytes", VALUE_INT, 0 },
	{ "message.downconversion.enable", VALUE_BOOLEAN, 0 },
	{ "message.timestamp.difference.max.ms", VALUE_LONG, 0 },
	{ "min.compaction.lag.ms", VALUE_LONG, 0 },
	{ "min.insync.replicas", VALUE_INT, 1 },
	{ "preallocate", VALUE_BOOLEAN, 0 },
	{ "retention.bytes", VALUE_LONG, INT64_MIN },
	{ "retention.ms", VALUE_LONG, -1 },
	{ "segment.bytes", VALUE_INT, 14 },
	{ "segment.index.bytes", VALUE_INT, 0 },
	{ "segment.jitter.ms", VALUE_LONG, 0 },
	{ "segment.ms", VALUE_LONG, 1 },
	{ "unclean.leader.election.enable", VALUE_BOOLEAN, 0 },
};

static const struct value_rule *rule_of(const char *key)
{
	for (size_t i = 0; i < sizeof(value_rules) / sizeof(value_rules[0]); i++)
		if (strcmp(value_rules[i].key, key) == 0)
			return &value_rules[i];
	return NULL;
}

/* String.trim: the text without blanks and control characters around it. */
static const char *trimmed(const char *s, size_t *n)
{
	while (*n > 0 && (unsigned char)s[*n - 1] <= ' ')
		--*n;
	while (*n > 0 && (unsigned char)*s <= ' ')
		s++, --*n;
	return s;
}

static bool is_word(const char *s, size_t n, const char *word)
{
	return n == strlen(word) && strncasecmp(s, word, n) == 0;
}

static bool is_number(const char *s, size_t n, const struct value_rule *ru)
{
	char text[32];
	int64_t v;

	if (n > 1 && *s == '+' && s[1] != '-')
		s++, n--;
	while (n > 1 && *s == '0')
		s++, n--;
	return str_printf(text, sizeof(text), "%.*s", (int)(n < sizeof(text) ? n : sizeof(text)), s) &&
	       str_to_i64(text, ru->min, ru->type == VALUE_INT ? INT32_MAX : INT64_MAX, &v);
}

static bool is_policy(const char *s, size_t n)
{
	while (n > 0) {
		const char *comma = memchr(s, ',', n);
		size_t len = comma != NULL ? (size_t)(comma - s) : n, word_len = len;
		const char *word = trimmed(s, &word_len);

		if (!(word_len == 7 && memcmp(word, "compact", 7) == 0) && !(word_len == 6 && memcmp(word, "delete", 6) == 0))
			return false;
		s += comma != NULL ? len + 1 : len;
		n -= comma != NULL ? len + 1 : len;
	}
	return true;
}

static bool is_accepted(const struct value_rule *ru, const char *value)
{
	size_t n = strlen(value);
	const char *s = trimmed(value, &n);

	if (ru == NULL)
		return true;
	if (ru->type == VALUE_BOOLEAN)
		return is_word(s, n, "true") || is_word(s, n, "false");
	return ru->type == VALUE_POLICY ? is_policy(s, n) : is_number(s, n, ru);
}

/* What to write instead; NULL where it has a quote, which a shell would take for the end. */
static char *without_rejected(const struct zk_config *cfg)
{
	json_t *top = json_object(), *config = json_object();
	struct strbuf text;

	for (size_t i = 0; i < cfg->n; i++)
		if (is_accepted(rule_of(cfg->v[i].key), cfg->v[i].value))
			json_put(config, cfg->v[i].key, json_text(cfg->v[i].value));
	json_put(top, "version", json_integer(1));
	json_put(top, "config", config);
	strbuf_init(&text);
	json_write(&text, top);
	json_decref(top);
	if (strchr(text.s, '\'') == NULL)
		return strbuf_take(&text);
	strbuf_fini(&text);
	return NULL;
}

static const struct problem_advice value_advice = {
	"No broker can start, not even one without replicas of this topic. Running brokers continue.",
	"Don't stop or restart a broker before the config is corrected. Write the node again, with a valid value or without the setting. Without it, the "
	"brokers' default applies, which can delete records earlier. Kafka's config tool can't do it: the brokers reject its request.",
	"zookeeper-shell {zk} set /config/topics/{topic} '{data}'", false,
};

static void see_rejected(const struct problem_scan *scan, const struct topic *tp, const struct value_rule *ru)
{
	struct sighting si = SIGHTING(PROBLEM_CONFIG_VALUE);
	char *instead = without_rejected(&tp->config);
	char must[64];

	if (ru->type == VALUE_BOOLEAN || ru->type == VALUE_POLICY)
		str_printf(must, sizeof(must), "%s", ru->type == VALUE_POLICY ? "compact, delete or both" : "true or false");
	else if (ru->type == VALUE_INT)
		str_printf(must, sizeof(must), "a number from %d to %d", (int)ru->min, INT32_MAX);
	else if (ru->min == INT64_MIN)
		str_printf(must, sizeof(must), "a number");
	else
		str_printf(must, sizeof(must), "a number, %d or larger", (int)ru->min);
	si.topic = tp->name;
	si.place = ru->key;
	si.since = tp->config_changed;
	si.advice = &value_advice;
	si.plan = instead;
	problems_see(scan->tr, &si, "/config/topics/%s: %s must be %s.", tp->name, ru->key, must);
	mem_free(&instead);
}

static void scan_values(const struct problem_scan *scan, const struct topic *tp)
{
	for (size_t i = 0; i < tp->config.n; i++) {
		const struct value_rule *ru = rule_of(tp->config.v[i].key);

		if (!is_accepted(ru, tp->config.v[i].value))
			see_rejected(scan, tp, ru);
	}
}

void scan_configs(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	for (size_t i = 0; i < cl->n_topics; i++) {
		scan_topic(scan, cl->topics[i]);
		scan_values(scan, cl->topics[i]);
	}
	for (size_t i = 0; i < cl->n_brokers; i++)
		scan_broker(scan, cl->brokers[i]->id, &cl->brokers[i]->config);
	for (size_t i = 0; i < cl->n_configs_only; i++)
		scan_broker(scan, cl->configs_only[i].id, &cl->configs_only[i].config);
	scan_broker(scan, BROKER_NONE, &cl->default_config);
}
