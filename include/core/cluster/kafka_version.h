/* SPDX-License-Identifier: Apache-2.0 */
/* What is known about the Kafka version of a broker, which never reports it directly. Pure. */
#ifndef CORE_CLUSTER_KAFKA_VERSION_H
#define CORE_CLUSTER_KAFKA_VERSION_H

#include <stdbool.h>

#define KAFKA_VERSION(major, minor) (100 * (major) + (minor))

struct broker;
struct cluster;
struct topic;

/* Its inter.broker.protocol.version; 0 if that is unknown. */
int broker_protocol_version(const struct broker *br);
/* The broker runs this version or a later one; 0 if nothing is known. */
int broker_least_version(const struct broker *br);
/* After a cancel, the partial copy stays on its disk (Kafka 2.6.0 to 3.4.0). */
bool broker_keeps_cancelled_copies(const struct broker *br);
/* It has several log dirs, and doesn't report a failed one to the controller (KRaft before 3.7). */
bool broker_hides_failed_dirs(const struct broker *br);

/* The topic's node shows which replicas are being added and removed. Before Kafka 2.4, only
 * /admin/reassign_partitions shows a move. */
bool kafka_marks_moves(const struct cluster *cl, const struct topic *tp);

#endif
