/* SPDX-License-Identifier: Apache-2.0 */
/* The progress pane, and what the pages of brokers and log dirs say about copies and traffic. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "core/moves/catch_up.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/deletions/deletion_views.h"
#include "view/runs/run_views.h"

#define MIB (INT64_C(1) << 20)

static struct fixture_plan *fp;
static struct moves *moves;
static struct deletions *deletions;
static struct view *view;
static struct arena *ar;

static int set_up(void **state)
{
	fp = fixture_plan_new(3);
	fixture_plan_dirs(fp, 2, 0);
	fp->fx->world->moves = moves = moves_new();
	fp->fx->world->deletions = deletions = deletions_new();
	view = view_new(&work_list, fp->fx->world, NULL);
	view_resize(view, 160);
	ar = arena_new(0);
	return 0;
}

static int tear_down(void **state)
{
	view_free(&view);
	moves_free(&moves);
	deletions_free(&deletions);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static bool update(void)
{
	struct world_facts *world = fp->fx->world;
	struct changes ch = model_changes(fp->fx->md);
	mono_ms mono = { 1 + fp->fx->at };
	wall_ms now = fixture_now(fp->fx);

	world->versions.moves += moves_update(moves, world->cl, &ch, mono, now);
	world->versions.deletions += deletions_update(deletions, world->cl, &ch, mono, now);
	bool differs = view_update(view, &ch, NULL, now);

	model_changes_clear(fp->fx->md);
	return differs;
}

static void apply(void)
{
	fixture_plan_apply(fp);
	update();
}

/* Head and rows, with single blanks. */
static const char *shown(void)
{
	SCOPED_STRBUF(text);
	SCOPED_STRBUF(squeezed);

	update();
	strbuf_printf(&text, "%s\n", view_table(view)->title);
	for (size_t i = 0; i < view->n_head; i++)
		strbuf_printf(&text, "%s\n", view->head[i].text);
	table_print(view_table(view), (size_t)view->page.width, 0, 10, true, &text);
	for (const char *at = text.s; *at; at++)
		if (at[0] != ' ' || at[1] != ' ')
			strbuf_putc(&squeezed, *at);
	return strbuf_to_arena(&squeezed, ar);
}

static void assert_shows(const char *part)
{
	if (!strstr(shown(), part))
		fail_msg("no \"%s\" in:\n%s", part, shown());
}

static void open_view(const struct view_type *type, const char *arg)
{
	view_free(&view);
	view = view_new(type, fp->fx->world, arg);
}

static struct view_target target_of(size_t row)
{
	struct view_target to = { 0 };

	assert_true(work_list.enter(view, view_table(view)->key(view_table(view), row), &to));
	return to;
}

static void set_config(const char *entity, const char *key, const char *value)
{
	fixture_znode(fp->fx, arena_printf(ar, "/config/%s", entity),
		arena_printf(ar, "{\"version\":1,\"config\":{\"%s\":\"%s\"}}", key, value));
}

/* ---- the pane ---- */

static void start_dir_moves(void)
{
	fixture_plan_topic(fp, "logs", "1 1", 100 * MIB);
	for (int32_t i = 0; i < 2; i++) {
		fixture_plan_partition(fp, "logs", i)->future = 1;
		fixture_plan_partition(fp, "logs", i)->copied = 50 * MIB;
	}
	apply();
}

static void an_empty_pane_ignores_changes_of_the_cluster(void **state)
{
	fixture_plan_topic(fp, "logs", "1,2", MIB);
	apply();
	assert_int_equal(work_list.lines(view).most, 0);
	assert_false(view_update(
		view, &(struct changes){ .bits = CHG_TOPIC | CHG_DISKS }, NULL, view->now));
}

static void a_bar_keeps_the_bytes_of_moves_that_are_done(void **state)
{
	start_dir_moves();
	assert_shows("log dir broker 1, d1 to d2 [#########---------] 100 MiB of 200 MiB");
	assert_ptr_equal(target_of(0).type, &move_list);
	fixture_plan_partition(fp, "logs", 0)->future = 0;
	fixture_plan_partition(fp, "logs", 0)->dirs[0] = 1;
	apply();
	fp->fx->at += MOVE_KEPT_MS;
	apply();
	assert_shows("150 MiB of 200 MiB");
	assert_ptr_equal(target_of(0).type, &move_page);
}

static void one_line_shows_the_stuck_work_and_counts_the_rest(void **state)
{
	fixture_plan_topic(fp, "orders", "3", MIB);
	fixture_plan_partition(fp, "orders", 0)->future = 1;
	start_dir_moves();
	fixture_plan_broker(fp, 3)->is_down = true;
	apply();
	assert_string_equal(view_table(view)->key(view_table(view), 0), "moves:3");
	view_resize(view, 80);
	view_set_terminal(view, 1, true);
	assert_shows("stuck: broker 3 is down +1 more\n");
	assert_int_equal(work_list.lines(view).most, 2);
}

