/* SPDX-License-Identifier: Apache-2.0 */
/* How batch commands read groups, and select them by --group and --topic. */
#ifndef BATCH_GROUPS_H
#define BATCH_GROUPS_H

#include "batch/job.h"
#include "core/rounds/round.h"

enum { NEEDS_OF_STATES = NEED_AGES | NEED_PAST | NEED_STANDSTILLS };

/* These facts about the groups of --group and the topics of --topic. Uses job->ar. */
struct need batch_need(struct batch_job *job, unsigned facts);
/*
 * Replaces the job's need, and waits for one round.
 * False: a signal or --timeout came first, and the job has failed.
 */
bool batch_read_round(struct batch_job *job, struct need need);
/* The same with the `needs` of the command's row. */
bool batch_read_needs(struct batch_job *job);
/* As batch_read_round, for a job that can do without the answers. */
void batch_try_round(struct batch_job *job, struct need need);
/* As batch_read_round, with more rounds during --sample. */
bool batch_sample(struct batch_job *job, struct need need);
/* While the command waits, these topics and polls (ASK_*) are as fresh as on a screen. */
void batch_follow(struct batch_job *job, const char *const *topics, size_t n, unsigned asks);
/* During the first polls: begins the round of batch_read_groups, if the partitions are known. */
void batch_request_groups_early(struct batch_job *job);
/* Samples the `needs` of the command's row, and waits for tails and configs. */
bool batch_read_groups(struct batch_job *job);
/* Advances *at, from 0, to the next selected group. NULL: there is none. */
const struct consumer_group *batch_next_group(const struct batch_job *job, size_t *at);
/* The first group of --group that can't be read, or NULL. It may read the topics of --topic. */
const struct consumer_group *batch_unread_group(const struct batch_job *job, size_t *n);
/* Names the selected groups that a command skips for their lack of offsets. NULL: there is none. */
const char *batch_skipped_groups(const struct batch_job *job,
	bool (*is_skipped)(const struct traffic *tr, const struct consumer_group *gr));
/* What would give the selected groups a state: "use --sample 3m", and perhaps why so long. */
const char *batch_sample_advice(const struct batch_job *job);
/* Why a selected group may be missing from the last round, or NULL. */
const char *batch_groups_gap(const struct batch_job *job);

/* duties.c: waits until world.facts.duties is complete, and verified if the cluster answers. */
void batch_read_duties(struct batch_job *job);

#endif
