/* SPDX-License-Identifier: Apache-2.0 */
/*
 * --watch: after the answer, in the first line, each change as one JSON object a line, flushed at once, until a signal, a closed pipe or --for ends it.
 * Thread: UI thread.
 */
#ifndef BATCH_WATCH_H
#define BATCH_WATCH_H

#include "base/json.h"
#include "batch/job.h"

struct envelope;

struct watch {
	struct batch_job *job;
	void *state;                 /* the command's; NULL at the first look */
	int error;                   /* errno of a line that could not be written */
	bool was_stale;
};

/* Prints the line, and takes it. `watch` is the struct watch. False: the output takes no more. */
bool watch_print(void *watch, json_t *line);

/* What a command tells. Only `look` is required. */
struct watch_ops {
	/* Prints what a turn has changed. The first look follows the snapshot, and its `ch` is NULL. */
	void (*look)(struct watch *wa, const struct changes *ch);
	void (*end)(void *state);
	/* The topics that matter most, at most `max`, borrowed until the next look. */
	size_t (*topics)(const struct batch_job *job, const char **names, size_t max);
	unsigned asks;               /* ASK_*: asked for often */
	unsigned also_asks;          /* ASK_*: what the command needs only with --watch */
};

/* Prints the first line and goes on. Returns the status to end with. */
int watch_run(struct batch_job *job, const struct envelope *env);

#endif
