/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What view models and batch commands ask of a topic beyond its fields.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_TEXT_TOPIC_FACTS_H
#define VIEW_TEXT_TOPIC_FACTS_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/cluster.h"
#include "core/cluster/health.h"

/* The topic's node was read, so its list of partitions holds. */
bool topic_is_read(const struct topic *tp);
/* And every state of it. */
bool topic_is_whole(const struct topic *tp);
/* And the verdict is open for no partition, so that a count of zero means none. */
bool topic_count_is_whole(const struct topic *tp, unsigned flag);
/* The least and the most replication factor among its partitions; -1 both when it has none. */
void topic_rf_range(const struct topic *tp, int32_t *low, int32_t *high);
/* The partition with the fewest replicas in sync, of the largest factor among those; NULL when no state is known. */
const struct partition *topic_worst(const struct topic *tp);
/* The size of the ISR, but 0 if the partition is offline: Kafka may keep its last leader listed. */
int32_t partition_live_isr(const struct partition *pt);
/* How many brokers lead a partition of it, as far as states are known. */
size_t topic_leaders(const struct topic *tp);
/* Read in an earlier epoch, in part at least, and not again yet. */
bool topic_is_old(const struct cluster *cl, const struct topic *tp);

/* Since when a partition has been offline, under min ISR or under-replicated. {0}: unknown, or another state. */
struct since partition_since(const struct partition *pt, enum topic_state state);
/* The first such time of its partitions that are in the state now. A bound where one of them has only that, for that one may have been first. */
struct since topic_since(const struct topic *tp, enum topic_state state);
/* The worst state that applies. */
enum topic_state partition_state(const struct partition *pt);

#endif
