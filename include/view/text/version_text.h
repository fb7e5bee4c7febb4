/* SPDX-License-Identifier: Apache-2.0 */
/* Texts about the Kafka version of a cluster and its brokers, and about its feature levels. Pure.
 */
#ifndef VIEW_TEXT_VERSION_TEXT_H
#define VIEW_TEXT_VERSION_TEXT_H

struct arena;
struct broker;
struct cluster;

/*
 * Of the running brokers: "4.1", "3.9 ZK" in ZooKeeper mode, "4.0 > 4.1" from the oldest to the
 * newest, "4.4 or later", or "not Apache Kafka". NULL: unknown.
 */
const char *cluster_version_text(const struct cluster *cl, struct arena *ar);
/* The same without " ZK". */
const char *cluster_release_text(const struct cluster *cl, struct arena *ar);
/* By the last connection to the broker. NULL: unknown. */
const char *broker_version_text(
	const struct cluster *cl, const struct broker *br, struct arena *ar);

#endif
