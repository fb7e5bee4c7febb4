/* SPDX-License-Identifier: Apache-2.0 */
/* After a failed run, Kafka has no move either. Only the runs folder shows the failure. */
#include "batch/failed_runs.h"

#include "app/runs/runner.h"
#include "core/run/aftermath.h"
#include "view/moves/run_text.h"
#include "view/runs/run_report.h"

enum { FAILURE_COUNTS_MS = 60 * 60 * 1000 };

static bool has_failed_part(struct batch_job *job, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (run_part_has_failed(run, part) && batch_wants_text(job, part->target.topic))
			return true;
	}
	return false;
}

static bool has_unrepaired_failure(struct batch_job *job, const struct run *run)
{
	if (!run_has_open_failure(run) || job->now.ms - run->ended_at.ms > FAILURE_COUNTS_MS)
		return false;
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (!run_part_has_failed(run, part) || !batch_wants_text(job, part->target.topic))
			continue;
		if (run_part_is_unmoved(part, job->cl, job->ar))
			return true;
	}
	return false;
}

static bool has_wanted_part(struct batch_job *job, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++)
		if (batch_wants_text(job, run->parts[i].target.topic))
			return true;
	return false;
}

/* No run with partitions of --topic has started or ended since `run` has ended. */
static bool is_latest(struct batch_job *job, const struct run *run)
{
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run *other = runs->v[i].run;

		if (!other || other->only_cancels)
			continue;
		wall_ms last = wall_latest(other->started_at, other->ended_at);

		if (last.ms > run->ended_at.ms && has_wanted_part(job, other))
			return false;
	}
	return true;
}

static bool fails_later_waits(struct batch_job *job, const struct run *run)
{
	return run && has_unrepaired_failure(job, run) && is_latest(job, run);
}

bool failed_run_counts(struct batch_job *job, const struct run_entry *entry, wall_ms begun)
{
	const struct run *run = entry->run;

	if (run && run->ended_at.ms >= begun.ms)
		return has_failed_part(job, run);
	return fails_later_waits(job, run);
}

const char *ended_run_text(struct batch_job *job, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	const char *text = arena_printf(
		job->ar, "run %s has ended: %s", entry->id, run_done_text(run, job->cl, job->ar));
	/* Closing an open run cancels what is left of it. */
	bool was_closed_early =
		run->mode == RUN_CANCELLING || run->by_state[PART_DONE] == run->n_parts;

	if (run->is_goal_missed && run->goal_result)
		return arena_printf(job->ar, "%s. %s", text, run->goal_result);
	if (run->is_closed && was_closed_early)
		return arena_printf(job->ar, "%s. It was closed, and a throttle may remain", text);
	return text;
}

void failed_runs_advise(struct batch_job *job)
{
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (!fails_later_waits(job, entry->run))
			continue;
		batch_warn(job,
			"To acknowledge the failure before a repair, close the run: %s --close",
			run_command(entry, runner_options(job->opt, job->ar),
				"--operate --execute --control", job->ar));
	}
}

void failed_runs_report(struct batch_job *job)
{
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (entry->run && has_unrepaired_failure(job, entry->run))
			batch_warn(job, "an earlier %s", ended_run_text(job, entry));
	}
}
