/* SPDX-License-Identifier: Apache-2.0 */
/* The list of clusters. it->of is a struct cluster_row. */
#include "view/clusters/cluster_views.h"

enum cluster_rank cluster_row_rank(const struct cluster_row *row)
{
	if (!row->is_watched)
		return CLUSTER_UNWATCHED;
	switch (cluster_row_headline(row)) {
	case HEADLINE_UNHEALTHY:
		return row->summary.is_critical ? CLUSTER_CRITICAL : CLUSTER_UNHEALTHY;
	case HEADLINE_AT_RISK:
		return CLUSTER_AT_RISK;
	case HEADLINE_HEALTHY:
		return CLUSTER_HEALTHY;
	default:
		return CLUSTER_UNKNOWN;
	}
}

dur_ms cluster_row_age(const struct cluster_row *row)
{
	return row->summary.age + (row->failure ? row->silence : 0);
}

static const struct cluster_summary *summary_at(const struct item *it)
{
	const struct cluster_row *row = it->of;

	return &row->summary;
}

/* A row without a watcher is empty, not unknown. */
static struct value missing(const struct item *it)
{
	const struct cluster_row *row = it->of;

	return value_none(!row->is_watched);
}

static struct value dated(const struct item *it, enum cell_style style, struct value value)
{
	return value_styled(cluster_row_age(it->of) > 0 ? CELL_OLD : style, value);
}

static struct value get_state(const struct item *it)
{
	static const uint8_t styles[] = { [CLUSTER_CRITICAL] = CELL_WRONG,
		[CLUSTER_UNHEALTHY] = CELL_DEGRADED,
		[CLUSTER_AT_RISK] = CELL_DEGRADED,
		[CLUSTER_UNKNOWN] = CELL_HEADING,
		[CLUSTER_HEALTHY] = CELL_GOOD };
	enum cluster_rank rank = cluster_row_rank(it->of);

	if (rank == CLUSTER_UNWATCHED)
		return missing(it);
	bool is_full = rank == CLUSTER_AT_RISK && summary_at(it)->is_critical;

	return value_ranked(rank, is_full ? CELL_WRONG : styles[rank],
		headline_word(cluster_row_headline(it->of)));
}

static struct value has_headline(const struct item *it)
{
	const struct cluster_row *row = it->of;

	return value_of(VALUE_BOOL, row->is_watched && cluster_row_headline(row) == it->arg);
}

static struct value get_brokers(const struct item *it)
{
	const struct cluster_summary *summary = summary_at(it);

	if (summary->brokers < 0)
		return missing(it);
	if (summary->brokers_up < 0)
		return value_printf(it, summary->brokers, CELL_OLD, "?/%d", summary->brokers);
	return dated(it, summary->brokers_up < summary->brokers ? CELL_WRONG : CELL_NORMAL,
		value_printf(it, summary->brokers, CELL_NORMAL, "%d/%d", summary->brokers_up,
			summary->brokers));
}

static struct value partitions(const struct item *it, int32_t n, enum cell_style style)
{
	if (n < 0)
		return missing(it);
	return dated(it, style, value_so_far(summary_at(it)->is_whole, VALUE_COUNT, n));
}

static struct value get_offline(const struct item *it)
{
	return partitions(it, summary_at(it)->offline, CELL_WRONG);
}

static struct value get_under(const struct item *it)
{
	return partitions(it, summary_at(it)->under, CELL_DEGRADED);
}

static struct value get_disk(const struct item *it)
{
	const struct cluster_summary *summary = summary_at(it);
	int percent = summary->disk_percent;

	if (percent < 0)
		return missing(it);
	if (it->is_for_program)
		return value_of(VALUE_NUMBER, percent);
	return dated(it, summary->has_full_disk ? CELL_DEGRADED : CELL_NORMAL,
		value_printf(it, percent, CELL_NORMAL, "%d %%", percent));
}

static struct value get_version(const struct item *it)
{
	if (!summary_at(it)->version[0])
		return missing(it);
	return dated(it, CELL_NORMAL, value_text(summary_at(it)->version));
}

/* The age comes first, because a narrow column loses the end. */
static struct value get_now(const struct item *it)
{
	const struct cluster_row *row = it->of;
	const char *text = row->failure ? row->failure : row->summary.now;
	enum cell_style style = row->failure ? CELL_DEGRADED : row->summary.now_style;

	if (!row->is_watched)
		return value_ranked(0, CELL_DIM, "not watched");
	if (cluster_row_age(row) > 0)
		return value_printf(
			it, 0, style, "%s old: %s", UNITS_AGE(cluster_row_age(row)), text);
	if (!*text && cluster_row_headline(row) == HEADLINE_UNKNOWN)
		return value_ranked(0, CELL_DIM, "connecting");
	return value_ranked(0, style, text);
}

static struct value get_order(const struct item *it)
{
	const struct cluster_row *row = it->of;
	bool is_quiet = !row->summary.now[0] || row->summary.now_style == CELL_DIM;

	return value_of(
		VALUE_NUMBER, 2 * (int64_t)cluster_row_rank(row) + (is_quiet && !row->failure));
}

enum { TEXT = FIELD_BY_TEXT | FIELD_SEARCH };

/* The widths don't follow the values, so that a fault moves no column. */
static const struct field fields[] = {
	{ field_text, "CLUSTER", "cluster", TEXT, offsetof(struct cluster_row, name), .min = 7,
		.fit = 32 },
	{ get_state, "STATE", "state", .min = 9 },
	{ get_brokers, "BROKERS", "brokers", FIELD_AMOUNT, .min = 7, .need = 1 },
	{ get_offline, "OFFLINE", "offline", FIELD_AMOUNT, .min = 7, .need = 3 },
	{ get_under, "UNDER", "under_replicated", FIELD_AMOUNT, .min = 7, .need = 4 },
	{ get_disk, "DISK", "disk_percent", FIELD_AMOUNT, .min = 5, .need = 5 },
	{ get_version, "KAFKA", "version", TEXT, .min = 9, .fit = 20, .need = 2 },
	{ get_now, "NOW", "now", FIELD_GROWS | TEXT, .min = 40, .max = 400 },
	{ has_headline, .arg = HEADLINE_UNHEALTHY, .word = "unhealthy", "is UNHEALTHY" },
	{ has_headline, .arg = HEADLINE_AT_RISK, .word = "risk", "is AT RISK" },
	{ has_headline, .arg = HEADLINE_UNKNOWN, .word = "unknown", "is UNKNOWN" },
	{ has_headline, .arg = HEADLINE_HEALTHY, .word = "healthy", "is HEALTHY" },
	{ 0 },
};

static bool load(struct item *it)
{
	const struct cluster_rows *rows = it->view->world->clusters;

	it->of = rows && it->at < rows->n ? &rows->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	const struct cluster_row *row = it->of;

	return row->name;
}

static void describe(struct view *view)
{
	if (view->qu.n_words > 0)
		view_title(view, "%s of ", view_shown(view));
	view_title(view, "%s", view_all(view));
	view_empty(view, "There is no profile.");
}

const struct view_type cluster_list = {
	.tab = "clusters",
	.where = IN_CLUSTERS,
	.has_details = true,
	.keeps_details = true,
	.rebuild_on = VIEW_CLUSTERS | VIEW_TICK,
	.describe = describe,
	.opens = &cluster_page,
	.fields = fields,
	.noun = "cluster",
	.load = load,
	.key = key_of,
	.order = get_order,
	.order_text = "worst first",
	.tie_text = "profile",
};
