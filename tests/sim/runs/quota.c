/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A follower rate as Kafka enforces it: in bursts, for which the fetchers of the leaders race.
 * Source: SampledStat, Rate and ReplicaFetcherThread, 4.4.
 */
#include <sys/param.h>

#include "tests/sim/runs/world.h"

enum { WINDOW_MS = 11 * SECOND, LEAST_MS = 10 * SECOND };
enum { FETCH_BYTES = 1 << 20, FETCH_WAIT_MS = 500, FETCHED_PER_TICK = 5 * MB };

static bool is_exceeded(const struct world *w, const struct sim_quota *quota, int64_t rate)
{
	int64_t bytes = 0, elapsed = 0;

	for (size_t i = 0; i < COUNT(quota->samples); i++) {
		const struct quota_sample *sample = &quota->samples[i];

		if (!sample->bytes || w->now - sample->last_at >= WINDOW_MS)
			continue;
		bytes += sample->bytes;
		elapsed = MAX(elapsed, w->now - sample->first_at);
	}
	if (elapsed < LEAST_MS)
		elapsed = LEAST_MS + elapsed % SECOND;
	return bytes * SECOND / elapsed > rate;
}

static void record(const struct world *w, struct sim_quota *quota, int64_t bytes)
{
	struct quota_sample *sample = &quota->samples[quota->current];

	if (!sample->bytes || w->now - sample->first_at >= SECOND) {
		quota->current = (quota->current + 1) % COUNT(quota->samples);
		sample = &quota->samples[quota->current];
		*sample = (struct quota_sample){ .first_at = w->now };
	}
	sample->bytes += bytes;
	sample->last_at = w->now;
}

/* One fetch. Returns its bytes. */
static int64_t fetch_from(
	struct world *w, int32_t id, int32_t leader, struct sim_part *const *copies, int64_t n)
{
	int64_t sum = 0;

	for (int64_t i = 0; i < n; i++)
		if (copies[i]->leader == leader && copies[i]->logs[id].is_listed)
			sum += broker_copy(w, copies[i], id, FETCH_BYTES);
	return sum;
}

void quota_fetch(struct world *w, int32_t id, struct sim_part *const *copies, int64_t n)
{
	struct sim_quota *quota = &w->brokers[id].quota;
	int64_t rate = broker_rate(w, id, THROTTLE_FOLLOWER_RATE);
	int64_t left = FETCHED_PER_TICK;

	for (int64_t before = 0; left > 0 && left != before;) {
		before = left;
		EACH_BROKER (w, leader) {
			if (w->now < quota->fetch_at[leader])
				continue;
			int64_t bytes = 0;

			if (!is_exceeded(w, quota, rate))
				bytes = fetch_from(w, id, leader, copies, n);
			if (bytes > 0)
				record(w, quota, bytes);
			else
				quota->fetch_at[leader] = w->now + FETCH_WAIT_MS + draw(w, 0, TICK);
			left -= bytes;
		}
	}
}
