/* SPDX-License-Identifier: Apache-2.0 */
/* What is looked at once for a command: the cluster it goes to, whether it can be asked now, and by whom it will be answered. */
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "command_parts.h"
#include "core/deletion/deletion.h"
#include "core/cluster/health.h"
#include "core/pattern/policy.h"

static bool is_znode(const struct check *ck)
{
	return command_is_znode(ck->cm->kind);
}

/* ---- which cluster, and how fresh -------------------------------------------------------------- */

static void check_identity(struct check *ck)
{
	const char *expected = ck->po->expected_cluster_id, *is = ck->cl->cluster_id;

	if (expected != NULL && (is == NULL || strcmp(expected, is) != 0))
		check_say(ck, SEVERITY_ERROR, "wrong-cluster", NULL, "The profile expects the cluster id %s, but this cluster's id is %s. Use the profile of this cluster.",
			  expected, is != NULL ? is : "unknown");
	if (ck->cl->foreign_id != NULL && !is_znode(ck))
		check_say(ck, SEVERITY_ERROR, "foreign-brokers", NULL,
			  "The brokers that answer belong to another cluster (id %s). Check --bootstrap-server and --zookeeper.", ck->cl->foreign_id);
}

/* A large deletion asks for the cluster's name. Where there is none to ask for, that guard would be gone without a word. */
static void check_name(struct check *ck)
{
	const struct cluster *cl = ck->cl;
	struct strbuf name;

	if (ck->cm->kind != COMMAND_MOVE_CONTROLLER && !command_is_large(ck->cm, cl, ck->po))
		return;
	strbuf_init(&name);
	command_cluster_name(cl, ck->po, &name);
	if (name.len == 0)
		check_say(ck, SEVERITY_ERROR, "cluster-unnamed", NULL, "You would have to type the cluster's name, but its name is unknown: /cluster/id %s%s%s. Repair the node, or use a profile.",
			  cl->cluster_id_fact.know == KNOW_UNREADABLE ? "can't be read" : cl->cluster_id_fact.know == KNOW_ABSENT ? "doesn't exist" : "has not been read yet",
			  cl->cluster_id_fact.know == KNOW_UNREADABLE ? ": " : "", cl->cluster_id_fact.know == KNOW_UNREADABLE ? why_text(cl->cluster_id_why) : "");
	strbuf_fini(&name);
}

static void check_freshness(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (cl->conn.state != CONN_UP)
		check_say(ck, SEVERITY_ERROR, "stale", NULL, "No ZooKeeper session, so the data may be old. Try again when the connection is live.");
	else if (!cl->loaded)
		check_say(ck, SEVERITY_ERROR, "stale", NULL, "kafops is still reading ZooKeeper. Try again in a moment.");
	if (cl->conn.state == CONN_UP && cl->conn.readonly_server)
		check_say(ck, SEVERITY_ERROR, "zookeeper-read-only", NULL,
			  "The ZooKeeper server has lost its quorum, so its data may be old. Try again when the quorum is back.");
}

static void check_migration(struct check *ck)
{
	if (!cluster_in_migration(ck->cl))
		return;
	if (is_znode(ck))
		check_say(ck, SEVERITY_ERROR, "migration", NULL,
			  "The cluster is migrating to KRaft. kafops writes nothing to ZooKeeper until the migration is done.");
	else
		check_say(ck, SEVERITY_WARNING, "migration", NULL,
			  "The cluster is migrating to KRaft. The KRaft controller gets the request, and the progress shown here may be wrong.");
}

/* ---- the controller -------------------------------------------------------------------------------- */

static int32_t controller_of(const struct cluster *cl)
{
	return cl->controller_fact.know == KNOW_PRESENT ? cl->controller.broker : BROKER_NONE;
}

static bool check_has_controller(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (cl->controller_fact.know == KNOW_PRESENT)
		return true;
	if (cl->controller_fact.know == KNOW_UNREADABLE)
		check_say(ck, SEVERITY_ERROR, "no-controller", NULL, "Can't read /controller: %s. kafops doesn't know which broker is the controller.", why_text(cl->controller_why));
	else
		check_say(ck, SEVERITY_ERROR, "no-controller", NULL, "No broker is the controller, so no broker would delete the topics. Find out why no controller is elected, then try again.");
	return false;
}

static void check_controller_link(struct check *ck)
{
	int32_t id = controller_of(ck->cl);
	const struct broker *br = cluster_broker_find(ck->cl, id);

	if (br != NULL && br->link.state == LINK_FAILED)
		check_mention(ck, SEVERITY_WARNING, "controller-silent", NULL,
			      "Can't connect to the controller (broker %d): %s. The request may fail.", (int)id, br->link.error);
}

