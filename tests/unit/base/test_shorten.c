/* SPDX-License-Identifier: Apache-2.0 */
/* Short names differ wherever the whole names do. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/shorten.h"
#include "base/str.h"
#include "base/strset.h"
#include "base/utf8.h"
#include "tests/lib/seed.h"
#include "tests/lib/unit.h"

enum { ROUNDS = 400, MEMBERS = 60, PARTS_MAX = 14, NARROWEST = 26, WIDEST = 70 };

static struct arena *ar;
static unsigned seed;

static size_t roll(size_t n)
{
	return (size_t)rand_r(&seed) % n;
}

static const char *cut(const char *name, size_t columns, const struct strset *set, bool ascii)
{
	struct name_family family = name_family_of(set);
	SCOPED_STRBUF(out);
	size_t used = shorten_name(&out, name, columns, &family, ascii);

	assert_true(used <= columns);
	assert_int_equal(used, utf8_columns(out.s));
	return strbuf_to_arena(&out, ar);
}

/* Returns the number of names that are marked as ambiguous. No other two may look the same. */
static size_t count_marked(const char *const *names, size_t n, size_t columns, bool ascii)
{
	struct strset set = { 0 };
	struct map *seen = map_new();
	size_t n_marked = 0;

	strset_fill(&set, names, n);
	for (size_t i = 0; i < set.n; i++) {
		const char *text = cut(set.v[i], columns, &set, ascii),
			   *twin = map_find(seen, text);

		if (str_starts(text, AMBIGUOUS_MARK))
			n_marked++;
		else if (twin)
			fail_msg("%s stands for both %s and %s", text, twin, set.v[i]);
		map_set(seen, text, set.v[i]);
	}
	map_free(&seen, NULL);
	strset_fini(&set);
	return n_marked;
}

static const char *random_text(const char *const *letters, size_t n_letters, size_t len)
{
	SCOPED_STRBUF(text);

	while (len-- > 0)
		strbuf_put(&text, letters[roll(n_letters)]);
	return strbuf_to_arena(&text, ar);
}

/* Long shared parts, with up to five letters of each member between them. */
static void make_family(const char **names, size_t n_parts, size_t n_letters)
{
	static const char *const letters[] = { "a", "0", "1", "-", "b", ".", "_", "x", "v", "注",
		"é" };
	const char *shared[PARTS_MAX + 1];

	for (size_t i = 0; i <= n_parts; i++)
		shared[i] = random_text(letters, 1 + roll(n_letters), roll(230 / (n_parts + 1)));
	for (size_t i = 0; i < MEMBERS; i++) {
		names[i] = shared[0];
		for (size_t k = 1; k <= n_parts; k++)
			names[i] = arena_printf(ar, "%s%s%s", names[i],
				random_text(letters, n_letters, roll(2) ? 1 : roll(6)), shared[k]);
	}
}

static void no_two_names_of_a_family_look_the_same_without_a_mark(void **unused)
{
	const char *names[MEMBERS];

	for (int round = 0; round < ROUNDS; round++) {
		make_family(names, 1 + roll(PARTS_MAX), 2 + roll(10));
		count_marked(names, MEMBERS, NARROWEST + roll(WIDEST - NARROWEST), roll(4) == 0);
		arena_clear(ar);
	}
}

static void names_that_differ_in_three_short_parts_need_no_mark(void **unused)
{
	const char *names[MEMBERS];

	for (int round = 0; round < ROUNDS; round++) {
		make_family(names, 1 + roll(3), 2 + roll(8));
		assert_int_equal(
			count_marked(names, MEMBERS, NARROWEST + roll(WIDEST - NARROWEST), false),
			0);
		arena_clear(ar);
	}
}

static void names_of_249_characters_may_differ_in_any_one(void **unused)
{
	for (size_t at = 0; at < 249; at++) {
		char *names[] = { arena_printf(ar, "%0249d", 0), arena_printf(ar, "%0249d", 0) };

		names[1][at] = '1';
		assert_int_equal(count_marked((const char *const *)names, 2, NARROWEST, false), 0);
	}
}

static void more_differences_than_columns_get_the_mark(void **unused)
{
	const char *names[MEMBERS];

	for (size_t i = 0; i < MEMBERS; i++) {
		char *name = arena_printf(ar, "%0249d", 0);

		name[4 * i] = '1';
		names[i] = name;
	}
	assert_in_range(count_marked(names, MEMBERS, NARROWEST, false), 1, MEMBERS - 1);
}

static void a_name_is_cut_at_separators_where_it_is_like_the_others(void **unused)
{
	const char *const names[] = {
		"payments-fraud-detection-prod-v1-KSTREAM-AGGREGATE-STATE-STORE-0000000003-"
		"changelog",
		"payments-fraud-detection-prod-v1-KSTREAM-AGGREGATE-STATE-STORE-0000000007-"
		"changelog",
		"payments-fraud-detection-prod-v2-KSTREAM-AGGREGATE-STATE-STORE-0000000003-"
		"changelog",
	};
	const char *const paths[] = { "/var/lib/kafka/volumes/d1/kafka-logs/data",
		"/var/lib/kafka/volumes/d2/kafka-logs/data" };
	struct strset set = { 0 };

	strset_fill(&set, names, sizeof(names) / sizeof(*names));
	assert_string_equal(
		cut(names[0], 40, &set, false), "payments-fraud…v1…0000000003-changelog");
	strset_fill(&set, names + 2, 1);
	assert_non_null(strstr(cut(names[2], 30, &set, false), "v2"));
	strset_fill(&set, paths, 2);
	assert_string_equal(cut(paths[0], 22, &set, true), "$d1/kafka-logs/data");
	strset_fini(&set);
}

static int set_up(void **unused)
{
	ar = arena_new(0);
	seed = (unsigned)seed_state();
	return 0;
}

static int tear_down(void **unused)
{
	arena_free(&ar);
	return 0;
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_two_names_of_a_family_look_the_same_without_a_mark),
		cmocka_unit_test(names_that_differ_in_three_short_parts_need_no_mark),
		cmocka_unit_test(names_of_249_characters_may_differ_in_any_one),
		cmocka_unit_test(more_differences_than_columns_get_the_mark),
		cmocka_unit_test(a_name_is_cut_at_separators_where_it_is_like_the_others),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
