/* SPDX-License-Identifier: Apache-2.0 */
/* Each kind of finding of a plan's check, and when it stays away. */
#include "core/reassign/plan_goal.h"
#include "plan_world.h"
#include "tests/lib/unit.h"

static bool add_kind(const struct plan_finding *finding, void *ctx)
{
	const char **text = ctx;

	if (str_same(finding->kind, "leader-changes")) /* most plans have it; see its own claim */
		return true;
	*text = arena_printf(
		ar, "%s%s%c:%s", *text, **text ? " " : "", "IWE"[finding->severity], finding->kind);
	return true;
}

static const char *kinds(void)
{
	const char *text = "";

	plan_check_all(check);
	plan_check_each(check, add_kind, &text);
	return text;
}

/* The plan has exactly these findings, and `part` is in their texts. */
#define assert_found(expected, part) \
	do { \
		assert_string_equal(kinds(), expected); \
		assert_contains(joined(plan_finding_lines(check, 9, 999, ar)), part); \
	} while (0)

/* The same after setting partition 0 of "t". */
#define assert_list(list, expected, part) \
	do { \
		set("t", 0, list); \
		assert_found(expected, part); \
	} while (0)

CLAIM(an_entry_has_a_change_and_bytes)
{
	static const struct {
		const char *list;
		enum plan_change change;
		int64_t bytes;
	} cases[] = {
		{ "1/d1,2", PLAN_NONE, 0 },
		{ "1/d2,2", PLAN_DIR, 100 * MB },
		{ "2,1", PLAN_ORDER, 0 },
		{ "1", PLAN_MOVE, 0 },
		{ "1/d2,3,4", PLAN_MOVE, 300 * MB },
		{ "1,1", PLAN_MOVE, -1 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		set("t", 0, cases[i].list);
		assert_int_equal(plan_check_effect(check, 0).change, cases[i].change);
		assert_int_equal(plan_check_effect(check, 0).bytes, cases[i].bytes);
	}
}

CLAIM(a_plan_without_copies_says_so)
{
	facts.settings = (struct plan_settings){ 0 };
	assert_list("1,2", "I:no-change", "nothing to do");
	assert_list("2,1", "I:order-only", "preferred leader 1 -> 2, no data copied");
}

CLAIM(a_list_names_different_brokers_that_exist)
{
	assert_list("1,4", "", "");
	assert_list("", "E:empty-replicas", "empty");
	assert_list("3,3,3", "E:duplicate-replica", "t 0: Broker 3 is in the replica list 3 times");
	assert_list("1,9", "E:unknown-broker", "9 is not registered. Live brokers: 1, 2, 3, 4.");
	assert_list("-1,9,9", "E:unknown-broker E:duplicate-replica E:unknown-broker", "Broker -1");
	assert_list("1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1",
		"E:too-many-replicas", "33 replicas");
}

CLAIM(topic_and_partition_must_exist)
{
	set("T", 0, "1,2");
	assert_found("E:unknown-topic W:other-cluster", "Did you mean \"t\"?");
	assert_found("E:unknown-topic W:other-cluster", "may belong to another cluster");
	set("t", 7, "1,2");
	assert_found("E:unknown-topic E:unknown-partition", "has 2 partitions");
}

CLAIM(a_broker_that_is_down_may_stay_but_not_be_added)
{
	fixture_plan_broker(fp, 2)->is_down = true;
	fixture_plan_broker(fp, 3)->is_down = true;
	apply();
	assert_list("1,3", "E:broker-down", "Live brokers: 1, 4.");
	assert_list("4,2", "W:dead-replica", "back in sync");
	assert_list("1,4", "", "");
	set("t", 1, "1,4");
	assert_contains(kinds(), "W:no-leader W:all-replaced");
}

CLAIM(a_replica_that_stays_out_of_sync_is_a_warning)
{
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 1 << 1;
	apply();
	assert_list("4,2", "W:out-of-sync", "broker 2");
	assert_list("1,4", "", "");
}

CLAIM(a_cordoned_log_dir_gets_no_replica)
{
	fixture_plan_broker(fp, 1)->cordoned_dirs = 1 << 1;
	fixture_plan_broker(fp, 2)->cordoned_dirs = 1 << 0;
	fixture_plan_broker(fp, 4)->cordoned_dirs = 1 << 0;
	fixture_plan_broker(fp, 4)->volume[0] = MB;
	apply();
	assert_list("1,4/d1", "E:dir-full E:dir-cordoned", "Log dir /d1 of broker 4 is cordoned");
	assert_list("1/d2,2", "E:dir-cordoned", "Log dir /d2 of broker 1 is cordoned");
	assert_list("4,2/d1", "W:dir-cordoned", "The replica stays in log dir /d1");
	assert_list("1,2/d2", "", "");
	assert_list("1,4", "", ""); /* the copy would overfill /d1 */
}

CLAIM(no_new_list_may_have_a_cordoned_broker)
{
	fixture_plan_broker(fp, 2)->cordoned_dirs = fixture_plan_broker(fp, 3)->cordoned_dirs = 3;
	apply();
	assert_list("1,3", "E:broker-cordoned", "refuses a new replica there");
	assert_list("4,2", "E:broker-cordoned", "refuses a list that keeps its replica");
	assert_list("2,1", "E:broker-cordoned I:order-only", "keeps its replica");
	assert_list("1,2", "I:no-change", "");
	assert_list("1,4", "", "");
}

CLAIM(kraft_3_3_has_no_bugs_of_zookeeper_mode_but_supports_only_one_log_dir)
{
	struct link_info link = { LINK_UP, .least_version = KAFKA_VERSION(3, 3), .is_kraft = true };

	fixture_plan_broker(fp, 4)->version = "3.3-IV3";
	fixture_plan_partition(fp, "t", 0)->orphan_on = 4;
	apply();
	assert_list("1,4/d2", "E:old-copy W:named-dir-unsafe W:cancel-leaves-data", "");
	model_set_mode(fp->fx->md, MODE_BROKERS);
	model_apply(fp->fx->md, event_link(4, &link, (mono_ms){ fp->fx->at }, fixture_now(fp->fx)));
	assert_found("W:dirs-unsupported W:stale W:not-checked",
		/* the data is ZooKeeper's */ "Before Kafka 3.7, KRaft doesn't support");
}

CLAIM(a_log_dir_must_match_exactly)
{
	assert_list("1d2,2", "E:relative-dir", "\"d2\"");
	assert_list("1/d2/,2", "E:unknown-dir", "trailing slash. Online log dirs: /d1, /d2.");
}

CLAIM(an_offline_dir_blocks_all_dir_moves_of_its_broker)
{
	fixture_plan_dirs(fp, 3, 1000 * MB);
	fixture_plan_broker(fp, 1)->offline_dirs = 1 << 2;
	apply();
	assert_list("1/d3,2", "E:dir-offline", "/d3 of broker 1");
	assert_list("1/d2,2", "E:dir-move-blocked", "Broker 1");
	assert_list("1/d1,4", "", "");
}

CLAIM(the_version_of_a_target_decides)
{
	struct link_info link = { .state = LINK_UP, .least_version = KAFKA_VERSION(2, 7) };

	fixture_plan_broker(fp, 3)->version = "2.8-IV1";
	fixture_plan_broker(fp, 4)->version = "2.5-IV0";
	fixture_plan_broker(fp, 4)->offline_dirs = 1;
	apply();
	assert_list("1,3", "W:cancel-leaves-data", "broker 3");
	assert_list("1,4", "E:new-replica-blocked", "Broker 4");
	model_apply(fp->fx->md, event_link(4, &link, (mono_ms){ 1 }, fixture_now(fp->fx)));
	assert_found("W:target-has-offline-dir", "broker 4");
	fixture_said(fp->fx, "link 4 connecting");
	assert_found("W:target-has-offline-dir", "broker 4");
}

CLAIM(a_dir_move_may_stall_on_an_old_broker)
{
	fixture_plan_broker(fp, 1)->version = "2.5-IV0";
	apply();
	assert_list("1/d2,2", "W:dir-move-may-stall", "0 bytes on broker 1");
	assert_list("1/d1,2/d2", "", "");
}

CLAIM(a_long_name_allows_no_log_dir)
{
	const char *name = arena_printf(ar, "%0214d", 0);

	fixture_plan_topic(fp, name, "1,2", 1);
	fixture_plan_topic(fp, name + 1, "1,2", 1);
	apply();
	set(name + 1, 0, "1/d2,2");
	set(name, 0, "1,3");
	assert_found("", "");
	set(name, 0, "1/d2,2");
	assert_found("E:name-too-long", "\"any\"");
}

CLAIM(a_topic_queued_for_deletion_is_refused)
{
	fixture_children(fp->fx, "/admin/delete_topics", (const char *[]){ "t", NULL });
	assert_list("1,4", "E:topic-deleting", "queued for deletion");
}

CLAIM(a_partition_that_the_controller_moves_is_refused)
{
	fixture_plan_topic(fp, "t", "1,3,2 2,3", MB);
	fixture_plan_partition(fp, "t", 0)->adding = 1 << 1;
	fixture_plan_partition(fp, "t", 0)->removing = 1 << 2;
	apply();
	assert_list("1,4", "E:already-moving W:other-moves", "moving to 1,3,");
}

CLAIM(a_partition_in_the_reassignment_znode_is_refused)
{
	fixture_znode(fp->fx, "/admin/reassign_partitions",
		"{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[3,2]"
		"}]}");
	assert_list("1,4", "E:already-moving W:other-moves", "3,2, requested through /admin");
}

CLAIM(a_partition_with_a_future_replica_is_refused_unless_the_entry_does_nothing)
{
	fixture_plan_partition(fp, "t", 0)->future = 1;
	apply();
	assert_list("1,4", "E:already-moving", "to log dir /d2");
	assert_list("1/d1,2", "E:already-moving", "Broker 1");
	assert_list("1,2", "I:no-change", "");
}

CLAIM(min_isr_counts_where_the_replicas_change)
{
	const char *too_few =
		"E:below-min-isr W:fewer-replicas W:less-protection W:mixed-replication";

	assert_list(
		"1", "E:less-protection W:fewer-replicas W:mixed-replication", "only 1 replica.");
	facts.settings.accept = "t";
	configure("topics/t", "min.insync.replicas", "2");
	assert_list("1", too_few, "fewer copies");
	fixture_plan_broker(fp, 1)->version = "3.6";
	apply();
	assert_list("1", too_few, "stops producers");
	configure("topics/t", "min.insync.replicas", "3");
	assert_list("1,4", "W:below-min-isr", "2 replicas, but min.insync.replicas is 3");
	assert_list("2,1", "I:order-only", "");
}

CLAIM(a_move_that_raises_the_min_isr_in_force_is_an_error_unless_accepted)
{
	facts.settings.throttle = MB;
	configure("topics/t", "min.insync.replicas", "3");
	assert_list("1,4", "E:outage", "and all consumers for about 1m40s");
	assert_found("E:outage", "--topic t --add-config min.insync.replicas=2");
	assert_found("E:outage", "--topic t --add-config min.insync.replicas=3");
	facts.settings.accept = "other";
	assert_found("E:outage", "lower min ISR");
	facts.settings.accept = "other,t";
	assert_found("W:outage", "from 2 to 3");
	assert_list("1/d2,2", "", "");
}

CLAIM(an_outage_is_assumed_if_the_version_is_unknown)
{
	fixture_plan_broker(fp, 1)->version = NULL;
	fixture_plan_broker(fp, 1)->min_isr = 3;
	apply();
	assert_list("1,4", "E:outage W:below-min-isr", "If this is Kafka 3.7 or later");
	assert_found("E:outage W:below-min-isr", "--delete-config min.insync.replicas");
}

CLAIM(a_move_that_repairs_a_stopped_partition_is_no_outage)
{
	configure("topics/t", "min.insync.replicas", "3");
	fixture_plan_broker(fp, 2)->is_down = true;
	apply();
	assert_list("1,4", "", "");
}

CLAIM(only_a_new_leader_gets_the_note_about_its_risk)
{
	assert_list(
		"2,1", "I:order-only", "in 1 partition. Producers without acks=all can then lose");
	set("t", 0, "1,4");
	assert_null(strstr(joined(plan_finding_lines(check, 9, 999, ar)), "acks=all"));
}

CLAIM(dead_replicas_give_no_protection)
{
	fixture_plan_topic(fp, "t", "1,2,3", 1);
	fixture_plan_broker(fp, 3)->is_down = true;
	apply();
	set("t", 0, "1,3");
	assert_contains(kinds(), "E:less-protection");
	set("t", 0, "1,2");
	assert_null(strstr(kinds(), "less-protection"));
}

CLAIM(an_undo_needs_no_consent_for_less_protection)
{
	struct plan_entry entry = entry_of("t", 0, "1");

	entry.from = (const int32_t[]){ 1, 2 };
	entry.n_from = 2;
	plan_check_set(check, "t", 0, &entry);
	assert_contains(kinds(), "E:less-protection");
	plan->goal = plan_goal_undo(&plan->goal, plan->ar);
	assert_null(strstr(kinds(), "less-protection"));
}

CLAIM(a_new_factor_for_the_whole_topic_is_no_finding)
{
	assert_list("1,2,3", "W:mixed-replication", "from 2 to 3");
	set("t", 1, "2,3,4");
	assert_found("", "");
	set("t", 0, "1,2,3,4");
	assert_found("W:mixed-replication W:mixed-replication", "");
}

CLAIM(a_plan_is_old_if_the_replicas_are_neither_origin_nor_target)
{
	struct plan_entry entry = entry_of("t", 0, "1,4");

	entry.from = (const int32_t[]){ 1, 2 };
	entry.n_from = 2;
	plan_check_set(check, "t", 0, &entry);
	assert_found("", "");
	fixture_plan_topic(fp, "t", "2,1", 1);
	apply();
	assert_found("E:old-plan", "were 1,2 when the plan was made and are 2,1 now");
	fixture_plan_topic(fp, "t", "1,4", 1);
	apply();
	assert_found("I:no-change", "");
}

CLAIM(sharing_a_rack_is_a_warning_if_it_can_be_avoided)
{
	for (int id = 1; id <= 4; id++)
		fixture_plan_broker(fp, id)->rack = id % 2 ? "a" : "b";
	fixture_plan_topic(fp, "t", "1,2", 1);
	apply();
	assert_list(
		"1,3", "E:less-protection", "Both replicas would be in rack a. Today they span 2");
	assert_list("1,2,3", "", "");
	fixture_plan_broker(fp, 4)->rack = "c";
	apply();
	assert_found("W:rack-spread", "Brokers 1 and 3 are both in rack a");
}

CLAIM(only_a_dir_that_receives_can_be_too_full_and_its_peak_counts)
{
	fixture_plan_topic(fp, "full", "4/d1", 990 * MB);
	fixture_plan_topic(fp, "limit", "4/d2", 750 * MB);
	fixture_plan_topic(fp, "u", "3/d2", 850 * MB);
	apply();
	assert_list("1,4/d2", "", "");
	assert_list("1,3/d2", "W:dir-nearly-full", "Broker 3 /d2 reaches 95 %");
	set("t", 1, "2,3/d2");
	set("u", 0, "1/d2");
	assert_found("E:dir-full I:may-cancel", "105 %");
}

CLAIM(copies_need_their_throttle)
{
	facts.settings = (struct plan_settings){ 0 };
	assert_list("1/d2,2", "W:no-throttle", "between log dirs");
	configure("brokers/1", "replica.alter.log.dirs.io.max.bytes.per.second", "1000");
	assert_found("", "");
	assert_list("1,4", "W:no-throttle", "(--throttle)");
	facts.settings.within = 60000;
	assert_found("", "");
}

CLAIM(a_missing_controller_is_a_warning)
{
	fixture_znode(fp->fx, "/controller", NULL);
	assert_list("1,4", "W:no-controller", "");
	fixture_znode(fp->fx, "/controller",
		"{\"version\":2,\"brokerid\":9,\"timestamp\":\"1\",\"kraftControllerEpoch\":3}");
	assert_found("W:kraft-migration", "KRaft");
}

CLAIM(what_brokers_did_not_report_is_one_warning_each)
{
	for (int id = 5; id <= 7; id++)
		fixture_plan_broker(fp, id)->n_dirs = 0;
	fixture_plan_topic(fp, "u", "5,6 6,5", MB);
	apply();
	set("u", 0, "5,7/x");
	set("u", 1, "6,7");
	assert_found("W:dirs-unknown W:sizes-unknown W:min-isr-unknown I:defaults-unknown",
		"2 partitions");
}

CLAIM(a_volume_size_can_come_from_the_settings)
{
	const struct dir_size size = { BROKER_NONE, NULL, 101 * MB };

	fixture_plan_dirs(fp, 2, 0);
	apply();
	assert_list("1,4", "W:volume-unknown", "--log-dir-size");
	facts.settings.sizes = &size;
	facts.settings.n_sizes = 1;
	assert_found("E:dir-full", "99 %");
}

static int64_t volume_size(int32_t broker, const char *path)
{
	const struct disk_dir dir = { .path = arena_strdup(ar, path), .total_bytes = -1 };

	return plan_volume(&facts, broker, &dir).total;
}

CLAIM(the_most_specific_volume_size_counts_in_any_order)
{
	/* In the order of the manual: a log dir, a broker, a path, all log dirs. */
	const struct dir_size ranked[] = { { 3, "/d2", 2 * MB }, { 3, NULL, 4 * MB },
		{ BROKER_NONE, "/d2", MB }, { BROKER_NONE, NULL, 3 * MB } };
	const size_t n = sizeof(ranked) / sizeof(*ranked);
	struct dir_size pair[2];

	facts.settings = (struct plan_settings){ .sizes = pair, .n_sizes = 2 };
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < n; k++) {
			pair[0] = ranked[i];
			pair[1] = ranked[k];
			assert_int_equal(volume_size(3, "/d2"), ranked[i < k ? i : k].bytes);
		}
	facts.settings = (struct plan_settings){ .sizes = ranked, .n_sizes = n };
	assert_int_equal(volume_size(3, "/d1"), 4 * MB);
	assert_int_equal(volume_size(4, "/d2"), MB);
	assert_int_equal(volume_size(4, "/d1"), 3 * MB);
}

