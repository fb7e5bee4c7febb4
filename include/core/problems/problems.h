/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Problems: where ZooKeeper, the controller, the brokers' metadata and the disks disagree, and nodes that break a
 * controller. Each has a time, what it means, what happens next and what to do.
 *
 * What passes by itself in a healthy cluster is not a problem yet: a finding is held back until it has lasted as long, and
 * was in as many answers of brokers, as problem_rules (core/problems/problems_parts.h) asks of its kind; the count restarts when the
 * controller changes, where the finding depends on a controller. What is unknown (a source that was not queried, refused or
 * is silent) is never a problem. While ZooKeeper's data is stale (cluster_is_stale) the list stays as it is.
 *
 * Findings with one cause are one problem: those of a kind that need the same steps (truth.n), and those that another
 * problem causes (problem_rule.causes). While it isn't sure yet whether the cause is there, what it would cause is held back,
 * because its own advice may do harm.
 *
 * Pure: time comes with the call. Costs grow with what is wrong, not with the cluster, but for
 * one pass over topics when one changed, and over the replicas of a broker that holds orphans or has a dir offline.
 * Thread: UI thread.
 */
#ifndef CORE_PROBLEMS_PROBLEMS_H
#define CORE_PROBLEMS_PROBLEMS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/model/model.h"

enum problem_kind {
	/* Critical: no controller works, data can be lost, or the next election of a controller fails or does harm. */
	PROBLEM_NO_CONTROLLER,        /* no broker works as controller, whatever /controller names */
	PROBLEM_DATA_LOST,            /* many topics are on disks and not in ZooKeeper: it lost its data, or the brokers use another one */
	PROBLEM_CONFIG_TYPE,          /* a config value that is no JSON string: Kafka can't read the node (run on 2.5.1, 2.8.2, 3.9.1) */
	PROBLEM_CONFIG_VALUE,         /* a topic's config value that Kafka rejects: no broker can start (run on 2.8.2) */
	PROBLEM_REASSIGN_NO_LIST,     /* /admin/reassign_partitions without a partitions list: API 45 hangs, the next election loops */
	PROBLEM_REASSIGN_QUOTED,      /* broker ids as strings in it */
	PROBLEM_TOPIC_QUOTED,         /* broker ids as strings in a topic node: no controller can start after the next election */
	PROBLEM_TOPIC_TYPE,           /* a topic or state node with data of other types: the same */
	PROBLEM_TOPIC_NEGATIVE,       /* a negative partition number: a restarted broker can lose its records, and can't start the next time (run on 2.8.2) */
	PROBLEM_EPOCH_TYPE,           /* /controller_epoch is no number: no controller can start after the next election (run on 2.8.2) */
	PROBLEM_EPOCH_BEHIND,         /* a state node has a higher controller epoch: the controller elects no leader for it (KAFKA-20488, run on 3.9.1) */
	PROBLEM_ELECTION_TYPE,        /* /admin/preferred_replica_election with data of other types: each new controller fails until it is deleted (run on 2.8.2) */
	PROBLEM_REASSIGN_LEFTOVER,    /* entries in it that nothing runs: the next election will execute them. Not critical where it will find nothing to do */
	PROBLEM_ELECTION_STORM,       /* the controller epoch rises again and again within seconds */
	PROBLEM_NO_ELECTION,          /* partitions stay without a leader although an in-sync replica is up */
	PROBLEM_TOPIC_ID_MISSING,     /* a topic node has lost its id: the next controller makes up another (KAFKA-14190) */
	PROBLEM_TOPIC_ID_CHANGED,     /* it has another id than the replicas */
	PROBLEM_REPLICA_REFUSED,      /* a broker doesn't use the log of its replica. Critical only on the leader */
	/* The others. */
	PROBLEM_CLOCK,                /* this host's clock differs from ZooKeeper's */
	PROBLEM_FOREIGN_BROKERS,      /* the brokers asked are of another cluster */
	PROBLEM_CONTROLLER_DIFFERS,   /* brokers' metadata names another controller than /controller */
	PROBLEM_MIGRATION_LEFT,       /* /migration is left from a rollback: the next migration copies nothing */
	PROBLEM_NEW_ID,               /* a broker that is down came back under another id */
	PROBLEM_FLAPPING,             /* a replica keeps leaving its ISR */
	PROBLEM_ZOMBIE_REASSIGNMENT,  /* ZooKeeper has adding or removing replicas that the controller doesn't list (API 46), or the other way */
	PROBLEM_ORPHAN_REPLICA,       /* on a disk, in no assignment, its topic not queued for deletion */
	PROBLEM_ORPHAN_ADOPTED,       /* the same where the topic is there: a broker that is given the partition would begin with it */
	PROBLEM_NO_STATE_NODES,       /* a topic's partitions have no state node: no leader was ever elected */
	PROBLEM_MARKER_WITHOUT_TOPIC, /* a child of /admin/delete_topics names no topic */
	PROBLEM_METADATA_LISTS_GONE,  /* the brokers' metadata still lists a topic that ZooKeeper doesn't have */
	PROBLEM_METADATA_MISSES,      /* ZooKeeper has a topic that the brokers' metadata no longer lists, though we may see it */
	PROBLEM_STATE_DIFFERS,        /* leader or ISR in metadata differ from the state node for longer than a few polls */
	PROBLEM_DIR_OFFLINE,          /* a broker can't use one of its log dirs (error 56): what ZooKeeper assigns to it may be there */
	PROBLEM_DUPLICATE_FUTURE,     /* two future logs of one partition on one broker, or a future one in the dir of the current one */
	PROBLEM_UNCOMPACTED,          /* a broker without a log cleaner has a much larger replica than the others */
	PROBLEM_THROTTLE_LEFT,        /* a replication throttle that no move needs */
	PROBLEM_KINDS
};

