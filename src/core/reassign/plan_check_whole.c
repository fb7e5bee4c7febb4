/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for a plan as a whole. They read the sums, never the entries. */
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "plan_check_impl.h"

static const char *partitions_text(struct report *rp, size_t n)
{
	return str_counted(rp->ar, n, "partition");
}

static void check_other_cluster(struct report *rp, const struct plan_check *ck)
{
	if (ck->n_missing_topics * 2 > ck->n_topics && report_found(rp, KIND_OTHER_CLUSTER))
		report_text(rp, BROKER_NONE, NULL,
			"The plan may belong to another cluster. Topics of the plan that don't "
			"exist here: %zu of %zu.",
			ck->n_missing_topics, ck->n_topics);
}

/* Whether the goal has reported that the broker keeps the topics that aren't selected. */
static bool is_explained(const struct plan *plan, int32_t broker)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].broker == broker &&
			str_same(plan->findings[i].kind, "not-selected"))
			return true;
	return false;
}

static void check_emptied(struct report *rp, const struct plan_check *ck, int32_t id)
{
	const struct broker *br = cluster_broker_find(ck->fa->cl, id);
	size_t n = br ? loads_final_replicas(ck->loads, br) : 0;
	size_t n_leaving = n > 0 ? plan_leaving_replicas(ck->fa->cl, id) : 0;

	if (n > n_leaving && !is_explained(ck->plan, id) && report_found(rp, KIND_BROKER_NOT_EMPTY))
		report_text(rp, id, NULL,
			"Broker %d still has %s after this plan. To empty the broker, make the "
			"plan again for all topics.",
			id, partitions_text(rp, n - n_leaving));
}

/* After edits, or with new partitions, "drain 8,9" and "replace 8=11" may miss their goal. */
static void check_goal(struct report *rp, const struct plan_check *ck)
{
	const char *goal = ck->plan->goal;
	char digits[UNITS_TEXT_MAX];
	int64_t id;

	if (!goal || ck->by_severity[SEVERITY_ERROR] ||
		!(str_starts(goal, "drain ") || str_starts(goal, "replace ")))
		return;
	for (const char *at = strchr(goal, ' '); at; at = strchr(at + 1, ','))
		if (str_copyn(digits, sizeof(digits), at + 1, strcspn(at + 1, ",= ")) &&
			str_to_i64(digits, 0, INT32_MAX, &id))
			check_emptied(rp, ck, (int32_t)id);
}

static void check_controller(struct report *rp, const struct cluster *cl)
{
	if (cluster_in_migration(cl)) {
		if (report_found(rp, KIND_KRAFT_MIGRATION))
			report_text(rp, BROKER_NONE, NULL,
				"The cluster is migrating to KRaft. The check used ZooKeeper's "
				"data, which may be behind the KRaft controller's.");
	} else if (cl->controller_fact.know == KNOW_ABSENT || cluster_controller_is_denied(cl)) {
		if (report_found(rp, KIND_NO_CONTROLLER))
			report_text(rp, BROKER_NONE, NULL,
				"The cluster has no active controller. No reassignment starts "
				"until there is one.");
	}
}

static void check_other_moves(struct report *rp, const struct plan_check *ck)
{
	size_t n = topic_count(&ck->fa->cl->totals, PT_MOVING);

	n = n > ck->requested->n ? n : ck->requested->n;
	if (n > 0 && report_found(rp, KIND_OTHER_MOVES))
		report_text(rp, BROKER_NONE, NULL,
			"Kafka is reassigning %s now. The forecast doesn't include what is left to "
			"copy. To run the plan at the same time, you need --additional.",
			partitions_text(rp, n));
}

static void check_throttle(struct report *rp, const struct plan_check *ck)
{
	const struct plan_settings *settings = &ck->fa->settings;
	bool is_chosen =
		settings->within > 0 && !ck->by_mark[MARK_UNSIZED] && !ck->by_mark[MARK_UNREAD];

	if (ck->by_mark[MARK_ADDS] && settings->throttle <= 0 && !is_chosen &&
		report_found(rp, KIND_NO_THROTTLE))
		report_text(rp, BROKER_NONE, NULL,
			"%s. Copies at full speed can slow down clients. Set a rate (--throttle).",
			settings->within > 0
				? "Can't choose a throttle for the given time without sizes"
				: "No throttle is set");
	if (ck->by_mark[MARK_CHANGES_DIR] && settings->dir_throttle <= 0 &&
		report_found(rp, KIND_NO_THROTTLE))
		report_text(rp, BROKER_NONE, NULL,
			"No throttle is set for copies between log dirs. They can slow down the "
			"disks. Set a rate (--replica-alter-log-dirs-throttle).");
}

