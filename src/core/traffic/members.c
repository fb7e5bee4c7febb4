/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the answers about one group: its members, their partitions, and its offsets. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "traffic_parts.h"

enum { UNLISTED_PARTITIONS_MAX = 1000 };

static void member_fini(struct group_member *member)
{
	mem_free(&member->id);
	mem_free(&member->client_id);
	mem_free(&member->host);
}

void group_free(void *p)
{
	struct consumer_group *gr = p;

	while (gr->n_members > 0)
		member_fini(&gr->members[--gr->n_members]);
	member_fini(&gr->departed);
	mem_free(&gr->members);
	mem_free(&gr->parts);
	mem_free(&gr->samples);
	mem_free(&gr->name);
	mem_free(&gr->kafka_state);
	mem_free(&gr->other_type);
	mem_free(&gr->failure);
	mem_free(&gr);
}

/* Finds the partitions of one answer. New ones wait behind the sorted ones until `finder_end`. */
struct finder {
	struct traffic *tr;
	struct consumer_group *gr;
	size_t n_sorted;
	const char *topic; /* as the answer has it */
	struct topic_logs *logs;
};

static struct group_partition *finder_need(struct finder *fi, const struct reported_offset *one)
{
	struct consumer_group *gr = fi->gr;

	if (one->topic != fi->topic)
		fi->logs = logs_need(fi->tr, one->topic);
	fi->topic = one->topic;
	struct group_partition new = { log_need(fi->tr, fi->logs, one->partition), .offset = -1,
		.lag = -1, .lost = -1, .incoming = -1, .reported_lag = -1, .sampled = -1,
		.sampled_end = -1, .rate = -1, .member = NO_MEMBER, .search.from = -1 };
	size_t at = lower_bound(i, fi->n_sorted, group_partition_cmp(&gr->parts[i], &new) < 0);

	if (at < fi->n_sorted && gr->parts[at].log == new.log)
		return &gr->parts[at];
	*array_push(gr->parts, gr->n_parts, gr->cap_parts) = new;
	return &gr->parts[gr->n_parts - 1];
}

/* After a failed large commit, an answer lists a partition twice. So does a share group. */
static void finder_end(const struct finder *fi)
{
	struct consumer_group *gr = fi->gr;
	size_t n = 0;

	if (gr->n_parts == fi->n_sorted)
		return;
	qsort(gr->parts, gr->n_parts, sizeof(*gr->parts), group_partition_cmp);
	for (size_t i = 0; i < gr->n_parts; i++)
		if (n == 0 || gr->parts[n - 1].log != gr->parts[i].log)
			gr->parts[n++] = gr->parts[i];
		else if (gr->parts[n - 1].incoming < 0)
			gr->parts[n - 1].incoming = gr->parts[i].incoming;
	gr->n_parts = n;
}

static int reported_member_cmp(const void *a, const void *b)
{
	const struct reported_member *x = a, *y = b;

	return strcmp(x->id, y->id);
}

static void note_departure(struct consumer_group *gr, struct group_member *member, wall_ms now)
{
	member_fini(&gr->departed);
	gr->departed = *member;
	gr->departed_at = now;
	gr->n_departures++;
	gr->has_departure = true;
}

/* True: a member has joined. */
static bool replace_members(struct consumer_group *gr, struct reported_group *from, wall_ms now)
{
	struct group_member *members = mem_array(from->n_members + 1, sizeof(*members));
	bool has_joined = false;
	size_t old = 0;

	if (from->n_members > 1)
		qsort(from->members, from->n_members, sizeof(*from->members), reported_member_cmp);
	for (uint32_t i = 0; i < from->n_members; i++) {
		const struct reported_member *member = &from->members[i];

		while (old < gr->n_members && strcmp(gr->members[old].id, member->id) < 0)
			note_departure(gr, &gr->members[old++], now);
		if (old < gr->n_members && str_same(gr->members[old].id, member->id)) {
			members[i] = gr->members[old++];
			continue;
		}
		members[i] = (struct group_member){ mem_strdup(member->id),
			mem_strdup(member->client_id), mem_strdup(member->host) };
		has_joined = true;
	}
	while (old < gr->n_members)
		note_departure(gr, &gr->members[old++], now);
	mem_free(&gr->members);
	gr->members = members;
	gr->n_members = from->n_members;
	return has_joined;
}

