/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the cluster's rate of writes in a ring of time slots. */
#include "core/timeline/inflow.h"

#include "core/rates/rates.h"
#include "core/timeline/store.h"
#include "core/traffic/answers.h"

enum { HELD_SLOTS = 60000 / INFLOW_SLOT_MS };

static float rate_in(const struct inflow_ring *in, int64_t slot)
{
	if (in->last == 0 || slot < in->first || slot > in->last + HELD_SLOTS)
		return -1;
	if (slot > in->last)
		slot = in->last;
	return in->per_s[slot % INFLOW_SLOTS];
}

void inflow_note(struct timeline *tl, wall_ms now, double per_s)
{
	int64_t slot = larger(now.ms / INFLOW_SLOT_MS, 0);
	struct inflow_ring *in = &tl->inflow;

	if (in->last == 0 || slot < in->first || slot - in->last >= INFLOW_SLOTS)
		in->first = in->last = slot;
	for (int64_t skipped = in->last + 1; skipped < slot; skipped++)
		in->per_s[skipped % INFLOW_SLOTS] = rate_in(in, skipped);
	in->per_s[slot % INFLOW_SLOTS] = (float)per_s;
	in->last = slot;
	in->first = larger(in->first, slot - INFLOW_SLOTS + 1);
}

int64_t inflow_mean(const struct timeline *tl, wall_ms from, wall_ms to)
{
	double sum = 0;
	int n = 0;

	for (int64_t slot = from.ms / INFLOW_SLOT_MS; slot <= to.ms / INFLOW_SLOT_MS; slot++) {
		float per_s = rate_in(&tl->inflow, slot);

		if (per_s < 0)
			continue;
		sum += (double)per_s;
		n++;
	}
	return n > 0 ? rate_whole(sum / n) : -1;
}
