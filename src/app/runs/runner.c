/* SPDX-License-Identifier: Apache-2.0 */
/* The calls of console and batch, and the runner's timers. */
#include "runner_parts.h"

#include <signal.h>
#include <string.h>

#include "app/audit.h"
#include "app/exit.h"
#include "core/run/run_check.h"

enum { SCAN_MS = 1000, ORDER_POLL_MS = 100 };

struct runner *runner_new(const struct options *opt, struct operate *op)
{
	struct runner rn = { .opt = opt, .op = op, .ar = arena_new(0) };

	rn.launches = launcher_is_open() && (opt->command == NULL || opt->detaches);
	rn.list.options = runner_options(opt, rn.ar);
	return mem_dup(&rn, sizeof(rn));
}

static void leave_cluster(struct runner *rn)
{
	turn_abandon(rn);
	for (size_t i = 0; i < rn->n_slots; i++)
		hold_release(rn, rn->slots[i]);
	folder_close(rn);
	runner_publish(rn, NULL);
}

void runner_free(struct runner **pp)
{
	struct runner *rn = *pp;

	if (rn == NULL)
		return;
	if (rn->launches)
		runner_withdraw(rn);
	leave_cluster(rn);
	session_withdraw(rn->op->ss, rn);
	mem_free(&rn->list.v);
	mem_free(&rn->others);
	arena_free(&rn->ar);
	mem_free(pp);
}

void runner_enter_cluster(struct runner *rn, const char *cluster_id)
{
	leave_cluster(rn);
	folder_open(rn, cluster_id);
	operate_open_run_gate(rn->op, turn_may_send, rn);
	if (rn->folder != NULL) /* a batch command prints the first list */
		folder_scan(rn, rn->opt->command != NULL);
}

static bool has_folder(struct runner *rn, struct err *err)
{
	const char *id = session_cluster(rn->op->ss)->cluster_id;

	if (session_replay(rn->op->ss).is_replay)
		return err_set(err, ERR_REFUSED, "read-only: this is a recording");
	if (id != NULL && !str_same(id, rn->cluster_id))
		runner_enter_cluster(rn, id);
	if (rn->cluster_id == NULL)
		return err_set(err, ERR_NOT_FOUND,
			"runs are stored by cluster id, and the id is unknown. %s",
			cluster_id_advice(session_cluster(rn->op->ss)));
	return rn->folder != NULL || err_copy(err, &rn->error);
}

static bool may_operate(struct runner *rn, struct err *err)
{
	if (!has_folder(rn, err))
		return false;
	if (!rn->opt->policy.operate || session_port(rn->op->ss) == NULL)
		return err_set(err, ERR_REFUSED, "read-only: start with --operate");
	return rn->op->no_journal.code == ERR_NONE ||
		err_set(err, ERR_REFUSED, "%s", rn->op->no_journal.text);
}

/* ---- turns of the loop ---- */

static bool needs_polls(const struct run_slot *slot)
{
	return slot->lease != NULL || slot->wait.state != WAIT_NONE || slot->io != NULL;
}

static void poll_slot(struct runner *rn, struct run_slot *slot)
{
	slot_finish_io(rn, slot, false);
	if (!rn->is_stopped) {
		orders_take(rn, slot);
		wait_follow(rn, slot);
	}
	if (slot->lease != NULL && slot->driver != NULL)
		status_post(rn, slot);
	if (slot->lease != NULL && slot->renewed.ms <= runner_after(rn, -LEASE_RENEW_MS).ms) {
		slot->renewed = runner_after(rn, 0);
		lease_renew(slot->lease, NULL); /* the next turn or request acts on a loss */
	}
}

/* Another user or host may have finished a run that has open intents in our journal. */
static void settle_journal(struct runner *rn, struct run_slot *slot)
{
	bool is_due = slot->has_ended && slot->run != NULL && slot->intents != INTENTS_CLOSED;
	bool is_console = rn->opt->command == NULL;

	if (!is_due || !rn->opt->policy.operate)
		return;
	/* Parsing the lines of a large run takes a second, and keys must not wait for that. */
	if (is_console && slot->intents == INTENTS_UNREAD)
		audit_load(rn->op->journal);
	slot->intents = INTENTS_LOADING;
	if (audit_is_loading(rn->op->journal))
		return;
	operate_close_intents(rn->op, slot->id);
	slot->intents = INTENTS_CLOSED;
}

