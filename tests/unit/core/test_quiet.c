/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Routine work raises no alarm, and a fault in the middle of it does. Random moves make the writes
 * of Kafka's controller in its order, while a watcher reads at random moments.
 */
#include "core/cluster/health.h"
#include "core/health/report.h"
#include "core/health/transients.h"
#include "core/problems/problems.h"
#include "tests/lib/seed.h"
#include "tests/unit/core/timeline_world.h"

enum { BROKERS = 5, MOVES = 1000, SETS = 1 << BROKERS };
enum znode { NODE_NONE, NODE_TOPIC, NODE_STATE };

/* Partition 0 of topic a. In each set, bit 0 is broker 1. */
static struct kafka {
	unsigned replicas, adding, removing, isr;
	int leader;
	bool is_busy; /* the controller answers no request while it starts or ends a move */
} kafka;
static enum znode unread[2]; /* in the order of their watches */
static struct problems *problems;
static bool is_polled;
static uint64_t random_state;

static unsigned below(unsigned n)
{
	random_state ^= random_state << 13;
	random_state ^= random_state >> 7;
	random_state ^= random_state << 17;
	return (unsigned)(random_state >> 20) % n;
}

static unsigned first_of(unsigned set)
{
	return set & -set;
}

static unsigned leader_set(void)
{
	return 1u << (kafka.leader - 1);
}

static const char *text_of(unsigned set)
{
	const char *text = "";

	for (; set != 0; set -= first_of(set))
		text = arena_printf(ar, "%s%s%d", text, *text ? "," : "", __builtin_ffs((int)set));
	return text;
}

static struct health_report report(void)
{
	return health_report_of(&(struct health_input){ .cl = fixture_cluster(fx) }, ar);
}

static bool has_flapping_replica(void)
{
	struct changes none = { 0 };

	problems_update(problems, fixture_cluster(fx), &none, (mono_ms){ fx->at }, fixture_now(fx));
	for (size_t i = 0; i < problems_count(problems); i++)
		if (str_same(problem_kind_name(problems_at(problems, i)->kind), "flapping replica"))
			return true;
	return false;
}

static void wait_for(dur_ms time)
{
	pass(time);
	model_settle(fx->md, fixture_now(fx));
}

/* ---- the watcher ---- */

static void say(const char *line)
{
	fx->at -= 999;
	fixture_said(fx, line);
}

static void say_partition(int partition)
{
	say(arena_printf(ar, "says a %d leader=%d epoch=%d replicas=%s isr=%s", partition,
		kafka.leader, epoch, text_of(kafka.replicas), text_of(kafka.isr)));
}

static void poll_metadata(void)
{
	say("lives 1 2 3 4 5");
	say_partition(0);
	say("metadata 1 all controller=1");
}

static void poll_reassignments(void)
{
	if (kafka.adding | kafka.removing)
		say(arena_printf(ar, "reassigns a 0 replicas=%s adding=%s removing=%s",
			text_of(kafka.replicas), text_of(kafka.adding), text_of(kafka.removing)));
	say("reassigning 1");
}

static void read_znode(void)
{
	if (unread[0] == NODE_STATE)
		state("a", 0, kafka.leader, text_of(kafka.isr));
	if (unread[0] == NODE_TOPIC)
		znode("/brokers/topics/a",
			arena_printf(ar,
				"{\"version\":2,\"partitions\":{\"0\":[%s]},\"adding_replicas\":"
				"{\"0\":[%s]},\"removing_replicas\":{\"0\":[%s]}}",
				text_of(kafka.replicas), text_of(kafka.adding),
				text_of(kafka.removing)));
	unread[0] = unread[1];
	unread[1] = NODE_NONE;
}

static void assert_quiet(void)
{
	wait_for(1);
	assert_false(has_flapping_replica());
	if (report().headline != HEADLINE_HEALTHY)
		fail_msg("%s: replicas %s, adding %s, removing %s, ISR %s", report().summary,
			text_of(kafka.replicas), text_of(kafka.adding), text_of(kafka.removing),
			text_of(kafka.isr));
}

