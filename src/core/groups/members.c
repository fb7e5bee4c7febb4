/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the answers about one group: its members, their partitions, and its offsets. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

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
	strset_fini(&gr->subscribed);
	mem_free(&gr->members);
	mem_free(&gr->parts);
	map_free(&gr->metadata, map_free_block);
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
		.position = -1, .lag = -1, .lost = -1, .incoming = -1, .reported_lag = -1,
		.sampled = -1, .sampled_end = -1, .rate = -1, .member = NO_MEMBER,
		.search.from = -1, .first_end = -1 };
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

static void replace_members(struct consumer_group *gr, struct reported_group *from, wall_ms now)
{
	struct group_member *members = mem_array(from->n_members + 1, sizeof(*members));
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
	}
	while (old < gr->n_members)
		note_departure(gr, &gr->members[old++], now);
	mem_free(&gr->members);
	gr->members = members;
	gr->n_members = from->n_members;
}

/* A client writes the assignments, and can invent partitions. */
static bool may_exist(const struct cluster *cl, const struct reported_offset *one)
{
	return one->partition < UNLISTED_PARTITIONS_MAX ||
		cluster_partition_find(cl, one->topic, one->partition);
}

static void take_subscriptions(struct consumer_group *gr, const struct reported_group *from)
{
	const char **topics = NULL;
	size_t n = 0, cap = 0;

	for (uint32_t i = 0; i < from->n_members; i++)
		for (uint32_t k = 0; k < from->members[i].n_subscribed; k++)
			*array_push(topics, n, cap) = from->members[i].subscribed[k];
	strset_fini(&gr->subscribed);
	if (n > 0)
		strset_fill(&gr->subscribed, topics, n);
	gr->has_mixed_subscriptions = n < gr->subscribed.n * from->n_members;
	mem_free(&topics);
}

/* Some clients give the topics of the group's leader to all members, which then ignore them. */
static bool is_misassigned(
	const struct consumer_group *gr, const struct reported_member *member, const char *topic)
{
	if (gr->type != GROUP_CLASSIC || !gr->has_mixed_subscriptions)
		return false;
	for (uint32_t i = 0; i < member->n_subscribed; i++)
		if (str_same(member->subscribed[i], topic))
			return false;
	return member->n_subscribed > 0;
}

void members_take(const struct cluster *cl, struct consumer_group *gr, struct reported_group *from,
	wall_ms now)
{
	struct traffic *tr = cl->traffic;
	struct finder fi = { .tr = tr, .gr = gr, .n_sorted = gr->n_parts };
	bool had_members = gr->n_members > 0;

	replace_members(gr, from, now);
	if (gr->n_members == 0 && (had_members || !gr->described))
		gr->empty_since = (struct since){ now, had_members };
	gr->epoch = from->epoch;
	mem_free(&gr->kafka_state);
	gr->kafka_state = mem_strdup(from->state);
	gr->has_assignments = gr->n_members > 0 && !group_is_unsettled(gr);
	take_subscriptions(gr, from);
	for (size_t i = 0; i < gr->n_parts; i++) {
		gr->parts[i].member = NO_MEMBER;
		gr->parts[i].is_misassigned = false;
	}
	for (uint32_t i = 0; i < from->n_members; i++) {
		const struct reported_offsets *assigned = &from->members[i].assigned;

		gr->has_assignments &= !from->members[i].is_opaque;
		for (uint32_t k = 0; k < assigned->n; k++) {
			if (!may_exist(cl, &assigned->v[k]))
				continue;
			struct group_partition *pa = finder_need(&fi, &assigned->v[k]);

			pa->member = (int32_t)i;
			pa->is_misassigned = is_misassigned(gr, &from->members[i], pa->log->topic);
		}
	}
	finder_end(&fi);
	gr->described = tr->round;
}

static const char *commit_key(struct strbuf *key, const struct partition_log *log, int64_t offset)
{
	strbuf_printf(key, "%d %lld %s", log->partition, (long long)offset, log->topic);
	return key->s;
}

