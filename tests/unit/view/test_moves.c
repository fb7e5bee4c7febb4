/* SPDX-License-Identifier: Apache-2.0 */
/* The progress of moves and runs, and what their lists and pages show. Cases RP-* and LD-*. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "core/problems/problems.h"
#include "core/reassign/plan_goal.h"
#include "core/run/run_check.h"
#include "tests/lib/casefile.h"
#include "tests/lib/fixture_logdirs.h"
#include "tests/lib/unit.h"
#include "view/overview/overview_views.h"
#include "view/plans/plan_form.h"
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

static int setup(void **state)
{
	fx = fixture_new();
	all = moves_new();
	ar = arena_new(0);
	clock_step = 0;
	return 0;
}

static int teardown(void **state)
{
	fixture_free(&fx);
	moves_free(&all);
	run_free(&run);
	plan_free(&form.cancel);
	arena_free(&ar);
	return 0;
}

static mono_ms mono(void)
{
	return (mono_ms){ 1 + fx->at };
}

static wall_ms now(void)
{
	return (wall_ms){ fixture_now(fx).ms + clock_step };
}

/* Returns the first move. */
static const struct move *update(void)
{
	struct changes ch = model_changes(fx->md);

	moves_update(all, fixture_cluster(fx), &ch, mono(), now());
	model_changes_clear(fx->md);
	return moves_at(all, 0);
}

static const struct move *after(dur_ms time)
{
	fx->at += time;
	return update();
}

static const struct move *load(const char *tree)
{
	fixture_load(fx, fixture_case(tree));
	return update();
}

/* Keeps the czxid, so that the topic isn't recreated. */
static const struct move *set(const char *path, const char *data)
{
	fx->zxid = cluster_topic_find(fixture_cluster(fx), "orders")->identity.czxid - 1001;
	fixture_znode(fx, path, data);
	return update();
}

static const struct move *set_state(int leader, const char *isr)
{
	return set(ORDERS "/partitions/0/state",
		arena_printf(ar,
			"{\"controller_epoch\":7,\"leader\":%d,\"version\":1,\"leader_epoch\":9,"
			"\"isr\":[%s]}",
			leader, isr));
}

static const struct move *report(const char *lines)
{
	fixture_said(fx, lines);
	return update();
}

/* The next reports of leader 1 and target 4, 10 s after the last ones. */
static const struct move *sizes(int leader_mb, int copy_mb)
{
	int64_t end = fx->at + 10000;

	report(arena_printf(ar,
		"link 1 up\nlink 4 up\ndir /d\nholds orders 0 size=%d000000\ndisks 1\ndir "
		"/d\nholds orders 0 size=%d000000\ndisks 4\n",
		leader_mb, copy_mb));
	return after(end - fx->at);
}

/* Plays the lines of a case from `first` to `last`. Log dirs come a minute apart. */
static const struct move *play(const char *name, int first, int last)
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

static const char *text_of(const struct view_type *type)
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

static void assert_shows(const struct view_type *type, const char *part)
{
	if (!strstr(text_of(type), part))
		fail_msg("no \"%s\" in: %s", part, text_of(type));
}

static void assert_lacks(const struct view_type *type, const char *part)
{
	if (strstr(text_of(type), part))
		fail_msg("\"%s\" in: %s", part, text_of(type));
}

static void throttle_target(int64_t rate)
{
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:4\"}}");
	set("/config/brokers/4",
		arena_printf(ar,
			"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":"
			"\"%lld\"}}",
			(long long)rate));
}

static void without_moves_nothing_is_due(void **state)
{
	assert_null(load("RP-13-throttle-leftover.zktree"));
	assert_false(moves_update(all, fixture_cluster(fx), NULL, mono(), fixture_now(fx)));
	assert_int_equal(moves_wait(all, mono()), -1);
	assert_shows(&move_list, "leftover throttles");
}

static void an_old_entry_is_leftover_and_not_finishing(void **state)
{
	load("RP-01-leftover.zktree");
	assert_int_equal(after(60000)->percent, -1);
	assert_shows(&move_list, "leftover-entry 1m: already as requested");
	assert_shows(&move_page, "blocks new plans");
	assert_int_equal(set("/admin/reassign_partitions", NULL)->phase, MOVE_REMOVED);
}

static void a_malformed_request_node_is_reported(void **state)
{
	assert_null(load("RP-02-malformed.zktree"));
	assert_shows(&move_list, "has no valid plan and blocks new plans");
}

static void a_move_without_sizes_is_unknown_and_never_stuck(void **state)
{
	load("RP-05-api-style.zktree");
	fx->at += 3600000;
	assert_int_equal(set_state(1, "1,2,3")->progress.done, -1);
	assert_shows(&move_page, "copying   replicas 1,2,3 to 4,2,3");
	assert_shows(&move_page, "0 of 1 new replica");
}

static void a_move_is_done_at_its_target_and_later_forgotten(void **state)
{
	assert_int_equal(play("RP-08-normal.events", 1, 3)->phase, MOVE_COPYING);
	assert_int_equal(play("RP-08-normal.events", 4, 4)->phase, MOVE_FINISHING);
	assert_shows(&move_page, "1 of 1 new replica");
	assert_int_equal(play("RP-08-normal.events", 5, 6)->percent, 100);
	assert_shows(&move_page, "done after 4s");
	assert_null(after(MOVE_KEPT_MS));
}

static void a_cancelled_move_shows_the_new_order(void **state)
{
	assert_int_equal(play("RP-11-cancelled.events", 1, 3)->phase, MOVE_CANCELLED);
	assert_shows(&move_list, "now 2,3,1");
}

static void an_entry_and_its_reassignment_are_one_move(void **state)
{
	load("fixture-a.zktree");
	assert_int_equal(set("/admin/reassign_partitions", ENTRY)->phase, MOVE_SUBMITTED);
	assert_int_equal(play("RP-08-normal.events", 2, 6)->n_steps, 4);
	assert_int_equal(set("/admin/reassign_partitions", NULL)->phase, MOVE_DONE);
	assert_null(moves_at(all, 1));
}

static void before_kafka_2_4_the_entry_is_the_move(void **state)
{
	load("fixture-a.zktree");
	set("/admin/reassign_partitions", ENTRY);
	set(ORDERS, "{\"version\":1,\"partitions\":{\"0\":[4,2,3,1]}}");
	assert_int_equal(sizes(100, 40)->percent, 40);
	set_state(4, "4,2,3");
	assert_int_equal(
		set(ORDERS, "{\"version\":1,\"partitions\":{\"0\":[4,2,3]}}")->phase, MOVE_DONE);
}

