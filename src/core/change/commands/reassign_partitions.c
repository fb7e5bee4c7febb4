/* SPDX-License-Identifier: Apache-2.0 */
/* Gives partitions a new list of replicas, or cancels their moves. */
#include "core/change/check.h"

#include <string.h>

#include "core/change/move_commands.h"
#include "core/cluster/assignment.h"

const struct command_item *command_add_reassignment(struct command *cm, const struct cluster *cl,
	const char *topic, int32_t partition, const int32_t *replicas, size_t n)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, partition, BROKER_NONE });
	const struct topic *tp = command_item_topic(&it, cl);
	const struct partition *pt = topic_partition_find(tp, partition);

	it.before = pt != NULL ? ids_text(pt->ids, pt->n_replicas, cm->text) : NULL;
	it.detail = "cancel the move";
	if (n > 0) {
		it.target =
			(struct ids){ arena_alloc(cm->text, n * sizeof(*replicas)), (uint32_t)n };
		memcpy(it.target.v, replicas, n * sizeof(*replicas));
		it.detail = it.after = ids_text(replicas, n, cm->text);
	}
	return command_append(cm, cl, &it);
}

static bool is_original(const struct partition *pt, int32_t broker)
{
	return ids_has(pt->ids, pt->n_replicas, broker) &&
		!ids_has(partition_adding(pt), pt->n_adding, broker);
}

static struct finding obstacle(const struct command_item *it, const struct cluster *cl,
	const struct topic *tp, struct arena *ar)
{
	struct finding ob = obstacle_of_partition(it, tp);
	const struct partition *pt;

	if (ob.kind != NULL)
		return ob;
	pt = topic_partition_find(tp, it->partition);
	if (partition_cancel_loses_data(cl, pt, it->target.v, it->target.n))
		return obstacle_new("no-original-in-sync",
			"No original replica is alive and in sync, so a cancel could lose data. "
			"Wait until an original replica is in sync.");
	for (size_t i = 0; ob.kind == NULL && i < it->target.n; i++)
		if (!is_original(pt, it->target.v[i]))
			ob = obstacle_of_broker(cl, it->target.v[i], ar);
	return ob;
}

static void check(struct check *ck)
{
	check_controller(ck, "move the partitions");
	check_obstacles(ck);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct topic *tp = command_item_topic(it, cl);
	const struct partition *pt = topic_partition_find(tp, it->partition);

	if (pt == NULL || !topic_moves_are_known(cl, tp))
		return NULL;
	if (it->target.n == 0 ? pt->flags & PT_MOVING
			      : !partition_heads_for(pt, it->target.v, it->target.n))
		return NULL;
	return arena_printf(ar, "no answer, but %s shows %s", behaviour_of(cl)->origin,
		it->target.n == 0 ? "no move" : "the requested replicas");
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	size_t n_cancels = 0;
	const char *verb = "reassign";

	for (size_t i = 0; i < cm->n_items; i++)
		n_cancels += cm->items[i].target.n == 0;
	if (n_cancels > 0)
		verb = n_cancels == cm->n_items ? "cancel the move of" : "reassign or cancel";
	return (struct command_words){
		.title = arena_printf(
			ar, "Change the replicas of %s", str_counted(ar, cm->n_items, "partition")),
		.effect = arena_printf(ar, "%s %s", verb, command_names(ar, cm)),
		.request = "AlterPartitionReassignments to the controller",
	};
}

const struct command_ops command_reassign_partitions = {
	.name = "reassign-partitions",
	.danger = DANGER_REVERSIBLE,
	.is_cure = true, /* a cancel; a run checks the evidence for a start */
	.api = REQUEST_ALTER_REASSIGNMENTS,
	.group = 5000,
	.item_ms =
		50, /* the controller writes several znodes for each partition before it answers */
	.refreshes = ASK_METADATA | ASK_TOPICS,
	.view = "moves",
	.noun = "partition",
	.done = "submitted",
	.check = check,
	.words = words,
	.obstacle = obstacle,
	.evidence = evidence,
};
