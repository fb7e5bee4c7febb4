/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the states of a topic's partitions, one sign each. Pure. */
#ifndef VIEW_LIST_PARTITION_STRIP_H
#define VIEW_LIST_PARTITION_STRIP_H

#include "core/cluster/health.h"
#include "view/list/cell.h"

/* If the topic has more partitions than `columns`, a sign shows the worst of several. */
struct cell partition_strip(struct arena *ar, const struct topic *tp, int columns);
enum cell_style state_style(enum topic_state state);

#endif
