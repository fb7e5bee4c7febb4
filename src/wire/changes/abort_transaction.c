/* SPDX-License-Identifier: Apache-2.0 */
/* WriteTxnMarkers (27), version 1: one marker that aborts, as kafka-transactions writes it. */
#include "wire/change.h"
#include "wire/pass.h"

static void encode(struct wire_writer *wr, const struct request *rq)
{
	const struct transaction_marker *marker = &rq->items[0].marker;

	wire_put_count(wr, 1, "markers");
	wire_put_i64(wr, marker->producer_id);
	wire_put_i16(wr, (int16_t)marker->producer_epoch);
	wire_put_bool(wr, false); /* no commit */
	wire_put_partitions(wr, rq, NULL);
	/* A higher epoch would lock the real coordinator out of the partition. */
	wire_put_i32(wr, marker->coordinator_epoch < 0 ? 0 : marker->coordinator_epoch);
	wire_put_tags(wr);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	if (wire_get_count(ps->rd, 10, 10, "markers") > 0) {
		wire_get_i64(ps->rd, "producer id");
		wire_read_partitions(ps, out, false);
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

#define WROTE_AGAIN "the producer or its coordinator has written again. Run the command again"

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "aborted", 0 },
	{ 3, OUTCOME_REFUSED, "the broker doesn't know the partition", 0 },
	{ 19, OUTCOME_REFUSED, "the partition is under min ISR, so it takes no marker", 0 },
	{ 31, OUTCOME_REFUSED,
		"no permission: the ACL for CLUSTER_ACTION on the cluster is missing", 0 },
	{ 47, OUTCOME_REFUSED, WROTE_AGAIN, 0 },
	{ 52, OUTCOME_REFUSED, WROTE_AGAIN, 0 },
	{ 0 },
};

const struct wire_change wire_write_markers = { WIRE_WRITE_MARKERS, "partition", encode,
	read_answer, meanings, "kafops transactions shows whether it is still open",
	.is_local = true };
