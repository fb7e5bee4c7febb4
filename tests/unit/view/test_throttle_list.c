/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/list/view.h"

#define BROKER(id) "/brokers/ids/" id "\t{\"host\":\"b" id "\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}\n"

/* a is moving to broker 3 and needs its throttles; those of b are left over; broker 4 has a rate that no list explains. */
static const char tree[] =
	BROKER("1") BROKER("2") BROKER("3") BROKER("4")
	"/brokers/topics/a\t{\"version\":2,\"partitions\":{\"0\":[3,1]},\"adding_replicas\":{\"0\":[3]},\"removing_replicas\":{}}\n"
	"/brokers/topics/b\t{\"version\":2,\"partitions\":{\"0\":[1,2]}}\n"
	"/config/topics/a\t{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:3\"}}\n"
	"/config/topics/b\t{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:1,0:2\"}}\n"
	"/config/brokers/2\t{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1048576\"}}\n"
	"/config/brokers/3\t{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1048577\"}}\n"
	"/config/brokers/4\t{\"version\":1,\"config\":{\"replica.alter.log.dirs.io.max.bytes.per.second\":\"5\"}}\n";

static const struct policy five_minutes = { .leftover_minutes = 5 };

struct shown {
	struct fixture *fx;
	struct problems *problems;
	struct view *vm;
	const struct table *tb;
};

static struct shown shown_new(const char *text)
{
	struct shown li = { .fx = fixture_new(), .problems = problems_new() };

	li.vm = view_new(&throttle_list, li.fx->world, NULL);
	li.fx->world->problems = li.problems;
	li.fx->world->policy = &five_minutes;
	li.tb = view_table(li.vm);
	fixture_load_text(li.fx, text);
	fixture_said(li.fx, "dir /d1\ndisks 4\n");
	return li;
}

static void shown_free(struct shown *li)
{
	view_free(&li->vm);
	problems_free(&li->problems);
	fixture_free(&li->fx);
}

static void look(struct shown *li, const char *filter, int col)
{
	struct query qu = fixture_query(filter, col, false);

	view_update(li->vm, NULL, &qu, fixture_now(li->fx));
}

static void assert_rows(const struct shown *li, const char *expected)
{
	struct strbuf out;

	strbuf_init(&out);
	table_print(li->tb, 90, 0, li->tb->n_rows, false, &out);
	assert_string_equal(out.s, expected);
	strbuf_fini(&out);
}

static void leftover_throttles_come_first_and_others_may_be_permanent(void **state)
{
	struct shown li = shown_new(tree);

	li.fx->at += 6 * 60 * 1000;
	look(&li, "", -1);
	assert_string_equal(li.tb->title, "5 throttles, 2 leftover");
	assert_rows(&li,
		"  APPLIES TO             VALUE    MOVES  SETTING\n"
		"  broker 2           1.0 MiB/s leftover  follower.replication.throttled.rate\n"
		"  topic b           2 replicas leftover  follower.replication.throttled.replicas\n"
		"  broker 4               5 B/s        0  replica.alter.log.dirs.io.max.bytes.per.second\n"
		"  broker 3           1.0 MiB/s        1  follower.replication.throttled.rate\n"
		"  topic a            1 replica        1  follower.replication.throttled.replicas\n");
	look(&li, "leftover topic", -1);
	assert_int_equal(li.tb->n_rows, 1);
	look(&li, "nothing", -1);
	assert_string_equal(li.tb->empty, "5 throttles, none match /nothing/");
	shown_free(&li);
}

/* Tools set throttles first, and start the moves then. */
static void a_throttle_that_was_just_set_is_not_left_over_yet(void **state)
{
	struct shown li = shown_new(tree);
	struct cell lines[VIEW_HEAD_MAX];
	struct arena *ar = arena_new(0);
	struct row ro = { .mark = ' ' };

	look(&li, "topic leftover", -1);
	li.tb->fill(li.tb, 0, &ro, ar);
	assert_string_equal(ro.cells[2].text, "new");
	assert_string_equal(li.tb->title, "5 throttles, 2 leftover (2 new: a move may still start)");
	view_head(li.vm, li.tb->key(li.tb, 0), lines);
	assert_non_null(strstr(lines[0].text, " ago: a move may still start. To remove it:"));
	arena_free(&ar);
	shown_free(&li);
}

static void the_profile_decides_how_long_a_throttle_is_new(void **state)
{
	struct shown li = shown_new(tree);
	struct policy po = { .leftover_minutes = 0 };

	li.fx->world->policy = &po;
	look(&li, "", -1);
	assert_string_equal(li.tb->title, "5 throttles, 2 leftover");
	po.leftover_minutes = 60;
	li.fx->at += 59 * 60 * 1000;
	look(&li, "", -1);
	assert_non_null(strstr(li.tb->title, "2 new"));
	shown_free(&li);
}

