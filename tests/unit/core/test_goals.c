/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that the goals keep, also in clusters with faults. */
#include "goal_world.h"
#include "tests/lib/unit.h"

static void malformed_arguments_are_refused(void **state)
{
	static const char *const lists[] = { "", "1,", ",1", "2-1", "-1", "1,1", "x", "2147483648",
		"1=2" };
	struct goal goal;

	plan = plan_new();
	for (size_t i = 0; i < sizeof(lists) / sizeof(*lists); i++)
		assert_false(goal_parse(&goal, GOAL_DRAIN, lists[i], plan->ar, NULL));
	assert_false(goal_parse(&goal, GOAL_REPLACE, "1", plan->ar, NULL));
	assert_false(goal_parse(&goal, GOAL_REPLACE, "1=2,2=3", plan->ar, NULL));
	assert_false(goal_parse(&goal, GOAL_FACTOR, "0", plan->ar, NULL));
	assert_false(goal_parse(&goal, GOAL_DRAIN_DIR, "1:data", plan->ar, NULL));
}

static void a_plan_records_its_goal_and_origin(void **state)
{
	(void)state;
	given("----", "1,2", 10);
	expect(GOAL_REPLACE, " 1 = 4, 2=3", "t0=4,3");
	assert_string_equal(plan->goal.text, "replace 1=4,2=3");
	assert_int_equal(plan->v[0].n_from, 2);
	assert_int_equal(plan->v[0].from[0], 1);
}

static void a_goal_that_does_not_fit_the_cluster_is_an_error(void **state)
{
	(void)state;
	given("---", "1,2", 10);
	expect(GOAL_DRAIN, "9", "error:unknown-broker");
	expect(GOAL_FACTOR, "4", "error:cannot-place");
	expect(GOAL_DRAIN_DIR, "1:/d9", "error:unknown-dir");
	expect(GOAL_DRAIN_DIR, "1: //d1/ ", "error:cannot-place");
	expect(GOAL_DRAIN_DIR, "1:/d1", "error:cannot-place");
}

static void no_goal_chooses_a_cordoned_log_dir(void **state)
{
	(void)state;
	given("--", "1 1 1", 10);
	fixture_plan_dirs(fp, 3, 1000);
	fixture_plan_broker(fp, 1)->cordoned_dirs = 1 << 1;
	fixture_plan_broker(fp, 2)->cordoned_dirs = 1 << 0 | 1 << 2;
	expect(GOAL_DRAIN, "1", "t0=2/d2 t1=2/d2 t2=2/d2");
	expect(GOAL_DRAIN_DIR, "1:/d1", "t0=1/d3 t1=1/d3 t2=1/d3");
	make(GOAL_BALANCE_DIRS, "1");
	assert_int_equal(plan->n, 1);
	assert_string_equal(plan_dir(&plan->v[0], 0), "/d3");
	fixture_plan_broker(fp, 1)->cordoned_dirs = 1 << 1 | 1 << 2;
	expect(GOAL_DRAIN_DIR, "1:/d1", "error:dir-cordoned");
}

static void a_cordoned_broker_only_loses_replicas(void **state)
{
	(void)state;
	given("----", "1,2 2,3", 10);
	fixture_plan_broker(fp, 3)->cordoned_dirs = 1;
	expect(GOAL_DRAIN, "1", "t0=4,2");
	expect(GOAL_REPLACE, "1=3", "error:broker-cordoned");
	expect(GOAL_ADD, "3", "error:broker-cordoned");
	expect(GOAL_FACTOR, "1", "t0=1 t1=2");
	expect(GOAL_SPREAD_LEADERS, NULL, "warning:left-out info:nothing-to-do");
	fixture_plan_broker(fp, 4)->cordoned_dirs = 1;
	expect(GOAL_DRAIN, "1", "t0=1,2 error:cannot-place");
}

