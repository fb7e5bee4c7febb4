/* SPDX-License-Identifier: Apache-2.0 */
/* What a throttle limits, and whether to remove it. */
#include "core/throttles/throttle_advice.h"

#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/throttles/throttle_notes.h"

int64_t throttle_rate(const struct throttle *to)
{
	int64_t rate;

	return !to->topic && str_to_i64(to->value, 0, INT64_MAX, &rate) ? rate : -1;
}

const char *throttle_rate_text(int64_t rate, struct arena *ar)
{
	const char *prefix = "kMGTPE";
	int64_t digits = rate, unit = 1000;
	/* 500 KiB are also 512 kB, and 128 MB are also 125,000 KiB. */
	bool is_binary = rate % 1024 == 0 && rate % 1000000 != 0;

	while (digits >= 1000 && digits % 10 == 0)
		digits /= 10;
	if (rate < unit || digits >= 1000 || is_binary)
		return arena_printf(ar, "%s/s", UNITS_BYTES(rate));
	for (; rate / unit >= 1000; unit *= 1000)
		prefix++;
	return arena_printf(ar, "%g %cB/s", (double)rate / (double)unit, *prefix);
}

const char *throttle_limit_text(const struct throttle *to, struct arena *ar)
{
	int64_t rate = throttle_rate(to);
	struct throttle_list list;
	const char *limit = "all";

	if (rate == INT64_MAX)
		return "unlimited";
	if (rate >= 0)
		return arena_printf(ar, "%s/s", UNITS_BYTES(rate));
	if (!to->topic || !throttle_list_parse(to->value, &list))
		return to->value;
	if (!list.is_all)
		limit = str_counted(ar, list.n, "replica");
	throttle_list_fini(&list);
	return limit;
}

bool throttle_is_new(const struct cluster *cl, const struct throttle_notes *notes,
	const struct policy *po, const struct throttle *to, wall_ms now)
{
	if (to->use != THROTTLE_LEFT)
		return false;
	dur_ms age = throttle_age(cl, notes, to, now);

	return age >= 0 && age < (dur_ms)po->leftover_minutes * 60000;
}

const char *throttle_advice(const struct cluster *cl, const struct throttle_notes *notes,
	const struct policy *po, const struct throttle *to, wall_ms now, struct arena *ar)
{
	bool is_one = to->n_serves == 1;

	/* Runs throttle no leaders. */
	if (to->run != NULL && to->setting != THROTTLE_LEADER_RATE &&
		to->setting != THROTTLE_LEADER_LIST)
		return arena_printf(ar,
			"Run %s uses it, and cleans up when it ends. To remove it anyway:",
			to->run);
	switch (to->use) {
	case THROTTLE_LEFT:
		if (!throttle_is_new(cl, notes, po, to, now))
			return "Leftover: its moves are over. {Clear-leftover|run kafops throttles "
			       "--clear-leftover} to review all. To remove "
			       "only this one:";
		return arena_printf(ar,
			"Looks leftover, but was %s %s ago: a move may still start. To remove it:",
			behaviour_of(cl)->knows_times ? "set" : "first seen",
			UNITS_DUR(throttle_age(cl, notes, to, now)));
	case THROTTLE_UNUSED:
		if (to->topic)
			return "Not leftover: moves don't throttle all replicas. If unintended, "
			       "remove it:";
		if (to->lacks_list)
			return "No effect: no topic lists this broker in its throttled replicas. "
			       "To remove it:";
		return "Not leftover: no finished move explains it. If unintended, remove it:";
	case THROTTLE_SERVES:
		return arena_printf(ar,
			"%s running %s it. To remove it and let %s run at full speed:",
			UNITS_COUNT((int64_t)to->n_serves), is_one ? "move uses" : "moves use",
			is_one ? "it" : "them");
	case THROTTLE_CATCH_UP:
		return "Out-of-sync replicas catch up under it. To let them copy at full speed:";
	case THROTTLE_BESIDE:
		return "Set together with a throttle that running moves use. To remove it:";
	case THROTTLE_EMPTY:
		if (to->is_ignored)
			return arena_printf(ar,
				"Kafka before 3.9 ignores this default of %s. To remove it:",
				throttle_limit_text(to, ar));
		return "It limits nothing. To remove it:";
	default:
		return arena_printf(
			ar, "Unknown whether a move needs it: %s. To remove it:", to->why);
	}
}
