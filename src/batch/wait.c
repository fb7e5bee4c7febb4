/* SPDX-License-Identifier: Apache-2.0 */
/* The only place where a batch command turns the loop. */
#include "batch/wait.h"

enum { PROGRESS_EVERY_MS = 5000 };

/* The session's clock stands between two turns, and a plan can take seconds there. */
static mono_ms now_of(const struct batch_job *job)
{
	const struct session *ss = job->world.ss;

	return session_replay(ss).is_replay ? session_mono(ss) : loop_real_mono();
}

mono_ms batch_deadline(const struct batch_job *job, dur_ms limit)
{
	return (mono_ms){ now_of(job).ms + limit };
}

mono_ms batch_deadline_of_for(const struct batch_job *job, mono_ms since)
{
	dur_ms limit = job->opt->watch_for;

	return limit > 0 ? (mono_ms){ since.ms + limit } : BATCH_NO_DEADLINE;
}

bool batch_wait_despite_signal(struct batch_job *job, mono_ms deadline, dur_ms every)
{
	dur_ms left = mono_since(deadline, session_mono(job->world.ss));

	if (left <= 0)
		return false;
	left = dur_longer(mono_since(deadline, now_of(job)), 0);
	loop_turn(&job->loop, dur_sooner(left, every));
	return true;
}

bool batch_wait(struct batch_job *job, mono_ms deadline, dur_ms every)
{
	return !job->loop.signal && batch_wait_despite_signal(job, deadline, every);
}

bool batch_progress_is_due(const struct batch_job *job, mono_ms *said)
{
	mono_ms now = now_of(job);

	if (job->opt->output != OUTPUT_TABLE || mono_since(now, *said) < PROGRESS_EVERY_MS)
		return false;
	*said = now;
	return true;
}

void batch_date_answer(struct batch_job *job)
{
	job->mono = session_mono(job->world.ss);
	job->now = session_now(job->world.ss);
}
