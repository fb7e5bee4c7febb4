/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Describes how far the cluster meets a goal that is no drain. A goal is missed if something
 * remains that the plan should have changed, or that a new plan could change.
 */
#include "goal_state.h"

#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/run/run_layout.h"

enum { NAMED_TOPICS_MAX = 3 };

static const char *counted(const struct goal_check *ck, size_t n, const char *noun)
{
	return str_counted(ck->ar, n, noun);
}

static const char *advice(const struct goal_check *ck)
{
	return ck->is_later ? "" : " Plan again.";
}

/* The run doesn't know a selection, except by its own partitions. */
static bool is_meant(const struct goal_check *ck, const struct goal *goal, const struct topic *tp,
	const struct partition *pt)
{
	return !tp->deleting &&
		((!goal->had_selection && !goal->excluded_topics) ||
			run_find(ck->run, tp->name, pt->id));
}

/* What remains of the things that a goal should remove. */
struct remains {
	size_t n_missed, n_blocked, n_unplanned;
};

/* Ends a sentence: "3 partitions, 1 BLOCKER, 2 that the plan didn't include." */
static void put_remains(struct strbuf *out, struct goal_check *ck, struct remains left,
	const char *noun, const char *blocker)
{
	size_t n = left.n_missed + left.n_blocked + left.n_unplanned;

	ck->is_missed |= left.n_missed > 0;
	strbuf_put(out, n > 0 ? counted(ck, n, noun) : arena_printf(ck->ar, "no %s", noun));
	if (left.n_blocked > 0)
		strbuf_printf(out, ", %zu %s", left.n_blocked, blocker);
	if (left.n_unplanned > 0)
		strbuf_printf(out, ", %zu that the plan didn't include", left.n_unplanned);
	strbuf_printf(out, ".%s", left.n_missed > 0 ? advice(ck) : "");
}

static bool has_other_in_sync(const struct goal *goal, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_isr; i++)
		if (!goal_names(goal, pt->isr[i]) && !goal_excludes(goal, pt->isr[i]))
			return true;
	return false;
}

static void put_leaders(
	struct strbuf *out, struct goal_check *ck, const struct goal *goal, int32_t id)
{
	struct remains left = { 0 };

	for (size_t t = 0; t < ck->cl->n_topics; t++) {
		const struct topic *tp = ck->cl->topics[t];

		for (size_t p = 0; p < tp->n_parts; p++) {
			const struct partition *pt = &tp->parts[p];

			if (pt->leader != id)
				continue;
			if (!has_other_in_sync(goal, pt))
				left.n_blocked++;
			else if (is_meant(ck, goal, tp, pt))
				left.n_missed++;
			else
				left.n_unplanned++;
		}
	}
	strbuf_printf(out, " Broker %d leads ", id);
	put_remains(out, ck, left, "partition", "without another in-sync replica");
}

static void put_lost(struct strbuf *out, struct goal_check *ck, const struct goal *goal)
{
	struct remains left = { 0 };

	for (size_t t = 0; t < ck->cl->n_topics; t++) {
		const struct topic *tp = ck->cl->topics[t];

		for (size_t p = 0; p < tp->n_parts; p++) {
			const struct partition *pt = &tp->parts[p];

			for (size_t i = 0; i < pt->n_replicas; i++) {
				if (cluster_broker_alive(ck->cl, pt->ids[i]) != KNOW_ABSENT &&
					!health_is_in_offline_dir(ck->cl, tp, pt, pt->ids[i]))
					continue;
				if (pt->flags & PT_OFFLINE)
					left.n_blocked++;
				else if (is_meant(ck, goal, tp, pt) && !goal->had_replicas)
					left.n_missed++;
				else
					left.n_unplanned++;
			}
		}
	}
	strbuf_put(out, " The cluster has ");
	put_remains(out, ck, left, "lost replica", "without a leader to copy from");
}

