/* SPDX-License-Identifier: Apache-2.0 */
/* What screens say about a cluster that kafops sees through its brokers alone. */
#ifndef VIEW_POLLED_POLLED_TEXT_H
#define VIEW_POLLED_POLLED_TEXT_H

#include "base/str.h"
#include "core/cluster/polls.h"
#include "core/cluster/unlisted.h"
#include "view/list/table.h"

struct view;

/* "connecting", "polled 1 s", "STALE 14 s". */
enum cell_style polled_state(const struct cluster *cl, mono_ms now, char *out, size_t size);

/* With ZooKeeper, the following functions find and write nothing. */

/* Line 3 while the data is stale. False: it isn't. */
bool polled_banner(const struct cluster *cl, char *out, size_t size);
/* The lines of the screen before the first metadata; nothing after it. */
void polled_put_connecting(struct strbuf *sb, const struct cluster *cl, const char *servers);
/* Adds the head line "`what` unknown: why" if a broker refuses this poll. */
void polled_explain(struct view *view, enum poll_kind kind, const char *what);

/* For a field's `has_data`: see struct behaviour. */
bool view_has_times(const struct view *view);
bool view_has_registrations(const struct view *view);

extern const char unlisted_legend[];

#endif
