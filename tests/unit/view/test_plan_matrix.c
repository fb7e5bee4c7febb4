/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the way from the page Goal to the matrix, and back with pins. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "core/reassign/plan_json.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/plans/forecast_text.h"
#include "view/plans/plan_form.h"

enum { BROKERS = 6 };

static struct plan_key a0 = { "a", 0 };
static const struct plan_keys row_a0 = { .v = &a0, .n = 1 };
static struct fixture_plan *fp;
static struct plan_form form;
static struct world_facts world = { .form = &form };
static struct arena *ar;
static uint64_t seed;

static int set_up(void **state)
{
	static const char *const racks[] = { "c", "a", "b" };

	fp = fixture_plan_new(BROKERS);
	ar = arena_new(0);
	fixture_plan_dirs(fp, 2, 1000000);
	for (int32_t id = 1; id <= BROKERS; id++)
		fixture_plan_broker(fp, id)->rack = racks[id % 3];
	fixture_plan_topic(fp, "a", "1,2 2,3", 1000);
	fixture_plan_topic(fp, "b", "3,1 2,3", 1000);
	world.cl = fixture_plan_apply(fp);
	plan_form_init(&form, world.cl, &(struct plan_settings){ 0 });
	plan_form_take(&form, plan_editor_new(plan_new(), &form.fa), "empty");
	return 0;
}

