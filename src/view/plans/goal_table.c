/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of the page Goal: brokers and log dirs, with their check boxes. */
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { METER_COLUMNS = 8, DISK_COLUMNS = METER_COLUMNS + 8, AMOUNT_COLUMNS = 7, BOX_COLUMNS = 3 };
enum { RACK_COLUMNS_MAX = 16, PATH_COLUMNS = 28, GAP = 2 };

struct broker_table {
	struct view *view;
	struct arena *ar;
	const struct goal_form *gf;
	int id_columns, rack_columns; /* 0: not shown */
	bool has_disks;
	enum measure measure;
};

/* In percent; -1: unknown. */
static int fill_of(const struct view *view, const struct broker *br, const struct disk_dir *dir)
{
	struct volume volume = plan_volume(&view->world->form->fa, br->id, dir);

	if (volume.total <= 0 || volume.used < 0 || dir->error)
		return -1;
	return disk_percent(MIN(volume.used, volume.total), volume.total);
}

static int fullest_of(const struct view *view, const struct broker *br)
{
	int fullest = -1;

	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		fullest = MAX(fullest, fill_of(view, br, &br->disks->dirs[i]));
	return fullest;
}

static void append_fill(struct cell *line, struct arena *ar, int percent)
{
	enum cell_style style = percent >= PLAN_FILL_PERCENT ? CELL_WRONG : CELL_CHART;

	if (percent < 0) {
		cell_printf(line, ar, CELL_DIM, "%-*s", DISK_COLUMNS + GAP, "?");
		return;
	}
	cell_append(line, ar, cell_meter(ar, style, percent, 100, METER_COLUMNS));
	cell_printf(line, ar, CELL_NORMAL, " %3d %%  ", percent);
}

/* ---- brokers ---- */

static enum measure measure_of(const struct view *view, const struct goal_job *job)
{
	if (goal_only_reorders(job->kind))
		return MEASURE_LEADERS;
	if (job->by_traffic)
		return MEASURE_LED;
	return view_has_disks(view) ? MEASURE_SIZE : MEASURE_REPLICAS;
}

/* On a narrow screen, the disks and then the racks leave their room to the boxes. */
static struct broker_table table_of(struct view *view)
{
	struct broker_table tb = { .view = view,
		.ar = view->page.text,
		.gf = &view->world->form->goal,
		.id_columns = (int)strlen("BROKER") };

	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];

		tb.id_columns = MAX(tb.id_columns, table_number_columns(br->id));
		tb.has_disks |= fullest_of(view, br) >= 0;
		if (plan_rack(br))
			tb.rack_columns = MAX(tb.rack_columns, (int)utf8_columns(plan_rack(br)));
	}
	if (tb.rack_columns > 0)
		tb.rack_columns = MIN(MAX(tb.rack_columns, (int)strlen("RACK")), RACK_COLUMNS_MAX);
	int room = view->page.width - tb.id_columns - tb.rack_columns - 3 * GAP;

	for (size_t i = 0; tb.gf->job->columns[i]; i++)
		room -= (int)strlen(tb.gf->job->columns[i]->title) + GAP;
	if (room < 0)
		tb.rack_columns = 0;
	tb.has_disks &= room >= DISK_COLUMNS + GAP + 2 * AMOUNT_COLUMNS;
	tb.measure = measure_of(view, tb.gf->job);
	return tb;
}

/* The columns before the boxes, for a row that is no broker. */
static struct cell begin_line(
	const struct broker_table *tb, const char *id, const char *rack, const char *disk)
{
	struct cell line = { 0 };

	cell_printf(&line, tb->ar, CELL_DIM, "%*s  ", tb->id_columns, id);
	if (tb->rack_columns > 0)
		cell_printf(&line, tb->ar, CELL_DIM, "%-*s", tb->rack_columns + GAP, rack);
	if (tb->has_disks)
		cell_printf(&line, tb->ar, CELL_DIM, "%-*s", DISK_COLUMNS + GAP, disk);
	return line;
}

static void put_titles(const struct broker_table *tb)
{
	static const char *const titles[BAR_MEASURES] = { [MEASURE_SIZE] = "SIZE",
		[MEASURE_LED] = "IN/s",
		[MEASURE_REPLICAS] = "PARTS",
		[MEASURE_LEADERS] = "LEADERS" };
	struct cell line = begin_line(tb, "BROKER", "RACK", "FULLEST DISK");

	for (size_t i = 0; tb->gf->job->columns[i]; i++)
		cell_printf(&line, tb->ar, CELL_NORMAL, "%s  ", tb->gf->job->columns[i]->title);
	if (goal_result_of(tb->gf) && !tb->view->has_side)
		cell_printf(&line, tb->ar, CELL_DIM, "%*s%*s", AMOUNT_COLUMNS, titles[tb->measure],
			AMOUNT_COLUMNS, "AFTER");
	page_wide_cell(&tb->view->page, "", line);
}

