/* SPDX-License-Identifier: Apache-2.0 */
/* Where ZooKeeper differs from what brokers report by the Kafka protocol. */
#include "base/array.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/health.h"
#include "problems_parts.h"

/* ---- the cluster ------------------------------------------------------------------------------- */

/* At the start of a migration, kafops can read the new /migration while it still has the old /controller. */
static void scan_migration(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	bool is_controller_newer = cl->controller_fact.know == KNOW_PRESENT && cl->zk.controller_since.ms >= cl->zk.migration_written.ms;

	if (cluster_migration_has_begun(cl) && !cluster_in_migration(cl) && is_controller_newer)
		problems_see(scan->tr, &SIGHTING(PROBLEM_MIGRATION_LEFT, .place = "/migration"),
			"Broker %d is the controller, but /migration says that a KRaft controller has copied the metadata.", cl->controller.broker);
}

void scan_cluster(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	char text[CLOCK_TEXT_MAX];

	if (cl->zk.clock_ahead != 0)
		problems_see(scan->tr, &SIGHTING(PROBLEM_CLOCK, .place = "this host"), "%s", cluster_clock_text(cl, text));
	if (cl->foreign_id != NULL && cl->cluster_id != NULL && cl->cluster_id_fact.source != SOURCE_BROKERS)
		problems_see(scan->tr, &SIGHTING(PROBLEM_FOREIGN_BROKERS, .place = "/cluster/id"),
			"ZooKeeper has cluster %s, but the brokers that answer belong to cluster %s.", cl->cluster_id, cl->foreign_id);
	scan_next_election(scan);
	scan_controller(scan);
	scan_migration(scan);
}

/* ---- topics ------------------------------------------------------------------------------------ */

static void see_quoted(const struct problem_scan *scan, const struct topic *tp)
{
	struct sighting si = SIGHTING(PROBLEM_TOPIC_QUOTED, .topic = tp->name);

	SCOPED_STRBUF(plan);

	si.since = tp->changed;
	/* The controller writes the replicas to add, as strings, before those that the partition had. */
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++)
		if (pt->n_adding > 0 && pt->n_adding < pt->n_replicas)
			problems_plan(&plan, tp->name, pt->id, pt->ids + pt->n_adding, (size_t)partition_rf(pt));
	si.plan = plan.len > 0 ? plan.s : NULL;
	problems_see(scan->tr, &si, "/brokers/topics/%s has broker ids as strings (\"1\" instead of 1).", tp->name);
}

#define UNTIL_ELECTION "Partitions work until the next election of a controller. After that no controller can start: no partition gets a new leader, and no topic " \
	"is created, moved or deleted."
#define CORRECT_NODE "Don't restart the controller. Before the next election, read the node and write it again with `set`. Kafka's tools can't do it. "

static const struct problem_advice node_advice = {
	UNTIL_ELECTION,
	CORRECT_NODE "The node needs `partitions`: an object with a list of broker ids, as numbers, for each partition. Keep the replicas that the partitions have. "
	"`topic_id` must be the id in the file partition.metadata of the topic's replicas. If no replica has this file, remove `topic_id`.",
	.command = "{zk-shell} get /brokers/topics/{topic}",
};

static const struct problem_advice state_advice = {
	UNTIL_ELECTION,
	CORRECT_NODE "The node needs `leader`, `leader_epoch` and `controller_epoch` as numbers, and `isr` as a list of numbers. Change only what is wrong. "
	"If `leader_epoch` is missing, take the last one in the file leader-epoch-checkpoint of the leader's replica.",
	.command = "{zk-shell} get /brokers/topics/{topic}/partitions/{partition}/state",
};

/* Also where the brokers' metadata has filled in for the node. */
static void scan_data(const struct problem_scan *scan, const struct topic *tp)
{
	struct sighting si = SIGHTING(PROBLEM_TOPIC_TYPE, .topic = tp->name);

	if (tp->stops_controllers != NULL) {
		si.advice = &node_advice;
		problems_see(scan->tr, &si, "/brokers/topics/%s: %s.", tp->name, tp->stops_controllers);
	}
	si.advice = &state_advice;
	for (size_t i = 0; i < tp->n_parts && topic_count(&tp->counts, PT_STOPS_CONTROLLERS) > 0; i++) {
		const struct partition *pt = &tp->parts[i];

		if (!pt->stops_controllers)
			continue;
		si.partition = pt->id;
		problems_see(scan->tr, &si, "The state node of the partition has data that Kafka can't read%s%s.", pt->why != NULL ? ": " : "", pt->why != NULL ? pt->why : "");
	}
}

