/* SPDX-License-Identifier: Apache-2.0 */
/* DescribeAcls (29), DescribeProducers (61), DescribeTransactions (65), ListTransactions (66). */
#include "wire/pass.h"
#include "wire/survey.h"

enum { ANY = 1, RESOURCE_TRANSACTIONAL_ID = 5 };
enum { ENTRIES, PARTITIONS }; /* the kinds of a pass */

void wire_acls_encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_i8(wr, RESOURCE_TRANSACTIONAL_ID);
	wire_put_string(wr, NULL, "name");
	wire_put_i8(wr, ANY); /* pattern type */
	wire_put_string(wr, NULL, "principal");
	wire_put_string(wr, NULL, "host");
	wire_put_i8(wr, ANY); /* operation */
	wire_put_i8(wr, ANY); /* allowed or denied */
	wire_put_tags(wr);
}

void wire_producers_encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_subjects(wr, request->subjects, request->n, NULL);
	wire_put_tags(wr);
}

void wire_transaction_list_encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_count(wr, 0, "states");
	wire_put_count(wr, request->n, "producer ids");
	for (size_t i = 0; i < request->n; i++)
		wire_put_i64(wr, request->subjects[i].number);
	wire_put_tags(wr);
}

void wire_transactions_encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_count(wr, request->n, "transactional ids");
	for (size_t i = 0; i < request->n; i++)
		wire_put_id(wr, request->subjects[i].name, "transactional id");
	wire_put_tags(wr);
}

static void read_producers_of(struct wire_pass *ps, const char *topic)
{
	struct reported_producer one = { topic, .marker.producer_id = -1 };

	one.partition = wire_get_partition(ps->rd, "partition");
	one.error = wire_get_i16(ps->rd, "error code");
	wire_get_string_or_null(ps->rd, "error message");
	if (one.partition >= 0)
		WIRE_PASS_ADD(ps, ENTRIES, one);
	for (uint32_t n = wire_get_count(ps->rd, 37, 37, "producers"); n > 0; n--) {
		one.marker.producer_id = wire_get_i64(ps->rd, "producer id");
		one.marker.producer_epoch = wire_get_i32(ps->rd, "producer epoch");
		wire_get_i32(ps->rd, "last sequence");
		one.last_write = wire_get_i64(ps->rd, "last timestamp");
		one.marker.coordinator_epoch = wire_get_i32(ps->rd, "coordinator epoch");
		one.start = wire_get_i64(ps->rd, "start offset");
		wire_skip_tags(ps->rd);
		if (one.partition >= 0 && one.start >= 0 && one.marker.producer_id >= 0)
			WIRE_PASS_ADD(ps, ENTRIES, one);
	}
	wire_skip_tags(ps->rd);
}

static void read_producers(struct wire_pass *ps, struct traffic_answer *an)
{
	an->producers = wire_pass_here(ps, ENTRIES);
	for (uint32_t n = wire_get_count(ps->rd, 3, 3, "topics"); n > 0; n--) {
		const char *topic = wire_get_name(ps->rd, ps->ar, "topic");

		for (uint32_t k = wire_get_count(ps->rd, 9, 9, "partitions"); k > 0; k--)
			read_producers_of(ps, topic);
		wire_skip_tags(ps->rd);
	}
	an->n_producers = ps->kinds[ENTRIES].n;
}

static void read_resource(struct wire_pass *ps, struct reported_transaction *one)
{
	wire_get_i8(ps->rd, "resource type");
	one->id = wire_get_id(ps->rd, ps->ar, "resource name");
	wire_get_i8(ps->rd, "pattern type");
	for (uint32_t n = wire_get_count(ps->rd, 6, 5, "ACLs"); n > 0; n--) {
		wire_get_string(ps->rd, "principal");
		wire_get_string(ps->rd, "host");
		wire_get_i16(ps->rd, "operation and permission");
		wire_skip_tags(ps->rd);
	}
}

static void read_listed(struct wire_pass *ps, struct reported_transaction *one)
{
	one->id = wire_get_id(ps->rd, ps->ar, "transactional id");
	one->producer_id = wire_get_i64(ps->rd, "producer id");
	wire_get_string(ps->rd, "state");
}

static void read_described(struct wire_pass *ps, struct reported_transaction *one)
{
	one->error = wire_get_i16(ps->rd, "error code");
	one->id = wire_get_id(ps->rd, ps->ar, "transactional id");
	wire_get_string(ps->rd, "state");
	one->timeout_ms = wire_get_i32(ps->rd, "timeout");
	one->started = wire_get_i64(ps->rd, "start time");
	one->producer_id = wire_get_i64(ps->rd, "producer id");
	wire_get_i16(ps->rd, "producer epoch");
	one->partitions.v = wire_pass_here(ps, PARTITIONS);
	for (uint32_t n = wire_get_count(ps->rd, 3, 3, "topics"); n > 0; n--) {
		struct reported_offset member = { .topic = wire_get_name(ps->rd, ps->ar, "topic") };

		for (uint32_t k = wire_get_count(ps->rd, 4, 4, "partitions"); k > 0; k--) {
			member.partition = wire_get_i32(ps->rd, "partition");
			WIRE_PASS_ADD(ps, PARTITIONS, member);
			one->partitions.n++;
		}
		wire_skip_tags(ps->rd);
	}
}

static void read_entries(struct wire_pass *ps, struct traffic_answer *an,
	void (*read_one)(struct wire_pass *ps, struct reported_transaction *one))
{
	an->transactions = wire_pass_here(ps, ENTRIES);
	for (uint32_t n = wire_get_count(ps->rd, 5, 5, "transactional ids"); n > 0; n--) {
		struct reported_transaction one = { .producer_id = -1 };

		read_one(ps, &one);
		wire_skip_tags(ps->rd);
		WIRE_PASS_ADD(ps, ENTRIES, one);
	}
	an->n_transactions = ps->kinds[ENTRIES].n;
}

static void read_acls(struct wire_pass *ps, struct traffic_answer *an)
{
	an->error = wire_get_i16(ps->rd, "error code");
	wire_get_string_or_null(ps->rd, "error message");
	read_entries(ps, an, read_resource);
}

static void read_list(struct wire_pass *ps, struct traffic_answer *an)
{
	an->error = wire_get_i16(ps->rd, "error code");
	for (uint32_t n = wire_get_count(ps->rd, 1, 1, "unknown states"); n > 0; n--)
		wire_get_string(ps->rd, "unknown state");
	read_entries(ps, an, read_listed);
}

static void read_transactions(struct wire_pass *ps, struct traffic_answer *an)
{
	read_entries(ps, an, read_described);
}

static void (*const readers[WIRE_APIS])(struct wire_pass *ps, struct traffic_answer *an) = {
	[WIRE_DESCRIBE_ACLS] = read_acls,
	[WIRE_DESCRIBE_PRODUCERS] = read_producers,
	[WIRE_LIST_TRANSACTIONS] = read_list,
	[WIRE_DESCRIBE_TRANSACTIONS] = read_transactions,
};

static void read_answer(struct wire_pass *ps, void *out)
{
	wire_get_i32(ps->rd, "throttle time");
	readers[ps->api](ps, out);
	wire_skip_tags(ps->rd);
}

bool wire_transactions_decode(enum wire_api api, struct wire_reader *rd, int16_t version,
	struct traffic_answer *out, struct err *err)
{
	struct traffic_answer an;

	if (!wire_pass_twice(rd, version, out->ar, api, read_answer, &an, sizeof(an), err))
		return false;
	an.ar = out->ar;
	an.kind = out->kind;
	*out = an;
	return true;
}
