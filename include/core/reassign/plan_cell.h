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
/* n: the broker is not in the list. */
size_t plan_place_of(const int32_t *ids, size_t n, int32_t broker);

/* One replica of a partition, from its present broker to its planned one. Either may be
 * BROKER_NONE. */
struct plan_slot {
	int32_t from, to;
};

struct plan_slots {
	struct plan_slot *v;
	size_t n;
};

/* The planned replicas in their order, then those that are only removed. Arguments as for
 * plan_cell_of. */
struct plan_slots plan_slots_of(
	const struct partition *pt, const struct plan_entry *entry, struct arena *ar);
struct plan_slots plan_slots_at(
	const struct plan_editor *ed, struct plan_key key, struct arena *ar);
/* The index of the slot that has this broker, or slots.n. */
size_t plan_slots_find(struct plan_slots slots, int32_t broker);
/* The planned broker, or else the present one. */
int32_t plan_slot_broker(struct plan_slot slot);

/* NULL if the broker or its log dirs are unknown. */
const struct disks *plan_disks_of(const struct cluster *cl, int32_t broker);
/* The next log dir that can take the cell's replica, or NULL if there is no other. */
const char *plan_cell_next_dir(const struct plan_editor *ed, struct plan_key key, int32_t broker);

/* Each skips the rows that it doesn't apply to. */
/* The replica takes the place of a removed one, and gets the log dir with the most room. */
void plan_cells_add(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
/* `broker` takes the place of `old`, and gets the log dir with the most room. */
void plan_cells_replace(struct plan_editor *ed, struct plan_keys rows, int32_t old, int32_t broker);
/* Returns the number of rows that keep the replica, because it is their last. */
size_t plan_cells_remove(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
void plan_cells_lead(struct plan_editor *ed, struct plan_keys rows, int32_t broker);
void plan_cells_set_dir(
	struct plan_editor *ed, struct plan_keys rows, int32_t broker, const char *dir);

#endif
