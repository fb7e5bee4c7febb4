/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps a leader with several targets within the throttle.
 *
 * Kafka limits only the targets, and whole fetches can put each of them above its share. No target
 * exceeds the throttle then, but their leader does. So the shares fall while the leader is ahead.
 */
#include "core/run/driver/drive.h"
#include "core/run/run_counts.h"

enum {
	SILENT_MS = 30000,  /* a target with an older report isn't waited for */
	AHEAD_SECONDS = 4,  /* of the throttle; the rest of Kafka's burst is for the next fetches */
	SLOWER_PERCENT = 20 /* more than whole fetches add; see shares.c */
};

/* The time up to which every target has reported its copies. */
static mono_ms reported_until(const struct driver *dr)
{
	mono_ms until = dr->now;

	for (size_t i = 0; i < dr->n_brokers; i++) {
		const struct gauge *ga = &dr->brokers[i]->gauges[0];

		if (ga->n_copies > 0 && !drive_is_past(dr, ga->from, SILENT_MS))
			until = mono_earliest(until, ga->from);
	}
	return until;
}

void outflows_step(struct driver *dr)
{
	double throttle = (double)run_throttle_now(dr->run);
	mono_ms until = reported_until(dr);

	if (until.ms <= dr->outflows_at.ms)
		return;
	dur_ms time = mono_since(until, dr->outflows_at);

	dr->outflows_at = until;
	for (size_t i = 0; i < dr->n_brokers; i++) {
		struct outflow *out = &dr->brokers[i]->outflow;

		out->lead = drained(out->lead, out->reported, throttle, time);
		out->reported = 0;
		if (out->lead > throttle * QUOTA_WINDOW_SECONDS)
			out->lead = throttle * QUOTA_WINDOW_SECONDS;
	}
}

static bool has_several_targets(const struct rate_shares *sh, size_t leader)
{
	const struct share_copy *first = NULL;

	for (size_t i = 0; i < sh->n; i++) {
		if (sh->copies[i].leader != leader)
			continue;
		if (!first)
			first = &sh->copies[i];
		if (sh->copies[i].target != first->target)
			return true;
	}
	return false;
}

void outflows_limit(struct driver *dr, struct rate_shares *sh)
{
	for (size_t i = 0; i < dr->cl->n_brokers; i++) {
		double lead = drive_broker(dr, dr->cl->brokers[i]->id)->outflow.lead;

		if (lead > (double)sh->throttle * AHEAD_SECONDS && has_several_targets(sh, i))
			sh->limits[i].out -= sh->limits[i].out / 100 * SLOWER_PERCENT;
	}
}
