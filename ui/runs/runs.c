/* SPDX-License-Identifier: Apache-2.0 */
/* Says when a run has ended, can be resumed, or is left unfinished. */
#include <stdio.h>
#include <string.h>

#include "app/exit.h"
#include "core/run/unmet.h"
#include "ui/console/status.h"
#include "ui/runs/runs.h"
#include "ui/terminal/term.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_report.h"

void runs_init(struct console *co)
{
	struct run_ui *ru = mem_zalloc(sizeof(*ru));

	ru->list = runner_list(co->world.runner);
	ru->driven = map_new();
	ru->offered = map_new();
	co->runs = ru;
	co->world.facts.run_form = &ru->form;
}

void runs_fini(struct console *co)
{
	struct run_ui *ru = co->runs;

	run_free(&ru->form.run);
	plan_free(&ru->form.findings);
	plan_free(&ru->form.cancel);
	plan_free(&ru->cancel.offer);
	ids_fini(&ru->cancel.counts);
	map_free(&ru->driven, NULL);
	map_free(&ru->offered, NULL);
	mem_free(&co->runs);
}

const char *runs_refusal(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);

	if (kafka_lacks_move_api(cl))
		return "kafops runs plans from Kafka 2.4 on.";
	if (session_replay(co->ss).is_replay) /* with --operate, the runner refuses the last step */
		return co->opt->operate ? NULL : "Read-only: this is a recording.";
	if (!co->opt->policy.operate)
		return "Read-only: start with --operate.";
	return status_operates(cl, &co->opt->policy)
		? NULL
		: "Read-only: the cluster id isn't the one in the profile.";
}

bool runs_may_write(struct console *co)
{
	const char *refusal = runs_refusal(co);

	if (refusal)
		console_say(co, true, "%s", refusal);
	return !refusal;
}

static const char *key_here(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return sc->view->arg ? sc->view->arg : screen_key(sc);
}

const struct move *runs_move_here(const struct console *co)
{
	return console_where(co) & IN_FOLLOWING ? moves_find(co->world.moves, key_here(co)) : NULL;
}

const struct run_entry *runs_entry_here(const struct console *co)
{
	const struct run_list *list = co->runs->list;
	const struct move *mv = runs_move_here(co);

	if (!(console_where(co) & IN_FOLLOWING))
		return run_entry_named(list, key_here(co));
	if (mv && (move_is_active(mv) || !run_entry_open_at(list, 0)))
		return move_owner(list, mv);
	return run_entry_open_at(list, 1) ? NULL : run_entry_open_at(list, 0);
}

void runs_toggle_command(struct console *co)
{
	co->runs->form.shows_command = !co->runs->form.shows_command;
	tablewin_reset(&screens_top(&co->st)->tw);
}

void runs_open(struct console *co, const char *id)
{
	wall_ms now = session_now(co->ss);

	if (screens_pop_to(&co->st, &progress_page, now)) {
		if (str_same(key_here(co), id))
			return;
		screens_pop(&co->st, now); /* so that q doesn't lead through the other run */
	}
	screens_push(&co->st, &progress_page, id, now);
}

bool runs_open_driven(struct console *co, const char *id)
{
	const struct run_entry *entry, *best = NULL;

	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (entry->held != HELD_BY_NONE &&
			(!best || str_same(entry->id, id) ||
				(entry->held == HELD_BY_US && !str_same(best->id, id))))
			best = entry;
	if (!best)
		return false;
	console_change_away(co);
	if (str_same(best->id, id))
		console_view(co, &progress_page);
	else
		console_open(co, &progress_page, best->id);
	return true;
}

/* ---- news ---- */

/* Changes with the state of the run. 0: our request is pending. */
static uint64_t fact_of(const struct run_entry *entry)
{
	if (entry && entry->has_orders)
		return 0;
	if (!run_entry_is_open(entry))
		return 1;
	return (2 + (uint64_t)entry->run->mode) << 8 | entry->held << 1 | entry->is_stalled;
}

