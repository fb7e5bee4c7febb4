/* SPDX-License-Identifier: Apache-2.0 */
/* The text above a topic's partitions: its health, what to do, its overrides and its identity. */
#ifndef VIEW_TOPICS_TOPIC_HEAD_H
#define VIEW_TOPICS_TOPIC_HEAD_H

#include "view/list/view.h"

/* Continues the title after the name, and writes the head lines. `recreated` may be {0}. */
void topic_head(struct view *view, const struct topic *tp, wall_ms recreated);

#endif
