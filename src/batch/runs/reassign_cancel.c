/* SPDX-License-Identifier: Apache-2.0 */
/* kafops reassign --cancel, for the moves of runs and of other tools. */
#include "core/run/aftermath.h"
#include "core/run/part.h"
#include "core/throttles/throttle.h"
#include "reassign.h"

/* The run that cancels a row's partition, or NULL. */
static const struct run *run_of(const struct reassign *re, const struct reassign_row *row)
{
	const struct run_entry *entry = run_entry_named(runner_list(re->runner), row->run);

	return entry ? entry->run : NULL;
}

static const struct run_part *part_of(const struct reassign *re, const struct reassign_row *row)
{
	const struct run *run = run_of(re, row);

	return run ? run_find(run, row->target.topic, row->target.partition) : NULL;
}

/* True if this process drives a move that continues, because its cancel was refused. */
static bool has_refused_cancel(const struct reassign *re)
{
	for (size_t i = 0; i < re->n_rows; i++) {
		const struct reassign_row *row = &re->rows[i];
		const struct run_entry *owner = run_list_owner(
			runner_list(re->runner), row->target.topic, row->target.partition);
		const struct run_part *part = part_of(re, row);

		if (owner && owner->held == HELD_BY_US && part && !part->is_cancelling &&
			(part->error || row->state == PART_REFUSED))
			return true;
	}
	return false;
}

/* A move that continues may take hours, so the operator learns of the refusal at once. */
static bool is_cancelled(const struct reassign *re)
{
	if (reassign_is_last_driver(re) && !has_refused_cancel(re))
		return false;
	for (size_t i = 0; i < re->n_rows; i++) {
		const struct run_part *part = part_of(re, &re->rows[i]);

		if (part && part->is_cancelling && part->state < PART_DONE)
			return reassign_is_late(re);
	}
	return reassign_is_carried_out(re);
}

static void find_owners(struct reassign *re)
{
	for (size_t i = 0; i < re->n_rows; i++) {
		struct reassign_row *row = &re->rows[i];
		const struct run_entry *owner = run_list_owner(
			runner_list(re->runner), row->target.topic, row->target.partition);

		if (owner && !row->run)
			row->run = arena_strdup(re->ar, owner->id);
	}
}

static bool cancels_all(const struct options *opt)
{
	return !opt->plan_file && !opt->run;
}

/* Fills the plan with the partitions that the run of --cancel RUN hasn't finished. */
static bool plan_rest_of_run(struct reassign *re)
{
	const struct run_entry *entry = reassign_find(re, re->opt->run);

	for (size_t i = 0; run_entry_is_open(entry) && i < entry->run->n_parts; i++)
		if (entry->run->parts[i].state < PART_DONE)
			plan_append(re->plan, &entry->run->parts[i].target);
	return entry != NULL;
}

static const char **find_left_dirs(struct reassign *re, const struct plan_entry *entry)
{
	const char **dirs = arena_alloc(re->ar, (entry->n_replicas + 1U) * sizeof(*dirs));

	for (size_t i = 0; i < entry->n_replicas; i++) {
		struct replica_logs logs = part_logs(re->job->cl, entry, entry->replicas[i]);

		dirs[i] = logs.future && logs.dir ? arena_strdup(re->ar, logs.dir) : NULL;
	}
	return dirs;
}

/* Replaces the plan by the partitions to cancel, and adds a row for each. */
static void list_cancels(struct reassign *re)
{
	struct run_facts fa = runner_facts(re->runner);
	struct plan *plan = run_check_cancel(cancels_all(re->opt) ? NULL : re->plan, &fa);

	plan_free(&re->plan);
	re->plan = re->job->plan->plan = plan;
	for (size_t i = 0; i < plan->n; i++)
		reassign_add(re, &plan->v[i], PART_COPYING)->left_dirs =
			find_left_dirs(re, &plan->v[i]);
	find_owners(re);
	for (size_t i = 0; i < re->n_rows; i++) {
		const struct run_part *part = part_of(re, &re->rows[i]);

		re->rows[i].state = part ? part->state : PART_COPYING;
	}
	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *fi = &plan->findings[i];
		const struct plan_entry *entry =
			fi->topic ? plan_find(plan, fi->topic, fi->partition) : NULL;

		if (fi->severity == SEVERITY_ERROR && entry) {
			re->rows[entry - plan->v].state = PART_REFUSED;
			re->rows[entry - plan->v].error = fi->text;
		}
		re->job->is_refused |= fi->severity == SEVERITY_ERROR && !fi->topic;
	}
}

