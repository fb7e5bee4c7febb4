/* SPDX-License-Identifier: Apache-2.0 */
/* Arrays, string sets, hashes and the order of times. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/strset.h"
#include "base/units.h"
#include "tests/lib/unit.h"

static void lower_bound_finds_the_first_of_equal_elements_or_the_gap(void **state)
{
	const int v[] = { 1, 3, 3, 3, 5 };
	const size_t places[] = { 0, 0, 1, 1, 4, 4, 5 };

	for (int key = 0; key <= 6; key++)
		assert_int_equal(lower_bound(i, 5, v[i] < key), places[key]);
	assert_int_equal(lower_bound(i, 0, v[i] < 9), 0);
}

static void an_array_keeps_its_elements_while_it_grows(void **state)
{
	size_t *v = NULL, n = 0, cap = 0;

	for (size_t i = 0; i < 1000; i++)
		*array_push(v, n, cap) = i;
	assert_in_range(cap, 1000, 2000);
	array_reserve(v, cap, 50000);
	assert_int_equal(cap, 50000);
	assert_int_equal(n, 1000);
	for (size_t i = 0; i < n; i++)
		assert_int_equal(v[i], i);
	mem_free(&v);
}

static void inserting_and_removing_keep_the_order(void **state)
{
	char *v = mem_strdup("abc");
	size_t n = 3;

	array_insert(v, n, 1);
	array_insert(v, n, n);
	assert_memory_equal(v, "a\0bc\0", 5);
	array_remove(v, n, 0);
	array_remove(v, n, n - 1);
	assert_int_equal(n, 3);
	assert_memory_equal(v, "\0bc", 3);
	mem_free(&v);
}

static void a_set_has_each_string_once_and_sorted(void **state)
{
	const char *const names[] = { "b", "a", "b", "B", "a" };
	struct strset set = { 0 };

	assert_null(strset_find(&set, "a"));
	strset_fill(&set, names, 5);
	assert_int_equal(set.n, 3);
	assert_string_equal(set.v[0], "B");
	assert_ptr_equal(strset_find(&set, "b"), &set.v[2]);
	assert_null(strset_find(&set, "c"));
	strset_fill(&set, NULL, 0);
	assert_int_equal(set.n, 0);
}

static uint64_t sum_of_pair(int first, int second)
{
	return hash_term(hash_int(HASH_START, first)) + hash_term(hash_int(HASH_START, second));
}

static void different_pairs_of_brokers_have_different_sums(void **state)
{
	enum { BROKERS = 12 };

	for (int pair = 0; pair < BROKERS * BROKERS; pair++) {
		for (int other = 0; other < pair; other++) {
			bool is_reversed = other == pair % BROKERS * BROKERS + pair / BROKERS;
			uint64_t sum = sum_of_pair(pair / BROKERS, pair % BROKERS);

			assert_int_equal(
				sum == sum_of_pair(other / BROKERS, other % BROKERS), is_reversed);
		}
	}
}

static void the_hash_is_fnv_1a_and_keeps_texts_apart(void **state)
{
	assert_int_equal(hash_bytes(HASH_START, "foobar", 6), UINT64_C(0x85944171f73967e8));
	assert_int_not_equal(hash_text(hash_text(HASH_START, "ab"), "c"),
		hash_text(hash_text(HASH_START, "a"), "bc"));
	assert_int_not_equal(hash_text(HASH_START, NULL), hash_text(HASH_START, ""));
}

static void never_is_neither_the_earliest_nor_the_latest_time(void **state)
{
	const mono_ms never = { 0 }, early = { 1 }, late = { 2 };

	assert_int_equal(mono_earliest(never, late).ms, 2);
	assert_int_equal(mono_earliest(late, never).ms, 2);
	assert_int_equal(mono_earliest(late, early).ms, 1);
	assert_int_equal(mono_latest(never, early).ms, 1);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lower_bound_finds_the_first_of_equal_elements_or_the_gap),
		cmocka_unit_test(an_array_keeps_its_elements_while_it_grows),
		cmocka_unit_test(inserting_and_removing_keep_the_order),
		cmocka_unit_test(a_set_has_each_string_once_and_sorted),
		cmocka_unit_test(different_pairs_of_brokers_have_different_sums),
		cmocka_unit_test(the_hash_is_fnv_1a_and_keeps_texts_apart),
		cmocka_unit_test(never_is_neither_the_earliest_nor_the_latest_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
