/* SPDX-License-Identifier: Apache-2.0 */
/* Goals and runs together: plans that undo a run, the balance after a run, and its first step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/goals/goal.h"
#include "core/reassign/plan_edit.h"
#include "core/run/reversal.h"
#include "core/run/run_layout.h"
#include "core/run/unmet.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

enum { RUNS_MAX = 4, DAY_MS = 24 * 3600 * 1000 };

static struct fixture_plan *fp;
static const struct cluster *cl;
static struct plan *plan;
static struct run *runs[RUNS_MAX];
static struct run_entry entries[RUNS_MAX];
static struct run_list list = { .v = entries };
static wall_ms now;

static int set_up(void **state)
{
	fp = fixture_plan_new(3);
	fixture_plan_topic(fp, "t", "1,2 2,3 3,1 1,3 2,1 3,2", 100000);
	now.ms = FIXTURE_START;
	return 0;
}

static int tear_down(void **state)
{
	while (list.n > 0)
		run_free(&runs[--list.n]);
	plan_free(&plan);
	fixture_plan_free(&fp);
	return 0;
}

/* Returns the warning about a run, or "". */
static const char *make(const char *text)
{
	struct strset topics = { 0 };

	cl = fixture_plan_apply(fp);
	plan_free(&plan);
	plan = plan_new();
	struct plan_goal read = plan_goal_read(text, plan->ar);

	assert_int_equal(read.n, 1);
	struct goal goal = read.v[0];

	strset_fill(&topics, (const char *[]){ "t" }, 1);
	goal.topics = goal.had_selection ? &topics : NULL;
	goal_plan(plan, &goal, &(struct plan_facts){ .cl = cl });
	reversal_check(plan, &goal, NULL, &(struct plan_facts){ .cl = cl, .now = now }, &list);
	strset_fini(&topics);
	assert_false(plan_has_error(plan));
	for (size_t i = 0; i < plan->n_findings; i++)
		if (str_same(plan->findings[i].kind, "undoes-run"))
			return plan->findings[i].text;
	return "";
}

static struct run *start(void)
{
	now.ms += 1000;
	entries[list.n].run = runs[list.n] = run_new(plan, cl, &(struct run_settings){ 0 }, now);
	return runs[list.n++];
}

static struct run *carry_out(const char *goal)
{
	if (goal)
		make(goal);
	struct run *run = start();

	assert_true(run->n_parts > 0);
	for (struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		const struct plan_entry *to = &part->target;
		struct fixture_partition *pt = fixture_plan_partition(fp, to->topic, to->partition);

		pt->n_replicas = to->n_replicas;
		for (size_t i = 0; i < to->n_replicas; i++) {
			pt->replicas[i] = to->replicas[i];
			pt->dirs[i] = str_same(plan_dir(to, i), "/d2");
		}
		part->state = PART_DONE;
	}
	run->ended_at = now;
	cl = fixture_plan_apply(fp);
	return run;
}

static void assert_warns(const char *goal, const char *words)
{
	const char *text = make(goal);

	if (!strstr(text, runs[0]->id) || !strstr(text, words))
		fail_msg("%s gives \"%s\"", goal, text);
}

static void leaders_on_a_demoted_broker_are_a_warning_for_a_week(void **state)
{
	carry_out("demote 3");
	assert_warns("rebalance", "2 leaders there. To avoid that, plan with --exclude-brokers 3.");
	assert_warns("demote 2", "--exclude-brokers 3.");
	assert_string_equal(make("demote 2 --exclude-brokers 3"), "");
	now.ms += 8 * DAY_MS;
	assert_string_equal(make("rebalance"), "");
}

static void a_drain_counts_until_a_later_run_fills_the_broker(void **state)
{
	carry_out("drain 3");
	assert_warns("drain 2", "moved replicas off broker 3");
	assert_warns("add 3", "leave broker 3 out of the goal");
	carry_out("add 3 --max-bytes 100kB");
	assert_string_equal(make("drain 2"), "");
}

