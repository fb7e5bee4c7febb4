/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of offline partitions and `kafops rescue` share. */
#ifndef VIEW_TOPICS_RESCUE_TEXT_H
#define VIEW_TOPICS_RESCUE_TEXT_H

#include "core/traffic/offline.h"

/* Of the offline partitions of a topic, or of more. All zero: none. Free `waiting_for`. */
struct offline_total {
	struct rescue_sum sum;
	struct ids waiting_for;
};

void offline_total_add(struct offline_total *total, const struct rescue_option *op);
/* The way without loss, in sentences. NULL: `waiting_for` is empty. */
const char *rescue_lossless_text(
	const struct cluster *cl, const struct ids *waiting_for, struct arena *ar);

#endif
