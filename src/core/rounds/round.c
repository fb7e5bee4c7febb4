/* SPDX-License-Identifier: Apache-2.0 */
#include "core/rounds/round.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/groups/update.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "core/removal/newcomer.h"
#include "core/removal/removal.h"
#include "core/rescue/offline.h"
#include "core/rounds/activity.h"
#include "core/rounds/narrow.h"
#include "core/traffic/answers.h"
#include "core/traffic/newest.h"
#include "core/transactions/transactions.h"
#include "rounds_parts.h"

enum { STEP_LIST, STEP_GROUPS, STEP_LOGS, STEP_FIRST_SEARCH, STEPS_MAX = 15 };

enum {
	SEARCHES_MAX = 500, /* a search by time costs a broker five times as much as the end */
	ALL_SEARCHES_MAX = 20000,
	PROBES_AT_ONCE = 3, /* for one search, if all fit into SEARCHES_MAX */
	YOUNGEST_MS = 10000,
	RUNGS = 600, /* of the ladder of ages, each 4 % above the last */
	/* 100,000 offsets take 2 MB and 110 ms of the brokers. */
	OFFSETS_PER_INTERVAL = 120000,
	OFFSETS_PER_EDIT = 2000,
	OFFSETS_PER_NEWCOMER = OFFSETS_PER_INTERVAL / SEARCHES_MAX,
	/* The sizes, starts and ends of 10,000 partitions take 200 ms of the brokers. */
	PARTITIONS_PER_INTERVAL = 20000,
	PAST_OF_NAMED_MS = 60000,
	PAST_AGAIN_MS = 600000
};

/* Calls `query` for each need with one of these facts. */
static void serve(struct next_step *ns, unsigned facts,
	void (*query)(struct next_step *ns, const struct need *need))
{
	const struct need *need;

	for (size_t at = 0; (need = need_next(ns->needs, facts, &at));)
		query(ns, need);
}

/* ---- groups ---- */

static void query_list(struct next_step *ns)
{
	const struct cluster *cl = ns->cl;
	bool checks_rights = needs_have(ns->needs, NEED_VISIBILITY);

	if (!needs_have(ns->needs, NEEDS_OF_GROUPS | NEED_GROUP_NAMES) || ns->tr->skips_groups)
		return;
	if (!cluster_topic_find(cl, OFFSETS_TOPIC) && cluster_lists_all_topics(cl))
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		int32_t id = cl->brokers[i]->up ? cl->brokers[i]->id : BROKER_NONE;

		step_add(ns, (struct traffic_subject){ id, TRAFFIC_LIST, .name = "" });
		if (checks_rights || ns->tr->sees_groups == KNOW_UNKNOWN)
			step_add(ns,
				(struct traffic_subject){
					id, TRAFFIC_CLASSIC, .name = PROBE_GROUP });
		if (checks_rights || ns->tr->sees_topics == KNOW_UNKNOWN)
			step_add(ns,
				(struct traffic_subject){ id, TRAFFIC_ENDS, .name = PROBE_TOPIC });
	}
}

/* The order within the limit. */
enum group_rank { RANK_CHOSEN, RANK_WITH_MEMBERS, RANK_EMPTY, RANK_NOT_NEEDED };

static enum group_rank rank_of(const struct next_step *ns, const struct consumer_group *gr)
{
	enum group_rank rank = RANK_NOT_NEEDED;
	const struct need *need;

	if (gr->listed != ns->tr->round)
		return RANK_NOT_NEEDED;
	for (size_t at = 0; (need = need_next(ns->needs, NEEDS_OF_GROUPS, &at));) {
		if (!need_has_group(need, gr->name))
			continue;
		if (need->group || need->group_pattern)
			return RANK_CHOSEN;
		rank = str_same(gr->kafka_state, "Empty") ? RANK_EMPTY : RANK_WITH_MEMBERS;
	}
	return rank;
}

