/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/journal_views.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/outcome.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/changes/journal_views.h"

enum { RECORDS_MAX = 16 };

struct world {
	struct fixture *fx;
	struct record *records[RECORDS_MAX];
	struct intents open;
	struct journal_facts jf;
	struct view *vm;
	struct strbuf text;
};

static int begin(void **state)
{
	struct world *w = mem_zalloc(sizeof(*w));

	w->fx = fixture_new();
	fixture_load(w->fx, fixture_case("fixture-a.zktree"));
	intents_init(&w->open);
	w->vm = view_new(&journal_list, w->fx->world, NULL);
	w->vm->journal = &w->jf;
	strbuf_init(&w->text);
	*state = w;
	return 0;
}

static int end(void **state)
{
	struct world *w = *state;

	for (size_t i = 0; i < w->jf.n; i++)
		record_free(&w->records[i]);
	intents_fini(&w->open);
	view_free(&w->vm);
	strbuf_fini(&w->text);
	fixture_free(&w->fx);
	mem_free(&w);
	return 0;
}

/* Topics and outcomes by turns; an outcome of -1 is none. Times go up. */
static struct record *add(struct world *w, uint64_t id, enum record_phase phase, const char *topic, int outcome)
{
	struct record *re = record_new();

	re->id = id;
	re->phase = phase;
	re->at = (wall_ms){ FIXTURE_START - 3600000 + (int64_t)w->jf.n * 1000 };
	re->command = mem_strdup("delete-topics");
	re->cluster_id = mem_strdup("Zml4dHVyZS1jbHVzdGVyLQ");
	re->effect = phase == RECORD_OUTCOME ? NULL : mem_strdup("delete 1 topic");
	re->who.login = mem_strdup("oncall");
	re->n_items = 1;
	re->items = mem_array(1, sizeof(*re->items));
	re->items[0] = (struct record_item){ .topic = mem_strdup(topic), .outcome = outcome };
	intents_take(&w->open, re);
	w->records[w->jf.n++] = re;
	w->jf.records = (const struct record *const *)w->records;
	w->jf.open = &w->open;
	return re;
}

static const char *shown(struct world *w, const char *filter)
{
	struct query qu = fixture_query(filter, -1, false);

	strbuf_clear(&w->text);
	w->jf.open = &w->open;
	view_update(w->vm, &(struct changes){ 0 }, &qu, (wall_ms){ FIXTURE_START });
	table_print(view_table(w->vm), 80, 0, view_table(w->vm)->n_rows, false, &w->text);
	return w->text.s;
}

static void assert_has(const char *text, const char *part)
{
	if (!strstr(text, part))
		fail_msg("\"%s\" is not in:\n%s", part, text);
}

static void add_to_run(struct world *w, uint64_t id, const char *topic, int outcome)
{
	struct record *re = add(w, id, RECORD_INTENT, topic, RECORD_NO_OUTCOME);

	re->run = mem_strdup("drain-8");
	mem_free(&re->effect);
	re->effect = mem_strdup(topic);
	add(w, id, RECORD_OUTCOME, topic, outcome)->run = mem_strdup("drain-8");
}

static void a_run_is_one_row_that_opens_into_its_commands(void **state)
{
	struct world *w = *state;
	struct view_target to;

	add_to_run(w, 1, "orders", OUTCOME_DONE);
	add(w, 2, RECORD_REFUSED, "audit", RECORD_NO_OUTCOME);
	add_to_run(w, 3, "payments", OUTCOME_UNKNOWN);
	add_to_run(w, 4, "clicks", OUTCOME_DONE);
	assert_has(shown(w, ""), "1 unknown, 2 accepted");
	assert_has(w->text.s, "run drain-8: 3 commands");
	assert_int_equal(view_table(w->vm)->n_rows, 2);
	assert_string_equal(view_table(w->vm)->title,
		"4 commands in the journal, 3 of them in 1 run, 1 with unknown outcome");
	assert_has(shown(w, "unknown"), "run drain-8");
	assert_has(shown(w, "payments"), "run drain-8");

	assert_true(journal_list.enter(w->vm, "drain-8", &to));
	view_free(&w->vm);
	w->vm = view_new(to.type, w->fx->world, to.arg);
	w->vm->journal = &w->jf;
	assert_has(shown(w, ""), "payments");
	assert_int_equal(view_table(w->vm)->n_rows, 3);
	assert_ptr_equal(to.type->opens, &record_page);
}

static void a_command_is_one_row_with_what_came_of_it(void **state)
{
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 1, RECORD_OUTCOME, "orders", OUTCOME_DONE);
	add(w, 2, RECORD_REFUSED, "orders", RECORD_NO_OUTCOME)->text = mem_strdup("read-only: start with --operate");
	shown(w, "");
	assert_int_equal(view_table(w->vm)->n_rows, 2);
	assert_string_equal(view_table(w->vm)->key(view_table(w->vm), 0), "0000000000000002"); /* newest first */
	assert_has(w->text.s, "1 accepted");
	assert_has(w->text.s, "read-only: start with --operate");
	assert_string_equal(view_table(w->vm)->title, "2 commands in the journal");
}

