/* SPDX-License-Identifier: Apache-2.0 */
/* The loop and the world, on a recording in which three topics are deleted. */
#include "app/world/loop.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "app/session/session.h"
#include "core/deletion/deletion.h"
#include "core/timeline/timeline.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static struct options opt;
static struct session *ss;
static struct world world;
static struct loop loop;
static dur_ms held_for;
static uint32_t shown_bits;

static dur_ms hold(void *ctx)
{
	return held_for;
}

static void show(void *ctx, const struct changes *ch)
{
	shown_bits = ch ? ch->bits : 0;
}

/* The next turn plays the whole recording. */
static int set_up(void **state)
{
	opt = (struct options){ .replay_file = fixture_case("../released/deletion.trace"),
		.at = -1 };
	ss = session_new(&opt, NULL, session_ask_all, NULL);
	assert_non_null(ss);
	world_open(&world, &opt, ss, WORLD_DELETIONS);
	loop = (struct loop){ .world = &world };
	return 0;
}

static int tear_down(void **state)
{
	world_close(&world);
	session_free(&ss);
	return 0;
}

static void the_loop_updates_the_world_without_a_screen(void **state)
{
	uint64_t before = world.facts.versions.deletions;

	assert_true(loop_turn(&loop, 0));
	assert_int_equal(deletions_count(world.facts.deletions), 3);
	assert_true(world.facts.versions.deletions > before);
}

static void a_part_that_is_not_open_does_not_exist(void **state)
{
	assert_true(loop_turn(&loop, 0));
	assert_null(world.facts.problems);
	assert_null(world.facts.moves);
	assert_null(world.facts.runs);
	assert_null(world.facts.operate);
}

static void a_world_without_changes_needs_no_turn(void **state)
{
	assert_int_equal(world_wait(&world), 0);
	assert_true(loop_turn(&loop, 0));
	assert_int_equal(world_wait(&world), -1);
}

static void a_held_update_loses_no_change(void **state)
{
	loop.hold = hold;
	loop.show = show;
	held_for = 60;
	assert_true(loop_turn(&loop, 0));
	assert_int_equal(shown_bits, 0);
	held_for = 0;
	assert_true(loop_turn(&loop, 0));
	assert_true(shown_bits & CHG_TOPICS);
	assert_true(loop_turn(&loop, 0));
	assert_int_equal(shown_bits, 0);
}

static void a_restart_forgets_the_deletions_and_tells_the_views(void **state)
{
	uint64_t before;

	assert_true(loop_turn(&loop, 0));
	before = world.facts.versions.deletions;
	world_restart(&world);
	assert_int_equal(deletions_count(world.facts.deletions), 0);
	assert_true(world.facts.versions.deletions > before);
}

#define PLAYED_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void a_replay_that_starts_again_has_each_event_once(void **state)
{
	world_close(&world);
	world_open(&world, &opt, ss, WORLD_EVENTS);
	assert_true(loop_turn(&loop, 0));
	size_t n = timeline_count(world.facts.timeline);

	session_replay_seek(ss, 0);
	session_replay_seek(ss, session_replay(ss).length);
	assert_true(loop_turn(&loop, 0));
	assert_true(n > 3);
	assert_int_equal(timeline_count(world.facts.timeline), n);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		PLAYED_TEST(the_loop_updates_the_world_without_a_screen),
		PLAYED_TEST(a_replay_that_starts_again_has_each_event_once),
		PLAYED_TEST(a_part_that_is_not_open_does_not_exist),
		PLAYED_TEST(a_world_without_changes_needs_no_turn),
		PLAYED_TEST(a_held_update_loses_no_change),
		PLAYED_TEST(a_restart_forgets_the_deletions_and_tells_the_views),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
