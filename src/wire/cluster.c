/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/cluster.h"

#include "wire/pass.h"

enum { ENDPOINT_BROKERS = 1, BROKER_BYTES = 4 + 1 + 4 + 1 + 1 + 1 };

void wire_cluster_encode(struct wire_writer *wr)
{
	wire_put_bool(wr, false); /* the login's rights */
	wire_put_i8(wr, ENDPOINT_BROKERS);
	wire_put_bool(wr, true); /* fenced brokers */
	wire_put_tags(wr);
}

static void read_broker(struct wire_pass *ps, struct md_broker *broker)
{
	broker->id = wire_get_i32(ps->rd, "broker id");
	broker->host = wire_get_name(ps->rd, ps->ar, "host");
	broker->port = wire_get_i32(ps->rd, "port");
	broker->rack = wire_get_name_or_null(ps->rd, ps->ar, "rack");
	broker->is_fenced = wire_get_bool(ps->rd, "is fenced");
	wire_skip_tags(ps->rd);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_cluster *cluster = out;
	struct metadata *md = &cluster->md;
	struct wire_reader *rd = ps->rd;

	md->throttle_ms = wire_get_i32(rd, "throttle time");
	cluster->error = wire_get_i16(rd, "error code");
	cluster->message = wire_get_text_or_null(rd, ps->ar, "error message");
	wire_get_i8(rd, "endpoint type");
	md->cluster_id = wire_get_name(rd, ps->ar, "cluster id");
	md->controller = wire_get_i32(rd, "controller");
	md->brokers = wire_pass_here(ps, 0);
	md->n_brokers = wire_get_count(rd, BROKER_BYTES, BROKER_BYTES, "brokers");
	for (uint32_t i = 0; i < md->n_brokers && wire_reader_ok(rd); i++)
		read_broker(ps, wire_pass_next(ps, 0, sizeof(struct md_broker)));
	wire_get_i32(rd, "authorized operations");
	wire_skip_tags(rd);
}

bool wire_cluster_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_cluster *out, struct err *err)
{
	return wire_pass_twice(
		rd, version, ar, WIRE_DESCRIBE_CLUSTER, read_answer, out, sizeof(*out), err);
}
