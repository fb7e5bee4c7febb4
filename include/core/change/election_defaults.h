/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the settings of an election's new leaders with those of the present leaders. */
#ifndef CORE_CHANGE_ELECTION_DEFAULTS_H
#define CORE_CHANGE_ELECTION_DEFAULTS_H

#include "core/change/check.h"
#include "core/configs/defaults.h"

/* For ck->item. */
void election_check_harms(struct check *ck, const struct broker_defaults *defaults);
/* One warning for each other setting in which a new leader differs. */
void election_check_differences(struct check *ck, const struct broker_defaults *defaults);
/* For command_ops.needs. */
void election_needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list);

#endif
