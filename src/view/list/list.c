/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The list engine: filters and sorts entities, and shows them as a table.
 *
 * A row is only a rank and an index, so cells are made from the cluster when they are painted.
 * The names in keys are copies, because the cursor asks for keys after the cluster has changed.
 */
#include "list.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/array.h"
#include "base/map.h"
#include "base/strset.h"

enum {
	NO_PARTITION = -1,
	REBUILD_SHARE = 8 /* if more than 1/8 of the topics changed, sorting again is cheaper */
};

/* Rows are ordered by their members, in this order. */
struct list_row {
	int64_t rank; /* negated to sort downward; with FIELD_BY_TEXT an offset in `texts` */
	uint32_t at;
	int32_t partition;
};

struct list_rows {
	struct list_row *v;
	size_t n, cap;
};

/* What is needed to replace the rows of one topic. */
struct list_topic {
	int64_t first_rank;
	uint32_t n_rows;
	uint32_t n_undecided : 31, is_stale : 1;
};

struct list {
	struct view *view;
	const struct view_type *type;
	struct list_rows rows;
	size_t n_entities;
	const char **names; /* [n_entities]; NULL until the entity has a row */
	const char *last_name;
	struct list_topic *topics; /* [n_entities] in a list over topics */
	uint64_t topics_gen;

	const struct field *words[QUERY_WORDS_MAX]; /* of the query; NULL if it is no field */
	struct condition conditions[QUERY_WORDS_MAX];
	struct field order;
	bool is_descending, can_search;
	struct strbuf texts;

	struct column cols[TABLE_COLUMNS_MAX];
	size_t widest[TABLE_COLUMNS_MAX];
	size_t measured[TABLE_COLUMNS_MAX], n_measured; /* the columns that have `fit` */
	struct strset column_names[TABLE_COLUMNS_MAX];  /* empty until a name is shortened */
	struct arena *scratch;
	struct strbuf key;
	struct map *selected; /* the view's, unless it has replaced it */
};

static struct item item_of(const struct list *list, struct arena *ar)
{
	const struct view *view = list->view;

	return (struct item){ .cl = view->cl,
		.view = view,
		.policy = view->world->policy,
		.now = view->now,
		.ar = ar };
}

/* ---- filter and order ---- */

static void take_query(struct list *list)
{
	const struct view_type *type = list->type;
	struct query *qu = &list->view->qu;
	struct table *tb = &list->view->page.tb;

	for (size_t i = 0; i < qu->n_words; i++) {
		list->words[i] =
			qu->words[i].quoted ? NULL : field_of_word(type->fields, qu->words[i].text);
		condition_set(&list->conditions[i], &qu->words[i], type->fields, list->view->cl);
		qu->words[i].pattern = list->conditions[i].pattern;
	}
	/* The first column is unique, unless a topic has several rows. */
	if (type->order_text)
		table_set_sort(
			tb, qu, type->order_text, type->has_partition ? -1 : 0, type->tie_text);
	list->order = tb->sort_col < 0 ? (struct field){ .get = type->order }
				       : type->fields[tb->sort_col];
	list->is_descending = tb->sort_desc;
}

bool list_can_search(const struct view_type *type)
{
	for (const struct field *field = type->fields; field && field->get; field++)
		if (field->flags & FIELD_SEARCH)
			return true;
	return type->search_text != NULL;
}

static const char *text_to_search(const struct view_type *type, struct item *it)
{
	return type->search_text ? type->search_text(it) : field_search_text(type->fields, it);
}

static bool has_text(const struct view_type *type, struct item *it, const char *text)
{
	return str_casefind(text_to_search(type, it), text) != NULL;
}

/* What doesn't work as a condition may be text: "broker:9092", or "leader 2" in an event. */
static enum verdict test_condition(const struct list *list, size_t i, struct item *it)
{
	const struct condition *cond = &list->conditions[i];
	const struct query_word *word = &list->view->qu.words[i];
	enum verdict verdict = condition_test(cond, it);

