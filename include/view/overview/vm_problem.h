/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page of one problem (core/problems/problems): since when, what is wrong, what happens next, what to do with commands to copy, and below it what it is about: rows
 * with the keys "N/topic:NAME", "N/broker:ID" and "N/command:". Lines of text are gaps (view/list/table). When the problem is solved, the page stays and has the
 * time of that.
 * Thread: as view/topics/vm_topics.h.
 */
#ifndef VIEW_OVERVIEW_VM_PROBLEM_H
#define VIEW_OVERVIEW_VM_PROBLEM_H

#include <stdbool.h>
#include <stddef.h>

#include "base/units.h"
#include "view/list/table.h"

struct problems;
struct vm_problem;

struct vm_problem *vm_problem_new(const char *key); /* copies the key */
void vm_problem_free(struct vm_problem **pp);
void vm_problem_resize(struct vm_problem *vm, int width);
/* True when anything shown may differ. Borrows `tr` (NULL: nothing is known yet) during the call only. */
bool vm_problem_update(struct vm_problem *vm, const struct problems *tr, wall_ms now);
const struct table *vm_problem_table(const struct vm_problem *vm);
/* It is still there, and another controller would help. */
bool vm_problem_moves_controller(const struct vm_problem *vm);
/* The whole command of a row, of *n bytes; NULL: the row has none. Borrowed until the next update. */
const char *vm_problem_command(const struct vm_problem *vm, const char *key, size_t *n);

#endif
