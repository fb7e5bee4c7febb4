/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Plans the steps of one round: list the groups, fetch their members and offsets, and only then
 * the ends of the logs, so that no lag is negative. More steps find the age of unread records.
 * Each step reads what the model has made of the answers before it. No step has FindCoordinator,
 * which would create OFFSETS_TOPIC. Pure.
 */
#ifndef CORE_ROUNDS_ROUND_H
#define CORE_ROUNDS_ROUND_H

#include "base/strset.h"
#include "core/groups/groups.h"
#include "core/traffic/step.h"

/* What a round may cost, whatever is needed. */
struct round_limits {
	size_t groups;      /* named groups and those with members come first; 0: no limit */
	size_t tails;       /* if more groups are due, no tail is read; 0: no limit */
	dur_ms ages;        /* search all ages this long, and then a few as long; 0: only a few */
	size_t narrow_from; /* with so many partitions, rounds may be narrow; 0: never */
};

/* All zero: a new round. */
struct traffic_round {
	struct round_limits limits; /* stay for the next round */
	int n_steps, n_survey_steps;
	bool has_chosen_records;
	const struct group_partition **searches; /* for the age of their next record */
	size_t n_searches, cap_searches;
};

/*
 * The caller frees the step. No later step depends on a step of TRAFFIC_RECORDS, so only the end of
 * the round waits for its answer. NULL: no step is left, and `round` is a new one.
 */
struct traffic_step *round_next(
	struct traffic_round *round, const struct cluster *cl, const struct need_list *needs);
void round_fini(struct traffic_round *round);
/* From the start of one full round to the next. Large rounds are rarer. 0: on request. */
dur_ms round_interval(const struct traffic *tr, const struct need_list *needs);
/* The same, also counting short rounds. */
dur_ms round_topics_interval(
	const struct round_limits *limits, const struct cluster *cl, const struct need_list *needs);
/* The groups whose tail is due, with their partition of OFFSETS_TOPIC. NULL: none. */
struct traffic_step *round_past(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs);
/* The same between two steps, as soon as the first round has the commits. */
struct traffic_step *round_first_past(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs);
/* The first round will probably read these, so a connection for them can begin now. */
bool round_expects_tails(const struct cluster *cl, const struct need_list *needs);
bool round_expects_records(
	const struct traffic_round *round, const struct cluster *cl, const struct need_list *needs);

#endif
