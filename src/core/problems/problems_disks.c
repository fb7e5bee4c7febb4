/* SPDX-License-Identifier: Apache-2.0 */
/* What brokers have in their log dirs compared with ZooKeeper's assignments, and with itself. Topics that are lost: problems_lost.c. */
#include <string.h>

#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/types/ids.h"
#include "core/configs/configs.h"
#include "problems_parts.h"
#include "core/reassign/plan_facts.h"

static struct sighting replica_sighting(enum problem_kind kind, const struct broker *br, const struct disk_replica *dr)
{
	return (struct sighting){ .kind = kind, .topic = dr->topic, .partition = dr->partition, .broker = br->id };
}

/* ---- replicas that nothing assigns to their broker -------------------------------------------------------- */

/* A directory is moved, not deleted: that can be undone. */
#define MOVE_AWAY "stop the broker while no partition is under-replicated, move the directory out of the log dir, and start the broker."
/* {data}: the end of the directory's name, which a copy between log dirs has (LocalLog.logFutureDirName). */
#define MOVE_COMMAND "mv {place}/{topic}-{partition}{data} BACKUP-DIR/"

static const struct problem_advice deleted_advice = {
	"The replica stays on the disk, also after a restart. If a topic of this name is created again and this broker gets the partition, up to "
	"Kafka 2.8 the old records appear in the new topic. Later versions refuse the replica.",
	"The topic was deleted. To free the space, " MOVE_AWAY,
	.command = MOVE_COMMAND,
};

static const struct problem_advice unsure_advice = {
	.next = "The replica stays on the disk. It may be the only copy of the records.",
	.mends = "Delete nothing before you know why the topic is missing. Was it deleted on purpose? If not, check that the broker uses the right ZooKeeper and chroot "
	"(zookeeper.connect), that ZooKeeper's data was not restored from an old backup, and that no one deleted the topic's node by hand. "
	"If it was deleted on purpose, " MOVE_AWAY,
};

static const struct problem_advice moved_advice = {
	"The replica stays on the disk, also after a restart. If this broker gets the partition again, it begins with these records.",
	"The replica is probably left from a move or from an earlier topic of this name. First make sure that the assigned replicas are in sync. Then "
	MOVE_AWAY " Removing it under a running broker can take the whole log dir offline. Don't reassign the partition to this broker and back, "
	"unless you know that the replica is of this topic: that can expose data of a deleted topic.",
	.command = MOVE_COMMAND,
};

static const struct problem_advice own_copy_advice = {
	"The replica stays on the disk, also after a restart. If this broker gets the partition again, it begins with these records.",
	"A move of this topic left the replica. To remove it without a restart, add this broker to the partition's replicas, wait until it is in sync, "
	"and remove it again. Or " MOVE_AWAY " Removing it under a running broker can take the whole log dir offline.",
	.command = MOVE_COMMAND,
};

static const struct problem_advice only_copy_advice = {
	.next = "The partition has no leader, so this replica may be the newest copy of its records.",
	.mends = "Keep the replica. First bring the brokers and log dirs back to which the partition is assigned. If their data is lost, copy this directory to a "
	"safe place before you do anything else.",
};

static const struct problem_advice other_records_advice = {
	.next = "The assigned replicas may not have these records, even if they are in sync. This replica may be the only copy.",
	.mends = "Delete nothing before you know where the replica comes from. If ZooKeeper lost the topic and a client created it again, copy this directory to a "
	"safe place. If you are sure that you don't need the records, " MOVE_AWAY,
};

static const struct problem_advice unassigned_advice = {
	.next = "The replica stays on the disk. The assigned replicas may not have its records.",
	.mends = "The replica is left over from a move or from an earlier topic of this name. Without ZooKeeper, kafops can't tell which. Delete nothing before you know "
	"where it comes from. If you are sure that you don't need the records, " MOVE_AWAY,
};

