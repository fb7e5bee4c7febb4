/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How data flows: consumer groups, and samples of the partitions that they read. The model changes
 * it in rounds (core/rounds). Readers see the last round that has ended, and CHG_GROUPS announces
 * it. Names of groups, members and hosts may be hostile. Pointers last until the next model_apply.
 */
#ifndef CORE_TRAFFIC_TRAFFIC_H
#define CORE_TRAFFIC_TRAFFIC_H

#include "base/strset.h"
#include "core/cluster/cluster.h"
#include "core/cluster/traffic_answer.h"
#include "core/needs/need.h"

struct consumer_group;

#define NEVER_MS INT64_MAX

enum {
	LOG_SAMPLES = 12,
	GROUP_SAMPLES = 60,
	/* The marker that ends a transaction has an offset, which a client may never commit. */
	MARKER_LAG = 1
};

/* The log ended at `offset` at this time. `at` {0}: no sample. */
struct offset_sample {
	wall_ms at;
	int64_t offset;
};

/* -1: unknown. Readers with read_committed stop at `stable`. */
struct log_range {
	int64_t start, stable, end;
};

/* Of TRAFFIC_FOLLOWER_STARTS. */
struct follower_start {
	bool is_known;
	int16_t error;
	int32_t broker;
	int64_t start;
};

enum { LOG_DATES = 6 }; /* searches for one log */

/* When the records within a time limit were written; see core/rates/dates.c. */
struct log_dates {
	wall_ms at;
	dur_ms limit;
	struct log_range range;
	int64_t overdue_before; /* an offset; -1: not queried */
	struct offset_sample v[2 * LOG_DATES + 1];
	size_t n; /* 0: no record has a timestamp within the limit */
};

struct partition_log {
	const char *topic; /* one pointer for all partitions of the topic */
	int32_t partition;
	int16_t error;
	int16_t last_error;     /* of the last whole round, from the leader or else the follower */
	bool is_skipped;        /* by the last round, which was narrow; so `range` is older */
	uint32_t used;          /* the last round that needed it */
	uint32_t sampled_since; /* each round from this one on has a sample; 0: the last has none */
	/* `incoming` collects the answers of the open round, and becomes `range` at its end. */
	struct log_range range, incoming;
	int64_t leader_end, incoming_leader_end; /* of TRAFFIC_LEADER_ENDS; -1: unknown */
	int64_t last_start;                      /* the last that was known */
	wall_ms grew_after;                      /* the sample before the end last rose */
	struct offset_sample samples[LOG_SAMPLES];
	uint8_t n_samples;
	struct time_probe {
		int64_t asked, offset, timestamp; /* offset -1: no record is that new */
	} *probes;                                /* of the last round */
	size_t n_probes;
	struct time_probe *earlier_probes; /* of the round before */
	size_t n_earlier_probes;
	struct follower_start follower, incoming_follower;

	/* For the rates. */
	uint32_t sampled;              /* the last round with an end */
	struct offset_sample measured; /* that end, with the time of its answer */
	struct rate_gauge written;
	wall_ms trimmed;           /* when the start last rose */
	float bytes_per_offset[2]; /* in the last two rounds; 0: unknown */
	struct log_dates *dates;   /* NULL: not queried */
};

/* Worst first. groups/judge.c has the rules. */
enum group_state {
	GROUP_LOSING_DATA,
	GROUP_BLOCKED,
	GROUP_STUCK,
	GROUP_REBALANCING,
	GROUP_SLOW,
	GROUP_STOPPED,
	GROUP_CATCHING_UP,
	GROUP_UNKNOWN,
	GROUP_OK,
	GROUP_IDLE,
	GROUP_STATES
};

struct traffic {
	uint32_t round, n_rounds; /* the last that began, and the last that ended */
	wall_ms begun, seen;      /* of these rounds */
	wall_ms begun_before;     /* of the round before the last that began */
	wall_ms answered;         /* the last answer about logs */
	bool skips_groups;        /* the last round that began leaves them as they are */
	bool is_narrow;           /* that round; see core/rounds/narrow.h */
	wall_ms wide_begun;       /* of the last full round that has ended, and wasn't narrow */
	uint32_t logs_round;      /* the last round that sampled a log, and wasn't narrow */
	bool has_writes;          /* an end has risen since that round began */
	struct consumer_group **groups; /* sorted by name */
	size_t n_groups, n_unqueried, n_offsets;
	size_t by_state[GROUP_STATES]; /* of the groups that are current */
	char *gap;                     /* why groups may be missing; NULL: all are listed */
	char *past_failure;            /* why the last tails couldn't be read */
	wall_ms past_failed;
	char *search_failure; /* why the last search for records failed as a whole */
	wall_ms search_failed;
	bool cannot_search;                 /* that failure will last */
	enum know sees_groups, sees_topics; /* KNOW_ABSENT: the login may not describe all */
	bool is_loading;                    /* a coordinator loads or moves, so retry */
	bool has_all_readers;               /* the last full round has read every group */
	struct zk_consumers *zk_consumers;  /* the session sets it; NULL: it has no ZooKeeper */
	struct activities *activities;      /* core/rounds/activity.h */

	/* Of the last round, and of the present one. NULL: it has none. */
	struct offline_survey *offline, *next_offline;
	struct transaction_survey *transactions, *next_transactions;

	struct map *by_name;          /* also has the groups that the present round has found */
	struct map *logs, *described; /* by topic */
	struct traffic_broker {
		int32_t id;
		bool has_listed, is_unreachable;
		bool has_slow_search; /* by time. The broker answers other requests */
		char *failure;        /* the first of the round */
		char *share_failure;  /* only the offsets of share groups are missing */
	} *brokers;
	size_t n_brokers;
	int64_t clock_offset; /* the wall clock minus the monotonic clock */
};

/* ---- logs.c ---- */

const struct partition_log *traffic_log(
	const struct traffic *tr, const char *topic, int32_t partition);
/* Offsets written per second; -1: unknown. */
double log_rate(const struct partition_log *log, enum rate_window window);
/* The first offset from `time` on, or the end. -1: the last round didn't query that time. */
int64_t log_offset_at(const struct partition_log *log, wall_ms time);
/* The result of the last round's search for this time, or NULL. */
const struct time_probe *log_probe_at(const struct partition_log *log, int64_t time);
/* The same for a time that moves with `begun`. While a round is open, the last answer counts. */
int64_t log_latest_offset_at(
	const struct traffic *tr, const struct partition_log *log, wall_ms time);
/* Why the end is unknown, as a phrase. */
const char *log_failure(const struct cluster *cl, const struct partition_log *log);

#endif
