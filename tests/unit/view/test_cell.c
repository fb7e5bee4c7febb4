/* SPDX-License-Identifier: Apache-2.0 */
/* Styled parts of cells, bars, and the partition strip. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/cluster/cluster.h"
#include "tests/lib/unit.h"
#include "view/list/partition_strip.h"

static struct arena *ar;

static int halves_of(struct cell bar)
{
	int sum = 0;

	for (size_t i = 0; i < bar.n_attrs; i++)
		if (bar.attrs[i].shape <= SHAPE_FULL)
			sum += bar.attrs[i].shape;
	return sum;
}

static void a_meter_is_empty_only_at_zero_and_full_only_at_the_end(void **unused)
{
	assert_int_equal(halves_of(cell_meter(ar, CELL_BUSY, 0, 9999, 8)), 0);
	assert_int_equal(halves_of(cell_meter(ar, CELL_BUSY, 5, 0, 8)), 0);
	assert_int_equal(halves_of(cell_meter(ar, CELL_BUSY, 1, 9999, 8)), 1);
	assert_int_equal(halves_of(cell_meter(ar, CELL_BUSY, 9998, 9999, 8)), 19);
	assert_int_equal(halves_of(cell_meter(ar, CELL_BUSY, INT64_MAX, 9999, 8)), 20);
}

static void the_text_of_a_bar_is_ascii(void **unused)
{
	assert_string_equal(cell_meter(ar, CELL_BUSY, 1, 2, 4).text, "[##--]");
	assert_string_equal(cell_bar(ar, CELL_CHART, 1, 2, 4).text, "##  ");
}

static void a_part_keeps_its_style_until_the_cell_is_stale(void **unused)
{
	struct cell cell = cell_highlight(ar, "broker 3 is down", "down", CELL_WRONG);

	cell_printf(&cell, ar, CELL_DIM, " for %dm", 2);
	cell = cell_slice(ar, cell, 9, 11);
	assert_string_equal(cell.text, "is down for");
	assert_int_equal(cell_attr_at(cell, 2).style, CELL_NORMAL);
	assert_int_equal(cell_attr_at(cell, 3).style, CELL_WRONG);
	assert_int_equal(cell_attr_at(cell, 7).style, CELL_DIM);
	cell.style = CELL_OLD;
	assert_int_equal(cell_attr_at(cell, 3).style, CELL_OLD);
}

static struct topic healthy_topic(size_t n)
{
	struct topic tp = { .parts = arena_alloc(ar, n * sizeof(*tp.parts)), .n_parts = n };

	for (size_t i = 0; i < n; i++)
		tp.parts[i].flags = PT_KNOWN;
	return tp;
}

static void each_state_has_its_own_sign_in_the_strip(void **unused)
{
	struct topic tp = healthy_topic(7);

	tp.parts[1].flags |= PT_OFFLINE;
	tp.parts[2].flags |= PT_UNDER_MIN;
	tp.parts[3].flags |= PT_UNDER;
	tp.parts[4].flags |= PT_MOVING;
	tp.parts[5].flags = PT_UNREADABLE;
	tp.parts[6].flags = 0;
	assert_string_equal(partition_strip(ar, &tp, 12).text, ".x!~>E?");
	tp.deleting = true;
	assert_string_equal(partition_strip(ar, &tp, 12).text, "-------");
}

static void one_offline_partition_of_5000_shows_in_the_strip(void **unused)
{
	struct topic tp = healthy_topic(5000);

	tp.parts[0].flags |= PT_OFFLINE;
	tp.parts[1].flags |= PT_UNDER;
	tp.parts[2500].flags |= PT_UNDER;
	tp.parts[4999].flags |= PT_OFFLINE;
	assert_string_equal(partition_strip(ar, &tp, 12).text, "x.....~....x");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_meter_is_empty_only_at_zero_and_full_only_at_the_end),
		cmocka_unit_test(the_text_of_a_bar_is_ascii),
		cmocka_unit_test(a_part_keeps_its_style_until_the_cell_is_stale),
		cmocka_unit_test(each_state_has_its_own_sign_in_the_strip),
		cmocka_unit_test(one_offline_partition_of_5000_shows_in_the_strip),
	};
	int failed;

	ar = arena_new(0);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(&ar);
	return failed;
}
