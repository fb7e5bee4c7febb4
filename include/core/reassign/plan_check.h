/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Checks a plan against the cluster, and keeps the result up to date: an edit rechecks only its
 * entries. The check holds no pointer into the cluster's topics or brokers between calls. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_CHECK_H
#define CORE_REASSIGN_PLAN_CHECK_H

#include "core/reassign/plan.h"
#include "core/reassign/plan_facts.h"

struct plan_marks;

/* PLAN_LEADER: the list stays, but a demoted broker leads, so the run elects the first replica. */
enum plan_change { PLAN_NONE, PLAN_LEADER, PLAN_DIR, PLAN_ORDER, PLAN_MOVE };

/* What one entry does. */
struct plan_effect {
	int64_t bytes;    /* to copy, between brokers and between log dirs; -1 unknown */
	uint8_t change;   /* enum plan_change */
	uint8_t severity; /* of its worst finding; SEVERITY_INFO also without a finding */
};

struct plan_totals {
	size_t n_changed, n_errors, n_warnings;
	int64_t bytes;    /* the known part */
	size_t n_unsized; /* entries whose bytes are unknown */
};

/* Borrows the plan and the facts. From here on, change the plan only through the check. */
struct plan_check *plan_check_new(struct plan *plan, const struct plan_facts *fa);
void plan_check_free(struct plan_check **pp);
/* Borrows the pinned rows, to name them if they keep the layout uneven. */
void plan_check_watch_pins(struct plan_check *ck, const struct plan_marks *pins);

/*
 * Sets the partition's entry, or removes it if `entry` is NULL. What reader or goal found about a
 * partition counts only while its entry is as it was then.
 */
void plan_check_set(struct plan_check *ck, const char *topic, int32_t partition,
	const struct plan_entry *entry);
/* Many edits in one pass over the plan. Both lists are sorted, and no partition is named twice. */
void plan_check_set_many(struct plan_check *ck, const struct plan_entry *set, size_t n_set,
	const struct plan_entry *remove, size_t n_remove);
/* Call this when the cluster has changed. */
void plan_check_all(struct plan_check *ck);
/*
 * plan_check_all in slices. plan_check_later makes all entries due, also in the middle of a pass.
 * plan_check_work checks up to `n_entries` of them, and returns true while more are due. All other
 * calls work meanwhile; an entry that is due has its earlier result.
 */
void plan_check_later(struct plan_check *ck);
bool plan_check_work(struct plan_check *ck, size_t n_entries);
/* plan_check_work also reads the layout of the whole cluster. This doesn't wait for that. */
void plan_check_finish_entries(struct plan_check *ck);

/* These read the settings and the rates as they are now. `at` is an index into the plan. */
struct plan_totals plan_check_totals(const struct plan_check *ck);
struct plan_effect plan_check_effect(const struct plan_check *ck, size_t at);

/* One of plan->findings still counts, because its entry is as it was. */
bool plan_check_inherits(const struct plan_check *ck, const struct plan_finding *finding);
/* An error of that sort is about this entry. */
bool plan_check_inherits_error(const struct plan_check *ck, const struct plan_entry *entry);
/* Gives plan->findings[at], which names no partition, another text. NULL: it doesn't count. */
void plan_check_restate(struct plan_check *ck, size_t at, const char *text);

/* Texts are made only on request. A finding is valid during the call; false ends the walk. */
typedef bool plan_finding_fn(const struct plan_finding *finding, void *ctx);
/* The findings about one entry, worst first. */
void plan_check_entry(const struct plan_check *ck, size_t at, plan_finding_fn *fn, void *ctx);
/* All findings: errors first; those about the file and the whole plan before those of entries. */
void plan_check_each(const struct plan_check *ck, plan_finding_fn *fn, void *ctx);
/* The same, but faster: after the first `n_texts` of a kind, `text` and `brief` may be NULL. */
void plan_check_skim(const struct plan_check *ck, size_t n_texts, plan_finding_fn *fn, void *ctx);

#endif