static void read_one_fact(void)
{
	if (!is_polled)
		read_znode();
	else if (kafka.is_busy || below(2) == 0)
		poll_metadata();
	else
		poll_reassignments();
	assert_quiet();
}

static void read_all_facts(void)
{
	if (is_polled) {
		poll_metadata();
		poll_reassignments();
		poll_metadata();
	}
	while (!is_polled && unread[0] != NODE_NONE)
		read_znode();
}

static void fire_watch(enum znode node)
{
	if (unread[0] != node)
		unread[unread[0] != NODE_NONE] = node;
}

/* ---- the controller ---- */

static void written(enum znode node)
{
	fire_watch(node);
	while (below(3) == 0)
		read_one_fact();
}

static void write_isr(unsigned isr)
{
	kafka.isr = isr;
	epoch++;
	written(NODE_STATE);
}

static void write_assignment(unsigned origin, unsigned target)
{
	kafka.replicas = origin | target;
	kafka.adding = target & ~origin;
	kafka.removing = origin & ~target;
	written(NODE_TOPIC);
}

static void start_move(unsigned target)
{
	kafka.is_busy = true;
	write_assignment(kafka.replicas, target);
	if (kafka.adding == 0)
		return;
	write_isr(kafka.isr);
	kafka.is_busy = false;
}

static void end_move(unsigned target)
{
	kafka.is_busy = true;
	if (!(leader_set() & target))
		kafka.leader = __builtin_ffs((int)target);
	write_isr(kafka.isr);
	while (kafka.isr != target)
		write_isr(kafka.isr - first_of(kafka.isr & ~target));
	write_assignment(target, target);
	kafka.is_busy = false;
}

static void finish_or_cancel(unsigned origin, unsigned target)
{
	while (target & ~kafka.isr) {
		if (below(8) == 0) {
			write_assignment(origin, origin);
			target = origin;
			break;
		}
		kafka.isr |= first_of(target & ~kafka.isr);
		written(NODE_STATE);
	}
	end_move(target);
	for (int i = 0; i < 2; i++)
		read_one_fact();
	read_all_facts();
}

/* ---- claims ---- */

static void start_cluster(void)
{
	kafka = (struct kafka){ .replicas = 7, .isr = 7, .leader = 1 };
	unread[0] = NODE_TOPIC;
	unread[1] = NODE_STATE;
	random_state = seed_state();
	model_allow_grace(fx->md);
	read_all_facts();
	wait_for(MODEL_CREATING_MS);
	start_watching();
	problems = problems_new();
	assert_false(has_flapping_replica());
}

static int stop_cluster(void **unused)
{
	problems_free(&problems);
	return end(unused);
}

static int with_zookeeper(void **unused)
{
	const char *tree = "/controller\t" CONTROLLER("1") "\n";

	begin_empty(unused);
	is_polled = false;
	for (int id = 1; id <= BROKERS; id++)
		tree = arena_printf(ar, "%s/brokers/ids/%d\t" BROKER "\n", tree, id);
	fixture_load_text(fx, tree);
	children("/brokers/topics", NAMES("a"));
	start_cluster();
	return 0;
}

static int through_brokers(void **unused)
{
	begin_empty(unused);
	is_polled = true;
	model_set_mode(fx->md, MODE_BROKERS);
	say("link 1 up");
	start_cluster();
	say("asked");
	return 0;
}

static void no_moment_of_a_move_is_an_alarm_or_a_problem(void **unused)
{
	for (int i = 0; i < MOVES; i++) {
		unsigned origin = kafka.replicas, target = 1 + below(SETS - 1);

		start_move(target);
		finish_or_cancel(origin, target);
		assert_null(strstr(news(), "isr-shrunk"));
		assert_quiet();
		start_watching();
	}
}