CLAIM(the_last_of_two_sizes_for_the_same_log_dirs_counts)
{
	const struct dir_size sizes[] = { { 3, NULL, 2 * MB }, { 3, NULL, MB } };

	facts.settings = (struct plan_settings){ .sizes = sizes, .n_sizes = 2 };
	assert_int_equal(volume_size(3, "/d1"), MB);
	assert_int_equal(volume_size(4, "/d1"), -1);
}

CLAIM(what_was_not_read_is_not_called_missing)
{
	fixture_children(fp->fx, "/brokers/topics", (const char *[]){ "t", "u", NULL });
	set("u", 0, "1,2");
	assert_found("W:not-checked", "1 partition whose");
	fixture_new_epoch(fp->fx);
	assert_found("W:stale W:not-checked", "stale");
}

CLAIM(a_drain_that_leaves_replicas_is_a_warning)
{
	fixture_plan_topic(fp, "u", "4", MB);
	apply();
	plan->goal = plan_goal_read("drain 9,2", plan->ar);
	assert_list("1,4", "W:broker-not-empty", "t 1: Broker 2 still has 1 partition ");
	set("t", 1, "4,3");
	plan->goal = plan_goal_read("replace 2=4", plan->ar);
	assert_found("", "");
}

CLAIM(a_move_off_a_drained_broker_neither_counts_nor_hides_other_replicas)
{
	fixture_plan_topic(fp, "moving", "1,4,2", MB);
	fixture_plan_partition(fp, "moving", 0)->adding = 1 << 1;
	fixture_plan_partition(fp, "moving", 0)->removing = 1 << 2;
	apply();
	plan_check_free(&check);
	plan->goal = plan_goal_read("drain 2", plan->ar);
	plan_report(plan, NULL, SEVERITY_WARNING, "left-out", "Already moving.")->broker = 2;
	check = plan_check_new(plan, &facts);
	assert_list("1,4", "W:left-out W:broker-not-empty W:other-moves", "still has 1 partition ");
}

