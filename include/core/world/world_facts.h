/* SPDX-License-Identifier: Apache-2.0 */
/* All that a view may read. app/world owns it and keeps it up to date. */
#ifndef CORE_WORLD_WORLD_FACTS_H
#define CORE_WORLD_WORLD_FACTS_H

#include <stdint.h>

/* All is borrowed. What no view reads may be NULL. */
struct world_facts {
	const struct cluster *cl;
	const char *address; /* of ZooKeeper or the bootstrap servers */
	const struct policy *policy;
	const struct problems *problems;
	const struct deletions *deletions;
	const struct moves *moves;
	const struct run_list *runs;
	const struct timeline *timeline;
	const struct operate *operate; /* only app and ui can look into it */
	const struct duties *duties;   /* their changes count as those of `problems` */
	const struct throttle_notes *throttle_notes;
	const struct cluster_rows *clusters; /* only in the list of clusters, whose `cl` is empty */
	/* Each grows when its part changes. */
	struct world_versions {
		uint64_t problems, deletions, moves, runs, timeline, clusters;
	} versions;

	/* The console adds what the operator is preparing. */
	const struct choice *marks;
	const struct preview *preview; /* of the pattern that is being typed */
	const struct peek *peek;
	const struct plan_form *form;
	const struct run_form *run_form;
	const struct advice_guide *guide; /* NULL in batch */
};

#endif
