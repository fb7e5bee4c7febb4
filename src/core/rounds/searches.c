/* SPDX-License-Identifier: Apache-2.0 */
/* Decides for which partitions a round fetches the next record, and stores what was found. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "core/groups/next.h"
#include "core/groups/update.h"
#include "core/removal/removal.h"
#include "core/traffic/answers.h"
#include "rounds_parts.h"

enum {
	STANDSTILLS_MAX = 100, /* in one round */
	FETCHES_MAX = 500,
	SMALL_LAG = 1000, /* a larger lag hardly consists of markers and aborted records */
	OLD_MS = 30000,
	RETRY_MS = 15000,
	REFRESH_MS = 300000 /* rights change, and compaction removes records */
};

static bool is_searchable(const struct traffic *tr, const struct consumer_group *gr)
{
	return gr->fetched == tr->round && gr->type != GROUP_SHARE;
}

/* Where the reader of the open round would start. A member may have skipped older records. */
static int64_t start_of(const struct group_partition *pa)
{
	const struct log_range *range = &pa->log->incoming;

	if (pa->incoming < 0 && pa->first_end < range->end)
		return larger(pa->first_end, range->start);
	if (pa->incoming > range->end)
		return range->start;
	return larger(pa->incoming, range->start);
}

static bool is_unfetched(const struct group_partition *pa, const struct record_search *search)
{
	for (enum isolation isolation = 0; isolation < ISOLATIONS; isolation++) {
		struct next_read next =
			next_read_of(start_of(pa), pa->log->incoming, search, isolation);

		if (next.kind == NEXT_UNFETCHED)
			return true;
	}
	return false;
}

/* Another fetch could show more than the last. */
static bool is_due(const struct traffic *tr, const struct group_partition *pa)
{
	dur_ms age = tr->begun.ms - pa->searched.ms;

	if (pa->search.from != start_of(pa))
		return true;
	switch (search_outcome(&pa->search, READ_COMMITTED)) {
	case FOUND_END:
		return is_unfetched(pa, &pa->search);
	case FOUND_FAILURE:
		return age >= RETRY_MS;
	case FOUND_LIMIT: /* a time limit, which a busy broker also reaches */
		return age >= (pa->lag <= SMALL_LAG ? RETRY_MS : REFRESH_MS);
	case FOUND_RECORD:
		return pa->is_stuck && age >= REFRESH_MS;
	default:
		return age >= REFRESH_MS;
	}
}

static bool stands_still(const struct next_step *ns, const struct consumer_group *gr,
	const struct group_partition *pa)
{
	wall_ms now = ns->tr->begun;
	int64_t end = pa->log->incoming.end;
	bool is_worth_a_look =
		end - start_of(pa) <= SMALL_LAG || needs_name_group(ns->needs, gr->name);

	if (!group_is_running(gr))
		return is_worth_a_look;
	if (gr->n_samples > 0)
		return pa->incoming == pa->offset && now.ms - pa->moved.ms > group_interval(gr);
	struct bracket unread = bracket_narrow(pa->unread, pa->log, start_of(pa), end, now);

	return is_worth_a_look && now.ms - unread.hi.at.ms >= OLD_MS;
}

static void query_search(struct next_step *ns, const struct group_partition *pa)
{
	const struct partition_log *log = pa->log;
	const struct partition *pt = cluster_partition_find(ns->cl, log->topic, log->partition);

	step_add(ns,
		(struct traffic_subject){ live_leader(pt), TRAFFIC_RECORDS, .name = log->topic,
			.partition = log->partition, .number = start_of(pa) });
}

struct record_candidates {
	struct record_candidate {
		const struct group_partition *pa;
		int rank; /* named groups, then groups with members */
		int64_t lag;
	} *v;
	size_t n, cap;
};

static bool is_at_risk(const struct next_step *ns, const struct need *need,
	const struct group_partition *pa, struct removal_reach *reach)
{
	const char *topic = pa->log->topic;
	size_t at = lower_bound(i, need->n_topics, strcmp(need->topics[i], topic) < 0);

	if (at < need->n_topics && strcmp(need->topics[at], topic) == 0)
		return pa->log->incoming.end - start_of(pa) <= SMALL_LAG;
	return removal_may_reach(ns, need->edits, pa, reach);
}

