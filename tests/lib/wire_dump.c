/* SPDX-License-Identifier: Apache-2.0 */
#include "wire_dump.h"

#include <inttypes.h>

#include "base/str.h"
#include "wire/cluster.h"
#include "wire/configs.h"
#include "wire/groups.h"
#include "wire/logdirs.h"
#include "wire/metadata.h"
#include "wire/offsets.h"
#include "wire/eligible.h"
#include "wire/quorum.h"
#include "wire/reassign.h"
#include "wire/sasl.h"
#include "wire/survey.h"
#include "wire/change.h"
#include "wire/validate.h"
#include "wire/versions.h"

static void put_text(struct strbuf *sb, const char *path, const char *field, const char *v)
{
	if (v)
		strbuf_printf(sb, "%s%s \"%s\"\n", path, field, v);
	else
		strbuf_printf(sb, "%s%s null\n", path, field);
}

static void put_number(struct strbuf *sb, const char *path, const char *field, int64_t v)
{
	strbuf_printf(sb, "%s%s %" PRId64 "\n", path, field, v);
}

static void put_bool(struct strbuf *sb, const char *path, const char *field, bool v)
{
	strbuf_printf(sb, "%s%s %s\n", path, field, v ? "true" : "false");
}

static void put_hex(struct strbuf *sb, const char *path, const char *field, const void *v, size_t n)
{
	strbuf_printf(sb, "%s%s ", path, field);
	for (size_t i = 0; i < n; i++)
		strbuf_printf(sb, "%02x", ((const uint8_t *)v)[i]);
	strbuf_putc(sb, '\n');
}

static void put_ids(struct strbuf *sb, const char *path, const char *field, const int32_t *v, uint32_t n)
{
	strbuf_printf(sb, "%s%s.size %u\n", path, field, (unsigned)n);
	for (uint32_t i = 0; i < n; i++)
		strbuf_printf(sb, "%s%s[%u] %d\n", path, field, (unsigned)i, (int)v[i]);
}

static void dump_versions(struct strbuf *sb, const struct wire_versions *vs)
{
	char path[64];

	put_number(sb, "", "errorCode", vs->error);
	put_number(sb, "", "apiKeys.size", vs->n);
	for (uint32_t i = 0; i < vs->n; i++) {
		str_printf(path, sizeof(path), "apiKeys[%u].", (unsigned)i);
		put_number(sb, path, "apiKey", vs->v[i].key);
		put_number(sb, path, "minVersion", vs->v[i].min);
		put_number(sb, path, "maxVersion", vs->v[i].max);
	}
	put_number(sb, "", "throttleTimeMs", vs->throttle_ms);
}

static void dump_partition(struct strbuf *sb, const char *path, const struct md_partition *pt)
{
	put_number(sb, path, "errorCode", pt->error);
	put_number(sb, path, "partitionIndex", pt->partition);
	put_number(sb, path, "leaderId", pt->leader);
	put_number(sb, path, "leaderEpoch", pt->leader_epoch);
	put_ids(sb, path, "replicaNodes", pt->replicas, pt->n_replicas);
	put_ids(sb, path, "isrNodes", pt->isr, pt->n_isr);
	put_ids(sb, path, "offlineReplicas", pt->offline, pt->n_offline);
}

static void dump_md_topic(struct strbuf *sb, unsigned i, const struct md_topic *tp)
{
	char path[64];

	str_printf(path, sizeof(path), "topics[%u].", i);
	put_number(sb, path, "errorCode", tp->error);
	put_text(sb, path, "name", tp->name);
	put_hex(sb, path, "topicId", tp->id, sizeof(tp->id));
	put_bool(sb, path, "isInternal", tp->is_internal);
	put_number(sb, path, "partitions.size", tp->n_partitions);
	for (uint32_t k = 0; k < tp->n_partitions; k++) {
		str_printf(path, sizeof(path), "topics[%u].partitions[%u].", i, (unsigned)k);
		dump_partition(sb, path, &tp->partitions[k]);
	}
}

