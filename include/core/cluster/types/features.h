/* SPDX-License-Identifier: Apache-2.0 */
/* The feature levels in one answer to ApiVersions (KIP-584), and how exact a derived release is. */
#ifndef CORE_CLUSTER_TYPES_FEATURES_H
#define CORE_CLUSTER_TYPES_FEATURES_H

#include <stddef.h>
#include <stdint.h>

#define METADATA_FEATURE "metadata.version"
/* With ZooKeeper, this setting of each broker has the role of METADATA_FEATURE. */
#define PROTOCOL_SETTING "inter.broker.protocol.version"

enum { FEATURES_MAX = 16, FEATURE_NAME_MAX = 60 };

struct feature {
	char name[FEATURE_NAME_MAX];
	int16_t finalized; /* 0: the feature is off */
	int16_t supported; /* the highest level of the broker that answered; -1: unknown */
};

struct features {
	struct feature v[FEATURES_MAX]; /* sorted by name */
	size_t n;
	int64_t epoch; /* on KRaft, the offset that the broker has applied; -1: none */
};

enum release_match {
	RELEASE_AT_LEAST, /* the broker may run a later release */
	RELEASE_EXACT,
	RELEASE_BEYOND /* the broker offers more than the newest release that kafops knows */
};

const struct feature *features_find(const struct features *features, const char *name);
/* Adds the feature if it is new. NULL: there is no room for it or for its name. */
struct feature *features_need(struct features *features, const char *name);
/* 0 if the feature isn't listed. */
int features_finalized(const struct features *features, const char *name);

#endif
