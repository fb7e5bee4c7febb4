/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How data flows: consumer groups, and samples of the partitions that they read. The model changes
 * it in rounds (round.h). Readers see the last round that has ended, and CHG_GROUPS announces it.
 * Names of groups, members and hosts may be hostile. Pointers last until the next model_apply.
 */
#ifndef CORE_TRAFFIC_TRAFFIC_H
#define CORE_TRAFFIC_TRAFFIC_H

#include "base/strset.h"
#include "core/cluster/cluster.h"
#include "core/cluster/traffic_answer.h"

struct pattern;

enum {
	TRAFFIC_ON_VIEW_MS = 10000,
	TRAFFIC_OFF_VIEW_MS = 60000,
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

struct partition_log {
	const char *topic; /* one pointer for all partitions of the topic */
	int32_t partition;
	int16_t error;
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
	} * probes;                               /* of the last round */
	size_t n_probes;

	/* For the rates. */
	uint32_t sampled;              /* the last round with an end */
	struct offset_sample measured; /* that end, with the time of its answer */
	struct rate_gauge written;
	wall_ms trimmed;           /* when the start last rose */
	float bytes_per_offset[2]; /* in the last two rounds; 0: unknown */
};

/* A record was written after `lo` and before `hi`. */
struct bracket {
	struct offset_sample lo, hi;
	bool is_dateless; /* the timestamps of the records are missing, or in the future */
};

enum { NO_MEMBER = -1 };

/* What in the cluster holds the reader of a partition back. */
enum group_blocker {
	BLOCKED_BY_NOTHING,
	BLOCKED_BY_NO_LEADER,
	BLOCKED_BY_MIN_ISR, /* the high watermark stands */
	BLOCKED_BY_TRANSACTION,
	BLOCKED_BY_PENDING_COMMIT, /* an open transaction has committed an offset of the group */
	BLOCKED_BY_OFFSETS_TOPIC,  /* the group's partition of it is under min ISR */
	GROUP_BLOCKERS
};

/* A group has an offset or a member for it, or it has records and the group reads its topic. */
struct group_partition {
	struct partition_log *log;
	int64_t offset, lag, lost; /* -1: none or unknown */
	/* The offset in the open round, and a share group's lag as its coordinator reports it. */
	int64_t incoming, reported_lag;
	int64_t sampled, sampled_end; /* at the group's last sample; -1: unknown */
	struct record_search search;  /* the last; use group_next_read. `from` -1: none */
	wall_ms searched;
	int64_t first_end;     /* the log's end at first sight, if it has a member and no commit */
	struct bracket unread; /* of the next record to read */
	wall_ms moved;         /* when the offset last changed; {0}: unknown */
	wall_ms still;         /* kafops has seen it wait with lag since then */
	wall_ms busy;          /* its member last worked on another partition's backlog */
	float rate;            /* offsets read per second; -1: unknown */
	int32_t member;
	uint32_t pending_commit; /* the last round that found one */
	enum group_blocker blocker;
	wall_ms blocker_since;
	bool is_blocked;          /* the blocker has lasted */
	bool has_unread;          /* a running reader has a reason to commit */
	bool had_unread;          /* at the group's last sample */
	bool is_of_read_topic;    /* so it stays without a commit and a member */
	bool is_unassigned;       /* the members read the topic, but none has this partition */
	bool is_misassigned;      /* its member doesn't subscribe to the topic */
	bool is_left;             /* no member reads it, or subscribes to its topic */
	bool is_behind;           /* its last commit was far from the end */
	bool is_start_seen;       /* the wait began at `still`, not earlier */
	bool is_move_exact;       /* else the offset changed at `moved` or earlier */
	bool is_stuck, is_losing; /* both last while the log can't be read */
};

struct group_member {
	char *id, *client_id, *host;
};

enum group_type {
	GROUP_CLASSIC,
	GROUP_CONSUMER,
	GROUP_SHARE,
	GROUP_STREAMS,
	GROUP_SIMPLE,
	GROUP_CONNECT
};

/* Worst first. judge.c has the rules. */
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

