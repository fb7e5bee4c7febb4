/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the items of command_reset_offsets, from the last round about groups. Pure. */
#ifndef CORE_CHANGE_RESET_OFFSETS_H
#define CORE_CHANGE_RESET_OFFSETS_H

#include "core/change/command.h"
#include "core/reset/target.h"

struct consumer_group;
struct group_partition;

struct reset {
	const char *group;
	struct reset_target target;
	enum isolation isolation; /* of RESET_SKIP_RECORD, whose round needs RECORDS_OF_FOCUS */
	bool is_isolation_chosen; /* by the operator */
	bool allows_new_group;
	bool is_export; /* nothing will be sent, so the group may have members */
	bool is_unread; /* the group hasn't read the records between the target and its commit */
};

/* Without items. Its needs are the group, these topics, and all that the target depends on. */
struct command *command_reset_new(const struct reset *reset, const char *const *topics, size_t n);
/* Why no group of its type can be reset, or NULL. */
const char *reset_why_impossible(const struct consumer_group *gr);
/* Why the group can't be reset now, or a finding without a kind. */
struct finding reset_obstacle(const struct cluster *cl, const char *group, struct arena *ar);
/* The same for a reset that may create the group, or is only exported. */
struct finding reset_obstacle_of(
	const struct cluster *cl, const struct reset *reset, struct arena *ar);
/* The kind of the error, and the reason of the items, if reset_needs_isolation holds. */
#define RESET_ISOLATION_UNKNOWN "isolation-unknown"
/* The target in this partition depends on an isolation level that the operator hasn't chosen. */
bool reset_needs_isolation(const struct reset *reset, const struct group_partition *pa);
/* False: the target is outside the log, and the item leads to the log's start or end instead. */
bool command_add_reset(struct command *cm, const struct cluster *cl, const struct reset *reset,
	const char *topic, int32_t partition);

/*
 * Offsets that the group will never read, and that it will read again. -1: unknown.
 * If the item removes an offset, the group's auto.offset.reset chooses one of the two.
 */
struct reset_effect {
	int64_t skipped, repeated;
};
struct reset_effect reset_effect_of(const struct command_item *it, const struct cluster *cl);
/* -1: none. */
int64_t reset_offset_of(const char *text);
int64_t reset_offset_now(const struct command_item *it, const struct cluster *cl);
/* Both outcomes for a group without a valid offset, as sentences. */
const char *reset_policy_text(int64_t at_stake, struct arena *ar);
/* The retention time that the commit carries. -1: Kafka's own rule keeps it long enough. */
dur_ms reset_fixed_retention(const struct cluster *cl, const char *group);
/* The last round shows the item's target as the group's offset. */
bool reset_is_in_force(const struct command_item *it, const struct cluster *cl);

#endif
