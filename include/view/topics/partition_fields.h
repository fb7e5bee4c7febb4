/* SPDX-License-Identifier: Apache-2.0 */
/* Getters for topics and partitions that several lists share, and those that list replicas. */
#ifndef VIEW_TOPICS_PARTITION_FIELDS_H
#define VIEW_TOPICS_PARTITION_FIELDS_H

#include "view/list/partition_strip.h"
#include "view/list/view.h"

extern const struct view_type partition_page;

struct value state_value(const struct item *it, enum topic_state state);

struct value topic_get_name(const struct item *it);
/* "zookeeper" or "brokers": the source of the partition, or else of the whole topic. */
struct value topic_get_source(const struct item *it);

struct value partition_get_number(const struct item *it);
struct value partition_get_under_since(const struct item *it);
/* The size of the leader's replica. While that is unknown, the largest known size. */
struct value partition_get_size(const struct item *it);
/* "4 7! 9": each replica with the sign of its state. */
const char *partition_replicas_text(const struct item *it);
/* "4,9", or "-" for an empty ISR. Sorts by the number of replicas in sync. */
struct value partition_get_isr(const struct item *it);
/* "9:d1 4:d1>d2 63% 7:?": each replica's log dir. The help screen explains the signs. */
struct value partition_get_where(const struct item *it);
/* For batch: each replica with its state and log dir, followed by its future replicas. */
struct value partition_get_replica_states(const struct item *it);

/* For `style`: dims a row whose state is old or provisional. */
void partition_style(const struct item *it, struct row *row);
/* For `enter`: opens the topic of a key such as "orders-3", at that partition. */
bool partition_enter_topic(const struct view *view, const char *key, struct view_target *to);

bool partition_page_is_offline(const struct view *view);

#endif