static void dump_metadata(struct strbuf *sb, const struct metadata *md)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", md->throttle_ms);
	put_number(sb, "", "brokers.size", md->n_brokers);
	for (uint32_t i = 0; i < md->n_brokers; i++) {
		str_printf(path, sizeof(path), "brokers[%u].", (unsigned)i);
		put_number(sb, path, "nodeId", md->brokers[i].id);
		put_text(sb, path, "host", md->brokers[i].host);
		put_number(sb, path, "port", md->brokers[i].port);
		put_text(sb, path, "rack", md->brokers[i].rack);
	}
	put_text(sb, "", "clusterId", md->cluster_id);
	put_number(sb, "", "controllerId", md->controller);
	put_number(sb, "", "topics.size", md->n_topics);
	for (uint32_t i = 0; i < md->n_topics; i++)
		dump_md_topic(sb, (unsigned)i, &md->topics[i]);
}

static void dump_logdir_topic(struct strbuf *sb, unsigned d, unsigned t, const struct wire_logdir_topic *tp)
{
	char path[96];

	str_printf(path, sizeof(path), "results[%u].topics[%u].", d, t);
	put_text(sb, path, "name", tp->name);
	put_number(sb, path, "partitions.size", tp->n_replicas);
	for (uint32_t i = 0; i < tp->n_replicas; i++) {
		str_printf(path, sizeof(path), "results[%u].topics[%u].partitions[%u].", d, t, (unsigned)i);
		put_number(sb, path, "partitionIndex", tp->replicas[i].partition);
		put_number(sb, path, "partitionSize", tp->replicas[i].size_bytes);
		put_number(sb, path, "offsetLag", tp->replicas[i].lag);
		put_bool(sb, path, "isFutureKey", tp->replicas[i].is_future);
	}
}

static void dump_logdirs(struct strbuf *sb, const struct wire_logdirs *ld, int16_t version)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", ld->throttle_ms);
	put_number(sb, "", "errorCode", ld->error);
	put_number(sb, "", "results.size", ld->n_dirs);
	for (uint32_t i = 0; i < ld->n_dirs; i++) {
		str_printf(path, sizeof(path), "results[%u].", (unsigned)i);
		put_number(sb, path, "errorCode", ld->dirs[i].error);
		put_text(sb, path, "logDir", ld->dirs[i].path);
		put_number(sb, path, "topics.size", ld->dirs[i].n_topics);
		for (uint32_t k = 0; k < ld->dirs[i].n_topics; k++)
			dump_logdir_topic(sb, (unsigned)i, (unsigned)k, &ld->dirs[i].topics[k]);
		put_number(sb, path, "totalBytes", ld->dirs[i].total_bytes);
		put_number(sb, path, "usableBytes", ld->dirs[i].usable_bytes);
		if (version >= 5)
			put_bool(sb, path, "isCordoned", ld->dirs[i].is_cordoned);
	}
}

static void put_ids_or_null(struct strbuf *sb, const char *path, const char *field, const int32_t *v, uint32_t n)
{
	if (n > 0)
		put_ids(sb, path, field, v, n);
	else
		put_text(sb, path, field, NULL);
}

static void dump_eligible(struct strbuf *sb, const struct wire_eligible *page)
{
	char path[64];

	put_number(sb, "", "topics.size", page->n_topics);
	for (uint32_t t = 0; t < page->n_topics; t++) {
		const struct wire_eligible_topic *topic = &page->topics[t];

		str_printf(path, sizeof(path), "topics[%u].", (unsigned)t);
		put_number(sb, path, "errorCode", topic->error);
		put_text(sb, path, "name", topic->name);
		put_number(sb, path, "partitions.size", topic->n_parts);
		for (uint32_t p = 0; p < topic->n_parts; p++) {
			const struct wire_eligible_part *part = &topic->parts[p];

			str_printf(path, sizeof(path), "topics[%u].partitions[%u].", (unsigned)t, (unsigned)p);
			put_number(sb, path, "errorCode", 0);
			put_number(sb, path, "partitionIndex", part->partition);
			put_number(sb, path, "leaderId", part->leader);
			put_number(sb, path, "leaderEpoch", part->leader_epoch);
			put_ids_or_null(sb, path, "eligibleLeaderReplicas", part->eligible, part->n_eligible);
			put_ids_or_null(sb, path, "lastKnownElr", part->last_known, part->n_last_known);
		}
	}
}

