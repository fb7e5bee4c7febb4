/* SPDX-License-Identifier: Apache-2.0 */
#include "core/traffic/round.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "traffic_parts.h"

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

static struct planning begin_step(const struct cluster *cl, const struct traffic_wish *wish)
{
	struct traffic_step step = { .ar = arena_new(0) };

	return (struct planning){
		.cl = cl, .tr = cl->traffic, .wish = wish, .step = mem_dup(&step, sizeof(step))
	};
}

void traffic_step_free(struct traffic_step **pp)
{
	if (!*pp)
		return;
	arena_free(&(*pp)->ar);
	mem_free(&(*pp)->v);
	mem_free(pp);
}

/* A broker that has failed in this round would only delay it again. */
void plan_add(struct planning *pl, struct traffic_subject subject)
{
	const struct traffic_broker *br = traffic_broker_find(pl->tr, subject.broker);

	if (subject.broker == BROKER_NONE || (br && br->is_unreachable))
		return;
	if (subject.name != pl->name) {
		pl->name = subject.name;
		pl->copy = arena_strdup(pl->step->ar, subject.name);
	}
	subject.name = pl->copy;
	*array_push(pl->step->v, pl->step->n, pl->step->cap) = subject;
}

static int subject_cmp(const void *a, const void *b)
{
	const struct traffic_subject *x = a, *y = b;

	if (x->broker != y->broker)
		return ids_cmp(&x->broker, &y->broker);
	if (x->kind != y->kind)
		return (int)x->kind - (int)y->kind;
	if (x->time != y->time)
		return x->time < y->time ? -1 : 1;
	int order = x->name == y->name ? 0 : strcmp(x->name, y->name);

	if (order == 0 && x->partition == y->partition)
		return (x->number > y->number) - (x->number < y->number);
	return order ? order : ids_cmp(&x->partition, &y->partition);
}

/* NULL: the step is empty. */
static struct traffic_step *end_step(struct planning *pl)
{
	struct traffic_step *step = pl->step;
	size_t n = 0;

	if (step->n == 0) {
		traffic_step_free(&step);
		return NULL;
	}
	qsort(step->v, step->n, sizeof(*step->v), subject_cmp);
	for (size_t i = 0; i < step->n; i++)
		if (n == 0 || subject_cmp(&step->v[n - 1], &step->v[i]) != 0)
			step->v[n++] = step->v[i];
	step->n = n;
	return step;
}

bool plan_surveys(const struct planning *pl, const struct topic *tp)
{
	return !tp->deleting &&
		(!pl->wish->surveyed || pattern_matches(pl->wish->surveyed, tp->name));
}

/* ---- groups ---- */

static void plan_list(struct planning *pl)
{
	const struct cluster *cl = pl->cl;

	if (pl->wish->survey == SURVEY_TRANSACTIONS || pl->tr->skips_groups)
		return;
	if (!cluster_topic_find(cl, OFFSETS_TOPIC) && cluster_lists_all_topics(cl))
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		int32_t id = cl->brokers[i]->up ? cl->brokers[i]->id : BROKER_NONE;

		plan_add(pl, (struct traffic_subject){ id, TRAFFIC_LIST, .name = "" });
		if (pl->wish->checks_rights || pl->tr->sees_groups == KNOW_UNKNOWN)
			plan_add(pl,
				(struct traffic_subject){
					id, TRAFFIC_CLASSIC, .name = PROBE_GROUP });
		if (pl->wish->checks_rights || pl->tr->sees_topics == KNOW_UNKNOWN)
			plan_add(pl,
				(struct traffic_subject){ id, TRAFFIC_ENDS, .name = PROBE_TOPIC });
	}
}

bool plan_is_focus(const struct planning *pl, const struct consumer_group *gr)
{
	return str_same(gr->name, pl->wish->focus);
}

/* The order within the limit: the focus, groups with members, then empty groups. -1: not wanted. */
static int rank_of(const struct planning *pl, const struct consumer_group *gr)
{
	const struct traffic_wish *wish = pl->wish;

	if (gr->listed != pl->tr->round)
		return -1;
	if (plan_is_focus(pl, gr) || (wish->watched && pattern_matches(wish->watched, gr->name)))
		return 0;
	if (wish->is_only_focus || (wish->pattern && !pattern_matches(wish->pattern, gr->name)))
		return -1;
	return str_same(gr->kafka_state, "Empty") ? 2 : 1;
}

