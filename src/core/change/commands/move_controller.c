/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes /controller, so that the brokers elect a controller. */
#include "core/change/check.h"
#include "core/cluster/health.h"
#include "core/cluster/outcome.h"
#include "core/deletion/deletion.h"

#define NO_CONTROLLER "After an election no broker could work as the controller"

static void select_controller(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	command_add(cm, "", PARTITION_NONE, BROKER_NONE, NULL)->identity =
		fa->cl->zk.controller_term;
}

static void about(struct check *ck, const char *topic, struct finding *fi)
{
	fi->topic = arena_strdup(ck->out.text, topic);
}

/* A topic that the controller still deletes and whose marker is gone comes back emptied by an
 * election. */
static bool would_resurrect(const struct deletion *de)
{
	return de->state == DELETION_MARKER_REMOVED ||
		(!deletion_state_is_end(de->state) && (de->acts & DELETION_ACT_PUT_MARKER) != 0);
}

static void say_resurrects(struct check *ck, const char *topic)
{
	about(ck, topic,
		check_error(ck, "marker-removed",
			"The topic's deletion marker was removed while it was being deleted. After "
			"an election the topic would come back empty. Write the marker again "
			"first."));
}

static void check_resurrected(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (ck->fa->ds != NULL) {
		for (size_t i = 0; i < deletions_count(ck->fa->ds); i++)
			if (would_resurrect(deletions_at(ck->fa->ds, i)))
				say_resurrects(ck, deletions_at(ck->fa->ds, i)->topic);
		return;
	}
	for (size_t i = 0; i < cl->n_histories; i++)
		if (cl->histories[i]->end == HISTORY_MARKER_GONE &&
			cl->histories[i]->ctrl_lists != KNOW_PRESENT)
			say_resurrects(ck, cl->histories[i]->topic);
}

static void check_topic_nodes(struct check *ck, const struct topic *tp)
{
	if (tp->quoted_ids)
		about(ck, tp->name,
			check_error(ck, "poison",
				"The topic's node in ZooKeeper has broker ids as strings. %s. "
				"Repair the node first.",
				NO_CONTROLLER));
	if (tp->stops_controllers != NULL)
		about(ck, tp->name,
			check_error(ck, "poison",
				"Kafka can't read the topic's node in ZooKeeper: %s. %s. Correct "
				"the node first.",
				tp->stops_controllers, NO_CONTROLLER));
	if (topic_count(&tp->counts, PT_STOPS_CONTROLLERS) > 0)
		about(ck, tp->name,
			check_error(ck, "poison",
				"Kafka can't read the state node of a partition in ZooKeeper. %s. "
				"Correct the node first.",
				NO_CONTROLLER));
}

static void check(struct check *ck)
{
	const struct cluster *cl = ck->cl;
	const struct zk_reassign *plan = &cl->zk.reassign;

	if (check_controller(ck, "hand over its role") &&
		!identity_same(&cl->zk.controller_term, &ck->cm->items[0].identity))
		check_error(ck, "controller-changed",
			"Another controller was elected since you started this (now broker %d). "
			"Check whether you still need to move it.",
			cl->controller.broker);
	check_resurrected(ck);
	for (size_t i = 0; i < cl->n_topics; i++)
		check_topic_nodes(ck, cl->topics[i]);
	if (cl->zk.controller_epoch_is_bad)
		check_error(ck, "poison",
			"/controller_epoch must be a decimal number, and it isn't one. %s. Correct "
			"the node first.",
			NO_CONTROLLER);
	if (cl->zk.election_bad != NULL)
		check_error(ck, "poison",
			"Kafka can't read /admin/preferred_replica_election: %s. %s. Delete the "
			"node first.",
			cl->zk.election_bad, NO_CONTROLLER);
	if (cl->zk.reassign_fact.know != KNOW_PRESENT)
		return;
	if (plan->shape == ZK_REASSIGN_NO_LIST || plan->shape == ZK_REASSIGN_QUOTED_IDS)
		check_error(ck, "poison",
			"%s, because of /admin/reassign_partitions: %s. Repair the node first.",
			NO_CONTROLLER, plan->why);
	else if (plan->n > 0)
		check_warn(ck, "entries-left-over",
			"/admin/reassign_partitions has %zu entr%s that the next controller will "
			"execute. See view 1.",
			plan->n, plan->n == 1 ? "y" : "ies");
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){
		.title = "Move the controller",
		.effect = "delete /controller, so that the brokers elect a controller",
		.request = arena_printf(ar, "delete /controller with czxid %lld",
			(long long)cm->items[0].identity.czxid),
		.how = "kafops deletes the node /controller, unless another controller was elected "
		       "meanwhile. The brokers then elect a controller, which reads all metadata. "
		       "Until it is ready, no partition gets a new leader, and no topic is created "
		       "or deleted. Deletions start again from the beginning: replicas that are "
		       "already deleted are created again, empty, where their broker is up, and "
		       "then deleted.",
		.warning = "Every broker reloads its metadata. A topic whose deletion marker was "
			   "removed comes back empty.",
		.question = "Type move to move the controller: ",
		.answer_name = "the word move",
		.answer = "move",
		.cluster = command_cluster_name(ar, fa),
	};
}

const struct command_ops command_move_controller = {
	.name = "move-controller",
	.danger = DANGER_DESTROYS,
	.api = REQUEST_DELETE_CONTROLLER,
	.to_zookeeper = true,
	.group = 1,
	.view = "deletions",
	.opens_view = true,
	.noun = "request",
	.done = "done",
	.done_long = "moved",
	.summary[OUTCOME_DONE] = "/controller is deleted, and the brokers elect a controller",
	.summary[OUTCOME_REFUSED] = "The controller was not moved",
	.summary[OUTCOME_UNKNOWN] = "OUTCOME UNKNOWN: /controller may be deleted",
	.select = select_controller,
	.check = check,
	.words = words,
};
