/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that compare a plan with its goal, which edits or new partitions can make it miss. */
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/unlisted.h"
#include "core/configs/metadata_log.h"
#include "plan_check_impl.h"

/* An entry that the goal couldn't place has its error already. */
#define REPORT_MISSED(rp, df, ...) \
	(plan_check_inherits_error((df)->ck, (df)->entry) \
			? (void)0 \
			: REPORT(rp, KIND_GOAL_MISSED, __VA_ARGS__))

static bool is_target(const struct plan_check *ck, int32_t id)
{
	return ids_has(ck->plan->goal.targets.v, ck->plan->goal.targets.n, id);
}

static bool is_demoted(const struct plan_check *ck, int32_t id)
{
	return ids_has(ck->plan->goal.demoted.v, ck->plan->goal.demoted.n, id);
}

/* If the entry names no log dir, that is certain only when the goal excludes all of them. */
static bool enters_excluded_dir(const struct entry_diff *df, const struct goal *goal, size_t i)
{
	int32_t id = df->entry->replicas[i];
	const char *path = plan_dir(df->entry, i);

	if (goal->n_excluded_dirs == 0 || !(diff_adds(df, i) || diff_changes_dir(df, i)))
		return false;
	if (path)
		return goal_excludes_dir(goal, id, path);
	const struct broker *br = cluster_broker_find(df->cl, id);

	if (!br || !br->disks)
		return false;
	for (size_t k = 0; k < br->disks->n_dirs; k++)
		if (!goal_excludes_dir(goal, id, br->disks->dirs[k].path))
			return false;
	return true;
}

static void check_limits(
	struct report *rp, const struct entry_diff *df, const struct goal *goal, size_t i)
{
	int32_t id = df->entry->replicas[i];
	bool is_unnamed = !is_target(df->ck, id);
	bool is_barred = goal_excludes(goal, id) || (goal->targets.n > 0 && is_unnamed);

	if (goal->kind == GOAL_TO)
		is_barred = is_unnamed && (diff_adds(df, i) || !goal->had_replicas);
	else
		is_barred &= diff_adds(df, i);
	if (is_barred)
		REPORT_MISSED(rp, df, id, arena_printf(rp->ar, "%d is no target", id),
			"Broker %d gets a replica, although the goal doesn't allow it as a target. "
			"To avoid that, edit the row.",
			id);
	else if (enters_excluded_dir(df, goal, i))
		REPORT_MISSED(rp, df, id, "excluded log dir",
			"Broker %d gets a replica in a log dir that the goal excludes. Choose "
			"another log dir or broker.",
			id);
}

/* The run elects the first replica, also on an excluded broker. */
static bool can_succeed(const struct entry_diff *df, size_t i)
{
	const struct goal *only = df->ck->plan->goal.only;
	int32_t id = df->entry->replicas[i];

	return diff_can_lead(df, i) && !is_demoted(df->ck, id) &&
		(i == 0 || !only || !goal_excludes(only, id));
}

static bool has_other_in_sync(const struct entry_diff *df, int32_t id)
{
	for (size_t i = 0; i < df->entry->n_replicas; i++)
		if (df->entry->replicas[i] != id && diff_can_lead(df, i))
			return true;
	return false;
}

static bool has_successor(const struct entry_diff *df)
{
	for (size_t i = 0; i < df->entry->n_replicas; i++)
		if (can_succeed(df, i))
			return true;
	return false;
}

static void check_demotion(struct report *rp, const struct entry_diff *df)
{
	int32_t first = df->entry->replicas[0], leader = df->pt->leader;
	int32_t id = is_demoted(df->ck, leader) ? leader : first;
	const char *role = id == leader ? "leader" : "preferred leader";

	if (!is_demoted(df->ck, id))
		return;
	if (!has_successor(df) && has_other_in_sync(df, id))
		REPORT(rp, KIND_NO_SUCCESSOR, id, "no allowed leader",
			"Broker %d stays the %s, because the goal demotes or excludes all "
			"other in-sync replicas. Name fewer brokers, then plan again.",
			id, role);
	else if (!has_successor(df))
		REPORT(rp, KIND_NO_SUCCESSOR, id, "no other in-sync replica",
			"Broker %d stays the %s, because the partition has no other "
			"in-sync replica. %s, then plan again.",
			id, role,
			df->entry->n_replicas == 1 ? "Add or move a replica"
						   : "Wait for a replica or add one");
	else if (!can_succeed(df, 0))
		REPORT_MISSED(rp, df, id, arena_printf(rp->ar, "%d stays the leader", id),
			"Broker %d stays the %s, but the goal is to move its leaders. Put "
			"an in-sync replica of another broker first.",
			id, role);
	else if (df->change == PLAN_LEADER)
		REPORT(rp, KIND_ELECTION_ONLY, first,
			arena_printf(rp->ar, "leader %d -> %d", leader, first),
			"The list stays, and the run elects the preferred leader: %d -> %d.",
			leader, first);
}

