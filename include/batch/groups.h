/* SPDX-License-Identifier: Apache-2.0 */
/* How batch commands read groups, and select them by --group and --topic. */
#ifndef BATCH_GROUPS_H
#define BATCH_GROUPS_H

#include "batch/job.h"
#include "core/rounds/round.h"

/* The groups of --group. */
struct traffic_wish batch_groups_wish(const struct batch_job *job);
/* Waits for one round. False: a signal or --timeout came first, and the job has failed. */
bool batch_read_round(struct batch_job *job, const struct traffic_wish *wish);
/* The same, and more rounds during --sample. */
bool batch_sample(struct batch_job *job, const struct traffic_wish *wish);
/* All that a state needs: one round, or rounds during --sample, and the past of the groups. */
bool batch_read_groups(struct batch_job *job);
/* Advances *at, from 0, to the next selected group. NULL: there is none. */
const struct consumer_group *batch_next_group(const struct batch_job *job, size_t *at);
/* The first group of --group that can't be read, or NULL. It may read the topics of --topic. */
const struct consumer_group *batch_unread_group(const struct batch_job *job, size_t *n);
/* What would give the selected groups a state: "use --sample 3m", and perhaps why so long. */
const char *batch_sample_advice(const struct batch_job *job);
/* Why a selected group may be missing from the last round, or NULL. */
const char *batch_groups_gap(const struct batch_job *job);

#endif