static void query_groups(struct next_step *ns, size_t limit)
{
	/* By enum group_type. */
	static const enum traffic_kind describers[] = { TRAFFIC_CLASSIC, TRAFFIC_CONSUMER,
		TRAFFIC_SHARE, TRAFFIC_STREAMS, TRAFFIC_CLASSIC, TRAFFIC_CLASSIC };
	size_t left = limit > 0 ? limit : SIZE_MAX;
	void *value;

	for (enum group_rank rank = 0; rank < RANK_NOT_NEEDED; rank++) {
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
			if (!group_lacks_share_state(ns->cl, gr))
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

static void query_topics(struct next_step *ns, const struct need *need)
{
	for (size_t i = 0; i < need->n_topics; i++) {
		const struct topic *tp = cluster_topic_find(ns->cl, need->topics[i]);

		for (size_t k = 0; tp && k < tp->n_parts; k++) {
			query_range(ns, tp, tp->parts[k].id);
			if (need->time.ms)
				query_log(ns, tp, tp->parts[k].id, TRAFFIC_BY_TIME, need->time.ms);
		}
	}
}

static void query_stable_ends(struct next_step *ns, const struct need *need)
{
	for (size_t i = 0; i < need->n_topics; i++) {
		const struct topic *tp = cluster_topic_find(ns->cl, need->topics[i]);

		for (size_t k = 0; tp && k < tp->n_parts; k++)
			query_log(ns, tp, tp->parts[k].id, TRAFFIC_STABLE_ENDS, 0);
	}
}

/* The start of a log shows whether retention has begun to delete. */
static void add_growing(struct next_step *ns, const struct disks *ds)
{
	bool needs_all = needs_have(ns->needs, NEED_RATES);
	bool needs_short = needs_have(ns->needs, NEED_FILLING);
	bool repeats = needs_every(ns->needs, NEEDS_OF_FULL_ROUNDS) > 0;

	for (size_t i = 0; ds && i < ds->n_growing; i++) {
		const struct disk_replica *re = &ds->replicas[ds->growing[i].at];
		const struct disk_dir *dir = &ds->dirs[re->dir];

		if (ds->growing[i].is_resting)
			continue;
		if (needs_all || (dir->may_fill && repeats) || (needs_short && dir_is_short(dir)))
			query_range(ns, cluster_topic_find(ns->cl, re->topic), re->partition);
	}
}

static void query_time_of_group(struct next_step *ns, const struct need *need)
{
	if (!need->group || !need->time.ms)
		return;
	const struct consumer_group *gr = map_find(ns->tr->by_name, need->group);

	if (!gr || gr->fetched != ns->tr->round)
		return;
	for (size_t i = 0; i < gr->n_parts; i++)
		add_log(ns, gr->parts[i].log, TRAFFIC_BY_TIME, need->time.ms);
}

static void query_used_logs(struct next_step *ns)
{
	for (size_t t = 0; t < ns->cl->n_topics; t++) {
		const struct topic *tp = ns->cl->topics[t];
		const struct topic_logs *logs = logs_find(ns->tr, tp->name);

		for (size_t i = 0; logs && i < logs->n; i++)
			if (logs->v[i]->used == ns->tr->round)
				query_range(ns, tp, logs->v[i]->partition);
	}
}

static void query_logs(struct next_step *ns, const struct round_limits *limits)
{
	bool spares_sizes = ns->tr->is_narrow && rounds_spare_sizes(limits, ns->cl, ns->needs);
	void *value;

	if (ns->tr->is_narrow) {
		query_doubtful_logs(ns);
		serve(ns, NEED_CURRENT_LAG, query_topics);
	} else {
		query_used_logs(ns);
	}
	if (spares_sizes && needs_follow_sizes(ns->tr, ns->needs))
		query_shown_sizes(ns);
	for (size_t i = 0; !spares_sizes && i < ns->cl->n_brokers; i++)
		add_growing(ns, ns->cl->brokers[i]->disks);
	serve(ns, NEED_FORECAST, query_removal);
	serve(ns, NEED_NEWCOMERS, query_newcomer_logs);
	serve(ns, NEED_OFFSETS, query_topics);
	query_activity_logs(ns);
	serve(ns, NEEDS_OF_GROUPS, query_time_of_group);
	for (struct map_iter it = map_iter(ns->tr->by_name); map_next(&it, NULL, &value);)
		if (((const struct consumer_group *)value)->fetched == ns->tr->round)
			query_blockers(ns, value);
}

/* ---- the age of unread records ---- */

/* False: the round knows enough about the partition's next record, or can't learn more. */
static bool needs_search(
	const struct traffic *tr, const struct group_partition *pa, struct bracket *br)
{
	int64_t position = reader_position(pa, pa->log->incoming.end);

	if (pa->log->error != 0 || !bracket_unread(br, pa, position, pa->log->incoming, tr->begun))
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
	size_t limit = round->limits.ages > 0 ? ALL_SEARCHES_MAX : SEARCHES_MAX;
	struct bracket unused;
	size_t n = 0;
	void *value;

	for (struct map_iter it = map_iter(ns->tr->by_name); map_next(&it, NULL, &value);) {
		struct search_candidate one = { .gr = value };

		if (!(needs_of_group(ns->needs, one.gr->name) & NEED_AGES))
			continue;
		for (size_t i = 0; one.gr->fetched == ns->tr->round && i < one.gr->n_parts; i++) {
			const struct group_partition *pa = &one.gr->parts[i];

			if (!needs_search(ns->tr, pa, &unused))
				continue;
			one.n++;
			one.lag += pa->log->incoming.end - pa->incoming;
		}
		if (needs_name_group(ns->needs, one.gr->name))
			one.lag = INT64_MAX;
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
 * then rungs that divide a ladder of ages evenly. Partitions on the same rung share a request.
 */
static int64_t next_time(const struct bracket *br, wall_ms now, int probe, int n_probes)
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
		n++;
	for (int rung = 0; rung < n * (probe + 1) / (n_probes + 1); rung++)
		age = next_rung(age);
	return larger(now.ms - age, 1);
}

static void query_searches(struct next_step *ns, const struct traffic_round *round)
{
	dur_ms lasted = ns->tr->answered.ms - ns->tr->begun.ms;
	bool is_late = round->limits.ages > 0 && lasted > round->limits.ages;
	size_t n = is_late && round->n_searches > SEARCHES_MAX ? SEARCHES_MAX : round->n_searches;
	int n_probes = !is_late && n * PROBES_AT_ONCE <= SEARCHES_MAX ? PROBES_AT_ONCE : 1;
	struct bracket br;

	/* The command must print the lags within its time limit. */
	if (is_late && lasted > 2 * round->limits.ages)
		return;
	for (size_t i = 0; i < n; i++) {
		const struct partition_log *log = round->searches[i]->log;

		if (!needs_search(ns->tr, round->searches[i], &br))
			continue;
		for (int probe = 0; probe < n_probes; probe++) {
			wall_ms time = { next_time(&br, ns->tr->begun, probe, n_probes) };

			if (log_offset_at(log, time) < 0)
				add_log(ns, log, TRAFFIC_BY_TIME, time.ms);
		}
	}
}

/* ---- the round ---- */

void round_fini(struct traffic_round *round)
{
	mem_free(&round->searches);
	*round = (struct traffic_round){ .limits = round->limits };
}

/* At the first look, only its age shows that a running group stands still. */
static bool awaits_age(const struct traffic *tr, const struct consumer_group *gr)
{
	struct bracket unused;

	if (gr->fetched != tr->round || gr->n_samples > 0 || !group_is_running(gr))
		return false;
	for (size_t i = 0; i < gr->n_parts; i++)
		if (needs_search(tr, &gr->parts[i], &unused))
			return true;
	return false;
}

/* No later step can change which records are needed. */
static bool knows_needed_records(
	const struct traffic_round *round, const struct traffic *tr, const struct need_list *needs)
{
	void *value;

	if (round->n_steps == STEPS_MAX)
		return true;
	if (round->n_steps <= STEP_LOGS || !needs_have(needs, NEED_STANDSTILLS) ||
		needs_have(needs, NEED_FORECAST))
		return false;
	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);)
		if (awaits_age(tr, value))
			return false;
	return true;
}

/* A search that fails would also spoil the check of a change. */
static bool dates_logs(const struct need_list *needs)
{
	return needs_have(needs, NEED_RATES | NEED_FILLING) &&
		!needs_have(needs, NEED_FORECAST | NEED_NEWEST_RECORDS);
}

static void query_stage(struct next_step *ns, struct traffic_round *round, int stage)
{
	if (stage == STEP_FIRST_SEARCH) {
		choose_searches(ns, round);
		serve(ns, NEEDS_OF_GROUPS, query_reset);
		serve(ns, NEED_FORECAST, query_first_records);
		serve(ns, NEED_STABLE_ENDS, query_stable_ends);
		if (dates_logs(ns->needs))
			query_dates(ns);
	}
	if (stage == STEP_LIST) {
		query_list(ns);
		serve(ns, NEED_TOPIC_SETTINGS | NEED_FORECAST, query_configs);
	} else if (stage == STEP_GROUPS) {
		query_groups(ns, round->limits.groups);
		serve(ns, NEED_VALIDATION, query_validation);
		serve(ns, NEED_NEWCOMERS, query_follower_starts);
	} else if (stage == STEP_LOGS) {
		query_logs(ns, &round->limits);
	} else {
		query_searches(ns, round);
	}
}

struct traffic_step *round_next(
	struct traffic_round *round, const struct cluster *cl, const struct need_list *needs)
{
	struct traffic_step *step = NULL;

	while (!step && (round->n_steps < STEPS_MAX || !round->has_chosen_records)) {
		struct next_step ns = step_begin(cl, needs);

		if (!round->has_chosen_records && knows_needed_records(round, ns.tr, needs)) {
			round->has_chosen_records = true;
			query_records(&ns);
		} else {
			query_stage(&ns, round, round->n_steps++);
		}
		step = step_end(&ns);
	}
	if (!step) {
		struct next_step ns = step_begin(cl, needs);

		query_activity_dates(&ns);
		serve(&ns, NEED_NEWEST_RECORDS, query_newest);
		step = step_end(&ns);
	}
	bool has_more = needs_have(needs, NEEDS_OF_SURVEYS) && !cl->traffic->skips_groups;

	while (!step && has_more) {
		struct next_step ns = step_begin(cl, needs);

		if (needs_have(needs, NEED_OFFLINE_LOGS))
			has_more = query_offline(&ns, round->n_survey_steps++);
		else
			has_more = query_transactions(&ns, round->n_survey_steps++);
		step = step_end(&ns);
	}
	if (!step)
		round_fini(round);
	return step;
}

/* In offsets that cost the brokers as much. */
static size_t cost_of_edits(const struct need_list *needs)
{
	const struct need *need;
	size_t cost = 0;

	for (size_t at = 0; (need = need_next(needs, NEED_FORECAST, &at));)
		cost += need->edits.n * OFFSETS_PER_EDIT;
	return cost;
}

dur_ms round_interval(const struct traffic *tr, const struct need_list *needs)
{
	dur_ms every = needs_every(needs, NEEDS_OF_FULL_ROUNDS);
	size_t size = tr->n_offsets + tr->n_groups + cost_of_edits(needs);

	return larger(every, every * (int64_t)size / OFFSETS_PER_INTERVAL);
}

dur_ms round_topics_interval(
	const struct round_limits *limits, const struct cluster *cl, const struct need_list *needs)
{
	const struct need *need;
	bool replaces_polls =
		needs_have(needs, NEED_SIZES) && rounds_spare_sizes(limits, cl, needs);
	unsigned served = NEEDS_OF_ROUNDS & ~(replaces_polls ? 0u : NEED_SIZES);
	dur_ms every = -1;

	for (size_t at = 0; (need = need_next(needs, served, &at));)
		if (need->every > 0 && !(need->facts & NEEDS_OF_FULL_ROUNDS))
			every = dur_sooner(every, need->every);
	if (every < 0)
		return 0;
	size_t cost = cost_of_edits(needs);

	for (size_t at = 0; (need = need_next(needs, NEED_NEWCOMERS, &at));)
		cost += need->newcomers.n * OFFSETS_PER_NEWCOMER;
	dur_ms least = larger(every, every * (int64_t)cost / OFFSETS_PER_INTERVAL);

	if (replaces_polls || (!needs_have(needs, NEED_RATES) && !cl->traffic->has_writes))
		return least;
	return larger(least, every * (int64_t)cl->n_partitions / PARTITIONS_PER_INTERVAL);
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
	unsigned facts = needs_of_group(ns->needs, gr->name);
	dur_ms age = ns->tr->seen.ms - gr->past.read.ms;

	if (!gr->is_current || gr->type == GROUP_SHARE ||
		!(facts & (NEED_PAST | NEED_SUSPECT_PAST)))
		return false;
	if (needs_name_group(ns->needs, gr->name) && age >= PAST_OF_NAMED_MS)
		return true;
	if (!gr->past.read.ms)
		return (facts & NEED_PAST) || is_suspect(gr);
	/* Each run of a job can show that the runs are regular. */
	if (gr->state == GROUP_STOPPED)
		return gr->committed.ms > gr->past.read.ms;
	/* A tail of a group that had just begun shows no interval. */
	return gr->n_members > 0 && group_interval(gr) == 0 && is_suspect(gr) &&
		gr->committed.ms > gr->past.read.ms && age >= YOUNGEST_MS;
}

/* In the first round, before the groups are judged. */
static bool needs_first_past(const struct next_step *ns, const struct consumer_group *gr)
{
	bool is_read = gr->described == ns->tr->round && gr->fetched == ns->tr->round;

	return is_read && gr->type != GROUP_SHARE &&
		(needs_of_group(ns->needs, gr->name) & NEED_PAST);
}

/* librdkafka names the topic in Metadata. Up to Kafka 2.7, that recreates it after a deletion. */
static bool may_read_tails(const struct cluster *cl)
{
	const struct topic *offsets = cluster_topic_find(cl, OFFSETS_TOPIC);

	return offsets && !offsets->deleting;
}

static struct traffic_step *query_tails(struct next_step ns, size_t limit,
	bool (*is_due)(const struct next_step *, const struct consumer_group *))
{
	void *value;

	for (struct map_iter it = map_iter(ns.tr->by_name); map_next(&it, NULL, &value);) {
		const struct consumer_group *gr = value;
		const struct partition *home = is_due(&ns, gr) ? group_home(ns.cl, gr->name) : NULL;

		if (home)
			step_add(&ns,
				(struct traffic_subject){ live_leader(home), TRAFFIC_PAST,
					.name = gr->name, .partition = home->id });
	}
	if (!may_read_tails(ns.cl) || (limit > 0 && ns.step->n > limit))
		ns.step->n = 0;
	return step_end(&ns);
}

struct traffic_step *round_past(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs)
{
	const struct traffic *tr = cl->traffic;

	if (tr->past_failure && tr->seen.ms - tr->past_failed.ms < PAST_AGAIN_MS)
		return NULL;
	return query_tails(step_begin(cl, needs), round->limits.tails, needs_past);
}

/* A tail from before the commits could make a group that has just moved look stuck. */
struct traffic_step *round_first_past(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs)
{
	if (cl->traffic->n_rounds > 0 || round->n_steps != STEP_GROUPS + 1)
		return NULL;
	return query_tails(step_begin(cl, needs), round->limits.tails, needs_first_past);
}

bool round_expects_tails(const struct cluster *cl, const struct need_list *needs)
{
	return needs_have(needs, NEED_PAST) && may_read_tails(cl);
}

bool round_expects_records(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs)
{
	void *value;

	if (round->n_steps != STEP_GROUPS + 1)
		return false;
	for (struct map_iter it = map_iter(cl->traffic->by_name); map_next(&it, NULL, &value);) {
		const struct consumer_group *gr = value;

		if (str_same(gr->kafka_state, "Empty") &&
			(needs_of_group(needs, gr->name) & NEED_STANDSTILLS))
			return true;
	}
	return false;
}
