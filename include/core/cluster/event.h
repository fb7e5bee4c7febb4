/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Every fact an adapter can report, as one tagged struct with a single owner:
 * who holds it frees it or hands it on. Adapters decode; the model never sees
 * bytes. Decoding (event_from_znode, event_from_children) is pure and is called from the adapter's thread.
 *
 * What brokers answer becomes an event in io (io/polls/read), since it takes wire's codecs.
 *
 * An event says in `know` what was found:
 *   KNOW_PRESENT     the payload is in `u`
 *   KNOW_ABSENT      the node is not there
 *   KNOW_UNREADABLE  it is there and `why` says why it could not be read (bad JSON, no permission, ...); a config
 *                    with a value that isn't a string has u.config.bad_key, too
 */
#ifndef CORE_CLUSTER_EVENT_H
#define CORE_CLUSTER_EVENT_H

#include <stddef.h>
#include <stdint.h>

#include "base/strset.h"
#include "core/cluster/config_answers.h"
#include "core/cluster/eligible.h"
#include "core/cluster/freshness.h"
#include "core/cluster/offsets.h"
#include "core/cluster/polls.h"
#include "core/cluster/quorum.h"
#include "core/cluster/traffic_answer.h"
#include "core/cluster/types/features.h"
#include "core/cluster/types/ids.h"
#include "core/cluster/types/step.h"
#include "core/zookeeper/zkdata.h"

struct disks;
struct metadata_answer;
struct outcome;
struct zk_consumers;

enum event_kind {
	EV_CONN,             /* u.conn */
	EV_PROGRESS,         /* u.progress: first reading of this epoch goes on */
	EV_LOADED,           /* all that was to be read at the start of this epoch has been read */
	EV_BROKER_IDS,       /* u.list: children of /brokers/ids; names that are no ids are left out */
	EV_BROKER,           /* id; u.broker */
	EV_TOPICS,           /* u.list: children of /brokers/topics */
	EV_TOPIC,            /* name; u.topic */
	EV_STATE,            /* name, id; u.state */
	EV_CONTROLLER,       /* u.controller */
	EV_CONTROLLER_EPOCH, /* u.number */
	EV_CLUSTER_ID,       /* u.text */
	EV_DELETE_TOPICS,    /* u.list: children of /admin/delete_topics */
	EV_MARKER,           /* name; stat alone: a child of /admin/delete_topics (its data means nothing) */
	EV_REASSIGN,         /* u.reassign */
	EV_ELECTION,         /* no data: only whether controllers can read /admin/preferred_replica_election (stops_controllers) */
	EV_CONFIG_TOPICS,    /* u.list */
	EV_TOPIC_CONFIG,     /* name; u.config */
	EV_CONFIG_BROKERS,   /* u.list */
	EV_BROKER_CONFIG,    /* name ("3" or "<default>"); u.config */
	EV_CONFIG_CHANGES,   /* u.list: only counted */
	EV_FEATURE,          /* u.feature */
	EV_MIGRATION,        /* u.migration */
	EV_ROOT,             /* the chroot: present or absent; `name` is the first node of it that is missing. Where no Kafka cluster is there, but
	                      * one is near, `why` says so: "There is one at /kafka-prod." */
	EV_CONSUMERS,        /* u.consumers: the answer to zk_read_consumers. The session takes it, and no trace holds it */
	/* What brokers say; source is SOURCE_BROKERS, epoch 0. */
	EV_LINK,             /* id: the broker, BROKER_NONE for a bootstrap server; u.link */
#define POLL(id, type, event, ...) event, /* id: the broker that answered */
#include "core/cluster/reads.def"
	EV_BROKERS_ASKED,    /* each of what was to be asked at first was answered or given up. Unreadable: no broker could be reached */
	EV_TRAFFIC,          /* id: the broker, if any; u.traffic, also without an answer */
	EV_OUTCOME           /* u.outcome: what came of a request that changes the cluster. For the gate, and for a requested deletion. No trace holds it */
};

