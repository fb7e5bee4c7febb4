/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps a watcher for each row of the list of clusters. A watcher is a read-only process that
 * reports its cluster's summary. If it ends or falls silent, its row is UNKNOWN until a new one
 * reports.
 */
#ifndef APP_CLUSTERS_WATCHERS_H
#define APP_CLUSTERS_WATCHERS_H

#include "app/clusters/profile_child.h"
#include "app/clusters/profiles.h"
#include "core/clusters/cluster_row.h"

enum { WATCHER_REPORTS_EVERY_MS = 1000 };

/* Borrows `opt` and `profiles`. No watcher starts before watchers_begin. */
struct watchers *watchers_new(const struct options *opt, const struct profiles *profiles,
	program_fn *program, struct err *err) __attribute__((warn_unused_result));
/* Ends all watchers. */
void watchers_free(struct watchers **pp);
const struct cluster_rows *watchers_rows(const struct watchers *ws);

void watchers_begin(struct watchers *ws);
/* Takes the reports, and starts the watchers that are due. True: a row has changed. */
bool watchers_update(struct watchers *ws);
/* The next update is due when this is readable, when exit_fd is, or after the wait (-1: never). */
int watchers_fd(const struct watchers *ws);
dur_ms watchers_wait(const struct watchers *ws);
/* Replaces a row's watcher. The new one reads the profile again, and repeats a refused login. */
void watchers_retry(struct watchers *ws, const char *name);

/* In a watcher. Waits while the list is suspended. */
void watchers_report(const struct cluster_summary *summary);

#endif
