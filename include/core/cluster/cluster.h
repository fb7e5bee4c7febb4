/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What is known of a cluster: brokers, topics, partitions, as containers with
 * look-up and iteration. Each fact carries its source and the time it was seen.
 * Written by core/model/model alone; everyone else holds a const pointer.
 *
 * Thread: UI thread. Pointers are borrowed until the next model_apply.
 */
#ifndef CORE_CLUSTER_CLUSTER_H
#define CORE_CLUSTER_CLUSTER_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/behaviour.h"
#include "core/cluster/disks.h"
#include "core/cluster/event.h"
#include "core/cluster/freshness.h"
#include "core/cluster/types/ids.h"
#include "core/cluster/history.h"
#include "core/cluster/identity.h"
#include "core/cluster/transitions.h"
#include "core/zookeeper/zkdata.h"

struct map;

/* Verdicts on a partition, kept in step by the model (definitions: core/cluster/health.h). */
enum {
	PT_KNOWN        = 1 << 0,  /* the state node was read or is known to be absent */
	PT_UNREADABLE   = 1 << 1,  /* it is there and can't be read */
	PT_OFFLINE      = 1 << 2,
	PT_UNDER        = 1 << 3,
	PT_UNDER_MIN    = 1 << 4,
	PT_AT_MIN       = 1 << 5,
	PT_MIN_UNKNOWN  = 1 << 6,  /* has a leader, and the effective min.insync.replicas isn't known */
	PT_NOT_PREFERRED = 1 << 7,
	PT_MOVING       = 1 << 8,
	PT_RECOVERING   = 1 << 9,
	PT_NO_LEADER    = 1 << 10, /* leader -1 or no state node; PT_OFFLINE says more */
	PT_ALIVE_UNKNOWN = 1 << 11, /* has a leader, and whether that is up isn't known, or is being created: neither is PT_OFFLINE */
	PT_DIFFERS      = 1 << 12, /* the brokers' metadata says another leader or ISR than the state node (struct reported_state) */
	PT_NO_STATE     = 1 << 13, /* there is no state node: no leader was ever elected */
	PT_AT_MIN_OPEN  = 1 << 14, /* is judged without the effective min.insync.replicas (no live leader, or by the default), so it may be at min */
	PT_STOPS_CONTROLLERS = 1 << 15, /* no controller can start with the state node's data */
	PT_MIN_CAPPED   = 1 << 16, /* has fewer replicas than min.insync.replicas, and its leader asks only for those */
	PT_FLAGS        = 17
};

/*
 * What the brokers' metadata says of a partition beyond its state node: kept where it differs, or names replicas whose log dir
 * is offline. The state node is the owner's word (struct partition); this is the other one.
 */
struct reported_state {
	int32_t from;              /* the broker that said it */
	int32_t leader, leader_epoch; /* leader_epoch -1: it is too old to say */
	int32_t *isr;
	int32_t *offline;          /* replicas on brokers that are up and that it counts as offline: their log dir is */
	uint16_t n_isr, n_offline;
	bool differs;              /* leader or members of the ISR are not those of the state node */
	uint16_t polls;            /* answers in a row that differed from the same state node, up to 65535 */
	wall_ms since;             /* of the first of them */
	mono_ms seen;              /* of the last answer */
};

/* Names a replica, or with BROKER_NONE a whole partition. The topic is borrowed. */
struct replica_name {
	const char *topic;
	int32_t partition, broker;
};

