/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a check that follows random edits and cluster changes with a new check. */
#include "plan_world.h"
#include "tests/lib/unit.h"

enum { ROUNDS = 800, TOPICS = 3, PARTITIONS = 4 };

static const char *const topics[TOPICS] = { "a", "t", "z" };

static int below(int n)
{
	static uint64_t seed;

	seed = seed * UINT64_C(6364136223846793005) + 1;
	return (int)(seed >> 33) % n;
}

static struct plan_entry random_entry(const char *topic, int32_t partition)
{
	static const char *const dirs[] = { "", "", "", "/d1", "/d2", "/x" };
	const char *list = "";

	for (int n = below(4); n > 0; n--) {
		int id = 1 + below(5);

		list = arena_printf(ar, "%s%d%s,", list, id, dirs[below(6)]);
	}
	return entry_of(topic, partition, list);
}

static void edit_one(void)
{
	const char *topic = topics[below(TOPICS)];
	struct plan_entry entry = random_entry(topic, below(PARTITIONS));

	plan_check_set(check, topic, entry.partition, below(4) ? &entry : NULL);
}

static void edit_many(void)
{
	struct plan_entry lists[3][TOPICS * PARTITIONS]; /* to set, to remove, to leave */
	size_t n[3] = { 0 }, n_left = 0;

	for (int i = 0; i < TOPICS * PARTITIONS; i++) {
		int list = below(3);

		lists[list][n[list]++] = random_entry(topics[i / PARTITIONS], i % PARTITIONS);
		n_left += list == 2 && plan_find(plan, topics[i / PARTITIONS], i % PARTITIONS);
	}
	plan_check_set_many(check, lists[0], n[0], lists[1], n[1]);
	assert_int_equal(plan->n, n[0] + n_left);
	for (size_t i = 0; i < n[0]; i++)
		assert_int_equal(
			plan_find(plan, lists[0][i].topic, lists[0][i].partition)->n_replicas,
			lists[0][i].n_replicas);
}

/* Deletes, recreates, resizes or extends a topic. */
static void change_topic(void)
{
	static const char *const layouts[] = { "", "1,2", "1,2 2,3/d2 3,4", "4 3 1/d2,2,3 2" };
	const char *topic = topics[below(TOPICS)], *layout = layouts[below(4)];

	fixture_plan_topic(fp, topic, layout, below(300) * MB);
	fixture_plan_apply(fp);
}

static void change_broker(void)
{
	struct fixture_broker *br = fixture_plan_broker(fp, 1 + below(4));

	br->is_down = below(4) == 0;
	br->offline_dirs = below(4) ? 0 : (unsigned)below(4);
	br->rack = topics[below(TOPICS)];
	br->min_isr = 1 + below(2);
	fixture_plan_apply(fp);
}

static bool count_finding(const struct plan_finding *finding, void *counts)
{
	((size_t *)counts)[finding->severity]++;
	return true;
}

static const char *result_of(const struct plan_check *ck)
{
	struct plan_totals totals = plan_check_totals(ck);
	struct forecast fc = forecast_of(ck, ar);
	const char *text = arena_printf(ar, "%s\n%s%s", plan_summary_text(&totals, ar),
		joined(plan_finding_lines(ck, 2, 999, ar)), joined(forecast_lines(&fc, ar)));

	for (size_t at = 0; at < plan->n; at++) {
		struct plan_effect effect = plan_check_effect(ck, at);

		text = arena_printf(ar, "%s %d/%d/%lld", text, effect.change, effect.severity,
			(long long)effect.bytes);
	}
	return text;
}

/* Edits, reads and more changes come between the slices. */
static void check_in_slices(void)
{
	plan_check_later(check);
	while (plan_check_work(check, 3)) {
		if (below(8) == 0) {
			change_topic();
			result_of(check);
			plan_check_later(check);
		}
		(below(8) ? edit_one : edit_many)();
	}
}

CLAIM(an_updated_check_equals_a_new_one)
{
	for (int round = 0; round < ROUNDS; round++) {
		size_t counts[SEVERITY_ERROR + 1] = { 0 };
		struct plan_check *fresh;
		int action = below(6);

		if (action == 0) {
			change_topic();
			plan_check_all(check);
		} else if (action == 1) {
			change_broker();
			check_in_slices();
		} else {
			(action == 2 ? edit_many : edit_one)();
		}
		fresh = plan_check_new(plan, &facts);
		assert_string_equal(result_of(check), result_of(fresh));
		plan_check_each(check, count_finding, counts);
		assert_int_equal(plan_check_totals(check).n_errors, counts[SEVERITY_ERROR]);
		assert_int_equal(plan_check_totals(check).n_warnings, counts[SEVERITY_WARNING]);
		plan_check_free(&fresh);
		arena_clear(ar);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(an_updated_check_equals_a_new_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