static void keep_metadata(
	struct consumer_group *gr, const struct group_partition *pa, const char *metadata)
{
	SCOPED_STRBUF(key);

	if (!gr->metadata)
		gr->metadata = map_new();
	commit_key(&key, pa->log, pa->incoming);
	map_free_block(map_set(gr->metadata, key.s, mem_strdup(metadata)));
}

const char *group_metadata(const struct consumer_group *gr, const struct group_partition *pa)
{
	SCOPED_STRBUF(key);

	return gr->metadata ? map_find(gr->metadata, commit_key(&key, pa->log, pa->offset)) : NULL;
}

void offsets_take(struct traffic *tr, struct consumer_group *gr, const struct reported_group *from)
{
	struct finder fi = { .tr = tr, .gr = gr, .n_sorted = gr->n_parts };

	for (size_t i = 0; i < gr->n_parts; i++) {
		gr->parts[i].incoming = gr->parts[i].reported_lag = -1;
		gr->parts[i].has_share_state = false;
	}
	map_free(&gr->metadata, map_free_block);
	if (gr->cap_parts < from->offsets.n) {
		gr->cap_parts = from->offsets.n;
		gr->parts = mem_realloc_array(gr->parts, gr->cap_parts, sizeof(*gr->parts));
	}
	for (uint32_t i = 0; i < from->offsets.n; i++) {
		const struct reported_offset *one = &from->offsets.v[i];

		if (one->error != 0 || (one->offset < 0 && gr->type != GROUP_SHARE))
			continue;
		struct group_partition *pa = finder_need(&fi, one);

		pa->has_share_state = gr->type == GROUP_SHARE;
		if (one->offset < 0)
			continue;
		pa->incoming = one->offset;
		if (one->metadata)
			keep_metadata(gr, pa, one->metadata);
		if (gr->type == GROUP_SHARE && one->lag <= OFFSET_MAX)
			pa->reported_lag = larger(one->lag, -1);
	}
	finder_end(&fi);
	gr->fetched = tr->round;
}

void pending_commits_take(
	const struct traffic *tr, struct consumer_group *gr, const struct reported_group *from)
{
	for (uint32_t i = 0; i < from->offsets.n; i++) {
		const struct reported_offset *one = &from->offsets.v[i];
		const struct group_partition *pa =
			group_partition_find(gr, one->topic, one->partition);

		if (pa && one->error == ERROR_UNSTABLE_COMMIT)
			gr->parts[pa - gr->parts].pending_commit = tr->round;
	}
}

/* ---- partitions with neither a commit nor a member ---- */

static bool is_empty(const struct partition_log *log)
{
	return log->range.end >= 0 && log->range.start >= log->range.end;
}

/* In a rebalance and without members, the group reads what it read before. */
static bool shows_topic_is_read(const struct consumer_group *gr, const struct group_partition *pa)
{
	if (pa->member != NO_MEMBER)
		return true;
	return !gr->has_assignments && pa->incoming >= 0 && !pa->is_left;
}

/* The round samples the empty partitions too, so that their first records show. */
static void add_topic(struct finder *fi, const struct topic *tp)
{
	struct topic_logs *logs = tp ? logs_need(fi->tr, tp->name) : NULL;

	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		struct reported_offset one = { .topic = tp->name, .partition = tp->parts[i].id };
		bool has_records = !is_empty(log_need(fi->tr, logs, one.partition));

		if (has_records || fi->gr->type == GROUP_SHARE)
			finder_need(fi, &one)->is_of_read_topic = true;
	}
}

