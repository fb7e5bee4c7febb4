/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers' defaults for topics, and which differences between them hurt a topic. Pure. */
#ifndef CORE_CONFIGS_DEFAULTS_H
#define CORE_CONFIGS_DEFAULTS_H

#include "core/cluster/cluster.h"

enum default_id {
#define DEFAULT(id, ...) DEFAULT_##id,
#include "core/configs/defaults.def"
	DEFAULTS
};

/* A set of settings has these bits. */
static inline uint64_t default_bit(enum default_id id)
{
	return UINT64_C(1) << id;
}

/* The bits in a value of DEFAULT_CLEANUP_POLICY. */
enum { CLEANUP_DELETES = 1, CLEANUP_COMPACTS = 2 };

/* Parsed once, because a plan compares them for each partition. It borrows the cluster. */
struct broker_defaults *defaults_new(const struct cluster *cl);
void defaults_free(struct broker_defaults **pp);
bool defaults_are_known(const struct broker_defaults *all, int32_t broker);
/* Any two brokers differ in any setting. */
bool defaults_differ(const struct broker_defaults *all);
/* The listeners of all brokers, in capitals. NULL after the last. */
const char *defaults_listener_at(const struct broker_defaults *all, int at);
/* The topic's own value, or else the broker's default. -1: unknown. INT64_MAX: no limit. */
int64_t default_in_force(const struct broker_defaults *all, const struct topic *tp, int32_t broker,
	enum default_id id);

/* A broker that gets a replica of a partition, or becomes its leader, or both. */
struct newcomer {
	const struct cluster *cl;
	const struct broker_defaults *defaults;
	const struct topic *tp;
	const struct partition *pt;
	int32_t broker;
	int32_t source; /* whose settings apply today: the leader, or else another replica */
	bool is_source_guessed; /* no replica's settings are known, so it is any other broker */
	bool is_added;          /* false: it has a replica already, and becomes the leader */
};

struct newcomer newcomer_of(const struct broker_defaults *all, const struct topic *tp,
	const struct partition *pt, int32_t broker);
/* The newcomer or the source, if its settings are unknown. Else BROKER_NONE. */
int32_t newcomer_unknown_broker(const struct newcomer *nc);
/* The settings that are worse on the newcomer. An unknown topic config counts as empty. */
uint64_t newcomer_differences(const struct newcomer *nc);
/*
 * Advances *at, from 0, to the next listener that the newcomer lacks, although the source and most
 * brokers have it. Returns its name in capitals, or NULL.
 */
const char *newcomer_next_missing_listener(const struct newcomer *nc, int *at);
/* "Broker 2 has log.retention.hours=1, unlike broker 1 with 168." */
const char *newcomer_difference_text(
	const struct newcomer *nc, enum default_id id, struct arena *ar);
/* The same with its effect. `nc` is one of `n_partitions` that have this difference. */
const char *newcomer_warning_text(
	const struct newcomer *nc, enum default_id id, size_t n_partitions, struct arena *ar);
const char *defaults_unknown_text(const struct cluster *cl, int32_t broker, struct arena *ar);
/*
 * The overrides with which each broker keeps what the topic has today: "retention.ms=-1".
 * NULL: there are none, as when the topic's partitions have different policies today.
 */
const char *defaults_keeping_overrides(
	const struct broker_defaults *all, const struct topic *tp, struct arena *ar);

#endif
