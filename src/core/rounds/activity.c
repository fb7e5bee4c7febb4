/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the topics whose newest record a round searches for, and stores the results. */
#include "core/rounds/activity.h"

#include "base/array.h"
#include "base/map.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/rates/rates.h"
#include "core/traffic/answers.h"
#include "core/traffic/newest.h"

enum {
	REFRESH_MS = 300000,
	EXPIRY_MS = 3 * REFRESH_MS, /* the topic may have been written since, unseen */
	RETRY_MS = 60000,
	/* The partitions of one round. Their number follows the speed of the link. */
	BUDGET_LEAST = 50,
	BUDGET_FIRST = 100,
	BUDGET_MOST = 3200,
	QUICK_ROUND_MS = 1000,
	SLOW_ROUND_MS = 4000
};

struct activity {
	struct identity identity;
	struct newest_record newest;
	wall_ms checked; /* the end of the last round that has chosen the topic */
	wall_ms grew;    /* {0}: never seen */
	uint64_t ends;   /* the sum of the logs' ends at that check */
	bool has_ends;
	uint32_t round; /* the last that has chosen the topic */
};

struct activities {
	struct map *by_topic;
	size_t budget, n_spent; /* partitions */
	uint32_t round;         /* that searches for the chosen topics; 0: it has given up */
};

struct activities *activities_new(void)
{
	struct activities all = { .by_topic = map_new(), .budget = BUDGET_FIRST };

	return mem_dup(&all, sizeof(all));
}

void activities_free(struct activities **pp)
{
	map_free(&(*pp)->by_topic, map_free_block);
	mem_free(pp);
}

/* ---- reading ---- */

/* NULL: no round has chosen the topic. */
static struct activity *find(const struct cluster *cl, const struct topic *tp)
{
	struct activity *ac = map_find(cl->traffic->activities->by_topic, tp->name);

	return ac && !topic_replaces(tp, &ac->identity) ? ac : NULL;
}

static bool is_pending(const struct activity *ac, wall_ms now)
{
	return !ac || ac->newest.state == NEWEST_PENDING || now.ms - ac->checked.ms > EXPIRY_MS;
}

struct topic_activity activity_of(const struct cluster *cl, const struct topic *tp, wall_ms now)
{
	const struct activity *ac = find(cl, tp);
	struct topic_activity out = { .newest.state = NEWEST_PENDING };

	if (is_pending(ac, now))
		return out;
	out.newest = ac->newest;
	out.has_grown = ac->grew.ms != 0;
	if (out.has_grown)
		out.newest = (struct newest_record){ .state = NEWEST_FOUND, .searched = ac->grew };
	if (out.newest.state == NEWEST_FOUND)
		out.newest.age += dur_longer(now.ms - out.newest.searched.ms, 0);
	return out;
}

const struct topic **activity_dated_topics(const struct cluster *cl, size_t *n)
{
	const struct map *by_topic = cl->traffic->activities->by_topic;
	const struct topic **topics = mem_array(map_count(by_topic) + 1, sizeof(struct topic *));
	const char *name;
	void *value;

	*n = 0;
	for (struct map_iter it = map_iter(by_topic); map_next(&it, &name, &value);) {
		const struct activity *ac = value;
		const struct topic *tp = cluster_topic_find(cl, name);

		if (tp && ac->newest.state == NEWEST_FOUND)
			topics[(*n)++] = tp;
	}
	return topics;
}

/* ---- choosing ---- */

static size_t count_topics(const struct cluster *cl, const struct need *need)
{
	return need->n_topics > 0 ? need->n_topics : cl->n_topics;
}

/* NULL: the topic doesn't exist, or its partitions aren't read yet. */
static const struct topic *topic_at(const struct cluster *cl, const struct need *need, size_t i)
{
	const struct topic *tp = i < cl->n_topics ? cl->topics[i] : NULL;

	/* A need that names all topics has them in the cluster's order, which saves the lookup. */
	if (need->n_topics > 0 && !(tp && str_same(tp->name, need->topics[i])))
		tp = cluster_topic_find(cl, need->topics[i]);
	return tp && tp->n_parts > 0 ? tp : NULL;
}

