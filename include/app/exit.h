/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Signals, last words, and putting the terminal back, in that order.
 *
 * exit_init blocks every signal that is ours before any library starts a thread, so that the
 * threads inherit the mask; exit_unblock lets the UI thread have them. SIGINT,
 * SIGTERM, SIGHUP and SIGQUIT set a flag and wake the loop by a pipe; a second
 * one of any of them ends at once, and so does the first when the program hasn't ended five seconds later.
 * SIGPIPE and SIGXFSZ are left to the write(2) that fails.
 * SIGSEGV, SIGBUS, SIGFPE, SIGILL and SIGABRT put the terminal back, say one line, and die of the same signal.
 * Thread: UI thread, but for the handlers.
 */
#ifndef APP_EXIT_H
#define APP_EXIT_H

enum exit_status {
	EXIT_DONE = 0, EXIT_FAILED = 1, EXIT_USAGE = 2, EXIT_REFUSED = 3, EXIT_IN_PROGRESS = 4, EXIT_SOME_FAILED = 5
};

enum { EXIT_WAIT_MS = 3000 }; /* for a last answer, within those five seconds */

bool exit_init(void);
/* From now on a crash leaves no core file. Call it before reading a secret. */
void exit_forbid_core(void);
void exit_unblock(void);
void exit_block(void);             /* again, before a library starts a thread */
/* If the program was started with SIGHUP ignored, as by nohup, ignores it again and returns true. */
bool exit_obey_nohup(void);
int exit_fd(void);                 /* readable when a signal has come */
int exit_signal(void);             /* the first signal that asked for the end, 0 when none; drains the descriptor */
bool exit_take_continue(void);     /* SIGCONT came since the last call: the terminal must be set up again */

/* For a parent of profile_child.h. */
long exit_fork(void);              /* as fork; the child begins with its signals blocked */
void exit_forget_parent(void);     /* in the child, before its own exit_init */
void exit_wake_for_children(void); /* exit_fd also wakes when a child stops or ends */
bool exit_take_child_news(void);   /* that has happened since the last call */
/* Gives exit_signal to a child. It doesn't count as a second signal if the child has got it too. */
void exit_pass_on(long child);

/* What puts the terminal back. `emergency` is called from a signal handler: async-signal-safe calls only. NULL takes it away. */
void exit_on_restore(void (*emergency)(void));

/* Ends as a program killed by `sig` would be seen (128 + sig as status). */
int exit_status_of_signal(int sig);

/* Puts the terminal back, prints "kafops: <text>" on standard error and ends with `status`. Does not return. */
void exit_die(int status, const char *fmt, ...) __attribute__((noreturn, format(printf, 2, 3)));

#endif
