/* SPDX-License-Identifier: Apache-2.0 */
/* The modes of `kafops reassign` that only read: --verify, --list, --runs and --report. */
#include "batch/open_runs.h"
#include "core/cluster/behaviour.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "reassign.h"
#include "view/runs/run_report.h"

static const struct run_entry *set_owner(struct reassign *re, struct reassign_row *row)
{
	const struct run_entry *owner =
		run_list_owner(runner_list(re->runner), row->target.topic, row->target.partition);

	if (owner) {
		row->run = owner->id;
		row->part = run_find(owner->run, row->target.topic, row->target.partition);
	}
	return owner;
}

/* Kafka's --verify removes throttles, so its users expect that nothing remains to do. */
static void note_remains(struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);
	struct throttles throttles = throttles_of(re->job->cl);

	reassign_note_open_runs(re);
	if (!run_entry_open_at(list, 0) &&
		(throttles.n_leftover > 0 ||
			(throttles.n_unread > 0 && !cluster_lists_all_topics(re->job->cl))))
		batch_note(re->job, "--verify removes no throttles. To see the leftovers: %s",
			reassign_other_command(re, "throttles --clear-leftover"));
	throttles_fini(&throttles);
}

int reassign_verify(struct reassign *re)
{
	size_t n[PART_STATES] = { 0 };

	for (size_t i = 0; i < re->plan->n; i++) {
		struct comparison found = run_compare(&re->plan->v[i], re->job->cl, re->ar);
		struct reassign_row *row = reassign_add(re, &re->plan->v[i], found.state);
		const struct run_entry *owner = set_owner(re, row);

		/* A live run will still send the partition, or change its log dir. */
		if (found.state == PART_FAILED && owner && run_entry_has_driver(owner) &&
			!row->part->is_cancelling && row->part->state < PART_DONE &&
			ids_same(row->target.replicas, row->target.n_replicas,
				row->part->target.replicas, row->part->target.n_replicas))
			row->state = PART_WAITING;
		else if (found.state != PART_COPYING)
			row->error = found.text;
		n[row->state]++;
	}
	batch_note(re->job, "%zu as planned, %zu in progress, %zu different, %zu unknown",
		n[PART_DONE], n[PART_COPYING] + n[PART_WAITING], n[PART_FAILED], n[PART_UNKNOWN]);
	note_remains(re);
	re->job->is_undecided |= n[PART_UNKNOWN] > 0;
	if (n[PART_FAILED] + n[PART_UNKNOWN] > 0)
		return EXIT_SOME_FAILED;
	return n[PART_DONE] < re->plan->n ? EXIT_IN_PROGRESS : EXIT_DONE;
}

/* A run without a move gets one item, so that an empty list means that all is done. */
static void list_idle_runs(struct reassign *re)
{
	const struct run_list *runs = re->job->world.facts.runs;

	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (reassign_names_run(re, entry))
			continue;
		const struct run_part *part = open_run_stand_in(re->job, entry);

		if (!part)
			continue;
		struct reassign_row *row = reassign_add(re, &part->target, part->state);

		row->run = entry->id;
		row->part = part;
	}
	open_runs_report(re->job);
}

int reassign_list(struct reassign *re)
{
	static const char *const columns[] = { "topic", "partition=PART", "replicas", "adding",
		"removing", "state", "run", NULL };
	const struct cluster *cl = re->job->cl;
	const char *gap = moves_gap_text(cl, re->ar);
	bool is_unknown = cluster_moves_failure(cl) ||
		(!cluster_was_read(cl) && cl->reassigning_fact.know != KNOW_PRESENT);
	const struct move *mv;

	re->job->table_fields = columns;
	if (gap)
		batch_warn(re->job, "%s", gap);
	else if (is_unknown)
		batch_warn(re->job, "The controller didn't list its reassignments.%s",
			behaviour_of(re->job->cl)->hides_zookeeper
				? " To read them from ZooKeeper, use --zookeeper."
				: "");
	re->job->is_undecided |= is_unknown;
	for (size_t i = 0; (mv = moves_at(re->job->world.moves, i)); i++) {
		struct plan_entry target = { .topic = mv->topic,
			.partition = mv->partition,
			.replicas = mv->target.v,
			.n_replicas = (uint16_t)mv->target.n };

		if (move_is_active(mv) && !move_is_between_dirs(mv))
			set_owner(re,
				reassign_add(re, &target,
					mv->phase == MOVE_SUBMITTED && !mv->copies ? PART_SUBMITTED
										   : PART_COPYING));
	}
	list_idle_runs(re);
	if (re->n_rows == 0 && !re->job->is_undecided && !gap)
		batch_note(re->job, "no reassignment is in progress");
	if (moves_totals(re->job->world.moves)->n_active > 0)
		batch_note(re->job, "for progress, blockers and log-dir moves, use: %s",
			reassign_other_command(re, "moves"));
	return EXIT_DONE;
}

