/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for what protects a partition against a failure: its replicas, and their racks. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "plan_check_impl.h"

#define BRIEF(...) arena_printf(rp->ar, __VA_ARGS__)

/* ---- racks ---- */

static const char *rack_of(const struct cluster *cl, int32_t id)
{
	return plan_rack(cluster_broker_find(cl, id));
}

int32_t first_in_rack(const struct cluster *cl, const int32_t *ids, size_t n, const char *rack)
{
	for (size_t i = 0; rack && i < n; i++)
		if (str_same(rack_of(cl, ids[i]), rack))
			return ids[i];
	return BROKER_NONE;
}

struct spread {
	size_t n_racks;  /* a broker without a known rack counts as a rack */
	int32_t pair[2]; /* two brokers in one rack */
};

static struct spread spread_of(const struct cluster *cl, const int32_t *ids, size_t n)
{
	struct spread spread = { .n_racks = n };

	for (size_t i = 1; i < n; i++) {
		int32_t other = first_in_rack(cl, ids, i, rack_of(cl, ids[i]));

		if (other != BROKER_NONE)
			spread = (struct spread){ spread.n_racks - 1, { other, ids[i] } };
	}
	return spread;
}

static bool has_unused_rack(const struct plan_check *ck, const struct plan_entry *entry)
{
	const struct cluster *cl = ck->fa->cl;

	for (size_t i = 0; i < ck->racks.n; i++) {
		const char *rack = rack_of(cl, ck->racks.v[i]);

		if (rack &&
			first_in_rack(cl, entry->replicas, entry->n_replicas, rack) == BROKER_NONE)
			return true;
	}
	return false;
}

static void check_racks(struct report *rp, const struct entry_diff *df)
{
	size_t n = df->entry->n_replicas;
	struct spread now, then = spread_of(df->cl, df->entry->replicas, n);
	const char *rack;

	if (then.n_racks == n)
		return;
	now = spread_of(df->cl, df->present, df->n_present);
	if (then.n_racks >= now.n_racks &&
		(n - then.n_racks <= df->n_present - now.n_racks ||
			!has_unused_rack(df->ck, df->entry)))
		return;
	rack = rack_of(df->cl, then.pair[0]);
	REPORT(rp, KIND_RACK_SPREAD, then.pair[1], BRIEF("2 replicas in %s", rack),
		"Brokers %d and %d are both in rack %s. The replicas would span %s, and today they "
		"span %zu.",
		then.pair[0], then.pair[1], rack, str_counted(rp->ar, then.n_racks, "rack"),
		now.n_racks);
}

/* ---- live replicas ---- */

struct protection {
	size_t n_live;
	size_t n_racks; /* the known racks of the live replicas */
	bool has_unknown_rack;
	int32_t broker; /* of one live replica */
};

static bool is_live(const struct entry_diff *df, int32_t id)
{
	if (cluster_broker_alive(df->cl, id) == KNOW_ABSENT)
		return false;
	return !ids_has(df->present, df->n_present, id) ||
		!health_is_in_offline_dir(df->cl, df->tp, df->pt, id);
}

static struct protection protection_of(const struct entry_diff *df, const int32_t *ids, size_t n)
{
	struct protection all = { .broker = BROKER_NONE };
	int32_t live[REPLICAS_MAX];

	for (size_t i = 0; i < n; i++) {
		if (!is_live(df, ids[i]))
			continue;
		const char *rack = rack_of(df->cl, ids[i]);

		if (!rack)
			all.has_unknown_rack = true;
		else if (first_in_rack(df->cl, live, all.n_live, rack) == BROKER_NONE)
			all.n_racks++;
		live[all.n_live++] = all.broker = ids[i];
	}
	return all;
}

/* A broker that can't get its new replica is an error of its own. */
static bool adds_dead_broker(const struct entry_diff *df)
{
	for (size_t i = 0; i < df->entry->n_replicas; i++)
		if (diff_adds(df, i) && !is_live(df, df->entry->replicas[i]))
			return true;
	return false;
}

/*
 * ---- what a goal has requested ----
 *
 * A saved plan has its goals, but doesn't show which rows were edited afterwards. So a row counts
 * as a goal's if the goals leave no broker that would protect the partition better.
 */

static bool requests_factor(const struct plan_goal *goals, int32_t n_replicas)
{
	for (size_t i = 0; i < goals->n; i++)
		if (goals->v[i].factor == n_replicas || goals->v[i].most_replicas == n_replicas)
			return true;
	return false;
}

static bool is_removed_by(const struct goal *goal, int32_t id)
{
	if (goal->kind == GOAL_TO || goal->kind == GOAL_KAFKA_LAYOUT)
		return !goal_names(goal, id);
	if (goal_only_reorders(goal->kind))
		return false;
	return goal_relieves(goal) && goal_names(goal, id);
}

static bool is_offered_by(const struct goal *goal, int32_t id)
{
	if (goal->kind == GOAL_REPLACE)
		return false; /* the operator has named each replacement */
	if (goal->targets.n > 0 && !ids_has(goal->targets.v, goal->targets.n, id))
		return false;
	return !goal_excludes(goal, id);
}

