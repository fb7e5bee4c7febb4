/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the candidates for a clean-up: --older-than and --without-groups of `kafops topics`. */
#ifndef BATCH_ACTIVITY_H
#define BATCH_ACTIVITY_H

#include "batch/job.h"

bool batch_wants_activity(const struct batch_job *job);
/* Reads the newest records and the groups, if an option needs them. False: the job has failed. */
bool batch_read_activity(struct batch_job *job);
enum verdict batch_is_candidate(struct batch_job *job, const struct topic *tp);
/* Says what kafops can't see. For `n_unknown` topics, batch_is_candidate was undecided. */
void batch_explain_activity(struct batch_job *job, size_t n_unknown);

#endif