static void dump_head(struct strbuf *sb, int32_t throttle_ms, int16_t error, const char *message)
{
	put_number(sb, "", "throttleTimeMs", throttle_ms);
	put_number(sb, "", "errorCode", error);
	put_text(sb, "", "errorMessage", message);
}

static void dump_cluster(struct strbuf *sb, const struct wire_cluster *cluster)
{
	const struct metadata *md = &cluster->md;
	char path[64];

	dump_head(sb, md->throttle_ms, cluster->error, cluster->message);
	put_text(sb, "", "clusterId", md->cluster_id);
	put_number(sb, "", "controllerId", md->controller);
	put_number(sb, "", "brokers.size", md->n_brokers);
	for (uint32_t i = 0; i < md->n_brokers; i++) {
		str_printf(path, sizeof(path), "brokers[%u].", (unsigned)i);
		put_number(sb, path, "brokerId", md->brokers[i].id);
		put_text(sb, path, "host", md->brokers[i].host);
		put_number(sb, path, "port", md->brokers[i].port);
		put_text(sb, path, "rack", md->brokers[i].rack);
		strbuf_printf(sb, "%sisFenced %s\n", path, md->brokers[i].is_fenced ? "true" : "false");
	}
}

static void dump_quorum(struct strbuf *sb, const struct wire_quorum *quorum)
{
	const char *log = "topics[0].partitions[0].";
	char path[128];

	put_number(sb, "", "errorCode", quorum->error);
	put_text(sb, "", "errorMessage", "");
	put_number(sb, "", "topics.size", 1);
	put_text(sb, "topics[0].", "topicName", "__cluster_metadata");
	put_number(sb, "topics[0].", "partitions.size", 1);
	put_number(sb, log, "partitionIndex", 0);
	put_number(sb, log, "errorCode", quorum->error);
	put_text(sb, log, "errorMessage", "");
	put_number(sb, log, "leaderId", quorum->leader);
	put_number(sb, log, "leaderEpoch", quorum->epoch);
	put_number(sb, log, "highWatermark", quorum->high_watermark);
	put_number(sb, log, "currentVoters.size", quorum->n_voters);
	for (uint32_t i = 0; i < quorum->n_voters; i++) {
		str_printf(path, sizeof(path), "%scurrentVoters[%u].", log, (unsigned)i);
		put_number(sb, path, "replicaId", quorum->voters[i].id);
		put_number(sb, path, "logEndOffset", quorum->voters[i].end_offset);
		put_number(sb, path, "lastFetchTimestamp", quorum->voters[i].last_fetch);
	}
}

/* The codec keeps a flat list, without leader epochs. */
static void dump_offsets(struct strbuf *sb, const struct reported_offsets *offsets)
{
	const struct reported_offset *v = offsets->v;
	uint32_t n_topics = 0;
	char path[128];

	for (uint32_t i = 0; i < offsets->n; i++)
		n_topics += i == 0 || v[i].topic != v[i - 1].topic;
	put_number(sb, "", "topics.size", n_topics);
	for (uint32_t t = 0, first = 0, end = 0; t < n_topics; t++, first = end) {
		while (end < offsets->n && v[end].topic == v[first].topic)
			end++;
		str_printf(path, sizeof(path), "topics[%u].", (unsigned)t);
		put_text(sb, path, "name", v[first].topic);
		put_number(sb, path, "partitions.size", end - first);
		for (uint32_t i = first; i < end; i++) {
			str_printf(path, sizeof(path), "topics[%u].partitions[%u].", (unsigned)t, (unsigned)(i - first));
			put_number(sb, path, "partitionIndex", v[i].partition);
			put_number(sb, path, "errorCode", v[i].error);
			put_number(sb, path, "oldStyleOffsets.size", 0);
			put_number(sb, path, "timestamp", v[i].timestamp);
			put_number(sb, path, "offset", v[i].offset);
			put_number(sb, path, "leaderEpoch", -1);
		}
	}
}

