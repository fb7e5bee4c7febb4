/* SPDX-License-Identifier: Apache-2.0 */
/* What the overview finds, before it is laid out as a page, as panes, or as a row of the clusters.
 */
#ifndef VIEW_OVERVIEW_OVERVIEW_SURVEY_H
#define VIEW_OVERVIEW_OVERVIEW_SURVEY_H

#include "core/health/report.h"
#include "overview_lines.h"

/* The state of such a view begins with this. */
struct overview_state {
	struct overview_rows rows;
	struct overview_sums sums;
	struct overview_look look;
	struct health_report report; /* its texts are in view->kept */
	struct health_causes causes;
	const char *recent, *losses; /* for the headline */

	/* Of the pane. */
	bool needs_person;
	int n_wanted; /* rows, with all causes */
	int n_spare;  /* of these, so that the pane keeps its height when the cursor moves */
};

/* For the view's type. */
bool survey_is_outdated(struct view *view, const struct changes *ch);
void survey_close(struct view *view);

/* Sets the report and the causes, and leaves no rows. */
void survey_causes(struct view *view);
/* Also finds the rest. Returns the number of counters. */
size_t survey_all(struct view *view, struct overview_line lines[OVERVIEW_LINES_MAX]);

#endif
