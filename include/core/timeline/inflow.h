/* SPDX-License-Identifier: Apache-2.0 */
/* The bytes per second that producers have written in the last hour. It is not saved. */
#ifndef CORE_TIMELINE_INFLOW_H
#define CORE_TIMELINE_INFLOW_H

#include "base/units.h"

struct timeline;

enum { INFLOW_SLOT_MS = 2000, INFLOW_SLOTS = 2048 };

/* A ring. A slot's number is its time divided by INFLOW_SLOT_MS. All zero: empty. */
struct inflow_ring {
	float per_s[INFLOW_SLOTS]; /* -1: unknown */
	int64_t first, last;
};

/* `per_s` is -1 if it is unknown. It holds until the next call, but for a minute at most. */
void inflow_note(struct timeline *tl, wall_ms now, double per_s);
/* The mean between the two times. -1: all of that time is unknown. */
int64_t inflow_mean(const struct timeline *tl, wall_ms from, wall_ms to);

#endif
