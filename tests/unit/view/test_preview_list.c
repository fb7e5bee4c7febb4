/* SPDX-License-Identifier: Apache-2.0 */
#include "view/topics/preview_list.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "core/select/preview.h"
#include "tests/lib/fixture.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

struct bench {
	struct fixture_plan *fp;
	struct policy policy;
	struct choice *before;
	struct previewer *previewer;
	struct preview preview;
	struct world_facts world;
	struct view *view;
	size_t clock_reads_left;
};

/* The topics "t00000" and up. The first of them is selected. */
static void begin(struct bench *be, int n_topics)
{
	*be = (struct bench){
		.fp = fixture_plan_new(1), .before = choice_new(), .clock_reads_left = SIZE_MAX
	};
	fixture_plan_fill(be->fp, n_topics, 1, 1, 1);
	policy_init(&be->policy);
	be->world = (struct world_facts){
		.cl = fixture_plan_apply(be->fp), .policy = &be->policy, .preview = &be->preview
	};
	choice_mark(be->before, be->world.cl->topics[0], true);
	be->previewer = previewer_new(be->world.cl, &be->policy, be->before);
	be->view = view_new(&preview_list, &be->world, NULL);
}

static void end(struct bench *be)
{
	view_free(&be->view);
	previewer_free(&be->previewer);
	choice_free(&be->before);
	policy_fini(&be->policy);
	fixture_plan_free(&be->fp);
}

static bool is_late(void *ctx)
{
	struct bench *be = ctx;

	return be->clock_reads_left-- == 0;
}

static const struct table *type(struct bench *be, const char *pattern)
{
	static const struct changes none;

	previewer_update(be->previewer, NULL);
	previewer_look(be->previewer, pattern, is_late, be, &be->preview);
	view_update(be->view, &none, NULL, fixture_now(be->fp->fx));
	return view_table(be->view);
}

static void assert_marks(const struct table *tb, const char *expected)
{
	struct arena *ar = arena_new(0);
	SCOPED_STRBUF(marks);

	for (size_t i = 0; i < tb->n_rows; i++)
		strbuf_printf(&marks, "%c%s", table_row(tb, i, ar).mark, tb->key(tb, i));
	arena_free(&ar);
	assert_string_equal(marks.s, expected);
}

static void the_rows_are_the_matches_and_what_was_selected(void **state)
{
	struct bench be;

	begin(&be, 4);
	assert_marks(type(&be, ""), "*t00000 t00001 t00002 t00003");
	assert_marks(type(&be, ".*[023]"), "*t00000+t00002+t00003");
	assert_string_equal(view_table(be.view)->title, "Select 2 more, 3 topics in all");
	assert_marks(type(&be, "x"), "*t00000");
	assert_string_equal(be.view->text_below->closing.text, "No topic matches.");
	assert_marks(type(&be, ".*[02"), "*t00000");
	assert_non_null(strstr(be.view->text_below->closing.text, "the bracket is never closed"));
	end(&be);
}

static void five_thousand_matches_are_all_listed(void **state)
{
	struct bench be;

	begin(&be, 5000);
	assert_int_equal(type(&be, "t.*")->n_rows, 5000);
	be.clock_reads_left = 100;
	assert_string_equal(type(&be, "t.*")->title,
		"399 topics so far, 400 of 5,000 checked. Press Enter to check all");
	end(&be);
}

static void a_pattern_that_backtracks_for_ever_lists_no_match(void **state)
{
	struct bench be;

	begin(&be, 3);
	fixture_plan_topic(be.fp, "uuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuu-x", "1", 1);
	fixture_plan_apply(be.fp);
	assert_marks(type(&be, "t.*|(u+)+(u+)+x"), "*t00000");
	assert_non_null(strstr(be.view->text_below->closing.text, "No topic is selected"));
	end(&be);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_rows_are_the_matches_and_what_was_selected),
		cmocka_unit_test(five_thousand_matches_are_all_listed),
		cmocka_unit_test(a_pattern_that_backtracks_for_ever_lists_no_match),
	};

	return cmocka_run_group_tests_name("view/topics/preview_list", tests, NULL, NULL);
}
