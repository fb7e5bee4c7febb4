/* SPDX-License-Identifier: Apache-2.0 */
/* Records the operator's orders in the run. The next steps carry them out. */
#include "core/run/driver/drive.h"
#include "core/run/run_counts.h"
#include "core/run/unmet.h"
#include "core/throttles/throttle_advice.h"

static void set_mode(struct driver *dr, enum run_mode mode, const char *text)
{
	if (dr->run->mode != mode)
		run_note(dr->run, dr->wall, SEVERITY_INFO, "%s", text);
	dr->run->mode = mode;
}

static bool set_throttle(struct driver *dr, const struct run_order *order, struct err *err)
{
	struct plan_settings *settings = &dr->run->settings.plan;
	bool is_for_dirs = order->verb == ORDER_DIR_THROTTLE;

	if (order->rate < 0)
		return err_set(err, ERR_USAGE, "A throttle can't be negative.");
	if (!is_for_dirs && order->rate == 0 && plan_is_paced(settings))
		return err_set(err, ERR_REFUSED,
			"The run needs a throttle while it %s to none first.",
			settings->timetable ? "has a timetable. Set --timetable (H)"
					    : "gives way. Set --give-way (W)");
	if (!is_for_dirs && !settings->timetable && !dr->run->lag_throttle)
		dr->run->varied_throttle = 0;
	*(is_for_dirs ? &settings->dir_throttle : &settings->throttle) = order->rate;
	dr->n_orders++;
	measure_retry(dr);
	run_note(dr->run, dr->wall, SEVERITY_INFO, "The throttle%s is now %s%s.",
		is_for_dirs                     ? " between log dirs"
			: settings->timetable   ? " outside the timetable's hours"
			: dr->run->lag_throttle ? " after giving way"
						: "",
		order->rate ? throttle_rate_text(order->rate, dr->scratch) : "off",
		dr->run->mode == RUN_PAUSED ? ", after the pause" : "")
		->kind = is_for_dirs && !run_has_copy(dr->run, COPY_BETWEEN_DIRS) ? NOTE_RATE
										  : NOTE_THROTTLE;
	return true;
}

static bool set_pacing(struct driver *dr, const struct run_order *order, struct err *err)
{
	struct run *run = dr->run;
	struct plan_settings settings = run->settings.plan;
	bool is_timetable = order->verb == ORDER_TIMETABLE;
	int64_t before = run_throttle_now(run);

	*(is_timetable ? &settings.timetable : &settings.give_way) =
		order->text ? arena_strdup(run->ar, order->text) : NULL;
	if (order->text && run->settings.no_wait)
		return err_set(
			err, ERR_REFUSED, "The throttle of a run with --no-wait can't vary.");
	if (!plan_check_pacing(&settings, err))
		return err_wrap(err, "The run is unchanged");
	if (!settings.zone)
		settings.zone = timetable_local_zone(dr->wall, run->ar);
	run->settings.plan = settings;
	run->varied_throttle = plan_is_paced(&settings) ? run->varied_throttle : 0;
	dr->n_orders++;
	if (!is_timetable) {
		run->n_groups = 0;
		run->lacks_groups = false;
		run->lag_throttle = order->text ? run->lag_throttle : 0;
		pace_begin(dr, dr->fa->traffic ? dr->fa->traffic->round : 0);
	}
	pace_note_option(dr, order->verb, order->text);
	if (before != run_throttle_now(run))
		run_note(run, dr->wall, SEVERITY_INFO, "The throttle is now %s, as you set it.",
			throttle_rate_text(settings.throttle, dr->scratch))
			->kind = NOTE_THROTTLE;
	return true;
}

static bool go_on(struct driver *dr, struct err *err)
{
	for (size_t i = 0; dr->run->mode == RUN_PAUSED && i < dr->n_tasks; i++) {
		const char *why = gates_full_dir(dr, dr->tasks[i]);

		if (why)
			return err_set(err, ERR_REFUSED, "%s", why);
	}
	if (dr->run->mode == RUN_ACTIVE && dr->run->is_throttle_broken) {
		dr->run->is_throttle_broken = false;
		dr->accepts_excess = true;
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"Resumed, although the throttle doesn't hold.");
	} else if (dr->run->mode == RUN_ACTIVE && dr->status.has_closed_gate &&
		!dr->status.is_giving_way && !cluster_is_stale(dr->cl)) {
		dr->accepts_fill |= dr->may_start && dr->is_at_fill_limit;
		gates_set(dr);
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"Resumed without waiting for the cluster.");
	} else if (dr->run->mode == RUN_ACTIVE && dr->pacing.has_judged &&
		run_blocking_group(dr->run)) {
		pace_override(dr);
	} else if (dr->run->mode == RUN_ACTIVE && !dr->began_at.ms) {
		dr->accepts_lost_targets = true;
	}
	set_mode(dr, RUN_ACTIVE, "Resumed.");
	return true;
}

