/* SPDX-License-Identifier: Apache-2.0 */
/* Cancels the selected moves, a run or all moves. Only the partitions on the page take part. */
#include "ui/runs/runs.h"

#include "core/change/unsent.h"

enum { CHECKS_PER_MS = 20 }; /* partitions, on average, so that a large run delays no key */

/* The selected rows, the move, or the rest of the run. Not all of them need to be moving. */
static struct plan *partitions_here(struct console *co)
{
	struct run_form *form = &co->runs->form;
	const struct move *mv = runs_move_here(co);
	const struct run_entry *entry = runs_entry_here(co);
	struct row_places rows = console_selection(co);
	struct plan *plan = plan_new();

	if (console_where(co) & IN_SELECTING) {
		for (size_t i = 0; i < rows.n; i++)
			plan_set(plan,
				&(struct plan_entry){
					rows.v[i].topic, .partition = rows.v[i].partition });
	} else if (mv && move_is_active(mv)) {
		plan_set(plan, &(struct plan_entry){ mv->topic, .partition = mv->partition });
	} else if (!(console_where(co) & IN_FOLLOWING) && run_entry_is_open(entry)) {
		str_printf(form->cancel_run, sizeof(form->cancel_run), "%s", entry->id);
		for (size_t i = 0; i < entry->run->n_parts; i++)
			if (entry->run->parts[i].state < PART_DONE)
				plan_append(plan, &entry->run->parts[i].target);
	}
	return plan;
}

#define NOTHING_MOVES "Nothing to cancel: no move is in progress here."

/* Also true for a partition that waits in a run. */
static bool row_has_move(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct move *mv = runs_move_here(co);

	if (console_where(co) & IN_FOLLOWING)
		return mv && move_is_active(mv);
	struct row_places rows = selection_places(sc->view, screen_key(sc), co->ar);
	struct run_facts fa = runner_facts(co->world.runner);
	struct plan *row = plan_new();

	if (rows.n > 0)
		plan_set(
			row, &(struct plan_entry){ rows.v->topic, .partition = rows.v->partition });
	struct plan *cancel = run_check_cancel(row, &fa);
	bool has_move = cancel->n > 0 || plan_has_error(cancel);

	plan_free(&cancel);
	plan_free(&row);
	return has_move;
}

const char *runs_cancel_all_obstacle(const struct console *co)
{
	if (moves_totals(co->world.moves)->n_active > 0 || run_entry_open_at(co->runs->list, 0))
		return NULL;
	return NOTHING_MOVES;
}

const char *runs_cancel_obstacle(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (screens_top(&co->st)->view->selection.n > 0)
		return runs_cancel_all_obstacle(co);
	if (!(console_where(co) & IN_ANY_RUN))
		return row_has_move(co) ? NULL : NOTHING_MOVES;
	if (!run_entry_is_open(entry))
		return NOTHING_MOVES;
	if (entry->run->by_state[PART_WAITING] + run_count_started(entry->run) > 0)
		return NULL;
	if (entry->held != HELD_BY_NONE)
		return NOTHING_MOVES;
	return arena_printf(co->ar, "No move is left to cancel. %s",
		run_keys_text(entry->run, session_cluster(co->ss), co->ar));
}

static void check_again(struct console *co)
{
	struct run_ui *ru = co->runs;
	const struct plan *offer = ru->cancel.offer;
	struct run_facts fa = runner_facts(co->world.runner);

	plan_free(&ru->form.cancel);
	ru->form.cancel = run_check_cancel(offer, &fa);
	/* Only the check of all moves has this finding. */
	for (size_t i = 0; i < offer->n_findings; i++)
		if (str_same(offer->findings[i].kind, "unlisted-moves"))
			plan_add_finding(ru->form.cancel, &offer->findings[i]);
	ru->form.n_ended = ru->cancel.n_at_first - ru->form.cancel->n;
	ids_add(&ru->cancel.counts,
		(int32_t)run_count_cancellable(ru->form.cancel, &co->world.facts));
	ru->cancel.next_check.ms = session_mono(co->ss).ms + (dur_ms)offer->n / CHECKS_PER_MS;
}

