/* SPDX-License-Identifier: Apache-2.0 */
/* The columns, the filter and the targets of the overview's lines. */
#include "line_list.h"

#include <string.h>

#include "base/array.h"
#include "base/utf8.h"
#include "view/overview/overview_views.h"

enum { LABEL_COLUMNS = 17, COUNT_COLUMNS = 5, MARK_AND_GAPS = 4 };

static const struct overview_line *line_of(const struct item *it)
{
	return it->of;
}

static struct value get_count(const struct item *it)
{
	return value_ranked(0, line_of(it)->count_style, line_of(it)->count);
}

/* Room for the largest count with a "?", and for "11/12" brokers. */
static size_t count_width(const struct item *it)
{
	const struct cluster *cl = it->cl;
	size_t most = table_count_columns(
		cl->n_topics > cl->n_partitions ? cl->n_topics : cl->n_partitions);
	size_t brokers = 2 * (size_t)table_count_columns(cl->n_brokers);

	return (most > brokers ? most : brokers) + 1;
}

/* Bold and colour are never the only sign. */
static struct value get_mark(const struct item *it)
{
	const struct overview_line *line = it->of;

	if (line->continues)
		return value_text("");
	if (line->count_style == CELL_WRONG || line->text_style == CELL_WRONG)
		return value_ranked(0, CELL_WRONG, "!");
	if (line->count_style == CELL_DEGRADED || line->text_style == CELL_DEGRADED)
		return value_ranked(0, CELL_DEGRADED, "!");
	return value_text("");
}

/* The count and the mark carry the colour. */
static struct value get_text(const struct item *it)
{
	const struct overview_line *line = it->of;

	if (line->cell.text && !line->is_wide)
		return value_cell(it, 0, line->cell);
	return value_ranked(0, line->text_style == CELL_DIM ? CELL_DIM : CELL_NORMAL, line->text);
}

const struct field line_fields[] = {
	{ field_text, "", "line", .min = LABEL_COLUMNS,
		.arg = offsetof(struct overview_line, label) },
	{ get_count, "", "count", FIELD_RIGHT, .min = COUNT_COLUMNS, .fit = 24,
		.width = count_width },
	{ get_mark, "", "mark", .min = 1, .need = 1 },
	{ get_text, "", "text", FIELD_GROWS, .min = 14, .max = 400 },
	{ 0 },
};

/* Without blanks around it, so that ^ and $ work. */
static const char *text_to_search(const struct item *it, const struct overview_line *line)
{
	const char *parts[] = { line->label, line->count, line->text };
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
		const char *part = parts[i] + strspn(parts[i], " ");

		if (*part)
			strbuf_printf(&text, "%s%s", text.len > 0 ? " " : "", part);
	}
	return strbuf_to_arena(&text, it->ar);
}

/* Also searches the rows that continue the line. */
static bool has_word(
	const struct item *it, const struct overview_line *line, const struct query_word *word)
{
	const struct overview_rows *rows = it->view->state;

	if (line->kind && query_word_text(word, line->kind) == VERDICT_YES)
		return true;
	do {
		if (query_word_text(word, text_to_search(it, line)) == VERDICT_YES)
			return true;
	} while (++line < rows->v + rows->n && line->continues);
	return false;
}

static bool has_pattern(const struct query *qu)
{
	for (size_t i = 0; i < qu->n_words; i++)
		if (qu->words[i].pattern)
			return true;
	return false;
}

/* A filter without a regular expression is one phrase, because the lines contain the filter words.
 * Rows that continue each other pass or fail together. */
bool line_load(struct item *it)
{
	const struct overview_rows *rows = it->view->state;
	const struct overview_line *line = &rows->v[it->at];
	const struct query *qu = &it->view->qu;

	it->of = line;
	while (line->continues)
		line--;
	if (!*qu->text || !*line->key)
		return !*qu->text;
	if (!has_pattern(qu)) {
		struct query_word phrase = { .quoted = true };

		memcpy(phrase.text, qu->text, sizeof(phrase.text));
		return has_word(it, line, &phrase);
	}
	for (size_t i = 0; i < qu->n_words; i++)
		if (has_word(it, line, &qu->words[i]) == qu->words[i].negated)
			return false;
	return true;
}

const char *line_key(const struct item *it, int32_t *partition)
{
	return line_of(it)->key;
}

void line_style(const struct item *it, struct row *row)
{
	const struct overview_line *line = it->of;

	row->is_wide = line->is_wide;
	if (line->is_wide && line->cell.text)
		row->cells[0] = line->cell;
	if (cluster_is_stale(it->cl) && cluster_was_read(it->cl) && !line->is_live)
		row_set_old(row);
}

