/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a wait for moves from succeeding after a run has ended without moving its partitions. */
#ifndef BATCH_FAILED_RUNS_H
#define BATCH_FAILED_RUNS_H

#include "batch/job.h"
#include "core/run/run_list.h"

/*
 * The run has failed in a partition of --topic, either since `begun`, or in the last hour. An
 * earlier failure counts only for the latest run, until the partition moves or the run is closed.
 */
bool failed_run_counts(struct batch_job *job, const struct run_entry *entry, wall_ms begun);
/* "run ID has ended: 1 of 2 done, 1 refused". It is in job->ar. */
const char *ended_run_text(struct batch_job *job, const struct run_entry *entry);
/* Prints the command that closes each run whose failure would also fail the next wait. */
void failed_runs_advise(struct batch_job *job);
/* After a success: warns of recent failures that don't count only because a later run exists. */
void failed_runs_report(struct batch_job *job);

#endif
