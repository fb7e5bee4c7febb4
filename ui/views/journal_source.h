/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the journal for the views that show it. */
#ifndef UI_VIEWS_JOURNAL_SOURCE_H
#define UI_VIEWS_JOURNAL_SOURCE_H

#include "view/changes/journal_views.h"

/* Starts cleared. */
struct journal_source {
	struct audit *audit;
	int64_t second; /* of the last read */
	struct journal_facts facts;
};

/* Sets view->journal. Reads the file at most once a second. */
void journal_source_read(struct journal_source *source, struct view *view, wall_ms now);
void journal_source_fini(struct journal_source *source);

#endif
