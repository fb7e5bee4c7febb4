/* SPDX-License-Identifier: Apache-2.0 */
#include "core/rounds/round.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/groups/update.h"
#include "core/pattern/pattern.h"
#include "core/removal/removal.h"
#include "core/rescue/offline.h"
#include "core/traffic/answers.h"
#include "core/transactions/transactions.h"
#include "rounds_parts.h"

enum { STEP_LIST, STEP_GROUPS, STEP_LOGS, STEP_FIRST_SEARCH, STEP_RECORDS = 15 };

enum {
	SEARCHES_MAX = 500, /* a search by time costs a broker five times as much as the end */
	ALL_SEARCHES_MAX = 20000,
	YOUNGEST_MS = 10000,
	RUNGS = 600, /* of the ladder of ages, each 4 % above the last */
	/* 100,000 offsets take 2 MB and 110 ms of the brokers. */
	OFFSETS_PER_INTERVAL = 120000,
	OFFSETS_PER_EDIT = 2000,
	/* The sizes, starts and ends of 10,000 partitions take 200 ms of the brokers. */
	PARTITIONS_PER_INTERVAL = 20000,
	PAST_OF_FOCUS_MS = 60000,
	PAST_AGAIN_MS = 600000
};

/* ---- groups ---- */

static void query_list(struct next_step *ns)
{
	const struct cluster *cl = ns->cl;

	if (ns->wish->survey == SURVEY_TRANSACTIONS || ns->tr->skips_groups)
		return;
	if (!cluster_topic_find(cl, OFFSETS_TOPIC) && cluster_lists_all_topics(cl))
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		int32_t id = cl->brokers[i]->up ? cl->brokers[i]->id : BROKER_NONE;

		step_add(ns, (struct traffic_subject){ id, TRAFFIC_LIST, .name = "" });
		if (ns->wish->checks_rights || ns->tr->sees_groups == KNOW_UNKNOWN)
			step_add(ns,
				(struct traffic_subject){
					id, TRAFFIC_CLASSIC, .name = PROBE_GROUP });
		if (ns->wish->checks_rights || ns->tr->sees_topics == KNOW_UNKNOWN)
			step_add(ns,
				(struct traffic_subject){ id, TRAFFIC_ENDS, .name = PROBE_TOPIC });
	}
}

bool step_is_focus(const struct next_step *ns, const struct consumer_group *gr)
{
	return str_same(gr->name, ns->wish->focus);
}

/* The order within the limit: the focus, groups with members, then empty groups. -1: not wanted. */
static int rank_of(const struct next_step *ns, const struct consumer_group *gr)
{
	const struct traffic_wish *wish = ns->wish;

	if (gr->listed != ns->tr->round)
		return -1;
	if (step_is_focus(ns, gr) || (wish->watched && pattern_matches(wish->watched, gr->name)))
		return 0;
	if (wish->is_only_focus || (wish->pattern && !pattern_matches(wish->pattern, gr->name)))
		return -1;
	return str_same(gr->kafka_state, "Empty") ? 2 : 1;
}

static void query_groups(struct next_step *ns)
{
	/* By enum group_type. */
	static const enum traffic_kind describers[] = { TRAFFIC_CLASSIC, TRAFFIC_CONSUMER,
		TRAFFIC_SHARE, TRAFFIC_STREAMS, TRAFFIC_CLASSIC, TRAFFIC_CLASSIC };
	size_t left = ns->wish->limit > 0 ? ns->wish->limit : SIZE_MAX;
	void *value;

	for (int rank = 0; rank <= 2; rank++) {
		struct map_iter it = map_iter(ns->tr->by_name);

		while (left > 0 && map_next(&it, NULL, &value)) {
			const struct consumer_group *gr = value;
			struct traffic_subject subject = { gr->coordinator, describers[gr->type],
				.name = gr->name };

			if (rank_of(ns, gr) != rank)
				continue;
			step_add(ns, subject);
			subject.kind =
				gr->type == GROUP_SHARE ? TRAFFIC_SHARE_OFFSETS : TRAFFIC_COMMITS;
			step_add(ns, subject);
			left--;
		}
	}
}

/* ---- logs ---- */

static void add_log(
	struct next_step *ns, const struct partition_log *log, enum traffic_kind kind, int64_t time)
{
	query_log(ns, cluster_topic_find(ns->cl, log->topic), log->partition, kind, time);
}

static void add_wished_topic(struct next_step *ns, const struct topic *tp)
{
	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		query_range(ns, tp, tp->parts[i].id);
		if (ns->wish->time.ms)
			query_log(ns, tp, tp->parts[i].id, TRAFFIC_BY_TIME, ns->wish->time.ms);
	}
}

/* The start of a log shows whether retention has begun to delete. */
static void add_growing(struct next_step *ns, const struct disks *ds)
{
	for (size_t i = 0; ds && i < ds->n_growing; i++) {
		const struct disk_replica *re = &ds->replicas[ds->growing[i].at];

		if (ns->wish->measures_all || (ds->dirs[re->dir].may_fill && ns->wish->every > 0))
			query_range(ns, cluster_topic_find(ns->cl, re->topic), re->partition);
	}
}

