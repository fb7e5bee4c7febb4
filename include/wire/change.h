/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The codecs of the APIs that change a cluster. Only io/kafka/kafka_write may use them, which
 * tests/layers.sh checks. Thread: any (pure).
 *
 * A new codec is one file like src/wire/changes/elect_leaders.c. It needs a row here, in apis.def,
 * in enum request_api and in the table of kafka_write.c, and vectors in tests/wire/messages.json.
 */
#ifndef WIRE_CHANGE_H
#define WIRE_CHANGE_H

#include "core/change/request.h"
#include "core/cluster/outcome.h"
#include "wire/api.h"
#include "wire/buf.h"

struct wire_pass;

/* The answer for one topic, partition or broker. */
struct wire_result {
	const char *name;
	int16_t error;
	const char *message; /* may be NULL */
	int32_t partition;   /* only if the request has partitions */
	bool is_broker;      /* `name` is a broker id */
};

struct wire_results {
	int32_t throttle_ms;
	struct wire_result *v;
	uint32_t n;
	int16_t error;       /* of the whole request */
	const char *message; /* for `error`; may be NULL */
};

/* What an error code means in one API. */
struct wire_meaning {
	int16_t error;
	enum outcome_code code;
	const char *text;       /* NULL ends a table */
	int16_t before_version; /* 0: in all versions */
};

struct wire_change {
	enum wire_api api;
	const char *noun; /* of an item */
	void (*encode)(struct wire_writer *wr, const struct request *rq);
	/* Reads the answer into a struct wire_results, with wire_result_next. */
	void (*read)(struct wire_pass *ps, void *results);
	const struct wire_meaning *meanings;
	const char *find_out; /* how the operator finds out an unknown outcome */
	bool is_local;        /* a KRaft broker doesn't forward the request to the controllers */
	bool has_one_result; /* the error of the whole request counts for each item, also if it is 0
			      */
	bool answers_by_group; /* the name of a result is a group's, not a topic's */
	/* Optional. Adds what an answer proves about the cluster. */
	void (*conclude)(const struct request *rq, struct outcome *oc);
};

extern const struct wire_change wire_delete_topics;
extern const struct wire_change wire_elect_leaders;
extern const struct wire_change wire_alter_configs;
extern const struct wire_change wire_alter_reassignments;
extern const struct wire_change wire_alter_log_dirs;
extern const struct wire_change wire_unregister_broker;
extern const struct wire_change wire_offset_commit;
extern const struct wire_change wire_offset_delete;
extern const struct wire_change wire_write_markers;
extern const struct wire_change wire_add_partitions;
extern const struct wire_change wire_delete_records;
extern const struct wire_change wire_delete_groups;

/* All pointers of `out` lead into the arena. */
bool wire_change_decode(const struct wire_change *codec, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_results *out, struct err *err)
	__attribute__((warn_unused_result));

/* For the codecs. */
struct wire_result *wire_result_next(struct wire_pass *ps, struct wire_results *results);
/* The index after the items that have the topic of item `from`. */
size_t wire_topic_end(const struct request *rq, size_t from);
size_t wire_count_topics(const struct request *rq);
typedef void wire_item_fn(struct wire_writer *wr, const struct command_item *it);
/* Topics, each with the numbers of its partitions. `put_rest` (may be NULL) follows each number. */
void wire_put_partitions(struct wire_writer *wr, const struct request *rq, wire_item_fn *put_rest);
/* Topics, each with the number and the error of its partitions. */
void wire_read_partitions(struct wire_pass *ps, struct wire_results *results, bool has_messages);

#endif
