/* SPDX-License-Identifier: Apache-2.0 */
/* Tests core/deletion/rules.md#topic-rules, the advice and the attempts.
 * test_deletion_lookalikes.c tests the remaining rules. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/history.h"
#include "tests/lib/scene.h"
#include "tests/lib/unit.h"


#define assert_topic(st, text) assert_string_equal(stage_topic(st), text)
#define assert_has(text, part) assert_non_null(strstr(text, part))

static void never_advises_taking_the_marker_away(const struct deletion *de)
{
	assert_null(strstr(de->act, "marker"));
	assert_null(strstr(de->act, "/admin/delete_topics"));
}

/* Marker and pass, then rest; brokers told what is left: broker 3's, unless gone. */
static struct stage *passed(bool is_gone)
{
	struct stage *st = scene_passed();

	stage_holds(st, 3, is_gone ? -1 : 3000);
	return st;
}

static void t1_a_marker_that_just_came_is_queued_and_waits_for_nothing(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	assert_topic(st, "T1 queued certain");
	assert_string_equal(st->de->why, "");
	assert_string_equal(st->de->next, "The controller starts the deletion, usually within a second.");
	assert_string_equal(st->de->act, "");
	stage_free(&st);
}

static void t1_without_a_controller_for_ten_seconds_that_is_why(void **state)
{
	struct stage *st = stage_new();

	stage_turn(st);
	stage_no_controller(st);
	stage_mark(st);
	assert_topic(st, "T1 queued certain"); /* an election takes a moment */
	stage_rest(st, REST);
	assert_topic(st, "T1 queued certain: controller-absent certain");
	assert_string_equal(st->de->why, "no controller");
	assert_string_equal(st->de->next, "The next controller continues all queued deletions.");
	assert_string_equal(st->de->act, "Check that the brokers reach ZooKeeper. If they do, controller.log on the brokers shows why no controller can start. "
		"Don't restart a broker before that: the partitions that it leads would go offline.");
	stage_free(&st);
}

/* As a batch command finds it, which looks once. */
static void a_cluster_found_without_a_controller_is_blocked_by_that(void **state)
{
	struct stage *st = stage_new();

	stage_no_controller(st);
	stage_mark(st);
	assert_topic(st, "T1 queued certain: controller-absent likely");
	stage_free(&st);
	st = stage_new();
	stage_mark(st);
	stage_pass(st);
	stage_no_controller(st);
	assert_topic(st, "T3 waiting certain: controller-absent likely"); /* nothing else blocks it */
	stage_free(&st);
}

static void without_a_broker_and_a_controller_the_brokers_are_to_be_started(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	for (int32_t id = 1; id <= 4; id++)
		stage_down(st, id);
	stage_no_controller(st);
	stage_look(st);
	assert_string_equal(st->de->why, "no controller");
	assert_string_equal(st->de->act, "Start the brokers.");
	stage_free(&st);
}

static void t1_a_silent_controller_is_likely_why(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_said(st, "link 4 failed timed-out\n");
	stage_look(st);
	stage_rest(st, REST);
	assert_topic(st, "T1 queued certain: controller-silent 4 likely");
	assert_string_equal(st->de->why, "controller 4 unreachable");
	stage_free(&st);
}

static void t1_a_controller_that_may_not_delete_will_refuse(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_said(st, "settings 4 delete.topic.enable=false\n");
	st->ctrl = KNOW_PRESENT;
	assert_topic(st, "T1 queued certain: deletion-disabled 4 likely");
	stage_free(&st);
}

/* It may have been started with another one since. */
static void a_setting_that_can_not_be_read_any_more_blocks_nothing(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_said(st, "settings 4 delete.topic.enable=false\n");
	st->ctrl = KNOW_PRESENT;
	model_apply(st->fx->md, event_of_broker(EV_BROKER_SETTINGS, 4, "no permission", (mono_ms){ 1 + st->fx->at }, fixture_now(st->fx)));
	assert_topic(st, "T1 queued certain");
	stage_free(&st);
}

static void t2_a_topic_queued_at_an_election_waits_for_an_event(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_elect(st, 1);
	stage_rest(st, REST);
	st->ctrl = KNOW_ABSENT;
	assert_topic(st, "T2 queued certain: no-trigger likely");
	stage_free(&st);
}

static void t3_a_pass_under_way_runs(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_pass(st);
	st->ctrl = KNOW_ABSENT;
	assert_topic(st, "T3 running certain");
	assert_string_equal(st->de->why, "");
	stage_free(&st);
}