void runs_follow_cancel(struct console *co)
{
	bool is_due = session_mono(co->ss).ms >= co->runs->cancel.next_check.ms;

	if (is_due && screens_top(&co->st)->type == &cancel_page)
		check_again(co);
}

void runs_offer_cancel(struct console *co, bool wants_all)
{
	struct run_form *form = &co->runs->form;
	struct run_facts fa = runner_facts(co->world.runner);
	struct plan *partitions;

	form->cancel_run[0] = '\0';
	form->cancels_all = wants_all;
	form->shows_command = false;
	partitions = wants_all ? NULL : partitions_here(co);
	plan_free(&co->runs->cancel.offer);
	co->runs->cancel.offer = run_check_cancel(partitions, &fa);
	co->runs->cancel.n_at_first = co->runs->cancel.offer->n;
	ids_fini(&co->runs->cancel.counts);
	check_again(co);
	if ((console_where(co) & IN_SELECTING) && partitions && partitions->n > form->cancel->n)
		console_say(co, false, "Left out: %s without a move.",
			str_counted(co->ar, partitions->n - form->cancel->n, "selected partition"));
	plan_free(&partitions);
	if (form->cancel->n > 0 || plan_has_error(form->cancel))
		screens_push(&co->st, &cancel_page, NULL, fa.now);
	else
		console_say(co, false, NOTHING_MOVES);
}

static bool cancel(struct console *co, const char *text, struct err *err);

static void ask(struct console *co, const char *typed, enum gate_verdict verdict)
{
	console_ask(co,
		(struct ui_question){
			"Type how many partitions to cancel: ", "Esc leaves the moves as they are.",
			.answer = cancel, .must_be_typed = true },
		typed);
	if (verdict == GATE_CHANGED)
		err_set(&co->mistake, ERR_REFUSED, "%s",
			UNSENT(.event = "The check has a new finding",
				.advice = "Read it, then confirm."));
}

/* Moves end while the operator types, so an earlier and larger count confirms the rest too. */
static bool is_confirmed(const struct ids *counts, const char *text, size_t n, struct err *err)
{
	for (uint32_t i = 0; i < counts->n; i++) {
		size_t shown = (size_t)counts->v[i];

		if (shown > n && console_is_count(text, shown, NULL))
			return true;
	}
	return console_is_count(text, n, err);
}

static bool cancel(struct console *co, const char *text, struct err *err)
{
	struct run_ui *ru = co->runs;
	enum gate_verdict verdict;

	check_again(co);
	size_t n = run_count_cancellable(ru->form.cancel, &co->world.facts);

	if (n == 0) {
		console_say(co, true, "%s", UNSENT(.event = "No move can be cancelled now"));
		return true;
	}
	if (!is_confirmed(&ru->cancel.counts, text, n, err))
		return false;
	verdict = runner_confirm_cancel(
		co->world.runner, &ru->cancel.offer, ru->form.cancel_run, err);
	if (verdict == GATE_CHANGED) {
		ask(co, text, verdict);
		return true;
	}
	if (verdict == GATE_OK)
		console_say(
			co, false, "Cancel requested for %s.", str_counted(co->ar, n, "partition"));
	else
		console_say(co, true, "%s", err->text);
	const struct run_entry *owner = plan_owner(ru->list, ru->form.cancel);

	if (owner)
		runs_tie_message(co, owner->id);
	runs_changed(co);
	screens_pop(&co->st, session_now(co->ss));
	if (verdict == GATE_OK && !ru->form.cancels_all && (console_where(co) & IN_SELECTING))
		console_select_none(co);
	return true;
}

const char *runs_confirm_obstacle(const struct console *co)
{
	if (run_count_cancellable(co->runs->form.cancel, &co->world.facts) == 0)
		return "Nothing can be cancelled.";
	return NULL;
}

void runs_ask_cancel(struct console *co)
{
	check_again(co);
	ask(co, "", runner_accept_cancel(co->world.runner, &co->runs->cancel.offer));
}
