/* SPDX-License-Identifier: Apache-2.0 */
/* Step 2 of a plan: its partitions as a list, and as a matrix with a column per broker. */
#include <string.h>

#include "base/array.h"
#include "base/minmax.h"
#include "view/plans/plan_fields.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"

enum { TOPIC_COLUMNS = 30, TOPIC_COLUMNS_MIN = 26, IDS_COLUMNS = 24, NARROW = 100 };
enum { COPY_COLUMNS = 9, ERROR_COLUMNS = 34 };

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
	bool searches_partition, searches_cells, has_errors;
	size_t topic_columns, partition_columns, ids_columns;
	struct slot_room slots;
	size_t leader_columns;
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
	slot_room_widen(&rows->slots, entry);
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

		if (has_entry || !is_shown_unchanged(form, &key))
			continue;
		add_row(rows, key.topic, key.partition, at);
		key.replicas = tp->parts[i].ids;
		key.n_replicas = tp->parts[i].n_replicas;
		slot_room_widen(&rows->slots, &key);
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

static bool names_cell(const struct view *view, const char *word)
{
	if (cluster_broker_find(view->cl, str_number(word, strlen(word))))
		return true;
	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct disks *ds = view->cl->brokers[i]->disks;

		for (size_t k = 0; ds && k < ds->n_dirs; k++)
			if (str_same(disk_dir_label(ds, k, view->page.text), word))
				return true;
	}
	return false;
}

/* Only a whole broker id or the label of a log dir is worth the search of all cells. */
static bool may_name_cell(const struct view *view)
{
	for (size_t i = 0; i < view->qu.n_words; i++)
		if (names_cell(view, view->qu.words[i].text))
			return true;
	return false;
}

