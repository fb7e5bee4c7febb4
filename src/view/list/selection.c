/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the rows of a list, counts them, and says where their partitions are. */
#include "view/list/selection.h"

#include "base/map.h"
#include "list.h"

/* A value in view->selected, in a list that has `place`. */
struct selected_row {
	struct identity topic; /* a recreated topic has the same keys, but isn't selected */
	bool is_listed;        /* only while the rows are counted */
};

static struct identity topic_identity(const struct view *view, const struct row_place *place)
{
	const struct topic *tp = cluster_topic_find(view->cl, place->topic);

	return tp ? tp->identity : (struct identity){ 0 };
}

static void count_row(struct item *it, const char *key, void *ctx)
{
	struct view *view = ctx;
	struct selection_totals *sum = &view->selection;
	struct selected_row *row = map_find(view->selected, key);
	struct row_place place;
	struct identity now;

	if (!row || !view->type->place(it, &place))
		return;
	now = topic_identity(view, &place);
	if (identity_differs(&row->topic, &now))
		return;
	row->is_listed = true;
	sum->n++;
	sum->n_hidden += !list_shows(view->list, it);
	sum->n_unsized += place.size.type != VALUE_BYTES || place.size.is_bound;
	sum->bytes += place.size.type == VALUE_BYTES ? place.size.n : 0;
}

void selection_update(struct view *view)
{
	struct map_iter iter;
	const char *key;
	void *value;

	view->selection = (struct selection_totals){ 0 };
	if (!view->type->place || map_count(view->selected) == 0)
		return;
	list_each(view->list, count_row, view);
	for (iter = map_iter(view->selected); map_next(&iter, &key, &value);) {
		struct selected_row *row = value;

		if (!row->is_listed)
			map_remove(view->selected, key);
		row->is_listed = false;
	}
}

static bool select_item(struct view *view, const struct item *it, const char *key)
{
	struct selected_row *row;
	struct row_place place;

	if (!view->type->place) {
		map_set(view->selected, key, view->selected);
	} else if (!view->type->place(it, &place)) {
		return false;
	} else if (!map_find(view->selected, key)) {
		row = arena_alloc(view->selected_rows, sizeof(*row));
		row->topic = topic_identity(view, &place);
		map_set(view->selected, key, row);
	}
	return true;
}

bool selection_toggle(struct view *view, const char *key)
{
	struct item it;
	bool is_done = map_remove(view->selected, key) ||
		(view_item(view, key, &it) && select_item(view, &it, key));

	selection_update(view);
	return is_done;
}

void selection_add_shown(struct view *view, const char *word)
{
	const struct field *field = word ? field_of_word(view->type->fields, word) : NULL;
	const struct table *tb = view_table(view);
	struct item it;

	for (size_t i = 0; i < tb->n_rows; i++)
		if (list_item(view->list, i, &it) &&
			(!field || field_matches(field, &it) == VERDICT_YES))
			select_item(view, &it, tb->key(tb, i));
	selection_update(view);
}

void selection_clear(struct view *view)
{
	map_clear(view->selected, NULL);
	arena_clear(view->selected_rows);
	selection_update(view);
}

struct collector {
	struct row_places places;
	struct arena *ar;
};

static void collect(struct collector *all, const struct item *it)
{
	struct row_place place;

	if (!it->view->type->place(it, &place))
		return;
	place.topic = arena_strdup(all->ar, place.topic);
	place.dir = place.dir ? arena_strdup(all->ar, place.dir) : NULL;
	all->places.v[all->places.n++] = place;
}

static void collect_selected(struct item *it, const char *key, void *ctx)
{
	struct collector *all = ctx;

	if (map_find(it->view->selected, key) && all->places.n < map_count(it->view->selected))
		collect(all, it);
}

struct row_places selection_places(const struct view *view, const char *cursor, struct arena *ar)
{
	struct collector all = { .ar = ar };
	struct item it;

	if (!view->type->place)
		return all.places;
	all.places.v = arena_alloc(ar, (map_count(view->selected) + 1) * sizeof(*all.places.v));
	if (map_count(view->selected) > 0)
		list_each(view->list, collect_selected, &all);
	else if (view_item(view, cursor, &it))
		collect(&all, &it);
	return all.places;
}

const char *selection_text(const struct view *view, struct arena *ar)
{
	const struct selection_totals *sum = &view->selection;
	const char *hidden = "";

	if (sum->n == 0)
		return "";
	if (sum->n_hidden > 0)
		hidden = arena_printf(
			ar, ", %s hidden by the filter", UNITS_COUNT((int64_t)sum->n_hidden));
	const char *rows = str_counted(ar, sum->n, view->type->noun ? view->type->noun : "replica");

	if (view->type->where & IN_GROUPS) /* a group has no size */
		return arena_printf(ar, "%s selected%s", rows, hidden);
	return arena_printf(ar, "%s selected%s: %s", rows, hidden,
		sum->n_unsized > 0 && sum->bytes == 0
			? "size unknown"
			: UNITS_BYTES_SO_FAR(sum->bytes, sum->n_unsized == 0));
}