/* The controller's word is remembered from an earlier run; what holds the topic up no broker has told yet. */
static void t3_while_no_broker_has_told_is_not_certain(void **state)
{
	static const char *const none[] = { NULL }, *const marked[] = { "t", NULL };
	struct fixture *fx = fixture_new();
	struct deletions *ds = deletions_new();
	struct deletion_history *wi;
	struct cluster cl;

	fixture_load_text(fx,
		"/brokers/ids/1\t{\"listener_security_protocol_map\":{\"P\":\"PLAINTEXT\"},\"endpoints\":[\"P://b1:9092\"],"
		"\"jmx_port\":-1,\"port\":1,\"host\":\"h\",\"version\":4,\"timestamp\":\"1\"}\n"
		"/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n/controller_epoch\t7\n"
		"/brokers/topics/t\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
		"/brokers/topics/t/partitions/0/state\t{\"controller_epoch\":7,\"leader\":-1,\"version\":1,\"leader_epoch\":8,\"isr\":[1]}\n");
	fixture_children(fx, "/admin/delete_topics", none);
	fixture_children(fx, "/admin/delete_topics", marked);
	fixture_znode(fx, "/admin/delete_topics/t", "");
	cl = *fixture_cluster(fx);
	wi = history_copy(cl.histories[0]);
	wi->ctrl_lists = KNOW_ABSENT;
	wi->ctrl_polls = 3;
	wi->ctrl_epoch = 7;
	cl.histories = &wi;
	deletions_update(ds, &cl, NULL, (mono_ms){ 1 + fx->at }, fixture_now(fx));
	assert_int_equal(deletions_find(ds, "t")->n_by_phase[PHASE_UNKNOWN], 1);
	assert_string_equal(deletions_find(ds, "t")->rule, "T3");
	assert_int_equal(deletions_find(ds, "t")->certainty, CERTAINTY_LIKELY);
	deletions_free(&ds);
	history_free(&wi);
	fixture_free(&fx);
}

static void t4_waits_for_a_broker_that_is_down(void **state)
{
	struct stage *st = stage_new();

	stage_down(st, 3);
	stage_mark(st);
	stage_pass(st);
	assert_topic(st, "T4 waiting certain: broker-down 3 certain"); /* down since before the marker */
	stage_rest(st, REST);
	stage_all_gone(st);
	assert_topic(st, "T4 waiting certain: broker-down 3 certain");
	assert_string_equal(st->de->why, "broker 3 down");
	assert_string_equal(st->de->next, "The controller retries when broker 3 starts.");
	assert_string_equal(st->de->act, "Start broker 3. If a broker is lost for good, check that no partition of the cluster is offline. Then start an empty broker with the same id.");
	assert_string_equal(st->de->blockers[0].text, "broker 3 (b3.example) is down");
	assert_string_equal(st->de->blockers[0].lasting, "broker 3 (b3.example) has been down");
	assert_true(st->de->blockers[0].since.ms != 0);
	assert_int_equal(st->de->blockers[0].n_replicas, 1);
	assert_int_equal(st->de->bytes_left, 3000);
	assert_int_equal(st->de->n_by_phase[PHASE_DONE], 2);
	assert_int_equal(st->de->n_by_phase[PHASE_WAITING], 1);
	stage_free(&st);
}

static void while_it_waits_what_holds_for_others_clients_and_disks_is_told(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	assert_string_equal(stage_look(st)->meantime, ""); /* not yet known to wait */
	stage_free(&st);
	st = stage_new();
	stage_down(st, 3);
	stage_mark(st);
	stage_pass(st);
	stage_rest(st, REST);
	stage_all_gone(st);
	assert_string_equal(stage_look(st)->meantime,
		"Other deletions are not blocked. The topic's name can't be used again until this deletion is done.");
	stage_elect(st, 1);
	stage_holds(st, 1, 0);
	stage_holds(st, 2, 0);
	assert_has(stage_look(st)->meantime, " The last controller election created deleted replicas again, without data.");
	stage_free(&st);
}

static void without_a_controller_every_deletion_waits(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_no_controller(st);
	stage_look(st);
	stage_rest(st, REST);
	assert_string_equal(stage_look(st)->meantime, "All other deletions are waiting for the controller, too.");
	stage_free(&st);
}

static void t4_names_all_brokers_that_are_down(void **state)
{
	struct stage *st = stage_new();

	stage_down(st, 2);
	stage_down(st, 3);
	stage_mark(st);
	stage_pass(st);
	stage_rest(st, REST);
	stage_holds(st, 1, -1);
	assert_topic(st, "T4 waiting certain: broker-down 2 certain, broker-down 3 certain");
	assert_string_equal(st->de->why, "brokers 2 and 3 down");
	assert_has(st->de->act, "Start brokers 2 and 3.");
	assert_string_equal(st->de->next, "The controller retries when brokers 2 and 3 start.");
	stage_free(&st);
}

static void t4_goes_on_when_the_broker_registers(void **state)
{
	struct stage *st = scene_down_before();

	stage_look(st);
	stage_up(st, 3);
	st->ctrl = KNOW_ABSENT;
	assert_topic(st, "T3 running certain");
	assert_string_equal(st->de->attempts[st->de->n_attempts - 1].trigger, "broker 3 registered");
	stage_free(&st);
}

