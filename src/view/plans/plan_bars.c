/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers before and after the plan, as bars next to its form. */
#include "view/plans/plan_bars.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { NUMBER_COLUMNS = 6, FIGURES_COLUMNS = 2 * NUMBER_COLUMNS + 7, BLOCK_LINES_LEAST = 8 };
enum { DIR_COLUMNS_MAX = 13 };

static const char *const titles[BAR_MEASURES] = { [MEASURE_SIZE] = "Size",
	[MEASURE_LED] = "Bytes in per second",
	[MEASURE_REPLICAS] = "Replicas",
	[MEASURE_LEADERS] = "Preferred leaders",
	[MEASURE_LED_SIZE] = "Led bytes" };

struct bar_row {
	struct broker_bar bar;
	const char *dir; /* "": the whole broker */
};

/* One measure of all brokers, or of log dirs. */
struct bar_block {
	const char *title;
	enum measure measure;
	int dir_columns; /* with the blank that follows */
	struct bar_row *v;
	size_t n;
	int64_t highest;
	bool has_change;
};

static int64_t size_of(const struct forecast_broker *br, bool is_after)
{
	struct broker_bytes bytes = forecast_broker_bytes(br, is_after);

	return bytes.is_whole ? bytes.known : -1;
}

static struct broker_bar bar_of(const struct forecast_broker *br, enum measure measure)
{
	const struct forecast_rate *led = &br->rates[RATE_LED];

	switch (measure) {
	case MEASURE_SIZE:
		return (struct broker_bar){ br->id, size_of(br, false), size_of(br, true) };
	case MEASURE_LED:
		return (struct broker_bar){ br->id, led->now, led->final };
	case MEASURE_REPLICAS:
		return (struct broker_bar){ br->id, br->replicas_now, br->replicas_final };
	case MEASURE_LED_SIZE:
		return (struct broker_bar){ br->id, br->led_bytes[LAYOUT_BEFORE],
			br->led_bytes[LAYOUT_AFTER] };
	default:
		return (struct broker_bar){ br->id, br->leaders_now, br->leaders_final };
	}
}

static struct broker_bar size_of_dir(const struct forecast_broker *br, size_t at)
{
	struct forecast_broker one_dir = { .id = br->id, .dirs = &br->dirs[at], .n_dirs = 1 };

	return bar_of(&one_dir, MEASURE_SIZE);
}

static bool shows_dirs(const struct plan *plan, const struct forecast_broker *br)
{
	bool has_change = false;

	for (size_t i = 0; i < plan->goal.n; i++)
		if (plan->goal.v[i].dir && plan->goal.v[i].brokers.v[0] == br->id)
			return true;
	for (size_t i = 0; i < br->n_dirs; i++)
		has_change |= br->dirs[i].final_logs != br->dirs[i].logs;
	return has_change &&
		forecast_broker_bytes(br, false).known == forecast_broker_bytes(br, true).known;
}

struct bar_lists plan_bars_of(const struct plan_editor *ed, struct arena *ar)
{
	struct forecast fc = forecast_of_brokers(ed->check, ar);
	struct broker_bars *brokers = arena_alloc(ar, (fc.n_brokers + 1) * sizeof(*brokers));
	size_t most_dirs = 0;

	for (size_t i = 0; i < fc.n_brokers; i++) {
		most_dirs += fc.brokers[i].n_dirs;
		for (enum measure measure = 0; measure < BAR_MEASURES; measure++)
			brokers[i].of[measure] = bar_of(&fc.brokers[i], measure);
	}
	struct dir_bar *dirs = arena_alloc(ar, (most_dirs + 1) * sizeof(*dirs));
	struct bar_lists bars = { .brokers = brokers, .n_brokers = fc.n_brokers, .dirs = dirs };

	for (const struct forecast_broker *br = fc.brokers; br < fc.brokers + fc.n_brokers; br++) {
		if (!shows_dirs(ed->plan, br))
			continue;
		for (size_t i = 0; i < br->n_dirs; i++) {
			struct dir_bar *dir = &dirs[bars.n_dirs++];

			dir->size = size_of_dir(br, i);
			str_printf(dir->label, sizeof(dir->label), "%.*s", DIR_LABEL_MAX - 1,
				plan_dir_label(ed->cl, br->id, br->dirs[i].path, ar));
		}
	}
	return bars;
}

static void add_row(struct bar_block *block, struct broker_bar bar, const char *dir)
{
	block->v[block->n++] = (struct bar_row){ .bar = bar, .dir = dir };
	block->has_change |= bar.before != bar.after;
	block->highest = MAX(block->highest, MAX(bar.before, bar.after));
}

