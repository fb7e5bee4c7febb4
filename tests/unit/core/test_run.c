/* SPDX-License-Identifier: Apache-2.0 */
/* A run's file, rates, checks and gates. tests/sim/runs drives whole runs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_goal.h"
#include "core/run/run_check.h"
#include "core/run/shares.h"
#include "core/run/unmet.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

static char sample[4096]; /* has every field of version 1; never renew it */
static struct arena *ar;
static struct fixture_plan *fp;
static struct run_facts facts;
static struct plan *plan;
static struct run *run;
static struct driver *driver;
static struct rate_shares sh;

static int set_up(void **state)
{
	FILE *file = fopen(fixture_case("../fuzz/runs/version-1.json"), "r");

	if (!file)
		return -1;
	sample[fread(sample, 1, sizeof(sample) - 1, file)] = '\0';
	fclose(file);
	ar = arena_new(0);
	plan = plan_new();
	fp = fixture_plan_new(4);
	fixture_plan_dirs(fp, 2, 0);
	fixture_plan_topic(fp, "t", "1,2 1/d2,2 1,2", 1000);
	facts = (struct run_facts){ fixture_plan_apply(fp), .now = { FIXTURE_START } };
	shares_init(&sh, 10, 1200, false);
	return 0;
}

static void set_time(void)
{
	facts.now = fixture_now(fp->fx);
	facts.mono.ms = fp->fx->at + 1;
}

