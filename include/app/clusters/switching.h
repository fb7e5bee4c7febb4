/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Leads from one console to the next. Each cluster's console is a new process, so no login,
 * selection or plan reaches another cluster.
 *
 * The list's process waits while its child has the terminal. A console that was started for one
 * cluster has no such parent. It starts kafops again, and the new program becomes that parent.
 */
#ifndef APP_CLUSTERS_SWITCHING_H
#define APP_CLUSTERS_SWITCHING_H

#include "app/clusters/watchers.h"

enum destination_kind { TO_SHELL, TO_LIST, TO_CLUSTER, TO_DEMO };

/* Where the user goes when a console ends. */
struct destination {
	enum destination_kind kind;
	char profile[CONFIG_NAME_MAX + 1]; /* of TO_CLUSTER */
	/* For the list: why the last console didn't work, or what it has left running. */
	char message[ERR_TEXT_MAX + CONFIG_NAME_MAX];
	bool has_failed;
};

/* Opens the console of to->profile, and serves the watchers until it ends. `to` is then the next
 * destination. Returns the console's exit status. */
int switching_visit(const struct options *opt, program_fn *program, struct watchers *ws,
	bool has_list, struct destination *to);
/* In that console: `q` on its first view leads to the list. */
bool switching_returns_to_list(void);
/* In that console: tells the parent where to go. */
void switching_leave(const struct destination *to);

/* In a console without such a parent, after all its connections are closed. Returns on failure. */
void switching_restart(const struct options *opt, const struct destination *to, struct err *err);
/* At the start: the destination of switching_restart, or else TO_SHELL. */
struct destination switching_take_destination(void);

#endif
