/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Whether the controller works. /controller only names a broker; that it doesn't work as controller shows in two signs together: its own
 * metadata names another broker, or none (a controller updates itself first), and partitions stay without a leader
 * although an in-sync replica is up, which a controller ends at once.
 */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "problems_parts.h"

static const struct problem_advice absent_advice = {
	WITHOUT_ELECTIONS,
	"The brokers should elect a controller within a second. Look in controller.log and server.log of each broker for the error after the last "
	"election, and check that the brokers reach ZooKeeper. When the cause is fixed and /controller still doesn't exist, create and delete it: this "
	"starts an election. Don't restart or stop a broker before a controller works: the partitions that it leads would go offline.",
	"{zk-shell} create /controller '{\"version\":1,\"brokerid\":-1,\"timestamp\":\"0\"}'\n"
	"{zk-shell} delete /controller", .moves_controller = false,
};

static const struct problem_advice denied_advice = {
	"If the broker doesn't work as controller, partitions get no new leader when another broker fails.",
	"This usually ends within a second of an election, in a very large cluster within a minute. If it stays, move the controller: {move-controller|use the console}. "
	"Don't restart brokers before that: the partitions that they lead could go offline.",
	NULL, .moves_controller = true,
};

static const struct problem_advice no_election_advice = {
	.next = "Clients can't read or write these partitions until the controller elects a leader.",
	.mends = "Look in controller.log of the controller for an error at this time, and correct its cause. If the partitions stay offline, another broker must "
	"become the controller. kafops can do that only with --zookeeper. Don't restart the brokers that hold the in-sync replicas.",
};

static const struct problem_advice quorum_advice = {
	.next = "Clients can't read or write these partitions until the controller elects a leader.",
	.mends = "Look in the log of the active controller for an error at this time, and correct its cause. Check whether the brokers of the in-sync replicas are "
	"shutting down: the controller doesn't elect them then.",
};

/* ---- partitions that could have a leader --------------------------------------------------------------- */

/* Whether all log dirs of the broker work, as far as anything reports them: a replica in a dir that is offline can't lead. */
static bool can_lead(const struct cluster *cl, const struct partition *pt, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	if (br == NULL || cluster_broker_alive(cl, id) != KNOW_PRESENT || health_replica(cl, pt, id) == REPLICA_DIR_OFFLINE)
		return false;
	return br->disks != NULL ? disks_unread(br->disks) == 0 : cl->metadata_fact.know == KNOW_PRESENT;
}

static bool is_stuck(const struct cluster *cl, const struct partition *pt)
{
	if ((pt->flags & PT_OFFLINE) == 0 || !problems_owner_says(cl, &pt->state) || pt->state.know != KNOW_PRESENT)
		return false;
	if (health_hidden_leader(cl, pt) != BROKER_NONE)
		return false;
	for (uint32_t i = 0; i < pt->n_isr; i++)
		if (can_lead(cl, pt, pt->isr[i]))
			return true;
	return false;
}

/* A deletion takes the leaders away, and goes on without its marker. Another controller would bring the topic back, empty. */
static bool is_being_deleted(const struct cluster *cl, const struct topic *tp)
{
	const struct deletion_history *wi = cluster_history_find(cl, tp->name);

	return tp->deleting || tp->md_missing > 0 || (wi != NULL && history_is_live(wi));
}

/* Partitions without a leader that an in-sync replica on a broker that is up could lead, and the first of them. */
struct stuck {
	uint32_t n;
	const struct topic *topic;
	const struct partition *partition;
};

static struct stuck stuck_of(const struct cluster *cl)
{
	struct stuck st = { 0, NULL, NULL };

	if (topic_count(&cl->totals, PT_OFFLINE) == 0)
		return st; /* nearly always */
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (topic_count(&tp->counts, PT_OFFLINE) == 0 || is_being_deleted(cl, tp))
			continue;
		for (size_t j = 0; j < tp->n_parts; j++)
			if (is_stuck(cl, &tp->parts[j]) && st.n++ == 0) {
				st.topic = tp;
				st.partition = &tp->parts[j];
			}
	}
	return st;
}

/* ---- the controller ---------------------------------------------------------------------------------------- */

/* "12 partitions have no leader although an in-sync replica is up, for example pay 0." */
static void put_stuck(struct strbuf *sb, const struct stuck *st)
{
	strbuf_printf(sb, "%s partition%s no leader although an in-sync replica is up%s%s %d.", UNITS_COUNT((int64_t)st->n),
		st->n == 1 ? " has" : "s have", st->n == 1 ? ": " : ", for example ", st->topic->name, st->partition->id);
}