struct partition {
	int32_t id;
	int32_t leader, leader_epoch, controller_epoch; /* leader BROKER_NONE when none or unknown */
	int32_t *ids;      /* replicas, then adding, then removing, back to back */
	int32_t *isr;
	uint16_t n_replicas, n_adding, n_removing, n_isr;
	uint32_t flags;    /* PT_* */
	bool recovering;   /* leader_recovery_state 1: after an unclean election */
	bool stops_controllers; /* the state node's data does; kept while metadata fills in for the node */
	int32_t state_version; /* of the state node */
	struct fact state; /* of the state node; source SOURCE_BROKERS: their metadata, as the node isn't known */
	char *why;         /* state unreadable: why */
	wall_ms changed;   /* mtime of the state node */
	struct since offline_since, under_since, under_min_since; /* of PT_OFFLINE, PT_UNDER, PT_UNDER_MIN */
	mono_ms held_since; /* Metadata has shown other replicas since then (model_assignments.c); {0}: no */
	wall_ms grace_until; /* routine work may explain a missing state or ISR member (model_grace.c); {0}: no */
	struct reported_state *reported; /* NULL: nothing beyond */
	struct eligible *eligible; /* only without a leader; NULL: no answer since the last change of the state */
};

static inline const int32_t *partition_adding(const struct partition *pt) { return pt->ids + pt->n_replicas; }
static inline const int32_t *partition_removing(const struct partition *pt) { return pt->ids + pt->n_replicas + pt->n_adding; }

/* Replicas without those being added: the factor that was asked for. */
static inline int32_t partition_rf(const struct partition *pt) { return (int32_t)pt->n_replicas - (int32_t)pt->n_adding; }

/* Counts of a topic's partitions by verdict; [i] counts flag 1 << i. */
struct topic_counts {
	uint32_t by_flag[PT_FLAGS];
};

struct topic {
	char *name;
	struct fact node;         /* of the topic node; source SOURCE_BROKERS: their metadata, as the node isn't known (then no times) */
	char *why;                /* unreadable: why */
	int32_t json_version;
	char *topic_id;           /* NULL when none */
	char *former_id;          /* the id that the replicas still have, before the node changed; "": unknown; NULL: the id never changed */
	wall_ms id_changed;       /* mtime of the node when the id changed */
	bool quoted_ids;          /* broker ids stand as strings: no controller can start after the next election */
	int32_t negative_partition; /* the node has a partition with this number; 0: none. It is not in `parts` */
	char *stops_controllers;  /* what is wrong with the node's data, so that no controller can start after the next election; NULL: nothing */
	bool mixed_replication;   /* partitions differ in replicas without those being added */
	bool internal;
	bool deleting;            /* a child of /admin/delete_topics has its name */
	int32_t rf;               /* of the lowest partition, without those being added; -1 unknown */
	struct identity identity; /* unknown while `node` is provisional */
	wall_ms created, changed; /* ctime, mtime of the topic node; {0} unknown */
	wall_ms grace_due;        /* no grace period of a partition ends earlier; {0}: none has one */
	wall_ms last_change;      /* newest mtime among topic node, states and config */
	int64_t states_zxid;      /* newest mzxid among its state nodes */
	int32_t states_epoch;     /* none of its state nodes has a higher controller epoch */
	struct partition *parts;  /* sorted by id */
	size_t n_parts;
	struct log_marks *marks;  /* by partition id; only of topics that a run has asked about */
	uint32_t n_marks;
	bool is_replaced;         /* the marks show a new topic, which the next Metadata brings */
	struct topic_counts counts;
	struct fact config_fact;  /* of /config/topics/T; absent = no overrides; unreadable with config.bad_key: brokers can't read it either */
	char *config_why;
	mono_ms config_asked;     /* without ZooKeeper: when the last request that got an answer was sent */
	wall_ms config_changed;   /* mtime of it, or without ZooKeeper when a change was seen; {0} unknown or none */
	struct kafka_config config;
	int32_t min_isr;          /* the override of min.insync.replicas, -1 when there is none or it is no number */
	int64_t size_bytes;       /* sum over the current replicas that brokers found in their log dirs; cluster_size_is_whole */
	uint32_t n_sized;         /* how many */
	bool md_visible;          /* an answer to Metadata listed it, or said by its name that the broker knows none: we have the right to see it */
	uint8_t may_delete;       /* enum know: this login's right, queried before a deletion; unreadable: the broker doesn't say */
	uint8_t may_configure;    /* the same for ALTER_CONFIGS, queried before a takeover of a run */
	uint8_t md_missing;       /* answers to Metadata in a row that did not list it, up to 255 */
	wall_ms md_missing_since; /* of the first of them */
	bool dirty;               /* stands in the model's list of changed topics, at dirty_at */
	uint32_t dirty_at;
};

