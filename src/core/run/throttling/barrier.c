/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds out when a broker has applied a throttle. Neither Kafka's answer nor ZooKeeper shows that.
 *
 * One thread of the broker applies all changes of configs, in order (ZkConfigManager), and
 * DescribeConfigs shows the broker's own settings as applied. So kafops changes the rate after the
 * lists, by one byte and back, and waits for each value. One round isn't enough: for an older
 * notification, the thread reads the present value, and so shows it early.
 */
#include "barrier.h"

enum { ROUNDS = 2, REPEATS_MAX = 4, ROUND_MS = 1000 };
enum { USUAL_LAG_MS = 500 }; /* a broker without a backlog has applied a write by then */

static bool is_hidden(const struct rate_view *rv)
{
	return str_same(rv->shown, SETTING_HIDDEN);
}

static bool is_applied(const struct rate_view *rv)
{
	return rv->br && rv->br->settings_fact.know == KNOW_PRESENT &&
		(is_hidden(rv) ? rv->present != NULL : str_same(rv->shown, rv->present));
}

/* If the rate is hidden or must stay, a made-up setting is set and deleted in its place. */
static bool uses_marker(const struct rate_view *rv)
{
	return is_hidden(rv) || rv->memo->is_foreign || (rv->number > 0 && rv->number <= ROUNDS);
}

static bool shows_marker(const struct rate_view *rv)
{
	return broker_setting(rv->br, SETTING_BARRIER) != NULL;
}

static bool has_marker(const struct rate_view *rv)
{
	return rv->br && (shows_marker(rv) || kafka_config_find(&rv->br->config, SETTING_BARRIER));
}

static struct setting_memo *marker_memo(struct driver *dr, const struct rate_view *rv)
{
	return setting_memo(dr, "", rv->id, SETTING_BARRIER);
}

static void begin_round(struct driver *dr, const struct rate_view *rv, int n_rounds)
{
	struct barrier *ba = &rv->memo->barrier;

	ba->n_rounds = n_rounds;
	ba->probe = 0;
	if (!rv->shown || !str_to_i64(rv->shown, 1, INT64_MAX, &ba->had_rate))
		ba->had_rate = 0;
	if (ba->is_by_marker && n_rounds > 0)
		marker_memo(dr, rv)->attempt.not_before.ms = 0;
}

void barrier_require(const struct rate_view *rv, mono_ms listed_at)
{
	rv->memo->barrier.needed = mono_latest(rv->memo->barrier.needed, listed_at);
}

int64_t barrier_rate(const struct rate_view *rv, int64_t rate)
{
	struct barrier *ba = &rv->memo->barrier;

	if (ba->n_rounds == 0 || ba->is_by_marker || rate <= ROUNDS)
		return 0;
	/* The rate can change during a round, also to the value that the broker shows already. */
	if (ba->probe ? rate == ba->had_rate && ba->probe >= rate
		      : ba->n_rounds == ROUNDS || rate == ba->had_rate)
		ba->probe = rate - 1 == ba->had_rate ? rate - 2 : rate - 1;
	return ba->probe;
}

static bool is_round_over(const struct rate_view *rv)
{
	const struct barrier *ba = &rv->memo->barrier;

	if (ba->is_by_marker)
		return shows_marker(rv) == (ba->n_rounds == ROUNDS);
	return !rv->memo->is_awaited && is_applied(rv) && rv->number > 0 &&
		rv->number != ba->had_rate;
}

/* Both rates of a broker share the marker, so they take turns. */
static bool is_marker_taken(struct driver *dr, const struct rate_view *rv)
{
	const struct barrier *user = marker_memo(dr, rv)->marker_user;

	return user && user != &rv->memo->barrier && user->is_by_marker && user->n_rounds > 0;
}

/* Also removes the marker of a process that was killed. True: there is none. */
static bool write_marker(struct driver *dr, struct command *cm, const struct rate_view *rv)
{
	const struct barrier *ba = &rv->memo->barrier;
	bool is_in_round = ba->is_by_marker && ba->n_rounds > 0;

	if (!rv->br || !(is_in_round || has_marker(rv)))
		return true;
	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].broker == rv->id &&
			str_same(cm->items[i].setting, SETTING_BARRIER))
			return false;
	if (rv->br->up && !is_marker_taken(dr, rv) &&
		attempt_is_due(dr, &marker_memo(dr, rv)->attempt))
		command_add_barrier(cm, dr->cl, rv->id, is_in_round && ba->n_rounds == ROUNDS);
	return false;
}