/* delete.topic.enable elsewhere than where the controller is counts after the next election. */
static void check_enabled(struct check *ck)
{
	const struct cluster *cl = ck->cl;
	int32_t controller = controller_of(cl);
	int8_t may_delete = broker_may_delete(cluster_broker_find(cl, controller));
	struct ids others = { NULL, 0 };
	struct strbuf text;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->id != controller && cl->brokers[i]->up && broker_may_delete(cl->brokers[i]) == 0)
			ids_push(&others, cl->brokers[i]->id);
	if (may_delete == 0)
		check_say(ck, SEVERITY_ERROR, "deletion-disabled", NULL,
			  "delete.topic.enable is false on the controller (broker %d), so it would refuse the request. Set it to true there and restart that broker.", (int)controller);
	else if (controller != BROKER_NONE && may_delete < 0)
		check_say(ck, SEVERITY_INFO, "deletion-enabled-unknown", NULL,
			  "Can't read delete.topic.enable on the controller (broker %d). If it is off, the request will be refused.", (int)controller);
	if (others.n > 0) {
		strbuf_init(&text);
		check_put_ids(&text, &others);
		check_say(ck, SEVERITY_WARNING, "deletion-disabled", NULL,
			  "delete.topic.enable is false on broker%s %s. If %s becomes the controller before the deletion is done, the topics stay or come back empty.",
			  others.n == 1 ? "" : "s", text.s, others.n == 1 ? "it" : "one of them");
		strbuf_fini(&text);
	}
	ids_fini(&others);
}

static void check_markers(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (cl->markers_fact.know == KNOW_PRESENT)
		return;
	if (ck->cm->kind == COMMAND_MARK_TOPICS)
		check_say(ck, SEVERITY_ERROR, "markers-unreadable", NULL, "kafops can't write a deletion marker: /admin/delete_topics %s%s%s.",
			  cl->markers_fact.know == KNOW_UNREADABLE ? "can't be read" : "doesn't exist",
			  cl->markers_fact.know == KNOW_UNREADABLE ? ": " : "", cl->markers_fact.know == KNOW_UNREADABLE ? why_text(cl->markers_why) : "");
	else if (cl->markers_fact.know == KNOW_UNREADABLE)
		check_say(ck, SEVERITY_WARNING, "markers-unreadable", NULL,
			  "Can't read /admin/delete_topics: %s. kafops doesn't know which topics are already queued, and can't follow these deletions.", why_text(cl->markers_why));
}

/* ---- another election ------------------------------------------------------------------------------- */

static void check_term(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (cl->controller_czxid == 0 || cl->controller_czxid != ck->cm->controller_czxid)
		check_say(ck, SEVERITY_ERROR, "controller-changed", NULL, "Another controller was elected since you started this (now broker %d). Check whether you still need to move it.",
			  (int)cl->controller.broker);
}

/* A topic that the controller still deletes and whose marker is gone comes back emptied by an election. */
static bool would_resurrect(const struct deletion *de)
{
	return de->state == DELETION_MARKER_REMOVED || (!deletion_state_is_end(de->state) && (de->acts & DELETION_ACT_PUT_MARKER) != 0);
}

static void say_resurrects(struct check *ck, const char *topic)
{
	check_say(ck, SEVERITY_ERROR, "marker-removed", topic,
		  "The topic's deletion marker was removed while it was being deleted. After an election the topic would come back empty. Write the marker again first.");
}

static void check_resurrected(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	if (ck->ds != NULL) {
		for (size_t i = 0; i < deletions_count(ck->ds); i++)
			if (would_resurrect(deletions_at(ck->ds, i)))
				say_resurrects(ck, deletions_at(ck->ds, i)->topic);
		return;
	}
	for (size_t i = 0; i < cl->n_histories; i++)
		if (cl->histories[i]->end == HISTORY_MARKER_GONE && cl->histories[i]->ctrl_lists != KNOW_PRESENT)
			say_resurrects(ck, cl->histories[i]->topic);
}

/* The nodes that a starting controller can't read. */
static void check_data(struct check *ck)
{
	static const char after[] = "After an election no broker could work as the controller. Correct the node first.";
	const struct cluster *cl = ck->cl;

	if (cl->controller_epoch_is_bad)
		check_say(ck, SEVERITY_ERROR, "poison", NULL, "/controller_epoch must be a decimal number, and it isn't one. %s", after);
	if (cl->election_bad != NULL)
		check_say(ck, SEVERITY_ERROR, "poison", NULL, "Kafka can't read /admin/preferred_replica_election: %s. After an election no broker could work as the "
			  "controller. Delete the node first.", cl->election_bad);
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (tp->stops_controllers != NULL)
			check_say(ck, SEVERITY_ERROR, "poison", tp->name, "Kafka can't read the topic's node in ZooKeeper: %s. %s", tp->stops_controllers, after);
		if (topic_count(&tp->counts, PT_STOPS_CONTROLLERS) > 0)
			check_say(ck, SEVERITY_ERROR, "poison", tp->name, "Kafka can't read the state node of a partition in ZooKeeper. %s", after);
	}
}