size_t activity_count_pending(const struct cluster *cl, const struct need_list *needs)
{
	const struct need *need;
	size_t n = 0;

	for (size_t at = 0; (need = need_next(needs, NEED_ACTIVITY, &at));) {
		for (size_t i = 0; i < count_topics(cl, need); i++) {
			const struct topic *tp = topic_at(cl, need, i);

			n += tp && is_pending(find(cl, tp), cl->traffic->begun);
		}
	}
	return n;
}

static bool is_outdated(const struct cluster *cl, const struct activity *ac)
{
	dur_ms age = cl->traffic->begun.ms - ac->checked.ms;

	return age >= (ac->newest.state == NEWEST_UNKNOWN ? RETRY_MS : REFRESH_MS);
}

/* In this order. */
enum urgency { NAMED_PENDING, ANY_PENDING, OUTDATED, NOT_DUE };

static enum urgency urgency_of(
	const struct cluster *cl, const struct need *need, const struct topic *tp)
{
	const struct activity *ac = find(cl, tp);

	if (is_pending(ac, cl->traffic->begun))
		return need->n_topics > 0 ? NAMED_PENDING : ANY_PENDING;
	return is_outdated(cl, ac) ? OUTDATED : NOT_DUE;
}

static enum urgency highest_urgency(const struct cluster *cl, const struct need_list *needs)
{
	enum urgency highest = NOT_DUE;
	const struct need *need;

	/* A search that fails would also spoil the check of a change. */
	if (needs_have(needs, NEED_FORECAST | NEED_NEWEST_RECORDS))
		return NOT_DUE;
	for (size_t at = 0; (need = need_next(needs, NEED_ACTIVITY, &at));) {
		for (size_t i = 0; i < count_topics(cl, need) && highest != NAMED_PENDING; i++) {
			const struct topic *tp = topic_at(cl, need, i);
			enum urgency urgency = tp ? urgency_of(cl, need, tp) : NOT_DUE;

			highest = MIN(highest, urgency);
		}
	}
	return highest;
}

bool activity_is_due(const struct cluster *cl, const struct need_list *needs)
{
	return highest_urgency(cl, needs) != NOT_DUE;
}

static void choose_topic(const struct cluster *cl, const struct topic *tp)
{
	struct activities *all = cl->traffic->activities;
	struct activity *ac = find(cl, tp);

	if (!ac) {
		ac = mem_zalloc(sizeof(*ac));
		ac->identity = tp->identity;
		ac->newest.state = NEWEST_PENDING;
		map_free_block(map_set(all->by_topic, tp->name, ac));
	}
	if (ac->round != cl->traffic->round)
		all->n_spent += tp->n_parts;
	ac->round = cl->traffic->round;
	all->round = cl->traffic->round;
}

void activity_choose(const struct cluster *cl, const struct need_list *needs)
{
	struct activities *all = cl->traffic->activities;
	const struct need *need;

	/* A search that fails must not make the state of a group unknown. */
	if (!cl->traffic->skips_groups)
		return;
	enum urgency urgency = highest_urgency(cl, needs);

	if (urgency == NOT_DUE)
		return;
	all->n_spent = 0;
	for (size_t at = 0; (need = need_next(needs, NEED_ACTIVITY, &at));) {
		for (size_t i = 0; i < count_topics(cl, need) && all->n_spent < all->budget; i++) {
			const struct topic *tp = topic_at(cl, need, i);

			if (tp && urgency_of(cl, need, tp) == urgency)
				choose_topic(cl, tp);
		}
	}
}

/* ---- querying ---- */

/* False: the open round, or the one that has just ended, lacks the end of a log. */
static bool sum_ends(const struct traffic *tr, const struct topic *tp, uint64_t *sum)
{
	const struct topic_logs *logs = logs_find(tr, tp->name);

	*sum = 0;
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition_log *log = logs_partition(logs, tp->parts[i].id);

		if (!log || log->incoming.end < 0)
			return false;
		*sum += (uint64_t)log->incoming.end;
	}
	return true;
}

/* Without a new record, the date stays. With one, its growth replaces the date. */
static bool needs_search(const struct activity *ac)
{
	return ac->newest.state != NEWEST_FOUND && !ac->grew.ms;
}

/* The caller frees `topics`. */
static struct need chosen_topics(const struct traffic *tr, bool only_undated)
{
	const struct activities *all = tr->activities;
	struct need need = { .facts = NEED_NEWEST_RECORDS };
	const char **names = NULL;
	size_t cap = 0;
	const char *name;
	void *value;

