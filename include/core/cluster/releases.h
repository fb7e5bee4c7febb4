/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The Kafka release of each broker, and the state of an upgrade. These are for display and for
 * findings. To decide what a broker does, add a function to behaviour.h instead. Pure.
 */
#ifndef CORE_CLUSTER_RELEASES_H
#define CORE_CLUSTER_RELEASES_H

#include "core/cluster/cluster.h"

struct arena;

/* A minor release. Brokers don't show their patch level. */
struct release {
	int version; /* as in link_info; 0: unknown */
	enum release_match match;
};

/* The oldest and the newest release of the running brokers. */
struct release_range {
	struct release oldest, newest; /* unknown if no broker's release is known */
	bool is_mixed;
	bool is_whole;      /* no broker is down, and each release is known */
	bool has_zookeeper; /* a broker runs in ZooKeeper mode */
};

/* What the cluster uses of its release: metadata.version, or with ZooKeeper its protocol. */
struct upgrade {
	const char *name;      /* of that feature or setting; NULL: its level is unknown */
	const char *finalized; /* "4.0-IV3". With ZooKeeper, the oldest of the running brokers */
	const char *supported; /* by all brokers; NULL: unknown */
	enum know is_pending;  /* KNOW_PRESENT: all brokers run one release, which supports more */
};

/* By the last connection to the broker, which may be old. Unknown if it isn't Apache Kafka. */
struct release broker_release(const struct cluster *cl, const struct broker *br);
/* The broker is up, and can't have restarted since that connection. */
bool broker_release_is_current(const struct broker *br);
/* `a` is known to be older than `b`. */
bool release_is_older(struct release a, struct release b);
/* "4.1", or "4.4 or later". NULL: unknown. */
const char *release_name(struct release release, struct arena *ar);

struct release_range cluster_releases(const struct cluster *cl);
/* Adds the running brokers whose release is older than `than`. */
void cluster_older_brokers(const struct cluster *cl, struct release than, struct ids *brokers);
struct upgrade cluster_upgrade(const struct cluster *cl, struct arena *ar);
/* Of two values of inter.broker.protocol.version. "2.8" and "2.8-IV1" are the same. */
bool protocol_versions_differ(const char *a, const char *b);

/* The highest level of the feature that all brokers support. -1: unknown. */
int cluster_supported_level(const struct cluster *cl, const struct feature *feature);

/* For metadata.version, "4.0-IV3", or "level 35" if kafops doesn't know it. Else the number. */
const char *feature_level_name(const char *feature, int level, struct arena *ar);
/* The release whose highest metadata.version is this level, or the first that supports it. */
struct release release_of_level(int level);

/* For behaviour.c. Both give 0 if the version is unknown. */
int broker_protocol_version(const struct broker *br);
/* The broker runs this version or a later one. */
int broker_least_version(const struct broker *br);

#endif
