/* SPDX-License-Identifier: Apache-2.0 */
/* The items of a change, and the request that carries some of them to the cluster. */
#ifndef CORE_CHANGE_REQUEST_H
#define CORE_CHANGE_REQUEST_H

#include "core/cluster/appraisal.h"
#include "core/cluster/identity.h"
#include "core/cluster/traffic_answer.h"
#include "core/cluster/types/ids.h"

/* The API of a request. io/kafka/kafka_write has the codec of each Kafka API. */
enum request_api {
	REQUEST_CREATE_MARKER,
	REQUEST_DELETE_CONTROLLER,
	REQUEST_DELETE_TOPICS,
	REQUEST_ELECT_LEADERS,
	REQUEST_ALTER_CONFIGS,
	REQUEST_ALTER_REASSIGNMENTS,
	REQUEST_ALTER_LOG_DIRS,
	REQUEST_UNREGISTER_BROKER,
	REQUEST_COMMIT_OFFSETS,
	REQUEST_DELETE_OFFSETS,
	REQUEST_ELECT_UNCLEAN,
	REQUEST_ABORT_TRANSACTION,
	REQUEST_ADD_PARTITIONS,
	REQUEST_DELETE_RECORDS,
	REQUEST_DELETE_GROUPS,
	REQUEST_STEPS, /* none: other commands do the work, and their driver reports the outcome */
};

enum request_target { TO_CONTROLLER, TO_BROKER, TO_ZOOKEEPER };

/* In the order in which the page of a change lists them. */
enum item_state {
	ITEM_UNKNOWN,  /* sent, and the outcome stays unknown */
	ITEM_FAILED,   /* certainly not done */
	ITEM_NOT_SENT, /* confirmed, but stopped before its request */
	ITEM_SENT,
	ITEM_LOST, /* no answer will come, but ZooKeeper may still show the outcome */
	ITEM_DONE,
	ITEM_PENDING,
	ITEM_EXCLUDED,   /* left out: the command must not or can't change it */
	ITEM_NOT_NEEDED, /* left out: there is nothing to change */
	ITEM_STATES
};

/* What the journal has about earlier requests to delete a topic. */
struct earlier_request {
	uint64_t
		id; /* of a request with unknown outcome that a broker may still execute; 0: none */
	wall_ms at;
	int32_t broker; /* that got it; BROKER_NONE: unknown */
	int32_t epoch;  /* of the controller then; -1: unknown */
	char by[64];
	int16_t refusal; /* Kafka's error, if its last answer forbade the deletion; else 0 */
	wall_ms refused_at;
};

/* A broker to unregister. The request isn't sent if a broker answers at this address. */
struct retired_broker {
	int32_t id, port;
	const char *host; /* NULL: unknown, or another broker has the address now */
};

enum { PARTITION_NONE = -1 };

/* One thing that a command changes, as it was when selected. The command owns the strings. */
struct command_item {
	const char *name;  /* unique in the command: "orders", "orders:3" */
	const char *topic; /* "" if none */
	int32_t partition; /* PARTITION_NONE if none */
	int32_t broker;    /* that must get the request; BROKER_NONE: the command's usual target */
	const char *setting;        /* NULL if none */
	const char *consumer_group; /* NULL if none */
	struct identity identity;   /* of the topic or znode: a recreated one is another item */
	const char *before, *after; /* the values, for the journal; NULL: none */
	const char *detail;         /* the same for the screen; NULL for a whole topic */
	struct ids target;          /* the replicas of a reassignment; none: cancel it */
	const struct retired_broker *retired; /* only for REQUEST_UNREGISTER_BROKER */
	const struct rescue_choice *rescue;   /* only in a rescue */
	const struct reset_choice *reset;     /* only in a reset of offsets */
	const struct removal *removal;        /* of its topic, if it can remove records */
	struct record_cut *cut;               /* only in a deletion of records */
	struct transaction_marker marker;     /* only for REQUEST_ABORT_TRANSACTION */
	int64_t start_offset;                 /* of that transaction */

	/* Of a committed offset, in base64. NULL: none. */
	const char *metadata_before, *metadata_after;

	/* Only for a group: its offsets, which the journal keeps as further items. */
	const struct command_item *offsets;
	size_t n_offsets;

	/* Only for a whole topic. */
	uint32_t n_partitions, n_replicas;
	int64_t size_bytes;                /* -1: unknown */
	double bytes_per_s, records_per_s; /* at the last check of a deletion; -1: unknown */
	struct newest_record newest;       /* at that check */
	int64_t *first_ends;               /* of its logs, at the first reading; -1: unknown */
	bool has_rates;                    /* that check has set the rates */
	bool size_is_whole;
	bool by_hand; /* selected alone or by its exact name, not by a pattern */
	struct earlier_request earlier;

	enum item_state state;
	const char *reason; /* why it is left out, for scripts: "internal" */
	const char *text;   /* explains the state; may be NULL */
	bool is_unsent;     /* as in struct outcome_item */
	int16_t kafka_error;
	wall_ms sent_at;
	bool is_deselected; /* by the operator, on the page of the check */
	bool is_journaled;  /* its outcome is */
};

/* The lock file of a run (io/files/lease.h). Its requests end when it has another holder. */
struct request_lease {
	const char *path; /* NULL: none */
	long token;
};

struct request {
	uint64_t id; /* of the change in the journal */
	enum request_api api;
	enum request_target to;
	int32_t broker;                   /* with TO_BROKER */
	dur_ms timeout_ms;                /* how long the broker may work on it; > 0 */
	const struct command_item *items; /* those of one topic are next to each other */
	size_t n;
	unsigned refreshes;  /* as in command_ops */
	dur_ms retention_ms; /* of committed offsets; -1: the broker's */
	struct request_lease lease;
};

#endif