static void the_time_left_skips_the_burst_and_counts_writes(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(1000, 0);
	sizes(1010, 390);
	assert_int_equal(sizes(1020, 410)->progress.rate, 2 * MB);
	assert_int_equal(sizes(1030, 430)->progress.rate, 2 * MB);
	assert_in_range(update()->progress.eta.likely.ms - fixture_now(fx).ms, 590000, 600000);
	assert_shows(&move_list, "1.9 MiB/s, 7-13m left");
}

static void a_copy_that_falls_behind_has_no_end(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 5; i++)
		sizes(100 * i, 10 * i);
	assert_shows(&move_list, "? copying: slower than the writes");
}

static void progress_never_falls_or_passes_the_total(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 50);
	assert_int_equal(sizes(200, 10)->progress.done, 50 * MB);
	assert_int_equal(update()->percent, 50);
	assert_int_equal(sizes(30, 70)->progress.total, 50 * MB);
	assert_int_equal(update()->percent, 99);
}

static void a_throttled_copy_may_pause_for_15_s(void **state)
{
	load("RP-05-api-style.zktree");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.replicas\":\"0:1\"}}");
	set("/config/brokers/1",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.rate\":\"1000\"}}");
	sizes(100, 10);
	assert_int_equal(sizes(100, 10)->phase, MOVE_COPYING);
	assert_int_equal(sizes(100, 10)->blocker, MOVE_LEADER_THROTTLE);
	assert_int_equal(update()->waits_for, 1);
	assert_int_equal(sizes(100, 11)->phase, MOVE_COPYING);
}

static void each_blocker_names_its_broker(void **state)
{
	load("RP-05-api-style.zktree");
	assert_int_equal(set_state(1, "1,2,4")->phase, MOVE_WAITING);
	assert_shows(&move_list, "3 is out of sync");
	set_state(1, "1,2,3,4");
	after(30000);
	assert_shows(&move_list, "controller 2 is idle");
	set_state(-1, "1");
	assert_shows(&move_list, "no leader, needs 1");
	set_state(1, "1,2,3");
	sizes(100, 90);
	for (int i = 0; i < 4; i++)
		sizes(100, 100);
	assert_shows(&move_list, "4 isn't in the ISR");
	report("dir /d error=56\ndisks 4\n");
	assert_shows(&move_list, "log dir offline on 4");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	assert_shows(&move_list, "broker 4 is down");
}

static void a_dead_leader_with_a_successor_is_no_blocker_at_first(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(1, "1,2,3");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "2", "3", "4", NULL });
	assert_int_equal(update()->phase, MOVE_COPYING);
	assert_int_equal(after(10000)->phase, MOVE_STUCK);
	assert_shows(&move_list, "leader 1 is down");
	assert_int_equal(set_state(2, "2,3")->phase, MOVE_COPYING);
}

static void the_deletion_of_its_topic_is_not_blamed_on_a_broker(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_children(fx, "/admin/delete_topics", (const char *const[]){ "orders", NULL });
	assert_int_equal(set_state(-1, "1")->waits_for, BROKER_NONE);
	assert_shows(&move_list, "topic is being deleted");
}

static void a_stale_isr_makes_no_move_stuck(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_new_epoch(fx);
	for (int i = 0; i < 6; i++)
		assert_int_equal(sizes(100, 100)->phase, MOVE_COPYING);
}

static void old_sizes_show_their_age(void **state)
{
	load("RP-05-api-style.zktree");
	report("dir /d\ndisks 2\ndir /d\ndisks 3\n");
	sizes(100, 10);
	after(120000);
	assert_shows(&move_list, "Sizes of broker 1 are 2m old");
}

static void only_a_deleted_topic_is_removed(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_unreadable(fx, ORDERS, "no permission");
	assert_false(move_has_ended(update()));
	fixture_children(fx, "/brokers/topics", (const char *const[]){ NULL });
	assert_int_equal(update()->phase, MOVE_REMOVED);
}

static void a_dir_move_survives_an_offline_target(void **state)
{
	load("fixture-a.zktree");
	play("LD-01-active.logdirs.json", 1, 1);
	assert_shows(&move_list, "orders 0 1: d1 > d2 - [####------] 40% 381 MiB 954 MiB 61,234");
	assert_int_equal(
		report("dir /data/d1\nholds orders 0 size=9\ndir /data/d2 error=56\ndisks 1\n")
			->blocker,
		MOVE_DIR_OFFLINE);
	assert_int_equal(
		report("dir /data/d1\ndir /data/d2\nholds orders 0 size=9\ndisks 1\n")->phase,
		MOVE_DONE);
}

static void a_stalled_dir_move_has_no_end(void **state)
{
	load("fixture-a.zktree");
	play("LD-02-stuck.logdirs.jsonl", 1, 5);
	assert_shows(&move_list, "0 ? stuck 4m: no progress");
}

static const struct move *future_after_10_s(int size)
{
	int64_t end = fx->at + 10000;

	report(arena_printf(ar,
		"link 1 up\ndir /d1\nholds orders 0 size=900\n"
		"dir /d2\nholds orders 0 size=%d future\ndisks 1\n",
		size));
	return after(end - fx->at);
}

static void a_failed_dir_move_is_stuck_within_the_advised_sample(void **state)
{
	load("fixture-a.zktree");
	for (int i = 0; i < 3; i++)
		assert_int_equal(future_after_10_s(0)->phase, MOVE_SUBMITTED);
	assert_int_equal(future_after_10_s(0)->phase, MOVE_STUCK);
}

static void a_dir_move_that_pauses_for_its_throttle_is_not_stuck(void **state)
{
	load("fixture-a.zktree");
	for (int i = 0; i < 8; i++)
		assert_int_equal(future_after_10_s(100 + i / 2)->phase, MOVE_COPYING);
}

static void a_cancelled_dir_move_is_not_done(void **state)
{
	load("fixture-a.zktree");
	assert_int_equal(play("LD-06-cancelled.logdirs.jsonl", 1, 2)->phase, MOVE_CANCELLED);
	assert_shows(&move_page, "didn't reach /data/d2");
}

static void a_copy_behind_another_is_queued(void **state)
{
	load("fixture-a.zktree");
	for (int i = 1; i < 5; i++) {
		fx->at += 30000;
		report(arena_printf(ar,
			"link 3 up\ndir /a\nholds orders 0 size=9000\nholds orders 1 "
			"size=9000\ndir /b\nholds orders 0 size=0 future\nholds orders 1 "
			"size=%d000 future\ndisks 3\n",
			i));
	}
	assert_int_equal(update()->phase, MOVE_QUEUED);
	assert_true(progress_of(all, NULL, NULL, now()).sum.eta.earliest.ms >
		moves_at(all, 1)->progress.eta.latest.ms);
}

static void the_old_size_of_a_new_leader_does_not_shrink_the_move(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 40);
	assert_int_equal(set_state(4, "1,2,3,4")->progress.total, 100 * MB);
	assert_int_equal(update()->progress.done, 100 * MB);
}

