/* SPDX-License-Identifier: Apache-2.0 */
/* The run files, the plan and the draft of an earlier release open whole. See tests/released. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_draft.h"
#include "core/reassign/plan_json.h"
#include "core/run/run.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

static char text[16384];

static size_t load(const char *name)
{
	char path[64];

	str_printf(path, sizeof(path), "../released/%s", name);
	FILE *file = fopen(fixture_case(path), "r");

	assert_non_null(file);
	size_t n = fread(text, 1, sizeof(text) - 1, file);

	text[n] = '\0';
	fclose(file);
	return n;
}

/* The first line has the version, which may have risen. */
static void assert_run_is_whole(const char *name, size_t n_done, size_t n_waiting)
{
	struct run *run = run_read(text, load(name), NULL);
	struct strbuf out;

	assert_non_null(run);
	assert_int_equal(run->by_state[PART_DONE], n_done);
	assert_int_equal(run->by_state[PART_WAITING], n_waiting);
	strbuf_init(&out);
	run_write(run, &out);
	assert_string_equal(strchr(out.s, '\n'), strchr(text, '\n'));
	strbuf_fini(&out);
	run_free(&run);
}

static void the_runs_are_written_as_they_were_read(void **state)
{
	assert_run_is_whole("78d5035/finished.json", 1, 0);
	assert_run_is_whole("78d5035/unfinished.json", 0, 2);
	assert_run_is_whole("runs/version-4.json", 1, 1);
	assert_run_is_whole("runs/version-5.json", 12, 0);
	assert_run_is_whole("runs/version-6.json", 1, 0);
	assert_run_is_whole("runs/version-7.json", 1, 0);
	assert_run_is_whole("runs/version-8.json", 0, 2);
	assert_run_is_whole("runs/version-9.json", 1, 0);
	assert_run_is_whole("bbf8009b/unfinished.json", 0, 2);
	assert_run_is_whole("4e71ef1e/unfinished.json", 0, 2);
}

static void assert_plan_is_whole(const char *name)
{
	struct plan *plan = plan_new();
	struct strbuf out;

	plan_read(plan, text, load(name), PLAN_USE_NONE);
	assert_int_equal(plan->n_findings, 0);
	strbuf_init(&out);
	plan_write(&out, plan, true);
	assert_string_equal(out.s, text);
	strbuf_fini(&out);
	plan_free(&plan);
}

static void the_plans_are_written_as_they_were_read(void **state)
{
	assert_plan_is_whole("78d5035/plan.json");
	assert_plan_is_whole("bbf8009b/plan.json");
	assert_plan_is_whole("4e71ef1e/plan.json");
}

static void the_draft_has_its_finding_its_plan_and_its_edit(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(3);
	const struct plan_facts fa = { .cl = fixture_plan_apply(fp) };
	const struct strbuf draft = { .s = text, .len = load("78d5035/drain.draft") };
	bool is_whole;
	struct plan_editor *ed = plan_draft_read(&draft, &fa, &is_whole);

	assert_true(is_whole);
	assert_string_equal(ed->plan->goal.text, "drain 1");
	assert_int_equal(ed->plan->n, 8);
	assert_int_equal(ed->plan->findings[0].n_staying, 41);
	assert_int_equal(ed->plan->v[0].replicas[0], 2);
	plan_edit_undo(ed);
	assert_int_equal(ed->plan->v[0].replicas[0], 3);
	plan_editor_free(&ed);
	fixture_plan_free(&fp);
}

static void a_draft_of_format_5_has_its_pin_and_its_reasons(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(4);
	const struct plan_facts fa = { .cl = fixture_plan_apply(fp) };
	const struct strbuf draft = { .s = text, .len = load("format-5.draft") };
	bool is_whole = false;
	struct plan_editor *ed = plan_draft_read(&draft, &fa, &is_whole);

	assert_true(is_whole);
	assert_non_null(ed->goal_values);
	assert_true(plan_edit_is_pinned(ed, (struct plan_key){ "web.sessions", 2 }));
	assert_int_equal(plan_marks_reason(&ed->reasons, "web.sessions", 0, 4), REASON_EVEN_BYTES);
	plan_editor_free(&ed);
	fixture_plan_free(&fp);
}

static void a_draft_of_format_6_has_its_edit_and_its_throttle(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(3);
	const struct plan_facts fa = { .cl = fixture_plan_apply(fp) };
	const struct strbuf draft = { .s = text, .len = load("bbf8009b/drain.draft") };
	bool is_whole = false;
	struct plan_editor *ed = plan_draft_read(&draft, &fa, &is_whole);

	assert_true(is_whole);
	assert_int_equal(ed->plan->n, 3);
	assert_int_equal(ed->plan->v[0].replicas[0], 2);
	assert_true(plan_edit_is_pinned(ed, (struct plan_key){ "orders", 0 }));
	assert_int_equal(ed->choices.throttle, 1000000);
	plan_editor_free(&ed);
	fixture_plan_free(&fp);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_runs_are_written_as_they_were_read),
		cmocka_unit_test(the_plans_are_written_as_they_were_read),
		cmocka_unit_test(the_draft_has_its_finding_its_plan_and_its_edit),
		cmocka_unit_test(a_draft_of_format_5_has_its_pin_and_its_reasons),
		cmocka_unit_test(a_draft_of_format_6_has_its_edit_and_its_throttle),
	};

	return cmocka_run_group_tests_name("core/released_runs", tests, NULL, NULL);
}