static struct bar_block block_of(struct bar_lists bars, enum measure measure, struct arena *ar)
{
	struct bar_block block = { .title = titles[measure], .measure = measure };

	block.v = arena_alloc(ar, (bars.n_brokers + 1) * sizeof(*block.v));
	for (size_t i = 0; i < bars.n_brokers; i++)
		add_row(&block, bars.brokers[i].of[measure], "");
	return block;
}

static struct bar_block block_of_dirs(struct bar_lists bars, struct arena *ar)
{
	struct bar_block block = { .title = "Log dirs", .measure = MEASURE_SIZE };

	block.v = arena_alloc(ar, (bars.n_dirs + 1) * sizeof(*block.v));
	for (size_t i = 0; i < bars.n_dirs; i++) {
		int columns = (int)utf8_columns(bars.dirs[i].label) + 1;

		add_row(&block, bars.dirs[i].size, bars.dirs[i].label);
		block.dir_columns = MAX(block.dir_columns, MIN(columns, DIR_COLUMNS_MAX));
	}
	return block;
}

static int64_t change_of(const struct broker_bar *bar)
{
	return bar->before < 0 || bar->after < 0 ? 0 : bar->after - bar->before;
}

static int by_change(const void *a, const void *b)
{
	const struct bar_row *left = a, *right = b;
	const struct broker_bar *x = &left->bar, *y = &right->bar;

	if (llabs(change_of(x)) != llabs(change_of(y)))
		return llabs(change_of(x)) > llabs(change_of(y)) ? -1 : 1;
	if (x->id == y->id)
		return strcmp(left->dir, right->dir);
	return ids_cmp(&x->id, &y->id);
}

/* Any amount above 0 is visible. */
static int length_of(int64_t amount, int64_t highest, int columns)
{
	int length = (int)((double)amount * columns / (double)highest + 0.5);

	return length > 0 ? length : amount > 0;
}

/* "####+++" for a broker that gains, and "####---" for one that loses. */
static struct cell bar_cell(
	const struct broker_bar *bar, int64_t highest, int columns, struct arena *ar)
{
	int64_t change = change_of(bar);
	int length = length_of(change > 0 ? bar->after : bar->before, highest, columns);
	int kept = length_of(change < 0 ? bar->after : bar->before, highest, columns);
	struct cell_attr *attrs = arena_alloc(ar, (size_t)columns * sizeof(*attrs));
	char *text = arena_printf(ar, "%*s", columns, "");

	if (change != 0 && kept == length)
		kept--;
	for (int i = 0; i < length; i++) {
		if (i < kept) {
			text[i] = '#';
			attrs[i] = (struct cell_attr){ CELL_CHART, SHAPE_FULL };
		} else if (change > 0) {
			text[i] = '+';
			attrs[i] = (struct cell_attr){ CELL_GOOD, SHAPE_FULL };
		} else {
			text[i] = '-';
			attrs[i] = (struct cell_attr){ CELL_DIM, SHAPE_TRACK };
		}
	}
	return (struct cell){ .text = text, .n_attrs = (uint32_t)columns, .attrs = attrs };
}

const char *plan_amount_text(const struct view *view, enum measure measure, int64_t amount)
{
	if (amount < 0)
		return "?";
	if (amount == 0 || measure == MEASURE_REPLICAS || measure == MEASURE_LEADERS)
		return view_count(view, (size_t)amount);
	return units_bytes_short(arena_alloc(view->page.text, UNITS_TEXT_MAX), amount);
}

static const char *dir_text(const struct view *view, const struct bar_row *row, int columns)
{
	const struct disks *ds = plan_disks_of(view->cl, row->bar.id);

	return form_fit(view,
		disk_label_cut(ds, row->dir, (size_t)columns, view->is_ascii, view->page.text),
		columns);
}