	if (!cond->problem[0] || !list->can_search)
		return verdict;
	if (word->field == QUERY_LEADER && !cond->field && word->value[0])
		return has_text(list->type, it, "leader") && has_text(list->type, it, word->value)
			? VERDICT_YES
			: verdict;
	return has_text(list->type, it, word->text) ? VERDICT_YES : verdict;
}

const char *list_filter_problem(const struct list *list)
{
	const struct query *qu = &list->view->qu;

	for (size_t i = 0; i < qu->n_words; i++)
		if (list->conditions[i].problem[0] &&
			(qu->words[i].negated
					? list->rows.n > 0 && qu->words[i].field != QUERY_PLAIN
					: list->rows.n == 0))
			return list->conditions[i].problem;
	return NULL;
}

static enum verdict filter(const struct list *list, struct item *it)
{
	const struct view_type *type = list->type;
	const struct query *qu = &list->view->qu;
	enum verdict all = VERDICT_YES;

	for (size_t i = 0; i < qu->n_words && all != VERDICT_NO; i++) {
		const struct query_word *word = &qu->words[i];

		if (word->field != QUERY_PLAIN)
			all = query_and(all, word, test_condition(list, i, it));
		else if (list->words[i])
			all = query_and(all, word, field_matches(list->words[i], it));
		else if (type->topic_word && (word->what || !list->can_search))
			all = query_and(all, word, type->topic_word(it, word));
		else if (list->can_search)
			all = query_and(all, word, query_word_text(word, text_to_search(type, it)));
	}
	return all;
}

static int64_t rank_of(struct list *list, struct item *it)
{
	int64_t rank = list->order.get ? field_rank(&list->order, it) : 0;
	const char *text;

	if (rank == RANK_LAST)
		return rank;
	if (!(list->order.flags & FIELD_BY_TEXT))
		return list->is_descending ? -rank : rank;
	text = field_cell(&list->order, it).text;
	rank = (int64_t)list->texts.len;
	strbuf_putn(&list->texts, text, strlen(text) + 1);
	return rank;
}

static inline int compare_ranks(const void *a, const void *b)
{
	const struct list_row *x = a, *y = b;

	if (x->rank != y->rank)
		return x->rank < y->rank ? -1 : 1;
	if (x->at != y->at)
		return x->at < y->at ? -1 : 1;
	return (x->partition > y->partition) - (x->partition < y->partition);
}

/* Offsets grow with the entities' order, so they break ties. */
static int compare_texts(const void *a, const void *b, void *ctx)
{
	const struct list_row *x = a, *y = b;
	const struct list *list = ctx;
	int by = 0;

	if (x->rank != RANK_LAST && y->rank != RANK_LAST)
		by = strverscmp(list->texts.s + x->rank, list->texts.s + y->rank);
	return by == 0 ? compare_ranks(a, b) : list->is_descending ? -by : by;
}

static void sort_by_rank(struct list_rows *rows)
{
	size_t i = 1;

	while (i < rows->n && compare_ranks(&rows->v[i - 1], &rows->v[i]) < 0)
		i++;
	if (i < rows->n)
		qsort(rows->v, rows->n, sizeof(*rows->v), compare_ranks);
}

/* Where `row` is or belongs among the first `n` rows. */
static size_t place_of(const struct list *list, size_t n, struct list_row row)
{
	return lower_bound(i, n, compare_ranks(&list->rows.v[i], &row) < 0);
}

/* ---- columns ---- */

static void measure(struct list *list, struct item *it, size_t first_column)
{
	for (size_t i = 0; i < list->n_measured; i++) {
		size_t col = list->measured[i];
		size_t width = col < first_column ? 0 : field_width(&list->type->fields[col], it);

		if (width > list->widest[col])
			list->widest[col] = width;
	}
}

void list_set_widths(struct list *list)
{
	const struct table *tb = &list->view->page.tb;

	for (size_t i = 0; i < tb->n_cols; i++)
		field_fit(&list->type->fields[i], list->view, list->widest[i], &list->cols[i]);
	if (tb->sort_col >= 0)
		list->cols[tb->sort_col].need = 0;
}

struct column *view_column_at(struct view *view, int col)
{
	return &view->list->cols[col];
}

