/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Decodes znode payloads of every version we meet into typed structs, and says
 * what it did not understand.
 *
 * The rule is Kafka's own decoder (kafka.zk.ZkData and kafka.cluster.EndPoint,
 * 1.1 to 3.9): what it accepts is accepted, by key and whatever the order;
 * unknown keys are tolerated, and so is what stands behind the closing bracket;
 * what it would choke on is an error that names the field, what was expected
 * and what stood there. Bounds: core/cluster/types/ids.h.
 * On failure `out` holds nothing to free. A successful struct is freed by its _fini.
 * Thread: any (pure); called from the adapter's thread.
 */
#ifndef CORE_ZOOKEEPER_ZKDATA_H
#define CORE_ZOOKEEPER_ZKDATA_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/types/broker_info.h"
#include "core/cluster/types/config.h"
#include "core/cluster/types/ids.h"

struct err;

/* What ZooKeeper says beside the data; times are the server's wall clock. */
struct znode_stat {
	int64_t czxid, mzxid;
	wall_ms ctime, mtime;
	int32_t version, cversion;
	int32_t n_children;      /* -1 unknown: a trace of before this was kept */
	int64_t ephemeral_owner; /* session id, 0 when persistent */
	int64_t pzxid;           /* of the last change of its list of children; 0 in a trace */
};

/* /brokers/ids/N, JSON versions 1 to 5. Versions above 5 are read as 5.
 * See doc/kafka-in-zookeeper.md#broker-registration. */
bool zk_broker_decode(const char *data, size_t n, struct broker_info *out, struct err *err) __attribute__((warn_unused_result));

/* /brokers/topics/T, JSON versions 1 to 3 (doc/kafka-in-zookeeper.md#topic-node).
 * The version is never looked at;
 * missing adding/removing = empty, missing topic_id = none, missing partitions = no partitions.
 * Broker ids that stand as strings are read as the numbers they spell and noted in `quoted_ids` (they
 * break the next controller election: doc/kafka-in-zookeeper.md#reassignment-node). */
struct zk_topic {
	int32_t json_version; /* 0 when missing */
	char *topic_id;       /* NULL when none; as it stands */
	struct assignment *parts; /* sorted by partition */
	size_t n_parts;
	bool quoted_ids;
	int32_t negative_partition; /* one that is left out of `parts`; 0: none */
};
bool zk_topic_decode(const char *data, size_t n, struct zk_topic *out, struct err *err) __attribute__((warn_unused_result));
void zk_topic_fini(struct zk_topic *t);

/*
 * Of a topic, state or preferred election node that could not be decoded: the next controller can't start, and neither can those after it. Kafka's decoders ignore
 * what isn't JSON, and throw on empty data and on JSON of other types (run on 2.8.2). `why` is what the decoder here said.
 */
bool zk_stops_controllers(const char *data, size_t n, const struct err *why);

/* /brokers/topics/T/partitions/P/state (doc/kafka-in-zookeeper.md#state-node). */
struct zk_state {
	int32_t leader;           /* BROKER_NONE when none */
	int32_t leader_epoch;
	int32_t controller_epoch; /* of the last writer */
	bool recovering;          /* leader_recovery_state 1: after an unclean election, 3.2+ */
	struct ids isr;
};
bool zk_state_decode(const char *data, size_t n, struct zk_state *out, struct err *err) __attribute__((warn_unused_result));
void zk_state_fini(struct zk_state *s);

/* /controller, JSON versions 1 and 2 (doc/kafka-in-zookeeper.md#controller). */
struct zk_controller {
	int32_t broker;
	int64_t kraft_epoch; /* -1 when missing: a ZooKeeper controller */
};
bool zk_controller_decode(const char *data, size_t n, struct zk_controller *out, struct err *err) __attribute__((warn_unused_result));

/* /controller_epoch: decimal text, not JSON. */
bool zk_controller_epoch_decode(const char *data, size_t n, int32_t *out, struct err *err) __attribute__((warn_unused_result));

/* /cluster/id; `*out` is the caller's to mem_free. */
bool zk_cluster_id_decode(const char *data, size_t n, char **out, struct err *err) __attribute__((warn_unused_result));

/* /config/topics/T, /config/brokers/N: the settings, sorted by key. No data, and a "config" that is missing or no
 * object, is no overrides, as in Kafka; the version is never looked at. Broken JSON is an error here.
 * One value that isn't a string makes the whole node unreadable for Kafka (ConfigEntityZNode.decode throws). Decoding succeeds then,
 * without any setting, and `bad_key` names the setting to correct: an event with it is KNOW_UNREADABLE. */
bool zk_config_decode(const char *data, size_t n, struct kafka_config *out, struct err *err) __attribute__((warn_unused_result));
/* For /config/brokers/N: also masks every setting that Kafka doesn't define. */
bool zk_broker_config_decode(const char *data, size_t n, struct kafka_config *out, struct err *err)
	__attribute__((warn_unused_result));
enum zk_entity { ZK_ENTITY_TOPIC, ZK_ENTITY_BROKER };
/* How a setting may be kept and shown: "***" for a secret (static), else `value`. Decoded settings are so already. */
const char *zk_setting_shown(enum zk_entity entity, const char *key, const char *value);
/* The bytes of such a node for a recording: the version and the settings, secrets masked; mem_free it. NULL when it isn't JSON. */
char *zk_config_masked(enum zk_entity entity, const char *data, size_t n);

/* /admin/reassign_partitions (doc/kafka-in-zookeeper.md#reassignment-node).
 * Decoding succeeds for every payload: `shape` says what the
 * controller makes of it and `why` is a sentence about it when it isn't ZK_REASSIGN_OK. */
enum zk_reassign_shape {
	ZK_REASSIGN_OK = 0,
	ZK_REASSIGN_EMPTY,         /* [] or {} as partitions, empty data: nothing starts, the node lingers */
	ZK_REASSIGN_IGNORED,       /* not JSON, wrong types or an unknown extra field voids the whole node */
	ZK_REASSIGN_NO_LIST,       /* poison: no partitions list; API 45 hangs, the next election loops */
	ZK_REASSIGN_QUOTED_IDS     /* poison: broker ids as strings */
};
struct zk_move {
	char *topic;
	int32_t partition;
	struct ids replicas;
};
struct zk_reassign {
	enum zk_reassign_shape shape;
	char why[160];
	struct zk_move *v;
	size_t n;
};
void zk_reassign_decode(const char *data, size_t n, struct zk_reassign *out);
void zk_reassign_fini(struct zk_reassign *r);

/* /admin/preferred_replica_election: true when a controller can read it. Of what it says nothing is kept. */
bool zk_election_check(const char *data, size_t n, struct err *err) __attribute__((warn_unused_result));

/* /feature, versions 1 and 2. Another version is an error. */
struct zk_feature {
	int32_t json_version;
	bool enabled;
	size_t n_features;
};
bool zk_feature_decode(const char *data, size_t n, struct zk_feature *out, struct err *err) __attribute__((warn_unused_result));

/* /migration, version 0. Another version is an error. */
struct zk_migration {
	int32_t kraft_controller_id;
	int32_t kraft_controller_epoch;
	int64_t kraft_offset; /* -1: the controller waits for the brokers, and has copied nothing */
};
bool zk_migration_decode(const char *data, size_t n, struct zk_migration *out, struct err *err) __attribute__((warn_unused_result));

#endif
