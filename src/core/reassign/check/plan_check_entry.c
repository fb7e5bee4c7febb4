/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for one entry of a plan. */
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "plan_check_impl.h"

/* The search for a similar name reads all topics, so only the first findings get it. */
enum { SUGGESTIONS_MAX = 20 };

#define BRIEF(...) arena_printf(rp->ar, __VA_ARGS__)

static const char *live_brokers(struct report *rp, const struct cluster *cl)
{
	struct ids live = { arena_alloc(rp->ar, (cl->n_brokers + 1) * sizeof(int32_t)), 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			live.v[live.n++] = cl->brokers[i]->id;
	return live.n ? report_ids(rp, &live) : "none";
}

static const char *online_dirs(struct report *rp, const struct disks *ds)
{
	SCOPED_STRBUF(text);

	for (size_t d = 0; d < ds->n_dirs; d++)
		if (!disk_dir_is_offline(&ds->dirs[d]))
			strbuf_printf(&text, "%s%s", text.len ? ", " : "", ds->dirs[d].path);
	if (text.len == 0)
		strbuf_put(&text, "none");
	return strbuf_to_arena(&text, rp->ar);
}

static const char *topic_advice(struct report *rp, const struct entry_diff *df)
{
	const char *name = df->entry->topic;

	if (!topic_name_is_legal(name))
		return "A topic name has 1 to 249 ASCII letters, digits, '.', '_' and '-'.";
	if (rp->n_found[KIND_UNKNOWN_TOPIC] <= SUGGESTIONS_MAX)
		for (size_t i = 0; i < df->cl->n_topics; i++)
			if (strcasecmp(df->cl->topics[i]->name, name) == 0)
				return arena_printf(rp->ar,
					"Names are case-sensitive. Did you mean \"%s\"?",
					df->cl->topics[i]->name);
	if (cluster_lists_all_topics(df->cl))
		return "Correct the name or remove the entry.";
	return "If it was deleted, remove the entry. Otherwise check the name, and that the login "
	       "has DESCRIBE on the topic.";
}

static void check_exists(struct report *rp, const struct entry_diff *df)
{
	const struct topic *tp = df->tp;

	if (tp ? tp->node.know == KNOW_ABSENT : fact_is_known(&df->cl->topics_fact))
		REPORT(rp, KIND_UNKNOWN_TOPIC, BROKER_NONE, "no such topic", "Topic \"%s\" %s. %s",
			df->entry->topic,
			behaviour_of(df->cl)->hides_topics ? "isn't listed" : "doesn't exist",
			topic_advice(rp, df));
	else if (tp && !df->pt && tp->node.know == KNOW_PRESENT)
		REPORT(rp, KIND_UNKNOWN_PARTITION, BROKER_NONE, "no such partition",
			"Partition %d doesn't exist. The topic has %s, numbered from 0.",
			df->entry->partition, str_counted(rp->ar, tp->n_parts, "partition"));
	if (tp && tp->deleting)
		REPORT(rp, KIND_TOPIC_DELETING, BROKER_NONE, "being deleted",
			"The topic is queued for deletion, so Kafka refuses to move it. Remove the "
			"entry.");
}

static void check_length(struct report *rp, const struct entry_diff *df)
{
	if (df->entry->n_replicas == 0)
		REPORT(rp, KIND_EMPTY_REPLICAS, BROKER_NONE, "no replicas",
			"The replica list is empty. Name at least one broker.");
	if (df->is_too_long)
		REPORT(rp, KIND_TOO_MANY_REPLICAS, BROKER_NONE, "too many replicas",
			"The list has %d replicas, more than the cluster has brokers.",
			df->entry->n_replicas);
}

static void check_duplicate(struct report *rp, const struct plan_entry *entry, int32_t id)
{
	int n = 0;

	for (size_t i = 0; i < entry->n_replicas; i++)
		n += entry->replicas[i] == id;
	if (n > 1 && report_found(rp, KIND_DUPLICATE_REPLICA)) {
		const char *times = n == 2 ? "twice" : arena_printf(rp->ar, "%d times", n);

		report_text(rp, id, BRIEF("broker %d %s", id, times),
			"Broker %d is in the replica list %s. Name each broker once.", id, times);
	}
}

static void check_alive(
	struct report *rp, const struct entry_diff *df, size_t i, const struct broker *br)
{
	int32_t id = df->entry->replicas[i];

	if ((br && br->up) || (id >= 0 && !cluster_brokers_are_known(df->cl)))
		return;
	if (!br)
		REPORT(rp, KIND_UNKNOWN_BROKER, id, BRIEF("no broker %d", id),
			"Broker %d is not registered. Live brokers: %s.", id,
			live_brokers(rp, df->cl));
	else if (diff_adds(df, i))
		REPORT(rp, KIND_BROKER_DOWN, id, BRIEF("broker %d is down", id),
			"Broker %d is down and can't get a new replica. Start it or choose "
			"another. Live brokers: %s.",
			id, live_brokers(rp, df->cl));
	else if (df->pt)
		REPORT(rp, KIND_DEAD_REPLICA, id, BRIEF("broker %d is down", id),
			"Broker %d is down and stays in the list. %skafka-reassign-partitions "
			"refuses a plan that names this broker. Start it or replace it.",
			id,
			df->change != PLAN_MOVE ? ""
				: behaviour_of(df->cl)->ends_moves_early
				? "The move may wait until the replica is back in sync, and "
				: "Kafka completes the move only when the replica is back in sync, "
				  "and ");
}

static bool has_leader(const struct partition *pt)
{
	return (pt->flags & PT_KNOWN) && !(pt->flags & (PT_OFFLINE | PT_NO_LEADER));
}

static void check_in_sync(struct report *rp, const struct entry_diff *df, size_t i)
{
	int32_t id = df->entry->replicas[i];

	if (df->is_valid && df->change == PLAN_MOVE && has_leader(df->pt) && !df->pt->n_adding &&
		!ids_has(df->pt->isr, df->pt->n_isr, id))
		REPORT(rp, KIND_OUT_OF_SYNC, id, BRIEF("%d is out of sync", id),
			"The replica on broker %d is out of sync and stays in the list. Kafka "
			"completes the move only when it is back in sync.",
			id);
}

/* The broker refuses a request for a cordoned log dir, even if the replica is there already. */
static void check_cordoned_dir(struct report *rp, const struct entry_diff *df, size_t i)
{
	int32_t id = df->entry->replicas[i];

	if (diff_adds(df, i) || diff_changes_dir(df, i))
		REPORT(rp, KIND_DIR_CORDONED, id, BRIEF("dir cordoned on %d", id),
			"Log dir %s of broker %d is cordoned, so it gets no new replica. "
			"Choose another log dir, or change cordoned.log.dirs.",
			plan_dir(df->entry, i), id);
	else if (!df->ck->fa->is_for_run)
		REPORT(rp, KIND_STAYS_IN_CORDONED_DIR, id, BRIEF("dir cordoned on %d", id),
			"The replica stays in log dir %s of broker %d, which is cordoned. "
			"kafka-reassign-partitions fails on that name. For that tool, write "
			"\"any\".",
			plan_dir(df->entry, i), id);
}

/* The controller tests the whole list, not only the added replicas. Seen on 4.4.0. */
static void check_cordoned_broker(struct report *rp, const struct entry_diff *df, size_t i)
{
	int32_t id = df->entry->replicas[i];

	REPORT(rp, KIND_BROKER_CORDONED, id, BRIEF("broker %d is cordoned", id),
		"All log dirs of broker %d are cordoned, so Kafka refuses %s, or change "
		"its cordoned.log.dirs.",
		id,
		diff_adds(df, i) ? "a new replica there. Choose another broker"
				 : "a list that keeps its replica. Move that replica too");
}

static void check_dir(
	struct report *rp, const struct entry_diff *df, size_t i, const struct disks *ds)
{
	const char *path = plan_dir(df->entry, i);
	const struct disk_dir *dir = disks_dir(ds, path);
	int32_t id = df->entry->replicas[i];

	if (!ds && path[0] == '/')
		return;
	if (!dir && path[0] != '/')
		REPORT(rp, KIND_RELATIVE_DIR, id, "relative log dir",
			"Log dir \"%s\" for broker %d is not an absolute path. Write the "
			"full path, or \"any\" in lower case.",
			path, id);
	else if (!dir)
		REPORT(rp, KIND_UNKNOWN_DIR, id, BRIEF("no such dir on %d", id),
			"Broker %d has no log dir \"%s\". The path must match exactly%s. "
			"Online log dirs: %s.",
			id, path, str_ends(path, "/") ? ", without a trailing slash" : "",
			online_dirs(rp, ds));
	else if (disk_dir_is_offline(dir))
		REPORT(rp, KIND_DIR_OFFLINE, id, BRIEF("dir offline on %d", id),
			"Log dir %s of broker %d is offline. Online log dirs: %s.", path, id,
			online_dirs(rp, ds));
	else if (dir->is_cordoned)
		check_cordoned_dir(rp, df, i);
	else if (disks_offline(ds) && diff_changes_dir(df, i))
		REPORT(rp, KIND_DIR_MOVE_BLOCKED, id, BRIEF("%d has an offline dir", id),
			"Broker %d has an offline log dir, so it refuses every move "
			"between its log dirs. Repair the log dir first, or move the "
			"replica to another broker.",
			id);
}

static void check_accepts_replica(struct report *rp, const struct broker *br)
{
	if (broker_may_refuse_replicas(br))
		REPORT(rp, KIND_NEW_REPLICA_BLOCKED, br->id, BRIEF("%d has an offline dir", br->id),
			"Broker %d has an offline log dir and reports no version after Kafka 2.6. "
			"Such a broker creates no new replica, so the move would be stuck. Repair "
			"the log dir or choose another broker.",
			br->id);
}

/* Kafka continues the log that it finds, whichever topic wrote it. */
static void check_old_copy(struct report *rp, const struct entry_diff *df, int32_t id)
{
	enum old_copy copy = plan_old_copy(df->cl, df->tp, df->pt, id);
	bool is_accepted = copy == OLD_COPY_OF_TOPIC || df->ck->fa->settings.reuses_old_copies;

	if (copy == OLD_COPY_NONE ||
		!report_found(rp, is_accepted ? KIND_OLD_COPY_REUSED : KIND_OLD_COPY))
		return;
	if (copy == OLD_COPY_OF_TOPIC)
		report_text(rp, id, BRIEF("old copy on %d", id),
			"Broker %d still has an old copy of this topic's partition. If it keeps "
			"that copy, the move continues it.",
			id);
	else
		report_text(rp, id, BRIEF("old copy on %d", id),
			"The move can expose and lose data. Broker %d has an old copy of the "
			"partition in %s, which may be of an earlier topic of this name. Then that "
			"topic's "
			"records replace the present ones, or the move is stuck.%s",
			id, cluster_replica_dir(df->cl, id, df->tp->name, df->pt->id, false),
			is_accepted ? ""
				    : " Choose another broker, or stop this broker and remove the "
				      "folder. If you know that the copy is of this topic, use "
				      "--reuse-old-copies.");
}

static void check_replica(struct report *rp, const struct entry_diff *df, size_t i)
{
	int32_t id = df->entry->replicas[i];
	const struct broker *br = cluster_broker_find(df->cl, id);

	if (plan_dir(df->entry, i))
		check_dir(rp, df, i, br ? br->disks : NULL);
	if (ids_has(df->entry->replicas, i, id))
		return;
	check_duplicate(rp, df->entry, id);
	check_alive(rp, df, i, br);
	if (br && disks_are_cordoned(br->disks) && df->is_valid &&
		!ids_same(df->entry->replicas, df->entry->n_replicas, df->present, df->n_present))
		check_cordoned_broker(rp, df, i);
	if (diff_adds(df, i))
		check_old_copy(rp, df, id);
	if (br && br->up && diff_adds(df, i))
		check_accepts_replica(rp, br);
	else if (br && br->up)
		check_in_sync(rp, df, i);
}

/* The broker tests the name first, even if the replica is in that log dir already. */
static void check_name(struct report *rp, const struct plan_entry *entry)
{
	if (entry->dirs && !plan_can_name_dir(entry->topic, entry->partition))
		REPORT(rp, KIND_NAME_TOO_LONG, BROKER_NONE, "name too long",
			"The topic's name is too long for a move to a log dir: the copy's folder "
			"name would have more than 255 characters. Use \"any\" as the log dir.");
}

static void check_reassigning(struct report *rp, const struct entry_diff *df)
{
	const struct plan_entry *requested = df->requested;
	const int32_t *target = requested ? requested->replicas : df->present;
	size_t n = requested ? requested->n_replicas : df->n_present;
	const char *run;
	bool is_moving = df->pt->n_adding || df->pt->n_removing ||
		!ids_same(target, n, df->present, df->n_present);

	if (!is_moving || !report_found(rp, KIND_ALREADY_MOVING))
		return;
	run = cluster_run_of(
		df->cl, (struct replica_name){ df->tp->name, df->pt->id, BROKER_NONE });
	report_text(rp, BROKER_NONE, "already moving",
		"The partition is already moving to %s, requested through %s.%s Wait for that move "
		"to finish, or remove the entry.",
		ids_text(target, n, rp->ar),
		requested ? "/admin/reassign_partitions" : "the controller's API",
		run ? arena_printf(rp->ar, " The partition belongs to run %s.", run) : "");
}

static void check_future_replica(struct report *rp, const struct entry_diff *df, int32_t id)
{
	const struct broker *br = cluster_broker_find(df->cl, id);
	const struct disk_replica *future = br && br->up && disks_have_futures(br->disks)
		? disks_replica(br->disks, df->tp->name, df->pt->id, true)
		: NULL;

	if (future)
		REPORT(rp, KIND_ALREADY_MOVING, id, "already moving",
			"Broker %d is already moving its replica to log dir %s. Wait for that move "
			"to finish, or remove the entry.",
			id, br->disks->dirs[future->dir].path);
}

static void check_moving(struct report *rp, const struct entry_diff *df)
{
	check_reassigning(rp, df);
	/* Naming the present log dir would cancel a move between log dirs. */
	if (df->change != PLAN_NONE || df->entry->dirs)
		for (size_t i = 0; i < df->n_present; i++)
			check_future_replica(rp, df, df->present[i]);
}

static void check_old_plan(struct report *rp, const struct entry_diff *df)
{
	const struct plan_entry *entry = df->entry;

	if (plan_entry_is_outdated(entry, df->pt))
		REPORT(rp, KIND_OLD_PLAN, BROKER_NONE, "changed since plan",
			"The replicas were %s when the plan was made and are %s now. The plan "
			"would overwrite that change with %s. Make the plan again.",
			ids_text(entry->from, entry->n_from, rp->ar),
			ids_text(df->present, df->n_present, rp->ar),
			ids_text(entry->replicas, entry->n_replicas, rp->ar));
}

static void check_source(struct report *rp, const struct entry_diff *df)
{
	if (df->pt->flags & PT_OFFLINE)
		REPORT(rp, KIND_NO_LEADER, BROKER_NONE, "no leader",
			"The partition has no leader to copy from. The move is stuck until an "
			"in-sync replica is back.");
	if (df->n_present > 1 && df->n_added == df->entry->n_replicas)
		REPORT(rp, KIND_ALL_REPLACED, BROKER_NONE, "all replicas replaced",
			"The partition leaves all its brokers (%s) at once. The leader sends every "
			"copy, and then the leader changes.",
			ids_text(df->present, df->n_present, rp->ar));
}

static void check_unclean_election(struct report *rp, const struct entry_diff *df)
{
	if (df->n_added > 0 && df->pt->n_isr == 1 &&
		cluster_elects_uncleanly(df->cl, df->tp, df->pt))
		REPORT(rp, KIND_UNCLEAN_ELECTION, df->pt->isr[0], "unclean election",
			"The move can lose data. Only broker %d is in sync, and "
			"unclean.leader.election.enable is true. Without that broker, the "
			"incomplete copy can become the leader. Turn the setting off for the move.",
			df->pt->isr[0]);
}

/* A new list needs the present leader, and all replicas that stay. */
static void check_topic_id(struct report *rp, const struct entry_diff *df)
{
	for (size_t i = 0; i < df->n_present; i++) {
		int32_t id = df->present[i];

		if ((id == df->pt->leader || plan_entry_has(df->entry, id)) &&
			cluster_replica_is_refused(df->cl, id, df->tp->name, df->pt->id))
			REPORT(rp, KIND_REPLICA_REFUSED, id, BRIEF("%d refuses its replica", id),
				"Broker %d has the replica but doesn't use it, probably because "
				"the topic id differs. A move waits for this replica, and as the "
				"leader it stops producers. See the problem in the overview first.",
				id);
	}
	if (cluster_topic_id_differs(df->cl, df->tp))
		REPORT(rp, KIND_TOPIC_ID_CHANGED, BROKER_NONE, "topic id changed",
			"The topic's id in ZooKeeper differs from the id of its replicas. Brokers "
			"then refuse a new leader or ISR, so the plan can get stuck and stop "
			"producers. See the problem in the overview first.");
}

static void check_constraint(struct report *rp, const struct entry_diff *df)
{
	const char *value = kafka_config_find(&df->tp->config, "confluent.placement.constraints");

	if (value && *value)
		REPORT(rp, KIND_PLACEMENT_CONSTRAINT, BROKER_NONE, "placement constraint",
			"The topic has confluent.placement.constraints, which kafops doesn't "
			"check. The new list may break the constraint or change the observers. "
			"Compare the list with the constraint.");
}

static void check_isr_kept(struct report *rp, const struct entry_diff *df)
{
	struct ids isr = health_candidates(df->pt);

	if ((df->n_added > 0 && !(df->pt->flags & PT_OFFLINE)) || isr.n == 0)
		return;
	for (size_t i = 0; i < isr.n; i++)
		if (plan_entry_has(df->entry, isr.v[i]))
			return;
	if (!report_harm(rp, df, KIND_ISR_DROPPED, df->tp->name))
		return;
	report_text(rp, isr.v[0], "drops the ISR",
		"The list drops %s %s. The other replicas may lack records, so the plan "
		"can lose data. Keep an in-sync replica.",
		isr.n == 1 ? "the only in-sync replica, on broker"
			   : "all in-sync replicas, on brokers",
		ids_text(isr.v, isr.n, rp->ar));
}

static void note_order(struct report *rp, const struct entry_diff *df)
{
	int32_t now = df->present[0], then = df->entry->replicas[0];

	for (size_t i = 0; i < df->entry->n_replicas; i++)
		if (diff_changes_dir(df, i))
			return;
	if (!report_found(rp, KIND_ORDER_ONLY))
		return;
	if (now == then)
		report_text(rp, BROKER_NONE, "order only",
			"Only the order of the followers changes, no data copied.");
	else
		report_text(rp, then, BRIEF("leader %d -> %d", now, then),
			"Only the order changes: preferred leader %d -> %d, no data copied.", now,
			then);
}

void check_entry_rules(struct report *rp, const struct entry_diff *df)
{
	check_exists(rp, df);
	check_length(rp, df);
	for (size_t i = 0; !df->is_too_long && i < df->entry->n_replicas; i++)
		check_replica(rp, df, i);
	check_name(rp, df->entry);
	if (df->pt) {
		check_moving(rp, df);
		check_old_plan(rp, df);
	}
	if (df->is_valid) {
		check_entry_loss(rp, df);
		check_next_leader(rp, df);
		check_entry_goal(rp, df);
	}
	if (df->is_valid && df->change >= PLAN_ORDER) {
		check_min_isr(rp, df);
		check_topic_id(rp, df);
		check_constraint(rp, df);
	}
	if (df->is_valid && df->change == PLAN_MOVE) {
		check_source(rp, df);
		check_isr_kept(rp, df);
		check_unclean_election(rp, df);
		check_entry_protection(rp, df);
	}
	if (df->change == PLAN_ORDER)
		note_order(rp, df);
}
