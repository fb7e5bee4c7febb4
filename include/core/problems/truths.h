/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Problems: where ZooKeeper, the controller, the brokers' metadata and the disks disagree, and nodes that break a
 * controller. Each has a time, what it means, what happens next and what to do.
 *
 * What passes by itself in a healthy cluster is not a problem yet: a finding is held back until it has lasted as long, and
 * was in as many answers of brokers, as truth_rules (core/problems/truths_parts.h) asks of its kind; the count restarts when the
 * controller changes, where the finding depends on a controller. What is unknown (a source that was not queried, refused or
 * is silent) is never a problem. While ZooKeeper's data is stale (cluster_is_stale) the list stays as it is.
 *
 * Findings with one cause are one problem: those of a kind that need the same steps (truth.n), and those that another
 * problem causes (truth_rule.causes). While it isn't sure yet whether the cause is there, what it would cause is held back,
 * because its own advice may do harm.
 *
 * Pure: time comes with the call. Costs grow with what is wrong, not with the cluster, but for
 * one pass over topics when one changed, and over the replicas of a broker that holds orphans or has a dir offline.
 * Thread: UI thread.
 */
#ifndef CORE_PROBLEMS_TRUTHS_H
#define CORE_PROBLEMS_TRUTHS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/model/model.h"

enum truth_kind {
	/* Critical: no controller works, data can be lost, or the next election of a controller fails or does harm. */
	TRUTH_NO_CONTROLLER,        /* no broker works as controller, whatever /controller names */
	TRUTH_DATA_LOST,            /* many topics are on disks and not in ZooKeeper: it lost its data, or the brokers use another one */
	TRUTH_CONFIG_TYPE,          /* a config value that is no JSON string: Kafka can't read the node (run on 2.5.1, 2.8.2, 3.9.1) */
	TRUTH_CONFIG_VALUE,         /* a topic's config value that Kafka rejects: no broker can start (run on 2.8.2) */
	TRUTH_REASSIGN_NO_LIST,     /* /admin/reassign_partitions without a partitions list: API 45 hangs, the next election loops */
	TRUTH_REASSIGN_QUOTED,      /* broker ids as strings in it */
	TRUTH_TOPIC_QUOTED,         /* broker ids as strings in a topic node: no controller can start after the next election */
	TRUTH_TOPIC_TYPE,           /* a topic or state node with data of other types: the same */
	TRUTH_TOPIC_NEGATIVE,       /* a negative partition number: a restarted broker can lose its records, and can't start the next time (run on 2.8.2) */
	TRUTH_EPOCH_TYPE,           /* /controller_epoch is no number: no controller can start after the next election (run on 2.8.2) */
	TRUTH_ELECTION_TYPE,        /* /admin/preferred_replica_election with data of other types: each new controller fails until it is deleted (run on 2.8.2) */
	TRUTH_REASSIGN_LEFTOVER,    /* entries in it that nothing runs: the next election will execute them. Not critical where it will find nothing to do */
	TRUTH_ELECTION_STORM,       /* the controller epoch rises again and again within seconds */
	TRUTH_NO_ELECTION,          /* partitions stay without a leader although an in-sync replica is up */
	/* The others. */
	TRUTH_FOREIGN_BROKERS,      /* the brokers asked are of another cluster */
	TRUTH_CONTROLLER_DIFFERS,   /* brokers' metadata names another controller than /controller */
	TRUTH_NEW_ID,               /* a broker that is down came back under another id */
	TRUTH_ZOMBIE_REASSIGNMENT,  /* ZooKeeper has adding or removing replicas that the controller doesn't list (API 46), or the other way */
	TRUTH_ORPHAN_REPLICA,       /* on a disk, in no assignment, its topic not queued for deletion */
	TRUTH_ORPHAN_ADOPTED,       /* the same where the topic is there: a broker that is given the partition would begin with it */
	TRUTH_NO_STATE_NODES,       /* a topic's partitions have no state node: no leader was ever elected */
	TRUTH_MARKER_WITHOUT_TOPIC, /* a child of /admin/delete_topics names no topic */
	TRUTH_METADATA_LISTS_GONE,  /* the brokers' metadata still lists a topic that ZooKeeper doesn't have */
	TRUTH_METADATA_MISSES,      /* ZooKeeper has a topic that the brokers' metadata no longer lists, though we may see it */
	TRUTH_STATE_DIFFERS,        /* leader or ISR in metadata differ from the state node for longer than a few polls */
	TRUTH_DIR_OFFLINE,          /* a broker can't use one of its log dirs (error 56): what ZooKeeper assigns to it may be there */
	TRUTH_DUPLICATE_FUTURE,     /* two future logs of one partition on one broker, or a future one in the dir of the current one */
	TRUTH_THROTTLE_LEFT,        /* a replication throttle that no move needs */
	TRUTH_KINDS
};

/* One finding of a problem that joins several. */
struct truth_part {
	const char *kind;        /* truth_kind_name; static */
	const char *subject, *what;
	const char *topic;       /* NULL: none */
	int32_t broker;          /* BROKER_NONE: none */
};

enum { TRUTH_PARTS_MAX = 200 };

/* Texts are valid UTF-8 but for what topics and dirs are called: hostile text. All of it is borrowed until the next update. */
struct truth {
	enum truth_kind kind;
	bool is_poison;          /* critical (enum truth_kind): it makes the cluster UNHEALTHY */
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
	const struct truth_part *parts; /* these, where there are several: the first n_parts */
	size_t n_parts;          /* 0, or at most TRUTH_PARTS_MAX */
};

struct throttles_memo;
struct truths;

struct truths *truths_new(void);
void truths_free(struct truths **pp);
/* Looks again where `ch` (NULL: everywhere) says something changed, and lets ripen what was held back. True when the list differs.
 * To be called once a turn, with every change, in order; and when truths_wait is over. */
bool truths_update(struct truths *tr, const struct cluster *cl, const struct changes *ch, mono_ms mono, wall_ms now);
/* Milliseconds until something may ripen, or be over, by time alone; -1: nothing will. */
dur_ms truths_wait(const struct truths *tr, mono_ms mono);
/* Sorted: critical ones first, then by kind, then subject. Borrowed until the next update. */
size_t truths_count(const struct truths *tr);
size_t truths_poison(const struct truths *tr); /* how many of them are critical: the first */
const struct truth *truths_at(const struct truths *tr, size_t i);
/* By its key, also after it turned out to be a part of another problem; NULL: over. */
const struct truth *truths_find(const struct truths *tr, const char *key);
/* The throttles that it looks at, for others in the same turn. */
struct throttles_memo *truths_throttles(const struct truths *tr);
/* "orphan replica": the name of a kind, in few words; and for several ("orphan replicas"). Static. */
const char *truth_kind_name(enum truth_kind kind);
const char *truth_kind_names(enum truth_kind kind);

#endif
