/* SPDX-License-Identifier: Apache-2.0 */
/* leader:, broker:, rack: and size> mean the same in every list, or say why they can't match. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "core/moves/moves.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/list/view.h"

#define BROKER(id, rack) \
	"/brokers/ids/" #id "\t{\"endpoints\":[\"PLAINTEXT://broker:909" #id \
	"\"],\"jmx_port\":-1,\"port\":909" #id ",\"host\":\"broker\",\"rack\":\"" rack \
	"\",\"version\":4,\"timestamp\":\"1\"}\n"
#define STATE(topic, partition, leader, isr) \
	"/brokers/topics/" topic "/partitions/" #partition "/state\t{\"controller_epoch\":1," \
	"\"leader\":" #leader ",\"version\":1,\"leader_epoch\":1,\"isr\":[" isr "]}\n"

/* clang-format off */
static const char tree[] = BROKER(1, "a") BROKER(2, "ab") BROKER(3, "a")
	"/brokers/topics/big\t{\"version\":2,\"partitions\":{\"0\":[1,2],\"1\":[2,3]},"
	"\"adding_replicas\":{\"1\":[3]},\"removing_replicas\":{}}\n"
	STATE("big", 0, 1, "1,2") STATE("big", 1, 2, "2")
	"/brokers/topics/small\t{\"version\":1,\"partitions\":{\"0\":[2]}}\n"
	STATE("small", 0, 2, "2");
/* clang-format on */

static struct fixture *fx;
static struct moves *moves;
static struct problems *problems;
static struct arena *ar;
static struct view *view;

static int set_up(void **state)
{
	fx = fixture_new();
	ar = arena_new(0);
	fixture_load_text(fx, tree);
	fixture_said(fx,
		"link 1 up\ndir /d\nholds big 0 size=2147483648\ndisks 1\n"
		"link 2 up\ndir /d\nholds big 0 size=2147483648\nholds big 1 size=1024\n"
		"holds small 0 size=10\ndisks 2\n");
	fx->world->moves = moves = moves_new();
	fx->world->problems = problems = problems_new();
	moves_update(moves, fixture_cluster(fx), NULL, (mono_ms){ 1 + fx->at }, fixture_now(fx));
	return 0;
}