struct broker {
	int32_t id;
	struct fact reg;          /* registration; absent = down */
	char *why;
	bool up;                  /* registered (readable or not) */
	bool runs_unregistered;   /* not up, but it answers as a bootstrap server */
	bool lacks_listener;      /* not up, but in sync: Metadata lists only the brokers of kafops's listener */
	struct broker_info info;    /* of the last registration read, kept while it is down */
	bool has_info;
	enum registration registration; /* see kraft.fenced_fact */
	struct identity identity; /* of its last registration; the czxid is the broker epoch */
	wall_ms since;            /* up: ctime of the registration; down: when that was seen; {0} unknown */
	bool since_exact;         /* false: at least since then */
	struct since recalled;    /* the same by the history, which may be older than this process; only for display */
	uint32_t leaders, replicas, under_followers; /* counts over all partitions read so far */
	struct fact config_fact;  /* of /config/brokers/N */
	char *config_why;
	struct kafka_config config;
	wall_ms config_changed;   /* mtime of it; {0} unknown */
	mono_ms dir_rate_seen;    /* when its rate for moves between log dirs was seen to change; {0}: it is as it was first read */
	/* By its own word. */
	struct link_info link;
	mono_ms release_since;    /* when `link` first showed this release; {0}: the broker may have restarted since */
	struct fact disks_fact;   /* of the last answer, or of its refusal */
	char *disks_why;
	struct disks *disks;      /* of the last answer that told them; NULL: none so far */
	wall_ms disks_seen;       /* when that was */
	mono_ms disks_asked;      /* when its request was sent: the answer shows all that the broker did before */
	struct disks *lost;       /* what lay in dirs that failed since we look (disk_dir.failed), as their broker last told it; NULL: none is known */
	wall_ms lost_seen;        /* when that was */
	struct fact settings_fact;
	char *settings_why;
	struct kafka_config settings; /* in force on it (DescribeConfigs), those that kafops looks at */
	int32_t min_isr;          /* min.insync.replicas among them, -1 unknown */
	struct fact description_fact; /* only with ASK_BROKER_CONFIGS */
	char *description_why;
	struct broker_description description;
};

static inline struct since broker_known_since(const struct broker *br) { return br->recalled.at.ms ? br->recalled : (struct since){ br->since, br->since_exact }; }

/* The config of a broker that nothing else tells of. */
struct broker_config {
	int32_t id;
	struct fact fact;            /* present or unreadable */
	wall_ms changed;
	char *why;
	struct kafka_config config;
};

/* A topic that the brokers' metadata lists and ZooKeeper does not. */
struct md_only {
	char *name;
	int32_t from;
	uint32_t n_partitions;
	uint16_t polls;              /* answers in a row */
	bool is_told;                /* by the answer being taken (core/model/model's own) */
	wall_ms since;
};

/* Finds the id of the open run that uses something. See cluster_run_of. */
struct run_lookup {
	const char *(*find)(const void *ctx, struct replica_name what);
	const void *ctx;
	/* A run, open or ended, saw this replica of the topic with this identity. May be NULL. */
	bool (*saw)(const void *ctx, struct replica_name what, const struct identity *topic);
};

enum { EPOCH_RISES = 8 };

