/* SPDX-License-Identifier: Apache-2.0 */
/* A random cluster with a goal, in terms that share nothing with the optimisers. */
#ifndef TESTS_BENCH_GOALBENCH_H
#define TESTS_BENCH_GOALBENCH_H

#include "core/goals/goal.h"

enum { NODES_MAX = 32, PARTS_MAX = 4000, DIRS_MAX = 3 };

/* Sets of nodes are bit masks. Node i is broker i + 1, or log dir i of broker 1. */
struct bench_assignment {
	uint32_t nodes;
	int leader;
};

struct trial {
	enum goal_kind kind;
	int n_nodes, n_parts, n_racks, n_dirs, factor;
	int rack[NODES_MAX];
	int64_t room[NODES_MAX][DIRS_MAX]; /* up to 85 % */
	uint32_t
		named; /* to add, to drain, down, or no targets; the last node is the replacement */
	int tolerance; /* in percent */
	int64_t max_bytes; /* 0: no limit */
	bool has_sizes, has_volumes;
	int64_t size[PARTS_MAX];
	struct bench_assignment before[PARTS_MAX], after[PARTS_MAX];
};

/* Smaller is better, in this order. */
struct result {
	int64_t miss;  /* the distance from the band, or the replicas that repeat a rack */
	int64_t moved; /* bytes, or changed leaders */
};

static inline bool has(uint32_t set, int node)
{
	return set >> node & 1;
}

static inline bool moves_dirs(const struct trial *tr)
{
	return tr->kind == GOAL_DRAIN_DIR || tr->kind == GOAL_BALANCE_DIRS;
}

static inline bool drains(const struct trial *tr)
{
	return tr->kind == GOAL_DRAIN || tr->kind == GOAL_REPLACE || tr->kind == GOAL_DRAIN_DIR ||
		tr->kind == GOAL_TO || tr->kind == GOAL_REPLACE_LOST;
}

static inline bool balances_bytes(const struct trial *tr)
{
	return tr->kind == GOAL_ADD || tr->kind == GOAL_REBALANCE;
}

static inline bool balances(const struct trial *tr)
{
	return balances_bytes(tr) || tr->kind == GOAL_BALANCE_DIRS ||
		tr->kind == GOAL_SPREAD_LEADERS;
}

/* goalbench.c */
void begin_trial(int number, const char *size, const char *goal);
int between(int low, int high);
void require(bool holds, const char *claim);

/* goalbench_traffic.c */
void run_traffic_trials(int64_t n);

/* goalbench_oracle.c */
int oracle_racks(const struct trial *tr, uint32_t nodes);
bool oracle_allows(const struct trial *tr, int part, uint32_t nodes);
void oracle_loads(
	const struct trial *tr, const struct bench_assignment *parts, int64_t loads[NODES_MAX]);
struct result oracle_result(const struct trial *tr, const struct bench_assignment *parts);
/* By exhaustive search. `miss` is INT64_MAX if no plan exists. */
struct result oracle_best(const struct trial *tr);
/* No plan misses less, and no plan that misses so little moves less. */
struct result oracle_bound(const struct trial *tr);

#endif
