/* SPDX-License-Identifier: Apache-2.0 */
/* What is known about the Kafka version of a broker, which never reports it directly. Pure. */
#ifndef CORE_CLUSTER_KAFKA_VERSION_H
#define CORE_CLUSTER_KAFKA_VERSION_H

#define KAFKA_VERSION(major, minor) (100 * (major) + (minor))

struct broker;

/* Its inter.broker.protocol.version; 0 if that is unknown. */
int broker_protocol_version(const struct broker *br);
/* The broker runs this version or a later one; 0 if nothing is known. */
int broker_least_version(const struct broker *br);

#endif
