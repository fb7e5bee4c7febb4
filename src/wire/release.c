/* SPDX-License-Identifier: Apache-2.0 */
/* The tables are from ApiKeys in kafka-clients, of each minor release from 1.0 to 4.4. */
#include "wire/release.h"

#include "base/array.h"
#include "core/cluster/releases.h"

enum { LEADER_AND_ISR = 4, FIRST_VENDOR_KEY = 1000 };
enum { FIRST_WITH_LEVELS = KAFKA_VERSION(3, 3) };

/*
 * A request that each release was the first to offer, newest first. A KRaft broker offers a request
 * that it forwards only as far as its controller does, so its level must confirm the release.
 */
static const struct {
	int release;
	int16_t key, version;
} firsts[] = {
	{ KAFKA_VERSION(4, 4), 18, 5 }, /* ApiVersions */
	{ KAFKA_VERSION(4, 3), 35, 5 }, /* DescribeLogDirs */
	{ KAFKA_VERSION(4, 2), 2, 11 }, /* ListOffsets */
	{ KAFKA_VERSION(4, 1), 1, 18 }, /* Fetch */
	{ KAFKA_VERSION(4, 0), 3, 13 }, /* Metadata */
	{ KAFKA_VERSION(3, 9), 18, 4 }, /* ApiVersions */
	{ KAFKA_VERSION(3, 8), 10, 5 }, /* FindCoordinator */
	{ KAFKA_VERSION(3, 7), 1, 16 }, /* Fetch */
	{ KAFKA_VERSION(3, 6), 24, 4 }, /* AddPartitionsToTxn */
	{ KAFKA_VERSION(3, 5), 1, 14 }, /* Fetch */
	{ KAFKA_VERSION(3, 4), 4, 7 },  /* LeaderAndIsr, only with ZooKeeper */
	{ KAFKA_VERSION(3, 3), 55, 1 }, /* DescribeQuorum, only on KRaft */
	{ KAFKA_VERSION(3, 3), 29, 3 }, /* DescribeAcls */
	{ KAFKA_VERSION(3, 2), 11, 9 }, /* JoinGroup */
	{ KAFKA_VERSION(3, 1), 1, 13 }, /* Fetch */
	{ KAFKA_VERSION(3, 0), 10, 4 }, /* FindCoordinator */
	{ KAFKA_VERSION(2, 8), 23, 4 }, /* OffsetForLeaderEpoch */
	{ KAFKA_VERSION(2, 7), 50, 0 }, /* DescribeUserScramCredentials */
	{ KAFKA_VERSION(2, 6), 48, 0 }, /* DescribeClientQuotas */
	{ KAFKA_VERSION(2, 5), 11, 7 }, /* JoinGroup */
	{ KAFKA_VERSION(2, 4), 45, 0 }, /* AlterPartitionReassignments */
	{ KAFKA_VERSION(2, 3), 23, 3 }, /* OffsetForLeaderEpoch */
	{ KAFKA_VERSION(2, 2), 4, 2 },  /* LeaderAndIsr */
	{ KAFKA_VERSION(2, 1), 23, 2 }, /* OffsetForLeaderEpoch */
	{ KAFKA_VERSION(2, 0), 23, 1 }, /* OffsetForLeaderEpoch */
	{ KAFKA_VERSION(1, 1), 38, 0 }, /* CreateDelegationToken */
};

/* The highest version of each request in KAFKA_NEWEST, by its key. -1: removed. */
static const int8_t newest_versions[] = { 13, 18, 11, 13, -1, -1, -1, -1, 10, 10, 6, 9, 4, 5, 5, 6,
	5, 1, 5, 7, 6, 2, 6, 4, 5, 4, 5, 2, 6, 3, 3, 3, 4, 2, 2, 5, 2, 3, 3, 2, 2, 3, 3, 2, 1, 1, 0,
	0, 1, 1, 0, 0, 2, 1, 1, 2, 3, 2, 0, 1, 2, 0, 4, 2, 0, 0, 2, 0, 1, 1, 0, 0, 0, 0, 1, 0, 1, 1,
	2, 2, 1, 0, 0, 0, 0, 1, 0, 1, 1, 1, 1, 0, 0, 0, 0 };

static bool offers(const struct wire_versions *vs, int16_t key, int16_t version)
{
	for (uint32_t i = 0; i < vs->n; i++)
		if (vs->v[i].key == key && vs->v[i].max >= version)
			return true;
	return false;
}

static int release_by_requests(const struct wire_versions *vs)
{
	for (size_t i = 0; i < array_length(firsts); i++)
		if (offers(vs, firsts[i].key, firsts[i].version))
			return firsts[i].release;
	return 0;
}

static bool offers_unknown_request(const struct wire_versions *vs)
{
	for (uint32_t i = 0; i < vs->n; i++) {
		int key = vs->v[i].key;

		if (key < 0 || key >= FIRST_VENDOR_KEY)
			continue;
		if (key >= (int)array_length(newest_versions) ||
			vs->v[i].max > newest_versions[key])
			return true;
	}
	return false;
}

/* Another server, or a proxy, can offer any selection of Kafka's requests. */
static bool has_all_requests(const struct wire_versions *vs, int release)
{
	if (wire_versions_are_kraft(vs))
		return release < FIRST_WITH_LEVELS;
	return offers(vs, LEADER_AND_ISR, 0);
}

struct wire_release wire_release_of(const struct wire_versions *vs)
{
	const struct feature *feature = features_find(&vs->features, METADATA_FEATURE);
	struct wire_release release = { .version = release_by_requests(vs) };

	if (feature && feature->supported > 0)
		release.metadata_level = feature->supported;
	struct release by_level = release_of_level(release.metadata_level);

	if (by_level.version >= release.version) {
		release.version = by_level.version;
		release.match = by_level.match;
	} else if (has_all_requests(vs, release.version)) {
		release.match = RELEASE_EXACT;
	}
	if (release.version == KAFKA_NEWEST && offers_unknown_request(vs))
		release.match = RELEASE_BEYOND;
	return release;
}