static void the_rate_is_measured_again_after_a_large_change_of_the_throttle(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++)
		sizes(1000, 100 * i);
	throttle_target(MB);
	assert_int_equal(update()->progress.rate, -1);
	assert_shows(&move_list, "8-10m left");
	for (int i = 1; i < 4; i++)
		sizes(1000, 550 + 10 * i);
	assert_int_equal(update()->progress.rate, MB);
	assert_int_equal(progress_of(all, NULL, NULL, now()).sum.rate, MB);
}

static void an_old_log_on_the_target_does_not_count_for_the_rate(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++) {
		fx->at += 10000;
		report(arena_printf(ar,
			"link 4 up\ndir /d\nholds orders 0 size=%d0000000\nholds orders 1 "
			"size=900000000\ndisks 4\n",
			i));
		if (i == 3)
			set(ORDERS,
				"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[2,4]},"
				"\"adding_replicas\":{\"0\":[4],\"1\":[4]},\"removing_replicas\":{"
				"\"0\":[1]}}");
		if (i == 1)
			set(ORDERS "/partitions/1/state",
				"{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_"
				"epoch\":9,\"isr\":[2]}");
	}
	assert_in_range(progress_of(all, NULL, NULL, now()).sum.rate, MB / 2, MB);
}

static void each_broker_has_its_own_dir_move(void **state)
{
	load("fixture-a.zktree");
	report("link 2 up\n");
	assert_int_equal(play("LD-18-two-brokers.logdirs.json", 1, 1)->percent, 25);
	assert_int_equal(moves_at(all, 1)->percent, 50);
	assert_int_equal(moves_totals(all)->n_active, 2);
}

static void a_replica_that_stays_is_not_called_a_target(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_shows(&move_page, "Broker 3 is down. The partition keeps its replica there");
	assert_lacks(&move_page, "another target");
}

static void a_replica_without_bytes_is_not_copying(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 0);
	assert_shows(&move_list, "submitted: nothing copied yet");
	assert_lacks(&move_list, "copying");
	for (int i = 0; i < 3; i++)
		sizes(100, 0);
	assert_shows(&move_list, "no progress on 4");
	assert_int_equal(sizes(100, 1)->phase, MOVE_COPYING);
}

static void a_move_that_is_stuck_on_an_old_copy_names_it(void **state)
{
	load("RP-05-api-style.zktree");
	assert_int_equal(sizes(1, 3)->phase, MOVE_SUBMITTED);
	for (int i = 0; i < 4; i++)
		sizes(1, 3);
	assert_shows(&move_list, "old copy on 4");
	assert_shows(&move_page, "earlier topic");
}

static void a_replica_that_its_broker_refuses_is_not_copying(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(1, "1,2");
	sizes(100, 40);
	report("link 3 up\ndir /d\nholds orders 0 size=7 lag=-1\ndisks 3\n");
	assert_lacks(&overview_page, "copying");
	assert_shows(&move_list, "3 refuses its replica");
}

static void a_replica_that_is_being_created_is_not_refused(void **state)
{
	static const char unused[] = "link 4 up\ndir /d\nholds orders 0 size=0 lag=-1\ndisks 4\n";

	load("fixture-a.zktree");
	fx->at += 60000;
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1]},\"adding_replicas\":{\"0\":[4]},"
		"\"removing_replicas\":{\"0\":[1]}}");
	after(200);
	assert_int_equal(report(unused)->blocker, MOVE_UNBLOCKED);
	assert_int_equal(after(10000)->blocker, MOVE_UNBLOCKED);
	assert_int_equal(report(unused)->blocker, MOVE_REFUSED);
}

static void a_cancelled_move_leaves_the_total(void **state)
{
	static const char format[] =
		"link 3 up\ndir /a\nholds orders 0 size=9000\nholds orders 1 size=9000\ndir /b\n"
		"holds orders 0 size=2048 future\n%sdisks 3\n";

	load("fixture-a.zktree");
	report(arena_printf(ar, format, "holds orders 1 size=4096 future\n"));
	assert_shows(&move_list, "6.0 KiB of 18 KiB");
	report(arena_printf(ar, format, ""));
	assert_shows(&move_list, "2.0 KiB of 8.8 KiB");
}

static void times_survive_a_step_of_the_wall_clock(void **state)
{
	static const dur_ms steps[] = { 3600000, -3600000, 0 };

	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++)
		sizes(1000, 20 * i);
	const char *copying = text_of(&move_list);

	for (size_t i = 0; i < 3; i++) {
		clock_step = steps[i];
		assert_string_equal(text_of(&move_list), copying);
	}
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	update();
	after(120000);
	for (size_t i = 0; i < 3; i++) {
		clock_step = steps[i];
		assert_shows(&move_list, "stuck 2m: broker 4 is down");
	}
}

static void a_step_of_the_wall_clock_does_not_change_how_long_a_move_is_listed(void **state)
{
	play("RP-08-normal.events", 1, 6);
	clock_step = 3600000;
	assert_non_null(after(MOVE_KEPT_MS / 2));
	assert_shows(&move_page, "done after 4s");
	clock_step = -3600000;
	assert_null(after(MOVE_KEPT_MS / 2));
}

/* ---- runs ---- */

static void set_part(size_t at, enum part_state state)
{
	run->by_state[run->parts[at].state]--;
	run->by_state[state]++;
	run->parts[at].state = state;
}

/* Two partitions of 1,000 MB. The first is being copied to broker 4, and the second waits. */
static void start_run(void)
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

static void a_move_names_its_run(void **state)
{
	start_run();
	assert_shows(&move_list, "Run drain-1, running: 0 of 2 done, 1 moving; throttle 12 MiB/s");
	assert_shows(&move_page, "STARTED run drain-1 (running), by oncall on ops1");
	assert_shows(&runs_list, "drain-1 running");
}

static void a_finished_move_leaves_the_list_with_its_run(void **state)
{
	start_run();
	assert_int_equal(play("RP-08-normal.events", 4, 6)->phase, MOVE_DONE);
	set_part(0, PART_DONE);
	run->parts[0].ended_at = now();
	assert_shows(&move_list, "orders 0");
	run->ended_at = now();
	assert_lacks(&move_list, "orders 0");
	assert_lacks(&move_list, "done");
}

static void a_move_that_the_run_has_not_sent_has_no_owner(void **state)
{
	start_run();
	set_part(0, PART_CANCELLED);
	assert_shows(&move_page, "STARTED unknown");
	set_part(0, PART_WAITING);
	run->parts[0].sent_at.ms = 0;
	assert_shows(&move_page, "STARTED unknown");
}

static void the_time_of_a_run_includes_waiting_partitions(void **state)
{
	start_run();
	for (int i = 0; i <= 4; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "381 MiB of 1.9 GiB, 9.5 MiB/s, 2-3m left");
	set_part(1, PART_CANCELLED);
	assert_shows(&progress_page, "45-59s left");
}

