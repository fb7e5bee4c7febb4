/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A process for one profile: its watcher, its part of `status`, or its console. The parent connects
 * to no cluster, reads no secret and has no thread. So a child inherits nothing of another cluster,
 * and a fault of one cluster costs only its own process. A child ends with its parent.
 */
#ifndef APP_CLUSTERS_PROFILE_CHILD_H
#define APP_CLUSTERS_PROFILE_CHILD_H

#include "app/options.h"
#include "base/err.h"
#include "base/str.h"
#include "base/units.h"

enum { CHILD_READING_S = 5 };

/* What kafops does with its options. It returns the exit status. */
typedef int program_fn(const struct options *opt);

struct profile_child {
	long pid;        /* 0: there is no process */
	int errors;      /* its standard error */
	mono_ms kill_at; /* when to send SIGKILL; {0}: SIGTERM wasn't sent yet */
};

struct child_job {
	const struct options *opt; /* of the parent */
	program_fn *program;
	const char *profile;
	enum process_role role;
	int output;    /* becomes its standard output, unless it is a console */
	bool is_retry; /* the user has requested it, so a refused login is tried again */
};

enum child_state { CHILD_RUNS, CHILD_IS_SUSPENDED, CHILD_HAS_EXITED, CHILD_WAS_KILLED };

struct child_news {
	enum child_state state;
	int number;                /* its exit status, or the signal */
	char reason[ERR_TEXT_MAX]; /* after its end: its first message, or else what has ended it */
};

bool profile_child_start(struct profile_child *child, const struct child_job *job, struct err *err)
	__attribute__((warn_unused_result));
/* Doesn't wait, and reports a suspension once. At the end, `errors` gets all messages; it may be
 * NULL. exit_fd wakes for each news. */
struct child_news profile_child_check(struct profile_child *child, struct strbuf *errors);
/* Sends SIGTERM, also to a suspended child. A call at least a second later sends SIGKILL. */
void profile_child_stop(struct profile_child *child);
/* Stops it, and waits for its end. To end several at the same time, stop them all first. */
void profile_child_reap(struct profile_child *child);

/* In a child without a terminal, a file that doesn't open must not hold the answer back. */
void profile_child_begin_reading(const struct options *opt);
void profile_child_end_reading(const struct options *opt);

#endif
