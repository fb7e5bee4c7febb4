/* SPDX-License-Identifier: Apache-2.0 */
/* Plans and runs without ZooKeeper. tests/sim/runs drives whole runs on polled facts. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/change/move_commands.h"
#include "core/goals/goal.h"
#include "core/reassign/plan_check.h"
#include "core/run/run_check.h"
#include "core/run/unmet.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define CLAIM(name) static void name(void **state)
#define assert_contains(text, part) assert_string_equal(strstr(text, part) ? (part) : (text), part)

static struct fixture *fx;
static const struct cluster *cl;
static struct arena *ar;
static struct plan *plan;
static struct run *run;
static struct driver *driver;

/* `partition` describes t:0, the only partition that the login sees. NULL: it sees none. */
static void poll(const char *partition)
{
	fixture_said(fx,
		arena_printf(ar,
			"lives 1 2\n%s%s\nmetadata 1 all controller=1 cluster=c\nreassigning 1",
			partition ? "says t 0 " : "", partition ? partition : ""));
}

static void report_dirs(int broker, const char *replicas)
{
	fixture_said(fx, arena_printf(ar, "dir /d1\n%s\ndisks %d", replicas, broker));
}

static int set_up(void **state)
{
	ar = arena_new(0);
	plan = plan_new();
	fx = fixture_new();
	cl = fixture_cluster(fx);
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, "link 1 up\nlink 2 up");
	poll("leader=1 epoch=0 replicas=1 isr=1");
	report_dirs(1, "holds t 0 size=10");
	report_dirs(2, "");
	return 0;
}

