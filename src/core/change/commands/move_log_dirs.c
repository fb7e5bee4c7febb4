/* SPDX-License-Identifier: Apache-2.0 */
/* Requests a log dir for replicas that a broker has, or is about to get. */
#include "core/change/check.h"

#include "core/change/move_commands.h"

/* NULL: the broker has reported no such replica. */
static const char *dir_of(const struct command_item *it, const struct cluster *cl, bool is_future)
{
	return cluster_replica_dir(cl, it->broker, it->topic, it->partition, is_future);
}

const struct command_item *command_add_log_dir(
	struct command *cm, const struct cluster *cl, struct replica_name replica, const char *dir)
{
	struct command_item it = command_item_of(cm, cl, replica);
	const char *current = dir_of(&it, cl, false);

	it.name = arena_printf(cm->text, "%s on broker %d", it.name, it.broker);
	it.before = current != NULL ? arena_strdup(cm->text, current) : NULL;
	it.detail = it.after = arena_strdup(cm->text, dir);
	return command_append(cm, cl, &it);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	struct finding ob = obstacle_of_partition(it, tp);

	return ob.kind != NULL ? ob : obstacle_of_receiver(cl, it->broker, ar);
}

/* No report shows a dir that the broker only remembers. */
static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct broker *br = cluster_broker_find(cl, it->broker);
	const char *future = dir_of(it, cl, true);

	if (br == NULL || br->disks == NULL ||
		br->disks_seen.ms - br->disks->round_trip <= it->sent_at.ms ||
		!str_same(future != NULL ? future : dir_of(it, cl, false), it->after))
		return NULL;
	return "no answer, but the broker reports the replica in this log dir";
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){
		.title = arena_printf(
			ar, "Set the log dir of %s", str_counted(ar, cm->n_items, "replica")),
		.effect = arena_printf(ar, "set the log dir of %s", command_names(ar, cm)),
		.request = "AlterReplicaLogDirs to each broker",
	};
}

const struct command_ops command_move_log_dirs = {
	.name = "move-log-dirs",
	.danger = DANGER_REVERSIBLE,
	.is_cure = true, /* it also cancels a move */
	.aftermath = AFTERMATH_CLEANING,
	.api = REQUEST_ALTER_LOG_DIRS,
	.group = 5000,
	.refreshes = ASK_DISKS,
	.is_per_broker = true,
	.is_local = true,
	.view = "moves",
	.noun = "replica",
	.done = "submitted",
	.check = check_obstacles,
	.words = words,
	.obstacle = obstacle,
	.evidence = evidence,
};
