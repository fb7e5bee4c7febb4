/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a cluster as text (kafops-events(5)), to find later what has changed since. */
#ifndef CORE_TIMELINE_SAVED_STATE_H
#define CORE_TIMELINE_SAVED_STATE_H

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/cluster.h"

enum saved_subject {
	SAVED_CONTROLLER,    /* value: the broker */
	SAVED_BROKER,        /* number; value: "up" or "down" */
	SAVED_DIR,           /* number: the broker, name: the path; value: "online" or "offline" */
	SAVED_BROKER_CONFIG, /* number; value: a line "key=value" for each setting */
	SAVED_TOPIC,         /* name; value: the topic id */
	SAVED_CONFIG,        /* name; value: as for a broker */
	SAVED_PARTITION,     /* name, number; value: the ISR, sorted */
	SAVED_SUBJECTS
};

struct saved_fact {
	const char *name;
	int32_t number;
	wall_ms stamp;                /* of the last write, by ZooKeeper's clock; {0}: unknown */
	const char *value;            /* NULL: unknown */
	int32_t leader, leader_epoch; /* of a partition */
	const char *replicas;
	const char *eligible;         /* with the last known leader; NULL: unknown */
	uint32_t first_part, n_parts; /* of a topic */
	bool is_explained;            /* an event has shown its present value */
};

/* All zero: nothing is known. */
struct saved_state {
	wall_ms at;
	const char *login; /* the file of a login that may not see all topics; NULL: none */
	struct map *facts[SAVED_SUBJECTS];
	struct saved_fact *parts; /* the partitions that were read, which a map would slow down */
	size_t n_parts, cap_parts;
	struct arena *ar;
	char *text;
};

void saved_state_write(
	const struct cluster *cl, const char *login, wall_ms now, struct strbuf *out);
/* Takes the text. A damaged text gives an empty state. */
bool saved_state_read(struct saved_state *state, struct strbuf *text, struct err *err);
void saved_state_fini(struct saved_state *state);

/* A subject without a name has "", and one without a number has -1. NULL: there is no such fact. */
struct saved_fact *saved_state_find(const struct saved_state *state, enum saved_subject subject,
	const char *name, int32_t number);
/* Adds the fact, with an unknown value, if it is missing. */
struct saved_fact *saved_state_need(
	struct saved_state *state, enum saved_subject subject, const char *name, int32_t number);

/* The present values, as a saved state has them. The text of a config is borrowed from `ar`. */
const char *saved_state_config(const struct kafka_config *config, struct arena *ar);
const char *saved_state_isr(const struct partition *pt, char *out);

#endif
