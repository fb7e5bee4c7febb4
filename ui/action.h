/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the rows of ui/terminal/actions.def, for keys, commands and the menu. Thread: UI thread. */
#ifndef UI_ACTION_H
#define UI_ACTION_H

#include "ui/console/console.h"

/* How the last line shows an action that has no obstacle. Enter comes first, without a rank. */
struct action_hint {
	int rank; /* unique; a narrow line drops the highest rank first. 0: not shown */
	const char *label;
	const char *(*label_of)(const struct console *co); /* returns NULL to hide the key */
	uint64_t where;                                    /* 0: wherever the action works */
	bool (*when)(const struct console *co);            /* NULL: always */
	bool stays;                                        /* also in a narrow line */
	bool is_minor;                                     /* dropped before all others */
};

struct action_ops {
	void (*run)(struct console *co, const char *typed); /* relies on having no obstacle */
	obstacle_fn *obstacle; /* may be NULL; relies on the row's `where` and `flags` */
	struct action_hint hint;
	const struct command_key *change; /* of a CHANGE */
	const struct view_type *view;     /* of a VIEW or a TAB */
	bool needs_cluster; /* a replay can't do it; implied by CHANGE and the runner's flags */
};

const struct action_ops *action_ops(enum action a);
/* Why an action of the focused pane can't be used now, or NULL. In scratch memory. */
const char *action_obstacle(const struct console *co, enum action a);
/* Runs an action of the focused pane, or says why it can't. */
void action_run(struct console *co, enum action a, const char *typed);

#endif
