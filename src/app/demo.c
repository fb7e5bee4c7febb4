/* SPDX-License-Identifier: Apache-2.0 */
/* Names the built-in recordings. */
#include "app/demo.h"

#include "base/str.h"

extern const char demo_trace_shop[], demo_trace_billing[], demo_trace_logs[], demo_trace_lab[];

const struct demo_cluster demo_clusters[DEMO_CLUSTERS] = {
	/* By then, it has rates, groups and work in progress, so no pane is empty. */
	{ .name = "shop", .trace = demo_trace_shop, .start = 17000 },
	{ .name = "billing", .trace = demo_trace_billing, .start = 10000 },
	{ .name = "logs", .trace = demo_trace_logs, .start = 10000 },
	{ .name = "lab", .trace = demo_trace_lab, .start = 10000 },
};

const struct demo_cluster *demo_cluster_named(const char *name)
{
	for (size_t i = 0; i < DEMO_CLUSTERS; i++)
		if (str_same(demo_clusters[i].name, name))
			return &demo_clusters[i];
	return NULL;
}
