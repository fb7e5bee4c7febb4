/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The journal, with one row per command or run, and the list of the commands of one run.
 * A row's key is the id of the command or the run. it->of is a struct journal_row.
 */
#include <stdlib.h>
#include <string.h>

#include "base/map.h"
#include "base/utf8.h"
#include "core/change/joined.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/outcome.h"
#include "journal_wording.h"
#include "view/changes/journal_views.h"

enum { CLUSTER_COLUMNS = 7, NAME_COLUMNS = 40 };
enum { TEXT_USER, TEXT_HOST, TEXT_COMMAND, TEXT_OUTCOME, TEXT_CLUSTER, TEXT_WHAT, TEXTS };
enum { HAS_UNKNOWN = 1, HAS_REFUSED = 2, HAS_QUEUED = 4, IS_SENDING = 8 };

/* A command or a run. The texts are copies, because the journal drops old records. */
struct journal_row {
	const char *id;
	wall_ms at;
	const char *texts[TEXTS];
	unsigned outcomes;                   /* HAS_* */
	struct journal_row *commands, *next; /* a run has a linked list of its commands */

	/* Valid only while the rows are made. */
	const struct record *change;
	size_t done, refused, unknown;
	const char *why; /* of the first refusal */
};

struct journal_rows {
	uint64_t version, running; /* of the facts that the rows are made from */
	struct journal_row **v;    /* newest first */
	size_t n_commands, n_runs, n_unknown;
};

static const struct journal_row *row_of(const struct item *it)
{
	return it->of;
}

static struct value get_when(const struct item *it)
{
	return value_of(VALUE_TIME, it->form == FORM_ORDER ? -(int64_t)it->at : row_of(it)->at.ms);
}

static struct value get_text(const struct item *it)
{
	unsigned has = it->arg == TEXT_OUTCOME ? row_of(it)->outcomes : 0;
	enum cell_style style = has & IS_SENDING ? CELL_BUSY : CELL_NORMAL;

	return value_ranked(0, has & HAS_UNKNOWN ? CELL_WRONG : style, row_of(it)->texts[it->arg]);
}

static struct value has_outcome(const struct item *it)
{
	return value_of(VALUE_BOOL, row_of(it)->outcomes & it->arg);
}

static const struct field fields[] = {
	{ get_when, "WHEN", "at", FIELD_BIG_FIRST, .min = 10 },
	{ get_text, "USER", "user", FIELD_BY_TEXT, TEXT_USER, .min = 6, .fit = 16, .need = 2 },
	{ get_text, "COMMAND", "command", FIELD_BY_TEXT, TEXT_COMMAND, .min = 15, .need = 3 },
	{ get_text, "OUTCOME", "outcome", FIELD_BY_TEXT, TEXT_OUTCOME, .min = 15, .fit = 24 },
	{ get_text, "CLUSTER", "cluster", FIELD_BY_TEXT, TEXT_CLUSTER, .min = CLUSTER_COLUMNS,
		.need = 1 },
	{ get_text, "HOST", "host", FIELD_BY_TEXT, TEXT_HOST, .min = 8, .fit = 24, .need = 4 },
	{ get_text, "WHAT", "what", FIELD_BY_TEXT | FIELD_GROWS, TEXT_WHAT, .min = 30, .max = 400 },
	{ has_outcome, .arg = HAS_UNKNOWN, .word = "unknown", "the outcome is unknown" },
	{ has_outcome, .arg = HAS_REFUSED, .word = "refused", "all or some topics were refused" },
	{ has_outcome, .arg = HAS_QUEUED, .word = "queued",
		"all or some topics were deleted or queued for deletion" },
	{ 0 },
};

static void count_outcomes(struct journal_row *row, const struct record *re)
{
	row->outcomes |= re->phase == RECORD_REFUSED ? HAS_REFUSED : 0;
	for (size_t i = 0; i < re->n_items; i++) {
		if (re->phase == RECORD_REFUSED || re->phase == RECORD_NOTE ||
			re->items[i].is_closed || record_item_is_offset(re, &re->items[i]))
			continue;
		row->done += re->items[i].outcome == OUTCOME_DONE;
		row->refused += re->items[i].outcome == OUTCOME_REFUSED;
		row->unknown += re->items[i].outcome == OUTCOME_UNKNOWN;
		if (re->items[i].outcome == OUTCOME_REFUSED && !row->why)
			row->why = re->items[i].text;
	}
}

static void put_count(struct strbuf *out, size_t n, const char *word)
{
	if (n > 0)
		strbuf_printf(out, "%s%zu %s", out->len > 0 ? ", " : "", n, word);
}