static bool needs_record(const struct next_step *ns, const struct consumer_group *gr,
	const struct group_partition *pa, struct removal_reach *reach)
{
	const struct need *need;

	for (size_t at = 0; (need = need_next(ns->needs, NEED_NEXT_RECORDS, &at));) {
		if (!need_has_group(need, gr->name))
			continue;
		if (!(need->facts & NEED_FORECAST) || is_at_risk(ns, need, pa, reach))
			return true;
	}
	return false;
}

/* A reset acts on the result, so its group gets new searches, without a limit. */
static void consider_group(
	struct next_step *ns, const struct consumer_group *gr, struct record_candidates *candidates)
{
	unsigned facts = needs_of_group(ns->needs, gr->name);
	int rank = needs_name_group(ns->needs, gr->name) ? 0 : 1 + (gr->n_members == 0);
	struct removal_reach reach = { 0 };

	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		struct record_candidate one = { pa, rank, pa->log->incoming.end - start_of(pa) };

		if (!is_unfetched(pa, NULL))
			continue;
		if (facts & NEED_SKIPPED_RECORDS) {
			query_search(ns, pa);
			continue;
		}
		if (pa->is_left || !is_due(ns->tr, pa))
			continue;
		bool is_standstill = (facts & NEED_STANDSTILLS) && stands_still(ns, gr, pa);

		if (is_standstill || needs_record(ns, gr, pa, &reach))
			*array_push(candidates->v, candidates->n, candidates->cap) = one;
	}
}

static int candidate_cmp(const void *a, const void *b)
{
	const struct record_candidate *x = a, *y = b;

	if (x->rank != y->rank)
		return x->rank - y->rank;
	if (x->pa->searched.ms != y->pa->searched.ms)
		return x->pa->searched.ms < y->pa->searched.ms ? -1 : 1;
	return (x->lag > y->lag) - (x->lag < y->lag);
}

void query_records(struct next_step *ns)
{
	const struct traffic *tr = ns->tr;
	size_t limit = needs_have(ns->needs, NEED_NEXT_RECORDS) ? FETCHES_MAX : STANDSTILLS_MAX;
	struct record_candidates candidates = { 0 };
	void *value;

	if (!needs_have(ns->needs, NEED_STANDSTILLS | NEED_NEXT_RECORDS | NEED_SKIPPED_RECORDS))
		return;
	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);)
		if (is_searchable(tr, value))
			consider_group(ns, value, &candidates);
	if (tr->search_failure && tr->begun.ms - tr->search_failed.ms < RETRY_MS)
		limit = 0;
	if (candidates.n > limit)
		qsort(candidates.v, candidates.n, sizeof(*candidates.v), candidate_cmp);
	for (size_t i = 0; i < candidates.n && i < limit; i++)
		query_search(ns, candidates.v[i].pa);
	mem_free(&candidates.v);
}

/* ---- answers ---- */

static int reported_cmp(const void *a, const void *b)
{
	const struct reported_search *x = a, *y = b;

	if (x->search.from != y->search.from)
		return x->search.from < y->search.from ? -1 : 1;
	if (x->partition != y->partition)
		return ids_cmp(&x->partition, &y->partition);
	return strcmp(x->topic, y->topic);
}

static void take_search(
	const struct traffic *tr, struct group_partition *pa, const struct traffic_answer *an)
{
	struct log_range *range = &pa->log->incoming;
	struct reported_search key = { pa->log->topic, pa->log->partition,
		.search.from = start_of(pa) };
	const struct reported_search *reported =
		bsearch(&key, an->searches, an->n_searches, sizeof(key), reported_cmp);

	if (!reported)
		return;
	const struct found_record *found = &reported->search.found[READ_COMMITTED];

	pa->search = reported->search;
	pa->searched = tr->begun;
	/* The end was read first, so only an open transaction stops a consumer before it. */
	if (found->kind == FOUND_END && found->offset < range->end && range->stable < 0)
		range->stable = found->offset;
}

void searches_take(struct traffic *tr, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	void *value;

	mem_free(&tr->search_failure);
	tr->search_failure = mem_strdup_or_null(ev->why);
	tr->search_failed = ev->seen_wall;
	tr->cannot_search = ev->why && ev->know == KNOW_ABSENT;
	if (an->n_searches == 0)
		return;
	qsort(an->searches, an->n_searches, sizeof(*an->searches), reported_cmp);
	for (struct map_iter it = map_iter(tr->by_name); map_next(&it, NULL, &value);) {
		struct consumer_group *gr = value;

		for (size_t i = 0; is_searchable(tr, gr) && i < gr->n_parts; i++)
			take_search(tr, &gr->parts[i], an);
	}
}