/* One finding of a problem that joins several. */
struct problem_part {
	const char *kind;        /* problem_kind_name; static */
	const char *subject, *what;
	const char *topic;       /* NULL: none */
	int32_t broker;          /* BROKER_NONE: none */
};

enum { PROBLEM_PARTS_MAX = 200 };

/* Texts are valid UTF-8 but for what topics and dirs are called: hostile text. All of it is borrowed until the next update. */
struct problem {
	enum problem_kind kind;
	bool is_poison;          /* critical (enum problem_kind): it makes the cluster UNHEALTHY */
	const char *key;         /* the same for the same problem, whatever its texts say */
	const char *subject;     /* "payments 3 on broker 2, /data/d1"; of several "payments 3, payments 4 and 7 more on broker 2" */
	const char *what;        /* what is wrong, a sentence or two */
	const char *next;        /* what happens next, or would */
	const char *mends;       /* what to do */
	const char *command;     /* to copy, a command a line; "": none */
	bool moves_controller;   /* the console offers to move the controller */
	wall_ms since;
	bool since_exact;        /* false: at least since then */
	int32_t broker;          /* BROKER_NONE: none in particular */
	int32_t partition;       /* -1: none in particular */
	const char *topic;       /* to open; NULL: none */
	size_t n;                /* findings that it joins, 1 or more */
	size_t n_own;            /* those of its own kind, 1 or more; the others are what it causes */
	const struct problem_part *parts; /* these, where there are several: the first n_parts */
	size_t n_parts;          /* 0, or at most PROBLEM_PARTS_MAX */
};

struct arena;
struct throttles_memo;
struct problems;

struct problems *problems_new(void);
void problems_free(struct problems **pp);
/* Looks again where `ch` (NULL: everywhere) says something changed, and lets ripen what was held back. True when the list differs.
 * To be called once a turn, with every change, in order; and when problems_wait is over. */
bool problems_update(struct problems *tr, const struct cluster *cl, const struct changes *ch, mono_ms mono, wall_ms now);
/* Milliseconds until something may ripen, or be over, by time alone; -1: nothing will. */
dur_ms problems_wait(const struct problems *tr, mono_ms mono);
/* Sorted: critical ones first, then by kind, then subject. Borrowed until the next update. */
size_t problems_count(const struct problems *tr);
size_t problems_poison(const struct problems *tr); /* how many of them are critical: the first */
/* The name of a critical problem that is held back although it may be old, because the first look already found it. NULL: none. */
const char *problems_suspected(const struct problems *tr);
const struct problem *problems_at(const struct problems *tr, size_t i);
/* By its key, also after it turned out to be a part of another problem; NULL: over. */
const struct problem *problems_find(const struct problems *tr, const char *key);
/* The throttles that it looks at, for others in the same turn. */
struct throttles_memo *problems_throttles(const struct problems *tr);
const struct throttles *problems_throttles_of(const struct problems *tr, const struct cluster *cl); /* through that memo */
/* It may still be loading its state. Without ZooKeeper, only a process that saw the election knows that. `tr` may be NULL. */
bool problems_controller_is_new(const struct problems *tr, const struct cluster *cl);
/* What to do while cluster_controller_hangs. `tr` may be NULL. */
const char *problems_hung_controller_advice(const struct problems *tr, const struct cluster *cl, struct arena *ar);
#define OTHER_SERVER_ADVICE "The server isn't Apache Kafka. Read its logs, and stop no broker."
/* Describes PROBLEM_DATA_LOST from one reading, without a hold time; NULL: no loss. The caller frees it. */
char *problems_data_loss(const struct cluster *cl);
/* "orphan replica": the name of a kind, in few words; and for several ("orphan replicas"). Static. */
const char *problem_kind_name(enum problem_kind kind);
const char *problem_kind_names(enum problem_kind kind);

#endif
