/* SPDX-License-Identifier: Apache-2.0 */
/* What the goals share: each builds a placement, runs optimisers on it, and writes the plan. */
#ifndef CORE_GOALS_PLANNER_H
#define CORE_GOALS_PLANNER_H

#include "core/goals/goal.h"
#include "placement.h"

struct planner {
	struct plan *plan;
	const struct goal *goal;
	const struct plan_facts *fa;
	const struct cluster *cl;
	struct placement pm;
	const struct topic *skipped; /* the last topic that planner_skips_deletion reported */
};

/* For a finding about the partition. */
static inline struct plan_entry planner_key(const struct part *part)
{
	return (struct plan_entry){ .topic = part->tp->name, .partition = part->pt->id };
}

/* planner.c */
bool planner_selects(const struct planner *pl, const struct topic *tp);
/* For a partition that the goal would change. Warns once per topic. */
bool planner_skips_deletion(struct planner *pl, const struct topic *tp);
struct disk planner_disk(const struct planner *pl, int32_t broker, const struct disk_dir *dir);
/* `what` names the replica: "the replica from broker 8". */
void planner_report_no_room(struct planner *pl, const struct plan_entry *entry,
	const struct replica *re, const char *what);
/* `what` names the nodes, and `causes` begins a sentence. */
void planner_report_unbalanced(struct planner *pl, const char *what, const char *causes);

/* broker_placement.c: node i is cl->brokers[i]. */
void broker_placement_read(struct planner *pl);
void broker_placement_write(struct planner *pl);
/* NULL if it has none, or if the rack is unknown. */
const char *broker_placement_rack(const struct planner *pl, int node);

/* broker_goals.c: these run between broker_placement_read and broker_placement_write. */
void goal_drain(struct planner *pl); /* also replaces */
void goal_add(struct planner *pl);
void goal_set_factor(struct planner *pl);
void goal_fix_racks(struct planner *pl);
void goal_spread_leaders(struct planner *pl);

/* dir_goals.c: drains or balances the log dirs of one broker after the other. */
void goal_move_dirs(struct planner *pl);

#endif
