/* SPDX-License-Identifier: Apache-2.0 */
/* Waits until another process has carried out our orders, and steps in if it can't. */
#include "runner_parts.h"

enum { PATIENCE_MS = 30000 }; /* without --timeout */

static void advance(struct holder_wait *wait, enum wait_event event)
{
	wait->state = wait_after(wait->state, event);
}

/* Also forgets the orders and the obstacle of the earlier wait. */
static void restart(struct holder_wait *wait, enum wait_event event)
{
	*wait = (struct holder_wait){ .state = wait_after(wait->state, event) };
}

static void renew_patience(const struct runner *rn, struct run_slot *slot)
{
	slot->wait.until = runner_after(rn, rn->opt->timeout > 0 ? rn->opt->timeout : PATIENCE_MS);
}

void wait_begin(struct runner *rn, struct run_slot *slot, const struct run_order *order)
{
	struct holder_wait *wait = &slot->wait;
	bool changes_rates = order && run_verb_changes_rates(order->verb);
	bool ends_moves =
		order && (order->verb == ORDER_CANCEL || order->verb == ORDER_CANCEL_FULL);

	advance(wait, order ? WAIT_ON_ORDER_GIVEN : WAIT_ON_RESUME_REQUESTED);
	wait->needs_throttles |= changes_rates || (!ends_moves && slot->run->n_rates > 0);
	wait->is_halting |= order && order_halts_run(order);
	err_init(&slot->refusal);
	renew_patience(rn, slot);
	rn->has_news = true;
}

void wait_for_successor(struct runner *rn, struct run_slot *slot)
{
	restart(&slot->wait, WAIT_ON_RUN_LOST);
	renew_patience(rn, slot);
}

static void end_wait(struct runner *rn, struct run_slot *slot)
{
	if (slot->wait.rights_asked.ms != 0)
		session_ask_rights(rn->op->ss, NULL, 0);
	restart(&slot->wait, WAIT_ON_END);
	rn->has_news = true;
}

/* ---- the end without an effect ---- */

static void put_causes(struct strbuf *out, const struct run_slot *slot)
{
	const struct err *obstacle = &slot->wait.obstacle;

	if (slot->is_stalled)
		strbuf_printf(out, " " RUN_DRIVER_STALLED ".", slot->holder);
	else if (slot->posted_texts != NULL && slot->posted.blocker != NULL)
		strbuf_printf(out, " %s", slot->posted.blocker);
	if (obstacle->code != ERR_NONE)
		strbuf_printf(out, " This process can't take over: %s.", obstacle->text);
}

bool wait_give_up(struct runner *rn, struct run_slot *slot)
{
	if (slot->wait.state == WAIT_NONE)
		return false;
	bool is_withdrawn = orders_withdraw(rn, slot);
	SCOPED_STRBUF(text);

	if (is_withdrawn)
		strbuf_printf(&text, "The request is withdrawn, because %s didn't take it.",
			slot->holder[0] != '\0' ? slot->holder : "the run's process");
	else if (slot->n_sent > 0)
		strbuf_printf(&text, "kafops can't withdraw the request, because %s is reading it.",
			slot->holder);
	else if (slot->wait.state == WAIT_FOR_RUN)
		strbuf_printf(
			&text, "Run %s isn't resumed, and stays with %s.", slot->id, slot->holder);
	else
		strbuf_printf(&text, RUN_ONLY_SAVED, slot->id);
	put_causes(&text, slot);
	err_set(&slot->refusal, ERR_TIMEOUT, "%s", text.s);
	slot->is_only_saved = !is_withdrawn && slot->wait.state != WAIT_FOR_RUN;
	if (slot->n_sent == 0) /* else the holder is reading them */
		end_wait(rn, slot);
	return is_withdrawn;
}

/* ---- the holder ---- */

/* The holder has exited before our orders were in force. */
static bool take_free_run(struct runner *rn, struct run_slot *slot)
{
	struct err why = { 0 };

	if (!hold_check_journal_file(&slot->wait.obstacle))
		return false;
	if (hold_take(rn, slot, 0, &why)) {
		if (slot->wait.state != WAIT_FOR_RUN)
			orders_hold_back(rn, slot, slot->wait.is_halting);
		return true;
	}
	if (why.code != ERR_REFUSED) {
		orders_withdraw(rn, slot);
		slot->refusal = why;
	}
	return false;
}

static void step_in(struct runner *rn, struct run_slot *slot)
{
	bool is_free = slot->holder[0] == '\0';

	if (slot->wait.state == WAIT_FOR_SUCCESSOR ||
		!(is_free ? take_free_run(rn, slot) : takeover_try(rn, slot)))
		return;
	advance(&slot->wait, WAIT_ON_RUN_TAKEN);
	slot->is_obeying = slot->run->has_open_order;
	orders_take(rn, slot);
	orders_take_answers(rn, slot);
}

static bool is_over(const struct runner *rn, const struct run_slot *slot)
{
	if (slot->n_sent > 0)
		return false;
	if (slot->refusal.code != ERR_NONE || !slot_is_open(slot) || slot_is_driven(slot))
		return true;
	return slot->wait.state != WAIT_FOR_RUN && !slot->run->has_open_order;
}

void wait_follow(struct runner *rn, struct run_slot *slot)
{
	struct holder_wait *wait = &slot->wait;
	size_t n_sent = slot->n_sent;

	if (wait->state == WAIT_NONE)
		return;
	orders_take_answers(rn, slot);
	/* The holder has saved the run before it removed the last order. */
	folder_refresh(rn, slot, n_sent > 0 && slot->n_sent == 0);
	bool is_starting = slot->posted_texts != NULL && slot->posted.is_reading &&
		!slot->posted.has_failed && !slot->is_stalled;

	if (is_starting)
		renew_patience(rn, slot);
	if (slot->lease == NULL && !is_over(rn, slot))
		step_in(rn, slot);
	if (!is_over(rn, slot)) {
		if (runner_until(rn, wait->until) == 0)
			wait_give_up(rn, slot);
		return;
	}
	end_wait(rn, slot);
}
