/* SPDX-License-Identifier: Apache-2.0 */
/* Tests when the rows of an open plan are checked, and their order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/plans/plan_form.h"

static const struct changes none;
static struct fixture_plan *fp;
static struct plan_form form;
static struct world_facts world = { .form = &form };
static struct arena *ar;
static struct view *view;

static int set_up(void **state)
{
	fp = fixture_plan_new(60);
	ar = arena_new(0);
	fixture_plan_dirs(fp, 2, 1000000);
	fixture_plan_topic(fp, "a", "1,2 2,3", 1000);
	fixture_plan_topic(fp, "b-1", "3,1", 1000);
	world.cl = fixture_plan_apply(fp);
	plan_form_init(&form, world.cl, &(struct plan_settings){ 0 });
	plan_form_take(&form, plan_editor_new(plan_new(), &form.fa), "empty");
	return 0;
}

static int tear_down(void **state)
{
	view_free(&view);
	plan_form_fini(&form);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static void commit(size_t n)
{
	assert_int_equal(plan_edit_commit(form.ed), n);
	plan_form_edited(&form, n);
}

static void edit(struct plan_key key, const char *replicas)
{
	assert_true(plan_input_replicas(form.ed, key, replicas, NULL));
	commit(1);
}

static size_t errors(void)
{
	return plan_check_totals(form.ed->check).n_errors;
}

static bool change_cluster(void)
{
	struct changes ch;

	model_changes_clear(fp->fx->md);
	fixture_plan_apply(fp);
	ch = model_changes(fp->fx->md);
	return plan_form_update(&form, &ch, true, (mono_ms){ 1000000 });
}

static const char *shown(const struct view_type *type, const char *filter)
{
	struct query qu = fixture_query(filter, -1, false);
	struct strbuf text;

	if (!view)
		view = view_new(type, &world, NULL);
	view_update(view, NULL, &qu, fixture_now(fp->fx));
	strbuf_init(&text);
	table_print(view_table(view), 80, 0, 30, true, &text);
	return strbuf_to_arena(&text, ar);
}

static void assert_has(const char *text, const char *part)
{
	if (!strstr(text, part))
		fail_msg("no \"%s\" in:\n%s", part, text);
}

static void make_large_plan(void)
{
	fixture_plan_fill(fp, 1, 4100, 1, 1);
	fixture_plan_broker(fp, 61);
	fixture_plan_apply(fp);
	for (int32_t i = 0; i < 4100; i++)
		plan_edit_replicas(form.ed, (struct plan_key){ "t00000", i }, &(int32_t){ 61 }, 1);
	commit(4100);
}

static void a_large_plan_is_checked_in_slices(void **state)
{
	make_large_plan();
	fixture_plan_broker(fp, 61)->is_down = true;
	assert_true(change_cluster());
	assert_false(plan_form_update(&form, &none, true, (mono_ms){ 1000001 }));
	assert_int_equal(errors(), 4100);
}

static void a_large_plan_is_not_checked_between_keys(void **state)
{
	const struct changes brokers = { .bits = CHG_BROKERS };
	mono_ms now = { 1000000 };

	make_large_plan();
	fixture_plan_broker(fp, 61)->is_down = true;
	fixture_plan_apply(fp);
	for (int key = 0; key < 40; key++, now.ms += 250) {
		form.last_key = now;
		assert_false(plan_form_update(&form, &brokers, true, now));
	}
	assert_int_equal(errors(), 0);
	now.ms += 1000;
	while (plan_form_update(&form, &none, true, now))
		continue;
	assert_int_equal(errors(), 4100);
}

/* Each finished check lists the rows again. */
static size_t checks_in_a_minute(mono_ms *now, uint32_t bits)
{
	uint64_t before = form.rows_gen;

	for (int step = 0; step < 240; step++, now->ms += 250)
		while (plan_form_update(&form, &(struct changes){ .bits = bits }, true, *now))
			continue;
	return form.rows_gen - before;
}

