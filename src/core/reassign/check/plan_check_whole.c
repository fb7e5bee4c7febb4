/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for a plan as a whole. They read the sums, not the entries. */
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"
#include "core/configs/owners.h"
#include "core/strays/strays.h"
#include "plan_check_impl.h"

static const char *partitions_text(struct report *rp, size_t n)
{
	return str_counted(rp->ar, n, "partition");
}

static void check_other_cluster(struct report *rp, const struct plan_check *ck)
{
	if (ck->n_missing_topics * 2 > ck->n_topics)
		REPORT(rp, KIND_OTHER_CLUSTER, BROKER_NONE, NULL,
			"The plan may belong to another cluster. Topics of the plan that don't "
			"exist here: %zu of %zu.",
			ck->n_missing_topics, ck->n_topics);
}

static void check_controller(struct report *rp, const struct cluster *cl)
{
	if (cluster_in_migration(cl))
		REPORT(rp, KIND_KRAFT_MIGRATION, BROKER_NONE, NULL,
			"The cluster is migrating to KRaft. The check used ZooKeeper's "
			"data, which may be behind the KRaft controller's.");
	else if (cl->controller_fact.know == KNOW_ABSENT || cluster_controller_is_denied(cl))
		REPORT(rp, KIND_NO_CONTROLLER, BROKER_NONE, NULL,
			"The cluster has no active controller. No reassignment starts "
			"until there is one.");
}

static bool changes_factor(const struct plan_check *ck)
{
	void *value;

	for (struct map_iter it = map_iter(ck->topics); map_next(&it, NULL, &value);) {
		const struct topic_sums *sums = value;

		if (sums->change.sum != 0)
			return true;
	}
	return ck->n_shrunk > 0;
}

static void check_owners(struct report *rp, const struct plan_check *ck)
{
	for (const struct owner *ow = NULL; (ow = owner_next(ck->fa->cl, ow));) {
		const char *of_moves = ow->warnings[OWNED_MOVES];
		const char *of_factor = ow->warnings[OWNED_FACTOR];

		if (of_factor && changes_factor(ck))
			REPORT(rp, KIND_OWNER, BROKER_NONE, NULL, "%s %s", of_moves, of_factor);
		else if (of_moves)
			REPORT(rp, KIND_OWNER, BROKER_NONE, NULL, "%s", of_moves);
	}
}

static void check_other_moves(struct report *rp, const struct plan_check *ck)
{
	size_t n = topic_count(&ck->fa->cl->totals, PT_MOVING) +
		unlisted_moves(ck->fa->cl, BROKER_NONE);

	n = n > ck->requested->n ? n : ck->requested->n;
	if (n > 0)
		REPORT(rp, KIND_OTHER_MOVES, BROKER_NONE, NULL,
			"Kafka is reassigning %s now. The forecast time doesn't include what is "
			"left to copy. To run the plan at the same time, %s.",
			partitions_text(rp, n),
			plan_term(ck->fa, "you need --additional", "check the box Others"));
}

/* Names an internal topic if there is one, because the operator may not have thought of it. */
static void check_fewer_replicas(struct report *rp, const struct plan_check *ck)
{
	const struct goal *only = ck->plan->goal.only;
	const struct topic *example = NULL;
	size_t n_topics = 0;

	if (ck->n_shrunk == 0 || !report_found(rp, KIND_FEWER_REPLICAS))
		return;
	for (size_t i = 0; i < ck->fa->cl->n_topics; i++) {
		const struct topic *tp = ck->fa->cl->topics[i];
		const struct topic_sums *sums = map_find(ck->topics, tp->name);

		if (!sums || sums->n_shrunk == 0)
			continue;
		n_topics++;
		if (!example || (tp->internal && !example->internal))
			example = tp;
	}
	report_text(rp, BROKER_NONE, NULL,
		"The plan lowers the replication factor of %s in %s%s %s. Kafka deletes the "
		"dropped replicas, so it takes fewer failures to lose data or stop producers.%s",
		partitions_text(rp, ck->n_shrunk),
		n_topics > 1 ? str_counted(rp->ar, n_topics, "topic") : "topic",
		n_topics > 1 ? ", including" : "", example ? example->name : "?",
		n_topics > 1 && only && only->factor > 0
			? plan_term(ck->fa, " To change only some topics, select them (--topic).",
				  " To change only some topics, use the field Topics.")
			: "");
}