static void many_deletions_with_one_status_share_a_row(void **state)
{
	const char *names[501] = { 0 };

	fixture_plan_fill(fp, 500, 1, 3, MIB);
	apply();
	for (int i = 0; i < 500; i++)
		names[i] = arena_printf(ar, "t%05d", i);
	fixture_children(fp->fx, "/admin/delete_topics", names);
	assert_shows("delete 500 topics [------------------] 0 of 1,500 replicas");
	assert_ptr_equal(target_of(0).type, &deletion_list);
}

static void a_large_run_has_one_row_that_waits_for_the_next_second(void **state)
{
	static const int32_t replicas[] = { 3 };
	struct plan *plan = plan_new();

	fixture_plan_fill(fp, 1, 2000, 1, MIB);
	apply();
	for (int32_t i = 0; i < 2000; i++)
		plan_set(plan,
			&(struct plan_entry){ .topic = "t00000",
				.replicas = replicas,
				.partition = i,
				.n_replicas = 1 });
	struct run *run = run_new(plan, view->cl, &(struct run_settings){ 0 }, view->now);
	struct run_entry entry = { .id = run->id, .run = run, .held = HELD_BY_OTHER };

	fp->fx->world->runs = &(struct run_list){ .v = &entry, .n = 1 };
	fp->fx->at += 1000;
	assert_shows(" done\n");
	assert_ptr_equal(target_of(0).type, &progress_page);
	run->mode = RUN_PAUSED;
	fp->fx->world->versions.runs++;
	assert_false(update());
	fp->fx->at += 1000;
	assert_shows(" paused ");
	run_free(&run);
	plan_free(&plan);
}

/* ---- catch-ups ---- */

/* The next reports of leader 1 and of broker 2, 10 s after the last ones. */
static struct catch_up report(int64_t leader_mib, int64_t copy_mib)
{
	int64_t end = fp->fx->at + 10000;

	fixture_said(fp->fx,
		arena_printf(ar,
			"dir /d1\nholds orders 0 size=%lld\ndisks 1\n"
			"dir /d1\nholds orders 0 size=%lld\ndisks 2\n",
			(long long)leader_mib * MIB, (long long)copy_mib * MIB));
	update();
	fp->fx->at = end;
	return catch_up_of(view->cl, cluster_broker_find(view->cl, 2));
}

static void wipe_broker(void)
{
	fixture_plan_topic(fp, "orders", "1,2", 1000 * MIB);
	fixture_plan_partition(fp, "orders", 0)->out_of_sync = 1 << 1;
	apply();
	report(1000, 0);
}

static void throttle(const char *side, const char *broker, const char *rate)
{
	set_config(
		"topics/orders", arena_printf(ar, "%s.replication.throttled.replicas", side), "*");
	set_config(broker, arena_printf(ar, "%s.replication.throttled.rate", side), rate);
}

static int64_t seconds_left(struct catch_up catch_up)
{
	return (catch_up.progress.eta.likely.ms - cluster_broker_find(view->cl, 2)->disks_seen.ms) /
		1000;
}

static void a_catch_up_has_bytes_a_rate_and_a_time(void **state)
{
	wipe_broker();
	assert_shows("0 B of 1.0 GiB measuring the rate");
	report(1000, 100);
	assert_int_equal(seconds_left(report(1000, 200)), 80);
	assert_shows("catch-up broker 2 [###---------------] 200 MiB of 1.0 GiB 10 MiB/s, ");
	assert_string_equal(target_of(0).arg, "2");
	fixture_plan_partition(fp, "orders", 0)->out_of_sync = 0;
	apply();
	assert_int_equal(view_table(view)->n_rows, 0);
}

static void the_jumps_of_a_throttled_catch_up_keep_its_time(void **state)
{
	wipe_broker();
	throttle("follower", "brokers/2", "2097152");
	assert_int_equal(seconds_left(report(1000, 22)), 489);
	assert_int_equal(seconds_left(report(1000, 44)), 478);
	assert_int_equal(seconds_left(report(1000, 44)), 478);
	assert_shows("limited by its follower throttle, 2.0 MiB/s");
	open_view(&broker_replica_list, "2");
	assert_shows("44 MiB of 1.0 GiB");
	assert_shows("its follower throttle, 2.0 MiB/s");
}

