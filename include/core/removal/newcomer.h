/* SPDX-License-Identifier: Apache-2.0 */
/* Which of today's records a partition loses on a new replica, or under a new leader. Pure. */
#ifndef CORE_REMOVAL_NEWCOMER_H
#define CORE_REMOVAL_NEWCOMER_H

#include "core/configs/defaults.h"
#include "core/removal/removal.h"

struct newcomer_loss {
	enum {
		LOSS_NONE,
		LOSS_BY_RETENTION,
		LOSS_BY_COMPACTION,
		LOSS_BY_SHORT_REPLICA /* it has deleted the records already, under earlier settings
				       */
	} cause;
	enum default_id setting; /* that causes it; DEFAULTS: none */
	struct log_removal amount;
	bool needs_offsets; /* the result depends on a round with NEED_NEWCOMERS */
	bool is_unchecked;  /* the replica is smaller than the leader's, for an unknown reason */
};

/* LOSS_NONE also if the topic's config or a broker's settings are unknown. */
struct newcomer_loss newcomer_loss_of(const struct newcomer *nc);
/* The same, but an unknown topic config counts as one that doesn't protect the records. */
struct newcomer_loss newcomer_worst_loss_of(const struct newcomer *nc);
/* The amount and its cause, without the partition's name. */
const char *newcomer_loss_text(
	const struct newcomer *nc, const struct newcomer_loss *loss, struct arena *ar);
/* What kafops couldn't compare, or NULL. */
const char *newcomer_unchecked_text(const struct newcomer *nc, struct arena *ar);

/* ---- for the rounds, in this order ---- */

void query_follower_starts(struct next_step *ns, const struct need *need);
void query_newcomer_logs(struct next_step *ns, const struct need *need);

#endif
