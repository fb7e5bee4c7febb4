/* SPDX-License-Identifier: Apache-2.0 */
/* The cluster, the run and the views' texts that the tests of moves and runs share. */
#ifndef TESTS_UNIT_VIEW_MOVES_WORLD_H
#define TESTS_UNIT_VIEW_MOVES_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "core/problems/problems.h"
#include "core/reassign/plan_goal.h"
#include "tests/lib/casefile.h"
#include "tests/lib/fixture_logdirs.h"
#include "tests/lib/unit.h"
#include "view/runs/run_views.h"

#define MB INT64_C(1000000)
#define ORDERS "/brokers/topics/orders"
#define ENTRY \
	"{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[4,2," \
	"3]}]}"

static struct fixture *fx;
static struct moves *all;
static struct arena *ar;
static struct run *run;
static struct run_entry entry;
static struct driver_status status;
static struct run_form form;
static dur_ms clock_step; /* by which the wall clock has been set */

static inline int setup(void **state)
{
	fx = fixture_new();
	all = moves_new();
	ar = arena_new(0);
	clock_step = 0;
	return 0;
}

static inline int teardown(void **state)
{
	fixture_free(&fx);
	moves_free(&all);
	run_free(&run);
	plan_free(&form.cancel);
	arena_free(&ar);
	return 0;
}

static inline mono_ms mono(void)
{
	return (mono_ms){ 1 + fx->at };
}

static inline wall_ms now(void)
{
	return (wall_ms){ fixture_now(fx).ms + clock_step };
}

/* Returns the first move. */
static inline const struct move *update(void)
{
	struct changes ch = model_changes(fx->md);

	moves_update(all, fixture_cluster(fx), &ch, mono(), now());
	model_changes_clear(fx->md);
	return moves_at(all, 0);
}

static inline const struct move *after(dur_ms time)
{
	fx->at += time;
	return update();
}

static inline const struct move *load(const char *tree)
{
	fixture_load(fx, fixture_case(tree));
	return update();
}

/* Keeps the czxid, so that the topic isn't recreated. */
static inline const struct move *set(const char *path, const char *data)
{
	fx->zxid = cluster_topic_find(fixture_cluster(fx), "orders")->identity.czxid - 1001;
	fixture_znode(fx, path, data);
	return update();
}

static inline const struct move *set_state(int leader, const char *isr)
{
	return set(ORDERS "/partitions/0/state",
		arena_printf(ar,
			"{\"controller_epoch\":7,\"leader\":%d,\"version\":1,\"leader_epoch\":9,"
			"\"isr\":[%s]}",
			leader, isr));
}

static inline const struct move *report(const char *lines)
{
	fixture_said(fx, lines);
	return update();
}

/* The next reports of leader 1 and target 4, 10 s after the last ones. */
static inline const struct move *sizes(int leader_mb, int copy_mb)
{
	int64_t end = fx->at + 10000;

	report(arena_printf(ar,
		"link 1 up\nlink 4 up\ndir /d\nholds orders 0 size=%d000000\ndisks 1\ndir "
		"/d\nholds orders 0 size=%d000000\ndisks 4\n",
		leader_mb, copy_mb));
	return after(end - fx->at);
}

/* Plays the lines of a case from `first` to `last`. Log dirs come a minute apart. */
static inline const struct move *play(const char *name, int first, int last)
{
	size_t size;
	char *text = case_read(name, &size), *rest = text;

	for (int n = 1; n <= last; n++) {
		char *line = strsep(&rest, "\n"), *data = strchr(line, '{');

		if (n < first)
			continue;
		if (!data) {
			load(line + strlen("#start "));
		} else if (data == line) {
			fixture_said(fx, "link 1 up\n");
			fx->at += 59000;
			fixture_log_dirs(fx, line, strlen(line));
			update();
		} else {
			data[-1] = '\0';
			set(strchr(line, '/'), data);
		}
	}
	mem_free(&text);
	return update();
}

static inline const char *text_of(const struct view_type *type)
{
	const char *key = update() ? update()->key : NULL;
	struct view *view = view_new(type, fx->world, type->write ? entry.id : key);
	struct run_list runs = { &entry, .n = run != NULL, .options = { "", "" } };
	const struct table *tb = view_table(view);
	struct problems *problems = problems_new();
	const char *text = tb->title;

	fx->world->problems = problems;
	fx->world->moves = all;
	fx->world->runs = &runs;
	fx->world->run_form = &form;
	view_set_terminal(view, type == &progress_page ? 19 : 0, false);
	view_update(view, NULL, NULL, now());
	for (size_t i = 0; i < view->n_head; i++)
		text = arena_printf(ar, "%s %s", text, view->head[i].text);
	for (size_t i = 0; i < view->n_foot; i++)
		text = arena_printf(ar, "%s %s", text, view->foot[i].text);
	for (size_t i = 0; i < tb->n_rows; i++) {
		struct row row = { 0 };

		tb->fill(tb, i, &row, ar);
		for (size_t col = 0; col < tb->n_cols; col++)
			if (*row.cells[col].text)
				text = arena_printf(ar, "%s %s", text, row.cells[col].text);
	}
	text = arena_printf(ar, "%s%s", text, tb->n_rows ? "" : tb->empty);
	view_free(&view);
	problems_free(&problems);
	return text;
}

static inline void assert_shows(const struct view_type *type, const char *part)
{
	if (!strstr(text_of(type), part))
		fail_msg("no \"%s\" in: %s", part, text_of(type));
}

static inline void assert_lacks(const struct view_type *type, const char *part)
{
	if (strstr(text_of(type), part))
		fail_msg("\"%s\" in: %s", part, text_of(type));
}

static inline void throttle_target(int64_t rate)
{
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:4\"}}");
	set("/config/brokers/4",
		arena_printf(ar,
			"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":"
			"\"%lld\"}}",
			(long long)rate));
}

static inline void set_part(size_t at, enum part_state state)
{
	run->by_state[run->parts[at].state]--;
	run->by_state[state]++;
	run->parts[at].state = state;
}

/* Two partitions of 1,000 MB. The first is being copied to broker 4, and the second waits. */
static inline void start_run(void)
{
	static const int32_t replicas[] = { 4, 2, 3 };
	struct plan *plan = plan_new();

	load("fixture-a.zktree");
	plan->goal = plan_goal_read("drain 1", plan->ar);
	for (int32_t i = 0; i < 2; i++)
		plan_set(plan,
			&(struct plan_entry){
				"orders", replicas, .partition = i, .n_replicas = 3 });
	run = run_new(plan, fixture_cluster(fx),
		&(struct run_settings){ .plan.throttle = 12 << 20 }, fixture_now(fx));
	plan_free(&plan);
	run->parts[1].original.replicas = run->parts[0].original.replicas;
	run->user = "oncall";
	run->host = "ops1";
	run->parts[0].bytes = run->parts[1].bytes = 1000 * MB;
	run->parts[0].sent_at = fixture_now(fx);
	set_part(0, PART_COPYING);
	status = (struct driver_status){ 0 };
	entry = (struct run_entry){ run->id, .argument = run->id, .run = run, .held = HELD_BY_US,
		.status = &status };
	play("RP-08-normal.events", 2, 3);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

#endif