/* The topic of the run's partition `at`, unless an earlier partition has it. May be NULL. */
static const struct topic *topic_at(const struct goal_check *ck, size_t at)
{
	const struct run_part *part = &ck->run->parts[at];

	if (at > 0 && str_same(part[-1].target.topic, part->target.topic))
		return NULL;
	return cluster_topic_find(ck->cl, part->target.topic);
}

static void put_targets(struct strbuf *out, struct goal_check *ck, const struct goal *goal)
{
	const char *brokers = arena_printf(ck->ar, "broker%s %s", goal->brokers.n == 1 ? "" : "s",
		ids_listed(&goal->brokers, 10, ck->ar));
	const struct topic *last = NULL;
	size_t n_topics = 0, n_elsewhere = 0;

	for (size_t at = 0; at < ck->run->n_parts; at++) {
		const struct topic *tp = topic_at(ck, at);

		n_topics += tp != NULL;
		last = tp ? tp : last;
		for (size_t p = 0; tp && p < tp->n_parts; p++)
			for (size_t i = 0; i < tp->parts[p].n_replicas; i++)
				n_elsewhere += !goal_names(goal, tp->parts[p].ids[i]);
	}
	if (!last)
		return;
	const char *topics = n_topics == 1
		? arena_printf(ck->ar, "Topic %s has", last->name)
		: arena_printf(ck->ar, "The %s have", counted(ck, n_topics, "topic"));

	ck->is_missed |= n_elsewhere > 0;
	if (n_elsewhere > 0)
		strbuf_printf(out, " %s %s outside %s.%s", topics,
			counted(ck, n_elsewhere, "replica"), brokers, advice(ck));
	else
		strbuf_printf(out, " %s all replicas on %s.", topics, brokers);
}

/* The sizes are the leaders' at the start, and differ a little from those that the goal saw. */
static void put_freed(struct strbuf *out, struct goal_check *ck, const struct goal *goal)
{
	int32_t id = goal->brokers.v[0];
	int64_t bytes = 0;
	size_t n = 0;

	for (size_t at = 0; at < ck->run->n_parts; at++) {
		const struct run_part *part = &ck->run->parts[at];
		const struct plan_entry *target = &part->target;
		const char *dir = plan_dir_on(target, id);

		if (!str_same(plan_dir_on(&part->original, id), goal->dir) ||
			(plan_entry_has(target, id) && (!dir || str_same(dir, goal->dir))))
			continue;
		ck->is_missed |= part->state != PART_DONE;
		n += part->state == PART_DONE;
		bytes = disk_bytes_plus(bytes, part->state == PART_DONE ? part->bytes : 0);
	}
	strbuf_printf(out, " The run moved %s (%s) out of log dir %s of broker %d.",
		counted(ck, n, "replica"), UNITS_BYTES(bytes), goal->dir, id);
	if (bytes < goal->bytes - goal->bytes / 10) {
		ck->is_missed = true;
		strbuf_printf(out, " The goal was %s.", UNITS_BYTES(goal->bytes));
	}
}

/* ---- balance ---- */

enum { REPLICAS, LEADERS, COUNTS };

struct broker_range {
	int64_t least, most;
};

static struct broker_range range_of(
	const struct goal_check *ck, const struct goal *goal, int64_t (*counts)[COUNTS], int what)
{
	struct broker_range range = { .least = INT64_MAX };

	for (size_t i = 0; i < ck->cl->n_brokers; i++) {
		const struct broker *br = ck->cl->brokers[i];

		if (!br->up || br->replicas == 0 || goal_excludes(goal, br->id) ||
			(goal->kind == GOAL_SPREAD_LEADERS && counts[i][REPLICAS] == 0))
			continue;
		range.least = MIN(range.least, counts[i][what]);
		range.most = MAX(range.most, counts[i][what]);
	}
	range.least = MIN(range.least, range.most);
	return range;
}

