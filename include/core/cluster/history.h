/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What was seen of each deletion while it was watched: observations that can't be read again later, such as where a replica lay before it
 * went, when it was seen gone, when a log dir failed, under which controller epoch. They are facts and evidence; what follows
 * from them is core/deletion/deletion's. The model keeps one history a deletion, from the moment that its marker (or its memory) is there
 * until HISTORY_KEPT_MS after its end (HISTORY_MARKER_GONE: for as long as the controller goes on with it, by its own word); io/files/memory keeps them over a restart of the program, under cluster id, topic and czxid.
 * Without ZooKeeper there is no marker: a history begins when kafops requests the deletion (struct history_request).
 * Written by core/model/model alone. Thread: UI thread.
 */
#ifndef CORE_CLUSTER_HISTORY_H
#define CORE_CLUSTER_HISTORY_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/cluster/identity.h"
#include "core/cluster/types/ids.h"

enum { HISTORY_KEPT_MS = 3600000, HISTORY_REST_MS = 3000, HISTORY_ATTEMPTS_MAX = 200, HISTORY_WHY_MAX = 64 /* bytes, the final 0 included */, HISTORIES_MAX = 5000, HISTORIES_UNMARKED_MAX = 200 };

/* One replica of the assignment as it was when the marker came (adding and removing ones too). */
struct history_replica {
	int32_t partition, broker;
	char *dir;               /* where its broker last listed it (DescribeLogDirs, current log); NULL: never seen */
	int64_t size_bytes;      /* then; -1 never */
	wall_ms listed;          /* the last answer that listed it; {0} never */
	wall_ms gone;            /* the first answer after that, or (in answers since the marker was seen) ever, that told every dir without error, or at least
	                          * `dir`, and did not list it; {0}: not so, or it was listed again since. An offline dir that is taken out of the broker's
	                          * configuration looks the same: then dir_failed stands beside it (P21 in core/deletion/rules.md) */
	int32_t gone_epoch;      /* controller epoch then; -1 unknown */
	wall_ms dir_failed;      /* its dir was seen to be offline, or with another error; {0} no, or it was listed again since */
	int32_t dir_failed_epoch;
	int64_t broker_czxid;    /* registration of the broker when it last answered; 0 unknown */
	uint8_t stray;           /* enum stray_cause, when kafops requested the deletion */
	bool refilled;           /* gone, and listed again with size 0 (a failover re-creates the log) */
};

enum history_trigger { HISTORY_MARKED, HISTORY_BROKER_STARTED, HISTORY_CONTROLLER, HISTORY_REASSIGNED, HISTORY_FOUND };

/*
 * Something that can make the controller run a pass. A broker's start, and the last election, are known by the times
 * of their nodes, so also those from before we looked: they are attempts if they came after the marker.
 */
struct history_attempt {
	uint8_t trigger;         /* enum history_trigger; HISTORY_FOUND: it was under way when we began to look */
	int32_t id;              /* the broker; of HISTORY_CONTROLLER the new controller; BROKER_NONE none */
	int32_t epoch;           /* controller epoch */
	wall_ms at;
	bool effect_seen;        /* state nodes or log dirs changed after it, and before the next one */
	uint32_t done, left;     /* replicas seen gone, and not, when it was at rest; both 0 while it is not, or where that was not seen */
	wall_ms rested;          /* nothing changed any more since (so for HISTORY_REST_MS, or until the next one); {0}: not over. What is seen later takes it back */
	bool is_blocked_by_broker; /* `why` is a broker that is down, or its offline log dir */
	char why[HISTORY_WHY_MAX]; /* what held up those left then, as far as it was in sight (a broker down, a log dir offline, a reassignment):
	                          * "broker 3 down", valid UTF-8 where a path is; "" nothing was */
};

enum history_end {
	HISTORY_OPEN = 0,
	HISTORY_GONE,            /* topic node and marker are gone */
	HISTORY_RECREATED,       /* the same, and the name came back with another czxid */
	HISTORY_MARKER_GONE,     /* the marker was removed, but the same topic still exists. core/deletion/deletion decides whether it was refused, removed by hand or resurrected */
	HISTORY_REASSIGNED_AWAY, /* no deletion: in KRaft mode, kafops requested to move these replicas off a broker or log dir that is down.
	                          * A replica is `gone` when it has left the assignment */
	HISTORY_NOT_DELETED      /* of a request: Kafka refused it, didn't execute it, or lists the same topic again */
};

/* What the controller answers about a name to a request that only validates. */
enum queue_state { QUEUE_UNKNOWN, QUEUE_EXISTS, QUEUE_QUEUED, QUEUE_GONE, QUEUE_FORBIDDEN };