static void t5_a_bad_dir_is_mended_first_and_then_the_broker_restarted(void **state)
{
	struct stage *st = passed(true);

	stage_free(&st);
	st = passed(false);
	stage_bad_dir(st, 3, "/d1", -1);
	assert_topic(st, "T5 waiting certain: log-dir-offline 3 /d1 certain");
	assert_string_equal(st->de->why, "broker 3: d1 offline");
	assert_string_equal(st->de->act, "Repair the disk, or remove /d1 from log.dirs. Then restart broker 3. A restart alone doesn't help.");
	assert_string_equal(st->de->next, "The controller retries when broker 3 starts with all log dirs online.");
	assert_int_equal(st->de->acts, DELETION_ACT_RESTART);
	assert_int_equal(st->de->restart, 3);
	stage_free(&st);
}

static void t4_and_t5_at_once_names_both(void **state)
{
	struct stage *st = passed(false);

	stage_bad_dir(st, 3, "/d1", -1);
	stage_down(st, 2);
	stage_elect(st, 1);
	stage_rest(st, REST);
	stage_look(st);
	assert_string_equal(st->de->why, "broker 2 down");
	assert_has(st->de->act, "Start broker 2.");
	assert_has(st->de->act, "Repair the disk, or remove /d1 from log.dirs. Then restart broker 3.");
	assert_int_equal(st->de->restart, 3);
	stage_free(&st);
}

static void t6_a_reassignment_after_an_election_never_ends(void **state)
{
	struct stage *st = stage_new();

	stage_assign(st, "3", "");
	stage_mark(st);
	stage_pass(st);
	stage_elect(st, 1);
	stage_rest(st, REST);
	stage_holds(st, 3, 10);
	st->ctrl = KNOW_ABSENT;
	assert_topic(st, "T6 waiting certain: reassigning certain");
	assert_string_equal(st->de->why, "partition 0 is moving");
	assert_string_equal(st->de->next, "The controller retries when a broker that has a replica of the topic starts.");
	assert_string_equal(st->de->act, "Restart one broker that has a replica of the topic. A controller election doesn't help.");
	assert_int_equal(st->de->acts, DELETION_ACT_RESTART);
	assert_int_equal(st->de->restart, BROKER_NONE);
	assert_true(st->de->replicas[2].is_adding);
	stage_free(&st);
}

static void t7a_a_replica_that_stays_though_nothing_is_in_the_way(void **state)
{
	struct stage *st = passed(false);

	stage_rest(st, LONG);
	stage_holds(st, 3, 3000);
	assert_topic(st, "T7a waiting likely: no-trigger 3 likely, refused-stale 3 guess");
	assert_string_equal(st->de->act, "Restart broker 3. If that doesn't help, move the controller: {new-controller|use the console}.");
	assert_int_equal(st->de->acts, DELETION_ACT_RESTART | DELETION_ACT_MOVE_CONTROLLER);
	stage_free(&st);
}

static void t7b_all_replicas_gone_and_the_nodes_stay(void **state)
{
	struct stage *st = passed(true);

	assert_topic(st, "T3 running likely");
	stage_rest(st, LONG);
	assert_topic(st, "T7b waiting likely: no-trigger likely");
	assert_string_equal(st->de->why, "no retry is due");
	stage_free(&st);
}

static void t8_nodes_that_go_one_by_one_are_the_end(void **state)
{
	struct stage *st = stage_new();

	fixture_znode(st->fx, "/brokers/topics/t", "{\"version\":2,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]},\"adding_replicas\":{},\"removing_replicas\":{}}");
	fixture_znode(st->fx, "/brokers/topics/t/partitions/1/state", "{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_epoch\":5,\"isr\":[2,3]}");
	stage_mark(st);
	fixture_znode(st->fx, "/brokers/topics/t/partitions/1/state", "{\"controller_epoch\":7,\"leader\":-1,\"version\":1,\"leader_epoch\":9,\"isr\":[2]}");
	stage_pass(st);
	fixture_znode(st->fx, "/brokers/topics/t/partitions/0/state", NULL);
	assert_topic(st, "T8 finishing likely");
	stage_free(&st);
}

/* ---- without brokers --------------------------------------------------------------------------- */

