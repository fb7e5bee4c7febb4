/* SPDX-License-Identifier: Apache-2.0 */
/* Drives runs without a screen: progress lines, and what remains at the exit. */
#include <errno.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/map.h"
#include "batch/wait.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "reassign.h"
#include "view/moves/move_text.h"
#include "view/runs/run_report.h"

enum { TURN_MS = 1000, FIRST_LINE_MS = 5000, LINE_MS = 30000 };

struct follower {
	struct reassign *re;
	struct arena *ar;   /* for one turn */
	struct map *n_said; /* by run: how many of its notes are printed */
	wall_ms since;      /* older notes are from an earlier process */
	mono_ms line_at;
	dur_ms line_gap;
	bool has_bar; /* one line shows the progress, and advice is printed only once */
	mono_ms drawn_at;
	struct map *said, *saying; /* sets: the texts of the previous and of this round */
};

static void say_at(struct follower *fo, wall_ms at, const char *text)
{
	reassign_line_erase();
	batch_say(arena_printf(fo->ar, "%s %s", UNITS_CLOCK(at), text));
	map_set(fo->saying, text, fo);
}

static void advise(struct follower *fo, const char *text)
{
	if (fo->has_bar && (map_find(fo->said, text) || map_find(fo->saying, text)))
		map_set(fo->saying, text, fo);
	else
		say_at(fo, fo->re->job->now, text);
}

static void say_progress(struct follower *fo, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	struct reassign *re = fo->re;
	wall_ms now = re->job->now;
	struct progress pr = progress_of(re->job->world.moves, NULL, entry, now);
	const struct move *mv;

	if (!fo->has_bar)
		say_at(fo, now,
			arena_printf(fo->ar, "%s; %s", run_done_text(run, re->job->cl, fo->ar),
				progress_text(&pr, now, fo->ar)));
	if (run->mode == RUN_PAUSED && pr.floor > 0)
		advise(fo, progress_floor_text(&pr, fo->ar));
	if (entry->error || entry->status->blocker)
		advise(fo, entry->error ? entry->error : entry->status->blocker);
	else if (entry->status->wait_reason && (!fo->has_bar || entry->status->is_measuring))
		advise(fo, entry->status->wait_reason);
	if (entry->error && run_has_varying_rate(run))
		advise(fo, RUN_RATE_STAYS);
	if (run->mode == RUN_PAUSED || entry->status->has_closed_gate)
		advise(fo,
			arena_printf(fo->ar, "To %s: %s --continue",
				run->mode == RUN_PAUSED ? "end the pause"
					: entry->status->is_giving_way
					? "ignore the groups that are behind"
					: "resume at your own risk",
				reassign_command(re, "--control", entry)));
	if (pr.outrun && run->mode != RUN_PAUSED)
		advise(fo,
			arena_printf(fo->ar, "%s %d: %s To raise the throttle: %s --throttle RATE",
				pr.outrun->topic, pr.outrun->partition,
				move_advice(re->job->cl, pr.outrun, fo->ar).why,
				reassign_command(re, "--control", entry)));
	for (size_t i = 0; run->mode != RUN_PAUSED && (mv = moves_at(re->job->world.moves, i));
		i++) {
		const struct run_part *part =
			mv->phase <= MOVE_WAITING ? run_find(run, mv->topic, mv->partition) : NULL;
		struct move_advice advice;

		if (!part || part->state >= PART_DONE)
			continue;
		advice = move_advice(re->job->cl, mv, fo->ar);
		advise(fo,
			arena_printf(fo->ar, "%s %d is %s. %s See: %s", mv->topic, mv->partition,
				mv->phase == MOVE_STUCK ? "stuck" : "waiting",
				advice.why ? advice.why : "",
				reassign_other_command(re, "moves " MOVE_SAMPLE_OPTION)));
		break;
	}
}

static void say_notes(struct follower *fo, const struct run *run)
{
	size_t *n_said = map_find(fo->n_said, run->id), first = run->n_notes;
	int64_t since = n_said ? 0 : fo->since.ms; /* later, the wall clock may be set back */

	if (!n_said) {
		n_said = arena_alloc(fo->re->ar, sizeof(*n_said));
		map_set(fo->n_said, run->id, n_said);
	}
	while (first > 0 && run->n_notes - first < run->n_noted - *n_said &&
		run->notes[first - 1].at.ms >= since)
		first--;
	for (size_t i = first; i < run->n_notes; i++)
		if (run->notes[i].kind != NOTE_REQUEST)
			say_at(fo, run->notes[i].at, run->notes[i].text);
	*n_said = run->n_noted;
}

