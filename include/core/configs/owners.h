/* SPDX-License-Identifier: Apache-2.0 */
/* Other programs that manage a cluster, and may undo a change. kafops calls none of them. Pure. */
#ifndef CORE_CONFIGS_OWNERS_H
#define CORE_CONFIGS_OWNERS_H

#include "core/cluster/cluster.h"

enum owned_change {
	OWNED_CONFIGS,
	OWNED_DELETIONS,
	OWNED_MOVES,
	OWNED_PARTITIONS,
	OWNED_FACTOR, /* follows the warning of OWNED_MOVES */
	OWNED_CHANGES
};

struct owner {
	const char *name;
	bool (*has_trace)(const struct cluster *cl);
	const char *warnings[OWNED_CHANGES]; /* each with the way out; NULL: the change stays */
};

/* The next owner whose trace kafops sees, or NULL. Begin with NULL. A login may not see a trace. */
const struct owner *owner_next(const struct cluster *cl, const struct owner *after);
/* The warning of the first such owner, after a blank; else "". */
const char *owner_remark(const struct cluster *cl, enum owned_change change, struct arena *ar);

#endif
