/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What an operator's profile allows and forbids: read from the configuration file (io/files/config) and the command line,
 * looked at by the checks of core/change/command.
 * Thread: any (read only once made).
 */
#ifndef CORE_PATTERN_POLICY_H
#define CORE_PATTERN_POLICY_H

#include <stddef.h>
#include <stdint.h>

struct arena;
struct pattern;

/* Who protects a topic. Patterns never delete a protected topic. */
enum protection {
	PROTECTION_UNKNOWN = 0, /* not looked up yet */
	PROTECTION_NONE,
	PROTECTION_DEFAULT,     /* the default rules alone: it can be deleted by its exact name */
	PROTECTION_PROFILE      /* `protected` in the profile: by its exact name only with protected-by-hand */
};

enum { POLICY_MANY_TOPICS = 20, POLICY_MANY_PERCENT = 5, POLICY_GROUP_TOPICS = 20, POLICY_LEFTOVER_MINUTES = 5 };

struct policy {
	bool operate;                   /* the write port may be built: --operate, or the profile's `operate = yes` without --read-only */
	char *profile;                  /* its name; NULL: none */
	char *expected_cluster_id;      /* another one refuses to operate; NULL: any */
	struct pattern **protected_topics; /* [n_protected], as kafka-topics --topic reads them: never by pattern */
	size_t n_protected;
	bool no_default_protection;     /* protect-defaults = no */
	bool forbids_peek;              /* peek = no */
	bool internal_by_hand;          /* internal topics may be deleted if selected by hand */
	bool protected_by_hand;         /* protected ones, too */
	uint32_t many_topics;           /* above so many, or so many percent of the partitions, the cluster's name is asked for as well */
	uint32_t many_percent;
	uint32_t group_topics;          /* topics in one DeleteTopics request; the next group waits for its answer */
	uint32_t leftover_minutes;      /* a leftover throttle is removed only if it has been unchanged for so long */
};

void policy_init(struct policy *po);   /* the defaults above: read only */
void policy_fini(struct policy *po);
/* False if `po` or `cluster_id` is NULL, so it is too weak a test before a change. */
bool policy_expects_other_cluster(const struct policy *po, const char *cluster_id);
/* The change exceeds the profile's limits, so the operator must type the cluster's name. */
static inline bool policy_is_many(const struct policy *po, uint64_t n_topics, uint64_t n_partitions, uint64_t all)
{
	return n_topics > po->many_topics || n_partitions * 100 > all * po->many_percent;
}
/* *rule (may be NULL): the pattern that matches the name; borrowed from the policy. A name counts as protected, too, where a pattern can't be decided. */
enum protection policy_protection(const struct policy *po, const char *topic, const char **rule);
/* Why the topic is protected, without a final full stop. */
const char *policy_protection_text(struct arena *ar, const struct policy *po, const char *topic);

/* What the program that stores its state in a topic can't work without, whatever the profile says. */
struct owner_needs {
	const char *owner; /* NULL: the name shows none */
	bool one_partition, compaction;
};
struct owner_needs topic_owner_needs(const char *topic);

#endif