static json_t *unmet_kinds(const struct run *run, const struct cluster *cl)
{
	struct plan *unmet = run_unmet(run, cl);
	json_t *list = json_array();

	for (size_t i = 0; i < unmet->n_findings; i++)
		if (i == 0 || !str_same(unmet->findings[i].kind, unmet->findings[i - 1].kind))
			json_push(list, json_text(unmet->findings[i].kind));
	plan_free(&unmet);
	return list;
}

const char *reassign_run_state(const struct run_entry *entry)
{
	if (!run_entry_is_open(entry) || entry->is_stalled || entry->run->mode == RUN_PAUSED)
		return run_entry_state(entry).text;
	if (!run_entry_has_driver(entry))
		return "interrupted";
	return entry->run->mode == RUN_ACTIVE ? "running" : run_mode_names[entry->run->mode];
}

static void put_progress(json_t *item, struct reassign *re, const struct run_entry *entry)
{
	wall_ms now = re->job->now;
	struct progress pr = { 0 };
	size_t n_moving = 0;

	if (entry->run) {
		pr = progress_of(re->job->world.moves, NULL, entry, now);
		n_moving = run_counts_of(entry->run, re->job->cl).moving;
	}
	json_put(item, "moving", batch_count(entry->run, (int64_t)n_moving));
	json_put(item, "bytes_done", batch_count(pr.has_all_sizes, pr.sum.done));
	json_put(item, "bytes_total", batch_count(pr.has_all_sizes, pr.sum.total));
	json_put(item, "seconds_left",
		batch_count(pr.has_all_times && pr.sum.eta.latest.ms > now.ms,
			(wall_latest(pr.sum.eta.likely, now).ms - now.ms + 999) / 1000));
}

int reassign_list_runs(struct reassign *re)
{
	static const struct run unknown;
	const struct run_list *list = runner_list(re->runner);

	re->job->is_undecided |= list->error != NULL;
	for (size_t i = 0; i < list->n; i++) {
		const struct run_entry *entry = &list->v[i];
		const struct run *run = entry->run ? entry->run : &unknown;
		json_t *item = json_object();

		json_put(item, "run", json_text(entry->id));
		json_put(item, "state", json_text(reassign_run_state(entry)));
		json_put(item, "goal", json_text(run->goal.text));
		json_put(item, "user", json_text(run->user));
		json_put(item, "started_at", batch_time(run->started_at));
		json_put(item, "ended_at", batch_time(run->ended_at));
		json_put(item, "partitions", batch_count(entry->run, (int64_t)run->n_parts));
		json_put(item, "done", batch_count(entry->run, (int64_t)run->by_state[PART_DONE]));
		json_put(item, "holder", json_text(entry->holder));
		json_put(item, "file", json_text(entry->path));
		json_put(item, "error", json_text(entry->error));
		put_progress(item, re, entry);
		json_put(item, "unmet", entry->run ? unmet_kinds(run, re->job->cl) : json_null());
		json_put(item, "name", json_text(run_entry_name(entry, re->ar)));
		json_push(re->job->items, item);
		if (run_entry_is_open(entry) && entry->is_stalled)
			batch_warn(
				re->job, "Run %s: %s", entry->id, run_stalled_text(entry, re->ar));
		else if (run_entry_is_open(entry) && run_entry_allows_takeover(entry))
			batch_warn(re->job, "Run %s: %s", entry->id, entry->posted->blocker);
		else if (run_entry_stuck_text(entry))
			batch_warn(re->job, "Run %s: %s", entry->id, run_entry_stuck_text(entry));
		if (!entry->run) {
			batch_warn(re->job, "%s", entry->error);
			re->job->is_undecided = true;
		}
	}
	return EXIT_DONE;
}

static void write_plan(struct reassign *re, const struct run *run)
{
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct plan_entry *from = &run->parts[i].original,
					*to = &run->parts[i].target;

		if (re->opt->any_log_dir)
			plan_set_with_any_dirs(re->plan, *to, from->replicas, from->n_replicas);
		else
			plan_set(re->plan, to);
	}
	plan_write(&re->rest.text, re->plan, false);
}

int reassign_report(struct reassign *re)
{
	const struct run_entry *entry = reassign_find(re, re->opt->run);

	if (!entry)
		return EXIT_FAILED;
	if (re->opt->output == OUTPUT_TABLE) {
		run_report(
			entry, runner_list(re->runner)->options, re->job->cl, true, &re->rest.text);
	} else if (re->opt->output == OUTPUT_PLAN) {
		write_plan(re, entry->run);
	} else {
		reassign_add_run(re, entry->run);
		reassign_warn_unmet(re, entry->run);
	}
	return EXIT_DONE;
}