static void put_block(struct view *view, struct bar_block *block, int lines)
{
	struct page *pg = &view->page;
	int id_columns = table_number_columns(block->v[block->n - 1].bar.id);
	int columns = pg->width - id_columns - block->dir_columns - FIGURES_COLUMNS;
	struct cell heading = { 0 };
	size_t n = block->n;

	if (columns < 1 || lines < 3)
		return;
	if (n >= (size_t)lines) {
		qsort(block->v, n, sizeof(*block->v), by_change);
		n = (size_t)lines - 2;
	}
	cell_printf(&heading, pg->text, CELL_HEADING, "%-*s", pg->width - FIGURES_COLUMNS + 1,
		block->title);
	cell_printf(&heading, pg->text, CELL_DIM, " BEFORE   AFTER");
	page_wide_cell(pg, "", heading);
	for (size_t i = 0; i < n; i++) {
		const struct broker_bar *bar = &block->v[i].bar;
		bool is_down = cluster_broker_alive(view->cl, bar->id) == KNOW_ABSENT;
		struct cell row = { 0 };

		cell_printf(&row, pg->text, is_down ? CELL_WRONG : CELL_NORMAL, "%*d%c", id_columns,
			bar->id, is_down ? '!' : ' ');
		if (block->dir_columns > 0)
			cell_printf(&row, pg->text, CELL_NORMAL, "%s ",
				dir_text(view, &block->v[i], block->dir_columns - 1));
		cell_append(&row, pg->text, bar_cell(bar, block->highest, columns, pg->text));
		cell_printf(&row, pg->text, CELL_NORMAL, " %*s", NUMBER_COLUMNS,
			plan_amount_text(view, block->measure, bar->before));
		cell_printf(&row, pg->text, bar->after == bar->before ? CELL_DIM : CELL_HEADING,
			"  %*s", NUMBER_COLUMNS,
			plan_amount_text(view, block->measure, bar->after));
		page_wide_cell(pg, "", row);
	}
	if (n < block->n)
		page_wide_row(pg, arena_printf(pg->text, "and %zu more", block->n - n), CELL_DIM);
}

/* The blocks that don't change give their room to the others. Returns how many remain. */
static int drop_unchanged(struct bar_block *blocks, int n)
{
	int kept = 0;

	for (int i = 0; i < n; i++)
		if (blocks[i].has_change)
			blocks[kept++] = blocks[i];
	return kept > 0 ? kept : 1;
}

void plan_bars_put_dirs(struct view *view, struct bar_lists bars)
{
	struct bar_block block = block_of_dirs(bars, view->page.text);

	if (block.highest == 0)
		return;
	page_gap(&view->page);
	put_block(view, &block, INT_MAX);
}

void plan_bars_put(struct view *view, struct bar_lists bars)
{
	int used = view->page.n_rows > 0 ? (int)view->page.n_rows
					 : -1; /* the first row needs no gap */
	int room = view->height > 0 ? view->height - used : INT_MAX;
	int lines = (int)MAX(bars.n_brokers, bars.n_dirs) + 2, n = 0;
	struct bar_block blocks[1 + BAR_MEASURES];
	enum measure end = bars.hides_counts ? MEASURE_REPLICAS : BAR_MEASURES;

	blocks[n] = block_of_dirs(bars, view->page.text);
	n += blocks[n].highest > 0;
	for (enum measure measure = 0; measure < end; measure++) {
		blocks[n] = block_of(bars, measure, view->page.text);
		n += blocks[n].highest > 0;
	}
	if (n > 0 && n * lines > room)
		n = drop_unchanged(blocks, n);
	while (n > 1 && room / n < lines && room / n < BLOCK_LINES_LEAST)
		n--;
	for (int i = 0; i < n; i++) {
		if (view->page.n_rows > 0)
			page_gap(&view->page);
		put_block(view, &blocks[i], room / n - 1);
	}
}

struct plan_outcome {
	uint64_t version; /* check_version of the form */
	struct bar_lists bars;
};

/* The version rises with each edit, and after each check. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct plan_form *form = view->world->form;
	struct plan_outcome *outcome = view->state;

	if (!form->ed || (view->is_built && outcome->version == form->check_version))
		return false;
	arena_clear(view->kept);
	outcome->version = form->check_version;
	outcome->bars = plan_bars_of(form->ed, view->kept);
	return true;
}

static void describe(struct view *view)
{
	const struct plan_outcome *outcome = view->state;

	candidates_put(view);
	if (view->page.n_rows == 0)
		view_title(view, "Brokers");
	view_empty(view, "No broker has replicas.");
	plan_bars_put(view, outcome->bars);
}

const struct view_type plan_bars = {
	.tab = "plan",
	.where = IN_PLAN,
	.is_text = true,
	.is_dense = true,
	.state_size = sizeof(struct plan_outcome),
	.describe_on = VIEW_WIDTH,
	.is_outdated = is_outdated,
	.describe = describe,
};

/* The table of the page Start has the counts and the log dirs. */
static void describe_for_start(struct view *view)
{
	const struct plan_outcome *outcome = view->state;
	struct bar_lists bars = outcome->bars;

	bars.hides_counts = true;
	bars.n_dirs = 0;
	view_title(view, "Brokers");
	view_empty(view, "No sizes to compare.");
	plan_bars_put(view, bars);
}

const struct view_type start_bars = {
	.tab = "plan",
	.where = IN_PLAN,
	.is_text = true,
	.is_dense = true,
	.state_size = sizeof(struct plan_outcome),
	.describe_on = VIEW_WIDTH,
	.is_outdated = is_outdated,
	.describe = describe_for_start,
};
