/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the editing of plans, their drafts, and the views of the form. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/plans/plan_form.h"
#include "view/runs/run_views.h"

static const struct plan_key a0 = { "a", 0 }, a1 = { "a", 1 }, b0 = { "b-1", 0 };
static struct fixture_plan *fp;
static struct plan_form form;
static struct plan no_findings;
static struct run_form run_form = { .findings = &no_findings };
static struct world_facts world = { .form = &form, .run_form = &run_form };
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
	plan_form_take(&form, plan_editor_new(plan_new(), &form.fa), "drain ../8,9");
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

static const char *entries(const struct plan_editor *ed)
{
	const char *text = "";

	for (size_t i = 0; i < ed->plan->n; i++) {
		const struct plan_entry *e = &ed->plan->v[i];

		text = arena_printf(ar, "%s%s %d %s %s;", text, e->topic, e->partition,
			ids_text(e->replicas, e->n_replicas, ar), plan_dirs_text(ed->cl, e, ar));
	}
	return text;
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
		view = view_new(type, &world, "zk:2181/k");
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

static void the_bars_follow_each_edit_and_show_changed_brokers_first(void **state)
{
	view = view_new(&plan_bars, &world, NULL);
	view_resize(view, 41);
	view_set_terminal(view, 20, true);
	assert_null(strchr(shown(&plan_bars, ""), '+'));
	edit(a0, "59,2");
	assert_has(shown(&plan_bars, ""),
		"   1 ##########----------      2       1\n"
		"  59 ++++++++++                0       1\n");
	assert_in_range(view_table(view)->n_rows, 10, 20);
	edit(a0, "2,1");
	assert_has(shown(&plan_bars, ""), "Preferred leaders");
	assert_has(shown(&plan_bars, ""), "2 ##########++++++++++      1       2\n");
}

static void an_error_and_the_bytes_to_copy_fit_80_columns(void **state)
{
	edit(a0, "59,59");
	assert_has(shown(&plan_list, ""), "error: broker 59 twice\n");
	assert_has(shown(&plan_list, ""), " COPY ");
}

static void the_filter_finds_old_and_new_brokers(void **state)
{
	edit((struct plan_key){ "a", 0 }, "7,2");
	edit((struct plan_key){ "b-1", 0 }, "3,8");
	shown(&plan_list, "broker:7");
	assert_string_equal(view_table(view)->key(view_table(view), 0), "a-0");
	shown(&plan_list, "broker:1 leader:3 size>0");
	assert_int_equal(view_table(view)->n_rows, 1);
	assert_string_equal(view_table(view)->key(view_table(view), 0), "b-1-0");
}

static void a_bulk_edit_is_one_step(void **state)
{
	struct ids old = { (int32_t[]){ 2, 4 }, 2 }, new = { (int32_t[]){ 5, 1 }, 2 };

	edit(b0, "[3, 4]");
	plan_edit_replace(form.ed, b0, &old, &new);
	plan_edit_replace(form.ed, a1, &old, &new);
	plan_edit_replace(form.ed, a0, &old, &new);
	commit(3);
	assert_int_equal(plan_edit_undo(form.ed), 3);
	assert_string_equal(entries(form.ed), "b-1 0 3,4 any;");
	assert_int_equal(plan_edit_redo(form.ed), 3);
	assert_string_equal(entries(form.ed), "a 0 1,5 any;a 1 5,3 any;");
	plan_edit_undo(form.ed);
	edit(a0, "9");
	assert_int_equal(plan_edit_redo(form.ed), 0);
}

static void a_preview_is_checked_and_leaves_no_trace(void **state)
{
	size_t drafted = form.ed->draft.len;

	assert_true(plan_input_replicas(form.ed, a0, "1,1", NULL));
	plan_edit_preview(form.ed);
	assert_int_equal(errors(), 1);
	plan_edit_cancel(form.ed);
	assert_string_equal(entries(form.ed), "");
	assert_int_equal(plan_edit_undo(form.ed), 0);
	assert_int_equal(form.ed->draft.len, drafted);
}

static void a_log_dir_stays_with_its_broker(void **state)
{
	assert_true(plan_input_dirs(form.ed, a0, "1:/my disk, 2:d2 ", NULL));
	commit(1);
	assert_string_equal(form.ed->plan->v[0].dirs[0], "/my disk");
	assert_string_equal(form.ed->plan->v[0].dirs[1], "/d2");
	edit(a0, "2,7");
	plan_edit_copy(form.ed, a1, a0);
	commit(1);
	assert_string_equal(entries(form.ed), "a 0 2,7 2:d2;a 1 2,7 2:d2;");
}

static void bad_input_stages_nothing(void **state)
{
	static const char *const bad[] = { "x", "-1", "1;2", "99999999999", "1:", ":d1", "9:d1",
		"1:d9", "1:d1 1:d2", "0s", NULL };

	for (size_t i = 0; bad[i]; i++) {
		assert_false(plan_input_replicas(form.ed, a0, bad[i], NULL));
		assert_false(plan_input_dirs(form.ed, a0, bad[i], NULL));
		assert_false(plan_input_throttle(&form.fa.settings, bad[i], NULL));
	}
	assert_false(plan_input_replicas(form.ed, a0, " ,", NULL));
	commit(0);
	assert_string_equal(form.name, "drain-8-9");
}

static void a_throttle_is_a_rate_or_a_time(void **state)
{
	struct plan_settings se = { 0 };

	assert_true(plan_input_throttle(&se, "2MiB/s", NULL) && se.throttle == 2 << 20);
	assert_true(plan_input_throttle(&se, "2min", NULL) && se.within == 120000 && !se.throttle);
	assert_true(plan_input_throttle(&se, "1h30m", NULL) && se.within == 5400000);
	assert_true(plan_input_throttle(&se, " None", NULL) && !se.within);
	assert_false(plan_input_throttle(&se, "1ms", NULL));
	assert_false(plan_input_throttle(&se, "366d", NULL));
}

static void a_time_never_leaves_copies_without_a_throttle(void **state)
{
	assert_true(plan_input_dirs(form.ed, a0, "1:d2", NULL));
	commit(1);
	assert_false(plan_form_set_throttle(&form, "4h", NULL));
	assert_false(form.has_chosen_throttle);
	edit(a1, "2,4");
	assert_true(plan_form_set_throttle(&form, "4h", NULL));
	assert_has(shown(&commands_page, ""), "--replica-alter-log-dirs-throttle");
}

static void a_measured_copy_rate_gives_the_proposed_throttle(void **state)
{
	fixture_plan_topic(fp, "moving", "1,4", 900000000);
	fixture_plan_partition(fp, "moving", 0)->adding = 1 << 1;
	edit(a0, "1,4");
	for (int i = 0; i < 40; i++) {
		fixture_plan_partition(fp, "moving", 0)->copied += 10000000;
		change_cluster();
	}
	start_form_open(&form);
	assert_has(shown(&start_page, ""), "from measured copies");
	assert_int_equal(start_form_next(&form), TEXT_CONFIRM);
	start_form_type(&form, TEXT_THROTTLE, "none");
	change_cluster();
	assert_has(shown(&start_page, ""), "no throttle");
}

static void completion_offers_live_brokers_that_are_not_named_yet(void **state)
{
	struct completions words;

	fixture_plan_broker(fp, 50)->is_down = true;
	words = plan_complete(fixture_plan_apply(fp), INPUT_TARGETS, NULL, "5,51,5", ar);
	assert_int_equal(words.start, 5);
	assert_int_equal(words.n, 8);
	assert_string_equal(words.v[0], "52");
}

static void completion_adds_the_unit_to_a_rate(void **state)
{
	assert_string_equal(plan_complete(world.cl, INPUT_RATE, NULL, "2.5", ar).v[0], "2.5MiB/s");
	assert_string_equal(plan_complete(world.cl, INPUT_RATE, NULL, "n", ar).v[0], "none");
	assert_int_equal(plan_complete(world.cl, INPUT_RATE, NULL, "4h", ar).n, 0);
}

static void a_snapshot_has_the_edits_and_the_warnings_that_still_count(void **state)
{
	struct plan_entry entry = { "a", (int32_t[]){ 1, 5 }, .n_replicas = 2 };
	struct plan *plan = plan_new();

	plan->goal = plan_goal_read("drain 2", plan->ar);
	plan_set(plan, &entry);
	plan_report(plan, &entry, SEVERITY_WARNING, "edited", "This ends with the edit.");
	plan_report(plan, NULL, SEVERITY_WARNING, "left-out", "This stays.");
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
	edit(a0, "1,4");
	plan = plan_edit_snapshot(form.ed, &(struct goal){ .kind = GOAL_FIX_RACKS });
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
	assert_string_equal(entries(form.ed), "a 0 1,4 any;");
	assert_string_equal(form.ed->plan->goal.text, "drain 2");
	assert_int_equal(form.ed->plan->n_findings, 1);
	assert_string_equal(form.ed->plan->findings[0].text, "This stays.");
}

static void add_drain(const char *broker, struct replica_name replica)
{
	struct goal goal;

	assert_true(goal_parse(&goal, GOAL_DRAIN, broker, form.ed->plan->ar, NULL));
	goal.replicas = &replica;
	goal.n_replicas = 1;
	struct plan *plan = plan_edit_snapshot(form.ed, &goal);

	goal_plan(plan, &goal, &form.fa);
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
}

static size_t staying_on(int32_t broker)
{
	const struct plan *plan = form.ed->plan;
	size_t n = 0;

	for (size_t i = 0; i < plan->n_findings; i++)
		n += plan->findings[i].broker == broker ? plan->findings[i].n_staying : 0;
	return n;
}

static void added_drains_count_the_replicas_that_stay_once(void **state)
{
	add_drain("2", (struct replica_name){ "a", 0, 2 });
	add_drain("1", (struct replica_name){ "a", 0, 1 });
	assert_int_equal(form.ed->plan->n, 1);
	assert_int_equal(staying_on(2), 1);
	add_drain("2", (struct replica_name){ "a", 1, 2 });
	assert_int_equal(staying_on(2), 0);
	assert_int_equal(staying_on(1), 1);
	assert_int_equal(errors(), 0);
}

static void findings_follow_the_cluster_and_edits_stay(void **state)
{
	edit(a0, "1,4");
	edit(b0, "3,5");
	assert_null(strstr(shown(&plan_list, ""), "error"));
	fixture_plan_broker(fp, 4)->is_down = true;
	fixture_plan_delete(fp, "b-1");
	change_cluster();
	shown(&plan_list, "error");
	assert_int_equal(view_table(view)->n_rows, 2);

	fixture_plan_broker(fp, 4)->is_down = false;
	fixture_plan_topic(fp, "b-1", "7,8 8,9", 1);
	change_cluster();
	assert_has(shown(&plan_list, "outdated"), "7 > 3 ");
	assert_int_equal(errors(), 1);
	plan_edit_accept(form.ed, a0);
	plan_edit_accept(form.ed, b0);
	commit(1);
	assert_int_equal(errors(), 0);
	assert_string_equal(entries(form.ed), "a 0 1,4 any;b-1 0 3,5 any;");
	form.shows_all = true;
	assert_has(shown(&plan_list, "b-1-1"), " 8        9");
	shown(&plan_list, "");
	assert_int_equal(view_table(view)->n_rows, 4);
}

static void a_cut_draft_keeps_its_whole_edits(void **state)
{
	const char *plans[3] = { "" };
	size_t ends[3] = { form.ed->draft.len };

	for (size_t i = 1; i < 3; i++) {
		edit(a0, i == 1 ? "4,4" : "1,2");
		plans[i] = entries(form.ed);
		ends[i] = form.ed->draft.len;
	}
	for (size_t n = 0; n <= ends[2]; n++) {
		struct strbuf text = { .s = arena_strndup(ar, form.ed->draft.s, n), .len = n };
		size_t edits = (n >= ends[1]) + (n >= ends[2]);
		bool is_whole;
		struct plan_editor *ed = plan_draft_read(&text, &form.fa, &is_whole);

		assert_int_equal(is_whole, n == ends[edits]);
		assert_string_equal(ed ? entries(ed) : "none", n < ends[0] ? "none" : plans[edits]);
		plan_editor_free(&ed);
	}
}

static void a_draft_keeps_the_errors_of_the_goal(void **state)
{
	struct plan_entry entry = { "a", (int32_t[]){ 1, 2 }, .n_replicas = 2 };
	struct plan *plan = plan_new();
	bool is_whole;

	plan_set(plan, &entry);
	plan_report(plan, &entry, SEVERITY_ERROR, "no-target", "No broker has room.");
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
	edit(a0, "1,4");
	plan_form_take(&form, plan_draft_read(&form.ed->draft, &form.fa, &is_whole), "x");
	assert_int_equal(errors(), 0);
	plan_edit_undo(form.ed);
	assert_int_equal(errors(), 1);
	strstr(form.ed->draft.s, "[1,2]")[1] = '7';
	assert_null(plan_draft_read(&form.ed->draft, &form.fa, &is_whole));
}

static void a_draft_remembers_which_replicas_the_goal_leaves(void **state)
{
	struct plan *plan = plan_new();
	struct goal goal;
	size_t n_warnings;
	bool is_whole;

	strset_fill(&form.goal.scope.topics, (const char *[]){ "a" }, 1);
	assert_true(goal_parse(&goal, GOAL_DRAIN, "1", plan->ar, NULL));
	goal.topics = &form.goal.scope.topics;
	goal_plan(plan, &goal, &form.fa);
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
	n_warnings = plan_check_totals(form.ed->check).n_warnings;
	plan_form_take(&form, plan_draft_read(&form.ed->draft, &form.fa, &is_whole), "x");
	assert_int_equal(plan_check_totals(form.ed->check).n_warnings, n_warnings);
}

static void reopen_draft(void)
{
	bool is_whole;

	plan_form_take(&form, plan_draft_read(&form.ed->draft, &form.fa, &is_whole), "x");
	assert_true(is_whole);
}

static void a_draft_keeps_its_throttles_and_accepted_outages(void **state)
{
	edit(a0, "1,4");
	reopen_draft();
	assert_false(form.has_chosen_throttle);
	assert_true(plan_form_set_throttle(&form, "3MB", NULL));
	harms_add(&form.confirmed, HARM_OUTAGE, "a");
	strbuf_put(&form.accepted, "a");
	assert_true(plan_form_set_throttle(&form, "3MB", NULL));
	edit(a1, "2,4");
	form.options.dir_throttle = 7000;
	reopen_draft();
	form.options.dir_throttle = 0;
	reopen_draft();
	assert_int_equal(form.fa.settings.throttle, 3000000);
	assert_int_equal(form.fa.settings.dir_throttle, 7000);
	assert_true(harms_has(&form.confirmed, HARM_OUTAGE, "a"));
	assert_string_equal(plan_form_accepted(&form), "a");
	assert_true(plan_form_set_throttle(&form, "4h", NULL));
	plan_form_confirm(&form, HARM_OUTAGE, false);
	reopen_draft();
	assert_int_equal(form.fa.settings.within, 4 * 3600 * 1000);
	assert_null(plan_form_accepted(&form));
	assert_true(plan_form_set_throttle(&form, "none", NULL));
	reopen_draft();
	assert_true(form.has_chosen_throttle && form.fa.settings.throttle == 0);
}

/* Later versions must still read this sample, so never edit it. */
static void a_draft_of_format_1_is_read_whole(void **state)
{
	char sample[] =
		"kafops-draft 1\n"
		"finding 146 757376a9d50843bb\n"
		"{\"severity\":0,\"kind\":\"not-selected\",\"topic\":null,\"partition\":-1,"
		"\"broker\":2,\"line\":0,\"column\":0,\"text\":\"Broker 2 keeps 1 replica.\","
		"\"brief\":\"kept\"}\n"
		"plan 131 b1fa373213ccd680\n"
		"{\"version\":1,\"goal\":\"drain 2\",\"partitions\":[\n"
		"{\"topic\":\"a\",\"partition\":0,\"replicas\":[1,4],\"from\":[1,2],"
		"\"log_dirs\":[\"any\",\"any\"]}\n"
		"]}\n"
		"remove 31 93a81c6f05b02905\n"
		"{\"version\":1,\"partitions\":[\n"
		"]}\n"
		"set 114 d30973af60e0828d\n"
		"{\"version\":1,\"partitions\":[\n"
		"{\"topic\":\"a\",\"partition\":0,\"replicas\":[1,5],\"from\":[1,2],"
		"\"log_dirs\":[\"any\",\"/d2\"]}\n"
		"]}\n";
	struct strbuf text = { .s = sample, .len = strlen(sample) };
	bool is_whole;
	struct plan_editor *ed = plan_draft_read(&text, &form.fa, &is_whole);

	assert_true(is_whole);
	plan_form_take(&form, ed, "x");
	assert_string_equal(entries(ed), "a 0 1,5 5:d2;");
	*strchr(sample, '1') = '2';
	plan_form_take(&form, ed = plan_draft_read(&text, &form.fa, &is_whole), "x");
	assert_true(is_whole);
	*strchr(sample, '2') = '6';
	assert_string_equal(ed->draft.s, sample);
	*strchr(sample, '5') = '6';
	assert_null(plan_draft_read(&text, &form.fa, &is_whole));
}

static void the_commands_fit_the_version_of_kafka(void **state)
{
	edit(a0, "1,4");
	str_printf(form.path, sizeof(form.path), "~/my plan");
	form.fa.settings.throttle = 5000;
	assert_has(shown(&commands_page, ""), "--execute --throttle 5000");
	assert_has(shown(&commands_page, ""), "-file ~/'my plan'");
	assert_null(strstr(shown(&commands_page, ""), "--zookeeper"));
	fixture_plan_broker(fp, 1)->version = "2.5";
	change_cluster();
	assert_has(shown(&commands_page, ""), "--zookeeper zk:2181/k");
}

static void a_running_plan_is_no_error(void **state)
{
	edit(a0, "1,4");
	edit(a1, "2,5");
	fixture_plan_topic(fp, "a", "1,4,2 2,5", 1000);
	fixture_plan_partition(fp, "a", 0)->adding = 1 << 1;
	fixture_plan_partition(fp, "a", 0)->removing = 1 << 2;
	change_cluster();
	assert_null(strstr(shown(&plan_list, ""), "error"));
	assert_string_equal(view->head[0].text, "This plan is running: 1 moving, 1 done");
	edit(a0, "1,6");
	change_cluster();
	assert_has(shown(&plan_list, ""), "error");
	edit(a0, "1,7");
	fixture_plan_topic(fp, "a", "1,7 2,5", 1000);
	change_cluster();
	shown(&plan_list, "");
	assert_has(view->head[0].text, "The cluster matches the plan");
}

static void a_copy_to_the_planned_log_dir_is_a_running_plan(void **state)
{
	assert_true(plan_input_dirs(form.ed, a0, "1:d2", NULL));
	commit(1);
	fixture_plan_partition(fp, "a", 0)->future = 1;
	change_cluster();
	assert_null(strstr(shown(&commands_page, ""), "--execute"));
	assert_has(view->head[0].text, "running: 1 moving");
}

static void step_4_gives_only_the_advice_that_applies(void **state)
{
	form.fa.is_in_form = false;
	fixture_plan_broker(fp, 1)->version = "2.8";
	edit(a0, "1,4");
	change_cluster();
	assert_null(strstr(shown(&commands_page, ""), "elect"));
	assert_null(strstr(shown(&commands_page, ""), "A and D"));
	edit(a0, "4,1");
	assert_true(plan_input_dirs(form.ed, a0, "1:d2 4:d2", NULL));
	commit(1);
	change_cluster();
	assert_has(shown(&commands_page, ""), "--operate");
	assert_has(shown(&commands_page, ""), "Warning: ");
}

static void a_plan_that_is_unsafe_for_the_tool_says_how_kafops_runs_it(void **state)
{
	fixture_plan_broker(fp, 4)->version = "2.8";
	edit(a0, "1,4");
	assert_true(plan_input_dirs(form.ed, a0, "4:d2", NULL));
	commit(1);
	change_cluster();
	str_printf(form.path, sizeof(form.path), "my.json");
	assert_has(shown(&commands_page, ""), "To run the plan with kafops, press Esc.");
	form.refusal = "Read-only: start with --operate.";
	form.version++;
	assert_has(shown(&commands_page, ""), "with --operate");
	assert_has(shown(&commands_page, ""), ":plan my.json");
}

static void many_errors_leave_room_for_the_time(void **state)
{
	const char *text, *time;
	size_t n_lines = 0;

	fixture_plan_broker(fp, 4)->is_down = true;
	edit(a0, "4,99,1,1");
	edit(a1, "4,99,1,1");
	edit(b0, "4,99,1,1");
	change_cluster();
	text = shown(&start_page, "");
	assert_has(text, "Time ");
	for (time = strstr(text, "Time "); text < time; text++)
		n_lines += *text == '\n';
	assert_in_range(n_lines, 2, 15);
}

static void a_field_with_an_error_keeps_the_run_from_starting(void **state)
{
	edit(a0, "1,4");
	start_form_type(&form, TEXT_THROTTLE, "3MB");
	start_form_type(&form, TEXT_CONFIRM, "1");
	start_form_type(&form, TEXT_TIMETABLE, "Sat=9MB");
	assert_string_equal(start_form_text(&form, TEXT_CONFIRM)->typed, "");
	start_form_type(&form, TEXT_THROTTLE, "3MBx");
	reopen_draft();
	start_form_open(&form);
	assert_string_equal(start_form_text(&form, TEXT_THROTTLE)->typed, "3MBx");
	assert_int_equal(start_form_next(&form), TEXT_THROTTLE);
	start_form_type(&form, TEXT_THROTTLE, "none");
	assert_int_equal(start_form_next(&form), TEXT_TIMETABLE);
	start_form_type(&form, TEXT_THROTTLE, "3MB");
	reopen_draft();
	start_form_open(&form);
	start_form_type(&form, TEXT_DIR_THROTTLE, "1MB");
	assert_int_equal(form.fa.settings.throttle, 3000000);
	assert_int_equal(form.fa.settings.dir_throttle, 1000000);
	assert_string_equal(form.fa.settings.timetable, "Sat=9MB");
}

static void a_blocked_move_has_no_time(void **state)
{
	fixture_plan_broker(fp, 1)->is_down = true;
	edit(a0, "1,4");
	change_cluster();
	assert_has(shown(&start_page, ""), "a move waits for");
}

static void a_warning_stays_true_after_the_broker_returns(void **state)
{
	struct plan *plan = plan_new();

	fixture_plan_broker(fp, 3)->is_down = true;
	change_cluster();
	goal_plan(plan, &(struct goal){ .kind = GOAL_SPREAD_LEADERS, .ar = ar }, &form.fa);
	plan_form_take(&form, plan_editor_new(plan, &form.fa), "x");
	fixture_plan_broker(fp, 3)->is_down = false;
	change_cluster();
	assert_has(shown(&start_page, ""), "Broker 3 was down when this plan was made.");
	assert_null(strstr(shown(&start_page, ""), "is down"));
}

static void a_move_between_log_dirs_has_a_bar_for_each_log_dir(void **state)
{
	view = view_new(&plan_bars, &world, NULL);
	view_resize(view, 43);
	assert_null(strstr(shown(&plan_bars, ""), "Log dirs"));
	assert_true(plan_input_dirs(form.ed, a0, "1:d2", NULL));
	commit(1);
	assert_has(shown(&plan_bars, ""), "1 d1 ##########---------- ");
	assert_has(shown(&plan_bars, ""), "1 d2 ++++++++++                0 ");
}

static void the_pane_of_start_leaves_the_counts_to_the_table(void **state)
{
	view = view_new(start_page.side, &world, NULL);
	view_resize(view, 41);
	edit(a0, "4,2");
	assert_has(shown(start_page.side, ""), "Size");
	assert_null(strstr(shown(start_page.side, ""), "Replicas"));
	assert_null(strstr(shown(start_page.side, ""), "leaders"));
}

#define TEST(claim) cmocka_unit_test_setup_teardown(claim, set_up, tear_down)

static void a_bare_m_is_asked_about_where_a_time_is_possible(void **state)
{
	static const char *const typed[] = { "50m", " 50 m ", NULL };

	edit(a1, "2,4");
	for (size_t i = 0; typed[i]; i++) {
		struct err err = { 0 };

		assert_false(plan_form_set_throttle(&form, typed[i], &err));
		assert_has(err.text, "Type 50min for a time, or 50MiB/s for a rate");
	}
	assert_false(form.has_chosen_throttle);
	assert_true(plan_form_set_throttle(&form, "10M", NULL));
	assert_int_equal(form.fa.settings.throttle, 10 << 20);
}

static void without_a_time_only_a_capital_m_is_a_rate(void **state)
{
	assert_true(plan_input_dirs(form.ed, a0, "1:d2", NULL));
	commit(1);
	assert_false(plan_form_set_throttle(&form, "90 m", NULL));
	assert_true(plan_form_set_throttle(&form, "30M", NULL));
	assert_int_equal(form.fa.settings.throttle, 30 << 20);
}

static void a_log_dir_may_end_in_a_slash_or_a_number(void **state)
{
	struct completions words;
	const struct cluster *cl;

	fixture_plan_broker(fp, 4)->dir_prefix = "/mnt/disk ";
	cl = fixture_plan_apply(fp);
	edit(a0, "4,2");
	assert_true(plan_input_dirs(form.ed, a0, "2:/d2/ 4:disk 2", NULL));
	commit(1);
	assert_string_equal(form.ed->plan->v[0].dirs[0], "/mnt/disk 2");
	assert_string_equal(form.ed->plan->v[0].dirs[1], "/d2");
	assert_true(plan_input_dirs(form.ed, a0, "2: d1/, 4:/mnt/disk 1/", NULL));
	commit(1);
	assert_string_equal(entries(form.ed), "a 0 4,2 4:disk 1 2:d1;");
	words = plan_complete(cl, INPUT_DIRS, &form.ed->plan->v[0], "2:d1 4:disk ", ar);
	assert_int_equal(words.start, 5);
	assert_int_equal(words.n, 2);
	assert_int_equal(plan_complete(cl, INPUT_DIRS, &form.ed->plan->v[0], "4:disk 2 ", ar).n, 2);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_bars_follow_each_edit_and_show_changed_brokers_first),
		TEST(an_error_and_the_bytes_to_copy_fit_80_columns),
		TEST(the_filter_finds_old_and_new_brokers),
		TEST(a_bulk_edit_is_one_step),
		TEST(a_preview_is_checked_and_leaves_no_trace),
		TEST(a_log_dir_stays_with_its_broker),
		TEST(bad_input_stages_nothing),
		TEST(a_throttle_is_a_rate_or_a_time),
		TEST(a_time_never_leaves_copies_without_a_throttle),
		TEST(a_measured_copy_rate_gives_the_proposed_throttle),
		TEST(completion_offers_live_brokers_that_are_not_named_yet),
		TEST(completion_adds_the_unit_to_a_rate),
		TEST(a_snapshot_has_the_edits_and_the_warnings_that_still_count),
		TEST(added_drains_count_the_replicas_that_stay_once),
		TEST(findings_follow_the_cluster_and_edits_stay),
		TEST(a_cut_draft_keeps_its_whole_edits),
		TEST(a_draft_keeps_the_errors_of_the_goal),
		TEST(a_draft_remembers_which_replicas_the_goal_leaves),
		TEST(a_draft_keeps_its_throttles_and_accepted_outages),
		TEST(a_draft_of_format_1_is_read_whole),
		TEST(the_commands_fit_the_version_of_kafka),
		TEST(a_plan_that_is_unsafe_for_the_tool_says_how_kafops_runs_it),
		TEST(many_errors_leave_room_for_the_time),
		TEST(a_field_with_an_error_keeps_the_run_from_starting),
		TEST(a_blocked_move_has_no_time),
		TEST(a_warning_stays_true_after_the_broker_returns),
		TEST(a_move_between_log_dirs_has_a_bar_for_each_log_dir),
		TEST(the_pane_of_start_leaves_the_counts_to_the_table),
		TEST(a_running_plan_is_no_error),
		TEST(a_copy_to_the_planned_log_dir_is_a_running_plan),
		TEST(step_4_gives_only_the_advice_that_applies),
		TEST(a_bare_m_is_asked_about_where_a_time_is_possible),
		TEST(without_a_time_only_a_capital_m_is_a_rate),
		TEST(a_log_dir_may_end_in_a_slash_or_a_number),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
