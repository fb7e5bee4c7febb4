/* SPDX-License-Identifier: Apache-2.0 */
/* What a change of topic configs does to records, producers and groups, as findings. */
#ifndef CORE_CHANGE_COMMANDS_CONFIG_EFFECTS_H
#define CORE_CHANGE_COMMANDS_CONFIG_EFFECTS_H

#include "core/change/check.h"

/* For ck->item, whose topic the last round has described. */
void check_config_effect(struct check *ck, const struct topic *tp);
/* The forecast of all topics, as a paragraph. */
const char *removal_text(const struct command *cm, struct arena *ar);

#endif
