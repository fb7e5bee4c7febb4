/* SPDX-License-Identifier: Apache-2.0 */
/* The row of one poll, and how an answer becomes an event. Thread: any (pure). */
#ifndef IO_POLLS_POLL_H
#define IO_POLLS_POLL_H

#include "core/cluster/event.h"
#include "io/polls/pace.h"
#include "wire/api.h"
#include "wire/buf.h"

enum { POLL_SUBJECTS_MAX = 200 }; /* in one request; the next request continues with the others */

enum poll_target {
	POLL_TO_ANY,              /* the controller if possible, a bootstrap server last */
	POLL_TO_CONTROLLER,       /* as Metadata names it */
	POLL_TO_NAMED_CONTROLLER, /* as ZooKeeper names it, else as Metadata does */
	POLL_TO_EACH,             /* a broker gets the subjects that name it */
};

enum poll_when {
	POLL_ALWAYS,
	POLL_WITH_SUBJECTS, /* while the snapshot has subjects for it */
	POLL_SWEEP, /* the same, but all subjects in a row, and at once when there is a new one */
	POLL_BETWEEN_METADATA, /* while it has subjects, and Metadata of all topics is rarer */
	POLL_ON_DEMAND,        /* when the schedule looks for the controller */
};

enum poll_on_kraft { POLL_ALSO_ON_KRAFT, POLL_ONLY_ON_KRAFT, POLL_NOT_ON_KRAFT };

/* On KRaft: what the schedule must know about the answering broker's view of the log. */
enum poll_view {
	POLL_VIEW_ANY,
	POLL_VIEW_KNOWN,             /* the poll goes to the broker whose offset is followed */
	POLL_VIEW_KNOWN_IF_REPEATED, /* the same, except in a command that reads once */
	POLL_VIEW_CURRENT,           /* known, and a first answer that lags is requested again */
};

struct poll_request {
	int16_t version;
	int32_t broker;
	dur_ms timeout;
	const struct poll_subject *subjects;
	const char *const *topics; /* of the subjects */
	size_t n;
	bool is_alone; /* kafops has no ZooKeeper */
};

struct poll_answer {
	enum poll_kind poll;
	int16_t version;
	int32_t broker;         /* BROKER_NONE for a bootstrap server */
	struct wire_reader *rd; /* at the start of the body */
	mono_ms seen;
	wall_ms seen_wall;
	dur_ms round_trip; /* 0 in a trace */
	bool is_alone;
};

struct poll_type {
	enum wire_api api;
	enum poll_target target;
	enum poll_when when;
	struct poll_pace pace;
	struct poll_pace pace_alone; /* without ZooKeeper, if it differs */
	struct poll_pace pace_kraft; /* on KRaft, if it differs from that */
	enum poll_on_kraft on_kraft;
	enum poll_view view;
	dur_ms hint_apart;       /* not 0: due after a hint, but this long after the last poll */
	dur_ms silent;           /* replaces poll_times.silent, if it isn't 0 */
	bool follows_hints;      /* for its pace, a hint (hint.h) counts as a change */
	bool needs_checked_map;  /* a wrong broker behind the address map would answer it, too */
	bool is_forwarded;       /* by a KRaft broker (io/kafka/forwarded.h) */
	bool is_only_alone;      /* never sent with ZooKeeper; implied by POLL_ONLY_ON_KRAFT */
	bool needs_operate;      /* it validates a change */
	bool needs_zookeeper;    /* on the broker (io/kafka/guarded.h); not with POLL_TO_EACH */
	bool is_second_round;    /* a batch command waits for it itself, after the first round */
	bool follows_metadata;   /* without ZooKeeper, it goes out with each Metadata request */
	unsigned asked_with;     /* ASK_* that turn it on, besides its own bit */
	unsigned often_with;     /* with ZooKeeper, other ASK_* that make it frequent */
	bool follows_reconnect;  /* due when a broker is back, which may have restarted */
	bool is_optional;        /* a broker without the API gives an absent fact, not a failure */
	const char *forbidden;   /* names the missing right, and what is unknown without it */
	const char *forbidden_alone; /* without ZooKeeper; short enough for a row of a screen */
	/* With needs_zookeeper: the broker has read ZooKeeper for this answer. May be NULL. */
	bool (*has_read_zookeeper)(const struct event *ev);
	void (*encode)(struct wire_writer *wr, const struct poll_request *request);
	/*
	 * `scratch` is freed after the call. NULL with `err`: the body is malformed, or
	 * (ERR_NOT_FOUND) the broker isn't the controller.
	 */
	struct event *(*decode)(
		const struct poll_answer *answer, struct arena *scratch, struct err *err);
};

extern const struct poll_type *const poll_types[POLL_KINDS];

/* The first poll with this API key and name; -1 and NULL match any. POLL_KINDS: none. */
enum poll_kind poll_find(int64_t key, const char *name);
/* The POLL whose event a PART gives; of a POLL, itself. */
enum poll_kind poll_whole(enum poll_kind kind);
enum event_kind poll_event_kind(enum poll_kind kind);
struct event *poll_decode(const struct poll_answer *answer, struct err *err);
/* How long the broker wants no further request, after any read. `body` is at its start. */
dur_ms read_quota_delay(enum wire_api api, int16_t version, const struct wire_reader *body);

/* For decoders: an event without a payload yet, or with `why` an unreadable event. */
struct event *poll_event(const struct poll_answer *answer, const char *why);
/* For decoders: the result of an answer with an error code. `message` may be NULL. */
struct event *poll_error(
	const struct poll_answer *answer, int16_t code, const char *message, struct err *err);

#endif
