/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of groups, a group's page and a topic's page say. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"
#include "view/groups/group_text.h"

static struct flow *fl;
static struct flow_group *billing;

static int set_up(void **unused)
{
	fl = flow_new();
	billing = flow_group(fl, "billing");
	return 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	return 0;
}

static const char *show(const struct view_type *type, const char *arg, int width)
{
	struct view *view = view_new(type, fl->fx->world, arg);
	struct cell lines[VIEW_HEAD_MAX];
	SCOPED_STRBUF(out);

	view_resize(view, width);
	view_update(view, NULL, NULL, fixture_now(fl->fx));
	strbuf_printf(&out, "%s\n", view_table(view)->title);
	for (size_t i = 0, n = view_head(view, NULL, lines); i < n; i++)
		strbuf_printf(&out, "%s\n", lines[i].text);
	table_print(view_table(view), (size_t)width, 0, view_table(view)->n_rows, false, &out);
	if (view_table(view)->n_rows == 0)
		strbuf_put(&out, view_table(view)->empty);
	view_free(&view);
	return strbuf_to_arena(&out, fl->ar);
}

#define LIST show(&group_list, NULL, 200)
#define PAGE show(&group_page, GROUP_KEY "billing", 200)

static void assert_has(const char *screen, const char *part)
{
	if (!strstr(screen, part))
		fail_msg("\"%s\" is not in:\n%s", part, screen);
}

static void the_list_has_the_worst_group_first(void **unused)
{
	flow_group(fl, "zeta")->stuck = 1;
	flow_group(fl, "mail")->reads_per_s = 10;
	flow_watch(fl, 120);
	const char *list = LIST;

	assert_has(list, "3 groups: 1 stuck, 1 slow");
	assert_true(strstr(list, "zeta") < strstr(list, "mail") &&
		strstr(list, "mail") < strstr(list, "billing"));
	assert_has(list, "reads 30/s of 300/s written");
}

static void the_page_names_the_stuck_partition_and_its_member(void **unused)
{
	billing->n_members = 2;
	flow_watch(fl, 60);
	billing->stuck = 2;
	flow_watch(fl, 120);
	assert_has(PAGE, "stuck for 1m");
	assert_has(PAGE,
		"orders 2 stays at offset 6000; its member app-0 (10.0.0.1) commits other "
		"partitions");
	assert_has(PAGE, "Retention can delete unread records in 6d23h.");
	assert_has(PAGE, "commits every 5s");
}

static void an_open_transaction_is_named_as_the_cause(void **unused)
{
	flow_watch(fl, 60);
	fl->open_transaction = fl->end[0];
	flow_watch(fl, 60);
	assert_has(PAGE, "orders 0: an open transaction at offset 6000 blocks readers");
}

static void the_member_that_keeps_leaving_is_named(void **unused)
{
	billing->restart_every_s = 2;
	flow_watch(fl, 60);
	assert_has(PAGE, "members left 5 times, last app-0 (10.0.0.1)");
}

static void a_narrow_list_warns_of_a_loss_within_a_day(void **unused)
{
	fixture_said(fl->fx, "topic-config orders retention.ms=10800000");
	billing->n_members = billing->commit_every_s = 0;
	flow_watch(fl, 60);
	assert_has(show(&group_list, NULL, 80), "data can be lost in 2h");
}

static void odd_partitions_are_explained(void **unused)
{
	billing->unassigned = 2;
	billing->position[0] = 1000000;
	flow_leaders(fl, -1, 1);
	flow_watch(fl, 20);
	assert_has(PAGE, "lag of orders 1 unknown: the partition has no leader");
	assert_has(PAGE, "offset beyond the end of orders 0");
	assert_has(PAGE, "no longer reads orders 2");
}

static void none_is_said_only_when_it_is_known(void **unused)
{
	fl->n_groups = 0;
	assert_has(LIST, "haven't been queried");
	flow_round(fl);
	assert_has(LIST, "The cluster has no consumer groups.");
	assert_has(show(&partition_list, "orders", 200), "Readers: none that commits offsets");
	flow_leaders(fl, 2, -1);
	flow_round(fl);
	assert_has(LIST, "Groups may be missing: 1 partition of __consumer_offsets has no leader.");
	assert_has(show(&partition_list, "orders", 200), "none seen; 1 partition of");
}

static void hidden_topics_are_not_taken_for_no_lag(void **unused)
{
	billing->n_members = 0;
	fl->hides_topics = true;
	flow_watch(fl, 20);
	assert_has(LIST, "no offsets on the topics that this login may describe");
	assert_null(strstr(LIST, "idle"));
}

static void a_topic_names_its_readers(void **unused)
{
	flow_group(fl, "zeta")->stuck = 1;
	flow_watch(fl, 60);
	assert_has(show(&partition_list, "orders", 200),
		"zeta (stuck, lag 6,000), billing (ok, lag 0)");
	assert_has(show(&group_list, "orders", 200), "Readers of orders: 2 groups");
	assert_has(show(&group_list, OFFSETS_TOPIC, 200), "No group reads this topic.");
}

static void a_limit_is_stated(void **unused)
{
	flow_group(fl, "audit");
	flow_group(fl, "tmp")->n_members = 0;
	fl->wish.limit = 2;
	flow_round(fl);
	assert_has(LIST, "The console follows 2 groups");
	assert_has(LIST, "not queried");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_list_has_the_worst_group_first),
		TEST(the_page_names_the_stuck_partition_and_its_member),
		TEST(an_open_transaction_is_named_as_the_cause),
		TEST(the_member_that_keeps_leaving_is_named),
		TEST(a_narrow_list_warns_of_a_loss_within_a_day),
		TEST(odd_partitions_are_explained),
		TEST(none_is_said_only_when_it_is_known),
		TEST(hidden_topics_are_not_taken_for_no_lag),
		TEST(a_topic_names_its_readers),
		TEST(a_limit_is_stated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
