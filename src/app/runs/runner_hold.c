/* SPDX-License-Identifier: Apache-2.0 */
/* Takes, keeps and releases the right to drive a run. */
#include "runner_parts.h"

#include "base/log.h"
#include "core/change/unsent.h"
#include "io/files/journal.h"

static bool has_file(const struct run_slot *slot)
{
	return teamfile_stamp(slot->path).inode != 0;
}

bool hold_check_journal_file(struct err *err)
{
	char path[JOURNAL_PATH_MAX];

	return journal_default_path(path, err) && journal_check(path, err);
}

bool hold_check_journal(struct err *err)
{
	struct err why = { 0 };

	return hold_check_journal_file(&why) ||
		err_set(err, ERR_REFUSED, "%s", UNSENT(.event = why.text));
}

static bool lock(struct runner *rn, struct run_slot *slot, long token, struct err *err)
{
	struct strset names = { 0 };
	char path[PATH_MAX];

	if (!folder_make(rn, err) || !teamfile_make_folder(slot_path(slot, NULL, path), err))
		return false;
	slot_path(slot, "lock", path);
	slot->lease = token ? lease_take_from(path, token, err) : lease_take(path, false, err);
	if (slot->lease == NULL)
		return false;
	slot->is_stalled = lease_holder(path, slot->holder);
	status_forget(slot);
	slot->renewed = runner_after(rn, 0);
	/* An earlier holder that wakes up must not complete its save. */
	slot_list(slot, ".new", &names);
	for (size_t i = 0; i < names.n; i++)
		teamfile_remove(slot_path(slot, names.v[i], path));
	strset_fini(&names);
	return true;
}

static void unlock(struct run_slot *slot, bool is_for_good)
{
	char path[PATH_MAX];

	if (is_for_good && lease_renew(slot->lease, NULL))
		teamfile_remove(slot_path(slot, "lock", path));
	lease_release(&slot->lease);
	if (is_for_good)
		teamfile_remove(slot_path(slot, NULL, path));
	slot->holder[0] = '\0';
	hold_advance(slot, HOLD_ON_UNLOCKED);
	slot->reason = HOLD_TO_RESUME;
	slot->is_obeying = false;
	slot->fault = (struct process_fault){ 0 };
}

void hold_record_process(struct run_slot *slot)
{
	struct run *run = slot->run;

	slot->earlier_process = run->process;
	slot->reason = HOLD_TO_RESUME;
	run->process = (struct run_process){ .name = arena_strdup(run->ar, slot->holder) };
	run->gen++;
}

static void begin_driving(struct runner *rn, struct run_slot *slot)
{
	hold_advance(slot, rn->launches ? HOLD_ON_TAKEN_FOR_LAUNCH : HOLD_ON_TAKEN);
	slot->driver = driver_new(slot->run);
	err_init(&slot->error);
	slot->is_pinned = rn->has_news = true;
	slot->next_step = slot->not_before = runner_after(rn, 0);
	log_put(LOG_INFO, "runs", "driving run %s", slot->id);
}

/* NULL without an error: the id is in use. */
static struct run_slot *reserve(struct runner *rn, const char *id, struct err *err)
{
	struct run_slot *slot;

	if (folder_find(rn, id) != NULL)
		return NULL;
	slot = folder_add(rn, id, NULL);
	if (!has_file(slot) && lock(rn, slot, 0, err) && !has_file(slot))
		return slot;
	if (err->code == ERR_REFUSED)
		err_init(err);
	unlock(slot, false);
	folder_remove(rn, slot);
	return NULL;
}

/* Returns a run that moves a partition of `slot`, and that isn't among the `known` ids. */
static const struct run_slot *find_rival(
	const struct runner *rn, const struct run_slot *slot, const struct strset *known)
{
	for (size_t i = 0; i < rn->n_slots; i++) {
		const struct run_slot *other = rn->slots[i];

		if (!other->run || other->has_ended || strset_has(known, other->id))
			continue;
		for (size_t k = 0; k < slot->run->n_parts; k++) {
			const struct plan_entry *target = &slot->run->parts[k].target;

			if (run_find(other->run, target->topic, target->partition))
				return other;
		}
	}
	return NULL;
}

/* The check knew only the earlier runs. Each start looks again after its save, so of two starts at
 * the same moment, at least one sees the other. */
static bool has_no_rival(struct runner *rn, struct run_slot *slot, struct err *err)
{
	const char **ids = mem_array(rn->n_slots, sizeof(*ids));
	struct strset known = { 0 };

	for (size_t i = 0; i < rn->n_slots; i++)
		ids[i] = rn->slots[i]->id;
	strset_fill(&known, ids, rn->n_slots);
	mem_free(&ids);
	folder_scan(rn, true);
	const struct run_slot *rival = find_rival(rn, slot, &known);

	strset_fini(&known);
	if (rival)
		err_set(err, ERR_REFUSED, "%s",
			UNSENT(.event = "Another run with partitions of this plan has just begun",
				.advice = "Check the plan again"));
	return !rival;
}

struct run_slot *hold_new(struct runner *rn, struct run *run, struct err *err)
{
	const struct record_who *who = &rn->op->who;
	const char *first_id = run->id;
	struct err why = { 0 };
	struct run_slot *slot;

