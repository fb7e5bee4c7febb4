/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the date of each topic's newest record, for NEED_ACTIVITY.
 *
 * Short rounds search for a part of the topics each, so that no round takes long. The topics that
 * a need names come before those of a need for all topics. A date is the record's own, which the
 * producer may have set. So kafops also notes when it sees a log grow. Pure.
 */
#ifndef CORE_ROUNDS_ACTIVITY_H
#define CORE_ROUNDS_ACTIVITY_H

#include "core/cluster/appraisal.h"
#include "core/traffic/step.h"

struct topic_activity {
	struct newest_record newest; /* NEWEST_PENDING: no search has ended yet */
	bool has_grown;              /* `newest` then has the time at which kafops last saw that */
};

/* The age in the result is that at `now`. */
struct topic_activity activity_of(const struct cluster *cl, const struct topic *tp, wall_ms now);
/* The number of needed topics for which no search has ended yet. */
size_t activity_count_pending(const struct cluster *cl, const struct need_list *needs);
/* The topics that have a date. The caller frees the array. */
const struct topic **activity_dated_topics(const struct cluster *cl, size_t *n);

/* ---- for the rounds ---- */

struct activities *activities_new(void);
void activities_free(struct activities **pp);
/* Another round would search. */
bool activity_is_due(const struct cluster *cl, const struct need_list *needs);
/* Chooses the topics of the round that has just begun. */
void activity_choose(const struct cluster *cl, const struct need_list *needs);
void query_activity_logs(struct next_step *ns);
void query_activity_dates(struct next_step *ns);
/* At the end of each round, after the logs and the rates. */
void activity_publish(const struct cluster *cl, wall_ms now);

#endif
