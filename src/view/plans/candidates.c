/* SPDX-License-Identifier: Apache-2.0 */
/* Explains the cursor's row: why it changes, and which other brokers could take its replica. */
#include <stdlib.h>
#include <string.h>

#include "base/minmax.h"
#include "base/utf8.h"
#include "core/reassign/plan_trial.h"
#include "view/plans/plan_form.h"

enum { CANDIDATES_MIN = 4, HEIGHT_SHARE = 4, RACK_COLUMNS_MAX = 10, FREE_COLUMNS = 5 };
enum { METER_COLUMNS = 8, WHOLE_RACK_COLUMNS = 20 };

static const char *const reason_texts[PLAN_REASONS] = {
	[REASON_DRAINED] = "is being emptied",
	[REASON_REPLACED] = "is being replaced",
	[REASON_LOST] = "has lost its replica",
	[REASON_CORDONED] = "is cordoned",
	[REASON_NO_TARGET] = "is no target",
	[REASON_SURPLUS] = "has a surplus replica",
	[REASON_SHARED_RACK] = "shares its rack",
	[REASON_FREES_DIR] = "frees a log dir",
	[REASON_BALANCE] = "is being balanced",
	[REASON_REPLACEMENT] = "replacement",
	[REASON_ONLY_BROKER] = "no other fits",
	[REASON_BEST_RACK] = "best rack",
	[REASON_EVEN_BYTES] = "evens sizes",
	[REASON_EVEN_COUNTS] = "evens counts",
	[REASON_EVEN_TRAFFIC] = "evens traffic",
	[REASON_EVEN_DIRS] = "balances its log dirs",
	[REASON_EVEN_TOPIC] = "spreads its topic",
	[REASON_EVEN_LEADERS] = "evens leaders",
	[REASON_AS_GOOD] = "as good as others",
};

struct asked_row {
	const struct plan_form *form;
	struct plan_key key;
	struct plan_entry entry;
	const struct partition *pt;
	int64_t bytes;
	size_t place; /* that a candidate would take in the list; it may be the end */
};

static struct plan_cell cell_on(const struct asked_row *row, int32_t broker)
{
	return plan_cell_of(row->form->fa.cl, row->key.topic, row->pt, &row->entry, broker);
}

/* A candidate replaces the added replica, unless the row is short of one. */
static bool find_subject(const struct plan_form *form, struct asked_row *row, struct arena *ar)
{
	*row = (struct asked_row){ .form = form, .key = matrix_cursor_row(&form->cursor) };
	if (!row->key.topic || !plan_edit_entry(form->ed, row->key, ar, &row->entry))
		return false;
	const struct topic *tp = cluster_topic_find(form->fa.cl, row->key.topic);

	row->pt = topic_partition_find(tp, row->key.partition);
	if (!row->pt || row->entry.n_replicas >= REPLICAS_MAX)
		return false;
	row->bytes = plan_partition_bytes(form->fa.cl, tp, row->pt);
	row->place = row->entry.n_replicas;
	for (size_t i = 0; i < row->entry.n_replicas && row->entry.n_replicas >= row->entry.n_from;
		i++)
		if (!cell_on(row, row->entry.replicas[i]).is_present)
			row->place = i;
	return true;
}

/* NULL if the goal hasn't made this change. */
static const char *reason_for(const struct asked_row *row, int32_t broker)
{
	return reason_texts[plan_marks_reason(
		&row->form->ed->reasons, row->key.topic, row->key.partition, broker)];
}

/* ---- one candidate ---- */

static void read_room(const struct plan_form *form, const struct broker *br, struct prospect *it)
{
	for (size_t i = 0; br && br->up && br->disks && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		struct volume volume = plan_volume(&form->fa, br->id, dir);
		bool is_excluded = plan_goal_excludes_dir(&form->ed->plan->goal, br->id, dir->path);

		if (dir->error || is_excluded || volume.total < 0 || volume.used < 0)
			continue;
		if (MAX(volume.total - volume.used, 0) > it->free && volume.total > 0)
			it->percent = disk_percent(MIN(volume.used, volume.total), volume.total);
		it->free = MAX(it->free, MAX(volume.total - volume.used, 0));
		it->room = MAX(it->room, MAX(volume.limit - volume.used, 0));
	}
}