	if (all->round != tr->round)
		return need;
	for (struct map_iter it = map_iter(all->by_topic); map_next(&it, &name, &value);) {
		const struct activity *ac = value;

		if (ac->round == tr->round && (!only_undated || needs_search(ac)))
			*array_push(names, need.n_topics, cap) = name;
	}
	need.topics = names;
	return need;
}

void query_activity_logs(struct next_step *ns)
{
	struct need need = chosen_topics(ns->tr, false);

	for (size_t i = 0; i < need.n_topics; i++) {
		const struct topic *tp = cluster_topic_find(ns->cl, need.topics[i]);

		for (size_t k = 0; tp && k < tp->n_parts; k++)
			query_range(ns, tp, tp->parts[k].id);
	}
	mem_free(&need.topics);
}

void query_activity_dates(struct next_step *ns)
{
	/* On a slow link, the search would delay the check of a deletion by many seconds. */
	if (!needs_have(ns->needs, NEED_ACTIVITY))
		ns->tr->activities->round = 0;
	struct need need = chosen_topics(ns->tr, true);

	if (need.n_topics > 0)
		query_newest(ns, &need);
	mem_free(&need.topics);
}

/* ---- the end of a round ---- */

static void note_growth(
	const struct cluster *cl, const struct topic *tp, struct activity *ac, wall_ms now)
{
	const struct topic_logs *logs = logs_find(cl->traffic, tp->name);
	uint64_t ends;

	for (size_t i = 0; logs && i < logs->n; i++)
		ac->grew = wall_latest(ac->grew, logs->v[i]->grew_after);
	if (sum_ends(cl->traffic, tp, &ends)) {
		if (ac->has_ends && ends > ac->ends)
			ac->grew = now;
		ac->ends = ends;
		ac->has_ends = true;
	}
}

/* The sizes also show writes to the topics whose offsets no round has read again. */
static void note_rates(const struct cluster *cl, const struct disks *ds, wall_ms now)
{
	const char *last = "";

	for (size_t i = 0; ds && i < ds->n_growing; i++) {
		const char *name = ds->replicas[ds->growing[i].at].topic;

		if (ds->growing[i].is_resting || str_same(name, last))
			continue;
		struct activity *ac = map_find(cl->traffic->activities->by_topic, name);

		last = name;
		if (!ac || ac->grew.ms == now.ms)
			continue;
		if (rate_of_bytes(cl, cluster_topic_find(cl, name), NULL, WINDOW_RECENT).per_s > 0)
			ac->grew = now;
	}
}

static void take_date(
	const struct cluster *cl, const struct topic *tp, struct activity *ac, wall_ms now)
{
	struct newest_record newest = newest_record_of(cl, tp);
	uint64_t ends;
	bool is_confirmed = ac->newest.state == NEWEST_FOUND && sum_ends(cl->traffic, tp, &ends);

	if (!is_confirmed || newest.state == NEWEST_NONE)
		ac->newest = newest;
	ac->checked = now;
}

static void adapt_budget(struct activities *all, dur_ms lasted)
{
	if (lasted >= SLOW_ROUND_MS)
		all->budget = MAX(MIN(all->budget, all->n_spent) / 2, (size_t)BUDGET_LEAST);
	else if (lasted < QUICK_ROUND_MS && all->n_spent >= all->budget)
		all->budget = MIN(all->budget * 2, (size_t)BUDGET_MOST);
}

void activity_publish(const struct cluster *cl, wall_ms now)
{
	const struct traffic *tr = cl->traffic;
	struct activities *all = tr->activities;
	const char *name;
	void *value;

	if (all->round == tr->round)
		adapt_budget(all, now.ms - tr->begun.ms);
	for (struct map_iter it = map_iter(all->by_topic); map_next(&it, &name, &value);) {
		const struct topic *tp = cluster_topic_find(cl, name);
		struct activity *ac = value;

		if (!tp || topic_replaces(tp, &ac->identity)) {
			map_free_block(map_remove(all->by_topic, name));
			continue;
		}
		note_growth(cl, tp, ac, now);
		if (ac->round == tr->round && all->round == tr->round)
			take_date(cl, tp, ac, now);
	}
	for (size_t i = 0; i < cl->n_brokers && map_count(all->by_topic) > 0; i++)
		note_rates(cl, cl->brokers[i]->disks, now);
}
