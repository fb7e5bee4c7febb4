/* SPDX-License-Identifier: Apache-2.0 */
/* What `kafops delete` says on standard error. */
#ifndef BATCH_CHANGES_CMD_DELETE_H
#define BATCH_CHANGES_CMD_DELETE_H

#include "batch/job.h"

/* A topic that was requested and is not deleted. */
struct delete_left {
	const char *topic;
	const char *why; /* "waiting: broker 3 down" */
	bool has_ended;  /* Kafka won't continue the deletion */
};

/* "delete 60 topics (92 partitions)" */
const char *delete_deed(const struct command *cm);
/* A warning for each reason, with its first topic and the number of the others. */
void delete_say_left(struct batch_job *job, const struct delete_left *left, size_t n);
/* "58 topics deleted, 2 not deleted yet, 1 won't be deleted" */
void delete_say_followed(struct batch_job *job, size_t n_gone, size_t n_open, size_t n_bad);

#endif