/* What only ZooKeeper knows. Without ZooKeeper it is all zero, which means unknown. */
struct zookeeper_facts {
	uint32_t epoch;              /* of the ZooKeeper connection now; facts with an older one are not yet read again */
	struct conn_info conn;       /* state of the session */
	mono_ms conn_seen;
	bool loaded;                 /* this epoch's first reading is complete */
	bool loaded_once;            /* some epoch's was */
	uint32_t load_done, load_total;
	dur_ms clock_ahead;          /* of this host against ZooKeeper's; 0: about the same, or unknown */
	bool is_clock_seen;          /* a node changed while kafops watched, so clock_ahead also covers a fast clock */
	wall_ms newest_write;        /* the latest mtime of any node */
	struct fact root; char *root_missing; /* KNOW_ABSENT: the first missing node of the chroot; root_why: EV_ROOT */
	char *root_why;              /* KNOW_UNREADABLE: why it can't be looked at */
	bool controller_persistent;  /* the node is not ephemeral: a KRaft controller owns it */
	wall_ms controller_since;    /* ctime of /controller */
	struct identity controller_term; /* of /controller */
	int64_t brokers_zxid;            /* when a broker last registered or left; 0 unknown */
	struct fact controller_epoch_fact; int32_t controller_epoch; char *controller_epoch_why;
	wall_ms epoch_written;        /* mtime of /controller_epoch; {0} unknown */
	bool controller_epoch_is_bad; /* it has data that is no number: no controller can start after the next election */
	bool knows_config_changes;
	size_t n_config_changes; /* children of /config/changes */
	struct fact feature_fact; struct zk_feature feature; char *feature_why;
	wall_ms epoch_rises[EPOCH_RISES]; /* when the controller epoch was written, newest first, as far as each was seen; {0} none */
	struct fact migration_fact; struct zk_migration migration; char *migration_why;
	wall_ms migration_written;    /* mtime of /migration; {0} unknown */
	struct fact reassign_fact; struct zk_reassign reassign; char *reassign_why;
	char *election_bad;          /* what is wrong with /admin/preferred_replica_election, so that no controller can start; NULL: nothing */
	wall_ms reassign_changed;    /* mtime of /admin/reassign_partitions; {0} unknown or none */
	struct fact markers_fact; char *markers_why;
	struct fact config_topics_fact; char *config_topics_why;
	struct fact config_brokers_fact; char *config_brokers_why;
	struct strset markers;   /* children of /admin/delete_topics, sorted */
};

/* Where the facts come from. A broker's answer turns MODE_BROKERS into MODE_KRAFT. Read behaviour_of() instead. */
enum cluster_mode { MODE_ZOOKEEPER, MODE_BROKERS, MODE_KRAFT };

struct cluster {
	enum cluster_mode mode;
	bool is_other_server;        /* in MODE_BROKERS: it isn't Apache Kafka, so it has no ZooKeeper */
	bool is_replayed;            /* the facts come from a recording, so nothing can be queried */
	mono_ms now;                 /* of this turn of the loop; the age of facts counts up to here */
	uint64_t facts_gen;          /* rises with each event, or part of one, that the model takes */
	uint64_t structure_gen;      /* rises when topics, brokers, assignments, markers or configs may have changed */
	mono_ms last_activity;       /* a znode changed after the first reading, or metadata lacked a topic; {0}: never */
	struct zookeeper_facts zk;
	struct kraft_facts kraft;

	struct fact cluster_id_fact; char *cluster_id; char *cluster_id_why;
	char *cluster_id_before;     /* another cluster was read before this one, by the same connect string; NULL: none */
	wall_ms cluster_id_changed;  /* when that was noticed */
	struct fact controller_fact; struct zk_controller controller; char *controller_why;
	wall_ms election_until;      /* the grace period of a missing controller (model_grace.c); {0}: none */

	/* The lists: know of the node itself, with `why` when unreadable. */
	struct fact broker_ids_fact; char *broker_ids_why;
	wall_ms broker_ids_since;    /* the list has been followed without a gap since then: who isn't in it was down then, too, or `since` says when it went */
	struct fact topics_fact; char *topics_why;

	/* Deletions that are watched, and those that ended a while ago: by topic, then czxid. */
	struct deletion_history **histories;
	size_t n_histories;