static const struct problem_advice *orphan_advice(const struct cluster *cl, int32_t broker, const struct disk_replica *dr, const struct topic *tp,
	const struct partition *pt)
{
	if (pt != NULL && (pt->flags & PT_OFFLINE))
		return &only_copy_advice;
	if (behaviour_of(cl)->is_polled)
		return &unassigned_advice;
	if (problems_was_deleted(cl, dr->topic))
		return &deleted_advice;
	if (pt == NULL)
		return &unsure_advice;
	if (dr->size_bytes > 0 && (!problems_may_have_moved(tp) || dr->size_bytes > problems_assigned_bytes(cl, tp, pt)))
		return &other_records_advice;
	return plan_old_copy(cl, tp, pt, broker) == OLD_COPY_OF_TOPIC ? &own_copy_advice : &moved_advice;
}

/* An answer may be older than the end of a deletion or a move: counted are those that came after (struct disk_replica). */
static void see_orphan(const struct problem_scan *scan, const struct broker *br, const struct disk_replica *dr)
{
	const struct topic *tp = cluster_topic_find(scan->cl, dr->topic);
	const struct partition *pt = topic_partition_find(tp, dr->partition);
	struct sighting si = replica_sighting(tp != NULL ? PROBLEM_ORPHAN_ADOPTED : PROBLEM_ORPHAN_REPLICA, br, dr);
	const char *owner = behaviour_of(scan->cl)->is_polled ? "Metadata" : "ZooKeeper";
	char size[UNITS_TEXT_MAX], has[IDS_TEXT_MAX];

	si.place = br->disks->dirs[dr->dir].path;
	si.key = dr->is_future ? "future" : NULL;
	si.answers = dr->orphan_polls;
	si.advice = orphan_advice(scan->cl, br->id, dr, tp, pt);
	si.plan = dr->is_future ? ".*-future" : "";
	units_bytes(size, dr->size_bytes);
	if (tp == NULL)
		problems_see(scan->tr, &si, "The broker has %s of this partition on its disk, but the topic doesn't exist in ZooKeeper.", size);
	else if (pt == NULL)
		problems_see(scan->tr, &si, "The broker has %s of this partition on its disk, but the topic has no such partition in %s.", size, owner);
	else
		problems_see(scan->tr, &si, "The broker has %s of this partition on its disk, but %s assigns it to %s.", size, owner, problems_ids(has, pt->ids, pt->n_replicas));
}

/* ---- a broker under a new id ----------------------------------------------------------------------------------- */

#define RESTORE_ID "stop it, write the old id as broker.id (KRaft: node.id) into server.properties and into meta.properties of each log dir, and start it. "

static const struct problem_advice old_id_advice = {
	.next = "Replicas that are assigned to the old id stay out of sync, and deletions of their topics wait, until a broker with the old id is up.",
	.mends = "Give the broker its old id back: " RESTORE_ID
	"If the log dirs are new and empty, first check for offline partitions: the old disks may have the only copy of their records.",
};

static const struct problem_advice way_back_advice = {
	"Partitions whose only in-sync replica has the old id stay offline until a broker with the old id is up. A reassignment can't move them.",
	"The broker needs its old id back. First move the replicas of broker {broker} to other brokers, where possible. Wait until the moves are done and "
	"no partition has broker {broker} as its only in-sync replica. Check that the broker has its old disks. Then " RESTORE_ID
	"Don't enable unclean leader election. If the old disks are lost, {rescue|see kafops rescue}.",
	PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
};

static const struct problem_advice new_id_advice = {
	"Replicas that are assigned to the old id stay out of sync until they are reassigned. Deletions of their topics wait for the old id.",
	"The broker already has replicas under the new id, so keep this id. Reassign the replicas of the old id to it, up to 40 partitions at a time. You can't "
	"reassign offline partitions or topics that are being deleted. For these, start another broker with the old id. It needs the old disks if any "
	"partition is offline.",
	PLAN_COMMAND " --execute --additional", .needs_2_6 = true,
};

