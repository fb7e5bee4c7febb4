/* SPDX-License-Identifier: Apache-2.0 */
/* Tests Kafka's layout with fixed vectors. tests/long/plans compares it with Kafka's tool. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "src/core/goals/kafka_layout.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define BROKER(id, rack) \
	"/brokers/ids/" #id "\t{\"jmx_port\":-1,\"version\":3,\"rack\":" rack \
	",\"endpoints\":[\"PLAINTEXT://b" #id ":9092\"]}\n"
#define TOPIC(name, parts) "/brokers/topics/" name "\t{\"version\":2,\"partitions\":{" parts "}}\n"
#define BROKERS BROKER(1, "null") BROKER(2, "null") BROKER(3, "null")

static void put_digits(struct strbuf *out, const int32_t *ids, size_t n)
{
	for (size_t i = 0; i < n; i++)
		strbuf_printf(out, "%s%d", i == 0 && out->len > 0 ? " " : "", ids[i]);
}

/* `ids` has a digit for each broker, and `expected` has a word for each partition. */
static void assert_layout(
	const char *ids, const char *const *racks, unsigned pair, const char *expected)
{
	struct layout_broker brokers[10];
	size_t factor = strcspn(expected, " "), n = strlen(ids);
	int32_t replicas[10];
	struct strbuf out;

	for (size_t i = 0; i < n; i++)
		brokers[i] =
			(struct layout_broker){ ids[i] - '0', .rack = racks ? racks[i] : NULL };
	struct kafka_layout layout = kafka_layout_of(brokers, n);

	layout.start = layout.shift = pair;
	strbuf_init(&out);
	for (int32_t p = 0; out.len < strlen(expected); p++) {
		kafka_layout_replicas(&layout, p, factor, replicas);
		put_digits(&out, replicas, factor);
	}
	assert_string_equal(out.s, expected);
	strbuf_fini(&out);
}

/* `expected` has the replica lists, then the findings; only its beginning if it ends with "...". */
static void assert_plan(const char *tree, const char *ids, struct goal goal, const char *expected)
{
	struct fixture *fx = fixture_new();
	struct plan *plan = plan_new();
	struct strbuf out;

	fixture_load_text(fx, tree);
	for (; *ids; ids++)
		ids_push(&goal.brokers, *ids - '0');
	kafka_layout_plan(plan, &goal, &(struct plan_facts){ .cl = fixture_cluster(fx) });
	strbuf_init(&out);
	for (size_t i = 0; i < plan->n; i++)
		put_digits(&out, plan->v[i].replicas, plan->v[i].n_replicas);
	for (size_t i = 0; i < plan->n_findings; i++)
		strbuf_printf(&out, "|%s: %s", severity_name(plan->findings[i].severity),
			plan->findings[i].text);
	if (!str_ends(expected, "...") || strncmp(out.s, expected, strlen(expected) - 3) != 0)
		assert_string_equal(out.s, expected);
	strbuf_fini(&out);
	ids_fini(&goal.brokers);
	plan_free(&plan);
	fixture_free(&fx);
}

static const struct goal fixed = { .kind = GOAL_KAFKA_LAYOUT };

static void followers_shift_after_each_round(void **state)
{
	(void)state;
	assert_layout("01234", NULL, 0, "012 123 234 340 401 023 134 240 301 412");
	assert_layout("1234", NULL, 2, "32 43 14 21 34 41");
	assert_layout("1234", NULL, 1, "24 31 42 13 21 32");
	assert_layout("7", NULL, INT32_MAX, "7 7");
}

static void racks_alternate_in_javas_order(void **state)
{
	const char *even[] = { "r1", "r3", "r3", "r2", "r2", "r1" };
	const char *uneven[] = { "a", "a", "a", "b", "c" };
	const char *wide[] = { "\uff21", "\U00020000", "r2", "r10", "r1" };

	(void)state;
	assert_layout("012345", even, 0, "031 315 154 542 420 203 042");
	assert_layout("012345", even, 0, "0315 3154 1542 5420");
	assert_layout("01234", uneven, 0, "034 341 413 134 234 034");
	assert_layout("01234", wide, 0, "43210");
}

static void each_partition_keeps_its_id_and_factor(void **state)
{
	(void)state;
	assert_plan(BROKERS TOPIC("a", "\"0\":[1,2],\"1\":[1],\"5\":[1,2,3]"), "312", fixed,
		"12 2 321");
}

static void the_target_of_a_moving_partition_counts(void **state)
{
	(void)state;
	assert_plan(BROKERS TOPIC("a",
			    "\"0\":[3,2,1]},\"adding_replicas\":{\"0\":[3]},"
			    "\"removing_replicas\":{\"0\":[1]"),
		"12", fixed, "12");
}

static void only_live_brokers_get_replicas(void **state)
{
	const char *tree = BROKERS TOPIC("a", "\"0\":[1,5],\"1\":[5,1]");

	(void)state;
	assert_plan(tree, "235", fixed, "23 32|warning: Broker 5 was down...");
	assert_plan(tree, "239", fixed, "23 32|error: The cluster has no broker 9...");
	assert_plan(tree, "5", fixed, "|warning: Broker 5 was down...");
	assert_plan(
		tree, "2", fixed, "|error: The replication factor is 2, but the list has 1 ...");
}

static void unknown_and_unreadable_topics_are_errors(void **state)
{
	char name[] = "b";
	struct goal goal = { .topics = &(struct strset){ (char *[]){ name }, 1 } };

	(void)state;
	assert_plan(BROKERS TOPIC("a", "\"0\":[1]"), "1", goal,
		"|error: The cluster has no topic b...");
	assert_plan(BROKERS TOPIC("b", "?"), "1", goal, "|error: The replicas of this topic...");
}

static void mixed_racks_are_an_error_unless_ignored(void **state)
{
	const char *tree = BROKERS BROKER(4, "\"a\"") TOPIC("a", "\"0\":[1,2]");

	(void)state;
	assert_plan(tree, "234", fixed, "|error: Brokers 2, 3 have no rack...");
	assert_plan(tree, "234", (struct goal){ .ignores_racks = true }, "23");
}

static void small_topics_are_spread_and_their_pairs_reported(void **state)
{
	const char *tree = BROKERS TOPIC("a", "\"0\":[1,2]") TOPIC("b", "\"0\":[1,2]")
		TOPIC("c", "\"0\":[1,2]");

	(void)state;
	assert_plan(tree, "123", (struct goal){ .start = -1, .shift = -1 },
		"23 31 13|info: The layout uses --start 1 --shift 0...");
	assert_plan(tree, "123", (struct goal){ .start = 1, .shift = 0 }, "23 23 23");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(followers_shift_after_each_round),
		cmocka_unit_test(racks_alternate_in_javas_order),
		cmocka_unit_test(each_partition_keeps_its_id_and_factor),
		cmocka_unit_test(the_target_of_a_moving_partition_counts),
		cmocka_unit_test(only_live_brokers_get_replicas),
		cmocka_unit_test(unknown_and_unreadable_topics_are_errors),
		cmocka_unit_test(mixed_racks_are_an_error_unless_ignored),
		cmocka_unit_test(small_topics_are_spread_and_their_pairs_reported),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
