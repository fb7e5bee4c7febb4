/* SPDX-License-Identifier: Apache-2.0 */
/* When the view of a KRaft cluster counts as old. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/cluster/cluster.h"
#include "core/model/model.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static struct model *model;

static struct event *event_at(enum event_kind kind, const char *why, dur_ms at)
{
	return event_of_broker(kind, 1, why, (mono_ms){ at }, (wall_ms){ at });
}

static enum standstill apply(struct event *ev)
{
	model_apply(model, ev);
	return model_cluster(model)->kraft.standstill;
}

static enum standstill applied(dur_ms at, int64_t offset)
{
	struct event *ev = event_at(EV_APPLIED, NULL, at);

	ev->u.number = offset;
	return apply(ev);
}

/* Both followers have been silent for so long. */
static enum standstill quorum(dur_ms at, int64_t committed, dur_ms silence)
{
	struct voter voters[] = { { 1, 0, 0 }, { 2, 0, silence }, { 3, 0, silence } };
	struct event *ev = event_at(EV_QUORUM, NULL, at);

	ev->u.quorum = (struct quorum){ 1, 1, committed + 1,
		.voters = mem_dup(voters, sizeof(voters)), .n_voters = 3 };
	return apply(ev);
}

/* The last tick, offset 101, comes at 1,500 ms. */
static int start(void **unused)
{
	model = model_new();
	model_set_mode(model, MODE_BROKERS);
	applied(1000, 100);
	applied(1500, 101);
	return 0;
}

static int stop(void **unused)
{
	model_free(&model);
	return 0;
}

static void an_answer_from_before_a_standstill_does_not_excuse_it(void **unused)
{
	quorum(1600, 101, 0);
	assert_int_equal(applied(3499, 101), STANDSTILL_NONE);
	assert_int_equal(applied(3500, 101), STANDSTILL_QUORUM);
	assert_int_equal(applied(9000, 102), STANDSTILL_NONE);
}

static void without_ticks_the_view_is_live_while_the_quorum_confirms_it(void **unused)
{
	for (dur_ms at = 2700; at < 20000; at += 900) {
		assert_int_equal(quorum(at, 101, 400), STANDSTILL_NONE);
		assert_int_equal(applied(at + 850, 101), STANDSTILL_NONE);
	}
	assert_int_equal(applied(23000, 101), STANDSTILL_QUORUM);
}

static void a_leader_without_followers_confirms_nothing(void **unused)
{
	assert_int_equal(quorum(3500, 101, 2000), STANDSTILL_QUORUM);
}

static void a_standstill_without_the_quorum_is_unexplained(void **unused)
{
	apply(event_at(EV_QUORUM, "forbidden", 1600));
	assert_int_equal(applied(3500, 101), STANDSTILL_UNEXPLAINED);
}

static void a_broker_that_advances_too_slowly_lags(void **unused)
{
	assert_int_equal(quorum(1600, 5000, 0), STANDSTILL_NONE);
	applied(4500, 200);
	assert_int_equal(quorum(4600, 5006, 0), STANDSTILL_BROKER);
	assert_int_equal(applied(5000, 300), STANDSTILL_BROKER);
	assert_int_equal(applied(5500, 5007), STANDSTILL_NONE);
}

static void a_new_log_with_lower_offsets_is_followed(void **unused)
{
	assert_int_equal(applied(30000, 7), STANDSTILL_QUORUM);
	assert_int_equal(quorum(30100, 7, 0), STANDSTILL_NONE);
	assert_int_equal(model_cluster(model)->kraft.newest, 7);
}

static void a_late_offset_is_no_standstill_and_no_lag(void **unused)
{
	assert_int_equal(apply(event_at(EV_APPLIED, "no answer yet", 3600)), STANDSTILL_NONE);
	for (dur_ms at = 4000; at < 9000; at += 1000)
		assert_int_equal(quorum(at, 98 + at / 500, 0), STANDSTILL_NONE);
	assert_int_equal(applied(9000, 101), STANDSTILL_BROKER);
}

static void a_lost_majority_shows_also_while_the_offset_is_late(void **unused)
{
	assert_int_equal(quorum(8000, 101, 6000), STANDSTILL_QUORUM);
}

static void on_a_slow_link_a_standstill_waits_for_its_explanation(void **unused)
{
	struct event *ev = event_at(EV_APPLIED, NULL, 5000);

	ev->u.number = 101;
	ev->round_trip = 1500;
	assert_int_equal(apply(ev), STANDSTILL_SLOW);
	assert_int_equal(quorum(6000, 101, 4000), STANDSTILL_QUORUM);
}

static const char *doubt_with_link(struct fixture *fx, struct link_info link)
{
	struct event *ev = event_at(EV_LINK, NULL, fx->at);

	link.is_kraft = true;
	ev->u.link = mem_dup(&link, sizeof(link));
	model_apply(fx->md, ev);
	return cluster_cache_doubt(fixture_cluster(fx));
}

