/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sets and restores the rates of a run's target brokers, and shares them with other runs.
 *
 * A leader gets no rate: it would also count what in-sync followers fetch, and could starve the
 * copy. Two runs can leave a rate behind if their facts are more than LAG_MS late. A resumed run
 * can leave one if the clock has jumped forward.
 */
#include <inttypes.h>
#include <string.h>

#include "barrier.h"
#include "core/cluster/health.h"
#include "core/run/unmet.h"
#include "core/throttles/rate_mark.h"

enum { LEAST_RISE_PERCENT = 10 };

static struct run_rate *find_rate(const struct run *run, int32_t id, enum throttle_setting setting)
{
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].broker == id && run->rates[i].setting == setting)
			return &run->rates[i];
	return NULL;
}

static const struct run_rate *rate_of_other(
	const struct driver *dr, size_t i, const struct rate_view *rv)
{
	const struct run_rate *rate = find_rate(dr->fa->others[i], rv->id, rv->setting);

	return rate && !rate->is_restored ? rate : NULL;
}

static bool is_of_another_run(const struct driver *dr, const struct rate_view *rv)
{
	for (size_t i = 0; i < dr->fa->n_others; i++)
		if (rate_of_other(dr, i, rv))
			return true;
	return false;
}

/* A run has set the rate, and knows what it was before. */
static bool is_of_a_run(const struct driver *dr, const struct rate_view *rv)
{
	const struct run_rate *rate = find_rate(dr->run, rv->id, rv->setting);

	return is_of_another_run(dr, rv) || (rate && !rate->is_restored);
}

static struct rate_view view_of(struct driver *dr, int32_t id, enum throttle_setting setting)
{
	const struct cluster *cl = dr->cl;
	const char *name = throttle_setting_name(setting);
	struct rate_view rv = { id, setting, cluster_broker_find(cl, id),
		.memo = setting_memo(dr, "", id, name), .is_current = true, .as_of = dr->now };

	rv.is_known = run_rate_now(&(struct run_rate){ id, .setting = setting }, cl, &rv.present);
	rv.shown = broker_setting(rv.br, name);
	if (rv.br) {
		rv.is_late = broker_rates_are_late(rv.br);
		rv.is_current = setting_is_current(dr, rv.memo, &rv.br->settings_fact);
	}
	/* No wait may depend on the answer of a broker that gives none. */
	if (rv.br && rv.br->up && !cluster_broker_is_silent(cl, rv.br))
		rv.as_of = fact_as_of(cl, &rv.br->settings_fact, dr->now);
	if (!rv.is_known && str_same(rv.shown, SETTING_HIDDEN) && is_of_a_run(dr, &rv)) {
		rv.is_known = rv.is_hidden = true;
		rv.present =
			rv.memo->is_accepted && rv.memo->after ? rv.memo->after : SETTING_HIDDEN;
	}
	if (!rv.present || !str_to_i64(rv.present, 1, INT64_MAX, &rv.number))
		rv.number = 0;
	return rv;
}

/* The broker has this value, or may have it before the facts show that. */
static bool may_be_present(const struct rate_view *rv, int64_t value)
{
	int64_t written;

	if (rv->number && value == rv->number)
		return true;
	return rv->memo->after && str_to_i64(rv->memo->after, 1, INT64_MAX, &written) &&
		value == written;
}

/* Forgets the oldest value that the broker can't have. */
static void remember(
	struct driver *dr, struct run_rate *rate, int64_t value, const struct rate_view *rv)
{
	size_t last = RUN_RATE_VALUES - 1;

	if (!value || run_rate_has_value(rate, value))
		return;
	while (may_be_present(rv, rate->values[last]))
		last--;
	memmove(rate->values + 1, rate->values, last * sizeof(value));
	rate->values[0] = value;
	dr->run->gen++;
}

/* The partition in a run of this folder, or NULL. */
static const struct run_part *known_part(const struct driver *dr, const char *topic, int32_t id)
{
	const struct run_part *part = run_find(dr->run, topic, id);

	for (size_t i = 0; !part && i < dr->fa->n_others; i++)
		part = run_find(dr->fa->others[i], topic, id);
	return part;
}

static bool is_added(const struct partition *pt, int32_t id)
{
	return pt && ids_has(partition_adding(pt), pt->n_adding, id);
}

