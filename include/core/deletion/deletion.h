/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How far the deletion of a topic is, and why it doesn't go on: inferred from what ZooKeeper, the brokers and their disks
 * say, and from what was seen since it was asked for (core/cluster/history).
 * core/deletion/rules.md defines the rules and their codes.
 * The controller's own states (kafka.controller.ReplicaStateMachine) are in its memory
 * alone: they are told with how sure that is, and where another situation looks the same from outside, with that one.
 * What is not known (a source not asked, refused or silent, data that is old) is never made certain.
 *
 * Pure: time comes with the call. Costs grow with the topics that changed; a broker that came or went costs all that are queued.
 * Thread: UI thread.
 */
#ifndef CORE_DELETION_DELETION_H
#define CORE_DELETION_DELETION_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/cluster/identity.h"
#include "core/model/model.h"
#include "core/strays/strays.h"

enum certainty { CERTAINTY_NONE = 0, CERTAINTY_GUESS, CERTAINTY_LIKELY, CERTAINTY_CERTAIN };

/* How far a replica's deletion is, as an operator needs it. */
enum deletion_phase {
	PHASE_UNKNOWN = 0,
	PHASE_NOT_BEGUN,  /* no pass has run on it: its data is whole */
	PHASE_RUNNING,    /* the broker was told to delete it */
	PHASE_WAITING,    /* not deleted, and nothing will happen before something else does */
	PHASE_DONE,       /* the broker deleted it (its directory goes a minute later) */
	PHASES
};

/*
 * Kafka's six names (kafka.controller.ReplicaState); New is no state of a topic being deleted. No rule sets RSM_DELETION_INELIGIBLE: which replicas
 * the controller has set aside is in its memory and its counters alone, and looks from outside like RSM_OFFLINE (P4). It is here for the words.
 */
enum rsm_state {
	RSM_UNKNOWN = 0,
	RSM_ONLINE, RSM_OFFLINE, RSM_DELETION_STARTED, RSM_DELETION_SUCCESSFUL, RSM_DELETION_INELIGIBLE,
	RSM_NON_EXISTENT,
	RSM_STATES
};

enum deletion_state {
	DELETION_QUEUED = 0,      /* the marker is there; the controller has not begun (T1, T2, T15) */
	DELETION_RUNNING,         /* T3 */
	DELETION_WAITING,         /* halted until something happens (T4 to T7b, T10a, T14) */
	DELETION_FINISHING,       /* its znodes are going (T8, T9) */
	DELETION_REQUESTED,       /* in KRaft mode: the request has no answer (K1) */
	/* At the end. */
	DELETION_DONE,            /* topic node and marker are gone (T11) */
	DELETION_RECREATED,       /* done, and the name is there again with another czxid (T12) */
	DELETION_RESURRECTED,     /* the same topic is alive again, emptied (T10b) */
	DELETION_REFUSED,         /* the controller took the marker away and kept the topic (T13) */
	DELETION_MARKER_REMOVED,  /* somebody took the marker away, and nothing more is known */
	DELETION_REASSIGNED,      /* in KRaft mode: the topic stays, but a move leaves stray folders (K4) */
	DELETION_STATES
};

/*
 * As kafops-output(5) names them, "broker-down" and so on. No rule sets BLOCKER_REPLICA_ERROR: that a broker answered StopReplica with an error is told to the
 * controller alone (its state-change log has it); what is seen, a replica that stays listed, is told as the blockers that look the same. The name
 * belongs to the batch contract.
 * In the order in which they count: without a controller nothing else matters; then as an operator would go about it.
 */
enum blocker_kind {
	BLOCKER_CONTROLLER_ABSENT, BLOCKER_MARKER_HAS_CHILD, BLOCKER_BROKER_DOWN, BLOCKER_LOG_DIR_OFFLINE, BLOCKER_REASSIGNING,
	BLOCKER_CONTROLLER_SILENT, BLOCKER_BROKER_SILENT, BLOCKER_DELETION_DISABLED, BLOCKER_REPLICA_ERROR, BLOCKER_NEVER_ELECTED,
	BLOCKER_INELIGIBLE_LEFT_OVER, BLOCKER_NO_TRIGGER, BLOCKER_REFUSED_STALE, BLOCKER_FORGOTTEN, BLOCKER_NO_SUCH_TOPIC, BLOCKER_UNKNOWN,
	BLOCKER_KINDS
};

struct deletion_replica {
	int32_t partition, broker;
	uint8_t phase, phase_certainty;  /* enum deletion_phase, enum certainty */
	uint8_t state, certainty;        /* enum rsm_state, enum certainty */
	bool is_adding, is_removing;
	const char *rule;                /* code in core/deletion/rules.md, "R1b"; static */
	const char *evidence;            /* sentences: what was seen, when; and what looks the same, with what would tell it apart */
	const char *dir;                 /* where it was last seen; NULL: never */
	int64_t size_bytes;              /* when last seen there; -1 never */
	wall_ms size_seen;
};

struct deletion_blocker {
	enum blocker_kind kind;
	uint8_t certainty;
	int32_t broker;                  /* BROKER_NONE: none in particular */
	int32_t partition;               /* -1: none in particular */
	const char *log_dir;             /* NULL: none */
	uint32_t n_replicas;             /* that wait for it */
	wall_ms since;                   /* {0} unknown */
	bool since_exact;
	const char *text;                /* a clause: "broker 7 (kafka07.example) is down" */
	const char *lasting;             /* the same before a duration: "broker 7 (kafka07.example) has been down" */
};

