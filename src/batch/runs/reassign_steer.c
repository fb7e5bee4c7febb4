/* SPDX-License-Identifier: Apache-2.0 */
/* The modes of `kafops reassign` for moves that have begun: --resume and --control. */
#include "app/world/loop.h"
#include "batch/configs.h"
#include "core/pattern/pattern.h"
#include "core/run/aftermath.h"
#include "core/run/part.h"
#include "core/run/unmet.h"
#include "core/throttles/lag_limit.h"
#include "core/throttles/throttle_effect.h"
#include "reassign.h"
#include "view/runs/run_report.h"

enum { ORDERS_MAX = 6 };

struct order_list {
	struct run_order v[ORDERS_MAX];
	size_t n;
};

static void add_pacing(struct order_list *orders, const struct options *opt, bool ends)
{
	if (opt->value[OPT_TIMETABLE] && ends == !opt->plan.timetable)
		orders->v[orders->n++] =
			(struct run_order){ ORDER_TIMETABLE, .text = opt->plan.timetable };
	if (opt->value[OPT_GIVE_WAY] && ends == !opt->plan.give_way)
		orders->v[orders->n++] =
			(struct run_order){ ORDER_GIVE_WAY, .text = opt->plan.give_way };
}

/* A timetable and giving way need a throttle, so they end before it and begin after it. */
static struct order_list orders_of(const struct options *opt)
{
	struct order_list orders = { 0 };

	if (opt->has_same_topics)
		orders.v[orders.n++].verb = ORDER_SAME_TOPICS;
	add_pacing(&orders, opt, true);
	if (opt->value[OPT_THROTTLE])
		orders.v[orders.n++] =
			(struct run_order){ .verb = ORDER_THROTTLE, .rate = opt->plan.throttle };
	if (opt->value[OPT_DIR_THROTTLE])
		orders.v[orders.n++] = (struct run_order){ .verb = ORDER_DIR_THROTTLE,
			.rate = opt->plan.dir_throttle };
	add_pacing(&orders, opt, false);
	if (opt->pauses || opt->stops)
		orders.v[orders.n++].verb = opt->pauses ? ORDER_PAUSE : ORDER_STOP;
	else if (opt->continues || opt->closes)
		orders.v[orders.n++].verb = opt->closes ? ORDER_CLOSE : ORDER_CONTINUE;
	return orders;
}

static bool give_orders(struct reassign *re, const char *id, struct err *err)
{
	struct order_list orders = orders_of(re->opt);

	for (size_t i = 0; i < orders.n; i++)
		if (!runner_order(re->runner, id, &orders.v[i], err))
			return false;
	return true;
}

static void note_timetable(struct reassign *re, const struct run *run)
{
	struct plan_settings settings = run->settings.plan;

	settings.timetable = re->opt->plan.timetable;
	struct timetable tt = plan_timetable(&settings, re->job->now);
	const char *unused = timetable_unused_text(&tt, re->ar);

	batch_note(re->job, "The hours count in the run's time zone, where it is now %s.",
		timetable_clock(&tt, re->job->now, re->ar));
	if (unused)
		batch_warn(re->job, "%s", unused);
	if (timetable_lowest(&tt) > 0 && timetable_lowest(&tt) < THROTTLE_FLOOR)
		batch_warn(re->job, "Kafka can't slow a copy below %s/s.",
			UNITS_BYTES(THROTTLE_FLOOR));
}

static void note_orders(struct reassign *re, const struct run *run)
{
	struct order_list orders = orders_of(re->opt);

	for (size_t i = 0; i < orders.n; i++)
		batch_note(re->job,
			re->opt->execute ? "The request to %s is in force." : "This would %s.",
			run_order_text(&orders.v[i], re->ar));
	const char *reading = lag_limit_reading(re->opt->plan.give_way, re->ar);

	if (reading)
		batch_note(re->job, "%s", reading);
	if (re->opt->plan.timetable)
		note_timetable(re, run);
	if (re->opt->value[OPT_THROTTLE] && !re->opt->value[OPT_TIMETABLE] &&
		run->settings.plan.timetable)
		batch_note(re->job,
			"That throttle applies only outside the hours of the timetable %s. To "
			"change it, use --timetable.",
			run->settings.plan.timetable);
}

