/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Marks a broker's rate as temporary, in its value. Pure.
 *
 * The runs of two accounts share nothing but the cluster. No list and no move shows that a rate is
 * a run's while that run copies small partitions, verifies, or is interrupted. So a run sets a few
 * bytes less than a multiple of 1,000 or 1,024, which no operator would type.
 */
#ifndef CORE_THROTTLES_RATE_MARK_H
#define CORE_THROTTLES_RATE_MARK_H

#include <stdint.h>

/* The bytes below the round rate. */
enum rate_mark {
	RATE_UNMARKED = 0,
	RATE_OF_RUN = 3,     /* that run removes it. A barrier takes up to 2 more bytes */
	RATE_HANDED_OVER = 7 /* an ended run has left it for other copies; any run may remove it */
};

enum rate_mark rate_mark_of(int64_t rate);
/* Never raises the rate. A rate below 1,000 stays unmarked. */
int64_t rate_with_mark(int64_t rate, enum rate_mark mark);
int64_t rate_without_mark(int64_t rate);

#endif
