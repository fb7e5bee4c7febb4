/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds a topic's newest record by bisection, with searches by time. Unlike a fetch, these need no
 * right to read records. Unlike the query for the highest timestamp, they work before Kafka 3.0.
 *
 * A request has only one time. So all partitions use the same ladder of ages, whose rungs are a
 * second or less than 1 % apart.
 */
#include "core/traffic/newest.h"

#include "core/traffic/answers.h"

enum {
	RUNGS_PER_DOUBLING = 128,
	RUNGS_PER_STEP = 32, /* so many requests to a broker share one round trip */
	SEARCHES_PER_STEP = 5000,
	REMOTE_COST = 100, /* in searches, if the broker may have to read remote storage */
	FEW_PARTITIONS = 200,
	PROBES_OF_FEW = 7 /* for one partition in one step, which saves round trips */
};

/* ---- the ladder ---- */

static dur_ms age_of_rung(int rung)
{
	int doublings = rung / RUNGS_PER_DOUBLING - 1;
	int64_t seconds = rung;

	if (doublings > 0)
		seconds = (int64_t)(RUNGS_PER_DOUBLING + rung % RUNGS_PER_DOUBLING) << doublings;
	return seconds * 1000;
}

/* The last rung that isn't older; -1: none. */
static int rung_of_age(dur_ms age)
{
	int64_t seconds = age / 1000;
	int doublings = 0;

	if (age < 0)
		return -1;
	for (; seconds / 2 >= RUNGS_PER_DOUBLING; seconds /= 2)
		doublings++;
	return doublings * RUNGS_PER_DOUBLING + (int)seconds;
}

/* Empty if `first` is above `last`. */
struct rung_range {
	int first, last;
};

static int first_multiple(struct rung_range range, int stride)
{
	return (range.first + stride - 1) / stride * stride;
}

/* A power of two, so that similar ranges are probed at the same rungs. */
static int stride_of(struct rung_range range, int n_probes)
{
	int stride = 1;

	while (first_multiple(range, stride) + n_probes * stride <= range.last)
		stride *= 2;
	return stride;
}

/* ---- what the round has found ---- */

static bool is_empty(const struct partition_log *log)
{
	return log->incoming.end <= log->incoming.start;
}

/* The highest timestamp so far, or 0. -1: a partition can't be searched. */
static int64_t newest_found(const struct topic_logs *logs, const struct topic *tp)
{
	int64_t newest = 0;

	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition_log *log = logs_partition(logs, tp->parts[i].id);

		if (!log || log->error != 0 || log->incoming.start < 0 || log->incoming.end < 0)
			return -1;
		for (size_t k = 0; k < log->n_probes; k++) {
			const struct time_probe *probe = &log->probes[k];

			if (probe->offset < 0)
				continue;
			if (probe->timestamp < probe->asked)
				return -1;
			newest = larger(newest, probe->timestamp);
		}
	}
	return newest;
}

/* The rungs at which the log may still have a record after `newest`. */
static struct rung_range open_rungs(const struct partition_log *log, int64_t newest, wall_ms now)
{
	static const struct rung_range none = { .first = 0, .last = -1 };
	struct rung_range open = { .first = 0, .last = rung_of_age(now.ms - newest - 1) };

	if (is_empty(log))
		return none;
	for (size_t i = 0; i < log->n_probes; i++) {
		const struct time_probe *probe = &log->probes[i];
		bool has_found_last = probe->offset >= log->incoming.end - 1;
		int older = rung_of_age(now.ms - probe->asked) + 1;

		if (has_found_last)
			return none;
		if (probe->offset < 0 && older > open.first)
			open.first = older;
	}
	return open;
}

struct newest_record newest_record_of(const struct cluster *cl, const struct topic *tp)
{
	static const struct newest_record unknown = { .state = NEWEST_UNKNOWN };
	wall_ms now = cl->traffic->begun;
	bool has_records = false;

