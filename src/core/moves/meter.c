/* SPDX-License-Identifier: Apache-2.0 */
/* A sliding window over the sizes of a copy. */
#include "core/moves/meter.h"

#include <string.h>

#include "core/reassign/growth.h"

enum { MIN_STEP_MS = 4000 };
static const double min_error = 0.15, max_time_ms = 1e12;

void meter_add(struct meter *meter, mono_ms at, int64_t bytes)
{
	/* A throttle that was idle allows a burst, so measuring starts after the first bytes. */
	if (bytes <= 0 || at.ms < meter->from.ms)
		return;
	if (meter->n > 0 && mono_since(at, meter->v[meter->n - 1].at) < MIN_STEP_MS)
		return;
	if (meter->n == METER_SAMPLES)
		memmove(meter->v, meter->v + 1, --meter->n * sizeof(*meter->v));
	meter->v[meter->n++] = (struct meter_sample){ at, bytes };
}

static dur_ms span_of(const struct meter *meter)
{
	return meter->n > 0 ? mono_since(meter->v[meter->n - 1].at, meter->v[0].at) : 0;
}

int64_t meter_rate(const struct meter *meter)
{
	dur_ms span = span_of(meter);

	if (span < GROWTH_WINDOW_MS)
		return -1;
	return (int64_t)((double)(meter->v[meter->n - 1].bytes - meter->v[0].bytes) * 1000 /
		(double)span);
}

/* Throttled copies move in one burst per window. That blurs both the rate and the end. */
struct eta meter_eta(const struct meter *meter, wall_ms from, int64_t left, int64_t writes)
{
	int64_t rate = meter_rate(meter);
	double time, error;
	dur_ms margin;

	if (rate <= writes || left < 0)
		return (struct eta){ 0 };
	time = (double)left * 1000 / (double)(rate - writes);
	if (time > max_time_ms)
		return (struct eta){ 0 };
	error = GROWTH_WINDOW_MS / 2.0 / (double)span_of(meter);
	margin = (dur_ms)(time * (error > min_error ? error : min_error)) + GROWTH_WINDOW_MS / 2;
	from.ms += (dur_ms)time;
	return (struct eta){ { from.ms - margin }, from, { from.ms + margin } };
}