/* ---- making all rows ---- */

static void add_entity(struct list *list, struct item *it)
{
	enum verdict verdict = filter(list, it);
	int32_t partition = NO_PARTITION;
	const char *name;

	list->view->n_all++;
	list->view->n_undecided += verdict == VERDICT_UNDECIDED;
	if (verdict == VERDICT_YES || !list->type->fits_shown)
		measure(list, it, 0);
	if (verdict != VERDICT_YES)
		return;
	name = list->type->key(it, &partition);
	if (strcmp(name, list->last_name) != 0)
		list->last_name = arena_strdup(list->view->kept, name);
	list->names[it->at] = list->last_name;
	*array_push(list->rows.v, list->rows.n, list->rows.cap) =
		(struct list_row){ rank_of(list, it), (uint32_t)it->at, partition };
}

static inline void add_topic_row(struct list *list, struct item *it, struct list_rows *out)
{
	struct list_topic *topic = &list->topics[it->at];
	enum verdict verdict = list->view->qu.n_words > 0 ? filter(list, it) : VERDICT_YES;
	int64_t rank;

	if (verdict == VERDICT_UNDECIDED)
		topic->n_undecided++;
	if (verdict != VERDICT_YES)
		return;
	rank = rank_of(list, it);
	if (topic->n_rows++ == 0 || rank < topic->first_rank)
		topic->first_rank = rank;
	*array_push(out->v, out->n, out->cap) =
		(struct list_row){ rank, (uint32_t)it->at, it->pt ? it->pt->id : NO_PARTITION };
}

/* Appends the rows of topic it->at. */
static void add_topic(struct list *list, struct item *it, struct list_rows *out)
{
	struct list_topic *topic = &list->topics[it->at];

	list->view->n_undecided -= topic->n_undecided;
	*topic = (struct list_topic){ 0 };
	it->tp = it->cl->topics[it->at];
	if (list->type->has_topic && !list->type->has_topic(it))
		return;
	if (!list->type->has_partition) {
		add_topic_row(list, it, out);
	} else {
		for (size_t i = 0; i < it->tp->n_parts; i++) {
			it->pt = &it->tp->parts[i];
			if (list->type->has_partition(it))
				add_topic_row(list, it, out);
		}
	}
	list->view->n_undecided += topic->n_undecided;
	if (topic->n_rows == 0)
		return;
	if (!list->names[it->at])
		list->names[it->at] = arena_strdup(list->view->kept, it->tp->name);
	if (list->type->fits_shown)
		measure(list, it, 0);
}

static size_t count_by_loading(const struct list *list)
{
	struct item it = item_of(list, list->scratch);

	while (list->type->load(&it))
		it.at++;
	return it.at;
}

static void forget_names(struct list *list)
{
	for (size_t i = 0; i < TABLE_COLUMNS_MAX; i++)
		strset_fini(&list->column_names[i]);
}

/* Forgets all about the previous entities. */
static void reload(struct list *list)
{
	struct view *view = list->view;

	forget_names(list);
	arena_clear(view->kept);
	mem_free(&list->names);
	mem_free(&list->topics);
	memset(list->widest, 0, sizeof(list->widest));
	view->n_all = view->n_undecided = 0;
	list->last_name = "";
	if (list->type->load) {
		list->n_entities =
			list->type->count ? list->type->count(view) : count_by_loading(list);
	} else {
		list->n_entities = view->n_all = view->cl->n_topics;
		list->topics = mem_array(list->n_entities + 1, sizeof(*list->topics));
		list->topics_gen = view->cl->topics_gen;
	}
	assert(list->n_entities < UINT32_MAX);
	list->names = mem_array(list->n_entities + 1, sizeof(*list->names));
}

static void rebuild(struct list *list)
{
	struct item it = item_of(list, list->scratch);

	take_query(list);
	list->rows.n = 0;
	strbuf_clear(&list->texts);
	if (list->type->fits_shown)
		memset(list->widest, 0, sizeof(list->widest));
	for (; it.at < list->n_entities; it.at++) {
		if (list->topics) {
			add_topic(list, &it, &list->rows);
		} else if (list->type->load(&it)) {
			add_entity(list, &it);
			arena_clear(list->scratch);
		}
	}
	if (!(list->order.flags & FIELD_BY_TEXT))
		sort_by_rank(&list->rows);
	else if (list->rows.n > 1)
		qsort_r(list->rows.v, list->rows.n, sizeof(*list->rows.v), compare_texts, list);
}

