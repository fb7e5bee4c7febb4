/* SPDX-License-Identifier: Apache-2.0 */
/* What goals and check know about the moves that are already in progress. Pure. */
#ifndef CORE_REASSIGN_PLAN_MOVES_H
#define CORE_REASSIGN_PLAN_MOVES_H

#include "core/cluster/cluster.h"

/* A log that a move in progress will fill or remove. */
struct pending_log {
	const struct broker *br;
	int dir;       /* index into the broker's log dirs; -1: unknown */
	int64_t bytes; /* still to copy, or to free; 0 if unknown */
	enum { LOG_ARRIVES, LOG_LEAVES_DIR, LOG_LEAVES_BROKER } type;
};

typedef void pending_log_fn(const struct pending_log *log, void *ctx);
void plan_each_pending_log(const struct cluster *cl, pending_log_fn *fn, void *ctx);

#endif