static void when_brokers_are_not_asked_the_dead_one_is_named_all_the_same(void **state)
{
	static const char *const none[] = { NULL }, *const marked[] = { "t", NULL };
	struct fixture *fx = fixture_new();
	struct deletions *ds = deletions_new();
	const struct deletion *de;

	fixture_load_text(fx,
		"/brokers/ids/1\t{\"listener_security_protocol_map\":{\"P\":\"PLAINTEXT\"},\"endpoints\":[\"P://b1:9092\"],"
		"\"jmx_port\":-1,\"port\":1,\"host\":\"h\",\"version\":4,\"timestamp\":\"1\"}\n"
		"/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n/controller_epoch\t7\n"
		"/brokers/topics/t\t{\"version\":2,\"partitions\":{\"0\":[1,2]}}\n"
		"/brokers/topics/t/partitions/0/state\t{\"controller_epoch\":7,\"leader\":-1,\"version\":1,\"leader_epoch\":8,\"isr\":[1]}\n");
	fixture_children(fx, "/admin/delete_topics", none);
	fixture_children(fx, "/admin/delete_topics", marked);
	fixture_znode(fx, "/admin/delete_topics/t", "");
	assert_true(deletions_update(ds, fixture_cluster(fx), NULL, (mono_ms){ 1 + fx->at + REST }, (wall_ms){ fixture_now(fx).ms + REST }));
	de = deletions_find(ds, "t");
	assert_int_equal(de->state, DELETION_WAITING);
	assert_string_equal(de->why, "broker 2 down");
	assert_int_equal(de->n_by_phase[PHASE_UNKNOWN], 1);
	assert_int_equal(de->bytes_left, -1);
	deletions_free(&ds);
	fixture_free(&fx);
}

/* ---- too quick to follow ---------------------------------------------------------------------------- */

static const char *const no_names[] = { NULL }, *const t_alone[] = { "t", NULL };

static void a_topic_that_goes_without_a_marker_is_told_and_never_certain(void **state)
{
	struct stage *st = stage_new();

	(void)state;
	fixture_children(st->fx, "/brokers/topics", no_names);
	assert_topic(st, "T11 done likely");
	assert_true(st->de->is_unmarked);
	assert_false(st->de->is_followed);
	assert_true(st->de->marked_at.ms == 0 && st->de->ended_at.ms != 0);
	assert_int_equal(st->de->n_attempts, 0);
	assert_int_equal(st->de->n_replicas, 3);
	assert_int_equal(st->de->replicas[0].certainty, CERTAINTY_LIKELY);
	assert_has(st->de->end_reason, "without a deletion marker. The deletion was too fast to follow, or the topic's node was removed by hand.");
	fixture_children(st->fx, "/brokers/topics", t_alone);
	fixture_znode(st->fx, "/brokers/topics/t", "{\"version\":2,\"partitions\":{\"0\":[1,2,3]}}");
	assert_topic(st, "T12 recreated certain");
	stage_free(&st);
}

static void one_whose_node_was_never_read_is_told_too(void **state)
{
	static const char *const both[] = { "t", "u", NULL };
	struct deletions *ds = deletions_new();
	struct stage *st = stage_new();
	const struct deletion *de;

	(void)state;
	fixture_children(st->fx, "/brokers/topics", both);
	fixture_children(st->fx, "/brokers/topics", t_alone);
	deletions_update(ds, fixture_cluster(st->fx), NULL, (mono_ms){ 1 + st->fx->at }, fixture_now(st->fx));
	de = deletions_find(ds, "u");
	assert_non_null(de);
	assert_true(de->is_unmarked && de->identity.czxid == 0 && de->state == DELETION_DONE && de->certainty == CERTAINTY_LIKELY);
	assert_int_equal(de->n_replicas, 0);
	assert_null(strstr(de->end_reason, "No topic had this name"));
	deletions_free(&ds);
	fixture_znode(st->fx, "/brokers/topics/t", NULL); /* before the list says so */
	assert_topic(st, "T11 done likely");
	assert_true(st->de->is_unmarked && st->de->n_replicas == 3);
	stage_free(&st);
}

/* As by a tool that removes the nodes of thousands. */
static void of_many_that_go_without_a_marker_the_last_ones_are_told(void **state)
{
	char text[300][8];
	const char *names[301];
	struct deletions *ds = deletions_new();
	struct stage *st = stage_new();

	(void)state;
	for (int i = 0; i < 300; i++) {
		str_printf(text[i], sizeof(text[i]), "x%03d", i);
		names[i] = text[i];
	}
	names[300] = NULL;
	fixture_children(st->fx, "/brokers/topics", names);
	for (int i = 0; i <= 300; i += 20)
		fixture_children(st->fx, "/brokers/topics", &names[i]);
	deletions_update(ds, fixture_cluster(st->fx), NULL, (mono_ms){ 1 + st->fx->at }, fixture_now(st->fx));
	assert_int_equal(deletions_count(ds), HISTORIES_UNMARKED_MAX);
	assert_null(deletions_find(ds, "x000"));
	assert_non_null(deletions_find(ds, "x299"));
	deletions_free(&ds);
	stage_free(&st);
}

static void a_marker_that_is_seen_after_its_topic_went_is_of_the_same_deletion(void **state)
{
	struct stage *st = stage_new();

	(void)state;
	fixture_children(st->fx, "/brokers/topics", no_names);
	stage_look(st);
	stage_mark(st);
	stage_look(st);
	assert_int_equal(deletions_count(st->ds), 1);
	assert_false(st->de->is_unmarked);
	assert_true(st->de->identity.czxid != 0);
	stage_unmark(st);
	assert_topic(st, "T11 done certain");
	assert_int_equal(deletions_count(st->ds), 1);
	stage_free(&st);
}

