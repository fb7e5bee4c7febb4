/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One turn of a run: lock the folder, read the other runs, step the driver, save, send.
 * Runs share rates and lists, so the folder stays locked until a change of throttles is answered.
 */
#include "runner_parts.h"

enum {
	POLL_MS = 5,       /* for a thread, or for the folder's lock */
	GAP_MS = 20,       /* after a turn: other processes get the lock, and facts accumulate */
	STEP_MS = 1000,    /* without new facts, and after a failure */
	HOLD_MS = 2000,    /* that a process which is cut off keeps the folder's lock */
	PATIENCE_MS = 5000 /* then the operator learns who has the folder's lock */
};

static wall_ms throttled_until(const struct runner *rn)
{
	wall_ms last = { 0 };

	for (size_t i = 0; i < rn->n_slots; i++) {
		const struct run *run = rn->slots[i]->run;

		if (run && run->ended_at.ms && run->n_rates > 0 && run->sent_at.ms > last.ms)
			last = run->sent_at;
	}
	return last;
}

struct run_facts turn_facts(struct runner *rn, const struct run_slot *slot)
{
	size_t n = 0;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i] != slot && slot_is_open(rn->slots[i]))
			*array_push(rn->others, n, rn->cap_others) = rn->slots[i]->run;
	return (struct run_facts){ .cl = session_cluster(rn->op->ss),
		.traffic = session_cluster(rn->op->ss)->traffic,
		.others = rn->others,
		.n_others = n,
		.reuses_old_copies = rn->opt->plan.reuses_old_copies,
		.throttled_until = throttled_until(rn),
		.now = session_now(rn->op->ss),
		.mono = session_mono(rn->op->ss) };
}

bool turn_may_send(void *ctx, struct err *err)
{
	const struct runner *rn = ctx;

	return lease_renew(rn->turn.slot->lease, err) &&
		(rn->turn.lease == NULL || lease_renew(rn->turn.lease, err));
}

static mono_ms due_at(const struct run_slot *slot)
{
	return mono_latest(slot->next_step, slot->not_before);
}

static struct run_slot *next_slot(const struct runner *rn)
{
	struct run_slot *next = NULL;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (slot_is_driven(rn->slots[i]) &&
			(!rn->is_stopped || rn->slots[i]->hold == HOLD_LEAVING) &&
			(next == NULL || due_at(rn->slots[i]).ms < due_at(next).ms))
			next = rn->slots[i];
	return next;
}

dur_ms turn_wait(const struct runner *rn)
{
	const struct run_slot *next = next_slot(rn);

	if (rn->turn.slot == NULL)
		return next ? runner_until(rn, mono_latest(due_at(next), rn->turn.next)) : -1;
	if (rn->turn.stage != TURN_SENDING)
		return POLL_MS;
	return change_running(gate_change(rn->op->run_gate)) ? STEP_MS : 0;
}

static void report(struct runner *rn, struct run_slot *slot, const struct err *err)
{
	rn->has_news |= !str_same(slot->error.text, err->text);
	slot->error = *err;
}

/* A stalled holder checks the lock before its next request, so it can lose the lock at once. */
static struct lease *lock_folder(const struct runner *rn, struct err *err)
{
	char path[PATH_MAX], holder[LEASE_HOLDER_MAX];

	str_printf(path, sizeof(path), "%s/.lock", rn->folder);
	struct lease *lease = lease_take(path, true, err);

	if (lease != NULL || err->code != ERR_REFUSED)
		return lease;
	long token = lease_token_at(path);

	if (token == 0 || !lease_holder(path, holder))
		return NULL;
	return lease_take_from(path, token, NULL);
}

void turn_review_lock(struct runner *rn)
{
	struct run_turn *turn = &rn->turn;

	if (turn->lease == NULL || turn->stage != TURN_SENDING ||
		turn->sent_at.ms > runner_after(rn, -HOLD_MS).ms)
		return;
	if (fault_of_driver(rn, turn->slot) != NULL) {
		gate_stop_because(rn->op->run_gate, "this process can't reach the cluster");
		lease_release(&turn->lease);
	} else if (runner_until(rn, turn->renew_at) == 0) {
		turn->renew_at = runner_after(rn, LEASE_RENEW_MS);
		lease_renew(turn->lease, NULL);
	}
}

