/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a program that prints a secret. Thread: any that may wait, one at a time. */
#ifndef IO_TOKEN_CHILD_H
#define IO_TOKEN_CHILD_H

struct err;
struct secret;
struct strbuf;

enum { CHILD_OUTPUT_MAX_BYTES = 64 * 1024, CHILD_WAIT_MS = 10000, CHILD_NOT_FOUND = 127 };

struct child {
	const char *const *argv; /* searched on PATH; a shell line is "/bin/sh", "-c", LINE */
	const char *const *env;  /* NULL, or changes: NAME=VALUE sets, NAME removes */
	int status;              /* the result: the exit status, or -1 */
};

/* Appends the program's output. Fails unless it exits with 0 within CHILD_WAIT_MS. */
bool child_run(struct child *child, struct secret *out, struct err *err)
	__attribute__((warn_unused_result));
/* For kafops's exit: kills a program that still runs, with its children. Async-signal-safe. */
void child_kill(void);

/* From now on, keeps the programs' error output. It may hold secrets, so the default discards it. */
void child_keep_errors(void);
/* Appends the end of the latest error output, also of a program that still runs. Not printable. */
void child_put_errors(struct strbuf *out);

#endif