static int tear_down(void **state)
{
	driver_free(&driver);
	run_free(&run);
	plan_free(&plan);
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

static struct run_facts facts(void)
{
	return (struct run_facts){ cl, .now = fixture_now(fx), .mono = { fx->at + 1 } };
}

static bool add_finding(const struct plan_finding *finding, void *ctx)
{
	const char **text = ctx;

	*text = arena_printf(ar, "%s%s: %s\n", *text, finding->kind, finding->text);
	return true;
}

/* Plans the drain of broker 1, and returns all findings. */
static const char *drain(int64_t throttle)
{
	struct plan_facts fa = { cl, .settings.throttle = throttle };
	struct run_facts now = facts();
	const char *text = "";
	struct goal goal;

	assert_true(goal_parse(&goal, GOAL_DRAIN, "1", plan->ar, NULL));
	goal_plan(plan, &goal, &fa);
	run = run_new(plan, cl, &(struct run_settings){ .plan = fa.settings }, now.now);
	run_check_start(plan, run, &now, false);
	struct plan_check *check = plan_check_new(plan, &fa);

	plan_check_each(check, add_finding, &text);
	plan_check_free(&check);
	return text;
}

static void save_and_read(void)
{
	struct strbuf text;

	strbuf_init(&text);
	run_write(run, &text);
	run_free(&run);
	run = run_read(text.s, text.len, NULL);
	assert_non_null(run);
	strbuf_fini(&text);
}

/* Steps after each of some polls. True: the driver has sent something. */
static bool sends(const char *partition)
{
	driver = driver ? driver : driver_new(run);
	for (int i = 0; i < 10; i++) {
		poll(partition);
		struct run_facts fa = facts();
		struct command *cm = driver_step(driver, &fa);

		if (cm) {
			command_free(&cm);
			return true;
		}
	}
	return false;
}

CLAIM(a_drain_names_the_replicas_of_unlisted_topics)
{
	report_dirs(1, "holds secret 0 size=10\nholds t 0 size=10");
	assert_contains(drain(0), "unlisted-replicas: Broker 1 won't be empty. It has 1 replica");
	poll("leader=2 epoch=2 replicas=2 isr=2");
	assert_null(strstr(goal_result(run, cl), "is empty"));
	assert_true(run->is_goal_missed);
	report_dirs(1, "");
	assert_string_equal(goal_result(run, cl), "Broker 1 is empty.");
}

CLAIM(a_broker_with_only_unlisted_topics_has_not_met_the_goal)
{
	poll(NULL);
	assert_null(strstr(drain(0), "already met"));
}

CLAIM(a_broker_with_unknown_log_dirs_is_not_called_empty)
{
	fixture_said(fx, "refuses-disks 1");
	assert_contains(drain(0), "Its log dirs are unknown: no permission");
	poll("leader=2 epoch=2 replicas=2 isr=2");
	assert_null(strstr(goal_result(run, cl), "is empty"));
}

CLAIM(the_move_of_an_unlisted_topic_is_another_move)
{
	fixture_said(fx, "reassigns secret 0 replicas=2,1 adding=2 removing=1\nreassigning 1");
	assert_contains(drain(0), "other-moves: Kafka is already moving 1 partition of topics");
}

CLAIM(no_run_starts_without_the_list_of_moves)
{
	fixture_said(fx, "refuses-reassigning 1");
	assert_contains(
		drain(0), "moves-unknown: Can't tell which partitions are moving: no answer");
}

CLAIM(a_hidden_rate_that_is_set_refuses_a_throttle)
{
	fixture_said(fx, "settings 2 follower.replication.throttled.rate=" SETTING_HIDDEN);
	assert_contains(drain(1000000), "throttle-unreadable: Broker 2 already has");
}

CLAIM(the_check_names_the_limit_without_topic_ids)
{
	const char *findings = drain(0);

	assert_contains(findings, "no-topic-ids");
	assert_null(strstr(findings, "ZooKeeper"));
}

CLAIM(a_resumed_run_without_topic_ids_waits_for_the_operator)
{
	drain(0);
	save_and_read();
	assert_false(sends("leader=1 epoch=0 replicas=1 isr=1"));
	assert_true(run_awaits_confirmation(run));
	assert_int_equal(run->by_state[PART_WAITING], 1);
	struct run_facts fa = facts();

	assert_true(driver_order(driver, &fa, &(struct run_order){ .verb = ORDER_CONTINUE }, NULL));
	assert_false(sends("leader=1 epoch=0 replicas=1 isr=1"));
	assert_true(
		driver_order(driver, &fa, &(struct run_order){ .verb = ORDER_SAME_TOPICS }, NULL));
	assert_true(sends("leader=1 epoch=0 replicas=1 isr=1"));
}

CLAIM(a_resumed_run_knows_its_topic_by_the_id)
{
	poll("leader=1 epoch=0 replicas=1 isr=1 id=1");
	assert_null(strstr(drain(0), "no-topic-ids"));
	save_and_read();
	assert_true(sends("leader=1 epoch=0 replicas=1 isr=1 id=1"));
}

CLAIM(a_resumed_run_leaves_a_topic_with_another_id_alone)
{
	poll("leader=1 epoch=0 replicas=1 isr=1 id=1");
	drain(0);
	save_and_read();
	assert_false(sends("leader=1 epoch=0 replicas=1 isr=1 id=2"));
	assert_contains(run->parts[0].error, "recreated");
}

CLAIM(an_undo_warns_of_topics_that_it_cannot_identify)
{
	drain(0);
	run->parts[0].state = PART_DONE;
	save_and_read();
	plan_free(&plan);
	plan = run_inverse(run, cl);
	assert_int_equal(plan->n, 1);
	assert_true(plan_has_kind(plan, "topics-unconfirmed"));
}

CLAIM(an_unlisted_topic_is_not_called_deleted_while_a_broker_has_it)
{
	drain(0);
	assert_false(sends(NULL));
	assert_contains(driver_status(driver)->blocker, "needs DESCRIBE on the topic");
	report_dirs(1, "");
	assert_false(sends(NULL));
	assert_int_equal(run->parts[0].state, PART_FAILED);
}

CLAIM(an_orphan_on_the_target_does_not_keep_a_deleted_topic_waiting)
{
	drain(0);
	report_dirs(1, "");
	report_dirs(2, "holds t 0 size=10");
	assert_false(sends(NULL));
	assert_int_equal(run->parts[0].state, PART_FAILED);
}

/* The controller accepts the move of t:0 from broker 1 to broker 2. */
static void submit(void)
{
	drain(0);
	assert_true(sends("leader=1 epoch=0 replicas=1 isr=1"));
	struct run_facts fa = facts();
	struct command *cm = command_new(&command_reassign_partitions);

	command_add_reassignment(cm, cl, "t", 0, (const int32_t[]){ 2 }, 1);
	cm->items[0].state = ITEM_DONE;
	driver_sent(driver, &fa, cm, 1, NULL);
	command_free(&cm);
}

/* Steps once. True: the driver has sent something. */
static bool sends_after(const char *answers)
{
	fixture_said(fx, answers);
	driver = driver ? driver : driver_new(run);
	struct run_facts fa = facts();
	struct command *cm = driver_step(driver, &fa);
	bool has_sent = cm != NULL;

	command_free(&cm);
	return has_sent;
}

#define METADATA(partition) "lives 1 2\nsays t 0 " partition "\nmetadata 1 all controller=1 cluster=c"

CLAIM(metadata_from_before_a_request_shows_no_cancel)
{
	submit();
	fx->at += 600000;
	assert_false(sends_after("reassigning 1"));
	assert_false(run->is_cancelled_elsewhere);
}

CLAIM(a_longer_list_of_replicas_is_no_cancel_before_the_controller_explains_it)
{
	submit();
	fx->at += 600000;
	assert_false(sends_after("reassigning 1\n" METADATA("leader=1 epoch=1 replicas=2,1 isr=1")));
	assert_false(run->is_cancelled_elsewhere);
}

CLAIM(a_late_cache_that_shows_the_move_is_no_change_by_another_tool)
{
	submit();
	assert_false(sends("leader=1 epoch=1 replicas=2,1 isr=1,2"));
	assert_false(sends("leader=2 epoch=3 replicas=2 isr=2"));
	assert_int_equal(run->parts[0].state, PART_DONE);
}

CLAIM(a_late_cache_from_before_a_listed_move_shows_no_cancel)
{
	submit();
	assert_false(sends_after("reassigns t 0 replicas=2,1 adding=2 removing=1\nreassigning 1"));
	assert_false(sends("leader=1 epoch=0 replicas=1 isr=1"));
	assert_false(sends("leader=2 epoch=3 replicas=2 isr=2"));
	assert_int_equal(run->parts[0].state, PART_DONE);
}

CLAIM(a_cancel_by_another_tool_counts_at_once)
{
	submit();
	assert_false(sends_after("reassigns t 0 replicas=2,1 adding=2 removing=1\nreassigning 1"));
	assert_false(sends("leader=1 epoch=2 replicas=1 isr=1"));
	assert_int_equal(run->parts[0].state, PART_CANCELLED);
}

CLAIM(old_and_new_replicas_that_stay_are_a_change_by_another_tool)
{
	submit();
	assert_false(sends("leader=1 epoch=3 replicas=2,1 isr=1,2"));
	fx->at += 60000;
	assert_false(sends("leader=1 epoch=3 replicas=2,1 isr=1,2"));
	assert_contains(run->parts[0].error, "reassigned to 2,1 outside this run");
}

CLAIM(a_partition_that_another_tool_has_given_more_replicas_is_not_sent)
{
	poll("leader=1 epoch=0 replicas=1 isr=1 id=1");
	drain(0);
	assert_false(sends_after(METADATA("leader=1 epoch=2 replicas=1,2 isr=1,2 id=1")));
	assert_false(sends("leader=1 epoch=2 replicas=1,2 isr=1,2 id=1"));
	assert_contains(run->parts[0].error, "outside this run");
}

CLAIM(a_partition_is_not_sent_on_old_metadata)
{
	drain(0);
	/* It waits for the leader's offsets. */
	assert_false(sends_after(METADATA("leader=1 epoch=0 replicas=1 isr=1") "\nreassigning 1"));
	fx->at += 600000;
	assert_false(sends_after("reassigning 1"));
	assert_true(sends("leader=1 epoch=0 replicas=1 isr=1"));
}

/* Another run may have restored the rate, and ended, since that answer. */
CLAIM(a_rate_from_before_the_start_is_not_saved_as_the_original)
{
	drain(1000000);
	assert_false(sends_after("settings 2 follower.replication.throttled.rate=5\nreassigning 1"));
	assert_int_equal(run->n_rates, 0);
	assert_true(sends_after("settings 2"));
	assert_null(run->rates[0].before);
}

/* Steps once after these answers, and accepts the request. True: it was about topic t. */
static bool touches_topic(const char *offsets)
{
	bool touches = false;

	driver = driver ? driver : driver_new(run);
	poll("leader=1 epoch=0 replicas=1 isr=1");
	fixture_said(fx, offsets);
	fixture_said(fx, "overrides 2\ntopic-config t");
	struct run_facts fa = facts();
	struct command *cm = driver_step(driver, &fa);

	for (size_t i = 0; cm && i < cm->n_items; i++) {
		touches |= str_same(cm->items[i].topic, "t");
		cm->items[i].state = ITEM_DONE;
	}
	if (cm)
		driver_sent(driver, &fa, cm, 1, NULL);
	command_free(&cm);
	return touches;
}

#define OFFSETS(end) "end-offset 1 t 0 offset=" #end "\nfirst-record 1 t 0 offset=0 time=1"

CLAIM(a_throttle_entry_waits_until_the_offsets_show_the_same_topic)
{
	fixture_said(fx, OFFSETS(100));
	drain(1);
	assert_false(touches_topic(""));
	assert_true(touches_topic(OFFSETS(100)));
}

CLAIM(a_recreated_topic_gets_no_throttle_entry)
{
	fixture_said(fx, OFFSETS(100));
	drain(1);
	assert_false(touches_topic(""));
	assert_false(touches_topic(OFFSETS(5)));
	assert_false(touches_topic("")); /* the next Metadata replaces the topic */
	assert_int_equal(run->parts[0].state, PART_FAILED);
	assert_contains(run->parts[0].error, "recreated");
}

/* ---- KRaft ---- */

#define ORIGINAL "leader=1 epoch=0 replicas=1 isr=1 id=1"

static void use_kraft(const char *partition)
{
	struct link_info link = { .state = LINK_UP, .latency = -1, .is_kraft = true };

	model_apply(fx->md, event_link(1, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	poll(partition);
	drain(0);
}

/* Polls and steps until the driver sends something, which ends in this state. */
static void send_with_outcome(const char *partition, enum item_state state)
{
	struct command *cm = NULL;
	struct run_facts fa;

	driver = driver_new(run);
	for (int i = 0; i < 10 && !cm; i++) {
		poll(partition);
		fa = facts();
		cm = driver_step(driver, &fa);
	}
	assert_non_null(cm);
	cm->items[0].state = state;
	driver_sent(driver, &fa, cm, 1, NULL);
	command_free(&cm);
}

/* The seconds until the driver sends something or ends, with a poll in each second. */
static int seconds_until_it_acts(const char *partition)
{
	int64_t began = fx->at;

	for (; fx->at < began + 200000; fx->at += 1000) {
		poll(partition);
		fixture_said(fx, "settings 1 min.insync.replicas=1\nsettings 2 min.insync.replicas=1");
		if (sends_after("") || run->ended_at.ms)
			break;
	}
	return (int)((fx->at - began) / 1000);
}

/* Both connections fail for 100 s. Returns how many notes of the run have the error. */
static int notes_after_failure(const char *error)
{
	struct link_info link = { .state = LINK_FAILED, .latency = -1, .address = "b:9092" };
	int n = 0;

	for (int i = 0; i < 100; i++, fx->at += 1000) {
		str_printf(link.error, sizeof(link.error), "%s. Next login in %ds", error, i);
		for (int id = 1; id <= 2; id++)
			model_apply(fx->md,
				event_link(id, &link, (mono_ms){ fx->at }, fixture_now(fx)));
		assert_false(sends_after(""));
	}
	for (size_t i = 0; i < run->n_notes; i++)
		n += strstr(run->notes[i].text, error) != NULL;
	return n;
}

CLAIM(a_run_with_stale_data_names_each_error_of_the_connections_once)
{
	use_kraft(ORIGINAL);
	send_with_outcome(ORIGINAL, ITEM_DONE);
	assert_int_equal(notes_after_failure("HTTP status 401, invalid_client"), 1);
	assert_int_equal(notes_after_failure("the proxy refuses connections"), 1);
}

CLAIM(a_forwarded_request_without_an_answer_is_not_repeated_for_a_minute)
{
	use_kraft(ORIGINAL);
	send_with_outcome(ORIGINAL, ITEM_UNKNOWN);
	assert_in_range(seconds_until_it_acts(ORIGINAL), 60, 70);
	assert_int_equal(run->parts[0].state, PART_SUBMITTED);
}

CLAIM(the_next_process_waits_for_that_minute_too)
{
	use_kraft(ORIGINAL);
	send_with_outcome(ORIGINAL, ITEM_UNKNOWN);
	driver_free(&driver);
	save_and_read();
	run->mode = RUN_CANCELLING;
	assert_in_range(seconds_until_it_acts(ORIGINAL), 60, 70);
	assert_int_equal(run->parts[0].state, PART_CANCELLED);
}

CLAIM(the_next_process_does_not_wait_after_an_answer)
{
	use_kraft(ORIGINAL);
	send_with_outcome(ORIGINAL, ITEM_DONE);
	driver_free(&driver);
	save_and_read();
	assert_in_range(seconds_until_it_acts("leader=2 epoch=1 replicas=2 isr=2 id=1"), 0, 15);
	assert_int_equal(run->parts[0].state, PART_DONE);
}

CLAIM(kraft_sorts_the_replicas_that_a_cancel_puts_back)
{
	const char *original = "leader=1 epoch=0 replicas=3,1 isr=3,1 id=1";

	poll(original);
	use_kraft(original);
	fixture_said(fx, "topic-config t");
	run->parts[0].target.replicas = (const int32_t[]){ 2 };
	run->parts[0].target.n_replicas = 1;
	run->parts[0].target.dirs = NULL;
	send_with_outcome(original, ITEM_DONE);
	assert_true(sends("leader=1 epoch=1 replicas=1,3 isr=3,1 id=1"));
	assert_true(run->is_cancelled_elsewhere);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

CLAIM(a_demotion_elects_where_the_order_is_right_already)
{
	struct plan_facts fa = { .cl = cl };
	struct goal goal;

	for (int i = 0; i < 10; i++) /* until the model believes the new list */
		poll("leader=2 epoch=1 replicas=1,2 isr=1,2 id=1");
	assert_true(goal_parse(&goal, GOAL_DEMOTE, "2", plan->ar, NULL));
	goal_plan(plan, &goal, &fa);
	struct plan_check *check = plan_check_new(plan, &fa);

	assert_int_equal(plan_check_effect(check, 0).change, PLAN_LEADER);
	assert_int_equal(plan_check_totals(check).n_changed, 1);
	plan_check_free(&check);
	run = run_new(plan, cl, &(struct run_settings){ 0 }, facts().now);
	save_and_read();
	assert_true(sends("leader=2 epoch=1 replicas=1,2 isr=1,2 id=1"));
	driver_free(&driver);
	assert_false(sends("leader=1 epoch=2 replicas=1,2 isr=1,2 id=1"));
	assert_int_equal(run->by_state[PART_DONE], 1);
	assert_string_equal(goal_result(run, cl), "Broker 2 leads no partition.");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_run_with_stale_data_names_each_error_of_the_connections_once),
		TEST(a_forwarded_request_without_an_answer_is_not_repeated_for_a_minute),
		TEST(the_next_process_waits_for_that_minute_too),
		TEST(the_next_process_does_not_wait_after_an_answer),
		TEST(kraft_sorts_the_replicas_that_a_cancel_puts_back),
		TEST(a_drain_names_the_replicas_of_unlisted_topics),
		TEST(a_broker_with_only_unlisted_topics_has_not_met_the_goal),
		TEST(a_broker_with_unknown_log_dirs_is_not_called_empty),
		TEST(the_move_of_an_unlisted_topic_is_another_move),
		TEST(no_run_starts_without_the_list_of_moves),
		TEST(a_hidden_rate_that_is_set_refuses_a_throttle),
		TEST(the_check_names_the_limit_without_topic_ids),
		TEST(a_resumed_run_without_topic_ids_waits_for_the_operator),
		TEST(a_resumed_run_knows_its_topic_by_the_id),
		TEST(a_resumed_run_leaves_a_topic_with_another_id_alone),
		TEST(an_undo_warns_of_topics_that_it_cannot_identify),
		TEST(an_unlisted_topic_is_not_called_deleted_while_a_broker_has_it),
		TEST(an_orphan_on_the_target_does_not_keep_a_deleted_topic_waiting),
		TEST(metadata_from_before_a_request_shows_no_cancel),
		TEST(a_longer_list_of_replicas_is_no_cancel_before_the_controller_explains_it),
		TEST(a_late_cache_that_shows_the_move_is_no_change_by_another_tool),
		TEST(a_late_cache_from_before_a_listed_move_shows_no_cancel),
		TEST(a_cancel_by_another_tool_counts_at_once),
		TEST(old_and_new_replicas_that_stay_are_a_change_by_another_tool),
		TEST(a_partition_that_another_tool_has_given_more_replicas_is_not_sent),
		TEST(a_partition_is_not_sent_on_old_metadata),
		TEST(a_rate_from_before_the_start_is_not_saved_as_the_original),
		TEST(a_throttle_entry_waits_until_the_offsets_show_the_same_topic),
		TEST(a_recreated_topic_gets_no_throttle_entry),
		TEST(a_demotion_elects_where_the_order_is_right_already),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
