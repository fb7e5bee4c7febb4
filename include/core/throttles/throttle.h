/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Replication throttles that are set, by ZooKeeper's config nodes: on brokers two rates of
 * replication and one of moves between log dirs, on topics two lists of throttled replicas; and which running moves each serves.
 * Kafka never removes them itself: who set them must, and often doesn't.
 *
 * A move runs where replicas are being added or removed (topic node), or where /admin/reassign_partitions (before 2.4 all there
 * is) names a partition whose replicas are not yet as it says. Copies between log dirs are the future replicas that a broker lists.
 *
 * A list serves the moves of its topic in which it names a replica that matters: on the leader's side one that isn't being
 * added, on the follower's one that is (any, where nothing is or the node doesn't say). A broker's rate serves those in whose
 * list of the same side it is named itself. The rate for log dirs serves the broker's future replicas.
 * A rate of <default> serves what it would serve on each broker that has none of its own and obeys it.
 *
 * Pure. Thread: UI thread; all is borrowed from the cluster, until the next model_apply.
 */
#ifndef CORE_THROTTLES_THROTTLE_H
#define CORE_THROTTLES_THROTTLE_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/cluster.h"

struct strbuf;

enum throttle_setting {
	THROTTLE_LEADER_RATE,   /* bytes/s a broker sends of replicas in the leader lists */
	THROTTLE_FOLLOWER_RATE, /* bytes/s it fetches of those in the follower lists */
	THROTTLE_DIR_RATE,      /* bytes/s it copies from one log dir to another */
	THROTTLE_LEADER_LIST, THROTTLE_FOLLOWER_LIST,
	THROTTLE_SETTINGS
};
/* "leader.replication.throttled.rate": Kafka's name. Static. */
const char *throttle_setting_name(enum throttle_setting setting);
extern const char *const throttle_setting_names[THROTTLE_SETTINGS];
/* The rate in force on a broker: its own, else that of all brokers if it acts; INT64_MAX: none limits it. False: not known. */
bool throttle_rate_on(const struct cluster *cl, int32_t id, enum throttle_setting setting, int64_t *rate);

/* Which moves a throttle serves. Later values need more attention. */
enum throttle_use {
	THROTTLE_EMPTY,      /* it limits nothing: a list of none, a rate without bound */
	THROTTLE_BESIDE,     /* no move, but an open run uses it; or the same rate serves one on another broker: the tools set it on all of a plan at once */
	THROTTLE_SERVES,     /* a move, at least one */
	THROTTLE_CATCH_UP,   /* no move, but it limits a replica that is out of sync on a live broker */
	THROTTLE_UNCERTAIN,  /* not known, `why` says for want of what: never left over */
	THROTTLE_UNUSED,     /* no move, and it may be meant to stay: a list of all replicas ("*"), any other rate, or that of <default> */
	THROTTLE_LEFT,       /* no move, and a tool has set it for moves that are over: a list of single replicas, or the rate of a broker that
	                      * only such lists name */
};

struct throttle {
	enum throttle_setting setting;
	int32_t broker;      /* BROKER_NONE: a topic's, or <default> */
	const char *topic;   /* NULL: a broker's */
	const char *scope, *name, *setting_name; /* "broker" or "topic", and the names as Kafka has them ("3", "<default>") */
	const char *owner;   /* "broker 3", "topic orders" or "all brokers" */
	const char *value;   /* as it stands; hostile text */
	struct replica_name *serves; /* sorted by topic, partition, broker; what is known of them. A list's have no broker */
	size_t n_serves, cap_serves;
	bool is_whole;       /* those are all */
	bool is_ignored;     /* a rate of <default> that no live broker obeys */
	bool lacks_list;     /* a rate of replication that no topic's list of replicas uses */
	enum throttle_use use;
	const char *why;     /* static; NULL: nothing is in doubt */
	const char *run;     /* the open run that uses it; NULL: none */
};

struct throttles {
	struct throttle *v;  /* brokers' first, <default> before all, by broker and setting; then topics', by name and setting */
	struct arena *names;
	size_t n, n_leftover;
	bool has_unknown_run; /* a rate has the mark of a run, but no run of our folder uses it */
	size_t n_unread;     /* config nodes of brokers and topics (and lists of such) that are not known: more may be set there */
};

#define TEXT_UNKNOWN_RUN "Another account's run may be unfinished. To see it, use its runs folder with --runs-dir."

struct throttles throttles_of(const struct cluster *cl);
void throttles_fini(struct throttles *th);
/* The same for several who ask between two events: found once, and borrowed from the memo. {0} is an empty one. Its owner frees `th`. */
struct throttles_memo {
	struct throttles th;
	uint64_t facts_gen, structure_gen; /* of the cluster when it was made */
	size_t n_unread_above_topics;      /* that part of th.n_unread can change without structure_gen */
	unsigned n_made;     /* times so far, for tests */
};
const struct throttles *throttles_memo_of(struct throttles_memo *me, const struct cluster *cl);

/* The complete command that removes these settings of one topic or broker, and nothing else: `settings` is a sum of 1 << THROTTLE_*. With
 * `before` ("  ") it goes over several lines, each at most as wide as one setting needs, and each begins with that. */
void throttle_put_command(struct strbuf *out, const struct cluster *cl, const struct throttle *to, unsigned settings, const char *before);

/*
 * A list of throttled replicas as brokers read it (ThrottledReplicaListValidator, TopicConfigHandler.parseThrottledPartitions):
 * "" names none, "*" all, else "partition:broker,partition:broker" with blanks around and empty members allowed; "none" is taken for
 * none. Anything else brokers refuse, and keep what they had.
 */
struct throttle_list {
	struct { int32_t partition, broker; } *v; /* sorted */
	size_t n;
	bool is_all;
};
bool throttle_list_parse(const char *text, struct throttle_list *out) __attribute__((warn_unused_result)); /* false: nothing to free */
/* A topic's list of one side; free it in any case. False: what brokers use is unknown, as the config isn't read, or brokers refuse the value and
 * keep the one before. */
bool throttle_list_of(const struct topic *tp, enum throttle_setting setting, struct throttle_list *out);
void throttle_list_fini(struct throttle_list *l);
bool throttle_list_has(const struct throttle_list *l, int32_t partition, int32_t broker);

/* Entries to add to a topic's follower list, and to remove from it. Their `topic` is ignored. */
struct follower_edit {
	const struct replica_name *add, *remove;
	size_t n_add, n_remove;
	bool keeps_key; /* a list that becomes empty is set to "", and not deleted */
	bool writes_again; /* also if nothing changes, and without empty members: brokers apply only a list that is written */
};

/* Edits the value of a list (NULL: not set). Other entries keep their order, and "*" stays. False: the value is no list. */
bool throttle_list_edit(const char **text, const struct follower_edit *edit, struct arena *ar);

#endif
