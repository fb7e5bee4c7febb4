/* SPDX-License-Identifier: Apache-2.0 */
/* Throttle, pause, resume and stop. Only a request with a risk needs a "yes". */
#include "base/oddchar.h"
#include "core/change/move_commands.h"
#include "core/change/unsent.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "ui/runs/runs.h"
#include "view/runs/run_report.h"

static const struct {
	const char *question, *message;
} verbs[] = {
	[ORDER_THROTTLE] = { NULL, "New throttle requested." },
	[ORDER_DIR_THROTTLE] = { NULL, "New throttle requested." },
	[ORDER_PAUSE] = { NULL, "Pause requested. The run doesn't finish until you resume it." },
	[ORDER_CONTINUE] = { "Resume it anyway? (yes or no) ", "Requested to resume the run." },
	[ORDER_STOP] = { "Stop it? (yes or no) ",
		"Stop requested. The partitions that are moving will finish." },
	[ORDER_CANCEL_FULL] = { "Cancel these copies? (yes or no) ", "Cancel requested." },
	[ORDER_CLOSE] = { "Close it? (yes or no) ", "Requested to close the run." },
	[ORDER_SAME_TOPICS] = { "Are they the same topics? (yes or no) ",
		"Confirmed the run's topics." },
	[ORDER_TIMETABLE] = { "timetable: ", "New timetable requested." },
	[ORDER_GIVE_WAY] = { "give way to: ", "Requested a change of the groups to give way to." },
};

/* Resuming overrides no gate, and finishes an interrupted cancel. */
static bool only_resumes(const struct run_entry *entry)
{
	if (run_needs_continue(entry->run))
		return false;
	return entry->held == HELD_BY_NONE ||
		(run_entry_allows_takeover(entry) && entry->run->mode != RUN_STOPPING);
}

static bool send_order(struct console *co, struct run_order order)
{
	enum run_verb verb = order.verb;
	struct run_ui *ru = co->runs;
	const struct run_entry *entry = run_entry_named(ru->list, ru->subject);
	bool resumes = verb == ORDER_CONTINUE && run_entry_is_open(entry) && only_resumes(entry);
	struct err err = { 0 };
	bool resumes_first = verb == ORDER_SAME_TOPICS && run_entry_is_open(entry) &&
		entry->held == HELD_BY_NONE;
	bool is_sent =
		!(resumes || resumes_first) || runner_resume(co->world.runner, ru->subject, &err);

	if (is_sent && !resumes)
		is_sent = runner_order(co->world.runner, ru->subject, &order, &err);
	console_say(co, !is_sent, "%s", is_sent ? verbs[verb].message : err.text);
	runs_tie_message(co, ru->subject);
	ru->said.awaits_order = is_sent && !resumes && verb <= ORDER_CONTINUE;
	ru->said.order = (struct run_order){ .verb = verb, .rate = order.rate };
	runs_changed(co);
	return is_sent;
}

/* Returns the open run that a key applies to, and keeps it for the answer. */
static const struct run_entry *choose_run(struct console *co, enum run_verb verb)
{
	struct run_ui *ru = co->runs;
	const struct run_entry *entry = runs_entry_here(co);

	str_printf(ru->subject, sizeof(ru->subject), "%s", entry->id);
	ru->verb = verb;
	return entry;
}

static const char *driver_text(const struct run_entry *entry, struct arena *ar)
{
	const char *name = run_entry_name(entry, ar);

	if (run_entry_allows_takeover(entry))
		return arena_printf(ar, "A new process takes over run %s, because %s can't act.",
			name, entry->holder);
	if (entry->held == HELD_BY_US)
		return "";
	if (entry->held == HELD_BY_NONE)
		return arena_printf(ar, "A new process takes over run %s.", name);
	return arena_printf(ar, "The request goes to %s, which drives run %s.",
		entry->holder ? entry->holder : "another process", name);
}

static bool confirm_order(struct console *co, const char *text, struct err *err)
{
	if (console_is_yes(text))
		send_order(co, (struct run_order){ .verb = co->runs->verb });
	else
		console_say(co, false, "%s", UNSENT(.event = NULL));
	return true;
}

/* Another process knows the topics that it has seen itself, so its run file decides. */
static bool needs_confirmation(const struct console *co, const struct run_entry *entry)
{
	return entry->held == HELD_BY_NONE
		? run_unidentified(entry->run, session_cluster(co->ss)) != NULL
		: run_awaits_confirmation(entry->run);
}

