/* SPDX-License-Identifier: Apache-2.0 */
/* What a throttle limits, and whether to remove it. Pure. */
#ifndef CORE_THROTTLES_THROTTLE_ADVICE_H
#define CORE_THROTTLES_THROTTLE_ADVICE_H

#include "base/mem.h"
#include "base/units.h"
#include "core/pattern/policy.h"
#include "core/throttles/throttle.h"

struct throttle_notes;

/* Bytes per second. -1 for a list, and for a value that brokers refuse. */
int64_t throttle_rate(const struct throttle *to);
/* "12 MiB/s". A round decimal rate was typed as one, so it reads "100 kB/s". */
const char *throttle_rate_text(int64_t rate, struct arena *ar);
/* "1.0 MiB/s", "2 replicas" or "all". A value that brokers refuse is returned as it is. */
const char *throttle_limit_text(const struct throttle *to, struct arena *ar);
/* Tools set throttles before they start the moves, so a new throttle may only look leftover. */
bool throttle_is_new(const struct cluster *cl, const struct throttle_notes *notes,
	const struct policy *po, const struct throttle *to, wall_ms now);
/* One line that introduces the command to remove the throttle. */
const char *throttle_advice(const struct cluster *cl, const struct throttle_notes *notes,
	const struct policy *po, const struct throttle *to, wall_ms now, struct arena *ar);

#endif