	struct broker **brokers;     /* sorted by id: registered, seen before, or named in an assignment */
	size_t n_brokers;
	struct topic **topics;       /* sorted by name */
	size_t n_topics;
	struct map *topic_by_name;
	uint64_t topics_gen;         /* changes whenever `topics` gains or loses one */
	struct topic_counts totals;  /* over all topics */
	size_t n_topics_read;        /* topics whose node was read, so that their partitions are known */
	size_t n_partitions, n_replicas;
	struct kafka_config default_config; /* /config/brokers/<default> */
	struct broker_config *configs_only; /* /config/brokers/N of those not in `brokers`; sorted by id */
	size_t n_configs_only;

	/* The brokers' word. */
	struct fact asked_fact; char *asked_why; /* known when all that was to be asked first was answered or given up; unreadable: nobody could be reached */
	mono_ms rights_seen;         /* the last answer about this login's rights, or its failure */
	uint8_t may_alter, may_configure; /* enum know: ALTER and ALTER_CONFIGS on the cluster, by that answer */
	mono_ms brokers_seen;        /* of the last answer of any broker */
	char *metadata_why;          /* unreadable: why */
	struct fact metadata_fact;   /* of the last answer to Metadata for all topics */
	mono_ms outdated_at;         /* a later request for some topics found other brokers; {0}: none did */
	mono_ms doubt_ended_at;      /* the last doubt about the source has ended (rule V5) */
	struct confirmation confirmation; /* of that Metadata, by other brokers */
	uint16_t previous_round_trip; /* of the Metadata before the last */
	int32_t metadata_from;       /* who gave it */
	int32_t metadata_controller; /* whom it names as controller; BROKER_NONE none or unknown */
	uint16_t controller_polls;   /* answers in a row that named another than /controller */
	uint16_t controller_denials; /* answers in a row in which the broker that /controller names itself named another, or none */
	wall_ms controller_denied_since; /* of the first of them */
	struct md_only *md_only;     /* sorted by name */
	size_t n_md_only;
	struct ids listed_brokers;   /* by Metadata, without those that ZooKeeper has dropped since */
	char *foreign_id;            /* the brokers are of another cluster, this one: nothing they say is taken. NULL: no */
	struct fact reassigning_fact; char *reassigning_why;
	struct reassigning_list reassigning; /* what the controller has under way */
	mono_ms reassigning_asked;   /* when that request was sent: the controller has processed all earlier requests */
	mono_ms moves_doubted_at;    /* a replica was out of sync then, which a later list of moves may explain */
	struct fact eligible_fact; char *eligible_why; /* of the last request; absent: the broker is too old */
	struct fact topic_configs_fact; char *topic_configs_why; /* of the last request; unreadable: why configs stay unknown or old */
	bool only_looks;             /* the command answers without topic configs if it may not request them */
	bool skips_topic_configs;    /* DOUBT_NOT_SENT: no source has failed */
	uint64_t n_config_answers;
	bool lacks_controller;       /* the last request for the moves has reached no controller that works */
	int32_t probed_broker;       /* that got that request; BROKER_NONE: unknown */
	bool has_stuck_list;         /* the last request for the moves has stayed in this controller's queue */
	mono_ms controller_wrote;    /* a znode has shown the controller's work; {0}: none has since the first reading */
	bool is_overdue;             /* DOUBT_ZOOKEEPER, until that poll gets an answer */
	bool is_cache_partial;       /* the last Metadata came from a cache that may not be filled yet, and its topics were ignored */
	size_t n_disks;              /* brokers whose log dirs are known */
	struct { struct link_info *v; size_t n; } bootstrap; /* the last attempt at each bootstrap server that was tried */
	size_t n_links_up;           /* connections to brokers that are up */