void line_describe(struct view *view)
{
	const struct overview_rows *rows = view->state;

	view_empty(view, "no line matches /%s/", view->qu.text);
	for (size_t i = 0; i < rows->n; i++) {
		const struct overview_line *line = &rows->v[i];

		if (line->count[0] != '?' && str_ends(line->count, "?"))
			view_legend(view, "1? there might be more");
		if (strstr(line->text, "≤") || strstr(line->label, "≤"))
			view_legend(view, "≤ at that time or earlier");
	}
}

void line_close(struct view *view)
{
	struct overview_rows *rows = view->state;

	mem_free(&rows->v);
}

/* ---- Enter ---- */

static const struct view_type *view_named(const char *name)
{
	static const struct view_type *const types[] = {
#define LIST(id, type, title, words) &type,
#include "view/list/views.def"
	};

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (str_same(types[i]->name, name))
			return types[i];
	return NULL;
}

static const struct overview_line *line_find(const struct overview_rows *rows, const char *key)
{
	for (size_t i = 0; *key && i < rows->n; i++)
		if (str_same(rows->v[i].key, key))
			return &rows->v[i];
	return NULL;
}

/* A line opens the topics that it counts, the events that it recalls, or the list of its name. */
bool line_enter(const struct view *view, const char *key, struct view_target *to)
{
	static const struct {
		const char *key, *filter;
	} topics[] = { { "offline", "offline" }, { "under-min", "under-min" }, { "under", "under" },
		{ "only-moving", "moving" }, { "at-min", "at-min" },
		{ "not-preferred", "not-preferred" } };
	const struct overview_line *line = line_find(view->state, key);
	const struct cluster *cl = view->cl;

	if (str_starts(key, "problem:"))
		return view_target_set(to, &problem_page, key + strlen("problem:"));
	if (line && line->opens)
		return view_target_set(to, line->opens, line->arg);
	if (str_starts(key, "event:"))
		return view_target_set(to, &event_row_list, key + strlen("event:"));
	if (str_starts(key, "broker:") || str_starts(key, "topic:"))
		return view_enter_named(view, key, to);
	if (str_same(key, "controller") && behaviour_of(cl)->has_quorum)
		return view_target_set(to, &broker_list, "");
	if (str_same(key, "controller") && cl->controller_fact.know == KNOW_PRESENT) {
		to->type = &broker_replica_list;
		return str_printf(to->arg, sizeof(to->arg), "%d", cl->controller.broker);
	}
	if (line && line->is_past) {
		*to = (struct view_target){ &event_list,
			.filter = str_same(key, "offline") ? "offline" : "" };
		return true;
	}
	to->type = view_named(key);
	for (size_t i = 0; i < sizeof(topics) / sizeof(topics[0]); i++)
		if (str_same(key, topics[i].key))
			*to = (struct view_target){ &topic_list, .filter = topics[i].filter };
	return to->type != NULL;
}

/* ---- writing rows ---- */

bool line_list_is_text(const struct view *view)
{
	return str_same(view->arg, OVERVIEW_AS_TEXT);
}

int line_indent(const struct view *view)
{
	int count = (int)count_width(&(struct item){ .cl = view->cl });

	return LABEL_COLUMNS + MARK_AND_GAPS + (count > COUNT_COLUMNS ? count : COUNT_COLUMNS);
}

static struct overview_line *put_line(struct view *view, struct overview_line line)
{
	struct overview_rows *rows = view->state;
	struct overview_line *added = array_push(rows->v, rows->n, rows->cap);

	*added = line;
	return added;
}

void line_put_wrapped(struct view *view, struct overview_line line, size_t columns)
{
	const char *rest = line.text;

	do {
		size_t n = overview_fit(rest, columns);

		line.text = arena_strndup(view->kept, rest, n);
		put_line(view, line);
		rest += n + strspn(rest + n, " \n");
		line.key = line.label = line.count = "";
		line.continues = true;
	} while (*rest);
}

struct overview_line *line_put_wide(struct view *view, const char *key, struct cell cell)
{
	return put_line(view,
		(struct overview_line){ .key = key,
			.label = cell.text,
			.count = "",
			.text = "",
			.is_wide = true,
			.cell = cell });
}

void line_put_gap(struct view *view)
{
	put_line(view, (struct overview_line){ .key = "", .label = "", .count = "", .text = "" });
}

static bool ends_clause(const char *text)
{
	return !*text || (strchr(",;:", *text) && text[1] == ' ') || str_starts(text, " (");
}

const char *line_clauses(struct arena *ar, const char *text, int columns)
{
	size_t n = utf8_fit(text, columns > 0 ? (size_t)columns : 0);

	while (n > 0 && !ends_clause(text + n))
		n--;
	return n > 0 ? arena_strndup(ar, text, n) : text;
}
