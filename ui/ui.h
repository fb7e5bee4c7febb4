/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The console: brings the terminal up, runs the loop until its end, puts the terminal back.
 * Thread: UI thread.
 */
#ifndef UI_UI_H
#define UI_UI_H

struct destination;
struct options;
struct session;
struct watchers;

/* The program's exit status: 0 ended by a key, 2 no usable terminal (said on standard error), 128 + n ended by signal n. */
int ui_run(struct session *ss, const struct options *opt, struct destination *to);

/* The list of clusters. It keeps its cursor and its filter between two showings. NULL: an error was printed. */
struct ui *ui_list_new(struct session *ss, const struct options *opt, struct watchers *watchers);
/* Like ui_run. It first shows the message of `to`. */
int ui_list_show(struct ui *ui, struct destination *to);
void ui_list_free(struct ui **pp);

#endif