CLAIM(an_empty_rack_name_is_no_rack)
{
	fixture_plan_broker(fp, 1)->rack = "";
	fixture_plan_broker(fp, 4)->rack = "";
	apply();
	assert_list("1,4", "", "");
}

CLAIM(a_finding_of_the_goal_ends_with_an_edit_and_returns_with_its_undo)
{
	set("t", 0, "1,2");
	plan_check_free(&check);
	plan_report(plan, &plan->v[0], SEVERITY_ERROR, "cannot-place", "No room.");
	check = plan_check_new(plan, &facts);
	assert_list("1,4", "", "");
	assert_int_equal(plan_check_totals(check).n_errors, 0);
	assert_list("1,2", "E:cannot-place", "No room.");
	assert_int_equal(plan_check_totals(check).n_errors, 1);
	assert_int_equal(plan_check_effect(check, 0).severity, SEVERITY_ERROR);
}

CLAIM(a_named_dir_of_a_new_replica_is_unsafe_with_the_newer_tool)
{
	fixture_plan_broker(fp, 3)->version = "2.8-IV1";
	fixture_plan_broker(fp, 4)->version = "2.5-IV0";
	apply();
	assert_list("1,3/d2", "W:named-dir-unsafe W:cancel-leaves-data", "--any-log-dir");
	assert_list("1,4/d2", "", "");
	facts.is_for_run = true;
	apply();
	assert_list("1/d2,3/d2", "W:cancel-leaves-data", "");
}

