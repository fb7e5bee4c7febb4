/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of core/traffic share. */
#ifndef CORE_TRAFFIC_TRAFFIC_PARTS_H
#define CORE_TRAFFIC_TRAFFIC_PARTS_H

#include "core/traffic/next.h"
#include "core/traffic/round.h"

/* Kafka's error codes. */
enum {
	ERROR_OUT_OF_RANGE = 1,
	ERROR_UNKNOWN_PARTITION = 3,
	ERROR_NO_LEADER = 5,
	ERROR_LOADING = 14,
	ERROR_NO_COORDINATOR = 15,
	ERROR_NOT_COORDINATOR = 16,
	ERROR_TOPIC_FORBIDDEN = 29,
	ERROR_GROUP_FORBIDDEN = 30,
	ERROR_CLUSTER_FORBIDDEN = 31,
	ERROR_INVALID_CONFIG = 40,
	ERROR_INVALID_REQUEST = 42,
	ERROR_OLD_FORMAT = 43,
	ERROR_POLICY = 44,
	ERROR_ID_FORBIDDEN = 53,
	ERROR_NO_AUTHORIZER = 54,
	ERROR_STORAGE = 56,
	ERROR_NO_GROUP = 69,
	ERROR_END_WITHHELD = 78,
	ERROR_UNSTABLE_COMMIT = 88,
	ERROR_UNKNOWN_ID = 105
};

/* A series of rebalances ends after CALM_MS without one. From RESTLESS_MS on, it is suspect. */
enum { CALM_MS = 120000, RESTLESS_MS = 30000 };

/* A larger end or lag counts as unknown, so that no sum overflows. */
#define OFFSET_MAX (INT64_MAX >> 16)

struct topic_logs {
	char *name;
	struct identity identity;
	struct partition_log **v; /* sorted */
	size_t n;
};

static inline int64_t larger(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

#define YEARS_MS 1e13 /* later is never */

static inline dur_ms time_of(double seconds)
{
	return seconds * 1000 > YEARS_MS ? NEVER_MS : seconds > 0 ? (dur_ms)(seconds * 1000) : 0;
}

/* round.c: the step that is being planned */
struct planning {
	const struct cluster *cl;
	const struct traffic *tr;
	const struct traffic_wish *wish;
	struct traffic_step *step;
	const char *name, *copy; /* of the last subject */
};
void plan_add(struct planning *pl, struct traffic_subject subject);
void plan_log(struct planning *pl, const struct topic *tp, int32_t partition,
	enum traffic_kind kind, int64_t time);
void plan_range(struct planning *pl, const struct topic *tp, int32_t partition);
bool plan_surveys(const struct planning *pl, const struct topic *tp);
bool plan_is_focus(const struct planning *pl, const struct consumer_group *gr);

/* outlook.c. What a reset needs after the ranges of the logs. */
void plan_reset(struct planning *pl);

/* searches.c */
void plan_records(struct planning *pl);
void searches_take(struct traffic *tr, const struct event *ev);

/* next.c: as group_next_read, but a member without a commit owes only what came after it */
struct next_read judged_next_read(const struct group_partition *pa);

/* blockers.c */
void plan_blockers(struct planning *pl, const struct consumer_group *gr);
enum group_blocker blocker_of(const struct cluster *cl, const struct consumer_group *gr,
	const struct group_partition *pa);
bool group_lacks_coordinator(const struct cluster *cl, const struct consumer_group *gr);

/*
 * offline.c and transactions.c. Each plan_ function plans step `stage` of its survey, from 0, and
 * returns false if no step follows. Answers go to a new survey, which _publish makes visible.
 */
bool plan_offline(struct planning *pl, int stage);
void offline_take(const struct cluster *cl, const struct event *ev);
void offline_publish(struct traffic *tr);
bool plan_transactions(struct planning *pl, int stage);
void transactions_take(const struct cluster *cl, const struct event *ev);
void transactions_publish(struct traffic *tr);

/* configs.c and removal.c */
void plan_configs(struct planning *pl);
void plan_validation(struct planning *pl);
void plan_removal(struct planning *pl);
void plan_first_records(struct planning *pl);
/* The edits of the wish may remove a record that this reader hasn't read. */
bool removal_may_reach(const struct planning *pl, const struct group_partition *pa);
void configs_take(const struct cluster *cl, const struct event *ev);
void configs_publish(struct traffic *tr);
void described_free(void *p);

/* retention.c: sets the growth of each log dir, and the time until it is full */
void forecast_dirs(const struct cluster *cl, const struct broker *br);

/* groups.c */
/* The partition of `tp` whose leader coordinates this group or transactional id. */
const struct partition *coordinating_partition(const struct topic *tp, const char *name);
int group_partition_cmp(const void *a, const void *b);
const struct traffic_broker *traffic_broker_find(const struct traffic *tr, int32_t id);
/* The live leader, or BROKER_NONE. `pt` may be NULL. */
int32_t live_leader(const struct partition *pt);
/* Kafka's state is neither Stable nor Empty. */
bool group_is_unsettled(const struct consumer_group *gr);

/* members.c: the answers about one group */
void members_take(const struct cluster *cl, struct consumer_group *gr, struct reported_group *from,
	wall_ms now);
void offsets_take(struct traffic *tr, struct consumer_group *gr, const struct reported_group *from);
void pending_commits_take(
	const struct traffic *tr, struct consumer_group *gr, const struct reported_group *from);
/* Adds the other partitions of the topics that the group reads, unless they are empty. */
void group_add_unclaimed(const struct cluster *cl, struct consumer_group *gr);
/* Makes the offsets of the round the group's own, with their lag. Call it after logs_publish. */
void group_publish(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
void group_free(void *p);

/* logs.c */
struct topic_logs *logs_need(struct traffic *tr, const char *topic);
struct partition_log *log_need(struct traffic *tr, struct topic_logs *logs, int32_t partition);
struct partition_log *log_find(const struct traffic *tr, const char *topic, int32_t partition);
void logs_begin(struct traffic *tr);
void logs_take(struct traffic *tr, const struct traffic_answer *an, wall_ms now);
/* Samples the ends. Frees the logs that this round hasn't used. */
void logs_publish(struct traffic *tr, const struct cluster *cl, wall_ms now);
void logs_free(void *p);
/* Narrows `old` to the record at `offset`, with the log's samples and probes. */
struct bracket bracket_narrow(struct bracket old, const struct partition_log *log, int64_t offset,
	int64_t end, wall_ms now);
/* Dates the next record that the reader at `committed` gets. False: there is none to date. */
bool bracket_unread(struct bracket *out, const struct group_partition *pa, int64_t committed,
	struct log_range range, wall_ms now);
bool bracket_is_narrow(const struct bracket *br, wall_ms now);

/* judge.c */
void gaps_add(struct commit_gaps *gaps, dur_ms gap);
dur_ms gaps_interval(const struct commit_gaps *gaps); /* 0: there is none */
/* Takes a sample of the published offsets, unless the last one is too young. */
void judge_sample(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
/* The offsets weren't seen for a while, so no wait is known to have lasted. */
void judge_interrupt(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
/* Sets the state. `has_no_past`: no tail can be read, so the judge doesn't wait for one. */
void judge_state(struct consumer_group *gr, bool has_no_past);

/* past.c */
void past_take(struct traffic *tr, const struct past_tail *tail, wall_ms now);

#endif