/* The advice of the last warning about a run. */
static const char *last_advice(const char *goal)
{
	const char *advice = "";

	make(goal);
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].run)
			advice = strstr(plan->findings[i].text, "there. ") + strlen("there. ");
	return advice;
}

static void the_advice_to_exclude_brokers_leaves_enough_for_the_replicas(void **state)
{
	fixture_plan_broker(fp, 4);
	fixture_plan_topic(fp, "t", "1,2 2,3 3,4 4,1 1,3 2,4 3,1 4,2 1,4 2,1 3,2 4,3", 100000);
	carry_out("drain 1");
	carry_out("demote 3");
	assert_string_equal(last_advice("drain 2"), "The goal can't avoid brokers 1, 3 together.");
	assert_warns("drain 2", "To avoid that, plan with --exclude-brokers 1.");
	make("drain 2 --exclude-brokers 1");
	fixture_plan_broker(fp, 5);
	assert_warns("drain 4 --to 1,2", "The goal can't avoid broker 1.");
	assert_warns("drain 4 --to 1,2,5", "To avoid that, leave broker 1 out of the goal.");
}

static void the_advice_to_exclude_brokers_leaves_enough_room(void **state)
{
	fixture_plan_broker(fp, 4)->volume[0] = 1000;
	carry_out("drain 3");
	assert_string_equal(last_advice("drain 2"), "The goal can't avoid broker 3.");
	fixture_plan_broker(fp, 4)->volume[0] = 10000000;
	assert_string_equal(
		last_advice("drain 2"), "To avoid that, plan with --exclude-brokers 3.");
	assert_string_equal(make("drain 2 --exclude-brokers 3"), "");
}

static void the_advice_to_exclude_brokers_leaves_two_for_a_balance(void **state)
{
	carry_out("demote 3");
	assert_string_equal(last_advice("spread-leaders --exclude-brokers 1"),
		"The goal can't avoid brokers 1, 3 together.");
	fixture_plan_topic(fp, "u", "4,2", 100000);
	fixture_plan_broker(fp, 4);
	assert_string_equal(last_advice("spread-leaders --exclude-brokers 1"),
		"To avoid that, plan with --exclude-brokers 1,3.");
}

static bool keep_warning(const struct plan_finding *finding, void *ctx)
{
	if (finding->run)
		*(const char **)ctx = finding->text;
	return true;
}

static const char *warning_after_edits(struct plan_editor *ed)
{
	const char *text = "";

	reversal_recount(ed, &list);
	plan_check_each(ed->check, keep_warning, &text);
	return text;
}

static void remove_first_rows(struct plan_editor *ed, size_t n)
{
	for (size_t i = 0; i < n; i++)
		plan_edit_remove(ed, (struct plan_key){ "t", ed->plan->v[i].partition });
	plan_edit_commit(ed);
}

/* The warning of the goal is about all of its rows. */
static void assert_follows_edits(const char *goal, const char *of_one_row)
{
	make(goal);
	struct plan_facts facts = { .cl = cl };
	struct plan_editor *ed = plan_editor_new(plan, &facts);

	plan = NULL;
	remove_first_rows(ed, ed->plan->n - 1);
	assert_non_null(strstr(warning_after_edits(ed), of_one_row));
	remove_first_rows(ed, 1);
	size_t n_warnings = plan_check_totals(ed->check).n_warnings;

	assert_string_equal(warning_after_edits(ed), "");
	assert_int_equal(plan_check_totals(ed->check).n_warnings, n_warnings - 1);
	plan_edit_undo(ed);
	assert_non_null(strstr(warning_after_edits(ed), of_one_row));
	plan_editor_free(&ed);
}

static void the_number_of_replicas_that_return_follows_edits(void **state)
{
	carry_out("drain 3");
	assert_follows_edits("add 3", "puts 1 replica there. To avoid that, leave broker 3 out");
}

static void the_number_of_undone_partitions_follows_edits(void **state)
{
	carry_out("replication-factor 3");
	assert_follows_edits("replication-factor 2", "for 1 partition.");
}

