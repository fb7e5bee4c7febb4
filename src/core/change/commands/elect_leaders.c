/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the preferred replica, the first of a partition's list, its leader. */
#include "core/change/check.h"

#include <string.h>

#include "core/change/election_defaults.h"
#include "core/change/move_commands.h"
#include "core/cluster/health.h"

static const char *id_text(struct arena *ar, int32_t broker)
{
	return arena_printf(ar, "%d", broker);
}

static bool is_preferred(const struct partition *pt)
{
	return pt->n_replicas > 0 && pt->leader == pt->ids[0] && !(pt->flags & PT_OFFLINE);
}

/* Why the preferred replica can't become the leader. */
static struct finding obstacle(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct arena *ar)
{
	if (tp->deleting)
		return obstacle_new("deleting", "The topic is being deleted.");
	if (!(pt->flags & PT_KNOWN) || pt->n_replicas == 0)
		return obstacle_new("unread", "The partition's state is unknown.");

	int32_t id = pt->ids[0];
	const struct broker *br = cluster_broker_find(cl, id);

	if (cluster_broker_alive(cl, id) == KNOW_ABSENT)
		return obstacle_new(
			"preferred-down", arena_printf(ar, "The preferred broker %d is down.", id));
	if (!ids_has(pt->isr, pt->n_isr, id))
		return obstacle_new("preferred-not-in-sync",
			arena_printf(ar, "The preferred replica on broker %d is not in sync.", id));
	/* The controller would elect a dead broker until its ZooKeeper session expires. */
	if (br != NULL && cluster_broker_is_silent(cl, br))
		return obstacle_new("preferred-silent",
			arena_printf(ar, "The preferred broker %d doesn't answer.", id));
	if (health_is_in_offline_dir(cl, tp, pt, id))
		return obstacle_new("preferred-dir-offline",
			arena_printf(ar,
				"The preferred replica on broker %d is in an offline log dir. "
				"Electing it would stop producers.",
				id));
	if (cluster_topic_id_differs(cl, tp))
		return obstacle_new("topic-id-changed",
			"The topic's id has changed, so brokers refuse a new leader. An election "
			"would stop producers.");
	return NO_OBSTACLE;
}

static void describe(struct command *cm, const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct command_item *it)
{
	struct finding ob;

	it->before = pt->flags & PT_KNOWN ? id_text(cm->text, pt->leader) : NULL;
	it->after = pt->n_replicas > 0 ? id_text(cm->text, pt->ids[0]) : NULL;
	if (is_preferred(pt))
		command_leave_out(it, ITEM_NOT_NEEDED, "not-needed", NULL);
	else if ((ob = obstacle(cl, tp, pt, cm->text)).kind != NULL)
		command_leave_out(it, ITEM_EXCLUDED, ob.kind, ob.text);
	else
		it->detail = arena_printf(cm->text, "leader %s -> %s",
			pt->leader != BROKER_NONE ? it->before : "none", it->after);
}

const struct command_item *command_add_election(
	struct command *cm, const struct cluster *cl, const char *topic, int32_t partition)
{
	struct command_item it =
		command_item_of(cm, cl, (struct replica_name){ topic, partition, BROKER_NONE });
	const struct topic *tp = command_item_topic(&it, cl);
	struct finding ob = obstacle_of_partition(&it, tp);

	if (ob.kind != NULL)
		command_leave_out(&it, ITEM_EXCLUDED, ob.kind, ob.text);
	else
		describe(cm, cl, tp, topic_partition_find(tp, partition), &it);
	return command_append(cm, cl, &it);
}

/* A subject's name is the id of a broker. BROKER_NONE: the subject is a topic or the cluster. */
static int32_t broker_of(const struct command_subject *subject)
{
	return subject->name != NULL ? str_number(subject->name, strlen(subject->name))
				     : BROKER_NONE;
}

static bool awaits_election(const struct partition *pt, int32_t broker)
{
	return (pt->flags & PT_NOT_PREFERRED) && (broker == BROKER_NONE || pt->ids[0] == broker);
}

static void select_topic(struct command *cm, const struct cluster *cl, const struct topic *tp,
	const struct command_subject *subject)
{
	int32_t broker = broker_of(subject);

	if (tp->node.know != KNOW_PRESENT)
		command_leave_out(command_add(cm, tp->name, PARTITION_NONE, BROKER_NONE, NULL),
			ITEM_EXCLUDED, "unread", "The topic's partitions are unknown.");
	for (size_t i = 0; tp->node.know == KNOW_PRESENT && i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];
		struct command_item *it;

		if (subject->topic == NULL && !awaits_election(pt, broker))
			continue;
		it = command_add(cm, tp->name, pt->id, BROKER_NONE, NULL);
		it->name = arena_printf(cm->text, "%s:%d", tp->name, pt->id);
		it->identity = tp->identity;
		describe(cm, cl, tp, pt, it);
	}
}

static void select_partitions(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	if (subject->topic != NULL)
		select_topic(cm, fa->cl, subject->topic, subject);
	for (size_t i = 0; subject->topic == NULL && i < fa->cl->n_topics; i++)
		select_topic(cm, fa->cl, fa->cl->topics[i], subject);
}