/* One broker gets all the leaders, or most of them and twice as many as any broker has now. */
bool gathers_leaders(const struct plan_check *ck)
{
	enum { FEW_LEADERS = 2 };
	struct leader_spread spread = loads_leader_spread(ck->loads);
	size_t n = spread.n_then;

	if (ck->plan->goal.sets_leaders || n <= FEW_LEADERS || n <= spread.most_now)
		return false;
	return n >= spread.total || (n * 2 > spread.total && n >= spread.most_now * 2);
}

static void check_leader_spread(struct report *rp, const struct plan_check *ck)
{
	struct leader_spread spread = loads_leader_spread(ck->loads);

	if (!gathers_leaders(ck))
		return;
	REPORT(rp, KIND_LEADERS_ON_ONE_BROKER, spread.broker, NULL,
		"Broker %d becomes the preferred leader of %zu of the plan's %s, and gets "
		"their client traffic. The first broker of a list leads, so vary the "
		"order.",
		spread.broker, spread.n_then, partitions_text(rp, spread.total));
}

/* The only rule that reads the entries, through the forecast. */
static void check_within(struct report *rp, const struct plan_check *ck)
{
	dur_ms within = ck->fa->settings.within;
	const char *why = NULL;

	if (within <= 0 || (rp->fn && rp->severity != kind_severity(KIND_WITHIN_MISSED)))
		return;
	struct arena *ar = arena_new(0);
	struct forecast fc = forecast_of_traffic(ck, ar);

	if (fc.is_blocked)
		why = "A move waits for a replica or a leader.";
	else if (fc.never || fc.seconds_min > within / 1000 || fc.seconds_max > within / 1000)
		why = fc.limit.setting
			? "Allow more time, or raise the throttle that is already set."
			: "Allow the time that the forecast shows.";
	if (why)
		REPORT(rp, KIND_WITHIN_MISSED, BROKER_NONE, NULL,
			"The plan may not finish within %s. %s", UNITS_DUR(within), why);
	arena_free(&ar);
}

static void check_sizes_apply(struct report *rp, const struct plan_facts *fa)
{
	for (size_t i = 0; i < fa->settings.n_sizes; i++) {
		const struct dir_size *size = &fa->settings.sizes[i];

		if (!cluster_may_use_size(fa->cl, size))
			REPORT(rp, KIND_SIZE_UNUSED, size->broker, NULL,
				"The size for %d:%s isn't used, because there is no such %s. "
				"Correct --log-dir-size or the profile.",
				size->broker, size->path ? size->path : "",
				cluster_broker_find(fa->cl, size->broker) ? "log dir" : "broker");
	}
}

static void report_unread(struct report *rp, const char *question, const char *node)
{
	REPORT(rp, KIND_NOT_CHECKED, BROKER_NONE, NULL,
		"Not checked: whether %s, because %s wasn't read.", question, node);
}

static void check_freshness(struct report *rp, const struct cluster *cl)
{
	struct evidence evidence = evidence_for(cl, EVIDENCE_SOURCE);
	const char *what = "kafops hasn't read the whole cluster from ZooKeeper.";

	if (!evidence.gap || !report_found(rp, KIND_STALE))
		return;
	if (evidence.gap != GAP_NO_SESSION)
		what = arena_printf(rp->ar, "The data is stale: %s.", evidence.reason);
	else if (cluster_was_read(cl))
		what = "The data from ZooKeeper is stale.";
	report_text(rp, BROKER_NONE, NULL, "%s Check the plan again when the data is up to date.",
		what);
}