static const char *range_text(
	const struct goal_check *ck, struct broker_range range, const char *noun)
{
	const char *most = counted(ck, (size_t)range.most, noun);

	return range.least == range.most
		? most
		: arena_printf(ck->ar, "%s to %s", UNITS_COUNT(range.least), most);
}

static void put_topic(struct strbuf *out, const struct goal_check *ck, const struct goal *goal,
	const struct topic *tp)
{
	int64_t (*counts)[COUNTS] = mem_array(ck->cl->n_brokers + 1, sizeof(*counts));

	for (size_t p = 0; p < tp->n_parts; p++)
		for (size_t i = 0; i < tp->parts[p].n_replicas; i++) {
			size_t at = plan_broker_index(ck->cl, tp->parts[p].ids[i]);

			counts[at][REPLICAS]++;
			counts[at][LEADERS] += i == 0;
		}
	strbuf_printf(out, " Each broker has %s",
		range_text(ck, range_of(ck, goal, counts, LEADERS), "preferred leader"));
	if (goal->kind != GOAL_SPREAD_LEADERS)
		strbuf_printf(out, " and %s",
			range_text(ck, range_of(ck, goal, counts, REPLICAS), "replica"));
	strbuf_printf(out, " of topic %s.", tp->name);
	mem_free(&counts);
}

static void put_totals(struct strbuf *out, const struct goal_check *ck, const struct goal *goal)
{
	struct run_layout *rl = run_layout_new(ck->run, ck->cl);
	const char *uneven = layout_uneven_names(rl->layout, ck->ar);

	if (*uneven)
		strbuf_printf(out, " Still uneven: %s.", uneven);
	else if (goal->kind == GOAL_SPREAD_LEADERS)
		strbuf_put(out, " The preferred leaders are even.");
	else if (layout_verdict(rl->layout).has_sizes)
		strbuf_put(out, " The brokers are even.");
	else
		strbuf_put(out, " The brokers are even in their numbers of replicas and leaders.");
	run_layout_free(&rl);
}

/* Sizes keep changing, so an uneven result doesn't count as a missed goal. */
static void put_balances(struct strbuf *out, const struct goal_check *ck, const struct goal *goal)
{
	size_t n_topics = 0;

	for (size_t at = 0; goal->had_selection && at < ck->run->n_parts; at++)
		if (topic_at(ck, at) && n_topics++ < NAMED_TOPICS_MAX)
			put_topic(out, ck, goal, topic_at(ck, at));
	if (n_topics > 0 && n_topics <= NAMED_TOPICS_MAX)
		return;
	/* A later goal of the same plan may have undone the balance on purpose. */
	if (goal == &ck->run->goal.v[ck->run->goal.n - 1])
		put_totals(out, ck, goal);
}

void goal_put_state(struct strbuf *out, struct goal_check *ck, const struct goal *goal)
{
	SCOPED_STRBUF(text); /* each sentence begins with a blank */

	for (uint32_t i = 0; goal->kind == GOAL_DEMOTE && i < goal->brokers.n; i++)
		put_leaders(&text, ck, goal, goal->brokers.v[i]);
	if (goal->kind == GOAL_REPLACE_LOST)
		put_lost(&text, ck, goal);
	else if (goal->kind == GOAL_TO && !goal->had_replicas && ck->run->goal.only)
		put_targets(&text, ck, goal);
	else if (goal->kind == GOAL_FREE)
		put_freed(&text, ck, goal);
	else if (goal->by_traffic)
		strbuf_put(&text, " View 3 and kafops brokers --sample 30s show the traffic now.");
	else if (goal_balances_brokers(goal->kind))
		put_balances(&text, ck, goal);
	if (text.len > 0 && !cluster_assignments_are_whole(ck->cl))
		strbuf_put(&text, " kafops can't read some topics.");
	strbuf_put(out, text.s + (text.len > 0 && out->len == 0));
}
