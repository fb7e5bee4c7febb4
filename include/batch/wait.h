/* SPDX-License-Identifier: Apache-2.0 */
/* How a batch command waits: while (is_pending() && batch_wait(job, deadline, every)). */
#ifndef BATCH_WAIT_H
#define BATCH_WAIT_H

#include "batch/job.h"

#define BATCH_NO_DEADLINE ((mono_ms){ INT64_MAX })

/* The time `limit` from now. */
mono_ms batch_deadline(const struct batch_job *job, dur_ms limit);
/* The end of --for, counted from `since`. Without that option there is no deadline. */
mono_ms batch_deadline_of_for(const struct batch_job *job, mono_ms since);

/* Turns the loop once. It sleeps until there is news, at most `every` (-1: no limit).
 * False, without a turn, if the deadline has passed or a signal has come. */
bool batch_wait(struct batch_job *job, mono_ms deadline, dur_ms every);
/* The same, but also after a signal. */
bool batch_wait_despite_signal(struct batch_job *job, mono_ms deadline, dur_ms every);

/* True every few seconds, if a person reads the output. Set `*said` to the wait's start. */
bool batch_progress_is_due(const struct batch_job *job, mono_ms *said);

/* Dates the answer at the latest turn. A wait doesn't, because a change is dated at its check. */
void batch_date_answer(struct batch_job *job);

#endif