static void say_news(struct follower *fo)
{
	struct batch_job *job = fo->re->job;
	const struct run_list *list = runner_list(fo->re->runner);
	bool is_due = mono_since(job->mono, fo->line_at) >= fo->line_gap;

	for (size_t i = 0; i < list->n; i++) {
		const struct run_entry *entry = &list->v[i];

		if (!entry->run || !entry->status)
			continue;
		say_notes(fo, entry->run);
		if (is_due && entry->held == HELD_BY_US)
			say_progress(fo, entry);
	}
	if (is_due) {
		fo->line_at = job->mono;
		fo->line_gap = dur_doubled(fo->line_gap, FIRST_LINE_MS, LINE_MS);
		map_free(&fo->said, NULL);
		fo->said = fo->saying;
		fo->saying = map_new();
	}
}

static void draw_bar(struct follower *fo)
{
	const struct run_entry *entry;
	size_t i = 0;

	while ((entry = run_entry_open_at(runner_list(fo->re->runner), i)) &&
		entry->held != HELD_BY_US)
		i++;
	if (!entry || !fo->has_bar) {
		reassign_line_erase();
	} else if (!reassign_line_is_drawn() ||
		mono_since(fo->re->job->mono, fo->drawn_at) >= TURN_MS / 2) {
		reassign_line_draw(fo->re, entry, fo->ar);
		fo->drawn_at = fo->re->job->mono;
	}
}

/* Paused copies still grow, and a batch command can't ask the operator. */
static void protect_disks(struct follower *fo)
{
	static const struct run_order cancel = { .verb = ORDER_CANCEL_FULL, .is_automatic = true };
	const struct run_list *list = runner_list(fo->re->runner);

	for (size_t i = 0; i < list->n; i++) {
		const struct run_entry *entry = &list->v[i];
		struct err err = { 0 };

		if (entry->held == HELD_BY_US && entry->status && entry->status->has_full_dir &&
			!entry->has_orders &&
			!runner_order(fo->re->runner, entry->id, &cancel, &err) &&
			fo->line_at.ms == fo->re->job->mono.ms) {
			reassign_line_erase();
			batch_say(err.text);
		}
	}
}

static bool turn(struct follower *fo, mono_ms deadline, dur_ms every)
{
	if (!batch_wait_despite_signal(fo->re->job, deadline, every))
		return false;
	batch_date_answer(fo->re->job);
	fo->has_bar = reassign_line_works();
	say_news(fo);
	protect_disks(fo);
	draw_bar(fo);
	arena_clear(fo->ar);
	return true;
}

/* JSON has warnings only in the envelope, which may have no reader. */
static void warn_aloud(struct reassign *re, const char *text)
{
	batch_warn(re->job, "%s", text);
	if (re->opt->output == OUTPUT_JSON)
		batch_say(text);
}

static int end_early(struct follower *fo)
{
	struct reassign *re = fo->re;
	mono_ms deadline = batch_deadline(re->job, EXIT_WAIT_MS);

	runner_stop(re->runner);
	while (runner_is_sending(re->runner) && turn(fo, deadline, TURN_MS / 4))
		continue;
	reassign_line_erase();
	if (exit_signal() != 0) {
		warn_aloud(re, "Interrupted.");
		return exit_status_of_signal(exit_signal());
	}
	if (re->job->loop.has_lost_reader)
		runner_give_up(re->runner, "No program read its output.");
	warn_aloud(re,
		re->job->loop.has_lost_reader
			? "Stopped following, because no program reads the output."
			: "Stopped following, because the time of --for is over.");
	return EXIT_IN_PROGRESS;
}

/* The signal is blocked while this runs, so the process stops when it unblocks the signal. */
static void on_suspend(int sig)
{
	static const char text[] = "\nkafops: " RUN_SUSPEND_WARNING "\n";
	struct sigaction stop = { .sa_handler = SIG_DFL }, catch;
	int error = errno;
	sigset_t set;

	reassign_line_erase();
	fd_write_all(STDERR_FILENO, text, sizeof(text) - 1);
	sigemptyset(&set);
	sigaddset(&set, sig);
	sigaction(sig, &stop, &catch);
	raise(sig);
	pthread_sigmask(SIG_UNBLOCK, &set, NULL);
	sigaction(sig, &catch, NULL);
	errno = error;
}

