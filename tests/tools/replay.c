/* SPDX-License-Identifier: Apache-2.0 */
/*
 * replay SUBJECT TRACE [SECONDS]: plays a recording at full speed on the recording's own clock, and
 * prints what core concludes. It stops after SECONDS. The subjects are:
 *
 *   deletions  each deletion when it changes. With SECONDS, its last state and the evidence
 *   json       the lines of `kafops deletions --watch --json`
 *   histories  what the model has seen of each deletion by the end
 *   problems   the list of problems when it changes. If there was any, the exit status is 1
 *
 * The exit status is 2 if there is no answer.
 */
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "core/deletion/deletion.h"
#include "core/model/model.h"
#include "core/problems/problems.h"
#include "io/files/trace.h"
#include "src/batch/changes/deletion_item.h"

enum subject { DELETIONS, JSON, HISTORIES, PROBLEMS, N_SUBJECTS };

struct player {
	enum subject subject;
	bool has_limit;
	struct trace *trace;
	dur_ms at; /* since the recording began */
	struct model *model;
	struct deletions *deletions;
	struct deletion_watch *watch;
	struct problems *problems;
	size_t n_lists, n_problems;
};

static double seconds(dur_ms time)
{
	return (double)time / 1000;
}

static const char *yes(bool is)
{
	return is ? "yes" : "no";
}

static const char *or_dash(const char *text)
{
	return text != NULL ? text : "-";
}

static void print_deletion(const struct deletion *de, double at, bool has_evidence)
{
	printf("%.1f deletion %s %s %s %s done=%u running=%u waiting=%u not-begun=%u unknown=%u "
	       "why=%s | next=%s | act=%s\n",
		at, de->topic, de->rule, deletion_state_name(de->state),
		certainty_name((enum certainty)de->certainty), de->n_by_phase[PHASE_DONE],
		de->n_by_phase[PHASE_RUNNING], de->n_by_phase[PHASE_WAITING],
		de->n_by_phase[PHASE_NOT_BEGUN], de->n_by_phase[PHASE_UNKNOWN], de->why, de->next,
		de->act);
	for (size_t i = 0; i < de->n_blockers; i++)
		printf("%.1f blocker %s %s %s broker=%d dir=%s replicas=%u\n", at, de->topic,
			blocker_kind_name(de->blockers[i].kind),
			certainty_name((enum certainty)de->blockers[i].certainty),
			de->blockers[i].broker, or_dash(de->blockers[i].log_dir),
			de->blockers[i].n_replicas);
	for (size_t i = 0; i < de->n_replicas; i++) {
		const struct deletion_replica *replica = &de->replicas[i];

		printf("%.1f replica %s %d %d %s %s %s %s %s", at, de->topic, replica->partition,
			replica->broker, replica->rule,
			deletion_phase_name((enum deletion_phase)replica->phase),
			certainty_name((enum certainty)replica->phase_certainty),
			rsm_state_short((enum rsm_state)replica->state),
			certainty_name((enum certainty)replica->certainty));
		if (has_evidence)
			printf(" %s", replica->evidence);
		putchar('\n');
	}
	for (size_t i = 0; i < de->n_attempts; i++)
		printf("%.1f attempt %s %s: %s\n", at, de->topic, de->attempts[i].trigger,
			or_dash(de->attempts[i].outcome));
}

static void print_deletions(const struct player *pl)
{
	for (size_t i = 0; i < deletions_count(pl->deletions); i++)
		print_deletion(deletions_at(pl->deletions, i), seconds(pl->at), pl->has_limit);
}

static bool print_json(void *, json_t *line)
{
	json_dumpf(line, stdout, JSON_COMPACT);
	putchar('\n');
	json_decref(line);
	return true;
}

/* Prints a time in seconds since the deletion's marker. */
static void print_since(const char *name, const struct deletion_history *history, wall_ms at)
{
	if (at.ms == 0)
		printf(" %s=-", name);
	else
		printf(" %s=%.1f", name, seconds(at.ms - history->marked.ms));
}

static void print_history(const struct deletion_history *history)
{
	static const char *const ends[] = { "open", "gone", "recreated", "marker-gone" };
	static const char *const triggers[] = { "marked", "started", "elected", "reassigned",
		"found" };
	static const char *const lists[] = { "unknown", "absent", "known", "unreadable" };

	printf("deletion %s %s came=%s alive=%s pass=%s lists=%s polls=%d replicas=%zu gone=%u "
	       "epoch=%d\n",
		history->topic, ends[history->end], yes(history->came), yes(history->was_alive),
		yes(history->pass_seen.ms != 0), lists[history->ctrl_lists], history->ctrl_polls,
		history->n_replicas, history_gone(history), history->epoch_first);
	for (size_t i = 0; i < history->n_attempts; i++) {
		const struct history_attempt *attempt = &history->attempts[i];

		printf("attempt %s %s id=%d epoch=%d", history->topic, triggers[attempt->trigger],
			attempt->id, attempt->epoch);
		print_since("after", history, attempt->at);
		printf(" effect=%s done=%u left=%u\n", yes(attempt->effect_seen), attempt->done,
			attempt->left);
	}
	for (size_t i = 0; i < history->n_replicas; i++) {
		const struct history_replica *replica = &history->replicas[i];

		printf("replica %s %d %d dir=%s size=%lld", history->topic, replica->partition,
			replica->broker, or_dash(replica->dir), (long long)replica->size_bytes);
		print_since("gone", history, replica->gone);
		print_since("failed", history, replica->dir_failed);
		printf(" refilled=%s\n", yes(replica->refilled));
	}
}