void runs_tie_message(struct console *co, const char *id)
{
	struct run_ui *ru = co->runs;

	str_printf(ru->said.text, sizeof(ru->said.text), "%s", co->message);
	str_printf(ru->said.id, sizeof(ru->said.id), "%s", id);
	ru->said.fact = fact_of(run_entry_named(ru->list, id));
	ru->said.is_offer = false;
}

static const char *offer_text(struct console *co, const struct run_entry *entry)
{
	return arena_printf(co->ar, "Run %s is %s: %s. Press 7 to %s it.",
		run_entry_name(entry, co->ar), run_entry_state(entry).text,
		run_done_text(entry->run, session_cluster(co->ss), co->ar),
		runs_refusal(co) || entry->is_stalled ? "see" : "resume");
}

static void say_offer(struct console *co, const struct run_entry *entry)
{
	console_say(co, true, "%s", offer_text(co, entry));
	runs_tie_message(co, entry->id);
	co->runs->said.is_offer = true;
}

static void review_message(struct console *co)
{
	struct run_ui *ru = co->runs;
	const struct run_entry *entry = run_entry_named(ru->list, ru->said.id);
	bool is_on_screen = co->message[0] && str_same(co->message, ru->said.text);

	if (!ru->said.id[0])
		return;
	if (fact_of(entry) == ru->said.fact) {
		/* Kafka finishes moves without the run. */
		if (is_on_screen && ru->said.is_offer &&
			(co->dirty || session_changes(co->ss).bits) &&
			!str_same(co->message, offer_text(co, entry))) {
			bool was_shown = co->is_shown;

			say_offer(co, entry);
			co->is_shown = was_shown;
		}
		return;
	}
	if (ru->said.fact == 0 && entry && entry->refusal) {
		console_say(co, true, "%s", entry->refusal);
		runs_tie_message(co, entry->id);
	} else if (ru->said.fact == 0) {
		ru->said.fact = fact_of(entry);
	} else {
		if (is_on_screen)
			co->message[0] = '\0';
		if (ru->said.is_offer)
			map_remove(ru->offered, ru->said.id);
		ru->said.id[0] = '\0';
		co->dirty = true;
	}
}

/* The first thing that the run leaves to the operator, after a space; or "". */
static const char *unmet_text(struct console *co, const struct run *run)
{
	struct plan *unmet = run_unmet(run, session_cluster(co->ss));
	const char *text = "";

	if (unmet->n_findings > 0)
		text = arena_printf(co->ar, " %s", run_finding_text(unmet->findings, co->ar));
	if (unmet->n_findings > 1)
		text = arena_printf(
			co->ar, "%s The report has %zu more.", text, unmet->n_findings - 1);
	plan_free(&unmet);
	return text;
}

static bool shows_page_of(const struct console *co, const struct run_entry *entry)
{
	const struct screen *sc = screens_main(&co->st);

	return sc->type == &progress_page && str_same(sc->view->arg, entry->id);
}

static void announce_end(struct console *co, const struct run_entry *entry)
{
	struct cell state = run_entry_state(entry);
	const char *text = run_ended_text(entry, co->ar);
	const char *path, *unmet;
	struct err err = { 0 };
	SCOPED_STRBUF(report);

	if (!entry->run || entry->error) {
		console_say(co, true, "%s %s", text, why_text(entry->error));
		return;
	}
	run_report(entry, co->runs->list->options, session_cluster(co->ss), true, &report);
	path = runner_save_report(co->world.runner, entry->id, &report, &err);
	unmet = unmet_text(co, entry->run);
	bool is_bad = *unmet || state.style == CELL_WRONG;

	if (!path)
		console_say(co, true, "%s%s Can't save the report: %s", text, unmet, err.text);
	else if (shows_page_of(co, entry))
		console_say(co, is_bad, "%s%s", text, unmet);
	else
		console_say(co, is_bad, "%s%s Report: %s", text, unmet, path);
}