/* What stops the next controller from starting, or is obeyed by it. */
static void check_poison(struct check *ck)
{
	const struct cluster *cl = ck->cl;

	for (size_t i = 0; i < cl->n_topics; i++)
		if (cl->topics[i]->quoted_ids)
			check_say(ck, SEVERITY_ERROR, "poison", cl->topics[i]->name,
				  "The topic's node in ZooKeeper has broker ids as strings. After an election no broker could work as the controller. Repair the node first.");
	check_data(ck);
	if (cl->reassign_fact.know != KNOW_PRESENT)
		return;
	if (cl->reassign.shape == ZK_REASSIGN_NO_LIST || cl->reassign.shape == ZK_REASSIGN_QUOTED_IDS)
		check_say(ck, SEVERITY_ERROR, "poison", NULL, "After an election no broker could work as the controller, because of /admin/reassign_partitions: %s. Repair the node first.",
			  cl->reassign.why);
	else if (cl->reassign.n > 0)
		check_say(ck, SEVERITY_WARNING, "entries-left-over", NULL,
			  "/admin/reassign_partitions has %zu entr%s that the next controller will execute. See Other problems in view 1.",
			  cl->reassign.n, cl->reassign.n == 1 ? "y" : "ies");
}

/* ---- what was asked beyond ---------------------------------------------------------------------------- */

static const char *these(const struct check *ck)
{
	return ck->cm->n_topics == 1 ? "this topic" : "these topics";
}

/* What is unknown, or not known yet. A question that was never asked is no warning. */
static void say_unknown(struct check *ck, const char *kind, bool is_pending, const char *what, const char *why)
{
	if (is_pending)
		check_say(ck, SEVERITY_INFO, kind, NULL, "Still checking %s.", what);
	else if (ck->is_appraised)
		check_say(ck, SEVERITY_WARNING, kind, NULL, "Can't tell %s%s%s.", what, why != NULL ? ": " : "", why != NULL ? why : "");
	else
		check_say(ck, SEVERITY_INFO, kind, NULL, "Not checked: %s.", what);
}

static void check_writes(struct check *ck)
{
	const struct appraisal *ap = ck->ap;

	if (!ap->writes_known)
		say_unknown(ck, "last-writes-unknown", ap->writes_pending, ap->n_active > 0 ? "whether the other topics receive writes" :
			    ck->cm->n_topics == 1 ? "whether this topic receives writes" : "whether these topics receive writes", ap->why_writes);
	else if (ap->n_active == 0)
		check_say(ck, SEVERITY_INFO, "no-writes", NULL, "No writes to %s in the last %d s.", these(ck), APPRAISAL_APART_S);
}

static void say_groups(struct check *ck)
{
	struct strbuf text;

	strbuf_init(&text);
	appraisal_put_groups(ck->ap, &text);
	check_say(ck, SEVERITY_WARNING, "consumer-groups", NULL, "Consumer groups with offsets on %s: %s.", these(ck), text.s);
	strbuf_fini(&text);
}

static void check_groups(struct check *ck)
{
	const struct appraisal *ap = ck->ap;
	bool is_all = ap->groups_seen == ap->groups_total && ap->why_groups == NULL;
	char a[UNITS_TEXT_MAX], b[UNITS_TEXT_MAX];

	if (ap->n_groups > 0)
		say_groups(ck);
	if (!ap->groups_known)
		say_unknown(ck, "consumer-groups-unknown", ap->groups_pending,
			    ck->cm->n_topics == 1 ? "which consumer groups have offsets on this topic" : "which consumer groups have offsets on these topics", ap->why_groups);
	else if (!is_all)
		check_say(ck, SEVERITY_WARNING, "consumer-groups-unknown", NULL, "Checked %s of %s consumer groups. Others may have offsets on %s, too%s%s%s.",
			  units_count(a, (int64_t)ap->groups_seen), units_count(b, (int64_t)ap->groups_total), these(ck), ap->why_groups != NULL ? " (" : "",
			  ap->why_groups != NULL ? ap->why_groups : "", ap->why_groups != NULL ? ")" : "");
	else if (ap->n_groups == 0)
		check_say(ck, SEVERITY_INFO, "no-consumer-groups", NULL, "No consumer group has offsets on %s.", these(ck));
}

/* ---- all ---------------------------------------------------------------------------------------------- */

static void check_deleting(struct check *ck)
{
	if (ck->cm->n_topics == 0) {
		check_say(ck, SEVERITY_ERROR, "nothing", NULL, "No topic is selected.");
		return;
	}
	if (ck->cm->kind == COMMAND_DELETE_TOPICS && check_has_controller(ck))
		check_controller_link(ck);
	check_enabled(ck);
	check_markers(ck);
	check_writes(ck);
	check_groups(ck);
	if (command_is_large(ck->cm, ck->cl, ck->po))
		check_say(ck, SEVERITY_INFO, "many-topics", NULL, "More than %u topics or %u %% of the partitions, so you type the cluster's name, too.",
			  (unsigned)ck->po->many_topics, (unsigned)ck->po->many_percent);
}

void check_cluster(struct check *ck)
{
	check_identity(ck);
	check_name(ck);
	check_freshness(ck);
	check_migration(ck);
	if (ck->cm->kind != COMMAND_MOVE_CONTROLLER) {
		check_deleting(ck);
		return;
	}
	if (check_has_controller(ck))
		check_term(ck);
	check_resurrected(ck);
	check_poison(ck);
}