/* In EV_BROKER_SETTINGS, rates are listed only if they are set on the broker itself. Up to 2.5.0 their value is hidden. */
#define SETTING_HIDDEN "(hidden)"
/* A made-up setting of a broker, hidden too. core/run/throttling/barrier.c sets and deletes it. */
#define SETTING_BARRIER "kafops.barrier"

enum link_state { LINK_NONE = 0, LINK_CONNECTING, LINK_UP, LINK_FAILED };

/* Where --map-address leads, by the last check. A lost connection leaves the result as it is. */
enum link_map {
	LINK_UNMAPPED = 0,
	LINK_MAP_PENDING,   /* the first attempt to connect is in progress */
	LINK_MAP_UNREACHED, /* no attempt has come as far as the check */
	LINK_MAP_RIGHT,     /* to this broker; for a bootstrap server, to this cluster */
	LINK_MAP_UNCHECKED, /* to this cluster, but the broker's id can't be checked */
	LINK_MAP_WRONG      /* to another broker or cluster, as link_info.error says */
};

/* The connection to one broker as the adapter sees it. */
struct link_info {
	uint8_t state;           /* enum link_state; LINK_FAILED: tried again after a while */
	uint8_t map;             /* enum link_map */
	int32_t tries;           /* attempts since it was last up */
	mono_ms last_answer;     /* {0} when there was none */
	dur_ms latency;          /* of the last answer, -1 unknown */
	int32_t least_version;   /* of Kafka, by the levels and APIs that the broker offers (KAFKA_VERSION); 0 unknown */
	uint8_t release_match;   /* enum release_match, of least_version */
	int16_t metadata_level;  /* the highest metadata.version that it supports; 0: none, or unknown */
	bool is_kraft;           /* by the same APIs; false if unknown */
	bool lacks_config_api;   /* it offers no IncrementalAlterConfigs; false unless LINK_UP, and in a replay */
	bool lacks_fixed_expiry; /* its OffsetCommit takes no retention time; false in the same cases */
	bool is_other_server;    /* its requests show that it isn't Apache Kafka; false unless LINK_UP */
	bool is_migrating;       /* it is set up for a migration to KRaft; false unless LINK_UP, and in a replay */
	bool keeps_offsets;      /* it offers no OffsetDelete; false in the same cases */
	bool has_cordons;        /* its DescribeLogDirs reports them; false in the same cases */
	bool is_plain;           /* without TLS and login; false in a replay */
	uint8_t step;            /* enum link_step: where `error` happened; without one, the step in progress */
	bool is_held;            /* kafops itself stopped at `step`: `error` is the refused login of another connection */
	char address[160];       /* "kafka3.example:9093" */
	uint16_t causes;         /* of `error`: bits of enum err_cause */
	uint8_t reason_at;       /* where `error` goes on after this link's address; 0 if it names none. A wrong map: at the local side */
	bool has_via;            /* the address in `error` also names a mapped address or the proxy */
	char error[LINK_ERROR_MAX]; /* last error, a sentence; "" when none. Of LINK_UP: what has had no answer for too long */
};

enum { LINK_FAST_MS = 1000, LINK_SLOW_MS = 3000 }; /* of link_info.latency */

/* A reassignment that the controller has under way (ListPartitionReassignments). */
struct reassigning {
	char *topic;
	struct assignment as; /* replicas hold both others */
};
struct reassigning_list {    /* sorted by topic, partition */
	struct reassigning *v;
	size_t n;
	dur_ms round_trip;       /* from the request to the answer; 0 in a trace */
};
void reassigning_list_fini(struct reassigning_list *l);

/* Whether topics exist, are queued for deletion or are gone, as the controller answers. */
struct queue_answer {
	struct queue_entry {
		char *topic;
		uint8_t state;       /* enum queue_state */
	} *v;
	size_t n;
	dur_ms round_trip;       /* 0 in a trace */
};
void queue_answer_fini(struct queue_answer *answer);

