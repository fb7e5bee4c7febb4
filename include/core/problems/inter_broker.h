/* SPDX-License-Identifier: Apache-2.0 */
/* The addresses by which brokers reach each other, and the replicas that depend on them. */
#ifndef CORE_PROBLEMS_INTER_BROKER_H
#define CORE_PROBLEMS_INTER_BROKER_H

#include "core/cluster/cluster.h"
#include "core/settings/servers.h"

/* False: unknown. */
bool inter_broker_address(const struct cluster *cl, const struct broker *br, struct zkserver *out);

/*
 * Counts the partitions with a replica that isn't in sync although its broker and the leader are
 * up. Sets is_needed[i] if one of these replicas needs a connection to cl->brokers[i].
 */
size_t inter_broker_lagging(const struct cluster *cl, bool *is_needed);

#endif
