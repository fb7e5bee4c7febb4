/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Builds a cluster with racks, log dirs and sizes for tests of plans. Describe, then apply:
 *
 *	struct fixture_plan *fp = fixture_plan_new(3);
 *
 *	fixture_plan_broker(fp, 3)->rack = "b";
 *	fixture_plan_topic(fp, "orders", "1,2 2,3", 1000);
 *	fixture_plan_partition(fp, "orders", 1)->out_of_sync = 1 << 1;
 *	cl = fixture_plan_apply(fp);
 *
 * Change the description and apply again to change the cluster.
 */
#ifndef TESTS_LIB_FIXTURE_PLAN_H
#define TESTS_LIB_FIXTURE_PLAN_H

#include "tests/lib/fixture.h"

enum { FIXTURE_REPLICAS_MAX = 8, FIXTURE_DIRS_MAX = 16 };

/* Log dir 0 is "/d1", log dir 1 is "/d2", and so on. */
struct fixture_broker {
	int32_t id;
	const char *rack;                 /* borrowed; NULL: none */
	const char *dir_prefix;           /* borrowed; replaces "/d" in the reported paths */
	int n_dirs;                       /* 1 at first; 0: the broker answers no request */
	int64_t volume[FIXTURE_DIRS_MAX]; /* bytes; 0: not reported */
	unsigned offline_dirs;            /* a bit per log dir */
	unsigned cordoned_dirs;           /* the same */
	int16_t dir_error;                /* of each log dir that isn't offline */
	int min_isr;                      /* 1 at first */
	const char *version;              /* borrowed; "3.9" at first; NULL: unknown */
	bool is_down;
};

/* The leader is the first replica that is up and in sync. Masks have a bit per replica. */
struct fixture_partition {
	int32_t replicas[FIXTURE_REPLICAS_MAX];
	uint8_t dirs[FIXTURE_REPLICAS_MAX];
	uint8_t n_replicas;
	uint8_t out_of_sync, adding, removing; /* masks; an added replica is out of sync, too */
	uint8_t future;                        /* mask: being copied to the broker's next log dir */
	uint8_t refused;                       /* mask: the broker has the log but doesn't use it */
	int64_t bytes;
	int64_t writes;    /* bytes per second, in fixture_plan_pass */
	int64_t copied;    /* the size of added and future replicas */
	int32_t orphan_on; /* a broker outside `replicas` that lists the partition; 0: none */
};

struct fixture_plan {
	struct fixture *fx; /* for everything else: configs, deletion markers, the time */
	struct fixture_broker *brokers;
	size_t n_brokers, cap_brokers;
	struct map *topics;
	bool brokers_changed;
};

/* Describes the brokers 1 to `n_brokers`. The first broker that is up is the controller. */
struct fixture_plan *fixture_plan_new(int n_brokers);
void fixture_plan_free(struct fixture_plan **pp);

/* These find or add a description. Edit it before the next call. */
struct fixture_broker *fixture_plan_broker(struct fixture_plan *fp, int32_t id);
struct fixture_partition *fixture_plan_partition(
	struct fixture_plan *fp, const char *topic, int32_t partition);

/* Gives all brokers `n_dirs` log dirs of `volume` bytes each. */
void fixture_plan_dirs(struct fixture_plan *fp, int n_dirs, int64_t volume);
/* Sets all partitions: "1,2 2,3/d2" are two, and the replica on broker 3 is in /d2. */
void fixture_plan_topic(
	struct fixture_plan *fp, const char *topic, const char *assignment, int64_t bytes);
/* Adds the topics "t00000" and up, round robin over brokers and log dirs. The partitions have 1 to
 * `max_bytes` bytes, the same in every run. */
void fixture_plan_fill(
	struct fixture_plan *fp, int n_topics, int n_partitions, int rf, int64_t max_bytes);
void fixture_plan_delete(struct fixture_plan *fp, const char *topic);

/* Applies what changed, and lets every broker report its log dirs. Takes one second. */
const struct cluster *fixture_plan_apply(struct fixture_plan *fp);
/* Lets producers write for that time. Then every broker reports its log dirs. */
const struct cluster *fixture_plan_pass(struct fixture_plan *fp, int seconds);

#endif