static bool take_objection(const struct plan_finding *finding, void *ctx)
{
	struct prospect *it = ctx;
	bool is_about_rack = str_same(finding->kind, "rack-spread") ||
		(str_same(finding->kind, "less-protection") && finding->broker != BROKER_NONE);
	bool is_refused = finding->severity == SEVERITY_ERROR && !is_about_rack;

	if (finding->broker != it->id && !is_about_rack)
		return true;
	it->standing = is_refused ? STANDING_REFUSED : STANDING_WARNED;
	it->verdict = cell_of(plan_severity_style(finding->severity),
		arena_strdup(it->ar, finding->brief ? finding->brief : finding->kind));
	return false;
}

static bool is_being_emptied(const struct plan *plan, int32_t broker)
{
	for (size_t i = 0; i < plan->goal.n; i++) {
		const struct goal *goal = &plan->goal.v[i];
		bool empties = goal->kind == GOAL_DRAIN || goal->kind == GOAL_REPLACE;

		if (empties && ids_has(goal->brokers.v, goal->brokers.n, broker))
			return true;
	}
	return false;
}

static void try_broker(const struct asked_row *row, struct prospect *it)
{
	struct plan_entry trial = row->entry;
	int32_t *ids = arena_alloc(it->ar, (trial.n_replicas + 1U) * sizeof(*ids));

	for (size_t i = 0; i < trial.n_replicas; i++)
		ids[i] = trial.replicas[i];
	ids[row->place] = it->id;
	trial.n_replicas += row->place == trial.n_replicas;
	trial.replicas = ids;
	trial.dirs = NULL;
	it->standing = STANDING_POSSIBLE;
	it->verdict = cell_of(CELL_NORMAL, "possible");
	if (it->room >= 0 && it->room < row->bytes) {
		it->standing = STANDING_WARNED;
		it->verdict = cell_of(CELL_DEGRADED,
			arena_printf(
				it->ar, "disk above %d %%", plan_fill_percent(&row->form->fa)));
	}
	if (is_being_emptied(row->form->ed->plan, it->id)) {
		it->standing = STANDING_WARNED;
		it->verdict = cell_of(CELL_DEGRADED, reason_texts[REASON_DRAINED]);
	}
	plan_check_trial(row->form->ed->check, &trial, take_objection, it);
}

static struct cell present_text(const struct asked_row *row, int32_t broker, struct arena *ar)
{
	struct plan_cell cell = cell_on(row, broker);
	const char *text = cell.is_planned ? "keeps its replica" : "loses its replica";

	if (cell.dir_now)
		text = arena_printf(ar, "%s, now in %s", text,
			plan_dir_label(row->form->fa.cl, broker, cell.dir_now, ar));
	return cell_of(CELL_NORMAL, text);
}

/* A broker can fail after it was chosen. */
static struct cell chosen_text(const struct asked_row *row, int32_t broker, struct arena *ar)
{
	struct prospect it = { .id = broker, .ar = ar };

	plan_check_trial(row->form->ed->check, &row->entry, take_objection, &it);
	if (it.standing == STANDING_REFUSED)
		return it.verdict;
	if (reason_for(row, broker))
		return cell_of(CELL_GOOD, arena_printf(ar, "chosen: %s", reason_for(row, broker)));
	if (plan_edit_is_pinned(row->form->ed, row->key))
		return cell_of(CELL_GOOD, "chosen by you");
	return cell_of(CELL_GOOD, "chosen");
}

static struct prospect candidate_of(const struct asked_row *row, int32_t broker, struct arena *ar)
{
	const struct broker *br = cluster_broker_find(row->form->fa.cl, broker);
	struct prospect it = {
		.id = broker, .rack = plan_rack(br), .free = -1, .room = -1, .percent = -1, .ar = ar
	};
	struct plan_cell cell = cell_on(row, broker);

