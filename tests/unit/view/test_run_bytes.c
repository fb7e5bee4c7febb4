/* SPDX-License-Identifier: Apache-2.0 */
/* The bytes that a run has copied, and its progress without sizes. */
#include "tests/unit/view/moves_world.h"

static void a_growing_partition_counts_its_planned_bytes(void **state)
{
	start_run();
	sizes(3000, 2500);
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.done, 1000 * MB);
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

static void a_run_without_sizes_or_data_counts_partitions(void **state)
{
	start_run();
	run->parts[1].bytes = -1;
	set_part(0, PART_DONE);
	assert_shows(&progress_page, "]  50%   end unknown");
	assert_shows(&progress_page, "        ? Run ");
	for (int i = 0; i < 2; i++) {
		run->parts[i].original.replicas = run->parts[i].target.replicas;
		run->parts[i].bytes = 0;
	}
	assert_shows(&progress_page, "]  50%    no data to copy");
	assert_lacks(&progress_page, "BROKER");
}

static void the_headline_is_of_the_same_moment_as_the_rows(void **state)
{
	start_run();
	entry.status = NULL;
	sizes(1000, 400);
	run->parts[0].copied = 900 * MB; /* the driver has a later reading */
	assert_shows(&progress_page, " 40% of 954 MiB");
	assert_shows(&progress_page, "381 MiB of 1.9 GiB");
	set_part(0, PART_CANCELLED);
	assert_shows(&progress_page, "858 MiB of 1.9 GiB");
}

static void a_move_shows_one_size_of_its_copy(void **state)
{
	start_run();
	sizes(1000, 400);
	/* A long list of moves is updated only once a second. */
	fixture_said(fx, "dir /d\nholds orders 0 size=900000000\ndisks 4\n");
	model_changes_clear(fx->md);
	assert_shows(&move_page, "COPIED 381 MiB of 954 MiB");
	assert_shows(&move_page, "new            381 MiB");
}

static const struct CMUnitTest tests[] = {
	TEST(a_growing_partition_counts_its_planned_bytes),
	TEST(the_bytes_of_a_run_survive_a_new_process),
	TEST(the_bytes_of_a_run_survive_a_cancel),
	TEST(the_bytes_never_look_complete_while_partitions_remain),
	TEST(the_run_file_keeps_the_bytes_for_a_process_without_sizes),
	TEST(a_run_without_sizes_or_data_counts_partitions),
	TEST(the_headline_is_of_the_same_moment_as_the_rows),
	TEST(a_move_shows_one_size_of_its_copy),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