void group_add_unclaimed(const struct cluster *cl, struct consumer_group *gr)
{
	struct finder fi = { .tr = cl->traffic, .gr = gr, .n_sorted = gr->n_parts };

	for (size_t i = 0; i < gr->n_parts; i++)
		gr->parts[i].is_of_read_topic = gr->parts[i].has_share_state;
	/* A simple group reads only what it commits. */
	if (gr->type == GROUP_SIMPLE)
		return;
	for (size_t i = 0; i < gr->subscribed.n; i++)
		add_topic(&fi, cluster_topic_find(cl, gr->subscribed.v[i]));
	/* A share group has no commits that could show more topics. */
	for (size_t at = 0; gr->type != GROUP_SHARE && at < fi.n_sorted;) {
		const char *topic = gr->parts[at].log->topic;
		const struct topic *tp = cluster_topic_find(cl, topic);
		size_t n_read = 0;

		for (; at < fi.n_sorted && gr->parts[at].log->topic == topic; at++)
			n_read += shows_topic_is_read(gr, &gr->parts[at]);
		if (tp && n_read > 0 && n_read != tp->n_parts &&
			!strset_has(&gr->subscribed, topic))
			add_topic(&fi, tp);
	}
	finder_end(&fi);
}

/* ---- the end of a round ---- */

static void set_assignment(const struct consumer_group *gr, struct group_partition *pa)
{
	bool has_member = pa->member != NO_MEMBER, was_unassigned = pa->is_unassigned;

	if (gr->has_assignments || has_member) {
		pa->is_left = !has_member && pa->offset >= 0 &&
			!strset_has(&gr->subscribed, pa->log->topic);
		pa->is_unassigned = !has_member && !pa->is_left;
	}
	pa->is_left &= pa->offset >= 0;
	pa->is_unassigned &= gr->n_members > 0;
	if (was_unassigned && !pa->is_unassigned)
		pa->had_unread = pa->is_stuck = false; /* a new member gets its own time */
	if (pa->offset >= 0 || pa->is_unassigned || gr->n_members == 0)
		pa->first_end = -1;
	else if (pa->first_end < 0 || pa->first_end > pa->log->range.end)
		pa->first_end = pa->log->range.end;
}

/* Without a fetch, a single offset counts as a transaction's marker. */
static bool has_unread(const struct group_partition *pa)
{
	struct next_read next = judged_next_read(pa);

	if (next.kind == NEXT_UNFETCHED)
		return pa->log->range.end - next.offset > MARKER_LAG;
	return next.kind == NEXT_RECORD || next.kind == NEXT_HELD;
}

/* A share group acknowledges some records after its offset, so only the broker knows its lag. */
static void set_lag(struct group_partition *pa, bool is_share, wall_ms now)
{
	const struct log_range *range = &pa->log->range;
	struct next_read next = group_next_read(pa, READ_COMMITTED);

	pa->lag = pa->lost = -1;
	pa->has_unread = false;
	if (next.kind == NEXT_UNKNOWN || pa->log->is_skipped)
		return;
	bool has_lag = is_share ? pa->reported_lag >= 0 : pa->offset >= 0 || is_empty(pa->log);

	if (has_lag) {
		pa->lag = larger(range->end - larger(pa->position, range->start), 0);
		pa->lost = next.lost;
	}
	if (!pa->is_left)
		pa->has_unread = is_share ? pa->lag > MARKER_LAG : has_unread(pa);
	if (!bracket_unread(&pa->unread, pa, pa->position, *range, now))
		pa->unread = (struct bracket){ .is_dateless = pa->unread.is_dateless };
}

void group_publish(const struct cluster *cl, struct consumer_group *gr, wall_ms now)
{
	size_t n = 0;

	group_add_unclaimed(cl, gr);
	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];
		/* The samples begin again after a truncation, and for a recreated topic. */
		bool is_new_log = pa->log->n_samples <= 1;

		pa->is_assumed =
			pa->log->is_skipped && partition_keeps_up(gr, pa, cl->traffic->begun);
		if (pa->is_assumed) {
			gr->parts[n++] = *pa;
			continue;
		}
		pa->offset = pa->incoming;
		pa->position = reader_position(pa, pa->log->range.end);
		if (partition_is_unclaimed(pa) && !pa->is_of_read_topic)
			continue;
		if (is_new_log && pa->searched.ms != cl->traffic->begun.ms)
			pa->search.from = -1;
		set_assignment(gr, pa);
		set_lag(pa, gr->type == GROUP_SHARE, now);
		gr->parts[n++] = *pa;
	}
	gr->n_parts = n;
	gr->sum = group_sum_of(gr, (struct topic_filter){ 0 }, now);
}