void runs_steer(struct console *co, enum run_verb verb)
{
	const struct run_entry *entry = choose_run(co, verb);
	const struct driver_status *status = run_entry_status(entry);
	const char *help = driver_text(entry, co->key_ar);

	if (verb == ORDER_CONTINUE && needs_confirmation(co, entry)) {
		verb = co->runs->verb = ORDER_SAME_TOPICS;
		help = arena_printf(co->key_ar, RUN_UNCONFIRMED " %s", help);
	}
	if (verb == ORDER_CLOSE)
		help = arena_printf(co->key_ar, "Left: %s. " RUN_CLOSE_EFFECT,
			run_left_text(entry->run, session_cluster(co->ss), co->ar));
	if (verb == ORDER_CANCEL_FULL)
		help = arena_printf(co->key_ar,
			"Partitions that copy into a full disk keep their original replicas. %s"
			"After a cancelled move between log dirs, retention and compaction stay "
			"off for that replica until its broker restarts. %s",
			!behaviour_of(session_cluster(co->ss))->may_keep_cancelled
				? ""
				: "On Kafka 2.6.0 to 3.4.0 this frees no space. ",
			help);
	bool is_plain_resume =
		verb == ORDER_CONTINUE && (entry->run->mode != RUN_ACTIVE || only_resumes(entry));

	if (verb == ORDER_CONTINUE && !is_plain_resume) {
		help = arena_printf(co->key_ar, "%s %s",
			run_blocking_group(entry->run) &&
					(!status || !status->has_closed_gate ||
						status->is_giving_way)
				? "The run will ignore the groups that are behind, and its "
				  "throttle will rise."
				: "More partitions will start, despite the problem that the run is "
				  "waiting for.",
			help);
	}
	/* A second order would find the run active, and open its gates. */
	bool needs_no_question = is_plain_resume && !entry->has_orders;

	if (*help && verbs[verb].question && !needs_no_question)
		console_ask(co,
			(struct ui_question){ verbs[verb].question, help, .answer = confirm_order },
			"");
	else
		send_order(co, (struct run_order){ .verb = verb });
}

/* ---- the throttle ---- */

/* The rate between log dirs follows the other rate as long as both are equal. */
static bool set_run_throttle(struct console *co, const char *text, struct err *err)
{
	const struct run_ui *ru = co->runs;
	const struct run_entry *entry = run_entry_named(ru->list, ru->subject);
	bool sets_both = ru->verb == ORDER_THROTTLE && run_entry_is_open(entry) &&
		entry->run->settings.plan.throttle == entry->run->settings.plan.dir_throttle;
	int64_t rate;

	if (!plan_input_rate(text, &rate, err))
		return false;
	if (send_order(co, (struct run_order){ ru->verb, .rate = rate }) && sets_both)
		send_order(co, (struct run_order){ ORDER_DIR_THROTTLE, .rate = rate });
	return true;
}

static bool set_move_throttle(struct console *co, const char *text, struct err *err)
{
	const struct move *mv = moves_find(co->world.moves, co->runs->subject);
	struct command *cm;
	int64_t rate;

	if (!plan_input_rate(text, &rate, err))
		return false;
	if (!mv || !move_is_active(mv))
		return err_set(err, ERR_NOT_FOUND, "%s",
			UNSENT(.event = "The move has ended", .advice = "Press Esc."));
	cm = command_throttle_moves(session_cluster(co->ss),
		&(struct replica_name){ mv->topic, mv->partition, mv->broker }, 1,
		(struct move_rates){ .between_brokers = rate, .between_dirs = rate }, err);
	if (cm)
		console_change_begin(co, cm, ACTION_RUN_THROTTLE);
	return cm != NULL;
}

/* Typing replaces the proposal. It has four digits, because rounding would change the step. */
static void propose(struct console *co, struct ui_question question, int64_t rate, int quarters)
{
	static const char *const units[] = { "B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB" };
	double value = (double)rate * (4 + quarters) / 4;
	bool has_proposal = quarters != 0 && value >= 1 && rate < INT64_MAX;
	size_t unit = 0;

	for (; value >= 1024; unit++)
		value /= 1024;
	console_ask(co, question,
		has_proposal ? arena_printf(co->key_ar, unit > 0 ? "%.4g%s/s" : "%.0f%s/s", value,
				       units[unit])
			     : "");
	co->pr.is_proposed = has_proposal;
}

