/* SPDX-License-Identifier: Apache-2.0 */
/* A window slides in two parts. When the newer part is full, it replaces the older part. */
#include "core/cluster/rate_gauge.h"

static const struct {
	dur_ms part;
	dur_ms least; /* a shorter time gives no rate */
} lengths[RATE_WINDOWS] = {
	[WINDOW_RECENT] = { .part = GAUGE_PART_MS, .least = GAUGE_LEAST_MS },
	[WINDOW_QUOTA] = { .part = 11000, .least = 11000 },
	[WINDOW_MINUTES] = { .part = 55000, .least = 5000 },
	[WINDOW_SAMPLE] = { .part = 86400000, .least = GAUGE_LEAST_MS }, /* the longest --sample */
};

void gauge_add(struct rate_gauge *gauge, int64_t amount, dur_ms time)
{
	if (time <= 0 || time > INT32_MAX / 4)
		return;
	for (int i = 0; i < RATE_WINDOWS; i++) {
		struct gauge_window *window = &gauge->windows[i];

		if (time >= 2 * lengths[i].part)
			*window = (struct gauge_window){ 0 };
		else if (window->newer.time >= lengths[i].part)
			*window = (struct gauge_window){ .older = window->newer };
		window->newer.amount += (float)amount;
		window->newer.time += (int32_t)time;
	}
}

void gauge_restart_sample(struct rate_gauge *gauge)
{
	gauge->windows[WINDOW_SAMPLE] = (struct gauge_window){ 0 };
}

static double amount_in(const struct gauge_window *window)
{
	return (double)window->older.amount + (double)window->newer.amount;
}

dur_ms gauge_time(const struct rate_gauge *gauge, enum rate_window window)
{
	return (dur_ms)gauge->windows[window].older.time + gauge->windows[window].newer.time;
}

double gauge_rate(const struct rate_gauge *gauge, enum rate_window window)
{
	dur_ms time = gauge_time(gauge, window);

	if (time < lengths[window].least)
		return -1;
	return amount_in(&gauge->windows[window]) * 1000 / (double)time;
}

bool gauge_has_risen(const struct rate_gauge *gauge, enum rate_window window)
{
	return amount_in(&gauge->windows[window]) > 0;
}
