/* SPDX-License-Identifier: Apache-2.0 */
/* The phases and the rates of moves between log dirs. Cases LD-*. */
#include "core/run/run_check.h"
#include "tests/unit/view/moves_world.h"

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

static void the_cancel_of_a_run_between_log_dirs_offers_to_stop_it(void **state)
{
	load("fixture-a.zktree");
	play("LD-01-active.logdirs.json", 1, 1);
	form.cancel = run_check_cancel(NULL, &(struct run_facts){ .cl = fixture_cluster(fx) });
	assert_shows(&cancel_page, "until broker 1 restarts");
	assert_lacks(&cancel_page, "To avoid");
	str_printf(form.cancel_run, sizeof(form.cancel_run), "balance");
	assert_shows(&cancel_page, "To avoid a broker's restart, press Esc, then x");
	form.cancel_run[0] = '\0';
}

static void a_stalled_dir_move_has_no_end(void **state)
{
	load("fixture-a.zktree");
	play("LD-02-stuck.logdirs.jsonl", 1, 5);
	assert_shows(&move_list, "0 ? stuck 4m: copy has stopped");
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

static void each_broker_has_its_own_dir_move(void **state)
{
	load("fixture-a.zktree");
	report("link 2 up\n");
	assert_int_equal(play("LD-18-two-brokers.logdirs.json", 1, 1)->percent, 25);
	assert_int_equal(moves_at(all, 1)->percent, 50);
	assert_int_equal(moves_totals(all)->n_active, 2);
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

static const struct CMUnitTest tests[] = {
	TEST(a_dir_move_survives_an_offline_target),
	TEST(the_cancel_of_a_run_between_log_dirs_offers_to_stop_it),
	TEST(a_stalled_dir_move_has_no_end),
	TEST(a_failed_dir_move_is_stuck_within_the_advised_sample),
	TEST(a_dir_move_that_pauses_for_its_throttle_is_not_stuck),
	TEST(a_cancelled_dir_move_is_not_done),
	TEST(a_copy_behind_another_is_queued),
	TEST(each_broker_has_its_own_dir_move),
	TEST(a_cancelled_move_leaves_the_total),
	TEST(a_log_dir_rate_counts_the_first_burst_like_the_report),
	TEST(a_log_dir_rate_counts_moves_between_two_reports),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
