/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of a confirmation. it->of is a struct command_item. */
#include "view/changes/confirm_table.h"

#include <ctype.h>

#include "base/array.h"
#include "base/map.h"
#include "base/minmax.h"
#include "core/groups/state_owner.h"
#include "view/changes/vm_confirm.h"
#include "view/list/activity_fields.h"

/* The order of the rows. Between these two are the warnings, as in enum warning_rank. */
enum { RISK_OF_ERROR = -1, RISK_NONE = WARNING_RANKS };

/* What the findings say about one item. */
struct confirm_row {
	int risk;
	const char *note; /* NULL: none */
};

static const struct vm_confirm *vm_of(const struct view *view)
{
	return view->state;
}

static const struct command_item *command_item_of(const struct item *it)
{
	return it->of;
}

static const struct confirm_row *row_of(const struct item *it)
{
	return &vm_of(it->view)->rows[it->at];
}

static bool has_topics(const struct view *view)
{
	const struct change *cg = vm_of(view)->cg;

	return vm_confirm_count_rows(cg) > 0 && cg->cm->items[0].detail == NULL;
}

static bool has_details(const struct view *view)
{
	return !has_topics(view);
}

static bool has_writes(const struct view *view)
{
	const struct change *cg = vm_of(view)->cg;

	for (size_t i = 0; i < vm_confirm_count_rows(cg); i++) {
		const struct command_item *item = &cg->cm->items[i];

		if (item->has_rates && (item->bytes_per_s > 0 || item->records_per_s > 0))
			return true;
	}
	return false;
}

/* ---- notes ---- */

static const char *owner_note(const struct cluster *cl, const char *topic, struct arena *ar)
{
	const struct topic *tp = cluster_topic_find(cl, topic);
	const char *label = tp ? state_owner_of(cl, tp, ar).label : NULL;

	return label ? label : "program state";
}

static const char *note_of(const struct cluster *cl, const struct finding *fi, struct arena *ar)
{
	static const struct {
		const char *kind, *note;
	} notes[] = {
		{ .kind = "already-queued", .note = "already queued" },
		{ .kind = "asked-before", .note = "requested before" },
		{ .kind = "auto-create", .note = "written" },
		{ .kind = "changed", .note = "more partitions" },
		{ .kind = "gone", .note = "no longer listed" },
		{ .kind = "illegal-name", .note = "illegal name" },
		{ .kind = "last-writes", .note = "written" },
		{ .kind = "long-name", .note = "name too long" },
		{ .kind = "marker-removed", .note = "marker removed" },
		{ .kind = "never-elected", .note = "never had a leader" },
		{ .kind = "no-delete-right", .note = "lacks DELETE" },
		{ .kind = "orphan-stays", .note = "orphans" },
		{ .kind = "remote-data", .note = "remote data" },
		{ .kind = "replica-on-dead-broker", .note = "will wait" },
		{ .kind = "replica-on-offline-dir", .note = "will wait" },
		{ .kind = "reserved-name", .note = "program state" },
		{ .kind = "running-group", .note = "being read" },
		{ .kind = "under-reassignment", .note = "moving" },
		{ .kind = "unread", .note = "not read yet" },
	};

	if (str_same(fi->kind, "program-state"))
		return owner_note(cl, fi->topic, ar);
	for (size_t i = 0; i < array_length(notes); i++)
		if (str_same(fi->kind, notes[i].kind))
			return notes[i].note;
	return fi->kind;
}

static int risk_of(const struct finding *fi)
{
	if (fi->severity == SEVERITY_ERROR)
		return RISK_OF_ERROR;
	return fi->severity == SEVERITY_WARNING ? (int)finding_rank(fi) : RISK_NONE;
}

/* The riskiest note comes first, because a narrow column cuts off the end. */
static void add_note(struct confirm_row *row, int risk, const char *note, struct arena *ar)
{
	if (!row->note)
		row->note = note;
	else if (!strstr(row->note, note) && risk < row->risk)
		row->note = arena_printf(ar, "%s, %s", note, row->note);
	else if (!strstr(row->note, note))
		row->note = arena_printf(ar, "%s, %s", row->note, note);
	row->risk = MIN(row->risk, risk);
}

static void note_findings(struct view *view, struct confirm_row *rows, size_t n)
{
	const struct change *cg = vm_of(view)->cg;
	struct map *by_name = map_new();

	for (size_t i = 0; i < n; i++)
		map_set(by_name, cg->cm->items[i].name, &rows[i]);
	for (size_t i = 0; i < cg->findings.n; i++) {
		const struct finding *fi = &cg->findings.v[i];
		struct confirm_row *row = fi->topic ? map_find(by_name, fi->topic) : NULL;

		if (row && (fi->severity != SEVERITY_INFO || fi->skips))
			add_note(row, risk_of(fi), note_of(view->cl, fi, view->kept), view->kept);
	}
	map_free(&by_name, NULL);
}

size_t confirm_table_count(struct view *view)
{
	struct vm_confirm *vm = view->state;
	size_t n = vm_confirm_count_rows(vm->cg);

	vm->rows = arena_alloc(view->kept, (n + 1) * sizeof(*vm->rows));
	for (size_t i = 0; i < n; i++)
		vm->rows[i].risk = RISK_NONE;
	note_findings(view, vm->rows, n);
	for (size_t i = 0; i < n && has_topics(view); i++) {
		const char *topic = vm->cg->cm->items[i].topic;
		size_t columns = vm->rows[i].note ? 0 : CHOSEN_NOTE_COLUMNS;
		const char *readers = readers_note(view->cl, topic, columns, view->kept);

		if (readers)
			add_note(&vm->rows[i], WARNS_OF_READERS, readers, view->kept);
	}
	return n;
}

