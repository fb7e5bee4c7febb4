/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Makes the command that undoes a change in the journal. Pure.
 *
 * The undo is the command's `inverse`, with `before` and `after` of each item swapped. So the
 * inverse needs an `obstacle` that leaves an item out unless its `before` is the current value.
 * An undo doesn't call `select`. Set what the journal lacks, such as `removal`, in `complete` or
 * `adapt_undo`.
 */
#ifndef CORE_CHANGE_UNDO_H
#define CORE_CHANGE_UNDO_H

#include "core/change/record.h"

/* Adds what command_undo needs to an item of the journal, which then borrows from `it`. */
void undo_put_key(struct record_item *out, const struct command_item *it);

/*
 * Reverses the items of change `id` that were done, or may have been done.
 * NULL: `records` have no such items of this cluster that `inverse` can undo.
 */
struct command *command_undo(const struct command_ops *inverse, const struct record *const *records,
	size_t n, uint64_t id, const struct cluster *cl, struct err *err);

#endif
