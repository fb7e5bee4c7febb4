/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Every codec against the messages of tests/wire/vectors, which Kafka's own
 * classes wrote (tests/wire/Vectors.java): our requests are those bytes, their
 * answers are read as Kafka reads them. Then the same answers cut, lengthened
 * and with bits flipped.
 */
#include <dirent.h>
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/str.h"
#include "base/utf8.h"
#include "tests/lib/hex.h"
#include "tests/lib/seed.h"
#include "tests/lib/wire_dump.h"
#include "wire/code.h"
#include "wire/cluster.h"
#include "wire/configs.h"
#include "wire/groups.h"
#include "wire/header.h"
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
#include "tests/lib/change.h"
#include "tests/lib/unit.h"

#define COUNT(a) (sizeof(a) / sizeof((a)[0]))

enum { VECTORS_MAX = 400, VECTORS_LEAST = 100, FILE_MAX_BYTES = 256 * 1024, FLIPS = 100 };

struct vector {
	char name[96], what[48];
	enum wire_api api;
	int16_t version;
	bool is_request;
	uint8_t *bytes; /* the frame, size first */
	size_t n;
	char *text;     /* the fields, a line each */
};

static struct vector vectors[VECTORS_MAX];
static size_t n_vectors;

/* ---- reading the files -------------------------------------------------------- */

static enum wire_api api_named(const char *name)
{
	for (int api = 0; api < WIRE_APIS; api++)
		if (strcmp(wire_api_get((enum wire_api)api)->name, name) == 0)
			return (enum wire_api)api;
	fail_msg("no API %s", name);
	return WIRE_APIS;
}

static char *read_file(const char *name)
{
	const char *top = getenv("top_srcdir");
	char path[512], *data = mem_zalloc(FILE_MAX_BYTES);
	FILE *f;

	snprintf(path, sizeof(path), "%s/tests/wire/%s", top ? top : ".", name);
	f = fopen(path, "rb");
	if (!f)
		fail_msg("no file %s", path);
	assert_true(fread(data, 1, FILE_MAX_BYTES - 1, f) > 0);
	fclose(f);
	return data;
}

/* <api>-v<N>-<kind>-<what>.hex: origin, hex, "---", fields. */
static void read_vector(const char *file)
{
	struct vector *v = &vectors[n_vectors++];
	char api[40], kind[12], path[128], *data, *hex, *fields;
	int version;

	assert_true(n_vectors <= VECTORS_MAX);
	assert_true(str_copy(v->name, sizeof(v->name), file));
	if (sscanf(file, "%39[A-Za-z]-v%d-%11[a-z]-%47[^.].hex", api, &version, kind, v->what) != 4)
		fail_msg("%s", file);
	v->api = str_same(v->what, "adding") ? WIRE_ADD_PARTITIONS : str_same(v->what, "checking") ? WIRE_VALIDATE_CONFIGS : api_named(api);
	v->version = (int16_t)version;
	v->is_request = strcmp(kind, "request") == 0;
	assert_true(str_printf(path, sizeof(path), "vectors/%s", file));
	data = read_file(path);
	hex = strchr(data, '\n') + 1;
	fields = strstr(hex, "\n---\n");
	assert_non_null(fields);
	v->bytes = hex_bytes(hex, &v->n);
	v->text = mem_strdup(fields + 5);
	mem_free(&data);
}

static int read_vectors(void **unused)
{
	const char *top = getenv("top_srcdir");
	struct dirent *entry;
	char path[512];
	DIR *dir;

	snprintf(path, sizeof(path), "%s/tests/wire/vectors", top ? top : ".");
	dir = opendir(path);
	while (dir && (entry = readdir(dir)))
		if (str_ends(entry->d_name, ".hex"))
			read_vector(entry->d_name);
	if (dir)
		closedir(dir);
	return 0;
}

static int free_vectors(void **unused)
{
	for (size_t i = 0; i < n_vectors; i++) {
		mem_free(&vectors[i].bytes);
		mem_free(&vectors[i].text);
	}
	return 0;
}

