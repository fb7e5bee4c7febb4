/* SPDX-License-Identifier: Apache-2.0 */
/* What lists and pages share: their life, when they are updated, their title and head lines. */
#include "view/list/view.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "list.h"
#include "view/list/advice.h"

enum { USUAL_WIDTH = 80, USUAL_HEIGHT = 19 };

struct view *view_new(
	const struct view_type *type, const struct world_facts *world, const char *arg)
{
	struct view *view = mem_zalloc(sizeof(*view));

	view->type = type;
	view->world = world;
	view->cl = world->cl;
	view->arg = arg ? mem_strdup(arg) : NULL;
	view->state = type->state_size ? mem_zalloc(type->state_size) : NULL;
	view->kept = arena_new(0);
	query_init(&view->qu);
	page_init(&view->page, type->label_columns);
	if (type->fields)
		view->list = list_new(view);
	if (type->open)
		type->open(view);
	return view;
}

void view_free(struct view **pp)
{
	struct view *view = *pp;

	if (!view)
		return;
	if (view->type->close)
		view->type->close(view);
	if (view->list)
		list_free(&view->list);
	page_fini(&view->page);
	arena_free(&view->kept);
	mem_free(&view->state);
	mem_free(&view->arg);
	mem_free(&view->followed);
	mem_free(pp);
}

void view_resize(struct view *view, int width)
{
	view->reasons |= width != view->page.width ? VIEW_WIDTH : 0;
	view->page.width = width;
}

void view_set_cursor(struct view *view, const char *key)
{
	if (!view->type->follows || !view->type->follows(key) || str_same(key, view->followed))
		return;
	mem_free(&view->followed);
	view->followed = mem_strdup(key);
	view->reasons |= VIEW_WIDTH;
}

void view_set_terminal(struct view *view, int height, bool is_ascii)
{
	view->reasons |= height != view->height ? VIEW_WIDTH : 0;
	view->height = height;
	view->is_ascii = is_ascii;
}

static void follow_world(struct view *view)
{
	const struct world_versions *now = &view->world->versions;

	view->reasons |= now->problems != view->seen.problems ? VIEW_PROBLEMS : 0;
	view->reasons |= now->deletions != view->seen.deletions ? VIEW_DELETIONS : 0;
	view->reasons |= now->moves != view->seen.moves ? VIEW_MOVES : 0;
	view->reasons |= now->runs != view->seen.runs ? VIEW_RUNS : 0;
	view->reasons |= now->timeline != view->seen.timeline ? VIEW_EVENTS : 0;
	view->reasons |= now->clusters != view->seen.clusters ? VIEW_CLUSTERS : 0;
	view->seen = *now;
}

static void explain_filter(struct view *view)
{
	const char *problem = list_filter_problem(view->list);

	if (problem && view->page.tb.n_rows == 0)
		view_empty(view, "%s", problem);
	else if (problem)
		view_line(view, CELL_DEGRADED, "%s", problem);
}

static bool has_conditions(const struct view *view)
{
	for (size_t i = 0; i < view->qu.n_words; i++)
		if (view->qu.words[i].field != QUERY_PLAIN)
			return true;
	return false;
}

/* A list over topics filters the topics that have changed anyway. */
bool view_conditions_changed(struct view *view, const struct changes *ch)
{
	return has_conditions(view) &&
		(view->reasons & (CHG_BROKERS | CHG_DISKS | (view->type->load ? CHG_TOPIC : 0)));
}

static void describe(struct view *view)
{
	page_begin(&view->page);
	view->page.tb.names = view_names(view);
	view->page.tb.title[0] = '\0';
	view->page.tb.title_style = CELL_NORMAL;
	view->page.tb.title_from = view->page.tb.title_styled = 0;
	view->n_head = view->n_foot = 0;
	view->text_below = NULL;
	view->legend = NULL;
	view->form_fields = NULL;
	view->n_explained = 0;
	if (view->list) {
		list_set_widths(view->list);
		view->page.tb.empty[0] = '\0';
	}
	view->type->describe(view);
	if (view->type->noun && view->n_all > 0)
		view_no_match(view, view->n_all, !view->is_partial, view->type->noun);
	if (view->list)
		explain_filter(view);
	if (view->page.tb.vm == &view->page) /* else the rows come from elsewhere */
		page_end(&view->page);
}

