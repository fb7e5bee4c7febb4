/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the settings that give one running move another rate. */
#include "core/change/check.h"

#include <inttypes.h>

#include "base/err.h"
#include "core/change/move_commands.h"

/* Without its own rate a broker uses the cluster's default, so "unlimited" must override that. */
static void add_rate(struct command *cm, const struct cluster *cl, int32_t broker,
	enum throttle_setting setting, int64_t rate)
{
	if (rate == 0 && kafka_config_find(&cl->default_config, throttle_setting_name(setting)))
		rate = INT64_MAX;
	command_add_rate(cm, cl, broker, setting,
		rate > 0 ? arena_printf(cm->text, "%" PRId64, rate) : NULL);
}

static bool is_listed(
	const struct topic *tp, enum throttle_setting setting, struct replica_name name)
{
	struct throttle_list list;
	bool is = throttle_list_of(tp, setting, &list) &&
		throttle_list_has(&list, name.partition, name.broker);

	throttle_list_fini(&list);
	return is;
}

/* A leader gets no new throttle, because that can starve the copy. */
static void add_reassignment(struct command *cm, const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, int64_t rate)
{
	struct replica_name *copies =
		arena_alloc(cm->text, (pt->n_replicas + 1u) * sizeof(*copies));
	struct follower_edit edit = { .add = copies };

	for (size_t i = 0; pt->n_adding > 0 && i < pt->n_replicas; i++) {
		struct replica_name name = { tp->name, pt->id, pt->ids[i] };
		int64_t now;

		if (!ids_has(partition_adding(pt), pt->n_adding, name.broker)) {
			if (is_listed(tp, THROTTLE_LEADER_LIST, name) &&
				throttle_rate_on(cl, name.broker, THROTTLE_LEADER_RATE, &now) &&
				now < INT64_MAX)
				add_rate(cm, cl, name.broker, THROTTLE_LEADER_RATE, rate);
		} else if (!ids_has(pt->isr, pt->n_isr, name.broker) &&
			(rate > 0 || is_listed(tp, THROTTLE_FOLLOWER_LIST, name))) {
			add_rate(cm, cl, name.broker, THROTTLE_FOLLOWER_RATE, rate);
			copies[edit.n_add++] = name;
		}
	}
	command_add_followers(cm, cl, tp->name, &edit);
}

static bool can_send(const struct command *cm, const struct cluster *cl, struct err *err)
{
	for (size_t i = 0; i < cm->n_items; i++) {
		const struct command_item *it = &cm->items[i];
		const char *run = NULL;

		if (it->broker != BROKER_NONE &&
			!str_same(it->setting, throttle_setting_name(THROTTLE_LEADER_RATE)))
			run = cluster_run_of(
				cl, (struct replica_name){ NULL, PARTITION_NONE, it->broker });
		if (run != NULL)
			return err_set(err, ERR_USAGE,
				"Run %s sets the rate of broker %d. Change the throttle of that "
				"run.",
				run, it->broker);
	}
	for (size_t i = 0; cm->n_items == 0 && i < cm->n_left_out; i++)
		if (cm->left_out[i].text != NULL)
			return err_set(err, ERR_USAGE, "%s", cm->left_out[i].text);
	return cm->n_items > 0 ||
		err_set(err, ERR_USAGE,
			"Nothing would change. The move has this throttle already, or copies "
			"nothing now.");
}

struct command *command_throttle_move(
	const struct cluster *cl, struct replica_name move, int64_t rate, struct err *err)
{
	const struct topic *tp = cluster_topic_find(cl, move.topic);
	const struct partition *pt = topic_partition_find(tp, move.partition);
	struct command *cm = command_new(&command_set_throttles);

	if (move.broker == BROKER_NONE && pt != NULL)
		add_reassignment(cm, cl, tp, pt, rate);
	else if (cluster_disk_replica(cl, move.broker, move.topic, move.partition, true, NULL))
		add_rate(cm, cl, move.broker, THROTTLE_DIR_RATE, rate);
	if (!can_send(cm, cl, err))
		command_free(&cm);
	return cm;
}
