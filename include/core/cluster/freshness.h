/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The rule of evidence. A verdict declares what it needs, and evidence_for answers "enough" or why
 * not. Callers ask here, and never look at a session or at a fact's source.
 *
 * To add a reason, give it a GAP_, an EVIDENCE_ bit and a row of `rules` (freshness.c). Then add
 * the bit to the verdicts that need it.
 */
#ifndef CORE_CLUSTER_FRESHNESS_H
#define CORE_CLUSTER_FRESHNESS_H

#include "base/units.h"

struct broker;
struct cluster;
struct fact;
struct partition;

/* Without ZooKeeper: what other brokers, or the KRaft quorum, say about the source of Metadata. */
struct confirmation {
	bool is_required;        /* false: the cluster has no such source, or this is a recording */
	bool is_source_changing; /* another broker is about to replace its answer */
	bool is_contradicted;    /* one of them shows more replicas out of sync */
	int32_t contradicted_by; /* that broker */
	mono_ms as_of;           /* they had nothing newer or worse by then; {0}: not yet */
	int32_t controller;      /* that those without an older cache name; else BROKER_NONE */
	mono_ms controller_as_of; /* {0}: no other broker has answered */
};

/* What a verdict needs. Each also needs a source that works. */
enum {
	EVIDENCE_SOURCE = 0,
	EVIDENCE_QUORUM = 1 << 0,       /* the ZooKeeper server has its quorum */
	EVIDENCE_SAME_CLUSTER = 1 << 1, /* the brokers belong to the cluster in ZooKeeper */
	EVIDENCE_BROKERS = 1 << 2,      /* their list */
	EVIDENCE_TOPICS = 1 << 3,       /* their list */
	EVIDENCE_PROBE = 1 << 4,        /* kafops would notice that the brokers lost ZooKeeper */
	EVIDENCE_ONE_MOMENT = 1 << 5,   /* no later answer contradicts the partitions */
	EVIDENCE_RECENT = 1 << 6,       /* at most one reading behind; declare NEED_RECENT */
	EVIDENCE_CONTROLLER = 1 << 7,   /* in ZooKeeper mode, it works off its queue */
	EVIDENCE_CONFIRMED = 1 << 8,    /* see struct confirmation; only for evidence_since */
	EVIDENCE_CURRENT = EVIDENCE_ONE_MOMENT | EVIDENCE_RECENT,

	EVIDENCE_FOR_HEALTH = EVIDENCE_QUORUM | EVIDENCE_ONE_MOMENT,
	EVIDENCE_FOR_WAIT = EVIDENCE_QUORUM | EVIDENCE_TOPICS,
	EVIDENCE_FOR_STOP = EVIDENCE_QUORUM | EVIDENCE_SAME_CLUSTER | EVIDENCE_BROKERS |
		EVIDENCE_TOPICS | EVIDENCE_PROBE | EVIDENCE_CONTROLLER | EVIDENCE_CONFIRMED |
		EVIDENCE_CURRENT,
	EVIDENCE_FOR_START = EVIDENCE_CURRENT, /* of a partition in a run */
	/* A pause, a cancel and a change of throttles pass these two, and must never wait. */
	EVIDENCE_FOR_REQUEST = EVIDENCE_QUORUM | EVIDENCE_PROBE,
	EVIDENCE_FOR_RUN = EVIDENCE_BROKERS
};

/* Why the evidence isn't enough. Only the first that applies is reported. */
enum evidence_gap {
	GAP_NONE,
	GAP_NO_SESSION,    /* ZooKeeper isn't connected, or isn't read yet */
	GAP_OLD_CACHE,     /* the brokers don't answer, or may repeat old data */
	GAP_NO_CONTROLLER, /* the same, because no controller works */
	GAP_NO_QUORUM,
	GAP_OTHER_CLUSTER,
	GAP_NO_LIST,
	GAP_UNPROBED,
	GAP_HUNG_CONTROLLER, /* ZooKeeper keeps the data live, but no leader would move */
	GAP_PENDING          /* the next reading ends it */
};

/* The texts are NULL with GAP_NONE, and valid until the next event. */
struct evidence {
	enum evidence_gap gap;
	const char *reason; /* a few words: "no answer from ZooKeeper" */
	const char *advice; /* sentences for an operator whose change is refused */
};