/* ---- our requests --------------------------------------------------------------- */

static const int32_t two_parts[] = { 0, 7 }, one_part[] = { 999999 };
static const struct wire_topic_parts two_topics[] = { { "orders", two_parts, 2 }, { "t", one_part, 1 } };

static void put_metadata(struct wire_writer *wr, int16_t version, const char *what)
{
	static const char *const names[] = { "orders", "payments.v2" };

	wire_metadata_encode(wr, version, strcmp(what, "all") == 0 ? NULL : names, strcmp(what, "two") == 0 ? 2 : 0);
}

static void put_configs(struct wire_writer *wr, int16_t version, const char *what)
{
	static const char *const keys[] = { "retention.ms", "min.insync.replicas" };
	static const struct wire_config_query broker[] = { { WIRE_RESOURCE_BROKER, "1", NULL, 0 } };
	static const struct wire_config_query two[] = {
		{ WIRE_RESOURCE_TOPIC, "orders", keys, 2 }, { WIRE_RESOURCE_BROKER, "", NULL, 0 },
	};

	if (strcmp(what, "broker") == 0)
		wire_configs_encode(wr, version, broker, 1, false);
	else
		wire_configs_encode(wr, version, two, 2, true);
}

static void put_deletes(struct wire_writer *wr, const struct vector *v)
{
	static const char *const names[] = { "orders", "payments.v2" };

	wire_delete_topics.encode(wr, delete_request(1, names, strcmp(v->what, "two") == 0 ? 2 : 0, 30000));
}

static void put_change(struct wire_writer *wr, const struct wire_change *codec, const char *what)
{
	static const struct command_item rate = { .topic = "", .broker = 3, .setting = "a" }, two[] = {
		{ .topic = "orders", .partition = 0, .setting = "a" },
		{ .topic = "orders", .partition = 7, .setting = "b" },
		{ .topic = "t", .partition = 999999, .setting = "a", .after = "9" },
	};

	if (strcmp(what, "broker") == 0)
		codec->encode(wr, &(struct request){ .broker = 3, .items = &rate, .n = 1 });
	else
		codec->encode(wr, &(struct request){ .timeout_ms = 30000, .items = two, .n = 3 });
}

static void put_moves(struct wire_writer *wr, const struct wire_change *codec)
{
	int32_t replicas[] = { 3, 1, 2 };
	const struct command_item items[] = {
		{ .topic = "orders", .partition = 0, .after = "/b", .target = { replicas, 3 } },
		{ .topic = "orders", .partition = 1, .after = "/a" },
		{ .topic = "orders", .partition = 7, .after = "/b", .target = { replicas, 1 } },
		{ .topic = "t", .partition = 999999, .after = "/b" },
	};

	codec->encode(wr, &(struct request){ .timeout_ms = 30000, .items = items, .n = 4 });
}

static const struct traffic_subject two_groups[] = { { .name = "billing" }, { .name = "audit" } };

static const struct traffic_subject two_ends[] = { { .name = "orders", .number = 199 }, { .name = "orders", .partition = 7, .number = 5000000000 } };

static void put_reset(struct wire_writer *wr, const struct wire_change *codec)
{
	static const struct command_item items[] = {
		{ .consumer_group = "billing", .topic = "orders", .partition = 0, .after = "0" },
		{ .consumer_group = "billing", .topic = "orders", .partition = 7, .after = "5000000000" },
		{ .consumer_group = "billing", .topic = "t", .partition = 999999, .after = "9" },
	};

	codec->encode(wr, &(struct request){ .items = items, .n = 3, .retention_ms = 604800000, .timeout_ms = 30000 });
}

