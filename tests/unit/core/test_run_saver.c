/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of changes in a run file. tests/sim/runs compares each save with its run. */
#include "core/run/run_saver.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

static struct run *run;
static struct run_saver saver;
static struct strbuf file, text;

static enum run_save_kind save(void)
{
	enum run_save_kind kind = run_saver_next(&saver, run, RUN_APPENDS_FROM, &text);

	if (kind == RUN_SAVE_WHOLE)
		strbuf_clear(&file);
	strbuf_put(&file, text.s);
	return kind;
}

static int set_up(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(2);
	struct plan_entry entry = { .topic = "t", .replicas = (int32_t[]){ 2 }, .n_replicas = 1 };
	struct plan *plan = plan_new();

	for (; entry.partition < RUN_APPENDS_FROM; entry.partition++) {
		*fixture_plan_partition(fp, "t", entry.partition) =
			(struct fixture_partition){ .replicas = { 1 }, .n_replicas = 1 };
		plan_set(plan, &entry);
	}
	const struct cluster *cl = fixture_plan_apply(fp);

	run = run_new(plan, cl, &(struct run_settings){ 0 }, fixture_now(fp->fx));
	plan_free(&plan);
	fixture_plan_free(&fp);
	strbuf_init(&file);
	strbuf_init(&text);
	return save() == RUN_SAVE_WHOLE ? 0 : -1;
}

static int tear_down(void **state)
{
	run_free(&run);
	run_saver_fini(&saver);
	strbuf_fini(&file);
	strbuf_fini(&text);
	return 0;
}

static void assert_file_has_the_run(void)
{
	struct run *read = run_read(file.s, file.len, NULL);
	SCOPED_STRBUF(wanted);
	SCOPED_STRBUF(got);

	assert_non_null(read);
	run_write(run, &wanted);
	run_write(read, &got);
	assert_string_equal(got.s, wanted.s);
	run_free(&read);
}

static void a_line_has_only_what_has_changed(void **state)
{
	run->mode = RUN_PAUSED;
	run->refuses_outages = false;
	run_note(run, (wall_ms){ 5 }, SEVERITY_INFO, "Two\nlines");
	assert_int_equal(save(), RUN_SAVE_CHANGES);
	assert_string_equal(text.s,
		"{\"mode\":\"paused\",\"refuses_outages\":null,\"notes\":{\"0\":{\"at\":5,"
		"\"severity\":\"info\",\"text\":\"Two\\nlines\"},\"count\":1}}\n");
	assert_file_has_the_run();
	run->n_notes = 0;
	save();
	assert_string_equal(text.s, "{\"notes\":{\"count\":0}}\n");
	assert_file_has_the_run();
}

static void the_changes_at_most_double_the_file(void **state)
{
	size_t limit = 2 * file.len + 1000;
	int n_whole = 0;

	for (int i = 1; i <= 300; i++) {
		run->parts[0].copied = i;
		n_whole += save() == RUN_SAVE_WHOLE;
		assert_in_range(file.len, 1, limit);
	}
	assert_in_range(n_whole, 2, 5);
	assert_file_has_the_run();
}

static void a_small_or_ended_run_is_saved_whole(void **state)
{
	run->n_parts--;
	assert_int_equal(save(), RUN_SAVE_WHOLE);
	assert_int_equal(save(), RUN_SAVE_WHOLE);
	run->n_parts++;
	save();
	assert_int_equal(save(), RUN_SAVE_CHANGES);
	run->ended_at = run->started_at;
	assert_int_equal(save(), RUN_SAVE_WHOLE);
}

static size_t count_submitted(size_t n_bytes)
{
	struct run *read = run_read(file.s, n_bytes, NULL);

	assert_non_null(read);
	size_t n = read->by_state[PART_SUBMITTED];

	run_free(&read);
	return n;
}

static void an_unfinished_last_line_is_ignored(void **state)
{
	run->parts[3].state = PART_SUBMITTED;
	save();
	size_t start = file.len;

	run->parts[7].state = PART_SUBMITTED;
	save();
	for (size_t n = start; n < file.len; n++)
		assert_int_equal(count_submitted(n), 1);
	assert_int_equal(count_submitted(file.len), 2);
	memset(file.s + start, 0, 20);
	assert_int_equal(count_submitted(file.len), 1);
}

static void any_other_damage_refuses_the_file(void **state)
{
	static const char *const cases[][2] = {
		{ "{\"mode\":\"pau{\"sent_at\":5}\n", "damaged at line" },
		{ "{\"mode\":null}\n", "\"mode\" has an invalid value" },
		{ "{\"more\":1}\n{}\n", "\"more\" is unknown" },
		{ "{\"notes\":[]}\n", "\"notes\" has an invalid value" },
		{ "{\"notes\":{\"1\":{}}}\n", "\"notes\" has an invalid value" },
		{ "{\"notes\":{\"count\":1}}\n", "\"notes\" has an invalid value" },
		{ "{\"notes\":{\"0\":{}}}\n", "\"at\" is missing" },
		{ "{\"id\":\"../x\"}\n", "valid file name" },
		{ "damaged", "More text" },
	};
	size_t whole = file.len;

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct err err = { 0 };

		file.len = whole;
		strbuf_put(&file, cases[i][0]);
		assert_null(run_read(file.s, file.len, &err));
		if (!strstr(err.text, cases[i][1]))
			fail_msg("%s gives: %s", cases[i][0], err.text);
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_line_has_only_what_has_changed),
		TEST(the_changes_at_most_double_the_file),
		TEST(a_small_or_ended_run_is_saved_whole),
		TEST(an_unfinished_last_line_is_ignored),
		TEST(any_other_damage_refuses_the_file),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