	struct traffic *traffic;     /* groups and offsets: core/traffic/traffic.h */
	const struct dir_size *dir_sizes; /* borrowed from the options */
	size_t n_dir_sizes;
	struct dir_percents dir_percents; /* of --warning and --critical */
	struct run_lookup runs;      /* {0}: no run is known */
	struct transitions transitions;
	size_t n_sized;              /* the sum of topic.n_sized */
	size_t n_configs_refused;    /* topics whose config a broker has refused */
};

/*
 * The id of an open run, or NULL. { topic, partition, BROKER_NONE }: the run has this partition in its plan.
 * { NULL, -1, broker }: the run has set a rate of this broker, and hasn't restored it yet.
 */
static inline const char *cluster_run_of(const struct cluster *cl, struct replica_name what)
{
	return cl->runs.find != NULL ? cl->runs.find(cl->runs.ctx, what) : NULL;
}

const struct topic *cluster_topic_find(const struct cluster *cl, const char *name);
/* Its index in `topics`, or that at which it would stand (`is_there` may be NULL). */
size_t cluster_topic_place(const struct cluster *cl, const char *name, bool *is_there);
/* The history of the deletion that is not ended, else of one whose marker alone is gone, else of the one that ended last; NULL: none. */
const struct deletion_history *cluster_history_find(const struct cluster *cl, const char *topic);
/* Topics that are queued for deletion beyond those that are followed (HISTORIES_MAX): nothing is told of them but this number. */
size_t cluster_unfollowed(const struct cluster *cl);
/* Where `id` stands in `brokers`, or would. */
size_t cluster_broker_place(const struct cluster *cl, int32_t id);
const struct broker *cluster_broker_find(const struct cluster *cl, int32_t id);
/* A setting in force on a broker (NULL: of none), by its last answer: NULL where that has none of this name, or is no answer but a failure. */
const char *broker_setting(const struct broker *br, const char *key);
/* "NAME://HOST:PORT,..."; "" if unknown. */
const char *broker_advertised_listeners(const struct broker *br);
/* The topic's override, or else the broker's default, by the broker's key: "log.retention.ms". NULL: unknown or not set. */
const char *topic_log_setting(const struct topic *tp, const struct broker *br, const char *broker_key);
/* The broker's own rate, from ZooKeeper or else from the broker. `br` may be NULL. *value NULL: not set. False: unknown. */
bool broker_own_rate(const struct broker *br, const char *key, const char **value);
/* Its delete.topic.enable, which counts where the controller is: 1 true, 0 false, -1 unknown. */
int8_t broker_may_delete(const struct broker *br);
/* `tp` exists and is that topic; or exists and is known to be another one. */
static inline bool topic_is(const struct topic *tp, const struct identity *id) { return tp && identity_same(&tp->identity, id); }
static inline bool topic_replaces(const struct topic *tp, const struct identity *id) { return tp && identity_differs(&tp->identity, id); }
/* Which replicas are being added and removed is known. */
bool topic_moves_are_known(const struct cluster *cl, const struct topic *tp);
/* The reassignment in the controller's last list, or NULL. */
const struct assignment *cluster_listed_move(const struct cluster *cl, const char *topic, int32_t partition);
/* Brokers reported the assignment, or the state of `pt` (NULL: of any partition). For the field `from`. */
bool topic_is_from_brokers(const struct topic *tp, const struct partition *pt);
/* The assignment or a state is from brokers, and only fills in until ZooKeeper answers. */
bool topic_is_provisional(const struct cluster *cl, const struct topic *tp);
/* The config's znode can't be read. A login that may not ask brokers for the config is no fault of the topic. */
bool topic_config_is_broken(const struct topic *tp);
/* `tp` may be NULL. */
const struct partition *topic_partition_find(const struct topic *tp, int32_t id);
const struct partition *cluster_partition_find(const struct cluster *cl, const char *topic, int32_t id);

/* A topic that isn't in `topics` doesn't exist. Metadata omits forbidden and queued topics, so only ZooKeeper shows this. */
bool cluster_lists_all_topics(const struct cluster *cl);

