/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The note of requests that need ZooKeeper on a broker, and have no answer yet.
 *
 * While ZooKeeper is down, each such request blocks one of the broker's request threads (8 by
 * default), also after its process has ended. So all processes with the same state folder share one
 * note per cluster, and enter each request there before they send it.
 *
 * A container can start with an empty folder each minute, and then no note limits its requests. So
 * a command that only looks sends a request in two cases:
 * - The folder lasts: the empty file first-use was created UNANSWERED_LASTING_MS before the command
 *   started. A younger file may be from an earlier command in the same container.
 * - The note exists and has no open request, so another command has had an answer. No folder that
 *   is created during an outage gets such a note.
 *
 * The note is unanswered/<cluster id> in the state folder. It is empty, or has the line
 * "kafops-unanswered 1", a line "BROKER SENT_MS FINGERPRINT IS_EXCUSED" per request, and "end".
 * A damaged file counts as one request at an unknown broker (2147483647), and is written again.
 * Thread: any. No function waits for the file's lock.
 */
#ifndef IO_FILES_UNANSWERED_H
#define IO_FILES_UNANSWERED_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/units.h"

enum {
	UNANSWERED_MAX = 64, /* requests in a note */
	UNANSWERED_OVERDUE_MS = 5000,
	UNANSWERED_LASTING_MS = 5 * 60 * 1000,
	UNANSWERED_RETRY_MS = 60000, /* before the third request; doubles after each */
	UNANSWERED_LAST_RETRY_MS = 24 * 60 * 60 * 1000,
	UNANSWERED_BUDGET = 3, /* per broker, for the retries at doubling intervals */
	UNANSWERED_LIMIT = 5   /* per broker, with retries after a day or after a new fingerprint */
};

struct unanswered_request {
	const char *cluster_id;
	int32_t broker;
	wall_ms sent;
	uint64_t fingerprint; /* of Metadata, which can't change without ZooKeeper */
	/* True: the broker is unreachable, so its answer isn't worth waiting for. May be NULL. */
	bool (*is_unreachable)(const void *ctx, int32_t broker);
	const void *ctx;
	bool only_looks;
	wall_ms started; /* of the command; only with only_looks */
};

enum unanswered_verdict {
	UNANSWERED_SEND,       /* the request is in the note now */
	UNANSWERED_ELSEWHERE,  /* claim again with the broker that is now in the request */
	UNANSWERED_WAIT,       /* another request is open, and not yet overdue */
	UNANSWERED_LOCKED,     /* another process is using the file */
	UNANSWERED_OVERDUE,    /* `err` says why nothing may be sent */
	UNANSWERED_NEW_FOLDER, /* only with only_looks; `err` names the cure */
	UNANSWERED_FAILED      /* the note can't be kept, so nothing may be sent; `err` says why */
};

/* `brokers` can all answer the request, the preferred first. `request->sent` is the time now. */
enum unanswered_verdict unanswered_claim(
	struct unanswered_request *request, const int32_t *brokers, size_t n, struct err *err);
/*
 * Removes the request. With `has_read_zookeeper`, the broker's other requests have ended too, and
 * those at other brokers only count against their budget. False: locked, so try again.
 */
bool unanswered_clear(const struct unanswered_request *request, bool has_read_zookeeper);
/* No broker has read ZooKeeper since this request was sent. */
bool unanswered_is_open(const struct unanswered_request *request);
/* A request is overdue, and no broker has read ZooKeeper since. */
bool unanswered_is_overdue(const char *cluster_id, wall_ms now);

/* For the fuzzer. */
struct unanswered_entry {
	int32_t broker;
	wall_ms sent;
	uint64_t fingerprint;
	bool is_excused; /* another broker has read ZooKeeper since */
};

struct unanswered_note {
	char path[PATH_MAX];
	int fd;
	struct unanswered_entry v[UNANSWERED_MAX];
	size_t n;
};

bool unanswered_parse(struct unanswered_note *note, char *text);

#endif
