/* SPDX-License-Identifier: Apache-2.0 */
/* Consumer groups: their members, offsets, lag and state, as of the last round. */
#ifndef CORE_GROUPS_GROUPS_H
#define CORE_GROUPS_GROUPS_H

#include "core/traffic/traffic.h"

struct pattern;

/* A record was written after `lo` and before `hi`. */
struct bracket {
	struct offset_sample lo, hi;
	bool is_dateless; /* the timestamps of the records are missing, or in the future */
};

enum { NO_MEMBER = -1 };

#define SHARE_STATE_TOPIC "__share_group_state"

/* What in the cluster holds the reader of a partition back. */
enum group_blocker {
	BLOCKED_BY_NOTHING,
	BLOCKED_BY_NO_LEADER,
	BLOCKED_BY_MIN_ISR, /* the high watermark stands */
	BLOCKED_BY_TRANSACTION,
	BLOCKED_BY_PENDING_COMMIT, /* an open transaction has committed an offset of the group */
	BLOCKED_BY_OFFSETS_TOPIC,  /* the group's partition of it is under min ISR */
	BLOCKED_BY_SHARE_START,    /* a share group gets no partition without SHARE_STATE_TOPIC */
	GROUP_BLOCKERS
};

/* A group has an offset or a member for it, or it has records and the group reads its topic. */
struct group_partition {
	struct partition_log *log;
	int64_t offset, lag, lost; /* -1: none or unknown */
	int64_t position;          /* where it reads on; for a share group, see reader_position */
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
	bool is_assumed;          /* it keeps up; `offset` and `lag` are from an earlier round */
	bool is_blocked;          /* the blocker has lasted */
	bool has_unread;          /* a running reader has a reason to commit */
	bool had_unread;          /* at the group's last sample */
	bool is_of_read_topic;    /* so it stays without a commit and a member */
	bool has_share_state;     /* the coordinator lists it, perhaps without an offset */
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

/* Of some partitions of a group, without those that it has left. */
struct group_sum {
	size_t n, n_unknown; /* partitions, and those whose lag is unknown */
	int64_t lag, lost;   /* of the others */
	size_t n_unclaimed;  /* of the unknown: those with neither a commit nor a member */
	dur_ms behind;       /* the age of the oldest unread record; -1: unknown */
};

enum { GAPS_KEPT = 8 };

/* The last times between two commits. */
struct commit_gaps {
	dur_ms v[GAPS_KEPT];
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
	} *samples;
	size_t n_samples;

	/* For the rounds. */
	uint32_t listed, described, fetched; /* the last round with such an answer */
	uint32_t n_missed;                   /* rounds in which its coordinator didn't list it */
	int16_t error;
	int32_t epoch;        /* 0 in a classic group */
	bool has_assignments; /* so the group has left a partition that has no member */
	bool has_departure;   /* since the last sample */

	/* For the judge. One bit per sample, the newest lowest. */
	uint32_t departures, unsettled, memberless;
	uint32_t n_lone_commits, n_behind; /* samples in a row */
	int32_t sampled_epoch;
	struct group_sample behind_from;
	struct since empty_since;
	wall_ms orphaned;     /* since then an outage hides its offsets; {0}: none does */
	bool is_between_runs; /* of a job that runs regularly */
	struct commit_gaps gaps;
};

/* ---- groups.c ---- */

/* NULL: the last round doesn't have it. */
const struct consumer_group *traffic_group(const struct traffic *tr, const char *name);
const struct group_partition *group_partition_find(
	const struct consumer_group *gr, const char *topic, int32_t partition);
bool group_has_offsets_on(const struct consumer_group *gr, const char *topic);
/* It has no offsets and no partitions, like the workers of Kafka Connect. Its lag is unknown. */
bool group_keeps_no_offsets(const struct traffic *tr, const struct consumer_group *gr);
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
/* A group that is rebalancing can have one, too. */
bool group_has_stuck_partition(const struct consumer_group *gr);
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

/* ---- ages.c ---- */

/* The age of the next record to read; -1: unknown. */
dur_ms partition_behind(const struct group_partition *pa, wall_ms now);
/* The same, or a bound of the age that is on the same side of `limit`. */
dur_ms partition_behind_bound(const struct group_partition *pa, wall_ms now, dur_ms limit);

/* ---- outlook.c ---- */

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

/* These two need a round with NEED_NEXT_DELETION. False: no, or unknown. */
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