static void see_no_state(const struct problem_scan *scan, const struct topic *tp, uint32_t n)
{
	struct sighting si = SIGHTING(PROBLEM_NO_STATE_NODES, .topic = tp->name);

	si.since = tp->changed;
	if (n == tp->n_parts)
		problems_see(scan->tr, &si, "None of the %u partitions ever had a leader: they have no state node in ZooKeeper.", n);
	else
		problems_see(scan->tr, &si, "%u of %zu partitions never had a leader: they have no state node in ZooKeeper.", n, tp->n_parts);
}

/* Partitions without a state node are not in metadata either: that is told of them already. */
static void scan_missing(const struct problem_scan *scan, const struct topic *tp)
{
	const struct cluster *cl = scan->cl;
	struct sighting si = SIGHTING(PROBLEM_METADATA_MISSES, .topic = tp->name);

	if (tp->md_missing == 0 || !tp->md_visible || topic_count(&tp->counts, PT_NO_STATE) > 0 ||
	    topic_count(&tp->counts, PT_KNOWN) == 0 || cl->metadata_fact.know != KNOW_PRESENT || problems_just_started(scan, cl->metadata_from))
		return;
	si.since = tp->md_missing_since;
	si.answers = tp->md_missing;
	problems_see(scan->tr, &si, "ZooKeeper has the topic, without a deletion marker, but broker %d no longer lists it.", cl->metadata_from);
}

/* An ISR that leaders wrote themselves (before 2.7) reaches metadata up to a minute later. */
enum { ISR_HOLD_MS = 90000 };

static void see_differing(const struct problem_scan *scan, const struct topic *tp, const struct partition *pt)
{
	struct sighting si = SIGHTING(PROBLEM_STATE_DIFFERS, .topic = tp->name);
	const struct reported_state *wd = pt->reported;
	char theirs[IDS_TEXT_MAX], ours[IDS_TEXT_MAX];

	si.partition = pt->id;
	si.since = wd->since;
	si.answers = wd->polls;
	si.answer = wd->seen;
	si.hold = wd->leader == pt->leader ? ISR_HOLD_MS : 0;
	si.key = wd->leader == pt->leader ? "isr" : "leader";
	problems_ids(theirs, wd->isr, wd->n_isr);
	problems_ids(ours, pt->isr, pt->n_isr);
	if (pt->state.know == KNOW_ABSENT)
		problems_see(scan->tr, &si, "There is no state node; metadata of broker %d has leader %d, ISR %s.", wd->from, wd->leader, theirs);
	else
		problems_see(scan->tr, &si, "The state node has leader %d, ISR %s; metadata of broker %d has leader %d, ISR %s.",
			pt->leader, ours, wd->from, wd->leader, theirs);
}

static void scan_differing(const struct problem_scan *scan, const struct topic *tp)
{
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];

		if (pt->reported != NULL && pt->reported->differs && pt->reported->polls > 0 && problems_zk_says(scan->cl, &pt->state) &&
		    !problems_just_started(scan, pt->reported->from))
			see_differing(scan, tp, pt);
	}
}

/* Topics that are being deleted lose their leaders, their place in metadata, their states in an order of their own. */
static void scan_topic(const struct problem_scan *scan, const struct topic *tp)
{
	uint32_t n_no_state = topic_count(&tp->counts, PT_NO_STATE);

	if (!cluster_in_migration(scan->cl))
		scan_data(scan, tp);
	if (!tp->quoted_ids && tp->negative_partition == 0 && n_no_state == 0 && tp->md_missing == 0 && topic_count(&tp->counts, PT_DIFFERS) == 0)
		return; /* nearly all, nearly always */
	if (!problems_zk_says(scan->cl, &tp->node))
		return;
	if (tp->quoted_ids && !cluster_in_migration(scan->cl))
		see_quoted(scan, tp);
	if (tp->negative_partition != 0)
		problems_see(scan->tr, &SIGHTING(PROBLEM_TOPIC_NEGATIVE, .topic = tp->name, .since = tp->changed),
			"/brokers/topics/%s has a partition with the number %d.", tp->name, (int)tp->negative_partition);
	if (tp->deleting)
		return;
	if (n_no_state > 0)
		see_no_state(scan, tp, n_no_state);
	scan_missing(scan, tp);
	if (topic_count(&tp->counts, PT_DIFFERS) > 0)
		scan_differing(scan, tp);
}

/* The controller adds the id to a topic that an old tool has just created. */
enum { ID_HOLD_MS = 15000 };