/* Why no broker can be read, or NULL. */
const char *cluster_connect_error(const struct cluster *cl);

/* -1: unknown. */
int32_t cluster_controller_epoch(const struct cluster *cl);
/* Whether the list of queued deletions was read. *why (may be NULL) says why it is unreadable. */
enum know cluster_deletion_queue(const struct cluster *cl, const char **why);
/* The list of brokers was read, or is known not to be there: who is not in it is down. */
bool cluster_brokers_are_known(const struct cluster *cl);
/* Registered now, as far as is known: KNOW_PRESENT, KNOW_ABSENT, or KNOW_UNKNOWN. The list decides (none: nobody is);
 * without knowing it, a broker can only be known to be up, by its own registration. */
enum know cluster_broker_alive(const struct cluster *cl, int32_t id);

/* The broker that /controller names doesn't work as controller: its own metadata names another one, or none. That was so in two answers in a
 * row, as a controller updates its own metadata a moment after its election. */
bool cluster_controller_is_denied(const struct cluster *cl);
/* In ZooKeeper mode: the controller's broker answers, but the controller's own queue stands still. */
bool cluster_controller_hangs(const struct cluster *cl);

/* Whether the broker accepts connections and answers. KNOW_ABSENT: the connection fails, or a request has had no answer for too long.
 * KNOW_UNKNOWN: kafops hasn't connected yet. Only a poll to each broker, such as ASK_DISKS or ASK_SETTINGS, connects to all. */
enum know cluster_broker_accepts(const struct broker *br);
/* Registered, and its connection fails or a request has had no answer for too long, while other brokers answer. */
bool cluster_broker_is_silent(const struct cluster *cl, const struct broker *br);
/* False: the size names a broker or a log dir that is known not to exist. */
bool cluster_may_use_size(const struct cluster *cl, const struct dir_size *size);
/* The broker has stopped without replicas, and the cluster keeps no trace of it. So a new look wouldn't miss it. */
bool cluster_broker_has_left(const struct cluster *cl, const struct broker *br);
/* Counts the brokers that are up or down, without those that have left. */
size_t cluster_brokers_expected(const struct cluster *cl);
/* A broker is down, doesn't answer, or has an offline log dir. */
bool cluster_has_failed_broker(const struct cluster *cl);
/* The controller has just resigned although all brokers work, so another one is about to take over. */
bool cluster_is_electing(const struct cluster *cl);
/* kafops has no descriptor left for a connection to so many brokers. */
size_t cluster_brokers_over_file_limit(const struct cluster *cl);
/* A mapped address may lead to another broker, and kafops can't check that. */
bool cluster_has_unchecked_map(const struct cluster *cl);

bool brokers_share_address(const struct broker *a, const struct broker *b);
/* On KRaft, a broker that is down stays registered. Unknown before Kafka 4.0. */
enum know cluster_broker_registered(const struct cluster *cl, int32_t id);

/* Replicas on the disks of `br` that are assigned to `other` and not to it. */
uint32_t cluster_replicas_held_for(const struct cluster *cl, const struct broker *br, int32_t other);
/* The broker that is up and has what a broker that is down had: its address, or most of its replicas on its disks though they are assigned
 * to the other. So it lost its id (meta.properties) and registered under a new one. NULL: none. */
const struct broker *cluster_broker_returned_as(const struct cluster *cl, const struct broker *down);

/* How many are known to be registered. */
size_t cluster_brokers_up(const struct cluster *cl);

/* The setting min.insync.replicas: the override, else what the leader's broker says. -1 unknown. */
int32_t cluster_min_isr(const struct cluster *cl, const struct topic *tp, const struct partition *pt);
/*
 * The in-sync replicas that `leader` needs for a list of `n_replicas`, including those that a move adds or removes. -1 unknown.
 * A leader of unknown version counts as one that doesn't cap the setting.
 */