static void what_went_while_nobody_watched_is_not_told(void **state)
{
	struct stage *st = stage_new();

	(void)state;
	fixture_new_epoch(st->fx);
	fixture_children(st->fx, "/brokers/topics", no_names);
	stage_turn(st);
	assert_int_equal(deletions_count(st->ds), 0);
	stage_free(&st);
}

/* ---- the end ------------------------------------------------------------------------------------- */

static struct stage *ended(void)
{
	static const char *const none[] = { NULL };
	struct stage *st = passed(true);

	stage_look(st);
	fixture_children(st->fx, "/brokers/topics", none);
	stage_unmark(st);
	return st;
}

static void t11_space_is_free_a_minute_after_the_last_replica_went_or_as_its_broker_says(void **state)
{
	struct stage *st = ended();
	int64_t last = 0;

	assert_topic(st, "T11 done certain");
	for (size_t i = 0; i < st->list[0]->n_replicas; i++)
		if (st->list[0]->replicas[i].gone.ms > last)
			last = st->list[0]->replicas[i].gone.ms;
	assert_int_equal(st->de->space_free_at.ms, last + 60000);
	assert_int_equal(st->de->orphans, 0);
	assert_int_equal(st->de->replicas[0].state, RSM_NON_EXISTENT);
	assert_int_equal(st->de->replicas[0].phase_certainty, CERTAINTY_CERTAIN);
	assert_true(st->de->ended_at.ms != 0);
	assert_string_equal(st->de->next, "");
	stage_said(st, "settings 1 log.segment.delete.delay.ms=600000\n");
	stage_look(st);
	assert_true(st->de->space_free_at.ms > last + 590000);
	stage_free(&st);
}

static void t11_replicas_that_brokers_still_list_are_orphans(void **state)
{
	static const char *const none[] = { NULL };
	struct stage *st = stage_new();

	stage_down(st, 3);
	stage_mark(st);
	stage_pass(st);
	fixture_children(st->fx, "/brokers/topics", none); /* by hand */
	stage_unmark(st);
	stage_look(st);
	assert_int_equal(st->de->orphans, -1);
	stage_up(st, 3);
	stage_holds(st, 1, -1);
	stage_holds(st, 2, -1);
	stage_holds(st, 3, 3000);
	stage_look(st);
	assert_int_equal(st->de->orphans, 1);
	assert_has(st->de->act, "orphans");
	assert_has(stage_evidence(st, 3), "Kafka never deletes it");
	stage_free(&st);
}

/* The broker made its answer before it deleted, and was slow to give it. */
static void t11_one_answer_after_the_end_may_have_been_asked_for_before(void **state)
{
	static const char *const none[] = { NULL };
	struct stage *st = stage_new();

	stage_mark(st);
	stage_pass(st);
	stage_holds(st, 1, -1);
	stage_holds(st, 2, -1);
	fixture_children(st->fx, "/brokers/topics", none);
	stage_unmark(st);
	stage_holds(st, 3, 3000);
	stage_look(st);
	assert_int_equal(st->de->orphans, -1);
	assert_string_equal(stage_replica(st, 3), "T11 done likely NonExistent certain");
	stage_holds(st, 3, 3000);
	stage_look(st);
	assert_int_equal(st->de->orphans, 1);
	assert_has(stage_evidence(st, 3), "Kafka never deletes it");
	stage_free(&st);
}

/* ---- attempts -------------------------------------------------------------------------------------- */

static void first_uncounted(struct deletion_history *wi)
{
	wi->attempts[0].done = wi->attempts[0].left = 0;
}

static void attempts_tell_what_set_them_off_and_how_they_ended(void **state)
{
	struct stage *st = stage_new();

	stage_down(st, 3);
	stage_mark(st);
	stage_pass(st);
	stage_holds(st, 1, -1);
	stage_holds(st, 2, -1);
	stage_elect(st, 1);
	stage_look(st);
	assert_true(st->de->is_followed);
	assert_int_equal(st->de->n_attempts, 2);
	assert_string_equal(st->de->attempts[0].trigger, "requested");
	assert_string_equal(st->de->attempts[0].outcome, "2 deleted, 1 ineligible: broker 3 down");
	assert_string_equal(st->de->attempts[1].trigger, "controller 1 elected, epoch 8");
	assert_null(st->de->attempts[1].outcome);
	st->edit = first_uncounted;
	stage_look(st);
	assert_string_equal(st->de->attempts[0].outcome, "result unknown");
	stage_free(&st);
}

