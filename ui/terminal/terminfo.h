/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Descriptions of common terminals inside the program, for hosts that have no terminfo database (containers), or one without the terminal.
 * Thread: UI thread, before others run.
 */
#ifndef UI_TERMINAL_TERMINFO_H
#define UI_TERMINAL_TERMINFO_H

/* Lets curses find our own description of the terminal in place of the host's; false: there is none of that name. */
bool terminfo_use_own(const char *name);
/* Takes it back: the environment is as before, for programs that we start. What curses has read stays. */
void terminfo_forget(void);

#endif
