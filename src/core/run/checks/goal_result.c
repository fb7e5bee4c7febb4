/* SPDX-License-Identifier: Apache-2.0 */
/* Checks a run's goals at its end. Drains are checked here, and the other goals in goal_state.c. */
#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/unlisted.h"
#include "core/configs/metadata_log.h"
#include "core/goals/goal.h"
#include "core/run/part.h"
#include "core/run/run_layout.h"
#include "core/run/unmet.h"
#include "goal_state.h"

/* The replicas on a drained broker, or in a drained log dir. */
struct remainder {
	size_t n_all, n_outside, n_newer; /* outside the run; of these, of topics newer than it */
	bool is_unknown;
};

static const struct run_staying *staying_on(const struct run *run, int32_t broker)
{
	for (size_t i = 0; i < run->n_staying; i++)
		if (run->staying[i].broker == broker)
			return &run->staying[i];
	return NULL;
}

static void count(struct remainder *left, const struct run *run, const struct topic *tp,
	struct replica_name replica)
{
	const struct run_staying *staying = staying_on(run, replica.broker);

	left->n_all++;
	if (run_find(run, replica.topic, replica.partition))
		return;
	left->n_outside++;
	if (tp)
		left->n_newer += staying ? identity_is_newer(&tp->identity, &staying->identity)
					 : tp->created.ms > run->started_at.ms;
}

static struct remainder on_broker(const struct run *run, const struct cluster *cl, int32_t id)
{
	struct remainder left = { .is_unknown = !cluster_assignments_are_whole(cl) };

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t i = 0; i < tp->n_parts; i++)
			if (ids_has(tp->parts[i].ids, tp->parts[i].n_replicas, id))
				count(&left, run, tp,
					(struct replica_name){ tp->name, tp->parts[i].id, id });
	}
	return left;
}

/* The broker's last report may be older than the end of the move. */
static bool has_left(const struct run *run, const struct disk_replica *log, int32_t id)
{
	const struct run_part *part = run_find(run, log->topic, log->partition);

	return part && part->state == PART_DONE && !plan_entry_has(&part->target, id);
}

static struct remainder in_dir(
	const struct run *run, const struct cluster *cl, int32_t id, const char *path)
{
	const struct broker *br = cluster_broker_find(cl, id);
	const struct disk_dir *dir = br && br->up ? disks_dir(br->disks, path) : NULL;
	struct remainder left = { .is_unknown = !dir || dir->error };

	for (size_t i = 0; !left.is_unknown && i < br->disks->n_replicas; i++) {
		const struct disk_replica *log = &br->disks->replicas[i];

		if (&br->disks->dirs[log->dir] == dir && !topic_is_unlisted(cl, log->topic) &&
			!has_left(run, log, id))
			count(&left, run, cluster_topic_find(cl, log->topic),
				(struct replica_name){ log->topic, log->partition, id });
	}
	return left;
}

static struct remainder remainder_of(
	const struct run *run, const struct cluster *cl, int32_t id, const char *dir)
{
	return dir ? in_dir(run, cl, id, dir) : on_broker(run, cl, id);
}

/* A broker that is down can't show its log dirs, but other brokers would have such topics too. */
static bool may_hide_replicas(const struct cluster *cl, int32_t id)
{
	bool may = cluster_broker_alive(cl, id) != KNOW_ABSENT;

	for (size_t i = 0; !may && i < cl->n_brokers; i++)
		may = cl->brokers[i]->up && unlisted_replicas(cl, cl->brokers[i], NULL) != 0;
	return may;
}

/* Returns false if something remains that the check hasn't announced. */
static bool put_result(struct strbuf *out, const struct goal_check *ck, int32_t id, const char *dir)
{
	const struct run_staying *staying = staying_on(ck->run, id);
	struct remainder left = remainder_of(ck->run, ck->cl, id, dir);
	const char *noun = dir ? "replica" : "partition";
	int64_t n_unlisted = unlisted_replicas(ck->cl, cluster_broker_find(ck->cl, id), dir);
	const char *metadata_log = metadata_log_remark(ck->cl, id, dir, ck->ar);
	size_t n_kept = left.n_outside - left.n_newer, n_more;

	if (staying && n_kept > (size_t)staying->n_replicas)
		n_kept = (size_t)staying->n_replicas;
	n_more = left.n_all - n_kept;
	strbuf_put(out, out->len ? " " : "");
	if (dir)
		strbuf_printf(out, "Log dir %s of broker %d ", dir, id);
	else
		strbuf_printf(out, "Broker %d ", id);
	if (left.n_all == 0 && left.is_unknown)
		strbuf_put(out,
			dir ? "can't be checked."
			    : "may still have partitions of topics that kafops can't read.");
	else if (left.n_all == 0 && n_unlisted != 0)
		strbuf_printf(out, "has no %s of a listed topic.", noun);
	else if (left.n_all == 0 && dir && metadata_log)
		strbuf_put(out, "has no replicas.");
	else if (left.n_all == 0)
		strbuf_put(out, "is empty.");
	else if (ck->is_later)
		strbuf_printf(out, "has %s.", str_counted(ck->ar, left.n_all, noun));
	else if (n_kept > 0)
		strbuf_printf(out, "keeps %s that the plan didn't include%s.",
			str_counted(ck->ar, n_kept, noun),
			n_more ? arena_printf(ck->ar, ", and has %zu more", n_more) : "");
	else if (left.n_all == left.n_outside)
		strbuf_printf(out, "has %s. Drain it again.",
			str_counted(ck->ar, n_more, dir ? "new replica" : "new partition"));
	else
		strbuf_printf(
			out, "still has %s. Drain it again.", str_counted(ck->ar, n_more, noun));
	if (n_unlisted > 0)
		strbuf_printf(out, " It has %s of topics that " UNLISTED_WHY ".",
			str_counted(ck->ar, (size_t)n_unlisted, "replica"));
	else if (n_unlisted < 0 && !dir)
		strbuf_put(out,
			" Its log dirs are unknown, so it may have replicas of topics that aren't "
			"listed.");
	if (metadata_log)
		strbuf_printf(out, " %s", metadata_log);
	return n_more == 0 && !left.is_unknown &&
		(n_unlisted == 0 || (n_unlisted < 0 && !may_hide_replicas(ck->cl, id)));
}

