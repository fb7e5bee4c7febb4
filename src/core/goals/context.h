/* SPDX-License-Identifier: Apache-2.0 */
/* What the goals share: each builds a placement, runs searches on it, and writes the plan. */
#ifndef CORE_GOALS_CONTEXT_H
#define CORE_GOALS_CONTEXT_H

#include "core/goals/goal.h"
#include "placement.h"

struct goal_context {
	struct plan *plan;
	const struct goal *goal;
	const struct plan_facts *fa;
	const struct cluster *cl;
	struct plan earlier;           /* the entries that the plan had before, and their goals */
	struct replica_name *replicas; /* goal->replicas, sorted */
	bool is_by_topic;              /* the operator has selected what to move */
	bool was_uneven;               /* of any placement so far */
	size_t n_dir_steps;            /* of the searches on the log dirs of all brokers */
	struct placement pm;
	const struct topic *skipped; /* the last topic that goal_skips_deletion reported */

	const struct plan_marks *pins; /* may be NULL, like `reasons` */
	struct plan_marks *reasons;
};

/* For a finding about the partition. */
static inline struct plan_entry part_key(const struct part *part)
{
	return (struct plan_entry){ .topic = part->tp->name, .partition = part->pt->id };
}

/* context.c */
bool goal_selects(const struct goal_context *gc, const struct topic *tp);
bool goal_is_pinned(const struct goal_context *gc, const char *topic, int32_t partition);
/* For a partition of a selected topic. The broker BROKER_NONE stands for any of its replicas. */
bool goal_selects_replica(
	const struct goal_context *gc, const char *topic, int32_t partition, int32_t broker);
/* Orders replica names by topic and partition. */
int goal_partition_cmp(const void *a, const void *b);
/* The partition before this goal: its earlier entry, or else its present target in `ids`. */
struct plan_entry goal_origin(const struct goal_context *gc, const struct topic *tp,
	const struct partition *pt, int32_t ids[REPLICAS_MAX]);
/* Like plan_each_pending_log, but also with the copies of the earlier entries. */
void goal_each_pending_log(const struct goal_context *gc, pending_log_fn *fn, void *ctx);
/* The index of the log dir that Kafka takes for "any". */
int goal_default_dir(const struct disks *ds);
/* An earlier goal moves replicas or leaders off the broker, or with a `path` out of its log dir.
 * Also true for an excluded log dir. */
bool goal_has_relieved(const struct goal_context *gc, int32_t broker, const char *path);
/* For a partition that the goal would change. Warns once per topic. */
bool goal_skips_deletion(struct goal_context *gc, const struct topic *tp);
/* One for each log dir of the broker. They are freed with the placement. */
struct disk *goal_disks(struct goal_context *gc, const struct broker *br);
/* For the rest of a copy in progress. */
void goal_reserve_room(struct disk *disk, int64_t bytes);
/* `what` names the replica: "the replica from broker 8". `target` could take it, given room. */
void goal_report_no_room(struct goal_context *gc, const struct plan_entry *entry,
	const struct replica *re, const char *what, const struct broker *target);
/* Its partitions have `bytes`, and those of all topics have `all_bytes`. */
bool goal_topic_is_large(
	const struct goal_context *gc, const struct topic *tp, int64_t bytes, int64_t all_bytes);

/* broker_placement.c: node i is cl->brokers[i]. */
void broker_placement_read(struct goal_context *gc);
void broker_placement_write(struct goal_context *gc);

/* reasons.c: notes why `entry`, which the placement has made of `part`, differs from `origin`. */
void goal_note_reasons(struct goal_context *gc, const struct part *part,
	const struct plan_entry *origin, const struct plan_entry *entry);
/* The same for the moves between the log dirs of the goal's brokers. */
void goal_note_dir_reasons(
	struct goal_context *gc, const struct plan_entry *origin, const struct plan_entry *entry);

/* broker_goals.c: these run between broker_placement_read and broker_placement_write. */
void goal_drain(struct goal_context *gc); /* also replaces */
void goal_move_to(struct goal_context *gc);
void goal_replace_lost(struct goal_context *gc);
void goal_set_factor(struct goal_context *gc);
void goal_fix_racks(struct goal_context *gc);
/* Reports each of the brokers that may not receive replicas. */
bool goal_can_receive(struct goal_context *gc, const struct ids *brokers);
/* The goal selects the replica, and its partition isn't fixed. */
bool goal_may_move(const struct goal_context *gc, const struct replica *re);
bool goal_is_lost(const struct goal_context *gc, const struct replica *re);
bool goal_has_lost_replica(const struct goal_context *gc, const struct part *part);
/* The partition's list changes, and Kafka refuses a new list that keeps a cordoned broker. */
void goal_evict_cordoned(struct placement *pm, struct part *part);
/* Fixes the partitions that can't change now. With `copies`, also those with a lost replica. */
void goal_leave_out_busy(struct goal_context *gc, bool copies);

/* balance_goals.c, free_goal.c: as those of broker_goals.c. */
void goal_balance(struct goal_context *gc); /* also adds brokers */
void goal_spread_leaders(struct goal_context *gc);
void goal_demote(struct goal_context *gc);
void goal_free(struct goal_context *gc);

/* traffic_goal.c: the part of goal_balance that follows the preparation of the nodes. */
void goal_balance_traffic(struct goal_context *gc);

/* dir_goals.c: drains or balances the log dirs of one broker after the other. */
void goal_move_dirs(struct goal_context *gc);
/* Reports a broker that is down, or whose log dirs are unknown or lack the goal's log dir. */
bool goal_knows_dirs(struct goal_context *gc, const struct broker *br);

#endif