static int tear_down(void **state)
{
	shares_fini(&sh);
	driver_free(&driver);
	run_free(&run);
	plan_free(&plan);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static void the_sample_is_written_as_it_was_read(void **state)
{
	struct strbuf out;

	run = run_read(sample, strlen(sample), NULL);
	assert_non_null(run);
	assert_int_equal(run->mode, RUN_PAUSED);
	assert_int_equal(run->by_state[PART_COPYING], 1);
	assert_string_equal(run->rates[0].before, "90000000");
	assert_null(run->parts[0].target.dirs[0]);
	assert_int_equal(run->parts[0].original.replicas[0], 1);
	strbuf_init(&out);
	run_write(run, &out);
	assert_string_equal(strchr(strbuf_to_arena(&out, ar), '\n'), strchr(sample, '\n'));
}

static void a_file_that_is_cut_anywhere_is_refused(void **state)
{
	for (size_t n = 0; n < strlen(sample) - 1; n++)
		assert_null(run_read(sample, n, NULL));
}

static void a_plan_is_not_called_a_damaged_run(void **state)
{
	static const char *const plans[] = { "{\"partitions\":[]}",
		"{\"version\":1,\"goal\":\"drain 1\",\"partitions\":[{\"topic\":\"t\"}]}" };

	for (size_t i = 0; i < sizeof(plans) / sizeof(*plans); i++) {
		struct err err = { 0 };

		assert_null(run_read(plans[i], strlen(plans[i]), &err));
		assert_non_null(strstr(err.text, "This is a plan"));
	}
}

static void damage_is_named(void **state)
{
	static const char *const cases[][3] = {
		{ "\"version\":1", "\"more\":[],\"version\":99", "A newer kafops" },
		{ "paused", "pausd", "line 10, column 1. \"mode\" has an invalid value" },
		{ "\"throttle\"", "\"throtle\"", "\"throtle\" is unknown" },
		{ "\"host\"", "\"user\"", "\"user\" appears twice" },
		{ "\"from\":[1],", "", "\"from\" is missing" },
		{ "[3,2]", "[3,3]", "\"replicas\" has an invalid value" },
		{ "[3,2]", "[3]", "\"log_dirs\" has the wrong length" },
		{ "\"partition\":1", "\"partition\":0", "orders:0 is out of order" },
		{ "drain-1", "../x", "file name" },
		{ "follower.", "leader.", "\"setting\" has an invalid value" },
		{ "}]}", "}]}{}", "More text" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		const char *at = strstr(sample, cases[i][0]);
		const char *text = arena_printf(ar, "%.*s%s%s", (int)(at - sample), sample,
			cases[i][1], at + strlen(cases[i][0]));
		struct err err = { 0 };

		assert_null(run_read(text, strlen(text), &err));
		if (!strstr(err.text, cases[i][2]))
			fail_msg("expected %s, got %s", cases[i][2], err.text);
	}
}

static void copy(size_t leader, size_t target)
{
	shares_add_copy(&sh, (struct share_copy){ leader, target, .writes = 0 });
	shares_divide_rate(&sh);
}

static bool admits(size_t leader, size_t target, int64_t writes)
{
	shares_add_copy(&sh, (struct share_copy){ leader, target, .writes = writes });
	return shares_admit(&sh, sh.n - 1) == SHARE_ADMITTED;
}

static void only_targets_of_one_leader_share_its_rate(void **state)
{
	copy(0, 5);
	copy(0, 6);
	copy(1, 7);
	assert_int_equal(sh.brokers[5].rate, 600);
	assert_int_equal(sh.brokers[7].rate, 1200);
	assert_int_equal(sh.brokers[0].rate, 0);
}

static void the_largest_throttle_does_not_overflow(void **state)
{
	sh.limits[0].out = sh.limits[5].in = INT64_MAX;
	copy(0, 5);
	assert_true(sh.brokers[5].rate == INT64_MAX);
}

static void many_leaders_allow_the_whole_rate_unless_it_is_final(void **state)
{
	for (size_t i = 0; i < 9; i++)
		copy(i / 3, 5 + i % 3);
	assert_int_equal(sh.brokers[5].rate, 1200);
	sh.is_final = true;
	shares_divide_rate(&sh);
	assert_int_equal(sh.brokers[5].rate, 400);
}

static void a_copy_that_may_end_unseen_leaves_its_share_to_the_other_leaders(void **state)
{
	copy(0, 5);
	copy(0, 6);
	copy(1, 5);
	copy(2, 6);
	assert_int_equal(sh.brokers[5].rate, 1200);
	sh.copies[2].may_end_unseen = true;
	shares_divide_rate(&sh);
	assert_int_equal(sh.brokers[5].rate, 800);
	assert_int_equal(sh.brokers[6].rate, 800);
}

static void a_copy_counts_against_its_leader_and_the_next_one(void **state)
{
	copy(0, 5);
	copy(1, 6);
	copy(2, 7);
	sh.copies[2].has_successor = true;
	sh.copies[2].successor = 1;
	copy(2, 8);
	assert_int_equal(sh.brokers[5].rate, 1200);
	assert_int_equal(sh.brokers[6].rate, 600);
	assert_int_equal(sh.brokers[8].rate, 600);
}

static void a_larger_backlog_gets_up_to_twice_the_share(void **state)
{
	sh.limits[5].backlog = 1000;
	sh.limits[6].backlog = 1;
	copy(0, 5);
	copy(0, 6);
	assert_int_equal(sh.brokers[5].rate, 800);
	assert_int_equal(sh.brokers[6].rate, 400);
}

static enum share_limit limit_for(size_t leader, size_t target, int64_t fetch)
{
	shares_add_copy(&sh, (struct share_copy){ leader, target, .fetch = fetch });
	return shares_admit(&sh, sh.n - 1);
}

static void a_rate_allows_the_fetches_of_two_seconds_but_always_one_copy(void **state)
{
	assert_int_equal(limit_for(0, 5, 1200), SHARE_ADMITTED);
	assert_int_equal(limit_for(1, 5, 1200), SHARE_ADMITTED);
	assert_int_equal(limit_for(2, 5, 1), SHARE_FETCHES);
	assert_int_equal(limit_for(3, 6, 9000), SHARE_ADMITTED);
	assert_int_equal(limit_for(3, 7, 9000), SHARE_FETCHES);
	assert_int_equal(limit_for(3, 6, 0), SHARE_ADMITTED);
}

static void writes_use_at_most_a_quarter_of_a_rate(void **state)
{
	assert_true(admits(0, 5, 150));
	assert_true(admits(0, 5, 150));
	assert_false(admits(1, 5, 1));
	assert_false(admits(0, 6, 0)); /* would halve the rate of broker 5 */
	assert_true(admits(1, 6, 5000));
	assert_true(admits(2, 7, -1));
	assert_false(admits(3, 7, -1));
}

static const struct plan_entry *entry(
	int32_t partition, int32_t first, int32_t second, const char *dir)
{
	plan_set(plan,
		&(struct plan_entry){ "t", (int32_t[]){ first, second },
			(const char *[]){ NULL, dir }, .partition = partition, .n_replicas = 2 });
	return plan_find(plan, "t", partition);
}

static void make_run(struct run_settings settings)
{
	entry(0, 1, 2, "/d1");
	entry(1, 3, 2, NULL);
	entry(2, 3, 2, "/d2");
	plan->goal = plan_goal_read("Drain-dir 2:/var/lib/kafka/D1", plan->ar);
	run = run_new(plan, facts.cl, &settings, facts.now);
}

static void a_run_has_what_changes_and_undoes_what_moved(void **state)
{
	make_run((struct run_settings){ 0 });
	assert_string_equal(run->id, "drain-dir-2-kafka-d1-20231114-221320");
	assert_int_equal(run->n_parts, 2);
	assert_int_equal(run->parts[1].bytes, 2000);
	run->parts[0].state = PART_DONE;
	run->parts[1].state = PART_CANCELLED;
	plan_free(&plan);
	plan = run_inverse(run, facts.cl);
	assert_int_equal(plan->n, 1);
	assert_string_equal(ids_text(plan->v[0].replicas, 2, ar), "1,2");
	assert_string_equal(plan->v[0].dirs[0], "/d2");
	assert_null(plan->v[0].dirs[1]);
}

static void a_full_transcript_keeps_its_beginning_and_end(void **state)
{
	make_run((struct run_settings){ 0 });
	for (int i = 0; i < 2000; i++)
		run_note(run, facts.now, SEVERITY_INFO, "%d", i);
	assert_int_equal(run->n_notes, RUN_NOTES_MAX);
	assert_string_equal(run->notes[0].text, "0");
	assert_string_equal(run->notes[RUN_NOTES_MAX - 1].text, "1999");
}

/* t:0 from 1,2 to 4,2. */
static void start_foreign_move(void)
{
	*fixture_plan_partition(fp, "t", 0) = (struct fixture_partition){
		.replicas = { 4, 2, 1 }, .n_replicas = 3, .adding = 1, .removing = 4
	};
	fixture_plan_apply(fp);
}

/* Takes the plan. An error has a "!". */
static const char *kinds(struct plan *found)
{
	const char *text = "";

	for (size_t i = 0; i < found->n_findings; i++)
		text = arena_printf(ar, "%s%s%s%s", text, i ? " " : "", found->findings[i].kind,
			found->findings[i].severity == SEVERITY_ERROR ? "!" : "");
	plan_free(&found);
	return text;
}

static const char *start_kinds(bool is_additional)
{
	struct plan *found = plan_new();

	run_check_start(found, run, &facts, is_additional);
	return kinds(found);
}

static void the_check_before_a_start_names_each_obstacle(void **state)
{
	make_run((struct run_settings){ .no_wait = true, .plan.parallel = 2 });
	assert_string_equal(start_kinds(false), "");
	start_foreign_move();
	assert_string_equal(start_kinds(false), "other-moves!");
	fixture_plan_broker(fp, 2)->version = "2.3";
	fixture_plan_apply(fp);
	run->settings.plan.parallel = 1;
	facts.others = (const struct run *[]){ run };
	facts.n_others = 1;
	assert_string_equal(start_kinds(true), "old-kafka! other-run! other-moves no-wait!");
	fixture_new_epoch(fp->fx);
	assert_true(str_starts(start_kinds(true), "no-zookeeper!"));
}

static void a_rate_of_other_moves_is_a_warning(void **state)
{
	make_run((struct run_settings){ .plan.throttle = 1000000 });
	start_foreign_move();
	assert_string_equal(start_kinds(true), "other-moves");
	fixture_znode(fp->fx, "/config/brokers/3",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"5\"}}");
	assert_string_equal(start_kinds(true), "other-moves throttle-foreign");
}

static void a_cancel_is_refused_only_without_a_live_original(void **state)
{
	start_foreign_move();
	assert_string_equal(kinds(run_check_cancel(NULL, &facts)), "order-unknown");
	fixture_plan_broker(fp, 4)->version = "2.8";
	fixture_plan_broker(fp, 1)->is_down = true;
	fixture_plan_apply(fp);
	assert_string_equal(
		kinds(run_check_cancel(NULL, &facts)), "dead-original order-unknown data-stays");
	fixture_plan_broker(fp, 2)->is_down = true;
	fixture_plan_apply(fp);
	assert_true(str_starts(kinds(run_check_cancel(NULL, &facts)), "no-original!"));
}

/* Takes the plan. */
static void assert_finds(struct plan *found, const char *kind, const char *words)
{
	const char *text = "";

	for (size_t i = 0; i < found->n_findings; i++)
		if (str_same(found->findings[i].kind, kind))
			text = arena_printf(ar, "%s%s", text, found->findings[i].text);
	plan_free(&found);
	if (!strstr(text, words))
		fail_msg("%s lacks \"%s\": %s", kind, words, text);
}

static void a_cancel_says_when_it_stops_producers_or_risks_data(void **state)
{
	for (int32_t id = 1; id <= 4; id++)
		fixture_plan_broker(fp, id)->min_isr = 2;
	start_foreign_move();
	assert_string_equal(kinds(run_check_cancel(NULL, &facts)), "order-unknown");
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 4;
	fixture_plan_apply(fp);
	assert_finds(run_check_cancel(NULL, &facts), "below-min-isr", "consumers stay stopped");
	assert_finds(run_check_cancel(NULL, &facts), "out-of-sync", "its failure loses data");
	fixture_znode(fp->fx, "/brokers/topics/t/partitions/0/state",
		"{\"controller_epoch\":1,\"leader\":2,\"version\":1,\"leader_epoch\":9,\"isr\":[2,"
		"4]}");
	assert_finds(run_check_cancel(NULL, &facts), "below-min-isr", "The cancel stops producers");
}

static void a_cancel_is_refused_while_the_topic_is_queued_for_deletion(void **state)
{
	start_foreign_move();
	fixture_children(fp->fx, "/admin/delete_topics", (const char *const[]){ "t", NULL });
	assert_true(str_starts(kinds(run_check_cancel(NULL, &facts)), "deleting!"));
}

/* Steps the driver until it has a request, which the broker answers with `outcome`. */
static void answer_next_request(enum item_state outcome)
{
	struct command *cm = NULL;

	for (int i = 0; !cm && i < 10; i++) {
		fp->fx->at += 1000;
		fixture_plan_apply(fp);
		set_time();
		cm = driver_step(driver, &facts);
	}
	assert_non_null(cm);
	cm->items[0].state = outcome;
	driver_sent(driver, &facts, cm, 0, NULL);
	command_free(&cm);
}

static void a_cancelled_move_between_log_dirs_leaves_retention_off(void **state)
{
	struct strbuf text;

	fixture_plan_partition(fp, "t", 2)->future = 2;
	fixture_plan_apply(fp);
	assert_finds(run_check_cancel(NULL, &facts), "cleaning-off", "until broker 2 restarts");
	run = run_new_cancel(NULL, facts.cl, facts.now);
	driver = driver_new(run);
	answer_next_request(ITEM_FAILED);
	assert_int_equal(run->n_uncleaned, 0);
	answer_next_request(ITEM_DONE);
	strbuf_init(&text);
	run_write(run, &text);
	driver_free(&driver);
	run_free(&run);
	run = run_read(text.s, text.len, NULL);
	strbuf_fini(&text);
	assert_finds(run_unmet(run, facts.cl), "cleaning-off", "until broker 2 restarts");
}

static void a_move_out_of_a_cordoned_log_dir_cannot_be_cancelled(void **state)
{
	fixture_plan_partition(fp, "t", 2)->future = 2;
	fixture_plan_broker(fp, 2)->cordoned_dirs = 3;
	fixture_plan_apply(fp);
	assert_string_equal(kinds(run_check_cancel(NULL, &facts)), "dir-cordoned!");
	run = run_new_cancel(NULL, facts.cl, facts.now);
	assert_false(run_may_close(run, facts.cl, NULL));
}

/* Drains t:0 from broker 1, and leaves t:1 and t:2 there. */
static void drain_one_partition(void)
{
	entry(0, 3, 2, NULL);
	plan->goal = plan_goal_read("drain 1", plan->ar);
	run = run_new(plan, facts.cl, &(struct run_settings){ .no_elect = true }, facts.now);
	driver = driver_new(run);
	fixture_plan_partition(fp, "t", 0)->replicas[0] = 3;
}

static void step_to_the_end(void)
{
	fixture_plan_apply(fp);
	for (int i = 0; i < 30; i++) {
		fp->fx->at += 1000;
		set_time();
		assert_null(driver_step(driver, &facts));
	}
}

static void a_drain_of_some_partitions_meets_its_goal(void **state)
{
	drain_one_partition();
	step_to_the_end();
	assert_string_equal(
		run->goal_result, "Broker 1 keeps 2 partitions that the plan didn't include.");
	assert_string_equal(kinds(run_unmet(run, facts.cl)), "");
}

static void a_partition_that_the_check_has_not_announced_misses_the_goal(void **state)
{
	drain_one_partition();
	fixture_plan_topic(fp, "t", "3,2 1,2 1,2 1,2", 1000);
	step_to_the_end();
	assert_finds(run_unmet(run, facts.cl), "goal-missed", "and has 1 more");
}

/* The run was taken over and has ended. Its rate on broker 4 is back after each removal. */
static int count_removals(const char *throttled_replicas)
{
	int n = 0;

	drain_one_partition();
	*array_push(run->rates, run->n_rates, run->cap_rates) = (struct run_rate){
		.broker = 4, .setting = THROTTLE_FOLLOWER_RATE, .values = { 19997 }
	};
	fixture_plan_apply(fp);
	fixture_znode(fp->fx, "/config/brokers/4",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"19997\"}}");
	fixture_znode(fp->fx, "/config/topics/t",
		arena_printf(ar,
			"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"%"
			"s\"}}",
			throttled_replicas));
	run->unanswered_at = fixture_now(fp->fx);
	for (int i = 0; i < 60; i++) {
		fp->fx->at += 1000;
		set_time();
		struct command *cm = driver_step(driver, &facts);

		if (!cm)
			continue;
		n++;
		cm->items[0].state = ITEM_DONE;
		driver_sent(driver, &facts, cm, 0, NULL);
		command_free(&cm);
	}
	return n;
}

static void an_ended_run_leaves_its_rate_to_a_run_that_sets_it_again(void **state)
{
	assert_in_range(count_removals("1:4"), 1, 3);
}

static void an_ended_run_keeps_removing_a_rate_that_no_copy_uses(void **state)
{
	assert_true(count_removals("") > 3);
}

static void a_run_can_be_closed_when_its_move_cannot_be_cancelled(void **state)
{
	const struct run_order close = { .verb = ORDER_CLOSE };

	entry(0, 4, 2, NULL);
	run = run_new(plan, facts.cl, &(struct run_settings){ 0 }, facts.now);
	driver = driver_new(run);
	answer_next_request(ITEM_DONE);
	start_foreign_move();
	assert_false(driver_order(driver, &facts, &close, NULL));
	fixture_plan_broker(fp, 1)->is_down = fixture_plan_broker(fp, 2)->is_down = true;
	step_to_the_end();
	assert_true(driver_order(driver, &facts, &close, NULL));
	step_to_the_end();
	assert_true(run->ended_at.ms != 0);
	assert_non_null(strstr(run->parts[0].error, "without a throttle"));
}

static void a_cancel_names_the_partial_copy_on_a_broker_that_is_down(void **state)
{
	drain_one_partition();
	fixture_plan_broker(fp, 3)->is_down = true;
	fixture_plan_apply(fp);
	run->parts[0].state = PART_CANCELLED;
	assert_string_equal(kinds(run_unmet(run, facts.cl)), "");
	run->parts[0].sent_at = facts.now;
	assert_finds(run_unmet(run, facts.cl), "leftover-replica", "Broker 3 is down");
}

static void the_transcript_says_how_a_blocker_of_an_earlier_process_has_ended(void **state)
{
	drain_one_partition();
	run_note(run, facts.now, SEVERITY_WARNING, "Broker 3 is down. Start it.")->kind =
		NOTE_BLOCKED;
	driver_free(&driver);
	driver = driver_new(run);
	step_to_the_end();
	assert_string_equal(run->notes[2].text, "Warning resolved: \"Broker 3 is down.\"");
}

static void the_comparison_sees_order_dirs_and_moves(void **state)
{
	fixture_plan_partition(fp, "t", 2)->future = 2;
	start_foreign_move();
	assert_int_equal(run_compare(entry(0, 4, 2, NULL), facts.cl, ar).state, PART_COPYING);
	assert_int_equal(run_compare(entry(0, 3, 2, NULL), facts.cl, ar).state, PART_FAILED);
	assert_int_equal(run_compare(entry(1, 1, 2, "/d1"), facts.cl, ar).state, PART_DONE);
	assert_int_equal(run_compare(entry(1, 1, 2, "/d2"), facts.cl, ar).state, PART_FAILED);
	assert_int_equal(run_compare(entry(1, 2, 1, NULL), facts.cl, ar).state, PART_FAILED);
	assert_int_equal(run_compare(entry(2, 1, 2, "/d2"), facts.cl, ar).state, PART_COPYING);
	assert_int_equal(run_compare(entry(9, 1, 2, NULL), facts.cl, ar).state, PART_FAILED);
}

static void without_a_list_of_moves_extra_replicas_are_no_verdict(void **state)
{
	struct fixture *fx = fixture_new();

	fixture_said(fx, "lives 1 2 3\nsays t 0 leader=1 replicas=3,2,1 isr=1,2\nmetadata 1 all\n");
	const struct cluster *cl = fixture_cluster(fx);

	assert_int_equal(run_compare(entry(0, 3, 2, NULL), cl, ar).state, PART_UNKNOWN);
	assert_int_equal(run_compare(entry(0, 4, 2, NULL), cl, ar).state, PART_FAILED);
	fixture_free(&fx);
}

/* With `blocker`, expects that the next step sends nothing. With NULL, expects a request. */
static void assert_step(const char *blocker)
{
	struct command *cm;
	const char *text;
	bool is_sent;

	fixture_plan_apply(fp);
	set_time();
	cm = driver_step(driver, &facts);
	is_sent = cm != NULL;
	command_free(&cm);
	text = driver_status(driver)->blocker ? driver_status(driver)->blocker : "";
	if (blocker ? is_sent || !strstr(text, blocker) : !is_sent)
		fail_msg("expected %s, got %s%s", blocker ? blocker : "a request",
			is_sent ? "a request. " : "", text);
}

static void continue_run(void)
{
	assert_true(
		driver_order(driver, &facts, &(struct run_order){ .verb = ORDER_CONTINUE }, NULL));
}

/* The run copies t:0 to /d1 of broker 3, and fills 1 % of it. It doesn't need broker 4. */
static void make_paused_run(int64_t percent_full)
{
	fixture_plan_dirs(fp, 2, 100000);
	fixture_plan_topic(fp, "filler", "3", percent_full * 1000);
	fixture_plan_apply(fp);
	entry(0, 1, 3, "/d1");
	run = run_new(plan, facts.cl, &(struct run_settings){ 0 }, facts.now);
	run->mode = RUN_PAUSED;
	driver = driver_new(run);
	assert_step("The run is paused");
}

/* Lets 20 s pass in which brokers answer with `lines`. True: the run reassigns a partition. */
static bool reassigns_within_20_s(struct fixture *fx, const char *lines)
{
	bool reassigns = false;

	for (int i = 0; !reassigns && i < 20; i++) {
		fx->at += 1000;
		fixture_said(fx, lines);
		facts.mono.ms = fx->at + 1;
		facts.now = fixture_now(fx);
		model_set_clock(fx->md, facts.mono);
		struct command *cm = driver_step(driver, &facts);

		reassigns = cm && cm->ops == &command_reassign_partitions;
		command_free(&cm);
	}
	return reassigns;
}

#define POLLED(replicas, topics) \
	"link 1 up\nreassigning 1\nlives 1 2 3\nsays t 0 leader=1 isr=1,2 replicas=" replicas \
	"\nmetadata 1 " topics " controller=1\ntopic-config t min.insync.replicas=1\n"

static void a_start_waits_for_all_topics_but_a_cancel_does_not(void **state)
{
	const char *moving =
		"reassigns t 0 replicas=1,3,2 adding=3 removing=2\n" POLLED("1,3,2", "some");
	struct fixture *fx = fixture_new();

	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, POLLED("1,2", "all"));
	facts.cl = fixture_cluster(fx);
	entry(0, 1, 3, NULL);
	run = run_new(plan, facts.cl, &(struct run_settings){ 0 }, facts.now);
	driver = driver_new(run);
	fx->at += 10000;
	assert_false(reassigns_within_20_s(fx, POLLED("1,2", "some")));
	assert_true(reassigns_within_20_s(fx, POLLED("1,2", "all")));
	driver_free(&driver);
	run_free(&run);

	fx->at += 10000;
	fixture_said(fx, moving);
	run = run_new_cancel(NULL, facts.cl, facts.now);
	driver = driver_new(run);
	assert_true(reassigns_within_20_s(fx, moving));
	fixture_free(&fx);
}

static void the_end_of_a_pause_overrides_no_gate(void **state)
{
	make_paused_run(10);
	fixture_plan_broker(fp, 4)->is_down = true;
	assert_step("The run is paused");
	continue_run();
	assert_step("Broker 4 is down");
	continue_run();
	assert_step(NULL);
}

static void a_resumed_run_waits_for_its_target_unless_it_is_continued(void **state)
{
	make_paused_run(10);
	run->mode = RUN_ACTIVE;
	fixture_plan_broker(fp, 3)->is_down = true;
	driver_free(&driver);
	driver = driver_new(run);
	assert_step("Broker 3 is down. The run waits");
	assert_int_equal(run->parts->state, PART_WAITING);
	driver_free(&driver);
	driver = driver_new(run);
	continue_run();
	assert_step("");
	assert_int_equal(run->parts->state, PART_FAILED);
}

static void a_request_in_flight_names_its_silent_broker(void **state)
{
	struct command *cm;

	make_paused_run(10);
	continue_run();
	cm = driver_step(driver, &facts);
	cm->items[0].state = ITEM_SENT;
	assert_false(driver_await(driver, &facts, cm));
	fixture_said(fp->fx, "link 1 up\nlink 3 failed\n");
	assert_true(driver_await(driver, &facts, cm));
	assert_true(str_starts(driver_status(driver)->blocker, "Broker 3 doesn't answer"));
	command_free(&cm);
}

static void continuing_without_a_broker_keeps_the_fill_limit(void **state)
{
	make_paused_run(90);
	continue_run();
	assert_step("more than 85 % full");
	fixture_plan_broker(fp, 4)->is_down = true;
	assert_step("Broker 4 is down");
	continue_run();
	assert_step("more than 85 % full");
	continue_run();
	assert_step(NULL);
}

static void continuing_accepts_only_the_partitions_that_are_under_replicated_now(void **state)
{
	make_paused_run(10);
	continue_run();
	fixture_plan_partition(fp, "t", 1)->out_of_sync = 1 << 1;
	assert_step("t:1 is now under-replicated");
	continue_run();
	fixture_plan_partition(fp, "t", 2)->out_of_sync = 1 << 1;
	assert_step("t:2 is now under-replicated");
	continue_run();
	assert_step(NULL);
}

static void continuing_never_fills_a_log_dir_to_95_percent(void **state)
{
	make_paused_run(94);
	for (int i = 0; i < 3; i++) {
		continue_run();
		assert_step("would fill /d1 of broker 3 to 95 %");
	}
}

/* Two copies of 1 % each go to the log dirs of broker 3, whose volumes are 93 % full. */
static size_t count_started_copies(bool has_one_volume)
{
	struct run_settings settings = { .plan.fill_percent = 94 };

	fixture_plan_dirs(fp, 2, 100000);
	fixture_plan_topic(fp, "filler", "3/d1 3/d2", 93500);
	fixture_plan_apply(fp);
	struct disks *ds = cluster_broker_find(facts.cl, 3)->disks;

	ds->dirs[0].volume = ds->dirs[1].volume = has_one_volume;
	entry(0, 1, 3, "/d1");
	entry(2, 1, 3, "/d2");
	run = run_new(plan, facts.cl, &settings, facts.now);
	driver = driver_new(run);
	set_time();
	struct command *cm = driver_step(driver, &facts);
	size_t n = cm ? cm->n_items : 0;

	command_free(&cm);
	return n;
}

static void copies_into_one_volume_count_together(void **state)
{
	assert_int_equal(count_started_copies(true), 1);
}

static void copies_into_separate_disks_count_apart(void **state)
{
	assert_int_equal(count_started_copies(false), 2);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void a_partition_fails_if_its_target_reports_an_old_copy_later(void **state)
{
	make_paused_run(1);
	fixture_plan_partition(fp, "t", 0)->orphan_on = 3;
	fixture_plan_apply(fp);
	continue_run();
	command_free(&(struct command *){ driver_step(driver, &facts) });
	assert_int_equal(run->parts[0].state, PART_FAILED);
	assert_non_null(strstr(run->parts[0].error, "can expose data"));
}

static void an_old_copy_that_the_check_accepted_stops_no_partition(void **state)
{
	fixture_plan_partition(fp, "t", 0)->orphan_on = 3;
	make_paused_run(1);
	continue_run();
	assert_step(NULL);
}

static void a_cancel_that_stops_producers_says_so(void **state)
{
	fixture_znode(fp->fx, "/config/topics/t",
		"{\"version\":1,\"config\":{\"min.insync.replicas\":\"2\"}}");
	start_foreign_move();
	assert_string_equal(kinds(run_check_cancel(NULL, &facts)), "order-unknown");
	fixture_plan_broker(fp, 1)->is_down = true;
	fixture_plan_apply(fp);
	assert_non_null(strstr(kinds(run_check_cancel(NULL, &facts)), "below-min-isr"));
}

static void raise_min_isr(void)
{
	fixture_znode(fp->fx, "/config/topics/t",
		"{\"version\":1,\"config\":{\"min.insync.replicas\":\"3\"}}");
}

static void a_cancel_is_judged_by_the_list_that_it_leaves(void **state)
{
	raise_min_isr();
	start_foreign_move();
	assert_string_equal(kinds(run_check_cancel(NULL, &facts)), "ends-outage order-unknown");
	fixture_plan_broker(fp, 2)->version = "3.6";
	fixture_plan_apply(fp);
	assert_finds(run_check_cancel(NULL, &facts), "below-min-isr", "acks=all stay stopped");
}

/* Through its file, after min.insync.replicas has risen above the replication factor. */
static enum part_state resume_with(const char *accept, bool refuses_outages)
{
	struct strbuf file;

	entry(0, 1, 3, NULL);
	run = run_new(plan, facts.cl, &(struct run_settings){ .plan.accept = accept }, facts.now);
	assert_true(run->refuses_outages);
	run->refuses_outages = refuses_outages;
	strbuf_init(&file);
	run_write(run, &file);
	run_free(&run);
	run = run_read(file.s, file.len, NULL);
	strbuf_fini(&file);
	driver = driver_new(run);
	raise_min_isr();
	set_time();
	command_free(&(struct command *){ driver_step(driver, &facts) });
	return run->parts[0].state;
}

static void a_run_starts_no_outage_that_was_not_accepted(void **state)
{
	assert_int_equal(resume_with("other", true), PART_FAILED);
	assert_non_null(strstr(run->parts[0].error, "would stop producers"));
}

static void a_resumed_run_knows_what_was_accepted(void **state)
{
	assert_int_equal(resume_with("t", true), PART_SUBMITTED);
}

static void an_older_run_continues_and_reports_the_outage(void **state)
{
	size_t n_warnings = 0;

	assert_int_equal(resume_with(NULL, false), PART_SUBMITTED);
	for (size_t i = 0; i < run->n_notes; i++)
		n_warnings += str_starts(run->notes[i].text, "t:0 stops its clients");
	assert_int_equal(n_warnings, 1);
}

static void follow_a_copy(const char *accept)
{
	entry(0, 4, 2, NULL);
	run = run_new(plan, facts.cl, &(struct run_settings){ .plan.accept = accept }, facts.now);
	driver = driver_new(run);
	start_foreign_move();
	step_to_the_end();
}

static void a_run_cancels_a_copy_that_begins_to_stop_clients(void **state)
{
	follow_a_copy(NULL);
	raise_min_isr();
	command_free(&(struct command *){ driver_step(driver, &facts) });
	assert_true(run->parts[0].is_cancelling);
}

static void a_copy_goes_on_if_its_cancel_would_not_help(void **state)
{
	follow_a_copy(NULL);
	fixture_plan_broker(fp, 1)->is_down = true;
	fixture_plan_apply(fp);
	raise_min_isr();
	command_free(&(struct command *){ driver_step(driver, &facts) });
	assert_false(run->parts[0].is_cancelling);
}

static void an_accepted_outage_during_a_copy_is_only_reported(void **state)
{
	follow_a_copy("t");
	size_t n_before = run->n_notes;

	raise_min_isr();
	step_to_the_end();
	assert_int_equal(run->n_notes, n_before + 1);
	assert_true(str_starts(run->notes[n_before].text, "t:0 stops its clients"));
}

static void a_throttle_without_waiting_is_a_warning(void **state)
{
	make_run((struct run_settings){ .no_wait = true, .plan.throttle = 1000000 });
	assert_string_equal(start_kinds(false), "throttle-unwatched");
}

static void an_undo_leaves_out_a_recreated_topic(void **state)
{
	const struct replica_name left = { "t", 0, 2 };

	entry(0, 1, 3, NULL);
	run = run_new(plan, facts.cl, &(struct run_settings){ 0 }, facts.now);
	run->parts[0].state = PART_DONE;
	assert_true(run_saw_replica(run, left, &facts.cl->topics[0]->identity));
	assert_false(
		run_saw_replica(run, (struct replica_name){ "t", 0, 4 }, &run->parts[0].identity));
	run->parts[0].identity.czxid++;
	assert_false(run_saw_replica(run, left, &facts.cl->topics[0]->identity));
	assert_string_equal(kinds(run_inverse(run, facts.cl)), "left-out");
}

static void each_goal_is_checked_at_the_end(void **state)
{
	static const struct {
		const char *goal, *result;
		bool is_missed;
	} cases[] = {
		{ "demote 1", "Broker 1 leads 2 partitions. Plan again.", true },
		{ "demote 1 --topic u",
			"Broker 1 leads 2 partitions, 2 that the plan didn't include.", false },
		{ "to 2,3 --topic t", "Topic t has 2 replicas outside brokers 2, 3. Plan again.",
			true },
		{ "replace-lost", "The cluster has no lost replica.", false },
		{ "free 1:/d1=1kB",
			"The run moved 1 replica (1.0 KiB) out of log dir /d1 of broker 1.",
			false },
		{ "spread-leaders --topic t",
			"Each broker has 0 to 2 preferred leaders of topic t.", false },
		{ "rebalance --exclude-brokers 2 and --demote 2", "Broker 2 leads no partition.",
			false },
	};

	drain_one_partition();
	step_to_the_end();
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		run->goal = plan_goal_read(cases[i].goal, run->ar);
		assert_string_equal(goal_result(run, facts.cl), cases[i].result);
		assert_int_equal(run->is_goal_missed, cases[i].is_missed);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_sample_is_written_as_it_was_read),
		TEST(a_file_that_is_cut_anywhere_is_refused),
		TEST(a_plan_is_not_called_a_damaged_run),
		TEST(damage_is_named),
		TEST(only_targets_of_one_leader_share_its_rate),
		TEST(the_largest_throttle_does_not_overflow),
		TEST(many_leaders_allow_the_whole_rate_unless_it_is_final),
		TEST(a_copy_that_may_end_unseen_leaves_its_share_to_the_other_leaders),
		TEST(a_copy_counts_against_its_leader_and_the_next_one),
		TEST(a_larger_backlog_gets_up_to_twice_the_share),
		TEST(a_rate_allows_the_fetches_of_two_seconds_but_always_one_copy),
		TEST(writes_use_at_most_a_quarter_of_a_rate),
		TEST(a_run_has_what_changes_and_undoes_what_moved),
		TEST(a_full_transcript_keeps_its_beginning_and_end),
		TEST(the_check_before_a_start_names_each_obstacle),
		TEST(a_rate_of_other_moves_is_a_warning),
		TEST(a_cancel_is_refused_only_without_a_live_original),
		TEST(a_cancel_says_when_it_stops_producers_or_risks_data),
		TEST(a_cancel_is_refused_while_the_topic_is_queued_for_deletion),
		TEST(a_cancelled_move_between_log_dirs_leaves_retention_off),
		TEST(a_move_out_of_a_cordoned_log_dir_cannot_be_cancelled),
		TEST(a_drain_of_some_partitions_meets_its_goal),
		TEST(a_partition_that_the_check_has_not_announced_misses_the_goal),
		TEST(a_cancel_names_the_partial_copy_on_a_broker_that_is_down),
		TEST(an_ended_run_leaves_its_rate_to_a_run_that_sets_it_again),
		TEST(an_ended_run_keeps_removing_a_rate_that_no_copy_uses),
		TEST(a_run_can_be_closed_when_its_move_cannot_be_cancelled),
		TEST(the_transcript_says_how_a_blocker_of_an_earlier_process_has_ended),
		TEST(the_comparison_sees_order_dirs_and_moves),
		TEST(without_a_list_of_moves_extra_replicas_are_no_verdict),
		TEST(a_start_waits_for_all_topics_but_a_cancel_does_not),
		TEST(the_end_of_a_pause_overrides_no_gate),
		TEST(a_resumed_run_waits_for_its_target_unless_it_is_continued),
		TEST(a_request_in_flight_names_its_silent_broker),
		TEST(continuing_without_a_broker_keeps_the_fill_limit),
		TEST(continuing_accepts_only_the_partitions_that_are_under_replicated_now),
		TEST(continuing_never_fills_a_log_dir_to_95_percent),
		TEST(copies_into_one_volume_count_together),
		TEST(copies_into_separate_disks_count_apart),
		TEST(a_partition_fails_if_its_target_reports_an_old_copy_later),
		TEST(an_old_copy_that_the_check_accepted_stops_no_partition),
		TEST(a_cancel_that_stops_producers_says_so),
		TEST(a_cancel_is_judged_by_the_list_that_it_leaves),
		TEST(a_run_starts_no_outage_that_was_not_accepted),
		TEST(a_resumed_run_knows_what_was_accepted),
		TEST(an_older_run_continues_and_reports_the_outage),
		TEST(a_run_cancels_a_copy_that_begins_to_stop_clients),
		TEST(a_copy_goes_on_if_its_cancel_would_not_help),
		TEST(an_accepted_outage_during_a_copy_is_only_reported),
		TEST(a_throttle_without_waiting_is_a_warning),
		TEST(an_undo_leaves_out_a_recreated_topic),
		TEST(each_goal_is_checked_at_the_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
