/* SPDX-License-Identifier: Apache-2.0 */
/* Who reads topics and who writes to them, by the last rounds. Pure. */
#ifndef CORE_GROUPS_READERS_H
#define CORE_GROUPS_READERS_H

#include "core/cluster/appraisal.h"
#include "core/groups/groups.h"

/* Why the last round may have missed groups, as a phrase. NULL: it has listed all. */
const char *traffic_why_incomplete(const struct traffic *tr);
/* The topics in which a group with a problem has unread records. The caller frees the array. */
const char **traffic_unread_topics(const struct traffic *tr, size_t *n);

/* A list of the groups that have a partition of one topic, with or without a commit. */
struct topic_reader {
	const struct consumer_group *group;
	const struct topic_reader *next;
};
/* The caller frees the map, and the arena owns its lists. */
struct map *readers_by_topic(const struct traffic *tr, struct arena *ar);
struct topic_readers {
	size_t n;
	const char *first; /* the name of one; NULL: none */
	bool is_whole;     /* else more groups may read the topic */
};
/* The same for one topic by the last full round, and the groups that commit to ZooKeeper. */
struct topic_readers readers_of(const struct traffic *tr, const char *topic);
void readers_publish(struct traffic *tr);
/* The group has a partition of the topic that it hasn't left. */
bool group_is_reader(const struct consumer_group *gr, const char *topic);

/* Each fills in one part of the appraisal before a deletion. */
void appraise_readers(struct appraisal *ap, const struct cluster *cl, const struct strset *topics);
/* `first_round` has sampled the topics, and has ended at `first_seen`. */
void appraise_writes(struct appraisal *ap, const struct cluster *cl, const struct strset *topics,
	uint32_t first_round, wall_ms first_seen);
/* The last round had NEED_NEWEST_RECORDS. Otherwise only empty topics are known. */
void appraise_newest(struct appraisal *ap, const struct cluster *cl, const struct strset *topics);
/* Some partition is known to end at this offset or later. */
bool has_end_from(const struct cluster *cl, const struct strset *topics, int64_t offset);
/* A topic has a record from `recent` on, which the last round searched for, but hasn't grown yet.
 */
bool may_still_grow(
	const struct cluster *cl, const struct strset *topics, wall_ms recent, wall_ms first_seen);

#endif
