/* SPDX-License-Identifier: Apache-2.0 */
/* Why clients would stop under a partition's next leader. For elections, plans and runs. Pure. */
#ifndef CORE_REMOVAL_LEADER_OUTAGE_H
#define CORE_REMOVAL_LEADER_OUTAGE_H

#include "core/configs/defaults.h"
#include "core/harm/harm.h"

struct newcomer;

struct leader_outage {
	const char *name;        /* of the harm: the topic, or "listener:NAME" */
	const char *text;        /* sentences, without the partition's name */
	enum default_id setting; /* that causes it; DEFAULTS: none */
	struct leader_outage *next;
};

/* `nc` leads once the partition has these replicas. NULL: no client would stop. */
struct leader_outage *leader_outages_of(
	const struct newcomer *nc, const int32_t *replicas, size_t n, struct arena *ar);
/* The name under which the consent accepts it, if any: a topic's name also covers its listeners. */
const char *leader_outage_name(
	const struct leader_outage *outage, const char *topic, const struct consent *consent);

#endif