enum conn_state {
	CONN_STARTING = 0,   /* nothing tried yet */
	CONN_CONNECTING,     /* no session: `server`, `error`, `tries` say what is being tried */
	CONN_UP,             /* a session; reading or live */
	CONN_CLOSED          /* we closed it */
};

enum conn_loss { CONN_LOSS_NONE = 0, CONN_LOSS_DROPPED, CONN_LOSS_EXPIRED, CONN_LOSS_AUTH };

/* Why an attempt to connect to ZooKeeper failed. */
enum conn_cause {
	CONN_CAUSE_OTHER = 0,
	CONN_CAUSE_NAME,          /* a host name doesn't resolve */
	CONN_CAUSE_REFUSED,       /* nothing listens on the port */
	CONN_CAUSE_UNREACHABLE,
	CONN_CAUSE_OTHER_SERVICE, /* the port accepts connections, but ZooKeeper doesn't answer there */
	CONN_CAUSE_CLOSED,        /* by the server */
	CONN_CAUSES
};

/* The ZooKeeper session as the adapter sees it. */
struct conn_info {
	uint8_t state;           /* enum conn_state */
	uint8_t loss;            /* enum conn_loss: how the session before this one was lost */
	uint8_t cause;           /* enum conn_cause, of `error` */
	uint8_t step;            /* enum link_step, of the last attempt through the relay; not in traces */
	bool has_tls, has_sasl;  /* as configured; not in traces */
	bool readonly_server;    /* the server is cut off from its quorum: data may be old */
	bool is_refused;         /* by every server of the list, for a second or longer, or for want of a login: a batch command need not wait */
	int32_t tries;           /* attempts since the last session */
	mono_ms last_answer;     /* last answer of any kind, {0} when there was none */
	dur_ms latency;          /* of the last probe, -1 when unknown */
	dur_ms session_timeout;  /* as negotiated, 0 when no session */
	int64_t session_id;      /* 0 when no session */
	char server[160];        /* "zk2.example:2181" (with the name as given), "" when none yet */
	char chroot[512];        /* "/kafka"; "" none, or not recorded */
	char error[320];         /* last error: "refused", "name does not resolve", "" when none */
};

/* The bytes behind an event, kept only while a trace is recorded. */
enum raw_kind { RAW_DATA, RAW_CHILDREN, RAW_ANSWER };
struct event_raw {
	uint8_t kind;        /* enum raw_kind */
	char *path;          /* of the znode; NULL for an answer */
	int32_t rc;          /* enum znode_rc */
	char *data;          /* NULL when none; of an answer the body, as the codec takes it */
	size_t len;
	char **children;     /* of RAW_CHILDREN */
	size_t n_children;
	int16_t api, version; /* of an answer: Kafka's key and the version spoken */
	bool is_alone;       /* of an answer: kafops had no ZooKeeper */
	bool is_all;         /* of an answer to Metadata: all topics were asked for */
};

enum znode_rc { ZNODE_OK = 0, ZNODE_ABSENT, ZNODE_NO_PERMISSION, ZNODE_FAILED };

/* The `why` of a list of moves that stays in the controller's queue. Traces have this text, so it must not change. */
#define CONTROLLER_HANGS_TEXT "the controller doesn't answer, and changes no partition"

/* Without ZooKeeper: what a failed poll says about the freshness of all data. */
enum doubt {
	DOUBT_NONE,
	DOUBT_ZOOKEEPER,  /* a request that needs ZooKeeper on the broker is overdue */
	DOUBT_CONTROLLER, /* no controller answers */
	DOUBT_NOT_SENT    /* nothing, because kafops couldn't record the request, or reach a broker with it */
};

