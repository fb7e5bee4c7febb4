/* SPDX-License-Identifier: Apache-2.0 */
/* Requests and the journal's index, for the tests of changes. */
#ifndef TESTS_LIB_CHANGE_H
#define TESTS_LIB_CHANGE_H

#include "base/mem.h"
#include "core/change/intents.h"
#include "core/change/request.h"
#include "io/files/journal.h"

enum { TOPICS_REQUEST_MAX = 600 };

/* A request for whole topics, in static storage. */
static inline struct request *topics_request(
	enum request_api api, uint64_t id, const char *const *names, size_t n, dur_ms timeout_ms)
{
	static struct command_item items[TOPICS_REQUEST_MAX];
	static struct request rq;
	enum request_target to = api == REQUEST_DELETE_TOPICS ? TO_CONTROLLER : TO_ZOOKEEPER;

	for (size_t i = 0; i < n; i++)
		items[i] = (struct command_item){ names[i], names[i], PARTITION_NONE,
			.broker = BROKER_NONE };
	rq = (struct request){ id, api, to, BROKER_NONE, timeout_ms, items, .n = n };
	return &rq;
}

#define delete_request(...) topics_request(REQUEST_DELETE_TOPICS, __VA_ARGS__)

static inline void index_record(void *ctx, struct record *re)
{
	intents_take(ctx, re);
	record_free(&re);
}

static inline bool journal_open_intents(const char *path, struct intents *out, struct err *err)
{
	struct journal_reader reader = { out, .record = index_record };

	intents_init(out);
	return journal_read(path, &(struct journal_place){ 0 }, &reader, NULL, err);
}

#endif