static void an_intent_without_outcome_is_unknown_unless_it_is_ours_and_under_way(void **state)
{
	struct world *w = *state;

	add(w, 7, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	assert_has(shown(w, ""), "OUTCOME UNKNOWN");
	assert_has(view_table(w->vm)->title, "1 with unknown outcome");
	assert_int_equal(view_table(w->vm)->title_style, CELL_WRONG);
	w->jf.running = 7;
	assert_has(shown(w, ""), "sending");
	assert_int_equal(view_table(w->vm)->title_style, CELL_NORMAL);
}

static bool always(const struct record *re, wall_ms now)
{
	return re->who.pid == 4711 && now.ms == FIXTURE_START;
}

static void an_intent_that_another_program_carries_out_is_under_way(void **state)
{
	struct world *w = *state;
	struct view *vm;

	add(w, 7, RECORD_INTENT, "orders", RECORD_NO_OUTCOME)->who.pid = 4711;
	w->open.v[0]->who.pid = 4711;
	w->jf.is_elsewhere = always;
	assert_has(shown(w, ""), "sending, process 4711");
	assert_int_equal(view_table(w->vm)->title_style, CELL_NORMAL);
	vm = view_new(&record_page, w->fx->world, "0000000000000007");
	view_resize(vm, 120);
	vm->journal = &w->jf;
	view_update(vm, NULL, NULL, (wall_ms){ FIXTURE_START });
	strbuf_clear(&w->text);
	table_print(view_table(vm), 120, 0, view_table(vm)->n_rows, false, &w->text);
	assert_has(w->text.s, "Process 4711 on this host is still sending this change.");
	view_free(&vm);
}

static void rows_are_made_again_when_what_they_are_made_of_is_another(void **state)
{
	struct world *w = *state;
	struct query all = fixture_query("", -1, false), some = fixture_query("orders", -1, false);
	wall_ms now = { FIXTURE_START };

	add(w, 0x11, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	w->jf.version = 1;
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &all, now));
	assert_false(view_update(w->vm, &(struct changes){ 0 }, &all, now));
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &all, (wall_ms){ now.ms + 1000 })); /* its age */
	now.ms += 1000;
	w->jf.running = 0x11;
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &all, now));
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &some, now));
	w->jf.version = 2;
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &some, now));
	assert_false(view_update(w->vm, &(struct changes){ 0 }, &some, now));
	w->jf.version = 0;
	assert_true(view_update(w->vm, &(struct changes){ 0 }, &some, now));
}

static void the_filter_words_say_what_came_of_it(void **state)
{
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 2, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 2, RECORD_OUTCOME, "orders", OUTCOME_DONE);
	add(w, 3, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 3, RECORD_OUTCOME, "orders", OUTCOME_REFUSED);
	add(w, 4, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 4, RECORD_OUTCOME, "orders", OUTCOME_UNKNOWN);
	shown(w, "unknown");
	assert_int_equal(view_table(w->vm)->n_rows, 2);
	shown(w, "refused");
	assert_int_equal(view_table(w->vm)->n_rows, 1);
	shown(w, "queued");
	assert_int_equal(view_table(w->vm)->n_rows, 1);
	shown(w, "ONCALL !queued");
	assert_int_equal(view_table(w->vm)->n_rows, 3);
	shown(w, "nobody");
	assert_string_equal(view_table(w->vm)->empty, "4 commands, none match /nobody/");
}

static void what_is_wrong_with_the_file_stands_in_the_title(void **state)
{
	struct world *w = *state;

	assert_string_equal((shown(w, ""), view_table(w->vm)->empty), "No change was requested from this account on this host");
	w->jf.n_bad = 1;
	w->jf.bad_at = 1234;
	shown(w, "");
	assert_string_equal(view_table(w->vm)->title, "0 commands in the journal, 1 unreadable line (byte 1,234)");
	w->jf.error = "can't read the journal /j: no";
	shown(w, "");
	assert_string_equal(view_table(w->vm)->empty, "can't read the journal /j: no");
}

static const char *record_text(struct world *w, uint64_t id)
{
	char text[RECORD_ID_MAX];
	struct view *vr = view_new(&record_page, w->fx->world, record_id_text(text, id));

	strbuf_clear(&w->text);
	w->jf.open = &w->open;
	view_resize(vr, 160);
	vr->journal = &w->jf;
	view_update(vr, NULL, NULL, (wall_ms){ FIXTURE_START });
	table_print(view_table(vr), 160, 0, view_table(vr)->n_rows, false, &w->text);
	view_free(&vr);
	return w->text.s;
}

