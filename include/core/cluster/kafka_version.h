/* SPDX-License-Identifier: Apache-2.0 */
/* What is known about the Kafka version of a broker, which never reports it directly. Pure. */
#ifndef CORE_CLUSTER_KAFKA_VERSION_H
#define CORE_CLUSTER_KAFKA_VERSION_H

#include <stdbool.h>

#include "core/cluster/types/ids.h"

#define KAFKA_VERSION(major, minor) (100 * (major) + (minor))

struct broker;
struct cluster;
struct topic;

/* Its inter.broker.protocol.version; 0 if that is unknown. */
int broker_protocol_version(const struct broker *br);
/* The broker runs this version or a later one; 0 if nothing is known. */
int broker_least_version(const struct broker *br);
/* `br` may be NULL. */
enum know broker_is_at_least(const struct broker *br, int version);
/* After a cancel, the partial copy stays on its disk (Kafka 2.6.0 to 3.4.0). */
bool broker_keeps_cancelled_copies(const struct broker *br);
/* It has several log dirs, and doesn't report a failed one to the controller (KRaft before 3.7). */
bool broker_hides_failed_dirs(const struct broker *br);

/* The topic's node shows which replicas are being added and removed. Before Kafka 2.4, only
 * /admin/reassign_partitions shows a move. */
bool kafka_marks_moves(const struct cluster *cl, const struct topic *tp);

/*
 * From Kafka 3.7 on, a leader caps min.insync.replicas at the number of replicas. Below that, it
 * also holds the high watermark, so consumers get no new records (KAFKA-15583, Partition.scala).
 */
enum know kafka_caps_min_isr(const struct cluster *cl, int32_t leader);
/* The clients that stop under min ISR with this leader: "producers with acks=all". */
const char *kafka_stopped_clients(const struct cluster *cl, int32_t leader);

#endif