static void reports_of_sizes_and_configs_rarely_check_a_large_plan(void **state)
{
	mono_ms now = { 1000000 };

	make_large_plan();
	assert_in_range(
		checks_in_a_minute(&now, CHG_DISKS | CHG_BROKERS | CHG_TOPIC | CHG_COUNTS), 10, 20);
}

static void a_fault_does_not_wait_for_the_routine_check(void **state)
{
	const struct changes brokers = { .bits = CHG_BROKERS };

	make_large_plan();
	while (plan_form_update(&form, &brokers, true, (mono_ms){ 1000000 }))
		continue;
	assert_false(plan_form_update(&form, &brokers, true, (mono_ms){ 1001500 }));
	fixture_plan_broker(fp, 61)->is_down = true;
	fixture_plan_apply(fp);
	assert_true(plan_form_update(&form, &brokers, true, (mono_ms){ 1001501 }));
}

static void take_plan_of_sizes(void)
{
	struct plan *plan = plan_new();

	fixture_plan_topic(fp, "c", "1,2", 5000);
	fixture_plan_topic(fp, "huge", "1,2", 90000);
	fixture_plan_apply(fp);
	plan_set(plan, &(struct plan_entry){ "a", (int32_t[]){ 4, 2 }, .n_replicas = 2 });
	plan_set(plan, &(struct plan_entry){ "c", (int32_t[]){ 4, 2 }, .n_replicas = 2 });
	plan_set(plan, &(struct plan_entry){ "huge", (int32_t[]){ 2, 1 }, .n_replicas = 2 });
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "sizes");
}

static const char *row_keys(const struct view_type *type)
{
	const char *text = "";

	shown(type, "");
	const struct table *tb = view_table(view);

	for (size_t i = 0; i < tb->n_rows; i++)
		text = arena_printf(ar, "%s%s ", text, tb->key(tb, i));
	return text;
}

static void a_plan_opens_with_the_largest_copies_and_edits_move_no_row(void **state)
{
	take_plan_of_sizes();
	assert_string_equal(row_keys(&plan_list), "c-0 a-0 huge-0 ");
	assert_string_equal(form.ed->plan->v[0].topic, "a");
	edit((struct plan_key){ "huge", 0 }, "4,5");
	edit((struct plan_key){ "b-1", 0 }, "4,5");
	assert_string_equal(row_keys(&plan_list), "c-0 a-0 b-1-0 huge-0 ");
}

static void rows_are_ordered_when_their_sizes_arrive(void **state)
{
	struct plan *plan = plan_new();

	plan_set(plan, &(struct plan_entry){ "a", (int32_t[]){ 4, 2 }, .n_replicas = 2 });
	plan_set(plan, &(struct plan_entry){ "late", (int32_t[]){ 4, 2 }, .n_replicas = 2 });
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "early");
	assert_string_equal(row_keys(&plan_list), "a-0 late-0 ");
	fixture_plan_topic(fp, "late", "1,2", 5000);
	change_cluster();
	assert_string_equal(row_keys(&plan_list), "late-0 a-0 ");
}

static void the_matrix_has_the_sizes_next_to_its_side_pane(void **state)
{
	take_plan_of_sizes();
	view = view_new(&plan_matrix, &world, NULL);
	view->has_side = true;
	view_resize(view, 80);
	assert_string_equal(row_keys(&plan_matrix), "c-0 a-0 huge-0 ");
	assert_has(shown(&plan_matrix, ""), " COPY ");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_large_plan_is_checked_in_slices),
		TEST(a_large_plan_is_not_checked_between_keys),
		TEST(reports_of_sizes_and_configs_rarely_check_a_large_plan),
		TEST(a_fault_does_not_wait_for_the_routine_check),
		TEST(a_plan_opens_with_the_largest_copies_and_edits_move_no_row),
		TEST(rows_are_ordered_when_their_sizes_arrive),
		TEST(the_matrix_has_the_sizes_next_to_its_side_pane),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
