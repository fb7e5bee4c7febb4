/* SPDX-License-Identifier: Apache-2.0 */
/* What the forecasts of retention and of cuts share. */
#ifndef CORE_REMOVAL_REMOVAL_PARTS_H
#define CORE_REMOVAL_REMOVAL_PARTS_H

#include "core/removal/removal.h"

enum {
	RECENT_WRITES_MS = 60000, /* these writes give the producers' rate */
	CLOCK_SKEW_MS = 60000     /* a record that is further ahead is dated in the future */
};

struct kept_records {
	const struct topic *tp;
	const int64_t *from; /* for each partition, the first offset that certainly stays */
	bool moves_start;    /* of the log, which compaction alone doesn't */
};

/* reader_loss.c. Fills in the readers of `out`, by its `is_immediate`. */
void removal_add_readers(struct removal *out, const struct traffic *tr,
	const struct topic_reader *readers, const struct kept_records *kept, struct arena *ar);

#endif