/* A new move or throttle may belong to a run that another process has just saved. */
static bool may_have_new_run(struct runner *rn)
{
	const struct transition *tr;
	bool has_new = false;

	while ((tr = transitions_next(&session_cluster(rn->op->ss)->transitions, &rn->position)))
		has_new |= tr->kind == TRANSITION_GAP || tr->kind == TRANSITION_CONFIG ||
			tr->kind == TRANSITION_ASSIGNMENT;
	return has_new;
}

static void declare_needs(struct runner *rn)
{
	struct need_list needs = { 0 };

	for (size_t i = 0; i < rn->n_slots; i++) {
		if (!slot_is_driven(rn->slots[i]))
			continue;
		run_add_needs(rn->slots[i]->run, &needs);
		if (rn->slots[i]->driver == NULL)
			continue;
		struct run_facts fa = turn_facts(rn, rn->slots[i]);

		driver_add_needs(rn->slots[i]->driver, &fa, &needs);
	}
	session_declare(rn->op->ss, rn, &needs);
}

bool runner_update(struct runner *rn, const struct changes *ch)
{
	if (has_folder(rn, NULL)) {
		launch_follow_reading(rn);
		if (may_have_new_run(rn) || runner_until(rn, rn->next_scan) == 0) {
			rn->next_scan = runner_after(rn, SCAN_MS);
			folder_scan(rn, false);
			for (size_t i = 0; i < rn->n_slots; i++)
				settle_journal(rn, rn->slots[i]);
		}
		if (runner_until(rn, rn->next_poll) == 0) {
			rn->next_poll = runner_after(rn, ORDER_POLL_MS);
			fault_follow(rn);
			turn_review_lock(rn);
			for (size_t i = 0; i < rn->n_slots; i++)
				poll_slot(rn, rn->slots[i]);
		}
		turn_update(rn, ch);
	}
	if (!rn->has_news)
		return false;
	declare_needs(rn);
	runner_publish(rn, NULL);
	rn->has_news = false;
	return true;
}

dur_ms runner_wait(const struct runner *rn)
{
	mono_ms next = rn->next_scan;

	if (rn->folder == NULL)
		return -1;
	for (size_t i = 0; i < rn->n_slots; i++)
		if (needs_polls(rn->slots[i]))
			next = mono_earliest(next, rn->next_poll);
	return rn->has_news ? 0 : dur_sooner(runner_until(rn, next), turn_wait(rn));
}

const struct run_list *runner_list(const struct runner *rn)
{
	return &rn->list;
}

struct run_facts runner_facts(struct runner *rn)
{
	return turn_facts(rn, NULL);
}

bool runner_is_busy(const struct runner *rn)
{
	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->hold != HOLD_NONE && rn->slots[i]->hold != HOLD_FINISHED)
			return true;
	return false;
}

bool runner_is_sending(const struct runner *rn)
{
	for (size_t i = 0; i < rn->n_slots && !rn->is_stopped; i++)
		if (rn->slots[i]->is_obeying)
			return true;
	return rn->turn.slot != NULL || runner_is_leaving(rn);
}

bool runner_is_leaving(const struct runner *rn)
{
	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->hold == HOLD_LEAVING)
			return true;
	return rn->turn.slot != NULL && rn->turn.slot->lease != NULL && rn->turn.is_leaving;
}

/* A detached process also gets SIGTERM from a shutdown, and no parent reports its end. */
static void judge_signal(struct runner *rn)
{
	int sig = exit_signal();
	char why[64];

	if (sig == 0 || sig == SIGINT || sig == SIGQUIT)
		return;
	str_printf(why, sizeof(why), "It got signal %d.", sig);
	if (sig == SIGHUP)
		runner_give_up(rn, "It lost its terminal or login.");
	else if (sig != SIGTERM)
		runner_give_up(rn, why);
	else if (rn->adoption.slot != NULL)
		runner_give_up(rn, "It got SIGTERM, for example from a shutdown.");
}