static void a_first_connection_in_progress_leaves_the_view_live(void **unused)
{
	struct link_info link = { .state = LINK_CONNECTING, .tries = 1, .address = "kafka1:9092" };
	struct fixture *fx = fixture_new();

	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		"lives 1\n"
		"says orders 0 leader=1 replicas=1 isr=1\n"
		"metadata 1 all controller=1\n"
		"asked");
	assert_null(doubt_with_link(fx, link));
	link.state = LINK_FAILED;
	assert_string_equal(doubt_with_link(fx, link), "no answer from the brokers");
	link.state = LINK_CONNECTING;
	link.tries++;
	assert_string_equal(doubt_with_link(fx, link), "no answer from the brokers");
	fixture_free(&fx);
}

/* The quorum's answer can be late because its forwarding broker is paused. */
static void one_broker_that_stands_still_does_not_blame_the_controllers(void **unused)
{
	struct fixture *fx = fixture_new();
	struct model *plain = model;

	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, "lives 1 2\nmetadata 1 all controller=1\nasked");
	model = fx->md;
	applied(fx->at, 100);
	applied(fx->at + 500, 101);
	assert_int_equal(applied(fx->at + 2500, 101), STANDSTILL_SLOW);

	struct event *second = event_at(EV_APPLIED, NULL, fx->at + 2600);

	second->id = 2;
	second->u.number = 101;
	assert_int_equal(apply(second), STANDSTILL_QUORUM);
	model = plain;
	fixture_free(&fx);
}

static void a_higher_offset_of_another_broker_ends_no_standstill(void **unused)
{
	struct event *second = event_at(EV_APPLIED, NULL, 5000);

	applied(3000, 101);
	second->id = 2;
	second->u.number = 103;
	assert_int_not_equal(apply(second), STANDSTILL_NONE);

	second = event_at(EV_APPLIED, NULL, 5400);
	second->id = 2;
	second->u.number = 104;
	assert_int_equal(apply(second), STANDSTILL_NONE);
}

static void an_offset_above_the_quorums_last_answer_ends_a_standstill(void **unused)
{
	struct event *second = event_at(EV_APPLIED, NULL, 5000);

	applied(4000, 101);
	assert_int_equal(quorum(4500, 107, 0), STANDSTILL_BROKER);
	second->id = 2;
	second->u.number = 108;
	assert_int_equal(apply(second), STANDSTILL_NONE);
	assert_int_equal(quorum(5600, 109, 0), STANDSTILL_NONE);
	assert_int_equal(model_cluster(model)->kraft.advanced.ms, 5000);
}

static void a_step_to_an_offset_that_was_reached_long_ago_ends_no_standstill(void **unused)
{
	struct event *late = event_at(EV_APPLIED, NULL, 9000);

	assert_int_equal(applied(8500, 101), STANDSTILL_QUORUM);
	late->u.number = 102;
	late->reached.ms = 2000;
	assert_int_equal(apply(late), STANDSTILL_QUORUM);
}

static void quorum_led_by(struct fixture *fx, int32_t leader)
{
	struct event *ev = event_at(EV_QUORUM, NULL, fx->at);

	ev->u.quorum = (struct quorum){ .leader = leader, .epoch = leader };
	model_apply(fx->md, ev);
}

static void a_failed_query_during_an_election_hides_no_new_controller(void **unused)
{
	struct fixture *fx = fixture_new();
	const struct transitions *all = &fixture_cluster(fx)->transitions;

	model_set_mode(fx->md, MODE_KRAFT);
	fixture_said(fx, "lives 1 2\nmetadata 1 all controller=1\nasked");
	quorum_led_by(fx, 2);
	uint64_t position = all->end;

	model_apply(fx->md, event_at(EV_QUORUM, "no answer", fx->at));
	quorum_led_by(fx, 2);
	assert_null(transitions_next(all, &position));

	model_apply(fx->md, event_at(EV_QUORUM, "the controllers have no leader", fx->at));
	quorum_led_by(fx, 3);
	const struct transition *change = transitions_next(all, &position);

	assert_non_null(change);
	assert_int_equal(change->kind, TRANSITION_CONTROLLER);
	assert_int_equal(change->before.number, 2);
	assert_int_equal(change->after.number, 3);
	fixture_free(&fx);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, start, stop)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(an_answer_from_before_a_standstill_does_not_excuse_it),
		TEST(without_ticks_the_view_is_live_while_the_quorum_confirms_it),
		TEST(a_leader_without_followers_confirms_nothing),
		TEST(a_standstill_without_the_quorum_is_unexplained),
		TEST(a_broker_that_advances_too_slowly_lags),
		TEST(a_new_log_with_lower_offsets_is_followed),
		TEST(a_late_offset_is_no_standstill_and_no_lag),
		TEST(a_lost_majority_shows_also_while_the_offset_is_late),
		TEST(on_a_slow_link_a_standstill_waits_for_its_explanation),
		TEST(one_broker_that_stands_still_does_not_blame_the_controllers),
		TEST(a_higher_offset_of_another_broker_ends_no_standstill),
		TEST(an_offset_above_the_quorums_last_answer_ends_a_standstill),
		TEST(a_step_to_an_offset_that_was_reached_long_ago_ends_no_standstill),
		TEST(a_first_connection_in_progress_leaves_the_view_live),
		TEST(a_failed_query_during_an_election_hides_no_new_controller),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