static void a_goal_that_is_met_is_no_error(void **state)
{
	(void)state;
	given("abc", "1,2", 10);
	expect(GOAL_DRAIN, "3", "info:nothing-to-do");
	expect(GOAL_FIX_RACKS, NULL, "info:nothing-to-do");
	expect(GOAL_BALANCE_DIRS, "1", "info:nothing-to-do");
}

static void brokers_that_are_down_or_have_an_offline_dir_receive_nothing(void **state)
{
	(void)state;
	given("----", "1 4,2", 10);
	fixture_plan_broker(fp, 2)->is_down = true;
	fixture_plan_broker(fp, 3)->n_dirs = 2;
	fixture_plan_broker(fp, 3)->offline_dirs = 1;
	expect(GOAL_DRAIN, "1", "t0=4");
	expect(GOAL_REPLACE, "1=2", "error:broker-down");
	expect(GOAL_ADD, "3", "error:new-replica-blocked");
	expect(GOAL_DRAIN_DIR, "3:/d1", "error:dir-move-blocked");
	expect(GOAL_DRAIN, "4", "t1=1,2");
	expect(GOAL_DRAIN, "1,2", "t0=4 t1=4,2 error:cannot-place");
}

static void a_dead_broker_is_drained_with_its_leaderless_partitions(void **state)
{
	(void)state;
	given("---", "1,2 1", 10);
	fixture_plan_broker(fp, 1)->is_down = true;
	expect(GOAL_DRAIN, "1", "t0=3,2 t1=2 warning:planned-by-count");
}

static void rack_spread_comes_before_balance(void **state)
{
	(void)state;
	given("abab", "1,2 3 3", 10);
	expect(GOAL_DRAIN, "1", "t0=2,3");
	fixture_plan_broker(fp, 4)->rack = NULL;
	expect(GOAL_DRAIN, "1", "t0=2,4 warning:rack-unknown");
}

static void a_dir_that_reports_an_error_is_not_called_full(void **state)
{
	(void)state;
	given("--", "1", 10);
	fixture_plan_broker(fp, 2)->dir_error = -1;
	expect(GOAL_DRAIN, "1", "t0=1 error:cannot-place");
	assert_non_null(strstr(plan->findings[0].text, "broker 2 reports an error"));
	assert_null(strstr(plan->findings[0].text, "full"));
}

static void tight_disks_are_packed_where_largest_first_fails(void **state)
{
	(void)state;
	given("--", "1 1 1 1 1 1", 255);
	fixture_plan_dirs(fp, 2, 1000);
	partition(0)->bytes = 425;
	partition(1)->bytes = 340;
	partition(5)->bytes = 170;
	make(GOAL_DRAIN, "1");
	assert_int_equal(plan->n_findings, 0);
	partition(5)->bytes++;
	make(GOAL_DRAIN, "1");
	assert_int_equal(plan->n_findings, 1);
	assert_non_null(strstr(plan->findings[0].text, "more than 85 % full"));
}

static void the_only_packing_may_be_an_uneven_one(void **state)
{
	static const int64_t sizes[] = { 41, 3, 3, 37, 7, 55, 37, 110, 171, 290 };
	static const int64_t rooms[] = { 45, 92, 58 };

	given("----", "1 1 1 1 1 1 1 2 3 4", 1);
	for (int i = 0; i < 10; i++)
		partition(i)->bytes = sizes[i] * 8500;
	for (int i = 0; i < 3; i++)
		fixture_plan_broker(fp, i + 2)->volume[0] = (sizes[7 + i] + rooms[i]) * 10000;
	make(GOAL_DRAIN, "1");
	assert_int_equal(plan->n_findings, 0);
}

static void a_long_topic_name_gets_no_dir(void **state)
{
	char name[240] = "";

	(void)state;
	given("--", "2", 10);
	fixture_plan_dirs(fp, 2, 0);
	fixture_plan_topic(fp, memset(name, 'x', sizeof(name) - 1), "1", 10);
	expect(GOAL_DRAIN, "1", "x0=2");
	expect(GOAL_DRAIN_DIR, "1:/d1", "x0=1 error:cannot-place");
}

