/* SPDX-License-Identifier: Apache-2.0 */
/* A poll is a read that is sent regularly. Its type says when. Thread: any (pure). */
#ifndef IO_POLLS_POLL_H
#define IO_POLLS_POLL_H

#include "io/polls/pace.h"
#include "io/polls/read.h"

enum { POLL_SUBJECTS_MAX = READ_NAMES_MAX }; /* the next request continues with the others */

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

struct poll_type {
	struct read_type read; /* READ_TO_EACH with needs_zookeeper needs POLL_ONLY_ON_KRAFT */
	enum poll_when when;
	struct poll_pace pace;
	struct poll_pace pace_alone; /* without ZooKeeper, if it differs */
	struct poll_pace pace_kraft; /* on KRaft, if it differs from that */
	enum poll_on_kraft on_kraft;
	enum poll_view view;
	dur_ms hint_apart;      /* not 0: due after a hint, but this long after the last poll */
	dur_ms late;            /* not 0: without an answer by then, other brokers take the polls */
	bool follows_hints;     /* for its pace, a hint (hint.h) counts as a change */
	bool is_only_alone;     /* never sent with ZooKeeper; implied by POLL_ONLY_ON_KRAFT */
	bool needs_operate;     /* it validates a change */
	bool is_second_round;   /* a batch command waits for it itself, after the first round */
	bool follows_metadata;  /* without ZooKeeper, it goes out with each Metadata request */
	unsigned asked_with;    /* ASK_* that turn it on, besides its own bit */
	unsigned often_with;    /* with ZooKeeper, other ASK_* that make it frequent */
	bool follows_reconnect; /* due when a broker is back, which may have restarted */
	bool is_optional;       /* a broker without the API gives an absent fact, not a failure */
};

extern const struct poll_type *const poll_types[POLL_KINDS];

#endif
