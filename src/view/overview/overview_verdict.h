/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The one answer to "is the cluster healthy?".
 *
 *   UNHEALTHY  no working controller, a broker down or silent, a partition offline, under min ISR or under-replicated (not those
 *              that are only being moved), a log dir offline, an internal topic being deleted, or a problem that can lose data or break
 *              the next controller election
 *   UNKNOWN    none of that is known, and something that would show it can't be read, isn't read yet, or is old
 *   HEALTHY    neither; what else needs a look is counted behind it: deletions that wait, leftover throttles, other problems
 *
 * Thread: UI thread; pure.
 */
#ifndef VIEW_OVERVIEW_OVERVIEW_VERDICT_H
#define VIEW_OVERVIEW_OVERVIEW_VERDICT_H

#include <stddef.h>

struct overview_look;

enum overview_verdict { OVERVIEW_HEALTHY, OVERVIEW_UNHEALTHY, OVERVIEW_UNKNOWN };

/* The line: "UNHEALTHY   1 broker down; 2 partitions offline". "; " separates the findings, the most important first, so that
 * the last ones can be left out where there is no room. Of `lo` the width and the arena are not used. */
enum overview_verdict overview_verdict(const struct overview_look *lo, char *out, size_t size);

#endif