/* An offline partition waits for the old id, and `br` has its records or may have them. */
static bool needs_old_id(const struct cluster *cl, int32_t old, const struct broker *br)
{
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t j = 0; j < tp->n_parts; j++)
			if (health_waits_for(cl, &tp->parts[j], old) &&
			    (br->disks == NULL || disks_replica(br->disks, tp->name, tp->parts[j].id, false) != NULL))
				return true;
	}
	return false;
}

/* A live broker without a replica of the partition. `turn` spreads the choices over the brokers. */
static int32_t spare_broker(const struct cluster *cl, const struct partition *pt, size_t turn)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[(turn + i) % cl->n_brokers];

		if (br->up && !ids_has(pt->ids, pt->n_replicas, br->id))
			return br->id;
	}
	return BROKER_NONE;
}

/* A move ends only if the partition has a leader and all its new replicas are up. */
static bool put_move(struct strbuf *plan, const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t from, int32_t to)
{
	struct ids replicas = { NULL, 0 };
	bool can_move = health_verdict(pt, PT_OFFLINE) == VERDICT_NO && !(pt->flags & PT_MOVING) && !ids_has(pt->ids, pt->n_replicas, to) &&
		!health_move_stops(cl, tp, pt, 1);

	for (uint32_t i = 0; i < pt->n_replicas && can_move; i++) {
		ids_push(&replicas, pt->ids[i] == from ? to : pt->ids[i]);
		can_move = cluster_broker_alive(cl, replicas.v[i]) == KNOW_PRESENT;
	}
	can_move = can_move && problems_plan(plan, tp->name, pt->id, replicas.v, replicas.n);
	ids_fini(&replicas);
	return can_move;
}

/* Moves the replicas of broker `from` to broker `to`; BROKER_NONE: to any other broker. */
static void put_moves(struct strbuf *plan, const struct cluster *cl, int32_t from, int32_t to)
{
	uint32_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t j = 0; j < tp->n_parts && n < PLANS_MAX && !tp->deleting; j++) {
			const struct partition *pt = &tp->parts[j];

			if (ids_has(pt->ids, pt->n_replicas, from))
				n += put_move(plan, cl, tp, pt, from, to != BROKER_NONE ? to : spare_broker(cl, pt, i + j));
		}
	}
}

static void see_new_id(const struct problem_scan *scan, const struct broker *old, const struct broker *br)
{
	struct sighting si = SIGHTING(PROBLEM_NEW_ID);
	uint32_t n = cluster_replicas_held_for(scan->cl, br, old->id);
	char before[64];
	SCOPED_STRBUF(plan);
	SCOPED_STRBUF(what);

	str_printf(before, sizeof(before), "before: broker %d", old->id);
	si.broker = br->id;
	si.place = before;
	si.since = br->since;
	si.since_exact = br->since_exact;
	if (br->replicas == 0) {
		si.advice = &old_id_advice;
	} else if (needs_old_id(scan->cl, old->id, br)) {
		si.advice = &way_back_advice;
		put_moves(&plan, scan->cl, br->id, BROKER_NONE);
	} else {
		si.advice = &new_id_advice;
		put_moves(&plan, scan->cl, old->id, br->id);
	}
	si.plan = plan.len > 0 ? plan.s : NULL;
	strbuf_printf(&what, "Broker %d is down, and broker %d is up in its place: ", old->id, br->id);
	if (n > 0)
		strbuf_printf(&what, "it has %u replica%s on its disks that %s assigned to broker %d.", n, n == 1 ? "" : "s", n == 1 ? "is" : "are", old->id);
	else
		strbuf_put(&what, "it has the same address.");
	problems_see(scan->tr, &si, "%s", what.s);
}

static void scan_ids(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cluster_broker_returned_as(cl, cl->brokers[i]);

		if (br != NULL && cl->brokers[i]->replicas > 0)
			see_new_id(scan, cl->brokers[i], br);
	}
}

/* ---- twice --------------------------------------------------------------------------------------------------------- */

