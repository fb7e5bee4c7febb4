/* SPDX-License-Identifier: Apache-2.0 */
/* The records that a checked plan deletes because its brokers differ, and how to keep them. Pure.
 */
#ifndef CORE_REASSIGN_PLAN_LOSS_H
#define CORE_REASSIGN_PLAN_LOSS_H

#include "core/needs/need.h"
#include "core/reassign/plan_check.h"

struct plan_loss {
	const char *topic;
	const char *keep; /* a command that avoids the loss; NULL: no topic config does */
};

struct plan_losses {
	struct plan_loss *v; /* in the arena */
	size_t n;
};

struct plan_losses plan_losses_of(const struct plan_check *ck, struct arena *ar);
/* A topic may lose records, and its config hasn't arrived yet. */
bool plan_awaits_configs(const struct plan_check *ck);
/* The check must run again after a round with the need that follows. */
bool plan_needs_offsets(const struct plan_check *ck);
struct need plan_offsets_need(const struct plan_check *ck, struct arena *ar);

#endif
