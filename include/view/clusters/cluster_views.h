/* SPDX-License-Identifier: Apache-2.0 */
/* The views without a cluster of their own. They read world_facts.clusters. */
#ifndef VIEW_CLUSTERS_CLUSTER_VIEWS_H
#define VIEW_CLUSTERS_CLUSTER_VIEWS_H

#include "core/clusters/cluster_row.h"
#include "view/list/view.h"

/* The pane below cluster_list. Its argument, like a row's key, is the profile's name. */
extern const struct view_type cluster_page;
/* How to connect, while there is no profile. */
extern const struct view_type welcome_page;

/* In the order of the list. */
enum cluster_rank {
	CLUSTER_CRITICAL,
	CLUSTER_UNHEALTHY,
	CLUSTER_AT_RISK,
	CLUSTER_UNKNOWN,
	CLUSTER_HEALTHY,
	CLUSTER_UNWATCHED
};

enum cluster_rank cluster_row_rank(const struct cluster_row *row);
/* The age of what the row shows. 0: it is current, or the row has no data. */
dur_ms cluster_row_age(const struct cluster_row *row);

#endif