static void dump_reassign_topic(struct strbuf *sb, unsigned t, const struct wire_reassign_topic *tp)
{
	char path[64];

	str_printf(path, sizeof(path), "topics[%u].", t);
	put_text(sb, path, "name", tp->name);
	put_number(sb, path, "partitions.size", tp->n_partitions);
	for (uint32_t i = 0; i < tp->n_partitions; i++) {
		const struct wire_reassignment *ra = &tp->partitions[i];

		str_printf(path, sizeof(path), "topics[%u].partitions[%u].", t, (unsigned)i);
		put_number(sb, path, "partitionIndex", ra->partition);
		put_ids(sb, path, "replicas", ra->replicas, ra->n_replicas);
		put_ids(sb, path, "addingReplicas", ra->adding, ra->n_adding);
		put_ids(sb, path, "removingReplicas", ra->removing, ra->n_removing);
	}
}

static void dump_reassignments(struct strbuf *sb, const struct wire_reassignments *rs)
{
	put_number(sb, "", "throttleTimeMs", rs->throttle_ms);
	put_number(sb, "", "errorCode", rs->error);
	put_text(sb, "", "errorMessage", rs->message);
	put_number(sb, "", "topics.size", rs->n_topics);
	for (uint32_t i = 0; i < rs->n_topics; i++)
		dump_reassign_topic(sb, (unsigned)i, &rs->topics[i]);
}

static void dump_validation(struct strbuf *sb, const struct wire_validation *va)
{
	char path[128];

	put_number(sb, "", "throttleTimeMs", va->throttle_ms);
	put_number(sb, "", "results.size", va->n);
	for (uint32_t i = 0; i < va->n; i++) {
		str_printf(path, sizeof(path), "results[%u].", (unsigned)i);
		put_text(sb, path, "name", va->v[i].topic);
		put_number(sb, path, "errorCode", va->v[i].error);
		put_text(sb, path, "errorMessage", va->v[i].message);
	}
}

static void dump_config(struct strbuf *sb, const char *at, int16_t version, const struct wire_config *cfg)
{
	char path[128];

	put_text(sb, at, "name", cfg->name);
	put_text(sb, at, "value", cfg->value);
	put_bool(sb, at, "readOnly", cfg->is_read_only);
	put_bool(sb, at, "isDefault", version == 0 && cfg->is_default);
	put_number(sb, at, "configSource", cfg->source);
	put_bool(sb, at, "isSensitive", cfg->is_sensitive);
	put_number(sb, at, "synonyms.size", cfg->n_synonyms);
	for (uint32_t i = 0; i < cfg->n_synonyms; i++) {
		str_printf(path, sizeof(path), "%ssynonyms[%u].", at, (unsigned)i);
		put_text(sb, path, "name", cfg->synonyms[i].name);
		put_text(sb, path, "value", cfg->synonyms[i].value);
		put_number(sb, path, "source", cfg->synonyms[i].source);
	}
	put_number(sb, at, "configType", cfg->type);
}

