/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the items of command_reset_offsets, from the last round about groups. Pure. */
#ifndef CORE_CHANGE_RESET_OFFSETS_H
#define CORE_CHANGE_RESET_OFFSETS_H

#include "core/change/command.h"
#include "core/traffic/reset.h"

struct reset {
	const char *group;
	struct reset_target target;
};

/* Why the group can't be reset now, or a finding without a kind. */
struct finding reset_obstacle(const struct cluster *cl, const char *group, struct arena *ar);
/* False: the target is outside the log, and the item leads to the log's start or end instead. */
bool command_add_reset(struct command *cm, const struct cluster *cl, const struct reset *reset,
	const char *topic, int32_t partition);

/* Offsets that the group will never read, and that it will read again. -1: unknown. */
struct reset_effect {
	int64_t skipped, repeated;
};
struct reset_effect reset_effect_of(const struct command_item *it, const struct cluster *cl);
/* -1: none. */
int64_t reset_offset_of(const char *text);
/* The last round shows the item's target as the group's offset. */
bool reset_is_in_force(const struct command_item *it, const struct cluster *cl);

#endif
