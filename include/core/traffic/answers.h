/* SPDX-License-Identifier: Apache-2.0 */
/* For code that reads a round's answers: brokers, and the store of logs. */
#ifndef CORE_TRAFFIC_ANSWERS_H
#define CORE_TRAFFIC_ANSWERS_H

#include "core/cluster/error_codes.h"
#include "core/traffic/traffic.h"

/* A larger end or lag counts as unknown, so that no sum overflows. */
#define OFFSET_MAX (INT64_MAX >> 16)

struct topic_logs {
	char *name;
	struct identity identity;
	struct partition_log **v; /* sorted */
	size_t n;
	/* The groups that have a partition of the topic, as of the last full round. */
	size_t n_readers;
	const struct consumer_group *first_reader;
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

/* brokers.c */
/* The partition of `tp` whose leader coordinates this group or transactional id. */
const struct partition *coordinating_partition(const struct topic *tp, const char *name);
const struct traffic_broker *traffic_broker_find(const struct traffic *tr, int32_t id);
/* The live leader, or BROKER_NONE. `pt` may be NULL. */
int32_t live_leader(const struct partition *pt);
/* The leader may hold the high watermark, so the log's end and newest record can be old. */
bool may_hide_records(const struct cluster *cl, const struct partition *pt);

/* logs.c */
struct topic_logs *logs_need(struct traffic *tr, const char *topic);
struct partition_log *log_need(struct traffic *tr, struct topic_logs *logs, int32_t partition);
const struct topic_logs *logs_find(const struct traffic *tr, const char *topic);
/* `logs` may be NULL. */
struct partition_log *logs_partition(const struct topic_logs *logs, int32_t partition);
struct partition_log *log_find(const struct traffic *tr, const char *topic, int32_t partition);
void logs_begin(struct traffic *tr);
void logs_take(struct traffic *tr, const struct traffic_answer *an, wall_ms now);
void logs_take_follower(struct traffic *tr, const struct traffic_answer *an, int32_t broker);
/* Samples the ends. Frees the logs that this round hasn't used. */
void logs_publish(struct traffic *tr, const struct cluster *cl, wall_ms now);
void logs_free(void *p);

#endif