static void dump_configs(struct strbuf *sb, int16_t version, const struct wire_configs *cf)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", cf->throttle_ms);
	put_number(sb, "", "results.size", cf->n_resources);
	for (uint32_t i = 0; i < cf->n_resources; i++) {
		const struct wire_config_resource *rs = &cf->resources[i];

		str_printf(path, sizeof(path), "results[%u].", (unsigned)i);
		put_number(sb, path, "errorCode", rs->error);
		put_text(sb, path, "errorMessage", rs->message);
		put_number(sb, path, "resourceType", rs->type);
		put_text(sb, path, "resourceName", rs->name);
		put_number(sb, path, "configs.size", rs->n_configs);
		for (uint32_t k = 0; k < rs->n_configs; k++) {
			str_printf(path, sizeof(path), "results[%u].configs[%u].", (unsigned)i, (unsigned)k);
			dump_config(sb, path, version, &rs->configs[k]);
		}
	}
}

static void dump_handshake(struct strbuf *sb, const struct wire_handshake *hs)
{
	put_number(sb, "", "errorCode", hs->error);
	put_number(sb, "", "mechanisms.size", hs->n_mechanisms);
	for (uint32_t i = 0; i < hs->n_mechanisms; i++)
		strbuf_printf(sb, "mechanisms[%u] \"%s\"\n", (unsigned)i, hs->mechanisms[i]);
}

static void dump_authenticate(struct strbuf *sb, const struct wire_authenticate *au)
{
	put_number(sb, "", "errorCode", au->error);
	put_text(sb, "", "errorMessage", au->message);
	put_hex(sb, "", "authBytes", au->token.s, au->token.n);
	put_number(sb, "", "sessionLifetimeMs", au->lifetime_ms);
}

static void dump_deletes(struct strbuf *sb, const struct wire_results *ds)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", ds->throttle_ms);
	put_number(sb, "", "responses.size", ds->n);
	for (uint32_t i = 0; i < ds->n; i++) {
		str_printf(path, sizeof(path), "responses[%u].", (unsigned)i);
		put_text(sb, path, "name", ds->v[i].name);
		put_hex(sb, path, "topicId", (const uint8_t[WIRE_UUID_BYTES]){ 0 }, WIRE_UUID_BYTES); /* from v6 on */
		put_number(sb, path, "errorCode", ds->v[i].error);
		put_text(sb, path, "errorMessage", ds->v[i].message);
	}
}

/* Kafka's names of the fields, and which fields an answer has. */
static const struct result_fields {
	const char *topics, *topic, *partitions, *partition;
	bool has_details, has_message;
} elected = { "replicaElectionResults", "topic", "partitionResult", "partitionId", true, false },
  reassigned = { "responses", "name", "partitions", "partitionIndex", true, true },
  committed = { "topics", "name", "partitions", "partitionIndex", false, false },
  dirs_set = { "results", "topicName", "partitions", "partitionIndex", false, false };

/* The partitions of a topic share its name's memory. */
static void dump_partitions(struct strbuf *sb, const struct wire_results *rs, const struct result_fields *fields)
{
	unsigned topics = 0;
	char path[96];

	for (uint32_t i = 0; i < rs->n; i++)
		topics += i == 0 || rs->v[i].name != rs->v[i - 1].name;
	put_number(sb, "", "throttleTimeMs", rs->throttle_ms);
	if (fields->has_details)
		put_number(sb, "", "errorCode", rs->error);
	if (fields->has_message)
		put_text(sb, "", "errorMessage", rs->message);
	put_number(sb, fields->topics, ".size", topics);
	for (unsigned t = 0, i = 0, end = 0; t < topics; t++) {
		while (end < rs->n && rs->v[end].name == rs->v[i].name)
			end++;
		str_printf(path, sizeof(path), "%s[%u].", fields->topics, t);
		put_text(sb, path, fields->topic, rs->v[i].name);
		strbuf_printf(sb, "%s%s.size %u\n", path, fields->partitions, end - i);
		for (unsigned k = 0; i < end; i++, k++) {
			str_printf(path, sizeof(path), "%s[%u].%s[%u].", fields->topics, t, fields->partitions, k);
			put_number(sb, path, fields->partition, rs->v[i].partition);
			put_number(sb, path, "errorCode", rs->v[i].error);
			if (fields->has_details)
				put_text(sb, path, "errorMessage", rs->v[i].message);
		}
	}
}