/* Whether the copy is another tool's, and running or about to start. Unknown if a run of this
 * folder has another plan for the partition, also a finished one. The entry may then be left
 * over, and in doubt the run restores the rate. */
static enum know foreign_copy(
	const struct driver *dr, const struct topic *tp, int32_t partition, int32_t id)
{
	const struct partition *pt = topic_partition_find(tp, partition);
	const struct run_part *part = known_part(dr, tp->name, partition);

	if (!pt)
		return KNOW_ABSENT;
	bool is_pending = is_added(pt, id) || !ids_has(pt->ids, pt->n_replicas, id);

	if (!is_pending || (part && part_adds(part, id)))
		return KNOW_ABSENT;
	return part ? KNOW_UNKNOWN : KNOW_PRESENT;
}

/* A tool that lists single new replicas also sets the rate. A rate for "*" is meant to stay. */
static enum know has_foreign_copy(const struct driver *dr, int32_t id)
{
	enum know serves = unlisted_moves(dr->cl, id) > 0 ? KNOW_UNKNOWN : KNOW_ABSENT;

	for (size_t t = 0; t < dr->cl->n_topics && serves != KNOW_PRESENT; t++) {
		const struct topic *tp = dr->cl->topics[t];
		struct throttle_list list;
		bool is_known = throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &list);

		if (!is_known && topic_count(&tp->counts, PT_MOVING) > 0)
			serves = KNOW_UNKNOWN;
		for (size_t i = 0; i < list.n && serves != KNOW_PRESENT; i++) {
			if (list.v[i].broker != id)
				continue;
			enum know copy = foreign_copy(dr, tp, list.v[i].partition, id);

			if (copy != KNOW_ABSENT)
				serves = copy;
		}
		throttle_list_fini(&list);
	}
	return serves;
}

static enum know has_foreign_dir_move(const struct driver *dr, const struct broker *br)
{
	if (!br || !br->disks)
		return KNOW_UNKNOWN;
	/* A move that kafops saw before an outage may have ended, and its rate with it. */
	bool is_old = br->disks_asked.ms < dr->cl->doubt_ended_at.ms;

	/* Or it was the move of a run that has ended since. */
	if (dr->fa->n_others == 0)
		is_old |= br->disks_asked.ms < dr->others_seen_at.ms;
	for (size_t i = 0; i < br->disks->n_replicas; i++) {
		const struct disk_replica *log = &br->disks->replicas[i];

		if (log->is_future && !known_part(dr, log->topic, log->partition))
			return is_old ? KNOW_UNKNOWN : KNOW_PRESENT;
	}
	return KNOW_ABSENT;
}

static enum know serves_foreign_move(const struct driver *dr, const struct rate_view *rv)
{
	if (rv->setting == THROTTLE_DIR_RATE)
		return has_foreign_dir_move(dr, rv->br);
	return has_foreign_copy(dr, rv->id);
}

/* The rate of another folder's run that this run has replaced, or 0. */
static int64_t replaced_run_rate(const struct run_rate *rate)
{
	int64_t before;

	if (!rate->before || !str_to_i64(rate->before, 1, INT64_MAX, &before))
		return 0;
	return rate_mark_of(before) == RATE_UNMARKED ? 0 : before;
}

static bool receives_foreign_copy(const struct driver *dr, int32_t id)
{
	for (size_t t = 0; t < dr->cl->n_topics; t++) {
		const struct topic *tp = dr->cl->topics[t];

		for (size_t i = 0; topic_count(&tp->counts, PT_MOVING) > 0 && i < tp->n_parts;
			i++) {
			const struct partition *pt = &tp->parts[i];

			if (is_added(pt, id) && foreign_copy(dr, tp, pt->id, id) != KNOW_ABSENT)
				return true;
		}
	}
	return unlisted_moves(dr->cl, id) > 0;
}

/* A run changes its lists more often than kafops reads them, so only its copies count. */
static bool is_before_unused(
	const struct driver *dr, const struct run_rate *rate, const struct rate_view *rv)
{
	if (replaced_run_rate(rate) && rv->setting == THROTTLE_FOLLOWER_RATE)
		return !receives_foreign_copy(dr, rv->id);
	return serves_foreign_move(dr, rv) == KNOW_ABSENT;
}

