/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sets or deletes the rates of brokers, and edits the follower lists of topics.
 *
 * A list is merged here and set as a whole. APPEND is no option: for a topic without the key, Kafka
 * 2.5 fails, and 2.6 to 3.3 store ",0:1", which throttles nothing.
 */
#include "core/change/check.h"

#include <string.h>

#include "core/change/move_commands.h"
#include "core/throttles/throttle_advice.h"

/* False: the config of the item's broker or topic is unknown. */
static bool read_value(const struct command_item *it, const struct cluster *cl, const char **value)
{
	const struct topic *tp = command_item_topic(it, cl);

	if (tp == NULL)
		return broker_own_rate(cluster_broker_find(cl, it->broker), it->setting, value);
	*value = kafka_config_find(&tp->config, it->setting);
	return fact_is_known(&tp->config_fact);
}

static bool is_in_place(const struct command_item *it, const struct cluster *cl)
{
	const char *value;

	return read_value(it, cl, &value) && str_same(value, it->after);
}

/* Nothing shows whether a value was written again. */
static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	return is_in_place(it, cl) && !str_same(it->before, it->after)
		? arena_printf(ar, "no answer, but %s shows the change", behaviour_of(cl)->origin)
		: NULL;
}

static struct command_item setting_item(struct command *cm, const struct cluster *cl,
	const char *topic, int32_t broker, const char *setting)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, PARTITION_NONE, broker });
	const char *value;

	it.setting = setting;
	it.name = broker != BROKER_NONE ? arena_printf(cm->text, "broker %d %s", broker, it.setting)
					: arena_printf(cm->text, "topic %s %s", topic, it.setting);
	if (read_value(&it, cl, &value) && value != NULL)
		it.before = arena_strdup(cm->text, value);
	return it;
}

static const char *limit_text(const struct command_item *it, const char *value, struct arena *ar)
{
	const struct throttle to = { .topic = *it->topic ? it->topic : NULL, .value = value };

	return value != NULL ? throttle_limit_text(&to, ar) : "not set";
}

static const struct command_item *append(
	struct command *cm, const struct cluster *cl, struct command_item *it, bool writes_again)
{
	it->detail = arena_printf(cm->text, "%s -> %s", limit_text(it, it->before, cm->text),
		limit_text(it, it->after, cm->text));
	if (it->reason == NULL && is_in_place(it, cl) && !writes_again)
		command_leave_out(it, ITEM_NOT_NEEDED, "not-needed", NULL);
	return command_append(cm, cl, it);
}

const struct command_item *command_add_rate(struct command *cm, const struct cluster *cl,
	int32_t broker, enum throttle_setting setting, const char *value)
{
	struct command_item it = setting_item(cm, cl, "", broker, throttle_setting_name(setting));

	it.after = value != NULL ? arena_strdup(cm->text, value) : NULL;
	return append(cm, cl, &it, false);
}

static bool is_hidden(const struct command_item *it, const struct cluster *cl)
{
	return str_same(
		broker_setting(cluster_broker_find(cl, it->broker), it->setting), SETTING_HIDDEN);
}

const struct command_item *command_add_rate_again(struct command *cm, const struct cluster *cl,
	int32_t broker, enum throttle_setting setting, const char *value)
{
	struct command_item it = setting_item(cm, cl, "", broker, throttle_setting_name(setting));

	if (!it.before && is_hidden(&it, cl))
		it.before = SETTING_HIDDEN;
	it.after = value != NULL ? arena_strdup(cm->text, value) : NULL;
	return append(cm, cl, &it, true);
}

const struct command_item *command_add_barrier(
	struct command *cm, const struct cluster *cl, int32_t broker, bool is_set)
{
	struct command_item it = setting_item(cm, cl, "", broker, SETTING_BARRIER);

	it.after = is_set ? "1" : NULL;
	it.detail = is_set ? "set" : "delete";
	return command_append(cm, cl, &it);
}

const struct command_item *command_add_followers(struct command *cm, const struct cluster *cl,
	const char *topic, const struct follower_edit *edit)
{
	struct command_item it = setting_item(
		cm, cl, topic, BROKER_NONE, throttle_setting_name(THROTTLE_FOLLOWER_LIST));

	it.after = it.before;
	if (!throttle_list_edit(&it.after, edit, cm->text))
		command_leave_out(&it, ITEM_EXCLUDED, "invalid-list",
			"The topic's follower.replication.throttled.replicas is not a list of "
			"partition:broker. Correct or delete it with kafka-configs.");
	else if (it.after != it.before && it.after != NULL && strlen(it.after) > INT16_MAX)
		command_leave_out(&it, ITEM_EXCLUDED, "invalid-list",
			"The topic's list of throttled replicas would be longer than Kafka allows. "
			"Move fewer partitions at once.");
	return append(cm, cl, &it, edit->writes_again);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	struct finding ob = NO_OBSTACLE;
	const char *value;

	if (it->broker != BROKER_NONE)
		ob = obstacle_of_receiver(cl, it->broker, ar);
	else if (tp == NULL)
		ob = obstacle_new("topic-changed", "The topic no longer exists.");
	if (ob.kind != NULL || str_same(it->setting, SETTING_BARRIER) ||
		(str_same(it->before, SETTING_HIDDEN) && is_hidden(it, cl)))
		return ob;
	if (!read_value(it, cl, &value))
		return obstacle_new("unread", "Can't read the current value.");
	if (!str_same(value, it->before))
		return obstacle_new("throttle-changed",
			"The throttle has just changed. kafops leaves it as it is.");
	return ob;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	const char *count = str_counted(ar, cm->n_items, "throttle");

	return (struct command_words){
		.title = arena_printf(ar, "Change %s", count),
		.effect = arena_printf(ar, "change %s", count),
		.request = "IncrementalAlterConfigs to each broker for its rates, then to the "
			   "controller for the topics",
		.how = "All throttled moves of a broker share its rate. The settings stay after "
		       "the moves have ended. The journal keeps the previous values.",
	};
}

const struct command_ops command_set_throttles = {
	.name = "set-throttles",
	.danger = DANGER_REVERSIBLE,
	.is_cure = true,
	.api = REQUEST_ALTER_CONFIGS,
	.group = 1000,
	.refreshes =
		ASK_SETTINGS | ASK_TOPIC_CONFIGS | ASK_DISKS, /* a run measures a rate's effect */
	.is_per_broker = true,
	.can_deselect = true,
	.view = "throttles",
	.noun = "throttle",
	.done = "changed",
	.check = check_obstacles,
	.words = words,
	.obstacle = obstacle,
	.evidence = evidence,
};
