/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's brokers with their fullest disks. */
#include "core/change/address_map.h"
#include "panes.h"
#include "recent.h"
#include "view/list/rate_fields.h"
#include "view/overview/overview_facts.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"

enum { LEAST_BROKERS = 3, QUIET_MS = 10000 };
/* After the bar: " 100 %!", and ", 10h30m left". */
enum { PERCENT_COLUMNS = 7, LEFT_COLUMNS = 13, PROBLEM_COLUMNS = 22 };
/* From this use on, a disk is yellow. In thousandths, like DISK_FULL. */
enum { DISK_HIGH = 800 };

struct broker_state {
	int64_t most_bytes; /* not 0: no disk's size is known, so the bars compare the brokers */
	bool has_filling;
	wall_ms made;
};

/* In thousandths; -1 is unknown. */
static int fullest_disk(const struct disks *ds)
{
	int most = -1;

	for (size_t i = 0; ds && i < ds->n_dirs; i++)
		if (disk_dir_used(&ds->dirs[i]) > most)
			most = disk_dir_used(&ds->dirs[i]);
	return most;
}

/* -1: no log dir will be full within a day. */
static dur_ms until_full(const struct broker *br, wall_ms now)
{
	dur_ms least = -1;

	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		if (dir_is_filling(br, &br->disks->dirs[i]))
			least = dur_sooner(least, dir_until_full(br, &br->disks->dirs[i], now));
	return least;
}

/* NULL: the broker answers, and its log dirs work. */
static const char *problem_of(const struct item *it)
{
	const struct disks *ds = broker_current_disks(it->cl, it->br);

	if (cluster_broker_is_silent(it->cl, it->br)) {
		if (it->br->link.map == LINK_MAP_WRONG)
			return "wrongly mapped";
		return map_lacks(it->cl, it->br) ? "not in the address map" : "doesn't answer";
	}
	if (ds && disks_offline(ds) > 0)
		return item_printf(
			it, "%s offline", str_counted(it->ar, disks_offline(ds), "log dir"));
	return NULL;
}

static int bar_columns(const struct view *view)
{
	const struct broker_state *pane = view->state;
	int columns = view->page.width / 4;

	if (pane->has_filling)
		columns -= LEFT_COLUMNS / 2;
	return clamped(columns, 8, 80);
}

static struct cell disk_meter(const struct item *it, int used)
{
	dur_ms left = until_full(it->br, it->now);
	enum cell_style style = CELL_CHART;

	if (used >= DISK_FULL)
		style = CELL_WRONG;
	else if (used >= DISK_HIGH || left >= 0)
		style = CELL_DEGRADED;
	struct cell cell = cell_meter(it->ar, style, used, 1000, bar_columns(it->view) - 2);

	cell_printf(&cell, it->ar, CELL_NORMAL, " %3d %%", used / 10);
	if (used >= DISK_FULL)
		cell_printf(&cell, it->ar, style, "!");
	if (left >= 0)
		cell_printf(&cell, it->ar, style, "  %s left", rate_time_text(left, it->ar));
	return cell;
}

static struct value get_disk(const struct item *it)
{
	const struct broker_state *pane = it->view->state;
	const struct disks *ds = broker_current_disks(it->cl, it->br);
	const char *problem = problem_of(it);

	if (problem)
		return value_ranked(0, CELL_WRONG, problem);
	if (fullest_disk(ds) >= 0)
		return value_cell(it, 0, disk_meter(it, fullest_disk(ds)));
	if (!ds || pane->most_bytes == 0)
		return value_unknown();
	return value_cell(it, 0,
		cell_bar(it->ar, CELL_CHART, disks_size(ds), pane->most_bytes,
			bar_columns(it->view)));
}

static bool has_brokers(const struct view *view)
{
	return brokers_are_queried(view->cl);
}

static bool has_rates(const struct view *view)
{
	return view_has_rates(view) && view_has_disks(view);
}

/* The column of the list of brokers that has the same name. it->arg is this column's index. */
static struct value get_listed(const struct item *it)
{
	return pane_borrow(&broker_list, broker_pane.fields[it->arg].name, it);
}

enum { ID, STATE, SINCE, ADDRESS, RACK, LEADERS, REPLICAS, UNDER, INFLOW, SIZE, DISK };

