/* SPDX-License-Identifier: Apache-2.0 */
/* The checks before a run starts and before a cancel, and the comparison for --verify. Pure. */
#ifndef CORE_RUN_RUN_CHECK_H
#define CORE_RUN_RUN_CHECK_H

#include "core/run/driver.h"

/*
 * What plan_check doesn't know. `run` is from run_new, and fa->others are all open runs. Adds the
 * findings to `out`, which may be an empty plan or the plan itself. An error forbids the start.
 * Kinds: "other-moves", "other-run", "old-kafka", "no-zookeeper", "no-wait", "throttle-unwatched",
 * "throttle-foreign".
 */
void run_check_start(
	struct plan *out, const struct run *run, const struct run_facts *fa, bool is_additional);

/*
 * What a cancel of `partitions` (NULL: all) would do. The result has an entry for each of them that
 * is moving between brokers or log dirs, or hasn't ended in an open run: `replicas` is what it
 * returns to. An error about a partition refuses only this partition. The caller frees the plan.
 * Kinds: "no-original", "deleting", "below-min-isr", "dead-original", "out-of-sync",
 * "cleaning-off", "dir-offline", "order-unknown", "data-stays", "old-kafka", "no-zookeeper",
 * "leaders-stay".
 */
struct plan *run_check_cancel(const struct plan *partitions, const struct run_facts *fa);

struct comparison {
	/* PART_DONE: as planned. PART_COPYING: moving there. PART_FAILED: differs. PART_UNKNOWN. */
	enum part_state state;
	const char *text; /* a sentence in `ar`; NULL if done */
};

/* Compares replicas, their order, the ISR and the log dirs. Ignores `from`. */
struct comparison run_compare(
	const struct plan_entry *entry, const struct cluster *cl, struct arena *ar);

struct plan_check;

/* Records in a new run and its transcript which topics the operator allows to lose records. */
void run_note_accepted_loss(struct run *run, const struct plan_check *ck, wall_ms now);

#endif
