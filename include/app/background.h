/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Runs a long pure function in a child process. The child has its own copy of the cluster, so the
 * caller keeps applying events, and can end the work at any time. Thread: UI thread.
 */
#ifndef APP_BACKGROUND_H
#define APP_BACKGROUND_H

#include "base/str.h"

struct background;

/* It may allocate. It must not log or format a local time: another thread may hold those locks. */
typedef void background_fn(const void *ctx, struct strbuf *out);

/* `ctx` is needed only during this call. If no process can start, `work` runs in this call. */
struct background *background_start(background_fn *work, const void *ctx);
bool background_is_done(struct background *bg);
/* Waits for the output, which the caller may take over. NULL: the child has died. */
struct strbuf *background_wait(struct background *bg);
/* Ends the work without waiting. *pp may be NULL. */
void background_free(struct background **pp);

#endif