static bool cancel_part(struct driver *dr, struct run_part *part, struct err *err)
{
	const char *kind, *refusal = part_cancel_refusal(dr->cl, &part->target, &kind);
	const struct partition *pt = part_lookup(dr->cl, &part->target);
	bool is_moving = pt && partition_is_moving(pt);

	if (part->state == PART_WAITING && !(is_moving && part_heads_for(pt, &part->target))) {
		drive_end(dr, part, PART_CANCELLED, NULL);
		return true;
	}
	if (refusal)
		return err_set(err, ERR_REFUSED, "Can't cancel %s:%d. %s", part->target.topic,
			part->target.partition, refusal);
	if (!dr->task_of[part - dr->run->parts])
		drive_add_task(dr, part);
	if (part->state == PART_WAITING)
		drive_set_state(dr, part, PART_COPYING);
	part->is_cancelling = true;
	part->is_cancel_ordered = true;
	part->error = NULL;
	return true;
}

static bool cancel_one(struct driver *dr, const struct run_order *order, struct err *err)
{
	struct run *run = dr->run;
	const struct run_part *part = run_find(run, order->topic, order->partition);

	if (!part)
		return err_set(err, ERR_NOT_FOUND, "%s:%d is not in run %s.", order->topic,
			order->partition, run->id);
	if (part->state >= PART_DONE)
		return true;
	if (!cancel_part(dr, &run->parts[part - run->parts], err))
		return false;
	if (run->by_state[PART_CANCELLED] < RUN_NOTES_MAX / 10)
		drive_note_part(dr, part, SEVERITY_INFO, "Cancelling.");
	return true;
}

/* Fails only if no partition can be cancelled. */
static bool cancel_many(struct driver *dr, bool only_full, struct err *err)
{
	struct run *run = dr->run;
	struct err why = { 0 };
	size_t n = 0, n_refused = 0, n_moved = 0;

	for (size_t i = 0; i < run->n_parts; i++) {
		if (run->parts[i].state >= PART_DONE ||
			(only_full && !(dr->task_of[i] && gates_full_dir(dr, dr->task_of[i]))))
			continue;
		bool has_moved = part_has_moved(&run->parts[i], dr->cl);

		if (!cancel_part(dr, &run->parts[i], &why)) {
			n_refused++;
			continue;
		}
		n++;
		n_moved += has_moved;
		if (only_full)
			run->parts[i].error = "The target log dir is nearly full.";
	}
	if (n == 0 && (n_refused > 0 || only_full))
		return err_set(err, ERR_REFUSED, "%s",
			n_refused ? why.text : "No copy of this run goes into a full log dir.");
	run->mode = only_full && run->mode != RUN_CANCELLING ? RUN_STOPPING : RUN_CANCELLING;
	dr->status.has_full_dir = false;
	run_note(run, dr->wall, SEVERITY_INFO, "Cancelling %s.%s",
		str_counted(dr->scratch, n - n_moved, "partition"),
		only_full ? " The run stops after the other moving partitions." : "");
	if (n_refused > 0)
		run_note(run, dr->wall, SEVERITY_ERROR, "%s will keep moving. %s",
			str_counted(dr->scratch, n_refused, "partition"), why.text);
	return true;
}

static bool close_run(struct driver *dr, struct err *err)
{
	struct run *run = dr->run;

	if (!run_may_close(run, dr->cl, err))
		return false;
	run_note(run, dr->wall, SEVERITY_WARNING,
		"Closed. kafops restores the throttles that it can, and leaves the others.");
	for (size_t i = 0; i < run->n_parts; i++) {
		if (run->parts[i].state == PART_WAITING)
			drive_end(dr, &run->parts[i], PART_CANCELLED, NULL);
		else if (run->parts[i].state == PART_IN_SYNC)
			drive_end(dr, &run->parts[i], PART_FAILED,
				"The replicas are as planned, but the run was closed before it "
				"verified the log dirs and the leader.");
		else
			drive_end(dr, &run->parts[i], PART_FAILED,
				"The run was closed while the move couldn't be cancelled. Kafka "
				"may continue the move, without a throttle.");
	}
	if (run->by_state[PART_DONE] < run->n_parts)
		run->mode = RUN_CANCELLING;
	run->is_closed = true;
	return true;
}

