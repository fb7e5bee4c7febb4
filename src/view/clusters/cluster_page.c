/* SPDX-License-Identifier: Apache-2.0 */
/* The pane below the list of clusters: why the cluster under the cursor has its verdict. */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/clusters/cluster_views.h"

enum { MARGIN = 3, INDENT = 2, FEWEST_COLUMNS = 20 };

static const struct cluster_row *find_row(const struct view *view)
{
	const struct cluster_rows *rows = view->world->clusters;

	for (size_t i = 0; rows && i < rows->n; i++)
		if (str_same(rows->v[i].name, view->arg))
			return &rows->v[i];
	return NULL;
}

/* The rows after the first are indented. */
static void put_wrapped(struct view *view, enum cell_style style, const char *text)
{
	int indent = (int)strspn(text, " ");

	for (text += indent; *text; indent = INDENT) {
		size_t columns = (size_t)MAX(view->page.width - MARGIN - indent, FEWEST_COLUMNS);
		size_t n = MIN(utf8_fit_words(text, columns), utf8_fit(text, columns));

		page_wide_row(&view->page,
			arena_printf(view->page.text, "%*s%.*s", indent, "", (int)n, text), style);
		text += n + strspn(text + n, " ");
	}
}

static void put_summary(struct view *view, const struct cluster_row *row)
{
	const char *rest = row->summary.lines;

	for (size_t i = 0; *rest && i < SUMMARY_LINES_MAX; i++) {
		size_t n = strcspn(rest, "\n");

		put_wrapped(view, row->failure ? CELL_OLD : row->summary.line_styles[i],
			arena_strndup(view->page.text, rest, n));
		rest += n + (rest[n] != '\0');
	}
}

static void describe(struct view *view)
{
	const struct cluster_row *row = find_row(view);

	view_title(view, "%s", view->arg ? view->arg : "");
	view_empty(view, "kafops finds nothing wrong, and nothing is in progress.");
	if (!row)
		return;
	if (cluster_row_age(row) > 0)
		view_title(view, ", as of %s ago", UNITS_DUR(cluster_row_age(row)));
	if (!row->is_watched)
		view_empty(view, "The profile has watch = no. kafops connects when you open it.");
	else if (cluster_row_headline(row) == HEADLINE_UNKNOWN)
		view_empty(view, "kafops is connecting.");
	if (row->failure)
		put_wrapped(view, CELL_DEGRADED, row->failure);
	put_summary(view, row);
}

const struct view_type cluster_page = {
	.tab = "clusters",
	.where = IN_CLUSTER,
	.is_text = true,
	.is_dense = true,
	.describe_on = VIEW_CLUSTERS,
	.describe = describe,
};