/* ---- replacing the rows of changed topics ---- */

static bool has_rows(const struct list *list, const struct list_rows *rows, size_t from)
{
	for (size_t i = from; i < rows->n; i++) {
		size_t place = place_of(list, list->rows.n, rows->v[i]);

		if (place == list->rows.n || compare_ranks(&list->rows.v[place], &rows->v[i]) != 0)
			return false;
	}
	return true;
}

static size_t first_row_of(const struct list *list, size_t at, int64_t first_rank)
{
	return place_of(
		list, list->rows.n, (struct list_row){ first_rank, (uint32_t)at, INT32_MIN });
}

/* The outdated rows of one topic. Other rows may be between them. */
struct stale_rows {
	size_t first, n;
	uint32_t topic;
};

static int compare_stale(const void *a, const void *b)
{
	const struct stale_rows *x = a, *y = b;

	return (x->first > y->first) - (x->first < y->first);
}

/* Removes in one pass. Where no stale row can be, the rows move as a block. */
static void remove_stale(struct list *list, struct stale_rows *stale, size_t n_stale)
{
	struct list_row *v = list->rows.v;
	size_t kept, pending = 0;

	qsort(stale, n_stale, sizeof(*stale), compare_stale);
	kept = stale[0].first;
	for (size_t s = 0; s < n_stale; s++) {
		size_t i = stale[s].first,
		       end = s + 1 < n_stale ? stale[s + 1].first : list->rows.n;

		for (pending += stale[s].n; pending > 0 && i < end; i++) {
			if (list->topics[v[i].at].is_stale)
				pending--;
			else
				v[kept++] = v[i];
		}
		memmove(v + kept, v + i, (end - i) * sizeof(*v));
		kept += end - i;
	}
	list->rows.n = kept;
}

/* Merges from the end, so that no row moves twice. */
static void insert_rows(struct list *list, struct list_rows *fresh)
{
	struct list_rows *rows = &list->rows;
	size_t end = rows->n;

	sort_by_rank(fresh);
	rows->n += fresh->n;
	array_reserve(rows->v, rows->cap, rows->n);
	for (size_t i = fresh->n; i-- > 0;) {
		size_t place = place_of(list, end, fresh->v[i]);

		memmove(rows->v + place + i + 1, rows->v + place, (end - place) * sizeof(*rows->v));
		rows->v[place + i] = fresh->v[i];
		end = place;
	}
}

static void patch(struct list *list, const struct changes *ch)
{
	struct stale_rows *stale = arena_alloc(list->scratch, ch->n_topics * sizeof(*stale));
	struct item it = item_of(list, list->scratch);
	struct list_rows fresh = { 0 };
	size_t n_stale = 0;

	for (size_t i = 0; i < ch->n_topics; i++) {
		const char *name = ch->topics[i]->name;
		size_t from = fresh.n;
		struct list_topic old;

		it.at = lower_bound(t, list->n_entities, strcmp(it.cl->topics[t]->name, name) < 0);
		if (it.at == list->n_entities || list->topics[it.at].is_stale)
			continue;
		old = list->topics[it.at];
		add_topic(list, &it, &fresh);
		if (fresh.n - from == old.n_rows &&
			(list->type->has_partition
					? has_rows(list, &fresh, from)
					: list->topics[it.at].first_rank == old.first_rank)) {
			fresh.n = from; /* the usual case: no row moves */
			continue;
		}
		list->topics[it.at].is_stale = true;
		stale[n_stale++] =
			(struct stale_rows){ old.n_rows ? first_row_of(list, it.at, old.first_rank)
							: list->rows.n,
				old.n_rows, (uint32_t)it.at };
	}
	if (n_stale > 0 && list->rows.n > 0)
		remove_stale(list, stale, n_stale);
	for (size_t i = 0; i < n_stale; i++)
		list->topics[stale[i].topic].is_stale = false;
	insert_rows(list, &fresh);
	mem_free(&fresh.v);
}