static void begin_turn(struct runner *rn, struct run_slot *slot)
{
	struct run_turn *turn = &rn->turn;
	struct err err = { 0 };
	bool is_stuck;

	if (!hold_renew(rn, slot)) {
		slot->not_before = runner_after(rn, STEP_MS);
		return;
	}
	turn->lease = lock_folder(rn, &err);
	if (turn->lease != NULL) {
		turn->slot = slot;
		turn->stage = TURN_READING;
		turn->waiting_since = (mono_ms){ 0 };
		return;
	}
	turn->waiting_since = mono_earliest(turn->waiting_since, runner_after(rn, 0));
	is_stuck = err.code != ERR_REFUSED ||
		turn->waiting_since.ms < runner_after(rn, -PATIENCE_MS).ms;
	turn->next = runner_after(rn, err.code == ERR_REFUSED ? POLL_MS : STEP_MS);
	err_wrap(&err, "waiting for the lock of the runs folder");
	if (is_stuck)
		report(rn, slot, &err);
}

static void end_turn(struct runner *rn, dur_ms rest)
{
	struct run_turn *turn = &rn->turn;
	bool is_alone = turn_facts(rn, turn->slot).n_others == 0;

	turn->slot->not_before = runner_after(rn, rest);
	turn->next = runner_after(rn, is_alone ? 0 : GAP_MS);
	turn->slot = NULL;
	command_free(&turn->cm);
	lease_release(&turn->lease);
}

static void end_command(
	struct runner *rn, const struct command *cm, uint64_t journal_id, const char *refusal)
{
	struct run_slot *slot = rn->turn.slot;
	struct run_facts fa = turn_facts(rn, slot);
	bool is_throttle = command_has_settings(cm);

	driver_sent(slot->driver, &fa, cm, journal_id, refusal);
	fault_take_outcome(rn, slot, cm, refusal);
	/* The next turn may be that of another run of this process. */
	if (fa.n_others > 0 && is_throttle)
		rn->turn.settled = runner_after(rn, RUNNER_SETTLE_MS);
	slot->next_step = runner_after(rn, 0);
	rn->has_news = true;
	end_turn(rn, refusal != NULL ? STEP_MS : 0);
}

/* A run that goes on may never be settled. */
static bool has_obeyed(const struct run_slot *slot)
{
	bool is_in_force = !slot->run->has_open_order;

	return driver_status(slot->driver)->is_settled ||
		(slot->reason == HOLD_TO_TAKE_OVER && is_in_force);
}

static void step(struct runner *rn, struct run_slot *slot)
{
	struct run_facts fa;

	if (!folder_scan(rn, false) || runner_until(rn, rn->turn.settled) > 0)
		return;
	orders_take(rn, slot);
	rn->turn.stage = TURN_SAVING;
	rn->has_news = true;
	/* After a failed save, only the save is retried. */
	if (slot->error.code == ERR_NONE || slot->saved_gen == slot->run->gen) {
		fa = turn_facts(rn, slot);
		slot->error = rn->error;
		if (rn->error.code == ERR_NONE) {
			rn->turn.cm = driver_step(slot->driver, &fa);
			rn->turn.is_leaving = slot->hold == HOLD_LEAVING;
			slot->is_obeying &= !has_obeyed(slot);
			if (driver_status(slot->driver)->is_settled)
				hold_advance(slot, HOLD_ON_SETTLED);
		}
		slot->next_step = runner_after(rn, STEP_MS);
	}
	slot_save(rn, slot);
}