static void a_throttle_that_does_not_limit_a_catch_up_is_not_blamed(void **state)
{
	wipe_broker();
	throttle("leader", "brokers/1", "104857600");
	for (int64_t mib = 10; mib < 60; mib += 10)
		report(1000, mib);
	assert_int_equal(seconds_left(report(1000, 60)), 940);
	assert_shows("far below the throttle of leader 1, 100 MiB/s");
}

static void a_catch_up_that_cannot_end_says_why(void **state)
{
	wipe_broker();
	for (int64_t mib = 10; mib <= 60; mib += 10)
		report(1000 + 2 * mib, mib);
	assert_shows("1.0 MiB/s, slower than the writes");
	for (int i = 0; i < 3; i++)
		report(1120, 60);
	assert_shows("stuck: no progress for 30s");
}

/* ---- hot brokers and full disks ---- */

static void add_load(const char *topic, const char *assignment, int32_t n_busy, int64_t per_s)
{
	fixture_plan_topic(fp, topic, assignment, MIB);
	for (int32_t i = 0; i < n_busy; i++)
		fixture_plan_partition(fp, topic, i)->writes = per_s;
}

static void measure(const struct view_type *type, const char *arg)
{
	apply();
	fixture_plan_pass(fp, 30);
	open_view(type, arg);
}

static void a_broker_with_its_share_is_not_hot(void **state)
{
	add_load("even", "1,2 2,3 3,1", 3, MIB);
	measure(&broker_replica_list, "1");
	assert_shows("1.0 MiB/s in as leader, 2.0 MiB/s written in all");
	assert_null(strstr(shown(), "Hot"));
}

static void a_hot_broker_names_the_cause(void **state)
{
	add_load("even", "1,2 2,3 3,1", 3, MIB);
	fixture_plan_partition(fp, "even", 2)->out_of_sync = 1;
	measure(&broker_replica_list, "1");
	assert_shows("It leads 1 busy partition in place of the preferred leader.");
	add_load("piled", "1 1 1 1 1 2", 6, 2 * MIB);
	measure(&broker_replica_list, "1");
	assert_shows("It leads too many partitions of piled.");
	assert_shows("10 MiB/s leads 5 of 6");
	add_load("keyed", "1 2 3", 1, 50 * MIB);
	measure(&broker_replica_list, "1");
	assert_shows("Partition 0 of keyed alone gets 50 MiB/s.");
	open_view(&broker_list, NULL);
	assert_shows("Hot: broker 1.");
}

static void set_retention(const char *topic, int64_t bytes)
{
	fixture_znode(fp->fx, arena_printf(ar, "/config/topics/%s", topic),
		arena_printf(ar,
			"{\"version\":1,\"config\":{\"retention.ms\":\"-1\",\"cleanup.policy\":"
			"\"delete\",\"retention.bytes\":\"%lld\"}}",
			(long long)bytes));
}

static void log_dirs_and_their_topics_are_in_the_order_in_which_they_fill(void **state)
{
	fixture_plan_dirs(fp, 1, 100000 * MIB);
	add_load("slow", "1 2 3", 3, 1000);
	fixture_plan_partition(fp, "slow", 0)->bytes = 50000 * MIB;
	fixture_plan_partition(fp, "slow", 1)->writes = 100000;
	fixture_plan_partition(fp, "slow", 2)->writes = 200000;
	add_load("held", "2", 1, MIB);
	apply();
	set_retention("slow", -1);
	set_retention("held", 1000 * MIB);
	measure(&dir_list, NULL);
	update();
	assert_string_equal(view_table(view)->key(view_table(view), 0), "3:/d1");
	assert_string_equal(view_table(view)->key(view_table(view), 1), "2:/d1");
	open_view(&dir_replica_list, "2:/d1");
	assert_shows("What fills it:\n slow ");
	open_view(&dir_replica_list, "1:/d1");
	assert_shows("Not full within 30 days.");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(an_empty_pane_ignores_changes_of_the_cluster),
		TEST(a_bar_keeps_the_bytes_of_moves_that_are_done),
		TEST(one_line_shows_the_stuck_work_and_counts_the_rest),
		TEST(many_deletions_with_one_status_share_a_row),
		TEST(a_large_run_has_one_row_that_waits_for_the_next_second),
		TEST(a_catch_up_has_bytes_a_rate_and_a_time),
		TEST(the_jumps_of_a_throttled_catch_up_keep_its_time),
		TEST(a_throttle_that_does_not_limit_a_catch_up_is_not_blamed),
		TEST(a_catch_up_that_cannot_end_says_why),
		TEST(a_broker_with_its_share_is_not_hot),
		TEST(a_hot_broker_names_the_cause),
		TEST(log_dirs_and_their_topics_are_in_the_order_in_which_they_fill),
	};

	return cmocka_run_group_tests_name("view/work/work_list", tests, NULL, NULL);
}
