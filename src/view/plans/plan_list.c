/* SPDX-License-Identifier: Apache-2.0 */
/* Step 2 of a plan: its partitions as a list, and as a matrix with a column per broker. */
#include <string.h>

#include "base/array.h"
#include "view/plans/plan_fields.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { TOPIC_COLUMNS = 18, IDS_COLUMNS = 24, WIDE_DIRS_COLUMNS = 40, NARROW = 100, WIDE = 120 };

/* A row names its partition, so that it survives edits and changes of the cluster. */
struct plan_row {
	const char *topic;
	int32_t partition;
	uint32_t at; /* where its entry was when the rows were listed */
};

struct plan_rows {
	struct plan_row *v;
	size_t n, cap;
	struct arena *names;
	uint64_t gen, version;
	bool searches_partition;
	size_t topic_columns, partition_columns, ids_columns;
	struct matrix_columns matrix;
};

static void open_rows(struct view *view)
{
	((struct plan_rows *)view->state)->names = arena_new(0);
	view->selected = view->world->form->selected;
}

static void close_rows(struct view *view)
{
	struct plan_rows *rows = view->state;

	arena_free(&rows->names);
	ids_fini(&rows->matrix.order);
	mem_free(&rows->v);
}

static void widen(size_t *columns, size_t need)
{
	*columns = need > *columns ? need : *columns;
}

static void measure_ids(struct plan_rows *rows, const int32_t *ids, size_t n)
{
	size_t columns = 0;

	for (size_t i = 0; i < n; i++)
		columns += table_number_columns(ids[i]) + (i > 0);
	widen(&rows->ids_columns, columns);
}

/* ---- the rows ---- */

static void add_row(struct plan_rows *rows, const char *topic, int32_t partition, size_t at)
{
	const char *name = rows->n > 0 ? rows->v[rows->n - 1].topic : NULL;

	if (!str_same(name, topic)) {
		name = arena_strdup(rows->names, topic);
		widen(&rows->topic_columns, strlen(name));
	}
	widen(&rows->partition_columns, table_number_columns(partition));
	*array_push(rows->v, rows->n, rows->cap) =
		(struct plan_row){ name, partition, (uint32_t)at };
}

static bool is_shown_unchanged(const struct plan_form *form, const struct plan_entry *entry)
{
	return form->shows_all || plan_marks_have(&form->ed->pins, entry->topic, entry->partition);
}

static void add_entry(struct plan_rows *rows, const struct plan_form *form, size_t at)
{
	const struct plan_entry *entry = &form->ed->plan->v[at];
	struct plan_effect effect = plan_check_effect(form->ed->check, at);

	if (effect.change == PLAN_NONE && effect.severity == SEVERITY_INFO &&
		!is_shown_unchanged(form, entry))
		return;
	add_row(rows, entry->topic, entry->partition, at);
	measure_ids(rows, entry->replicas, entry->n_replicas);
}

/* Merges the topic's partitions with the entries from `at` on. Returns the next entry. */
static size_t add_topic(
	struct plan_rows *rows, const struct plan_form *form, const struct topic *tp, size_t at)
{
	const struct plan *plan = form->ed->plan;

	for (size_t i = 0; i < tp->n_parts; i++) {
		struct plan_entry key = { .topic = tp->name, .partition = tp->parts[i].id };

		while (at < plan->n && plan_entry_cmp(&plan->v[at], &key) < 0)
			add_entry(rows, form, at++);
		bool has_entry = at < plan->n && plan_entry_cmp(&plan->v[at], &key) == 0;

		if (!has_entry && is_shown_unchanged(form, &key))
			add_row(rows, key.topic, key.partition, at);
	}
	return at;
}

/* Most words can only match the topic's name, which is faster to search than a row's key. */
static bool may_name_partition(const struct query *qu)
{
	for (size_t i = 0; i < qu->n_words; i++) {
		const char *dash = strrchr(qu->words[i].text, '-');
		const char *end = dash ? dash + 1 : qu->words[i].text;

		if (strpbrk(qu->words[i].text, QUERY_REGEX_SIGNS) ||
			end[strspn(end, "0123456789")] == '\0')
			return true;
	}
	return false;
}

static size_t count(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct plan_rows *rows = view->state;
	size_t at = 0;

	rows->searches_partition = may_name_partition(&view->qu);
	if (rows->gen == form->rows_gen && rows->version == form->version)
		return rows->n;
	rows->gen = form->rows_gen;
	rows->version = form->version;
	rows->n = 0;
	arena_clear(rows->names);
	for (size_t i = 0; i < view->cl->n_topics; i++) {
		const struct topic *tp = view->cl->topics[i];

		if (form->topics.n > 0 && !strset_has(&form->topics, tp->name))
			continue;
		for (size_t k = 0; k < tp->n_parts; k++)
			measure_ids(rows, tp->parts[k].ids, tp->parts[k].n_replicas);
		if (form->shows_all || plan_marks_have_topic(&form->ed->pins, tp->name))
			at = add_topic(rows, form, tp, at);
	}
	while (at < form->ed->plan->n)
		add_entry(rows, form, at++);
	return rows->n;
}