CLAIM(an_entry_that_misses_the_goal_is_marked)
{
	plan->goal = plan_goal_read("drain 1", plan->ar);
	assert_list("1,3", "W:broker-not-empty W:goal-missed", "t 0: Broker 1 has a replica");
	plan->goal = plan_goal_read("replication-factor 3", plan->ar);
	assert_found("W:goal-missed", "2 replicas, but the goal is 3");
	plan->goal = plan_goal_read("drain-dir 2:/d1", plan->ar);
	assert_list("1,2/d2", "W:dir-not-empty", "still has 1 replica ");
	set("t", 1, "2/d2,3");
	assert_found("", "");
	assert_list("1,2", "W:dir-not-empty W:goal-missed", "t 0: The replica on broker 2");
}

CLAIM(a_drain_names_a_queued_deletion_as_the_cause)
{
	fixture_plan_topic(fp, "u", "1", MB);
	apply();
	fixture_children(fp->fx, "/admin/delete_topics", (const char *[]){ "u", NULL });
	plan->goal = plan_goal_read("drain 1", plan->ar);
	assert_list("3,2", "W:broker-not-empty", "queued for deletion");
}

CLAIM(filling_an_empty_broker_is_a_warning_unless_the_goal_names_it)
{
	plan->goal = plan_goal_read("drain 1", plan->ar);
	assert_list("4,2", "W:empty-target", "broker 4");
	plan->goal = plan_goal_read("add 4", plan->ar);
	assert_found("I:not-balanced", "");
}

