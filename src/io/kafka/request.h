/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One request for a row of the table of reads, on any connection. Its caller is a poll or a round,
 * and sender.h chooses its route. Thread: kafka.
 */
#ifndef IO_KAFKA_REQUEST_H
#define IO_KAFKA_REQUEST_H

#include "base/err.h"
#include "io/polls/read.h"
#include "kconn.h"

struct kclient;

struct read_call {
	const struct read_row *row;
	int32_t broker; /* the schedule's id. BROKER_NONE: the route chooses, by the row's target */
	const struct read_caller *caller;    /* NULL: withdrawn */
	void *ctx;                           /* the caller's */
	const struct traffic_subject *first; /* for the decoder; borrowed, may be NULL */
	bool is_remote; /* goes on the second connection of its link (remote.h) */
	/* From request_send on. */
	size_t n_subjects;
	mono_ms sent;
};

enum call_end {
	CALL_ANSWERED,
	CALL_UNUSABLE,    /* the row's decoder has failed */
	CALL_UNSUPPORTED, /* the broker lacks the API, or its answer could be another broker's */
	CALL_FAILED,      /* not sent, or not answered */
	CALL_LOST,        /* with the broker's link, which reports that itself */
	CALL_NEEDLESS,    /* as the caller has said */
	CALL_OVERDUE,     /* no end yet: the call keeps waiting for ZooKeeper */
};

struct call_result {
	enum call_end end;
	int32_t broker;   /* that got the request, or should have */
	struct event *ev; /* only with CALL_ANSWERED; the caller takes it */
	size_t bytes;     /* of the answer */
	enum doubt doubt;
	struct err err;
	bool names_broker; /* `err` begins with "broker 3: " */
};

struct read_caller {
	/* Sets `subjects` and `n` just before the request is sent. NULL: it has none. */
	void (*choose_subjects)(
		struct kclient *kc, const struct read_call *call, struct read_request *request);
	/* Whether the call has lost its purpose while it waited. May be NULL. */
	bool (*is_needless)(const struct kclient *kc, const struct read_call *call);
	/* May withdraw calls, but must not send. */
	void (*take_result)(
		struct kclient *kc, const struct read_call *call, struct call_result *result);
};

/* Oldest first, which is the order of a broker's answers. */
struct call_queue {
	struct read_call *v;
	size_t n, cap;
};

void call_queue_push(struct call_queue *queue, const struct read_call *call);
struct read_call call_queue_pop(struct call_queue *queue);
void call_queue_withdraw(struct call_queue *queue, const void *ctx);
void call_queue_fini(struct call_queue *queue);

/* The error without the broker's name, which an event has anyway. */
const char *call_why(const struct call_result *result);
void call_report(struct kclient *kc, const struct read_call *call, struct call_result *result);

/* A connection that is ready, and who gets its answers. */
struct request_channel {
	struct kconn *conn;
	int32_t broker; /* the schedule's id */
	dur_ms timeout;
	kconn_on_answer *on_answer;
	void *ctx;
};

/* As kconn_choose. */
bool request_choose(const struct kclient *kc, const struct kconn *conn, enum wire_api api,
	int16_t *version, struct err *err);
/* Whether the broker offers the call's API, and its quota allows a request now. */
bool request_check(const struct kclient *kc, const struct read_call *call,
	const struct request_channel *channel, int16_t *version, struct call_result *failure);
/* The only function that sends a read. It begins with request_check. */
bool request_send(struct kclient *kc, struct read_call *call, const struct request_channel *channel,
	struct call_result *failure);
/* Sends the call and appends it to `sent`, or reports the failure to its caller. */
void request_submit(struct kclient *kc, struct read_call call,
	const struct request_channel *channel, struct call_queue *sent);
/* Also passes a quota's delay to the schedule. `id` is the schedule's id of the broker. */
struct call_result request_decode(struct kclient *kc, const struct read_call *call, int32_t id,
	const struct kconn_answer *answer);
/* The event of a read without an answer, as read_event. */
struct event *request_failure(
	const struct kclient *kc, const struct read_row *row, int32_t broker, const char *why);

#endif