static void an_original_replica_that_drops_out_of_a_move_is_an_alarm_at_once(void **unused)
{
	int n_faults = 0;

	for (int i = 0; i < MOVES; i++) {
		unsigned origin = kafka.replicas, target = 1 + below(SETS - 1);
		unsigned victim = first_of(origin & ~leader_set() & below(SETS));

		start_move(target);
		if (kafka.adding != 0 && victim != 0) {
			read_all_facts();
			kafka.isr -= victim;
			fire_watch(NODE_STATE);
			read_all_facts();
			assert_string_equal(report().summary, "1 under-replicated");
			assert_non_null(strstr(news(), "isr-shrunk"));
			n_faults++;
			kafka.isr += victim;
			fire_watch(NODE_STATE);
			read_all_facts();
		}
		finish_or_cancel(origin, target);
		start_watching();
	}
	assert_true(n_faults > MOVES / 10);
}

static void an_assigned_replica_that_never_joins_is_an_alarm_after_the_grace(void **unused)
{
	znode("/brokers/topics/a", TOPIC("\"0\":[1,2,3,4]"));
	assert_quiet();
	wait_for(MODEL_GRACE_MS);
	assert_string_equal(report().summary, "1 under-replicated");
}

static void a_shrink_by_the_controller_is_an_alarm_at_the_next_poll(void **unused)
{
	mono_ms last_reading = cluster_as_of(fixture_cluster(fx));

	wait_for(1000);
	kafka.isr = 3;
	epoch++;
	poll_metadata();
	assert_quiet();
	assert_int_equal(cluster_as_of(fixture_cluster(fx)).ms, last_reading.ms);
	wait_for(1000);
	poll_metadata();
	assert_string_equal(report().summary, "1 under-replicated");
	assert_non_null(strstr(news(), "isr-shrunk"));
}

static void poll_two_partitions(void)
{
	say("lives 1 2 3 4 5");
	say_partition(0);
	say_partition(1);
	say("metadata 1 all controller=1");
}

static void a_broker_that_leaves_two_isrs_is_an_alarm_at_once(void **unused)
{
	poll_two_partitions();
	kafka.isr = 3;
	epoch++;
	poll_two_partitions();
	assert_int_equal(report().headline, HEADLINE_UNHEALTHY);
}

static void an_added_partition_has_some_seconds_for_its_first_leader(void **unused)
{
	znode("/brokers/topics/a", TOPIC("\"0\":[1,2,3],\"1\":[1,2,3]"));
	znode("/brokers/topics/a/partitions/1/state", NULL);
	assert_quiet();
	wait_for(MODEL_CREATING_MS);
	assert_int_equal(report().of[HEALTH_OFFLINE].count, 1);
}

static void resign(void)
{
	if (!is_polled) {
		znode("/controller", NULL);
		return;
	}
	say("lives 1 2 3 4 5");
	say_partition(0);
	say("metadata 1 all controller=-1");
}

static void an_election_of_the_controller_is_an_alarm_only_if_it_lasts(void **unused)
{
	resign();
	assert_int_not_equal(report().headline, HEADLINE_UNHEALTHY);
	wait_for(model_settle_wait(fx->md, fixture_now(fx)));
	resign();
	assert_int_equal(report().of[HEALTH_NO_CONTROLLER].count, 1);
}

static void a_suspended_console_reads_again_before_it_reports_an_election(void **unused)
{
	resign();
	wait_for(10 * MODEL_GRACE_MS);
	assert_int_not_equal(report().headline, HEADLINE_UNHEALTHY);
	wait_for(model_settle_wait(fx->md, fixture_now(fx)));
	resign();
	assert_int_equal(report().of[HEALTH_NO_CONTROLLER].count, 1);
}

static void a_controller_that_dies_gets_no_grace(void **unused)
{
	resign();
	children("/brokers/ids", NAMES("2", "3", "4", "5"));
	assert_int_equal(report().of[HEALTH_NO_CONTROLLER].count, 1);
}

