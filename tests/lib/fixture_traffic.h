/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Answers the steps of rounds for a fixture, in the fixture's time. Brokers 1 and 2 run. Topic
 * orders has three partitions, with the leaders 1, 2 and 1. Broker 1 coordinates all groups.
 */
#ifndef TESTS_LIB_FIXTURE_TRAFFIC_H
#define TESTS_LIB_FIXTURE_TRAFFIC_H

#include "core/rounds/round.h"
#include "tests/lib/fixture.h"

enum { FLOW_PARTITIONS = 3, FLOW_GROUPS = 8, FLOW_SECONDS = 8000, FLOW_NONE = -1 };
enum { FLOW_RECORD_BYTES = 1000 };

/* Change it between two calls of flow_pass. */
struct flow_group {
	const char *name, *protocol, *state;
	const char *type;      /* as Kafka 4 lists it; NULL: classic */
	int epoch;             /* of a group that isn't classic */
	int n_members;         /* partition N has member N % n_members */
	int generation;        /* a part of the members' ids */
	int restart_every_s;   /* raises the generation; 0: never */
	int commit_every_s;    /* 0: never */
	int reads_per_s;       /* of each partition */
	int stuck, unassigned; /* a partition, or FLOW_NONE */
	int16_t error;
	unsigned uncommitted;      /* a bit for each partition on which it has no commit */
	const char *subscribed[2]; /* the topic of each member; NULL: unknown */
	bool has_pending_commit;   /* on partition 0 */
	bool gets_no_partitions;   /* as a share group without its state topic */
	int64_t start_trails_by;   /* a share group's start offset is so far before its commit */
	bool hides_share_lag;      /* as Kafka 4.1 does */
	bool is_listed_twice;      /* each partition in OffsetFetch */
	int64_t position[FLOW_PARTITIONS], committed[FLOW_PARTITIONS];
	unsigned seen; /* a bit for each state that a round has given it */
};

struct flow {
	struct fixture *fx;
	struct arena *ar;
	struct need need;
	struct declarations declared; /* each round adds `need` to them */
	struct round_limits limits;
	int writes_per_s[FLOW_PARTITIONS];
	int64_t start[FLOW_PARTITIONS], end[FLOW_PARTITIONS];
	int64_t volume;           /* of each log dir; -1: unknown */
	int64_t open_transaction; /* the stable end of partition 0; 0: none */
	int64_t unreplicated;     /* the records of partition 0 above its high watermark */
	dur_ms clock_ahead;       /* of the producers */
	int32_t silent_broker;
	/* Of partition 0. The offsets from `from` are aborted records, and the last is a marker. */
	struct {
		int64_t from, to;
	} aborted;
	bool refuses_records;
	bool hides_groups, hides_topics, refuses_tails;
	struct flow_group groups[FLOW_GROUPS];
	size_t n_groups, n_subjects[TRAFFIC_KINDS];
	/* Of the last round: its round trips, and how many came before the tails and the records.
	 */
	int n_trips, trips_before_tails, trips_before_records;

	int second;
	int64_t ends[FLOW_SECONDS][FLOW_PARTITIONS];
	wall_ms times[FLOW_SECONDS];
	struct past_record *records;
	size_t n_records, cap_records;
};

/* Each partition gets 100 records a second. The need is that of the list of groups. */
struct flow *flow_new(void);
void flow_free(struct flow **pp);
/* Lists the topics again. A leader may be -1. */
void flow_leaders(struct flow *fl, int32_t of_partition_1, int32_t coordinator);
/* A healthy group with one member, which commits every 5 s. */
struct flow_group *flow_group(struct flow *fl, const char *name);
/* Lets time pass without a round. */
void flow_pass(struct flow *fl, int seconds);
/* Of each replica, and the free bytes of each log dir. */
int64_t flow_size(const struct flow *fl, int partition);
int64_t flow_usable(const struct flow *fl);
/* One round, and the tails that are due. */
const struct traffic *flow_round(struct flow *fl);
/* A round after every 10 s. */
void flow_watch(struct flow *fl, int seconds);
const struct consumer_group *flow_find(const struct flow *fl, const char *name);

#endif
