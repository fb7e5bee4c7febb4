/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Findings that may be a moment of routine work. One reading of a cluster joins facts of different
 * times, so a command reads the cluster again before it reports such a finding. Pure.
 */
#ifndef CORE_HEALTH_TRANSIENTS_H
#define CORE_HEALTH_TRANSIENTS_H

#include "core/cluster/cluster.h"

enum { TRANSIENT_MS = 700 }; /* from the Metadata of one reading to the next reading */

/* Of the last reading. {0} is empty. */
struct transients {
	struct map *partitions; /* with a fault */
	struct map *moves;      /* the partitions in the list of moves */
	uint64_t progress;      /* see controller_progress */
	size_t n_unlisted_moves;
	bool has_ended_move; /* between Metadata and the list, so that it looks like a fault */
	bool lacks_controller;
	const char *suspected; /* the name of a problem, or NULL */
};

/* Takes a reading. True: it has such findings, none for the second time, and no certain fault. */
bool transients_need_reading(
	struct transients *last, const struct cluster *cl, mono_ms mono, wall_ms now);
void transients_fini(struct transients *last);
/* The later reading has no fault, but routine work can't explain a fault of the earlier one. */
bool transients_hide_fault(const struct cluster *earlier, const struct cluster *later);

/*
 * In ZooKeeper mode, the list of moves waits in the controller's queue. True: the controller's
 * broker has answered, but not that request, so a second reading must show whether it works.
 */
bool controller_may_be_busy(const struct cluster *cl);
/* No list of moves fits the Metadata, so a replica that is out of sync may just be a new one. */
bool moves_may_count_as_under(const struct cluster *cl);
/* Changes with the controller, and when it moves or deletes partitions. An ISR alone is no change.
 */
uint64_t controller_progress(const struct cluster *cl);

#endif
