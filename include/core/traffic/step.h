/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the queries of one step of a round. */
#ifndef CORE_TRAFFIC_STEP_H
#define CORE_TRAFFIC_STEP_H

#include "core/traffic/traffic.h"
#include "core/traffic/wish.h"

struct next_step {
	const struct cluster *cl;
	const struct traffic *tr;
	const struct traffic_wish *wish;
	struct traffic_step *step;
	const char *name, *copy; /* of the last subject */
};

struct next_step step_begin(const struct cluster *cl, const struct traffic_wish *wish);
/* Sorts the subjects, and drops doubles. NULL: the step is empty. */
struct traffic_step *step_end(struct next_step *ns);
void traffic_step_free(struct traffic_step **pp);

void step_add(struct next_step *ns, struct traffic_subject subject);
void query_log(struct next_step *ns, const struct topic *tp, int32_t partition,
	enum traffic_kind kind, int64_t time);
void query_range(struct next_step *ns, const struct topic *tp, int32_t partition);
bool step_surveys(const struct next_step *ns, const struct topic *tp);

#endif