static int show_dry_run(struct reassign *re, const struct run *run, const char *deed)
{
	reassign_add_run(re, run);
	batch_note(re->job, "Run %s, as last saved: %s. Left: %s.", run->id,
		run_report_counts(run, re->job->cl, re->ar),
		run_left_text(run, re->job->cl, re->ar));
	note_orders(re, run);
	if (re->opt->closes)
		batch_note(re->job, RUN_CLOSE_EFFECT);
	else if (run->mode == RUN_PAUSED && !re->opt->continues && !re->opt->stops)
		batch_note(re->job, "The run stays paused without --continue.");
	reassign_note_dry_run(re, deed, -1, "");
	return EXIT_DONE;
}

/* Turns the loop, so earlier entries of the run list become invalid. */
static void read_open_configs(struct reassign *re, const struct run *run)
{
	struct plan *open = plan_new();

	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].state < PART_DONE)
			plan_set(open, &run->parts[i].target);
	batch_read_plan_configs(re->job, open);
	plan_free(&open);
}

/* Advances `at` to the next topic. 0: no waiting move would stop this topic. */
static int32_t shortest_list_to_stop(const struct run *run, const struct cluster *cl, size_t *at)
{
	const char *topic = run->parts[*at].target.topic;
	int32_t shortest = 0;

	for (; *at < run->n_parts && str_same(run->parts[*at].target.topic, topic); ++*at) {
		const struct run_part *part = &run->parts[*at];

		if (part->state == PART_WAITING && part_would_stop(part, cl) &&
			(!shortest || part->original.n_replicas < shortest))
			shortest = part->original.n_replicas;
	}
	return shortest;
}

/* The run's check missed these outages: an older kafops made it, or min ISR has risen since. */
static void warn_of_outages(struct reassign *re, const struct run *run)
{
	struct consent consent = { .pattern = plan_accepted_new(&run->settings.plan) };

	for (size_t at = 0; at < run->n_parts;) {
		const char *topic = run->parts[at].target.topic;
		int32_t shortest = shortest_list_to_stop(run, re->job->cl, &at);

		if (shortest == 0 || !harm_stops(HARM_OUTAGE, topic, &consent))
			continue;
		bool is_pinned =
			kafka_pins_min_isr(re->job->cl, cluster_topic_find(re->job->cl, topic));

		batch_warn(re->job, "%s %s. %s its min.insync.replicas to %d until the run ends.",
			run->refuses_outages ? "The run will refuse the moves that would stop topic"
					     : "The run will stop the clients of topic",
			topic,
			is_pinned ? "Repair its offline partitions first. Only then lower"
				  : "Lower",
			shortest);
	}
	pattern_free(&consent.pattern);
}

static void warn_of_stopped_clients(struct reassign *re, const struct run *run)
{
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		const struct partition *pt = part_lookup(re->job->cl, &part->target);

		if (pt && part->state < PART_DONE && move_stops_clients(re->job->cl, pt))
			batch_warn(re->job, "The move of %s:%d stops its clients now.%s",
				part->target.topic, pt->id,
				run->refuses_outages
					? " Unless you accepted that, the resumed run cancels it."
					: "");
	}
}

static int preview_resume(struct reassign *re, const struct run_entry *entry, const char *id)
{
	read_open_configs(re, entry->run);
	entry = reassign_find(re, id);
	if (!entry)
		return EXIT_FAILED;
	if (!re->opt->has_same_topics && run_unidentified(entry->run, re->job->cl))
		batch_warn(re->job, RUN_UNCONFIRMED " To confirm, add --same-topics.");
	warn_of_outages(re, entry->run);
	warn_of_stopped_clients(re, entry->run);
	return show_dry_run(re, entry->run, "resume the run");
}

bool reassign_is_late(const struct reassign *re)
{
	return mono_since(re->job->mono, re->begun) >= re->opt->timeout;
}

static bool has_orders(const struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);

	for (size_t i = 0; i < list->n; i++)
		if (list->v[i].has_orders || list->v[i].awaits_effect)
			return true;
	return false;
}

static bool has_taken_over(const struct reassign *re)
{
	return runner_is_busy(re->runner) || !has_orders(re);
}