static size_t count(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct plan_rows *rows = view->state;
	size_t at = 0;

	rows->searches_partition = may_name_partition(&view->qu);
	rows->searches_cells = may_name_cell(view);
	if (rows->gen == form->rows_gen && rows->version == form->version)
		return rows->n;
	rows->gen = form->rows_gen;
	rows->version = form->version;
	rows->n = 0;
	rows->slots = slot_room_of(view);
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

/* Not the column COPY: a row must not move away while the operator edits it. */
static struct value largest_first(const struct item *it)
{
	const struct plan_row *row = row_of(it);
	struct plan_key key = { row->topic, row->partition };

	return value_of(
		VALUE_NUMBER, -plan_form_opening_bytes(it->view->world->form, key, row->at));
}

static const char *key_text(const struct item *it)
{
	return plan_key_text((struct plan_key){ row_of(it)->topic, row_of(it)->partition }, it->ar);
}

static const char *search_text(const struct item *it)
{
	const struct plan_rows *rows = it->view->state;
	const struct plan_entry *entry = it->of;

	if (rows->searches_cells && entry)
		return arena_printf(it->ar, "%s %s %s %s", key_text(it),
			ids_text(entry->from, entry->n_from, it->ar),
			ids_text(entry->replicas, entry->n_replicas, it->ar),
			plan_dirs_text(it->cl, entry, it->ar));
	return rows->searches_partition ? key_text(it) : row_of(it)->topic;
}

/* ---- the columns. The engine doesn't measure them, because that would slow the filter. ---- */

/* Returns the columns that it takes, with the gap after it. */
static size_t fit_column(struct view *view, const char *name, size_t columns, size_t most)
{
	struct column *col = view_column_at(view, view_column(view->type, name));

	if (columns > col->min)
		col->min = (uint16_t)(columns < most ? columns : most);
	col->max = col->min;
	return col->min + 1u + col->right;
}

static size_t fit_topic(struct view *view, size_t most)
{
	const struct plan_rows *rows = view->state;
	struct column *col = view_column_at(view, view_column(view->type, "topic"));
	size_t used = fit_column(view, "topic", rows->topic_columns, most);

	col->widest = (uint16_t)MIN(rows->topic_columns, UINT16_MAX);
	col->max = MAX(col->widest, col->min);
	return used;
}

/* Returns the columns that the cursor's mark and the partition's number take. */
static size_t describe_rows(struct view *view)
{
	const struct plan_editor *ed = view->world->form->ed;
	const struct plan_entry *last =
		ed->last.topic ? plan_find(ed->plan, ed->last.topic, ed->last.partition) : NULL;
	struct plan_rows *rows = view->state;

	rows->has_errors = plan_describe_step(view, 2);
	view_empty(view,
		"No partition changes. {Check} to see the findings, or {all} to show all "
		"partitions.");
	if (plan_form_has_started(view->world->form))
		view_empty(view, "No partition is left to move. {All} to show all partitions.");
	if (last) {
		measure_ids(rows, last->replicas, last->n_replicas);
		slot_room_widen(&rows->slots, last);
	}
	return 1 + fit_column(view, "partition", rows->partition_columns, IDS_COLUMNS);
}

static size_t spare_columns(const struct view *view, size_t used)
{
	return (size_t)view->page.width > used ? (size_t)view->page.width - used : 0;
}

/* The cells come before the name, but leave it enough room to differ from other names. */
static void describe_list(struct view *view)
{
	struct plan_rows *rows = view->state;
	size_t used = describe_rows(view) + fit_column(view, "note", 0, 0) + 1;
	size_t room = spare_columns(view, used + 1);
	size_t name = MIN(rows->topic_columns, view_name_room(view, TOPIC_COLUMNS));
	size_t leader = MAX(rows->slots.first, strlen(" LEADER "));
	size_t aligned = rows->slots.all + leader - (strlen("[]") + rows->slots.id);
	struct column *cells = view_column_at(view, view_column(view->type, "replicas"));

	rows->leader_columns = 0;
	if (name + aligned + COPY_COLUMNS + (rows->has_errors ? ERROR_COLUMNS : 0) <= room) {
		rows->leader_columns = leader;
		cells->heading = arena_printf(
			view->page.text, " %-*sREPLICAS", (int)rows->leader_columns, "LEADER");
	} else {
		cells->heading = " REPLICAS";
		aligned = rows->slots.all;
	}
	if (name + aligned > room)
		name = MIN(name, MAX(spare_columns(view, used + 1 + aligned), TOPIC_COLUMNS_MIN));
	used += fit_topic(view, name);
	fit_column(view, "replicas", MAX(aligned, strlen(cells->heading)),
		MAX(spare_columns(view, used), cells->min));
	fit_column(view, "new", rows->ids_columns, IDS_COLUMNS);
	fit_column(view, "now", rows->ids_columns, IDS_COLUMNS);
}

size_t slots_leader_columns(const struct view *view)
{
	return ((const struct plan_rows *)view->state)->leader_columns;
}

bool matrix_shows_all(const struct view *view)
{
	return view_table(view)->n_cols - MATRIX_FIRST_BROKER == matrix_columns_of(view)->order.n;
}

const struct matrix_columns *matrix_columns_of(const struct view *view)
{
	return &((const struct plan_rows *)view->state)->matrix;
}

/* On a narrow terminal, the column COPY gets only the room that the brokers leave. */
static void describe_matrix(struct view *view)
{
	struct plan_rows *rows = view->state;
	size_t used = describe_rows(view) + fit_column(view, "finding", 0, 0);

	used += fit_topic(view, view_name_room(view, TOPIC_COLUMNS_MIN));
	if (view->page.width > NARROW || view->has_side || view_is_sorted_by(view, "copy"))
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
	.order = largest_first, .order_text = "largest copies first", .tie_text = "topic", \
	.needs = plan_check_needs

const struct view_type plan_list = { PLAN_ROWS, .describe = describe_list, .fields = list_fields,
	.side = &plan_bars };
const struct view_type plan_matrix = { PLAN_ROWS, .describe = describe_matrix,
	.fields = matrix_fields, .side = &plan_bars };
