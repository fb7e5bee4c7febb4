/* SPDX-License-Identifier: Apache-2.0 */
/*
 * formbench: the slowest keystroke of each kind in a plan of 200,000 partitions, as CPU time.
 * A keystroke includes the check, the draft's file and the text of 50 rows, but not curses.
 */
#include <stdio.h>
#include <time.h>

#include "app/draftfile.h"
#include "tests/lib/fixture_plan.h"
#include "view/plans/plan_form.h"

enum { BROKERS = 60, TOPICS = 2000, PARTITIONS = 100, ROUNDS = 20 };

static const struct changes none;
static struct plan_form form;
static struct world_facts world = { .form = &form };
static struct draftfile *draft;
static struct view *view;
static struct query query;
static struct arena *ar;

static double cpu_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &ts);
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

static void require(bool is_ok, const char *what)
{
	if (is_ok)
		return;
	fprintf(stderr, "formbench: %s failed\n", what);
	exit(1);
}

static struct plan *move_everything(const struct cluster *cl)
{
	struct plan *plan = plan_new();

	for (size_t t = 0; t < cl->n_topics; t++) {
		for (int32_t p = 0; p < PARTITIONS; p++) {
			const int32_t *now = cl->topics[t]->parts[p].ids;
			int32_t ids[] = { now[0], now[1], (now[2] + 10) % BROKERS + 1 };

			plan_set(plan,
				&(struct plan_entry){ cl->topics[t]->name, ids, .from = now,
					.partition = p, .n_replicas = 3, .n_from = 3 });
		}
	}
	return plan;
}

static void finish_step(size_t n)
{
	require(n > 0 && draftfile_append(draft, &form.ed->draft, NULL), "an edit");
	strbuf_clear(&form.ed->draft);
	plan_form_edited(&form, n);
}

static void move_cursor(struct plan_key key)
{
	struct item it;

	require(view_item(view, plan_key_text(key, ar), &it), "finding a row");
}

/* The slowest text is the present replicas, because it removes the entry. */
static void type(struct plan_key key)
{
	const struct partition *pt =
		&cluster_topic_find(form.fa.cl, key.topic)->parts[key.partition];
	const char *text = ids_text(pt->ids, pt->n_replicas, ar);

	plan_complete(form.fa.cl, INPUT_TARGETS, NULL, text, ar);
	plan_input_replicas(form.ed, key, text, NULL);
	plan_edit_preview(form.ed);
	plan_edit_cancel(form.ed);
}

static void commit(struct plan_key key)
{
	plan_input_replicas(form.ed, key, "7,5,5", NULL);
	finish_step(plan_edit_commit(form.ed));
}

static void undo(struct plan_key key)
{
	finish_step(plan_edit_undo(form.ed));
}

static void recheck(struct plan_key key)
{
	plan_form_update(&form, &(struct changes){ .bits = CHG_BROKERS }, true, (mono_ms){ 1 });
}

static void filter(struct plan_key key)
{
	query = fixture_query(key.partition % 2 ? "t0" : "t", -1, false);
}

static void measure(const char *name, void (*press)(struct plan_key key))
{
	const struct table *tb = view_table(view);
	double slowest = 0;

	for (int32_t i = 0; i < ROUNDS; i++) {
		struct plan_key key = { form.fa.cl->topics[i % 2 ? TOPICS - 1 : 0]->name, i };
		double start = cpu_ms(), took;
		struct strbuf screen;

		press(key);
		view_update(view, &none, &query, (wall_ms){ 1 });
		strbuf_init(&screen);
		table_print(tb, 160, tb->find(tb, plan_key_text(key, ar)), 50, false, &screen);
		strbuf_fini(&screen);
		took = cpu_ms() - start;
		slowest = took > slowest ? took : slowest;
	}
	printf("form.%s\t%.3f\tms\n", name, slowest);
}

int main(void)
{
	struct fixture_plan *fp = fixture_plan_new(BROKERS);

	fixture_plan_dirs(fp, 2, INT64_C(1) << 44);
	fixture_plan_fill(fp, TOPICS, PARTITIONS, 3, 1 << 30);
	world.cl = fixture_plan_apply(fp);
	plan_form_init(&form, world.cl, &(struct plan_settings){ 0 });
	plan_form_take(&form, plan_editor_new(move_everything(form.fa.cl), &form.fa), "bench");
	draft = draftfile_create("formbench", form.name, NULL);
	require(draft != NULL, "creating a draft in XDG_STATE_HOME");
	finish_step(1);
	ar = arena_new(0);
	query_init(&query);
	view = view_new(&plan_list, &world, NULL);
	view_update(view, NULL, &query, (wall_ms){ 1 });
	measure("cursor", move_cursor);
	measure("filter", filter);
	measure("type", type);
	measure("commit", commit);
	measure("undo", undo);
	measure("recheck", recheck);
	form.fa.settings.within = 3600000; /* then each check includes a forecast */
	measure("within", type);
	view_free(&view);
	arena_free(&ar);
	draftfile_close(&draft);
	plan_form_fini(&form);
	fixture_plan_free(&fp);
	return 0;
}