	if (!hold_check_journal(err)) {
		run_free(&run);
		return NULL;
	}
	run->user = arena_strdup(run->ar, who->login != NULL ? who->login : "unknown");
	run->host = arena_strdup(run->ar, who->host != NULL ? who->host : "unknown");
	for (int n = 2; (slot = reserve(rn, run->id, &why)) == NULL && why.code == ERR_NONE; n++)
		run->id = arena_printf(run->ar, "%s-%d", first_id, n);
	if (slot != NULL) {
		slot->run = run;
		hold_record_process(slot);
		slot->is_pinned = true;
		bool is_saved = slot_save_now(rn, slot);

		if (is_saved && has_no_rival(rn, slot, err)) {
			begin_driving(rn, slot);
			slot->reason = HOLD_TO_START;
			return slot;
		}
		why = slot->error;
		if (is_saved)
			teamfile_remove(slot->path);
		unlock(slot, true);
		folder_remove(rn, slot);
		if (is_saved)
			return NULL;
	} else {
		run_free(&run);
	}
	err_set(err, ERR_IO, "%s",
		UNSENT(.event = why.text,
			.advice = "Fix the folder, or choose one with --runs-dir"));
	return NULL;
}

static bool check_open(const struct run_slot *slot, struct err *err)
{
	if (slot->run == NULL)
		return err_set(err, ERR_FORMAT, "%s", slot->error.text);
	return slot_is_open(slot) || err_set(err, ERR_USAGE, "run %s has already ended", slot->id);
}

bool hold_lock_open(struct runner *rn, struct run_slot *slot, long token, struct err *err)
{
	struct err why = { 0 };

	if (!check_open(slot, err))
		return false;
	if (!lock(rn, slot, token, &why))
		return why.code != ERR_REFUSED
			? folder_fail(&why, err)
			: err_set(err, ERR_REFUSED,
				  "%s drives run %s. Steer the run from here, or end that process "
				  "first",
				  why.text, slot->id);
	/* Only now the file can't change any more. */
	if (slot->driver != NULL || !teamfile_is_same(slot->stamp, teamfile_stamp(slot->path)))
		slot_load(rn, slot);
	slot_finish_io(rn, slot, true);
	if (!check_open(slot, err)) {
		unlock(slot, true);
		return false;
	}
	slot->saved_gen = slot->run->gen; /* the run is as in its file */
	slot->run->settings.no_wait = false;
	hold_record_process(slot);
	begin_driving(rn, slot);
	return true;
}

bool hold_take(struct runner *rn, struct run_slot *slot, long token, struct err *err)
{
	if (slot->lease != NULL)
		return true;
	if (!hold_lock_open(rn, slot, token, err))
		return false;
	if (!rn->launches)
		operate_close_intents(rn->op, slot->id);
	return true;
}

bool hold_close_ended(struct runner *rn, struct run_slot *slot, struct err *err)
{
	struct err why = { 0 };

	/* The process that has ended the run keeps the lock until its report is saved. */
	if (!lock(rn, slot, 0, &why))
		return err_set(err, why.code, "can't close run %s: %s", slot->id, why.text);
	slot_load(rn, slot);
	slot_finish_io(rn, slot, true);
	bool is_saved = false;

	if (slot->run) {
		slot->saved_gen = slot->run->gen++;
		slot->run->is_closed = true;
		run_note(slot->run, session_now(rn->op->ss), SEVERITY_INFO,
			"Closed by %s, who has acknowledged the failure.", runner_user(rn));
		is_saved = slot_save_whole(rn, slot);
	}
	unlock(slot, true);
	slot->is_pinned = rn->has_news = true;
	return is_saved || err_copy(err, &slot->error);
}

/* If the file was removed or overwritten, only we still know the throttles to restore. */
static void check_file(struct run_slot *slot)
{
	if (slot->io == NULL && slot->saved_gen == slot->run->gen &&
		!teamfile_is_same(slot->stamp, teamfile_stamp(slot->path)))
		slot->run->gen++;
}

void runner_give_up(struct runner *rn, const char *why)
{
	for (size_t i = 0; i < rn->n_slots; i++) {
		struct run *run = rn->slots[i]->run;

		if (rn->slots[i]->lease == NULL)
			continue;
		run->process.failure = arena_strdup(run->ar, why);
		run->gen++;
	}
}

void hold_release(struct runner *rn, struct run_slot *slot)
{
	if (slot->lease == NULL)
		return;
	struct run_process *process = &slot->run->process;
	bool is_on_purpose = process->failure == NULL && str_same(process->name, slot->holder);

	if (is_on_purpose && slot_is_open(slot)) {
		process->name = NULL;
		if (rn->is_stopped && slot->reason != HOLD_TO_STEER)
			slot->run->limit = LIMIT_NONE;
		slot->run->gen++;
	}
	check_file(slot);
	slot->has_ended = slot_save_whole(rn, slot) && !slot_is_open(slot);
	unlock(slot, slot->has_ended);
	rn->has_news = true;
}

void hold_drop(struct runner *rn, struct run_slot *slot)
{
	unlock(slot, false);
	slot_load(rn, slot);
	folder_refresh(rn, slot, true);
}

bool hold_renew(struct runner *rn, struct run_slot *slot)
{
	struct err why = { 0 };

	slot->renewed = runner_after(rn, 0);
	if (lease_renew(slot->lease, &why)) {
		check_file(slot);
		return true;
	}
	if (why.code == ERR_IO) {
		err_wrap(&why, "nothing is sent until the lock can be renewed");
		slot->error = why;
		rn->has_news = true;
		return false;
	}
	lease_release(&slot->lease);
	/* The whole folder was removed. */
	if (why.code == ERR_NOT_FOUND && !has_file(slot) && lock(rn, slot, 0, NULL)) {
		slot->run->gen++;
		return true;
	}
	bool was_obeying = slot->is_obeying;

	hold_drop(rn, slot);
	if (was_obeying && slot->run != NULL)
		wait_for_successor(rn, slot);
	err_wrap(&why, "this process no longer drives the run");
	slot->error = why;
	log_put(LOG_ERROR, "runs", "%s: %s", slot->id, why.text);
	return false;
}
