/* SPDX-License-Identifier: Apache-2.0 */
/* What the overview remembers of the last hour, after the cluster has recovered. */
#ifndef VIEW_OVERVIEW_RECENT_H
#define VIEW_OVERVIEW_RECENT_H

#include "core/timeline/timeline.h"
#include "overview_lines.h"
#include "view/list/view.h"

enum { RECENT_MS = 3600000 };

/* What the line with this key counts. MEASURES: the timeline doesn't have it. */
enum timeline_measure recent_measure_of(const char *key);
/* Adds the recent past to the fixed lines that show no problem now. Returns the same for the
 * headline: "12 partitions were offline from 03:09 to 03:11", or "". Texts are in view->kept. */
const char *recent_describe(const struct view *view, struct overview_line *lines, size_t n);
/* "records may be lost in orders (03:12)", or "". */
const char *recent_losses(const struct view *view);

#endif
