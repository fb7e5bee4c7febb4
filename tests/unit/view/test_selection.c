/* SPDX-License-Identifier: Apache-2.0 */
/* The selection of replicas and partitions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/list/selection.h"

#define ORDERS "{\"version\":1,\"partitions\":{\"0\":[2],\"1\":[2],\"2\":[2]}}"

static struct fixture *fx;
static struct arena *ar;
static struct view *view;

static int set_up(void **state)
{
	fx = fixture_new();
	ar = arena_new(0);
	fixture_load_text(fx,
		"/brokers/ids/2\t{\"host\":\"b2\",\"port\":9092,\"jmx_port\":-1,\"version\":1}\n"
		"/brokers/topics/orders\t" ORDERS "\n");
	fixture_said(fx,
		"link 2 up\ndir /d1\nholds orders 0 size=1024\nholds orders 1 size=4096\n"
		"holds stray 0 size=1\ndir /d2\nholds orders 2 size=2048\ndisks 2\n");
	return 0;
}

static int tear_down(void **state)
{
	view_free(&view);
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

static void update(const char *filter, int sort_col)
{
	struct query qu = fixture_query(filter, sort_col, false);
	struct changes ch = model_changes(fx->md);

	view_update(view, &ch, &qu, fixture_now(fx));
	model_changes_clear(fx->md);
}

static void open_list(const struct view_type *type, const char *arg)
{
	view_free(&view);
	view = view_new(type, fx->world, arg);
	update("", -1);
}

static const char *places(const char *cursor)
{
	struct row_places all = selection_places(view, cursor, ar);
	const char *text = "";

	for (size_t i = 0; i < all.n; i++)
		text = arena_printf(ar, "%s%s %d %d %s;", text, all.v[i].topic, all.v[i].partition,
			all.v[i].broker, all.v[i].dir ? all.v[i].dir : "-");
	return text;
}

static void without_a_selection_the_cursor_counts(void **state)
{
	open_list(&broker_replica_list, "2");
	assert_string_equal(places("orders-2"), "orders 2 2 /d2;");
	assert_string_equal(selection_text(view, ar), "");
	open_list(&partition_list, "orders");
	assert_string_equal(places("1"), "orders 1 -1 -;");
	open_list(&topic_list, NULL);
	assert_string_equal(places("orders"), "");
}

static void the_selection_survives_order_filter_and_new_sizes(void **state)
{
	open_list(&broker_replica_list, "2");
	assert_true(selection_toggle(view, "orders-0"));
	assert_true(selection_toggle(view, "orders-2"));
	assert_string_equal(selection_text(view, ar), "2 replicas selected: 3.0 KiB");
	update("orders-2", view_column(view->type, "bytes"));
	fixture_said(fx, "dir /d1\nholds orders 0 size=2048\nholds orders 2 size=2048\ndisks 2\n");
	update("orders-2", view_column(view->type, "bytes"));
	assert_string_equal(
		selection_text(view, ar), "2 replicas selected, 1 hidden by the filter: 4.0 KiB");
	assert_string_equal(places("orders-2"), "orders 0 2 /d1;orders 2 2 /d1;");
	assert_true(selection_toggle(view, "orders-2"));
	assert_string_equal(places("orders-2"), "orders 0 2 /d1;");
}

static void all_means_the_shown_rows_without_orphans(void **state)
{
	open_list(&dir_replica_list, "2:/d1");
	assert_false(selection_toggle(view, "stray-0"));
	update("!orders-0", -1);
	selection_add_shown(view, NULL);
	assert_string_equal(places(""), "orders 1 2 /d1;");
	selection_clear(view);
	assert_string_equal(places(""), "");
}

static void a_replica_that_leaves_is_not_selected_when_it_returns(void **state)
{
	open_list(&dir_replica_list, "2:/d2");
	selection_add_shown(view, NULL);
	fixture_said(fx, "dir /d2\ndisks 2\n");
	update("", -1);
	fixture_said(fx, "dir /d2\nholds orders 2 size=1\ndisks 2\n");
	update("", -1);
	assert_string_equal(selection_text(view, ar), "");
}

static void a_recreated_topic_is_not_selected(void **state)
{
	open_list(&partition_list, "orders");
	selection_add_shown(view, NULL);
	assert_string_equal(selection_text(view, ar), "3 partitions selected: 7.0 KiB?");
	fixture_children(fx, "/brokers/topics", (const char *const[]){ NULL });
	fixture_children(fx, "/brokers/topics", (const char *const[]){ "orders", NULL });
	fixture_znode(fx, "/brokers/topics/orders", ORDERS);
	update("", -1);
	assert_int_equal(view_table(view)->n_rows, 3);
	assert_string_equal(places(""), "");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(without_a_selection_the_cursor_counts),
		TEST(the_selection_survives_order_filter_and_new_sizes),
		TEST(all_means_the_shown_rows_without_orphans),
		TEST(a_replica_that_leaves_is_not_selected_when_it_returns),
		TEST(a_recreated_topic_is_not_selected),
	};

	return cmocka_run_group_tests_name("view/list/selection", tests, NULL, NULL);
}