bool view_update(struct view *view, const struct changes *ch, const struct query *qu, wall_ms now)
{
	const struct view_type *type = view->type;
	bool differs;

	if (!view->is_built)
		ch = NULL;
	view->reasons |= VIEW_ALWAYS | (ch ? ch->bits : VIEW_ANY_CHANGE);
	follow_world(view);
	if (now.ms / 1000 != view->now.ms / 1000)
		view->reasons |= VIEW_TICK;
	if (qu && !query_equal(&view->qu, qu)) {
		view->reasons |= VIEW_QUERY;
		view->qu = *qu;
	}
	view->now = now;
	differs = (type->is_outdated && type->is_outdated(view, ch)) ||
		(view->reasons & (type->rebuild_on | VIEW_QUERY));
	if (view->list)
		differs = list_update(view->list, ch, differs);
	differs |= (view->reasons & (type->describe_on | VIEW_TICK | VIEW_WIDTH)) != 0;
	if (differs)
		describe(view);
	if (differs && view->list)
		selection_update(view);
	view->reasons = 0;
	view->is_built = true;
	return differs;
}

struct names view_names(const struct view *view)
{
	return (struct names){ .cl = view->cl, .is_ascii = view->is_ascii };
}

const struct table *view_table(const struct view *view)
{
	return &view->page.tb;
}

bool view_item(const struct view *view, const char *key, struct item *it)
{
	return view->list && list_item(view->list, view->page.tb.find(&view->page.tb, key), it);
}

static size_t head_of_row(const struct item *it, struct cell lines[VIEW_HEAD_MAX])
{
	SCOPED_STRBUF(sb);
	size_t n = 0;

	it->view->type->row_head(it, &sb);
	for (const char *rest = sb.s; *rest && n < VIEW_HEAD_MAX; rest += *rest == '\n') {
		size_t len = strcspn(rest, "\n");

		lines[n++] = cell_of(CELL_NORMAL, arena_strndup(it->ar, rest, len));
		rest += len;
	}
	return n;
}

size_t view_head(const struct view *view, const char *key, struct cell lines[VIEW_HEAD_MAX])
{
	struct item it;

	if (view->type->row_head && (view_item(view, key, &it) || list_item(view->list, 0, &it)))
		return head_of_row(&it, lines);
	memcpy(lines, view->head, view->n_head * sizeof(*lines));
	return view->n_head;
}

void view_each_word(const struct view_type *type,
	void (*fn)(const char *word, const char *help, void *ctx), void *ctx)
{
	for (const struct field *field = type->fields; field && field->get; field++)
		if (field->word)
			fn(field->word, field->help, ctx);
	if (field_of_word(type->fields, "broker:"))
		fn("rack:", RACK_HELP, ctx);
	if (type->topic_word || !list_can_search(type))
		query_each_word(type->fields, fn, ctx);
}

void view_title(struct view *view, const char *fmt, ...)
{
	struct table *tb = &view->page.tb;
	size_t len = strlen(tb->title);
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(tb->title + len, sizeof(tb->title) - len, fmt, ap);
	va_end(ap);
}

void view_title_style(struct view *view, enum cell_style style)
{
	view->page.tb.title_style = style;
}

void view_title_highlight(struct view *view, enum cell_style style, const char *part)
{
	struct table *tb = &view->page.tb;
	size_t end = cell_highlight(view->page.text, tb->title, part, style).n_attrs;

	if (end == 0 || tb->title_styled > 0)
		return;
	tb->title_style = style;
	tb->title_from = end - strlen(part);
	tb->title_styled = end;
}

void view_line(struct view *view, enum cell_style style, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	view_line_cell(view,
		cell_of(style,
			arena_vprintf(
				view->page.text, advice_text(view, fmt, view->page.text), ap)));
	va_end(ap);
}

void view_line_cell(struct view *view, struct cell line)
{
	if (view->n_head < VIEW_HEAD_MAX)
		view->head[view->n_head++] = line;
}

