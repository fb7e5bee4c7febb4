/* SPDX-License-Identifier: Apache-2.0 */
/* Adds the one item of command_abort_transaction. Pure. */
#ifndef CORE_CHANGE_ABORT_TRANSACTION_H
#define CORE_CHANGE_ABORT_TRANSACTION_H

#include "core/change/command.h"
#include "core/transactions/transactions.h"

/* The item is left out unless the transaction hangs, and is older than any open one can be. */
void command_add_abort(
	struct command *cm, const struct cluster *cl, const struct open_transaction *tx);
/* Of the item's partition. -1: unknown. */
int64_t abort_stable_offset(const struct command_item *it, const struct cluster *cl);

#endif
