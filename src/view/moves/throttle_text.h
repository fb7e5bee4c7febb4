/* SPDX-License-Identifier: Apache-2.0 */
/* The wording for throttles: values, moves, advice and totals. it->of is a struct throttle. */
#ifndef VIEW_MOVES_THROTTLE_TEXT_H
#define VIEW_MOVES_THROTTLE_TEXT_H

#include "core/reassign/throttle.h"
#include "view/list/view.h"

/* "1.0 MiB/s", "2 replicas" or "all". A value that brokers refuse is shown as it is. */
struct value throttle_get_value(const struct item *it);
/* The moves that use the throttle: on the screen their number or "leftover", in batch a list. */
struct value throttle_get_moves(const struct item *it);
/* For batch: the replicas that it keeps from catching up. it->extra is a struct held_replicas. */
struct value throttle_get_held(const struct item *it);
/* What the throttle is for, and the command that removes it. Always the same number of lines. */
size_t throttle_advice(const struct item *it, struct cell lines[VIEW_HEAD_MAX]);
void throttle_copy_command(const struct view *view, const char *key, struct strbuf *out);
void throttles_describe(struct view *view, const struct throttles *all);

#endif