static void put_read(struct wire_writer *wr, enum wire_api api, int16_t version, const struct traffic_subject *v, size_t n)
{
	static void (*const encoders[WIRE_APIS])(struct wire_writer *wr, const struct read_request *request) = {
		[WIRE_VALIDATE_CONFIGS] = wire_validation_encode,
		[WIRE_LIST_GROUPS] = wire_group_list_encode,
		[WIRE_DESCRIBE_GROUPS] = wire_classic_groups_encode,
		[WIRE_CONSUMER_GROUPS] = wire_newer_groups_encode,
		[WIRE_SHARE_GROUPS] = wire_newer_groups_encode,
		[WIRE_STREAMS_GROUPS] = wire_newer_groups_encode,
		[WIRE_OFFSET_FETCH] = wire_commits_encode,
		[WIRE_SHARE_OFFSETS] = wire_share_offsets_encode,
		[WIRE_FETCH] = wire_batches_encode,
		[WIRE_DESCRIBE_ACLS] = wire_acls_encode,
		[WIRE_DESCRIBE_PRODUCERS] = wire_producers_encode,
		[WIRE_LIST_TRANSACTIONS] = wire_transaction_list_encode,
		[WIRE_DESCRIBE_TRANSACTIONS] = wire_transactions_encode,
	};

	encoders[api](wr, &(struct read_request){ .version = version, .subjects = v, .n = n });
}

static void put_request(struct wire_writer *wr, const struct vector *v)
{
	const struct wire_topic_parts *topics = strcmp(v->what, "two") == 0 ? two_topics : NULL;

	switch (v->api) {
	case WIRE_METADATA:
		put_metadata(wr, v->version, v->what);
		break;
	case WIRE_SASL_HANDSHAKE:
		wire_sasl_encode_handshake(wr, v->version, "PLAIN");
		break;
	case WIRE_API_VERSIONS:
		if (v->version == WIRE_VERSIONS_CHECK)
			wire_versions_encode_check(wr, "kafops", "0.1.0", "4Ox-bsBrSqC0Z1tEfgMFvA", 2);
		else
			wire_versions_encode(wr, v->version, "kafops", "0.1.0");
		break;
	case WIRE_DELETE_TOPICS:
		put_deletes(wr, v);
		break;
	case WIRE_ELECT_LEADERS:
		put_change(wr, &wire_elect_leaders, v->what);
		break;
	case WIRE_ALTER_REASSIGNMENTS:
		put_moves(wr, &wire_alter_reassignments);
		break;
	case WIRE_ALTER_LOG_DIRS:
		put_moves(wr, &wire_alter_log_dirs);
		break;
	case WIRE_ALTER_CONFIGS:
		put_change(wr, &wire_alter_configs, v->what);
		break;
	case WIRE_VALIDATE_CONFIGS:
		put_read(wr, v->api, v->version, (struct traffic_subject[]){ { .name = "orders", .key = "a" }, { .name = "orders", .key = "b", .value = "9" } }, 2);
		break;
	case WIRE_ADD_PARTITIONS:
		wire_add_partitions.encode(wr, &(struct request){ .timeout_ms = 30000, .n = 2, .items = (struct command_item[]){
			{ .topic = "orders", .partition = 7, .target = { (int32_t[]){ 3, 1 }, 2 } }, { .topic = "orders", .partition = 8, .target = { (int32_t[]){ 1, 2 }, 2 } } } });
		break;
	case WIRE_DESCRIBE_CONFIGS:
		put_configs(wr, v->version, v->what);
		break;
	case WIRE_DESCRIBE_LOG_DIRS:
		wire_logdirs_encode(wr, v->version, topics, 2);
		break;
	case WIRE_SASL_AUTHENTICATE:
		wire_sasl_encode_token(wr, v->version, "\0u\0p", 4);
		break;
	case WIRE_DESCRIBE_PARTITIONS:
		wire_eligible_encode(wr, (const char *const[]){ "orders", "t" }, 2, 7);
		break;
	case WIRE_DESCRIBE_QUORUM:
		wire_quorum_encode(wr);
		break;
	case WIRE_DESCRIBE_CLUSTER:
		wire_cluster_encode(wr);
		break;
	case WIRE_UNREGISTER_BROKER:
		wire_unregister_broker.encode(wr, &(struct request){ .items = &(struct command_item){ .retired = &(struct retired_broker){ .id = 4 } }, .n = 1 });
		break;
	case WIRE_LIST_OFFSETS:
		wire_offsets_encode(wr, v->version, &(struct wire_offsets_query){ two_topics, 2, .time = WIRE_OFFSET_END });
		break;
	case WIRE_LIST_REASSIGNMENTS:
		wire_reassign_encode_list(wr, v->version, 60000, topics, 2);
		break;
	case WIRE_CREATE_PARTITIONS:
		wire_validate_encode(wr, (const char *const[]){ "orders", "t" }, 2, 30000);
		break;
	case WIRE_LIST_GROUPS:
	case WIRE_DESCRIBE_GROUPS:
	case WIRE_CONSUMER_GROUPS:
	case WIRE_SHARE_GROUPS:
	case WIRE_STREAMS_GROUPS:
	case WIRE_OFFSET_FETCH:
	case WIRE_SHARE_OFFSETS:
		put_read(wr, v->api, v->version, two_groups, topics ? 2 : 1);
		break;
	case WIRE_FETCH:
		put_read(wr, v->api, v->version, two_ends, 2);
		break;
	case WIRE_DESCRIBE_ACLS:
	case WIRE_DESCRIBE_PRODUCERS:
	case WIRE_LIST_TRANSACTIONS:
	case WIRE_DESCRIBE_TRANSACTIONS:
		put_read(wr, v->api, v->version, v->api == WIRE_DESCRIBE_TRANSACTIONS ? two_groups : two_ends, 2);
		break;
	case WIRE_WRITE_MARKERS:
		wire_write_markers.encode(wr, &(struct request){ .items = &(struct command_item){ .topic = "orders", .partition = 7, .marker = { 77, 4, 9 } }, .n = 1 });
		break;
	case WIRE_OFFSET_COMMIT:
		put_reset(wr, &wire_offset_commit);
		break;
	case WIRE_OFFSET_DELETE:
		put_reset(wr, &wire_offset_delete);
		break;
	case WIRE_DELETE_RECORDS:
		put_reset(wr, &wire_delete_records);
		break;
	case WIRE_DELETE_GROUPS:
		wire_delete_groups.encode(wr, &(struct request){ .items = (struct command_item[]){ { .consumer_group = "billing" }, { .consumer_group = "audit" } }, .n = 2 });
		break;
	case WIRE_APIS:
		break;
	}
}