void check_entry_goal(struct report *rp, const struct entry_diff *df)
{
	const struct plan_goal *goal = &df->ck->plan->goal;
	const struct plan_entry *entry = df->entry;
	int32_t factor = goal->only ? goal->only->factor : 0;

	if (factor > 0 && entry->n_replicas != factor)
		REPORT_MISSED(rp, df, BROKER_NONE,
			arena_printf(rp->ar, "goal is factor %d", factor),
			"The list has %s, but the goal is %d.",
			str_counted(rp->ar, entry->n_replicas, "replica"), factor);
	check_demotion(rp, df);
	for (size_t i = 0; i < entry->n_replicas; i++) {
		int32_t id = entry->replicas[i];

		if (goal->only)
			check_limits(rp, df, goal->only, i);
		if (ids_has(goal->drained.v, goal->drained.n, id))
			REPORT_MISSED(rp, df, id, arena_printf(rp->ar, "%d is drained", id),
				"Broker %d has a replica, but the goal is to empty it. Choose "
				"another broker.",
				id);
		if (goal->emptier && goal_names(goal->emptier, id) &&
			str_same(diff_final_dir(df, i), goal->emptier->dir))
			REPORT_MISSED(rp, df, id, "in the drained dir",
				"The replica on broker %d ends in %s, but the goal is to empty "
				"that log dir. Choose another log dir.",
				id, goal->emptier->dir);
	}
}

/* How many replicas the goal has reported as staying. */
static size_t n_explained(const struct plan *plan, int32_t broker)
{
	size_t n = 0;

	for (size_t i = 0; i < plan->n_findings; i++)
		n += plan->findings[i].broker == broker ? plan->findings[i].n_staying : 0;
	return n;
}

/* The first partition of the topic that ends on the broker, or -1. */
static int32_t first_on_broker(const struct plan_check *ck, const struct topic *tp, int32_t broker)
{
	int32_t ids[REPLICAS_MAX];

	for (size_t p = 0; p < tp->n_parts; p++) {
		const struct partition *pt = &tp->parts[p];
		const struct plan_entry *entry = plan_find(ck->plan, tp->name, pt->id);

		if (entry ? plan_entry_has(entry, broker)
			  : ids_has(ids, partition_target(pt, ids), broker))
			return pt->id;
	}
	return -1;
}

static const char *what_remains(const struct cluster *cl, int32_t id, bool is_deleting)
{
	if (cluster_broker_alive(cl, id) != KNOW_ABSENT)
		return is_deleting
			? "Only topics that are queued for deletion remain. Wait for the "
			  "deletion before you stop the broker."
			: "Move what remains before you stop the broker.";
	return is_deleting ? "Only topics that are queued for deletion remain. The deletion is "
			     "waiting for this broker, which is down. To see what helps, run "
			     "kafops deletions or open view 4."
			   : "The broker is down. Move the remaining partitions too.";
}

/* Names one partition as an example, preferably of a topic in the plan. */
static void report_not_empty(struct report *rp, const struct plan_check *ck, int32_t id, size_t n)
{
	enum { NONE, DELETING, OTHER, PLANNED };
	struct plan_finding whole = rp->finding;
	int best = NONE;

	for (size_t t = 0; t < ck->fa->cl->n_topics && best != PLANNED; t++) {
		const struct topic *tp = ck->fa->cl->topics[t];
		int rank = map_find(ck->topics, tp->name) ? PLANNED : OTHER;

		if (tp->deleting)
			rank = DELETING;
		int32_t partition = rank > best ? first_on_broker(ck, tp, id) : -1;

		if (partition >= 0) {
			best = rank;
			rp->finding.topic = tp->name;
			rp->finding.partition = partition;
		}
	}
	report_text(rp, id, NULL, "Broker %d still has %s after this plan%s. %s", id,
		str_counted(rp->ar, n, "partition"),
		n > 1 && best != NONE ? ", such as this one" : "",
		what_remains(ck->fa->cl, id, best == DELETING));
	rp->finding = whole;
}

static void check_broker_emptied(struct report *rp, const struct plan_check *ck, int32_t id)
{
	const struct broker *br = cluster_broker_find(ck->fa->cl, id);
	size_t n = br ? loads_final_replicas(ck->loads, br) : 0;

	if (n > n_explained(ck->plan, id) && report_found(rp, KIND_BROKER_NOT_EMPTY))
		report_not_empty(rp, ck, id, n);
}

