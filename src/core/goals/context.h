/* SPDX-License-Identifier: Apache-2.0 */
/* What the goals share: each builds a placement, runs optimisers on it, and writes the plan. */
#ifndef CORE_GOALS_CONTEXT_H
#define CORE_GOALS_CONTEXT_H

#include "core/goals/goal.h"
#include "placement.h"

struct goal_context {
	struct plan *plan;
	const struct goal *goal;
	const struct plan_facts *fa;
	const struct cluster *cl;
	struct placement pm;
	const struct topic *skipped; /* the last topic that goal_skips_deletion reported */
};

/* For a finding about the partition. */
static inline struct plan_entry part_key(const struct part *part)
{
	return (struct plan_entry){ .topic = part->tp->name, .partition = part->pt->id };
}

/* context.c */
bool goal_selects(const struct goal_context *gc, const struct topic *tp);
/* For a partition that the goal would change. Warns once per topic. */
bool goal_skips_deletion(struct goal_context *gc, const struct topic *tp);
struct disk goal_disk(const struct goal_context *gc, int32_t broker, const struct disk_dir *dir);
/* For the rest of a copy in progress. */
void goal_reserve_room(struct disk *disk, int64_t bytes);
/* `what` names the replica: "the replica from broker 8". */
void goal_report_no_room(struct goal_context *gc, const struct plan_entry *entry,
	const struct replica *re, const char *what);
/* `what` names the nodes, and `causes` begins a sentence. */
void goal_report_unbalanced(struct goal_context *gc, const char *what, const char *causes);

/* broker_placement.c: node i is cl->brokers[i]. */
void broker_placement_read(struct goal_context *gc);
void broker_placement_write(struct goal_context *gc);

/* broker_goals.c: these run between broker_placement_read and broker_placement_write. */
void goal_drain(struct goal_context *gc); /* also replaces */
void goal_add(struct goal_context *gc);
void goal_set_factor(struct goal_context *gc);
void goal_fix_racks(struct goal_context *gc);
void goal_spread_leaders(struct goal_context *gc);

/* dir_goals.c: drains or balances the log dirs of one broker after the other. */
void goal_move_dirs(struct goal_context *gc);

#endif