static void warn_at_suspend(void)
{
	struct sigaction action;

	if (sigaction(SIGTSTP, NULL, &action) == 0 && action.sa_handler == SIG_DFL)
		sigaction(SIGTSTP,
			&(struct sigaction){ .sa_handler = on_suspend, .sa_flags = SA_RESTART },
			NULL);
}

int reassign_wait(struct reassign *re, bool (*is_done)(const struct reassign *re))
{
	struct follower fo = { .re = re,
		.ar = arena_new(0),
		.n_said = map_new(),
		.said = map_new(),
		.saying = map_new(),
		.since = re->job->now,
		.line_at = re->job->mono,
		.line_gap = FIRST_LINE_MS };
	mono_ms deadline = batch_deadline_of_for(re->job, re->begun);
	int status = EXIT_DONE;

	if (runner_is_busy(re->runner))
		warn_at_suspend();
	re->job->loop.n_outputs = re->is_nohup ? 0 : 2;
	exit_on_restore(reassign_line_erase);
	turn(&fo, BATCH_NO_DEADLINE, 0);
	while (status == EXIT_DONE && !is_done(re))
		if (exit_signal() != 0 || re->job->loop.has_lost_reader ||
			!turn(&fo, deadline, TURN_MS))
			status = end_early(&fo);
	reassign_line_erase();
	exit_on_restore(NULL);
	map_free(&fo.said, NULL);
	map_free(&fo.saying, NULL);
	map_free(&fo.n_said, NULL);
	arena_free(&fo.ar);
	return status;
}

static const char *resume_text(struct reassign *re, const struct run_entry *entry)
{
	return arena_printf(re->ar, "To resume%s: %s%s",
		run_awaits_confirmation(entry->run) ? ", if no topic was recreated" : "",
		reassign_command(re, "--resume", entry), run_resume_options(entry->run));
}

/* NULL unless only a lost broker, or a move that can't be cancelled, keeps the run open. */
static const char *close_text(struct reassign *re, const struct run_entry *entry)
{
	const struct cluster *cl = re->job->cl;
	const char *command = reassign_command(re, "--control", entry);
	int32_t lost = run_lost_broker(entry->run, cl);

	if (!run_may_close(entry->run, cl, NULL))
		return NULL;
	if (lost != BROKER_NONE)
		return arena_printf(re->ar, "If broker %d never returns, close the run: %s --close",
			lost, command);
	if (run_counts_of(entry->run, cl).moving == 0)
		return NULL;
	return arena_printf(re->ar,
		"The moves can't be cancelled. To leave them, close the run: %s --close", command);
}

static void warn_open(struct reassign *re, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	const char *closing = close_text(re, entry);
	struct run_counts sent = run_counts_of(run, re->job->cl);
	size_t n_moving = sent.moving + sent.starting + sent.unknown;

	warn_aloud(re,
		arena_printf(re->ar, "Run %s is still open: %s.%s", run->id,
			run_report_counts(run, re->job->cl, re->ar),
			run->mode == RUN_PAUSED ? " It is paused, and won't finish without kafops."
				: n_moving > 0  ? " Kafka continues the moves that have started."
						: ""));
	warn_aloud(re, arena_printf(re->ar, "Left: %s.", run_left_text(run, re->job->cl, re->ar)));
	if (run_left_throttle_text(entry, re->ar))
		warn_aloud(re, run_left_throttle_text(entry, re->ar));
	warn_aloud(re, resume_text(re, entry));
	if (closing)
		warn_aloud(re, closing);
}

void reassign_note_open_runs(struct reassign *re)
{
	const struct run_entry *entry;

	re->names_open_runs = true;
	for (size_t i = 0; (entry = run_entry_open_at(runner_list(re->runner), i)); i++) {
		if (entry->held != HELD_BY_NONE)
			continue;
		const char *closing = close_text(re, entry);

		batch_warn(re->job, "Run %s is still open. Left: %s.", entry->id,
			run_left_text(entry->run, re->job->cl, re->ar));
		batch_note(re->job, "%s", resume_text(re, entry));
		if (closing)
			batch_note(re->job, "%s", closing);
	}
}

