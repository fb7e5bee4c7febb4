/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Broker, topic and partition identities, their bounds, and the small types all
 * of core shares: what is known of a fact, where from, and a list of ids.
 * Thread: any (pure).
 */
#ifndef CORE_CLUSTER_TYPES_IDS_H
#define CORE_CLUSTER_TYPES_IDS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

struct arena;
struct strbuf;

enum {
	BROKER_NONE = -1,              /* LeaderAndIsr.NoLeader */
	TOPIC_NAME_MAX = 249,          /* Kafka's Topic.validate; what ZooKeeper holds may be longer */
	ZNODE_NAME_MAX = 1024,         /* longer child names are skipped and logged */
	REPLICAS_MAX = 4096,           /* per partition, bound on input */
	PARTITIONS_MAX = 1000000       /* per topic, bound on input */
};

/* "Not yet known", "known to be absent" and "could not be read" are three values. */
enum know { KNOW_UNKNOWN = 0, KNOW_ABSENT, KNOW_PRESENT, KNOW_UNREADABLE };

/* Who said it: znodes, or brokers by the Kafka protocol. */
enum source { SOURCE_NONE = 0, SOURCE_ZOOKEEPER, SOURCE_BROKERS };

/* What stands behind a value: source, connection epoch and time of the last answer. */
struct fact {
	uint8_t know;      /* enum know */
	unsigned source : 7;   /* enum source */
	bool is_forbidden : 1; /* unreadable because the login lacks a right */
	uint16_t round_trip; /* brokers: milliseconds from the request to `seen`, up to UINT16_MAX */
	uint32_t epoch;    /* ZooKeeper: of the connection; older than the cluster's: not yet read again. Brokers: 0 */
	mono_ms seen;
};

/* Since when a verdict holds: exact where it was seen to begin; found so, at least since the last write of what decides it (or,
 * where a leader's broker is down, since that was noticed). It stays while the verdict does, as
 * far as every write was seen. {0} while it doesn't hold. */
struct since {
	wall_ms at;
	bool exact;
};

/* It was read: the value is there, or is known not to be. */
static inline bool fact_is_known(const struct fact *fa) { return fa->know == KNOW_PRESENT || fa->know == KNOW_ABSENT; }

/* The reason that stands beside a fact that can't be read (node.why and the like), for a sentence. */
static inline const char *why_text(const char *why) { return why ? why : "no reason given"; }

/* A list of broker ids in Kafka's order. Owner frees with ids_fini. */
struct ids {
	int32_t *v;        /* NULL when n is 0 */
	uint32_t n;
};

void ids_fini(struct ids *l);
void ids_push(struct ids *l, int32_t id);
/* The same, unless it is there. */
void ids_add(struct ids *l, int32_t id);
/* Upwards. */
void ids_sort(struct ids *l);
bool ids_has(const int32_t *v, size_t n, int32_t id);
/* The order counts. */
bool ids_same(const int32_t *a, size_t n_a, const int32_t *b, size_t n_b);
/* For ISRs, which the controller and the leaders write in any order. */
bool ids_same_set(const int32_t *a, size_t n_a, const int32_t *b, size_t n_b);
/* "3,7,9", as a replica list is typed. */
const char *ids_text(const int32_t *v, size_t n, struct arena *ar);
/* "3, 7, 9"; of more than `most` "1, 2, 3, 4 and 5 more". */
void ids_put(struct strbuf *out, const struct ids *l, uint32_t most);
const char *ids_listed(const struct ids *l, uint32_t most, struct arena *ar);
/* Orders ids upwards, for qsort and bsearch. */
int ids_cmp(const void *a, const void *b);

/* A partition's replicas. During a reassignment, `replicas` also has those of the other two. */
struct assignment {
	int32_t partition;
	struct ids replicas, adding, removing;
};
void assignment_fini(struct assignment *as);

/* Kafka's internal set, by literal name (Topic.INTERNAL_TOPICS; 3.9 adds
 * __share_group_state, __remote_log_metadata). A leading "__" alone does not make a topic internal. */
bool topic_is_internal(const char *name);
extern const char *const internal_topics[]; /* NULL-terminated */

/* Kafka takes it as a topic's name (Topic.validate). ZooKeeper takes more. */
bool topic_name_is_legal(const char *name);

/* Orders names as bytes. */
int topic_name_cmp(const char *a, const char *b);

/* Where `name` stands among n that are sorted so, or would (`is_there` may be NULL); `at` gives the name at an index. */
size_t names_place(const void *list, size_t n, const char *(*at)(const void *list, size_t i), const char *name, bool *is_there);

#endif