/* The first call of runner_resume may only begin a takeover. */
static int resume(struct reassign *re, const char *id)
{
	struct err err = { 0 };

	if (!runner_resume(re->runner, id, &err))
		return reassign_fail(re, &err);
	if (!runner_is_busy(re->runner)) {
		int status = reassign_wait(re, has_taken_over);
		const struct run_entry *entry = run_entry_named(runner_list(re->runner), id);

		if (status != EXIT_DONE)
			return status;
		if (entry && entry->refusal) {
			batch_warn(re->job, "%s", entry->refusal);
			return EXIT_REFUSED;
		}
		if (!runner_resume(re->runner, id, &err))
			return reassign_fail(re, &err);
	}
	if (!give_orders(re, id, &err))
		return reassign_fail(re, &err);
	return reassign_follow(re, id);
}

int reassign_resume(struct reassign *re)
{
	const struct run_entry *entry = reassign_find(re, re->opt->run);
	const char *id;

	if (!entry)
		return EXIT_FAILED;
	id = arena_strdup(re->ar, entry->id);
	if (!run_entry_is_open(entry)) {
		reassign_add_run(re, entry->run);
		batch_note(re->job, "Nothing to do: run %s has ended.", id);
		reassign_warn_unmet(re, entry->run);
		return reassign_status(entry->run, DRIVER_ENDED);
	}
	if (entry->held == HELD_BY_OTHER && !run_entry_allows_takeover(entry))
		return reassign_refuse(re, "%s drives run %s. To steer the run, use --control.",
			entry->holder, id);
	if (!re->opt->execute)
		return preview_resume(re, entry, id);
	return resume(re, id);
}

bool reassign_is_carried_out(const struct reassign *re)
{
	return reassign_is_late(re) || (!has_orders(re) && !runner_is_sending(re->runner));
}

bool reassign_is_last_driver(const struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);

	for (size_t i = 0; i < list->n; i++)
		if (list->v[i].held == HELD_BY_US && !list->v[i].is_taken_over)
			return true;
	return false;
}

static bool is_closed(const struct reassign *re)
{
	return reassign_is_late(re) ||
		(reassign_is_carried_out(re) && !reassign_is_last_driver(re));
}

static int warn_only_saved(struct reassign *re, const struct run_entry *entry)
{
	batch_warn(re->job, RUN_ONLY_SAVED " To check: %s", entry->id,
		reassign_other_command(re, "reassign --runs"));
	return EXIT_IN_PROGRESS;
}

/* For a run that this process has driven. */
static int status_of_own(struct reassign *re, const struct run_entry *entry)
{
	const struct driver_status *status = entry->status;

	if (entry->error)
		batch_warn(re->job, "%s", entry->error);
	if (entry->has_orders && status->blocker) {
		batch_warn(re->job, "Run %s has saved the request, but can't carry it out. %s",
			entry->id, status->blocker);
		return EXIT_SOME_FAILED;
	}
	if (entry->error || status->phase == DRIVER_LEFT_OPEN)
		return EXIT_SOME_FAILED;
	if (re->opt->value[OPT_CONTROL] && !re->opt->closes && status->lacks_throttle) {
		batch_warn(re->job,
			"kafops couldn't change all throttles, so some copies continue at their "
			"previous rate. Fix the cause, and repeat this command.");
		return EXIT_SOME_FAILED;
	}
	return entry->has_orders ? warn_only_saved(re, entry) : EXIT_DONE;
}

static int status_of_refusal(struct reassign *re, const struct run_entry *entry)
{
	if (!entry->refusal)
		return EXIT_DONE;
	batch_warn(re->job, "%s", entry->refusal);
	if (entry->is_stalled)
		batch_warn(re->job, RUN_STALLED_ADVICE);
	return entry->is_withdrawn || entry->is_only_saved ? EXIT_IN_PROGRESS : EXIT_REFUSED;
}

/* Starts a process for each run that this command has taken over. */
static bool hand_over(struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);
	struct err err = { 0 };

	if (!runner_hand_over(re->runner, &err)) {
		batch_warn(re->job, "%s", err.text);
		return false;
	}
	for (size_t i = 0; i < list->n; i++)
		if (list->v[i].held == HELD_BY_US && !list->v[i].status)
			reassign_note_process(re, &list->v[i]);
	return true;
}