/* A client writes the assignments, and can invent partitions. */
static bool may_exist(const struct cluster *cl, const struct reported_offset *one)
{
	return one->partition < UNLISTED_PARTITIONS_MAX ||
		cluster_partition_find(cl, one->topic, one->partition);
}

void members_take(const struct cluster *cl, struct consumer_group *gr, struct reported_group *from,
	wall_ms now)
{
	struct traffic *tr = cl->traffic;
	struct finder fi = { .tr = tr, .gr = gr, .n_sorted = gr->n_parts };
	bool had_members = gr->n_members > 0, has_joined = replace_members(gr, from, now);

	/* A new epoch without a join means that a member came and left between two rounds. */
	gr->has_departure |= gr->described && from->epoch != gr->epoch && !has_joined;
	if (gr->n_members == 0 && (had_members || !gr->described))
		gr->empty_since = (struct since){ now, had_members };
	gr->epoch = from->epoch;
	mem_free(&gr->kafka_state);
	gr->kafka_state = mem_strdup(from->state);
	gr->has_assignments = gr->n_members > 0 && !group_is_unsettled(gr);
	for (size_t i = 0; i < gr->n_parts; i++)
		gr->parts[i].member = NO_MEMBER;
	for (uint32_t i = 0; i < from->n_members; i++) {
		const struct reported_offsets *assigned = &from->members[i].assigned;

		gr->has_assignments &= !from->members[i].is_opaque;
		for (uint32_t k = 0; k < assigned->n; k++)
			if (may_exist(cl, &assigned->v[k]))
				finder_need(&fi, &assigned->v[k])->member = (int32_t)i;
	}
	finder_end(&fi);
	gr->described = tr->round;
}

void offsets_take(struct traffic *tr, struct consumer_group *gr, const struct reported_group *from)
{
	struct finder fi = { .tr = tr, .gr = gr, .n_sorted = gr->n_parts };

	for (size_t i = 0; i < gr->n_parts; i++)
		gr->parts[i].incoming = gr->parts[i].reported_lag = -1;
	if (gr->cap_parts < from->offsets.n) {
		gr->cap_parts = from->offsets.n;
		gr->parts = mem_realloc_array(gr->parts, gr->cap_parts, sizeof(*gr->parts));
	}
	for (uint32_t i = 0; i < from->offsets.n; i++) {
		const struct reported_offset *one = &from->offsets.v[i];

		if (one->error != 0 || one->offset < 0)
			continue;
		struct group_partition *pa = finder_need(&fi, one);

		pa->incoming = one->offset;
		pa->reported_lag = one->lag <= OFFSET_MAX ? larger(one->lag, -1) : -1;
	}
	finder_end(&fi);
	gr->fetched = tr->round;
}

/* A share group acknowledges some records after its offset, so only the broker knows its lag. */
static void set_lag(struct group_partition *pa, bool is_share, wall_ms now)
{
	const struct log_range *range = &pa->log->range;
	int64_t next = larger(pa->offset, range->start);

	pa->lag = pa->lost = -1;
	if (pa->offset >= 0 && range->start >= 0 && range->end >= 0) {
		pa->lag = is_share ? pa->reported_lag : larger(range->end - next, 0);
		pa->lost = next - pa->offset;
	}
	if (pa->lag > 0 && next < range->end)
		pa->unread = bracket_narrow(pa->unread, pa->log, next, range->end, now);
	else if (pa->lag >= 0)
		pa->unread = (struct bracket){ .is_dateless = pa->unread.is_dateless };
}

void group_publish(struct consumer_group *gr, wall_ms now)
{
	size_t n = 0;

	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];

		if (pa->incoming < 0 && pa->member == NO_MEMBER)
			continue;
		pa->offset = pa->incoming;
		/* In a rebalance and without members, the group reads what it read before. */
		if (gr->has_assignments || pa->member != NO_MEMBER)
			pa->is_left = pa->member == NO_MEMBER;
		set_lag(pa, gr->type == GROUP_SHARE, now);
		gr->parts[n++] = *pa;
	}
	gr->n_parts = n;
	gr->sum = group_sum_of(gr, (struct topic_filter){ 0 }, now);
}