/* The first of ZooKeeper's nodes that the rules need and don't have, or NULL. */
static const char *unread_node(const struct cluster *cl)
{
	if (!cluster_brokers_are_known(cl))
		return "whether the brokers are up, because /brokers/ids";
	if (!fact_is_known(&cl->markers_fact))
		return "whether topics are queued for deletion, because /admin/delete_topics";
	if (!fact_is_known(&cl->reassign_fact))
		return "whether partitions are moving, because /admin/reassign_partitions";
	return NULL;
}

static void check_known(struct report *rp, const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;
	const size_t *n = ck->by_mark;

	if (cluster_is_stale(cl) && report_found(rp, KIND_STALE))
		report_text(rp, BROKER_NONE, NULL,
			"%s Check the plan again when the data is up to date.",
			cl->loaded_once ? "The data from ZooKeeper is stale."
					: "kafops hasn't read the whole cluster from ZooKeeper.");
	if (unread_node(cl) && report_found(rp, KIND_NOT_CHECKED))
		report_text(rp, BROKER_NONE, NULL, "Not checked: %s wasn't read.", unread_node(cl));
	if (n[MARK_UNREAD] && report_found(rp, KIND_NOT_CHECKED))
		report_text(rp, BROKER_NONE, NULL,
			"Not checked: %s whose present replicas are unknown.",
			partitions_text(rp, n[MARK_UNREAD]));
	if (n[MARK_UNSIZED] && report_found(rp, KIND_SIZES_UNKNOWN))
		report_text(rp, BROKER_NONE, NULL,
			"The size of %s is unknown, because no broker has reported it. Not "
			"checked: whether these copies fit on the disks.",
			partitions_text(rp, n[MARK_UNSIZED]));
	if (n[MARK_NO_MIN_ISR] && report_found(rp, KIND_MIN_ISR_UNKNOWN))
		report_text(rp, BROKER_NONE, NULL,
			"min.insync.replicas is unknown for %s. Not checked: whether the plan "
			"leaves enough replicas.",
			partitions_text(rp, n[MARK_NO_MIN_ISR]));
}

static void check_fill(
	struct report *rp, int32_t broker, const char *path, const struct dir_use *use)
{
	double percent = 100.0 * (double)use->peak / (double)use->volume.total;
	bool is_full = percent > PLAN_FULL_PERCENT;
	char peak[UNITS_TEXT_MAX], total[UNITS_TEXT_MAX];

	if ((is_full || use->peak > use->volume.limit) &&
		report_found(rp, is_full ? KIND_DIR_FULL : KIND_DIR_NEARLY_FULL)) {
		const char *advice = arena_printf(rp->ar,
			" The limit is %d %%. Choose other log dirs or brokers, or free space "
			"first.",
			PLAN_FULL_PERCENT);

		report_text(rp, broker, NULL,
			"Broker %d %s reaches %.0f %% during the copy (%s of %s).%s", broker, path,
			percent, units_bytes(peak, use->peak),
			units_bytes(total, use->volume.total), is_full ? advice : "");
	}
}

/* Returns false if a log dir that receives a replica has no known size. */
static bool check_dirs(struct report *rp, const struct plan_check *ck, const struct broker *br)
{
	struct dir_use *uses = loads_use(ck->loads, ck->fa, br);
	bool knows_volumes = true;

	for (size_t d = 0; d < br->disks->n_dirs; d++)
		if (uses[d].receives && uses[d].volume.total > 0)
			check_fill(rp, br->id, br->disks->dirs[d].path, &uses[d]);
		else if (uses[d].receives)
			knows_volumes = false;
	mem_free(&uses);
	return knows_volumes;
}

/* KAFKA-13972. It needs the protocol of 2.6, and brokers don't report their patch version. */
static bool keeps_cancelled_copies(const struct broker *br)
{
	return broker_protocol_version(br) >= KAFKA_VERSION(2, 6) &&
		broker_least_version(br) <= KAFKA_VERSION(3, 4);
}