static int tear_down(void **state)
{
	view_free(&view);
	moves_free(&moves);
	problems_free(&problems);
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

static void open_list(const struct view_type *type, const char *arg)
{
	view_free(&view);
	view = view_new(type, fx->world, arg);
}

/* The keys of the rows, or else why there is none. */
static const char *shown(const char *filter)
{
	struct query qu = fixture_query(filter, -1, false);
	struct changes ch = model_changes(fx->md);
	const struct table *tb = view_table(view);
	const char *text = "";

	view_update(view, &ch, &qu, fixture_now(fx));
	model_changes_clear(fx->md);
	for (size_t i = 0; i < tb->n_rows; i++)
		text = arena_printf(ar, "%s%s%s", text, i ? " " : "", tb->key(tb, i));
	return tb->n_rows > 0 ? text : tb->empty;
}

#define SHOWS(filter, text) assert_string_equal(shown(filter), text)

static void a_topic_matches_if_one_partition_does(void **state)
{
	open_list(&topic_list, NULL);
	SHOWS("leader:1", "big");
	SHOWS("Leader 2", "big small");
	SHOWS("!leader 1", "small");
	SHOWS("leader sma", "small");
	SHOWS("broker:3", "big");
	SHOWS("!broker=1,3", "small");
	SHOWS("rack:A", "big");
	SHOWS("rack:a,ab", "big small");
	SHOWS("size > 1G", "big");
	SHOWS("size<=10", "small");
}

static void partitions_and_replicas_have_the_same_words(void **state)
{
	open_list(&partition_list, "big");
	SHOWS("leader:2", "1");
	SHOWS("broker:1 rack:ab size>=2GiB", "0");
	open_list(&broker_replica_list, "2");
	SHOWS("leader:1", "big-0");
	SHOWS("broker:3", "big-1");
	SHOWS("!rack:a", "small-0");
	SHOWS("size>10 size<1M", "big-1");
	open_list(&dir_replica_list, "2:/d");
	SHOWS("leader:1", "big-0");
	SHOWS("broker:3", "big-1");
	SHOWS("!rack:a", "small-0");
	SHOWS("size>10 size<1M", "big-1");
}

static void brokers_and_log_dirs_match_by_their_own_id(void **state)
{
	open_list(&broker_list, NULL);
	SHOWS("leader:2", "2");
	SHOWS("broker:1", "1");
	SHOWS("rack:a", "1 3");
	SHOWS("size>2G", "2");
	open_list(&dir_list, NULL);
	SHOWS("broker:1", "1:/d");
	SHOWS("rack:ab", "2:/d");
	SHOWS("size>2G", "2:/d");
}

static void a_move_matches_by_its_old_and_new_replicas(void **state)
{
	const char *key = moves_at(moves, 0)->key;

	open_list(&move_list, NULL);
	SHOWS("broker:3 broker:2 leader:2 rack:a", key);
	SHOWS("broker:1", "1 move, none matches /broker:1/");
}

static void an_unknown_size_matches_neither_way(void **state)
{
	open_list(&broker_list, NULL);
	SHOWS("broker:3 size<1T", "3 brokers, none match /broker:3 size<1T/, 1 unknown");
	SHOWS("broker:3 !size<1T", "3 brokers, none match /broker:3 !size<1T/, 1 unknown");
}

static void new_sizes_are_filtered_again(void **state)
{
	open_list(&broker_replica_list, "2");
	SHOWS("size>1G", "big-0");
	fixture_said(fx, "dir /d\nholds big 0 size=5\nholds small 0 size=2147483648\ndisks 2\n");
	SHOWS("size>1G", "small-0");
}

static void a_word_that_cannot_match_gets_a_sentence(void **state)
{
	static const char *const cases[][2] = {
		{ "leader:1", "have no leader. Here you can filter by broker:3, rack:a, size>1G" },
		{ "broker:x", "Can't read broker:x. Type a colon and a broker id" },
		{ "rack:", "Can't read rack:." },
		{ "broker>1", "Can't read broker>1." },
		{ "broker:4294967297", "Can't read" },
		{ "broker:7", "No broker has the id 7." },
		{ "rack:c", "No broker reports the rack c." },
		{ "size:1G", "Type > or < and a size" },
		{ "size>1X", "Type > or < and a size" },
		{ "size>>>>>1", "Type > or < and a size" },
		{ "colour:red", "no field named colour." },
	};

	open_list(&dir_list, NULL);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		if (!strstr(shown(cases[i][0]), cases[i][1]))
			fail_msg("%s: %s", cases[i][0], shown(cases[i][0]));
	shown("!size>1X");
	assert_non_null(strstr(view->head[view->n_head - 1].text, "Can't read size>1X."));
}

static void text_with_a_colon_is_still_found(void **state)
{
	open_list(&broker_list, NULL);
	SHOWS("broker:9092", "2");
	open_list(&dir_list, NULL);
	SHOWS("1:/d", "1:/d");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_topic_matches_if_one_partition_does),
		TEST(partitions_and_replicas_have_the_same_words),
		TEST(brokers_and_log_dirs_match_by_their_own_id),
		TEST(a_move_matches_by_its_old_and_new_replicas),
		TEST(an_unknown_size_matches_neither_way),
		TEST(new_sizes_are_filtered_again),
		TEST(a_word_that_cannot_match_gets_a_sentence),
		TEST(text_with_a_colon_is_still_found),
	};

	return cmocka_run_group_tests_name("view/list/condition", tests, NULL, NULL);
}
