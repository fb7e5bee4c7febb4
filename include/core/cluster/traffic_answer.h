/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The requests about groups and offsets, and their answers. Unlike a poll, such a request is sent
 * only as a step of a round (core/rounds/round.h).
 *
 * A group's name may have any byte. A NUL is stored as the two bytes C0 80, as Java does.
 */
#ifndef CORE_CLUSTER_TRAFFIC_ANSWER_H
#define CORE_CLUSTER_TRAFFIC_ANSWER_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

#define OFFSETS_TOPIC "__consumer_offsets"
#define TRANSACTIONS_TOPIC "__transaction_state"

enum traffic_kind {
#define STEP(id, ...) TRAFFIC_##id,
#define LOCAL STEP
#include "core/cluster/reads.def"
	TRAFFIC_KINDS
};

struct traffic_subject {
	int32_t broker;
	enum traffic_kind kind;
	int64_t time;     /* of TRAFFIC_BY_TIME; for a last batch, the wait for remote storage */
	const char *name; /* of a group or a topic, or a transactional id */
	int32_t partition;
	int64_t number;          /* an offset to fetch, a producer id, or the place of an edit */
	const char *key, *value; /* of an edit that is validated */
};

/* Sorted by all members of a subject, in their order. `ar` owns the names. */
struct traffic_step {
	struct arena *ar;
	struct traffic_subject *v;
	size_t n, cap;
	bool has_tiering; /* the cluster */
	/* The step has only searches that must delay nothing, and ends at this time. {0}: no. */
	mono_ms deadline;
};

/* A partition that is assigned to a member, or an offset in it. */
struct reported_offset {
	const char *topic;
	int32_t partition;
	int16_t error;
	int64_t offset; /* -1: none */
	int64_t lag;    /* only of a share group; -1: unknown */
	int64_t timestamp;
	const char *metadata; /* of a commit; NULL: none */
};

struct reported_offsets {
	struct reported_offset *v;
	uint32_t n;
};

struct reported_member {
	const char *id, *client_id, *host;
	struct reported_offsets assigned;
	const char *const *subscribed; /* topics; none if they are unknown */
	uint32_t n_subscribed;
	bool is_opaque; /* its assignment is unknown */
};

/* Each kind of answer fills in only some members. */
struct reported_group {
	const char *name, *type, *protocol, *state;
	int16_t error;
	int32_t epoch;
	struct reported_member *members;
	uint32_t n_members;
	struct reported_offsets offsets;
};

/* A commit, or without a topic the end of a rebalance. */
struct past_record {
	const char *group, *topic;
	int32_t partition, n_members;
	int64_t offset;
	wall_ms at;
};

/* The records of some groups in the tail of one partition, oldest first. */
struct past_tail {
	wall_ms from; /* the oldest record of any group; {0}: the partition is empty */
	const char **groups;
	struct past_record *records;
	uint32_t n_groups, n_records;
};

/* A consumer's isolation.level. Java's default is READ_UNCOMMITTED, librdkafka's is the other. */
enum isolation { READ_COMMITTED, READ_UNCOMMITTED, ISOLATIONS };

enum found_kind {
	FOUND_FAILURE,   /* no answer in time, or another error */
	FOUND_FORBIDDEN, /* the login lacks READ on the topic */
	FOUND_LIMIT,     /* the time was over before a record came */
	FOUND_END,       /* no record lies before `offset`, where such a consumer waits */
	FOUND_RECORD
};

/* What a consumer gets first if it starts at `from`. It never has the contents of a record. */
struct record_search {
	int64_t from;
	struct found_record {
		enum found_kind kind;
		int64_t offset;
		wall_ms timestamp; /* {0}: the record has none */
	} found[ISOLATIONS];
};

struct reported_search {
	const char *topic;
	int32_t partition;
	struct record_search search;
};

/* Any bytes, followed by a NUL. `data` NULL: null. */
struct record_bytes {
	const char *data;
	size_t n;
};

struct record_contents {
	struct record_bytes key, value;
	struct record_header {
		const char *name;
		struct record_bytes value;
	} *headers;
	size_t n_headers;
};

/* The header of a record batch. -1: the format has no epoch, or no timestamp. */
struct reported_batch {
	const char *topic;
	int32_t partition, epoch;
	int16_t error;
	bool is_found; /* else the answer was full, or the replica has no record there */
	int64_t high_watermark, newest;
};

/* What ends a producer's transaction in one partition. */
struct transaction_marker {
	int64_t producer_id;
	int32_t producer_epoch, coordinator_epoch;
};

/* An entry with the producer id -1 begins a partition. Its open transactions follow. */
struct reported_producer {
	const char *topic;
	int32_t partition;
	int16_t error;
	struct transaction_marker marker;
	int64_t start, last_write;
};

/* Each kind of answer fills in only some members. In TRAFFIC_ACLS, `id` may be a prefix. */
struct reported_transaction {
	const char *id;
	int16_t error;
	int32_t timeout_ms;
	int64_t started; /* in ms, by the coordinator's clock; -1: no transaction is open */
	int64_t producer_id;
	struct reported_offsets partitions;
};

/* Kafka's numbers. */
enum config_source {
	CONFIG_OF_UNKNOWN,
	CONFIG_OF_TOPIC,
	CONFIG_OF_BROKER,
	CONFIG_OF_CLUSTER,
	CONFIG_OF_FILE,
	CONFIG_OF_KAFKA
};

/* A sensitive value is SETTING_HIDDEN. NULL: not set, or unknown. */
struct reported_config {
	const char *key, *value, *without_override;
	enum config_source source;
	bool is_sensitive;
};

/* The verdict on edits has no configs. */
struct reported_topic {
	const char *name, *message;
	const struct reported_config *configs;
	uint32_t n_configs;
	int16_t error;
};

/* A log dir, with the requested replicas that are in it. */
struct reported_dir {
	const char *path;
	int16_t error;
	int64_t total_bytes, usable_bytes; /* -1: unknown */
	struct reported_size {
		const char *topic;
		int32_t partition;
		bool is_future;
		int64_t bytes;
	} *sizes;
	uint32_t n_sizes;
};

/* The payload of EV_TRAFFIC. `ar` owns all of it, and also this struct. */
struct traffic_answer {
	struct arena *ar;
	enum traffic_kind kind;
	int16_t error;     /* of the whole answer */
	int64_t time;      /* as in the request */
	const char *group; /* of the request, if the answer doesn't name it */
	struct reported_group *groups;
	struct past_tail *tails;
	struct reported_batch *batches;
	struct reported_producer *producers;
	struct reported_transaction *transactions;
	struct reported_topic *topics;
	struct reported_search *searches;
	struct reported_dir *dirs;
	uint32_t peek_id; /* unless 0, the answer is for core/groups/peek.h, not for the model */
	const struct record_contents *contents[ISOLATIONS];
	uint32_t n_groups, n_tails, n_batches, n_producers, n_transactions, n_topics, n_searches;
	uint32_t n_dirs;
	struct reported_offsets offsets;
};

#endif