struct event {
	uint32_t magic;
	uint8_t kind;        /* enum event_kind */
	uint8_t source;      /* enum source */
	uint8_t know;        /* enum know */
	uint8_t doubt;       /* enum doubt */
	uint16_t round_trip; /* as in struct fact */
	uint32_t epoch;      /* of the connection; starts at 1 */
	mono_ms seen;
	wall_ms seen_wall;
	mono_ms quiet_since; /* EV_APPLIED: the log has had only ticks since then; {0}: unknown */
	mono_ms reached;     /* EV_APPLIED: a broker had reported this offset by then; {0}: unknown */
	bool is_overtaken;   /* EV_APPLIED: another broker has reported a higher offset */
	struct features *features; /* EV_APPLIED, and the first EV_LINK of a connection that is up; NULL: none */
	struct confirmation confirmation; /* in each event of the kafka thread */
	int32_t id;          /* broker or partition, -1 when none */
	char *name;          /* topic or entity, NULL when none */
	char *why;           /* when unreadable */
	bool is_forbidden;   /* as in struct fact */
	bool stops_controllers; /* unreadable for Kafka, too, and no controller can start with it (zk_stops_controllers) */
	struct znode_stat stat;
	union {
		struct conn_info *conn;
		struct { uint32_t done, total; } progress;
		struct strset list;
		struct broker_info broker;
		struct zk_topic topic;
		struct zk_state state;
		struct zk_controller controller;
		int64_t number;
		char *text;
		struct zk_reassign reassign;
		struct zk_consumers *consumers;
		struct kafka_config config;
		struct zk_feature feature;
		struct zk_migration migration;
		struct link_info *link;
		struct metadata_answer *metadata; /* sorted (metadata_sort) */
		struct disks *disks;
		struct broker_settings settings;
		struct broker_description description;
		struct topic_configs topic_configs;
		struct reassigning_list reassigning; /* absent: the controller is too old to say */
		struct queue_answer queue;
		struct eligible_list eligible;
		struct offset_list offsets;
		struct quorum quorum;
		struct outcome *outcome;
		struct traffic_answer *traffic;
	} u;
	struct event_raw *raw;
	struct event *next;  /* link of whoever holds it */
};

/* Empties it. */

struct event *event_new(enum event_kind kind, uint32_t epoch, mono_ms seen, wall_ms wall);
/* Of the brokers: one of EV_LINK and what follows it. With `why` (copied) it is unreadable and has no payload. */
struct event *event_of_broker(enum event_kind kind, int32_t broker, const char *why, mono_ms seen, wall_ms wall);
struct event *event_link(int32_t broker, const struct link_info *info, mono_ms seen, wall_ms wall); /* copies *info */
struct event *event_outcome(struct outcome *oc, mono_ms seen, wall_ms wall); /* takes `oc`; source is SOURCE_NONE, epoch 0 */
struct event *event_traffic(enum traffic_kind kind, int32_t broker, const char *why, mono_ms seen, wall_ms wall); /* as event_of_broker */
void event_free(struct event **pp);

/* A connection event; copies *info. */
struct event *event_conn(uint32_t epoch, mono_ms seen, wall_ms wall, const struct conn_info *info);

/*
 * The event of one read of a data node. `path` is Kafka's (no chroot). `data` may be NULL (null data is
 * empty data). `stat` may be NULL unless rc is ZNODE_OK. NULL when the path is none of ours.
 * `rc_text` names a failure other than absence, e.g. "no permission to read it".
 */
struct event *event_from_znode(const char *path, enum znode_rc rc, const char *rc_text,
	const char *data, size_t len, const struct znode_stat *stat,
	uint32_t epoch, mono_ms seen, wall_ms wall);

/* The same for a list of children; copies the names it takes. */
struct event *event_from_children(const char *path, enum znode_rc rc, const char *rc_text,
	const char *const *names, size_t n, const struct znode_stat *stat,
	uint32_t epoch, mono_ms seen, wall_ms wall);

/* Attaches a copy of the bytes, for a trace; of a config with its secrets masked. Give data or children, as the path is. */
void event_keep_raw(struct event *ev, const char *path, enum znode_rc rc, const char *data, size_t len,
	const char *const *children, size_t n_children);

/* The same for an answer's body. */
void event_keep_answer(struct event *ev, int16_t api, int16_t version, bool is_all, const void *body, size_t n);

#endif