static void scan_id(const struct problem_scan *scan, const struct topic *tp, bool uses_ids)
{
	struct sighting si = SIGHTING(tp->topic_id != NULL ? PROBLEM_TOPIC_ID_CHANGED : PROBLEM_TOPIC_ID_MISSING, .topic = tp->name);
	bool is_former_known = tp->former_id != NULL && *tp->former_id != '\0';

	if (tp->deleting || tp->node.know != KNOW_PRESENT || !problems_zk_says(scan->cl, &tp->node) ||
	    (tp->topic_id != NULL ? !cluster_topic_id_differs(scan->cl, tp) : !uses_ids && tp->former_id == NULL))
		return;
	si.since = tp->former_id != NULL ? tp->id_changed : tp->changed;
	si.since_exact = tp->former_id != NULL;
	si.hold = tp->former_id != NULL ? 0 : ID_HOLD_MS;
	if (is_former_known)
		problems_see(scan->tr, &si, "/brokers/topics/%s had the topic id %s, and now has %s.", tp->name, tp->former_id, tp->topic_id != NULL ? tp->topic_id : "none");
	else if (tp->topic_id != NULL)
		problems_see(scan->tr, &si, "/brokers/topics/%s had no topic id, and a new controller wrote %s. The replicas probably have another id.", tp->name, tp->topic_id);
	else
		problems_see(scan->tr, &si, "/brokers/topics/%s has no topic id, although the controller uses ids.", tp->name);
}

/* A new controller writes a topic's node only to add an id, or for a move. */
enum { BACKFILL_MS = 10000, REJOIN_HOLD_MS = 20000 };

/* For a change that kafops didn't see. On Kafka 2.8, a replica that stays out of sync after a restart is the only sign. */
static void scan_rewritten(const struct problem_scan *scan, const struct topic *tp)
{
	struct sighting si = SIGHTING(PROBLEM_TOPIC_ID_CHANGED, .topic = tp->name);
	int64_t elected = scan->cl->zk.controller_since.ms;

	if (tp->created.ms >= elected || tp->changed.ms < elected || tp->changed.ms > elected + BACKFILL_MS || topic_count(&tp->counts, PT_MOVING) > 0)
		return;
	si.is_harmless = true;
	si.hold = REJOIN_HOLD_MS;
	si.since = tp->changed;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		for (size_t i = 0; i < pt->n_replicas; i++) {
			const struct broker *br = cluster_broker_find(scan->cl, pt->ids[i]);

			if (br == NULL || !br->up || br->since.ms <= tp->changed.ms || !health_misses(pt, br->id))
				continue;
			problems_see(scan->tr, &si, "The topic may have a new id: the controller wrote /brokers/topics/%s at its election, and broker %d has been out of sync "
				"since its restart.", tp->name, br->id);
			return;
		}
}

void scan_topics(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	bool uses_ids = kafka_assigns_topic_ids(cl);

	scan_elections(scan);
	scan_epoch(scan);
	for (size_t i = 0; behaviour_of(cl)->has_znodes && i < cl->n_topics; i++) {
		scan_topic(scan, cl->topics[i]);
		if (cl->topics[i]->former_id != NULL || (uses_ids && cl->topics[i]->topic_id == NULL))
			scan_id(scan, cl->topics[i], uses_ids);
		else if (cl->topics[i]->topic_id != NULL && topic_count(&cl->topics[i]->counts, PT_UNDER) > 0)
			scan_rewritten(scan, cl->topics[i]);
	}
}

/* ---- moves --------------------------------------------------------------------------------------- */

static const struct problem_advice theirs_advice = {
	"ZooKeeper has nothing about this move, so the next election of a controller drops it. Until then it can block what waits for the end of moves.",
	"This usually ends with the move. If it stays, cancel the move.",
	PLAN_COMMAND " --cancel --preserve-throttles", .needs_2_6 = true,
};

static struct sighting move_sighting(const struct cluster *cl, const char *topic, int32_t partition, const char *key)
{
	struct sighting si = SIGHTING(PROBLEM_ZOMBIE_REASSIGNMENT);

	si.topic = topic;
	si.partition = partition;
	si.key = key;
	si.answer = cl->reassigning_fact.seen;
	return si;
}

static void see_unlisted(const struct problem_scan *scan, const struct topic *tp, const struct partition *pt)
{
	struct sighting si = move_sighting(scan->cl, tp->name, pt->id, "unlisted");
	int32_t target[REPLICAS_MAX];
	char adding[IDS_TEXT_MAX], removing[IDS_TEXT_MAX];
	SCOPED_STRBUF(plan);

	si.since = tp->changed;
	problems_plan(&plan, tp->name, pt->id, target, partition_target(pt, target)); /* what the move would end with */
	si.plan = plan.len > 0 ? plan.s : NULL;
	problems_see(scan->tr, &si, "The topic node has adding replicas %s and removing replicas %s, but the controller, broker %d, doesn't list the partition as moving.",
		problems_ids(adding, partition_adding(pt), pt->n_adding), problems_ids(removing, partition_removing(pt), pt->n_removing),
		scan->cl->controller.broker);
}

