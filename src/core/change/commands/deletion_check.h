/* SPDX-License-Identifier: Apache-2.0 */
/* What the two ways to delete topics share: a request to Kafka, or a marker in ZooKeeper. */
#ifndef CORE_CHANGE_COMMANDS_DELETION_CHECK_H
#define CORE_CHANGE_COMMANDS_DELETION_CHECK_H

#include "core/change/check.h"

/* Whether the brokers know a topic. If they don't, DeleteTopics answers error 3. */
enum topic_standing { TOPIC_KNOWN, TOPIC_NEVER_ELECTED, TOPIC_MARKER_REMOVED };

/* `check_way` adds the rules of the command for each topic that is to be sent. */
void deletion_check(struct check *ck, void (*check_way)(struct check *, enum topic_standing));
/* The effect, which begins with `effect`, and what to type in order to `verb` the topics. */
struct command_words deletion_confirmation(const struct command *cm, const struct command_facts *fa,
	struct arena *ar, const char *effect, const char *verb);
const char *deletion_shown(
	const struct command_item *it, const struct cluster *cl, struct arena *ar);

#endif