/* The broker's last answer lacks a write that it accepted a while before. */
static bool is_slow(struct driver *dr, const struct rate_view *rv)
{
	bool is_by_marker = rv->memo->barrier.is_by_marker;
	const struct setting_memo *memo = is_by_marker ? marker_memo(dr, rv) : rv->memo;

	if (!rv->br)
		return false;
	const struct fact *settings = &rv->br->settings_fact;
	dur_ms lag = mono_since(settings->seen, memo->answered_at) - settings->round_trip;

	if (lag <= USUAL_LAG_MS)
		return false;
	if (is_by_marker)
		return memo->attempt.not_before.ms != 0;
	return !is_applied(rv) || rate_is_pending(rv);
}

/* Each older notification can end one round. So the rounds repeat while the broker is slow. */
static void end_round(struct driver *dr, const struct rate_view *rv)
{
	struct barrier *ba = &rv->memo->barrier;
	mono_ms slow_at = drive_broker(dr, rv->id)->slow_at;
	bool repeats = ba->n_rounds == 1 && ba->n_repeats < REPEATS_MAX &&
		(ba->n_repeats > 0 ? drive_is_past(dr, ba->repeated_at, (dur_ms)ROUNDS * ROUND_MS)
				   : !drive_is_past(dr, slow_at, PATIENCE_MS));

	if (repeats) {
		ba->n_repeats++;
		ba->repeated_at = dr->now;
	}
	ba->waiting_since.ms = 0;
	begin_round(dr, rv, repeats ? ROUNDS : ba->n_rounds - 1);
	if (ba->n_rounds == 0)
		ba->passed = ba->began_at;
}

static void begin_if_due(struct driver *dr, const struct rate_view *rv)
{
	struct barrier *ba = &rv->memo->barrier;
	/* A value that was written without a notification is never applied. */
	bool is_due = is_applied(rv)
		? ba->needed.ms > ba->passed.ms
		: ba->waiting_since.ms && drive_is_past(dr, ba->waiting_since, SETTLE_MS);

	if (!is_due || (uses_marker(rv) && (has_marker(rv) || is_marker_taken(dr, rv))))
		return;
	ba->is_by_marker = uses_marker(rv);
	ba->n_repeats = 0;
	ba->began_at = dr->now;
	if (ba->is_by_marker)
		marker_memo(dr, rv)->marker_user = ba;
	begin_round(dr, rv, ROUNDS);
}

bool barrier_step(struct driver *dr, struct command *cm, const struct rate_view *rv, int64_t wanted,
	bool is_written)
{
	struct barrier *ba = &rv->memo->barrier;
	bool is_used = wanted > 0;
	/* Rates change with each copy that starts or ends. No copy waits for a rise. */
	bool is_low_enough =
		is_written || (!rv->memo->is_awaited && rv->number > 0 && rv->number <= wanted);

	/* The rounds so far don't cover a rate that was removed. */
	if (!rv->present)
		ba->passed.ms = ba->began_at.ms = 0;
	if (!ba->is_by_marker && (!is_used || uses_marker(rv)))
		ba->n_rounds = 0;
	if (!is_used)
		ba->needed.ms = ba->waiting_since.ms = 0;
	if (ba->n_rounds > 0 && is_round_over(rv))
		end_round(dr, rv);
	else if ((ba->n_rounds > 0 || (is_used && !ba->is_by_marker)) && is_slow(dr, rv))
		drive_broker(dr, rv->id)->slow_at = dr->now;
	if (ba->n_rounds == 0 && is_used && is_low_enough)
		begin_if_due(dr, rv);
	bool is_clear = write_marker(dr, cm, rv);

	ba->is_in_force = is_low_enough && is_applied(rv);
	if (is_clear && (!is_used || (ba->is_in_force && ba->n_rounds == 0))) {
		ba->waiting_since.ms = 0;
		return true;
	}
	if (!ba->waiting_since.ms)
		ba->waiting_since = dr->now;
	return false;
}

bool barrier_is_passed(const struct rate_view *rv, mono_ms listed_at)
{
	const struct barrier *ba = &rv->memo->barrier;

	return ba->is_in_force && listed_at.ms && ba->passed.ms >= listed_at.ms;
}

const struct setting_memo *barrier_memo(struct driver *dr, const struct rate_view *rv)
{
	return rv->memo->barrier.is_by_marker && !rv->memo->attempt.error ? marker_memo(dr, rv)
									  : rv->memo;
}
