/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the queries of one step of a round. */
#ifndef CORE_TRAFFIC_STEP_H
#define CORE_TRAFFIC_STEP_H

#include "core/needs/need.h"
#include "core/traffic/traffic.h"

/* Unused names. A refusal shows that the login may not describe all groups or topics. */
#define PROBE_GROUP "__kafops.may-see-groups"
#define PROBE_TOPIC "__kafops.may-see-topics"

struct next_step {
	const struct cluster *cl;
	const struct traffic *tr;
	const struct need_list *needs;
	struct traffic_step *step;
	const char *name, *copy; /* of the last subject */
};

struct next_step step_begin(const struct cluster *cl, const struct need_list *needs);
/* Sorts the subjects, and drops doubles. NULL: the step is empty. */
struct traffic_step *step_end(struct next_step *ns);
void traffic_step_free(struct traffic_step **pp);

void step_add(struct next_step *ns, struct traffic_subject subject);
void query_log(struct next_step *ns, const struct topic *tp, int32_t partition,
	enum traffic_kind kind, int64_t time);
void query_range(struct next_step *ns, const struct topic *tp, int32_t partition);
/* `survey` is one of NEEDS_OF_SURVEYS. */
bool step_surveys(const struct next_step *ns, unsigned survey, const struct topic *tp);

#endif
