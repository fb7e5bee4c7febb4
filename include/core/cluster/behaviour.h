/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How this cluster behaves, and what kafops can know of it. Callers name the behaviour: only the
 * sources, the model and behaviour.c know the mode or a Kafka version. Prefer a fact if one fits.
 */
#ifndef CORE_CLUSTER_BEHAVIOUR_H
#define CORE_CLUSTER_BEHAVIOUR_H

#include "core/cluster/types/ids.h"

struct broker;
struct cluster;
struct topic;

struct behaviour {
	const char *name;   /* of the mode, as `info` and the journal print it */
	const char *origin; /* who reports the facts: "ZooKeeper" or "Kafka" */

	/* What kafops can see. */
	bool is_polled;    /* facts come from the brokers' caches on request, so they lag */
	bool has_znodes;   /* kafops reads deletion markers and registrations, and can write them */
	bool knows_times;  /* the time of a change is known without having seen the change */
	bool hides_topics; /* a topic that isn't listed may still exist */
	bool hides_queues; /* the controller has queues, as of deletions, that kafops can't read */
	bool hides_zookeeper; /* Kafka depends on a ZooKeeper that kafops doesn't see */
	bool may_lack_isr;    /* a server that isn't Apache Kafka may call any replica in sync */

	/* What Kafka does. */
	bool has_quorum;       /* the controllers are a quorum, and brokers fetch its log */
	bool forwards_changes; /* any broker takes a change, and retries it with each controller */
	bool deletes_at_once;  /* nothing blocks a deletion, and ALL on the cluster permits it */
	bool keeps_registrations;   /* of stopped brokers */
	bool empties_isr;           /* the last member leaves the ISR, and may stay eligible */
	bool has_cordons;           /* log dirs can refuse new replicas, from Kafka 4.3 on */
	bool has_dead_letters;      /* share groups can write rejected records to a topic (4.4) */
	bool sets_old_copies_aside; /* a broker neither reuses nor refuses an outdated log */
	bool ends_moves_early;      /* a move may end while a kept replica is out of sync */
	bool sorts_removed;         /* a move lists the replicas that it removes by broker id */
	bool may_keep_cancelled;    /* some versions do: broker_keeps_cancelled_copies() */
	bool may_break_dir_moves;   /* some versions do: broker_breaks_named_dirs() */
};

const struct behaviour *behaviour_of(const struct cluster *cl);

enum { CLUSTER_SHORT_ID = 6 }; /* so many characters of its id name a cluster */
/* The id without the prefix that all Redpanda clusters share. */
const char *cluster_id_distinct(const char *id);

/* ---- by Kafka version, which a broker never reports directly ---- */

/*
 * From Kafka 3.7 on, a leader caps min.insync.replicas at the number of replicas. Below that, it
 * also holds the high watermark, so consumers get no new records (KAFKA-15583, Partition.scala).
 */
enum know kafka_caps_min_isr(const struct cluster *cl, int32_t leader);
/* The clients that stop under min ISR with this leader: "producers with acks=all". */
const char *kafka_stopped_clients(const struct cluster *cl, int32_t leader);
/* The topic's node shows which replicas are being added and removed. Before Kafka 2.4, only
 * /admin/reassign_partitions shows a move. */
bool kafka_marks_moves(const struct cluster *cl, const struct topic *tp);
/*
 * A partition of the topic would stay offline after any change of min.insync.replicas, which erases
 * its eligible replicas and its last leader (KAFKA-16540). `tp` may be NULL.
 */
bool kafka_pins_min_isr(const struct cluster *cl, const struct topic *tp);
/* A broker that missed a deletion keeps the folder as a stray (KRaft, from 3.7 on). */
bool kafka_keeps_strays(const struct cluster *cl);
/* Metadata lists a replica as in sync although its broker is down (Redpanda). */
bool kafka_keeps_dead_in_isr(const struct cluster *cl);
/* The controller gives each topic an id (protocol 2.8 and later). */
bool kafka_assigns_topic_ids(const struct cluster *cl);
/* A running broker is known to lack the API for reassignments (before 2.4). */
bool kafka_lacks_move_api(const struct cluster *cl);
/* A read of remote storage ends with the wait of the client's fetch (before 3.8). */
bool kafka_cancels_remote_reads(const struct cluster *cl);
/* No connected broker can change a single config (before 2.3, and some compatible services). */
bool kafka_lacks_config_api(const struct cluster *cl);
/* A broker takes no retention time with a commit (some compatible services). */
bool kafka_lacks_fixed_expiry(const struct cluster *cl);
/* kafka-reassign-partitions needs --zookeeper up to 2.5, and refuses it from 2.6 on. */
enum know kafka_tool_needs_zookeeper(const struct cluster *cl);
/* Unless all brokers are known to be safe from broker_breaks_named_dirs(). */
bool kafka_tool_may_break_dirs(const struct cluster *cl);

/* As kafka_lacks_move_api(), for one broker. */
bool broker_lacks_move_api(const struct broker *br);
/* It can't remove a single offset of a group (before 2.4, and some services). `br` may be NULL. */
bool broker_keeps_offsets(const struct broker *br);
/* As a coordinator, it keeps a group whose topics are deleted (from 4.0 on). `br` may be NULL. */
bool broker_keeps_bare_groups(const struct broker *br);
/* On KRaft: no connected broker is in that mode any more, as after the rollback of a migration. */
bool kafka_is_back_in_zookeeper(const struct cluster *cl);
/* A rate of <default> limits the broker: from 3.9.0 on (KAFKA-10190). `br` may be NULL. */
enum know broker_obeys_default_rate(const struct broker *br);
/* As a leader, it reports a changed ISR through ZooKeeper, up to a minute late (before 2.7). */
enum know broker_reports_isr_late(const struct broker *br);
/* After a cancel, the partial copy stays on its disk (2.6.0 to 3.4.0). */
bool broker_keeps_cancelled_copies(const struct broker *br);
/* It has several log dirs, and doesn't report a failed one to the controller (KRaft before 3.7). */
bool broker_hides_failed_dirs(const struct broker *br);
/* A plan that names its log dirs can take one offline, if Kafka's tool runs it (2.6 to 3.8). */
bool broker_breaks_named_dirs(const struct broker *br);

/* These are also true if the version is unknown. */

/* It has an offline log dir, and therefore creates no new log (before 2.7). */
bool broker_may_refuse_replicas(const struct broker *br);
/* Deleting a topic with a very long name takes its log dir offline (up to 2.2.1). May be NULL. */
bool broker_may_fail_long_names(const struct broker *br);
/* It reports a throttle rate without the value (before 2.5). */
bool broker_may_hide_rates(const struct broker *br);
/* A new leader epoch ends a move between its log dirs that still has 0 bytes (before 3.9). */
bool broker_may_stall_dir_moves(const struct broker *br);
/* An election during a move between its log dirs turns off the log's cleaning (before 3.8). */
bool broker_may_stop_cleaning(const struct broker *br);

#endif
