/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Configs in ZooKeeper with a value that is no JSON string. Kafka then can't read the node at all (ConfigEntityZNode.decode), and for more than
 * the topic itself: when a broker fails, the controller reads the configs of partitions that lost their last in-sync replica together with the
 * elections of all others, so none of them gets a leader; nor do they at the next election of a controller. Kafka's own tools read the node
 * before they write it, so they fail, too (all run on 2.5.1, 2.8.2, 3.9.1). Of brokers: one that starts exits (run on 2.8.2).
 */
#include <string.h>

#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "problems_parts.h"
#include "core/problems/topic_config.h"

#define SET_COMMAND "{zk-shell} set /config/topics/{topic} '{data}'"
#define GET_COMMAND "{zk-shell} get /config/topics/{topic}"
#define BY_COMMAND "Check the values in the command, then run it. It keeps all overrides. "
#define BY_HAND \
	"Read the node. Write it again with `set`, with a valid value in double quotes. Before you " \
	"remove an override instead, check the brokers' default: it can delete records earlier. "
#define AFTER_TYPE \
	"Kafka's config tool can't repair the node. If partitions still have no leader afterwards, " \
	"see view 1: kafops then offers to move the controller."
#define BEFORE_VALUE "Don't stop or restart a broker before the config is corrected. "
#define AFTER_VALUE "Kafka's config tool can't repair the node: the brokers reject its request."

static const char value_next[] = "No broker can start, not even one without replicas of this topic. Running brokers continue.";
static const char topic_next[] = "When a broker fails, partitions of any topic can stay without a leader, although their in-sync replicas are up. Moving the controller doesn't "
	"help before the node is corrected.";
static const char broker_next[] = "A broker that uses this config exits with an error when it starts. Running brokers continue. /config/brokers/<default> is used by all brokers.";
static const char broker_mends[] = "Don't restart these brokers before the node is corrected. Read the node, and write it again with `set` and without this value. "
	"Kafka's config tool can't do it, because it can't read the node.";

static const struct problem_advice type_advice = { topic_next, BY_COMMAND AFTER_TYPE, .command = SET_COMMAND };
static const struct problem_advice type_manual_advice = { topic_next, BY_HAND AFTER_TYPE, .command = GET_COMMAND };
static const struct problem_advice value_advice = { value_next, BEFORE_VALUE BY_COMMAND AFTER_VALUE, .command = SET_COMMAND };
static const struct problem_advice value_manual_advice = { value_next, BEFORE_VALUE BY_HAND AFTER_VALUE, .command = GET_COMMAND };
/* Values in these nodes can be secrets: they are not shown. */
static const struct problem_advice broker_advice = { broker_next, broker_mends, .command = "{zk-shell} get {place}" };

/*
 * Returns the node with all values corrected. An override is never dropped, because the default can
 * delete records. NULL: a value isn't evident (`note` names it), is masked, or has a shell's quote.
 */
static char *corrected_node(const struct kafka_setting *settings, size_t n, struct strbuf *note)
{
	json_t *top = json_object(), *config = json_object();
	SCOPED_STRBUF(text);
	bool is_complete = true;

	for (size_t i = 0; i < n && is_complete; i++) {
		const char *key = settings[i].key;
		char *value = settings[i].value != NULL ? topic_config_corrected(key, settings[i].value) : NULL;

		if (value == NULL)
			strbuf_printf(note, " Correct or remove the override %s.", key);
		is_complete = value != NULL && !str_same(value, "***");
		json_put(config, key, json_text(value));
		mem_free(&value);
	}
	json_put(top, "version", json_integer(1));
	json_put(top, "config", config);
	json_write(&text, top);
	json_decref(top);
	if (is_complete && strchr(text.s, '\'') == NULL)
		return strbuf_take(&text);
	return NULL;
}

static void see_bad(const struct problem_scan *scan, struct sighting *si, const char *path, const struct kafka_config *cfg, const char *note)
{
	problems_see(scan->tr, si, "%s: the value of %s is %s, not a string.%s%s", path, cfg->bad_key, cfg->bad_kind,
		cfg->n_bad > 1 ? " There are more values like this in the node." : "", note);
}

static void scan_topic(const struct problem_scan *scan, const struct topic *tp)
{
	struct sighting si = SIGHTING(PROBLEM_CONFIG_TYPE);
	char path[300], *node;
	SCOPED_STRBUF(note);

	if (tp->config.bad_key == NULL)
		return;
	str_printf(path, sizeof(path), "/config/topics/%s", tp->name);
	si.topic = tp->name;
	si.place = tp->config.bad_key;
	si.since = tp->config_changed;
	node = corrected_node(tp->config.intended, tp->config.n_intended, &note);
	si.advice = node != NULL ? &type_advice : &type_manual_advice;
	si.plan = node;
	see_bad(scan, &si, path, &tp->config, note.s);
	mem_free(&node);
}

static void scan_broker(const struct problem_scan *scan, int32_t broker, const struct kafka_config *cfg)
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
	see_bad(scan, &si, path, cfg, "");
}

/* ---- values that Kafka rejects --------------------------------------------------------------- */

static void see_rejected(const struct problem_scan *scan, const struct topic *tp, const char *key)
{
	struct sighting si = SIGHTING(PROBLEM_CONFIG_VALUE);
	SCOPED_STRBUF(expected);
	char *node;

	topic_config_put_expected(&expected, key);
	strbuf_putc(&expected, '.');
	node = corrected_node(tp->config.v, tp->config.n, &expected);
	si.topic = tp->name;
	si.place = key;
	si.since = tp->config_changed;
	si.advice = node != NULL ? &value_advice : &value_manual_advice;
	si.plan = node;
	problems_see(scan->tr, &si, "/config/topics/%s: %s must be %s", tp->name, key, expected.s);
	mem_free(&node);
}

static void scan_values(const struct problem_scan *scan, const struct topic *tp)
{
	for (size_t i = 0; i < tp->config.n; i++)
		if (!topic_config_is_valid(tp->config.v[i].key, tp->config.v[i].value))
			see_rejected(scan, tp, tp->config.v[i].key);
}

void scan_configs(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	if (behaviour_of(cl)->is_polled) /* brokers report only configs that they could read */
		return;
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