static const struct field fields[] = {
	{ get_listed, "ID", "broker", FIELD_RIGHT | FIELD_SEARCH, ID, .min = 2, .fit = 11 },
	{ get_listed, "STATE", "state", FIELD_SEARCH, STATE, .min = 5 },
	{ get_listed, "SINCE", "since", 0, SINCE, .min = 11, .need = 6 },
	{ get_listed, "ADDRESS", "address", FIELD_NAME | FIELD_SEARCH, ADDRESS, .min = 7, .fit = 22,
		.max = 60, .need = 7 },
	{ get_listed, "RACK", "rack", FIELD_IF_ANY | FIELD_NEEDS_DATA | FIELD_SEARCH, RACK,
		.min = 4, .fit = 16, .need = 5 },
	{ get_listed, "LEADERS", "leaders", FIELD_RIGHT, LEADERS, .min = 7 },
	{ get_listed, "REPLICAS", "replicas", FIELD_RIGHT, REPLICAS, .min = 8, .need = 4 },
	{ get_listed, "UNDER", "under_replicated_followers", FIELD_RIGHT, UNDER, .min = 5, .fit = 9,
		.need = 2 },
	{ get_listed, "IN/S", "bytes_in_per_s", FIELD_RIGHT | FIELD_NEEDS_DATA, INFLOW, .min = 8,
		.need = 1, .has_data = has_rates },
	{ get_listed, "SIZE", "bytes", FIELD_RIGHT | FIELD_NEEDS_DATA, SIZE, .min = 8, .need = 3,
		.has_data = view_has_disks },
	{ get_disk, "FULLEST DISK", "disk", FIELD_NEEDS_DATA, .has_data = has_brokers },
	{ 0 },
};

static size_t count(struct view *view)
{
	struct overview_dirs dirs = overview_dirs(view->cl);
	struct broker_state *pane = view->state;

	pane->made = view->now;
	pane->has_filling = dirs.filling != NULL;
	pane->most_bytes = 0;
	for (size_t i = 0; !dirs.fullest && i < view->cl->n_brokers; i++) {
		const struct disks *ds = view->cl->brokers[i]->disks;

		if (ds && disks_size(ds) > pane->most_bytes)
			pane->most_bytes = disks_size(ds);
	}
	return view->cl->n_brokers;
}

static bool load(struct item *it)
{
	it->br = it->at < it->cl->n_brokers ? it->cl->brokers[it->at] : NULL;
	return it->br != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_printf(it, "broker:%d", it->br->id);
}

static bool all_fit(const struct view *view)
{
	return (int)view->cl->n_brokers < view->height;
}

/* If all brokers fit, only those that have failed leave their places. */
static struct value order(const struct item *it)
{
	enum { FAILED = -200, OUT_OF_SYNC, FILLING, RESTARTED };
	struct since since = broker_since(it->cl, it->br);
	int used = fullest_disk(it->br->disks);
	int rank = -used / 10;

	if (cluster_broker_alive(it->cl, it->br->id) == KNOW_ABSENT || problem_of(it))
		rank = FAILED;
	else if (all_fit(it->view))
		rank = 0;
	else if (it->br->under_followers > 0)
		rank = OUT_OF_SYNC;
	else if (used >= DISK_FULL || until_full(it->br, it->now) >= 0)
		rank = FILLING;
	else if (since.exact && it->now.ms - since.at.ms < RECENT_MS)
		rank = RESTARTED;
	return value_of(VALUE_NUMBER, rank);
}

static void style(const struct item *it, struct row *row)
{
	if (it->br->under_followers > 0)
		row->cells[UNDER].style = CELL_DEGRADED;
	if (cluster_is_stale(it->cl))
		row_set_old(row);
}

static void describe(struct view *view)
{
	const struct broker_state *pane = view->state;
	struct column *disk = view_column_at(view, DISK);
	const struct cluster *cl = view->cl;
	int columns = bar_columns(view) + PERCENT_COLUMNS + pane->has_filling * LEFT_COLUMNS;
	const char *controller = "";

	disk->min = disk->max = (uint16_t)clamped(columns, PROBLEM_COLUMNS, INT16_MAX);
	disk->title = pane->most_bytes > 0 ? "RELATIVE SIZE" : "FULLEST DISK";
	view_title(view, "Brokers");
	if (cl->controller_fact.know == KNOW_PRESENT)
		controller =
			arena_printf(view->page.text, ", controller %d", cl->controller.broker);
	pane_note(view, "%s%s%s",
		view_so_far(view, cl->n_brokers, cluster_brokers_are_known(cl), "broker"),
		all_fit(view) ? "" : ", worst first", controller);
	if (cl->n_brokers > 0)
		view_empty(view, "no broker matches /%s/", view->qu.text);
	else
		view_empty(view, "No broker is known.");
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct broker_state *pane = view->state;

	return view->now.ms / QUIET_MS != pane->made.ms / QUIET_MS;
}

static struct pane_lines lines(const struct view *view)
{
	int most = 1 + (int)view->cl->n_brokers;

	return (struct pane_lines){ .least = clamped(most, 1, 1 + LEAST_BROKERS), .most = most };
}

const struct view_type broker_pane = {
	.tab = "overview",
	.where = IN_OVERVIEW,
	.state_size = sizeof(struct broker_state),
	.rebuild_on = VIEW_ANY_CHANGE & ~VIEW_TICK,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = view_enter_named,
	.lines = lines,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.order = order,
	.style = style,
};