/* ---- their answers ------------------------------------------------------------------ */

/* A frame without its size, in a copy of just that many bytes, so that a sanitizer sees a byte past the end. */
static bool read_frame(const struct vector *v, const uint8_t *frame, size_t n, struct strbuf *sb, struct err *err)
{
	struct arena *ar = arena_new(0);
	uint8_t *copy = mem_dup(n > 0 ? frame : (const uint8_t *)"", n > 0 ? n : 1);
	struct wire_reader rd;
	bool is_read;

	err_init(err);
	is_read = wire_response_begin(&rd, copy, n, v->api, v->version, 1, err) && wire_dump_answer(v->api, v->version, &rd, ar, sb, err);
	if (!is_read)
		assert_int_equal(arena_used(ar), 0);
	mem_free(&copy);
	arena_free(&ar);
	return is_read;
}

static void assert_failed(const struct vector *v, const struct err *err)
{
	if (err->code == ERR_NONE || !str_starts(err->text, wire_api_get(v->api)->name))
		fail_msg("%s: \"%s\"", v->name, err->text);
	assert_true(utf8_is_valid(err->text, strlen(err->text)));
}

/* ---- claims -------------------------------------------------------------------------- */

static void there_are_vectors_of_every_version_we_speak(void **unused)
{
	size_t n[2] = { 0, 0 };

	for (size_t i = 0; i < n_vectors; i++)
		n[vectors[i].is_request]++;
	print_message("# %zu requests, %zu answers\n", n[1], n[0]);
	assert_true(n_vectors > VECTORS_LEAST && n[0] > 50 && n[1] > 40);
	for (int api = 0; api < WIRE_APIS; api++) {
		uint32_t seen[2] = { 0, 0 };

		for (size_t i = 0; i < n_vectors; i++)
			if ((int)vectors[i].api == api)
				seen[vectors[i].is_request] |= UINT32_C(1) << vectors[i].version;
		assert_int_equal(seen[0], wire_api_get((enum wire_api)api)->versions);
		assert_int_equal(seen[1], wire_api_get((enum wire_api)api)->versions);
	}
}

