/* SPDX-License-Identifier: Apache-2.0 */
/* Hands a run over to a process of its own, and takes it there. */
#include "runner_parts.h"

#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include "app/exit.h"
#include "base/fd.h"
#include "base/log.h"
#include "io/clock.h"

/* ---- the mark of a run whose end the user hasn't seen ---- */

static const char *mark_path(const struct run_slot *slot, char out[PATH_MAX])
{
	char suffix[32];

	str_printf(suffix, sizeof(suffix), ".%lu.unseen", (unsigned long)getuid());
	return slot_sibling(slot, suffix, out);
}

void launch_refresh_mark(struct run_slot *slot)
{
	char path[PATH_MAX];

	slot->is_unseen |= teamfile_stamp(mark_path(slot, path)).inode != 0;
	if (!slot->is_unseen || slot->report_path != NULL)
		return;
	if (teamfile_stamp(slot_sibling(slot, REPORT_SUFFIX, path)).inode != 0)
		slot->report_path = mem_strdup(path);
}

void runner_mark_seen(struct runner *rn, const char *id)
{
	struct run_slot *slot = folder_find(rn, id);
	char path[PATH_MAX];

	teamfile_remove(mark_path(slot, path));
	slot->is_unseen = false;
	for (size_t i = 0; i < rn->list.n; i++)
		if (rn->list.v[i].id == slot->id)
			rn->list.v[i].is_unseen = false;
}

/* ---- in the process that hands over ---- */

bool slot_is_launched(const struct run_slot *slot)
{
	char name[LEASE_HOLDER_MAX];

	return slot->launched_pid > 0 &&
		str_same(slot->holder, lease_name_of(slot->launched_pid, name));
}

/* Returns the process's id, or 0. */
static long start_process(struct runner *rn, struct run_slot *slot, struct err *err)
{
	struct launch launch = { .token = lease_token(slot->lease),
		.is_new = slot->reason == HOLD_TO_START };

	str_printf(launch.cluster_id, sizeof(launch.cluster_id), "%s", rn->cluster_id);
	str_printf(
		launch.name, sizeof(launch.name), "%.*s", (int)run_name_length(slot->id), slot->id);
	str_printf(launch.run, sizeof(launch.run), "%s", slot_argument(rn, slot));
	slot_save_now(rn, slot);
	if (!rn->launches && launcher_ends_with_us()) {
		err_set(err, ERR_REFUSED, "this is the container's first process");
		return 0;
	}
	return launcher_start(&launch, err);
}

static void leave_to_process(struct runner *rn, struct run_slot *slot)
{
	char path[PATH_MAX];

	hold_drop(rn, slot);
	driver_free(&slot->driver);
	fd_close(teamfile_create(mark_path(slot, path)));
	slot->is_unseen = true;
	folder_refresh(rn, slot, true);
}

static void leave_without_driver(struct runner *rn, struct run_slot *slot)
{
	if (slot->reason == HOLD_TO_TAKE_OVER)
		slot->run->process.failure = "It took over the run, but couldn't start a process.";
	slot->run->gen++;
	hold_release(rn, slot);
	driver_free(&slot->driver);
	folder_refresh(rn, slot, true);
	wait_give_up(rn, slot);
	err_init(&slot->refusal);
}

static bool hand_over(struct runner *rn, struct run_slot *slot, struct err *err)
{
	struct err why = { 0 };

	slot->launched_pid = start_process(rn, slot, &why);
	if (slot->launched_pid > 0) {
		leave_to_process(rn, slot);
		return true;
	}
	leave_without_driver(rn, slot);
	return err_set(err, ERR_IO, "Run %s is saved, but kafops can't start its process: %s.",
		slot->id, why.text);
}