static void see_twice(const struct problem_scan *scan, const struct broker *br, const struct disk_replica *dr, const struct disk_replica *other)
{
	struct sighting si = replica_sighting(PROBLEM_DUPLICATE_FUTURE, br, dr);
	const char *kind = !dr->is_future ? "two current logs" : other->is_future ? "two future logs" : "a current and a future log in the same log dir";

	si.place = br->disks->dirs[dr->dir].path;
	if (br->disks_fact.know == KNOW_PRESENT)
		si.answer = br->disks_fact.seen;
	problems_see(scan->tr, &si, "The broker lists %s: in %s and in %s.", kind, br->disks->dirs[other->dir].path, br->disks->dirs[dr->dir].path);
}

/* Replicas that ZooKeeper assigns to the broker and that it does not list. Those being added or deleted may not be there yet, or any more. */
static void count_missed(const struct cluster *cl, const struct broker *br, uint32_t *n_assigned, uint32_t *n_missed)
{
	*n_assigned = *n_missed = 0;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (tp->deleting || !problems_owner_says(cl, &tp->node))
			continue;
		for (size_t j = 0; j < tp->n_parts; j++) {
			const struct partition *pt = &tp->parts[j];

			if (!ids_has(pt->ids, pt->n_replicas, br->id) || ids_has(partition_adding(pt), pt->n_adding, br->id))
				continue;
			++*n_assigned;
			*n_missed += disks_replica(br->disks, tp->name, pt->id, false) == NULL;
		}
	}
}

/* A broker that is down reports nothing about its dirs, nor does an answer from before its start: it checks them again then. Its
 * registration has the time of its start; it is read after the broker was seen to be up. */
static bool is_dirs_word(const struct problem_scan *scan, const struct broker *br)
{
	return br->up && br->reg.know != KNOW_UNKNOWN && (br->disks_seen.ms >= br->since.ms || br->since.ms > scan->now.ms);
}

static const struct problem_advice unreported_dir_advice = {
	.next = "Before Kafka 3.7, a KRaft broker doesn't report this to the controller. The partitions that it leads from this dir keep their leader, and "
	"clients can't use them.",
	.mends = "Stop the broker, so that its partitions get new leaders. Save the dir if it has the only copy of a partition. Then repair the disk, and start "
	"the broker. Use one log dir per broker until you have upgraded.",
};

static void scan_dirs(const struct problem_scan *scan, const struct broker *br)
{
	struct sighting si = SIGHTING(PROBLEM_DIR_OFFLINE);
	uint32_t n_assigned, n_missed;

	count_missed(scan->cl, br, &n_assigned, &n_missed);
	si.broker = br->id;
	si.advice = broker_hides_failed_dirs(br) ? &unreported_dir_advice : NULL;
	for (size_t i = 0; i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];

		if (!disk_dir_is_offline(dir))
			continue;
		si.since = dir->recalled.at;
		si.since_exact = dir->recalled.exact;
		si.place = dir->path;
		problems_see(scan->tr, &si, "The broker can't use the dir (KAFKA_STORAGE_ERROR). Of the broker's %u replicas, %u "
			"are probably in this dir.", n_assigned, n_missed);
	}
}

static const struct problem_advice refused_advice = {
	.next = "The replica copies nothing. If it is the leader, producers and consumers can't use the partition.",
	.mends = "Compare the topic's id with the file partition.metadata of each replica. If only this replica differs, it belongs to a deleted topic: stop its "
	"broker while the other replicas are in sync, move the directory out of the log dir, and start the broker. If all replicas agree on another id, "
	"the topic's node in ZooKeeper needs a repair: ask the operator of ZooKeeper. If no id differs, see state-change.log of the broker.",
};