CLAIM(dropping_all_in_sync_replicas_is_a_loss)
{
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 1;
	apply();
	set("t", 0, "1");
	assert_contains(kinds(), "E:isr-dropped");
}

CLAIM(the_rest_of_a_copy_in_progress_counts_for_the_peak)
{
	fixture_plan_topic(fp, "u", "3/d2,4", 900 * MB);
	fixture_plan_partition(fp, "u", 0)->adding = 1 << 1;
	fixture_plan_partition(fp, "u", 0)->copied = 10 * MB;
	apply();
	assert_list("1,4/d1", "E:dir-full W:other-moves", "100 %");
	fixture_plan_topic(fp, "u", "4/d2", 900 * MB);
	fixture_plan_partition(fp, "u", 0)->future = 1;
	apply();
	assert_found("E:dir-full", "100 %");
}

CLAIM(a_size_for_no_log_dir_is_a_warning)
{
	const struct dir_size sizes[] = { { 9, "/d1", MB }, { 1, "/x", MB }, { 1, "/d1", MB } };

	facts.settings.sizes = sizes;
	facts.settings.n_sizes = 3;
	assert_found("W:size-unused W:size-unused", "1:/x");
}

CLAIM(a_time_that_cannot_be_met_is_a_warning)
{
	facts.settings = (struct plan_settings){ .within = 60000 };
	configure("brokers/1", "leader.replication.throttled.rate", "1000");
	configure("topics/t", "leader.replication.throttled.replicas", "*");
	assert_list("1,4", "W:within-missed", "already set");
}

CLAIM(an_unreadable_registration_leaves_the_racks_unchecked)
{
	fixture_children(fp->fx, "/brokers/ids", (const char *[]){ "1", "2", "3", "4", "5", NULL });
	fixture_unreadable(fp->fx, "/brokers/ids/5", "no permission");
	assert_list("1,4", "W:rack-unknown", "broker 5");
}

