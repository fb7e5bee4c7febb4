/* SPDX-License-Identifier: Apache-2.0 */
/* The list of runs. it->of is a struct run_entry. */
#include "view/runs/run_views.h"

static const struct run_entry *entry(const struct item *it)
{
	return it->of;
}

static struct value get_name(const struct item *it)
{
	return value_text(run_entry_name(it->of, it->ar));
}

static struct value get_state(const struct item *it)
{
	struct cell state = run_entry_state(it->of);

	return value_styled(state.style, value_text(state.text));
}

static struct value get_partitions(const struct item *it)
{
	const struct run *run = entry(it)->run;

	return run ? value_ranked(
			     (int64_t)run->n_parts, CELL_NORMAL, run_done_text(run, it->cl, it->ar))
		   : value_unknown();
}

static struct value get_start(const struct item *it)
{
	return entry(it)->run ? value_time(VALUE_TIME, entry(it)->run->started_at)
			      : value_unknown();
}

static struct value get_user(const struct item *it)
{
	return value_text(entry(it)->run ? entry(it)->run->user : NULL);
}

static struct value get_driver(const struct item *it)
{
	if (entry(it)->held == HELD_BY_NONE)
		return value_none(true);
	return value_text(entry(it)->holder);
}

enum { TEXT = FIELD_BY_TEXT | FIELD_SEARCH };

static const struct field fields[] = {
	{ get_name, "RUN", "run", FIELD_NAME | TEXT, .min = 10, .fit = 20, .max = 60 },
	{ get_state, "STATE", "state", TEXT, .min = 10 },
	{ get_partitions, "PARTITIONS", "partitions", FIELD_GROWS, .min = 14, .fit = 28,
		.max = 60 },
	{ get_start, "STARTED", "started", FIELD_BIG_FIRST, .min = 10, .need = 1 },
	{ get_user, "USER", "user", TEXT, .min = 4, .fit = 16, .need = 2 },
	{ get_driver, "DRIVER", "driver", TEXT, .min = 6, .fit = 40, .need = 3 },
	{ field_text, "ID", "id", TEXT, offsetof(struct run_entry, id), .min = 2, .fit = 70,
		.need = 4 },
	{ 0 },
};

static bool load(struct item *it)
{
	const struct run_list *runs = it->view->world->runs;

	it->of = runs && it->at < runs->n ? &runs->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return entry(it)->id;
}

static void describe(struct view *view)
{
	view_title(view, "%s", view_all(view));
	if (view->world->runs && view->world->runs->error)
		view_line(view, CELL_WRONG, "%s", view->world->runs->error);
	if (view->world->runs && view->world->runs->n_older > 0)
		view_line(view, CELL_DIM,
			"Not listed: %s. To read one: kafops reassign --report ID",
			view_counted(view, view->world->runs->n_older, "older run"));
	view_empty(view, "No run of this cluster was found. Press 7 to plan one.");
}

const struct view_type runs_list = {
	.tab = "plan",
	.where = IN_RUNS,
	.rebuild_on = VIEW_RUNS,
	.describe = describe,
	.opens = &progress_page,
	.fields = fields,
	.noun = "run",
	.load = load,
	.key = key_of,
	.order_text = "open first, then newest",
	.tie_text = "newest",
};
