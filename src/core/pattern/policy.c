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

enum { ONE_PARTITION = 1, COMPACTION = 2, CONFIG_LOG = ONE_PARTITION | COMPACTION };

static const char connect_rule[] = "(.*[._-])?connect-(configs|offsets|status)";
static const char strimzi_rule[] = "(.*[._-])?(connect|mirrormaker2)-cluster-(configs|offsets|status)";
static const char msk_rule[] = "__(amazon_)?msk_connect_(configs|offsets|status)_.*";
static const char mirror_rule[] = "mm2-.*\\.internal";

/*
 * Topics that other programs keep their state in. Each rule is a pattern for people and, to be decided at once for any name, its parts: what
 * the name begins with, what it ends in, and whether something ending in a separator may stand before it. The first row that matches counts.
 * The needs are those of KafkaConfigBackingStore, TopicAdmin, OffsetSyncStore, Schema Registry's KafkaStore and ksqlDB's CommandTopic.
 */
static const struct state_topic {
	const char *rule, *start, *end;
	bool has_prefix;
	const char *owner;
	unsigned needs;
} defaults[] = {
	{ connect_rule, "connect-configs", "", true, "Kafka Connect", CONFIG_LOG },
	{ connect_rule, "connect-offsets", "", true, "Kafka Connect", COMPACTION },
	{ connect_rule, "connect-status", "", true, "Kafka Connect", COMPACTION },
	{ strimzi_rule, "connect-cluster-configs", "", true, "Kafka Connect", CONFIG_LOG },
	{ strimzi_rule, "connect-cluster-offsets", "", true, "Kafka Connect", COMPACTION },
	{ strimzi_rule, "connect-cluster-status", "", true, "Kafka Connect", COMPACTION },
	{ strimzi_rule, "mirrormaker2-cluster-configs", "", true, "MirrorMaker 2", CONFIG_LOG },
	{ strimzi_rule, "mirrormaker2-cluster-offsets", "", true, "MirrorMaker 2", COMPACTION },
	{ strimzi_rule, "mirrormaker2-cluster-status", "", true, "MirrorMaker 2", COMPACTION },
	{ msk_rule, "__msk_connect_configs_", NULL, false, "MSK Connect", CONFIG_LOG },
	{ msk_rule, "__msk_connect_offsets_", NULL, false, "MSK Connect", COMPACTION },
	{ msk_rule, "__msk_connect_status_", NULL, false, "MSK Connect", COMPACTION },
	{ msk_rule, "__amazon_msk_connect_configs_", NULL, false, "MSK Connect", CONFIG_LOG },
	{ msk_rule, "__amazon_msk_connect_offsets_", NULL, false, "MSK Connect", COMPACTION },
	{ msk_rule, "__amazon_msk_connect_status_", NULL, false, "MSK Connect", COMPACTION },
	{ "__CruiseControlMetrics", "__CruiseControlMetrics", "", false, "Cruise Control", 0 },
	{ "__KafkaCruiseControl.*", "__KafkaCruiseControl", NULL, false, "Cruise Control", 0 },
	{ "strimzi\\.cruisecontrol\\..*", "strimzi.cruisecontrol.", NULL, false, "Cruise Control", 0 },
	{ "_schemas", "_schemas", "", false, "Schema Registry", CONFIG_LOG },
	{ "_confluent.*", "_confluent", "_command_topic", false, "Confluent Platform", ONE_PARTITION },
	{ "_confluent.*", "_confluent", NULL, false, "Confluent Platform", 0 },
	{ mirror_rule, "mm2-configs.", ".internal", false, "MirrorMaker 2", CONFIG_LOG },
	{ mirror_rule, "mm2-offsets.", ".internal", false, "MirrorMaker 2", COMPACTION },
	{ mirror_rule, "mm2-status.", ".internal", false, "MirrorMaker 2", COMPACTION },
	{ mirror_rule, "mm2-offset-syncs.", ".internal", false, "MirrorMaker 2", ONE_PARTITION },
	{ mirror_rule, "mm2-", ".internal", false, "MirrorMaker 2", 0 },
};
enum { DEFAULTS = sizeof(defaults) / sizeof(defaults[0]) };

/* `end` NULL: any text may follow; "": none; else it ends so. */
static bool matches(const struct state_topic *row, const char *topic, size_t len)
{
	size_t start = strlen(row->start);

	if (row->has_prefix && len > start && strchr("._-", topic[len - start - 1]) != NULL)
		topic += len - start;
	if (!str_starts(topic, row->start))
		return false;
	topic += start;
	return row->end == NULL || (*row->end == '\0' ? *topic == '\0' : str_ends(topic, row->end));
}

static const struct state_topic *find_default(const char *topic)
{
	size_t len = strlen(topic);

	for (size_t i = 0; i < DEFAULTS; i++)
		if (matches(&defaults[i], topic, len))
			return &defaults[i];
	return NULL;
}

struct owner_needs topic_owner_needs(const char *topic)
{
	const struct state_topic *row = find_default(topic);

	if (!row)
		return (struct owner_needs){ .owner = NULL };
	return (struct owner_needs){
		.owner = row->owner,
		.one_partition = row->needs & ONE_PARTITION,
		.compaction = row->needs & COMPACTION,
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
	const struct state_topic *row = find_default(topic);

	if (!row || po->no_default_protection)
		return PROTECTION_NONE;
	*rule = row->rule;
	return PROTECTION_DEFAULT;
}

const char *policy_protection_text(struct arena *ar, const struct policy *po, const char *topic)
{
	const char *rule;

	if (policy_protection(po, topic, &rule) == PROTECTION_PROFILE)
		return arena_printf(ar, "Protected by the profile (%s)", rule);
	if (rule)
		return arena_printf(ar, "%s stores its state here. Protected by default (%s)",
			topic_owner_needs(topic).owner, rule);
	return "Not protected";
}
