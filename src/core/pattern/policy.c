/* SPDX-License-Identifier: Apache-2.0 */
#include "core/pattern/policy.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/pattern.h"

void policy_init(struct policy *po)
{
	*po = (struct policy){
		.many_topics = POLICY_MANY_TOPICS, .many_percent = POLICY_MANY_PERCENT, .group_topics = POLICY_GROUP_TOPICS,
		.leftover_minutes = POLICY_LEFTOVER_MINUTES,
	};
}

void policy_fini(struct policy *po)
{
	for (size_t i = 0; i < po->n_protected; i++)
		pattern_free(&po->protected_topics[i]);
	mem_free(&po->protected_topics);
	mem_free(&po->profile);
	mem_free(&po->expected_cluster_id);
	*po = (struct policy){ .profile = NULL };
}

/*
 * Topics that other programs keep their state in. Each rule is a pattern for people and, to be decided at once for any name, its parts: what
 * the name begins with, what it ends in, and whether something ending in a separator may stand before it.
 */
static const struct { const char *rule, *start, *end; bool has_prefix; const char *owner; } defaults[] = {
	{ "(.*[._-])?connect-(configs|offsets|status)", "connect-configs", "", true, "Kafka Connect" },
	{ "(.*[._-])?connect-(configs|offsets|status)", "connect-offsets", "", true, "Kafka Connect" },
	{ "(.*[._-])?connect-(configs|offsets|status)", "connect-status", "", true, "Kafka Connect" },
	{ "_schemas", "_schemas", "", false, "Schema Registry" },
	{ "_confluent.*", "_confluent", NULL, false, "Confluent Platform" },
	{ "mm2-.*\\.internal", "mm2-", ".internal", false, "MirrorMaker 2" },
};
enum { DEFAULTS = sizeof(defaults) / sizeof(defaults[0]) };

/* `end` NULL: any text may follow; "": none; else it ends so. */
static bool is_default(size_t i, const char *topic)
{
	size_t start = strlen(defaults[i].start), len = strlen(topic);

	if (defaults[i].has_prefix && len > start && strchr("._-", topic[len - start - 1]) != NULL)
		topic += len - start;
	if (!str_starts(topic, defaults[i].start))
		return false;
	topic += start;
	return defaults[i].end == NULL || (*defaults[i].end == '\0' ? *topic == '\0' : str_ends(topic, defaults[i].end));
}

/* By KafkaConfigBackingStore, TopicAdmin, OffsetSyncStore, Schema Registry's KafkaStore and ksqlDB's CommandTopic. */
struct owner_needs topic_owner_needs(const char *topic)
{
	size_t i = 0;

	while (i < DEFAULTS && !is_default(i, topic))
		i++;
	if (i == DEFAULTS)
		return (struct owner_needs){ .owner = NULL };
	bool has_schemas = str_same(topic, "_schemas");
	bool has_configs = str_ends(topic, "connect-configs") || str_starts(topic, "mm2-configs.");
	bool has_progress = str_ends(topic, "connect-offsets") || str_starts(topic, "mm2-offsets.") ||
		str_ends(topic, "connect-status") || str_starts(topic, "mm2-status.");
	bool is_one_log = str_starts(topic, "mm2-offset-syncs.") || str_ends(topic, "_command_topic");

	return (struct owner_needs){
		.owner = defaults[i].owner,
		.one_partition = has_schemas || has_configs || is_one_log,
		.compaction = has_schemas || has_configs || has_progress,
	};
}

bool policy_expects_other_cluster(const struct policy *po, const char *cluster_id)
{
	return po && po->expected_cluster_id && cluster_id && !str_same(po->expected_cluster_id, cluster_id);
}

enum protection policy_protection(const struct policy *po, const char *topic, const char **rule)
{
	const char *unused;

	rule = rule != NULL ? rule : &unused;
	*rule = NULL;
	for (size_t i = 0; i < po->n_protected; i++)
		if (pattern_test(po->protected_topics[i], topic, NULL) != PATTERN_NO) {
			*rule = pattern_prepared(po->protected_topics[i]);
			return PROTECTION_PROFILE;
		}
	for (size_t i = 0; i < DEFAULTS && !po->no_default_protection; i++)
		if (is_default(i, topic)) {
			*rule = defaults[i].rule;
			return PROTECTION_DEFAULT;
		}
	return PROTECTION_NONE;
}

const char *policy_protection_text(struct arena *ar, const struct policy *po, const char *topic)
{
	const char *rule;

	if (policy_protection(po, topic, &rule) == PROTECTION_PROFILE)
		return arena_printf(ar, "Protected by the profile (%s)", rule);
	for (size_t i = 0; i < DEFAULTS; i++)
		if (rule == defaults[i].rule)
			return arena_printf(ar, "%s stores its state here. Protected by default (%s)",
				defaults[i].owner, rule);
	return "Not protected";
}