static bool has_begun_listed_copy(const struct driver *dr, const struct topic *tp, int32_t id)
{
	struct throttle_list list;
	bool has_begun = false;

	throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &list);
	for (size_t i = 0; i < list.n; i++) {
		int32_t partition = list.v[i].partition;

		if (list.v[i].broker == id && is_added(topic_partition_find(tp, partition), id))
			has_begun |= foreign_copy(dr, tp, partition, id) == KNOW_PRESENT;
	}
	throttle_list_fini(&list);
	return has_begun;
}

/* An entry in a list may be left over, so only a copy that has begun shows a temporary rate. */
static void confirm_borrowed(struct driver *dr, struct run_rate *rate, const struct rate_view *rv)
{
	bool has_begun = rv->setting == THROTTLE_DIR_RATE;

	if (!rv->memo->may_be_borrowed)
		return;
	for (size_t t = 0; !has_begun && t < dr->cl->n_topics; t++)
		if (topic_count(&dr->cl->topics[t]->counts, PT_MOVING) > 0)
			has_begun = has_begun_listed_copy(dr, dr->cl->topics[t], rv->id);
	if (!has_begun)
		return;
	rv->memo->may_be_borrowed = false;
	rate->is_borrowed = true;
	dr->run->gen++;
}

/* A previous rate that its owner has given up would stay for good if the run restored it. */
static void review_before(struct driver *dr, struct run_rate *rate, const struct rate_view *rv)
{
	bool is_certain = rv->br && rv->br->up && rv->is_known && rv->is_current;
	bool is_restoring = drive_is_closing(dr) || !run_throttle(dr->run, rv->setting);
	const char *why;

	confirm_borrowed(dr, rate, rv);
	if (!rate->before || !(is_certain || replaced_run_rate(rate)))
		return;
	if (is_certain && !rv->present)
		why = "another tool has removed the setting";
	else if (replaced_run_rate(rate) && is_restoring && is_before_unused(dr, rate, rv))
		why = "its value marks it as the rate of a run, and no move uses it";
	else if (rate->is_borrowed && is_restoring && is_before_unused(dr, rate, rv))
		why = "the moves that used it have ended";
	else
		return;
	run_note(dr->run, dr->wall, SEVERITY_WARNING,
		"kafops won't restore %s=%s on broker %d, because %s.",
		throttle_setting_name(rv->setting), rate->before, rv->id, why);
	rate->before = NULL;
	rate->is_borrowed = true;
}

static struct run_rate *open_rate(
	struct driver *dr, struct run_rate *rate, const struct rate_view *rv)
{
	struct run *run = dr->run;
	const char *before = rv->present;
	bool is_borrowed = rate_mark_of(rv->number) != RATE_UNMARKED;

	rv->memo->may_be_borrowed = before && serves_foreign_move(dr, rv) == KNOW_PRESENT;
	for (size_t i = 0; i < dr->fa->n_others; i++) {
		const struct run_rate *other = rate_of_other(dr, i, rv);

		if (other &&
			(rv->is_hidden || run_rate_has_value(other, rv->number) ||
				(!rv->present && other->wanted))) {
			before = other->before;
			is_borrowed = other->is_borrowed;
			rv->memo->may_be_borrowed = false;
		}
	}
	if (!rate) {
		rate = array_push(run->rates, run->n_rates, run->cap_rates);
		*rate = (struct run_rate){ rv->id, .setting = rv->setting };
	}
	rate->before = before ? arena_strdup(run->ar, before) : NULL;
	rate->is_restored = false;
	rate->is_borrowed = is_borrowed;
	confirm_borrowed(dr, rate, rv);
	memset(rate->values, 0, sizeof(rate->values));
	rv->memo->was_in_place = false;
	rv->memo->barrier.passed.ms = 0;
	run_note(run, dr->wall, SEVERITY_INFO, "Throttling broker %d. Its %s was %s.", rv->id,
		throttle_setting_name(rv->setting), before ? before : "not set")
		->kind = NOTE_RATE;
	return rate;
}

/* Sets what the run wants, and returns the lowest rate that any run wants, or 0. */
static int64_t share(
	struct driver *dr, struct run_rate *rate, const struct rate_view *rv, int64_t wanted)
{
	/* Another run must not remove a rate that stands in for a permanent one. */
	bool replaces_permanent = rate->before && !rate->is_borrowed;