void view_append(struct view *view, const char *fmt, ...)
{
	struct cell *line = &view->head[view->n_head - 1];
	struct arena *ar = view->page.text;
	va_list ap;

	va_start(ap, fmt);
	line->text = arena_printf(ar, "%s%s", line->text, arena_vprintf(ar, fmt, ap));
	va_end(ap);
}

void view_legend(struct view *view, const char *entry)
{
	for (size_t i = 0; i < view->n_explained; i++)
		if (str_same(view->explained[i], entry))
			return;
	assert(view->n_explained < VIEW_SIGNS_MAX);
	entry = view->explained[view->n_explained++] = arena_strdup(view->page.text, entry);
	view->legend = view->legend ? arena_printf(view->page.text, "%s   %s", view->legend, entry)
				    : entry;
}

void view_empty(struct view *view, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(view->page.tb.empty, sizeof(view->page.tb.empty),
		advice_text(view, fmt, view->page.text), ap);
	va_end(ap);
}

void view_no_match(struct view *view, size_t n, bool is_whole, const char *noun)
{
	view_empty(view, "%s, none match%s /%s/%s", view_so_far(view, n, is_whole, noun),
		n == 1 && is_whole ? "es" : "", view->qu.text,
		view->type->topic_word || has_conditions(view) ? view_undecided(view) : "");
}

const char *view_count(const struct view *view, size_t n)
{
	return units_count(arena_alloc(view->page.text, UNITS_TEXT_MAX), (int64_t)n);
}

const char *view_so_far(const struct view *view, size_t n, bool is_whole, const char *noun)
{
	return str_counted_so_far(view->page.text, n, is_whole, noun);
}

const char *view_counted(const struct view *view, size_t n, const char *noun)
{
	return view_so_far(view, n, true, noun);
}

const char *view_since(const struct view *view, struct since since)
{
	if (!since.at.ms || !view->now.ms)
		return "";
	return arena_printf(view->page.text, " since %s%s", UNITS_MOMENT(since.at, view->now),
		since.exact ? "" : " or earlier");
}

const char *view_all(const struct view *view)
{
	return view_so_far(view, view->n_all, !view->is_partial, view->type->noun);
}

const char *view_shown(const struct view *view)
{
	return view_count(view, view->page.tb.n_rows);
}

const char *view_undecided(const struct view *view)
{
	if (view->n_undecided == 0)
		return "";
	return arena_printf(view->page.text, ", %s unknown", view_count(view, view->n_undecided));
}

bool view_target_set(struct view_target *to, const struct view_type *type, const char *arg)
{
	to->type = type;
	return str_copy(to->arg, sizeof(to->arg), arg);
}

bool view_enter_named(const struct view *view, const char *key, struct view_target *to)
{
	const char *colon = strchr(key, ':');
	bool is_topic = str_starts(key, "topic:");
	int64_t id;

	to->type = is_topic ? &partition_list : &broker_replica_list;
	if (!colon || !str_copyn(to->arg, sizeof(to->arg), colon + 1, strcspn(colon + 1, "/")))
		return false;
	return is_topic ||
		(str_starts(key, "broker:") && str_to_i64(to->arg, INT32_MIN, INT32_MAX, &id));
}

size_t view_name_room(const struct view *view, size_t columns)
{
	enum { NAME_SHARE = 4 };

	if (view->page.width <= USUAL_WIDTH)
		return columns;
	columns += (size_t)(view->page.width - USUAL_WIDTH) / NAME_SHARE;
	return columns < NAME_ROOM_MAX ? columns : NAME_ROOM_MAX;
}

bool view_is_large(const struct view *view)
{
	return view->page.width > USUAL_WIDTH || view->height > USUAL_HEIGHT;
}

bool view_has_disks(const struct view *view)
{
	return view->cl->n_disks > 0;
}

int view_column(const struct view_type *type, const char *name)
{
	int col = 0;

	while (type->fields[col].title && strcmp(type->fields[col].name, name) != 0)
		col++;
	assert(type->fields[col].title);
	return col;
}

bool view_is_sorted_by(const struct view *view, const char *name)
{
	return view->qu.sort_col >= 0 && view->qu.sort_col == view_column(view->type, name);
}
