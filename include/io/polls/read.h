/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The table of reads (core/cluster/reads.def): what is sent where, and how an answer becomes an
 * event. Polls (poll.h) and rounds only decide when. Thread: any (pure).
 */
#ifndef IO_POLLS_READ_H
#define IO_POLLS_READ_H

#include "core/cluster/event.h"
#include "wire/api.h"
#include "wire/buf.h"
#include "wire/read.h"

/* In one request, so that no answer blocks the connection for long. */
enum { READ_NAMES_MAX = 200, READ_PARTITIONS_MAX = 5000 };

enum read_target {
	READ_TO_EACH,             /* a broker gets the subjects that name it; so in all rounds */
	READ_TO_ANY,              /* the controller if possible, a bootstrap server last */
	READ_TO_CONTROLLER,       /* as Metadata names it */
	READ_TO_NAMED_CONTROLLER, /* as ZooKeeper names it, else as Metadata does */
};

struct read_answer {
	const struct read_row *row;
	int16_t version;
	int32_t broker;                      /* BROKER_NONE for a bootstrap server */
	struct wire_reader *rd;              /* at the start of the body */
	const struct traffic_subject *first; /* of a round's request; may be NULL */
	mono_ms seen;
	wall_ms seen_wall;
	dur_ms round_trip; /* 0 in a trace */
	bool is_alone;
	bool keeps_raw; /* the event keeps the body, for a trace */
};

struct read_type {
	enum wire_api api; /* WIRE_APIS: a LOCAL row */
	enum read_target target;
	size_t most_subjects;   /* in a request of a round; 0: READ_NAMES_MAX */
	int16_t many_since;     /* earlier versions take only one subject */
	int16_t most_version;   /* 0: the highest that both sides speak */
	bool needs_zookeeper;   /* on a broker that has one (io/kafka/guarded.h) */
	bool is_forwarded;      /* to a controller (io/kafka/forwarded.h) */
	bool reads_remote;      /* with tiered storage (io/kafka/remote.h) */
	bool is_passed_on;      /* to a coordinator on another broker (the same file) */
	bool needs_checked_map; /* a wrong broker behind the address map would answer it, too */
	const char *forbidden;  /* names the missing right, and what is unknown without it */
	const char *forbidden_alone; /* without ZooKeeper; short enough for a row of a screen */
	/* With needs_zookeeper: the broker has read ZooKeeper for this answer. May be NULL. */
	bool (*has_read_zookeeper)(const struct event *ev);
	void (*encode)(struct wire_writer *wr, const struct read_request *request);
	/*
	 * `scratch` is freed after the call. NULL with `err`: the body is malformed, or
	 * (ERR_NOT_FOUND) the broker isn't the controller.
	 */
	struct event *(*decode)(
		const struct read_answer *answer, struct arena *scratch, struct err *err);
	/* Writes the body without what must not get into a trace. NULL: a trace has all of it. */
	void (*censor)(
		struct wire_writer *wr, const struct read_answer *answer, const struct event *ev);
};

struct read_row {
	const char *name; /* NULL for a PART */
	const struct read_type *type;
	enum event_kind event;  /* not of a PART */
	enum poll_kind poll;    /* POLL_KINDS: none */
	enum traffic_kind step; /* only with EV_TRAFFIC */
};

enum { READ_ROWS = (int)POLL_KINDS + (int)TRAFFIC_KINDS };
extern const struct read_row read_rows[READ_ROWS];

const struct read_row *read_of_poll(enum poll_kind kind);
const struct read_row *read_of_step(enum traffic_kind kind);
/* The first row that gives this event, or NULL. */
const struct read_row *read_of_event(const struct event *ev);
/* The first row with this API key and name, or NULL. -1 and NULL match any. */
const struct read_row *read_find(int64_t key, const char *name);
/* The POLL whose event a PART gives; of any other row, itself. */
const struct read_row *read_whole(const struct read_row *row);

/* As the row's decoder. */
struct event *read_decode(const struct read_answer *answer, struct err *err);
/* How long the broker wants no further request, after any read. `body` is at its start. */
dur_ms read_quota_delay(enum wire_api api, int16_t version, const struct wire_reader *body);

/* For encoders: the partitions of a round's request, by topic. */
const struct wire_topic_parts *read_topic_parts(
	const struct read_request *request, struct arena *ar, size_t *n_topics);
/* An event without a payload yet, or with `why` an unreadable event. */
struct event *read_event(const struct read_answer *answer, const char *why);
/* For decoders: the result of an answer with an error code. `message` may be NULL. */
struct event *read_error(
	const struct read_answer *answer, int16_t code, const char *message, struct err *err);

#endif