/* Until a command that gets the same reading each time answers. */
static int count_readings(void)
{
	struct transients last = { 0 };
	int n = 1;

	while (n < 9 &&
		transients_need_reading(
			&last, fixture_cluster(fx), (mono_ms){ fx->at }, fixture_now(fx)))
		n++;
	transients_fini(&last);
	return n;
}

static void a_command_reads_again_only_for_a_new_finding_without_a_failure(void **unused)
{
	assert_int_equal(count_readings(), 1);
	state("a", 0, 1, "1,2");
	assert_int_equal(count_readings(), 2);
	wait_for(60000);
	assert_int_equal(count_readings(), 1);
	state("a", 0, 1, "1");
	children("/brokers/ids", NAMES("1", "3", "4", "5"));
	assert_int_equal(count_readings(), 1);
}

static bool reads_again(struct transients *last, const char *second_partition)
{
	struct fixture *reading = fixture_new();

	model_set_mode(reading->md, MODE_BROKERS);
	fixture_said(reading,
		arena_printf(ar,
			"lives 1 2 3\nsays a 0 leader=1 replicas=1,2 isr=1\nsays a 1 leader=1 %s\n"
			"metadata 1 all controller=1\nreassigning 1\nasked",
			second_partition));
	bool is_needed = transients_need_reading(
		last, fixture_cluster(reading), (mono_ms){ reading->at }, fixture_now(reading));

	fixture_free(&reading);
	return is_needed;
}

static void a_move_that_ends_during_the_second_reading_needs_a_third(void **unused)
{
	struct transients last = { 0 };

	assert_true(reads_again(&last, "replicas=1,2 isr=1,2"));
	assert_true(reads_again(&last, "replicas=1,2,3 isr=1,2"));
	assert_false(reads_again(&last, "replicas=1,2,3 isr=1,2"));
	transients_fini(&last);
}

static bool reads_single_partitions_again(struct transients *last, const char *moves)
{
	struct fixture *reading = fixture_new();

	model_set_mode(reading->md, MODE_BROKERS);
	fixture_said(reading,
		arena_printf(ar,
			"lives 1 2 3\nsays a 0 leader=1 replicas=1,2 isr=1\n"
			"says b 0 leader=1 replicas=1,2,3 isr=1,2\n"
			"metadata 1 all controller=1\n%sreassigning 1\nasked",
			moves));
	bool is_needed = transients_need_reading(
		last, fixture_cluster(reading), (mono_ms){ reading->at }, fixture_now(reading));

	fixture_free(&reading);
	return is_needed;
}

static void a_move_of_the_first_list_that_has_ended_needs_a_third_reading(void **unused)
{
	struct transients last = { 0 };

	assert_true(reads_single_partitions_again(
		&last, "reassigns b 0 replicas=1,2,3 adding=3 removing=\n"));
	assert_true(reads_single_partitions_again(&last, ""));
	assert_false(reads_single_partitions_again(&last, ""));
	transients_fini(&last);
}

static void a_broker_in_kraft_mode_is_not_down_if_metadata_comes_before_its_topics(void **unused)
{
	struct fixture *reading = fixture_new();

	fixture_children(reading, "/brokers/ids", NAMES("2"));
	fixture_znode(reading, "/controller",
		"{\"version\":2,\"brokerid\":101,\"timestamp\":\"1\",\"kraftControllerEpoch\":1}");
	fixture_said(reading, "lives 1 2\nmetadata 2 all controller=2");
	fixture_children(reading, "/brokers/topics", NAMES("a"));
	fixture_znode(reading, "/brokers/topics/a", "{\"version\":1,\"partitions\":{\"0\":[1,2]}}");
	fixture_loaded(reading);
	assert_true(cluster_has_left_zookeeper(fixture_cluster(reading)));
	fixture_free(&reading);
}

