/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Fuzz target `answers`: a frame taken for the answer of an API that we ask
 * becomes an event or an error. A way is a version of one of the reads. Seeds
 * are the answers in tests/wire/vectors.
 */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "core/cluster/disks.h"
#include "core/cluster/event.h"
#include "core/cluster/metadata.h"
#include "fuzz_answer.h"
#include "io/polls/read.h"
#include "wire/header.h"

const char *const fuzz_words[] = {
	"\xff\xff\xff\xff", "\x7f\xff\xff\xff", "\xff\xff", "\xff\xff\xff\xff\x0f", "\x80", "\x01", "\x02", "\x7f", "\xff", "a", "topic",
};
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static void check_metadata(const struct metadata *md)
{
	for (uint32_t i = 1; i < md->n_topics; i++)
		assert(topic_name_cmp(md->topics[i - 1].name, md->topics[i].name) < 0);
	for (uint32_t i = 0; i < md->n_topics; i++)
		for (uint32_t k = 1; k < md->topics[i].n_partitions; k++)
			assert(md->topics[i].partitions[k - 1].partition < md->topics[i].partitions[k].partition);
}

static void check_disks(const struct disks *ds)
{
	assert(ds->n_dirs <= DISK_DIRS_MAX);
	for (size_t i = 0; i < ds->n_replicas; i++) {
		size_t n;

		assert(ds->replicas[i].dir < ds->n_dirs);
		assert(disks_topic(ds, ds->replicas[i].topic, &n) && n > 0);
	}
}

static void check_reassigning(const struct reassigning_list *l)
{
	for (size_t i = 1; i < l->n; i++)
		assert(topic_name_cmp(l->v[i - 1].topic, l->v[i].topic) <= 0);
}

static void check_settings(const struct kafka_config *cfg)
{
	for (size_t i = 1; i < cfg->n; i++)
		assert(strcmp(cfg->v[i - 1].key, cfg->v[i].key) < 0);
}

static void check(const struct event *ev)
{
	if (ev->know == KNOW_UNREADABLE)
		assert(ev->why && ev->why[0]);
	else if (ev->kind == EV_METADATA)
		check_metadata(&ev->u.metadata->md);
	else if (ev->kind == EV_DISKS)
		check_disks(ev->u.disks);
	else if (ev->kind == EV_REASSIGNING)
		check_reassigning(&ev->u.reassigning);
	else if (ev->kind == EV_BROKER_SETTINGS)
		check_settings(&ev->u.config);
}

static void fuzz_answer(const struct read_row *row, int16_t version, const uint8_t *frame, size_t n)
{
	enum wire_api api = row->type->api;
	struct wire_reader rd;
	struct read_answer an = { .row = row, .is_alone = true, .version = version, .broker = 1, .rd = &rd, .seen = { 1 }, .seen_wall = { 1 } };
	struct event *ev;
	struct err err;
	int32_t id;

	err_init(&err);
	wire_reader_init(&rd, frame, n, false);
	id = wire_get_i32(&rd, "correlation id");
	if (!wire_response_begin(&rd, frame, n, api, version, id, &err))
		return;
	ev = read_decode(&an, &err);
	assert((ev == NULL) == (err.code != ERR_NONE));
	if (ev)
		check(ev);
	event_free(&ev);
}

enum { N_WAYS = 104 }; /* at least the versions of all decoders; the spare ways repeat the first ones */

static bool has_own_decoder(const struct read_row *row)
{
	for (const struct read_row *earlier = read_rows; earlier < row; earlier++)
		if (earlier->type->api == row->type->api && earlier->type->decode == row->type->decode)
			return false;
	return row->type->api != WIRE_APIS;
}

static size_t n_versions(const struct read_row *row)
{
	return has_own_decoder(row) ? N_VERSIONS(wire_api_get(row->type->api)->versions) : 0;
}

static const struct read_row *way_row(size_t way, int16_t *version)
{
	static struct { const struct read_row *row; int16_t version; } ways[N_WAYS];
	static size_t n;
	bool is_listed = n > 0;

	for (const struct read_row *row = read_rows; !is_listed && row < read_rows + READ_ROWS; row++) {
		for (size_t i = 0; i < n_versions(row); i++) {
			assert(n < N_WAYS);
			ways[n].row = row;
			ways[n++].version = fuzz_version(row->type->api, i);
		}
	}
	assert(n > 0);
	*version = ways[way % n].version;
	return ways[way % n].row;
}

static void fuzz_way(int which, size_t way, const uint8_t *frame, size_t n)
{
	int16_t version;
	const struct read_row *row = way_row(way, &version);

	fuzz_answer(row, version, frame, n);
}

static bool is_answer(int which, size_t way, const char *name)
{
	int16_t version;
	const struct read_row *row = way_row(way, &version);

	return fuzz_is_answer(row->type->api, version, name);
}

const char fuzz_corpus[] = "tests/wire/vectors";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "answers", .n_ways = N_WAYS, .run = fuzz_way, .is_seed = is_answer, .skip = WIRE_PREFIX_BYTES },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