	if (!tp || tp->n_parts == 0)
		return unknown;
	const struct topic_logs *logs = logs_find(cl->traffic, tp->name);
	int64_t newest = newest_found(logs, tp);

	if (newest < 0)
		return unknown;
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition_log *log = logs_partition(logs, tp->parts[i].id);
		struct rung_range open = open_rungs(log, newest, now);

		if (open.first <= open.last || may_hide_records(cl, &tp->parts[i]))
			return unknown;
		has_records |= !is_empty(log);
	}
	if (!has_records)
		return (struct newest_record){ .state = NEWEST_NONE };
	if (newest == 0)
		return unknown; /* the records have no timestamps */
	return (struct newest_record){
		.state = NEWEST_FOUND, .age = now.ms - newest, .searched = now
	};
}

/* ---- the next step ---- */

struct newest_step {
	struct next_step *ns;
	int n_probes; /* for one partition */
	int rungs[RUNGS_PER_STEP];
	size_t n_rungs, cost;
};

/* False: the step is full, so this search has to wait for a later step. */
static bool reserve_rung(struct newest_step *step, int rung)
{
	if (step->cost >= SEARCHES_PER_STEP)
		return false;
	for (size_t i = 0; i < step->n_rungs; i++)
		if (step->rungs[i] == rung)
			return true;
	if (step->n_rungs == RUNGS_PER_STEP)
		return false;
	step->rungs[step->n_rungs++] = rung;
	return true;
}

static bool has_failed_leader(const struct traffic *tr, const struct partition *pt)
{
	const struct traffic_broker *leader = traffic_broker_find(tr, live_leader(pt));

	return leader && (leader->failure || leader->has_slow_search);
}

static bool may_be_remote(const struct cluster *cl, const struct topic *tp)
{
	if (fact_is_known(&tp->config_fact))
		return topic_is_tiered(tp);
	return cluster_has_tiering(cl);
}

static void query_topic(struct newest_step *step, const struct topic *tp)
{
	const struct traffic *tr = step->ns->tr;
	const struct topic_logs *logs = logs_find(tr, tp->name);
	int64_t newest = newest_found(logs, tp);
	size_t cost = may_be_remote(step->ns->cl, tp) ? REMOTE_COST : 1;

	for (size_t i = 0; newest >= 0 && i < tp->n_parts; i++) {
		const struct partition_log *log = logs_partition(logs, tp->parts[i].id);
		struct rung_range open = open_rungs(log, newest, tr->begun);
		int stride = stride_of(open, step->n_probes);

		if (has_failed_leader(tr, &tp->parts[i]))
			return;
		for (int rung = first_multiple(open, stride); rung <= open.last; rung += stride) {
			int64_t time = tr->begun.ms - age_of_rung(rung);

			if (!reserve_rung(step, rung))
				continue;
			query_log(step->ns, tp, log->partition, TRAFFIC_BY_TIME, time);
			step->cost += cost;
		}
	}
}

static bool has_few_partitions(const struct cluster *cl, const struct need *need)
{
	size_t n = 0;

	for (size_t i = 0; i < need->n_topics && n <= FEW_PARTITIONS; i++) {
		const struct topic *tp = cluster_topic_find(cl, need->topics[i]);

		if (tp)
			n += tp->n_parts;
	}
	return n <= FEW_PARTITIONS;
}

void query_newest(struct next_step *ns, const struct need *need)
{
	struct newest_step step = { .ns = ns, .n_probes = 1 };

	if (has_few_partitions(ns->cl, need))
		step.n_probes = PROBES_OF_FEW;
	ns->step->deadline = need->deadline;
	for (size_t i = 0; i < need->n_topics && step.cost < SEARCHES_PER_STEP; i++) {
		const struct topic *tp = cluster_topic_find(ns->cl, need->topics[i]);

		if (tp)
			query_topic(&step, tp);
	}
}
