/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The commands without a screen. One table (batch/commands.def) names them, makes their help and manual section.
 * Thread: UI thread.
 */
#ifndef BATCH_BATCH_H
#define BATCH_BATCH_H

#include "app/clusters/profile_child.h"

struct launch;
struct options;
struct reach;
struct session;

/* It may be run though what is needed to reach the cluster has an error: `info`, which shows it, and what asks no cluster. */
bool batch_does_without_reach(const char *command);
/* Runs opt->command to its end; `reach` is borrowed. When that has an error, only a command that does without it may be run. The program's exit status. Data on standard output, messages on standard error. */
int batch_run(const struct options *opt, struct reach *reach);
/* In a process of the launcher: drives the run to its end. The exit status. */
int batch_drive(const struct options *opt, struct session *ss, const struct launch *launch);
/* `kafops status` for several clusters. `program` runs in a child for each. The exit status. */
int batch_status_of_several(const struct options *opt, program_fn *program);
/* In a watcher: reports the cluster's summary until a signal comes. The exit status. */
int batch_watch_cluster(const struct options *opt, struct session *ss);
/* Says why the program ends without an answer. Returns `status`, or for `kafops status` a monitoring plugin's "unknown". */
int batch_give_up(const struct options *opt, const char *why, int status);

#endif
