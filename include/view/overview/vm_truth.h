/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page of one problem (core/problems/truths): since when, what is wrong, what happens next, what to do with commands to copy, and below it what it is about: rows
 * with the keys "N/topic:NAME", "N/broker:ID" and "N/command:". Lines of text are gaps (view/list/table). When the problem is solved, the page stays and has the
 * time of that.
 * Thread: as view/topics/vm_topics.h.
 */
#ifndef VIEW_OVERVIEW_VM_TRUTH_H
#define VIEW_OVERVIEW_VM_TRUTH_H

#include <stdbool.h>
#include <stddef.h>

#include "base/units.h"
#include "view/list/table.h"

struct truths;
struct vm_truth;

struct vm_truth *vm_truth_new(const char *key); /* copies the key */
void vm_truth_free(struct vm_truth **pp);
void vm_truth_resize(struct vm_truth *vm, int width);
/* True when anything shown may differ. Borrows `tr` (NULL: nothing is known yet) during the call only. */
bool vm_truth_update(struct vm_truth *vm, const struct truths *tr, wall_ms now);
const struct table *vm_truth_table(const struct vm_truth *vm);
/* It is still there, and another controller would help. */
bool vm_truth_moves_controller(const struct vm_truth *vm);
/* The whole command of a row, of *n bytes; NULL: the row has none. Borrowed until the next update. */
const char *vm_truth_command(const struct vm_truth *vm, const char *key, size_t *n);

#endif
