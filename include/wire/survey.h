/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The APIs that show the last batch of a replica, and open transactions. Source: the schema files
 * of Kafka 4.4. Thread: any (pure).
 */
#ifndef WIRE_SURVEY_H
#define WIRE_SURVEY_H

#include "core/cluster/traffic_answer.h"
#include "wire/api.h"
#include "wire/buf.h"
#include "wire/read.h"

/* Fetch, from the offset in each subject's `number`. Any replica answers, also without a leader. */
void wire_batches_encode(struct wire_writer *wr, const struct read_request *request);
/* Reads only the header of each partition's first batch. */
bool wire_batches_decode(struct wire_reader *rd, int16_t version, struct traffic_answer *out,
	struct err *err) __attribute__((warn_unused_result));
/* Writes the same answer without the records, which must not get into a trace. */
void wire_batches_censor(struct wire_writer *wr, const struct traffic_answer *an);

/*
 * DescribeProducers takes partitions, ListTransactions the producer ids in `number`, and
 * DescribeTransactions names. DescribeAcls asks for all ACLs on transactional ids.
 */
void wire_producers_encode(struct wire_writer *wr, const struct read_request *request);
void wire_acls_encode(struct wire_writer *wr, const struct read_request *request);
void wire_transaction_list_encode(struct wire_writer *wr, const struct read_request *request);
void wire_transactions_encode(struct wire_writer *wr, const struct read_request *request);
bool wire_transactions_decode(enum wire_api api, struct wire_reader *rd, int16_t version,
	struct traffic_answer *out, struct err *err) __attribute__((warn_unused_result));

/* Topics, each with its partitions. `put_rest` (may be NULL) follows each partition's number. */
void wire_put_subjects(struct wire_writer *wr, const struct traffic_subject *v, size_t n,
	void (*put_rest)(struct wire_writer *wr, const struct traffic_subject *subject));

/* These fill in an->topics. */
void wire_descriptions_encode(struct wire_writer *wr, const struct read_request *request);
bool wire_descriptions_decode(struct wire_reader *rd, int16_t version, struct traffic_answer *an,
	struct err *err) __attribute__((warn_unused_result));
void wire_validation_encode(struct wire_writer *wr, const struct read_request *request);
bool wire_validation_decode(struct wire_reader *rd, int16_t version, struct traffic_answer *an,
	struct err *err) __attribute__((warn_unused_result));

#endif