static void check_unread(struct report *rp, const struct cluster *cl)
{
	if (!cluster_shows_moves(cl))
		REPORT(rp, KIND_NOT_CHECKED, BROKER_NONE, NULL,
			"Not checked: whether partitions are moving. Cause: %s.",
			cluster_moves_failure(cl) ? cluster_moves_failure(cl)
						  : "the controller hasn't answered yet");
	if (znode_is_unread(cl, &cl->broker_ids_fact))
		report_unread(rp, "the brokers are up", "/brokers/ids");
	if (znode_is_unread(cl, &cl->zk.markers_fact))
		report_unread(rp, "topics are queued for deletion", "/admin/delete_topics");
	if (znode_is_unread(cl, &cl->zk.reassign_fact) && cl->reassigning_fact.know != KNOW_PRESENT)
		report_unread(rp, "partitions are moving", "/admin/reassign_partitions");
}

static void check_known(struct report *rp, const struct plan_check *ck)
{
	const size_t *n = ck->by_mark;
	struct ids no_rack = plan_unknown_racks(ck->fa->cl);

	report_brokers(rp, KIND_RACK_UNKNOWN, &no_rack,
		"Can't read the registration, and so the rack, of",
		"Not checked: whether replicas share a rack. Check the access to /brokers/ids.");
	if (n[MARK_UNREAD])
		REPORT(rp, KIND_NOT_CHECKED, BROKER_NONE, NULL,
			"Not checked: %s whose current replicas are unknown.",
			partitions_text(rp, n[MARK_UNREAD]));
	if (n[MARK_UNSIZED])
		REPORT(rp, KIND_SIZES_UNKNOWN, BROKER_NONE, NULL,
			"The size of %s is unknown, because no broker has reported it. Not "
			"checked: whether these copies fit on the disks.",
			partitions_text(rp, n[MARK_UNSIZED]));
	if (n[MARK_TIERED])
		REPORT(rp, KIND_TIERED, BROKER_NONE, NULL,
			"For %s, Kafka copies at most the local bytes, which the forecast counts. "
			"Such a copy begins only while remote storage works.",
			str_counted(rp->ar, n[MARK_TIERED], "tiered partition"));
	if (n[MARK_NO_MIN_ISR])
		REPORT(rp, KIND_MIN_ISR_UNKNOWN, BROKER_NONE, NULL,
			"min.insync.replicas is unknown for %s%s. Not checked: whether the plan "
			"stops clients.",
			partitions_text(rp, n[MARK_NO_MIN_ISR]),
			cluster_was_read(ck->fa->cl) || behaviour_of(ck->fa->cl)->is_polled
				? ""
				: ", because topic overrides are in ZooKeeper");
}

static void check_fill(
	struct report *rp, int32_t broker, const char *path, const struct dir_use *use)
{
	double percent = 100.0 * (double)use->peak / (double)use->volume.total;
	bool is_full = percent > PLAN_FULL_PERCENT;

