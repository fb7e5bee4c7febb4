/* SPDX-License-Identifier: Apache-2.0 */
/* Drives the gate for a batch command: a dry run, or with --execute the change itself. */
#ifndef BATCH_COMMANDS_CHANGE_H
#define BATCH_COMMANDS_CHANGE_H

#include "batch/wait.h"

enum { CHANGE_TURN_MS = 1000 /* the longest sleep of a command that waits for a change */ };

struct batch_change {
	struct batch_job *job;
	struct operate *op; /* the world's */
	struct command *cm;
	bool is_refused;   /* as a whole */
	const char *unfit; /* the option that doesn't confirm the change; NULL: none */
	bool has_failed;   /* in part, or the journal lacks the outcome */
};

/* Selects the items for the topics of --topic, or without it for the cluster. */
void batch_change_init(
	struct batch_change *bc, struct batch_job *job, const struct command_ops *ops);
/* Checks the command. With --execute, sends it and waits for the outcome. */
void batch_change_run(struct batch_change *bc);

/* How a command prints an item. */
struct batch_change_form {
	const char *would, *done, *not_needed; /* values of "action" */
	/* Sets all fields but "action", "error" and "journal_id". False: don't print the item. */
	bool (*fill)(const struct batch_change *bc, const struct command_item *it, json_t *out);
};

/* Makes the items of the answer, closes the world, and returns the exit status. */
int batch_change_end(struct batch_change *bc, const struct batch_change_form *form);
/* All three steps. */
int batch_change(
	struct batch_job *job, const struct command_ops *ops, const struct batch_change_form *form);

#endif