static void our_requests_are_kafkas_bytes(void **unused)
{
	for (size_t i = 0; i < n_vectors; i++) {
		const struct vector *v = &vectors[i];
		struct wire_writer wr;

		if (!v->is_request)
			continue;
		wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
		wire_request_begin(&wr, v->api, v->version, 1, "kc");
		put_request(&wr, v);
		assert_true(wire_request_end(&wr, NULL));
		if (wr.n != v->n || memcmp(wr.data, v->bytes, v->n) != 0)
			fail_msg("%s: not these bytes", v->name);
		wire_writer_fini(&wr);
	}
}

/* What no codec keeps. */
static bool is_left_out(const char *line, size_t n)
{
	static const char *const fields[] = {
		"AuthorizedOperations ", ".documentation ", "supportedFeatures.size ", "finalizedFeaturesEpoch ",
		"finalizedFeatures.size ", "zkMigrationReady ", ".lastCaughtUpTimestamp ", ".observers", ".replicaDirectoryId ",
		"nodes.size ", "endpointType ", ".lowWatermark ",
	};
	char copy[256];

	if (!str_copyn(copy, sizeof(copy), line, n))
		return false;
	for (size_t i = 0; i < COUNT(fields); i++)
		if (strstr(copy, fields[i]))
			return true;
	return false;
}

/* Of DescribeTopicPartitions, the codec also drops what Metadata has. */
static bool is_in_metadata(const char *line, size_t n)
{
	static const char *const fields[] = { "throttleTimeMs", "topicId", "isInternal", "replicaNodes", "isrNodes", "offlineReplicas", "nextCursor" };

	for (size_t i = 0; i < COUNT(fields); i++)
		if (strstr(line, fields[i]) && strstr(line, fields[i]) < line + n)
			return true;
	return false;
}

#define MEMBER_SUMMARY "0: billing Stable epoch 9 [m-1 app /10.0.0.1 orders-0 orders-7 t-1]; audit Dead error 69;"
#define COMMITS_SUMMARY " [orders-0 at 5000000000 lag -1 error 0] [orders-7 at -1 lag -1 error 29];"