static void a_drain_reports_all_that_it_leaves_out(void **state)
{
	(void)state;
	given("---", "2,1", 10);
	partition(0)->adding = 1;
	partition(0)->removing = 2;
	expect(GOAL_DRAIN, "1", "warning:left-out info:nothing-to-do");
	fixture_plan_topic(fp, "u", "3", 10);
	fixture_plan_apply(fp);
	fixture_children(fp->fx, "/admin/delete_topics", (const char *[]){ "u", NULL });
	expect(GOAL_DRAIN, "3", "warning:left-out info:nothing-to-do");
	expect(GOAL_DRAIN, "2", "t0=1"); /* which the check refuses while the partition moves */
}

static void only_selected_topics_move(void **state)
{
	(void)state;
	given("--", "1", 10);
	fixture_plan_topic(fp, "u", "1", 10);
	strset_fill(&selection, (const char *[]){ "u" }, 1);
	expect(GOAL_DRAIN, "1", "u0=2 info:not-selected");
	expect(GOAL_ADD, "2", "u0=2");
	expect(GOAL_FACTOR, "2", "u0=1,2");
}

static void a_replica_that_the_replacement_has_goes_elsewhere(void **state)
{
	(void)state;
	given("---", "1,3 2,1", 10);
	expect(GOAL_REPLACE, "1=3", "t0=2,3 t1=2,3 warning:replacement-has-replica");
}

static void a_smaller_factor_drops_dead_and_lagging_replicas_first(void **state)
{
	(void)state;
	given("abca", "4,1,2 1,2,3", 10);
	fixture_plan_broker(fp, 4)->is_down = true;
	partition(1)->out_of_sync = 2;
	expect(GOAL_FACTOR, "2", "t0=1,2 t1=1,3");
}

static void a_drain_with_a_factor_shortens_only_the_drained_lists(void **state)
{
	given("----", "3,1,2 1,2,4 3", 10);
	expect(GOAL_DRAIN, "3 --replication-factor 2", "t0=1,2 t2=4");
	assert_string_equal(plan->goal.text, "drain 3 --replication-factor 2");
}

static void a_drain_suggests_a_factor_only_if_too_few_brokers_remain(void **state)
{
	given("----", "1,2,3 4", 10);
	make(GOAL_DRAIN, "3,4");
	assert_non_null(strstr(plan->findings[0].text, "--replication-factor 2"));
	fixture_plan_broker(fp, 4)->is_down = true;
	make(GOAL_DRAIN, "3");
	assert_non_null(strstr(plan->findings[0].text, "Add or repair a broker"));
}

static void a_drain_keeps_an_in_sync_replica(void **state)
{
	given("--", "1,2", 10);
	partition(0)->out_of_sync = 2;
	expect(GOAL_DRAIN, "1 --replication-factor 1", "t0=2 error:isr-dropped");
}

static void limits_decide_among_healthy_replicas(void **state)
{
	given("---", "3,1,2 1,2,3", 10);
	partition(1)->out_of_sync = 2;
	expect(GOAL_FACTOR, "2 --to 1,2", "t0=1,2 t1=1,3");
}

static void a_smaller_factor_keeps_the_last_member_of_the_isr(void **state)
{
	(void)state;
	given("--", "1,2", 10);
	fixture_plan_broker(fp, 2)->is_down = true;
	fixture_plan_apply(fp);
	fixture_znode(fp->fx, "/brokers/topics/t/partitions/0/state",
		"{\"version\":1,\"controller_epoch\":1,\"leader\":-1,\"leader_epoch\":9,\"isr\":[2]"
		"}");
	expect(GOAL_FACTOR, "1", "t0=2");
}