static void offer_resume(struct console *co, const struct run_entry *entry)
{
	struct map *offered = co->runs->offered;

	if ((entry->held != HELD_BY_NONE && !entry->is_stalled) || map_find(offered, entry->id) ||
		console_is_unread(co))
		return;
	map_set(offered, entry->id, offered);
	say_offer(co, entry);
}

static void announce(struct console *co)
{
	struct run_ui *ru = co->runs;

	review_message(co);
	for (size_t i = 0; i < ru->list->n; i++) {
		const struct run_entry *entry = &ru->list->v[i];

		if (entry->held == HELD_BY_US) {
			map_set(ru->driven, entry->id, ru);
			map_set(ru->offered, entry->id, ru);
		} else if (map_remove(ru->driven, entry->id)) {
			announce_end(co, entry);
			runs_tie_message(co, entry->id);
		} else if (run_entry_is_open(entry)) {
			offer_resume(co, entry);
		}
	}
}

void runs_changed(struct console *co)
{
	announce(co);
	co->world.facts.versions.runs++;
	co->runs->plan_version = 0;
	co->dirty = true;
}

void runs_follow(struct console *co)
{
	if (co->world.changed & WORLD_RUNS)
		runs_changed(co);
	else
		announce(co); /* an offer may have waited for another message */
	term_set_stop_warning(
		runner_is_busy(co->world.runner) ? "\nkafops: " RUN_SUSPEND_WARNING "\n" : NULL);
	if (co->runs->quit_at.ms)
		co->quit = !runner_is_sending(co->world.runner) ||
			session_mono(co->ss).ms >= co->runs->quit_at.ms;
}

/* ---- quitting ---- */

static const char *after_quit(const struct run *run)
{
	if (run->mode == RUN_PAUSED)
		return "A paused run doesn't finish without kafops, but each copy still receives "
		       "about 1 MiB every 11 s.";
	if (run->mode == RUN_CANCELLING)
		return "The cancel isn't complete, and the throttles stay.";
	if (plan_is_paced(&run->settings.plan))
		return "Kafka finishes the moving partitions. No others start. kafops leaves the "
		       "lowest scheduled throttle, or the present one if that is lower.";
	return "Kafka finishes the moving partitions. No others start, and the throttles stay.";
}

static bool quit(struct console *co, const char *text, struct err *err)
{
	if (console_is_yes(text)) {
		runner_stop(co->world.runner);
		co->runs->quit_at.ms = session_mono(co->ss).ms + EXIT_WAIT_MS;
		console_say(co, false, "Quitting after the answer to the last request.");
	}
	return true;
}

void runs_quit(struct console *co)
{
	const struct run_entry *entry, *ours = NULL;

	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (entry->held == HELD_BY_US && (!ours || entry->run->mode == RUN_PAUSED))
			ours = entry;
	co->quit = !ours;
	if (ours)
		console_ask(co,
			(struct ui_question){ "Quit anyway? (yes or no) ",
				arena_printf(co->key_ar,
					"Run %s isn't finished. %s The next start offers to resume "
					"it.",
					run_entry_name(ours, co->ar), after_quit(ours->run)),
				.answer = quit },
			"");
}

void runs_report_unfinished(const struct console *co)
{
	const struct run_entry *entry;

	if (runner_withdraw(co->world.runner) && !term_is_lost())
		fputs("kafops: your last request is withdrawn, because the run's process hasn't "
		      "taken it.\n",
			stderr);
	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (entry->held == HELD_BY_US && !term_is_lost()) {
			const char *throttle = run_left_throttle_text(entry, co->ar);

			fprintf(stderr,
				"kafops: run %s isn't finished: %s.\n%s\n%s%s"
				"Resume it in view 7, or with: %s%s\n",
				entry->id,
				run_done_text(entry->run, session_cluster(co->ss), co->ar),
				after_quit(entry->run), throttle ? throttle : "",
				throttle ? "\n" : "",
				run_command(entry, co->runs->list->options,
					"--operate --execute --resume", co->ar),
				run_resume_options(entry->run));
		}
}