static void scan_refused(const struct problem_scan *scan, const struct broker *br, const struct disk_replica *dr)
{
	const struct topic *tp = cluster_topic_find(scan->cl, dr->topic);
	const struct partition *pt = topic_partition_find(tp, dr->partition);
	struct sighting si = replica_sighting(PROBLEM_REPLICA_REFUSED, br, dr);

	if (pt == NULL || tp->deleting || !ids_has(pt->ids, pt->n_replicas, br->id) || !is_dirs_word(scan, br))
		return;
	si.is_harmless = pt->leader != br->id;
	si.key = si.is_harmless ? NULL : "leader";
	si.advice = behaviour_of(scan->cl)->is_polled ? &refused_advice : NULL;
	if (br->disks_fact.know == KNOW_PRESENT)
		si.answer = br->disks_fact.seen;
	problems_see(scan->tr, &si, "The %s has the replica in %s, but doesn't use it (offset lag -1). Its topic id probably differs from the one in ZooKeeper.",
		si.is_harmless ? "broker" : "leader", br->disks->dirs[dr->dir].path);
}

/* ---- a broker that doesn't compact ---- */

static bool has_cleaner(const struct broker *br)
{
	return !str_same(broker_setting(br, "log.cleaner.enable"), "false");
}

/* An unread config counts, because a command reads only few of them. */
static bool may_be_compacted(const struct topic *tp, const struct broker *br)
{
	const char *policy = topic_log_setting(tp, br, "log.cleanup.policy");

	return !fact_is_known(&tp->config_fact) || policy == NULL || config_has_word(policy, "compact");
}

static void scan_uncompacted(const struct problem_scan *scan, const struct broker *br, const struct disk_replica *dr)
{
	enum { TIMES_LARGER = 5, LEAST_BYTES = 1 << 20 };

	if (dr->size_bytes < LEAST_BYTES || dr->is_future || dr->is_orphan)
		return;
	const struct topic *tp = cluster_topic_find(scan->cl, dr->topic);
	const struct partition *pt = topic_partition_find(tp, dr->partition);
	int64_t largest = -1;

	for (size_t i = 0; pt != NULL && i < pt->n_isr; i++) {
		const struct broker *other = cluster_broker_find(scan->cl, pt->isr[i]);
		const struct disk_replica *copy = cluster_disk_replica(scan->cl, pt->isr[i], dr->topic, dr->partition, false, NULL);

		if (copy != NULL && copy->size_bytes > largest && has_cleaner(other))
			largest = copy->size_bytes;
	}
	if (largest <= 0 || dr->size_bytes / TIMES_LARGER < largest || !may_be_compacted(tp, br))
		return;
	struct sighting si = replica_sighting(PROBLEM_UNCOMPACTED, br, dr);

	problems_see(scan->tr, &si, "The broker has log.cleaner.enable=false. Its replica has %s, and those of brokers that compact have at most %s.",
		UNITS_BYTES(dr->size_bytes), UNITS_BYTES(largest));
}

static void scan_cleaners(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;
	bool has_any = false;

	for (size_t i = 0; i < cl->n_brokers && !has_any; i++)
		has_any = has_cleaner(cl->brokers[i]);
	for (size_t i = 0; has_any && i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!br->up || br->disks == NULL || has_cleaner(br))
			continue;
		for (size_t j = 0; j < br->disks->n_replicas; j++)
			scan_uncompacted(scan, br, &br->disks->replicas[j]);
	}
}

void scan_disks(const struct problem_scan *scan)
{
	const struct cluster *cl = scan->cl;

	scan_lost(scan);
	scan_ids(scan);
	scan_cleaners(scan);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const struct disks *ds = br->disks;

		if (ds != NULL && disks_offline(ds) > 0 && is_dirs_word(scan, br))
			scan_dirs(scan, br);
		/* A broker that is down or does not answer still has what it had. */
		if (ds == NULL || (ds->n_twice + ds->n_unused == 0 && !disks_have_orphans(ds)))
			continue;
		for (size_t j = 0; j < ds->n_replicas; j++) {
			const struct disk_replica *dr = &ds->replicas[j];

			if (dr->is_orphan && dr->orphan_polls > 0)
				see_orphan(scan, br, dr);
			if (dr->lag == -1 && !dr->is_future && !behaviour_of(cl)->sets_old_copies_aside)
				scan_refused(scan, br, dr);
			if (disks_is_twice(ds, j))
				see_twice(scan, br, dr, dr - 1);
		}
	}
}