static bool is_found(const struct view *view, const struct broker *br)
{
	return plan_broker_matches(view->cl, br->id, view->qu.text);
}

static bool are_all_checked(const struct broker_table *tb, enum goal_field set)
{
	for (size_t i = 0; i < tb->view->cl->n_brokers; i++) {
		const struct broker *br = tb->view->cl->brokers[i];

		if (is_found(tb->view, br) && !goal_form_barrier(tb->gf, set, br) &&
			!goal_form_is_checked(tb->gf, set, br->id))
			return false;
	}
	return true;
}

/* Why the planner avoids a broker, or NULL. */
static const char *trouble_of(const struct broker_table *tb, const struct broker *br)
{
	const struct cluster *cl = tb->view->cl;

	if (!br->up)
		return "down";
	if (cluster_broker_is_silent(cl, br))
		return "unreachable";
	if (cl->n_disks > 0 && !br->disks)
		return "no sizes";
	return NULL;
}

/* Without a broker, the boxes are for all brokers. */
static void append_boxes(
	const struct broker_table *tb, struct cell *line, const char *key, const struct broker *br)
{
	for (size_t i = 0; tb->gf->job->columns[i]; i++) {
		const struct goal_column *column = tb->gf->job->columns[i];
		const char *barrier = br ? goal_form_barrier(tb->gf, column->set, br) : NULL;
		int spare = (int)strlen(column->title) - BOX_COLUMNS;
		struct form_field box = { .kind = FORM_BOX,
			.key = key,
			.id = (int)column->set,
			.item = br ? br->id : BROKER_NONE,
			.is_disabled = barrier != NULL,
			.help = barrier ? barrier : column->help };

		if (br && !barrier && column->set == SET_BARRED && trouble_of(tb, br) &&
			!goal_only_reorders(tb->gf->job->kind))
			box.help = "The disks of this broker are unknown, so other brokers come "
				   "first.";
		if (br)
			box.is_checked = goal_form_is_checked(tb->gf, column->set, br->id);
		else
			box.is_checked = are_all_checked(tb, column->set);
		cell_printf(line, tb->ar, CELL_NORMAL, "%*s", spare / 2, "");
		form_append(tb->view, line, box);
		cell_printf(line, tb->ar, CELL_NORMAL, "%*s", spare - spare / 2 + GAP, "");
	}
}

static void append_result(const struct broker_table *tb, struct cell *line, int32_t id)
{
	const struct goal_result *result = goal_result_of(tb->gf);

	for (size_t i = 0; result && i < result->n_brokers; i++) {
		struct broker_bar bar = result->brokers[i].of[tb->measure];
		enum cell_style style = bar.after > bar.before ? CELL_GOOD : CELL_HEADING;

		if (bar.id != id)
			continue;
		if (bar.after == bar.before || tb->gf->is_outdated)
			style = CELL_DIM;
		cell_printf(line, tb->ar, CELL_NORMAL, "%*s", AMOUNT_COLUMNS,
			plan_amount_text(tb->view, tb->measure, bar.before));
		cell_printf(line, tb->ar, style, "%*s", AMOUNT_COLUMNS,
			plan_amount_text(tb->view, tb->measure, bar.after));
	}
}

static void put_broker(const struct broker_table *tb, const struct broker *br)
{
	const char *key = arena_printf(tb->ar, "broker %d", br->id);
	const char *trouble = trouble_of(tb, br);
	struct cell line = { 0 };

	if (!trouble)
		cell_printf(&line, tb->ar, CELL_NORMAL, "%*d  ", tb->id_columns, br->id);
	else
		cell_printf(&line, tb->ar, CELL_WRONG, "%*d! ", tb->id_columns, br->id);
	if (tb->rack_columns > 0)
		cell_printf(&line, tb->ar, CELL_NORMAL, "%s  ",
			form_fit(tb->view, plan_rack(br), tb->rack_columns));
	if (tb->has_disks && !trouble)
		append_fill(&line, tb->ar, fullest_of(tb->view, br));
	else if (tb->has_disks)
		cell_printf(&line, tb->ar, CELL_WRONG, "%-*s", DISK_COLUMNS + GAP, trouble);
	append_boxes(tb, &line, key, br);
	if (!tb->view->has_side)
		append_result(tb, &line, br->id);
	if (trouble && !tb->has_disks)
		cell_printf(&line, tb->ar, CELL_WRONG, "  %s", trouble);
	page_wide_cell(&tb->view->page, key, line);
}

