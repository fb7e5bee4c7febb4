/* SPDX-License-Identifier: Apache-2.0 */
/* The top of the console: it knows ui/console, ui/runs and ui/plan, and they don't know it. */
#ifndef UI_DISPATCH_H
#define UI_DISPATCH_H

#include "ui/console/console.h"

/* `first` is the view to begin with. */
void console_init(struct console *co, struct session *ss, const struct options *opt,
	const struct tab *first);
/* The list of clusters, or the first start if there is none. `ss` connects to nothing. */
void console_init_list(struct console *co, struct session *ss, const struct options *opt,
	struct watchers *watchers);
void console_fini(struct console *co);
void console_key(struct console *co, const struct term_event *ev);
/* Brings the screen up to date, after an update of the world. */
void console_update(struct console *co, const struct changes *ch);

#endif