/* Of some partitions of a group, without those that it has left. */
struct group_sum {
	size_t n, n_unknown; /* partitions, and those whose lag is unknown */
	int64_t lag, lost;   /* of the others */
	size_t n_unclaimed;  /* of the unknown: those with neither a commit nor a member */
	dur_ms behind;       /* the age of the oldest unread record; -1: unknown */
};

/* The last times between two commits. */
struct commit_gaps {
	dur_ms v[8];
	uint32_t n_long, n; /* short gaps are only counted */
	dur_ms least_apart; /* of two samples that show a commit; 0: unknown */
};

/* What the tail of the group's partition of OFFSETS_TOPIC shows. Each time may be {0}. */
struct group_past {
	wall_ms read, from;
	dur_ms interval; /* between commits; 0: unknown */
	dur_ms pause;    /* between the runs of a job without members; 0: no regular runs */
	wall_ms rebalanced, emptied;
	wall_ms restless;      /* the start of the last series of rebalances */
	uint32_t n_rebalances; /* in the hour before `read` */
};

struct consumer_group {
	char *name, *kafka_state; /* such as "Stable"; NULL: unknown */
	char *other_type;         /* as a newer broker names a type that kafops doesn't know */
	enum group_type type;
	int32_t coordinator;
	/* False: the members and offsets are stale or missing. `failure` NULL: not queried. */
	bool is_current;
	char *failure;
	struct group_member *members;  /* sorted by id */
	struct group_partition *parts; /* sorted by topic and partition */
	size_t n_members, n_parts, cap_parts;
	struct strset subscribed; /* the topics of all members, as far as brokers show them */
	bool has_mixed_subscriptions;
	struct map *metadata; /* use group_metadata; NULL: no commit has any */
	struct group_sum sum;

	enum group_state state;
	struct since since;
	wall_ms committed; /* the last commit that kafops knows of; {0}: none */
	struct group_past past;
	struct group_member departed; /* the last member that left; all NULL: none did */
	wall_ms departed_at;
	uint32_t n_departures;
	/* At least 8 s apart, oldest first. `read` and `written` count from the first. */
	struct group_sample {
		wall_ms at;
		int64_t lag, read, written; /* lag -1: unknown */
	} * samples;
	size_t n_samples;

	/* For the rounds. */
	uint32_t listed, described, fetched; /* the last round with such an answer */
	uint32_t n_missed;                   /* rounds in which its coordinator didn't list it */
	int16_t error;
	int32_t epoch;
	bool has_assignments; /* so the group has left a partition that has no member */
	bool has_departure;   /* since the last sample */

	/* For the judge. One bit per sample, the newest lowest. */
	uint32_t departures, unsettled, memberless;
	uint32_t n_lone_commits, n_behind; /* samples in a row */
	struct group_sample behind_from;
	struct since empty_since;
	wall_ms orphaned;     /* since then its coordinator is down; {0}: it isn't */
	bool is_between_runs; /* of a job that runs regularly */
	struct commit_gaps gaps;
};

struct traffic {
	uint32_t round, n_rounds;       /* the last that began, and the last that ended */
	wall_ms begun, seen;            /* of these rounds */
	wall_ms answered;               /* the last answer about logs */
	bool skips_groups;              /* the last round that began leaves them as they are */
	uint32_t logs_round;            /* the last round that sampled a log */
	bool has_writes;                /* an end rose in that round */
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

	/* Of the last round, and of the present one. NULL: it has none. */
	struct offline_survey *offline, *next_offline;
	struct transaction_survey *transactions, *next_transactions;

	struct map *by_name;          /* also has the groups that the present round has found */
	struct map *logs, *described; /* by topic */
	struct traffic_broker {
		int32_t id;
		bool has_listed, is_unreachable;
		char *failure; /* the first of the round */
	} * brokers;
	size_t n_brokers;
	int64_t clock_offset; /* the wall clock minus the monotonic clock */
};

/* ---- groups.c ---- */

/* NULL: the last round doesn't have it. */
const struct consumer_group *traffic_group(const struct traffic *tr, const char *name);
const struct group_partition *group_partition_find(
	const struct consumer_group *gr, const char *topic, int32_t partition);