/* What the answers about groups and transactions in messages.json mean. The last row that fits counts. */
static const struct {
	enum wire_api api;
	int16_t from_version;
	const char *what, *text;
} summaries[] = {
	{ WIRE_ADD_PARTITIONS, 0, "adding", "error 39 Not alive." },
	{ WIRE_VALIDATE_CONFIGS, 0, "checking", "orders error 40 Invalid." },
	{ WIRE_FETCH, 11, "last", "0: orders-0 error 0 watermark 150 epoch 4 at 1700000000500; orders-7 error 29 watermark -1 epoch -1 at -1;" },
	{ WIRE_DESCRIBE_PRODUCERS, 0, "some", "0: orders-0 error 0 producer -1 epochs 0 0 from 0 at 0; orders-0 error 0 producer 77 epochs 4 9 from 101 at 1700000000000;"
		" orders-7 error 29 producer -1 epochs 0 0 from 0 at 0;" },
	{ WIRE_LIST_TRANSACTIONS, 0, "some", "0: pay-1 error 0 producer 77 timeout 0;" },
	{ WIRE_DESCRIBE_TRANSACTIONS, 0, "some", "0: pay-1 error 0 producer 77 timeout 60000 orders-0 orders-7; other error 105 producer 0 timeout 0;" },
	{ WIRE_DESCRIBE_ACLS, 2, "some", "0: pay- error 0 producer -1 timeout 0;" },
	{ WIRE_WRITE_MARKERS, 1, "some", "orders-7 error 47" },
	{ WIRE_LIST_GROUPS, 1, "some", "0: billing consumer; a\300\200b;" },
	{ WIRE_LIST_GROUPS, 4, "some", "0: billing consumer Stable; a\300\200b Empty;" },
	{ WIRE_LIST_GROUPS, 5, "some", "0: billing consumer Stable share; a\300\200b Empty classic;" },
	{ WIRE_LIST_GROUPS, 5, "loading", "14:" },
	{ WIRE_DESCRIBE_GROUPS, 1, "some", "0: billing Stable [m-1 app /10.0.0.1 orders-0 orders-7 t-1] [m-2  /::1 opaque] [m-3 new h]; audit error 30;" },
	{ WIRE_CONSUMER_GROUPS, 0, "some", MEMBER_SUMMARY },
	{ WIRE_SHARE_GROUPS, 1, "some", MEMBER_SUMMARY },
	{ WIRE_STREAMS_GROUPS, 0, "some", MEMBER_SUMMARY },
	{ WIRE_OFFSET_FETCH, 3, "one", "0:" COMMITS_SUMMARY },
	{ WIRE_OFFSET_FETCH, 8, "two", "0: billing" COMMITS_SUMMARY " audit error 16;" },
	{ WIRE_SHARE_OFFSETS, 0, "some", "0: billing [orders-7 at 42 lag -1 error 0]; audit error 30;" },
	{ WIRE_SHARE_OFFSETS, 1, "some", "0: billing [orders-7 at 42 lag 5 error 0]; audit error 30;" },
};

static char *kept_lines(const struct vector *v)
{
	const char *text = v->text;
	enum wire_api api = v->api;
	struct strbuf sb;

	for (size_t i = COUNT(summaries); i-- > 0;)
		if (summaries[i].api == api && summaries[i].from_version <= v->version && str_same(summaries[i].what, v->what))
			return mem_strdup(summaries[i].text);
	if (api == WIRE_LIST_OFFSETS)
		text = strchr(text, '\n') + 1; /* the throttle time */
	strbuf_init(&sb);
	while (*text != '\0') {
		size_t n = strcspn(text, "\n") + 1;

		if (!is_left_out(text, n) && !(api == WIRE_DESCRIBE_PARTITIONS && is_in_metadata(text, n)))
			strbuf_putn(&sb, text, n);
		text += n;
	}
	return strbuf_take(&sb);
}

static void kafkas_answers_are_read_as_kafka_reads_them(void **unused)
{
	for (size_t i = 0; i < n_vectors; i++) {
		const struct vector *v = &vectors[i];
		struct strbuf sb;
		struct err err;
		char *expected;
		size_t size;

		if (v->is_request)
			continue;
		strbuf_init(&sb);
		assert_true(wire_frame_size(v->bytes, &size, NULL));
		assert_int_equal(size, v->n - WIRE_PREFIX_BYTES);
		if (!read_frame(v, v->bytes + WIRE_PREFIX_BYTES, size, &sb, &err))
			fail_msg("%s: %s", v->name, err.text);
		expected = kept_lines(v);
		if (strcmp(sb.s, expected) != 0)
			print_message("# %s\n", v->name);
		assert_string_equal(sb.s, expected);
		mem_free(&expected);
		strbuf_fini(&sb);
	}
}

static void an_answer_cut_anywhere_fails_cleanly(void **unused)
{
	for (size_t i = 0; i < n_vectors; i++) {
		const struct vector *v = &vectors[i];
		struct err err;

		for (size_t n = 0; !v->is_request && n < v->n - WIRE_PREFIX_BYTES; n++) {
			if (read_frame(v, v->bytes + WIRE_PREFIX_BYTES, n, NULL, &err))
				fail_msg("%s: read with %zu bytes", v->name, n);
			assert_failed(v, &err);
		}
	}
}

