/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of command_reset_offsets share, also with command_delete_groups. */
#ifndef CORE_CHANGE_COMMANDS_RESET_PARTS_H
#define CORE_CHANGE_COMMANDS_RESET_PARTS_H

#include "core/change/check.h"
#include "core/change/reset_offsets.h"
#include "core/groups/next.h"

/* How an item got its target. */
struct reset_choice {
	struct reset_target target;
	bool allows_new_group, is_export, is_undo;
	bool is_unread; /* going back repeats nothing */
	bool is_clamped, passes_aborted, is_undated, is_near_deletion;
	bool passes_undated; /* the group's next record has no timestamp, and is skipped */
};

/* The `setting` of a share group's offset in the journal. A commit would make another kind of
 * group. */
#define SHARE_START_SETTING "share-start"

/* reset_offsets.c. The group is unknown or has members. Else a finding without a kind. */
struct finding group_obstacle(const struct cluster *cl, const char *group, struct arena *ar);

/* reset_items.c. The range in which the item's target must be. */
struct log_range reset_range(const struct command_item *it, const struct cluster *cl);
int64_t reset_within(int64_t offset, struct log_range range);
/* What the client has stored with the item's commit, in base64. NULL: nothing. */
const char *reset_metadata_now(
	const struct command_item *it, const struct cluster *cl, struct arena *ar);
void reset_adapt_undo(struct command *cm, const struct cluster *cl, struct command_item *it);

/* reset_preview.c */
void reset_preview(struct check *ck);
/* "The group will skip 3 records." NULL: it neither skips nor repeats. */
const char *reset_summary(const struct command *cm, const struct cluster *cl, struct arena *ar);

#endif