enum { TINY_DONE = 20, TINY_PARTS = 220 };

static struct run tiny_run(struct run_part parts[TINY_PARTS])
{
	start_run();
	update();
	struct run many = *run;

	many.parts = parts;
	many.n_parts = TINY_PARTS;
	for (int i = 0; i < TINY_PARTS; i++) {
		parts[i] = run->parts[1];
		parts[i].bytes = 1000;
		parts[i].state = i < TINY_DONE ? PART_DONE : PART_WAITING;
		parts[i].sent_at.ms = 0;
	}
	return many;
}

static dur_ms time_left_of(const struct run *many)
{
	const struct run_entry driven = { .run = many, .held = HELD_BY_US };

	return progress_of(all, NULL, &driven, now()).sum.eta.likely.ms - now().ms;
}

static void a_leader_needs_longer_for_two_targets_than_for_one(void **state)
{
	static const int32_t without_broker_2[] = { 1, 4, 3 };

	start_run();
	set_part(0, PART_WAITING);
	dur_ms for_one = time_left_of(run);

	assert_int_equal(for_one / 1000, 2000 * MB / run->settings.plan.throttle);
	run->parts[1].original.replicas = without_broker_2;
	assert_in_range(time_left_of(run), for_one * 105 / 100, for_one * 115 / 100);
}

static void the_time_of_tiny_partitions_follows_their_recent_pace(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	assert_int_equal(time_left_of(&many), 25000);
	for (int i = 0; i < TINY_DONE; i++)
		parts[i].sent_at.ms = now().ms - (i + 1) * INT64_C(2000);
	assert_int_equal(time_left_of(&many), 400000);
}

/* Real brokers need between two thirds of a second and a second for each partition. */
static void the_time_of_one_slot_is_within_a_quarter_of_real_paces(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	many.settings.plan.parallel = 1;
	assert_in_range(time_left_of(&many) / (TINY_PARTS - TINY_DONE), 1000 * 3 / 4, 667 * 5 / 4);
}

static void the_pace_of_tiny_partitions_omits_their_wait_for_a_slot(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	many.settings.plan.parallel = 2;
	dur_ms assumed = time_left_of(&many);

	parts[0].bytes = 1000000000;
	parts[0].sent_at.ms = now().ms - 45000;
	parts[0].ended_at.ms = now().ms - 2000;
	parts[1].sent_at.ms = now().ms - 1000;
	for (int i = 2; i < TINY_DONE; i++)
		parts[i].sent_at.ms = now().ms - 45000 - i * INT64_C(500);
	assert_int_equal(time_left_of(&many), assumed);
}

static void a_run_that_waits_and_copies_nothing_has_no_time(void **state)
{
	start_run();
	set_part(0, PART_WAITING);
	assert_shows(&progress_page, "m left");
	status.blocker = "Broker 4 hasn't applied the throttle yet.";
	assert_shows(&progress_page, "WAITING");
	assert_shows(&progress_page, "end unknown");
	assert_lacks(&progress_page, " left");
}

static void the_blocker_of_another_process_makes_the_end_unknown(void **state)
{
	start_run();
	entry.held = HELD_BY_OTHER;
	entry.status = NULL;
	assert_true(progress_of(all, NULL, &entry, now()).has_all_times);
	run_note(run, now(), SEVERITY_WARNING, "Broker 4 is unreachable.")->kind = NOTE_BLOCKED;
	assert_false(progress_of(all, NULL, &entry, now()).has_all_times);
}

/* Kafka still lists a broker for some seconds after it has died. */
static void assert_time_needs_answers_of(int broker)
{
	start_run();
	for (int i = 1; i <= 4; i++)
		sizes(1000, 100 * i);
	report(arena_printf(ar, "link %d failed refused\n", broker));
	assert_shows(&progress_page, "end unknown");
	assert_lacks(&progress_page, " left");
	assert_lacks(&move_list, " left");
	assert_int_equal(update()->progress.eta.likely.ms, 0);
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.rate, -1);
	sizes(1000, 500);
	assert_shows(&progress_page, "9.3 MiB/s, 117-138s left");
}

static void a_run_has_no_time_while_its_target_does_not_answer(void **state)
{
	assert_time_needs_answers_of(4);
}

static void a_run_has_no_time_while_its_leader_does_not_answer(void **state)
{
	assert_time_needs_answers_of(1);
}

static void a_run_has_no_time_if_its_target_hangs_before_the_first_copy(void **state)
{
	start_run();
	sizes(1000, 0);
	set(ORDERS, "{\"version\":2,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]}}");
	set_part(0, PART_WAITING);
	assert_shows(&progress_page, "m left");
	report("link 4 failed timed-out\n");
	assert_lacks(&progress_page, " left");
}

static void a_growing_partition_counts_its_planned_bytes(void **state)
{
	start_run();
	sizes(3000, 2500);
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.done, 1000 * MB);
}

static void a_run_without_a_process_is_named(void **state)
{
	struct run_rate rate = { .broker = 4 };

	start_run();
	assert_lacks(&overview_page, "unfinished");
	play("RP-08-normal.events", 4, 6);
	entry.held = HELD_BY_NONE;
	run->rates = &rate;
	run->n_rates = 1;
	assert_shows(&overview_page, "Run drain-1 is unfinished");
	assert_shows(&overview_page, "Its throttles are still set.");
	rate.is_restored = true;
	assert_lacks(&overview_page, "throttles are");
	run->rates = NULL;
	run->n_rates = 0;
	moves_free(&all);
	all = moves_new();
	assert_shows(&move_list, "run drain-1 isn't finished");
}

static void all_screens_show_the_numbers_of_the_run(void **state)
{
	static const struct view_type *const types[] = { &move_list, &progress_page,
		&overview_page };

	start_run();
	throttle_target(12 << 20);
	sizes(1000, 400);
	for (size_t i = 0; i < 3; i++)
		assert_shows(types[i], "381 MiB of 1.9 GiB, 2-3m left");
}

static void a_partition_that_kafka_has_moved_is_neither_moving_nor_done(void **state)
{
	start_run();
	play("RP-08-normal.events", 4, 6);
	assert_shows(&move_list, "0 of 2 done, 1 to verify;");
	assert_lacks(&move_list, "1 done");
	assert_shows(&progress_page, "0 of 2 done, 1 to verify");
	assert_shows(&runs_list, "0 of 2 done, 1 to verify");
}

static void the_bytes_of_a_run_survive_a_new_process(void **state)
{
	start_run();
	play("RP-08-normal.events", 4, 6);
	moves_free(&all);
	all = moves_new();
	assert_shows(&progress_page, "954 MiB of 1.9 GiB");
}