	if ((is_full || use->peak > use->volume.limit) &&
		report_found(rp, is_full ? KIND_DIR_FULL : KIND_DIR_NEARLY_FULL)) {
		const char *advice = arena_printf(rp->ar,
			" The limit is %d %%. Choose other log dirs or brokers, or free space "
			"first.",
			PLAN_FULL_PERCENT);

		report_text(rp, broker, NULL,
			"Broker %d %s reaches %d %% during the copy (%s of %s).%s", broker, path,
			disk_percent(use->peak, use->volume.total), UNITS_BYTES(use->peak),
			UNITS_BYTES(use->volume.total), is_full ? advice : "");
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

static void check_targets(struct report *rp, const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;
	struct ids no_dirs = { 0 }, no_volume = { 0 }, offline = { 0 }, keeping = { 0 };
	struct ids unsupported = { 0 };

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
		if (gains && has_dirs && disks_offline(br->disks) &&
			!broker_may_refuse_replicas(br))
			ids_push(&offline, br->id);
		if (gains && broker_keeps_cancelled_copies(br))
			ids_push(&keeping, br->id);
		if (broker_hides_failed_dirs(br))
			ids_push(&unsupported, br->id);
	}
	report_brokers(rp, KIND_DIRS_UNKNOWN, &no_dirs, "The log dirs are unknown or stale on",
		behaviour_of(cl)->has_cordons
			? "Not checked: whether the log dirs exist, are online, aren't cordoned "
			  "and have room now."
			: "Not checked: whether the log dirs exist, are online and have room now, "
			  "and whether they have old copies, which can expose data.");
	report_brokers(rp, ck->fa->is_in_form ? KIND_VOLUME_CAVEAT : KIND_VOLUME_UNKNOWN,
		&no_volume, "The disk size is unknown on",
		plan_term(ck->fa,
			"Not checked: whether the copies fit. Before Kafka 3.3, give the size with "
			"--log-dir-size.",
			"Not checked: whether the copies fit. Before Kafka 3.3, the profile can "
			"give the size."));
	report_brokers(rp, KIND_TARGET_HAS_OFFLINE_DIR, &offline, "A log dir is offline on",
		"New replicas go to the other log dirs and can't be moved between them.");
	report_brokers(rp, KIND_DIRS_UNSUPPORTED, &unsupported,
		"Before Kafka 3.7, KRaft doesn't support the several log dirs of",
		"If a log dir fails, its partitions get no new leader until the broker stops.");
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

	if (ck->fa->is_for_run || ck->fa->is_in_form ||
		!behaviour_of(ck->fa->cl)->may_break_dir_moves)
		return;
	for (size_t i = 0; i < ck->fa->cl->n_brokers; i++) {
		const struct broker *br = ck->fa->cl->brokers[i];

		if (br->disks && loads_count(ck->loads, br->id, STEP_DIR_IN) > 0 &&
			broker_may_stall_dir_moves(br))
			ids_push(&old, br->id);
	}
	report_brokers(rp, KIND_DIR_MOVE_MAY_STALL, &old,
		"With kafka-reassign-partitions, copies between log dirs may stay at 0 bytes on",
		"Kafka 2.5 and 2.8 have this bug; 3.9 doesn't. To retry such a copy, request the "
		"replica's current log dir with that tool, then run the plan again. This may take "
		"several rounds. A run with kafops retries by itself.");
}

/*
 * From 2.6 on, Kafka's tool creates a replica in any log dir and moves it at once. The move can
 * stall, or the broker writes partition.metadata to the old folder and takes the log dir offline.
 * Seen on 2.8.2, not on 2.5.1 and 3.9.1.
 */
void check_named_dirs(struct report *rp, const struct plan_check *ck)
{
	struct ids unsafe = { 0 };

	if (ck->fa->is_for_run || !behaviour_of(ck->fa->cl)->may_break_dir_moves)
		return;
	for (size_t i = 0; i < ck->fa->cl->n_brokers; i++) {
		const struct broker *br = ck->fa->cl->brokers[i];

		if (broker_breaks_named_dirs(br) && loads_count(ck->loads, br->id, COUNT_NAMED) > 0)
			ids_push(&unsafe, br->id);
	}
	report_brokers(rp, KIND_NAMED_DIR_UNSAFE, &unsafe,
		"With kafka-reassign-partitions, this plan can take a log dir offline or leave "
		"copies stuck on",
		"Kafka 2.8 has this bug if a plan names the log dir of a new replica; 3.9 doesn't. "
		"For that tool, give new replicas the log dir \"any\" (--any-log-dir). A run with "
		"kafops avoids the bug.");
}

static void add_strays(struct strays *strays, struct arena *ar, const struct cluster *cl,
	const struct plan_entry *entry)
{
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = topic_partition_find(tp, entry->partition);

	for (size_t i = 0; pt && i < pt->n_replicas; i++)
		if (!plan_entry_has(entry, pt->ids[i]))
			strays_add(strays, ar, stray_of(cl, tp, pt, pt->ids[i]));
}

static void check_strays(struct report *rp, const struct plan_check *ck)
{
	struct strays strays = { 0 };
	struct arena *ar;

	if (!strays_are_possible(ck->fa->cl))
		return;
	ar = arena_new(0);
	for (size_t i = 0; i < ck->plan->n; i++)
		add_strays(&strays, ar, ck->fa->cl, &ck->plan->v[i]);
	for (size_t i = 0; i < strays.n; i++)
		REPORT(rp, KIND_STRAY_FOLDERS, strays.v[i].broker, NULL,
			"%s After a run, kafops deletions shows what to remove.",
			stray_warning(ar, &strays.v[i]));
	arena_free(&ar);
}

static void announce_cancel(struct report *rp, const struct plan_check *ck)
{
	if (ck->by_mark[MARK_MAY_STOP])
		REPORT(rp, KIND_MAY_CANCEL, BROKER_NONE, NULL,
			"If min.insync.replicas rises during the move of %s, clients stop. kafops "
			"then cancels that move, but only while it drives the run.",
			partitions_text(rp, ck->by_mark[MARK_MAY_STOP]));
}

#define ELECTION_RISK " Producers without acks=all can then lose their last records."

/* "Up to", because the throttle and the ISR at that moment decide. */
static void announce_elections(struct report *rp, const struct plan_check *ck)
{
	const struct plan_settings *settings = &ck->fa->settings;
	size_t n = 0;

	for (size_t at = 0; ck->by_mark[MARK_ELECTS_EARLY] && at < ck->n_rows; at++)
		n += row_elects_early(ck, ck->rows[at], settings->throttle);
	if (ck->by_mark[MARK_NEW_LEADER] == 0)
		return;
	if (n == 0)
		REPORT(rp, KIND_LEADER_CHANGES, BROKER_NONE, NULL,
			"The leader changes in %s." ELECTION_RISK,
			partitions_text(rp, ck->by_mark[MARK_NEW_LEADER]));
	else if (n == ck->by_mark[MARK_NEW_LEADER])
		REPORT(rp, KIND_EARLY_LEADERS, BROKER_NONE, NULL,
			"The leader changes in %s, possibly as the copy begins." ELECTION_RISK,
			partitions_text(rp, n));
	else
		REPORT(rp, KIND_EARLY_LEADERS, BROKER_NONE, NULL,
			"The leader changes in %s: in up to %s as the copy begins, and in the "
			"others at the end of their moves." ELECTION_RISK,
			partitions_text(rp, ck->by_mark[MARK_NEW_LEADER]), UNITS_COUNT((int64_t)n));
}

/* The checks for harm still judge the preferred leader, because Kafka may elect it later. */
static void announce_kept_leaders(struct report *rp, const struct plan_check *ck)
{
	if (ck->by_mark[MARK_LEADER_STAYS])
		REPORT(rp, KIND_LEADERS_STAY, BROKER_NONE, NULL,
			"With --no-elect, the run keeps the leader of %s. Kafka can still elect "
			"the preferred leader later, if auto.leader.rebalance.enable is on.",
			partitions_text(rp, ck->by_mark[MARK_LEADER_STAYS]));
}

void check_whole_rules(struct report *rp, const struct plan_check *ck)
{
	check_sizes_apply(rp, ck->fa);
	check_whole_goal(rp, ck);
	check_layout_rules(rp, ck);
	if (ck->n_rows == 0)
		return;
	check_other_cluster(rp, ck);
	check_fewer_replicas(rp, ck);
	check_whole_defaults(rp, ck);
	check_leader_spread(rp, ck);
	check_targets(rp, ck);
	check_dir_moves(rp, ck);
	check_strays(rp, ck);
	check_freshness(rp, ck->fa->cl);
	check_unread(rp, ck->fa->cl);
	check_known(rp, ck);
	check_throttle_rules(rp, ck);
	check_traffic_rules(rp, ck);
	check_within(rp, ck);
	announce_cancel(rp, ck);
	announce_elections(rp, ck);
	announce_kept_leaders(rp, ck);
	if (ck->by_mark[MARK_CHANGED]) {
		check_controller(rp, ck->fa->cl);
		check_owners(rp, ck);
		if (!ck->fa->is_for_run) /* the start of a run checks them */
			check_other_moves(rp, ck);
	} else if (!ck->by_severity[SEVERITY_ERROR]) {
		REPORT(rp, KIND_NO_CHANGE, BROKER_NONE, NULL,
			"The plan equals the current assignment. There is nothing to do.");
	}
}