static void add_for_group(struct next_step *ns, const struct consumer_group *gr)
{
	bool has_time = ns->wish->time.ms && step_is_focus(ns, gr);

	for (size_t i = 0; has_time && i < gr->n_parts; i++)
		add_log(ns, gr->parts[i].log, TRAFFIC_BY_TIME, ns->wish->time.ms);
	query_blockers(ns, gr);
}

static void query_logs(struct next_step *ns)
{
	void *value;

	for (struct map_iter it = map_iter(ns->tr->logs); map_next(&it, NULL, &value);) {
		const struct topic_logs *logs = value;
		const struct topic *tp = cluster_topic_find(ns->cl, logs->name);

		for (size_t i = 0; tp && i < logs->n; i++)
			if (logs->v[i]->used == ns->tr->round)
				query_range(ns, tp, logs->v[i]->partition);
	}
	for (size_t i = 0; i < ns->cl->n_brokers; i++)
		add_growing(ns, ns->cl->brokers[i]->disks);
	query_removal(ns);
	for (size_t i = 0; !ns->wish->describes && i < ns->wish->topics.n; i++)
		add_wished_topic(ns, cluster_topic_find(ns->cl, ns->wish->topics.v[i]));
	for (struct map_iter it = map_iter(ns->tr->by_name); map_next(&it, NULL, &value);)
		if (((const struct consumer_group *)value)->fetched == ns->tr->round)
			add_for_group(ns, value);
}

/* ---- the age of unread records ---- */

/* False: the round knows enough about the partition's next record, or can't learn more. */
static bool needs_search(
	const struct traffic *tr, const struct group_partition *pa, struct bracket *br)
{
	if (pa->log->error != 0 ||
		!bracket_unread(br, pa, pa->incoming, pa->log->incoming, tr->begun))
		return false;
	return !br->is_dateless && !bracket_is_narrow(br, tr->begun);
}

struct search_candidate {
	const struct consumer_group *gr;
	size_t n;
	int64_t lag;
};

static int candidate_cmp(const void *a, const void *b)
{
	const struct search_candidate *x = a, *y = b;

	return x->lag != y->lag ? (x->lag < y->lag) - (x->lag > y->lag)
				: strcmp(x->gr->name, y->gr->name);
}

/* Whole groups, the largest lag first. Later rounds get to the others. */
static void choose_searches(const struct next_step *ns, struct traffic_round *round)
{
	struct search_candidate *v = mem_array(map_count(ns->tr->by_name) + 1, sizeof(*v));
	size_t limit = ns->wish->ages_for > 0 ? ALL_SEARCHES_MAX : SEARCHES_MAX;
	struct bracket unused;
	size_t n = 0;
	void *value;

	for (struct map_iter it = map_iter(ns->tr->by_name); map_next(&it, NULL, &value);) {
		struct search_candidate one = { .gr = value };

		for (size_t i = 0; one.gr->fetched == ns->tr->round && i < one.gr->n_parts; i++) {
			const struct group_partition *pa = &one.gr->parts[i];

			if (!needs_search(ns->tr, pa, &unused))
				continue;
			one.n++;
			one.lag += pa->log->incoming.end - pa->incoming;
		}
		one.lag = step_is_focus(ns, one.gr) ? INT64_MAX : one.lag;
		if (one.n > 0)
			v[n++] = one;
	}
	qsort(v, n, sizeof(*v), candidate_cmp);
	for (size_t i = 0; i < n && (i == 0 || round->n_searches + v[i].n <= limit); i++)
		for (size_t k = 0; k < v[i].gr->n_parts; k++)
			if (needs_search(ns->tr, &v[i].gr->parts[k], &unused))
				*array_push(round->searches, round->n_searches,
					round->cap_searches) = &v[i].gr->parts[k];
	mem_free(&v);
}

static dur_ms next_rung(dur_ms age)
{
	return age + age / 25;
}

/*
 * The time to probe: first one that most healthy groups have passed, then the log's first record,
 * then the middle of a ladder of ages. Partitions on the same rung share a request.
 */
static int64_t next_time(const struct bracket *br, wall_ms now)
{
	dur_ms least = now.ms - br->hi.at.ms, most = now.ms - br->lo.at.ms, age = YOUNGEST_MS;
	int n = 0;

	if (least < YOUNGEST_MS)
		return now.ms - YOUNGEST_MS;
	if (!br->lo.at.ms)
		return 0;
	while (age <= least)
		age = next_rung(age);
	for (dur_ms older = age; older < most && n < RUNGS; older = next_rung(older))
		if (++n % 2 == 0)
			age = next_rung(age);
	return larger(now.ms - age, 1);
}

