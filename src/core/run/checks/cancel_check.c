/* SPDX-License-Identifier: Apache-2.0 */
/* Checks what a cancel would do to data and to clients. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/unlisted.h"
#include "core/run/part.h"
#include "core/run/run_check.h"

/* A cancel between log dirs is a request for the replica's current log dir. */
static bool leaves_cordoned_dir(
	const struct cluster *cl, const struct plan_entry *entry, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_replicas; i++) {
		struct replica_logs logs = part_logs(cl, entry, pt->ids[i]);

		if (logs.future && logs.current && logs.br->up &&
			logs.br->disks->dirs[logs.current->dir].is_cordoned &&
			!ids_has(partition_adding(pt), pt->n_adding, pt->ids[i]))
			return true;
	}
	return false;
}

const char *part_cancel_refusal(
	const struct cluster *cl, const struct plan_entry *entry, const char **kind)
{
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = part_lookup(cl, entry);

	if (!tp && unlisted_topic_remains(cl, entry->topic)) {
		*kind = "unlisted";
		return "Brokers don't list the topic. Either it is being deleted, or the login "
		       "needs DESCRIBE on the topic.";
	}
	if (pt && leaves_cordoned_dir(cl, entry, pt)) {
		*kind = "dir-cordoned";
		return "A replica is leaving a cordoned log dir, and Kafka refuses to keep it "
		       "there. Change the broker's cordoned.log.dirs first, or let the move "
		       "finish.";
	}
	if (!tp || !pt || !partition_is_moving(pt))
		return NULL;
	*kind = tp->deleting ? "deleting" : "no-original";
	if (tp->deleting)
		return "Kafka refuses a cancel while the topic is queued for deletion. The "
		       "deletion waits for the move.";
	if (!partition_cancel_loses_data(cl, pt, NULL, 0))
		return NULL;
	return "No original replica is alive and in sync, so a cancel could lose data. Bring one "
	       "back first, or let the move finish.";
}

/* The cancel removes the added replicas from the ISR, and from the list that caps min ISR. */
static void check_clients(struct plan *out, const struct plan_entry *entry,
	const struct cluster *cl, const struct ids *serving)
{
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = part_lookup(cl, entry);
	int32_t n_now = 0, n_after = (int32_t)serving->n;
	bool keeps_leader = n_after == 0 || ids_has(serving->v, serving->n, pt->leader);
	int32_t leader = keeps_leader ? pt->leader : serving->v[0];
	int32_t min_isr = cluster_min_isr_in_force(cl, tp, leader, entry->n_replicas);
	const char *clients = kafka_stopped_clients(cl, leader);

	for (size_t i = 0; i < pt->n_isr; i++)
		n_now += partition_is_served_by(cl, pt, pt->isr[i]);
	bool is_stopped = n_now < cluster_min_isr_in_force(cl, tp, pt->leader, pt->n_replicas);

	if (n_after < min_isr)
		plan_report(out, entry, SEVERITY_WARNING, "below-min-isr",
			"%s %s%s: it leaves %s in sync, and min ISR is %d. %s",
			is_stopped ? "After the cancel," : "The cancel stops", clients,
			is_stopped ? " stay stopped" : "",
			str_counted(out->ar, serving->n, "replica"), min_isr,
			pt->n_replicas - pt->n_removing < min_isr
				? "The move doesn't help either."
				: "Consider letting the move finish.");
	else if (min_isr < 0 && n_after < n_now)
		plan_report(out, entry, SEVERITY_WARNING, "below-min-isr",
			"The cancel may stop %s: it leaves %s in sync, and min.insync.replicas is "
			"unknown.",
			clients, str_counted(out->ar, serving->n, "replica"));
	else if (min_isr >= 0 && is_stopped)
		plan_report(out, entry, SEVERITY_INFO, "ends-outage",
			"The move has stopped %s. The cancel ends that outage.", clients);
}