static void the_bytes_of_a_run_survive_a_cancel(void **state)
{
	start_run();
	sizes(1000, 400);
	set(ORDERS, "{\"version\":2,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]}}");
	set_part(0, PART_CANCELLED);
	assert_shows(&progress_page, "381 MiB of 1.9 GiB");
}

static void the_bytes_never_look_complete_while_partitions_remain(void **state)
{
	start_run();
	run->parts[1].bytes = 0;
	play("RP-08-normal.events", 4, 6);
	set_part(0, PART_DONE);
	assert_shows(&progress_page, "954 MiB copied so far");
	run->parts[1].bytes = 2048;
	assert_shows(&progress_page, "all but 2.0 KiB of 954 MiB");
}

static void a_burst_does_not_shorten_the_time_left(void **state)
{
	start_run();
	run->settings.plan.throttle = MB;
	throttle_target(MB);
	for (int i = 1; i <= 4; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "24-27m left");
	assert_shows(&move_page, "9-11m left");
}

static void a_copy_that_is_slower_than_its_throttle_takes_longer(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 8; i++)
		sizes(1000, 10 * i);
	assert_shows(&progress_page, "977 KiB/s, 2");
	assert_lacks(&progress_page, "over");
}

static void a_throttle_below_the_floor_does_not_lengthen_the_time_left(void **state)
{
	start_run();
	run->settings.plan.throttle = 10000;
	throttle_target(10000);
	sizes(1000, 400);
	assert_shows(&progress_page, "4-6h left");
}

static void a_run_and_other_moves_add_up_only_what_remains(void **state)
{
	start_run();
	sizes(1000, 400);
	report("link 3 up\ndir /a\nholds orders 2 size=500000000\ndir /b\nholds orders 2 "
	       "size=100000000 future\ndisks 3\n");
	assert_shows(&move_list, "2 moves: 1.9 GiB to copy");
	assert_shows(&progress_page, "381 MiB of 1.9 GiB");
}

static void the_run_file_keeps_the_bytes_for_a_process_without_sizes(void **state)
{
	struct err err = { 0 };
	struct strbuf text;

	start_run();
	sizes(1000, 400);
	struct driver *driver = driver_new(run);
	struct command *cm =
		driver_step(driver, &(struct run_facts){ .cl = fixture_cluster(fx), .now = now() });

	command_free(&cm);
	driver_free(&driver);
	strbuf_init(&text);
	run_write(run, &text);
	run_free(&run);
	entry.run = run = run_read(text.s, text.len, &err);
	entry.id = run->id;
	strbuf_fini(&text);
	fixture_free(&fx);
	moves_free(&all);
	fx = fixture_new();
	all = moves_new();
	play("RP-08-normal.events", 1, 3);
	assert_shows(&progress_page, "381 MiB of 1.9 GiB");
}

static void a_leader_that_feeds_two_brokers_decides_the_time_left(void **state)
{
	static const int32_t other_target[] = { 5, 2, 3 };

	start_run();
	run->parts[1].target.replicas = other_target;
	sizes(1000, 400);
	assert_shows(&progress_page, "2-3m left");
}

static void whole_fetches_that_exceed_the_throttle_shorten_the_time_left(void **state)
{
	load("RP-05-api-style.zktree");
	throttle_target(120000);
	for (int i = 1; i <= 8; i++)
		sizes(76, 2 * i);
	assert_in_range(update()->progress.eta.likely.ms - now().ms, 280000, 310000);
}

static void a_paused_run_states_what_its_copies_still_receive(void **state)
{
	start_run();
	sizes(1000, 400);
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "up to 93 KiB/s");
	assert_shows(&move_list, "up to 93 KiB/s");
	assert_lacks(&move_list, "1 kB/s");
	status.has_full_dir = true;
	assert_shows(&progress_page, "up to 93 KiB/s");
}

static void a_stuck_run_says_so_first_and_names_the_remedy(void **state)
{
	start_run();
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	assert_shows(&progress_page, "0 of 2 done, 1 moving; 1 move is stuck");
	assert_shows(&progress_page, "Target broker 4 is down. DO Start broker 4.");
	assert_shows(&progress_page, "NEXT When broker 4 starts");
}

static void totals_with_a_stuck_move_have_no_time_left(void **state)
{
	start_run();
	sizes(1000, 400);
	assert_shows(&move_list, "left");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_lacks(&move_list, "left");
}

static void a_run_says_what_it_needs(void **state)
{
	start_run();
	assert_shows(&progress_page, "Press 7 to make another plan");
	status.blocker = "Broker 7 is down.";
	assert_shows(&progress_page, "WHY Broker 7 is down.");
	assert_shows(&move_list, "Broker 7 is down.");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "stays paused after you quit");
	status.has_full_dir = true;
	assert_shows(&progress_page, "cancel-full to cancel");
	run->mode = RUN_ACTIVE;
	entry = (struct run_entry){ run->id, .argument = run->id, .run = run };
	assert_shows(&progress_page, "resume to resume");
	entry.held = HELD_BY_OTHER;
	entry.holder = "process 7 on ops2";
	assert_shows(&progress_page, "DRIVER process 7 on ops2");
}

static void the_page_has_a_bar_and_the_time_of_day_of_the_end(void **state)
{
	char first[UNITS_TEXT_MAX], last[UNITS_TEXT_MAX];
	struct eta eta;

	start_run();
	throttle_target(12 << 20);
	sizes(1000, 400);
	eta = progress_of(all, NULL, &entry, now()).sum.eta;
	assert_shows(&progress_page,
		arena_printf(ar,
			"[#########------------------------------------]  20%%   ends %.5s to %.5s",
			units_clock(first, eta.earliest),
			units_clock(last, (wall_ms){ eta.latest.ms + 59999 })));
	run->settings.plan.throttle = 10000;
	run->parts[1].bytes = 20000 * MB;
	throttle_target(10000);
	assert_shows(&progress_page, ", in 2d");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "end unknown");
}

static void a_broker_has_its_rate_against_its_throttle_and_over_time(void **state)
{
	start_run();
	throttle_target(12 << 20);
	sizes(1000, 100);
	assert_shows(&progress_page, "THROTTLE 12 MiB/s");
	assert_shows(&progress_page, "4  measuring      ");
	sizes(1000, 200);
	assert_shows(&progress_page, "4  9.5 MiB/s  [########--]  ");
	for (int i = 3; i <= 9; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "4  9.5 MiB/s  [########--]  ");
	run->settings.plan.throttle = 24 << 20;
	assert_shows(&progress_page, "[########--] of 12 MiB/s");
	run->settings.plan.throttle = 12 << 20;
	assert_shows(&progress_page, "▆▆   1.0 GiB     ?");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "] paused");
}

