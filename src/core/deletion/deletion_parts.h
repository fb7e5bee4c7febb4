/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/deletion/deletion share, and nobody else.
 *
 * The inference has four steps. Each is a pure function of the steps before it:
 *   snapshot  brokers, controller and age of the data, for all topics  deletion_snapshot.c
 *   analysis  one topic's state nodes, metadata and last change        deletion_topic.c
 *   verdict   the rule that fits one replica                           deletion_replica.c
 *   deletion  the rule that fits the topic, and its blockers           deletion_topic.c
 * deletion_end.c does the last step for a topic without a marker. deletion_words.c and
 * deletion_advice.c write the sentences. rules.md defines the rules and their codes.
 *
 * Times: those of nodes are ZooKeeper's clock, those of answers ours. Where only "since the last change" counts, a change that is seen to
 * come counts from then by the monotonic clock, so that a difference between the two hurts at the first update only.
 */
#ifndef CORE_DELETION_DELETION_PARTS_H
#define CORE_DELETION_DELETION_PARTS_H

#include <string.h>

#include "base/mem.h"
#include "core/deletion/deletion.h"

enum {
	DELETION_SETTLE_MS = 10000,  /* after the last change: a pass on a healthy cluster takes 0.3 s, one after a broker's start 1.4 s */
	DELETION_STUCK_MS = 30000,   /* T7a, T7b */
	DELETION_ANSWER_MS = 3000    /* an answer so long after the last change tells how things came to rest */
};

/* ---- the snapshot -------------------------------------------------------------------------------- */

enum reachability {
	BROKER_STATUS_UNKNOWN = 0,  /* the list of brokers isn't known */
	BROKER_IS_DOWN,
	BROKER_SILENT,       /* registered, and the connection to it fails */
	BROKER_REFUSES,      /* we have no right to ask for its log dirs, or it can't tell */
	BROKER_NOT_QUERIED,  /* registered; not asked, or no answer since it registered */
	BROKER_REPORTS
};

/* A broker, as far as deletions hang on it. */
struct broker_status {
	int32_t id;
	const struct broker *br;
	uint8_t reach;         /* enum reachability */
	bool has_future;       /* some log dir holds a future replica */
	uint16_t n_unread;     /* log dirs with an error, by its last answer */
	wall_ms told;          /* that answer; {0} none */
	wall_ms answered;      /* the last of any kind; {0} none */
	wall_ms silent;        /* since when it was seen not to answer, or to be down, without a break; {0}: it answers, or that was not seen */
	uint64_t stamp;        /* a hash of the facts that the analysis depends on */
	char name[48];         /* "broker 7 (kafka07.example)", cut */
};

enum controller_status { CONTROLLER_UNKNOWN = 0, CONTROLLER_ABSENT, CONTROLLER_SILENT, CONTROLLER_THERE };

/* Moments as text: the same few stand in the evidence of thousands of replicas. */
enum { CLOCK_MEMOS = 16 };
struct clock_memo { int64_t ms; bool is_today; char text[UNITS_TEXT_MAX]; };

struct snapshot {
	const struct cluster *cl;
	mono_ms mono;
	wall_ms now;
	struct clock_memo *memos; /* [CLOCK_MEMOS] */
	struct broker_status *brokers; /* of cl->brokers, one by one */
	size_t n_brokers;
	const struct broker_status **of; /* room for deletion_analysis.brokers of the largest topic */
	bool is_fresh;         /* ZooKeeper's data is of now */
	bool in_migration;
	bool is_alone;         /* no broker can be reached */
	bool has_offline;      /* partitions of other topics are offline: a replica that is down may be their only copy */
	/* A topic that is in use again after half its deletion, and a broker that is down with replicas of it: it may have the last of the data, and
	 * empties them when it starts. BROKER_NONE: there is none. */
	int32_t keeper;
	const char *kept;      /* borrowed from the history */
	int64_t kept_czxid;
	bool has_none_up;      /* the list of brokers is known, and empty */
	uint8_t controller;    /* enum controller_status */
	bool is_denied;        /* CONTROLLER_SILENT: /controller names the broker, whose own metadata names another one, or none */
	bool controller_lasts; /* absent or silent, and no election that was seen to begin a moment ago is why */
	bool controller_settled; /* as it is for more than a moment */
	mono_ms controller_at; /* since when it is as it is, as far as was seen */
	int32_t controller_id; /* BROKER_NONE unknown */
	int8_t enabled;        /* delete.topic.enable on the controller: 1 true, 0 false, -1 unknown */
	int32_t disabled_id;   /* a broker that is up, is not the controller, and has it false: an election may stop deletions halfway; BROKER_NONE none */
	int32_t epoch;         /* of the controller; -1 unknown */
	wall_ms elected;       /* the present controller; {0} unknown. By ZooKeeper's clock, or by ours if it was seen to come */
	bool elected_seen;
	int64_t brokers_zxid;  /* as in the cluster */
	wall_ms processed;     /* when the youngest marker was put of which is known that this controller has taken it up; {0} none */
};

