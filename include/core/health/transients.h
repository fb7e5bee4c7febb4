/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Findings that may be a moment of routine work. One reading of a cluster joins facts of different
 * times, so a command reads the cluster again before it reports such a finding. Pure.
 */
#ifndef CORE_HEALTH_TRANSIENTS_H
#define CORE_HEALTH_TRANSIENTS_H

#include "core/cluster/cluster.h"

enum { TRANSIENT_MS = 1000 }; /* between two readings */

/* Of the last reading. {0} is empty. */
struct transients {
	struct map *partitions;
	bool lacks_controller;
	const char *suspected; /* the name of a problem, or NULL */
};

/* Takes a reading. True: it has such findings, none for the second time, and no certain fault. */
bool transients_need_reading(
	struct transients *last, const struct cluster *cl, mono_ms mono, wall_ms now);
void transients_fini(struct transients *last);

#endif
