/* SPDX-License-Identifier: Apache-2.0 */
/* Drives one run in a process without a terminal, for a console or for --detach. */
#include "app/runs/launcher.h"
#include "batch/batch.h"
#include "batch/wait.h"
#include "reassign.h"
#include "view/runs/run_report.h"

enum { TURN_MS = 1000, LOST_MS = 15 * 60 * 1000 };
enum { FULL_DIR_PATIENCE_MS = 60000 }; /* the run's page names this time */

struct detached {
	struct batch_job job;
	struct runner *runner;
	struct arena *ar;
	const char *id;
	mono_ms connected_at;
	mono_ms full_since; /* {0}: no target disk is full */
};

/* NULL: the run has left the list, because the brokers belong to another cluster. */
static const struct run_entry *find_entry(const struct detached *de)
{
	return run_entry_named(runner_list(de->runner), de->id);
}

static bool is_connected(const struct cluster *cl)
{
	return cl->n_links_up > 0 && evidence_for(cl, EVIDENCE_SOURCE).gap != GAP_NO_SESSION;
}

/* Paused copies still grow, so a console has only a short time for its question. */
static void protect_disks(struct detached *de)
{
	const struct run_entry *entry = find_entry(de);
	mono_ms now = session_mono(de->job.world.ss);

	if (!entry || !entry->status || !entry->status->has_full_dir) {
		de->full_since.ms = 0;
		return;
	}
	if (!de->full_since.ms)
		de->full_since = now;
	if (mono_since(now, de->full_since) < FULL_DIR_PATIENCE_MS)
		return;
	de->full_since = now;
	runner_order(de->runner, de->id,
		&(struct run_order){ .verb = ORDER_CANCEL_FULL, .is_automatic = true }, NULL);
}

/* False: a signal has come, or the cluster is lost. */
static bool follow(struct detached *de)
{
	struct batch_job *job = &de->job;

	while (runner_is_busy(de->runner)) {
		if (!batch_wait(job, BATCH_NO_DEADLINE, TURN_MS))
			return false;
		mono_ms now = session_mono(job->world.ss);

		if (is_connected(job->cl) && !runner_connection_error(de->runner))
			de->connected_at = now;
		if (mono_since(now, de->connected_at) >= LOST_MS)
			return false;
		protect_disks(de);
	}
	return true;
}

static const char *cause_of_loss(const struct detached *de)
{
	const char *error = cluster_connect_error(de->job.cl);

	if (!error)
		error = runner_connection_error(de->runner);
	return error ? error : "check the network and the login";
}

static void end_early(struct detached *de)
{
	mono_ms deadline = batch_deadline(&de->job, EXIT_WAIT_MS);

	runner_stop(de->runner);
	while (runner_is_sending(de->runner))
		if (!batch_wait_despite_signal(&de->job, deadline, TURN_MS / 4))
			break;
	const struct run_entry *entry = find_entry(de);
	bool has_driven = entry && entry->run && cluster_was_read(de->job.cl);
	const char *throttle = has_driven ? run_left_throttle_text(entry, de->ar) : NULL;

	if (!exit_signal()) {
		const char *why = arena_printf(
			de->ar, "No connection for %s: %s.", UNITS_DUR(LOST_MS), cause_of_loss(de));

		runner_give_up(de->runner, why);
		runner_note(de->runner, SEVERITY_WARNING,
			throttle ? arena_printf(de->ar, "%s %s", why, throttle) : why);
		return;
	}
	runner_note(de->runner, SEVERITY_INFO, "Interrupted.");
	if (throttle)
		runner_note(de->runner, SEVERITY_WARNING, throttle);
}

static void save_report(struct detached *de)
{
	const struct run_entry *entry = find_entry(de);
	struct err err = { 0 };
	SCOPED_STRBUF(report);

	if (!entry || entry->held != HELD_BY_US)
		return;
	run_report(entry, runner_list(de->runner)->options, de->job.cl, true, &report);
	if (!runner_save_report(de->runner, de->id, &report, &err))
		runner_note(de->runner, SEVERITY_WARNING, err.text);
}

int batch_drive(const struct options *opt, struct session *ss, const struct launch *launch)
{
	struct detached de = { .job = { .opt = opt, .cl = session_cluster(ss) },
		.ar = arena_new(0),
		.connected_at = session_mono(ss) };
	struct err err = { 0 };

	world_open(&de.job.world, opt, ss, WORLD_RUNS);
	de.job.loop.world = &de.job.world;
	de.runner = de.job.world.runner;
	const struct run_entry *entry = runner_adopt(de.runner, launch, &err);

	launcher_report(&err);
	if (entry) {
		de.id = arena_strdup(de.ar, entry->id);
		if (follow(&de))
			save_report(&de);
		else
			end_early(&de);
	}
	world_close(&de.job.world);
	arena_free(&de.ar);
	return err.code == ERR_NONE ? EXIT_DONE : EXIT_FAILED;
}
