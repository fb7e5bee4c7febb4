/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The replication throttles that are set (core/reassign/throttle), a row a setting, leftover ones first; and above the list what the row under
 * the cursor is for and the command that removes exactly it.
 *
 * Keys: "topic:NAME/SETTING" and "broker:ID/SETTING", the setting as a number (enum throttle_setting).
 * Thread: as view/topics/vm_topics.h.
 */
#ifndef VIEW_MOVES_VM_THROTTLES_H
#define VIEW_MOVES_VM_THROTTLES_H

#include <stdbool.h>
#include <stddef.h>

#include "base/units.h"
#include "core/model/model.h"
#include "view/list/query.h"
#include "view/list/table.h"

struct strbuf;
struct problems;
struct vm_throttles;

enum { VM_THROTTLES_HEAD = 4 };

/* "leftover", "unused", "topic", "broker" */
extern const struct query_own vm_throttles_words[];
extern const size_t vm_throttles_n_words;

struct vm_throttles *vm_throttles_new(const struct cluster *cl);
void vm_throttles_free(struct vm_throttles **pp);
/* With it the throttles that it has found already are used. Borrowed until another or NULL is given. */
void vm_throttles_take_problems(struct vm_throttles *vm, const struct problems *tr);
/* As vm_topics_update. */
bool vm_throttles_update(struct vm_throttles *vm, const struct changes *ch, const struct query *qu, wall_ms now);
const struct table *vm_throttles_table(const struct vm_throttles *vm);
/* The lines about one row, always as many while there are rows. Their texts stay until the next call or update. */
size_t vm_throttles_head(struct vm_throttles *vm, const char *key, struct cell lines[VM_THROTTLES_HEAD]);
/* The same command on one line. */
void vm_throttles_put_command(const struct vm_throttles *vm, const char *key, struct strbuf *out);

#endif