	if (!replaces_permanent && !dr->run->settings.preserves_throttles)
		wanted = rate_with_mark(wanted, RATE_OF_RUN);
	int64_t lowest = wanted;

	for (size_t i = 0; i < dr->fa->n_others; i++) {
		const struct run_rate *other = rate_of_other(dr, i, rv);

		if (run_rate_has_value(other, rv->number))
			remember(dr, rate, rv->number, rv);
		if (other && other->wanted && (!lowest || other->wanted < lowest))
			lowest = other->wanted;
	}
	int64_t probe = wanted ? barrier_rate(rv, lowest) : 0;

	if (probe && probe < lowest)
		wanted = lowest = probe;
	dr->run->gen += rate->wanted != wanted;
	rate->wanted = wanted;
	remember(dr, rate, wanted, rv);
	remember(dr, rate, lowest, rv);
	return lowest;
}

/* A rate that an operator has set by other means stays, until the run gets a new order. */
static bool may_overwrite(
	struct driver *dr, const struct run_rate *rate, const struct rate_view *rv, bool is_used)
{
	struct setting_memo *memo = rv->memo;

	if (rv->is_hidden || run_rate_has_value(rate, rv->number))
		return true;
	if (rate_mark_of(rv->number) == RATE_HANDED_OVER) {
		memo->is_foreign = false;
		return true;
	}
	if (!is_used)
		return false;
	if (!rv->present || str_same(rv->present, rate->before) || memo->n_orders != dr->n_orders) {
		if (memo->was_in_place && !rv->present)
			run_note(dr->run, dr->wall, SEVERITY_WARNING,
				"The throttle of broker %d was removed outside this run. kafops "
				"sets it again.",
				rv->id);
		memo->was_in_place = memo->is_foreign = false;
		return true;
	}
	if (!memo->is_foreign)
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"The throttle of broker %d was set to %s outside this run. kafops leaves "
			"it.",
			rv->id, rv->present);
	memo->is_foreign = true;
	return false;
}

static const char *obstacle(struct driver *dr, const struct rate_view *rv)
{
	if (!rv->br || !rv->br->up)
		return "is down";
	if (!rv->is_known)
		return "has a config that kafops can't read";
	if (cluster_broker_is_silent(dr->cl, rv->br))
		return "is unreachable";
	return rv->memo->attempt.error ? "refuses the change" : NULL;
}

/* Another tool may have set the rate between two of its copies, and ended since. */
static void note_unjudged(
	struct driver *dr, const struct run_rate *rate, const struct rate_view *rv)
{
	if (rate->before && serves_foreign_move(dr, rv) != KNOW_PRESENT)
		run_note(dr->run, dr->wall, SEVERITY_INFO,
			"Broker %d has its earlier rate of %s again, which no move is known to "
			"use. If it isn't meant to stay, see kafops throttles.",
			rv->id, rate->before);
}

/* The run or tool that has replaced this run's rate doesn't know the permanent one. */
static void note_displaced(
	struct driver *dr, const struct run_rate *rate, const struct rate_view *rv)
{
	bool is_foreign = rv->number > 0 && !run_rate_has_value(rate, rv->number);

	if (is_foreign && rate->before && !rate->is_borrowed)
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"kafops won't restore %s=%s on broker %d, because another run or tool has "
			"changed it. If you need that rate, set it with kafka-configs after their "
			"moves.",
			throttle_setting_name(rv->setting), rate->before, rv->id);
}

static void close_rate(struct driver *dr, struct run_rate *rate, const struct rate_view *rv)
{
	bool is_as_before = !rate->is_borrowed && str_same(rv->present, rate->before);

	rate->is_restored = true;
	rv->memo->is_accepted = false;
	rate->wanted = 0;
	run_note(dr->run, dr->wall, SEVERITY_INFO, "Broker %d: %s is %s%s.", rv->id,
		throttle_setting_name(rv->setting), rv->present ? rv->present : "not set",
		is_as_before ? ", as before the run" : "")
		->kind = is_as_before ? NOTE_RATE : NOTE_EVENT;
	if (str_same(rv->present, rate->before))
		note_unjudged(dr, rate, rv);
	else
		note_displaced(dr, rate, rv);
}