static void a_broker_between_two_copies_keeps_its_rate(void **state)
{
	start_run();
	for (int i = 1; i <= 9; i++)
		sizes(1000, 100 * i);
	play("RP-08-normal.events", 4, 6);
	set_part(0, PART_DONE);
	assert_shows(&progress_page, "4  9.5 MiB/s  [#");
	sizes(1000, 1000);
	sizes(1000, 1000);
	sizes(1000, 1000);
	assert_shows(&progress_page, "4          -  [----------] waiting");
}

static void a_move_that_is_seen_before_its_throttle_keeps_the_brokers_rate(void **state)
{
	start_run();
	throttle_target(12 << 20);
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:4\"}}");
	for (int i = 1; i <= 3; i++)
		sizes(1000, 100 * i);
	set(ORDERS "/partitions/1/state",
		"{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_epoch\":9,"
		"\"isr\":[2,3]}");
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[2,3,4]},"
		"\"adding_replicas\":{\"0\":[4],\"1\":[4]},\"removing_replicas\":{\"0\":[1]}}");
	assert_shows(&progress_page, "4  9.5 MiB/s  [#");
}

static void a_slow_copy_fills_one_sign_of_its_bar(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 3; i++)
		sizes(1000, i);
	assert_shows(&progress_page, "98 KiB/s  [#---------]");
}

static void an_early_rate_is_not_fooled_by_the_jumps_of_a_throttle(void **state)
{
	struct meter meter = { { { { 1000 }, MB }, { { 6000 }, 12 * MB } }, .n = 2 };

	assert_int_equal(meter_early_rate(&meter, INT64_MAX), 11 * MB / 5);
	assert_int_equal(meter_early_rate(&meter, MB), MB);
	assert_int_equal(meter_early_rate(&meter, 1000), MB);
	meter.v[1].bytes = MB;
	assert_int_equal(meter_early_rate(&meter, MB), -1);
}

static void a_lowered_throttle_does_not_show_the_earlier_rate(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 6; i++)
		sizes(1000, 120 * i);
	run->varied_throttle = 6 << 20;
	throttle_target(6 << 20);
	sizes(1000, 780);
	assert_shows(&progress_page, "4  measuring");
	sizes(1000, 840);
	assert_shows(&progress_page, "4  5.7 MiB/s");
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.rate, 6 * MB);
}

/* The run gives half of its throttle to broker 4, which receives 1 MB in 10 s. */
static void share_throttle(int64_t throttle)
{
	const struct run_rate rate = {
		.broker = 4, .setting = THROTTLE_FOLLOWER_RATE, .wanted = throttle / 2
	};

	start_run();
	run->varied_throttle = throttle;
	run->rates = mem_dup(&rate, sizeof(rate));
	run->n_rates = 1;
	throttle_target(rate.wanted);
	for (int i = 1; i <= 3; i++)
		sizes(1000, i);
}

static void a_rate_above_a_tiny_throttle_is_explained(void **state)
{
	share_throttle(40000);
	assert_shows(&progress_page, "98 KiB/s  [##########] at minimum");
	assert_shows(&progress_page, "Kafka can't slow a copy");
}

static void a_share_of_the_throttle_is_explained(void **state)
{
	share_throttle(400 << 10);
	assert_shows(&progress_page, "] of 200 KiB/s");
	assert_shows(&progress_page, "share the throttle");
	assert_lacks(&progress_page, "Kafka can't slow a copy");
}

static void the_page_names_only_the_throttle_in_force(void **state)
{
	start_run();
	run->settings.plan.give_way = "billing=2m";
	run->settings.plan.timetable = "00:00-01:00=1MiB";
	run->settings.plan.zone = "0:0";
	run->lag_throttle = run->varied_throttle = 6 << 20;
	assert_shows(&progress_page, "limited to");
	run->varied_throttle = 1 << 20;
	assert_lacks(&progress_page, "limited to");
	entry.is_stalled = true;
	entry.holder = "process 7 on ops2";
	assert_shows(&progress_page, "TIMETABLE Inactive");
}

/* Broker 3 reports 14 s after its last report. Returns the rate of all moves. */
static int64_t dir_sizes(const char *in_a, const char *in_b)
{
	const char *lines = arena_printf(
		ar, "dir /a\nholds orders 0 size=9000000\n%sdir /b\n%sdisks 3\n", in_a, in_b);

	fx->at += 14000;
	for (const char *at = lines; (at = strchr(at, '\n')); at++)
		fx->at -= 1000; /* each line of the fixture takes a second */
	report(lines);
	return progress_of(all, NULL, NULL, now()).sum.rate;
}

static void a_log_dir_rate_counts_the_first_burst_like_the_report(void **state)
{
	load("fixture-a.zktree");
	report("link 3 up\n");
	set("/config/brokers/3",
		"{\"version\":1,\"config\":{\"replica.alter.log.dirs.io.max.bytes.per.second\":"
		"\"50000\"}}");
	dir_sizes("", "");
	dir_sizes("", "holds orders 0 size=1000000 future\n");
	assert_int_equal(dir_sizes("", "holds orders 0 size=1064000 future\n"), 76000);
	assert_int_equal(update()->progress.rate, 76000);
}

static void a_log_dir_rate_counts_moves_between_two_reports(void **state)
{
	load("fixture-a.zktree");
	report("link 3 up\n");
	dir_sizes("holds orders 1 size=1000000\n", "holds orders 0 size=1000 future\n");
	assert_int_equal(
		dir_sizes("", "holds orders 0 size=65000 future\nholds orders 1 size=1000000\n"),
		76000);
}

static void a_run_names_the_leader_throttle_that_slows_it(void **state)
{
	start_run();
	set("/config/brokers/1",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.rate\":\"10000\"}}");
	sizes(1000, 1);
	assert_lacks(&progress_page, "SLOW");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.replicas\":\"0:1\"}}");
	sizes(1000, 2);
	assert_shows(&progress_page, "SLOW Broker 1 has a leader throttle of 9.8 KiB/s");
	assert_shows(&progress_page, ":throttles");
	run->settings.plan.throttle = 10000;
	assert_lacks(&progress_page, "SLOW");
}

static void a_run_names_the_copy_that_producers_outrun(void **state)
{
	start_run();
	for (int i = 1; i < 5; i++)
		sizes(100 * i, 10 * i);
	assert_shows(&progress_page, "SLOW orders 0: Producers write faster than broker");
	assert_shows(&progress_page, "to raise the throttle");
}

static void a_run_says_that_it_restored_an_earlier_throttle(void **state)
{
	struct run_rate rate = {
		.broker = 4, .setting = THROTTLE_FOLLOWER_RATE, .is_restored = true
	};
	const char *removed, *restored;

	start_run();
	run->ended_at = now();
	run->rates = &rate;
	run->n_rates = 1;
	removed = text_of(&progress_page);
	rate.before = "10000";
	restored = text_of(&progress_page);
	run->rates = NULL;
	run->n_rates = 0;
	assert_non_null(strstr(removed, "throttles are removed"));
	assert_non_null(strstr(restored, "restored the earlier throttle of broker 4"));
}