static bool is_drain(const struct goal *goal)
{
	return (goal_drains_brokers(goal->kind) || goal_empties_dir(goal)) && !goal->had_replicas;
}

void goal_count_staying(struct run *run, const struct cluster *cl)
{
	struct identity newest = { 0 };
	size_t cap = 0;

	for (size_t t = 0; t < cl->n_topics; t++)
		if (!identity_is_known(&newest) ||
			identity_is_newer(&cl->topics[t]->identity, &newest))
			newest = cl->topics[t]->identity;
	for (size_t g = 0; g < run->goal.n; g++) {
		const struct goal *goal = &run->goal.v[g];

		for (size_t i = 0; is_drain(goal) && i < goal->brokers.n; i++) {
			int32_t id = goal->brokers.v[i];
			struct run_staying staying = { id,
				(int32_t)remainder_of(run, cl, id, goal->dir).n_outside, newest };

			if (!staying_on(run, id))
				*array_push(run->staying, run->n_staying, cap) = staying;
		}
	}
}

/* Screens ask again and again, so a balance, which reads every size, is only checked at the end. */
static const char *describe(struct goal_check *ck, bool is_at_end)
{
	bool is_whole = true;
	SCOPED_STRBUF(out);

	for (size_t g = 0; g < ck->run->goal.n; g++) {
		const struct goal *goal = &ck->run->goal.v[g];

		for (size_t i = 0; is_drain(goal) && i < goal->brokers.n; i++)
			ck->is_missed |= !put_result(&out, ck, goal->brokers.v[i], goal->dir);
		if (goal_balances_brokers(goal->kind) && !is_at_end)
			is_whole = false;
		else if (!is_drain(goal))
			goal_put_state(&out, ck, goal);
	}
	const char *text = strbuf_to_arena(&out, ck->ar);

	return is_whole && *text ? text : NULL;
}

const char *goal_result(struct run *run, const struct cluster *cl)
{
	struct goal_check ck = { run, cl, .ar = run->ar };
	const char *text = describe(&ck, true);

	run->is_goal_missed = ck.is_missed;
	return text;
}

const char *run_goal_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	struct goal_check ck = { run, cl, .ar = ar };
	const char *now = run->goal_result ? describe(&ck, false) : NULL;

	if (!now || str_same(now, run->goal_result))
		return run->goal_result;
	ck.is_later = true;
	return arena_printf(
		ar, "Now: %s When the run ended: %s", describe(&ck, false), run->goal_result);
}

/* A new leader's last report may be from the middle of its copy. */
static bool has_partial_size(const struct run *run, const struct cluster *cl)
{
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		const struct partition *pt = part_lookup(cl, &part->target);

		if (!pt || !part_adds(part, pt->leader) || part->copied >= part->bytes)
			continue;
		struct replica_logs logs = part_logs(cl, &part->target, pt->leader);

		if (logs.current && logs.br->disks_seen.ms < part->ended_at.ms)
			return true;
	}
	return false;
}

/* Only the goal can judge traffic or single topics. The run's topics stand for a selection. */
static bool plan_again(
	const struct run *run, const struct cluster *cl, struct goal goal, bool *is_balanced)
{
	const char **names = mem_array(run->n_parts + 1, sizeof(*names));
	struct plan *plan = plan_new();
	struct strset topics = { 0 };

	for (size_t i = 0; i < run->n_parts; i++)
		names[i] = run->parts[i].target.topic;
	strset_fill(&topics, names, run->n_parts);
	goal.topics = goal.had_selection ? &topics : NULL;
	goal_plan(plan, &goal, &(struct plan_facts){ cl, .settings = run->settings.plan });
	*is_balanced = plan->n == 0 && !plan_has_kind(plan, "not-balanced") &&
		!plan_has_kind(plan, "leaders-not-balanced");
	bool is_known = !plan_has_error(plan) && !plan_has_kind(plan, "planned-by-count");

	strset_fini(&topics);
	plan_free(&plan);
	mem_free(&names);
	return is_known;
}

bool goal_check_balance(const struct run *run, const struct cluster *cl, bool *is_balanced)
{
	const struct goal *goal = run->goal.only;

	if (!run->ended_at.ms || !goal || !goal_is_balance(goal->kind) || goal->had_replicas)
		return false;
	if (!cluster_assignments_are_whole(cl) || has_partial_size(run, cl))
		return false;
	if (goal->by_traffic || goal->had_selection)
		return plan_again(run, cl, *goal, is_balanced);
	struct run_layout *rl = run_layout_new(run, cl);
	struct layout_verdict verdict = layout_verdict(rl->layout);

	run_layout_free(&rl);
	*is_balanced = verdict.meets_tolerance;
	return !verdict.lacks_sizes || goal_only_reorders(goal->kind);
}