/* The value that the broker gets when no run of this folder needs a rate. NULL: none. */
static const char *final_value(struct driver *dr, const struct run_rate *rate)
{
	int64_t replaced = replaced_run_rate(rate);

	/* If both runs use the same value, each would overwrite the other's write again. */
	if (!replaced || run_rate_has_value(rate, replaced))
		return rate->before;
	/* That run may have ended, and the copies may be those of a third run. */
	return drive_text(
		dr, "%" PRId64, rate_with_mark(rate_without_mark(replaced), RATE_HANDED_OVER));
}

/* Requests the rate that the runs want. True: the facts show it, or a rate that must stay. */
static bool write_rate(struct driver *dr, struct command *cm, struct run_rate *rate,
	const struct rate_view *rv, int64_t needed)
{
	int64_t idle = drive_is_closing(dr) && !dr->run->settings.preserves_throttles
		? 0
		: run_throttle(dr->run, rv->setting);
	int64_t lowest = share(dr, rate, rv, needed ? needed : idle);
	const char *value = lowest ? drive_text(dr, "%" PRId64, lowest) : final_value(dr, rate);

	if (setting_is_awaited(dr, rv->memo, rv->present, rv->as_of))
		return false;
	/* The broker shows the wanted value, but may still apply another that the run has written.
	 */
	bool is_overtaken = rv->is_late && rv->memo->is_unseen && str_same(rv->present, value);

	if (rv->is_known && !is_overtaken &&
		(str_same(rv->present, value) || !may_overwrite(dr, rate, rv, needed > 0))) {
		rv->memo->was_in_place = rv->present != NULL;
		rv->memo->n_orders = dr->n_orders;
		return true;
	}
	if (obstacle(dr, rv) || !rv->is_current || !attempt_is_due(dr, &rv->memo->attempt))
		return false;
	if (rv->is_hidden || is_overtaken)
		command_add_rate_again(cm, dr->cl, rv->id, rv->setting, value);
	else
		command_add_rate(cm, dr->cl, rv->id, rv->setting, value);
	return false;
}

static void name_blocker(struct driver *dr, const struct rate_view *rv, const char *why)
{
	mono_ms since = rv->memo->barrier.waiting_since;

	if (why)
		drive_block(dr,
			drive_text(dr,
				drive_is_closing(dr)
					? "Broker %d %s, and still has the run's throttle. "
					  "Resume the run later to restore it."
					: "Can't set the throttle: broker %d %s.",
				rv->id, why));
	else if (since.ms && drive_is_past(dr, since, SETTLE_MS) &&
		(!rv->memo->is_awaited || rate_is_pending(rv)))
		drive_block(dr, drive_text(dr, THROTTLE_NOT_APPLIED, rv->id));
}

/* A round of the barrier keeps its value to its end, also if the needed rate has risen since. */
static bool shows_needed_rate(
	const struct run_rate *rate, const struct rate_view *rv, int64_t needed)
{
	enum { MARKS = 1100 }; /* rate_with_mark rounds down to kB, and a round subtracts 2 */

	return rv->memo->barrier.is_in_force && rate->wanted >= needed - MARKS;
}

/* In a busy run, some rate is always changing. So each broker must show its rate only once. */
static void follow_order(struct driver *dr, const struct rate_view *rv, bool is_in_force)
{
	if (is_in_force)
		rv->memo->in_force_for = dr->rate_order;
	if (rv->br && rv->br->up && rv->memo->in_force_for != dr->rate_order)
		dr->is_order_pending = true;
}

/*
 * A late request can bring the run's value back once. If the value keeps returning, a run of
 * another folder has the same throttle, and sets it for its own copies.
 */
static void disown_returning_rate(
	const struct driver *dr, struct run_rate *rate, const struct rate_view *rv)
{
	enum { REPEATS_MAX = 2 };
	bool has_restored = drive_is_closing(dr) && str_same(rv->memo->after, rate->before);

	if (has_restored && rv->memo->n_repeats >= REPEATS_MAX &&
		serves_foreign_move(dr, rv) == KNOW_PRESENT)
		memset(rate->values, 0, sizeof(rate->values));
}