/* A command without an outcome is unknown, unless a running kafops is still sending it. */
static void put_outcome(struct strbuf *out, const struct view *view, struct journal_row *row)
{
	const struct journal_facts *jf = view->journal;
	const struct record *re = row->change, *intent = intents_find(jf->open, re->id);
	bool is_open = intent && record_count(intent, RECORD_NO_OUTCOME) > 0;

	if (re->phase == RECORD_REFUSED) {
		strbuf_put(out, "refused");
		return;
	}
	if (is_open && jf->running == re->id) {
		strbuf_put(out, "sending");
	} else if (is_open && jf->is_elsewhere && jf->is_elsewhere(intent, view->now)) {
		strbuf_printf(out, "sending, process %lld", (long long)re->who.pid);
	} else if (is_open) {
		strbuf_put(out, "OUTCOME UNKNOWN");
		row->outcomes |= HAS_UNKNOWN;
	}
	row->outcomes |= (row->unknown ? HAS_UNKNOWN : 0) | (row->refused ? HAS_REFUSED : 0) |
		(row->done && record_ops(re)->effect == EFFECT_DELETES ? HAS_QUEUED : 0);
	row->outcomes |= is_open && !(row->outcomes & HAS_UNKNOWN) ? IS_SENDING : 0;
	if (record_ops(re)->summary[OUTCOME_DONE] != NULL) { /* its items aren't counted */
		const struct command_ops *ops = record_ops(re);
		const char *done = ops->done_long ? ops->done_long : ops->done;

		strbuf_put(out,
			row->done              ? done
				: row->refused ? "refused"
				: row->unknown ? "OUTCOME UNKNOWN"
					       : "");
		return;
	}
	put_count(out, row->unknown, "unknown");
	put_count(out, row->refused, "refused");
	/* "queued" would read as the present state of the topics. */
	put_count(out, row->done,
		record_ops(re)->effect == EFFECT_DELETES ? "accepted" : record_ops(re)->done);
}

static void put_what(struct strbuf *out, const struct journal_row *row, const struct cluster *cl)
{
	const struct record *re = row->change;
	bool has_reason = re->phase != RECORD_INTENT && re->text;

	if (has_reason)
		strbuf_printf(out, "%s%s", re->text, record_separator(re));
	journal_put_effect(out, re, (struct names){ .cl = cl }, NAME_COLUMNS);
	if (!has_reason && row->why)
		strbuf_printf(out, "; %s", row->why);
}

static void set_texts(struct view *view, struct journal_row *row)
{
	const struct record *re = row->change;
	struct arena *ar = view->kept;
	SCOPED_STRBUF(sb);

	row->texts[TEXT_USER] = re->who.login ? arena_strdup(ar, re->who.login) : "?";
	row->texts[TEXT_HOST] = re->who.host ? arena_strdup(ar, re->who.host) : "?";
	row->texts[TEXT_COMMAND] = re->command ? arena_strdup(ar, re->command) : "?";
	row->texts[TEXT_CLUSTER] = re->cluster_id
		? arena_printf(ar, "%.*s", CLUSTER_SHORT_ID, cluster_id_distinct(re->cluster_id))
		: "?";
	put_outcome(&sb, view, row);
	row->texts[TEXT_OUTCOME] = arena_strdup(ar, sb.s);
	strbuf_clear(&sb);
	put_what(&sb, row, view->cl);
	row->texts[TEXT_WHAT] = strbuf_to_arena(&sb, ar);
}

/* A run counts its commands by their worst outcome. */
static void set_run_texts(struct view *view, struct journal_row *run)
{
	size_t n = 0, unknown = 0, sending = 0, refused = 0;
	SCOPED_STRBUF(sb);

	for (const struct journal_row *row = run->commands; row; row = row->next, n++) {
		run->outcomes |= row->outcomes;
		if (row->outcomes & HAS_UNKNOWN)
			unknown++;
		else if (row->outcomes & IS_SENDING)
			sending++;
		else if (row->outcomes & HAS_REFUSED)
			refused++;
	}
	put_count(&sb, unknown, "unknown");
	put_count(&sb, refused, "refused");
	put_count(&sb, sending, "sending");
	put_count(&sb, n - unknown - refused - sending, "accepted");
	run->texts[TEXT_OUTCOME] = strbuf_to_arena(&sb, view->kept);
	run->texts[TEXT_COMMAND] = "run";
	run->texts[TEXT_WHAT] = arena_printf(
		view->kept, "run %s: %s", run->id, str_counted(view->kept, n, "command"));
}

/* Replaces the commands of each run with one row. Returns the new number of rows. */
static size_t group_runs(struct view *view, struct journal_rows *rows)
{
	struct map *runs = map_new();
	size_t n = 0;

	for (size_t i = 0; i < rows->n_commands; i++) {
		struct journal_row *row = rows->v[i], *run;

		if (!row->change->run) {
			rows->v[n++] = row;
			continue;
		}
		if (!(run = map_find(runs, row->change->run))) {
			run = rows->v[n++] = arena_alloc(view->kept, sizeof(*run));
			*run = *row; /* its first command gives the time and the user */
			run->id = arena_strdup(view->kept, row->change->run);
			map_set(runs, run->id, run);
			rows->n_runs++;
		}
		row->next = run->commands;
		run->commands = row;
	}
	map_free(&runs, NULL);
	for (size_t i = 0; i < n; i++)
		if (rows->v[i]->commands)
			set_run_texts(view, rows->v[i]);
	return n;
}

