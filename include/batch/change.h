/* SPDX-License-Identifier: Apache-2.0 */
/* Presents the flow of a change in batch: a dry run, or with --execute the change itself. */
#ifndef BATCH_CHANGE_H
#define BATCH_CHANGE_H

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
	const char *undo_command; /* that has the --undo for this change; NULL: this command */
	/* Optional. What --expect-count must always match, in topics. */
	size_t (*count)(const struct command *cm);
	bool needs_no_count;    /* its options name the result */
	bool counts_partitions; /* with --expect-partitions */
	bool fails_as_whole;    /* an error of the check is the error of each item */

	/* All are optional, and are called in this order. */
	/* Makes bc->cm from the options, in place of batch_change_draft. NULL there: it has failed.
	 */
	void (*draft)(struct batch_change *bc);
	/* Adds the items to bc->cm, or replaces it, after its needs were read. */
	enum select_result (*select)(struct batch_change *bc);
	void (*explain)(struct batch_change *bc);  /* after the check, and any answer */
	void (*conclude)(struct batch_change *bc); /* after the change is in force */
	/* Sets the fields that put_item doesn't know. False: don't print the item. */
	bool (*fill)(const struct batch_change *bc, const struct command_item *it, json_t *out);
};

struct batch_change {
	struct batch_job *job;
	struct operate *op; /* the world's */
	struct command *cm;
	struct consent consent; /* owns the pattern */
	bool is_refused;        /* as a whole */
	const char *unfit;      /* the option that doesn't confirm the change; NULL: none */
	bool has_failed;        /* in part, or the journal lacks the outcome */
	bool is_in_progress;
	mono_ms deadline; /* of --for, from the confirmation */
	json_t *shared;   /* fields of every item, from before the change; may be NULL */
	/* For the last line of a dry run: "To DEED, add: --operate --execute ...LAST_OPTIONS". */
	const char *deed, *last_options;
};

/* For batch_command.check_usage and .act of a command with .change. */
bool batch_change_check_usage(const struct batch_job *job, struct err *err);
int batch_change(struct batch_job *job);

/* Replaces bc->cm by the items of --undo, else of --topic, options.subject or the cluster. */
void batch_change_draft(struct batch_change *bc);
/* Parses the value of --partition, which may be NULL. */
bool batch_read_partitions(const char *text, struct ids *out, struct err *err);
json_t *batch_finding(const char *severity, const char *kind, const char *text);
/* An array of the findings about the command, the item and its topic. */
json_t *batch_change_findings(const struct batch_change *bc, const struct command_item *it);
/* It is a dry run, and its check has passed. */
bool batch_change_would_send(const struct batch_change *bc);
/* "To delete 2 topics, add: ..." */
void batch_change_note_dry_run(const struct batch_change *bc, const struct findings *fs);

#endif