/* `needed` is 0 if no throttled copy goes to the broker. */
static void reconcile(struct driver *dr, struct command *cm, struct run_rate *rate,
	const struct rate_view *rv, int64_t needed)
{
	review_before(dr, rate, rv);
	disown_returning_rate(dr, rate, rv);
	/* Both runs may end at once, so each waits for the other's last write. */
	bool is_displaced =
		rate_mark_of(rv->number) != RATE_UNMARKED && !run_rate_has_value(rate, rv->number);

	if (is_displaced)
		dr->others_seen_at = dr->now;
	bool is_closing = drive_is_closing(dr);
	bool is_written = write_rate(dr, cm, rate, rv, needed);
	bool is_settled = barrier_step(dr, cm, rv, needed, is_written) && is_written;
	const char *why = is_settled || rv->memo->is_awaited ? NULL : obstacle(dr, rv);

	if (rv->setting == THROTTLE_FOLLOWER_RATE)
		drive_broker(dr, rv->id)->shares_rate = is_of_another_run(dr, rv) ||
			rv->memo->is_foreign ||
			((rate->is_borrowed || rv->memo->may_be_borrowed) && rate->before);
	dr->status.lacks_throttle |= why && rv->br && rv->br->up;
	follow_order(dr, rv, is_written && (!needed || shows_needed_rate(rate, rv, needed)));
	if (!is_settled && (is_closing || needed))
		name_blocker(dr, rv, why);
	if (setting_stays_clean(
		    dr, rv->memo, is_settled && (is_closing || !rate->wanted), rv->as_of))
		close_rate(dr, rate, rv);
	else if (why)
		dr->n_unrestorable++;
	else
		dr->n_restoring += is_closing || !is_settled;
}

static const char *unknown_text(struct driver *dr, const struct rate_view *rv)
{
	if (str_same(rv->shown, SETTING_HIDDEN))
		return drive_text(dr,
			"Can't set the throttle: broker %d already has a rate and hides its value, "
			"so kafops couldn't restore it.",
			rv->id);
	return drive_text(dr, "Can't set the throttle: the config of broker %d is unknown%s.",
		rv->id, drive_cause(dr, rv->br->settings_why));
}

static void provide(
	struct driver *dr, struct command *cm, const struct rate_view *rv, int64_t needed)
{
	struct run_rate *rate = find_rate(dr->run, rv->id, rv->setting);

	if ((!rate || rate->is_restored) && (!rv->is_known || !rv->is_current)) {
		rv->memo->barrier.is_in_force = false;
		follow_order(dr, rv, false);
		dr->status.lacks_throttle |= !rv->is_known;
		dr->n_restoring += rv->is_known;
		if (!rv->is_known)
			drive_block(dr, unknown_text(dr, rv));
		return;
	}
	if (!rate || rate->is_restored)
		rate = open_rate(dr, rate, rv);
	reconcile(dr, cm, rate, rv, needed);
}

static bool is_about_to_start(const struct task *task, size_t i, enum throttle_setting setting)
{
	return task_is_limited_by(task, i, setting) &&
		(setting == THROTTLE_DIR_RATE ? task->dirs[i].need == DIR_MOVE
					      : task->part->state == PART_WAITING);
}

/* A move between log dirs has no list, so any barrier covers it. */
static mono_ms listed_at(const struct task *task, enum throttle_setting setting)
{
	return setting == THROTTLE_DIR_RATE ? (mono_ms){ 1 } : task->listed_at;
}

static mono_ms last_listed(const struct driver *dr, int32_t id, enum throttle_setting setting)
{
	mono_ms last = { 0 };

	for (size_t t = 0; t < dr->n_tasks; t++)
		for (size_t i = 0; i < dr->tasks[t]->part->target.n_replicas; i++)
			if (dr->tasks[t]->part->target.replicas[i] == id &&
				is_about_to_start(dr->tasks[t], i, setting))
				last = mono_latest(last, listed_at(dr->tasks[t], setting));
	return last;
}

/* A copy of the budget doesn't use the rate. It only waits to learn whether others do. */
static bool lacks_rate(
	struct driver *dr, const struct task *task, size_t i, const struct rate_view *rv)
{
	if (!is_about_to_start(task, i, rv->setting))
		return rv->memo->attempt.error != NULL;
	if (task->budgeted_under && rv->setting == THROTTLE_FOLLOWER_RATE)
		return !rv->memo->was_in_place || drive_broker(dr, rv->id)->shares_rate;
	return !barrier_is_passed(rv, listed_at(task, rv->setting));
}

