/* SPDX-License-Identifier: Apache-2.0 */
/* What a round queries, and what it makes of incomplete or odd answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/groups/readers.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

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

static const struct consumer_group *found(void)
{
	return flow_find(fl, "billing");
}

static void fall_behind(int seconds)
{
	billing->n_members = billing->commit_every_s = 0;
	flow_pass(fl, seconds);
}

static void a_cluster_without_groups_is_known_to_have_none(void **unused)
{
	fl->n_groups = 0;
	assert_null(traffic_why_incomplete(flow_round(fl)));
	assert_int_equal(fl->n_subjects[TRAFFIC_COMMITS], 0);
}

static void groups_on_one_topic_share_its_requests(void **unused)
{
	flow_group(fl, "audit");
	flow_pass(fl, 5);
	flow_round(fl);
	assert_int_equal(fl->n_subjects[TRAFFIC_STARTS], FLOW_PARTITIONS);
	assert_int_equal(fl->n_subjects[TRAFFIC_BY_TIME], 0);
}

static void a_group_without_lag_takes_three_round_trips(void **unused)
{
	flow_pass(fl, 5);
	flow_round(fl);
	assert_int_equal(fl->n_trips, 3);
}

static void the_first_tails_begin_right_after_the_commits(void **unused)
{
	fall_behind(1000);
	flow_round(fl);
	assert_int_equal(fl->trips_before_tails, 2);
	flow_round(fl);
	assert_int_equal(fl->trips_before_tails, 0);
}

static void no_tail_is_read_while_its_topic_is_being_deleted(void **unused)
{
	fall_behind(1000);
	fixture_children(fl->fx, "/admin/delete_topics", (const char *[]){ OFFSETS_TOPIC, NULL });
	flow_round(fl);
	assert_int_equal(fl->trips_before_tails, 0);
}

static void an_age_in_the_middle_of_a_log_takes_six_more_round_trips(void **unused)
{
	flow_pass(fl, 2000);
	fall_behind(1000);
	flow_round(fl);
	assert_int_equal(fl->n_trips, 3 + 6);
}

static void the_records_of_a_stopped_group_wait_for_no_age(void **unused)
{
	fl->need.facts |= NEED_STANDSTILLS;
	fl->need.group = "billing";
	fall_behind(1000);
	flow_round(fl);
	assert_int_equal(fl->trips_before_records, 3);
}

static void the_records_of_a_running_group_wait_for_its_age(void **unused)
{
	fl->need.facts |= NEED_STANDSTILLS;
	fl->need.group = "billing";
	billing->stuck = 0;
	flow_pass(fl, 1000);
	flow_round(fl);
	assert_int_equal(fl->trips_before_records, 5);
}

static void ages_and_tails_are_read_once(void **unused)
{
	fall_behind(1000);
	flow_watch(fl, 10);
	size_t n_searches = fl->n_subjects[TRAFFIC_BY_TIME];

	flow_watch(fl, 300);
	assert_in_range(n_searches, 1, 3 * FLOW_PARTITIONS);
	assert_int_equal(fl->n_subjects[TRAFFIC_BY_TIME], n_searches);
	assert_int_equal(fl->n_subjects[TRAFFIC_PAST], 1);
}

static void one_round_finds_the_age_of_unread_records_to_a_tenth(void **unused)
{
	for (int age_s = 20; age_s < 4000; age_s *= 3) {
		tear_down(NULL);
		set_up(NULL);
		flow_pass(fl, 2000);
		fall_behind(age_s);
		flow_round(fl);
		assert_in_range(
			found()->sum.behind / 1000, age_s - age_s / 10 - 2, age_s + age_s / 10 + 2);
	}
}

static void records_from_the_future_make_the_age_unknown_and_not_zero(void **unused)
{
	fl->clock_ahead = 3000000;
	flow_pass(fl, 5);
	fl->clock_ahead = 0;
	flow_pass(fl, 100);
	fall_behind(600);
	flow_round(fl);
	assert_int_equal(found()->sum.behind, -1);
}

static void a_partition_twice_in_one_answer_counts_once(void **unused)
{
	billing->is_listed_twice = true;
	flow_pass(fl, 7);
	flow_round(fl);
	flow_round(fl);
	assert_int_equal(found()->n_parts, FLOW_PARTITIONS);
	assert_int_equal(found()->sum.lag, 600);
}

static void an_offset_beyond_the_end_has_no_lag(void **unused)
{
	fall_behind(1);
	billing->committed[0] = INT64_MAX;
	flow_round(fl);
	assert_int_equal(found()->parts[0].lag, 0);
	assert_int_equal(found()->sum.lag, 200);
}

static void a_recreated_topic_has_no_negative_rate(void **unused)
{
	flow_watch(fl, 60);
	memset(fl->end, 0, sizeof(fl->end));
	memset(billing->position, 0, sizeof(billing->position));
	flow_watch(fl, 30);
	assert_int_equal(log_rate(found()->parts[0].log, WINDOW_MINUTES), 100);
	assert_int_equal(billing->seen, 1u << GROUP_UNKNOWN | 1u << GROUP_OK);
}

static void a_partition_without_a_leader_leaves_the_others_known(void **unused)
{
	flow_leaders(fl, -1, 1);
	fall_behind(1);
	flow_round(fl);
	assert_int_equal(found()->sum.n_unknown, 1);
	assert_int_equal(found()->sum.lag, 200);
	assert_string_equal(log_failure(fixture_cluster(fl->fx), found()->parts[1].log),
		"the partition has no leader");
}

static void a_group_whose_coordinator_is_down_stays_and_says_so(void **unused)
{
	flow_watch(fl, 30);
	flow_leaders(fl, 2, -1);
	flow_watch(fl, 100);
	assert_string_equal(found()->failure, "its coordinator is down");
	assert_int_equal(group_state_of(found()), GROUP_BLOCKED);
	assert_string_equal(traffic_why_incomplete(flow_round(fl)),
		"1 partition of __consumer_offsets has no leader");
}

static void a_silent_coordinator_is_named_and_gets_no_more_steps(void **unused)
{
	flow_round(fl);
	fl->silent_broker = 1;
	assert_string_equal(
		traffic_why_incomplete(flow_round(fl)), "broker 1: no answer within 5s");
	assert_string_equal(found()->failure, "broker 1: no answer within 5s");
	assert_int_equal(fl->n_subjects[TRAFFIC_COMMITS], 1);
}

static void a_loading_coordinator_asks_for_another_round(void **unused)
{
	billing->error = 14;
	assert_true(flow_round(fl)->is_loading);
	assert_string_equal(found()->failure, "the coordinator is loading its groups");
	billing->error = 0;
	assert_false(flow_round(fl)->is_loading);
	assert_true(found()->is_current);
}

static void a_deleted_group_leaves_with_its_logs(void **unused)
{
	billing->n_members = 0;
	flow_round(fl);
	fl->n_groups = 0;
	assert_int_equal(flow_round(fl)->n_groups, 0);
	assert_null(traffic_log(flow_round(fl), "orders", 0));
}

static void an_empty_list_without_rights_is_not_taken_for_no_groups(void **unused)
{
	fl->hides_groups = true;
	assert_non_null(strstr(traffic_why_incomplete(flow_round(fl)), "no permission"));
}

static void a_limit_keeps_groups_with_members_and_the_opened_one(void **unused)
{
	for (int i = 0; i < 5; i++)
		flow_group(fl, arena_printf(fl->ar, "tmp-%d", i))->n_members = 0;
	fl->limits.groups = 2;
	struct need_list opened = { 0 };

	need_add(&opened, (struct need){ .facts = NEED_LAG, .group = "tmp-3" });
	declarations_take(&fl->declared, "page", &opened);
	assert_int_equal(flow_round(fl)->n_unqueried, 4);
	assert_true(found()->is_current && flow_find(fl, "tmp-3")->is_current);
}

static void a_step_of_the_clock_discards_the_samples(void **unused)
{
	flow_watch(fl, 60);
	model_apply(fl->fx->md,
		event_traffic(TRAFFIC_ROUND_BEGUN, BROKER_NONE, NULL, (mono_ms){ fl->fx->at },
			(wall_ms){ fixture_now(fl->fx).ms + 3600000 }));
	assert_null(found());
	flow_round(fl);
	assert_int_equal(found()->n_samples, 1);
}

/* A real broker stored the first in partition 3 of 8. Masking the sign would give 5. */
static void a_group_belongs_to_the_partition_that_kafka_chooses(void **unused)
{
	SCOPED_STRBUF(lines);

	for (int i = 0; i < 8; i++)
		strbuf_printf(&lines, "says " OFFSETS_TOPIC " %d leader=1 replicas=1 isr=1\n", i);
	fixture_said(
		fl->fx, arena_printf(fl->ar, "lives 1 2\n%smetadata 1 all controller=1", lines.s));
	assert_int_equal(group_home(fixture_cluster(fl->fx), "stopped")->id, 3);
	assert_int_equal(
		group_home(fixture_cluster(fl->fx), "polygenelubricants")->id, 0); /* -2^31 */
	assert_int_equal(group_home(fixture_cluster(fl->fx), "\xf0\x9f\x98\x80")->id, 1772899 % 8);
}

