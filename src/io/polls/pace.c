/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/pace.h"

#include "base/hash.h"

enum { JITTER_PERCENT = 10, QUIET_MAX_MS = 5 * 60 * 1000 };

/* A number from 0 to `most`, by splitmix64. */
static dur_ms random_up_to(dur_ms most, uint64_t *seed)
{
	*seed += UINT64_C(0x9e3779b97f4a7c15);
	return (dur_ms)(hash_term(*seed) % (uint64_t)(most + 1));
}

dur_ms pace_jitter(dur_ms wait, uint64_t *seed)
{
	dur_ms most = wait * JITTER_PERCENT / 100;

	return most > 0 ? wait - most + random_up_to(2 * most, seed) : wait;
}

/* Steps are powers of two and finer than the jitter, so all grids share their points. */
dur_ms pace_align(mono_ms from, dur_ms wait, dur_ms usual)
{
	dur_ms step = 1, end = from.ms + wait;

	while (step * 2 <= usual * JITTER_PERCENT / 100)
		step *= 2;
	return (wait < usual ? end + step - 1 : end) / step * step - from.ms;
}

dur_ms timer_interval(const struct timer *timer)
{
	const struct poll_pace *pace = timer->pace;

	if (pace->hot && timer->sent.ms < timer->hot_until.ms)
		return dur_longer(pace->hot, timer->wait);
	if (pace->often && (timer->is_often || timer->has_subjects))
		return dur_longer(pace->often, timer->wait);
	return dur_longer(pace->every, timer->wait);
}

static mono_ms regular_due(const struct timer *timer, size_t quiet_bytes)
{
	const struct poll_pace *pace = timer->pace;
	dur_ms busy = timer_interval(timer), quiet, stretched;

	/* The poll may have become more urgent since it was planned. */
	if ((pace->often && timer->is_often) || (pace->hot && timer->has_subjects))
		return timer->sent.ms && timer->sent.ms + busy < timer->due.ms
			? (mono_ms){ timer->sent.ms + busy }
			: timer->due;
	if (!pace->quiet_bytes_per_s || !timer->due.ms || timer->bytes == 0)
		return timer->due;
	quiet = dur_sooner((int64_t)quiet_bytes * 1000 / pace->quiet_bytes_per_s, QUIET_MAX_MS);
	if (quiet <= busy)
		return timer->due;
	/* Stretching the planned wait keeps the brokers spread. */
	stretched = mono_since(timer->due, timer->sent) * quiet / busy;
	return (mono_ms){ timer->sent.ms + pace_align(timer->sent, stretched, quiet) };
}

/* {0}: the last change needs no further poll. */
static mono_ms due_after_change(const struct timer *timer)
{
	const struct poll_pace *pace = timer->pace;
	mono_ms first = { timer->changed.ms + pace->after_change };
	mono_ms from = mono_latest(timer->sent, timer->changed);
	/* Each repetition waits for half of the time since the change. */
	dur_ms wait = dur_longer(mono_since(from, timer->changed) / 2, pace->after_change);

	if (!timer->changed.ms || (pace->apart && first.ms <= timer->sent.ms))
		return (mono_ms){ 0 };
	if (pace->apart)
		return mono_latest(
			first, (mono_ms){ timer->sent.ms + dur_longer(pace->apart, timer->wait) });
	if (timer->is_often && pace->repeat_often)
		wait = dur_sooner(wait, pace->repeat_often);
	return (mono_ms){ from.ms + dur_longer(wait, timer->wait) };
}

mono_ms timer_due(const struct timer *timer, size_t quiet_bytes)
{
	mono_ms regular = regular_due(timer, quiet_bytes);

	return regular.ms ? mono_earliest(regular, due_after_change(timer)) : regular;
}

void timer_plan(struct timer *timer, bool spreads, uint64_t *seed)
{
	dur_ms usual = timer_interval(timer), wait = pace_jitter(usual, seed);

	if (spreads)
		wait = dur_longer(wait / 2 + random_up_to(wait / 2, seed), timer->wait);
	wait = pace_align(timer->sent, wait, usual);
	timer->due =
		(mono_ms){ timer->sent.ms + dur_longer(wait, timer->pace->slow ? timer->wait : 0) };
}

void timer_note_change(struct timer *timer, mono_ms now)
{
	/* A single poll that is still to come shows this change, too. */
	if (!timer->pace->apart || !due_after_change(timer).ms)
		timer->changed = now;
}