static void plan_groups(struct planning *pl)
{
	/* By enum group_type. */
	static const enum traffic_kind describers[] = { TRAFFIC_CLASSIC, TRAFFIC_CONSUMER,
		TRAFFIC_SHARE, TRAFFIC_STREAMS, TRAFFIC_CLASSIC, TRAFFIC_CLASSIC };
	size_t left = pl->wish->limit > 0 ? pl->wish->limit : SIZE_MAX;
	void *value;

	for (int rank = 0; rank <= 2; rank++) {
		struct map_iter it = map_iter(pl->tr->by_name);

		while (left > 0 && map_next(&it, NULL, &value)) {
			const struct consumer_group *gr = value;
			struct traffic_subject subject = { gr->coordinator, describers[gr->type],
				.name = gr->name };

			if (rank_of(pl, gr) != rank)
				continue;
			plan_add(pl, subject);
			subject.kind =
				gr->type == GROUP_SHARE ? TRAFFIC_SHARE_OFFSETS : TRAFFIC_COMMITS;
			plan_add(pl, subject);
			left--;
		}
	}
}

/* ---- logs ---- */

void plan_log(struct planning *pl, const struct topic *tp, int32_t partition,
	enum traffic_kind kind, int64_t time)
{
	int32_t leader = live_leader(topic_partition_find(tp, partition));

	if (tp)
		plan_add(pl,
			(struct traffic_subject){
				leader, kind, time, tp->name, .partition = partition });
}

static void add_log(
	struct planning *pl, const struct partition_log *log, enum traffic_kind kind, int64_t time)
{
	plan_log(pl, cluster_topic_find(pl->cl, log->topic), log->partition, kind, time);
}

void plan_range(struct planning *pl, const struct topic *tp, int32_t partition)
{
	plan_log(pl, tp, partition, TRAFFIC_STARTS, 0);
	plan_log(pl, tp, partition, TRAFFIC_ENDS, 0);
}

static void add_wished_topic(struct planning *pl, const struct topic *tp)
{
	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		plan_range(pl, tp, tp->parts[i].id);
		if (pl->wish->time.ms)
			plan_log(pl, tp, tp->parts[i].id, TRAFFIC_BY_TIME, pl->wish->time.ms);
	}
}

/* The start of a log shows whether retention has begun to delete. */
static void add_growing(struct planning *pl, const struct disks *ds)
{
	for (size_t i = 0; ds && i < ds->n_growing; i++) {
		const struct disk_replica *re = &ds->replicas[ds->growing[i].at];

		if (pl->wish->measures_all || (ds->dirs[re->dir].may_fill && pl->wish->every > 0))
			plan_range(pl, cluster_topic_find(pl->cl, re->topic), re->partition);
	}
}

static void add_for_group(struct planning *pl, const struct consumer_group *gr)
{
	bool has_time = pl->wish->time.ms && plan_is_focus(pl, gr);

	for (size_t i = 0; has_time && i < gr->n_parts; i++)
		add_log(pl, gr->parts[i].log, TRAFFIC_BY_TIME, pl->wish->time.ms);
	plan_blockers(pl, gr);
}