void runner_stop(struct runner *rn)
{
	if (rn->is_stopped)
		return;
	judge_signal(rn);
	rn->is_stopped = true;
	if (rn->op->run_gate != NULL)
		gate_stop(rn->op->run_gate);
	for (size_t i = 0; i < rn->n_slots; i++) {
		struct run_slot *slot = rn->slots[i];

		if (slot_is_driven(slot) && driver_leave(slot->driver))
			hold_advance(slot, HOLD_ON_EXIT_WITH_WORK);
		slot->next_step = slot->not_before = runner_after(rn, 0);
	}
}

/* ---- what the operator asks for ---- */

const struct run_entry *runner_find(struct runner *rn, const char *name, struct err *err)
{
	return runner_publish(rn, has_folder(rn, err) ? slot_named(rn, name, err) : NULL);
}

const struct run_entry *runner_start(struct runner *rn, struct run *run, struct err *err)
{
	if (may_operate(rn, err))
		return runner_publish(rn, hold_new(rn, run, err));
	run_free(&run);
	return runner_publish(rn, NULL);
}

/* The driver's own line follows, and names neither an account nor a lost process. */
static void note_resumption(struct runner *rn, struct run_slot *slot)
{
	const char *user = runner_user(rn);
	const char *lost = slot->earlier_process.name;
	struct run *run = slot->run;
	wall_ms now = session_now(rn->op->ss);

	if (lost == NULL && str_same(user, run->user))
		return;
	struct run_note *note = lost
		? run_note(run, now, SEVERITY_WARNING, "%s resumes the run, which has lost %s.",
			  user, lost)
		: run_note(run, now, SEVERITY_INFO, "%s resumes the run.", user);

	note->user = arena_strdup(run->ar, user);
	operate_note_order(rn->op, slot->id, &rn->op->who, "resume the run");
}

static bool resume(struct runner *rn, struct run_slot *slot, struct err *err)
{
	if (!hold_check_journal(err))
		return false;
	if (slot->lease == NULL && takeover_is_possible(rn, slot)) {
		operate_note_order(rn->op, slot->id, &rn->op->who, "take over the run");
		wait_begin(rn, slot, NULL);
		return true;
	}
	bool is_new_hold = slot->lease == NULL;

	if (!hold_take(rn, slot, 0, err))
		return false;
	if (is_new_hold)
		note_resumption(rn, slot);
	orders_take(rn, slot);
	return slot->run->mode != RUN_STOPPING ||
		orders_give(rn, slot, &(struct run_order){ .verb = ORDER_CONTINUE }, 1, err);
}

bool runner_resume(struct runner *rn, const char *id, struct err *err)
{
	struct run_slot *slot = may_operate(rn, err) ? slot_named(rn, id, err) : NULL;
	bool is_ok = slot != NULL && resume(rn, slot, err);

	runner_publish(rn, NULL);
	return is_ok;
}

bool runner_order(struct runner *rn, const char *id, const struct run_order *order, struct err *err)
{
	/* The topic may belong to the run, which a takeover reads again. */
	struct run_order copy = *order;

	copy.topic = mem_strdup_or_null(order->topic);
	struct run_slot *slot = may_operate(rn, err) ? slot_named(rn, id, err) : NULL;
	bool is_ok = slot != NULL && orders_give(rn, slot, &copy, 1, err);

	mem_free(&copy.topic);
	runner_publish(rn, NULL);
	return is_ok;
}

static bool cancel_in_run(
	struct runner *rn, struct run_slot *slot, const struct plan *wanted, struct err *err)
{
	struct run_order *orders = mem_array(wanted->n + 1, sizeof(*orders));
	bool is_all = true, is_ok;
	size_t n = 0;

