/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of core/rounds share. */
#ifndef CORE_ROUNDS_ROUNDS_PARTS_H
#define CORE_ROUNDS_ROUNDS_PARTS_H

#include "core/groups/groups.h"
#include "core/traffic/step.h"

/* searches.c */
void query_records(struct next_step *ns);
void searches_take(struct traffic *tr, const struct event *ev);

/* narrow.c */
/* The offsets of the logs whose readers aren't known to keep up. */
void query_doubtful_logs(struct next_step *ns);
void query_shown_sizes(struct next_step *ns);

#endif