static void a_run_that_was_undone_no_longer_counts(void **state)
{
	struct run *run = carry_out("demote 3");

	plan_free(&plan);
	plan = run_inverse(run, cl);
	carry_out(NULL);
	assert_string_equal(make("demote 2"), "");
	assert_string_equal(make("demote 3"), "");
}

static void a_balance_that_refills_a_log_dir_is_a_warning(void **state)
{
	fixture_plan_dirs(fp, 2, 0);
	carry_out("drain-dir 3:/d1");
	assert_warns("balance-dirs 3", "log dir /d1 of broker 3");
	assert_warns("drain 2 --exclude-log-dirs 1:/d2", "--exclude-log-dirs 1:/d2,3:/d1.");
	assert_string_equal(make("drain 2 --exclude-log-dirs 3:/d1"), "");
	assert_string_equal(make("balance-dirs 2"), "");
}

static void a_topic_that_was_moved_can_be_excluded(void **state)
{
	fixture_plan_topic(fp, "u", "3", 10);
	carry_out("to 1,2 --topic t");
	assert_warns("rebalance", "--exclude-topic t");
	assert_warns("rebalance --exclude-topic u.*", "--exclude-topic 'u.*,t'");
	assert_string_equal(make("rebalance --exclude-topic t"), "");
}

static void a_factor_that_goes_back_is_a_warning(void **state)
{
	carry_out("replication-factor 3");
	assert_warns("replication-factor 2", "for 6 partitions");
	assert_string_equal(make("demote 1"), "");
}

static void move_by_hand_to(int32_t broker)
{
	struct plan_entry entry = {
		.topic = "t", .partition = 0, .replicas = (int32_t[]){ 1, broker }, .n_replicas = 2
	};

	fixture_plan_broker(fp, broker);
	cl = fixture_plan_apply(fp);
	plan = plan_new();
	plan_set(plan, &entry);
	carry_out(NULL);
}

static void a_higher_factor_does_not_undo_a_balance(void **state)
{
	fixture_plan_broker(fp, 4);
	carry_out("add 4");
	assert_string_equal(make("replication-factor 4"), "");
}

static void a_higher_factor_does_not_undo_a_move_by_hand(void **state)
{
	move_by_hand_to(4);
	assert_string_equal(make("replication-factor 4"), "");
	assert_warns("replace 4=2", "for 1 partition");
}

static void a_balance_does_not_undo_a_higher_factor(void **state)
{
	carry_out("replication-factor 3 --to 1,2,3");
	fixture_plan_broker(fp, 4);
	fixture_plan_broker(fp, 5);
	assert_string_equal(make("add 4,5"), "");
	assert_true(plan->n > 0);
}

static void the_advice_to_exclude_topics_can_be_followed(void **state)
{
	carry_out("replication-factor 3");
	assert_null(strstr(make("replication-factor 2"), "exclude")); /* no topic would be left */
	fixture_plan_topic(fp, "u", "1,2,3", 10);
	assert_warns("replication-factor 2", "--exclude-topic t");
}

static void the_advice_for_many_topics_has_no_placeholder(void **state)
{
	fixture_plan_fill(fp, 9, 1, 2, 10);
	carry_out("replication-factor 3");
	fixture_plan_topic(fp, "u", "1,2,3", 10);
	assert_warns("replication-factor 2", "10 topics as they are, exclude them with");
}

static void a_finished_balance_says_whether_it_is_met(void **state)
{
	bool is_balanced = true;

	assert_false(goal_check_balance(carry_out("drain 3"), cl, &is_balanced));
	assert_true(goal_check_balance(carry_out("add 3 --max-bytes 100kB"), cl, &is_balanced));
	assert_false(is_balanced);
	assert_true(goal_check_balance(carry_out("rebalance"), cl, &is_balanced));
	assert_true(is_balanced);
	fixture_plan_topic(fp, "huge", "1", 90000000);
	assert_true(goal_check_balance(carry_out("rebalance"), cl, &is_balanced));
	assert_false(is_balanced);
}

