/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A change of topic configs has an item per topic and setting. The caller adds the items, or gets
 * them from an undo. It then waits for a round with their edits, and completes the command.
 */
#ifndef CORE_CHANGE_ALTER_CONFIGS_H
#define CORE_CHANGE_ALTER_CONFIGS_H

#include "core/change/command.h"
#include "core/configs/configs.h"

void command_add_edits(struct command *cm, const struct cluster *cl,
	const struct command_subject *subject, struct config_edits edits);
/* Of the items that are not left out. The arena owns the array, and the command the texts. */
struct config_edits command_edits(struct command *cm, struct arena *ar);
/* Reads the present values and the forecast, and leaves out the topics that can't be changed. */
void command_complete_edits(struct command *cm, const struct command_facts *fa);
size_t command_count_topics(const struct command *cm);
/* The last round shows the item's new value. */
bool edit_is_in_force(const struct command_item *it, const struct cluster *cl);

#endif