/* One pass of the controller over the topic (a marker seen, a broker's start, a failover, the end of a reassignment). */
struct deletion_attempt {
	wall_ms began;
	bool is_seen;                    /* its effect was seen; false: inferred from what set it off */
	const char *trigger;             /* "requested", "broker 9 registered", "controller 2 elected" */
	const char *outcome;             /* "8 deleted, 4 ineligible: broker 7 down"; NULL: not over */
	size_t why_at;                   /* of the colon in `outcome`; 0: it has no reason */
};

/* What `act` advises, where it can be done here, or needs a check of what else it does. */
enum { DELETION_ACT_PUT_MARKER = 1, DELETION_ACT_MOVE_CONTROLLER = 2, DELETION_ACT_RESTART = 4 /* of deletion.restart */ };

struct deletion {
	char *topic;                     /* hostile text */
	struct identity identity;        /* of the topic; unknown if it was deleted before kafops looked */
	enum deletion_state state;
	uint8_t certainty;               /* of the state */
	const char *rule;                /* code in core/deletion/rules.md, "T4"; static */
	bool is_ineligible;              /* the controller holds the topic as ineligible */
	uint8_t ineligible_certainty;    /* of is_ineligible, also when it is false */
	wall_ms marked_at;               /* ctime of the marker; {0} unknown */
	wall_ms ended_at;                /* {0}: not ended */
	bool is_unmarked;                /* no marker was seen, only that the topic went: nothing before that is known */
	uint64_t request_id;             /* in the journal, if kafops requested it without ZooKeeper; else 0 */
	bool is_accepted;                /* with request_id: the controller has accepted the request */
	bool is_untraceable;             /* with request_id: brokers refuse every request that would show its end */
	bool is_followed;                /* watched since the marker came: attempts are all there are */
	struct deletion_replica *replicas; /* by partition, then in the order of the assignment; of one that ended, as last known */
	size_t n_replicas;
	uint32_t n_by_phase[PHASES];
	int64_t bytes_left;              /* last known sizes of those not known to be gone; -1: one was never seen */
	wall_ms bytes_as_of;             /* oldest of what it sums; {0} unknown */
	struct deletion_blocker *blockers; /* the one that counts most first */
	size_t n_blockers;
	struct deletion_attempt *attempts; /* oldest first; also those from before a kafops watched, which the times of nodes tell */
	size_t n_attempts;
	int32_t tries;                   /* those that a kafops on this host saw; -1: none was watching */
	const char *why;                 /* short, for a list: "broker 7 down"; "" when it goes on */
	const char *next;                /* one sentence: which event moves it on; "" at the end */
	const char *act;                 /* one or two: what a person can do; "" nothing is needed */
	const char *meantime;            /* what holds while it waits: other deletions, clients, disks; "" it does not wait */
	unsigned acts;                   /* DELETION_ACT_* */
	int32_t restart;                 /* DELETION_ACT_RESTART: the broker to restart; BROKER_NONE: any that holds a replica */
	/* At the end. */
	const char *end_reason;          /* one to three sentences: why it ended as it did; NULL: not ended */
	wall_ms space_free_at;           /* DELETION_DONE: when the last broker removes its directories; {0} unknown */
	int32_t orphans;                 /* replicas left on brokers that were not up; -1 unknown */
	int64_t new_czxid;               /* DELETION_RECREATED */
	bool is_immediate;               /* in KRaft mode: it has no blockers and no replica states */
	struct strays strays;            /* that it left, until they are dismissed */
};

/* For every list of deletions without ZooKeeper. */
#define DELETIONS_UNKNOWN "Without ZooKeeper, kafops knows only the deletions that it requested on this host. Other deletions are unknown."

/* For Kafka's error 73 in KRaft mode. */
enum { KAFKA_DELETION_DISABLED = 73 };
#define ENABLE_ON_CONTROLLERS "Set it to true on every controller, and restart them one at a time. The brokers' value doesn't count"

struct deletions;

struct deletions *deletions_new(void);
void deletions_free(struct deletions **pp);
/* Infers anew where `ch` (NULL: everywhere) says something changed, and where time alone may have changed it. True when something told differs.
 * Once a turn, with every change, in order. */
bool deletions_update(struct deletions *ds, const struct cluster *cl, const struct changes *ch, mono_ms mono, wall_ms now);
/* Milliseconds until time alone may change something; -1: nothing will. */
dur_ms deletions_wait(const struct deletions *ds, mono_ms mono);
/* Queued ones and those that ended since we watched (as long as core/cluster/history keeps them); sorted by name, then czxid. Borrowed until the next update. */
size_t deletions_count(const struct deletions *ds);
const struct deletion *deletions_at(const struct deletions *ds, size_t i);
/* The one that is not ended, or the last that is; NULL when there is none. */
const struct deletion *deletions_find(const struct deletions *ds, const char *topic);

/* Without ZooKeeper, a topic counts as deleted only if each of its brokers has reported that. `de` NULL: its brokers are unknown. */
static inline bool deletion_is_unconfirmed(const struct cluster *cl, const struct deletion *de)
{
	return behaviour_of(cl)->hides_queues && (de == NULL || de->is_untraceable || (de->state == DELETION_DONE && de->orphans != 0));
}

/* Names, static: of kafops-output(5) ("broker-down", "waiting", "not-begun", "certain"), and Kafka's ("ReplicaDeletionStarted") with a short form ("Started"). */
const char *deletion_state_name(enum deletion_state st);
bool deletion_state_is_end(enum deletion_state st);
const char *deletion_phase_name(enum deletion_phase ph);
const char *blocker_kind_name(enum blocker_kind k);
const char *certainty_name(enum certainty c);
const char *rsm_state_name(enum rsm_state st);
const char *rsm_state_short(enum rsm_state st);

#endif
