/* SPDX-License-Identifier: Apache-2.0 */
/* The wait of batch commands, on a recording. */
#include "batch/wait.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static struct options opt;
static struct session *ss;
static struct batch_job job;
static unsigned n_turns;

static void count_turn(void *ctx, const struct changes *ch)
{
	n_turns++;
}

static int set_up(void **state)
{
	opt = (struct options){ .replay_file = fixture_case("../released/deletion.trace"),
		.at = -1 };
	ss = session_new(&opt, NULL, session_ask_all, NULL);
	assert_non_null(ss);
	job = (struct batch_job){ .opt = &opt, .loop = { &job.world, .show = count_turn } };
	world_open(&job.world, &opt, ss, 0);
	n_turns = 0;
	return 0;
}

static int tear_down(void **state)
{
	world_close(&job.world);
	session_free(&ss);
	return 0;
}

static void a_wait_turns_the_loop_only_before_its_deadline(void **state)
{
	assert_false(batch_wait(&job, batch_deadline(&job, 0), 0));
	assert_int_equal(n_turns, 0);
	assert_true(batch_wait(&job, batch_deadline(&job, 1), 0));
	assert_int_equal(n_turns, 1);
}

static void after_a_signal_only_the_wait_for_a_last_answer_continues(void **state)
{
	job.loop.signal = SIGINT;
	assert_false(batch_wait(&job, BATCH_NO_DEADLINE, 0));
	assert_true(batch_wait_despite_signal(&job, BATCH_NO_DEADLINE, 0));
	assert_int_equal(n_turns, 1);
}

static void the_option_for_sets_a_deadline(void **state)
{
	assert_int_equal(batch_deadline_of_for(&job, (mono_ms){ 5 }).ms, BATCH_NO_DEADLINE.ms);
	opt.watch_for = 1000;
	assert_int_equal(batch_deadline_of_for(&job, (mono_ms){ 5 }).ms, 1005);
}

static void work_since_the_last_turn_does_not_count_against_a_limit(void **state)
{
	struct options no_cluster = { 0 };
	struct session *live = session_new(&no_cluster, NULL, (struct session_ask){ 0 }, NULL);
	struct batch_job worker = { .world.ss = live };
	mono_ms after_work;

	assert_non_null(live);
	do
		after_work = loop_real_mono();
	while (after_work.ms == session_mono(live).ms);
	assert_true(batch_deadline(&worker, 1000).ms >= after_work.ms + 1000);
	session_free(&live);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_wait_turns_the_loop_only_before_its_deadline),
		TEST(after_a_signal_only_the_wait_for_a_last_answer_continues),
		TEST(the_option_for_sets_a_deadline),
		TEST(work_since_the_last_turn_does_not_count_against_a_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