static void racks_are_fixed_only_where_another_rack_has_room(void **state)
{
	(void)state;
	given("aab", "1,2 1,2,3", 50);
	expect(GOAL_FIX_RACKS, "", "t0=1,3");
	fixture_plan_broker(fp, 3)->volume[0] = 100;
	expect(GOAL_FIX_RACKS, "", "warning:racks-not-fixed info:nothing-to-do");
}

static void dir_moves_on_two_brokers_share_an_entry(void **state)
{
	(void)state;
	given("--", "1,2 1,2", 100);
	fixture_plan_dirs(fp, 2, 0);
	partition(0)->bytes = 101;
	expect(GOAL_BALANCE_DIRS, "2,1", "t1=1/d2,2/d2");
}

static void absurd_sizes_count_as_unknown(void **state)
{
	(void)state;
	given("--", "1 1", INT64_MAX / 4);
	expect(GOAL_DRAIN, "1", "t0=2 t1=2 warning:planned-by-count");
}

static void optional_moves_leave_partitions_with_a_dead_replica_alone(void **state)
{
	(void)state;
	given("---", "1,2 1,2", 10);
	fixture_plan_broker(fp, 2)->is_down = true;
	make(GOAL_ADD, "3");
	assert_int_equal(plan->n, 0);
	assert_non_null(strstr(plan->findings[0].text, "2 partitions with a replica on"));
}

static void a_broker_with_unknown_disks_is_the_last_choice(void **state)
{
	(void)state;
	given("---", "1 2 2 1,2", 10);
	fixture_plan_broker(fp, 3)->n_dirs = 0;
	expect(GOAL_DRAIN, "1", "t0=2 t3=3,2");
	make(GOAL_ADD, "1");
	assert_int_equal(plan->n, 0);
}

static void an_unknown_rack_is_not_called_missing(void **state)
{
	(void)state;
	given("-", "1", 10);
	fixture_plan_apply(fp);
	fixture_children(fp->fx, "/brokers/ids", (const char *[]){ "1", "2", NULL });
	fixture_unreadable(fp->fx, "/brokers/ids/2", "no permission");
	expect(GOAL_FIX_RACKS, "", "warning:rack-unknown info:nothing-to-do");
	assert_non_null(strstr(plan->findings[0].text, "is unknown"));
}

static void a_dropped_preferred_leader_is_followed_by_an_in_sync_replica(void **state)
{
	(void)state;
	given("---", "2,3,1", 10);
	fixture_plan_broker(fp, 2)->is_down = true;
	partition(0)->out_of_sync = 2;
	expect(GOAL_FACTOR, "2", "t0=1,3");
}

static void a_goal_avoids_a_broker_with_an_old_copy(void **state)
{
	(void)state;
	given("----", "1,2", 10);
	partition(0)->orphan_on = 3;
	expect(GOAL_DRAIN, "1", "t0=2,4");
	expect(GOAL_REPLACE, "1=3", "t0=4,2 warning:replacement-has-replica");
	assert_non_null(strstr(plan->findings[0].text, "old copy"));
	expect(GOAL_FACTOR, "4", "t0=1,2,4 error:cannot-place");
	assert_non_null(strstr(plan->findings[0].text, "--reuse-old-copies"));
}

static void a_topic_that_is_left_out_names_the_broker_that_blocks_its_deletion(void **state)
{
	(void)state;
	given("---", "1,2", 10);
	fixture_plan_broker(fp, 2)->is_down = true;
	fixture_children(fp->fx, "/admin/delete_topics", (const char *[]){ "t", NULL });
	make(GOAL_REPLACE, "2=3");
	assert_non_null(strstr(plan->findings[0].text, "waiting for broker 2"));
}

static void select_replica(int32_t id, int32_t broker)
{
	replicas[n_replicas++] = (struct replica_name){ "t", id, broker };
}

