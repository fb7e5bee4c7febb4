/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the lists and the confirmation with long names that differ in the middle. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "core/change/name_part.h"
#include "core/moves/moves.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/seed.h"
#include "tests/lib/unit.h"
#include "view/list/views.h"
#include "view/plans/plan_form.h"

enum { FAMILIES = 25, MEMBERS = 40, BROKERS = 4, NARROWEST = 80, WIDEST = 200 };

#define STORE(version, number) \
	"payments-fraud-detection-prod-" version "-KSTREAM-AGGREGATE-STATE-STORE-" number \
	"-changelog"

static struct fixture_plan *fp;
static struct plan_form form;
static struct world_facts world = { .form = &form };
static struct moves *moves;
static struct problems *problems;
static struct arena *ar;
static unsigned seed;

static size_t roll(size_t n)
{
	return (size_t)rand_r(&seed) % n;
}

static int set_up(void **state)
{
	fp = fixture_plan_new(BROKERS);
	ar = arena_new(0);
	return 0;
}

static int tear_down(void **state)
{
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static const char *random_text(const char *letters, size_t len)
{
	char *text = arena_alloc(ar, len + 1);

	for (size_t i = 0; i < len; i++)
		text[i] = letters[roll(strlen(letters))];
	text[len] = '\0';
	return text;
}

/* Each topic has one partition, which moves from broker 1. */
static void add_family(size_t n_parts)
{
	const char *names[MEMBERS], *shared = random_text("abc-", 1 + roll(40));

	for (size_t i = 0; i < MEMBERS; i++)
		names[i] = shared;
	for (size_t part = 0; part < n_parts; part++) {
		shared = random_text("abcdefg-.", 1 + roll(200 / n_parts - 3));
		for (size_t i = 0; i < MEMBERS; i++)
			names[i] = arena_printf(
				ar, "%s%s%s", names[i], random_text("01v", 1 + roll(3)), shared);
	}
	for (size_t i = 0; i < MEMBERS; i++)
		fixture_plan_partition(fp, names[i], 0)[0] =
			(struct fixture_partition){ .replicas = { 4, 2, 3, 1 },
				.n_replicas = 4,
				.adding = 1 << 0,
				.removing = 1 << 3,
				.bytes = 1000 };
	world.cl = fixture_plan_apply(fp);
	world.moves = moves = moves_new();
	moves_update(moves, world.cl, NULL, (mono_ms){ 1 }, fixture_now(fp->fx));
	world.problems = problems = problems_new();
	plan_form_init(&form, world.cl, &(struct plan_settings){ 0 });
	plan_form_take(&form, plan_editor_new(plan_new(), &form.fa), "empty");
	form.shows_all = true;
}

/* Returns the number of rows that are marked as ambiguous. No other two may have the same name. */
static size_t count_marked(const struct view_type *type, size_t width)
{
	struct view *view = view_new(type, &world, NULL);
	struct map *seen = map_new();
	size_t n_marked = 0;
	SCOPED_STRBUF(text);

	view_resize(view, (int)width);
	view_update(view, NULL, NULL, fixture_now(fp->fx));
	assert_int_equal(view_table(view)->n_rows, world.cl->n_topics);
	table_print(view_table(view), width, 0, SIZE_MAX, false, &text);
	for (const char *row = strchr(text.s, '\n') + 1; *row; row = strchr(row, '\n') + 1) {
		const char *name = arena_strndup(ar, row + 2, strcspn(row + 2, " "));

		if (str_starts(name, AMBIGUOUS_MARK))
			n_marked++;
		else if (map_find(seen, name))
			fail_msg("two rows are %s:\n%s", name, text.s);
		map_set(seen, name, view);
	}
	map_free(&seen, NULL);
	view_free(&view);
	return n_marked;
}

static size_t count_marked_in_lists(size_t n_parts)
{
	const struct view_type *const lists[] = { &topic_list, &move_list, &plan_list, &plan_matrix,
		NULL };
	size_t n_marked = 0;

	for (int family = 0; family < FAMILIES; family++) {
		add_family(1 + roll(n_parts));
		for (size_t i = 0; lists[i]; i++) {
			n_marked += count_marked(lists[i], NARROWEST);
			n_marked += count_marked(lists[i], NARROWEST + roll(WIDEST - NARROWEST));
		}
		plan_form_fini(&form);
		moves_free(&moves);
		problems_free(&problems);
		tear_down(NULL);
		set_up(NULL);
	}
	return n_marked;
}

static void no_two_rows_look_the_same_without_a_mark(void **state)
{
	count_marked_in_lists(20);
}

static void no_row_is_marked_if_the_names_differ_in_three_short_parts(void **state)
{
	assert_int_equal(count_marked_in_lists(3), 0);
}

static struct name_part part_of(const char *topic)
{
	fixture_plan_topic(fp, topic, "1", 1);
	return name_part_of(fixture_plan_apply(fp), topic, ar);
}

static void the_typed_part_of_a_long_name_tells_it_from_similar_names(void **state)
{
	assert_null(part_of("orders").text);
	assert_string_equal(part_of(STORE("v1", "0000000003")).text, "changelog");
	assert_string_equal(part_of(STORE("v2", "0000000007")).text, "7-changelog");
	assert_string_equal(part_of(STORE("v1", "0000000003")).text, "3-changelog");
	assert_string_equal(part_of(STORE("v1", "0000000013")).text, "13-changelog");
	assert_string_equal(part_of(STORE("v2", "0000000003")).text, "v2-3-changelog");
	assert_non_null(strstr(part_of(STORE("v1", "0000000003")).marked,
		"-[v1]-KSTREAM-AGGREGATE-STATE-STORE-000000000[3]-[changelog]"));
}

static void no_two_topics_have_the_same_part(void **state)
{
#define LEDGER "payments-settlement-ledger-"
	static const char *const names[] = { LEDGER "mirror-east-to-west-events",
		LEDGER "mirror-west-to-east-events", LEDGER "prod.orders.state-changelog",
		LEDGER "prod-orders-state-changelog", LEDGER "store-number-03-data",
		LEDGER "store-number-003-data", LEDGER "development-test-KSTREAM-journal",
		LEDGER "production-KSTREAM-journal", LEDGER "aggregate-output",
		LEDGER "v2-aggregate-output", NULL };
	const char *parts[array_length(names)];

	for (size_t i = 0; names[i]; i++)
		part_of(names[i]);
	for (size_t i = 0; names[i]; i++) {
		parts[i] = name_part_of(fixture_plan_apply(fp), names[i], ar).text;
		for (size_t k = 0; parts[i] && k < i; k++)
			assert_false(str_same(parts[i], parts[k]));
	}
	assert_string_equal(parts[6], "test-journal");
	assert_string_equal(parts[8], "output");
	assert_string_equal(parts[9], "v2-output");
}

static void a_part_is_never_a_number_or_another_topic(void **state)
{
	part_of("changelog");
	assert_string_equal(part_of(STORE("v1", "0000000003")).text, "3-changelog");
	assert_null(part_of("clickstream-sessions-by-country-and-device-0000000077").text);
}

#define TEST(claim) cmocka_unit_test_setup_teardown(claim, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(no_two_rows_look_the_same_without_a_mark),
		TEST(no_row_is_marked_if_the_names_differ_in_three_short_parts),
		TEST(no_two_topics_have_the_same_part),
		TEST(a_part_is_never_a_number_or_another_topic),
		TEST(the_typed_part_of_a_long_name_tells_it_from_similar_names),
	};

	seed = (unsigned)seed_state();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