static void the_report_shows_each_broker_and_what_stays_uneven(void **state)
{
	carry_out("drain 3");
	struct run *run = carry_out("add 3 --max-bytes 100kB");
	struct run_layout *rl = run_layout_new(run, cl);

	assert_false(rl->has_moved_since);
	assert_int_equal(layout_load_of(rl->layout, 3, LAYOUT_BEFORE).bytes, 0);
	assert_int_equal(layout_load_of(rl->layout, 3, LAYOUT_AFTER).bytes, 100000);
	assert_non_null(strstr(layout_text(rl->layout, REMARK_UNEVEN, NULL, run->ar),
		"After the run, broker 3 has 98 KiB (0 B before), but its fair share is 391 KiB. "
		"--max-bytes allows only 98 KiB."));
	assert_non_null(strstr(goal_result(run, cl), "Still uneven: bytes"));
	run_layout_free(&rl);
	carry_out("drain 3");
	rl = run_layout_new(run, cl);
	assert_true(rl->has_moved_since);
	run_layout_free(&rl);
}

static bool is_held_back(struct driver *driver, const struct run_facts *facts)
{
	struct command *cm = driver_step(driver, facts);

	command_free(&cm);
	return driver_status(driver)->wait_reason != NULL;
}

static void small_partitions_that_follow_large_ones_say_so(void **state)
{
	fixture_plan_topic(fp, "large", "1", 4000000);
	fixture_plan_topic(fp, "small", "1", 1000);
	make("replace 1=3 --exclude-topic t");
	struct run *run = start();
	struct driver *driver = driver_new(run);
	struct run_facts facts = { .cl = cl, .now = now, .mono = { fp->fx->at + 1 } };

	run->settings.plan.throttle = 100000;
	assert_true(is_held_back(driver, &facts));
	assert_non_null(strstr(driver_status(driver)->wait_reason, "wait for large ones"));
	driver_free(&driver);
}

static void only_small_partitions_start_together_before_writes_are_measured(void **state)
{
	fixture_plan_topic(fp, "u", "1 1 1", 4000000);
	make("replace 1=3 --exclude-topic t");
	struct run *run = start();
	struct driver *driver = driver_new(run);
	struct run_facts facts = { cl, .now = now, .mono = { fp->fx->at + 1 } };

	run->settings.plan.throttle = 1200000;
	assert_true(is_held_back(driver, &facts));
	assert_true(driver_status(driver)->is_measuring);
	driver_free(&driver);
	run->settings.plan.throttle = 2000000;
	driver = driver_new(run);
	assert_false(is_held_back(driver, &facts));
	driver_free(&driver);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(leaders_on_a_demoted_broker_are_a_warning_for_a_week),
		TEST(a_drain_counts_until_a_later_run_fills_the_broker),
		TEST(the_advice_to_exclude_brokers_leaves_enough_for_the_replicas),
		TEST(the_advice_to_exclude_brokers_leaves_enough_room),
		TEST(the_advice_to_exclude_brokers_leaves_two_for_a_balance),
		TEST(the_number_of_replicas_that_return_follows_edits),
		TEST(the_number_of_undone_partitions_follows_edits),
		TEST(a_run_that_was_undone_no_longer_counts),
		TEST(a_balance_that_refills_a_log_dir_is_a_warning),
		TEST(a_topic_that_was_moved_can_be_excluded),
		TEST(a_factor_that_goes_back_is_a_warning),
		TEST(a_higher_factor_does_not_undo_a_balance),
		TEST(a_higher_factor_does_not_undo_a_move_by_hand),
		TEST(a_balance_does_not_undo_a_higher_factor),
		TEST(the_advice_to_exclude_topics_can_be_followed),
		TEST(the_advice_for_many_topics_has_no_placeholder),
		TEST(a_finished_balance_says_whether_it_is_met),
		TEST(the_report_shows_each_broker_and_what_stays_uneven),
		TEST(small_partitions_that_follow_large_ones_say_so),
		TEST(only_small_partitions_start_together_before_writes_are_measured),
	};

	return cmocka_run_group_tests_name("core/run_goals", tests, NULL, NULL);
}