static void a_cancel_that_worked_says_so(void **state)
{
	start_run();
	set_part(0, PART_CANCELLED);
	set_part(1, PART_CANCELLED);
	run->ended_at = now();
	assert_string_equal(run_ended_text(&entry, ar), "Run drain-1: cancelled.");
	run->only_cancels = true;
	assert_string_equal(run_ended_text(&entry, ar), "Cancelled the move of 2 partitions.");
}

static void without_a_throttle_the_bars_compare_the_brokers(void **state)
{
	start_run();
	run->settings.plan.throttle = 0;
	for (int i = 1; i <= 5; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "NO THROTTLE");
	assert_shows(&progress_page, "9.5 MiB/s  [##########]  ");
}

static void a_run_without_sizes_or_data_counts_partitions(void **state)
{
	start_run();
	run->parts[1].bytes = -1;
	set_part(0, PART_DONE);
	assert_shows(&progress_page, "]  50%   end unknown");
	assert_shows(&progress_page, "        ?     ?");
	for (int i = 0; i < 2; i++) {
		run->parts[i].original.replicas = run->parts[i].target.replicas;
		run->parts[i].bytes = 0;
	}
	assert_shows(&progress_page, "]  50%    no data to copy");
	assert_lacks(&progress_page, "BROKER");
}

static void moves_between_log_dirs_have_their_own_throttle(void **state)
{
	start_run();
	run->settings.plan.dir_throttle = 5 << 20;
	run->parts[1].target.dirs = (const char *[]){ NULL, "/b", NULL };
	assert_shows(&progress_page, "BROKER DIR TO DIR  THROTTLE 5.0 MiB/s");
	assert_shows(&progress_page, "2          -  [----------] waiting");
}

static void brokers_without_room_follow_the_log(void **state)
{
	const char *ids[101] = { 0 };
	struct run_part parts[100];
	struct run_part *own;

	start_run();
	for (int32_t i = 0; i < 100; i++) {
		int32_t *target = arena_alloc(ar, sizeof(*target));

		ids[i] = arena_printf(ar, "%d", *target = 100 + i);
		parts[i] = (struct run_part){ { "orders", target, .partition = 9 + i,
						      .n_replicas = 1 },
			run->parts[0].original, .bytes = (i + 1) * MB };
	}
	fixture_children(fx, "/brokers/ids", ids);
	own = run->parts;
	run->parts = parts;
	run->n_parts = 100;
	assert_shows(&progress_page, "more with fewer bytes left, below the log");
	assert_true(strstr(text_of(&progress_page), " 199 ") <
		strstr(text_of(&progress_page), "oncall"));
	assert_non_null(strstr(strstr(text_of(&progress_page), "oncall"), " 100 "));
	run->parts = own;
	run->n_parts = 2;
}

static void the_page_has_advice_only_when_needed_and_no_routine_lines(void **state)
{
	start_run();
	run_note(run, now(), SEVERITY_INFO, "Requested a step.")->kind = NOTE_REQUEST;
	run_note(run, now(), SEVERITY_INFO, "Throttling broker 4.")->kind = NOTE_RATE;
	assert_lacks(&progress_page, "NEXT");
	assert_lacks(&progress_page, "Requested");
	assert_lacks(&progress_page, "Throttling");
	set_state(-1, "1");
	assert_shows(&progress_page, "cluster UNHEALTHY");
	assert_shows(&progress_page, "1 partition offline");
}

static void the_page_of_a_run_lists_its_moving_partitions(void **state)
{
	start_run();
	sizes(1000, 400);
	assert_shows(&progress_page, "MOVING NOW");
	assert_shows(&progress_page, "orders 0    1 > 4  [####");
	assert_shows(&progress_page, " 40% of 954 MiB");
}

static void a_run_that_copies_nothing_says_what_it_waits_for(void **state)
{
	start_run();
	for (int i = 0; i < 4; i++)
		sizes(1000, 400);
	assert_shows(&progress_page, "%   waits for broker 4");
	assert_lacks(&progress_page, "m left");
}

static void a_read_only_console_offers_no_key_to_resume(void **state)
{
	static struct plan_form read_only = { .refusal = "Read-only." };

	start_run();
	run->mode = RUN_PAUSED;
	fx->world->form = &read_only;
	assert_shows(&progress_page, "NEXT Read-only.");
	fx->world->form = NULL;
}

static void the_gate_of_another_process_is_shown(void **state)
{
	start_run();
	entry.held = HELD_BY_OTHER;
	entry.status = NULL;
	run_note(run, now(), SEVERITY_WARNING, "Broker 7 is down.")->kind = NOTE_BLOCKED;
	assert_shows(&progress_page, "WAITING");
	assert_shows(&progress_page, "WHY Broker 7 is down.");
	run_note(run, now(), SEVERITY_INFO, "Resolved.")->kind = NOTE_UNBLOCKED;
	assert_shows(&progress_page, "RUNNING");
}

static void an_ended_run_shows_what_differs_from_the_plan(void **state)
{
	start_run();
	set_part(0, PART_DONE);
	set_part(1, PART_FAILED);
	run->parts[1].error = "The topic was deleted.";
	run->ended_at = fixture_now(fx);
	assert_shows(&progress_page, "[Run] FAILED   drain-1: 1 of 2 done, 1 failed");
	assert_shows(&progress_page, "orders 1: The topic was deleted.");
	assert_shows(&report_page, "oncall");
}

static void a_damaged_run_file_is_listed_with_its_error(void **state)
{
	start_run();
	entry = (struct run_entry){ run->id, .error = "line 3 is damaged" };
	assert_shows(&runs_list, "drain-1 unreadable ?");
	assert_shows(&progress_page, "ERROR line 3 is damaged");
	assert_shows(&report_page, "Can't read the run");
	assert_shows(&move_page, "STARTED unknown");
}

static void a_cancel_without_an_original_in_sync_is_refused(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(4, "4");
	form.cancel = run_check_cancel(NULL, &(struct run_facts){ .cl = fixture_cluster(fx) });
	assert_shows(&cancel_page, "Nothing can be cancelled");
	assert_shows(&cancel_page, "ERROR orders 0: No original");
	assert_shows(&cancel_page, "REFUSED orders 0 (1 > 4");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

static void a_stalled_copy_names_the_list_that_shares_its_rate(void **state)
{
	load("RP-05-api-style.zktree");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"*\"}}");
	set("/config/brokers/4",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1000\"}}");
	sizes(100, 10);
	sizes(100, 10);
	assert_int_equal(sizes(100, 10)->phase, MOVE_STUCK);
	assert_shows(&move_list, "rate is shared on 4");
}

