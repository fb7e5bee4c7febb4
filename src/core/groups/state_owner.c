/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises the topics of Kafka Streams, Kafka Connect, Debezium, MirrorMaker 2 and share groups.
 */
#include "core/groups/state_owner.h"

#include <string.h>

#include "base/str.h"
#include "base/typed.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/health.h"
#include "core/configs/configs.h"
#include "core/pattern/policy.h"

#define SEPARATORS "._-"

static const struct state_owner no_owner = { .name = NULL };

/* ---- the config ---- */

/* NULL: unknown, or not set. */
static const char *override_of(const struct cluster *cl, const struct topic *tp, const char *key)
{
	const struct described_topic *dt = described_find(cl, tp->name);

	if (dt)
		return described_override(dt, key);
	return kafka_config_find(&tp->config, key);
}

enum know topic_compaction(const struct cluster *cl, const struct topic *tp)
{
	const char *policy = override_of(cl, tp, "cleanup.policy");

	if (!described_find(cl, tp->name) && !fact_is_known(&tp->config_fact))
		return KNOW_UNKNOWN;
	if (!policy && tp->n_parts > 0) {
		const struct broker *leader = cluster_broker_find(cl, tp->parts[0].leader);

		policy = broker_setting(leader, "log.cleanup.policy");
	}
	return config_has_word(policy, "compact") ? KNOW_PRESENT : KNOW_ABSENT;
}

/* ---- names ---- */

/* The group with the longest name that begins the topic's name, and is shorter than `limit`. */
static const struct consumer_group *group_of_prefix(
	const struct traffic *tr, const char *topic, size_t limit, const char *separators)
{
	char name[TOPIC_NAME_MAX + 1];

	for (size_t n = limit; n-- > 1;) {
		if (!strchr(separators, topic[n]) || !str_copyn(name, sizeof(name), topic, n))
			continue;
		if (traffic_group(tr, name))
			return traffic_group(tr, name);
	}
	return NULL;
}

/* The last part of the name that is one of the words, or NULL. `words` ends with NULL. */
static const char *find_word(const char *name, const char *const *words)
{
	const char *found = NULL;

	while (*name != '\0') {
		size_t n = strcspn(name, SEPARATORS);

		for (const char *const *word = words; *word; word++)
			if (typed_is(name, n, *word))
				found = name;
		name += n + strspn(name + n, SEPARATORS);
	}
	return found;
}

/* ---- Kafka Streams, whose topics are APPLICATION-NAME-SUFFIX ---- */

/* Where the name of an operator that the developer hasn't named begins, or NULL. */
static const char *generated_part(const char *topic)
{
	const char *part = strstr(topic, "-KSTREAM-");

	return part ? part : strstr(topic, "-KTABLE-");
}

static bool has_streams_suffix(const char *topic)
{
	bool is_of_foreign_key_join = str_ends(topic, "-subscription-registration-topic") ||
		str_ends(topic, "-subscription-response-topic") ||
		(str_ends(topic, "-topic") && strstr(topic, "-KTABLE-FK-JOIN-"));

	return str_ends(topic, "-changelog") || str_ends(topic, "-repartition") ||
		is_of_foreign_key_join;
}

static bool runs_streams(const struct consumer_group *gr)
{
	for (size_t i = 0; i < gr->n_members; i++)
		if (strstr(gr->members[i].client_id, "-StreamThread-"))
			return true;
	return gr->type == GROUP_STREAMS;
}

/* The longest name counts, but a group whose members are plain consumers comes last. */
static const struct consumer_group *application_of(const struct traffic *tr, const char *topic)
{
	size_t before_suffix = (size_t)(strrchr(topic, '-') - topic);
	const struct consumer_group *longest = group_of_prefix(tr, topic, before_suffix, "-");
	const struct consumer_group *gr = longest;

	while (gr && gr->n_members > 0 && !runs_streams(gr))
		gr = group_of_prefix(tr, topic, strlen(gr->name), "-");
	return gr ? gr : longest;
}

/* `application` may be NULL. */
static struct state_owner of_streams(const char *application, const char *reason, struct arena *ar)
{
	struct state_owner owner = { .name = "Kafka Streams",
		.reason = reason,
		.harm = "can compute wrong results and report no error",
		.label = "Streams state" };