static void an_attempt_keeps_its_reason_when_the_next_one_comes_and_after_the_end(void **state)
{
	static const char *const none[] = { NULL };
	struct stage *st = stage_new();

	stage_mark(st);
	stage_pass(st);
	stage_holds(st, 1, -1);
	stage_holds(st, 2, -1);
	stage_rest(st, LONG);
	stage_down(st, 3); /* killed: its session was over after the attempt had come to rest */
	stage_up(st, 3);
	stage_look(st);
	assert_int_equal(st->de->n_attempts, 2);
	assert_string_equal(st->de->attempts[0].outcome, "2 deleted, 1 ineligible: broker 3 down");
	stage_holds(st, 3, -1);
	fixture_children(st->fx, "/brokers/topics", none);
	stage_unmark(st);
	stage_look(st);
	assert_int_equal(st->de->state, DELETION_DONE);
	assert_string_equal(st->de->attempts[0].outcome, "2 deleted, 1 ineligible: broker 3 down");
	assert_string_equal(st->de->attempts[1].outcome, "3 deleted, 0 left");
	stage_free(&st);
}

static void of_what_was_refused_nothing_waits(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_unmark(st);
	stage_look(st);
	assert_int_equal(st->de->state, DELETION_REFUSED);
	assert_string_equal(st->de->attempts[0].outcome, "refused");
	stage_free(&st);
}

static void no_stage_advises_taking_the_marker_away(void **state)
{
	struct stage *st = passed(false);

	stage_look(st);
	never_advises_taking_the_marker_away(st->de);
	stage_down(st, 3);
	stage_rest(st, LONG);
	stage_look(st);
	never_advises_taking_the_marker_away(st->de);
	stage_free(&st);
	st = stage_new();
	stage_mark(st);
	stage_rest(st, LONG);
	stage_look(st);
	never_advises_taking_the_marker_away(st->de);
	stage_free(&st);
}

/* ---- advice that would do harm -------------------------------------------------------------------------- */

/* Partition 0 of another topic: its only in-sync replica is broker 3, which has no leader now. */
static void lose_partition(struct stage *st)
{
	static const char *const both[] = { "other", "t", NULL };

	fixture_children(st->fx, "/brokers/topics", both);
	fixture_znode(st->fx, "/brokers/topics/other", "{\"version\":2,\"partitions\":{\"0\":[3,1]},\"adding_replicas\":{},\"removing_replicas\":{}}");
	fixture_znode(st->fx, "/brokers/topics/other/partitions/0/state", "{\"controller_epoch\":7,\"leader\":-1,\"version\":1,\"leader_epoch\":5,\"isr\":[3]}");
}

static void an_empty_broker_is_not_advised_where_it_could_replace_an_only_copy(void **state)
{
	struct stage *st = scene_down_before();

	stage_look(st);
	assert_has(st->de->act, "start an empty broker with the same id");
	lose_partition(st);
	stage_look(st);
	assert_string_equal(st->de->act, "Start broker 3. Don't replace a lost broker with an empty one now: it may have the only copy of the partitions that are offline.");
	stage_free(&st);
}

static void a_broker_that_stopped_with_a_bad_log_dir_is_repaired_before_it_starts(void **state)
{
	struct stage *st = passed(false);

	stage_bad_dir(st, 3, "/d2", 3000);
	stage_down(st, 3);
	stage_rest(st, REST);
	stage_look(st);
	assert_has(st->de->act, "Repair log dir /d2 on broker 3 first: it was offline before the broker stopped. Start broker 3.");
	stage_free(&st);
}

static void a_log_dir_is_not_given_up_where_it_may_have_an_only_copy(void **state)
{
	struct stage *st = passed(false);

	stage_bad_dir(st, 3, "/d1", -1);
	lose_partition(st);
	stage_look(st);
	assert_has(st->de->act, "Repair /d1 without losing its data: it may have the only copy of the partitions that are offline. Then restart broker 3.");
	assert_null(strstr(st->de->act, "log.dirs"));
	stage_free(&st);
}

static void the_only_log_dir_of_a_broker_is_not_to_be_removed(void **state)
{
	struct stage *st = passed(false);

	stage_said(st, "dir /d1 error=56\ndisks 3\n");
	stage_look(st);
	assert_string_equal(st->de->act, "Repair /d1. Then restart broker 3. A restart alone doesn't help.");
	stage_free(&st);
}

static void log_dirs_of_several_brokers_are_all_named(void **state)
{
	struct stage *st = passed(false);

	stage_bad_dir(st, 3, "/d1", -1);
	stage_bad_dir(st, 2, "/d1", -1);
	stage_elect(st, 1);
	stage_rest(st, REST);
	stage_bad_dir(st, 3, "/d1", -1);
	stage_bad_dir(st, 2, "/d1", -1);
	stage_look(st);
	assert_string_equal(st->de->why, "brokers 2 and 3: log dirs offline");
	assert_has(st->de->act, "remove /d1 on broker 2 and /d1 on broker 3 from log.dirs. Then restart brokers 2 and 3.");
	stage_free(&st);
}