bool group_has_offsets_on(const struct consumer_group *gr, const char *topic);
/* A broker omits the offsets of topics that the login may not describe. */
bool group_may_lack_offsets(const struct traffic *tr, const struct consumer_group *gr);
/* The group's partition of OFFSETS_TOPIC, whose leader is its coordinator. NULL: unknown. */
const struct partition *group_home(const struct cluster *cl, const char *name);
/* Without the slash that Java puts before an address. */
const char *member_host(const struct group_member *member);
const char *group_type_name(const struct consumer_group *gr);
const char *group_state_name(enum group_state state); /* NULL for GROUP_UNKNOWN */
/* GROUP_UNKNOWN unless the group is current, or blocked by its dead coordinator. */
enum group_state group_state_of(const struct consumer_group *gr);
/* Losing data, blocked, stuck or rebalancing. */
bool group_state_is_alarm(enum group_state state);
/* Sorts groups, worst first. */
int64_t group_rank(const struct consumer_group *gr);
/* The group has members, or kafops sees a client commit without being one. */
bool group_is_running(const struct consumer_group *gr);
/* The partition has neither a commit nor a member. */
bool partition_is_unclaimed(const struct group_partition *pa);
/* Counts the groups that are slow or worse. */
size_t traffic_in_trouble(const struct traffic *tr);

/* Selects partitions by their topic: by one name, by a pattern, or with neither all. */
struct topic_filter {
	const char *name;
	struct pattern *pattern;
};
/* Advances *at, from 0, to the next partition that passes. NULL: there is none. */
const struct group_partition *group_next(
	const struct consumer_group *gr, struct topic_filter filter, size_t *at);
struct group_sum group_sum_of(
	const struct consumer_group *gr, struct topic_filter filter, wall_ms now);

/* ---- members.c ---- */

/* What the client has stored with its commit. NULL: nothing. */
const char *group_metadata(const struct consumer_group *gr, const struct group_partition *pa);

/* ---- logs.c ---- */

const struct partition_log *traffic_log(
	const struct traffic *tr, const char *topic, int32_t partition);
/* Offsets written per second; -1: unknown. */
double log_rate(const struct partition_log *log);
/* The first offset from `time` on, or the end. -1: the last round didn't query that time. */
int64_t log_offset_at(const struct partition_log *log, wall_ms time);
/* Why the end is unknown, as a phrase. */
const char *log_failure(const struct cluster *cl, const struct partition_log *log);
/* The age of the next record to read; -1: unknown. */
dur_ms partition_behind(const struct group_partition *pa, wall_ms now);
/* The same, or a bound of the age that is on the same side of `limit`. */
dur_ms partition_behind_bound(const struct group_partition *pa, wall_ms now, dur_ms limit);

/* ---- outlook.c ---- */

#define NEVER_MS INT64_MAX

/* Offsets per second. */
struct group_rates {
	bool is_known;
	double read, written;
};
struct group_rates group_rates_of(const struct consumer_group *gr);
/* Until the group has caught up. -1: unknown. NEVER_MS: not at the present rates. */
dur_ms group_time_left(const struct consumer_group *gr, int64_t lag);
/* Until retention can delete an unread record, with the same special values. */
dur_ms group_until_loss(
	const struct cluster *cl, const struct consumer_group *gr, struct topic_filter filter);
/* offsets.retention.minutes of the group's coordinator; -1: unknown. */
dur_ms group_offsets_retention(const struct cluster *cl, const struct consumer_group *gr);
/* When the offsets of a group without members expire. {0}: unknown. */
wall_ms group_expiry(const struct cluster *cl, const struct consumer_group *gr);

/* These two need a round with traffic_wish.checks_retention. False: no, or unknown. */
bool log_has_dates(const struct partition_log *log);
bool reset_is_near_deletion(
	const struct cluster *cl, const struct partition_log *log, int64_t offset);

/* ---- blockers.c ---- */

/* Counts the partitions that are offline or under min ISR. */
size_t cluster_unwritable_partitions(const struct cluster *cl);
/* The group is blocked by a partition that lacks this broker's replica. */
bool group_awaits_broker(const struct cluster *cl, const struct consumer_group *gr, int32_t broker);

/* ---- judge.c ---- */

/* The time between the group's commits; 0: unknown. */
dur_ms group_interval(const struct consumer_group *gr);
/* After so long without progress, a partition is stuck. */
dur_ms partition_patience(const struct consumer_group *gr, const struct group_partition *pa);

#endif