/* The operator has confirmed the run or its cancel. The gate refuses a command with a question. */
static void hand_to_gate(struct runner *rn, const struct run_slot *slot)
{
	struct run_turn *turn = &rn->turn;
	char path[PATH_MAX];

	if (!command_has_settings(turn->cm))
		lease_release(&turn->lease);
	turn->cm->run = arena_strdup(turn->cm->text, slot->id);
	turn->cm->lease.path = arena_strdup(turn->cm->text, slot_path(slot, "lock", path));
	turn->cm->lease.token = lease_token(slot->lease);
	gate_begin(rn->op->run_gate, turn->cm);
	turn->cm = NULL;
	turn->stage = TURN_SENDING;
	turn->sent_at = runner_after(rn, 0);
	if (gate_accept(rn->op->run_gate) == GATE_OK)
		gate_confirm(rn->op->run_gate, NULL, NULL);
}

static void after_save(struct runner *rn, struct run_slot *slot)
{
	bool is_saved = slot->saved_gen == slot->run->gen;

	if (rn->turn.cm == NULL) {
		end_turn(rn, is_saved ? GAP_MS : STEP_MS);
		bool is_over = is_saved && driver_status(slot->driver)->phase >= DRIVER_SUBMITTED;

		if (is_over && rn->adoption.slot == slot)
			hold_advance(slot, HOLD_ON_ADOPTED_RUN_OVER);
		else if (is_over)
			hold_release(rn, slot);
	} else if (rn->is_stopped && !rn->turn.is_leaving) {
		end_command(rn, rn->turn.cm, 0, "kafops exited");
	} else if (is_saved) {
		hand_to_gate(rn, slot);
	} else {
		end_command(rn, rn->turn.cm, 0, slot->error.text);
	}
}

static void await_outcome(struct runner *rn, const struct changes *ch)
{
	const struct change *cg = gate_change(rn->op->run_gate);
	char message[GATE_TEXT_MAX];
	bool is_bad;

	if (change_running(cg))
		gate_update(rn->op->run_gate, ch);
	if (change_running(cg)) {
		struct run_facts fa = turn_facts(rn, rn->turn.slot);

		rn->has_news |= driver_await(rn->turn.slot->driver, &fa, cg->cm);
		return;
	}
	gate_take_message(rn->op->run_gate, message, sizeof(message), &is_bad); /* the log has it */
	if (cg->step == CHANGE_DONE)
		end_command(rn, cg->cm, cg->id, NULL);
	else
		end_command(rn, cg->cm, 0, cg->refused ? cg->refused : "the cluster has changed");
	gate_drop(rn->op->run_gate);
}

static void advance(struct runner *rn, const struct changes *ch)
{
	struct run_turn *turn = &rn->turn;

	if (turn->slot != NULL && turn->stage == TURN_READING)
		step(rn, turn->slot);
	if (turn->slot != NULL && turn->stage == TURN_SAVING &&
		slot_finish_io(rn, turn->slot, false))
		after_save(rn, turn->slot);
	if (turn->slot != NULL && turn->stage == TURN_SENDING)
		await_outcome(rn, ch);
}

void turn_update(struct runner *rn, const struct changes *ch)
{
	uint64_t gen = session_cluster(rn->op->ss)->facts_gen;
	bool has_facts = gen != rn->facts_gen || (ch != NULL && ch->bits != 0);

	rn->facts_gen = gen;
	for (size_t i = 0; has_facts && i < rn->n_slots; i++)
		rn->slots[i]->next_step =
			mono_earliest(rn->slots[i]->next_step, runner_after(rn, 0));
	advance(rn, ch);
	if (rn->turn.slot == NULL && turn_wait(rn) == 0) {
		begin_turn(rn, next_slot(rn));
		advance(rn, ch);
	}
}

void turn_abandon(struct runner *rn)
{
	if (rn->turn.cm != NULL)
		end_command(rn, rn->turn.cm, 0, "kafops exited");
	if (rn->turn.slot != NULL && rn->turn.stage == TURN_SENDING) {
		gate_stop(rn->op->run_gate);
		await_outcome(rn, NULL);
	}
	gate_free(&rn->op->run_gate);
	if (rn->turn.slot != NULL)
		end_turn(rn, 0);
}