/* The original lists that an earlier cancel of the same partitions couldn't restore. */
static struct plan *plan_lost_orders(struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);
	const struct run_entry *named = re->opt->run ? reassign_find(re, re->opt->run) : NULL;
	struct plan *lost = plan_new();

	for (size_t i = 0; i < list->n; i++) {
		const struct run *run = list->v[i].run;

		if (!run || !run_has_open_failure(run) || (named && named->run != run))
			continue;
		for (const struct run_part *part = run->parts; part < run->parts + run->n_parts;
			part++) {
			struct plan_entry entry = part->original;
			bool is_meant = !re->opt->plan_file ||
				plan_find(re->plan, entry.topic, entry.partition);

			entry.dirs = NULL;
			if (is_meant && run_part_lacks_order(part, re->job->cl))
				plan_set(lost, &entry);
		}
	}
	return lost;
}

/* Takes the plan. */
static int restore_orders(struct reassign *re, struct plan *lost)
{
	batch_note(re->job,
		"An earlier cancel changed the replica order of %s. This command restores it.",
		str_counted(re->ar, lost->n, "partition"));
	plan_free(&re->plan);
	re->plan = re->job->plan->plan = lost;
	return reassign_start(re);
}

static size_t count_rows(const struct reassign *re, enum part_state state)
{
	size_t n = 0;

	for (size_t i = 0; i < re->n_rows; i++)
		n += re->rows[i].state == state;
	return n;
}

static int confirm_cancel(struct reassign *re)
{
	const struct options *opt = re->opt;
	size_t n_moving = re->n_rows - count_rows(re, PART_WAITING);

	if (re->job->is_refused || (re->n_rows > 0 && count_rows(re, PART_REFUSED) == re->n_rows)) {
		reassign_note_open_runs(re);
		return reassign_refuse(re, "these moves can't be cancelled.");
	}
	if (opt->expect_partitions >= 0 && n_moving > (size_t)opt->expect_partitions)
		return reassign_refuse(re,
			"--expect-partitions is %lld, but the moves of %s would be cancelled.",
			(long long)opt->expect_partitions,
			str_counted(re->ar, n_moving, "partition"));
	for (size_t i = 0; opt->preserves_throttles && i < re->n_rows; i++) {
		const struct run *run = run_of(re, &re->rows[i]);

		if (run && !run->settings.preserves_throttles)
			return reassign_refuse(re,
				"run %s restores its own throttles, and preserves all others. "
				"Remove --preserve-throttles.",
				run->id);
	}
	if (re->n_rows == 0) {
		batch_note(re->job,
			cancels_all(opt)
				? "Nothing to cancel: no partition is moving."
				: "Nothing to cancel: no partition of the plan is moving.");
		reassign_note_open_runs(re);
	} else if (!opt->execute) {
		reassign_note_dry_run(
			re, "cancel these moves", cancels_all(opt) ? (int64_t)re->n_rows : -1, "");
	}
	return EXIT_DONE;
}

static void warn_of_unknown_run(struct reassign *re)
{
	struct throttles all = throttles_of(re->job->cl);

	if (all.has_unknown_run)
		batch_warn(re->job, TEXT_UNKNOWN_RUN);
	throttles_fini(&all);
}

/* For a partition that is on its original brokers. */
static enum part_state state_by_dirs(const struct reassign_row *row, const struct cluster *cl)
{
	enum part_state state = PART_CANCELLED;