static bool obey(struct driver *dr, const struct run_order *order, struct err *err)
{
	if (order->verb == ORDER_THROTTLE || order->verb == ORDER_DIR_THROTTLE)
		return set_throttle(dr, order, err);
	if (order->verb == ORDER_TIMETABLE || order->verb == ORDER_GIVE_WAY)
		return set_pacing(dr, order, err);
	if (order->verb == ORDER_CANCEL && order->topic)
		return cancel_one(dr, order, err);
	if (order->verb == ORDER_CANCEL || order->verb == ORDER_CANCEL_FULL)
		return cancel_many(dr, order->verb == ORDER_CANCEL_FULL, err);
	if (order->verb == ORDER_CLOSE)
		return close_run(dr, err);
	if (order->verb == ORDER_SAME_TOPICS) {
		run_adopt_topics(dr->run, dr->cl);
		run_note(dr->run, dr->wall, SEVERITY_INFO,
			"Confirmed that the topics were not recreated.");
		return true;
	}
	if (dr->run->mode == RUN_CANCELLING)
		return err_set(err, ERR_REFUSED, "Run %s is being cancelled.", dr->run->id);
	if (order->verb == ORDER_CONTINUE)
		return go_on(dr, err);
	dr->run->limit = LIMIT_NONE; /* a person has now halted the run, so the alarm ends */
	dr->n_orders += order->verb == ORDER_PAUSE;
	if (order->verb == ORDER_PAUSE)
		set_mode(dr, RUN_PAUSED, "Paused.");
	else
		set_mode(dr, RUN_STOPPING, "Stopping after the partitions that are moving.");
	return true;
}

/* The report names who has started the run, so only another account is named again. */
static void sign_note(struct run *run, struct run_note *note, const struct run_order *order)
{
	note->user = arena_strdup(run->ar, order->user);
	if (!str_same(order->user, run->user) || !str_same(order->host, run->host))
		note->text = arena_printf(run->ar, "%s Requested by %s on %s.", note->text,
			order->user, order->host ? order->host : "an unknown host");
}

bool driver_order(struct driver *dr, const struct run_facts *fa, const struct run_order *order,
	struct err *err)
{
	struct run *run = dr->run;
	size_t n_noted = run->n_noted;

	drive_enter(dr, fa);
	if (run->ended_at.ms)
		return err_set(err, ERR_REFUSED, "Run %s has ended.", run->id);
	if (!obey(dr, order, err))
		return false;
	if (order->user && run->n_noted > n_noted)
		sign_note(run, &run->notes[run->n_notes - (run->n_noted - n_noted)], order);
	dr->rate_order += run_verb_changes_rates(order->verb);
	dr->status.phase = DRIVER_MOVING;
	dr->status.is_settled = false;
	dr->schedule_at.ms = 0;
	run->has_open_order = true;
	run->gen++;
	return true;
}

/* A broker that is down copies nothing. */
static bool lacks_entry(const struct driver *dr, const struct task *task)
{
	const struct plan_entry *target = &task->part->target;

	if (!task->lacks_throttle || task->part->state == PART_WAITING)
		return false;
	for (size_t i = 0; i < target->n_replicas; i++)
		if (task_copies_to(task, target->replicas[i]) &&
			cluster_broker_alive(dr->cl, target->replicas[i]) == KNOW_PRESENT)
			return true;
	return false;
}

void orders_follow(struct driver *dr)
{
	if (!dr->run->has_open_order || dr->is_order_pending)
		return;
	for (size_t t = 0; t < dr->n_tasks; t++)
		if (dr->tasks[t]->part->is_cancelling ||
			(dr->rate_order > 0 && lacks_entry(dr, dr->tasks[t])))
			return;
	dr->run->has_open_order = false;
	dr->run->gen++;
}

void driver_take_over(struct driver *dr, const struct run_facts *fa, const char *holder,
	const char *user, const char *cause)
{
	struct run *run = dr->run;

	run->unanswered_at = wall_latest(run->unanswered_at, run->sent_at);
	struct run_note *note = run_note(run, fa->now, SEVERITY_WARNING,
		"%s has taken over the run from %s. %s", user, holder, cause);

	note->user = arena_strdup(run->ar, user);
}
