/* SPDX-License-Identifier: Apache-2.0 */
/* The reads about the last batch of a replica, and about open transactions. */
#include "io/polls/read.h"
#include "wire/survey.h"

static struct event *decode_batches(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_batches_decode(answer->rd, answer->version, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

static void censor_batches(
	struct wire_writer *wr, const struct read_answer *answer, const struct event *ev)
{
	wire_batches_censor(wr, ev->u.traffic);
}

const struct read_type step_last_batches = {
	.api = WIRE_FETCH,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = wire_batches_encode,
	.decode = decode_batches,
	.censor = censor_batches,
};

static struct event *decode_transactions(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_transactions_decode(
		    answer->row->type->api, answer->rd, answer->version, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

const struct read_type step_producers = {
	.api = WIRE_DESCRIBE_PRODUCERS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = wire_producers_encode,
	.decode = decode_transactions,
};

const struct read_type step_acls = {
	.api = WIRE_DESCRIBE_ACLS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = wire_acls_encode,
	.decode = decode_transactions,
};

const struct read_type step_list_transactions = {
	.api = WIRE_LIST_TRANSACTIONS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = wire_transaction_list_encode,
	.decode = decode_transactions,
};

const struct read_type step_transactions = {
	.api = WIRE_DESCRIBE_TRANSACTIONS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = wire_transactions_encode,
	.decode = decode_transactions,
};