static void see_idle(const struct problem_scan *scan, const struct stuck *st)
{
	const struct cluster *cl = scan->cl;
	struct sighting si = SIGHTING(PROBLEM_NO_CONTROLLER);
	SCOPED_STRBUF(sb);

	si.place = "/controller";
	si.since = cl->controller_denied_since;
	if (cluster_broker_alive(cl, cl->controller.broker) == KNOW_ABSENT) {
		si.since = (wall_ms){ 0 };
		strbuf_printf(&sb, "/controller names broker %d, which is down.", cl->controller.broker);
	} else if (cl->metadata_controller == BROKER_NONE) {
		strbuf_printf(&sb, "/controller names broker %d, but this broker itself knows no controller.", cl->controller.broker);
	} else {
		strbuf_printf(&sb, "/controller names broker %d, but this broker itself names broker %d.", cl->controller.broker, cl->metadata_controller);
	}
	if (st->n > 0) {
		strbuf_put(&sb, " ");
		put_stuck(&sb, st);
	}
	problems_see(scan->tr, &si, "%s", sb.s);
}

static void see_no_election(const struct problem_scan *scan, const struct stuck *st)
{
	struct sighting si = SIGHTING(PROBLEM_NO_ELECTION);
	SCOPED_STRBUF(sb);

	si.place = behaviour_of(scan->cl)->is_polled ? "controller" : "/controller"; /* one finding, whatever partitions there are */
	si.advice = behaviour_of(scan->cl)->has_quorum ? &quorum_advice : behaviour_of(scan->cl)->is_polled ? &no_election_advice : NULL;
	si.since = st->partition->offline_since.at;
	si.since_exact = st->partition->offline_since.exact;
	put_stuck(&sb, st);
	problems_see(scan->tr, &si, "%s The controller, %s %d, doesn't elect one.", sb.s, behaviour_of(scan->cl)->has_quorum ? "node" : "broker", scan->cl->controller.broker);
}

void scan_elections(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	struct stuck st;

	/* Without ZooKeeper, a missing controller makes the data stale, so nothing is scanned. */
	if (!problems_owner_says(cl, &cl->controller_fact) || cluster_in_migration(cl) || cluster_brokers_up(cl) == 0)
		return;
	if (cl->controller_fact.know == KNOW_ABSENT) {
		problems_see(scan->tr, &SIGHTING(PROBLEM_NO_CONTROLLER, .place = "/controller", .advice = &absent_advice),
			"/controller doesn't exist: none of the %zu brokers that are up is the controller.", cluster_brokers_up(cl));
		return;
	}
	st = stuck_of(cl);
	if (!behaviour_of(cl)->is_polled && (cluster_broker_alive(cl, cl->controller.broker) == KNOW_ABSENT || (st.n > 0 && cluster_controller_is_denied(cl))))
		see_idle(scan, &st);
	else if (st.n > 0)
		see_no_election(scan, &st);
}

/* Most critical problems would also stop the next controller. */
static bool forbids_election(const struct problems *tr)
{
	const char *suspected = problems_suspected(tr);

	for (size_t i = 0; i < problems_poison(tr); i++)
		if (problems_at(tr, i)->kind != PROBLEM_NO_ELECTION)
			return true;
	return suspected != NULL && !str_same(suspected, problem_kind_name(PROBLEM_NO_ELECTION));
}

const char *problems_hung_controller_advice(const struct problems *tr, const struct cluster *cl, struct arena *ar)
{
	if (tr != NULL && forbids_election(tr))
		return "Read the critical problem in the overview first. A restart can make it worse.";
	if (cl->is_other_server)
		return OTHER_SERVER_ADVICE;
	if (cluster_in_migration(cl))
		return "The cluster is migrating to KRaft. Start or repair its KRaft controllers, and stop no broker.";
	if (cluster_may_be_migrating(cl))
		return "The brokers are set up for a migration to KRaft. Check the KRaft controllers first, and stop no broker.";
	if (problems_controller_is_new(tr, cl))
		return "Wait, and stop no broker. A new controller first reads all partitions, and a restart begins that again.";
	return arena_printf(ar, "If %scontroller.log shows no progress, restart broker %d. Kill it if its shutdown hangs. Stop no other broker.",
		behaviour_of(cl)->hides_zookeeper ? "ZooKeeper works and " : "", cl->controller.broker);
}

/* ---- another one in metadata --------------------------------------------------------------------------------- */

/* The pair is the key: where either changes, it restarts. Which broker reports it does not matter: where it is another one than in
 * ZooKeeper, kclient queries both in turn. */
void scan_controller(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	struct sighting si = SIGHTING(PROBLEM_CONTROLLER_DIFFERS);
	char key[64];

	if (cl->controller_polls == 0 || cl->controller_fact.know != KNOW_PRESENT || !problems_zk_says(cl, &cl->controller_fact) ||
	    cl->metadata_fact.know != KNOW_PRESENT || cluster_in_migration(cl) || problems_just_started(scan, cl->metadata_from))
		return;
	str_printf(key, sizeof(key), "%d/%d", cl->controller.broker, cl->metadata_controller);
	si.key = key;
	si.place = "/controller";
	si.answer = cl->metadata_fact.seen;
	si.advice = cl->controller_denials > 0 ? &denied_advice : NULL;
	if (cl->metadata_controller == BROKER_NONE)
		problems_see(scan->tr, &si, "/controller names broker %d; metadata of broker %d names none.", cl->controller.broker, cl->metadata_from);
	else
		problems_see(scan->tr, &si, "/controller names broker %d; metadata of broker %d names %d.", cl->controller.broker, cl->metadata_from,
			cl->metadata_controller);
}