/* A deletion that kafops requested without ZooKeeper. deletion_history.marked is the time of the first request. */
struct history_request {
	uint64_t id;             /* of the last request in the journal; 0: this history began with a marker */
	struct identity topic;
	wall_ms answered;        /* when the outcome of the last request arrived, even an unknown one; {0} not yet */
	wall_ms dismissed;       /* when the operator dismissed its stray folders; {0} not yet */
	bool is_accepted, is_refused;
	bool was_unlisted;       /* the topic has left Metadata */
	int16_t refusal;         /* Kafka's error; 0 none */
	uint8_t queue;           /* enum queue_state; never stored */
	wall_ms queue_since;
};

struct deletion_history {
	struct history_request request;
	char *topic;
	int64_t czxid;           /* of the topic node; 0: there was none when the marker was first seen */
	int64_t marker_czxid;    /* 0: not read */
	wall_ms marked;          /* ctime of the marker; {0} unknown */
	wall_ms first_seen;      /* by us, or by whoever left the memory */
	bool is_unmarked;        /* no marker was seen: only that the topic's node went from one reading of the list to the next over one connection. Its deletion was
	                          * quicker than that, or somebody removed the node by hand */
	bool came;               /* it was seen to come: the list of markers had been read without it before, in this session */
	int32_t n_children;      /* of the marker; -1 unknown */
	int32_t epoch_first;     /* controller epoch when it was first seen; -1 unknown */
	struct history_replica *replicas; /* by partition, then in the order of the assignment; [n_replicas]; of topics whose node was never read none */
	size_t n_replicas;
	struct history_attempt *attempts; /* oldest first; at most HISTORY_ATTEMPTS_MAX, the oldest of the middle are dropped */
	size_t n_attempts;
	uint32_t n_dropped;
	/* Whether the controller's own broker lists the topic in Metadata (other brokers can be wrong). */
	uint8_t ctrl_lists;      /* enum know: KNOW_PRESENT, KNOW_ABSENT (error 3 by name, or missing in a list of all that may be seen), else unknown */
	wall_ms ctrl_since;      /* of this word */
	uint16_t ctrl_polls;     /* answers in a row, all from who was controller then */
	int32_t ctrl_epoch;      /* controller epoch of them */
	wall_ms pass_seen;       /* a pass left its signature (leader -1, one member in the ISR) in every state node, or in one whose last member's broker is
	                          * up with no dir offline: when first seen with the marker there; {0} no. Without was_alive an ordinary leaderless topic looks the same (P13) */
	bool was_alive;          /* leaders were seen while the marker was there */
	uint8_t end;             /* enum history_end */
	wall_ms ended;
	int64_t new_czxid;       /* HISTORY_RECREATED */
	int32_t end_controller;  /* HISTORY_MARKER_GONE: who was the controller then; BROKER_NONE unknown */
	int8_t end_enabled;      /* its delete.topic.enable then: 1 true, 0 false, -1 unknown */
	bool end_is_open;        /* two were the controller at about that moment, of which the settings differ: the two above stay unknown */
	bool awaits_topic;       /* HISTORY_MARKER_GONE: the topic's node has not been read again since, and may already be deleted */
	wall_ms changed;         /* when something of this was last seen to change (a replica gone or back, a state node, an attempt); not: that it was listed again as before */
	bool is_remembered;      /* begun by another run of the program */
	bool is_dirty;           /* differs from what io/files/memory has */
	wall_ms dirtied;         /* since when, or when last */
	uint32_t revision;       /* rises with each change; never stored */
};

struct deletion_history *history_new(const char *topic, int64_t czxid);  /* nothing seen yet */
struct deletion_history *history_copy(const struct deletion_history *wi);
void history_free(struct deletion_history **pp);
/* Tells the histories of one name apart, and sorts them. */
static inline int64_t history_key(const struct deletion_history *wi) { return wi->request.id != 0 ? wi->marked.ms : wi->czxid; }
/* Not ended, as far as this one tells: marker or topic node may go on. */
bool history_is_live(const struct deletion_history *wi);
/* The deletion or move left stray folders that the operator hasn't dismissed. */
bool history_has_strays(const struct deletion_history *wi);
/* Takes over what another one of the same deletion has seen and this one has not (or later, or earlier where the first time counts).
 * True when that was anything. */
bool history_merge(struct deletion_history *wi, const struct deletion_history *other);
/* Puts the text there, cut between two characters. True when it differs from what was there. */
bool history_attempt_say(struct history_attempt *at, const char *why);
/* "d2" of "/data/d2", for a few words; NULL: which log dir isn't known. */
const char *history_dir_name(const char *dir);
/* Adds it, in order of time; false: it is there. The last one before is over by it. */
bool history_attempt_add(struct deletion_history *wi, const struct history_attempt *at);
/* The replicas seen gone. */
uint32_t history_gone(const struct deletion_history *wi);
/* Adds a copy of it. */
void history_replica_add(struct deletion_history *wi, const struct history_replica *wr);
/* NULL when that replica is not part of it. */
const struct history_replica *history_replica_find(const struct deletion_history *wi, int32_t partition, int32_t broker);

#endif