	for (size_t i = 0; i < slot->run->n_parts; i++) {
		const struct run_part *part = &slot->run->parts[i];
		const struct plan_entry *entry =
			plan_find(wanted, part->target.topic, part->target.partition);

		if (part->state < PART_DONE && entry == NULL)
			is_all = false;
		else if (part->state < PART_DONE)
			orders[n++] = (struct run_order){ ORDER_CANCEL, .topic = entry->topic,
				.partition = entry->partition };
	}
	if (is_all)
		orders[0].topic = NULL;
	slot->is_pinned |= n > 0;
	is_ok = n == 0 || orders_give(rn, slot, orders, is_all ? 1 : n, err);
	mem_free(&orders);
	return is_ok;
}

/* A run for the moves that no open run has started. */
static struct run *cancel_of_others(
	const struct run_list *list, const struct plan *wanted, const struct run_facts *fa)
{
	struct plan *others = plan_new();
	struct run *run;

	for (size_t i = 0; i < wanted->n; i++) {
		const struct plan_entry *entry = &wanted->v[i];
		const struct run_entry *by = run_list_owner(list, entry->topic, entry->partition);

		if (!by || run_find(by->run, entry->topic, entry->partition)->state == PART_WAITING)
			plan_append(others, entry);
	}
	run = run_new_cancel(others, fa->cl, fa->now);
	plan_free(&others);
	return run;
}

static bool cancel(struct runner *rn, const struct plan *partitions, struct err *err)
{
	struct run_facts fa = runner_facts(rn);
	struct plan *wanted = run_check_cancel(partitions, &fa);
	struct run *run = cancel_of_others(&rn->list, wanted, &fa);
	bool is_ok = true;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (slot_is_open(rn->slots[i]))
			is_ok &= cancel_in_run(rn, rn->slots[i], wanted, err);
	if (run->n_parts > 0)
		is_ok &= hold_new(rn, run, err) != NULL;
	else
		run_free(&run);
	plan_free(&wanted);
	return is_ok;
}

bool runner_cancel(struct runner *rn, const struct plan *partitions, struct err *err)
{
	bool is_ok = may_operate(rn, err);

	if (is_ok) {
		folder_scan(rn, true);
		runner_publish(rn, NULL);
		is_ok = cancel(rn, partitions, err);
	}
	runner_publish(rn, NULL);
	return is_ok;
}

enum gate_verdict runner_accept_cancel(struct runner *rn, struct plan **shown)
{
	struct run_facts fa = runner_facts(rn);
	struct plan *fresh = run_check_cancel(*shown, &fa);

	for (size_t i = 0; i < fresh->n_findings; i++) {
		if (!plan_has_kind(*shown, fresh->findings[i].kind)) {
			plan_free(shown);
			*shown = fresh;
			return GATE_CHANGED;
		}
	}
	plan_free(&fresh);
	return GATE_OK;
}

enum gate_verdict runner_confirm_cancel(
	struct runner *rn, struct plan **shown, const char *id, struct err *err)
{
	struct run_order all = { .verb = ORDER_CANCEL };

	if (runner_accept_cancel(rn, shown) != GATE_OK)
		return GATE_CHANGED;
	if (*id != '\0' ? runner_order(rn, id, &all, err) : runner_cancel(rn, *shown, err))
		return GATE_OK;
	return GATE_REFUSED;
}

bool runner_withdraw(struct runner *rn)
{
	bool has_withdrawn = false;

	for (size_t i = 0; i < rn->n_slots; i++)
		has_withdrawn |= wait_give_up(rn, rn->slots[i]);
	runner_publish(rn, NULL);
	return has_withdrawn;
}

const char *runner_save_report(
	struct runner *rn, const char *id, const struct strbuf *text, struct err *err)
{
	struct run_slot *slot = folder_find(rn, id);
	char path[PATH_MAX];

	if (slot == NULL) {
		err_set(err, ERR_NOT_FOUND, "run %s no longer exists", id);
		return NULL;
	}
	if (!teamfile_save(slot_sibling(slot, REPORT_SUFFIX, path), text, err))
		return NULL;
	if (slot->report_path == NULL)
		slot->report_path = mem_strdup(path);
	for (size_t i = 0; i < rn->list.n; i++)
		if (rn->list.v[i].id == slot->id)
			rn->list.v[i].report_path = slot->report_path;
	return slot->report_path;
}
