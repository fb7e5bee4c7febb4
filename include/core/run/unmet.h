/* SPDX-License-Identifier: Apache-2.0 */
/* What a run leaves to the operator. Report, screens, JSON and exit status all read this. Pure. */
#ifndef CORE_RUN_UNMET_H
#define CORE_RUN_UNMET_H

#include "core/run/run.h"

/*
 * Returns only findings, in a plan that the caller frees. The partitions have their own states.
 * They are grouped by kind: "goal-missed", "topics-unconfirmed", "throttle-exceeded",
 * "throttle-broken", "throttle-remains", "cleaning-off", "leftover-replica".
 */
struct plan *run_unmet(const struct run *run, const struct cluster *cl);
/* False if the rate is restored, or if the cluster shows that the run hasn't set it. */
bool run_rate_remains(const struct run *run, const struct run_rate *rate, const struct cluster *cl);
/* The broker's present value; NULL: not set. Returns false if it is unknown. */
bool run_rate_now(const struct run_rate *rate, const struct cluster *cl, const char **value);
/* A run can be closed unless it has a move that can still be cancelled. */
bool run_may_close(const struct run *run, const struct cluster *cl, struct err *err);
/* A broker that is down or unreachable, and that keeps the run open; or BROKER_NONE. */
int32_t run_lost_broker(const struct run *run, const struct cluster *cl);

/* For a new run: records what its plan leaves on the drained brokers. */
void goal_count_staying(struct run *run, const struct cluster *cl);
/* At the end of a run. Also sets is_goal_missed. */
const char *goal_result(struct run *run, const struct cluster *cl);
/* Whether the cluster now has the balance that the run was for. False: no such goal, or unknown. */
bool goal_check_balance(const struct run *run, const struct cluster *cl, bool *is_balanced);
/* The replica's move between log dirs is being cancelled, or the broker has refused that. */
void run_set_uncleaned(struct run *run, const struct cluster *cl, const struct run_part *part,
	int32_t broker, bool is_uncleaned);

#endif