	if (application)
		owner.name = arena_printf(ar, "Kafka Streams application %s", application);
	return owner;
}

static struct state_owner streams_owner(
	const struct cluster *cl, const struct topic *tp, struct arena *ar)
{
	if (!has_streams_suffix(tp->name))
		return no_owner;
	const struct consumer_group *gr = application_of(cl->traffic, tp->name);
	const char *generated = generated_part(tp->name);
	/* Streams sets this on each topic that it creates (InternalTopicConfig). */
	bool has_config = str_same(override_of(cl, tp, "message.timestamp.type"), "CreateTime");
	bool has_store_name = generated || strstr(tp->name, "-STATE-STORE-");
	bool is_plain = !has_config && !has_store_name && topic_compaction(cl, tp) == KNOW_ABSENT;

	if (generated) {
		const char *name = arena_strndup(ar, tp->name, (size_t)(generated - tp->name));

		if (!gr || !(str_same(gr->name, name) || runs_streams(gr)))
			return of_streams(name, "Streams generates such names", ar);
	}
	if (gr && (runs_streams(gr) || !is_plain)) {
		struct state_owner owner = of_streams(gr->name, "the name fits its group", ar);

		owner.streams_group = gr;
		return owner;
	}
	if (has_store_name)
		return of_streams(NULL, "Streams generates such names", ar);
	if (has_config)
		return of_streams(NULL, "it creates topics with such a name and config", ar);
	return no_owner;
}

/* ---- Kafka Connect, whose three topics the operator names ---- */

enum connect_role { ROLE_CONFIGS, ROLE_OFFSETS, ROLE_STATUS, CONNECT_ROLES };

static const char *const role_words[CONNECT_ROLES][3] = {
	[ROLE_CONFIGS] = { "config", "configs" },
	[ROLE_OFFSETS] = { "offset", "offsets" },
	[ROLE_STATUS] = { "status", "statuses" },
};

static const char *const connect_words[] = { "connect", "kafkaconnect", "debezium", "mm2",
	"mirrormaker", "mirrormaker2", NULL };

struct role_word {
	enum connect_role role;
	const char *at; /* in the topic's name; NULL: it has no such word */
};

static struct role_word role_of(const char *topic)
{
	struct role_word last = { .at = NULL };

	for (enum connect_role role = 0; role < CONNECT_ROLES; role++) {
		/* A filter asks this of every topic, and few names have such a word. */
		if (!strcasestr(topic, role_words[role][0]))
			continue;
		const char *at = find_word(topic, role_words[role]);

		if (at && (!last.at || at > last.at))
			last = (struct role_word){ .role = role, .at = at };
	}
	return last;
}

/* Each role has a topic whose name differs from this name only in the word at `at`. */
static bool has_all_roles(const struct cluster *cl, const char *topic, const char *at)
{
	const char *rest = at + strcspn(at, SEPARATORS);
	char name[TOPIC_NAME_MAX + 1];

	for (enum connect_role role = 0; role < CONNECT_ROLES; role++) {
		bool exists = false;

		for (const char *const *word = role_words[role]; *word; word++) {
			str_printf(name, sizeof(name), "%.*s%s%s", (int)(at - topic), topic, *word,
				rest);
			exists |= cluster_topic_find(cl, name) != NULL;
		}
		if (!exists)
			return false;
	}
	return true;
}

static struct state_owner connect_owner(
	const struct cluster *cl, const struct topic *tp, struct arena *ar)
{
	struct role_word word = role_of(tp->name);

	/* A worker doesn't start with a topic that isn't compacted. */
	if (!word.at || topic_compaction(cl, tp) == KNOW_ABSENT)
		return no_owner;
	const struct consumer_group *gr =
		group_of_prefix(cl->traffic, tp->name, (size_t)(word.at - tp->name), SEPARATORS);
	struct state_owner owner = { .name = "Kafka Connect",
		.harm = "can lose its connectors or their positions",
		.label = "Connect state",
		.needs_one_partition = word.role == ROLE_CONFIGS,
		.needs_compaction = true };

	if (gr && gr->type == GROUP_CONNECT) {
		owner.name = arena_printf(ar, "Kafka Connect cluster %s", gr->name);
		owner.reason = "the name fits its group";
	} else if (find_word(tp->name, connect_words)) {
		owner.reason = "its topics often have such names";
	} else if (has_all_roles(cl, tp->name, word.at)) {
		owner.reason = "three topics are named for its configs, offsets and status";
	}
	return owner.reason ? owner : no_owner;
}