static void the_text_of_a_goal_keeps_its_limits(void **state)
{
	static const char *const texts[] = { "drain 8 --to 11,12 --exclude-topic (a|b).*",
		"rebalance --exclude-brokers 3 --tolerance 2.5 --max-bytes 500GB",
		"free 3:/a=b=2TiB", "free 3:/a=all", "demote 3,4", "replace-lost", "to 2,4" };

	plan = plan_new();
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		struct plan_goal read = plan_goal_read(texts[i], plan->ar);

		assert_non_null(read.only);
		assert_string_equal(plan_goal_add(&plan->goal, read.only, plan->ar).text, texts[i]);
	}
	assert_int_equal(plan_goal_read("undo drain 8", plan->ar).n, 0);
}

static void several_goals_are_summed_up(void **state)
{
	plan = plan_new();
	struct plan_goal all = plan_goal_read(
		"drain 1,2,3,4,5 --to 9 and --demote 6 and --replace 5=7 and --free 8:/d=all",
		plan->ar);

	assert_int_equal(all.n, 4);
	assert_null(all.only);
	assert_string_equal(all.title, "drain 1,2,3,4,5");
	assert_string_equal(all.later, "demote 6 and --replace 5=7 and --free 8:/d=all");
	assert_string_equal(ids_text(all.drained.v, all.drained.n, plan->ar), "1,2,3,4,5");
	assert_string_equal(ids_text(all.targets.v, all.targets.n, plan->ar), "9,7");
	assert_string_equal(ids_text(all.demoted.v, all.demoted.n, plan->ar), "6");
	assert_ptr_equal(all.emptier, &all.v[3]);
	assert_true(all.has_options);
}

static void a_selection_or_an_undo_drains_no_broker(void **state)
{
	plan = plan_new();
	struct plan_goal some = plan_goal_read("drain 1 --selected 3 replicas", plan->ar);
	struct plan_goal undo = plan_goal_undo(&some, plan->ar);

	assert_string_equal(some.selection, "3 replicas");
	assert_false(some.has_options || some.is_undo);
	assert_string_equal(undo.text, "undo drain 1 --selected 3 replicas");
	assert_true(undo.is_undo);
	assert_int_equal(some.drained.n + undo.drained.n, 0);
}

static void a_foreign_text_stays_and_demands_nothing(void **state)
{
	plan = plan_new();
	struct plan_goal foreign = plan_goal_read("drain the old rack", plan->ar);

	assert_string_equal(foreign.text, "drain the old rack");
	assert_int_equal(foreign.n, 0);
	assert_null(foreign.only);
}

static void limits_must_fit_the_cluster(void **state)
{
	given("---", "1,2", 10);
	fixture_plan_broker(fp, 3)->is_down = true;
	expect(GOAL_DRAIN, "1 --to 9", "error:unknown-broker");
	expect(GOAL_REBALANCE, "--exclude-brokers 9", "error:unknown-broker");
	expect(GOAL_REBALANCE, "--exclude-topic .*", "error:nothing-selected");
	expect(GOAL_DEMOTE, "1 --exclude-topic x", "t0=2,1 warning:nothing-excluded");
	expect(GOAL_TO, "1,2", "error:nothing-selected");
}

static void limits_choose_the_targets_and_the_topics(void **state)
{
	given("----", "1,2", 10);
	fixture_plan_topic(fp, "u", "1", 10);
	expect(GOAL_DRAIN, "1 --to 4", "t0=2,4 u0=4");
	expect(GOAL_DRAIN, "1 --exclude-brokers 3 --exclude-topic u", "t0=2,4 info:not-selected");
	expect(GOAL_DRAIN, "1 --to 2", "t0=1,2 u0=2 error:cannot-place");
	assert_non_null(strstr(plan->findings[0].text, "--to"));
	expect(GOAL_FACTOR, "2 --to 3", "u0=1,3");
}

