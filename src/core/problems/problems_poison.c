/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What breaks a controller or is obeyed by the next one: /admin/reassign_partitions and the controller epoch
 * (kafka.controller.KafkaController: processZkPartitionReassignment, maybeRemoveFromZkReassignment, initializePartitionReassignments).
 */
#include <string.h>

#include "base/str.h"
#include "core/cluster/assignment.h"
#include "problems_parts.h"

static const char reassign_path[] = "/admin/reassign_partitions";

/* Nothing is moved by these entries. */
#define REFUSES_PLANS "This entry moves no replica. Until the entry is removed, kafka-reassign-partitions --zookeeper refuses new plans."

static const struct problem_advice done_advice = {
	REFUSES_PLANS,
	"The next election of a controller removes the entry. To remove it now, reassign the partition to the replicas that it has.",
	PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
};

static const struct problem_advice void_advice = {
	.next = REFUSES_PLANS,
	.mends = "The next reassignment with --bootstrap-server removes the node, and so does the next election of a controller. Nothing needs to be done.",
};

static const struct problem_advice homeless_advice = {
	.next = "The next election of a controller removes the entry. If a topic of this name is created before that, the election moves its replicas "
	"as the entry says.",
	.mends = "Don't create a topic of this name before the next election. If you need it now, create the topic, then reassign the partition to the replicas that it got.",
};

/* ---- the node as a whole --------------------------------------------------------------------- */

static void see_node(const struct problem_scan *scan, enum problem_kind kind, const char *what)
{
	struct sighting si = SIGHTING(kind);

	si.place = reassign_path;
	si.since = scan->cl->zk.reassign_changed;
	si.is_harmless = kind == PROBLEM_REASSIGN_LEFTOVER;
	si.advice = si.is_harmless ? &void_advice : NULL;
	problems_see(scan->tr, &si, "%s: %s.", what, scan->cl->zk.reassign.why);
}

/* ---- its entries ------------------------------------------------------------------------------- */

static struct sighting entry_sighting(const struct problem_scan *scan, const struct zk_move *mv, const char *key)
{
	struct sighting si = SIGHTING(PROBLEM_REASSIGN_LEFTOVER);

	si.topic = mv->topic;
	si.partition = mv->partition;
	si.since = scan->cl->zk.reassign_changed;
	si.is_recent = cluster_age(scan->cl, si.since, scan->now) < problem_rules[si.kind].hold;
	si.key = key;
	return si;
}

static void see_homeless(const struct problem_scan *scan, const struct zk_move *mv, const char *what)
{
	struct sighting si = entry_sighting(scan, mv, "homeless");
	char wanted[IDS_TEXT_MAX];

	si.advice = &homeless_advice;
	problems_see(scan->tr, &si, "%s wants replicas %s, but the %s doesn't exist.", reassign_path,
		problems_ids(wanted, mv->replicas.v, mv->replicas.n), what);
}

static void see_idle(const struct problem_scan *scan, const struct zk_move *mv, const struct partition *pt)
{
	bool is_done = partition_heads_for(pt, mv->replicas.v, mv->replicas.n);
	struct sighting si = entry_sighting(scan, mv, is_done ? "done" : "idle");
	char wanted[IDS_TEXT_MAX], has[IDS_TEXT_MAX];

	SCOPED_STRBUF(plan);

	problems_ids(wanted, mv->replicas.v, mv->replicas.n);
	problems_ids(has, pt->ids, pt->n_replicas);
	problems_plan(&plan, mv->topic, pt->id, pt->ids, pt->n_replicas);
	si.plan = plan.len > 0 ? plan.s : NULL;
	if (is_done) {
		si.is_harmless = true;
		si.advice = &done_advice;
		problems_see(scan->tr, &si, "%s wants replicas %s, which the partition has. The entry is still there.", reassign_path, wanted);
	} else if (partition_is_moving(pt)) {
		problems_see(scan->tr, &si, "%s wants replicas %s, but the partition is being moved to others (now %s).", reassign_path, wanted, has);
	} else {
		problems_see(scan->tr, &si, "%s wants replicas %s. The partition has %s, and the controller doesn't move it.", reassign_path, wanted, has);
	}
}

/* True when nothing runs the entry, as far as is known. */
static bool scan_entry(const struct problem_scan *scan, const struct zk_move *mv)
{
	const struct cluster *cl = scan->cl;
	const struct topic *tp = cluster_topic_find(cl, mv->topic);
	const struct partition *pt;

	if (tp == NULL) {
		if (problems_zk_says(cl, &cl->topics_fact))
			see_homeless(scan, mv, "topic");
		return false;
	}
	if (!problems_zk_says(cl, &tp->node) || tp->deleting)
		return false;
	pt = topic_partition_find(tp, mv->partition);
	if (pt == NULL) {
		see_homeless(scan, mv, "partition");
		return false;
	}
	if (!kafka_marks_moves(cl, tp) || (partition_is_moving(pt) && partition_heads_for(pt, mv->replicas.v, mv->replicas.n)))
		return false;
	see_idle(scan, mv, pt);
	return true;
}

