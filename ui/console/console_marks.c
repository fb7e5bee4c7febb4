/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/console.h"

#include <string.h>

#include "app/markfile.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/cluster.h"
#include "core/model/model.h"
#include "core/pattern/policy.h"

#define ONLY_SELECTED "selected"

void console_marks_show(struct console *co)
{
	tablewin_reset(&screens_top(&co->st)->tw);
	console_filter(co, ONLY_SELECTED);
}

/* Without a selection, that filter would leave an empty list. */
static void show_all_again(struct console *co)
{
	if (str_same(co->topic_filter, ONLY_SELECTED))
		co->topic_filter[0] = '\0';
	for (size_t i = 0; i < co->st.n; i++) {
		struct screen *sc = co->st.v[i];

		if (sc->type == &topic_list && str_same(sc->qu.text, ONLY_SELECTED) && query_set_text(&sc->qu, "", NULL))
			screen_requery(sc, session_now(co->ss));
	}
}

void console_marks_count(struct console *co)
{
	bool had_marks = co->marked.topics > 0;

	co->marked = choice_totals(co->marks, session_cluster(co->ss));
	if (had_marks && co->marked.topics == 0) {
		co->marks_jobs = 0;
		show_all_again(co);
	}
}

void console_marks_update(struct console *co, const struct changes *ch)
{
	size_t gone;

	gone = choice_sync(co->marks, session_cluster(co->ss), ch);
	if (gone > 0)
		console_say(co, false, "%zu selected topic%s been deleted or recreated, and %s no longer selected.", gone, gone == 1 ? " has" : "s have",
			    gone == 1 ? "is" : "are");
	if (gone > 0 || (ch->bits & (CHG_TOPICS | CHG_TOPIC | CHG_DISKS | CHG_COUNTS)))
		console_marks_count(co);
}

/* ---- one ------------------------------------------------------------------------------ */

void console_mark(struct console *co)
{
	struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	const char *key = tablewin_key(&sc->tw, tb);
	const struct topic *tp = key ? cluster_topic_find(session_cluster(co->ss), key) : NULL;

	if (!tp)
		return;
	if (choice_has(co->marks, tp))
		choice_unmark(co->marks, tp->name);
	else if (identity_is_known(&tp->identity))
		choice_mark(co->marks, tp, true);
	else
		console_say(co, false, "%s has not been read from ZooKeeper yet. Try again in a moment.", tp->name);
	console_marks_count(co);
	tablewin_move(&sc->tw, tb, 1);
}

/* ---- many -------------------------------------------------------------------------------- */

void console_marks_say(struct console *co, const struct choice_tally *tally)
{
	const char *text;
	SCOPED_STRBUF(sb);

	console_marks_count(co);
	text = console_marks_text(co);
	choice_tally_text(tally, &sb);
	console_say(co, false, "%s%s%s", text[0] ? text : "no topic selected", sb.len ? "; " : "", sb.s);
}

static const char *console_row_name(const void *list, size_t i)
{
	const struct table *tb = list;

	return tb->key(tb, i);
}

bool console_range_drop(struct console *co)
{
	bool had = co->range_from != NULL;

	mem_free(&co->range_from);
	return had;
}

/* The rows of the range, from *from to before *to. False: its beginning is not on view any more. */
static bool console_range(const struct console *co, size_t *from, size_t *to)
{
	const struct screen *sc = screens_top(&co->st);
	const struct table *tb = screen_table(sc);
	size_t at = tb->find(tb, co->range_from), row = sc->tw.row;

	if (at >= tb->n_rows || row >= tb->n_rows)
		return false;
	*from = at < row ? at : row;
	*to = (at < row ? row : at) + 1;
	return true;
}

static void mark_rows(struct console *co, size_t from, size_t to, bool inverts)
{
	struct choice_tally tally = { 0 };

	console_range_drop(co);
	choice_mark_span(co->marks, session_cluster(co->ss), &co->opt->policy, console_row_name, screen_table(screens_top(&co->st)), from, to, inverts, &tally);
	console_marks_say(co, &tally);
}

void console_mark_range(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = tablewin_key(&sc->tw, screen_table(sc));
	size_t from, to;

	if (!key)
		return;
	if (!co->range_from) {
		co->range_from = mem_strdup(key);
	} else if (console_range(co, &from, &to)) {
		mark_rows(co, from, to, false);
	} else {
		console_say(co, true, "%s, where the range started, is no longer listed. Nothing was selected.", co->range_from);
		console_range_drop(co);
	}
}

void console_mark_all(struct console *co, bool inverts)
{
	if (inverts)
		show_all_again(co);
	mark_rows(co, 0, screen_table(screens_top(&co->st))->n_rows, inverts);
}

void console_mark_none(struct console *co)
{
	size_t n = choice_count(co->marks);

	choice_clear(co->marks);
	console_range_drop(co);
	console_marks_count(co);
	console_say(co, false, "%s unselected", str_counted(co->ar, n, "topic"));
}