static bool has_room(const struct entry_diff *df, const struct broker *br)
{
	int64_t bytes = plan_partition_bytes(df->cl, df->tp, df->pt);

	if (!br->disks)
		return true;
	for (size_t d = 0; d < br->disks->n_dirs; d++) {
		const struct disk_dir *dir = &br->disks->dirs[d];
		struct volume volume = plan_volume(df->ck->fa, br->id, dir);

		if (dir->is_cordoned ||
			plan_goal_excludes_dir(&df->ck->plan->goal, br->id, dir->path))
			continue;
		if (volume.limit < 0 || disk_bytes_plus(volume.used, bytes) <= volume.limit)
			return true;
	}
	return false;
}

static bool could_have_replica(const struct entry_diff *df, const struct broker *br)
{
	const struct plan_goal *goals = &df->ck->plan->goal;
	bool has_replica = ids_has(df->present, df->n_present, br->id);

	for (size_t i = 0; i < goals->n; i++) {
		if (is_removed_by(&goals->v[i], br->id))
			return false;
		if (!has_replica && !is_offered_by(&goals->v[i], br->id))
			return false;
	}
	if (!br->up || disks_are_cordoned(br->disks))
		return false;
	if (has_replica)
		return ids_has(df->pt->isr, df->pt->n_isr, br->id);
	if (df->n_added == 0 || (br->disks && disks_offline(br->disks)))
		return false;
	return plan_old_copy(df->cl, df->tp, df->pt, br->id) == OLD_COPY_NONE && has_room(df, br);
}

/* `rack` has all live replicas of the entry. NULL: the entry has only one live replica. */
static bool is_requested(const struct entry_diff *df, const char *rack)
{
	const struct plan_goal *goals = &df->ck->plan->goal;
	const struct plan_entry *entry = df->entry;

	if (entry->is_by_hand || !entry->from)
		return false;
	if (goals->is_undo)
		return true;
	if (goals->n == 0)
		return false;
	if (entry->n_replicas < df->n_present && !requests_factor(goals, entry->n_replicas))
		return false;
	if (entry->n_replicas == 1)
		return true;
	for (size_t i = 0; rack && i < goals->n; i++)
		if (goals->v[i].ignores_racks)
			return true;
	for (size_t i = 0; i < df->cl->n_brokers; i++) {
		const struct broker *br = df->cl->brokers[i];
		bool is_better = !rack || (plan_rack(br) && !str_same(plan_rack(br), rack));

		if (is_better && !plan_entry_has(entry, br->id) && could_have_replica(df, br))
			return false;
	}
	return true;
}

/* ---- the findings ---- */

/* Reports the harm, or only `warning` if a goal has requested the entry. */
static bool report_less(
	struct report *rp, const struct entry_diff *df, const char *rack, enum kind warning)
{
	if (is_requested(df, rack))
		return report_found(rp, warning);
	return report_harm(rp, df, KIND_LESS_PROTECTION, df->tp->name);
}

static void report_one_replica(
	struct report *rp, const struct entry_diff *df, struct protection now)
{
	bool has_dead = df->entry->n_replicas > 1;

	if (report_less(rp, df, NULL, KIND_NO_SPARE_REPLICA))
		report_text(rp, BROKER_NONE, "no spare replica",
			"The partition keeps only 1 %sreplica. Today it has %zu. If that disk "
			"fails, the data is lost.",
			has_dead ? "live " : "", now.n_live);
}

static void report_one_rack(struct report *rp, const struct entry_diff *df, struct protection now,
	struct protection then)
{
	const char *rack = rack_of(df->cl, then.broker);
	bool has_dead = then.n_live < df->entry->n_replicas;

	if (report_less(rp, df, rack, KIND_RACK_SPREAD))
		report_text(rp, then.broker, BRIEF("%zu replicas in %s", then.n_live, rack),
			"%s %sreplicas would be in rack %s. Today they span %zu racks.",
			then.n_live == 2 ? "Both" : BRIEF("All %zu", then.n_live),
			has_dead ? "live " : "", rack, now.n_racks);
}

void check_entry_protection(struct report *rp, const struct entry_diff *df)
{
	int n = df->entry->n_replicas;
	struct protection now = protection_of(df, df->present, df->n_present);
	struct protection then = protection_of(df, df->entry->replicas, df->entry->n_replicas);
	bool is_comparable = !adds_dead_broker(df);
	bool leaves_one_replica = is_comparable && then.n_live == 1 && now.n_live > 1;
	bool leaves_one_rack = is_comparable && then.n_live > 1 && then.n_racks == 1 &&
		!then.has_unknown_rack && now.n_racks > 1;

	if (leaves_one_replica)
		report_one_replica(rp, df, now);
	else if (n < df->n_present && n >= df->min_isr && (n == 1 || n == df->min_isr))
		REPORT(rp, KIND_NO_SPARE_REPLICA, BROKER_NONE, "no spare replica",
			"The partition keeps only %s. %s",
			str_counted(rp->ar, (size_t)n, "replica"),
			n == 1 ? "If its disk fails, the data is lost."
			       : arena_printf(rp->ar, "The loss of one broker stops %s.",
					 kafka_stopped_clients(df->cl, df->pt->leader)));
	if (n != df->n_present)
		REPORT(rp, KIND_MIXED_REPLICATION, BROKER_NONE,
			BRIEF("%s, was %d", str_counted(rp->ar, (size_t)n, "replica"),
				df->n_present),
			"The replication factor changes from %d to %d and then differs from other "
			"partitions of the topic.",
			df->n_present, n);
	if (leaves_one_rack)
		report_one_rack(rp, df, now, then);
	else
		check_racks(rp, df);
}