static void dump_altered(struct strbuf *sb, const struct wire_results *rs)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", rs->throttle_ms);
	put_number(sb, "", "responses.size", rs->n);
	for (uint32_t i = 0; i < rs->n; i++) {
		str_printf(path, sizeof(path), "responses[%u].", (unsigned)i);
		put_number(sb, path, "errorCode", rs->v[i].error);
		put_text(sb, path, "errorMessage", rs->v[i].message);
		put_number(sb, path, "resourceType", rs->v[i].is_broker ? WIRE_RESOURCE_BROKER : WIRE_RESOURCE_TOPIC);
		put_text(sb, path, "resourceName", rs->v[i].name);
	}
}

static void dump_removed(struct strbuf *sb, const struct wire_results *rs)
{
	put_number(sb, "", "errorCode", rs->error);
	dump_partitions(sb, rs, &committed);
}

static void dump_deleted_groups(struct strbuf *sb, const struct wire_results *rs)
{
	char path[64];

	put_number(sb, "", "throttleTimeMs", rs->throttle_ms);
	put_number(sb, "", "results.size", rs->n);
	for (uint32_t i = 0; i < rs->n; i++) {
		str_printf(path, sizeof(path), "results[%u].", (unsigned)i);
		put_text(sb, path, "groupId", rs->v[i].name);
		put_number(sb, path, "errorCode", rs->v[i].error);
	}
}

static void dump_member(struct strbuf *sb, const struct reported_member *member)
{
	strbuf_printf(sb, " [%s %s %s%s", member->id, member->client_id, member->host, member->is_opaque ? " opaque" : "");
	for (uint32_t i = 0; i < member->assigned.n; i++)
		strbuf_printf(sb, " %s-%d", member->assigned.v[i].topic, member->assigned.v[i].partition);
	strbuf_putc(sb, ']');
}

static void dump_group(struct strbuf *sb, const struct reported_group *group)
{
	const char *words[] = { group->name, group->protocol, group->state, group->type };

	for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++)
		if (words[i] && words[i][0])
			strbuf_printf(sb, " %s", words[i]);
	if (group->epoch != 0)
		strbuf_printf(sb, " epoch %d", group->epoch);
	if (group->error != 0)
		strbuf_printf(sb, " error %d", group->error);
	for (uint32_t i = 0; i < group->n_members; i++)
		dump_member(sb, &group->members[i]);
	for (const struct reported_offset *one = group->offsets.v; one && one < group->offsets.v + group->offsets.n; one++)
		strbuf_printf(sb, " [%s-%d at %" PRId64 " lag %" PRId64 " error %d]", one->topic, one->partition, one->offset, one->lag, one->error);
}

/* These codecs keep few of Kafka's fields, so the dump is a summary. */
static void dump_groups(struct strbuf *sb, const struct wire_groups *groups)
{
	strbuf_printf(sb, "%d:", groups->error);
	for (uint32_t i = 0; i < groups->n; i++) {
		dump_group(sb, &groups->v[i]);
		strbuf_putc(sb, ';');
	}
}