static void check_originals(
	struct plan *out, const struct plan_entry *entry, const struct cluster *cl)
{
	const struct partition *pt = part_lookup(cl, entry);
	struct ids serving = { 0 };
	const char *risk = "";

	for (size_t i = 0; i < entry->n_replicas; i++)
		if (partition_is_served_by(cl, pt, entry->replicas[i]))
			ids_push(&serving, entry->replicas[i]);
	check_clients(out, entry, cl, &serving);
	if (cluster_isr_delay(cl) > 0 && ids_has(partition_adding(pt), pt->n_adding, pt->leader))
		plan_report(out, entry, SEVERITY_WARNING, "isr-late",
			"The leader is a new replica. Before Kafka 2.7, brokers report a change of "
			"the ISR up to a minute late, so an original replica may no longer be in "
			"sync.");
	if (serving.n == 1)
		risk = arena_printf(out->ar,
			" Only broker %d has all records, so its failure loses data.",
			serving.v[0]);
	for (size_t i = 0; i < entry->n_replicas; i++) {
		int32_t id = entry->replicas[i];
		bool is_down = cluster_broker_alive(cl, id) == KNOW_ABSENT;
		const char *state =
			partition_is_offline_on(pt, id) ? "in an offline log dir" : "not in sync";

		if (!ids_has(serving.v, serving.n, id))
			plan_report(out, entry, SEVERITY_WARNING,
				is_down ? "dead-original" : "out-of-sync",
				"The original replica on broker %d is %s. After the cancel, the "
				"partition is under-replicated.%s",
				id, is_down ? "down" : state, risk)
				->broker = id;
	}
	ids_fini(&serving);
}

/* Kafka's cancel can change the order, and Kafka refuses each new list with a cordoned broker. */
static void check_cordons(
	struct plan *out, const struct plan_entry *entry, const struct cluster *cl)
{
	int32_t left[REPLICAS_MAX];
	size_t n_left = partition_origin(part_lookup(cl, entry), left);

	if (ids_same(left, n_left, entry->replicas, entry->n_replicas))
		return;
	for (size_t i = 0; i < entry->n_replicas; i++) {
		const struct broker *br = cluster_broker_find(cl, entry->replicas[i]);

		if (!br || !disks_are_cordoned(br->disks))
			continue;
		plan_report(out, entry, SEVERITY_WARNING, "order-cordoned",
			"Broker %d is cordoned, so kafops can't restore the order %s after the "
			"cancel. Lift the cordon first, or lift it later and repeat the cancel.",
			br->id, ids_text(entry->replicas, entry->n_replicas, out->ar))
			->broker = br->id;
		return;
	}
}

static void check_dirs(struct plan *out, const struct plan_entry *entry, const struct cluster *cl)
{
	const struct partition *pt = part_lookup(cl, entry);

	for (size_t i = 0; i < pt->n_replicas; i++) {
		int32_t id = pt->ids[i];
		struct replica_logs logs = part_logs(cl, entry, id);

		if (!logs.future || ids_has(partition_adding(pt), pt->n_adding, id))
			continue;
		if (!logs.br->up || !logs.current)
			plan_report(out, entry, SEVERITY_WARNING, "dir-offline",
				"Broker %d %s, so its move between log dirs can't be cancelled. "
				"After the broker's restart, Kafka may continue the move without a "
				"throttle.",
				id, logs.br->up ? "has an offline log dir" : "is down")
				->broker = id;
		else
			plan_report(out, entry, SEVERITY_WARNING, "cleaning-off",
				"After the cancel, retention and compaction stay off for this "
				"replica until broker %d restarts. Its disk use grows, and expired "
				"records stay. A move that finishes doesn't cause this.",
				id)
				->broker = id;
	}
}

static void add_open_parts(struct plan *out, const struct plan *partitions, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct plan_entry *entry = &run->parts[i].original;

		if (run->parts[i].state < PART_DONE &&
			(!partitions || plan_find(partitions, entry->topic, entry->partition)))
			plan_set(out, entry);
	}
}