bool confirm_table_load(struct item *it)
{
	const struct change *cg = vm_of(it->view)->cg;

	if (it->at >= vm_confirm_count_rows(cg))
		return false;
	it->of = &cg->cm->items[it->at];
	return true;
}

const char *confirm_table_key(const struct item *it, int32_t *partition)
{
	return command_item_of(it)->name;
}

/* While the operator unselects rows, their findings change, and they must not move. */
struct value confirm_table_order(const struct item *it)
{
	bool can_deselect = vm_of(it->view)->cg->cm->ops->can_deselect;

	return value_of(VALUE_NUMBER, can_deselect ? RISK_NONE : row_of(it)->risk);
}

/* ---- columns ---- */

static struct value get_name(const struct item *it)
{
	const struct change *cg = vm_of(it->view)->cg;
	const struct command_item *item = command_item_of(it);
	const char *marked = cg->findings.words.part.marked;

	if (cg->step == CHANGE_CONFIRMING && marked)
		return value_text(
			item_printf(it, "%s%s", marked, item->name + strlen(item->topic)));
	return value_text(item->name);
}

static struct value get_partitions(const struct item *it)
{
	return value_of(VALUE_COUNT, command_item_of(it)->n_partitions);
}

static struct value get_size(const struct item *it)
{
	const struct command_item *item = command_item_of(it);

	if (item->size_bytes < 0)
		return value_unknown();
	return value_size(it, item->size_is_whole, item->size_bytes);
}

static struct value get_writes(const struct item *it)
{
	const struct command_item *item = command_item_of(it);

	if (!item->has_rates)
		return value_unknown();
	return value_text(command_rate_text(it->ar, item->bytes_per_s, item->records_per_s));
}

/* Until the appraisal has a date, the row keeps the one that the preview has shown. */
static struct value get_newest(const struct item *it)
{
	const struct command_item *item = command_item_of(it);
	struct item topic = *it;

	topic.tp = cluster_topic_find(it->cl, item->topic);
	if (item->newest.state == NEWEST_PENDING && topic.tp)
		return activity_get_newest(&topic);
	return newest_record_value(it, item->newest);
}

static struct value get_note(const struct item *it)
{
	const struct confirm_row *row = row_of(it);
	enum cell_style style = row->risk <= WARNS_OF_STATE ? CELL_WRONG : CELL_DEGRADED;

	if (row->risk == RISK_NONE)
		style = CELL_DIM;
	return value_ranked(0, style, row->note ? row->note : "");
}

static struct value get_detail(const struct item *it)
{
	const struct command_item *item = command_item_of(it);

	if (item->is_deselected)
		return value_text(item_printf(it, "stays: %s", item->detail));
	return value_text(item->detail);
}

const struct field confirm_table_fields[] = {
	CHOSEN_NAME(get_name),
	CHOSEN_PARTITIONS(get_partitions, .has_data = has_topics),
	CHOSEN_SIZE(get_size, .has_data = has_topics),
	{ get_writes, "WRITES", "writes", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 16, .need = 5,
		.has_data = has_writes },
	CHOSEN_NEWEST(get_newest, .has_data = has_topics),
	CHOSEN_NOTE(get_note, .min = 4, .fit = CHOSEN_NOTE_COLUMNS, .has_data = has_topics),
	{ get_detail, "CHANGE", "change", FIELD_GROWS | FIELD_NEEDS_DATA, .min = 6, .fit = 400,
		.max = 400, .has_data = has_details },
	{ 0 },
};

void confirm_table_style(const struct item *it, struct row *row)
{
	const struct command_item *item = command_item_of(it);
	int risk = row_of(it)->risk;

	if (item->is_deselected)
		row->style = CELL_DIM;
	else if (change_can_deselect(vm_of(it->view)->cg))
		row->mark = '*';
	else if (item->detail && risk != RISK_NONE)
		row->mark = risk == RISK_OF_ERROR ? 'E' : '!';
}

/* An election counts leaders, but its rows name partitions. */
static const char *heading_of(const struct command *cm, struct arena *ar)
{
	if (cm->n_items > 0 && cm->items[0].partition != PARTITION_NONE)
		return "PARTITION";
	char *upper = arena_strdup(ar, cm->ops->noun);

	for (char *at = upper; *at; at++)
		*at = (char)toupper((unsigned char)*at);
	return upper;
}

/* A name gets its room before the rate does, and a change before a long name does. */
static void fit_columns(struct view *view)
{
	enum { OTHER_COLUMNS = 68, NAME_COLUMNS = 30 };
	struct column *name = view_column_at(view, view_column(view->type, "topic"));
	struct column *change = view_column_at(view, view_column(view->type, "change"));

	if (name->widest + OTHER_COLUMNS > view->page.width)
		view_column_at(view, view_column(view->type, "writes"))->need = NEED_NEVER;
	change->min = MIN(change->min, MAX(view->page.width - NAME_COLUMNS, NAME_COLUMNS / 2));
}

void confirm_table_describe(struct view *view)
{
	const struct vm_confirm *vm = vm_of(view);
	struct table *tb = &view->page.tb;

	if (vm->cg->step == CHANGE_NONE) {
		view_empty(view, "No change is in progress");
		return;
	}
	view_title(view, "%s", vm->page.tb.title);
	view_title_style(view, vm->page.tb.title_style);
	str_printf(tb->sort_text, sizeof(tb->sort_text), "%s", vm->page.tb.sort_text);
	view_column_at(view, 0)->heading = heading_of(vm->cg->cm, view->page.text);
	fit_columns(view);
	view->text_below = &vm->below;
}
