/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of groups, a group's page and a topic's page say. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"
#include "view/groups/group_text.h"
#include "view/overview/overview_views.h"

static struct flow *fl;
static struct flow_group *billing;

static int set_up(void **unused)
{
	fl = flow_new();
	billing = flow_group(fl, "billing");
	fl->need.facts |= NEED_STANDSTILLS;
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

static void the_reason_gets_its_room_before_minor_columns(void **unused)
{
	billing->stuck = 2;
	flow_watch(fl, 120);
	const char *why = group_why(fixture_cluster(fl->fx), flow_find(fl, "billing"),
		(struct topic_filter){ 0 }, true, fl->ar);

	for (int width = 60 + (int)strlen(why); width < 200; width++)
		assert_has(show(&group_list, NULL, width), why);
}

static void the_page_loses_no_word_in_a_narrow_pane(void **unused)
{
	billing->stuck = 2;
	flow_watch(fl, 120);
	const char *page = show(&group_page, GROUP_KEY "billing", 55);

	for (const char *line = strchr(page, '\n') + 1; *line; line = strchr(line, '\n') + 1)
		assert_in_range(utf8_columnsn(line, strcspn(line, "\n")), 0, 55);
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
	assert_has(PAGE, "orders 1: no leader");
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
	fl->limits.groups = 2;
	flow_round(fl);
	assert_has(LIST, "The console follows 2 groups");
	assert_has(LIST, "not queried");
}

/* ---- records, not offsets ---- */

static const char *state(void)
{
	const char *name = group_state_name(group_state_of(flow_find(fl, "billing")));

	return name ? name : "?";
}

static void assert_no_skip(void)
{
	assert_null(strstr(PAGE, "skips it"));
	assert_null(strstr(PAGE, "To skip"));
}

static void assert_was_healthy(void)
{
	assert_int_equal(billing->seen & ~(1u << GROUP_UNKNOWN), 1u << GROUP_OK);
}

static void stop_writes(void)
{
	memset(fl->writes_per_s, 0, sizeof(fl->writes_per_s));
}

static void abort_transaction(int n_records)
{
	fl->aborted.from = fl->end[0];
	fl->aborted.to = fl->end[0] += n_records + 1;
}

static void a_stopped_group_has_not_read_a_partition_without_a_commit(void **unused)
{
	stop_writes();
	billing->n_members = billing->commit_every_s = 0;
	billing->uncommitted = 1 << 1;
	flow_watch(fl, 20);
	assert_string_equal(state(), "idle");
	assert_int_equal(flow_find(fl, "billing")->n_parts, 2);
	fl->end[1] = 100;
	flow_watch(fl, 10);
	assert_string_equal(state(), "stopped");
	assert_has(PAGE, "latest, Java's default, it skips up to 100 records");
	assert_has(PAGE, "reset-offsets on orders 1, and type earliest");
	billing->protocol = "";
	flow_watch(fl, 10);
	assert_string_equal(state(), "idle");
}

static void members_get_five_minutes_to_find_a_new_partition(void **unused)
{
	billing->unassigned = 2;
	billing->uncommitted = 1 << 2;
	flow_watch(fl, 280);
	assert_has(PAGE, "no member reads orders 2");
	assert_was_healthy();
	flow_watch(fl, 40);
	assert_string_equal(state(), "stuck");
	assert_no_skip();
}

static void a_member_that_finds_a_partition_late_gets_time_to_commit(void **unused)
{
	billing->unassigned = 2;
	billing->uncommitted = 1 << 2;
	flow_watch(fl, 280);
	billing->unassigned = FLOW_NONE;
	flow_watch(fl, 20);
	billing->uncommitted = 0;
	flow_watch(fl, 100);
	assert_was_healthy();
}

static void a_partition_without_a_commit_is_stuck_only_with_new_records(void **unused)
{
	billing->uncommitted = 1 << 0;
	flow_pass(fl, 100);
	fl->writes_per_s[0] = 0;
	flow_watch(fl, 600);
	abort_transaction(5);
	flow_watch(fl, 600);
	assert_was_healthy();
	fl->writes_per_s[0] = 1;
	flow_watch(fl, 60);
	assert_string_equal(state(), "stuck");
	assert_has(PAGE, "orders 0 gets records, but has no commit");
	assert_no_skip();
}

static void a_group_that_never_commits_is_not_stuck(void **unused)
{
	billing->uncommitted = ~0u;
	flow_watch(fl, 600);
	assert_int_equal(billing->seen, 1u << GROUP_UNKNOWN);
}

static void a_group_before_an_aborted_end_has_caught_up(void **unused)
{
	flow_watch(fl, 60);
	stop_writes();
	billing->stuck = 0;
	abort_transaction(5);
	flow_watch(fl, 600);
	assert_was_healthy();
	assert_int_equal(flow_find(fl, "billing")->sum.behind, 0);
	assert_int_equal(fl->n_subjects[TRAFFIC_RECORDS], 1);
	assert_has(PAGE, "aborted records come next in orders 0");
	billing->n_members = billing->commit_every_s = 0;
	flow_watch(fl, 30);
	assert_string_equal(state(), "idle");
}

static void a_group_can_be_stuck_at_the_last_record(void **unused)
{
	flow_watch(fl, 60);
	stop_writes();
	billing->stuck = 0;
	fl->end[0]++;
	flow_watch(fl, 60);
	assert_string_equal(state(), "stuck");
	assert_has(PAGE, "to skip it if it is bad");
}

static void no_record_is_fetched_for_a_healthy_group(void **unused)
{
	billing->commit_every_s = 60;
	flow_pass(fl, 600);
	flow_watch(fl, 600);
	assert_int_equal(fl->n_subjects[TRAFFIC_RECORDS], 0);
}

static void without_the_right_to_read_no_skip_is_advised(void **unused)
{
	fl->refuses_records = true;
	billing->stuck = 0;
	flow_watch(fl, 120);
	assert_has(PAGE, "can't tell whether a record is there: this login needs READ");
	assert_no_skip();
	assert_int_equal(fl->n_subjects[TRAFFIC_RECORDS], 1);
}

static void progress_ends_stuck_although_lag_is_left(void **unused)
{
	billing->stuck = 0;
	flow_watch(fl, 120);
	assert_string_equal(state(), "stuck");
	billing->stuck = FLOW_NONE;
	billing->reads_per_s = 150;
	billing->seen = 0;
	flow_watch(fl, 60);
	assert_false(billing->seen & (1u << GROUP_STUCK | 1u << GROUP_SLOW));
}

static void an_offline_partition_blocks_its_group_under_the_cause(void **unused)
{
	flow_watch(fl, 60);
	fixture_said(fl->fx,
		"lives 1\nsays " OFFSETS_TOPIC " 0 leader=1 replicas=1 isr=1\n"
		"says orders 0 leader=1 replicas=1 isr=1\nsays orders 1 leader=-1 replicas=2 "
		"isr=2\n"
		"says orders 2 leader=1 replicas=1 isr=1\nmetadata 1 all controller=1");
	billing->stuck = 1;
	assert_was_healthy();
	flow_round(fl);
	assert_string_equal(state(), "blocked");
	assert_has(PAGE, "orders 1: no leader");
	struct problems *problems = problems_new();

	fl->fx->world->problems = problems;
	assert_has(show(&overview_page, NULL, 200), "It blocks the group billing.");
	assert_has(show(&overview_page, NULL, 200), "groups: 1 blocked");
	problems_free(&problems);
}

static void a_late_fetch_that_finds_the_transaction_ends_stuck_at_once(void **unused)
{
	flow_watch(fl, 60);
	billing->stuck = 0;
	fl->aborted.from = fl->end[0];
	fl->aborted.to = fl->open_transaction = fl->end[0] + 3;
	fl->refuses_records = true;
	flow_watch(fl, 120);
	assert_string_equal(state(), "stuck");
	fl->refuses_records = false;
	for (int round = 0; round < 40 && !flow_find(fl, "billing")->parts[0].blocker; round++)
		flow_watch(fl, 10);
	assert_string_equal(state(), "blocked");
}

static void the_end_of_a_transaction_leaves_time_to_commit(void **unused)
{
	flow_watch(fl, 60);
	fl->open_transaction = fl->end[0];
	flow_watch(fl, 120);
	assert_string_equal(state(), "blocked");
	fl->open_transaction = 0;
	billing->stuck = 0;
	flow_watch(fl, 20);
	assert_false(billing->seen & 1u << GROUP_STUCK);
}

static void different_subscriptions_are_named_in_place_of_a_skip(void **unused)
{
	billing->n_members = 2;
	billing->subscribed[0] = "orders";
	billing->subscribed[1] = "mail";
	billing->stuck = 1;
	flow_watch(fl, 120);
	assert_has(PAGE, "the members' subscriptions differ");
	assert_no_skip();
}

static void a_subscribed_partition_without_a_member_is_not_left(void **unused)
{
	billing->subscribed[0] = "orders";
	billing->unassigned = 2;
	flow_watch(fl, 330);
	assert_string_equal(state(), "stuck");
	assert_has(PAGE, "Restart a member");
}

static void a_commit_in_an_open_transaction_blocks_its_group(void **unused)
{
	billing->stuck = 0;
	billing->has_pending_commit = true;
	flow_watch(fl, 120);
	assert_has(PAGE, "an open transaction holds the group's commit");
	assert_false(billing->seen & 1u << GROUP_STUCK);
}

static void no_skip_is_advised_while_an_output_topic_may_be_offline(void **unused)
{
	billing->stuck = 0;
	billing->unassigned = 1;
	flow_leaders(fl, -1, 1);
	flow_watch(fl, 120);
	assert_string_equal(state(), "stuck");
	assert_has(PAGE, "Repair the cluster first");
}

static void a_reader_that_stays_late_comes_before_the_healthy_ones(void **unused)
{
	struct flow_group *zeta = flow_group(fl, "zeta");

	zeta->reads_per_s = 0;
	flow_pass(fl, 3600);
	zeta->reads_per_s = 100;
	flow_pass(fl, 600);
	flow_watch(fl, 120);
	const char *list = LIST;

	assert_int_equal(flow_find(fl, "zeta")->state, GROUP_OK);
	assert_true(strstr(list, "zeta") < strstr(list, "billing"));
	assert_has(list, "never catches up");
}

static void regular_commits_without_members_are_ok_in_a_short_sample(void **unused)
{
	billing->protocol = "";
	billing->n_members = 0;
	billing->commit_every_s = 180;
	flow_pass(fl, 800);
	flow_watch(fl, 30);
	assert_string_equal(state(), "ok");
}

/* The job joins, reads for 10 s, and leaves. `wait` lets the rest of two minutes pass. */
static void run_job(void (*wait)(struct flow *fl, int seconds))
{
	billing->n_members = billing->restart_every_s = 1;
	billing->commit_every_s = 5;
	wait(fl, 10);
	billing->n_members = billing->commit_every_s = 0;
	flow_pass(fl, 1);
	billing->restart_every_s = 0;
	wait(fl, 110);
}

static void a_regular_job_is_stopped_only_when_it_is_overdue(void **unused)
{
	for (int run = 0; run < 3; run++)
		run_job(flow_pass);
	for (int run = 0; run < 5; run++)
		run_job(flow_watch);
	assert_was_healthy();
	flow_watch(fl, 80);
	assert_string_equal(state(), "stopped");
}

static void a_regular_job_that_fails_on_a_partition_is_not_ok(void **unused)
{
	billing->stuck = 1;
	for (int run = 0; run < 5; run++)
		run_job(flow_pass);
	flow_watch(fl, 20);
	assert_string_equal(state(), "stopped");
}

static void a_partition_without_a_commit_keeps_the_clock_and_stops_a_job(void **unused)
{
	billing->uncommitted = 1 << 1;
	for (int run = 0; run < 3; run++) {
		fl->writes_per_s[1] = run / 2;
		run_job(flow_pass);
	}
	flow_watch(fl, 20);
	assert_string_equal(state(), "stopped");
	assert_has(PAGE, "Retention can delete unread records in 6d23h.");
}

static void a_pending_commit_now_and_then_ends_no_alarm(void **unused)
{
	billing->stuck = 0;
	flow_watch(fl, 60);
	billing->seen = 0;
	for (int round = 0; round < 20; round++) {
		billing->has_pending_commit = round % 3 == 0;
		flow_watch(fl, 10);
	}
	assert_int_equal(billing->seen, 1u << GROUP_STUCK);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_list_has_the_worst_group_first),
		TEST(the_reason_gets_its_room_before_minor_columns),
		TEST(the_page_loses_no_word_in_a_narrow_pane),
		TEST(the_page_names_the_stuck_partition_and_its_member),
		TEST(an_open_transaction_is_named_as_the_cause),
		TEST(the_member_that_keeps_leaving_is_named),
		TEST(a_narrow_list_warns_of_a_loss_within_a_day),
		TEST(odd_partitions_are_explained),
		TEST(none_is_said_only_when_it_is_known),
		TEST(hidden_topics_are_not_taken_for_no_lag),
		TEST(a_topic_names_its_readers),
		TEST(a_limit_is_stated),
		TEST(a_stopped_group_has_not_read_a_partition_without_a_commit),
		TEST(members_get_five_minutes_to_find_a_new_partition),
		TEST(a_member_that_finds_a_partition_late_gets_time_to_commit),
		TEST(a_partition_without_a_commit_is_stuck_only_with_new_records),
		TEST(a_group_that_never_commits_is_not_stuck),
		TEST(a_group_before_an_aborted_end_has_caught_up),
		TEST(a_group_can_be_stuck_at_the_last_record),
		TEST(no_record_is_fetched_for_a_healthy_group),
		TEST(without_the_right_to_read_no_skip_is_advised),
		TEST(progress_ends_stuck_although_lag_is_left),
		TEST(an_offline_partition_blocks_its_group_under_the_cause),
		TEST(a_late_fetch_that_finds_the_transaction_ends_stuck_at_once),
		TEST(the_end_of_a_transaction_leaves_time_to_commit),
		TEST(different_subscriptions_are_named_in_place_of_a_skip),
		TEST(a_subscribed_partition_without_a_member_is_not_left),
		TEST(a_commit_in_an_open_transaction_blocks_its_group),
		TEST(no_skip_is_advised_while_an_output_topic_may_be_offline),
		TEST(a_reader_that_stays_late_comes_before_the_healthy_ones),
		TEST(regular_commits_without_members_are_ok_in_a_short_sample),
		TEST(a_regular_job_is_stopped_only_when_it_is_overdue),
		TEST(a_regular_job_that_fails_on_a_partition_is_not_ok),
		TEST(a_partition_without_a_commit_keeps_the_clock_and_stops_a_job),
		TEST(a_pending_commit_now_and_then_ends_no_alarm),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
