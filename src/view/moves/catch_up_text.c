/* SPDX-License-Identifier: Apache-2.0 */
#include "view/moves/catch_up_text.h"

#include "core/throttles/throttle_advice.h"

struct progress catch_up_progress(const struct catch_up *catch_up)
{
	return (struct progress){ .sum = catch_up->progress,
		.has_all_sizes = catch_up->has_all_sizes,
		.has_all_times = catch_up->has_all_sizes,
		.has_work = true };
}

const char *catch_up_pace_text(const struct catch_up *catch_up, wall_ms now, struct arena *ar)
{
	struct progress pr = catch_up_progress(catch_up);

	if (catch_up->stalled > 0)
		return arena_printf(ar, "stuck: no progress for %s", UNITS_AGE(catch_up->stalled));
	if (catch_up->is_outrun)
		return arena_printf(ar, "%s/s, slower than the writes", UNITS_BYTES(pr.sum.rate));
	const char *pace = progress_pace_text(&pr, now, ar);

	return pace ? pace : "measuring the rate";
}

const char *catch_up_throttle_text(
	const struct catch_up *catch_up, int32_t broker, struct arena *ar)
{
	if (catch_up->throttle == INT64_MAX)
		return NULL;
	const char *relation = catch_up->is_below_throttle ? "far below" : "limited by";
	const char *rate = throttle_rate_text(catch_up->throttle, ar);

	if (catch_up->throttle_on == broker)
		return arena_printf(ar, "%s its follower throttle, %s", relation, rate);
	return arena_printf(
		ar, "%s the throttle of leader %d, %s", relation, catch_up->throttle_on, rate);
}
