/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the time of a topic's newest record, for NEED_NEWEST_RECORDS. Pure. */
#ifndef CORE_TRAFFIC_NEWEST_H
#define CORE_TRAFFIC_NEWEST_H

#include "core/cluster/appraisal.h"
#include "core/traffic/step.h"

/* Adds the next searches, if any are left. The round must have the starts and ends of the logs. */
void query_newest(struct next_step *ns, const struct need *need);
/* Call it after that round, and before the next round begins. `tp` may be NULL. */
struct newest_record newest_record_of(const struct cluster *cl, const struct topic *tp);

#endif