static bool lacks_leaders(const struct cluster *cl, int32_t broker)
{
	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (topic_count(&tp->counts, PT_NOT_PREFERRED) == 0)
			continue;
		for (size_t i = 0; i < tp->n_parts; i++)
			if (awaits_election(&tp->parts[i], broker))
				return true;
	}
	return false;
}

static const char *unavailable(const struct cluster *cl, const struct command_subject *subject)
{
	const struct topic_counts *counts = subject->topic ? &subject->topic->counts : &cl->totals;

	/* Old data can't tell. The check says why it is old. */
	if (cluster_is_stale(cl))
		return NULL;
	if (subject->name != NULL && cluster_broker_alive(cl, broker_of(subject)) == KNOW_ABSENT)
		return "This broker is down. Start it first.";
	if (topic_count(counts, PT_NOT_PREFERRED) == 0)
		return "All leaders are the preferred ones.";
	if (subject->name != NULL && !lacks_leaders(cl, broker_of(subject)))
		return "This broker leads all partitions that prefer it.";
	return NULL;
}

/* NULL: the partition no longer exists, or it prefers another broker than when it was selected. */
static const struct partition *partition_of(const struct command_item *it, const struct topic *tp)
{
	const struct partition *pt = NULL;
	int64_t id;

	if (topic_is(tp, &it->identity))
		pt = topic_partition_find(tp, it->partition);
	if (pt == NULL || pt->n_replicas == 0)
		return NULL;
	return str_to_i64(it->after, pt->ids[0], pt->ids[0], &id) ? pt : NULL;
}

/* Before Kafka 3.8, a new leader epoch pauses the cleaning of a log that is being copied. */
static void check_dir_moves(struct check *ck, const struct topic *tp, const struct partition *pt)
{
	struct ids brokers = { NULL, 0 };

	for (size_t i = 0; i < pt->n_replicas; i++)
		if (cluster_disk_replica(ck->cl, pt->ids[i], tp->name, pt->id, true, NULL) &&
			broker_may_stop_cleaning(cluster_broker_find(ck->cl, pt->ids[i])))
			ids_add(&brokers, pt->ids[i]);
	if (brokers.n > 0)
		check_warn(ck, "dir-move",
			"The replica on %s is moving to another log dir. Before Kafka 3.8, an "
			"election now turns off its retention and compaction until the broker "
			"restarts. Wait for the move.",
			check_ids(ck->out.text, "broker", &brokers));
	ids_fini(&brokers);
}

static void check_effects(struct check *ck, const struct topic *tp, const struct partition *pt)
{
	election_check_harms(ck, ck->own);
	if ((pt->flags & PT_UNDER_MIN) && !(pt->flags & PT_OFFLINE))
		check_warn(ck, "under-min-isr",
			"Already under min ISR, which stops %s. The election doesn't change that.",
			kafka_stopped_clients(ck->cl, pt->leader));
	check_dir_moves(ck, tp, pt);
}

/* A partition that got its preferred leader meanwhile is sent, too: Kafka changes nothing then. */
static void check_partition(struct check *ck, const struct topic *tp)
{
	const struct partition *pt = partition_of(ck->item, tp);
	struct finding ob = pt
		? obstacle(ck->cl, tp, pt, ck->out.text)
		: obstacle_new("partition-changed",
			  "The partition was deleted or reassigned after you selected it.");

	if (ob.kind != NULL)
		check_warn(ck, ob.kind, "%s kafops leaves the leader as it is.", ob.text)->skips =
			true;
	else
		check_effects(ck, tp, pt);
}

static void check(struct check *ck)
{
	struct broker_defaults *defaults = defaults_new(ck->cl);

	ck->own = defaults;
	check_controller(ck, "elect the leaders");
	check_items(ck, check_partition,
		"No leader would change. Each partition has its preferred leader already, or is "
		"left out.");
	election_check_differences(ck, defaults);
	defaults_free(&defaults);
}

static const char *evidence(
	const struct command_item *it, const struct cluster *cl, struct arena *ar)
{
	const struct partition *pt = partition_of(it, cluster_topic_find(cl, it->topic));

	if (pt == NULL || !is_preferred(pt))
		return NULL;
	return arena_printf(ar, "elected: no answer, but %s shows the preferred leader",
		behaviour_of(cl)->origin);
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){
		.title = arena_printf(
			ar, "Elect %s", str_counted(ar, cm->n_items, "preferred leader")),
		.effect = arena_printf(ar, "elect %s", command_names(ar, cm)),
		.request = "ElectLeaders (preferred) to the controller",
		.how = "No data is copied. Clients switch to the new leader after a short pause. "
		       "Producers without acks=all can lose their last records.",
	};
}

const struct command_ops command_elect_leaders = {
	.name = "elect-leaders",
	.danger = DANGER_REVERSIBLE,
	.api = REQUEST_ELECT_LEADERS,
	.group = 500,
	.is_separable = true,
	.refreshes = ASK_METADATA | ASK_TOPICS,
	.view = "topics",
	.noun = "leader",
	.done = "elected",
	.unavailable = unavailable,
	.select = select_partitions,
	.needs = election_needs,
	.check = check,
	.words = words,
	.evidence = evidence,
};