/* The answer must be younger than the node's reading. */
static void scan_unlisted(const struct problem_scan *scan, const struct topic *tp)
{
	const struct cluster *cl = scan->cl;

	if (topic_count(&tp->counts, PT_MOVING) == 0 || tp->deleting || !problems_zk_says(cl, &tp->node) ||
	    cl->reassigning_fact.seen.ms <= tp->node.seen.ms)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		if ((tp->parts[i].flags & PT_MOVING) && !cluster_listed_move(cl, tp->name, tp->parts[i].id))
			see_unlisted(scan, tp, &tp->parts[i]);
}

static void scan_listed(const struct problem_scan *scan, const struct reassigning *mv)
{
	const struct cluster *cl = scan->cl;
	const struct topic *tp = cluster_topic_find(cl, mv->topic);
	const struct partition *pt = topic_partition_find(tp, mv->as.partition);
	struct sighting si = move_sighting(cl, mv->topic, mv->as.partition, "listed");
	char adding[IDS_TEXT_MAX], removing[IDS_TEXT_MAX];
	SCOPED_STRBUF(plan);

	if (tp != NULL ? tp->deleting || !problems_zk_says(cl, &tp->node) : !problems_zk_says(cl, &cl->topics_fact))
		return;
	if (pt != NULL && partition_is_moving(pt))
		return;
	problems_plan(&plan, mv->topic, mv->as.partition, mv->as.replicas.v, mv->as.replicas.n);
	si.plan = plan.len > 0 ? plan.s : NULL;
	si.advice = &theirs_advice;
	problems_see(scan->tr, &si, "The controller, broker %d, lists the partition as moving (adding %s, removing %s), but %s.", cl->controller.broker,
		problems_ids(adding, mv->as.adding.v, mv->as.adding.n), problems_ids(removing, mv->as.removing.v, mv->as.removing.n),
		pt != NULL ? "the topic node has neither" : tp != NULL ? "the topic node has no such partition" : "ZooKeeper has no such topic");
}

void scan_moves(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	if (cl->reassigning_fact.know != KNOW_PRESENT || cluster_in_migration(cl) || cl->controller_fact.know != KNOW_PRESENT)
		return;
	if (topic_count(&cl->totals, PT_MOVING) > 0)
		for (size_t i = 0; i < cl->n_topics; i++)
			scan_unlisted(scan, cl->topics[i]);
	for (size_t i = 0; i < cl->reassigning.n; i++)
		scan_listed(scan, &cl->reassigning.v[i]);
}

/* ---- names ------------------------------------------------------------------------------------------ */

/* The same cause as the deletion has. */
static const struct problem_advice silent_advice = {
	"The controller doesn't answer. The marker stays until the controller works again, or another broker becomes the controller.",
	"Look at the machine of the controller: long pauses of the JVM, a full disk, overload. If the controller stays silent, move it to another broker: {move-controller|use the console}.",
	NULL, .moves_controller = true,
};

static void scan_marker(const struct problem_scan *scan, const char *name)
{
	const struct broker *controller = scan->cl->controller_fact.know == KNOW_PRESENT ? cluster_broker_find(scan->cl, scan->cl->controller.broker) : NULL;
	struct sighting si = SIGHTING(PROBLEM_MARKER_WITHOUT_TOPIC);

	if (cluster_topic_find(scan->cl, name) != NULL)
		return;
	si.topic = name;
	si.advice = controller != NULL && cluster_broker_is_silent(scan->cl, controller) ? &silent_advice : NULL;
	problems_see(scan->tr, &si, "/admin/delete_topics/%s exists, but the topic doesn't.", name);
}

static void scan_gone(const struct problem_scan *scan, const struct md_only *mo)
{
	struct sighting si = SIGHTING(PROBLEM_METADATA_LISTS_GONE);

	if (strset_has(&scan->cl->zk.markers, mo->name) || problems_just_started(scan, mo->from))
		return;
	si.topic = mo->name;
	si.since = mo->since;
	si.answers = mo->polls;
	problems_see(scan->tr, &si, "Broker %d lists the topic with %u partitions, but ZooKeeper doesn't have it.", mo->from, mo->n_partitions);
}

void scan_names(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	if (!problems_zk_says(cl, &cl->topics_fact) || !problems_zk_says(cl, &cl->zk.markers_fact))
		return;
	for (size_t i = 0; i < cl->zk.markers.n && !cluster_in_migration(cl); i++)
		scan_marker(scan, cl->zk.markers.v[i]);
	for (size_t i = 0; i < cl->n_md_only; i++)
		scan_gone(scan, &cl->md_only[i]);
}
