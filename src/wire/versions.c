/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/versions.h"

#include <assert.h>

#include "wire/code.h"
#include "wire/pass.h"
#include "core/cluster/types/broker_info.h"

enum { RANGES };
enum { FEATURES_EPOCH_TAG = 1, MIGRATION_READY_TAG = 3 };

void wire_versions_encode(struct wire_writer *wr, int16_t version, const char *software, const char *software_version)
{
	assert(version <= WIRE_VERSIONS_USUAL);
	if (version >= 3) {
		wire_put_string(wr, software, "client software name");
		wire_put_string(wr, software_version, "client software version");
	}
	wire_put_tags(wr);
}

void wire_versions_encode_check(struct wire_writer *wr, const char *software, const char *software_version, const char *cluster_id, int32_t broker)
{
	wire_put_string(wr, software, "client software name");
	wire_put_string(wr, software_version, "client software version");
	wire_put_string(wr, cluster_id, "cluster id");
	wire_put_i32(wr, broker);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_versions *vs = out;
	struct wire_reader *rd = ps->rd;
	int16_t version = ps->version;

	vs->error = wire_get_i16(rd, "error code");
	if (vs->error == WIRE_UNSUPPORTED_VERSION) {
		version = 0;
		rd->is_flexible = false;
	}
	vs->n = wire_get_count(rd, 6, 7, "API keys");
	vs->v = wire_pass_here(ps, RANGES);
	for (uint32_t i = 0; i < vs->n && wire_reader_ok(rd); i++) {
		struct wire_range *range = wire_pass_next(ps, RANGES, sizeof(*range));

		range->key = wire_get_i16(rd, "API key");
		range->min = wire_get_i16(rd, "lowest version");
		range->max = wire_get_i16(rd, "highest version");
		wire_skip_tags(rd);
	}
	if (version >= 1)
		vs->throttle_ms = wire_get_i32(rd, "throttle time");
	struct wire_reader tags = *rd;

	vs->is_migrating = wire_get_tagged(&tags, MIGRATION_READY_TAG, 1) > 0;
	vs->features_epoch = wire_get_tagged(rd, FEATURES_EPOCH_TAG, sizeof(int64_t));
}

bool wire_versions_decode(struct wire_reader *rd, int16_t version, struct arena *ar, struct wire_versions *out, struct err *err)
{
	return wire_pass_twice(rd, version, ar, WIRE_API_VERSIONS, read_answer, out, sizeof(*out), err);
}

int wire_versions_least_kafka(const struct wire_versions *vs)
{
	static const struct {
		int16_t key, version;
		int kafka;
	} firsts[] = {
		{ 18, 4, KAFKA_VERSION(3, 9) }, /* ApiVersions, KAFKA-17011 */
		{ 1, 16, KAFKA_VERSION(3, 7) }, /* Fetch, KIP-951 */
		{ 1, 14, KAFKA_VERSION(3, 5) }, /* Fetch, KIP-405 */
		{ 55, 1, KAFKA_VERSION(3, 3) }, /* DescribeQuorum, KIP-836 */
		{ 50, 0, KAFKA_VERSION(2, 7) }, /* DescribeUserScramCredentials, KIP-554 */
		{ 48, 0, KAFKA_VERSION(2, 6) }, /* DescribeClientQuotas, KIP-546 */
		{ 45, 0, KAFKA_VERSION(2, 4) }, /* AlterPartitionReassignments, KIP-455 */
	};

	for (size_t f = 0; f < sizeof(firsts) / sizeof(*firsts); f++)
		for (uint32_t i = 0; i < vs->n; i++)
			if (vs->v[i].key == firsts[f].key && vs->v[i].max >= firsts[f].version)
				return firsts[f].kafka;
	return 0;
}

bool wire_versions_are_foreign(const struct wire_versions *vs)
{
	static const struct {
		int16_t key, version;
	} of_kafka_4[] = {
		{ 0, 12 }, /* Produce, KIP-890 */
		{ 2, 10 }, /* ListOffsets, KIP-1075 */
		{ 3, 13 }, /* Metadata, KIP-1102 */
	};

	for (size_t f = 0; f < sizeof(of_kafka_4) / sizeof(*of_kafka_4); f++)
		for (uint32_t i = 0; i < vs->n; i++)
			if (vs->v[i].key == of_kafka_4[f].key && vs->v[i].max >= of_kafka_4[f].version)
				return !wire_versions_are_kraft(vs);
	return false;
}

/* By "listeners" in the schemas: only "zkBroker" takes LeaderAndIsr, and it lacks DescribeQuorum. */
bool wire_versions_are_kraft(const struct wire_versions *vs)
{
	enum { LEADER_AND_ISR = 4, DESCRIBE_QUORUM = 55 };
	bool has_quorum = false;

	for (uint32_t i = 0; i < vs->n; i++) {
		if (vs->v[i].key == LEADER_AND_ISR)
			return false;
		has_quorum |= vs->v[i].key == DESCRIBE_QUORUM;
	}
	return has_quorum;
}