static void print_problems(struct player *pl)
{
	printf("at %.1f\n", seconds(pl->at));
	for (size_t i = 0; i < problems_count(pl->problems); i++) {
		const struct problem *problem = problems_at(pl->problems, i);

		printf("%s %s: %s | %s\n", problem->is_poison ? "POISON" : "-",
			problem_kind_name(problem->kind), problem->subject, problem->what);
	}
	printf("end\n");
	pl->n_lists++;
	pl->n_problems += problems_count(pl->problems);
}

/* The monotonic clock of a trace's events starts at 1. */
static mono_ms mono_of(const struct player *pl)
{
	return (mono_ms){ 1 + pl->at };
}

static void update(struct player *pl)
{
	const struct cluster *cl = model_cluster(pl->model);
	struct changes changes = model_changes(pl->model);
	wall_ms wall = { trace_started_at(pl->trace).ms + pl->at };

	if (pl->subject == PROBLEMS) {
		if (problems_update(pl->problems, cl, &changes, mono_of(pl), wall))
			print_problems(pl);
	} else {
		bool differs = deletions_update(pl->deletions, cl, &changes, mono_of(pl), wall);

		if (pl->subject == JSON)
			(void)deletion_watch_look(
				pl->watch, cl, pl->deletions, wall, NULL, print_json, NULL);
		if (pl->subject == DELETIONS && differs && !pl->has_limit)
			print_deletions(pl);
	}
	model_changes_clear(pl->model);
}

/* Updates at each moment before `end` at which time alone can change the result. */
static void pass_time(struct player *pl, dur_ms end)
{
	for (;;) {
		dur_ms wait = pl->subject == PROBLEMS ? problems_wait(pl->problems, mono_of(pl))
						      : deletions_wait(pl->deletions, mono_of(pl));

		if (wait < 0 || pl->at + wait >= end)
			break;
		pl->at += wait > 0 ? wait : 1;
		update(pl);
	}
	if (end > pl->at)
		pl->at = end;
}

static void play(struct player *pl, dur_ms limit)
{
	for (size_t i = 0; i < trace_count(pl->trace); i++) {
		if (pl->has_limit && trace_time(pl->trace, i) > limit)
			break;
		pass_time(pl, trace_time(pl->trace, i));
		model_apply(pl->model, trace_event(pl->trace, i));
		update(pl);
	}
	if (pl->has_limit) {
		pass_time(pl, limit);
		update(pl);
	}
}

/* Returns the exit status. */
static int print_result(const struct player *pl)
{
	const struct cluster *cl = model_cluster(pl->model);

	if (pl->subject == DELETIONS && pl->has_limit)
		print_deletions(pl);
	if (pl->subject == HISTORIES) {
		for (size_t i = 0; i < cl->n_histories; i++)
			print_history(cl->histories[i]);
	}
	if (pl->subject != PROBLEMS)
		return 0;
	printf("events %zu, seconds %.0f, lists %zu\n", trace_count(pl->trace),
		seconds(trace_length(pl->trace)), pl->n_lists);
	if (!cl->zk.loaded_once) {
		fprintf(stderr, "replay: the recording ends before ZooKeeper was read\n");
		return 2;
	}
	return pl->n_problems > 0;
}

static enum subject find_subject(const char *name)
{
	static const char *const names[] = { "deletions", "json", "histories", "problems" };
	enum subject subject = DELETIONS;

	while (subject < N_SUBJECTS && strcmp(name, names[subject]) != 0)
		subject++;
	return subject;
}

int main(int argc, char **argv)
{
	struct player pl = { .subject = N_SUBJECTS, .has_limit = argc == 4 };
	int64_t limit = 0;
	struct err err;
	int status;

	if (argc == 3 || (pl.has_limit && str_to_i64(argv[3], 0, INT32_MAX, &limit)))
		pl.subject = find_subject(argv[1]);
	if (pl.subject == N_SUBJECTS) {
		fprintf(stderr,
			"usage: replay deletions|json|histories|problems TRACE [SECONDS]\n");
		return 2;
	}
	err_init(&err);
	pl.trace = trace_open(argv[2], &err);
	if (pl.trace == NULL) {
		fprintf(stderr, "replay: %s\n", err.text);
		return 2;
	}
	pl.model = model_new();
	pl.deletions = deletions_new();
	pl.watch = deletion_watch_new();
	pl.problems = problems_new();
	play(&pl, limit * 1000);
	status = print_result(&pl);
	problems_free(&pl.problems);
	deletion_watch_free(&pl.watch);
	deletions_free(&pl.deletions);
	model_free(&pl.model);
	trace_free(&pl.trace);
	return status;
}