CLAIM(a_new_leader_with_a_higher_min_isr_stops_producers)
{
	fixture_plan_broker(fp, 2)->min_isr = 3;
	apply();
	assert_list("2,1", "I:order-only", "");
	fixture_plan_broker(fp, 2)->version = "3.6";
	apply();
	assert_list("2,1", "E:below-min-isr I:order-only", "stops producers");
}

CLAIM(a_copy_onto_an_old_copy_can_expose_data)
{
	fixture_plan_partition(fp, "t", 0)->orphan_on = 4;
	apply();
	assert_list("1,4", "E:old-copy", "can expose and lose data");
	assert_list("1,3", "", "");
}

CLAIM(an_old_copy_that_kafops_saw_leave_is_a_warning_until_the_topic_is_recreated)
{
	fixture_plan_topic(fp, "t", "1,3", MB);
	fixture_plan_partition(fp, "t", 0)->orphan_on = 2;
	apply();
	apply();
	assert_list("1,2", "W:old-copy", "of this topic");
	fixture_children(fp->fx, "/brokers/topics", (const char *[]){ NULL });
	fixture_plan_partition(fp, "t", 0);
	apply();
	assert_found("E:old-copy", "earlier topic");
}

CLAIM(one_finding_counts_the_partitions_that_lose_a_replica)
{
	fixture_plan_topic(fp, "__consumer_offsets", "1,2,3", MB);
	fixture_plan_topic(fp, "t", "1,2,3 2,3,4", MB);
	apply();
	set("__consumer_offsets", 0, "1,2");
	set("t", 1, "2,3");
	assert_list("1,2", "W:fewer-replicas",
		"3 partitions in 2 topics, including __consumer_offsets");
}

CLAIM(gathering_the_leaders_on_one_broker_is_a_warning)
{
	fixture_plan_topic(fp, "t", "1,2 2,3 3,1 1,3 2,1 3,2", MB);
	apply();
	for (int p = 0; p < 6; p++)
		set("t", p, "1,2");
	assert_found("W:leaders-on-one-broker I:order-only", "preferred leader of 6 of");
	fixture_plan_topic(fp, "t", "3,2 3,2 3,2 3,2 3,2 3,2", MB);
	apply();
	assert_found("", "");
}

CLAIM(placement_constraints_are_not_checked)
{
	configure("topics/t", "confluent.placement.constraints", "{}");
	assert_list("1,4", "W:placement-constraint", "confluent.placement.constraints");
	assert_list("1/d2,2", "", "");
}

CLAIM(an_incomplete_copy_that_may_be_elected_can_lose_data)
{
	configure("topics/t", "unclean.leader.election.enable", "true");
	assert_list("1,4", "", "");
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 1 << 1;
	apply();
	assert_found("W:unclean-election", "can lose data");
}

CLAIM(a_throttle_needs_lists_that_brokers_can_read)
{
	static const char leaders[] = "leader.replication.throttled.replicas";

	configure("topics/t", leaders, ",0:1");
	assert_list("1,4", "E:throttle-list-broken", "--delete-config");
	assert_list("2,1", "I:order-only", "");
	configure("topics/t", leaders, "0:1, 1:4");
	assert_list("1,3", "", "");
	assert_list("1,4", "E:throttle-list-broken", "");
	configure("topics/t", leaders, "0:1,");
	assert_found("", "");
	configure("topics/t", "follower.replication.throttled.replicas", ",0:4");
	assert_found("", "");
	configure("topics/t", "follower.replication.throttled.replicas", "all");
	assert_found("E:throttle-list-broken", "");
	facts.settings.throttle = 0;
	assert_found("W:no-throttle", "");
}

CLAIM(a_default_rate_is_a_throttle_only_from_kafka_3_9)
{
	facts.settings.dir_throttle = 0;
	configure("brokers/<default>", "replica.alter.log.dirs.io.max.bytes.per.second", "400000");
	assert_list("1/d2,2", "", "");
	fixture_plan_broker(fp, 1)->version = "2.8-IV1";
	apply();
	assert_contains(kinds(), "W:no-throttle");
}

CLAIM(replicas_that_another_list_throttles_share_the_rate)
{
	fixture_plan_topic(fp, "busy", "1,4 3,1", MB);
	apply();
	configure("topics/busy", "follower.replication.throttled.replicas", "0:4,1:3");
	assert_list("1,4", "W:throttle-shared", "busy");
	assert_list("1,3", "", ""); /* a leader fetches nothing */
}

CLAIM(a_throttle_needs_a_rate_that_can_be_read)
{
	fixture_unreadable(fp->fx, "/config/brokers/4", "no permission");
	assert_list("1,4", "", "");
	fixture_said(fp->fx,
		"settings 4 inter.broker.protocol.version=2.5 "
		"follower.replication.throttled.rate=" SETTING_HIDDEN);
	assert_found("E:throttle-unreadable", "broker 4");
	fixture_plan_broker(fp, 4)->version = "2.4-IV1";
	apply();
	assert_found("E:throttle-unreadable", "--zk-auth");
	assert_list("1,4/d1", "E:throttle-unreadable", "--throttle none");
	assert_list("1,3", "", "");
}