static void a_demoted_broker_goes_last_and_in_sync_replicas_lead(void **state)
{
	given("---", "3,1,2 3,1,2 1,3,2 2,1,3 3,1,2 3", 10);
	partition(0)->out_of_sync = 1 << 1;
	partition(4)->out_of_sync = 1 << 1 | 1 << 2;
	expect(GOAL_DEMOTE, "3", "t0=2,1,3 t1=1,2,3 t2=1,2,3 t4=3,1,2 t5=3");
	expect(GOAL_DEMOTE, "3 --exclude-brokers 1", "t0=2,1,3 t1=2,1,3 t2=1,2,3 t4=3,1,2 t5=3");
	partition(3)->out_of_sync = 1;
	expect(GOAL_DEMOTE, "1", "t0=3,2,1 t1=3,2,1 t2=2,3,1 t3=3,2,1 t4=3,2,1");
}

/* A controller can keep such a replica in the ISR. */
static void a_replica_in_an_offline_dir_neither_leads_nor_stays(void **state)
{
	given("---", "1,2/d2,3 1,2/d2,3 2/d2,3", 10);
	fixture_plan_dirs(fp, 2, 0);
	fixture_plan_broker(fp, 2)->offline_dirs = 1 << 1;
	fixture_plan_apply(fp);
	expect(GOAL_DEMOTE, "1", "t0=3,2,1 t1=3,2,1");
	make(GOAL_FACTOR, "1");
	assert_int_equal(entries_with(2, 1), 0);
}

static void a_smaller_factor_makes_no_excluded_broker_the_leader(void **state)
{
	given("---", "1,2,3", 10);
	fixture_plan_broker(fp, 1)->is_down = true;
	expect(GOAL_FACTOR, "1 --exclude-brokers 2", "t0=3");
}

static void freeing_space_leaves_partitions_with_a_cordoned_replica(void **state)
{
	static const int64_t sizes[] = { 10, 20 };

	given("---", "1,2 1", 1);
	set_sizes(sizes, 2);
	fixture_plan_broker(fp, 2)->cordoned_dirs = 1;
	expect(GOAL_FREE, "1:/d1=10", "t1=3");
}

static void a_list_that_changes_loses_its_cordoned_replica(void **state)
{
	given("-----", "1,2 2,3", 10);
	fixture_plan_broker(fp, 2)->cordoned_dirs = 1;
	expect(GOAL_DRAIN, "1", "t0=4,5 warning:cordoned-moved");
	expect(GOAL_REPLACE, "1=5", "t0=5,4 warning:cordoned-moved");
	expect(GOAL_FREE, "1:/d1=all", "t0=4,5 warning:cordoned-moved");
	expect(GOAL_FREE, "1:/d1=10", "t0=4,5 warning:cordoned-moved");
	expect(GOAL_FREE, "1:/d1=10 --to 4", "error:cannot-free");
	assert_non_null(strstr(plan->findings->text, "cordoned"));
	make(GOAL_FACTOR, "3");
	assert_int_equal(plan->n, 2);
	assert_int_equal(entries_with(2, 3), 0);
	fixture_plan_broker(fp, 1)->is_down = true;
	expect(GOAL_REPLACE_LOST, NULL, "t0=4,5 warning:cordoned-moved");
	expect(GOAL_REPLACE_LOST, "--to 4", "t0=4,2 error:cannot-place");
	assert_non_null(strstr(plan->findings->text, "cordoned.log.dirs of broker 2"));
}

static void a_refusal_names_the_cordoned_broker_that_could_help(void **state)
{
	given("--", "1", 10);
	fixture_plan_broker(fp, 2)->cordoned_dirs = 1;
	make(GOAL_DRAIN, "1");
	assert_non_null(strstr(plan->findings->text, "broker 2 is cordoned"));
}

static void all_is_a_size_in_any_case(void **state)
{
	given("--", "1", 10);
	expect(GOAL_FREE, "1:/d1= ALL ", "t0=2");
	assert_string_equal(plan->goal.text, "free 1:/d1=all");
}