/* Ids grow with time, so they order commands of the same millisecond. */
static int newest_first(const void *a, const void *b)
{
	const struct journal_row *x = *(struct journal_row *const *)a;
	const struct journal_row *y = *(struct journal_row *const *)b;

	return x->at.ms == y->at.ms ? strcmp(y->id, x->id) : x->at.ms > y->at.ms ? -1 : 1;
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct journal_facts *jf = view->journal;
	const struct journal_rows *rows = view->state;

	return jf->version == 0 || jf->version != rows->version || jf->running != rows->running;
}

static size_t count(struct view *view)
{
	const struct journal_facts *jf = view->journal;
	struct journal_rows *rows = view->state;
	struct joined_changes changes = joined_of(jf->records, jf->n);
	size_t n = 0;

	*rows = (struct journal_rows){ jf->version, jf->running,
		.v = arena_alloc(view->kept, (jf->n + 1) * sizeof(*rows->v)) };
	for (size_t i = 0; i < changes.n; i++) {
		const struct record *re = changes.v[i];

		if (view->arg && !str_same(re->run, view->arg))
			continue;
		struct journal_row *row = rows->v[n++] = arena_alloc(view->kept, sizeof(*row));

		row->id = record_id_text(arena_alloc(view->kept, RECORD_ID_MAX), re->id);
		row->at = re->at;
		row->change = re;
		count_outcomes(row, re);
		set_texts(view, row);
		rows->n_unknown += (row->outcomes & HAS_UNKNOWN) != 0;
	}
	rows->n_commands = n;
	if (!view->arg)
		n = group_runs(view, rows);
	joined_fini(&changes);
	qsort(rows->v, n, sizeof(*rows->v), newest_first);
	return n;
}

static bool load(struct item *it)
{
	it->of = ((const struct journal_rows *)it->view->state)->v[it->at];
	return true;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return row_of(it)->id;
}

static void put_texts(struct strbuf *out, const struct journal_row *row)
{
	strbuf_put(out, row->id);
	for (size_t i = 0; i < TEXTS; i++)
		strbuf_printf(out, " %s ", row->texts[i]);
}

/* The name of a topic also finds the run that moved it. */
static const char *search_text(const struct item *it)
{
	SCOPED_STRBUF(sb);

	put_texts(&sb, row_of(it));
	for (const struct journal_row *row = row_of(it)->commands; row; row = row->next)
		put_texts(&sb, row);
	return strbuf_to_arena(&sb, it->ar);
}

static void describe(struct view *view)
{
	const struct journal_facts *jf = view->journal;
	const struct journal_rows *rows = view->state;
	const char *all = view_counted(view, rows->n_commands, "command");

	if (jf->error) {
		view_title_style(view, CELL_WRONG);
		view_title(view, "%s", jf->error);
		view_empty(view, "%s", jf->error);
		return;
	}
	if (view->arg)
		view_title(view, "Run %s: ", view->arg);
	view_title(view, "%s in the journal", all);
	if (rows->n_runs > 0)
		view_title(view, ", %s of them in %s",
			view_count(view, rows->n_commands - (view->n_all - rows->n_runs)),
			view_counted(view, rows->n_runs, "run"));
	if (rows->n_unknown > 0)
		view_title(view, ", %s with unknown outcome", view_count(view, rows->n_unknown));
	if (jf->n_bad > 0)
		view_title(view, ", %s (byte %s)", view_counted(view, jf->n_bad, "unreadable line"),
			view_count(view, jf->bad_at));
	view_title_highlight(view, CELL_WRONG, "unknown outcome");
	view_title_highlight(view, CELL_WRONG, "unreadable");
	if (jf->n_left_out > 0)
		view_title(view, ", %s older records not shown", view_count(view, jf->n_left_out));
	view_empty(view, "No change was requested from this account on this host");
	if (view->n_all > 0)
		view_no_match(view, rows->n_commands, true, "command");
}

#define JOURNAL_LIST \
	.tab = "journal", .where = IN_JOURNAL, .reads_journal = true, \
	.state_size = sizeof(struct journal_rows), .is_outdated = is_outdated, \
	.describe = describe, .fields = fields, .count = count, .load = load, .key = key_of, \
	.search_text = search_text, .order_text = "newest first", .tie_text = "newest", \
	.fits_shown = true

/* The argument is a run's id. */
static const struct view_type command_list = { JOURNAL_LIST, .opens = &record_page };

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	struct item it;

	return view_item(view, key, &it) &&
		view_target_set(to, row_of(&it)->commands ? &command_list : &record_page, key);
}

const struct view_type journal_list = { JOURNAL_LIST, .enter = enter };
