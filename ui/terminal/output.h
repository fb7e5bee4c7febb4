/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the console from waiting for its terminal. Curses writes to standard output and waits until
 * all is taken. So while the console paints, standard output is a file in memory, and its content
 * goes to the terminal as fast as that takes it.
 */
#ifndef UI_TERMINAL_OUTPUT_H
#define UI_TERMINAL_OUTPUT_H

#include <stddef.h>

/* Without such a file, standard output stays the terminal. */
void output_capture(void);
/* Waits until the terminal has taken the rest, and makes it standard output again. */
void output_release(void);
/* The same, but drops the rest. Async-signal-safe. */
void output_abandon(void);

/* Sends what the terminal takes now. */
void output_send(void);
/* The bytes that the terminal hasn't taken yet. */
size_t output_backlog(void);
int output_terminal_fd(void);

#endif