/* Adds the brokers that keep their partial copy after a cancel. */
static void add_keepers(struct ids *out, const struct cluster *cl, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_adding; i++) {
		const struct broker *br = cluster_broker_find(cl, partition_adding(pt)[i]);

		if (br && broker_keeps_cancelled_copies(br))
			ids_add(out, br->id);
	}
}

static void check_partition(struct plan *out, const struct plan_entry *entry,
	const struct cluster *cl, struct ids *keepers)
{
	const char *kind, *refusal = part_cancel_refusal(cl, entry, &kind);
	const struct partition *pt = part_lookup(cl, entry);

	if (refusal) {
		plan_report(out, entry, SEVERITY_ERROR, kind, "%s", refusal);
		return;
	}
	if (partition_is_moving(pt)) {
		check_originals(out, entry, cl);
		check_cordons(out, entry, cl);
		add_keepers(keepers, cl, pt);
	}
	check_dirs(out, entry, cl);
}

static void note_moved_leaders(struct plan *out, const struct run_facts *fa)
{
	size_t n = 0;

	for (size_t i = 0; i < out->n; i++) {
		const struct plan_entry *entry = &out->v[i];
		const struct run *run = part_other_run(fa, entry);
		const struct partition *pt = part_lookup(fa->cl, entry);

		if (run && pt && run_find(run, entry->topic, entry->partition)->has_moved_leader &&
			pt->leader != entry->replicas[0])
			n++;
	}
	if (n > 0)
		plan_report(out, NULL, SEVERITY_INFO, "leaders-stay",
			"The run has moved the leader of %s, and the cancel leaves it there. To "
			"elect the preferred leaders afterwards, use kafops elect.",
			str_counted(out->ar, n, "partition"));
}

struct plan *run_check_cancel(const struct plan *partitions, const struct run_facts *fa)
{
	struct plan *out = part_list_moving(partitions, fa->cl);
	struct ids keepers = { 0 };
	int32_t ids[REPLICAS_MAX];
	size_t n_unordered = 0;

	part_check_cluster(out, fa->cl);
	for (size_t i = 0; i < fa->n_others; i++)
		add_open_parts(out, partitions, fa->others[i]);
	for (size_t i = 0; i < out->n; i++) {
		struct plan_entry entry = out->v[i];
		const struct partition *pt = part_lookup(fa->cl, &entry);

		if (pt && entry.n_replicas == 0) {
			entry.n_replicas = partition_origin(pt, ids);
			entry.replicas = ids;
			plan_set(out, &entry);
			n_unordered += partition_is_moving(pt) && entry.n_replicas > 1;
		}
		if (pt)
			check_partition(out, &entry, fa->cl, &keepers);
	}
	if (!partitions && unlisted_moves(fa->cl, BROKER_NONE) > 0)
		plan_report(out, NULL, SEVERITY_WARNING, "unlisted-moves",
			"The cancel leaves out %s of topics that " UNLISTED_WHY ".",
			str_counted(out->ar, unlisted_moves(fa->cl, BROKER_NONE), "move"));
	if (n_unordered > 0)
		plan_report(out, NULL, SEVERITY_WARNING, "order-unknown",
			"No run file has the original replicas of %s. After the cancel, their "
			"order and the preferred leader may differ.",
			str_counted(out->ar, n_unordered, "partition"));
	note_moved_leaders(out, fa);
	ids_sort(&keepers);
	if (keepers.n > 0)
		plan_report(out, NULL, SEVERITY_WARNING, "data-stays",
			"On Kafka 2.6.0 to 3.4.0 a cancel frees no space. The data copied so far "
			"stays on broker%s %s.",
			keepers.n > 1 ? "s" : "", ids_text(keepers.v, keepers.n, out->ar));
	ids_fini(&keepers);
	return out;
}