static bool step_again(struct console *co, int32_t key)
{
	enum action action = keymap_find(IN_STEERING, key);
	struct err err = { 0 };
	int64_t rate;

	if ((action != ACTION_RUN_FASTER && action != ACTION_RUN_SLOWER) ||
		!plan_input_rate(co->pr.le.text, &rate, &err) || rate == 0)
		return false;
	propose(co, co->question, rate, action == ACTION_RUN_FASTER ? 1 : -1);
	return true;
}

/* Without a throttle, a quarter less refers to the fastest broker. 0: unknown. */
static int64_t fastest_rate(struct console *co, const struct run_entry *entry, bool is_between_dirs)
{
	struct run_lanes lanes;
	int64_t most = 0;

	progress_by_broker(co->world.moves, entry, session_now(co->ss), &lanes, co->ar);
	for (size_t i = 0; i < lanes.n; i++)
		if (lanes.v[i].is_between_dirs == is_between_dirs && lanes.v[i].rate > most)
			most = lanes.v[i].rate;
	return most;
}

static void ask_move_throttle(struct console *co, const struct move *mv, int quarters)
{
	str_printf(co->runs->subject, sizeof(co->runs->subject), "%s", mv->key);
	propose(co,
		(struct ui_question){ "throttle: ",
			"No known run has started this move. Type a rate (50MiB/s) or none. The "
			"next page shows which settings would change.",
			.answer = set_move_throttle, .take_key = step_again },
		mv->throttle, quarters);
}

void runs_ask_throttle(struct console *co, int quarters)
{
	const struct move *mv = runs_move_here(co);
	const struct run_entry *entry;
	bool is_between_dirs;
	int64_t rate;

	if (mv && move_is_active(mv) && !runs_entry_here(co)) {
		ask_move_throttle(co, mv, quarters);
		return;
	}
	entry = choose_run(co, ORDER_THROTTLE);
	is_between_dirs = (mv && move_is_active(mv) && move_is_between_dirs(mv)) ||
		!run_has_copy(entry->run, COPY_BETWEEN_BROKERS);
	co->runs->verb = is_between_dirs ? ORDER_DIR_THROTTLE : ORDER_THROTTLE;
	rate = is_between_dirs ? entry->run->settings.plan.dir_throttle
			       : entry->run->settings.plan.throttle;
	if (rate == 0 && quarters < 0)
		rate = fastest_rate(co, entry, is_between_dirs);
	propose(co,
		(struct ui_question){
			is_between_dirs ? "throttle between log dirs: " : "throttle: ",
			arena_printf(co->key_ar,
				"The run's throttle is %s. Type a rate (50MiB/s) %s %s",
				run_throttle_text(entry->run, co->ar),
				is_between_dirs || !plan_is_paced(&entry->run->settings.plan)
					? "or none."
					: entry->run->settings.plan.timetable
					? "for the time outside the timetable's hours. H changes "
					  "the timetable."
					: "for the time when no group is behind.",
				driver_text(entry, co->ar)),
			.answer = set_run_throttle, .take_key = step_again },
		rate, quarters);
}

/* ---- a throttle that varies ---- */

static bool set_run_pacing(struct console *co, const char *text, struct err *err)
{
	struct run_order order = { co->runs->verb, .text = plan_input_pacing(text) };
	bool is_timetable = order.verb == ORDER_TIMETABLE;

	if (!plan_read_pacing(
		    is_timetable ? order.text : NULL, is_timetable ? NULL : order.text, err))
		return oddchar_explain(text, err);
	send_order(co, order);
	return true;
}

void runs_steer_pacing(struct console *co, enum run_verb verb)
{
	const struct run_entry *entry = choose_run(co, verb);
	const struct plan_settings *settings = &entry->run->settings.plan;
	const char *present = verb == ORDER_TIMETABLE ? settings->timetable : settings->give_way;
	const char *help = verb == ORDER_TIMETABLE
		? "Type hours and rates, such as 22:00-06:00=200MB,Sat-Sun=200MB, or none. The "
		  "first match counts. At other times, the throttle applies."
		: "Type groups and how far they may be behind, such as billing,audit.*=2m, or "
		  "none. Beyond that, the run starts nothing and lowers its throttle.";

	co->runs->verb = verb;
	console_ask(co,
		(struct ui_question){ verbs[verb].question,
			arena_printf(co->key_ar, "%s %s", help, driver_text(entry, co->key_ar)),
			.answer = set_run_pacing },
		present ? present : "");
}
