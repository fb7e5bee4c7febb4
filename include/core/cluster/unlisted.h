/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds traces of the topics that Metadata omits: those that the login may not describe, and those
 * that are queued for deletion. Log dirs and the controller's reassignments still name them. If all
 * topics are listed (cluster_lists_all_topics), nothing here is found.
 */
#ifndef CORE_CLUSTER_UNLISTED_H
#define CORE_CLUSTER_UNLISTED_H

#include "core/cluster/cluster.h"

/* For messages, after "topics that". */
#define UNLISTED_WHY "the login may not describe, or that are being deleted"

bool topic_is_unlisted(const struct cluster *cl, const char *topic);
/* The topic isn't listed, but the controller moves it or a broker that answers has a replica. */
bool unlisted_topic_remains(const struct cluster *cl, const char *topic);
/* In one log dir, or with NULL on the broker. -1: the log dirs are unknown. `br` may be NULL. */
int64_t unlisted_replicas(const struct cluster *cl, const struct broker *br, const char *dir);
/* For screens: in the last known log dirs, and 0 while Metadata only fills in for ZooKeeper. */
size_t unlisted_last_seen(const struct cluster *cl, const struct broker *br, const char *dir);
size_t unlisted_total(const struct cluster *cl); /* of the brokers that are up */
/* The reassignments that involve the broker, or with BROKER_NONE all. */
size_t unlisted_moves(const struct cluster *cl, int32_t broker);

#endif
