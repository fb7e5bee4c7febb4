/* SPDX-License-Identifier: Apache-2.0 */
/* The progress pane: all work that is under way, stuck work first. it->of is a struct work_item. */
#include "base/utf8.h"
#include "core/moves/catch_up.h"
#include "view/moves/run_text.h"
#include "view/work/work.h"

enum { COLUMN_KIND, COLUMN_NAME, COLUMN_BAR, COLUMN_AMOUNT, COLUMN_STATUS, COLUMN_MORE, COLUMNS };
enum { SHORT_BAR = 10, LONG_BAR = 20, LONG_BAR_FROM = 110, NAME_LEAST = 10 };
enum {
	WORK_CHANGES = VIEW_DELETIONS | VIEW_MOVES | VIEW_RUNS,
	CATCH_UP_CHANGES = CHG_BROKERS | CHG_COUNTS | CHG_DISKS | CHG_LINKS | CHG_TOPIC,
	/* Making the rows reads each partition that is being copied. */
	PARTITIONS_AT_ONCE = 1000,
	PARTITIONS_PER_MS = 20
};

struct work_rows {
	struct works all;
	size_t n_items;
	size_t first; /* the row that one line shows */
	bool is_one_line, is_pending, has_catch_up;
	wall_ms made;
	uint16_t widths[COLUMNS];
};

static const uint8_t styles[] = {
	[WORK_STUCK] = CELL_WRONG, [WORK_HELD] = CELL_DEGRADED, [WORK_RUNNING] = CELL_NORMAL
};

/* ---- fields ---- */

static struct value get_bar(const struct item *it)
{
	const struct work_rows *rows = it->view->state;
	const struct work_item *work = it->of;
	int columns = rows->widths[COLUMN_BAR] == LONG_BAR ? LONG_BAR : SHORT_BAR;

	if (work->total <= 0)
		return value_ranked(RANK_LAST, CELL_NORMAL, "");
	return value_cell(it, disk_percent(work->done, work->total),
		cell_meter(it->ar, work->state == WORK_RUNNING ? CELL_BUSY : CELL_DEGRADED,
			work->done, work->total, columns - 2));
}

static size_t status_width(const struct item *it)
{
	const struct work_item *work = it->of;

	return utf8_columns(work->status);
}

static struct value get_status(const struct item *it)
{
	const struct work_rows *rows = it->view->state;
	const struct work_item *work = it->of;
	struct cell cell = cell_of(styles[work->state], work->status);
	struct cell whole = cell;

	if (work->detail)
		cell_printf(&whole, it->ar, CELL_DIM, "   %s", work->detail);
	if (utf8_columns(whole.text) <= rows->widths[COLUMN_STATUS])
		cell = whole;
	return value_cell(it, work->state, cell);
}

static bool hides_rows(const struct view *view)
{
	const struct work_rows *rows = view->state;

	return rows->is_one_line && rows->all.n > 1;
}

static struct value get_more(const struct item *it)
{
	const struct work_rows *rows = it->view->state;
	const struct work_item *work = it->of;

	return value_printf(
		it, 0, CELL_DIM, "+%s more", UNITS_COUNT((int64_t)(rows->n_items - work->n)));
}

/* Without column titles, a second blank keeps the texts apart. */
static size_t padded_width(const struct item *it)
{
	return utf8_columns(field_text(it).text) + (it->view->page.width >= LONG_BAR_FROM ? 2 : 0);
}

#define TEXT(member) .arg = offsetof(struct work_item, member), .width = padded_width

static const struct field fields[] = {
	{ field_text, "WORK", "work", FIELD_BY_TEXT | FIELD_SEARCH, TEXT(kind), .min = 3,
		.fit = 9 },
	{ field_text, "NAME", "name", FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH, TEXT(name),
		.min = 4, .fit = 30, .max = 44 },
	{ get_bar, "PROGRESS", "progress", FIELD_BIG_FIRST, .min = SHORT_BAR, .need = 1 },
	{ field_text, "DONE", "done", FIELD_RIGHT, TEXT(amount), .min = 1, .fit = 30, .need = 2 },
	{ get_status, "STATUS", "status", FIELD_GROWS | FIELD_SEARCH, .min = 8, .fit = 60,
		.width = status_width },
	{ get_more, "MORE", "more", FIELD_RIGHT | FIELD_NEEDS_DATA | FIELD_PICTURE, .min = 8,
		.fit = 12, .has_data = hides_rows },
	{ 0 },
};

/* ---- rows ---- */

static size_t count_lagging(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (broker_may_catch_up(cl, cl->brokers[i]))
			n += cl->brokers[i]->under_followers;
	return n;
}

static size_t count_moving(const struct world_facts *world)
{
	size_t n = world->moves ? moves_totals(world->moves)->n_active : 0;
	const struct run_entry *entry;

	for (size_t i = 0; (entry = run_entry_open_at(world->runs, i)); i++)
		n += entry->run->n_parts;
	return n;
}