/* A controller that may not delete removes the markers: the topic comes back, without what was deleted. */
static void the_controller_is_not_to_move_where_it_could_go_to_one_that_may_not_delete(void **state)
{
	struct stage *st = passed(false);

	stage_rest(st, LONG);
	stage_holds(st, 3, 3000);
	stage_said(st, "settings 2 delete.topic.enable=false\n");
	stage_look(st);
	assert_has(st->de->act, "Restart broker 3. Don't move the controller: delete.topic.enable is false on broker 2");
	assert_int_equal(st->de->acts, DELETION_ACT_RESTART);
	stage_free(&st);
}

static void without_its_marker_nothing_is_advised_before_the_marker(void **state)
{
	struct stage *st = passed(false);

	stage_rest(st, LONG);
	stage_holds(st, 3, 3000);
	stage_unmark(st);
	st->ctrl = KNOW_ABSENT;
	stage_rest(st, LONG);
	stage_holds(st, 3, 3000);
	stage_look(st);
	assert_true(str_starts(st->de->act, "Write the deletion marker again: {write-marker|use the console}."));
	assert_int_equal(st->de->acts, DELETION_ACT_PUT_MARKER);
	stage_free(&st);
}

static void no_broker_is_to_be_restarted_where_none_can_be_reached(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_said(st, "link 1 failed timed-out\nlink 2 failed timed-out\nlink 3 failed timed-out\nlink 4 failed timed-out\n");
	stage_look(st);
	stage_rest(st, REST);
	stage_look(st);
	assert_string_equal(st->de->act, "Check the network and the settings of kafops first: it can't connect to any broker.");
	assert_int_equal(st->de->acts, 0);
	stage_free(&st);
}

static void no_other_broker_is_to_be_restarted_while_the_controller_is_unreachable(void **state)
{
	struct stage *st = passed(false);

	stage_bad_dir(st, 3, "/d1", -1);
	stage_look(st);
	assert_has(st->de->act, "Then restart broker 3.");
	stage_said(st, "link 4 failed timed-out\n");
	stage_look(st);
	stage_rest(st, REST);
	assert_topic(st, "T5 waiting certain: log-dir-offline 3 /d1 certain, controller-silent 4 likely");
	assert_true(str_starts(st->de->act, "Check broker 4 on its host"));
	assert_null(strstr(st->de->act, "broker 3"));
	stage_free(&st);
}

/* Its start makes the controller retry; another controller would wait for it. */
static void a_broker_that_is_down_is_started_before_another_is_restarted(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	st->ctrl = KNOW_PRESENT;
	stage_rest(st, LONG);
	stage_holds(st, 1, 1000);
	assert_topic(st, "T1 queued certain: ineligible-left-over guess");
	assert_has(st->de->act, "If only this topic stays: Restart one broker that has a replica of the topic. If that doesn't help, move the controller: {new-controller|use the console}.");
	stage_down(st, 2);
	stage_look(st);
	stage_rest(st, LONG);
	stage_holds(st, 1, 1000);
	assert_topic(st, "T1 queued certain: ineligible-left-over guess");
	assert_has(st->de->act, "If only this topic stays: Start broker 2.");
	assert_int_equal(st->de->acts, 0);
	stage_free(&st);
}

/* /controller names broker 4, and its own metadata names broker 2; the marker stays. */
static void a_controller_that_does_not_work_is_moved_and_not_restarted(void **state)
{
	struct stage *st = stage_new();

	stage_mark(st);
	stage_look(st);
	for (int i = 0; i < 3; i++) {
		stage_said(st, "lives 1 2 3 4\nmetadata 4 all controller=2\n");
		stage_look(st);
		stage_rest(st, REST);
	}
	assert_topic(st, "T1 queued certain: controller-silent 4 likely");
	assert_string_equal(st->de->why, "controller 4 doesn't work");
	assert_string_equal(st->de->blockers[0].text, "/controller in ZooKeeper names broker 4 (b4.example), but this broker doesn't work as controller");
	assert_true(str_starts(st->de->act, "Move the controller: {new-controller|use the console}. Don't restart a broker before that"));
	assert_int_equal(st->de->acts, DELETION_ACT_MOVE_CONTROLLER);
	stage_free(&st);
}

