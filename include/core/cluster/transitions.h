/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What changed in the cluster, in the order in which the model saw it, from any source. The first
 * reading of a fact is no change. The cluster keeps the newest transitions, and each reader keeps
 * a position in them. CONTRIBUTING.md has a recipe.
 */
#ifndef CORE_CLUSTER_TRANSITIONS_H
#define CORE_CLUSTER_TRANSITIONS_H

#include "core/cluster/types/ids.h"

/* Each comment names the members that identify the subject, and then the member with the value. */
enum transition_kind {
	TRANSITION_GAP,              /* the reader has fallen behind, or the model was reset */
	TRANSITION_LEADER,           /* topic, partition; number: a broker or BROKER_NONE */
	TRANSITION_ISR,              /* topic, partition; ids */
	TRANSITION_ASSIGNMENT,       /* topic, partition; ids, and number: 1 while it moves */
	TRANSITION_BROKER_UP,        /* broker */
	TRANSITION_BROKER_DOWN,      /* broker */
	TRANSITION_CONTROLLER,       /* number: a broker, also if re-elected, or BROKER_NONE */
	TRANSITION_CONTROLLER_EPOCH, /* number: -1 if missing or unreadable */
	TRANSITION_TOPIC_CREATED,    /* topic */
	TRANSITION_TOPIC_DELETED,    /* topic; from Metadata, that only means "no longer listed" */
	TRANSITION_TOPIC_RECREATED,  /* topic, whose deletion the model didn't see */
	TRANSITION_CONFIG,           /* topic, broker or neither (the default), and name; text */
	TRANSITION_LOG_DIR,          /* broker, name; number: Kafka's error code, 0 if online */
	TRANSITION_LOG_DIR_FULL,     /* broker, name; text: "96 % full". NULL: it has room again */
	TRANSITION_DELETION,         /* topic; number: 1 while it has a deletion marker */
	TRANSITION_UNCLEAN_ELECTION, /* topic, partition; number: the leader, ids: the ISR */
	TRANSITION_SHORTER_COPY,     /* topic, partition, broker; bytes */
	TRANSITION_GROUP,            /* name; text: its state. NULL: unknown before, or gone */
	TRANSITION_RELEASE,          /* broker; text: "4.1" */
	TRANSITION_FEATURE,          /* name, and broker if it is a setting; text: the level */
};

struct transition_value {
	int32_t number;
	uint32_t n_ids;
	const int32_t *ids;
	const char *text; /* NULL: not set. Secrets are masked */
	int64_t bytes;
};

struct transition {
	enum transition_kind kind;
	int32_t partition, broker; /* broker is BROKER_NONE in a config of no single broker */
	const char *topic, *name;  /* may be NULL */
	struct transition_value before, after;
	wall_ms at;          /* when kafops received the change */
	dur_ms unseen;       /* of a polled topic config: how long before `at` it was last read */
	size_t n_partitions; /* that a deleted topic had */
};

enum { TRANSITIONS_MAX = 32768, TRANSITIONS_MAX_BYTES = 8 << 20 };

/* A ring. All zero: empty. */
struct transitions {
	struct transition_slot *slots;
	uint64_t first, end; /* positions; a reader that wants no earlier changes starts at `end` */
	size_t bytes;
};

/* Advances *position. NULL: nothing is new. The result is valid until the next model_apply. */
const struct transition *transitions_next(const struct transitions *ring, uint64_t *position);
/* Appends a copy, and drops the oldest transitions beyond the limits. */
void transitions_append(struct transitions *ring, const struct transition *tr);
/* Frees all transitions. Each reader gets a gap next. */
void transitions_clear(struct transitions *ring);

#endif