static void an_answer_with_a_byte_too_many_fails(void **unused)
{
	for (size_t i = 0; i < n_vectors; i++) {
		const struct vector *v = &vectors[i];
		size_t n = v->n - WIRE_PREFIX_BYTES + 1;
		uint8_t *longer;
		struct err err;

		if (v->is_request)
			continue;
		longer = mem_zalloc(n);
		memcpy(longer, v->bytes + WIRE_PREFIX_BYTES, n - 1);
		assert_false(read_frame(v, longer, n, NULL, &err));
		assert_failed(v, &err);
		mem_free(&longer);
	}
}

static uint64_t rng;

static size_t below(size_t n)
{
	rng ^= rng << 13;
	rng ^= rng >> 7;
	rng ^= rng << 17;
	return (size_t)(rng % n);
}

static void flip_and_read(const struct vector *v)
{
	size_t n = v->n - WIRE_PREFIX_BYTES;
	uint8_t *frame = mem_dup(v->bytes + WIRE_PREFIX_BYTES, n);
	struct strbuf sb;
	struct err err;

	strbuf_init(&sb);
	for (size_t times = 1 + below(3); times > 0; times--)
		frame[below(n)] ^= (uint8_t)(1 << below(8));
	if (!read_frame(v, frame, n, &sb, &err))
		assert_failed(v, &err);
	strbuf_fini(&sb);
	mem_free(&frame);
}

static void flipped_bits_give_an_answer_or_an_error(void **unused)
{
	rng = seed_state();
	for (size_t i = 0; i < n_vectors; i++)
		for (int k = 0; !vectors[i].is_request && k < FLIPS; k++)
			flip_and_read(&vectors[i]);
}

/* tests/wire/errors.tsv: what Kafka's Errors has. */
static void codes_have_kafkas_names(void **unused)
{
	char *data = read_file("errors.tsv"), *line = data;
	size_t n = 0;

	for (int value = INT16_MIN; value <= INT16_MAX; value++) {
		const struct wire_code *code = wire_code_find((int16_t)value);
		char expected[64];

		if (!code)
			continue;
		assert_true(str_printf(expected, sizeof(expected), "%d\t%s\n", value, code->name));
		line = strstr(data, expected);
		if (!line || (line != data && line[-1] != '\n'))
			fail_msg("Kafka has no %s", expected);
		n++;
	}
	assert_true(n > 40);
	mem_free(&data);
}

static void a_recorded_search_of_an_invalid_partition_is_left_out(void **state)
{
	const struct reported_search searches[] = {
		{ .topic = "a", .partition = -5 },
		{ .topic = "b", .partition = 3 },
	};
	struct traffic_answer an = { .ar = arena_new(1024) };
	struct wire_writer wr;
	struct wire_reader rd;

	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	wire_searches_encode(&wr, searches, 2);
	wire_reader_init(&rd, wr.data, wr.n, false);
	assert_true(wire_searches_decode(&rd, &an, NULL));
	assert_int_equal(an.n_searches, 1);
	assert_string_equal(an.searches[0].topic, "b");
	wire_writer_fini(&wr);
	arena_free(&an.ar);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(there_are_vectors_of_every_version_we_speak),
		cmocka_unit_test(our_requests_are_kafkas_bytes),
		cmocka_unit_test(kafkas_answers_are_read_as_kafka_reads_them),
		cmocka_unit_test(an_answer_cut_anywhere_fails_cleanly),
		cmocka_unit_test(an_answer_with_a_byte_too_many_fails),
		cmocka_unit_test(flipped_bits_give_an_answer_or_an_error),
		cmocka_unit_test(codes_have_kafkas_names),
		cmocka_unit_test(a_recorded_search_of_an_invalid_partition_is_left_out),
	};

	return cmocka_run_group_tests(tests, read_vectors, free_vectors);
}
