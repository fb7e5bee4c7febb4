/* SPDX-License-Identifier: Apache-2.0 */
/* For code that reads a round's answers: error codes, brokers, and the store of logs. */
#ifndef CORE_TRAFFIC_ANSWERS_H
#define CORE_TRAFFIC_ANSWERS_H

#include "core/traffic/traffic.h"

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

/* brokers.c */
/* The partition of `tp` whose leader coordinates this group or transactional id. */
const struct partition *coordinating_partition(const struct topic *tp, const char *name);
const struct traffic_broker *traffic_broker_find(const struct traffic *tr, int32_t id);
/* The live leader, or BROKER_NONE. `pt` may be NULL. */
int32_t live_leader(const struct partition *pt);

/* logs.c */
struct topic_logs *logs_need(struct traffic *tr, const char *topic);
struct partition_log *log_need(struct traffic *tr, struct topic_logs *logs, int32_t partition);
struct partition_log *log_find(const struct traffic *tr, const char *topic, int32_t partition);
void logs_begin(struct traffic *tr);
void logs_take(struct traffic *tr, const struct traffic_answer *an, wall_ms now);
/* Samples the ends. Frees the logs that this round hasn't used. */
void logs_publish(struct traffic *tr, const struct cluster *cl, wall_ms now);
void logs_free(void *p);

#endif