/* `needs`: EVIDENCE_*. */
struct evidence evidence_for(const struct cluster *cl, unsigned needs);
/* The partitions must also show all that happened before `asked`; declare need.metadata_from. */
struct evidence evidence_since(const struct cluster *cl, unsigned needs, mono_ms asked);
/* Why EVIDENCE_CONTROLLER passes without a probe, or NULL. */
const char *cluster_controller_unchecked(const struct cluster *cl);
/* Either the source of Metadata or another broker has an old cache. */
bool cluster_is_contradicted(const struct cluster *cl);
#define CONTRADICTED_TEXT "another broker reports more replicas out of sync"
/* The partitions were read before the last doubt about the source ended. */
bool cluster_awaits_rereading(const struct cluster *cl);
/* All partitions show what happened before this time. */
mono_ms cluster_as_of(const struct cluster *cl);
/* The same for a display, which also shows that the other brokers' confirmation is overdue. */
mono_ms cluster_confirmed_as_of(const struct cluster *cl);
/* Each broker that is connected has taken LINK_FAST_MS or longer for its last answer. */
bool cluster_answers_slowly(const struct cluster *cl);
#define SLOW_BROKERS_TEXT "the brokers answer slowly"

/* For display: EVIDENCE_SOURCE has a gap, so the data may be old or incomplete. */
bool cluster_is_stale(const struct cluster *cl);
/* Changes reach kafops, and a poll from after `since` has an answer. The data can still be stale,
 * as when the cluster has no controller. */
bool cluster_is_observed(const struct cluster *cl, mono_ms since);
/* Without ZooKeeper: kafops has connections, but no broker answers, as when its network fails. */
bool cluster_is_cut_off(const struct cluster *cl);
/* The last answer of any server, as far as the model knows. */
mono_ms cluster_last_heard(const struct cluster *cl);
/* Only while it is stale. Why, in a few words: "no answer from ZooKeeper". */
const char *cluster_stale_reason(const struct cluster *cl);
/* What to do if the cluster id is unknown. */
const char *cluster_id_advice(const struct cluster *cl);
/* The brokers answer, but their data is stale because no controller works. */
bool cluster_awaits_controller(const struct cluster *cl);
/* The controller's broker doesn't answer, and no second broker has named it since. */
bool cluster_doubts_silent_controller(const struct cluster *cl);
/* Why the data is stale if it comes from the brokers' caches, or NULL. */
const char *cluster_cache_doubt(const struct cluster *cl);
/* Takes the reason of GAP_UNPROBED. */
#define PROBE_WARNING \
	"Can't check whether ZooKeeper works, so the data may be old. Topic configs: %s."
/* The whole cluster was read once. It may be stale by now. */
bool cluster_was_read(const struct cluster *cl);
/* A reading is in progress, and `done` of `total` nodes have arrived. */
bool cluster_is_reading(const struct cluster *cl, unsigned *done, unsigned *total);

/* The value is from an earlier ZooKeeper connection, or from brokers while none can be reached. */
bool fact_is_old(const struct cluster *cl, const struct fact *fact);
/* The value is from brokers, and only fills in until ZooKeeper answers. */
bool fact_is_provisional(const struct cluster *cl, const struct fact *fact);
/* The fact has a value that isn't provisional. */
bool fact_is_confirmed(const struct cluster *cl, const struct fact *fact);
/* kafops reads this fact from a znode, and has no result. */
bool znode_is_unread(const struct cluster *cl, const struct fact *fact);

/*
 * The fact shows what happened before the returned time. That is `now` if ZooKeeper reports each
 * change. A poll shows only what happened before its request.
 */
mono_ms fact_as_of(const struct cluster *cl, const struct fact *fact, mono_ms now);
/* The same for the replicas, the move and the leader of a partition. */
mono_ms partition_as_of(const struct cluster *cl, const struct partition *pt, mono_ms now);
/* The fact shows what happened before `since`, and is new enough to base a write on it. */
bool fact_is_current(const struct cluster *cl, const struct fact *fact, mono_ms since, mono_ms now);
/* A change of an ISR can show this much later than other changes. */
dur_ms cluster_isr_delay(const struct cluster *cl);
/* How long an overloaded broker may still show a state that the controller has left. */
dur_ms cluster_cache_delay(const struct cluster *cl);
/* The broker's rates are known only as it has applied them, which can be long after a write. */
bool broker_rates_are_late(const struct broker *br);
/* A move that a tool has requested is known, also if the controller hasn't started it yet. */
bool cluster_knows_requested_moves(const struct cluster *cl);
/* False: only the controller's list would show the moves, and that list is unknown. */
bool cluster_shows_moves(const struct cluster *cl);
/* Why no reassignment can be known, or NULL. */
const char *cluster_moves_failure(const struct cluster *cl);

#endif