int32_t cluster_min_isr_in_force(const struct cluster *cl, const struct topic *tp, int32_t leader, int32_t n_replicas);
/* unclean.leader.election.enable is known to be on for this partition. */
bool cluster_elects_uncleanly(const struct cluster *cl, const struct topic *tp, const struct partition *pt);
/* The broker's log dirs are known (now or before), and if the replica isn't in them, it can't lie in one that is offline: nothing is listed of those. */
bool cluster_replica_is_sized(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition);
/* So of every replica that the topic is assigned: its size is the sum of them all. */
bool cluster_size_is_whole(const struct cluster *cl, const struct topic *tp);
/* Whether replicas of that name in a log dir are orphans can be said: ZooKeeper's lists were read, and the topic's node where there is one
 * (metadata may not know what is being added). */
bool cluster_owner_is_known(const struct cluster *cl, const char *topic);
/* A replica in a broker's log dirs; NULL when that is not known or it isn't there (*is_known tells them apart, may be NULL). */
const struct disk_replica *cluster_disk_replica(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition,
	bool is_future, bool *is_known);
/* The size of a replica, without its future copy. -1: unknown. */
int64_t cluster_replica_size(
	const struct cluster *cl, int32_t broker, const char *topic, int32_t partition);
/* The path of that replica's log dir, or NULL. */
const char *cluster_replica_dir(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition, bool is_future);

/* Every topic's assignment was read: totals of partitions and replicas, and a broker's, are whole. */
bool cluster_assignments_are_whole(const struct cluster *cl);
/* And every partition's state: so are counts of leaders and by verdict, but for verdicts that are open (health_doubts). */
bool cluster_counts_are_whole(const struct cluster *cl);

/* How long ago ZooKeeper wrote `at`. A clock that is known to be ahead doesn't make it older. */
dur_ms cluster_age(const struct cluster *cl, wall_ms at, wall_ms now);
/* Not only this host's clock says that `at` is `age` old: the clocks were compared, or a later write shows it. */
bool cluster_confirms_age(const struct cluster *cl, wall_ms at, dur_ms age);
/* "This host's clock is 10m ahead of ZooKeeper's.", or "" if no difference is known. */
enum { CLOCK_TEXT_MAX = 96 };
const char *cluster_clock_text(const struct cluster *cl, char out[CLOCK_TEXT_MAX]);

/* The topic's id was replaced, and a broker that has the former id has not started since. It refuses every new leader or ISR. */
bool cluster_topic_id_differs(const struct cluster *cl, const struct topic *tp);
/* The broker has the replica's log but doesn't use it (offset lag -1). That is normal after its start, so false then. */
bool cluster_replica_is_refused(const struct cluster *cl, int32_t broker, const char *topic, int32_t partition);
/* auto.create.topics.enable of the brokers that are up: KNOW_PRESENT on any, KNOW_ABSENT off on all, else KNOW_UNKNOWN. */
enum know cluster_auto_creates(const struct cluster *cl);

/*
 * Answers of brokers from this time on are expected to differ only in sizes: the cluster is healthy,
 * nothing moves, and brokers agree with ZooKeeper. {0}: the cluster isn't quiet.
 */
mono_ms cluster_quiet_from(const struct cluster *cl);

/* A KRaft controller owns the cluster. /migration exists before and after that, so it counts only if /controller is unknown. */
bool cluster_in_migration(const struct cluster *cl);
/* /migration shows that a KRaft controller has copied the metadata, now or before a rollback. */
bool cluster_migration_has_begun(const struct cluster *cl);
/* Without ZooKeeper, the brokers only show that they are set up for a migration. Once it has begun, Metadata names any broker as the controller. */
bool cluster_controller_may_be_random(const struct cluster *cl);
/* A KRaft controller owns a cluster in ZooKeeper mode, or may own it. */
bool cluster_may_be_migrating(const struct cluster *cl);
/* A KRaft controller has taken over, and a broker runs without ZooKeeper, or none is registered there. */
bool cluster_has_left_zookeeper(const struct cluster *cl);

#endif
