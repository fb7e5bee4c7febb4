/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Predicts stray folders. In KRaft mode, a broker or log dir that is down misses the removal of its
 * replicas. From Kafka 3.7 on, the broker later renames their folders to NAME-stray and never
 * deletes them. No API lists these folders, so kafops can only expect them. Pure.
 */
#ifndef CORE_STRAYS_STRAYS_H
#define CORE_STRAYS_STRAYS_H

#include "base/json.h"
#include "core/cluster/cluster.h"

struct arena;

#define STRAYS_UNSEEN "Stray folders are expected, not seen: Kafka doesn't report them."

enum stray_cause {
	STRAY_NONE,
	STRAY_BROKER_DOWN,
	STRAY_BROKER_SILENT, /* a killed broker isn't fenced for some seconds */
	STRAY_DIR_OFFLINE,
	STRAY_CAUSES
};

/* One replica that would stay behind. */
struct stray {
	enum stray_cause cause;
	int32_t partition, broker;
	const char *dir; /* NULL: unknown */
	int64_t bytes;   /* when last seen; -1: never */
};

/* The strays on one broker, or in one offline log dir. */
struct stray_place {
	enum stray_cause cause;
	int32_t broker;
	const char *dir; /* the offline log dir; else, or if unknown, NULL */
	int64_t bytes;   /* -1: the size of a copy is unknown */
	int32_t *partitions;
	size_t n;
	const char *advice, *command; /* set by strays_advise; no command while it can't help */
};

struct strays {
	struct stray_place *v; /* sorted by broker */
	size_t n;
};

/* As kafops-output(5) has it: "broker-down". */
const char *stray_cause_name(enum stray_cause cause);
/* What a removal of this replica would leave now. STRAY_NONE: nothing. Borrows from `cl`. */
struct stray stray_of(const struct cluster *cl, const struct topic *tp, const struct partition *pt,
	int32_t broker);
/* The broker is down and known to be unregistered, so its strays no longer matter. */
bool cluster_broker_is_unregistered(const struct cluster *cl, int32_t id);
/* Some broker or log dir is down, and would keep strays. */
bool strays_are_possible(const struct cluster *cl);

/* `ar` owns all that these add. STRAY_NONE adds nothing, and `tp` may be NULL. */
void strays_add(struct strays *strays, struct arena *ar, struct stray stray);
void strays_add_topic(
	struct strays *strays, struct arena *ar, const struct cluster *cl, const struct topic *tp);
/* Says how to remove the strays of a topic, by the brokers' present state. */
void strays_advise(struct strays *strays, struct arena *ar, const struct cluster *cl,
	const char *topic, const char *topic_id);
/* Compares the results of two calls of strays_advise for one deletion. */
bool strays_same(const struct strays *a, const struct strays *b);

/* "3 copies (1.2 GiB) on broker 2" */
const char *stray_place_text(struct arena *ar, const struct stray_place *place);
/* Before a change: "Broker 2 is down, so 3 copies (1.2 GiB) will stay ..." */
const char *stray_warning(struct arena *ar, const struct stray_place *place);
json_t *strays_json(const struct strays *strays);

#endif