static void dump_survey(struct strbuf *sb, const struct traffic_answer *an)
{
	strbuf_printf(sb, "%d:", an->error);
	for (const struct reported_batch *one = an->batches; one && one < an->batches + an->n_batches; one++)
		strbuf_printf(sb, " %s-%d error %d watermark %" PRId64 " epoch %d at %" PRId64 ";", one->topic, one->partition, one->error, one->high_watermark,
			one->epoch, one->newest);
	for (const struct reported_producer *one = an->producers; one && one < an->producers + an->n_producers; one++)
		strbuf_printf(sb, " %s-%d error %d producer %" PRId64 " epochs %d %d from %" PRId64 " at %" PRId64 ";", one->topic, one->partition, one->error,
			one->marker.producer_id, one->marker.producer_epoch, one->marker.coordinator_epoch, one->start, one->last_write);
	for (const struct reported_transaction *one = an->transactions; one && one < an->transactions + an->n_transactions; one++) {
		strbuf_printf(sb, " %s error %d producer %" PRId64 " timeout %d", one->id, one->error, one->producer_id, one->timeout_ms);
		for (uint32_t i = 0; i < one->partitions.n; i++)
			strbuf_printf(sb, " %s-%d", one->partitions.v[i].topic, one->partitions.v[i].partition);
		strbuf_putc(sb, ';');
	}
}

#define decode_survey(rd, version, arena, out, err) (*(out) = (struct traffic_answer){ .ar = (arena) }, \
	api == WIRE_FETCH ? wire_batches_decode(rd, version, out, err) : wire_transactions_decode(api, rd, version, out, err))
#define decode_verdicts(rd, version, arena, out, err) (*(out) = (struct traffic_answer){ .ar = (arena) }, wire_validation_decode(rd, version, out, err))
#define decode_added(...) wire_change_decode(&wire_add_partitions, __VA_ARGS__)
#define decode_aborted(...) wire_change_decode(&wire_write_markers, __VA_ARGS__)
#define decode_groups(...) wire_groups_decode(api, __VA_ARGS__)
#define decode_committed(...) wire_change_decode(&wire_offset_commit, __VA_ARGS__)
#define decode_removed(...) wire_change_decode(&wire_offset_delete, __VA_ARGS__)
#define decode_cuts(...) wire_change_decode(&wire_delete_records, __VA_ARGS__)
#define decode_deleted_groups(...) wire_change_decode(&wire_delete_groups, __VA_ARGS__)
#define decode_elections(...) wire_change_decode(&wire_elect_leaders, __VA_ARGS__)
#define decode_reassigned(...) wire_change_decode(&wire_alter_reassignments, __VA_ARGS__)
#define decode_dirs_set(...) wire_change_decode(&wire_alter_log_dirs, __VA_ARGS__)
#define decode_altered(...) wire_change_decode(&wire_alter_configs, __VA_ARGS__)
#define decode_unregistered(...) wire_change_decode(&wire_unregister_broker, __VA_ARGS__)
#define decode_deletes(...) wire_change_decode(&wire_delete_topics, __VA_ARGS__)

#define DECODE(type, decode, dump) \
	do { \
		struct type out; \
		is_read = decode(rd, version, ar, &out, err); \
		if (is_read && sb) \
			dump; \
	} while (0)