/* The rows of much work wait for a new second, so that they delay no key. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct work_rows *rows = view->state;
	size_t n_lagging = count_lagging(view->cl);
	size_t n_partitions = n_lagging + count_moving(view->world);
	dur_ms age = view->now.ms - rows->made.ms;
	uint32_t causes = WORK_CHANGES;

	if (n_lagging > 0 || rows->has_catch_up)
		causes |= CATCH_UP_CHANGES;
	if (n_partitions > 0)
		causes |= VIEW_TICK;
	rows->is_pending |= (view->reasons & causes) != 0;
	if (n_partitions <= PARTITIONS_AT_ONCE || age < 0)
		return rows->is_pending;
	return (view->reasons & VIEW_TICK) && age >= (dur_ms)(n_partitions / PARTITIONS_PER_MS);
}

/* The page is what Enter would open. */
static void remove_opened(struct works *all, const struct view *page)
{
	size_t n = 0;

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].opens != page->type || !str_same(all->v[i].arg, page->arg))
			all->v[n++] = all->v[i];
	all->n = n;
}

/* Leaves out what the view above the pane shows. */
static size_t count(struct view *view)
{
	struct work_rows *rows = view->state;
	struct works all = { .v = rows->all.v, .cap = rows->all.cap };
	uint64_t above = view->owner ? view->owner->type->where : 0;

	if (above != IN_DELETIONS)
		works_add_deletions(&all, view);
	if (above != IN_MOVES) {
		works_add_runs(&all, view);
		works_add_moves(&all, view);
	}
	size_t n_before = all.n;

	works_add_catch_ups(&all, view);
	bool has_catch_up = all.n > n_before;

	if (view->owner)
		remove_opened(&all, view->owner);
	*rows = (struct work_rows){ .all = all,
		.is_one_line = view->height == 1,
		.has_catch_up = has_catch_up,
		.made = view->now };
	for (size_t i = 0; i < all.n; i++) {
		rows->n_items += all.v[i].n;
		if (all.v[i].state < all.v[rows->first].state)
			rows->first = i;
	}
	return all.n;
}

static bool load(struct item *it)
{
	const struct work_rows *rows = it->view->state;

	it->of = &rows->all.v[it->at];
	return !rows->is_one_line || it->at == rows->first;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return ((const struct work_item *)it->of)->key;
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, ((const struct work_item *)it->of)->state);
}

static void style(const struct item *it, struct row *row)
{
	row->cells[COLUMN_KIND].style = CELL_HEADING;
	if (cluster_is_stale(it->cl))
		row_set_old(row);
}

/* ---- the view ---- */

static void fit_columns(struct view *view)
{
	struct work_rows *rows = view->state;
	struct column *name = view_column_at(view, COLUMN_NAME);
	struct column *bar = view_column_at(view, COLUMN_BAR);
	struct column *status = view_column_at(view, COLUMN_STATUS);
	uint16_t least = name->min < NAME_LEAST ? name->min : NAME_LEAST;

	bar->min = bar->max = view->page.width >= LONG_BAR_FROM ? LONG_BAR : SHORT_BAR;
	status->max = UINT16_MAX;
	table_layout(view_table(view), (size_t)view->page.width, rows->widths);
	if (rows->widths[COLUMN_NAME] >= least)
		return;
	/* A status says nothing without the name. */
	name->min = name->max = least;
	status->min = 1;
	bar->need = view_column_at(view, COLUMN_AMOUNT)->need = NEED_NEVER;
	table_layout(view_table(view), (size_t)view->page.width, rows->widths);
}

static void describe(struct view *view)
{
	struct table *tb = &view->page.tb;

	view_title(view, "In progress");
	view_empty(view, "No deletion, move or catch-up is in progress.");
	fit_columns(view);
	if (tb->sort_col >= 0)
		return;
	tb->sort_text[0] = '\0';
	if (view->height > 0 && tb->n_rows > (size_t)view->height)
		str_printf(tb->sort_text, sizeof(tb->sort_text), "%d of %s, stuck first",
			view->height, view_counted(view, tb->n_rows, "row"));
}

static struct pane_lines lines(const struct view *view)
{
	const struct work_rows *rows = view->state;

	return (struct pane_lines){ .least = rows->all.n > 0, .most = (int)rows->all.n };
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	struct item it;

	if (!view_item(view, key, &it))
		return false;
	const struct work_item *work = it.of;

	if (work->arg)
		return view_target_set(to, work->opens, work->arg);
	to->filter = "";
	return view_target_set(to, work->opens, "") &&
		str_copy(to->key, sizeof(to->key), work->row);
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		strbuf_put(out, ((const struct work_item *)it.of)->name);
}

/* Deletions, moves and runs are followed whichever view is shown. */
static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct work_rows *rows = view->state;

	if (rows->has_catch_up)
		need_add(needs, (struct need){ .asks = ASK_DISKS });
}

static void close_rows(struct view *view)
{
	struct work_rows *rows = view->state;

	mem_free(&rows->all.v);
}

const struct view_type work_list = {
	.tab = "overview",
	.where = IN_WORK,
	.is_dense = true,
	.lines = lines,
	.needs = add_needs,
	.state_size = sizeof(struct work_rows),
	.close = close_rows,
	.rebuild_on = VIEW_WIDTH,
	.describe_on = CHG_CONN,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.noun = "row",
	.count = count,
	.load = load,
	.key = key_of,
	.order = order,
	.order_text = "stuck first",
	.tie_text = "kind",
	.style = style,
};