static void plan_logs(struct planning *pl)
{
	void *value;

	for (struct map_iter it = map_iter(pl->tr->logs); map_next(&it, NULL, &value);) {
		const struct topic_logs *logs = value;
		const struct topic *tp = cluster_topic_find(pl->cl, logs->name);

		for (size_t i = 0; tp && i < logs->n; i++)
			if (logs->v[i]->used == pl->tr->round)
				plan_range(pl, tp, logs->v[i]->partition);
	}
	for (size_t i = 0; i < pl->cl->n_brokers; i++)
		add_growing(pl, pl->cl->brokers[i]->disks);
	plan_removal(pl);
	for (size_t i = 0; !pl->wish->describes && i < pl->wish->topics.n; i++)
		add_wished_topic(pl, cluster_topic_find(pl->cl, pl->wish->topics.v[i]));
	for (struct map_iter it = map_iter(pl->tr->by_name); map_next(&it, NULL, &value);)
		if (((const struct consumer_group *)value)->fetched == pl->tr->round)
			add_for_group(pl, value);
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
static void choose_searches(const struct planning *pl, struct traffic_round *round)
{
	struct search_candidate *v = mem_array(map_count(pl->tr->by_name) + 1, sizeof(*v));
	size_t limit = pl->wish->ages_for > 0 ? ALL_SEARCHES_MAX : SEARCHES_MAX;
	struct bracket unused;
	size_t n = 0;
	void *value;

	for (struct map_iter it = map_iter(pl->tr->by_name); map_next(&it, NULL, &value);) {
		struct search_candidate one = { .gr = value };

		for (size_t i = 0; one.gr->fetched == pl->tr->round && i < one.gr->n_parts; i++) {
			const struct group_partition *pa = &one.gr->parts[i];

			if (!needs_search(pl->tr, pa, &unused))
				continue;
			one.n++;
			one.lag += pa->log->incoming.end - pa->incoming;
		}
		one.lag = plan_is_focus(pl, one.gr) ? INT64_MAX : one.lag;
		if (one.n > 0)
			v[n++] = one;
	}
	qsort(v, n, sizeof(*v), candidate_cmp);
	for (size_t i = 0; i < n && (i == 0 || round->n_searches + v[i].n <= limit); i++)
		for (size_t k = 0; k < v[i].gr->n_parts; k++)
			if (needs_search(pl->tr, &v[i].gr->parts[k], &unused))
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

static void plan_searches(struct planning *pl, const struct traffic_round *round)
{
	dur_ms lasted = pl->tr->answered.ms - pl->tr->begun.ms;
	bool is_late = pl->wish->ages_for > 0 && lasted > pl->wish->ages_for;
	size_t n = is_late && round->n_searches > SEARCHES_MAX ? SEARCHES_MAX : round->n_searches;
	struct bracket br;

	for (size_t i = 0; i < n; i++) {
		const struct partition_log *log = round->searches[i]->log;

		if (!needs_search(pl->tr, round->searches[i], &br))
			continue;
		wall_ms time = { next_time(&br, pl->tr->begun) };

		if (log_offset_at(log, time) < 0)
			add_log(pl, log, TRAFFIC_BY_TIME, time.ms);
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
		struct planning pl = begin_step(cl, wish);
		int stage = round->n_steps++;

		if (stage == STEP_FIRST_SEARCH && wish->wants_ages)
			choose_searches(&pl, round);
		if (stage == STEP_FIRST_SEARCH && wish->focus)
			plan_reset(&pl);
		if (stage == STEP_FIRST_SEARCH)
			plan_first_records(&pl);
		if (stage == STEP_LIST) {
			plan_list(&pl);
			plan_configs(&pl);
		} else if (stage == STEP_GROUPS) {
			plan_groups(&pl);
			plan_validation(&pl);
		} else if (stage == STEP_LOGS) {
			plan_logs(&pl);
		} else if (stage == STEP_RECORDS) {
			plan_records(&pl);
		} else {
			plan_searches(&pl, round);
		}
		step = end_step(&pl);
	}
	for (bool has_more = wish->survey != SURVEY_NONE && !cl->traffic->skips_groups;
		!step && has_more;) {
		struct planning pl = begin_step(cl, wish);

		has_more = (wish->survey == SURVEY_OFFLINE ? plan_offline : plan_transactions)(
			&pl, round->n_survey_steps++);
		step = end_step(&pl);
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

static bool needs_past(const struct planning *pl, const struct consumer_group *gr)
{
	dur_ms age = pl->tr->seen.ms - gr->past.read.ms;

	if (!gr->is_current || gr->type == GROUP_SHARE || pl->wish->past == PAST_OF_NONE)
		return false;
	if (plan_is_focus(pl, gr) && age >= PAST_OF_FOCUS_MS)
		return true;
	if (!gr->past.read.ms)
		return pl->wish->past == PAST_OF_ALL || is_suspect(gr);
	/* Each run of a job can show that the runs are regular. */
	if (gr->state == GROUP_STOPPED)
		return gr->committed.ms > gr->past.read.ms;
	/* A tail of a group that had just begun shows no interval. */
	return gr->n_members > 0 && group_interval(gr) == 0 && is_suspect(gr) &&
		gr->committed.ms > gr->past.read.ms && age >= YOUNGEST_MS;
}

struct traffic_step *round_past(const struct cluster *cl, const struct traffic_wish *wish)
{
	struct planning pl = begin_step(cl, wish);
	const struct traffic *tr = cl->traffic;
	bool has_failed = tr->past_failure && tr->seen.ms - tr->past_failed.ms < PAST_AGAIN_MS;

	for (size_t i = 0; !has_failed && i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];
		const struct partition *home =
			needs_past(&pl, gr) ? group_home(cl, gr->name) : NULL;

		if (home)
			plan_add(&pl,
				(struct traffic_subject){ live_leader(home), TRAFFIC_PAST,
					.name = gr->name, .partition = home->id });
	}
	if (wish->past_limit > 0 && pl.step->n > wish->past_limit)
		pl.step->n = 0;
	return end_step(&pl);
}
