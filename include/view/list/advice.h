/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Advice names an action of ui/terminal/actions.def in braces. The console prints the way to the
 * action from the page that shows the advice, and batch prints a command.
 *
 *   advice                                console                      batch
 *   {rescue}                              type :rescue                 run kafops rescue
 *   {Moves}                               Press 5                      Run kafops moves
 *   {safe-to-stop=3}                      type :safe-to-stop 3         run kafops safe-to-stop 3
 *   {peek on the row|run kafops peek}     press Tab, then v on the row run kafops peek
 *
 * Words after the name are only for the console, and those after a bar only for batch.
 * The formats of view_line, view_empty and console_say may name actions, too. Pure.
 */
#ifndef VIEW_LIST_ADVICE_H
#define VIEW_LIST_ADVICE_H

#include "base/str.h"

struct arena;
struct view;

/* The console's knowledge of keys and panes. */
struct advice_guide {
	/* Appends "press x". `argument` may be "". False: no action has this name. */
	bool (*put_way)(void *ctx, const struct view *view, const char *action,
		const char *argument, struct strbuf *out);
	void *ctx;
};

/* Replaces the actions in `text`, which may be NULL. Batch may pass NULL as `view`. */
const char *advice_text(const struct view *view, const char *text, struct arena *ar)
	__attribute__((format_arg(2)));
/* The same with a format. Valid until the next `describe`. */
const char *view_advice(const struct view *view, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));

#endif