void reassign_leave(struct reassign *re, const struct run_entry *entry)
{
	struct run_options options = runner_list(re->runner)->options;
	struct err err = { 0 };
	SCOPED_STRBUF(report);
	const char *path;

	if (entry->status && entry->status->phase == DRIVER_LEFT_OPEN && entry->status->blocker)
		warn_aloud(re, entry->status->blocker);
	if (run_entry_is_open(entry) || re->opt->output != OUTPUT_TABLE)
		reassign_warn_unmet(re, entry->run);
	if (run_entry_is_open(entry)) {
		warn_open(re, entry);
		return;
	}
	run_report(entry, options, re->job->cl, true, &report);
	path = runner_save_report(re->runner, entry->id, &report, &err);
	if (re->opt->output == OUTPUT_TABLE)
		run_report(entry, options, re->job->cl, path == NULL, &re->rest.text);
	if (path)
		batch_note(re->job, "The report is saved in %s", path);
	else
		batch_warn(re->job, "%s", err.text);
}

int reassign_status(const struct run *run, enum driver_phase phase)
{
	const size_t *n = run->by_state;

	if (n[PART_REFUSED] + n[PART_FAILED] > 0 || (n[PART_CANCELLED] > 0 && !run->only_cancels) ||
		phase == DRIVER_LEFT_OPEN || run->is_goal_missed || run->is_closed)
		return EXIT_SOME_FAILED;
	return run->ended_at.ms != 0 || phase == DRIVER_SUBMITTED ? EXIT_DONE : EXIT_IN_PROGRESS;
}

static bool is_idle(const struct reassign *re)
{
	return !runner_is_busy(re->runner);
}

static bool awaits_orders(const struct reassign *re, const char *id)
{
	const struct run_entry *entry = run_entry_named(runner_list(re->runner), id);

	return entry && entry->awaits_effect && entry->held == HELD_BY_US;
}

void reassign_note_process(struct reassign *re, const struct run_entry *entry)
{
	const char *state = "continues";

	if (entry->run->mode == RUN_PAUSED && !entry->run->has_open_order)
		state = "stays paused";
	else if (entry->run->mode == RUN_CANCELLING)
		state = "finishes its cancel";
	batch_note(re->job, "Run %s %s in %s.", entry->id, state, entry->holder);
}

static const char *wait_command(struct reassign *re, const struct run_entry *entry)
{
	SCOPED_STRBUF(words);

	strbuf_put(&words, "wait --until moved --run ");
	strbuf_put_shell(&words, entry->argument);
	return reassign_other_command(re, words.s);
}

static int detach(struct reassign *re, const char *id)
{
	struct err err = { 0 };
	bool is_driven = runner_hand_over(re->runner, &err);

	while (awaits_orders(re, id) && batch_wait(re->job, BATCH_NO_DEADLINE, TURN_MS))
		is_driven = runner_hand_over(re->runner, &err);
	runner_withdraw(re->runner);
	const struct run_entry *entry = reassign_find(re, id);

	if (!entry)
		return EXIT_FAILED;
	reassign_add_run(re, entry->run);
	if (!is_driven || entry->refusal)
		warn_aloud(re, is_driven ? entry->refusal : err.text);
	if (entry->holder) {
		reassign_note_process(re, entry);
		batch_note(
			re->job, "To watch it: %s", reassign_other_command(re, "reassign --runs"));
		batch_note(re->job, "To wait for its result: %s", wait_command(re, entry));
		batch_note(
			re->job, "To stop it: %s --stop", reassign_command(re, "--control", entry));
	} else if (run_entry_is_open(entry)) {
		warn_open(re, entry);
		return is_driven ? EXIT_SOME_FAILED : EXIT_FAILED;
	}
	return entry->refusal ? EXIT_SOME_FAILED : EXIT_DONE;
}

int reassign_follow(struct reassign *re, const char *id)
{
	if (re->opt->detaches)
		return detach(re, id);
	int status = reassign_wait(re, is_idle);
	const struct run_entry *entry = reassign_find(re, id);

	if (!entry)
		return EXIT_FAILED;
	/* The report lists the partitions. */
	if (re->opt->output != OUTPUT_TABLE || run_entry_is_open(entry))
		reassign_add_run(re, entry->run);
	if (entry->error)
		warn_aloud(re, entry->error);
	if (entry->error && entry->held == HELD_BY_OTHER) {
		reassign_note_process(re, entry);
		batch_note(re->job, "To wait for its result: %s", wait_command(re, entry));
	}
	if (entry->error && !entry->status)
		return EXIT_FAILED;
	reassign_leave(re, entry);
	if (status != EXIT_DONE)
		return status;
	return reassign_status(entry->run, entry->status ? entry->status->phase : DRIVER_ENDED);
}