static bool flaps_with(unsigned isr)
{
	kafka.isr = isr;
	fire_watch(NODE_STATE);
	wait_for(3000);
	read_all_facts();
	return has_flapping_replica();
}

static void a_replica_flaps_from_its_third_return_until_it_is_stable(void **unused)
{
	for (int i = 1; i <= 3; i++) {
		assert_false(flaps_with(3));
		assert_int_equal(flaps_with(7), i == 3);
	}
	wait_for(240000);
	assert_true(flaps_with(7));
	wait_for(60000);
	assert_false(flaps_with(7));
}

static bool is_healthy_with_short_isr(void)
{
	say("says b 0 leader=1 epoch=1 replicas=1,2,3 isr=1,2");
	poll_metadata();
	return report().headline == HEADLINE_HEALTHY;
}

static void a_new_topic_may_appear_with_an_unlisted_move(void **unused)
{
	assert_true(is_healthy_with_short_isr());
	assert_true(is_healthy_with_short_isr());
	poll_reassignments();
	assert_false(is_healthy_with_short_isr());
}

static void a_new_topic_is_under_replicated_or_moving_until_the_next_list(void **unused)
{
	wait_for(LONG_CACHE_LAG_MS + 1000);
	assert_true(is_healthy_with_short_isr());
	wait_for(LONG_CACHE_LAG_MS + 1000);
	assert_string_equal(report().summary, "1 under-replicated or moving");
	poll_reassignments();
	assert_false(is_healthy_with_short_isr());
	assert_string_equal(report().summary, "1 under-replicated");
}

static void restarts_are_no_flapping(void **unused)
{
	for (int i = 0; i < 5; i++) {
		assert_false(flaps_with(3));
		children("/brokers/ids", NAMES("1", "2", "4", "5"));
		children("/brokers/ids", NAMES("1", "2", "3", "4", "5"));
		assert_false(flaps_with(7));
	}
}

#define CLAIM(claim, source) \
	((struct CMUnitTest){ .name = #claim " " #source, \
		.test_func = (claim), \
		.setup_func = (source), \
		.teardown_func = stop_cluster })
#define IN_BOTH(claim) CLAIM(claim, with_zookeeper), CLAIM(claim, through_brokers)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		IN_BOTH(no_moment_of_a_move_is_an_alarm_or_a_problem),
		IN_BOTH(an_original_replica_that_drops_out_of_a_move_is_an_alarm_at_once),
		IN_BOTH(an_election_of_the_controller_is_an_alarm_only_if_it_lasts),
		IN_BOTH(a_suspended_console_reads_again_before_it_reports_an_election),
		IN_BOTH(a_replica_flaps_from_its_third_return_until_it_is_stable),
		CLAIM(restarts_are_no_flapping, with_zookeeper),
		CLAIM(an_assigned_replica_that_never_joins_is_an_alarm_after_the_grace,
			with_zookeeper),
		CLAIM(a_shrink_by_the_controller_is_an_alarm_at_the_next_poll, through_brokers),
		CLAIM(a_broker_that_leaves_two_isrs_is_an_alarm_at_once, through_brokers),
		CLAIM(an_added_partition_has_some_seconds_for_its_first_leader, with_zookeeper),
		CLAIM(a_new_topic_may_appear_with_an_unlisted_move, through_brokers),
		CLAIM(a_new_topic_is_under_replicated_or_moving_until_the_next_list,
			through_brokers),
		CLAIM(a_controller_that_dies_gets_no_grace, with_zookeeper),
		CLAIM(a_command_reads_again_only_for_a_new_finding_without_a_failure,
			with_zookeeper),
		CLAIM(a_move_that_ends_during_the_second_reading_needs_a_third, with_zookeeper),
		CLAIM(a_move_of_the_first_list_that_has_ended_needs_a_third_reading,
			with_zookeeper),
		CLAIM(a_broker_in_kraft_mode_is_not_down_if_metadata_comes_before_its_topics,
			with_zookeeper),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
