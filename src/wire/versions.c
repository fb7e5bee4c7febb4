/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/versions.h"

#include <assert.h>
#include <string.h>

#include "wire/code.h"
#include "wire/pass.h"

enum { RANGES };
enum { SUPPORTED_TAG, FEATURES_EPOCH_TAG, FINALIZED_TAG, MIGRATION_READY_TAG };

void wire_versions_encode(struct wire_writer *wr, int16_t version, const char *software, const char *software_version)
{
	assert(version <= WIRE_VERSIONS_ALL_FEATURES);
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

/* Opens a reader for the field with this tag. `tags` must be at the start of the tagged fields.
 * False: the tag is missing. */
static bool find_tagged(struct wire_reader tags, uint32_t tag, struct wire_reader *field)
{
	uint32_t n = tags.is_flexible ? wire_get_uvarint(&tags, "tagged fields") : 0;

	for (; n > 0; n--) {
		bool is_wanted = wire_get_uvarint(&tags, "tag") == tag;
		uint32_t size = wire_get_uvarint(&tags, "tag size");

		if (!wire_reader_ok(&tags) || size > wire_reader_left(&tags))
			return false;
		if (is_wanted) {
			wire_reader_init(field, tags.data + tags.at, size, true);
			return true;
		}
		tags.at += size;
	}
	return false;
}

/* A supported feature has its lowest level first, and a finalized one its highest. A broken entry ends the list. */
static void read_features(const struct wire_reader *tags, uint32_t tag, struct features *features)
{
	struct wire_reader rd;

	if (!find_tagged(*tags, tag, &rd))
		return;
	for (uint32_t n = wire_get_count(&rd, 6, 6, "features"); n > 0; n--) {
		struct wire_span span = wire_get_string(&rd, "feature");
		int16_t first = wire_get_i16(&rd, "level");
		int16_t second = wire_get_i16(&rd, "level");
		char name[FEATURE_NAME_MAX] = "";

		wire_skip_tags(&rd);
		if (!wire_reader_ok(&rd) || first < 0 || second < 0)
			return;
		if (span.n >= sizeof(name))
			continue;
		memcpy(name, span.s, span.n);
		struct feature *feature = features_need(features, name);

		if (feature && tag == SUPPORTED_TAG)
			feature->supported = second;
		else if (feature)
			feature->finalized = first;
	}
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
	read_features(rd, FINALIZED_TAG, &vs->features);
	read_features(rd, SUPPORTED_TAG, &vs->features);
	struct wire_reader tags = *rd;

	vs->is_migrating = wire_get_tagged(&tags, MIGRATION_READY_TAG, 1) > 0;
	vs->features.epoch = wire_get_tagged(rd, FEATURES_EPOCH_TAG, sizeof(int64_t));
}

bool wire_versions_decode(struct wire_reader *rd, int16_t version, struct arena *ar, struct wire_versions *out, struct err *err)
{
	return wire_pass_twice(rd, version, ar, WIRE_API_VERSIONS, read_answer, out, sizeof(*out), err);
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