int reassign_end_orders(struct reassign *re, int status)
{
	const struct run_list *list = runner_list(re->runner);
	bool is_sending = runner_is_sending(re->runner) && reassign_is_last_driver(re);
	int worst = is_sending ? EXIT_IN_PROGRESS : EXIT_DONE;

	loop_leave_runs(&re->job->world);
	runner_withdraw(re->runner);
	for (size_t i = 0; i < list->n; i++) {
		const struct run_entry *entry = &list->v[i];
		int of_run = status_of_refusal(re, entry);

		if (of_run == EXIT_DONE && entry->status && entry->run)
			of_run = status_of_own(re, entry);
		if (of_run != EXIT_DONE)
			worst = of_run;
		if (entry->status && entry->run && !entry->is_taken_over)
			reassign_leave(re, entry);
	}
	if (!hand_over(re))
		worst = EXIT_SOME_FAILED;
	return status != EXIT_DONE ? status : worst;
}

static int check_later_orders(struct reassign *re, const struct run_entry *entry)
{
	struct order_list orders = orders_of(re->opt);

	for (size_t i = 0; i < orders.n; i++) {
		if (run_follows_order(entry->run, &orders.v[i]))
			continue;
		batch_warn(re->job,
			"A later request has replaced yours to %s. For its author, see: %s",
			run_order_text(&orders.v[i], re->ar),
			reassign_other_command(
				re, arena_printf(re->ar, "reassign --report %s", entry->argument)));
		return EXIT_SOME_FAILED;
	}
	return EXIT_DONE;
}

static bool is_released(const struct reassign *re)
{
	const struct run_list *list = runner_list(re->runner);

	for (size_t i = 0; i < list->n && !reassign_is_late(re); i++)
		if (list->v[i].run && run_has_open_failure(list->v[i].run) && list->v[i].holder)
			return false;
	return true;
}

static int close_failed_run(struct reassign *re, const char *id)
{
	struct run_order order = { .verb = ORDER_CLOSE };
	struct err err = { 0 };

	if (re->opt->execute) {
		int status = reassign_wait(re, is_released);

		if (status != EXIT_DONE)
			return status;
		if (!runner_order(re->runner, id, &order, &err))
			return reassign_fail(re, &err);
	}
	const struct run_entry *entry = reassign_find(re, id);

	if (!entry)
		return EXIT_FAILED;
	if (re->opt->output != OUTPUT_TABLE)
		reassign_add_run(re, entry->run);
	batch_note(re->job, "Run %s has ended: %s. Closing it moves no partition.", id,
		run_report_counts(entry->run, re->job->cl, re->ar));
	if (re->opt->execute)
		batch_note(re->job, "The run is closed, so wait --until moved now ignores it.");
	else
		reassign_note_dry_run(re, "close the run", -1, "");
	return EXIT_DONE;
}

int reassign_control(struct reassign *re)
{
	const struct run_entry *entry = reassign_find(re, re->opt->run);
	struct err err = { 0 };
	const char *id;
	int status;

	if (!entry)
		return EXIT_FAILED;
	id = arena_strdup(re->ar, entry->id);
	if (re->opt->closes && entry->run && run_has_open_failure(entry->run))
		return close_failed_run(re, id);
	if (!run_entry_is_open(entry))
		return reassign_refuse(re, "run %s has ended.", id);
	if (entry->held == HELD_BY_NONE && re->opt->continues)
		return reassign_refuse(re, "no process drives the run. To resume it: %s --continue",
			reassign_command(re, "--resume", entry));
	if (re->opt->closes && !run_may_close(entry->run, re->job->cl, &err))
		return reassign_refuse(re, "%s", err.text);
	if (!re->opt->execute)
		return show_dry_run(
			re, entry->run, re->opt->closes ? "close the run" : "steer the run");
	if (!give_orders(re, id, &err))
		return reassign_fail(re, &err);
	/* Without another process, this one must wait for the moves to restore the throttles. */
	if (re->opt->stops && runner_is_busy(re->runner))
		return reassign_follow(re, id);
	status = reassign_end_orders(
		re, reassign_wait(re, re->opt->closes ? is_closed : reassign_is_carried_out));
	entry = reassign_find(re, id);
	if (!entry)
		return EXIT_FAILED;
	if (status == EXIT_DONE)
		status = check_later_orders(re, entry);
	if (status == EXIT_DONE)
		note_orders(re, entry->run);
	if (re->opt->output != OUTPUT_TABLE)
		reassign_add_run(re, entry->run);
	return status;
}
