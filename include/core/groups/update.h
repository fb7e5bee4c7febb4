/* SPDX-License-Identifier: Apache-2.0 */
/* How a round queries and updates the groups. Views and commands need only groups.h. */
#ifndef CORE_GROUPS_UPDATE_H
#define CORE_GROUPS_UPDATE_H

#include "core/groups/next.h"
#include "core/needs/need.h"
#include "core/traffic/step.h"

/* A series of rebalances ends after CALM_MS without one. From RESTLESS_MS on, it is suspect. */
enum { CALM_MS = 120000, RESTLESS_MS = 30000 };

/* outlook.c. What a reset needs after the ranges of the logs. */
void query_reset(struct next_step *ns, const struct need *need);

/* next.c: as group_next_read, but a member without a commit owes only what came after it */
struct next_read judged_next_read(const struct group_partition *pa);

/* blockers.c */
void query_blockers(struct next_step *ns, const struct consumer_group *gr);
enum group_blocker blocker_of(const struct cluster *cl, const struct consumer_group *gr,
	const struct group_partition *pa);
/* The partition of SHARE_STATE_TOPIC that has a part of this share group's state is offline. */
bool group_lacks_share_state(const struct cluster *cl, const struct consumer_group *gr);
/* That partition is under min ISR, so Kafka can store no acknowledgement. */
bool group_cannot_write_share_state(const struct cluster *cl, const struct consumer_group *gr);
/* One of the two, or the group's partition of OFFSETS_TOPIC is offline. */
bool group_lacks_coordinator(const struct cluster *cl, const struct consumer_group *gr);
/*
 * An offline partition of a share group, or NULL. From Kafka 4.2 on, the coordinator needs each
 * leader for the lag, so it reports an error in place of that partition's offset.
 */
const struct partition_log *share_offline_log(
	const struct cluster *cl, const struct consumer_group *gr);

/* groups.c */
int group_partition_cmp(const void *a, const void *b);
/* Kafka's state is neither Stable nor Empty. */
bool group_is_unsettled(const struct consumer_group *gr);

/* members.c: the answers about one group */
void members_take(const struct cluster *cl, struct consumer_group *gr, struct reported_group *from,
	wall_ms now);
void offsets_take(struct traffic *tr, struct consumer_group *gr, const struct reported_group *from);
void pending_commits_take(
	const struct traffic *tr, struct consumer_group *gr, const struct reported_group *from);
/* Adds the other partitions of the topics that the group reads, unless they are empty. */
void group_add_unclaimed(const struct cluster *cl, struct consumer_group *gr);
/* Makes the offsets of the round the group's own, with their lag. Call it after logs_publish. */
void group_publish(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
void group_free(void *p);

/* ages.c */
/* Narrows `old` to the record at `offset`, with the log's samples and probes. */
struct bracket bracket_narrow(struct bracket old, const struct partition_log *log, int64_t offset,
	int64_t end, wall_ms now);
/* Dates the next record that the reader at `committed` gets. False: there is none to date. */
bool bracket_unread(struct bracket *out, const struct group_partition *pa, int64_t committed,
	struct log_range range, wall_ms now);
bool bracket_is_narrow(const struct bracket *br, wall_ms now);

/* judge.c */
void gaps_add(struct commit_gaps *gaps, dur_ms gap);
dur_ms gaps_pace(const struct commit_gaps *gaps);     /* 0: the gaps are irregular, or too few */
dur_ms gaps_interval(const struct commit_gaps *gaps); /* 0: there is none */
/* The commit of the open round is enough to show that the reader keeps up with the usual writes. */
bool partition_keeps_up(
	const struct consumer_group *gr, const struct group_partition *pa, wall_ms now);
/* Takes a sample of the published offsets, unless the last one is too young. */
void judge_sample(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
/* The offsets weren't seen for a while, so no wait is known to have lasted. */
void judge_interrupt(const struct cluster *cl, struct consumer_group *gr, wall_ms now);
/* Sets the state. `has_no_past`: no tail can be read, so the judge doesn't wait for one. */
void judge_state(struct consumer_group *gr, bool has_no_past);

/* past.c */
void past_take(struct traffic *tr, const struct past_tail *tail, wall_ms now);

#endif