/* ---- the check before a deletion ---- */

static struct appraisal *appraise(const char *topic)
{
	static struct appraisal found_out;
	struct appraisal *ap = &found_out;
	struct strset topics = { 0 };

	*ap = (struct appraisal){ 0 };
	strset_fill(&topics, &topic, 1);
	fl->need.topics = (const char *const *)topics.v;
	fl->need.n_topics = 1;
	wall_ms first_seen = flow_round(fl)->seen;
	uint32_t first = fixture_cluster(fl->fx)->traffic->round;

	flow_watch(fl, 10);
	appraise_readers(ap, fixture_cluster(fl->fx), &topics);
	appraise_writes(ap, fixture_cluster(fl->fx), &topics, first, first_seen);
	fl->need.n_topics = 0;
	strset_fini(&topics);
	return ap;
}

static void the_check_names_the_readers_and_sees_writes(void **unused)
{
	struct appraisal *ap = appraise("orders");

	assert_true(ap->groups_known && ap->writes_known);
	assert_int_equal(ap->n_groups, 1);
	assert_string_equal(ap->groups[0], "billing");
	assert_int_equal(ap->n_active, 1);
	appraisal_fini(ap);
}

static void the_check_sees_that_a_topic_is_quiet(void **unused)
{
	memset(fl->writes_per_s, 0, sizeof(fl->writes_per_s));
	struct appraisal *ap = appraise("orders");

	assert_true(ap->writes_known);
	assert_int_equal(ap->n_active, 0);
	appraisal_fini(ap);
}

