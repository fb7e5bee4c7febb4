/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Starts processes that drive a run without a terminal. The launcher is a sleeping copy of kafops,
 * forked before the first thread. So each process has the options, the policy and the secrets of
 * this one, also if they came from a pipe, or if the program's file has been replaced since.
 */
#ifndef APP_RUNS_LAUNCHER_H
#define APP_RUNS_LAUNCHER_H

#include <limits.h>

#include "base/err.h"

struct launch {
	char cluster_id[NAME_MAX + 1];
	char name[NAME_MAX + 1]; /* of the run, for ps */
	char run[PATH_MAX];      /* its id, or the path of its file */
	long token;              /* of its lease, which passes on without being free */
	bool is_new;             /* this process has just checked the run's topics */
};

/* Runs in the new process, calls launcher_report first, and never returns. */
typedef void launch_fn(const struct launch *launch, void *ctx);

/* True if kafops is a container's first process, whose end also ends all other processes. */
bool launcher_ends_with_us(void);
/* Call it before any thread starts. A failure shows at launcher_start. */
void launcher_open(launch_fn *drive, void *ctx);
bool launcher_is_open(void);
/* The processes that it has started continue. */
void launcher_close(void);
/* Waits until the new process has reported. Returns its id, or 0. */
long launcher_start(const struct launch *launch, struct err *err);
/* In the new process: it holds the run, or `err` says why it doesn't. */
void launcher_report(const struct err *err);

#endif
