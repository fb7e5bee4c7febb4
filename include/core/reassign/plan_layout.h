/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Measures how even the cluster is before and after a plan, and says what stays uneven. A layout
 * has its own copy of the assignments and sizes, so an edit changes only a few sums. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_LAYOUT_H
#define CORE_REASSIGN_PLAN_LAYOUT_H

#include "core/reassign/plan_facts.h"

struct plan_marks;

enum layout_side { LAYOUT_BEFORE, LAYOUT_AFTER, LAYOUT_SIDES };

/* What a broker has. Leaders are preferred leaders. */
struct layout_load {
	int64_t bytes, led_bytes; /* -1: unknown */
	int64_t replicas, leaders;
};

enum layout_remark {
	REMARK_UNEVEN,      /* the worst case of the measures that are outside their limits */
	REMARK_SMALL_DISKS, /* they stop a broker's share */
	REMARK_MORE_RACKS,  /* partitions could use them */
	LAYOUT_REMARKS
};

struct layout_verdict {
	bool has[LAYOUT_REMARKS];
	bool is_worse;         /* the plan causes the worst case */
	bool is_about_leaders; /* the worst case is */
	int32_t broker;        /* of the worst case, or BROKER_NONE */
	bool has_sizes;        /* otherwise replicas were counted */
	bool lacks_sizes;      /* a broker that is up hasn't reported them */
	bool meets_tolerance;  /* of a balance, for bytes and leaders */
};

/* Borrows both arguments. Call layout_work until it returns false, before you read results. */
struct plan_layout *layout_new(const struct plan *plan, const struct plan_facts *fa);
/* For a plan that was carried out. `origins` has its goal, and the replicas before it. */
struct plan_layout *layout_of_past(const struct plan *origins, const struct plan_facts *fa);
void layout_free(struct plan_layout **pp);
/* Reads about so many partitions. Returns true while more remain. */
bool layout_work(struct plan_layout *lay, size_t n_partitions);
/* Follows an edit of the plan. `entry` is NULL if the partition has none now. */
void layout_edit(struct plan_layout *lay, const char *topic, int32_t partition,
	const struct plan_entry *entry);

struct layout_load layout_load_of(
	const struct plan_layout *lay, int32_t broker, enum layout_side side);
struct layout_verdict layout_verdict(struct plan_layout *lay);
/* The sentences of a remark that the verdict has. `pins` may be NULL. */
const char *layout_text(struct plan_layout *lay, enum layout_remark remark,
	const struct plan_marks *pins, struct arena *ar);
/* "bytes and leaders", or "" if no measure is outside its limit. */
const char *layout_uneven_names(struct plan_layout *lay, struct arena *ar);
/* "even in leaders", for a balance of brokers that ends inside all limits; otherwise NULL. */
const char *layout_even_text(struct plan_layout *lay, struct arena *ar);

#endif
