/* SPDX-License-Identifier: Apache-2.0 */
/* A cell is one partition on one broker. These read it, and stage the edits of the matrix. Pure. */
#ifndef CORE_REASSIGN_PLAN_CELL_H
#define CORE_REASSIGN_PLAN_CELL_H

#include "core/reassign/plan_edit.h"

struct plan_cell {
	bool is_present, is_planned; /* the broker has a replica now, and after the plan */
	bool leads_now, leads;       /* as the preferred leader */
	const char *dir_now, *dir;   /* NULL: unknown, and "any" */
};

/* `entry` is NULL if the plan has none, and `pt` if the partition doesn't exist. */
struct plan_cell plan_cell_of(const struct cluster *cl, const char *topic,
	const struct partition *pt, const struct plan_entry *entry, int32_t broker);
struct plan_cell plan_cell_at(const struct plan_editor *ed, struct plan_key key, int32_t broker);
/* NULL if the broker or its log dirs are unknown. */
const struct disks *plan_disks_of(const struct cluster *cl, int32_t broker);
/* The next log dir that can take the cell's replica, or NULL if there is no other. */
const char *plan_cell_next_dir(const struct plan_editor *ed, struct plan_key key, int32_t broker);

/* Each skips the rows that it doesn't apply to. */
/* The replica takes the place of a removed one, and gets the log dir with the most room. */
void plan_cells_add(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
/* Returns the number of rows that keep the replica, because it is their last. */
size_t plan_cells_remove(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
void plan_cells_lead(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
void plan_cells_set_dir(
	struct plan_editor *ed, struct plan_keys rows, int32_t broker, const char *dir);

#endif
