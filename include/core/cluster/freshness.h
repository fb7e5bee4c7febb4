/* SPDX-License-Identifier: Apache-2.0 */
/* Is the data fresh? Callers ask here, and never look at a session or at a fact's source. */
#ifndef CORE_CLUSTER_FRESHNESS_H
#define CORE_CLUSTER_FRESHNESS_H

#include <stdbool.h>

#include "base/units.h"

struct broker;
struct cluster;
struct fact;
struct partition;

/* The data may be old or incomplete. */
bool cluster_is_stale(const struct cluster *cl);
/* Changes reach kafops, and a poll from after `since` has an answer. The data can still be stale,
 * as when the cluster has no controller. */
bool cluster_is_observed(const struct cluster *cl, mono_ms since);
/* Only while it is stale. Why, in a few words: "no answer from ZooKeeper". */
const char *cluster_stale_reason(const struct cluster *cl);
/* Why, as sentences for an operator whose change is refused. */
const char *cluster_stale_advice(const struct cluster *cl);
/* What to do if the cluster id is unknown. */
const char *cluster_id_advice(const struct cluster *cl);
/* The brokers answer, but their data is stale because no controller works. */
bool cluster_awaits_controller(const struct cluster *cl);
/* Why the data is stale if it comes from the brokers' caches, or NULL. */
const char *cluster_cache_doubt(const struct cluster *cl);
/* Why kafops can't notice that the brokers have lost ZooKeeper, or NULL. NULL while it is stale. */
const char *cluster_probe_failure(const struct cluster *cl);
#define PROBE_WARNING \
	"Can't check whether ZooKeeper works, so the data may be old. Topic configs: %s."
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
/* kafops reads this fact from a znode, and has no result. */
bool znode_is_unread(const struct cluster *cl, const struct fact *fact);

/*
 * The fact shows what happened before the returned time. That is `now` if ZooKeeper reports each
 * change. A poll shows only what happened before its request.
 */
mono_ms fact_as_of(const struct cluster *cl, const struct fact *fact, mono_ms now);
/* The same for the replicas, the move and the leader of a partition. */
mono_ms partition_as_of(const struct cluster *cl, const struct partition *pt, mono_ms now);
/* The fact shows what happened before `since`, and is new enough to base a write on it. */
bool fact_is_current(const struct cluster *cl, const struct fact *fact, mono_ms since, mono_ms now);
/* A change of an ISR can show this much later than other changes. */
dur_ms cluster_isr_delay(const struct cluster *cl);
/* How long an overloaded broker may still show a state that the controller has left. */
dur_ms cluster_cache_delay(const struct cluster *cl);
/* The broker's rates are known only as it has applied them, which can be long after a write. */
bool broker_rates_are_late(const struct broker *br);
/* A move that a tool has requested is known, also if the controller hasn't started it yet. */
bool cluster_knows_requested_moves(const struct cluster *cl);
/* False: only the controller's list would show the moves, and that list is unknown. */
bool cluster_shows_moves(const struct cluster *cl);
/* Why no reassignment can be known, or NULL. */
const char *cluster_moves_failure(const struct cluster *cl);

#endif