/* From snap->cl, mono, now and memos; `was`: the snapshot before, NULL at the first update (its pointers into the cluster are not followed). */
void snapshot_fill(struct snapshot *snap, const struct snapshot *was);
void snapshot_fini(struct snapshot *snap);
const struct broker_status *snapshot_broker(const struct snapshot *snap, int32_t id); /* NULL: nothing is known of it */
/* Whether this deletion was taken up by the present controller, as far as can be seen. */
bool snapshot_is_processed(const struct snapshot *snap, const struct deletion_history *hist);

/* ---- a topic ---------------------------------------------------------------------------------- */

/* What a state node shows (doc/kafka-in-zookeeper.md#signature-of-a-pass). */
enum sign {
	SIGN_UNKNOWN = 0,  /* not read, unreadable, or of an older connection */
	SIGN_ALIVE,        /* a leader: no pass has run */
	SIGN_PASSED,       /* leader -1, one member in the ISR: the signature of a pass */
	SIGN_LEADERLESS,   /* leader -1, otherwise */
	SIGN_NO_STATE      /* no state node */
};

/* Text of bounded length. */
struct say { char s[1536]; size_t n; };

struct deletion_analysis {
	const struct snapshot *snap;
	const struct deletion_history *hist;
	const struct topic *tp;      /* the one that is deleted; NULL: its node isn't there, or another has its name */
	struct arena *ar;            /* all that the deletion holds */
	struct deletion *de;         /* being made */
	const struct broker_status **brokers; /* of hist->replicas, one by one; NULL: nothing is known of it */
	bool has_broker_started;     /* a broker that holds a replica registered after the present controller was elected: a pass ran since */
	bool has_marker;
	enum know node;              /* the topic node */
	uint32_t n_alive, n_passed, n_leaderless, n_no_state, n_unread; /* partitions by enum sign */
	bool is_moving;
	uint8_t listed;              /* enum know: whether the controller's own broker lists the topic, by an answer of the present controller */
	bool is_passed;              /* some state node shows the signature though somebody could lead */
	bool is_sure;                /* what looks like the signature is that of a pass (not P13) */
	bool is_untouched;           /* no pass has run: leaders that are gone were gone before */
	bool was_down_at_election;   /* such a broker was down when the present controller was elected, and is still */
	bool is_halted_else;         /* something else than the replica looked at holds the topic up */
	enum know failed_over;       /* the controller changed since the marker was put */
	dur_ms rest;                 /* since the last change that is known of */
	wall_ms quiet;               /* when that was, by our clock */
	wall_ms begun;               /* the last pass that is known of began then at the earliest */
	uint8_t cap;                 /* enum certainty: nothing is surer */
	const char *cap_why;         /* a sentence; NULL: nothing caps */
	struct say text;             /* being written; empty again after say_take */
};

enum sign deletion_sign(const struct snapshot *snap, const struct partition *pt);
bool deletion_is_settled(const struct deletion_analysis *an);
/* When the first of the moments that ZooKeeper dates in our future has come: only then can it be compared with what we saw; or when the controller will have
 * heard of a broker's start, or of a replica that was just seen gone. {0} there is none. */
mono_ms deletion_comes_at(const struct deletion_analysis *an);

/* ---- a replica -------------------------------------------------------------------------------- */

/* The lookalikes that the evidence can name (rules.md#lookalikes). */
enum lookalike {
	LOOKALIKE_NONE = 0,
	LOOKALIKE_BUSY_OR_SKIPPED,           /* P0 */
	LOOKALIKE_DELETED_BEFORE_STOP,       /* P1 */
	LOOKALIKE_DELETED_BEFORE_DIR_FAILED, /* P2 */
	LOOKALIKE_OFFLINE_OR_ONLINE,         /* P3 */
	LOOKALIKE_OFFLINE_OR_INELIGIBLE,     /* P4 */
	LOOKALIKE_OTHER_BLOCKER,             /* P6 */
	LOOKALIKE_DELETING_OR_FORGOTTEN,     /* P8 */
	LOOKALIKE_ALREADY_LEADERLESS,        /* P13 */
	LOOKALIKE_NEVER_ELECTED,             /* P14 */
	LOOKALIKE_UNSEEN_OR_QUEUED,          /* P15 */
	LOOKALIKE_DIR_REMOVED,               /* P21 */
	LOOKALIKE_STARTED_OR_HALTED,         /* P22 */
	LOOKALIKES
};

