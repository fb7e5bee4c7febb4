/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Adds items to the commands that move replicas. None of these commands needs a typed answer. Pure.
 *
 * Each function copies its arguments and returns the item, which is valid until the next call. If
 * the item can't be sent (ITEM_EXCLUDED) or would change nothing (ITEM_NOT_NEEDED), it is in
 * cm->left_out, with `reason` and `text`. The gate refuses a command without items.
 *
 * Add each item once, in any order. command_set_aside, which the gate calls, sorts the items.
 */
#ifndef CORE_CHANGE_MOVE_COMMANDS_H
#define CORE_CHANGE_MOVE_COMMANDS_H

#include "core/change/command.h"
#include "core/throttles/throttle.h"

/*
 * For command_reassign_partitions. With n == 0 the item cancels the partition's move.
 * Reasons: "partition-changed", "deleting", "broker-down", "no-original-in-sync".
 */
const struct command_item *command_add_reassignment(struct command *cm, const struct cluster *cl,
	const char *topic, int32_t partition, const int32_t *replicas, size_t n);

/*
 * For command_move_log_dirs. A request for the replica's current dir cancels its move.
 * Reasons: "partition-changed", "deleting", "broker-down".
 */
const struct command_item *command_add_log_dir(
	struct command *cm, const struct cluster *cl, struct replica_name replica, const char *dir);

/*
 * For command_set_throttles, which sends the rates before the lists. NULL deletes the rate.
 * Reasons: "not-needed", "unread", "broker-down".
 */
const struct command_item *command_add_rate(struct command *cm, const struct cluster *cl,
	int32_t broker, enum throttle_setting setting, const char *value);
/* The same, also if the broker already shows the value or hides its rate. */
const struct command_item *command_add_rate_again(struct command *cm, const struct cluster *cl,
	int32_t broker, enum throttle_setting setting, const char *value);

/* For command_set_throttles: sets or deletes SETTING_BARRIER. Reason: "broker-down". */
const struct command_item *command_add_barrier(
	struct command *cm, const struct cluster *cl, int32_t broker, bool is_set);

/*
 * For command_set_throttles. Other entries and "*" stay as they are. The request sets the whole
 * list, so edit a list again only when `cl` shows the last edit (see command_ops.evidence).
 * Reasons: "not-needed", "unread", "invalid-list", "topic-changed".
 */
const struct command_item *command_add_followers(struct command *cm, const struct cluster *cl,
	const char *topic, const struct follower_edit *edit);

/* In bytes per second. 0 lifts the throttle, and -1 leaves it as it is. */
struct move_rates {
	int64_t between_brokers, between_dirs;
};

/*
 * A command_set_throttles for moves that no run owns, sorted by topic. The broker of a reassignment
 * is BROKER_NONE. It changes the rates that limit the moves, and a move without a throttle gets
 * one. NULL: `err` says why there is nothing to send, with ERR_NOT_FOUND if nothing would change.
 */
struct command *command_throttle_moves(const struct cluster *cl, const struct replica_name *moves,
	size_t n, struct move_rates rates, struct err *err);

/*
 * For command_elect_leaders. Reasons: "not-needed", "partition-changed", "deleting", "unread",
 * "preferred-down", "preferred-not-in-sync", "preferred-silent".
 */
const struct command_item *command_add_election(
	struct command *cm, const struct cluster *cl, const char *topic, int32_t partition);

#endif
