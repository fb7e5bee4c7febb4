/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The APIs that list and describe groups and fetch their offsets, and the records of
 * __consumer_offsets. Source: the schema files of Kafka 4.4. Thread: any (pure).
 */
#ifndef WIRE_GROUPS_H
#define WIRE_GROUPS_H

#include "core/cluster/traffic_answer.h"
#include "wire/api.h"
#include "wire/buf.h"
#include "wire/read.h"

struct wire_pass;

enum { WIRE_FETCH_MANY_GROUPS = 8 }; /* earlier versions of OffsetFetch take one group */

/* All pointers lead into the arena. */
struct wire_groups {
	int16_t error;
	struct reported_group *v; /* without a name before WIRE_FETCH_MANY_GROUPS */
	uint32_t n;
};

void wire_group_list_encode(struct wire_writer *wr, const struct read_request *request);
void wire_classic_groups_encode(struct wire_writer *wr, const struct read_request *request);
/* For consumer, share and streams groups. */
void wire_newer_groups_encode(struct wire_writer *wr, const struct read_request *request);
/* These ask for the offsets of all topics. */
void wire_commits_encode(struct wire_writer *wr, const struct read_request *request);
void wire_stable_commits_encode(struct wire_writer *wr, const struct read_request *request);
void wire_share_offsets_encode(struct wire_writer *wr, const struct read_request *request);
bool wire_groups_decode(enum wire_api api, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_groups *out, struct err *err)
	__attribute__((warn_unused_result));

/* The group that a record's key names, or NULL if the record is of no use. */
const char *wire_record_group(struct wire_span key, struct arena *ar);

/*
 * Tails travel, and are stored in traces, in the protocol's classic form. Each has the time of its
 * oldest record, an array of groups, and an array of records with time, key and value.
 * Records that can't be read are left out, because any client with the right can write them.
 */
bool wire_tails_decode(struct wire_reader *rd, struct arena *ar, struct traffic_answer *out,
	struct err *err) __attribute__((warn_unused_result));

/* So do searches. They have only offsets and times. */
void wire_searches_encode(struct wire_writer *wr, const struct reported_search *v, size_t n);
bool wire_searches_decode(struct wire_reader *rd, struct traffic_answer *out, struct err *err)
	__attribute__((warn_unused_result));

/* For the codecs: the kinds of a pass. */
enum { WIRE_GROUPS, WIRE_MEMBERS, WIRE_GROUP_OFFSETS, WIRE_SUBSCRIBED };
void wire_read_classic_group(struct wire_pass *ps, struct reported_group *group);
void wire_read_consumer_group(struct wire_pass *ps, struct reported_group *group);
void wire_read_share_group(struct wire_pass *ps, struct reported_group *group);
void wire_read_streams_group(struct wire_pass *ps, struct reported_group *group);

#endif