static void check_dir_emptied(
	struct report *rp, const struct plan_check *ck, const struct goal *goal)
{
	const struct broker *br = cluster_broker_find(ck->fa->cl, goal->brokers.v[0]);
	const struct disk_dir *dir = br ? disks_dir(br->disks, goal->dir) : NULL;

	if (!dir)
		return;
	struct dir_use *uses = loads_use(ck->loads, ck->fa, br);
	size_t n = uses[dir - br->disks->dirs].n_final;
	int64_t n_unlisted = unlisted_replicas(ck->fa->cl, br, dir->path);

	if (n > n_explained(ck->plan, br->id) + (n_unlisted > 0 ? (size_t)n_unlisted : 0))
		REPORT(rp, KIND_DIR_NOT_EMPTY, br->id, NULL,
			"Log dir %s of broker %d still has %s after this plan. Don't remove the "
			"log dir until it is empty.",
			dir->path, br->id, str_counted(rp->ar, n, "replica"));
	mem_free(&uses);
}

static void check_empty_targets(struct report *rp, const struct plan_check *ck)
{
	struct ids empty = { 0 };

	for (size_t i = 0; i < ck->fa->cl->n_brokers; i++) {
		const struct broker *br = ck->fa->cl->brokers[i];

		if (loads_count(ck->loads, br->id, STEP_ADD) > 0 &&
			br->replicas <= loads_count(ck->loads, br->id, COUNT_LEAVING) &&
			!is_target(ck, br->id))
			ids_push(&empty, br->id);
	}
	report_brokers(rp, KIND_EMPTY_TARGET, &empty, "The plan puts replicas on empty",
		"If you are retiring such a broker, exclude it from the goal.");
}

static void check_unlisted(struct report *rp, const struct cluster *cl, int32_t id, const char *dir)
{
	const struct broker *br = cluster_broker_find(cl, id);
	int64_t n = br ? unlisted_replicas(cl, br, dir) : 0;

	if (n == 0 || !report_found(rp, KIND_UNLISTED_REPLICAS))
		return;
	if (n < 0)
		report_text(rp, id, NULL,
			"Not checked: whether broker %d has replicas of topics that " UNLISTED_WHY
			". Its log dirs are unknown: %s.",
			id,
			!br->up ? "the broker is down"
				: br->disks_why ? br->disks_why
						: "the broker hasn't answered");
	else
		report_text(rp, id, NULL,
			"%s %d won't be empty. It has %s of topics that " UNLISTED_WHY
			". To plan them too, use a login with DESCRIBE on all topics.",
			dir ? arena_printf(rp->ar, "Log dir %s of broker", dir) : "Broker", id,
			str_counted(rp->ar, (size_t)n, "replica"));
}

static void check_metadata_log(
	struct report *rp, const struct cluster *cl, int32_t id, const char *dir)
{
	struct arena *ar = arena_new(0);
	const char *remark = metadata_log_remark(cl, id, dir, ar);

	if (remark)
		REPORT(rp, dir ? KIND_METADATA_LOG : KIND_STAYS_CONTROLLER, id, NULL, "%s", remark);
	arena_free(&ar);
}

static void check_metadata_logs(struct report *rp, const struct plan_check *ck)
{
	const struct plan_goal *all = &ck->plan->goal;

	for (uint32_t i = 0; i < all->drained.n; i++)
		check_metadata_log(rp, ck->fa->cl, all->drained.v[i], NULL);
	for (size_t i = 0; i < all->n; i++)
		if (goal_empties_dir(&all->v[i]))
			check_metadata_log(rp, ck->fa->cl, all->v[i].brokers.v[0], all->v[i].dir);
}

void check_whole_goal(struct report *rp, const struct plan_check *ck)
{
	const struct plan_goal *goal = &ck->plan->goal;

	for (uint32_t i = 0; i < goal->drained.n; i++)
		check_unlisted(rp, ck->fa->cl, goal->drained.v[i], NULL);
	if (goal->emptier)
		check_unlisted(rp, ck->fa->cl, goal->emptier->brokers.v[0], goal->emptier->dir);
	check_metadata_logs(rp, ck);
	/* A plan that never had an entry is explained by the goal's own findings. */
	if (map_count(ck->topics) == 0 || ck->by_severity[SEVERITY_ERROR])
		return;
	for (uint32_t i = 0; i < goal->drained.n; i++)
		check_broker_emptied(rp, ck, goal->drained.v[i]);
	if (goal->emptier)
		check_dir_emptied(rp, ck, goal->emptier);
	if (goal->chooses_brokers)
		check_empty_targets(rp, ck);
}
