/* SPDX-License-Identifier: Apache-2.0 */
/* Between two partitions of a run, Kafka has no move. Only the runs folder knows the rest. */
#include "batch/open_runs.h"

#include "core/run/alarm.h"
#include "view/moves/run_text.h"

const struct run_part *open_run_part(struct batch_job *job, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	const struct run_part *waiting = NULL;

	if (!run_entry_is_open(entry) || run->n_parts == 0)
		return NULL;
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state >= PART_DONE || (waiting && part->state == PART_WAITING) ||
			!batch_wants_text(job, part->target.topic))
			continue;
		if (part->state != PART_WAITING)
			return part;
		waiting = part;
	}
	if (waiting || job->pattern)
		return waiting;
	return &run->parts[run->n_parts - 1];
}

const char *open_run_text(struct batch_job *job, const struct run_entry *entry)
{
	struct run_alarm alarm = run_alarm_of(entry, job->ar);
	const char *done = run_done_text(entry->run, job->cl, job->ar);

	if (alarm.cause && !run_entry_has_driver(entry))
		return arena_printf(job->ar,
			"run %s %s: %s. %s To finish it, use reassign --resume", entry->id,
			alarm.brief, done, alarm.detail);
	if (alarm.cause)
		return arena_printf(
			job->ar, "run %s %s: %s. %s", entry->id, alarm.brief, done, alarm.detail);
	if (run_entry_stuck_text(entry))
		return arena_printf(job->ar, "run %s is stuck: %s. %s", entry->id, done,
			run_entry_stuck_text(entry));
	return arena_printf(
		job->ar, "run %s is %s: %s", entry->id, run_entry_state(entry).text, done);
}

const struct run_part *open_run_stand_in(struct batch_job *job, const struct run_entry *entry)
{
	const struct run_part *part = open_run_part(job, entry);

	if (!part || run_needs_person(entry) || run_entry_stuck_text(entry))
		return part;
	if (!run_entry_has_driver(entry))
		return NULL;
	batch_warn(job, "%s", open_run_text(job, entry));
	return part;
}

void open_runs_report(struct batch_job *job)
{
	const struct run_list *runs = job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (!open_run_part(job, entry))
			continue;
		if (run_needs_person(entry) || run_entry_stuck_text(entry))
			batch_warn(job, "%s", open_run_text(job, entry));
		else if (!run_entry_has_driver(entry))
			batch_warn(job,
				"%s. No process drives it, so kafops ignores its remaining "
				"partitions",
				open_run_text(job, entry));
	}
	batch_warn_ignored_runs(job);
	if (runs->error)
		batch_warn(job, "the runs are unknown: %s", runs->error);
}
