/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The index of the journal: the intents with items that have no recorded outcome.
 * Takes records, oldest first, and keeps copies of the newest INTENTS_MAX open intents.
 * Pure. Thread: the owner's.
 */
#ifndef CORE_CHANGE_INTENTS_H
#define CORE_CHANGE_INTENTS_H

#include <stddef.h>

#include "core/change/record.h"

struct command;
struct command_facts;

/* A request can wait unread in a paused broker for INTENT_HOLDS_MS. */
enum { INTENTS_MAX = 1000, INTENT_HOLDS_MS = 600000 };

struct intents {
	struct record **v;    /* in the order of the journal; items that are done with have their outcome */
	size_t n, n_dropped;
	struct map *earlier;  /* struct earlier_request by cluster and topic; NULL: none yet */
};

void intents_init(struct intents *in);
void intents_fini(struct intents *in);
void intents_take(struct intents *in, const struct record *re);
/* The open one of that id; NULL: there is none. */
const struct record *intents_find(const struct intents *in, uint64_t id);
/* The items with this enum outcome_code, or with RECORD_NO_OUTCOME the open ones. */
size_t record_count(const struct record *re, int outcome);
/* Sets `earlier` of the topics that `cm` would delete. True: it differs for a topic. */
bool intents_recall(const struct intents *in, struct command *cm, const struct command_facts *fa);

#endif