static void lost_replicas_are_replaced_if_a_leader_remains(void **state)
{
	given("-----", "1,2 2,3/d2 2,3 1", 10);
	fixture_plan_dirs(fp, 2, 0);
	fixture_plan_broker(fp, 1)->is_down = true;
	fixture_plan_broker(fp, 3)->offline_dirs = 1 << 1;
	fixture_plan_apply(fp); /* the report must be newer than the state */
	expect(GOAL_REPLACE_LOST, "--to 4",
		"t0=4/d1,2 t1=2,4/d2 warning:planned-by-count warning:no-live-replica");
	assert_int_equal(plan->findings[1].partition, 3);
}

static void space_is_freed_with_the_fewest_bytes(void **state)
{
	static const int64_t sizes[] = { 70, 51, 43, 30, 19, 8 };

	given("--", "1 1 1 1 1 1", 1);
	fixture_plan_dirs(fp, 2, 0);
	set_sizes(sizes, 6);
	for (int64_t wanted = 1; wanted <= 221; wanted += 5) {
		int64_t least = INT64_MAX, moved = 0;
		char arg[32];

		for (unsigned set = 0; set < 64; set++) {
			int64_t sum = 0;

			for (int i = 0; i < 6; i++)
				sum += set >> i & 1 ? sizes[i] : 0;
			least = sum >= wanted && sum < least ? sum : least;
		}
		str_printf(arg, sizeof(arg), "1:/d1=%d", (int)wanted);
		make(GOAL_FREE, arg);
		for (size_t i = 0; i < plan->n; i++)
			moved += sizes[plan->v[i].partition];
		assert_int_equal(moved, least);
	}
	expect(GOAL_FREE, "1:/d1=222", "error:cannot-free");
}

static void space_is_freed_into_other_dirs_and_then_onto_other_brokers(void **state)
{
	given("--", "1 1 1,2", 50);
	fixture_plan_dirs(fp, 2, 1000);
	fixture_plan_broker(fp, 1)->volume[1] = 100;
	expect(GOAL_FREE, "1:/d1=100", "t0=1/d2 t1=2/d2");
	expect(GOAL_FREE, "1:/d1=100 --to 2", "t0=2/d2 t1=2/d1");
	expect(GOAL_FREE, "1:/d9=100", "error:unknown-dir");
}

static void a_goal_moves_only_the_selected_replicas(void **state)
{
	given("----", "1,2 1,2 1,2", 10);
	fixture_plan_broker(fp, 1)->n_dirs = 2;
	select_replica(2, 1);
	select_replica(0, 1);
	expect(GOAL_DRAIN, "1 --to 3", "t0=3,2 t2=2,3 info:not-selected");
	expect(GOAL_FREE, "1:/d1=all", "t0=1/d2,2 t2=1/d2,2");
	assert_string_equal(plan->goal.text, "free 1:/d1=all --selected 2 replicas");
	expect(GOAL_DRAIN_DIR, "1:/d1", "t0=1/d2,2 t2=1/d2,2");
	make(GOAL_TO, "4");
	assert_int_equal(plan->n, 2);
	assert_int_equal(entries_with(4, 2), 2);
	assert_null(plan_find(plan, "t", 1));
	n_replicas = 0;
	select_replica(1, BROKER_NONE);
	expect(GOAL_TO, "2,4", "t1=2,4");
}

static void a_replica_that_stays_leads_after_a_drain_if_it_is_in_sync(void **state)
{
	given("---", "1,2", 10);
	expect(GOAL_DRAIN, "1", "t0=2,3");
	expect(GOAL_REPLACE, "1=3", "t0=3,2");
	partition(0)->out_of_sync = 1 << 1;
	expect(GOAL_DRAIN, "1", "t0=3,2");
}

static void a_second_goal_starts_where_the_first_ends(void **state)
{
	given("----", "1,2 2,3", 10);
	fixture_plan_broker(fp, 3)->n_dirs = 2;
	expect(GOAL_DRAIN_DIR, "3:/d1", "t1=2,3/d2");
	adds = true;
	expect(GOAL_DRAIN, "1 --to 3", "t0=3/d2,2 t1=2,3/d2");
	expect(GOAL_DRAIN, "2", "t0=3/d2,4 t1=4,3/d2");
	assert_int_equal(plan->v[0].from[0], 1);
	assert_string_equal(plan->goal.text, "drain-dir 3:/d1 and --drain 1 --to 3 and --drain 2");
}