static bool has_same_topics(const struct list *list)
{
	const struct cluster *cl = list->view->cl;

	return list->topics && list->topics_gen == cl->topics_gen &&
		list->n_entities == cl->n_topics;
}

static bool update_topics(struct list *list, const struct changes *ch, bool is_outdated)
{
	struct item it = item_of(list, list->scratch);
	bool is_new = !ch || !has_same_topics(list);
	size_t n_changed = is_new ? it.cl->n_topics : ch->n_topics;

	if (is_new)
		reload(list);
	for (size_t i = 0; i < n_changed && !list->type->fits_shown; i++) {
		it.tp = is_new ? it.cl->topics[i] : ch->topics[i];
		measure(list, &it, is_new ? 0 : 1); /* a topic's name never changes */
	}
	if (is_new || is_outdated || n_changed > list->n_entities / REBUILD_SHARE ||
		(n_changed > 0 && (list->order.flags & FIELD_BY_TEXT))) {
		rebuild(list);
		return true;
	}
	if (n_changed > 0)
		patch(list, ch);
	return false;
}

bool list_update(struct list *list, const struct changes *ch, bool is_outdated)
{
	if (!list->type->load) {
		is_outdated = update_topics(list, ch, is_outdated);
	} else if (is_outdated) {
		reload(list);
		rebuild(list);
	}
	arena_clear(list->scratch);
	list->view->page.tb.n_rows = list->rows.n;
	return is_outdated;
}

/* ---- the table ---- */

/* Returns false if the row's entity has gone since the update. */
static bool load_row(const struct list *list, const struct list_row *row, struct item *it)
{
	const char *name = list->names[row->at];
	int32_t partition = NO_PARTITION;

	it->at = row->at;
	if (!list->topics)
		return list->type->load(it) && strcmp(list->type->key(it, &partition), name) == 0 &&
			partition == row->partition;
	it->tp = has_same_topics(list) ? it->cl->topics[row->at] : cluster_topic_find(it->cl, name);
	if (!it->tp || !list->type->has_partition)
		return it->tp != NULL;
	it->pt = topic_partition_find(it->tp, row->partition);
	return it->pt != NULL;
}

bool list_item(const struct list *list, size_t row, struct item *it)
{
	arena_clear(list->scratch);
	*it = item_of(list, list->scratch);
	return row < list->rows.n && load_row(list, &list->rows.v[row], it);
}

/* A key with a partition is valid until the next call, any other as long as `name`. */
static const char *key_text(struct list *list, const char *name, int32_t partition)
{
	if (partition < 0)
		return name;
	strbuf_clear(&list->key);
	strbuf_printf(&list->key, "%s-%d", name, partition);
	return list->key.s;
}

static const char *key_of_row(const struct table *tb, size_t i)
{
	struct list *list = tb->vm;

	return key_text(list, list->names[list->rows.v[i].at], list->rows.v[i].partition);
}

bool list_shows(const struct list *list, struct item *it)
{
	return filter(list, it) == VERDICT_YES;
}

void list_each(
	struct list *list, void (*fn)(struct item *it, const char *key, void *ctx), void *ctx)
{
	const struct view_type *type = list->type;
	struct item it = item_of(list, list->scratch);

	for (; type->has_partition && it.at < it.cl->n_topics; it.at++) {
		it.tp = it.cl->topics[it.at];
		for (size_t i = 0; i < it.tp->n_parts; i++) {
			it.pt = &it.tp->parts[i];
			if (type->has_partition(&it))
				fn(&it, key_text(list, it.tp->name, it.pt->id), ctx);
		}
	}
	for (; type->load && it.at < list->n_entities; it.at++) {
		int32_t partition = NO_PARTITION;
		const char *name = type->load(&it) ? type->key(&it, &partition) : NULL;

		if (name)
			fn(&it, key_text(list, name, partition), ctx);
		arena_clear(list->scratch);
	}
}