static void the_check_reports_writes_although_a_partition_has_no_leader(void **unused)
{
	flow_leaders(fl, -1, 1);
	struct appraisal *ap = appraise("orders");

	assert_int_equal(ap->n_active, 1);
	assert_string_equal(ap->why_writes, "1 partition has no leader");
	appraisal_fini(ap);
}

static void the_check_counts_groups_of_other_topics_without_naming_them(void **unused)
{
	struct appraisal *ap = appraise(OFFSETS_TOPIC);

	assert_int_equal(ap->n_groups, 0);
	assert_int_equal(ap->groups_seen, 1);
	appraisal_fini(ap);
}

static void the_check_knows_no_readers_while_a_coordinator_moves(void **unused)
{
	billing->error = 16;
	struct appraisal *ap = appraise("orders");

	assert_false(ap->groups_known);
	assert_string_equal(ap->why_groups, "the coordinator is moving");
	appraisal_fini(ap);
}

static void a_share_group_without_its_state_topic_is_blocked_and_never_ok(void **unused)
{
	billing->type = "share";
	billing->gets_no_partitions = true;
	billing->subscribed[0] = "orders";
	flow_watch(fl, 20);
	assert_int_equal(found()->sum.n_unknown, FLOW_PARTITIONS);
	assert_int_equal(group_state_of(found()), GROUP_UNKNOWN); /* Kafka may be creating it */
	flow_watch(fl, 400);
	assert_int_equal(billing->seen, 1u << GROUP_UNKNOWN | 1u << GROUP_BLOCKED);
	billing->n_members = 0;
	flow_watch(fl, 30);
	assert_int_equal(group_state_of(found()), GROUP_IDLE);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_cluster_without_groups_is_known_to_have_none),
		TEST(a_share_group_without_its_state_topic_is_blocked_and_never_ok),
		TEST(groups_on_one_topic_share_its_requests),
		TEST(a_group_without_lag_takes_three_round_trips),
		TEST(the_first_tails_begin_right_after_the_commits),
		TEST(no_tail_is_read_while_its_topic_is_being_deleted),
		TEST(an_age_in_the_middle_of_a_log_takes_six_more_round_trips),
		TEST(the_records_of_a_stopped_group_wait_for_no_age),
		TEST(the_records_of_a_running_group_wait_for_its_age),
		TEST(ages_and_tails_are_read_once),
		TEST(one_round_finds_the_age_of_unread_records_to_a_tenth),
		TEST(records_from_the_future_make_the_age_unknown_and_not_zero),
		TEST(a_partition_twice_in_one_answer_counts_once),
		TEST(an_offset_beyond_the_end_has_no_lag),
		TEST(a_recreated_topic_has_no_negative_rate),
		TEST(a_partition_without_a_leader_leaves_the_others_known),
		TEST(a_group_whose_coordinator_is_down_stays_and_says_so),
		TEST(a_silent_coordinator_is_named_and_gets_no_more_steps),
		TEST(a_loading_coordinator_asks_for_another_round),
		TEST(a_deleted_group_leaves_with_its_logs),
		TEST(an_empty_list_without_rights_is_not_taken_for_no_groups),
		TEST(a_limit_keeps_groups_with_members_and_the_opened_one),
		TEST(a_step_of_the_clock_discards_the_samples),
		TEST(a_group_belongs_to_the_partition_that_kafka_chooses),
		TEST(the_check_names_the_readers_and_sees_writes),
		TEST(the_check_sees_that_a_topic_is_quiet),
		TEST(the_check_reports_writes_although_a_partition_has_no_leader),
		TEST(the_check_counts_groups_of_other_topics_without_naming_them),
		TEST(the_check_knows_no_readers_while_a_coordinator_moves),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
