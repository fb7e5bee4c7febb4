/* SPDX-License-Identifier: Apache-2.0 */
/* Says when a run has ended, or can be resumed. */
#include <stdlib.h>
#include <string.h>

#include "core/run/alarm.h"
#include "core/run/unmet.h"
#include "ui/console/status.h"
#include "ui/runs/runs.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_report.h"

enum { OPENING_MS = 10000 }; /* after this time, the console has started, even without a cluster */
enum { PARTITIONS_PER_MS = 4 }; /* a run of 20,000 gets a new percentage every 5 s */

void runs_init(struct console *co)
{
	struct run_ui *ru = mem_zalloc(sizeof(*ru));

	ru->list = runner_list(co->world.runner);
	ru->may_open = !co->opt->view && co->opt->policy.operate;
	ru->form.lifetime = runs_lifetime_text(co);
	ru->form.has_own_folder = co->opt->runs_dir == NULL;
	ru->offered = map_new();
	ru->opened_at = session_now(co->ss);
	ru->last_end = ru->opened_at;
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
	if (!status_operates(cl, &co->opt->policy))
		return "Read-only: the cluster id isn't the one in the profile.";
	return NULL;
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

/* The highest rank is the run that the operator most likely means. */
static int rank_of(const struct console *co, const struct run_entry *entry, const char *last_shown)
{
	const struct run_ui *ru = co->runs;

	if (ru->said.is_offer && str_same(entry->id, ru->said.id))
		return 4;
	if (str_same(entry->id, last_shown))
		return 3;
	if (entry->held == HELD_BY_US)
		return 2;
	return entry->held == HELD_BY_OTHER || run_needs_person(entry);
}

bool runs_open_unfinished(struct console *co, const char *id)
{
	const struct run_entry *entry, *best = NULL;

	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (!best || rank_of(co, entry, id) > rank_of(co, best, id))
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

struct cell runs_state_or_percent(struct console *co, const struct run_entry *entry)
{
	struct cell state = run_entry_state(entry);
	struct run_ui *ru = co->runs;
	wall_ms now = session_now(co->ss);
	dur_ms age = llabs(now.ms - ru->percent.at.ms);

	if (state.style != CELL_BUSY || entry->run->mode != RUN_ACTIVE)
		return state;
	if (age >= (dur_ms)entry->run->n_parts / PARTITIONS_PER_MS ||
		!str_same(ru->percent.id, entry->id)) {
		struct progress pr = progress_of(co->world.moves, NULL, entry, now);

		str_printf(ru->percent.id, sizeof(ru->percent.id), "%s", entry->id);
		ru->percent.value = run_percent(entry->run, &pr);
		ru->percent.at = now;
	}
	return cell_of(CELL_BUSY, arena_printf(co->ar, "%d%%", ru->percent.value));
}

/* ---- news ---- */

/* Changes with the state of the run. 0: our request is pending. */
static uint64_t fact_of(const struct run_entry *entry)
{
	if (entry && entry->awaits_effect)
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
	ru->said.is_offer = ru->said.is_end = ru->said.awaits_order = false;
}

static bool shows_page_of(const struct console *co, const struct run_entry *entry)
{
	const struct screen *sc = screens_main(&co->st);

	return sc->type == &progress_page && str_same(sc->view->arg, entry->id);
}

/* The run's page names its keys itself, and 7 would leave it. */
static const char *offer_text(struct console *co, const struct run_entry *entry)
{
	const char *state = arena_printf(co->ar, "Run %s is %s: %s.", run_entry_name(entry, co->ar),
		run_entry_state(entry).text,
		run_done_text(entry->run, session_cluster(co->ss), co->ar));

	if (shows_page_of(co, entry))
		return state;
	return arena_printf(
		co->ar, "%s Press 7 to %s it.", state, runs_refusal(co) ? "see" : "resume");
}

static void say_offer(struct console *co, const struct run_entry *entry)
{
	console_say(co, true, "%s", offer_text(co, entry));
	runs_tie_message(co, entry->id);
	co->runs->said.is_offer = true;
}

static void say_effect(struct console *co, const struct run_entry *entry)
{
	if (run_follows_order(entry->run, &co->runs->said.order))
		console_say(co, false, "Your request is in force.");
	else
		console_say(co, true, "A later request has replaced yours.");
	runs_tie_message(co, entry->id);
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
		if (is_on_screen && ru->said.awaits_order && run_entry_is_open(entry))
			say_effect(co, entry);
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

const char *runs_last_warning(const struct run *run)
{
	const struct run_note *last = run->n_notes > 0 ? &run->notes[run->n_notes - 1] : NULL;

	return last && last->kind == NOTE_EVENT && last->severity > SEVERITY_INFO ? last->text
										  : NULL;
}

static void say_result(struct console *co, const struct run_entry *entry)
{
	const char *text = run_ended_text(entry, co->ar), *unmet = unmet_text(co, entry->run);
	bool is_bad = *unmet || run_entry_state(entry).style == CELL_WRONG;

	if (!entry->report_path)
		console_say(co, true, "%s%s Its report wasn't saved: %s", text, unmet,
			why_text(runs_last_warning(entry->run)));
	else if (shows_page_of(co, entry))
		console_say(co, is_bad, "%s%s", text, unmet);
	else
		console_say(co, is_bad, "%s%s Report: %s", text, unmet, entry->report_path);
}

static bool was_cut_short(const struct run_entry *entry)
{
	const struct run *run = entry->run;
	bool would_start_more = run->by_state[PART_WAITING] > 0 && run->mode != RUN_STOPPING;

	return run_entry_is_open(entry) && (would_start_more || run_count_started(run) > 0);
}

static void say_cut_short(struct console *co, const struct run_entry *entry)
{
	const char *warning = runs_last_warning(entry->run);
	const char *cause = warning ? arena_printf(co->ar, " Last warning: %s", warning) : "";

	console_say(co, true, "A run's process has ended.%s %s", cause, offer_text(co, entry));
}

/* The run's process has ended. */
static void announce_end(struct console *co, const struct run_entry *entry)
{
	if (!entry->run)
		console_say(
			co, true, "%s %s", run_ended_text(entry, co->ar), why_text(entry->error));
	else if (was_cut_short(entry))
		say_cut_short(co, entry);
	else
		say_result(co, entry);
	runs_tie_message(co, entry->id);
	co->runs->said.is_end = true;
	map_set(co->runs->offered, entry->id, co->runs);
	runner_mark_seen(co->world.runner, entry->id);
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

static bool may_replace_message(const struct console *co)
{
	bool is_about_run = co->message[0] && str_same(co->message, co->runs->said.text);

	return is_about_run ? !co->runs->said.is_end : !console_is_unread(co);
}

static void announce(struct console *co)
{
	struct run_ui *ru = co->runs;

	review_message(co);
	for (size_t i = 0; i < ru->list->n; i++) {
		const struct run_entry *entry = &ru->list->v[i];

		bool has_ended = entry->is_unseen && entry->held == HELD_BY_NONE;

		if (entry->held == HELD_BY_US && !entry->is_stalled)
			map_remove(ru->offered, entry->id);
		if (has_ended && may_replace_message(co))
			announce_end(co, entry);
		else if (!has_ended && run_entry_is_open(entry))
			offer_resume(co, entry);
	}
}

/*
 * A console with --operate opens on a run that was left running. A later run changes no view.
 * A read-only console may be a wall, where no key would lead back to the overview.
 */
static void open_detached(struct console *co)
{
	struct run_ui *ru = co->runs;
	const struct run_entry *entry;

	if (session_now(co->ss).ms - ru->opened_at.ms > OPENING_MS)
		ru->may_open = false;
	if (!ru->may_open || !cluster_was_read(session_cluster(co->ss)))
		return;
	for (size_t i = 0; (entry = run_entry_open_at(ru->list, i)); i++) {
		bool is_detached = entry->is_unseen && entry->held != HELD_BY_NONE;

		if (is_detached && entry->run->started_at.ms <= ru->opened_at.ms) {
			ru->may_open = false;
			console_open(co, &progress_page, entry->id);
			return;
		}
	}
}

/* Only the run's process has seen where the replicas are now. */
static void reread_after_end(struct console *co)
{
	struct run_ui *ru = co->runs;

	for (size_t i = 0; i < ru->list->n; i++) {
		const struct run *run = ru->list->v[i].run;

		if (run && run->ended_at.ms > ru->last_end.ms) {
			ru->last_end = run->ended_at;
			ru->sizes_from = session_mono(co->ss);
			session_need(co->ss, ru, (struct need){ .sizes_from = ru->sizes_from });
		}
	}
}

void runs_changed(struct console *co)
{
	struct err err = { 0 };

	if (!runner_hand_over(co->world.runner, &err))
		console_say(co, true, "%s", err.text);
	announce(co);
	reread_after_end(co);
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
	open_detached(co);
}
