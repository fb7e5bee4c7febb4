/* SPDX-License-Identifier: Apache-2.0 */
/* The guards that concern any topic. No command calls them: it declares its `effect`. */
#ifndef CORE_CHANGE_GUARDS_H
#define CORE_CHANGE_GUARDS_H

#include "core/change/check.h"

/* guards.c. False: the command's only topic is blocked, so its own check has nothing to add. */
bool check_guards(struct check *ck);
/* check_guards reports an error about the state of the item's topic. */
bool item_is_blocked(
	const struct command *cm, const struct command_item *it, const struct cluster *cl);

/* protection.c */
void check_protection(struct check *ck);
struct finding obstacle_of_protection(const struct command *cm, const struct command_item *it,
	const struct command_facts *fa, struct arena *ar);

/* state_check.c. For an edit of a config. */
bool item_ends_compaction(const struct command_item *it);
bool item_removes_records(const struct command_item *it);

/* reader_check.c. Each needs a round with all groups. */
/* For the `removal` of ck->item. */
void check_reader_losses(struct check *ck);
/* For a command whose items are the new partitions of this topic. */
void check_new_partitions(struct check *ck, const struct topic *tp);
void check_unseen_groups(struct check *ck);

#endif