const struct strset *list_names(struct list *list, size_t col)
{
	struct strset *set = &list->column_names[col];

	if (set->n > 0 || !list->type->load)
		return set;
	struct item it = item_of(list, arena_new(0));
	const char **names = arena_alloc(it.ar, (list->n_entities + 1) * sizeof(*names));
	size_t n = 0;

	for (; it.at < list->n_entities; it.at++) {
		const char *name = list->type->load(&it)
			? field_cell(&list->type->fields[col], &it).text
			: NULL;

		if (name && (n == 0 || strcmp(name, names[n - 1]) != 0))
			names[n++] = name;
	}
	strset_fill(set, names, n);
	arena_free(&it.ar);
	return set;
}

static void fill_row(const struct table *tb, size_t i, struct row *out, struct arena *ar)
{
	const struct list *list = tb->vm;
	struct item it = item_of(list, ar);

	if (!load_row(list, &list->rows.v[i], &it)) {
		row_put(out, 0, list->names[it.at], CELL_NORMAL);
		return;
	}
	it.is_for_program = tb->is_for_program;
	for (size_t col = 0; col < tb->n_cols; col++)
		out->cells[col] = field_cell(&list->type->fields[col], &it);
	if (list->type->style)
		list->type->style(&it, out);
	if (map_count(list->view->selected) > 0 &&
		map_find(list->view->selected, key_of_row(tb, i)))
		out->mark = '*';
}

/* Skips the rows before the first row of a topic, where the order allows a binary search. */
static size_t search_start(const struct list *list, const char *topic)
{
	bool is_there;
	size_t at;

	if (!has_same_topics(list) || (list->order.flags & FIELD_BY_TEXT))
		return 0;
	at = cluster_topic_place(list->view->cl, topic, &is_there);
	if (!is_there || list->topics[at].n_rows == 0)
		return list->rows.n;
	return first_row_of(list, at, list->topics[at].first_rank);
}

static size_t find_row(const struct table *tb, const char *key)
{
	const struct list *list = tb->vm;
	const char *dash = strrchr(key, '-');
	char *name = mem_strndup(key, dash ? (size_t)(dash - key) : 0);
	size_t i = *key ? search_start(list, list->type->has_partition ? name : key) : list->rows.n;
	int64_t partition;

	if (!dash || !str_to_i64(dash + 1, 0, INT32_MAX, &partition))
		partition = NO_PARTITION;
	for (; i < list->rows.n; i++) {
		const struct list_row *row = &list->rows.v[i];

		if ((row->partition < 0 || row->partition == partition) &&
			strcmp(list->names[row->at], row->partition < 0 ? key : name) == 0)
			break;
	}
	mem_free(&name);
	return i;
}

struct list *list_new(struct view *view)
{
	struct list *list = mem_zalloc(sizeof(*list));
	size_t n = 0;

	list->view = view;
	list->type = view->type;
	list->can_search = list_can_search(view->type);
	list->scratch = arena_new(0);
	strbuf_init(&list->texts);
	strbuf_init(&list->key);
	view->selected = list->selected = map_new();
	view->selected_rows = arena_new(0);
	for (const struct field *field = view->type->fields; field->title; field++, n++) {
		assert(n < TABLE_COLUMNS_MAX);
		list->cols[n] = field_column(field);
		if (field->fit)
			list->measured[list->n_measured++] = n;
	}
	view->page.tb = (struct table){ list->cols, n, .sort_col = -1, .fill = fill_row,
		.key = key_of_row, .find = find_row, .vm = list, .list = list };
	return list;
}

void list_free(struct list **pp)
{
	struct list *list = *pp;

	for (size_t i = 0; i < QUERY_WORDS_MAX; i++)
		condition_fini(&list->conditions[i]);
	forget_names(list);
	mem_free(&list->rows.v);
	mem_free(&list->names);
	mem_free(&list->topics);
	strbuf_fini(&list->texts);
	strbuf_fini(&list->key);
	map_free(&list->selected, NULL);
	arena_free(&list->view->selected_rows);
	arena_free(&list->scratch);
	mem_free(pp);
}