/* Reports once for all `brokers`, which go between the two texts. Frees the list. */
static void report_brokers(struct report *rp, enum kind kind, struct ids *brokers,
	const char *before, const char *after)
{
	if (brokers->n > 0 && report_found(rp, kind))
		report_text(rp, brokers->n == 1 ? brokers->v[0] : BROKER_NONE, NULL,
			"%s broker%s %s. %s", before, brokers->n == 1 ? "" : "s",
			report_ids(rp, brokers), after);
	ids_fini(brokers);
}

static void check_targets(struct report *rp, const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;
	struct ids no_dirs = { 0 }, no_volume = { 0 }, offline = { 0 }, keeping = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool gains = loads_count(ck->loads, br->id, STEP_ADD) > 0 &&
			cluster_broker_alive(cl, br->id) != KNOW_ABSENT;
		bool has_dirs = br->disks && br->disks->n_dirs > 0;

		if (!gains && loads_count(ck->loads, br->id, STEP_DIR_IN) == 0)
			continue;
		if (!has_dirs || br->disks_fact.know != KNOW_PRESENT ||
			br->link.state == LINK_FAILED || cluster_broker_is_silent(cl, br))
			ids_push(&no_dirs, br->id);
		if (has_dirs && !check_dirs(rp, ck, br))
			ids_push(&no_volume, br->id);
		if (gains && has_dirs && disks_offline(br->disks) && !plan_refuses_replicas(br))
			ids_push(&offline, br->id);
		if (gains && keeps_cancelled_copies(br))
			ids_push(&keeping, br->id);
	}
	report_brokers(rp, KIND_DIRS_UNKNOWN, &no_dirs, "The log dirs are unknown or stale on",
		"Not checked: whether the log dirs exist, are online and have room now.");
	report_brokers(rp, KIND_VOLUME_UNKNOWN, &no_volume, "The disk size is unknown on",
		"Not checked: whether the copies fit. Before Kafka 3.3, give the size with "
		"--log-dir-size.");
	report_brokers(rp, KIND_TARGET_HAS_OFFLINE_DIR, &offline, "A log dir is offline on",
		"New replicas go to the other log dirs and can't be moved between them.");
	report_brokers(rp, KIND_CANCEL_LEAVES_DATA, &keeping,
		"If you cancel a move, its data may stay on",
		"Kafka 2.6.0 to 3.4.0 doesn't delete a cancelled copy.");
}

/*
 * A new leader epoch ends a move between log dirs that still has 0 bytes, and Kafka's tool causes
 * a new epoch by also sending the replica list. Seen on 2.5.1 and 2.8.2, not on 3.9.1.
 * A restart of the broker isn't a reliable cure.
 */
static void check_dir_moves(struct report *rp, const struct plan_check *ck)
{
	struct ids old = { 0 };

	for (size_t i = 0; i < ck->fa->cl->n_brokers; i++) {
		const struct broker *br = ck->fa->cl->brokers[i];

		if (br->disks && loads_count(ck->loads, br->id, STEP_DIR_IN) > 0 &&
			broker_least_version(br) < KAFKA_VERSION(3, 9))
			ids_push(&old, br->id);
	}
	report_brokers(rp, KIND_DIR_MOVE_MAY_STALL, &old,
		"With kafka-reassign-partitions, copies between log dirs may stay at 0 bytes on",
		"Kafka 2.5 and 2.8 have this bug; 3.9 doesn't. To retry such a copy, request the "
		"replica's present log dir with that tool, then run the plan again. This may "
		"take several rounds.");
}

void check_whole_rules(struct report *rp, const struct plan_check *ck)
{
	if (ck->n_rows == 0)
		return;
	check_other_cluster(rp, ck);
	check_goal(rp, ck);
	check_targets(rp, ck);
	check_dir_moves(rp, ck);
	check_known(rp, ck);
	check_throttle(rp, ck);
	if (ck->by_mark[MARK_CHANGED]) {
		check_controller(rp, ck->fa->cl);
		check_other_moves(rp, ck);
	} else if (!ck->by_severity[SEVERITY_ERROR] && report_found(rp, KIND_NO_CHANGE)) {
		report_text(rp, BROKER_NONE, NULL,
			"The plan equals the present assignment. There is nothing to do.");
	}
}