CLAIM(a_rate_that_one_partition_exceeds_is_a_warning)
{
	facts.settings.throttle = 50000;
	assert_list("1,4", "W:throttle-too-low", "1 MiB every 11 s");
	facts.settings.throttle = 100000;
	assert_found("", "");
}

CLAIM(a_deletion_that_waits_for_the_drained_broker_is_named)
{
	fixture_plan_topic(fp, "u", "1,2", MB);
	fixture_plan_broker(fp, 1)->is_down = true;
	apply();
	fixture_children(fp->fx, "/admin/delete_topics", (const char *[]){ "u", NULL });
	plan->goal = plan_goal_read("replace 1=3", plan->ar);
	assert_list("3,2", "W:broker-not-empty", "is waiting for this broker");
}

CLAIM(a_replacement_names_only_one_empty_broker)
{
	plan->goal = plan_goal_read("replace 1=4", plan->ar);
	assert_list("4,2", "", "");
	plan->goal = plan_goal_read("replace 1=2", plan->ar);
	assert_found("W:empty-target", "broker 4");
}

CLAIM(keeping_a_replica_that_its_broker_refuses_can_stop_producers)
{
	fixture_plan_partition(fp, "t", 0)->refused = 1 << 1;
	apply();
	assert_list("2,1", "I:order-only", ""); /* the broker has just started */
	fp->fx->at += 30000;
	apply();
	assert_list("2,1", "E:outage W:replica-refused I:order-only", "stops producers");
	assert_list("1,4", "", "");
	fixture_plan_partition(fp, "t", 0)->refused = 1;
	apply();
	assert_list("4,2", "W:replica-refused", "Broker 1");
}

CLAIM(a_topic_id_that_was_replaced_can_stop_producers)
{
	for (int id = 1; id <= 2; id++)
		fixture_znode(fp->fx, "/brokers/topics/t",
			arena_printf(ar,
				"{\"version\":3,\"topic_id\":\"%dAAAAAAAAAAAAAAAAAAAAA\","
				"\"partitions\":{\"0\":[1,2],\"1\":[2,3]}}",
				id));
	assert_list("1,4", "W:topic-id-changed", "stop producers");
	assert_list("1/d2,2", "", "");
}

CLAIM(a_demotion_names_the_partitions_that_keep_their_leader)
{
	plan->goal = plan_goal_read("demote 1", plan->ar);
	assert_list("2,1", "I:order-only", "1 -> 2");
	assert_list("1,2", "W:goal-missed I:no-change", "Broker 1 stays the leader");
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 1 << 1;
	fixture_plan_apply(fp);
	assert_list("1,2", "W:no-successor I:no-change", "no other in-sync replica");
}

CLAIM(a_replica_in_an_offline_dir_is_no_successor)
{
	plan->goal = plan_goal_read("demote 1", plan->ar);
	fixture_plan_partition(fp, "t", 0)->dirs[1] = 1;
	fixture_plan_broker(fp, 2)->offline_dirs = 1 << 1;
	fixture_plan_apply(fp);
	fixture_plan_apply(fp); /* the report must be newer than the state */
	set("t", 0, "1,2");
	assert_contains(kinds(), "W:no-successor");
}

CLAIM(a_successor_that_the_goal_bars_is_not_called_missing)
{
	plan->goal = plan_goal_read("demote 1,2", plan->ar);
	assert_list("1,2", "W:no-successor I:no-change", "demotes or excludes");
	plan->goal = plan_goal_read("demote 1 --exclude-brokers 2", plan->ar);
	assert_list("1,2", "W:no-successor I:no-change", "demotes or excludes");
}