void goal_put_brokers(struct view *view)
{
	struct broker_table tb = table_of(view);
	struct page *pg = &view->page;
	size_t n_found = 0;

	for (size_t i = 0; i < view->cl->n_brokers; i++)
		n_found += is_found(view, view->cl->brokers[i]);
	pg->tb.heading = pg->n_rows;
	put_titles(&tb);
	if (n_found == 0) {
		page_wide_row(pg, "No broker has this id, rack or host.", CELL_DEGRADED);
	} else if (view->cl->n_brokers >= MANY_BROKERS) {
		const char *count =
			view->qu.text[0] ? arena_printf(tb.ar, "%zu found", n_found) : "";
		struct cell line = begin_line(&tb, "all", "", "");

		append_boxes(&tb, &line, GOAL_ROW_ALL, NULL);
		cell_printf(&line, tb.ar, CELL_DIM, "%s", count);
		page_wide_cell(pg, GOAL_ROW_ALL, line);
	}
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (is_found(view, view->cl->brokers[i]))
			put_broker(&tb, view->cl->brokers[i]);
	pg->tb.heading_end = pg->n_rows;
}

/* ---- log dirs ---- */

/* Without the side pane, the row also has the size after the plan. */
static const char *dir_size_text(
	const struct view *view, const struct broker *br, const struct disk_dir *dir)
{
	const struct goal_result *result = goal_result_of(&view->world->form->goal);
	struct arena *ar = view->page.text;
	const char *label = plan_dir_label(view->cl, br->id, dir->path, ar);
	struct bar_lists bars = { 0 };

	if (result && !result->has_failed && !view->has_side)
		bars = goal_result_bars(result);
	for (size_t i = 0; i < bars.n_dirs; i++) {
		struct broker_bar size = bars.dirs[i].size;

		if (size.id == br->id && str_same(bars.dirs[i].label, label))
			return arena_printf(ar, "%5s -> %5s",
				plan_amount_text(view, MEASURE_SIZE, size.before),
				plan_amount_text(view, MEASURE_SIZE, size.after));
	}
	return arena_strdup(ar, UNITS_BYTES(dir->size_bytes));
}

static const char *path_text(const struct view *view, const struct disks *ds, const char *path)
{
	const char **paths = arena_alloc(view->page.text, ds->n_dirs * sizeof(*paths));
	struct strset others = { 0 };
	struct names names = view_names(view);

	for (size_t i = 0; i < ds->n_dirs; i++)
		paths[i] = ds->dirs[i].path;
	strset_fill(&others, paths, ds->n_dirs);
	names.others = &others;
	const char *text = names_pad(names, path, PATH_COLUMNS, view->page.text);

	strset_fini(&others);
	return text;
}

static void put_dir(struct view *view, const struct broker *br, size_t at)
{
	const struct disk_dir *dir = &br->disks->dirs[at];
	struct arena *ar = view->page.text;
	struct cell line = { 0 };
	struct form_field box = { .kind = FORM_BOX,
		.key = arena_printf(ar, "log dir %s", dir->path),
		.id = BOX_DIR,
		.item = (int32_t)at,
		.is_checked = str_same(dir->path, view->world->form->goal.dir),
		.help = "The replicas leave the checked log dir." };

	cell_printf(&line, ar, CELL_NORMAL, "%-*s ", view->type->label_columns,
		at == 0 ? "Log dir" : "");
	form_append(view, &line, box);
	cell_printf(&line, ar, CELL_NORMAL, " %s ", path_text(view, br->disks, dir->path));
	if (dir->error)
		cell_printf(&line, ar, CELL_WRONG, "%s", disk_dir_word(dir));
	else
		cell_printf(&line, ar, CELL_NORMAL, "%8s  ", dir_size_text(view, br, dir));
	if (fill_of(view, br, dir) >= 0)
		append_fill(&line, ar, fill_of(view, br, dir));
	page_wide_cell(&view->page, box.key, line);
}

void goal_put_dirs(struct view *view)
{
	const struct goal_form *gf = &view->world->form->goal;
	const struct broker *br = cluster_broker_find(view->cl, gf->dir_broker);
	bool has_dirs = br && br->disks;

	form_put(view,
		(struct form_field){ .kind = FORM_CHOICE,
			.key = "broker",
			.id = CHOICE_BROKER,
			.label = "Broker",
			.value = br ? arena_printf(view->page.text, "%d", br->id) : "?",
			.error = has_dirs ? NULL : "Its log dirs are unknown.",
			.help = "Left and Right choose the broker." });
	for (size_t i = 0; has_dirs && i < br->disks->n_dirs; i++)
		put_dir(view, br, i);
}