static void enter_opens_the_topic_or_broker_but_not_the_default(void **state)
{
	struct view_target to;

	assert_true(throttle_list.enter(NULL, "topic:b/4", &to) && to.type == &partition_list);
	assert_string_equal(to.arg, "b");
	assert_true(throttle_list.enter(NULL, "broker:2/1", &to) && to.type == &broker_replica_list);
	assert_string_equal(to.arg, "2");
	assert_false(throttle_list.enter(NULL, "broker:<default>/1", &to));
}

static void a_default_rate_has_no_effect_on_old_brokers(void **state)
{
	struct shown li = shown_new(BROKER("4") "/config/brokers/<default>\t{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"9\"}}\n");

	fixture_said(li.fx, "settings 4 inter.broker.protocol.version=2.8\n");
	look(&li, "", -1);
	assert_rows(&li,
		"  APPLIES TO             VALUE    MOVES  SETTING\n"
		"  all brokers        no effect        0  follower.replication.throttled.rate\n");
	shown_free(&li);
}

static void the_row_under_the_cursor_has_its_command(void **state)
{
	struct shown li = shown_new(tree);
	struct cell lines[VIEW_HEAD_MAX];
	struct strbuf out;

	li.fx->at += 6 * 60 * 1000;
	look(&li, "", -1);
	assert_int_equal(view_head(li.vm, "topic:b/4", lines), 4);
	assert_string_equal(lines[0].text, "Leftover: its moves are over. Run kafops throttles --clear-leftover to review all. To remove only this one:");
	assert_string_equal(lines[1].text, "  kafka-configs --bootstrap-server b1:9092 --alter \\");
	assert_string_equal(lines[2].text, "    --entity-type topics --entity-name b \\");
	assert_string_equal(lines[3].text, "    --delete-config follower.replication.throttled.replicas");
	view_head(li.vm, "broker:4/2", lines);
	assert_string_equal(lines[0].text, "Not leftover: no finished move explains it. If unintended, remove it:");
	view_head(li.vm, "topic:a/4", lines);
	assert_string_equal(lines[0].text, "1 running move uses it. To remove it and let it run at full speed:");
	strbuf_init(&out);
	throttle_list.copy(li.vm, "broker:2/1", &out);
	assert_string_equal(out.s, "kafka-configs --bootstrap-server b2:9092 --alter --entity-type brokers --entity-name 2 --delete-config follower.replication.throttled.rate");
	strbuf_fini(&out);
	shown_free(&li);
}

static void configs_that_cannot_be_read_are_no_zero(void **state)
{
	struct shown li = shown_new(BROKER("1") "/brokers/topics/a\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n/config/brokers\t\n");

	look(&li, "", -1);
	assert_string_equal(li.tb->title, "0 throttles, 0 leftover");
	assert_string_equal(li.tb->empty, "No replication throttle is set.");
	fixture_unreadable(li.fx, "/config/topics/a", "no permission to read it");
	look(&li, "", -1);
	assert_string_equal(li.tb->title, "? throttles, 0 leftover; 1 config not read");
	assert_string_equal(li.tb->empty, "No throttle found so far. 1 config can't be read or is not read yet.");
	shown_free(&li);
}

static void rows_sort_by_any_column(void **state)
{
	struct shown li = shown_new(tree);

	for (int col = -1; col < (int)li.tb->n_cols; col++) {
		look(&li, "", col);
		assert_int_equal(li.tb->n_rows, 5);
		for (size_t i = 0; i < li.tb->n_rows; i++)
			assert_int_equal(li.tb->find(li.tb, li.tb->key(li.tb, i)), i);
	}
	shown_free(&li);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(leftover_throttles_come_first_and_others_may_be_permanent),
		cmocka_unit_test(a_throttle_that_was_just_set_is_not_left_over_yet),
		cmocka_unit_test(the_profile_decides_how_long_a_throttle_is_new),
		cmocka_unit_test(a_default_rate_has_no_effect_on_old_brokers),
		cmocka_unit_test(enter_opens_the_topic_or_broker_but_not_the_default),
		cmocka_unit_test(the_row_under_the_cursor_has_its_command),
		cmocka_unit_test(configs_that_cannot_be_read_are_no_zero),
		cmocka_unit_test(rows_sort_by_any_column),
	};

	return cmocka_run_group_tests_name("view/moves/throttle_list", tests, NULL, NULL);
}
