/* SPDX-License-Identifier: Apache-2.0 */
/* The part of a long topic name that the operator types to confirm a change. Pure. */
#ifndef CORE_CHANGE_NAME_PART_H
#define CORE_CHANGE_NAME_PART_H

#include "core/cluster/cluster.h"

struct name_part {
	const char *text;   /* "v1-3-changelog"; NULL: the whole name must be typed */
	const char *marked; /* "orders-[v1]-STORE-000000000[3]-[changelog]" */
};

/* No two topics of the cluster have the same part. */
struct name_part name_part_of(const struct cluster *cl, const char *topic, struct arena *ar);

#endif