static void query_searches(struct next_step *ns, const struct traffic_round *round)
{
	dur_ms lasted = ns->tr->answered.ms - ns->tr->begun.ms;
	bool is_late = ns->wish->ages_for > 0 && lasted > ns->wish->ages_for;
	size_t n = is_late && round->n_searches > SEARCHES_MAX ? SEARCHES_MAX : round->n_searches;
	struct bracket br;

	for (size_t i = 0; i < n; i++) {
		const struct partition_log *log = round->searches[i]->log;

		if (!needs_search(ns->tr, round->searches[i], &br))
			continue;
		wall_ms time = { next_time(&br, ns->tr->begun) };

		if (log_offset_at(log, time) < 0)
			add_log(ns, log, TRAFFIC_BY_TIME, time.ms);
	}
}

/* ---- the round ---- */

void round_fini(struct traffic_round *round)
{
	mem_free(&round->searches);
	*round = (struct traffic_round){ 0 };
}

struct traffic_step *round_next(
	struct traffic_round *round, const struct cluster *cl, const struct traffic_wish *wish)
{
	struct traffic_step *step = NULL;

	while (!step && round->n_steps <= STEP_RECORDS) {
		struct next_step ns = step_begin(cl, wish);
		int stage = round->n_steps++;

		if (stage == STEP_FIRST_SEARCH && wish->wants_ages)
			choose_searches(&ns, round);
		if (stage == STEP_FIRST_SEARCH && wish->focus)
			query_reset(&ns);
		if (stage == STEP_FIRST_SEARCH)
			query_first_records(&ns);
		if (stage == STEP_LIST) {
			query_list(&ns);
			query_configs(&ns);
		} else if (stage == STEP_GROUPS) {
			query_groups(&ns);
			query_validation(&ns);
		} else if (stage == STEP_LOGS) {
			query_logs(&ns);
		} else if (stage == STEP_RECORDS) {
			query_records(&ns);
		} else {
			query_searches(&ns, round);
		}
		step = step_end(&ns);
	}
	for (bool has_more = wish->survey != SURVEY_NONE && !cl->traffic->skips_groups;
		!step && has_more;) {
		struct next_step ns = step_begin(cl, wish);

		has_more = (wish->survey == SURVEY_OFFLINE ? query_offline : query_transactions)(
			&ns, round->n_survey_steps++);
		step = step_end(&ns);
	}
	if (!step)
		round_fini(round);
	return step;
}

dur_ms round_interval(const struct traffic *tr, const struct traffic_wish *wish)
{
	int64_t size = (int64_t)(tr->n_offsets + tr->n_groups + wish->edits.n * OFFSETS_PER_EDIT);

	return larger(wish->every, wish->every * size / OFFSETS_PER_INTERVAL);
}

dur_ms round_topics_interval(const struct cluster *cl, const struct traffic_wish *wish)
{
	int64_t size =
		wish->measures_all || cl->traffic->has_writes ? (int64_t)cl->n_partitions : 0;

	return larger(wish->topics_every, wish->topics_every * size / PARTITIONS_PER_INTERVAL);
}

/* ---- tails ---- */

static bool is_suspect(const struct consumer_group *gr)
{
	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];

		if (pa->has_unread &&
			(pa->is_behind || pa->still.ms < gr->samples[gr->n_samples - 1].at.ms))
			return true;
	}
	return false;
}

static bool needs_past(const struct next_step *ns, const struct consumer_group *gr)
{
	dur_ms age = ns->tr->seen.ms - gr->past.read.ms;

	if (!gr->is_current || gr->type == GROUP_SHARE || ns->wish->past == PAST_OF_NONE)
		return false;
	if (step_is_focus(ns, gr) && age >= PAST_OF_FOCUS_MS)
		return true;
	if (!gr->past.read.ms)
		return ns->wish->past == PAST_OF_ALL || is_suspect(gr);
	/* Each run of a job can show that the runs are regular. */
	if (gr->state == GROUP_STOPPED)
		return gr->committed.ms > gr->past.read.ms;
	/* A tail of a group that had just begun shows no interval. */
	return gr->n_members > 0 && group_interval(gr) == 0 && is_suspect(gr) &&
		gr->committed.ms > gr->past.read.ms && age >= YOUNGEST_MS;
}

struct traffic_step *round_past(const struct cluster *cl, const struct traffic_wish *wish)
{
	struct next_step ns = step_begin(cl, wish);
	const struct traffic *tr = cl->traffic;
	bool has_failed = tr->past_failure && tr->seen.ms - tr->past_failed.ms < PAST_AGAIN_MS;

	for (size_t i = 0; !has_failed && i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];
		const struct partition *home =
			needs_past(&ns, gr) ? group_home(cl, gr->name) : NULL;

		if (home)
			step_add(&ns,
				(struct traffic_subject){ live_leader(home), TRAFFIC_PAST,
					.name = gr->name, .partition = home->id });
	}
	if (wish->past_limit > 0 && ns.step->n > wish->past_limit)
		ns.step->n = 0;
	return step_end(&ns);
}