static void hold_task(struct driver *dr, struct task *task, const struct rate_view *rv)
{
	setting_hold_task(dr, barrier_memo(dr, rv), task);
	if (drive_is_past(dr, mono_latest(task->added_at, task->arrived_at), SETTLE_MS))
		dr->late_broker = rv->id;
}

static void note_rates_in_force(
	struct driver *dr, const struct rate_view *views, const struct rate_shares *sh)
{
	for (size_t i = 0; i < dr->cl->n_brokers; i++)
		if (sh->brokers[i].rate && views[i].memo && !views[i].memo->barrier.is_in_force)
			return;
	dr->rates_in_force_at = dr->now;
}

static void reconcile_setting(struct driver *dr, struct command *cm, enum throttle_setting setting,
	const struct rate_shares *sh)
{
	struct run *run = dr->run;
	int64_t throttle = run->mode == RUN_PAUSED ? RUN_PAUSE_RATE : run_throttle(run, setting);
	/* Of the brokers that copy; the others have no memo. */
	struct rate_view *views =
		arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*views));

	for (size_t t = 0; throttle && t < dr->n_tasks; t++)
		for (size_t i = 0; i < dr->tasks[t]->part->target.n_replicas; i++) {
			int32_t id = dr->tasks[t]->part->target.replicas[i];

			if (!task_is_limited_by(dr->tasks[t], i, setting) ||
				cluster_broker_alive(dr->cl, id) != KNOW_PRESENT)
				continue;
			size_t at = cluster_broker_place(dr->cl, id);

			if (!views[at].memo) {
				int64_t share = sh ? sh->brokers[at].rate : 0;

				views[at] = view_of(dr, id, setting);
				barrier_require(&views[at], last_listed(dr, id, setting));
				provide(dr, cm, &views[at], share ? share : throttle);
			}
			if (lacks_rate(dr, dr->tasks[t], i, &views[at]))
				hold_task(dr, dr->tasks[t], &views[at]);
		}
	if (sh)
		note_rates_in_force(dr, views, sh);
	for (size_t i = 0; i < run->n_rates; i++) {
		struct run_rate *rate = &run->rates[i];

		if (rate->setting != setting || rate->is_restored)
			continue;
		struct rate_view rv = view_of(dr, rate->broker, setting);

		if (!rv.br || !views[cluster_broker_place(dr->cl, rv.id)].memo)
			reconcile(dr, cm, rate, &rv, 0);
	}
}

/* Each rate takes a request of its own, which delays the next starts. */
static void skip_small_rises(struct driver *dr, struct rate_shares *sh)
{
	for (size_t i = 0; i < dr->cl->n_brokers; i++) {
		struct broker_memo *memo = drive_broker(dr, dr->cl->brokers[i]->id);
		int64_t *rate = &sh->brokers[i].rate;
		bool is_small_rise = memo->share < *rate && *rate < sh->limits[i].in &&
			*rate - memo->share < memo->share / 100 * LEAST_RISE_PERCENT;

		if (is_small_rise)
			*rate = memo->share;
		memo->share = *rate;
	}
}

void rates_reconcile(struct driver *dr, struct command *cm)
{
	struct rate_shares sh, sent;

	dr->late_broker = BROKER_NONE;
	dr->is_order_pending = false;
	/* The rates must hold before and after the next partitions start. */
	schedule_shares(dr, &sh, true);
	schedule_shares(dr, &sent, false);
	shares_divide_rate(&sh);
	shares_divide_rate(&sent);
	for (size_t i = 0; i < sh.n_brokers; i++)
		if (sent.brokers[i].rate && sent.brokers[i].rate < sh.brokers[i].rate)
			sh.brokers[i].rate = sent.brokers[i].rate;
	shares_fini(&sent);
	skip_small_rises(dr, &sh);
	reconcile_setting(dr, cm, THROTTLE_FOLLOWER_RATE, dr->run->mode == RUN_PAUSED ? NULL : &sh);
	reconcile_setting(dr, cm, THROTTLE_DIR_RATE, NULL);
	shares_fini(&sh);
}
