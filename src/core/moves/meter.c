/* SPDX-License-Identifier: Apache-2.0 */
/* A sliding window over the sizes of a copy. */
#include "core/moves/meter.h"

#include <string.h>

#include "core/throttles/throttle_effect.h"

enum { MIN_STEP_MS = 4000 };
static const double min_error = 0.15, throttle_error = 0.1, max_time_ms = 1e12;

void meter_add(struct meter *meter, mono_ms at, int64_t bytes)
{
	/* A throttle that was idle allows a burst, so measuring starts after the first bytes. */
	if (bytes <= 0 || at.ms < meter->from.ms)
		return;
	if (meter->n > 0 && mono_since(at, meter->v[meter->n - 1].at) < MIN_STEP_MS)
		return;
	if (meter->n == METER_SAMPLES) {
		memmove(meter->v, meter->v + 1, --meter->n * sizeof(*meter->v));
		meter->began = (mono_ms){ 0 };
	}
	meter->v[meter->n++] = (struct meter_sample){ at, bytes };
}

static dur_ms span_of(const struct meter *meter)
{
	return meter->n > 0 ? mono_since(meter->v[meter->n - 1].at, meter->v[0].at) : 0;
}

int64_t meter_rate(const struct meter *meter)
{
	dur_ms span = span_of(meter);

	if (span < QUOTA_WINDOW_MS)
		return -1;
	return (int64_t)((double)(meter->v[meter->n - 1].bytes - meter->v[0].bytes) * 1000 /
		(double)span);
}

/* Less than a window can miss the jump of a throttled copy, or hold all of it. */
static int64_t rate_after_burst(const struct meter *meter, int64_t limit)
{
	dur_ms span = span_of(meter);
	double bytes, rate, least;

	if (span == 0 || span >= QUOTA_WINDOW_MS)
		return meter_rate(meter);
	bytes = (double)(meter->v[meter->n - 1].bytes - meter->v[0].bytes);
	rate = bytes * 1000 / (double)span;
	rate = rate < (double)limit ? rate : (double)limit;
	least = bytes * 1000 / QUOTA_WINDOW_MS;
	return bytes > 0 ? (int64_t)(rate > least ? rate : least) : -1;
}

/* Under a low throttle, the first burst can be most of a copy. A run's report counts it too. */
int64_t meter_early_rate(const struct meter *meter, int64_t limit)
{
	int64_t rate = rate_after_burst(meter, limit);

	if (rate < 0 || rate >= limit || limit == INT64_MAX || !meter->began.ms)
		return rate;
	const struct meter_sample *last = &meter->v[meter->n - 1];
	dur_ms time = dur_longer(mono_since(last->at, meter->began), span_of(meter));
	double mean = (double)last->bytes * 1000 / (double)time;

	if (mean >= (double)limit)
		return limit;
	return mean > (double)rate ? (int64_t)mean : rate;
}

static struct measured_rate measured_by(const struct meter *meter)
{
	return (struct measured_rate){ .rate = meter_rate(meter), .span = span_of(meter) };
}

bool rate_exceeds(struct measured_rate measured, int64_t limit)
{
	double span = (double)measured.span;

	return (double)measured.rate * span > (double)limit * (span + QUOTA_WINDOW_MS);
}

bool meter_exceeds(const struct meter *meter, int64_t limit)
{
	return rate_exceeds(measured_by(meter), limit);
}

struct pace pace_at(int64_t limit)
{
	return (struct pace){ limit < INT64_MAX ? limit : -1, limit, throttle_error };
}

/* Throttled copies move in one jump per window, so the samples may have just missed a jump. */
struct pace pace_of(struct measured_rate measured, int64_t metered, int64_t limit)
{
	int64_t rate = measured.rate;
	double span = (double)measured.span, error;

	if (rate < 0 || rate >= limit ||
		(limit < INT64_MAX &&
			(double)rate * span >= (double)(metered < limit ? metered : limit) *
					(span - QUOTA_WINDOW_MS)))
		return pace_at(limit);
	error = QUOTA_WINDOW_MS / 2.0 / span;
	return (struct pace){ rate, limit, error > min_error ? error : min_error };
}

struct pace meter_pace(const struct meter *meter, int64_t metered, int64_t limit)
{
	return pace_of(measured_by(meter), metered, limit);
}

/* A throttled copy may join the ISR only with the fetch after its last jump. */
struct eta pace_eta(struct pace pace, wall_ms from, int64_t left, int64_t writes)
{
	const dur_ms blur = QUOTA_WINDOW_MS / 2;
	double time, least, shortest;
	dur_ms margin;

	if (pace.rate <= writes || left < 0)
		return (struct eta){ 0 };
	time = (double)left * 1000 / (double)(pace.rate - writes);
	if (time > max_time_ms)
		return (struct eta){ 0 };
	least = (double)left * 1000 / (double)pace.limit;
	shortest = time * (1 - pace.error) - (double)blur;
	margin = (dur_ms)(time * pace.error) + blur + (pace.limit < INT64_MAX ? blur / 2 : 0);
	return (struct eta){ { from.ms + (dur_ms)(shortest > least ? shortest : least) },
		{ from.ms + (dur_ms)time }, { from.ms + (dur_ms)time + margin } };
}

struct eta eta_later(struct eta a, struct eta b)
{
	return (struct eta){ wall_latest(a.earliest, b.earliest), wall_latest(a.likely, b.likely),
		wall_latest(a.latest, b.latest) };
}
