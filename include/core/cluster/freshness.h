/* SPDX-License-Identifier: Apache-2.0 */
/* Is the data fresh? Callers ask here, and never look at a session or at a fact's source. */
#ifndef CORE_CLUSTER_FRESHNESS_H
#define CORE_CLUSTER_FRESHNESS_H

#include <stdbool.h>

struct cluster;
struct fact;

/* The data may be old or incomplete. */
bool cluster_is_stale(const struct cluster *cl);
/* Only while it is stale. Why, in a few words: "no answer from ZooKeeper". */
const char *cluster_stale_reason(const struct cluster *cl);
/* Why, as sentences for an operator whose change is refused. */
const char *cluster_stale_advice(const struct cluster *cl);
/* The whole cluster was read once. It may be stale by now. */
bool cluster_was_read(const struct cluster *cl);
/* A reading is in progress, and `done` of `total` nodes have arrived. */
bool cluster_is_reading(const struct cluster *cl, unsigned *done, unsigned *total);
/* The ZooKeeper server that answers has lost its quorum. */
bool cluster_lacks_quorum(const struct cluster *cl);

/* The value is from an earlier ZooKeeper connection, or from brokers while none can be reached. */
bool fact_is_old(const struct cluster *cl, const struct fact *fact);
/* The value is from brokers, and only fills in until ZooKeeper answers. */
bool fact_is_provisional(const struct cluster *cl, const struct fact *fact);
/* The fact has a value that isn't provisional. */
bool fact_is_confirmed(const struct cluster *cl, const struct fact *fact);

#endif