	for (size_t i = 0; i < row->target.n_replicas; i++) {
		struct replica_logs logs = part_logs(cl, &row->target, row->target.replicas[i]);

		if (logs.future)
			return row->state;
		if (!row->left_dirs[i])
			continue;
		if (!logs.dir)
			return row->state;
		if (!str_same(logs.dir, row->left_dirs[i]))
			state = PART_DONE;
	}
	return state;
}

/* For a move that has ended without our request, or that its own run has put back in order. */
static enum part_state state_by_replicas(const struct reassign_row *row, const struct cluster *cl)
{
	const struct partition *pt = part_lookup(cl, &row->target);

	if (!pt || partition_is_moving(pt) || cluster_is_stale(cl))
		return row->state;
	for (size_t i = 0; i < pt->n_replicas; i++)
		if (!plan_entry_has(&row->target, pt->ids[i]))
			return PART_DONE;
	if (pt->n_replicas != row->target.n_replicas)
		return PART_DONE;
	return state_by_dirs(row, cl);
}

/* reassign_leave has reported the runs of this process. */
static void warn_unmet_of_others(struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);

	for (size_t i = 0; i < list->n; i++)
		if (!list->v[i].status && reassign_names_run(re, &list->v[i]))
			reassign_warn_unmet(re, list->v[i].run);
}

static int take_outcomes(struct reassign *re)
{
	size_t n_pending = 0, n_cancelled, n_done;

	for (size_t i = 0; i < re->n_rows; i++) {
		struct reassign_row *row = &re->rows[i];

		if (row->state == PART_REFUSED)
			continue;
		row->part = part_of(re, row);
		row->state = row->part ? row->part->state : PART_UNKNOWN;
		row->error = row->part ? row->part->error : NULL;
		const struct run *run = run_of(re, row);

		if (!run || !row->part || (row->state == PART_FAILED && run->only_cancels))
			row->state = state_by_replicas(row, re->job->cl);
		n_pending += row->part && row->part->is_cancelling && row->state < PART_DONE;
	}
	n_cancelled = count_rows(re, PART_CANCELLED);
	n_done = count_rows(re, PART_DONE);
	batch_note(re->job, "%zu cancelled, %zu finished before the cancel, %zu not cancelled%s",
		n_cancelled, n_done, re->n_rows - n_cancelled - n_done,
		n_pending > 0 ? " yet" : "");
	if (n_cancelled + n_done + n_pending == re->n_rows)
		return n_pending > 0 ? EXIT_IN_PROGRESS : EXIT_DONE;
	batch_note(re->job, "To cancel the rest, fix the cause and repeat this command.");
	return EXIT_SOME_FAILED;
}

int reassign_cancel(struct reassign *re)
{
	struct err err = { 0 };
	int status, outcome;

	if (re->opt->run && !plan_rest_of_run(re))
		return EXIT_FAILED;
	struct plan *lost = plan_lost_orders(re);

	list_cancels(re);
	if (re->n_rows == 0 && lost->n > 0)
		return restore_orders(re, lost);
	plan_free(&lost);
	warn_of_unknown_run(re);
	status = confirm_cancel(re);
	if (status != EXIT_DONE || !re->opt->execute || re->n_rows == 0)
		return status;
	reassign_keep_check(re);
	/* After a failure, the cancels of other runs may still be under way. */
	if (!runner_cancel(re->runner, re->plan, &err))
		batch_warn(re->job, "%s", err.text);
	if (err.code == ERR_IO)
		batch_warn(re->job,
			"If you can't fix the runs folder now, repeat --cancel with another "
			"--runs-dir, and without the name of a run. That cancels the moves in "
			"progress, also those of other tools, and leaves their throttles.");
	find_owners(re);
	status = reassign_end_orders(re, reassign_wait(re, is_cancelled));
	warn_unmet_of_others(re);
	outcome = take_outcomes(re);
	return status == EXIT_DONE || status == EXIT_REFUSED ? outcome : status;
}