/* How many selected topics the filter hides. They are deleted too. */
static size_t count_hidden(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	const struct table *tb = screen_table(screens_top(&co->st));
	size_t n = choice_count(co->marks);

	if (tb->n_rows >= cl->n_topics)
		return 0;
	for (size_t i = 0; i < tb->n_rows && n > 0; i++) {
		const struct topic *tp = cluster_topic_find(cl, tb->key(tb, i));

		n -= tp != NULL && choice_has(co->marks, tp);
	}
	return n;
}

/* "2 topics selected: 8 partitions, 800 GiB", "5 topics selected, 4 hidden by the filter: 49 partitions, 1.5 MiB" */
const char *console_marks_text(const struct console *co)
{
	const struct view *view = screens_top(&co->st)->view;
	const struct choice_totals *ct = &co->marked;
	size_t from, to, n_hidden;

	if (view->type != &topic_list)
		return view->selection.n > 0 ? arena_printf(co->ar, "%s   A all  U none", selection_text(view, co->ar)) : "";
	if (co->range_from && console_range(co, &from, &to))
		return arena_printf(co->ar, "range of %s: press v to select it, Esc to cancel", str_counted(co->ar, to - from, "row"));
	if (ct->topics == 0)
		return "";
	n_hidden = count_hidden(co);
	return arena_printf(co->ar, "%s selected%s: %s, %s", str_counted(co->ar, ct->topics, "topic"),
		n_hidden > 0 ? arena_printf(co->ar, ", %s hidden by the filter", UNITS_COUNT((int64_t)n_hidden)) : "",
		str_counted(co->ar, ct->partitions, "partition"), UNITS_BYTES_SO_FAR(ct->bytes, ct->is_whole));
}

/* ---- files ---------------------------------------------------------------------------------- */

void console_marks_save(struct console *co, const char *path, bool overwrite)
{
	size_t n = choice_count(co->marks), left_out;
	struct err err = { 0 };

	if (!*path) {
		console_say(co, true, "Name a file, for example :save-selection team12.txt");
	} else if (n == 0) {
		console_say(co, true, "No topic is selected. No file was written.");
	} else if (markfile_save(path, overwrite, co->marks, session_cluster(co->ss), &co->opt->policy, session_now(co->ss), &left_out, &err)) {
		console_say(co, left_out > 0, "%zu topic%s saved to %s%s", n - left_out, n - left_out == 1 ? "" : "s", path,
			    left_out > 0 ? "; names that Kafka doesn't allow were left out" : "");
	} else {
		console_file_failed(co, path, console_marks_save, &err);
	}
}

/* "57 of 60 topics selected; 1 was already; 2 don't exist (a, b)" */
static void console_say_loaded(struct console *co, const struct choice_loaded *lo)
{
	const char *id = session_cluster(co->ss)->cluster_id;
	bool is_foreign = lo->cluster_id[0] && id && strcmp(lo->cluster_id, id) != 0;
	SCOPED_STRBUF(sb);
	SCOPED_STRBUF(struck);

	strbuf_printf(&sb, "%zu of %zu topic%s selected", lo->tally.marked, lo->n_names, lo->n_names == 1 ? "" : "s");
	if (is_foreign)
		strbuf_printf(&sb, "; SAVED ON ANOTHER CLUSTER (%.*s)", CLUSTER_SHORT_ID,
			cluster_id_distinct(lo->cluster_id));
	if (lo->n_already > 0)
		strbuf_printf(&sb, "; %zu already selected", lo->n_already);
	if (lo->n_gone > 0)
		strbuf_printf(&sb, "; %zu not found (", lo->n_gone);
	for (size_t i = 0; i < lo->n_gone && i < CHOICE_NAMES_SHOWN; i++)
		strbuf_printf(&sb, "%s%s", i ? ", " : "", lo->gone[i]);
	if (lo->n_gone > 0)
		strbuf_put(&sb, lo->n_gone > CHOICE_NAMES_SHOWN ? ", ...)" : ")");
	choice_tally_text(&lo->tally, &struck);
	console_say(co, is_foreign || lo->n_gone > 0, "%s%s%s", sb.s, struck.len ? "; " : "", struck.s);
}

void console_marks_load(struct console *co, const char *path)
{
	struct choice_loaded lo;
	struct err err = { 0 };

	if (!*path)
		console_say(co, true, "Name a file, for example :load-selection team12.txt");
	else if (!markfile_load(path, co->marks, session_cluster(co->ss), &co->opt->policy, &lo, &err))
		console_say(co, true, "%s", err.text);
	else if (lo.n_names == 0)
		console_say(co, true, "%s names no topic. The selection is unchanged.", path);
	else
		console_say_loaded(co, &lo);
	console_marks_count(co);
}
