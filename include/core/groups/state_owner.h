/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Which program stores its state in a topic, and why kafops thinks so. No API says that, so this is
 * a guess from names, groups and the topic's config. It may warn, but never refuse. Pure.
 */
#ifndef CORE_GROUPS_STATE_OWNER_H
#define CORE_GROUPS_STATE_OWNER_H

#include "core/groups/groups.h"

struct state_owner {
	const char *name;   /* "Kafka Streams application billing"; NULL: kafops sees no owner */
	const char *reason; /* a clause */
	const char *harm;   /* what happens without the records: "can fail or lose its work" */
	const char *label;  /* for a row: "Streams state" */
	bool needs_one_partition, needs_compaction;
	const struct consumer_group *streams_group; /* NULL: unknown, or another program */
};

/* The arena owns the texts. */
struct state_owner state_owner_of(
	const struct cluster *cl, const struct topic *tp, struct arena *ar);
/* The groups and the config are worth reading, because they can show an owner of this topic. */
bool topic_may_have_owner(const struct cluster *cl, const struct topic *tp);
/* KNOW_UNKNOWN: the topic's config isn't read. */
enum know topic_compaction(const struct cluster *cl, const struct topic *tp);

#endif
