/* SPDX-License-Identifier: Apache-2.0 */
/* The answers of several clusters to `kafops status`. */
#ifndef BATCH_CLUSTERS_STATUS_PARTS_H
#define BATCH_CLUSTERS_STATUS_PARTS_H

#include "app/clusters/profile_child.h"
#include "app/clusters/profiles.h"
#include "batch/status_formats.h"

struct status_part {
	const char *name;
	json_t *envelope; /* the cluster's own answer, with a member "part" from status_part() */
};

struct status_parts {
	struct status_part *v; /* in the order of the profiles */
	size_t n;
};

/* Queries the watched profiles at the same time. False: a signal has come. Free the envelopes. */
bool status_parts_collect(const struct options *opt, const struct profiles *profiles,
	program_fn *program, struct status_parts *out, struct arena *ar);

#endif
