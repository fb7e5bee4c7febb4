/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps an answer about moves from looking like the end while a run goes on, or needs a person. */
#ifndef BATCH_OPEN_RUNS_H
#define BATCH_OPEN_RUNS_H

#include "batch/job.h"
#include "core/run/run_list.h"

/*
 * A partition of --topic that the run has left to do, or NULL. Without --topic, a run that only
 * restores its throttles gives its last partition. An ended run gives NULL.
 */
const struct run_part *open_run_part(struct batch_job *job, const struct run_entry *entry);
/*
 * For a list that has no move of the run: the partition that stands for it, with a warning if
 * open_runs_report has none. NULL also if a person has interrupted or stopped the run.
 */
const struct run_part *open_run_stand_in(struct batch_job *job, const struct run_entry *entry);
/* "run ID is paused: 3 of 12 done", with the cause if the run needs a person. It is in job->ar. */
const char *open_run_text(struct batch_job *job, const struct run_entry *entry);
/* Warns of runs that need a person or have no process, and of files that can't be read. */
void open_runs_report(struct batch_job *job);

#endif