bool wire_dump_answer(enum wire_api api, int16_t version, struct wire_reader *rd, struct arena *ar, struct strbuf *sb, struct err *err)
{
	bool is_read = false;

	switch (api) {
	case WIRE_METADATA:
		DECODE(metadata, wire_metadata_decode, dump_metadata(sb, &out));
		break;
	case WIRE_SASL_HANDSHAKE:
		DECODE(wire_handshake, wire_sasl_decode_handshake, dump_handshake(sb, &out));
		break;
	case WIRE_API_VERSIONS:
		DECODE(wire_versions, wire_versions_decode, dump_versions(sb, &out));
		break;
	case WIRE_DELETE_TOPICS:
		DECODE(wire_results, decode_deletes, dump_deletes(sb, &out));
		break;
	case WIRE_ELECT_LEADERS:
		DECODE(wire_results, decode_elections, dump_partitions(sb, &out, &elected));
		break;
	case WIRE_ALTER_REASSIGNMENTS:
		DECODE(wire_results, decode_reassigned, dump_partitions(sb, &out, &reassigned));
		break;
	case WIRE_ALTER_LOG_DIRS:
		DECODE(wire_results, decode_dirs_set, dump_partitions(sb, &out, &dirs_set));
		break;
	case WIRE_ALTER_CONFIGS:
		DECODE(wire_results, decode_altered, dump_altered(sb, &out));
		break;
	case WIRE_DESCRIBE_CONFIGS:
		DECODE(wire_configs, wire_configs_decode, dump_configs(sb, version, &out));
		break;
	case WIRE_DESCRIBE_LOG_DIRS:
		DECODE(wire_logdirs, wire_logdirs_decode, dump_logdirs(sb, &out, version));
		break;
	case WIRE_SASL_AUTHENTICATE:
		DECODE(wire_authenticate, wire_sasl_decode_token, dump_authenticate(sb, &out));
		break;
	case WIRE_DESCRIBE_PARTITIONS:
		DECODE(wire_eligible, wire_eligible_decode, dump_eligible(sb, &out));
		break;
	case WIRE_DESCRIBE_QUORUM:
		DECODE(wire_quorum, wire_quorum_decode, dump_quorum(sb, &out));
		break;
	case WIRE_DESCRIBE_CLUSTER:
		DECODE(wire_cluster, wire_cluster_decode, dump_cluster(sb, &out));
		break;
	case WIRE_UNREGISTER_BROKER:
		DECODE(wire_results, decode_unregistered, dump_head(sb, out.throttle_ms, out.error, out.message));
		break;
	case WIRE_LIST_OFFSETS:
		DECODE(reported_offsets, wire_offsets_decode, dump_offsets(sb, &out));
		break;
	case WIRE_LIST_REASSIGNMENTS:
		DECODE(wire_reassignments, wire_reassign_decode_list, dump_reassignments(sb, &out));
		break;
	case WIRE_CREATE_PARTITIONS:
		DECODE(wire_validation, wire_validate_decode, dump_validation(sb, &out));
		break;
	case WIRE_LIST_GROUPS:
	case WIRE_DESCRIBE_GROUPS:
	case WIRE_CONSUMER_GROUPS:
	case WIRE_SHARE_GROUPS:
	case WIRE_STREAMS_GROUPS:
	case WIRE_OFFSET_FETCH:
	case WIRE_SHARE_OFFSETS:
		DECODE(wire_groups, decode_groups, dump_groups(sb, &out));
		break;
	case WIRE_FETCH:
	case WIRE_DESCRIBE_ACLS:
	case WIRE_DESCRIBE_PRODUCERS:
	case WIRE_LIST_TRANSACTIONS:
	case WIRE_DESCRIBE_TRANSACTIONS:
		DECODE(traffic_answer, decode_survey, dump_survey(sb, &out));
		break;
	case WIRE_VALIDATE_CONFIGS:
		DECODE(traffic_answer, decode_verdicts, if (out.n_topics) strbuf_printf(sb, "%s error %d %s", out.topics->name, out.topics->error, out.topics->message));
		break;
	case WIRE_ADD_PARTITIONS:
		DECODE(wire_results, decode_added, strbuf_printf(sb, "error %d %s", out.error, out.message ? out.message : ""));
		break;
	case WIRE_WRITE_MARKERS:
		DECODE(wire_results, decode_aborted, strbuf_printf(sb, "%s-%d error %d", out.n ? out.v->name : "", out.n ? out.v->partition : 0, out.n ? out.v->error : 0));
		break;
	case WIRE_OFFSET_COMMIT:
		DECODE(wire_results, decode_committed, dump_partitions(sb, &out, &committed));
		break;
	case WIRE_OFFSET_DELETE:
		DECODE(wire_results, decode_removed, dump_removed(sb, &out));
		break;
	case WIRE_DELETE_RECORDS:
		DECODE(wire_results, decode_cuts, dump_partitions(sb, &out, &committed));
		break;
	case WIRE_DELETE_GROUPS:
		DECODE(wire_results, decode_deleted_groups, dump_deleted_groups(sb, &out));
		break;
	case WIRE_APIS:
		break;
	}
	return is_read;
}
