/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/quorum.h"

#include "wire/code.h"
#include "wire/pass.h"

enum { TOPIC_BYTES = 3, PARTITION_BYTES = 4 + 2 + 4 + 4 + 8 + 3, REPLICA_BYTES = 4 + 3 * 8 + 1 };

void wire_quorum_encode(struct wire_writer *wr)
{
	wire_put_count(wr, 1, "topics");
	wire_put_string(wr, "__cluster_metadata", "topic");
	wire_put_count(wr, 1, "partitions");
	wire_put_i32(wr, 0);
	for (int depth = 0; depth < 3; depth++)
		wire_put_tags(wr);
}

static struct wire_voter read_replica(struct wire_reader *rd)
{
	struct wire_voter voter = { .id = wire_get_i32(rd, "replica id") };

	voter.end_offset = wire_get_i64(rd, "log end offset");
	voter.last_fetch = wire_get_i64(rd, "last fetch");
	wire_get_i64(rd, "last caught up");
	wire_skip_tags(rd);
	return voter;
}

static uint32_t read_replicas(struct wire_pass *ps, struct wire_voter **list, const char *what)
{
	uint32_t n = wire_get_count(ps->rd, REPLICA_BYTES, REPLICA_BYTES, what);

	*list = wire_pass_here(ps, 0);
	for (uint32_t i = 0; i < n && wire_reader_ok(ps->rd); i++)
		*(struct wire_voter *)wire_pass_next(ps, 0, sizeof(struct wire_voter)) =
			read_replica(ps->rd);
	return n;
}

static void read_log(struct wire_pass *ps, struct wire_quorum *quorum)
{
	struct wire_reader *rd = ps->rd;

	wire_get_i32(rd, "partition");
	quorum->error = wire_get_i16(rd, "error code");
	quorum->leader = wire_get_i32(rd, "leader");
	quorum->epoch = wire_get_i32(rd, "leader epoch");
	quorum->high_watermark = wire_get_i64(rd, "high watermark");
	quorum->n_voters = read_replicas(ps, &quorum->voters, "voters");
	quorum->n_observers = read_replicas(ps, &quorum->observers, "observers");
	wire_skip_tags(rd);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_quorum *quorum = out;
	struct wire_reader *rd = ps->rd;
	int16_t error = wire_get_i16(rd, "error code");
	size_t at = rd->at, n_logs = 0;

	for (uint32_t t = wire_get_count(rd, TOPIC_BYTES, TOPIC_BYTES, "topics");
		t > 0 && wire_reader_ok(rd); t--) {
		wire_get_string(rd, "topic");
		for (uint32_t n =
				wire_get_count(rd, PARTITION_BYTES, PARTITION_BYTES, "partitions");
			n > 0 && wire_reader_ok(rd); n--, n_logs++)
			read_log(ps, quorum);
		wire_skip_tags(rd);
	}
	wire_skip_tags(rd);
	if (error != WIRE_NO_ERROR)
		quorum->error = error;
	else if (n_logs != 1)
		wire_reader_fail(rd, ERR_FORMAT, "topics", at, "%zu logs instead of 1", n_logs);
}

bool wire_quorum_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_quorum *out, struct err *err)
{
	return wire_pass_twice(
		rd, version, ar, WIRE_DESCRIBE_QUORUM, read_answer, out, sizeof(*out), err);
}