/* ---- Debezium, which reads its schema history at each start, and commits no offset ---- */

static bool has_history_name(const char *topic)
{
	static const char *const parts[] = { "schemahistory", "schema-history", "schema_history",
		"schema.history", "schema-changes", "dbhistory", NULL };

	for (const char *const *part = parts; *part; part++)
		if (str_casefind(topic, *part))
			return true;
	return false;
}

static struct state_owner debezium_owner(const struct cluster *cl, const struct topic *tp)
{
	struct state_owner owner = { .name = "Debezium",
		.harm = "can't restart its connector",
		.label = "schema history",
		.needs_one_partition = true };

	if (tp->n_parts != 1 || topic_compaction(cl, tp) == KNOW_PRESENT)
		return no_owner;
	/* KafkaSchemaHistory creates the topic with Long.MAX_VALUE, where people write -1. */
	bool has_config = str_same(override_of(cl, tp, "retention.ms"), "9223372036854775807") &&
		str_same(override_of(cl, tp, "retention.bytes"), "-1");

	if (has_history_name(tp->name))
		owner.reason = "its schema history often has such a name";
	else if (has_config)
		owner.reason = "it creates its schema history with such a config";
	return owner.reason ? owner : no_owner;
}

/* ---- share groups, which write rejected records to a dead-letter topic ---- */

/* Kafka writes such records only to a topic with this setting (TopicConfig). */
static struct state_owner dead_letter_owner(const struct cluster *cl, const struct topic *tp)
{
	const char *value = override_of(cl, tp, "errors.deadletterqueue.group.enable");

	if (!value || !typed_is(value, strlen(value), "true"))
		return no_owner;
	return (struct state_owner){ .name = "A share group",
		.reason = "errors.deadletterqueue.group.enable makes this a dead-letter topic",
		.harm = "loses what its consumers have rejected. Without the topic, Kafka drops "
			"each further rejected record",
		.label = "dead letters" };
}

/* ---- programs with fixed names ---- */

static bool is_checkpoint_topic(const char *topic)
{
	/* replication.policy.separator can replace the dots. */
	return str_ends(topic, ".checkpoints.internal") ||
		str_ends(topic, "_checkpoints_internal") ||
		str_ends(topic, "-checkpoints-internal");
}

static struct state_owner owner_by_name(const char *topic)
{
	struct owner_needs needs = topic_owner_needs(topic);
	struct state_owner owner = { .name = needs.owner,
		.reason = "it uses this name by default",
		.harm = "can fail or lose its work",
		.label = "program state",
		.needs_one_partition = needs.one_partition,
		.needs_compaction = needs.compaction };

	if (!owner.name && is_checkpoint_topic(topic)) {
		owner.name = "MirrorMaker 2";
		owner.harm = "can lose the offsets of groups in a failover";
	}
	return owner;
}

struct state_owner state_owner_of(
	const struct cluster *cl, const struct topic *tp, struct arena *ar)
{
	struct state_owner owner = dead_letter_owner(cl, tp);

	if (!owner.name)
		owner = streams_owner(cl, tp, ar);
	if (!owner.name)
		owner = owner_by_name(tp->name);
	if (!owner.name)
		owner = connect_owner(cl, tp, ar);
	if (!owner.name)
		owner = debezium_owner(cl, tp);
	return owner;
}

static bool name_suggests_state(const char *topic)
{
	return has_streams_suffix(topic) || role_of(topic).at != NULL;
}

bool topic_may_have_owner(const struct cluster *cl, const struct topic *tp)
{
	if (tp->n_parts == 1 || name_suggests_state(tp->name))
		return true;
	if (!behaviour_of(cl)->has_dead_letters)
		return false;
	/* Without its config, only Kafka's default prefix suggests a dead-letter topic. */
	return tp->config_fact.know != KNOW_UNREADABLE || str_starts(tp->name, "dlq.");
}