static void a_record_says_what_the_cluster_says_of_an_unknown_outcome(void **state)
{
	static const char *const markers[] = { "orders", NULL };
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 2, RECORD_INTENT, "gone", RECORD_NO_OUTCOME);
	add(w, 3, RECORD_INTENT, "payments_eu", RECORD_NO_OUTCOME)->items[0].identity.czxid = 5;
	intents_fini(&w->open); /* it copied record 3 before the czxid was set */
	intents_init(&w->open);
	for (size_t i = 0; i < w->jf.n; i++)
		intents_take(&w->open, w->records[i]);
	assert_has(record_text(w, 1), "now: still there, not queued for deletion");
	fixture_children(w->fx, "/admin/delete_topics", markers);
	assert_has(record_text(w, 1), "now: queued for deletion");
	assert_has(record_text(w, 2), "now: the topic no longer exists");
	assert_has(record_text(w, 3), "now: a new topic has this name");
	assert_null(strstr(record_text(w, 9), "OUTCOME"));
}

static void of_a_topic_that_was_queued_it_is_said_when_it_is_gone(void **state)
{
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 1, RECORD_OUTCOME, "orders", OUTCOME_DONE);
	add(w, 2, RECORD_INTENT, "gone", RECORD_NO_OUTCOME);
	add(w, 2, RECORD_OUTCOME, "gone", OUTCOME_DONE)->items[0].text = mem_strdup("queued for deletion");
	assert_null(strstr(record_text(w, 1), "now deleted"));
	assert_has(record_text(w, 2), "gone: queued for deletion, now deleted");
}

static void what_kafka_says_of_a_topic_is_said_once(void **state)
{
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 1, RECORD_OUTCOME, "orders", OUTCOME_DONE)->items[0].text = mem_strdup("queued for deletion");
	assert_has(record_text(w, 1), "orders: queued for deletion");
	assert_null(strstr(record_text(w, 1), "queued: "));
}

static void a_record_of_another_cluster_is_told_nothing_of_this_one(void **state)
{
	struct world *w = *state;
	struct record *re = record_new();

	re->id = 1;
	re->cluster_id = mem_strdup("another");
	re->n_items = 1;
	re->items = mem_array(1, sizeof(*re->items));
	re->items[0] = (struct record_item){ .topic = mem_strdup("orders"), .outcome = RECORD_NO_OUTCOME };
	intents_take(&w->open, re);
	w->records[w->jf.n++] = re;
	w->jf.records = (const struct record *const *)w->records;
	assert_has(record_text(w, 1), "orders: OUTCOME UNKNOWN");
	assert_null(strstr(w->text.s, "now:"));
}

/* Of a large deletion what was taken is many lines: what nobody knows must not stand below them. */
static void what_is_not_known_stands_before_what_came_of_the_rest(void **state)
{
	struct world *w = *state;
	struct record *re = record_new();
	const char *text, *unknown;

	re->id = 1;
	re->n_items = 2;
	re->items = mem_array(2, sizeof(*re->items));
	re->items[0] = (struct record_item){ .topic = mem_strdup("gone"), .outcome = RECORD_NO_OUTCOME };
	re->items[1] = (struct record_item){ .topic = mem_strdup("orders"), .outcome = RECORD_NO_OUTCOME };
	intents_take(&w->open, re);
	w->records[w->jf.n++] = re;
	add(w, 1, RECORD_OUTCOME, "orders", OUTCOME_DONE);
	text = record_text(w, 1);
	assert_has(text, "No outcome recorded for 1 topic. kafops exited or lost");
	unknown = strstr(text, "gone: OUTCOME UNKNOWN");
	assert_non_null(unknown);
	assert_has(unknown, "orders: queued");
}

static void a_lost_answer_says_how_to_find_the_outcome(void **state)
{
	struct world *w = *state;

	add(w, 1, RECORD_INTENT, "orders", RECORD_NO_OUTCOME);
	add(w, 1, RECORD_OUTCOME, "orders", OUTCOME_UNKNOWN);
	assert_has(record_text(w, 1), "If a topic is deleted or queued");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_lost_answer_says_how_to_find_the_outcome, begin, end),
		cmocka_unit_test_setup_teardown(a_run_is_one_row_that_opens_into_its_commands, begin, end),
		cmocka_unit_test_setup_teardown(a_command_is_one_row_with_what_came_of_it, begin, end),
		cmocka_unit_test_setup_teardown(an_intent_without_outcome_is_unknown_unless_it_is_ours_and_under_way, begin, end),
		cmocka_unit_test_setup_teardown(an_intent_that_another_program_carries_out_is_under_way, begin, end),
		cmocka_unit_test_setup_teardown(rows_are_made_again_when_what_they_are_made_of_is_another, begin, end),
		cmocka_unit_test_setup_teardown(the_filter_words_say_what_came_of_it, begin, end),
		cmocka_unit_test_setup_teardown(what_is_wrong_with_the_file_stands_in_the_title, begin, end),
		cmocka_unit_test_setup_teardown(a_record_says_what_the_cluster_says_of_an_unknown_outcome, begin, end),
		cmocka_unit_test_setup_teardown(what_is_not_known_stands_before_what_came_of_the_rest, begin, end),
		cmocka_unit_test_setup_teardown(of_a_topic_that_was_queued_it_is_said_when_it_is_gone, begin, end),
		cmocka_unit_test_setup_teardown(what_kafka_says_of_a_topic_is_said_once, begin, end),
		cmocka_unit_test_setup_teardown(a_record_of_another_cluster_is_told_nothing_of_this_one, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
