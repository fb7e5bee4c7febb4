/* SPDX-License-Identifier: Apache-2.0 */
/* The recordings that `kafops demo` plays. The build makes their texts from src/app/demo. */
#ifndef APP_DEMO_H
#define APP_DEMO_H

#include "base/units.h"

struct demo_cluster {
	const char *name; /* in the list of clusters */
	const char *trace;
	dur_ms start; /* where the list shows it, and where its console begins */
};

enum { DEMO_CLUSTERS = 4 };

/* The demo opens on the first one. */
extern const struct demo_cluster demo_clusters[DEMO_CLUSTERS];

/* NULL: there is none with this name. */
const struct demo_cluster *demo_cluster_named(const char *name);

#endif
