/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A change of topic configs has an item per topic and setting. The caller adds the items, or gets
 * them from an undo. They get their present values and their forecast from the next round.
 */
#ifndef CORE_CHANGE_ALTER_CONFIGS_H
#define CORE_CHANGE_ALTER_CONFIGS_H

#include "core/change/command.h"
#include "core/configs/configs.h"

void command_add_edits(struct command *cm, const struct cluster *cl,
	const struct command_subject *subject, struct config_edits edits);
size_t command_count_topics(const struct command *cm);

#endif