/* The row that is being typed into must stay under the cursor. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct plan_form *form = view->world->form;
	const struct plan_rows *rows = view->state;

	return rows->gen != form->rows_gen && !form->is_typing;
}

static const struct plan_row *row_of(const struct item *it)
{
	return &((const struct plan_rows *)it->view->state)->v[it->at];
}

static bool load(struct item *it)
{
	const struct plan_editor *ed = it->view->world->form->ed;
	const struct plan_row *row = row_of(it);
	const struct plan_entry *entry = row->at < ed->plan->n ? &ed->plan->v[row->at] : NULL;

	if (!entry || entry->partition != row->partition || strcmp(entry->topic, row->topic) != 0)
		entry = plan_find(ed->plan, row->topic, row->partition);
	if (entry) {
		plan_item_load(it, ed->plan, ed->check, (size_t)(entry - ed->plan->v));
		return true;
	}
	it->of = NULL;
	it->tp = cluster_topic_find(it->cl, row->topic);
	it->pt = topic_partition_find(it->tp, row->partition);
	return it->pt != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	*partition = row_of(it)->partition;
	return row_of(it)->topic;
}

static const char *key_text(const struct item *it)
{
	return plan_key_text((struct plan_key){ row_of(it)->topic, row_of(it)->partition }, it->ar);
}

static const char *search_text(const struct item *it)
{
	const struct plan_rows *rows = it->view->state;

	return rows->searches_partition ? key_text(it) : row_of(it)->topic;
}

/* ---- the columns. The engine doesn't measure them, because that would slow the filter. ---- */

static size_t fit_column(struct view *view, const char *name, size_t columns, size_t most)
{
	struct column *col = view_column_at(view, view_column(view->type, name));

	if (columns > col->min)
		col->min = (uint16_t)(columns < most ? columns : most);
	col->max = col->min;
	return col->min + 1u;
}

/* Returns the width of the columns that list and matrix share. */
static size_t describe_rows(struct view *view)
{
	const struct plan_editor *ed = view->world->form->ed;
	const struct plan_entry *last =
		ed->last.topic ? plan_find(ed->plan, ed->last.topic, ed->last.partition) : NULL;
	struct plan_rows *rows = view->state;
	size_t spare = view->page.width > 80 ? (size_t)(view->page.width - 80) : 0;

	view_empty(view,
		"No partition changes. {Check} to see the findings, or {all} to show all "
		"partitions.");
	if (plan_form_has_started(view->world->form))
		view_empty(view, "No partition is left to move. {All} to show all partitions.");
	if (last)
		measure_ids(rows, last->replicas, last->n_replicas);
	return fit_column(view, "topic", rows->topic_columns, TOPIC_COLUMNS + spare / 2) +
		fit_column(view, "partition", rows->partition_columns + 1, IDS_COLUMNS);
}

/* Room for one replica, and on a wide screen for two. */
static size_t from_columns(struct view *view)
{
	size_t columns = 0;

	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];

		widen(&columns,
			table_number_columns(br->id) + 1 +
				disks_label_columns(br->disks, view->page.text));
	}
	return view->page.width < WIDE ? columns : 2 * columns + 1;
}

/* FROM gives way first, because the footer also shows where the replicas are. */
static void make_room_for_errors(struct view *view)
{
	const struct cluster *cl = view->cl;
	int32_t highest_id = cl->n_brokers > 0 ? cl->brokers[cl->n_brokers - 1]->id : 0;
	struct column *finding = view_column_at(view, view_column(view->type, "finding"));
	struct column *from = view_column_at(view, view_column(view->type, "from"));

	finding->min = strlen("error: broker  twice") + table_number_columns(highest_id);
	if (!view_is_sorted_by(view, "from"))
		from->need = NEED_NEVER - 1;
}

static void describe_list(struct view *view)
{
	const struct plan_rows *rows = view->state;
	bool has_errors = plan_describe_step(view, 2);

	describe_rows(view);
	if (has_errors)
		make_room_for_errors(view);
	fit_column(view, "new", rows->ids_columns, IDS_COLUMNS);
	fit_column(view, "now", rows->ids_columns, IDS_COLUMNS);
	fit_column(view, "from", from_columns(view), (size_t)view->page.width / 8);
	fit_column(view, "dirs", view->page.width < WIDE ? 0 : (size_t)view->page.width / 6,
		WIDE_DIRS_COLUMNS);
}

const struct matrix_columns *matrix_columns_of(const struct view *view)
{
	return &((const struct plan_rows *)view->state)->matrix;
}

/* On a narrow screen, the column COPY gets only the room that the brokers leave. */
static void describe_matrix(struct view *view)
{
	struct plan_rows *rows = view->state;

	plan_describe_step(view, 2);
	size_t used = 1 + describe_rows(view) + fit_column(view, "finding", 0, 0);

	if (view->page.width > NARROW || view_is_sorted_by(view, "copy"))
		used += fit_column(view, "copy", 0, 0);
	if (view_is_sorted_by(view, "new"))
		used += fit_column(view, "new", rows->ids_columns, IDS_COLUMNS);
	matrix_lay_out(view, &rows->matrix, used);
}

#define PLAN_ROWS \
	.tab = "plan", .where = IN_PLAN, .asks = ASK_DISKS | ASK_REASSIGNING, \
	.state_size = sizeof(struct plan_rows), .open = open_rows, .close = close_rows, \
	.describe_on = VIEW_ALWAYS, .is_outdated = is_outdated, .noun = "partition", \
	.count = count, .load = load, .key = key_of, .search_text = search_text, \
	.order_text = "by topic", .tie_text = "topic", .needs = plan_check_needs

const struct view_type plan_list = { PLAN_ROWS, .describe = describe_list, .fields = plan_fields,
	.side = &plan_bars };
const struct view_type plan_matrix = { PLAN_ROWS, .describe = describe_matrix,
	.fields = matrix_fields, .side = &plan_bars };