static const struct CMUnitTest tests[] = {
	TEST(malformed_arguments_are_refused),
	TEST(a_plan_records_its_goal_and_origin),
	TEST(a_goal_that_does_not_fit_the_cluster_is_an_error),
	TEST(no_goal_chooses_a_cordoned_log_dir),
	TEST(a_cordoned_broker_only_loses_replicas),
	TEST(a_goal_that_is_met_is_no_error),
	TEST(brokers_that_are_down_or_have_an_offline_dir_receive_nothing),
	TEST(a_dead_broker_is_drained_with_its_leaderless_partitions),
	TEST(rack_spread_comes_before_balance),
	TEST(a_dir_that_reports_an_error_is_not_called_full),
	TEST(tight_disks_are_packed_where_largest_first_fails),
	TEST(the_only_packing_may_be_an_uneven_one),
	TEST(a_long_topic_name_gets_no_dir),
	TEST(a_drain_reports_all_that_it_leaves_out),
	TEST(only_selected_topics_move),
	TEST(a_replica_that_the_replacement_has_goes_elsewhere),
	TEST(a_smaller_factor_drops_dead_and_lagging_replicas_first),
	TEST(a_drain_with_a_factor_shortens_only_the_drained_lists),
	TEST(a_drain_suggests_a_factor_only_if_too_few_brokers_remain),
	TEST(a_drain_keeps_an_in_sync_replica),
	TEST(limits_decide_among_healthy_replicas),
	TEST(a_smaller_factor_keeps_the_last_member_of_the_isr),
	TEST(racks_are_fixed_only_where_another_rack_has_room),
	TEST(dir_moves_on_two_brokers_share_an_entry),
	TEST(absurd_sizes_count_as_unknown),
	TEST(optional_moves_leave_partitions_with_a_dead_replica_alone),
	TEST(a_broker_with_unknown_disks_is_the_last_choice),
	TEST(an_unknown_rack_is_not_called_missing),
	TEST(a_dropped_preferred_leader_is_followed_by_an_in_sync_replica),
	TEST(a_goal_avoids_a_broker_with_an_old_copy),
	TEST(a_topic_that_is_left_out_names_the_broker_that_blocks_its_deletion),
	TEST(the_text_of_a_goal_keeps_its_limits),
	TEST(several_goals_are_summed_up),
	TEST(a_selection_or_an_undo_drains_no_broker),
	TEST(a_foreign_text_stays_and_demands_nothing),
	TEST(limits_must_fit_the_cluster),
	TEST(limits_choose_the_targets_and_the_topics),
	TEST(a_demoted_broker_goes_last_and_in_sync_replicas_lead),
	TEST(a_replica_in_an_offline_dir_neither_leads_nor_stays),
	TEST(a_smaller_factor_makes_no_excluded_broker_the_leader),
	TEST(freeing_space_leaves_partitions_with_a_cordoned_replica),
	TEST(a_list_that_changes_loses_its_cordoned_replica),
	TEST(a_refusal_names_the_cordoned_broker_that_could_help),
	TEST(all_is_a_size_in_any_case),
	TEST(lost_replicas_are_replaced_if_a_leader_remains),
	TEST(space_is_freed_with_the_fewest_bytes),
	TEST(space_is_freed_into_other_dirs_and_then_onto_other_brokers),
	TEST(a_goal_moves_only_the_selected_replicas),
	TEST(a_replica_that_stays_leads_after_a_drain_if_it_is_in_sync),
	TEST(a_second_goal_starts_where_the_first_ends),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests_name("core/goals", tests, NULL, NULL);
}