	read_room(row->form, br, &it);
	if (cell.is_present)
		it.verdict = present_text(row, broker, ar);
	else if (cell.is_planned)
		it.verdict = chosen_text(row, broker, ar);
	else
		try_broker(row, &it);
	return it;
}

/* ---- texts ---- */

const char *candidates_row_text(const struct plan_form *form, struct arena *ar)
{
	struct asked_row row;

	if (!find_subject(form, &row, ar))
		return "";
	for (size_t i = 0; i < row.pt->n_replicas; i++) {
		int32_t broker = row.pt->ids[i];
		struct plan_cell cell = cell_on(&row, broker);
		bool was_there = ids_has(row.entry.from, row.entry.n_from, broker);
		bool leaves_its_place = was_there && (!cell.is_planned || cell.dir);

		if (leaves_its_place && reason_for(&row, broker))
			return arena_printf(ar, "Broker %d %s.", broker, reason_for(&row, broker));
	}
	return "";
}

struct cell candidates_cell_text(const struct plan_form *form, struct arena *ar)
{
	struct cell line = { 0 };
	struct asked_row row;

	if (!find_subject(form, &row, ar))
		return line;
	struct prospect it = candidate_of(&row, form->cursor.broker, ar);

	cell_printf(&line, ar, CELL_HEADING, "Broker %d   ", it.id);
	if (it.rack)
		cell_printf(&line, ar, CELL_NORMAL, "%s%s   ",
			str_starts(it.rack, "rack") ? "" : "rack ", it.rack);
	if (it.free >= 0)
		cell_printf(&line, ar, CELL_NORMAL, "%s free   ", UNITS_BYTES(it.free));
	cell_append(&line, ar, it.verdict);
	return line;
}

/* ---- the pane ---- */

static int best_first(const void *a, const void *b)
{
	const struct prospect *x = a, *y = b;

	if (x->standing != y->standing)
		return x->standing < y->standing ? -1 : 1;
	if (x->free != y->free)
		return x->free > y->free ? -1 : 1;
	return ids_cmp(&x->id, &y->id);
}

static void put_table(struct view *view, const struct prospect *v, size_t n)
{
	struct page *pg = &view->page;
	int id_columns = (int)strlen("ID"), rack_columns = 0, free_columns = 0;

	for (size_t i = 0; i < n; i++) {
		if (v[i].free >= 0)
			free_columns = FREE_COLUMNS;
		id_columns = MAX(id_columns, table_number_columns(v[i].id));
		if (v[i].rack)
			rack_columns = MAX(
				rack_columns, (int)MAX(utf8_columns(v[i].rack), strlen("RACK")));
	}
	rack_columns = MIN(rack_columns, MIN(RACK_COLUMNS_MAX, pg->width / 8));
	page_wide_row(pg,
		arena_printf(pg->text, "%*s %-*.*s %*.*s", id_columns, "ID", rack_columns,
			rack_columns, "RACK", free_columns, free_columns, "FREE"),
		CELL_DIM);
	for (size_t i = 0; i < n; i++) {
		bool has_cursor = v[i].id == view->world->form->cursor.broker;
		const char *rack = v[i].rack;
		struct cell line = { 0 };

		if (rack && (int)utf8_columns(rack) > rack_columns)
			rack = matrix_rack_end(rack);
		cell_printf(&line, pg->text, has_cursor ? CELL_HEADING : CELL_NORMAL,
			"%*d %s %*.*s  ", id_columns, v[i].id, form_fit(view, rack, rack_columns),
			free_columns, free_columns,
			plan_amount_text(view, MEASURE_SIZE, v[i].free));
		cell_append(&line, pg->text, v[i].verdict);
		page_wide_cell(pg, "", line);
	}
}

