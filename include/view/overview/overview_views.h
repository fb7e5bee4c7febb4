/* SPDX-License-Identifier: Apache-2.0 */
/* The first screen, and the page of one problem. */
#ifndef VIEW_OVERVIEW_OVERVIEW_VIEWS_H
#define VIEW_OVERVIEW_OVERVIEW_VIEWS_H

#include "core/clusters/cluster_row.h"
#include "view/list/view.h"

/* Terminal widths: narrower ones get shorter texts, wider ones more lines and details. */
enum { OVERVIEW_NARROW = 60, OVERVIEW_WIDE = 120 };

/* A row's key names its line (overview_lines.c), or is "problem:" and a problem's key.
 * With the argument OVERVIEW_AS_TEXT, nothing is left out, and the height counts only events. */
extern const struct view_type overview_page;
#define OVERVIEW_AS_TEXT "text"
/* All causes, if the overview has no room for them. */
extern const struct view_type cause_page;
/* Isn't shown. It makes the cluster's row for the list of clusters. */
extern const struct view_type summary_page;
/* `view` must be a summary_page. Valid until its next update. */
const struct cluster_summary *summary_of(const struct view *view);
/* The argument is a problem's key. The page stays when the problem is solved. */
extern const struct view_type problem_page;

/* `view` must be a problem_page, as it is for each key with IN_PROBLEM. */
bool problem_page_moves_controller(const struct view *view); /* another controller would help */
bool problem_page_has_command(const struct view *view);

#endif