/* What a broker's last answer said of a replica. */
enum presence { PRESENCE_UNKNOWN = 0, PRESENCE_LISTED, PRESENCE_GONE /* in no dir, and none has an error */, PRESENCE_HIDDEN /* in no dir; some have an error */ };

struct replica_verdict {
	const char *rule;
	uint8_t phase, phase_certainty, state, certainty;
	uint8_t sign;          /* enum sign */
	uint8_t cause;         /* enum blocker_kind, BLOCKER_KINDS: nothing that can be named */
	uint8_t presence;      /* enum presence */
	uint8_t lookalikes[3]; /* enum lookalike: of the phase, of the state, of all of the topic */
	const char *also;      /* a sentence beside what was seen; static; NULL */
};

struct replica_verdict deletion_judge(const struct deletion_analysis *an, const struct history_replica *hr, const struct partition *pt, const struct broker_status *bs);
/* The log dir of its broker's list that has an error: the replica's own when it is known; NULL: none, or which one isn't known. */
const char *deletion_bad_dir(const struct broker_status *bs, const struct history_replica *hr);

/* ---- the topic's part ------------------------------------------------------------------------- */

/* Fills an->de (zeroed but for topic and czxid). */
void deletion_analyse(struct deletion_analysis *an);
void deletion_of_request(struct deletion_analysis *an); /* in place of it and of deletion_advise, without ZooKeeper */
void deletion_immediate(struct deletion_analysis *an);  /* the part of deletion_of_request for KRaft mode */
void deletion_unanswered(struct deletion_analysis *an); /* the texts for a request without an outcome, in both modes */
void deletion_refused(struct deletion_analysis *an);    /* and for one that was refused or not sent */
void deletion_ineligible(struct deletion_analysis *an); /* after deletion_analyse */
void deletion_end(struct deletion_analysis *an);       /* the marker is gone */
void deletion_find_space(struct deletion_analysis *an); /* when the disk space of a deleted topic is free */
void deletion_after_pass(struct deletion_analysis *an); /* T3 to T7b, after deletion_replicas */
void deletion_replicas(struct deletion_analysis *an);  /* verdicts of all, with evidence */
void deletion_list_replicas(struct deletion_analysis *an, const char *rule); /* as the history has them, without verdicts */
void deletion_sum_up(struct deletion *de);             /* phases and bytes, from its replicas */
void deletion_order_blockers(struct deletion *de);
void deletion_set(struct deletion_analysis *an, enum deletion_state st, enum certainty c, const char *rule);
/* Takes all of them back: of a queue that is not known the blockers can't be. */
void deletion_unblock(struct deletion_analysis *an);
/* Adds one; `n` replicas wait for it. Of the same kind, broker and dir the first stays and counts on. */
struct deletion_blocker *deletion_block(struct deletion_analysis *an, enum blocker_kind k, enum certainty c, int32_t broker, const char *dir, uint32_t n);

/* ---- words -------------------------------------------------------------------------------------- */

void say_n(struct say *sy, const char *text, size_t n);
/* Tens of thousands of replicas have their evidence written at a time: a literal's length is known when this is compiled. */
static inline void say_text(struct say *sy, const char *text) { say_n(sy, text, strlen(text)); }
void say_printf(struct say *sy, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
const char *say_take(struct deletion_analysis *an); /* an->text */

/* The evidence for a verdict. */
const char *deletion_evidence(struct deletion_analysis *an, const struct history_replica *hr, const struct broker_status *bs, const struct replica_verdict *rv);
/* The sentence of a lookalike: what looks the same and what would tell it apart. */
const char *deletion_lookalike_text(enum lookalike lookalike);
/* Advice of more than one place. */
#define IF_DISABLED "Where it is false, set it to true and restart the broker. Then delete the topic again."
#define ENABLE_DELETION "Set delete.topic.enable=true in server.properties of every broker, and restart the brokers one at a time. Then delete the topic again."
/* A sentence, behind those in an->text. What stands in braces is replaced by names: see deletion_advice.c. */
void deletion_say(struct deletion_analysis *an, const struct deletion_blocker *bl, const char *sentence);
/* The first blocker of this kind, or NULL. */
const struct deletion_blocker *deletion_blocker_of(const struct deletion *de, enum blocker_kind k);
/* A broker of the topic that is down; BROKER_NONE: none. */
int32_t deletion_down_broker(const struct deletion_analysis *an);
void deletion_advise(struct deletion_analysis *an);    /* why, next, act, acts, restart, texts of blockers; end_reason */
void deletion_say_end(struct deletion_analysis *an);   /* of one that ended: end_reason, and what to do */
void deletion_meantime(struct deletion_analysis *an);  /* that alone */
void deletion_attempts(struct deletion_analysis *an);  /* from the history; after deletion_advise */

#endif
