/* SPDX-License-Identifier: Apache-2.0 */
/* Finds groups and their partitions, and sums them up. */
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/groups/update.h"
#include "core/pattern/pattern.h"
#include "core/traffic/answers.h"

const struct consumer_group *traffic_group(const struct traffic *tr, const char *name)
{
	size_t at = lower_bound(i, tr->n_groups, strcmp(tr->groups[i]->name, name) < 0);

	return at < tr->n_groups && str_same(tr->groups[at]->name, name) ? tr->groups[at] : NULL;
}

static int log_cmp(const struct partition_log *log, const char *topic, int32_t partition)
{
	int order = log->topic == topic ? 0 : strcmp(log->topic, topic);

	return order ? order : ids_cmp(&log->partition, &partition);
}

int group_partition_cmp(const void *a, const void *b)
{
	const struct group_partition *x = a, *y = b;

	return log_cmp(x->log, y->log->topic, y->log->partition);
}

/* The partition's index, or where it would be. */
static size_t place_of(const struct consumer_group *gr, const char *topic, int32_t partition)
{
	return lower_bound(i, gr->n_parts, log_cmp(gr->parts[i].log, topic, partition) < 0);
}

const struct group_partition *group_partition_find(
	const struct consumer_group *gr, const char *topic, int32_t partition)
{
	size_t at = place_of(gr, topic, partition);

	return at < gr->n_parts && log_cmp(gr->parts[at].log, topic, partition) == 0
		? &gr->parts[at]
		: NULL;
}

const struct group_partition *group_next(
	const struct consumer_group *gr, struct topic_filter filter, size_t *at)
{
	if (!filter.name && !filter.pattern)
		return *at < gr->n_parts ? &gr->parts[(*at)++] : NULL;
	const char *passed = *at > 0 ? gr->parts[*at - 1].log->topic : NULL, *failed = NULL;

	if (filter.name && *at == 0)
		*at = place_of(gr, filter.name, 0);
	for (; *at < gr->n_parts; ++*at) {
		const char *topic = gr->parts[*at].log->topic;

		if (topic == failed)
			continue;
		if (filter.name && topic != passed && !str_same(topic, filter.name))
			return NULL;
		if (topic == passed || !filter.pattern || pattern_matches(filter.pattern, topic))
			return &gr->parts[(*at)++];
		failed = topic;
	}
	return NULL;
}

/* A share group's start offset is -1 until the first record is acknowledged. */
bool group_has_offsets_on(const struct consumer_group *gr, const char *topic)
{
	const struct group_partition *pa;

	for (size_t at = 0; (pa = group_next(gr, (struct topic_filter){ .name = topic }, &at));)
		if (pa->offset >= 0 || gr->type == GROUP_SHARE)
			return true;
	return false;
}

bool group_keeps_no_offsets(const struct traffic *tr, const struct consumer_group *gr)
{
	return gr->is_current && gr->n_parts == 0 && !group_may_lack_offsets(tr, gr);
}

bool group_may_lack_offsets(const struct traffic *tr, const struct consumer_group *gr)
{
	return gr->n_parts == 0 && gr->type != GROUP_CONNECT && tr->sees_topics == KNOW_ABSENT;
}

struct group_sum group_sum_of(
	const struct consumer_group *gr, struct topic_filter filter, wall_ms now)
{
	const struct group_partition *pa;
	struct group_sum sum = { 0 };

	for (size_t at = 0; (pa = group_next(gr, filter, &at));) {
		if (pa->is_left)
			continue;
		dur_ms behind = partition_behind(pa, now);

		sum.n++;
		sum.n_unknown += pa->lag < 0;
		sum.n_unclaimed += pa->lag < 0 && partition_is_unclaimed(pa);
		sum.lag += larger(pa->lag, 0);
		sum.lost += larger(pa->lost, 0);
		sum.behind = behind < 0 || sum.behind < 0 ? -1 : larger(sum.behind, behind);
	}
	return sum;
}

const struct partition *group_home(const struct cluster *cl, const char *name)
{
	return coordinating_partition(cluster_topic_find(cl, OFFSETS_TOPIC), name);
}

bool group_is_unsettled(const struct consumer_group *gr)
{
	return gr->n_members > 0 && !str_same(gr->kafka_state, "Stable");
}

const char *member_host(const struct group_member *member)
{
	return member->host + (member->host[0] == '/');
}

const char *group_type_name(const struct consumer_group *gr)
{
	static const char *const names[] = { "classic", "consumer", "share", "streams", "simple",
		"connect" };

	return gr->other_type ? gr->other_type : names[gr->type];
}

const char *group_state_name(enum group_state state)
{
	static const char *const names[GROUP_STATES] = { "losing-data", "blocked", "stuck",
		"rebalancing", "slow", "stopped", "catching-up", NULL, "ok", "idle" };

	return names[state];
}

enum group_state group_state_of(const struct consumer_group *gr)
{
	bool awaits_coordinator = gr->orphaned.ms && gr->state == GROUP_BLOCKED;

	return gr->is_current || awaits_coordinator ? gr->state : GROUP_UNKNOWN;
}

/*
 * A group that can't be read may be the problem, and groups that are not queried come last.
 * A group that is far behind without an alarm comes before the others of its state.
 */
int64_t group_rank(const struct consumer_group *gr)
{
	enum { LATE_MS = 300000, MINUTE_MS = 60000 };
	const int64_t per_state = INT64_MAX / MINUTE_MS * 4;
	enum group_state state = group_state_of(gr);

	if (!gr->is_current && state == GROUP_UNKNOWN)
		return gr->failure ? GROUP_SLOW * per_state + 1 : GROUP_STATES * per_state;
	if (state >= GROUP_UNKNOWN && gr->sum.behind >= LATE_MS)
		return state * per_state - gr->sum.behind / MINUTE_MS;
	return state * per_state;
}

bool group_is_running(const struct consumer_group *gr)
{
	bool has_ended = gr->state == GROUP_STOPPED || gr->state == GROUP_IDLE;

	return gr->n_members > 0 || (gr->n_lone_commits > 0 && !has_ended);
}

bool group_has_stuck_partition(const struct consumer_group *gr)
{
	for (size_t i = 0; i < gr->n_parts; i++)
		if (gr->parts[i].is_stuck)
			return true;
	return false;
}

bool partition_is_unclaimed(const struct group_partition *pa)
{
	return pa->offset < 0 && pa->member == NO_MEMBER;
}

bool group_state_is_alarm(enum group_state state)
{
	return state <= GROUP_REBALANCING;
}

size_t traffic_in_trouble(const struct traffic *tr)
{
	size_t n = 0;

	for (enum group_state state = 0; state <= GROUP_SLOW; state++)
		n += tr->by_state[state];
	return n;
}
