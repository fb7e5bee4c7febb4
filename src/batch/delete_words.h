/* SPDX-License-Identifier: Apache-2.0 */
/* What `kafops delete` says on standard error: what the check found, what a dry run leads to, and what became of the deletions that it followed. Pure. Thread: UI thread. */
#ifndef BATCH_DELETE_WORDS_H
#define BATCH_DELETE_WORDS_H

#include <stddef.h>

struct batch_job;
struct command;
struct finding;

/* A topic that was requested and is not deleted. */
struct delete_left {
	const char *topic;
	char *why;              /* "waiting: broker 3 down" */
};

/* Prints findings as warnings, because the table has no column for them. Topics with the same finding share a line. */
void delete_say_findings(struct batch_job *job, const struct finding *v, size_t n_v);
/* "Nothing was sent. To delete 60 topics (92 partitions), add: ..." A note: for people. */
void delete_say_dry_run(struct batch_job *job, const struct command *cm);
/* A warning for each reason, with the first of its topics and how many more there are. */
void delete_say_left(struct batch_job *job, const struct delete_left *left, size_t n);
/* "58 topics deleted, 2 not deleted yet, 1 won't be deleted". A note. */
void delete_say_followed(struct batch_job *job, size_t n_gone, size_t n_open, size_t n_bad);

#endif
