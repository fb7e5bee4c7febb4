/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the settings that give running moves another rate. */
#include "core/change/check.h"

#include <inttypes.h>

#include "base/array.h"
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

struct rate_changes {
	struct ids brokers[THROTTLE_LEADER_LIST]; /* for each kind of rate */
	struct replica_name *copies;              /* of the present topic */
	size_t n_copies, cap_copies;
};

/* A leader gets no new throttle, because that can starve the copy. */
static void add_reassignment(struct rate_changes *changes, const struct cluster *cl,
	const struct topic *tp, const struct partition *pt, int64_t rate)
{
	for (size_t i = 0; pt->n_adding > 0 && i < pt->n_replicas; i++) {
		struct replica_name name = { tp->name, pt->id, pt->ids[i] };
		int64_t now;

		if (!ids_has(partition_adding(pt), pt->n_adding, name.broker)) {
			if (is_listed(tp, THROTTLE_LEADER_LIST, name) &&
				throttle_rate_on(cl, name.broker, THROTTLE_LEADER_RATE, &now) &&
				now < INT64_MAX)
				ids_add(&changes->brokers[THROTTLE_LEADER_RATE], name.broker);
		} else if (!ids_has(pt->isr, pt->n_isr, name.broker) &&
			(rate > 0 || is_listed(tp, THROTTLE_FOLLOWER_LIST, name))) {
			ids_add(&changes->brokers[THROTTLE_FOLLOWER_RATE], name.broker);
			*array_push(changes->copies, changes->n_copies, changes->cap_copies) = name;
		}
	}
}

static void add_list(struct command *cm, const struct cluster *cl, struct rate_changes *changes)
{
	struct follower_edit edit = { .add = changes->copies, .n_add = changes->n_copies };

	if (edit.n_add > 0)
		command_add_followers(cm, cl, edit.add->topic, &edit);
	changes->n_copies = 0;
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
		err_set(err, ERR_NOT_FOUND,
			"Nothing would change. The move has this throttle already, or copies "
			"nothing now.");
}

struct command *command_throttle_moves(const struct cluster *cl, const struct replica_name *moves,
	size_t n, struct move_rates rates, struct err *err)
{
	struct command *cm = command_new(&command_set_throttles);
	struct rate_changes changes = { 0 };

	for (const struct replica_name *move = moves; move < moves + n; move++) {
		const struct topic *tp = cluster_topic_find(cl, move->topic);
		const struct partition *pt = topic_partition_find(tp, move->partition);

		if (move > moves && !str_same(move->topic, move[-1].topic))
			add_list(cm, cl, &changes);
		if (move->broker == BROKER_NONE && pt != NULL && rates.between_brokers >= 0)
			add_reassignment(&changes, cl, tp, pt, rates.between_brokers);
		if (move->broker != BROKER_NONE && rates.between_dirs >= 0 &&
			cluster_disk_replica(
				cl, move->broker, move->topic, move->partition, true, NULL))
			ids_add(&changes.brokers[THROTTLE_DIR_RATE], move->broker);
	}
	add_list(cm, cl, &changes);
	for (enum throttle_setting setting = 0; setting < THROTTLE_LEADER_LIST; setting++) {
		int64_t rate =
			setting == THROTTLE_DIR_RATE ? rates.between_dirs : rates.between_brokers;

		for (size_t i = 0; i < changes.brokers[setting].n; i++)
			add_rate(cm, cl, changes.brokers[setting].v[i], setting, rate);
		ids_fini(&changes.brokers[setting]);
	}
	mem_free(&changes.copies);
	if (!can_send(cm, cl, err))
		command_free(&cm);
	return cm;
}