/* A plan is taken up entry by entry: as long as that goes on, the rest isn't left. */
static void scan_entries(const struct problem_scan *scan)
{
	const struct zk_reassign *re = &scan->cl->zk.reassign;
	size_t n_idle = 0;

	for (size_t i = 0; i < re->n; i++)
		n_idle += scan_entry(scan, &re->v[i]);
	if (n_idle < *scan->n_idle)
		problems_restart(scan->tr, PROBLEM_REASSIGN_LEFTOVER);
	*scan->n_idle = n_idle;
}

void scan_reassign(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	if (!problems_zk_says(cl, &cl->zk.reassign_fact) || cl->zk.reassign_fact.know != KNOW_PRESENT || cluster_in_migration(cl)) {
		*scan->n_idle = 0;
		return;
	}
	switch (cl->zk.reassign.shape) {
	case ZK_REASSIGN_NO_LIST:
		see_node(scan, PROBLEM_REASSIGN_NO_LIST, "The node has no list that a controller can read");
		break;
	case ZK_REASSIGN_QUOTED_IDS:
		see_node(scan, PROBLEM_REASSIGN_QUOTED, "The node has broker ids as strings");
		break;
	case ZK_REASSIGN_EMPTY:
	case ZK_REASSIGN_IGNORED:
		see_node(scan, PROBLEM_REASSIGN_LEFTOVER, "The controller ignores the node");
		break;
	case ZK_REASSIGN_OK:
		scan_entries(scan);
		break;
	}
}

/* ---- elections ------------------------------------------------------------------------------------ */

/*
 * A storm: four elections within five seconds, or six within a minute (a large cluster takes its time to fail). Where controllers
 * fail at once it is 10 to 70 a second (run on 2.5.1, 2.8.2, 3.9.1); a rolling restart has one each time that
 * the controller is restarted. It is over when there was none for half a minute.
 */
enum { FAST_RISES = 4, FAST_MS = 5000, SLOW_RISES = 6, SLOW_MS = 60000, CALM_MS = 30000 };

static bool is_within(const struct storm *st, int rises, dur_ms d)
{
	return st->rises[rises - 1].ms != 0 && mono_since(st->rises[0], st->rises[rises - 1]) <= d;
}

void storm_add_rises(struct storm *st, int64_t n, mono_ms mono)
{
	for (int64_t i = 0; i < n && i < STORM_RISES; i++) {
		memmove(&st->rises[1], &st->rises[0], (STORM_RISES - 1) * sizeof(*st->rises));
		st->rises[0] = mono;
	}
}

static bool is_calm(const struct storm *st, mono_ms mono)
{
	return mono_since(mono, st->rises[0]) >= CALM_MS;
}

void storm_update(struct storm *st, mono_ms mono, wall_ms now)
{
	if (st->begun.ms != 0 && is_calm(st, mono)) {
		st->begun = (wall_ms){ 0 };
		memset(st->rises, 0, sizeof(st->rises)); /* or one election more would be another storm */
	}
	if (st->begun.ms == 0 && (is_within(st, FAST_RISES, FAST_MS) || is_within(st, SLOW_RISES, SLOW_MS)) &&
	    !is_calm(st, mono))
		st->begun = now;
}

mono_ms storm_end(const struct storm *st)
{
	return st->begun.ms != 0 ? (mono_ms){ st->rises[0].ms + CALM_MS } : (mono_ms){ 0 };
}

void scan_next_election(const struct problem_scan *scan)
{
	const struct zookeeper_facts *zk = &scan->cl->zk;

	if (cluster_in_migration(scan->cl))
		return;
	if (scan->storm->begun.ms != 0)
		problems_see(scan->tr, &SIGHTING(PROBLEM_ELECTION_STORM, .place = "/controller_epoch", .since = scan->storm->begun),
			"Controllers are elected again and again: the controller epoch is %d now.", zk->controller_epoch);
	if (zk->controller_epoch_is_bad)
		problems_see(scan->tr, &SIGHTING(PROBLEM_EPOCH_TYPE, .place = "/controller_epoch"),
			"/controller_epoch must be a decimal number, and it isn't one.");
	if (zk->election_bad != NULL)
		problems_see(scan->tr, &SIGHTING(PROBLEM_ELECTION_TYPE, .place = "/admin/preferred_replica_election"),
			"Kafka can't read the node: %s.", zk->election_bad);
}
