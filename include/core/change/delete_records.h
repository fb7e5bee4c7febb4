/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the items of command_delete_records, one for each partition. Pure. */
#ifndef CORE_CHANGE_DELETE_RECORDS_H
#define CORE_CHANGE_DELETE_RECORDS_H

#include "core/change/command.h"
#include "core/removal/cut.h"

/* `row` may name a partition that doesn't exist. */
void command_add_cut(
	struct command *cm, const struct command_facts *fa, struct cut_row row, bool by_hand);
/* Without `partitions`, it adds all. A topic that kafops refuses gets one item for all. */
void command_add_cuts(struct command *cm, const struct command_facts *fa,
	const struct command_subject *subject, const struct ids *partitions,
	struct cut_target target);

/* The topics with records to delete. With `counts_needless`, also those without any. */
size_t cuts_count_topics(const struct command *cm, bool counts_needless);
/* Of the items in this state. */
int64_t cuts_count_records(const struct command *cm, enum item_state state);
/* What the log dirs get back from the items in this state, and when, in sentences. */
const char *cuts_space_text(const struct command *cm, enum item_state state,
	const struct cluster *cl, struct arena *ar);

#endif