void candidates_put(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct page *pg = &view->page;
	struct prospect *v = arena_alloc(pg->text, (view->cl->n_brokers + 1) * sizeof(*v));
	size_t n = 0, most = (size_t)MAX(view->height / HEIGHT_SHARE, CANDIDATES_MIN);
	struct asked_row row;

	if (!find_subject(form, &row, pg->text))
		return;
	view_title(view, "%s %d", row.key.topic, row.key.partition);
	page_wide_row(pg, candidates_row_text(form, pg->text), CELL_NORMAL);
	if (form->choice.kind != CHOICE_CLOSED) /* they are listed below */
		return;
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (!cell_on(&row, view->cl->brokers[i]->id).is_present)
			v[n++] = candidate_of(&row, view->cl->brokers[i]->id, pg->text);
	qsort(v, n, sizeof(*v), best_first);
	if (n > 0)
		put_table(view, v, MIN(n, most));
	if (n > most)
		page_wide_row(pg, arena_printf(pg->text, "and %zu more", n - most), CELL_DIM);
}

/* ---- the choice ---- */

static bool is_offered(const struct asked_row *row, int32_t broker)
{
	const struct broker_choice *choice = &row->form->choice;

	if (choice->kind == CHOICE_INSTEAD && broker == choice->subject)
		return true;
	return plan_entry_has(&row->entry, broker) == (choice->kind == CHOICE_SOURCE);
}

/* What the check would say after this choice. */
static struct prospect try_choice(struct asked_row row, int32_t broker, struct arena *ar)
{
	const struct broker_choice *choice = &row.form->choice;
	bool is_source = choice->kind == CHOICE_SOURCE;

	row.place = plan_place_of(
		row.entry.replicas, row.entry.n_replicas, is_source ? broker : choice->subject);
	struct prospect it = candidate_of(&row, broker, ar);

	if (is_source) {
		struct prospect target = candidate_of(&row, choice->subject, ar);

		try_broker(&row, &target);
		it.standing = target.standing;
		it.verdict = target.verdict;
	} else if (broker != choice->subject && cell_on(&row, broker).is_present) {
		it.standing = STANDING_WARNED;
		it.verdict = cell_of(CELL_DIM, "has the replica now");
	}
	return it;
}

struct candidates candidates_find(const struct plan_form *form, const char *typed, struct arena *ar)
{
	const struct cluster *cl = form->fa.cl;
	struct candidates found = { .n = 0 };
	struct ids brokers = { 0 };
	struct asked_row row;

	if (!find_subject(form, &row, ar))
		return found;
	for (size_t i = 0; i < cl->n_brokers; i++)
		ids_push(&brokers, cl->brokers[i]->id);
	for (size_t i = 0; i < row.entry.n_replicas; i++)
		ids_add(&brokers, row.entry.replicas[i]);
	found.v = arena_alloc(ar, (brokers.n + 1) * sizeof(*found.v));
	for (size_t i = 0; i < brokers.n; i++)
		if (is_offered(&row, brokers.v[i]) && plan_broker_matches(cl, brokers.v[i], typed))
			found.v[found.n++] = try_choice(row, brokers.v[i], ar);
	ids_fini(&brokers);
	qsort(found.v, found.n, sizeof(*found.v), best_first);
	return found;
}

struct cell candidate_line(struct candidates all, size_t at, struct arena *ar)
{
	const struct prospect *it = &all.v[at];
	int id_columns = 0, rack_columns = 0;
	bool has_sizes = false;
	struct cell line = { 0 };

	for (size_t i = 0; i < all.n; i++) {
		id_columns = MAX(id_columns, table_number_columns(all.v[i].id));
		rack_columns =
			MAX(rack_columns, all.v[i].rack ? (int)utf8_columns(all.v[i].rack) : 0);
		has_sizes |= all.v[i].percent >= 0;
	}
	cell_printf(&line, ar, CELL_HEADING, "%*d  ", id_columns, it->id);
	if (rack_columns > 0)
		cell_printf(&line, ar, CELL_NORMAL, "%s  ",
			names_pad((struct names){ .cl = NULL }, it->rack ? it->rack : "",
				(size_t)MIN(rack_columns, WHOLE_RACK_COLUMNS), ar));
	if (has_sizes) {
		cell_append(&line, ar, cell_meter(ar, CELL_CHART, it->percent, 100, METER_COLUMNS));
		cell_printf(&line, ar, CELL_NORMAL, " %8s free  ",
			it->free >= 0 ? UNITS_BYTES(it->free) : "?");
	}
	cell_append(&line, ar, it->verdict);
	return line;
}