/* Its deletion was given up halfway; what broker 3 still has of it goes when broker 3 starts. */
static void data_that_the_start_of_a_broker_would_delete_is_named(void **state)
{
	static const char *const both[] = { "t", "used", NULL };
	struct stage *st = scene_down_before();
	struct deletion_history *wi = history_new("used", 99);

	wi->end = HISTORY_MARKER_GONE;
	wi->pass_seen = wi->ended = fixture_now(st->fx);
	wi->replicas = mem_zalloc(sizeof(*wi->replicas));
	wi->replicas[0] = (struct history_replica){ .broker = 3 };
	wi->n_replicas = 1;
	stage_look(st);
	assert_true(str_starts(st->de->act, "Start broker 3."));
	st->other = wi;
	fixture_children(st->fx, "/brokers/topics", both);
	fixture_znode(st->fx, "/brokers/topics/used", "{\"version\":2,\"partitions\":{\"0\":[1,3]},\"adding_replicas\":{},\"removing_replicas\":{}}");
	fixture_znode(st->fx, "/brokers/topics/used/partitions/0/state", "{\"controller_epoch\":7,\"leader\":1,\"version\":1,\"leader_epoch\":5,\"isr\":[1]}");
	stage_look(st);
	assert_true(str_starts(st->de->act, "If you need the data of used, copy it from the disks of broker 3 first: the broker deletes it when it starts. Start broker 3."));
	stage_free(&st);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_topic_that_goes_without_a_marker_is_told_and_never_certain),
		cmocka_unit_test(one_whose_node_was_never_read_is_told_too),
		cmocka_unit_test(of_many_that_go_without_a_marker_the_last_ones_are_told),
		cmocka_unit_test(a_marker_that_is_seen_after_its_topic_went_is_of_the_same_deletion),
		cmocka_unit_test(what_went_while_nobody_watched_is_not_told),
		cmocka_unit_test(t1_a_marker_that_just_came_is_queued_and_waits_for_nothing),
		cmocka_unit_test(t1_without_a_controller_for_ten_seconds_that_is_why),
		cmocka_unit_test(a_cluster_found_without_a_controller_is_blocked_by_that),
		cmocka_unit_test(without_a_broker_and_a_controller_the_brokers_are_to_be_started),
		cmocka_unit_test(t1_a_silent_controller_is_likely_why),
		cmocka_unit_test(t1_a_controller_that_may_not_delete_will_refuse),
		cmocka_unit_test(a_setting_that_can_not_be_read_any_more_blocks_nothing),
		cmocka_unit_test(t2_a_topic_queued_at_an_election_waits_for_an_event),
		cmocka_unit_test(t3_a_pass_under_way_runs),
		cmocka_unit_test(t3_while_no_broker_has_told_is_not_certain),
		cmocka_unit_test(t4_waits_for_a_broker_that_is_down),
		cmocka_unit_test(while_it_waits_what_holds_for_others_clients_and_disks_is_told),
		cmocka_unit_test(without_a_controller_every_deletion_waits),
		cmocka_unit_test(t4_names_all_brokers_that_are_down),
		cmocka_unit_test(t4_goes_on_when_the_broker_registers),
		cmocka_unit_test(t5_a_bad_dir_is_mended_first_and_then_the_broker_restarted),
		cmocka_unit_test(t4_and_t5_at_once_names_both),
		cmocka_unit_test(t6_a_reassignment_after_an_election_never_ends),
		cmocka_unit_test(t7a_a_replica_that_stays_though_nothing_is_in_the_way),
		cmocka_unit_test(t7b_all_replicas_gone_and_the_nodes_stay),
		cmocka_unit_test(t8_nodes_that_go_one_by_one_are_the_end),
		cmocka_unit_test(when_brokers_are_not_asked_the_dead_one_is_named_all_the_same),
		cmocka_unit_test(t11_space_is_free_a_minute_after_the_last_replica_went_or_as_its_broker_says),
		cmocka_unit_test(t11_replicas_that_brokers_still_list_are_orphans),
		cmocka_unit_test(t11_one_answer_after_the_end_may_have_been_asked_for_before),
		cmocka_unit_test(attempts_tell_what_set_them_off_and_how_they_ended),
		cmocka_unit_test(an_attempt_keeps_its_reason_when_the_next_one_comes_and_after_the_end),
		cmocka_unit_test(of_what_was_refused_nothing_waits),
		cmocka_unit_test(no_stage_advises_taking_the_marker_away),
		cmocka_unit_test(an_empty_broker_is_not_advised_where_it_could_replace_an_only_copy),
		cmocka_unit_test(a_broker_that_stopped_with_a_bad_log_dir_is_repaired_before_it_starts),
		cmocka_unit_test(a_log_dir_is_not_given_up_where_it_may_have_an_only_copy),
		cmocka_unit_test(the_only_log_dir_of_a_broker_is_not_to_be_removed),
		cmocka_unit_test(log_dirs_of_several_brokers_are_all_named),
		cmocka_unit_test(the_controller_is_not_to_move_where_it_could_go_to_one_that_may_not_delete),
		cmocka_unit_test(without_its_marker_nothing_is_advised_before_the_marker),
		cmocka_unit_test(no_broker_is_to_be_restarted_where_none_can_be_reached),
		cmocka_unit_test(a_broker_that_is_down_is_started_before_another_is_restarted),
		cmocka_unit_test(a_controller_that_does_not_work_is_moved_and_not_restarted),
		cmocka_unit_test(data_that_the_start_of_a_broker_would_delete_is_named),
		cmocka_unit_test(no_other_broker_is_to_be_restarted_while_the_controller_is_unreachable),
	};

	return cmocka_run_group_tests_name("core/deletion/deletion, topics", tests, NULL, NULL);
}
