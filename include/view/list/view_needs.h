/* SPDX-License-Identifier: Apache-2.0 */
/* What a view needs while it is shown. */
#ifndef VIEW_LIST_VIEW_NEEDS_H
#define VIEW_LIST_VIEW_NEEDS_H

#include "view/list/view.h"

enum {
	NEEDS_OF_SHOWN_GROUPS = NEED_AGES | NEED_PAST,
	NEEDS_OF_SHOWN_TOPICS = NEED_PARTITIONS | NEED_OVERRIDES
};

/* Adds all that the view's type declares. `shown` may reach beyond the last row. */
void view_add_needs(const struct view *view, struct row_span shown, struct need_list *needs);

/* For view_type.needs. Each adds a need with the freshness of a view. */
void need_facts(struct need_list *needs, unsigned facts);
void need_group(struct need_list *needs, const char *group); /* NULL: all */
/* These two add `facts` to NEEDS_OF_SHOWN_TOPICS. The key of each row must be a topic. */
void need_topic(struct need_list *needs, unsigned facts, const char *topic);
void need_topic_rows(
	struct need_list *needs, unsigned facts, const struct view *view, struct row_span shown);
/* The sizes of all replicas on these brokers, and `facts`. */
void need_broker_sizes(struct need_list *needs, unsigned facts, const int32_t *brokers, size_t n);
/* Adds nothing unless a partition is offline. */
void need_offline_logs(struct need_list *needs, const struct cluster *cl);
/* What a verdict needs of a process that keeps watching, whichever view it shows. */
void view_add_verdict_needs(const struct world_facts *world, struct need_list *needs);

#endif
