/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the brokers of a cluster that does not exist answer: the frames, without their size, for
 * the brokers of mdserve. It is the cluster that zkseed seeds: the same topics,
 * replicas and brokers. The correlation id in them is 0 (answers_set_id).
 * Source of the forms: wire/apis.def names the schema files.
 * Thread: any (pure).
 */
#ifndef TESTS_BENCH_ANSWERS_H
#define TESTS_BENCH_ANSWERS_H

#include <stddef.h>
#include <stdint.h>

#include "wire/api.h"
#include "wire/buf.h"

enum { ANSWERS_VERSION_METADATA = 9, ANSWERS_VERSION_LOGDIRS = 2, ANSWERS_VERSION_CONFIGS = 4 };
enum { ANSWERS_RECORD_BYTES = 500 };
enum { ANSWERS_VERSION_GROUPS = 2, ANSWERS_VERSION_COMMITS = 8, ANSWERS_VERSION_OFFSETS = 2 };

struct answers {
	const char *prefix;      /* of topics' names */
	int64_t topics, partitions, rf, brokers;
	int port;                /* of broker 1; the next one has the next */
	int64_t new_brokers;     /* the last ones, without replicas. If set, the others are uneven, in `rf` racks */
	int64_t old_topics;      /* the first ones, which use two thirds of each rack. Needs new_brokers */
	int64_t dirs;            /* of each broker */
	int64_t groups, share;   /* each group has read `share` partitions of a topic to their end */
	int64_t writes;          /* records a second, to each partition */
	int64_t newest_ms;       /* the date of each last record; 0: records have no dates */
	int64_t written;         /* to each partition so far */
};

/* Initialises `wr` and writes the header. */
void answers_begin(struct wire_writer *wr, enum wire_api api, int16_t version);
/* All topics; `v` not NULL: these alone, by number (the digits behind the prefix). */
void answers_metadata(const struct answers *an, struct wire_writer *wr, const int64_t *v, size_t n);
/* What one broker holds; `v` as above. Like Kafka from 3.8 on, it doesn't name the other topics. */
void answers_logdirs(const struct answers *an, struct wire_writer *wr, int64_t broker, const int64_t *v, size_t n);
void answers_configs(struct wire_writer *wr, int64_t broker, bool auto_create);
/* The same for any resources and keys. `request` stands behind the request's header. */
void answers_requested_configs(struct wire_writer *wr, struct wire_reader *request);
void answers_reassigning(struct wire_writer *wr);
void answers_put_topic_name(const struct answers *an, struct wire_writer *wr, int64_t topic);
void answers_groups(const struct answers *an, struct wire_writer *wr, int64_t broker);
void answers_members(const struct answers *an, struct wire_writer *wr, struct wire_reader *request);
void answers_commits(const struct answers *an, struct wire_writer *wr, struct wire_reader *request);
void answers_offsets(const struct answers *an, struct wire_writer *wr, struct wire_reader *request);
/* What these brokers offer: the versions above. */
void answers_versions(struct wire_writer *wr, int16_t version);
void answers_set_id(struct wire_writer *wr, int32_t correlation);

#endif
