/* SPDX-License-Identifier: Apache-2.0 */
/* The part of a deletion's check that finds the producers and consumers of its topics. */
#ifndef CORE_CHANGE_COMMANDS_DELETION_USE_H
#define CORE_CHANGE_COMMANDS_DELETION_USE_H

#include "core/change/check.h"

/* What the topics so far have shown. It is cleared at first. */
struct deletion_use {
	struct map *readers; /* by topic */
	size_t n_read;       /* topics with a running group */
	/* The topics that receive writes, and the sums of their known rates. */
	size_t n_written, n_with_bytes;
	double bytes_per_s;
};

/* For the topic of ck->item. */
void deletion_check_use(struct check *ck, struct deletion_use *use, const struct topic *tp);
/* After the last topic. It frees what `use` owns. */
void deletion_sum_up_use(struct check *ck, struct deletion_use *use);

#endif
