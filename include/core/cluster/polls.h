/* SPDX-License-Identifier: Apache-2.0 */
/* The names of the polls (reads.def), and what a poll is to ask about. */
#ifndef CORE_CLUSTER_POLLS_H
#define CORE_CLUSTER_POLLS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

enum poll_kind {
#define POLL(id, ...) POLL_##id,
#define PART POLL
#include "core/cluster/reads.def"
	POLL_KINDS
};

enum {
#define POLL(id, ...) ASK_##id = 1 << POLL_##id,
#define PART POLL
#include "core/cluster/reads.def"
	/* These polls are sent only for a view or a command that names them in its `.asks`. */
	ASK_IF_DECLARED = ASK_BROKER_CONFIGS,
	ASK_ALL = ((1 << POLL_KINDS) - 1) & ~ASK_IF_DECLARED
};

struct poll_subject {
	const char *topic; /* NULL: the consumer group, or else the broker itself */
	int32_t partition;
	int32_t broker;    /* the broker to ask, if the poll goes to each broker */
	mono_ms hot_until; /* the poll is most frequent until then */
	int64_t version;   /* for POLL_SWEEP, a subject with another version is a new one */
	const char *consumer_group; /* NULL: none */
};

/* Sorted by broker, consumer group, topic and partition, without duplicates. Owns the names. */
struct poll_subjects {
	struct poll_subject *v;
	size_t n;
};

/* Replaces the content by a copy of `v`, without topic names that no broker accepts. */
void poll_subjects_fill(struct poll_subjects *subjects, const struct poll_subject *v, size_t n);
void poll_subjects_fill_topics(struct poll_subjects *subjects, const char *const *names, size_t n);
void poll_subjects_fini(struct poll_subjects *subjects);
int poll_subject_cmp(const void *a, const void *b);

struct broker;
struct cluster;

/* Why the poll failed, or NULL. `br` is NULL for the polls that don't go to each broker. */
const char *poll_failure(const struct cluster *cl, const struct broker *br, enum poll_kind kind);
/* Why a broker that answers refuses this poll. NULL: none does, or ZooKeeper is the source. */
const char *poll_refusal(const struct cluster *cl, enum poll_kind kind);
const char *poll_name(enum poll_kind kind); /* NULL for a PART */

#endif