bool runner_hand_over(struct runner *rn, struct err *err)
{
	bool is_ok = true;

	if (!runner_is_busy(rn))
		return true;
	for (size_t i = 0; i < rn->n_slots; i++) {
		struct run_slot *slot = rn->slots[i];

		if (slot->hold != HOLD_FOR_LAUNCH && slot->reason != HOLD_TO_TAKE_OVER)
			continue;
		if (rn->turn.slot == slot)
			turn_abandon(rn);
		is_ok &= hand_over(rn, slot, err);
	}
	runner_publish(rn, NULL);
	return is_ok;
}

/* Waits until the run's process has taken the last order, and has ended if it was interrupted. */
static void await_process(struct runner *rn, struct run_slot *slot, mono_ms deadline)
{
	enum { LOOK_MS = 20 };

	while (slot->launched_pid > 0) {
		bool has_order =
			slot->n_sent > 0 && teamfile_stamp(slot->sent[slot->n_sent - 1]).inode != 0;

		folder_refresh(rn, slot, true);
		if (!slot_is_launched(slot) || !(slot->is_interrupted || has_order) ||
			clock_mono().ms >= deadline.ms)
			return;
		poll(NULL, 0, LOOK_MS);
	}
}

/* It doesn't turn the loop, which could still send a change that is waiting. */
void runner_leave_processes(struct runner *rn, bool interrupts)
{
	enum { WAIT_MS = EXIT_WAIT_MS + 700 }; /* a process waits EXIT_WAIT_MS itself */
	mono_ms deadline = { clock_mono().ms + WAIT_MS };

	for (size_t i = 0; interrupts && i < rn->n_slots; i++) {
		struct run_slot *slot = rn->slots[i];

		/* While the process holds the lease, no other process can have its id. */
		folder_refresh(rn, slot, true);
		slot->is_interrupted = slot_is_launched(slot);
		if (slot->is_interrupted)
			kill((pid_t)slot->launched_pid, SIGINT);
	}
	for (size_t i = 0; i < rn->n_slots; i++)
		await_process(rn, rn->slots[i], deadline);
	runner_publish(rn, NULL);
}

/* ---- in the process that takes over ---- */

const struct run_entry *runner_adopt(
	struct runner *rn, const struct launch *launch, struct err *err)
{
	runner_enter_cluster(rn, launch->cluster_id);
	if (rn->folder == NULL) {
		err_copy(err, &rn->error);
		return NULL;
	}
	struct run_slot *slot = slot_named(rn, launch->run, err);

	if (slot == NULL || !hold_lock_open(rn, slot, launch->token, err))
		return NULL;
	hold_advance(slot, HOLD_ON_ADOPTED);
	if (launch->is_new)
		slot->reason = HOLD_TO_START;
	rn->adoption =
		(struct adoption){ .slot = slot, .late_at = runner_after(rn, rn->opt->timeout) };
	slot_save_now(rn, slot); /* the file names this process, also if it dies while it reads */
	status_post(rn, slot);
	return runner_publish(rn, slot);
}

/* The gates need the brokers' log dirs and settings, so the first round must be over. */
void launch_follow_reading(struct runner *rn)
{
	const struct cluster *cl = session_cluster(rn->op->ss);
	struct run_slot *slot = rn->adoption.slot;

	if (slot == NULL || slot->hold != HOLD_READING)
		return;
	if (!cluster_was_read(cl) || cl->asked_fact.know == KNOW_UNKNOWN)
		return;
	hold_advance(slot, HOLD_ON_CLUSTER_READ);
	rn->has_news = true;
	if (slot->reason == HOLD_TO_START)
		run_adopt_topics(slot->run, cl);
	else
		operate_close_intents(rn->op, slot->id);
}

void runner_note(struct runner *rn, enum severity severity, const char *text)
{
	struct run_slot *slot = rn->adoption.slot;

	log_put(LOG_INFO, "runs", "%s", text);
	if (slot != NULL && slot->lease != NULL)
		run_note(slot->run, session_now(rn->op->ss), severity, "%s", text);
}