static const struct CMUnitTest tests[] = {
	TEST(the_old_size_of_a_new_leader_does_not_shrink_the_move),
	TEST(the_rate_is_measured_again_after_a_large_change_of_the_throttle),
	TEST(an_old_log_on_the_target_does_not_count_for_the_rate),
	TEST(each_broker_has_its_own_dir_move),
	TEST(without_moves_nothing_is_due),
	TEST(an_old_entry_is_leftover_and_not_finishing),
	TEST(a_malformed_request_node_is_reported),
	TEST(a_move_without_sizes_is_unknown_and_never_stuck),
	TEST(a_move_is_done_at_its_target_and_later_forgotten),
	TEST(a_cancelled_move_shows_the_new_order),
	TEST(an_entry_and_its_reassignment_are_one_move),
	TEST(before_kafka_2_4_the_entry_is_the_move),
	TEST(the_time_left_skips_the_burst_and_counts_writes),
	TEST(a_copy_that_falls_behind_has_no_end),
	TEST(progress_never_falls_or_passes_the_total),
	TEST(a_throttled_copy_may_pause_for_15_s),
	TEST(a_stalled_copy_names_the_list_that_shares_its_rate),
	TEST(each_blocker_names_its_broker),
	TEST(a_dead_leader_with_a_successor_is_no_blocker_at_first),
	TEST(the_deletion_of_its_topic_is_not_blamed_on_a_broker),
	TEST(a_stale_isr_makes_no_move_stuck),
	TEST(old_sizes_show_their_age),
	TEST(only_a_deleted_topic_is_removed),
	TEST(a_dir_move_survives_an_offline_target),
	TEST(a_stalled_dir_move_has_no_end),
	TEST(a_failed_dir_move_is_stuck_within_the_advised_sample),
	TEST(a_dir_move_that_pauses_for_its_throttle_is_not_stuck),
	TEST(a_cancelled_dir_move_is_not_done),
	TEST(a_copy_behind_another_is_queued),
	TEST(a_move_names_its_run),
	TEST(a_finished_move_leaves_the_list_with_its_run),
	TEST(a_move_that_the_run_has_not_sent_has_no_owner),
	TEST(the_time_of_a_run_includes_waiting_partitions),
	TEST(a_leader_needs_longer_for_two_targets_than_for_one),
	TEST(the_time_of_tiny_partitions_follows_their_recent_pace),
	TEST(the_time_of_one_slot_is_within_a_quarter_of_real_paces),
	TEST(the_pace_of_tiny_partitions_omits_their_wait_for_a_slot),
	TEST(a_run_that_waits_and_copies_nothing_has_no_time),
	TEST(the_blocker_of_another_process_makes_the_end_unknown),
	TEST(a_run_has_no_time_while_its_target_does_not_answer),
	TEST(a_run_has_no_time_while_its_leader_does_not_answer),
	TEST(a_run_has_no_time_if_its_target_hangs_before_the_first_copy),
	TEST(a_growing_partition_counts_its_planned_bytes),
	TEST(a_replica_that_stays_is_not_called_a_target),
	TEST(a_replica_without_bytes_is_not_copying),
	TEST(a_move_that_is_stuck_on_an_old_copy_names_it),
	TEST(a_replica_that_its_broker_refuses_is_not_copying),
	TEST(a_replica_that_is_being_created_is_not_refused),
	TEST(a_cancelled_move_leaves_the_total),
	TEST(times_survive_a_step_of_the_wall_clock),
	TEST(a_step_of_the_wall_clock_does_not_change_how_long_a_move_is_listed),
	TEST(a_run_without_a_process_is_named),
	TEST(all_screens_show_the_numbers_of_the_run),
	TEST(a_partition_that_kafka_has_moved_is_neither_moving_nor_done),
	TEST(the_bytes_of_a_run_survive_a_new_process),
	TEST(the_bytes_of_a_run_survive_a_cancel),
	TEST(the_bytes_never_look_complete_while_partitions_remain),
	TEST(a_burst_does_not_shorten_the_time_left),
	TEST(a_copy_that_is_slower_than_its_throttle_takes_longer),
	TEST(a_throttle_below_the_floor_does_not_lengthen_the_time_left),
	TEST(a_run_and_other_moves_add_up_only_what_remains),
	TEST(the_run_file_keeps_the_bytes_for_a_process_without_sizes),
	TEST(a_leader_that_feeds_two_brokers_decides_the_time_left),
	TEST(whole_fetches_that_exceed_the_throttle_shorten_the_time_left),
	TEST(a_paused_run_states_what_its_copies_still_receive),
	TEST(a_stuck_run_says_so_first_and_names_the_remedy),
	TEST(totals_with_a_stuck_move_have_no_time_left),
	TEST(a_run_says_what_it_needs),
	TEST(the_page_has_a_bar_and_the_time_of_day_of_the_end),
	TEST(a_broker_has_its_rate_against_its_throttle_and_over_time),
	TEST(a_broker_between_two_copies_keeps_its_rate),
	TEST(a_slow_copy_fills_one_sign_of_its_bar),
	TEST(a_move_that_is_seen_before_its_throttle_keeps_the_brokers_rate),
	TEST(an_early_rate_is_not_fooled_by_the_jumps_of_a_throttle),
	TEST(a_lowered_throttle_does_not_show_the_earlier_rate),
	TEST(a_rate_above_a_tiny_throttle_is_explained),
	TEST(a_share_of_the_throttle_is_explained),
	TEST(the_page_names_only_the_throttle_in_force),
	TEST(a_log_dir_rate_counts_the_first_burst_like_the_report),
	TEST(a_log_dir_rate_counts_moves_between_two_reports),
	TEST(a_run_names_the_leader_throttle_that_slows_it),
	TEST(a_run_names_the_copy_that_producers_outrun),
	TEST(a_run_says_that_it_restored_an_earlier_throttle),
	TEST(a_cancel_that_worked_says_so),
	TEST(without_a_throttle_the_bars_compare_the_brokers),
	TEST(a_run_without_sizes_or_data_counts_partitions),
	TEST(moves_between_log_dirs_have_their_own_throttle),
	TEST(brokers_without_room_follow_the_log),
	TEST(the_page_has_advice_only_when_needed_and_no_routine_lines),
	TEST(the_page_of_a_run_lists_its_moving_partitions),
	TEST(a_run_that_copies_nothing_says_what_it_waits_for),
	TEST(a_read_only_console_offers_no_key_to_resume),
	TEST(the_gate_of_another_process_is_shown),
	TEST(an_ended_run_shows_what_differs_from_the_plan),
	TEST(a_damaged_run_file_is_listed_with_its_error),
	TEST(a_cancel_without_an_original_in_sync_is_refused),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
