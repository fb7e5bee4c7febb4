/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the gate for a batch command: a dry run, or with --execute the change itself. */
#ifndef BATCH_CHANGES_CHANGE_H
#define BATCH_CHANGES_CHANGE_H

#include "batch/wait.h"

enum { CHANGE_TURN_MS = 1000 /* the longest sleep of a command that waits for a change */ };

struct batch_change;

/* A command in batch, and how it prints an item. */
struct batch_change_form {
	const struct command_ops *ops;
	const char *would, *done, *not_needed; /* values of "action" */
	const char *before, *after; /* the fields for these texts of an item; NULL: none */
	const char *no_topic;     /* the error without --topic; NULL: the command needs no topic */
	const char *more_options; /* that --execute needs, each after a blank; may be NULL */
	/* Optional. What --expect-count must always match, in topics. */
	size_t (*count)(const struct command *cm);
	bool needs_no_count; /* its options name the result */
	/* Optional. Sets the fields that put_item doesn't know. False: don't print the item. */
	bool (*fill)(const struct batch_change *bc, const struct command_item *it, json_t *out);
};

struct batch_change {
	struct batch_job *job;
	struct operate *op; /* the world's */
	struct command *cm;
	bool is_refused;   /* as a whole */
	const char *unfit; /* the option that doesn't confirm the change; NULL: none */
	bool has_failed;   /* in part, or the journal lacks the outcome */
};

/* For batch_command.check_usage and .act of a command with .change. */
bool batch_change_check_usage(const struct batch_job *job, struct err *err);
int batch_change(struct batch_job *job);

/* The steps of batch_change, for a command that does more between them. */
/* Selects the items for the topics of --topic, or else for options.subject or the cluster. */
void batch_change_init(struct batch_change *bc, struct batch_job *job);
/* Instead, the items that reverse the change of --undo. False: the job has failed. */
bool batch_change_init_undo(struct batch_change *bc, struct batch_job *job);
/* Checks the command. With --execute, sends it and waits for the outcome. */
void batch_change_run(struct batch_change *bc);
/* Makes the items of the answer, closes the world, and returns the exit status. */
int batch_change_end(struct batch_change *bc);

#endif
