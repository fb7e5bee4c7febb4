/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's consumer groups with charts of their lag. it->of is a struct consumer_group. */
#include "base/minmax.h"
#include "core/groups/readers.h"
#include "core/rates/rates.h"
#include "panes.h"
#include "view/groups/group_text.h"
#include "view/list/sparkline.h"

enum { LEAST_ROWS = 4 };
/* A chart is at least as high as the records of this time, so that a small lag looks small. */
enum { SCALE_SECONDS = 10 };
/* Of all columns but the name and the chart, with their gaps. */
enum { FIXED_COLUMNS = 34 };
enum { NAME, STATE, BEHIND, LAG, CHART, WHY };

static int chart_columns(const struct view *view)
{
	int room = view->page.width - FIXED_COLUMNS;
	int name_columns = view_table(view)->cols[NAME].min;

	return clamped(MIN(room / 2 - 2, room - name_columns), 8, GROUP_SAMPLES);
}

/* Covers all samples. A column has the last sample of its share. */
static struct value get_chart(const struct item *it)
{
	const struct consumer_group *gr = it->of;
	struct group_rates rates = group_rates_of(gr);
	int64_t lags[GROUP_SAMPLES];
	struct sparkline line = { .values = lags,
		.n = chart_columns(it->view),
		.height = 1,
		.is_ascii = it->view->is_ascii,
		.leaves_gap = true };
	int covered = clamped((int)gr->n_samples, line.n, GROUP_SAMPLES);
	enum cell_style style = CELL_CHART;

	if (group_state_of(gr) <= GROUP_SLOW)
		style = group_style(gr);
	else if (rates.is_known)
		line.top = rate_whole(rates.written * SCALE_SECONDS);
	for (int i = 0; i < line.n; i++) {
		int at = (int)gr->n_samples - covered + (i + 1) * covered / line.n - 1;

		lags[i] = at >= 0 ? gr->samples[at].lag : -1;
		if (lags[i] > line.top)
			line.top = lags[i];
	}
	if (!gr->is_current)
		style = CELL_OLD;
	return value_cell(it, 0, sparkline_cell(it->ar, style, &line, 0));
}

/* The column of the list of groups that has the same name. it->arg is this column's index. */
static struct value get_listed(const struct item *it)
{
	return pane_borrow(&group_list, group_pane.fields[it->arg].name, it);
}

static const struct field fields[] = {
	{ get_listed, "GROUP", "name", FIELD_NAME | FIELD_SEARCH, NAME, .min = 12, .fit = 26,
		.max = 60 },
	{ get_listed, "STATE", "state", FIELD_SEARCH, STATE, .min = 11 },
	{ get_listed, "BEHIND", "behind", FIELD_RIGHT, BEHIND, .min = 6 },
	{ get_listed, "LAG", "lag", FIELD_RIGHT, LAG, .min = 9, .fit = 16 },
	{ get_chart, "", "chart", .flags = FIELD_PICTURE },
	{ get_listed, "WHY", "why", FIELD_GROWS, WHY, .min = 50, .max = 200, .need = 1 },
	{ 0 },
};

static bool load(struct item *it)
{
	const struct traffic *tr = it->cl->traffic;

	it->of = it->at < tr->n_groups ? tr->groups[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return group_list.key(it, partition);
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, group_rank(it->of));
}

static void style(const struct item *it, struct row *row)
{
	if (cluster_is_stale(it->cl))
		row_set_old(row);
}

static void describe(struct view *view)
{
	const struct traffic *tr = view->cl->traffic;
	const char *why = traffic_why_incomplete(tr);
	struct column *chart = view_column_at(view, CHART);
	const char *all = UNITS_COUNT_SO_FAR((int64_t)tr->n_groups, !why && tr->n_rounds > 0);

	chart->min = chart->max = (uint16_t)chart_columns(view);
	view_title(view, "Groups");
	if (tr->n_groups > 0)
		pane_title_age(view, tr->seen);
	if (traffic_in_trouble(tr) > 0)
		pane_note(
			view, "%s of %s in trouble", view_count(view, traffic_in_trouble(tr)), all);
	else if (tr->n_groups > 0)
		pane_note(view, "%s", view_so_far(view, tr->n_groups, !why, "group"));
	else
		pane_note(view, "%s", "");
	if (why && tr->n_groups > 0)
		view_line(view, CELL_DIM, "Partial: %s.", why);
	if (tr->n_rounds == 0)
		view_empty(view, "The groups haven't been queried yet.");
	else if (why)
		view_empty(view, "Unknown: %s.", why);
	else
		view_empty(view, "The cluster has no consumer groups.");
}

static struct pane_lines lines(const struct view *view)
{
	int most = 1 + (int)(view->n_head + view->n_all);

	if (!brokers_are_queried(view->cl))
		return (struct pane_lines){ 0 };
	return (struct pane_lines){ .least = clamped(most, 1, LEAST_ROWS), .most = most };
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	pane_need(view, NEED_LAG | NEED_AGES, needs);
}

const struct view_type group_pane = {
	.tab = "overview",
	.where = IN_OVERVIEW,
	.rebuild_on = CHG_GROUPS,
	.describe_on = VIEW_WIDTH | CHG_LINKS | CHG_CONN,
	.describe = describe,
	.opens = &group_page,
	.lines = lines,
	.fields = fields,
	.noun = "group",
	.load = load,
	.key = key_of,
	.order = order,
	.style = style,
	.needs = add_needs,
};