static int tear_down(void **state)
{
	plan_form_fini(&form);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static void reset_goal(void)
{
	goal_form_fini(&form.goal);
	goal_form_init(&form.goal);
}

static void type(enum goal_field id, const char *text)
{
	goal_form_type(&form.goal, id, text);
}

static void drain_broker_1(void)
{
	form.goal.job = goal_job_of(GOAL_DRAIN, false);
	goal_form_check(&form.goal, SET_SOURCES, 1, true);
}

static bool plan(void)
{
	struct goal goal;

	strbuf_fini(&form.goal.result);
	if (!goal_form_read(&form.goal, world.cl, &goal, ar))
		return false;
	goal_result_write(&world, &goal, &form.goal.result);
	return true;
}

/* Returns the goal's text. */
static const char *review(void)
{
	assert_true(plan());
	plan_form_take(&form, goal_result_open(&form.goal, &form.fa), "goal");
	form.goal.has_made_plan = true;
	return form.ed->plan->goal.text;
}

static void commit(void)
{
	plan_form_edited(&form, plan_edit_commit(form.ed));
}

static const char *saved(void)
{
	SCOPED_STRBUF(text);

	plan_write(&text, form.ed->plan, true);
	return strbuf_to_arena(&text, ar);
}

static const char *shown(const struct view_type *page)
{
	struct view *view = view_new(page, &world, NULL);
	SCOPED_STRBUF(text);

	view_update(view, NULL, NULL, fixture_now(fp->fx));
	table_print(view_table(view), 80, 0, SIZE_MAX, true, &text);
	view_free(&view);
	return strbuf_to_arena(&text, ar);
}

static void assert_has(const char *text, const char *part)
{
	if (!strstr(text, part))
		fail_msg("no \"%s\" in:\n%s", part, text);
}

static void a_goal_has_only_its_own_fields(void **state)
{
	drain_broker_1();
	type(TEXT_MAX_BYTES, "lots");
	assert_string_equal(review(), "drain 1");
	form.goal.job = goal_job_of(GOAL_REBALANCE, false);
	assert_false(plan());
	assert_has(shown(&goal_page), "Type a size with a unit");
}

static void each_goal_is_the_same_after_the_form_and_its_draft(void **state)
{
	static const char *const texts[] = { "drain 1 --replication-factor 1 --to 5",
		"replace 2=5,1=6", "add 5 --exclude-brokers 4,6 --tolerance 2.5 --max-bytes 3MB",
		"demote 1 --exclude-brokers 2", "free 1:/d1=1500B", "drain-dir 1:/d1",
		"replication-factor 3 --exclude-topic b.*", "broker-list 2,3",
		"drain 1 --exclude-log-dirs 2:/d1,3:/d2", NULL };

	for (size_t i = 0; texts[i]; i++) {
		reset_goal();
		goal_form_fill(&form.goal, plan_goal_read(texts[i], ar).v, world.cl);
		assert_string_equal(review(), texts[i]);
		reset_goal();
		assert_true(goal_values_read(&form.goal, form.ed->goal_values));
		assert_string_equal(review(), texts[i]);
	}
}

static void a_target_that_dies_fails_the_goal(void **state)
{
	form.goal.job = goal_job_of(GOAL_TO, false);
	type(TEXT_TOPICS, "a");
	for (int32_t id = 4; id <= BROKERS; id++)
		goal_form_check(&form.goal, SET_TARGETS, id, true);
	fixture_plan_topic(fp, "c", "5", 1);
	fixture_plan_broker(fp, 5)->is_down = true;
	fixture_plan_apply(fp);
	assert_true(plan());
	assert_has(shown(&result_pane), "Broker 5 is down");
	fixture_plan_delete(fp, "a");
	fixture_plan_apply(fp);
	assert_false(plan());
	assert_has(shown(&goal_page), "No topic matches");
}

static void the_goal_and_the_check_explain_the_candidates(void **state)
{
	drain_broker_1();
	goal_form_check(&form.goal, SET_BARRED, 3, false);
	goal_form_check(&form.goal, SET_BARRED, 6, false);
	review();
	matrix_cursor_go(&form.cursor, form.ed, a0, false);
	assert_int_equal(form.cursor.broker, 4);
	assert_has(shown(&plan_bars), "Broker 1 is being emptied.");
	assert_has(shown(&plan_bars), "chosen: best rack");
	assert_has(shown(&plan_bars), "2 replicas in b");
	assert_has(shown(&plan_bars), "3 is no target");
}

static void another_broker_takes_the_place_of_the_removed_one(void **state)
{
	plan_cells_remove(form.ed, row_a0, 1);
	commit();
	assert_int_equal(plan_cells_remove(form.ed, row_a0, 2), 1);
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	assert_has(saved(), "\"replicas\":[3,2]");
	assert_has(saved(), "[\"/d2\",\"any\"]");
	assert_true(plan_input_dirs(form.ed, a0, "d1", NULL));
	commit();
	assert_has(saved(), "[\"/d1\",\"any\"]");
}

static void an_edit_avoids_the_log_dirs_that_the_goal_avoids(void **state)
{
	drain_broker_1();
	type(TEXT_AVOIDED_DIRS, "3:d2");
	review();
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	assert_string_equal(plan_cell_at(form.ed, a0, 3).dir, "/d1");
}

static void the_list_shows_the_leader_while_the_cursor_is_on_the_last_cell(void **state)
{
	plan_cells_replace(form.ed, row_a0, 2, 4);
	commit();
	matrix_cursor_go(&form.cursor, form.ed, a0, true);
	assert_has(shown(&plan_list), " 1 ");
	assert_has(shown(&plan_list), " [2 > 4 d");
}

static void a_pin_that_keeps_a_drained_broker_is_named(void **state)
{
	drain_broker_1();
	review();
	plan_edit_remove(form.ed, a0);
	commit();
	review();
	assert_has(shown(&goal_page), "Pinned row a 0: Broker 1 has a replica");
	assert_true(plan_cell_at(form.ed, a0, 1).is_planned);
	fixture_plan_delete(fp, "a");
	fixture_plan_apply(fp);
	review();
	assert_int_equal(form.ed->pins.n, 0);
	assert_int_equal(plan_check_totals(form.ed->check).n_errors, 0);
}

static void all_errors_precede_the_warning_about_a_pin(void **state)
{
	drain_broker_1();
	review();
	plan_edit_remove(form.ed, a0);
	plan_edit_replicas(form.ed, (struct plan_key){ "b", 0 }, (int32_t[]){ 3, 99 }, 2);
	plan_edit_replicas(form.ed, (struct plan_key){ "b", 1 }, (int32_t[]){ 2, 2 }, 2);
	commit();
	assert_true(plan());
	const struct result_finding *findings = goal_result_of(&form.goal)->findings;

	assert_has(findings[0].text, "Pinned row b 0: ");
	assert_has(findings[1].text, "Pinned row b 1: ");
	assert_has(findings[2].text, "Pinned row a 0: ");
}

static void a_mistyped_item_of_except_is_named_only_next_to_the_field(void **state)
{
	drain_broker_1();
	type(TEXT_EXCEPT, "b,typo");
	assert_true(plan());
	assert_has(shown(&goal_page), "No topic matches typo.");
	assert_null(strstr(shown(&result_pane), "typo"));
}

static void goal_marks_each_broker_that_the_planner_avoids(void **state)
{
	fixture_plan_broker(fp, 3)->is_down = true;
	fixture_plan_broker(fp, 7)->n_dirs = 0;
	struct cluster cl = *fixture_plan_apply(fp);

	cl.n_links_up = 1;
	cl.brokers[3]->link.state = LINK_FAILED;
	world.cl = &cl;
	drain_broker_1();
	const char *page = shown(&goal_page);

	assert_has(page, " 2  b ");
	assert_has(page, " 3! c     down ");
	assert_has(page, " 4! a     unreachable ");
	assert_has(page, " 7!       no sizes ");
	world.cl = NULL;
}

static void no_goal_changes_a_pinned_row(void **state)
{
	static const char *const texts[] = { "drain 2", "replace 2=5", "add 4,5,6", "demote 2",
		"free 2:/d1=all", "drain-dir 2:/d1", "balance-dirs 2", "replication-factor 3",
		"broker-list 4,5", "spread-leaders", "fix-racks", NULL };

	drain_broker_1();
	review();
	plan_edit_replicas(form.ed, a0, (int32_t[]){ 2, 1 }, 2);
	commit();
	for (size_t i = 0; texts[i]; i++) {
		reset_goal();
		form.goal.has_made_plan = true;
		goal_form_fill(&form.goal, plan_goal_read(texts[i], ar).v, world.cl);
		review();
		const struct plan_entry *entry = plan_find(form.ed->plan, "a", 0);

		if (!str_same(ids_text(entry->replicas, entry->n_replicas, ar), "2,1") ||
			entry->dirs)
			fail_msg("%s gives %s", texts[i], saved());
	}
}

static void a_move_between_log_dirs_has_its_reason(void **state)
{
	goal_form_fill(&form.goal, plan_goal_read("balance-dirs 1", ar).v, world.cl);
	review();
	matrix_cursor_go(&form.cursor, form.ed,
		(struct plan_key){ .topic = form.ed->plan->v->topic }, false);
	assert_has(shown(&plan_bars), "Broker 1 balances its log dirs.");
}

static void a_rack_is_shortened_to_its_last_word(void **state)
{
	assert_string_equal(matrix_rack_end("eu-west-1a"), "1a");
	assert_string_equal(matrix_rack_end("rack12"), "rack12");
	assert_string_equal(matrix_rack_end("east"), "east");
}

static void a_drain_is_edited_without_racks_and_sizes(void **state)
{
	plan_form_fini(&form);
	fixture_plan_free(&fp);
	fp = fixture_plan_new(3);
	fixture_plan_dirs(fp, 0, 0);
	fixture_plan_topic(fp, "a", "1", 1000);
	world.cl = fixture_plan_apply(fp);
	plan_form_init(&form, world.cl, &(struct plan_settings){ 0 });
	drain_broker_1();
	review();
	assert_has(shown(&goal_page), "BROKER  EMPTY");
	matrix_cursor_go(&form.cursor, form.ed, a0, false);
	assert_has(shown(&plan_bars), "  chosen: as good as others");
	assert_null(plan_cell_next_dir(form.ed, a0, form.cursor.broker));
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	assert_has(shown(&plan_matrix), "* 1>2");
	assert_true(start_form_needs_throttle(&form));
}

static void follow_cluster(void)
{
	fixture_plan_apply(fp);
	form.is_stale = true;
	plan_form_check(&form);
}

static void the_matrix_marks_a_broker_that_dies_and_a_deleted_topic(void **state)
{
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	matrix_cursor_go(&form.cursor, form.ed, a0, false);
	fixture_plan_broker(fp, 3)->is_down = true;
	follow_cluster();
	assert_has(shown(&plan_matrix), " 3!");
	assert_has(shown(&plan_matrix), " ERR ");
	assert_has(candidates_cell_text(&form, ar).text, "down");
	fixture_plan_delete(fp, "a");
	follow_cluster();
	plan_cells_remove(form.ed, row_a0, 3);
	commit();
	plan_cells_add(form.ed, row_a0, 4);
	commit();
	assert_has(shown(&plan_matrix), " ERR ");
	assert_null(candidates_cell_text(&form, ar).text);
}

static void the_matrix_reaches_100_brokers_with_long_ids_and_12_log_dirs(void **state)
{
	enum { FIRST = 2000000000, LAST = FIRST + 93, DIRS = 12 };

	for (int32_t id = FIRST; id <= LAST; id++)
		fixture_plan_broker(fp, id)->n_dirs = id == LAST ? DIRS : 0;
	fixture_plan_apply(fp);
	matrix_cursor_go(&form.cursor, form.ed, a0, false);
	form.cursor.broker = LAST;
	plan_cells_add(form.ed, row_a0, LAST);
	commit();
	for (int i = 0; i <= DIRS; i++) {
		const char *dir = cluster_broker_find(world.cl, LAST)->disks->dirs[i % DIRS].path;

		assert_has(shown(&plan_matrix), arena_printf(ar, "[+R %s]", dir + 1));
		plan_cells_set_dir(form.ed, row_a0, LAST, plan_cell_next_dir(form.ed, a0, LAST));
		commit();
	}
	assert_has(shown(&plan_matrix), " 1 a ");
	assert_has(shown(&plan_matrix), " 2000000093");
	assert_has(shown(&goal_page), "2000000093 ");
}

static void a_row_with_a_replica_in_a_hidden_column_is_marked(void **state)
{
	for (int32_t id = BROKERS + 1; id <= 30; id++)
		fixture_plan_broker(fp, id);
	follow_cluster();
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	assert_null(strstr(shown(&plan_matrix), " >"));
	plan_cells_add(form.ed, row_a0, 30);
	commit();
	assert_has(shown(&plan_matrix), " >");
}

static void the_forecast_has_room_for_long_ids_and_tells_long_paths_apart(void **state)
{
	struct forecast_dir dirs[] = {
		{ .path = "/mnt/disk1/kafka-logs/of-the-production-cluster", .now = 1, .logs = 1 },
		{ .path = "/mnt/disk10/kafka-logs/of-the-production-cluster", .final = 9 }
	};
	struct forecast_broker broker = {
		.id = 2000000000, .dirs = dirs, .n_dirs = 2, .is_affected = true
	};
	struct forecast fc = { .brokers = &broker, .n_brokers = 1 };
	struct plan_lines lines = forecast_table_lines(&fc, 78, true, ar);

	assert_int_equal(lines.n, 7);
	assert_has(lines.v[1].text, "    BROKER ");
	assert_int_equal(strlen(lines.v[4].text), 78);
	assert_int_equal(strlen(lines.v[5].text), 78);
	assert_has(lines.v[5].text, " disk1 ");
	assert_has(lines.v[6].text, " disk10 ");
}

static void an_unknown_zookeeper_has_a_placeholder_in_the_commands(void **state)
{
	plan_edit_replicas(form.ed, a0, (int32_t[]){ 2, 1 }, 2);
	commit();
	fixture_plan_broker(fp, 1)->version = "2.5";
	follow_cluster();
	assert_has(shown(&commands_page), "--zookeeper HOST:PORT");
	assert_has(shown(&commands_page), "Replace HOST:PORT");
}

static void the_matrix_shows_the_new_replicas_when_sorted_by_them(void **state)
{
	struct view *view = view_new(&plan_matrix, &world, NULL);
	struct query qu;
	SCOPED_STRBUF(text);

	plan_edit_replicas(form.ed, a0, (int32_t[]){ 5, 1 }, 2);
	plan_edit_replicas(form.ed, (struct plan_key){ "b", 0 }, (int32_t[]){ 4, 2 }, 2);
	commit();
	assert_null(strstr(shown(&plan_matrix), "NEW"));
	query_init(&qu);
	query_sort_by(&qu, view_column(&plan_matrix, "new"), false);
	view_update(view, NULL, &qu, fixture_now(fp->fx));
	table_print(view_table(view), 80, 0, SIZE_MAX, true, &text);
	view_free(&view);
	assert_has(text.s, "4,2");
	assert_has(strstr(text.s, "4,2"), "5,1");
}

static void a_topic_that_the_brokers_do_not_list_may_be_deleted(void **state)
{
	plan_cells_add(form.ed, row_a0, 3);
	commit();
	fixture_plan_delete(fp, "a");
	follow_cluster();
	struct cluster polled = *world.cl;

	polled.topics_fact.source = SOURCE_BROKERS;
	form.fa.cl = &polled;
	form.is_stale = true;
	plan_form_check(&form);
	assert_has(plan_finding_lines(form.ed->check, 1, 200, ar).v[0].text, "If it was deleted");
	form.fa.cl = world.cl;
}

static void fewer_replicas_need_consent_unless_the_goal_asked_for_them(void **state)
{
	struct plan_key b0 = { "b", 0 };

	form.goal.job = goal_job_of(GOAL_FACTOR, false);
	type(TEXT_REPLICAS, "1");
	type(TEXT_TOPICS, "a");
	review();
	assert_false(plan_lacks_consent(form.ed->check, HARM_LESS_PROTECTION));
	plan_edit_replicas(form.ed, a0, (int32_t[]){ 5 }, 1);
	commit();
	assert_int_equal(plan_harmed_partitions(form.ed->check, HARM_LESS_PROTECTION), 0);
	plan_edit_undo(form.ed);

	plan_cells_remove(form.ed, (struct plan_keys){ .v = &b0, .n = 1 }, 1);
	commit();
	assert_true(plan_lacks_consent(form.ed->check, HARM_LESS_PROTECTION));
	review();
	assert_int_equal(plan_harmed_partitions(form.ed->check, HARM_LESS_PROTECTION), 1);
}

static void a_plan_with_changes_never_has_nothing_to_do(void **state)
{
	form.goal.job = goal_job_of(GOAL_FIX_RACKS, false);
	review();
	plan_cells_lead(form.ed, row_a0, 2);
	commit();
	struct plan_lines lines = plan_finding_lines(form.ed->check, 1, 200, ar);

	for (size_t i = 0; i < lines.n; i++)
		assert_null(strstr(lines.v[i].text, "Nothing to do"));
	form.goal.adds = true;
	review();
	assert_true(plan_has_kind(form.ed->plan, "nothing-added"));
}

/* ---- random edits ---- */

static size_t pick(size_t n)
{
	seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (size_t)(seed >> 33) % n;
}

static void stage_random_edit(void)
{
	static struct plan_key all[] = { { "a", 0 }, { "a", 1 }, { "b", 0 }, { "b", 1 } };
	size_t first = pick(4);
	struct plan_keys rows = { .v = all + first, .n = 1 + pick(4 - first) };
	int32_t broker = 1 + (int32_t)pick(BROKERS);

	switch (pick(8)) {
	case 0:
		plan_cells_add(form.ed, rows, broker);
		break;
	case 1:
		plan_cells_remove(form.ed, rows, broker);
		break;
	case 2:
		plan_cells_lead(form.ed, rows, broker);
		break;
	case 3:
		plan_cells_set_dir(
			form.ed, rows, broker, plan_cell_next_dir(form.ed, *rows.v, broker));
		break;
	case 4:
		plan_edit_replicas(
			form.ed, *rows.v, (int32_t[]){ broker, broker % BROKERS + 1 }, 2);
		break;
	case 5:
		plan_edit_pin(form.ed, *rows.v, pick(2));
		break;
	case 6:
		plan_cells_replace(form.ed, rows, broker, 1 + (int32_t)pick(BROKERS));
		break;
	default:
		plan_edit_remove(form.ed, *rows.v);
	}
}

static void assert_cell_shows(const char *text, const struct plan_entry *entry, int32_t broker)
{
	bool is_present = ids_has(entry->from, entry->n_from, broker);
	const char *dir = plan_dir_on(entry, broker), *role = is_present ? " -" : " .";

	if (plan_entry_has(entry, broker))
		role = arena_printf(ar, "%c%c", is_present ? ' ' : '+',
			entry->replicas[0] == broker ? 'L' : 'R');
	if (dir)
		role = arena_printf(ar, "%s%c%s", role, is_present ? '>' : ' ', dir + 1);
	assert_string_equal(text + 1, role);
}

/* The cells are like "1 > 4 d2  +5  2 d1 > d2  -3". */
static void assert_cells_show(const char *text, const struct plan_entry *entry)
{
	struct ids planned = { 0 }, present = { 0 };
	char *rest = arena_strdup(ar, text);

	for (const char *word, *before = ""; (word = strsep(&rest, " "));) {
		int32_t broker = (int32_t)labs(strtol(word, NULL, 10));

		if (broker > 0 && str_same(before, ">"))
			planned.v[planned.n - 1] = broker;
		else if (broker > 0 && *word != '-')
			ids_push(&planned, broker);
		if (broker > 0 && *word != '+' && !str_same(before, ">"))
			ids_push(&present, broker);
		before = word;
	}
	if (!str_same(ids_text(planned.v, planned.n, ar),
		    ids_text(entry->replicas, entry->n_replicas, ar)))
		fail_msg("the list has \"%s\" for %s", text,
			ids_text(entry->replicas, entry->n_replicas, ar));
	assert_int_equal(present.n, entry->n_from);
	for (size_t i = 0; i < entry->n_from; i++)
		assert_true(ids_has(present.v, present.n, entry->from[i]));
	ids_fini(&planned);
	ids_fini(&present);
}

/* Each call gets one cell, because the next call reuses its memory. */
static const char *cell_text(struct view *view, size_t row, int column)
{
	return table_row(view_table(view), row, form.ed->ar).cells[column].text;
}

static void assert_views_show_the_file(struct view *matrix, struct view *list)
{
	const struct table *tb = view_table(list);
	const char *text = saved();
	struct plan *file = plan_new();
	size_t n_shown = 0;

	plan_read(file, text, strlen(text), PLAN_USE_NONE);
	view_update(matrix, NULL, NULL, fixture_now(fp->fx));
	view_update(list, NULL, NULL, fixture_now(fp->fx));
	assert_int_equal(view_table(matrix)->n_rows, tb->n_rows);
	for (size_t i = 0; i < tb->n_rows; i++) {
		struct plan_key key = plan_key_parse(tb->key(tb, i), ar);
		const struct plan_entry *entry = plan_find(file, key.topic, key.partition);
		struct plan_entry present = { .topic = NULL };

		n_shown += entry != NULL;
		if (!entry) {
			assert_true(plan_edit_is_pinned(form.ed, key));
			assert_true(plan_edit_entry(form.ed, key, ar, &present));
			entry = &present;
		}
		assert_true(entry->n_replicas > 0);
		assert_string_equal(cell_text(list, i, view_column(&plan_list, "new")),
			ids_text(entry->replicas, entry->n_replicas, ar));
		assert_string_equal(cell_text(list, i, view_column(&plan_list, "dirs")),
			plan_dirs_text(world.cl, entry, ar));
		assert_cells_show(cell_text(list, i, view_column(&plan_list, "replicas")), entry);
		for (int k = 0; k < BROKERS; k++)
			assert_cell_shows(
				cell_text(matrix, i, MATRIX_FIRST_BROKER + k), entry, k + 1);
	}
	assert_int_equal(n_shown, file->n);
	plan_free(&file);
}

static const char *state_of(const struct plan_editor *ed)
{
	SCOPED_STRBUF(text);

	plan_write(&text, ed->plan, true);
	plan_marks_write(&text, &ed->pins);
	plan_marks_write(&text, &ed->reasons);
	return strbuf_to_arena(&text, ar);
}

static void undo_restores_random_edits_and_matrix_list_file_and_draft_agree(void **state)
{
	enum { STEPS = 500 };
	struct view *matrix = view_new(&plan_matrix, &world, NULL);
	struct view *list = view_new(&plan_list, &world, NULL);
	const char *states[STEPS + 1], *given = getenv("SEED");
	bool is_whole = false;

	view_resize(list, 160);
	seed = given ? strtoull(given, NULL, 10) : 1;
	drain_broker_1();
	review();
	states[0] = state_of(form.ed);
	for (int i = 0; i < STEPS; i++) {
		if (pick(4) == 0) {
			plan_form_edited(
				&form, pick(3) ? plan_edit_undo(form.ed) : plan_edit_redo(form.ed));
			assert_string_equal(state_of(form.ed), states[form.ed->n_done]);
		} else {
			stage_random_edit();
			commit();
			states[form.ed->n_done] = state_of(form.ed);
		}
		assert_views_show_the_file(matrix, list);
	}
	struct plan_editor *draft = plan_draft_read(&form.ed->draft, &form.fa, &is_whole);

	assert_string_equal(state_of(draft), state_of(form.ed));
	assert_true(is_whole && form.ed->n_done > STEPS / 10);
	while (plan_edit_undo(form.ed) > 0)
		assert_string_equal(state_of(form.ed), states[form.ed->n_done]);
	assert_int_equal(form.ed->pins.n, 0);
	plan_editor_free(&draft);
	view_free(&matrix);
	view_free(&list);
}

#define TEST(claim) cmocka_unit_test_setup_teardown(claim, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_goal_has_only_its_own_fields),
		TEST(each_goal_is_the_same_after_the_form_and_its_draft),
		TEST(a_target_that_dies_fails_the_goal),
		TEST(the_goal_and_the_check_explain_the_candidates),
		TEST(another_broker_takes_the_place_of_the_removed_one),
		TEST(an_edit_avoids_the_log_dirs_that_the_goal_avoids),
		TEST(the_list_shows_the_leader_while_the_cursor_is_on_the_last_cell),
		TEST(a_pin_that_keeps_a_drained_broker_is_named),
		TEST(all_errors_precede_the_warning_about_a_pin),
		TEST(a_mistyped_item_of_except_is_named_only_next_to_the_field),
		TEST(goal_marks_each_broker_that_the_planner_avoids),
		TEST(no_goal_changes_a_pinned_row),
		TEST(a_move_between_log_dirs_has_its_reason),
		TEST(a_rack_is_shortened_to_its_last_word),
		TEST(a_drain_is_edited_without_racks_and_sizes),
		TEST(the_matrix_marks_a_broker_that_dies_and_a_deleted_topic),
		TEST(the_matrix_reaches_100_brokers_with_long_ids_and_12_log_dirs),
		TEST(a_row_with_a_replica_in_a_hidden_column_is_marked),
		TEST(the_forecast_has_room_for_long_ids_and_tells_long_paths_apart),
		TEST(an_unknown_zookeeper_has_a_placeholder_in_the_commands),
		TEST(the_matrix_shows_the_new_replicas_when_sorted_by_them),
		TEST(a_topic_that_the_brokers_do_not_list_may_be_deleted),
		TEST(fewer_replicas_need_consent_unless_the_goal_asked_for_them),
		TEST(a_plan_with_changes_never_has_nothing_to_do),
		TEST(undo_restores_random_edits_and_matrix_list_file_and_draft_agree),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