CLAIM(an_edit_against_a_limit_of_the_goal_is_a_warning)
{
	plan->goal = plan_goal_read("rebalance --tolerance 100 --exclude-brokers 3", plan->ar);
	assert_list("1,3", "W:goal-missed", "doesn't allow it as a target");
	assert_list("1,4", "", "");
	plan->goal = plan_goal_read("to 2,4 --topic t", plan->ar);
	assert_list("1,4", "W:goal-missed", "Broker 1 gets a replica");
	plan->goal = plan_goal_read(
		"rebalance --tolerance 100 --exclude-log-dirs 3:/d1,4:/d1,4:/d2", plan->ar);
	assert_list("1,3/d1", "W:goal-missed", "log dir that the goal excludes");
	assert_list("1,4", "W:goal-missed", "log dir that the goal excludes");
	assert_list("1,3/d2", "", "");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(an_entry_has_a_change_and_bytes),
		WORLD_TEST(a_plan_without_copies_says_so),
		WORLD_TEST(a_list_names_different_brokers_that_exist),
		WORLD_TEST(topic_and_partition_must_exist),
		WORLD_TEST(a_broker_that_is_down_may_stay_but_not_be_added),
		WORLD_TEST(a_replica_that_stays_out_of_sync_is_a_warning),
		WORLD_TEST(a_cordoned_log_dir_gets_no_replica),
		WORLD_TEST(no_new_list_may_have_a_cordoned_broker),
		WORLD_TEST(kraft_3_3_has_no_bugs_of_zookeeper_mode_but_supports_only_one_log_dir),
		WORLD_TEST(a_log_dir_must_match_exactly),
		WORLD_TEST(an_offline_dir_blocks_all_dir_moves_of_its_broker),
		WORLD_TEST(the_version_of_a_target_decides),
		WORLD_TEST(a_dir_move_may_stall_on_an_old_broker),
		WORLD_TEST(a_long_name_allows_no_log_dir),
		WORLD_TEST(a_topic_queued_for_deletion_is_refused),
		WORLD_TEST(a_partition_that_the_controller_moves_is_refused),
		WORLD_TEST(a_partition_in_the_reassignment_znode_is_refused),
		WORLD_TEST(
			a_partition_with_a_future_replica_is_refused_unless_the_entry_does_nothing),
		WORLD_TEST(min_isr_counts_where_the_replicas_change),
		WORLD_TEST(a_move_that_raises_the_min_isr_in_force_is_an_error_unless_accepted),
		WORLD_TEST(an_outage_is_assumed_if_the_version_is_unknown),
		WORLD_TEST(a_move_that_repairs_a_stopped_partition_is_no_outage),
		WORLD_TEST(only_a_new_leader_gets_the_note_about_its_risk),
		WORLD_TEST(dead_replicas_give_no_protection),
		WORLD_TEST(an_undo_needs_no_consent_for_less_protection),
		WORLD_TEST(a_new_factor_for_the_whole_topic_is_no_finding),
		WORLD_TEST(a_plan_is_old_if_the_replicas_are_neither_origin_nor_target),
		WORLD_TEST(sharing_a_rack_is_a_warning_if_it_can_be_avoided),
		WORLD_TEST(only_a_dir_that_receives_can_be_too_full_and_its_peak_counts),
		WORLD_TEST(copies_need_their_throttle),
		WORLD_TEST(a_missing_controller_is_a_warning),
		WORLD_TEST(what_brokers_did_not_report_is_one_warning_each),
		WORLD_TEST(a_volume_size_can_come_from_the_settings),
		WORLD_TEST(the_most_specific_volume_size_counts_in_any_order),
		WORLD_TEST(the_last_of_two_sizes_for_the_same_log_dirs_counts),
		WORLD_TEST(what_was_not_read_is_not_called_missing),
		WORLD_TEST(a_drain_that_leaves_replicas_is_a_warning),
		WORLD_TEST(a_move_off_a_drained_broker_neither_counts_nor_hides_other_replicas),
		WORLD_TEST(an_empty_rack_name_is_no_rack),
		WORLD_TEST(a_finding_of_the_goal_ends_with_an_edit_and_returns_with_its_undo),
		WORLD_TEST(a_named_dir_of_a_new_replica_is_unsafe_with_the_newer_tool),
		WORLD_TEST(an_entry_that_misses_the_goal_is_marked),
		WORLD_TEST(a_drain_names_a_queued_deletion_as_the_cause),
		WORLD_TEST(filling_an_empty_broker_is_a_warning_unless_the_goal_names_it),
		WORLD_TEST(dropping_all_in_sync_replicas_is_a_loss),
		WORLD_TEST(the_rest_of_a_copy_in_progress_counts_for_the_peak),
		WORLD_TEST(a_size_for_no_log_dir_is_a_warning),
		WORLD_TEST(a_time_that_cannot_be_met_is_a_warning),
		WORLD_TEST(an_unreadable_registration_leaves_the_racks_unchecked),
		WORLD_TEST(a_new_leader_with_a_higher_min_isr_stops_producers),
		WORLD_TEST(a_copy_onto_an_old_copy_can_expose_data),
		WORLD_TEST(
			an_old_copy_that_kafops_saw_leave_is_a_warning_until_the_topic_is_recreated),
		WORLD_TEST(one_finding_counts_the_partitions_that_lose_a_replica),
		WORLD_TEST(gathering_the_leaders_on_one_broker_is_a_warning),
		WORLD_TEST(placement_constraints_are_not_checked),
		WORLD_TEST(an_incomplete_copy_that_may_be_elected_can_lose_data),
		WORLD_TEST(a_throttle_needs_lists_that_brokers_can_read),
		WORLD_TEST(a_default_rate_is_a_throttle_only_from_kafka_3_9),
		WORLD_TEST(replicas_that_another_list_throttles_share_the_rate),
		WORLD_TEST(a_throttle_needs_a_rate_that_can_be_read),
		WORLD_TEST(a_rate_that_one_partition_exceeds_is_a_warning),
		WORLD_TEST(a_deletion_that_waits_for_the_drained_broker_is_named),
		WORLD_TEST(a_replacement_names_only_one_empty_broker),
		WORLD_TEST(keeping_a_replica_that_its_broker_refuses_can_stop_producers),
		WORLD_TEST(a_topic_id_that_was_replaced_can_stop_producers),
		WORLD_TEST(a_demotion_names_the_partitions_that_keep_their_leader),
		WORLD_TEST(a_replica_in_an_offline_dir_is_no_successor),
		WORLD_TEST(a_successor_that_the_goal_bars_is_not_called_missing),
		WORLD_TEST(an_edit_against_a_limit_of_the_goal_is_a_warning),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
