/* SPDX-License-Identifier: Apache-2.0 */
/* Elections, moves and throttles, from the selection through the gate to the journal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "app/gate.h"
#include "base/err.h"
#include "base/mem.h"
#include "core/change/intents.h"
#include "core/change/move_commands.h"
#include "core/change/port_write.h"
#include "core/change/undo.h"
#include "core/cluster/outcome.h"
#include "core/pattern/policy.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define STATE(leader, isr) \
	"{\"controller_epoch\":1,\"leader\":" leader \
	",\"version\":1,\"leader_epoch\":9,\"isr\":[" isr "]}"
#define CONFIG(key, value) "{\"version\":1,\"config\":{\"" key "\":\"" value "\"}}"
#define RATE "leader.replication.throttled.rate"
#define LIST "leader.replication.throttled.replicas"
#define FOLLOWERS "follower.replication.throttled.replicas"
#define FOLLOWER_RATE "follower.replication.throttled.rate"
#define ORDERS "/brokers/topics/orders"

/* Brokers 1 to 4 are up, and broker 5 is down. */
struct gate_bench {
	struct fixture *fx;
	struct policy po;
	struct port_write port;
	struct gate *gate;
	const struct change *cg;
	struct intents index;
	struct strbuf journal, sent;
	struct record *last;    /* as read from the journal */
	struct request request; /* the last one, without its items */
	struct outcome *answer; /* to the last request */
};

static struct command_facts facts(void *ctx)
{
	struct gate_bench *be = ctx;

	return (struct command_facts){ fixture_cluster(be->fx), .po = &be->po,
		.now = fixture_now(be->fx) };
}

static bool write_record(void *ctx, const struct record *re, struct err *err)
{
	struct gate_bench *be = ctx;
	size_t at = be->journal.len;

	record_write(re, &be->journal);
	assert_true(re->n_items <= RECORD_PART_MAX);
	record_free(&be->last);
	assert_true(record_read(be->journal.s + at, be->journal.len - at, &be->last, err));
	intents_take(&be->index, be->last);
	return true;
}

static bool send_request(void *ctx, const struct request *rq, struct err *err)
{
	struct gate_bench *be = ctx;

	assert_non_null(intents_find(&be->index, rq->id));
	assert_int_equal(rq->to, rq->broker == BROKER_NONE ? TO_CONTROLLER : TO_BROKER);
	be->request = *rq;
	be->answer = outcome_new(rq->id, rq->n);
	strbuf_printf(&be->sent, "to %d:", rq->broker);
	for (size_t i = 0; i < rq->n; i++) {
		be->answer->items[i].name = mem_strdup(rq->items[i].name);
		strbuf_printf(&be->sent, " %s;", rq->items[i].name);
	}
	return true;
}

static int set_up(void **state)
{
	static const struct record_who who;
	struct gate_bench *be = *state = mem_zalloc(sizeof(*be));

	be->fx = fixture_new();
	fixture_load(be->fx, fixture_case("fixture-a.zktree"));
	fixture_znode(be->fx, ORDERS,
		"{\"version\":1,\"partitions\":{\"0\":[1,2],\"1\":[1,2],\"2\":[3,2],\"3\":[5,2],"
		"\"4\":[2,1]}}");
	for (char path[] = ORDERS "/partitions/0/state", *id = strchr(path, '0'); *id < '5'; ++*id)
		fixture_znode(be->fx, path, STATE("2", "2,1"));
	fixture_children(be->fx, "/config/brokers", (const char *const[]){ "1", "2", "5", NULL });
	fixture_znode(be->fx, "/config/brokers/1", CONFIG(RATE, "1000"));
	fixture_znode(be->fx, "/config/brokers/2", CONFIG(RATE, "2000"));
	fixture_znode(be->fx, "/config/brokers/5", CONFIG(RATE, "5000"));
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "0:1,3:5"));
	be->fx->at += 300001;
	policy_init(&be->po);
	be->po.operate = true;
	be->port = (struct port_write){ be, send_request };
	be->gate = gate_new(
		&(struct gate_options){ be, facts, write_record, .port = &be->port, .who = &who });
	be->cg = gate_change(be->gate);
	strbuf_init(&be->journal);
	strbuf_init(&be->sent);
	return 0;
}

static int tear_down(void **state)
{
	struct gate_bench *be = *state;

	gate_free(&be->gate);
	outcome_free(&be->answer);
	record_free(&be->last);
	intents_fini(&be->index);
	strbuf_fini(&be->journal);
	strbuf_fini(&be->sent);
	policy_fini(&be->po);
	fixture_free(&be->fx);
	mem_free(&be);
	return 0;
}

static const struct command *begin(
	struct gate_bench *be, const struct command_ops *ops, const char *topic)
{
	struct command_facts fa = facts(be);
	struct command *cm = command_new(ops);

	ops->select(cm, &fa,
		&(struct command_subject){
			.topic = topic != NULL ? cluster_topic_find(fa.cl, topic) : NULL });
	assert_true(gate_begin(be->gate, cm));
	return cm;
}

static void confirm(struct gate_bench *be)
{
	assert_int_equal(gate_accept(be->gate), GATE_OK);
	assert_int_equal(gate_confirm(be->gate, NULL, NULL), GATE_OK);
}

static void answer(struct gate_bench *be, enum outcome_code code)
{
	struct outcome *oc = be->answer;

	be->answer = NULL;
	for (size_t i = 0; i < oc->n; i++)
		oc->items[i].code = (uint8_t)code;
	assert_true(gate_outcome(be->gate, oc));
	outcome_free(&oc);
}

static void only_a_preferred_replica_in_sync_is_elected(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm = begin(be, &command_elect_leaders, "orders");

	assert_int_equal(cm->n_left_out, 3);
	assert_string_equal(cm->left_out[0].reason, "preferred-not-in-sync");
	assert_string_equal(cm->left_out[1].reason, "preferred-down");
	assert_string_equal(cm->left_out[2].reason, "not-needed");
	confirm(be);
	assert_string_equal(be->sent.s, "to -1: orders:0; orders:1;");
	assert_non_null(strstr(be->journal.s, "\"orders:1\",\"before\":\"2\",\"after\":\"1\""));
	assert_null(be->index.earlier); /* it is not taken for a deletion */
	answer(be, OUTCOME_DONE);
	assert_int_equal(be->index.n, 0);
}

/* A dead broker stays registered and in the ISR until its session expires. */
static void silence_broker_1(struct gate_bench *be)
{
	struct link_info up = { .state = LINK_UP }, failed = { .state = LINK_FAILED };

	model_apply(be->fx->md, event_link(2, &up, (mono_ms){ 1 }, fixture_now(be->fx)));
	model_apply(be->fx->md, event_link(1, &failed, (mono_ms){ 1 }, fixture_now(be->fx)));
}

static void no_leader_is_elected_on_a_broker_that_does_not_answer(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm;

	silence_broker_1(be);
	cm = begin(be, &command_elect_leaders, "orders");
	assert_int_equal(cm->n_items, 0);
	assert_string_equal(cm->left_out[0].reason, "preferred-silent");
}

static void a_replica_that_falls_behind_is_shown_and_skipped(void **state)
{
	struct gate_bench *be = *state;

	begin(be, &command_elect_leaders, "orders");
	fixture_znode(be->fx, ORDERS "/partitions/0/state", STATE("2", "2"));
	assert_int_equal(gate_accept(be->gate), GATE_CHANGED);
	assert_non_null(strstr(be->cg->difference.s, "orders:0: The preferred replica"));
	assert_string_equal(be->cg->findings.words.title, "Elect 1 preferred leader");
	confirm(be);
	assert_string_equal(be->sent.s, "to -1: orders:1;");
	assert_non_null(strstr(be->cg->cm->left_out[3].text, "not in sync"));
}

static void no_other_broker_is_elected_than_was_shown(void **state)
{
	struct gate_bench *be = *state;

	begin(be, &command_elect_leaders, "orders");
	fixture_znode(be->fx, ORDERS, "{\"version\":1,\"partitions\":{\"0\":[2,1]}}");
	assert_int_equal(gate_accept(be->gate), GATE_REFUSED);
	assert_non_null(findings_find(&be->cg->findings, "partition-changed", "orders:0"));
}

static void zookeeper_shows_an_election_without_an_answer(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm = begin(be, &command_elect_leaders, "orders");

	confirm(be);
	answer(be, OUTCOME_UNKNOWN);
	fixture_znode(be->fx, ORDERS "/partitions/1/state", STATE("1", "2,1"));
	be->fx->at += GATE_LOOK_MS;
	gate_update(be->gate, NULL);
	assert_int_equal(cm->items[0].state, ITEM_UNKNOWN);
	assert_int_equal(cm->items[1].state, ITEM_DONE);
}

static void a_silent_broker_keeps_its_rate_and_does_not_block_the_lists(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm;

	silence_broker_1(be);
	cm = begin(be, &command_clear_throttles, NULL);
	assert_string_equal(cm->left_out[0].reason, "broker-silent");
	assert_true(cm->n_items > 0);
	for (size_t i = 0; i < cm->n_items; i++)
		assert_int_equal(cm->items[i].broker, BROKER_NONE);
}

static void an_unchecked_broker_gets_no_change_of_its_own(void **state)
{
	struct gate_bench *be = *state;
	struct link_info link = { .state = LINK_UP, .map = LINK_MAP_UNCHECKED };
	struct command *cm = command_new(&command_move_log_dirs);

	model_apply(be->fx->md, event_link(1, &link, (mono_ms){ 1 }, fixture_now(be->fx)));
	for (int32_t id = 1; id <= 2; id++)
		command_add_log_dir(
			cm, facts(be).cl, (struct replica_name){ "orders", 0, id }, "/b");
	assert_string_equal(cm->left_out[0].reason, "broker-unchecked");
	assert_int_equal(cm->items[0].broker, 2);
	command_free(&cm);
	cm = command_new(&command_set_throttles);
	assert_string_equal(
		command_add_rate(cm, facts(be).cl, 1, THROTTLE_FOLLOWER_RATE, "5")->reason,
		"broker-unchecked");
	command_free(&cm);
	assert_string_equal(
		begin(be, &command_clear_throttles, NULL)->left_out[0].reason, "broker-unchecked");
}

static void a_rate_goes_to_its_broker_before_the_lists(void **state)
{
	struct gate_bench *be = *state;

	assert_string_equal(
		begin(be, &command_clear_throttles, NULL)->left_out[0].reason, "broker-down");
	confirm(be);
	assert_non_null(strstr(be->journal.s, "\"before\":\"1000\""));
	assert_non_null(strstr(be->journal.s, "\"before\":\"0:1,3:5\""));
	answer(be, OUTCOME_UNKNOWN);
	assert_null(be->answer);
	fixture_znode(be->fx, "/config/brokers/1", CONFIG("other", "1"));
	gate_update(be->gate, NULL);
	answer(be, OUTCOME_DONE);
	assert_string_equal(be->sent.s, "to 1: broker 1 " RATE ";to -1: topic orders " LIST ";");
	assert_int_equal(be->index.n, 0);
}

static void the_lists_stay_if_a_rate_is_refused(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm = begin(be, &command_clear_throttles, NULL);

	confirm(be);
	answer(be, OUTCOME_REFUSED);
	assert_int_equal(cm->items[1].state, ITEM_NOT_SENT);
}

static void list_and_rate_must_be_five_minutes_old(void **state)
{
	struct gate_bench *be = *state;

	fixture_znode(be->fx, "/config/brokers/1", CONFIG(RATE, "1001"));
	be->fx->at += 299000;
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 0);
	be->fx->at += 2000;
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 2);
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "0:1"));
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 0);
}

static const char *warning(struct gate_bench *be, const char *kind, const char *name)
{
	const struct finding *fi = findings_find(&be->cg->findings, kind, name);

	return fi != NULL && fi->severity == SEVERITY_WARNING ? fi->text : "";
}

static void a_fast_clock_does_not_make_a_new_list_old(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm;

	be->fx->at += be->fx->zk_behind = 600000;
	fixture_new_epoch(be->fx);
	fixture_loaded(be->fx);
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "0:1"));
	cm = begin(be, &command_clear_throttles, NULL);
	assert_int_equal(cm->n_items, 0);
	assert_non_null(strstr(cm->left_out[0].text, "clock is 10m ahead"));
	be->fx->at += 300001;
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 2);
}

static void an_age_that_only_the_local_clock_shows_is_a_warning(void **state)
{
	struct gate_bench *be = *state;

	fixture_new_epoch(be->fx); /* as after a start: no change was seen as it happened */
	fixture_loaded(be->fx);
	begin(be, &command_clear_throttles, NULL);
	assert_non_null(strstr(warning(be, "age-unconfirmed", NULL), "this host's clock"));
	fixture_znode(be->fx, ORDERS "/partitions/0/state", STATE("2", "1,2"));
	begin(be, &command_clear_throttles, NULL);
	assert_string_equal(warning(be, "age-unconfirmed", NULL), "");
}

static size_t count_leftover(const struct gate_bench *be)
{
	struct throttles all = throttles_of(fixture_cluster(be->fx));
	size_t n = all.n_leftover;

	throttles_fini(&all);
	return n;
}

static void a_throttle_that_serves_a_catch_up_is_not_leftover(void **state)
{
	struct gate_bench *be = *state;

	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "2:2"));
	assert_int_equal(count_leftover(be), 0);
	fixture_znode(be->fx, ORDERS "/partitions/2/state", STATE("1", "1,2"));
	assert_int_equal(count_leftover(be), 2);
}

static void no_leader_is_elected_in_an_offline_log_dir(void **state)
{
	struct gate_bench *be = *state;

	fixture_said(be->fx, "dir /d1\nholds orders 1 size=5\ndir /d2 error=56\ndisks 1\n");
	assert_string_equal(begin(be, &command_elect_leaders, "orders")->left_out[0].reason,
		"preferred-dir-offline");
	assert_int_equal(be->cg->cm->n_items, 1);
}

static void no_leader_is_elected_after_the_topic_id_has_changed(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm;

	fixture_znode(be->fx, ORDERS,
		"{\"topic_id\":\"ZkS7jq0yT3GJm1bVt5cW2A\",\"partitions\":{\"0\":[1,2]}}");
	fixture_znode(be->fx, ORDERS,
		"{\"topic_id\":\"Rk1hZ2ljVG9waWNJZFh4eA\",\"partitions\":{\"0\":[1,2]}}");
	cm = begin(be, &command_elect_leaders, "orders");
	assert_int_equal(cm->n_items, 0);
	assert_non_null(strstr(cm->left_out[0].text, "stop producers"));
}

static void an_election_warns_of_what_it_does_to_data_and_producers(void **state)
{
	struct gate_bench *be = *state;

	fixture_said(be->fx,
		"dir /d1\nholds orders 0 size=5 lag=-1\nholds orders 1 size=5\n"
		"dir /d2\nholds orders 1 size=1 future\ndisks 1\n");
	fixture_znode(be->fx, "/config/topics/orders", CONFIG("min.insync.replicas", "3"));
	begin(be, &command_elect_leaders, "orders");
	assert_non_null(strstr(warning(be, "preferred-refused", "orders:0"), "stops producers"));
	assert_non_null(strstr(warning(be, "dir-move", "orders:1"), "retention"));
	assert_non_null(strstr(warning(be, "under-min-isr", "orders:1"), "doesn't change"));
	assert_int_equal(be->cg->findings.n_errors, 0);
}

static void a_list_of_all_replicas_and_its_rates_stay(void **state)
{
	struct gate_bench *be = *state;

	be->po.leftover_minutes = 0;
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "*"));
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 0);
}

static void only_the_value_in_the_journal_is_removed(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm = begin(be, &command_clear_throttles, NULL);

	be->po.leftover_minutes = 0;
	confirm(be);
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(LIST, "1:1"));
	answer(be, OUTCOME_DONE);
	assert_int_equal(cm->items[1].state, ITEM_NOT_SENT);
}

static void a_move_that_starts_keeps_its_throttles(void **state)
{
	struct gate_bench *be = *state;

	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 2);
	fixture_znode(be->fx, ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[1,2,3]},\"adding_replicas\":{\"0\":[3]},"
		"\"removing_replicas\":{}}");
	assert_int_equal(gate_accept(be->gate), GATE_REFUSED);
}

static void the_reason_to_stop_says_only_once_that_nothing_was_sent(void **state)
{
	struct gate_bench *be = *state;
	const struct command *cm = begin(be, &command_clear_throttles, NULL);

	confirm(be);
	be->answer->items[0].text = mem_strdup("nothing was sent: broker 1 is unreachable");
	be->answer->items[0].is_unsent = true;
	answer(be, OUTCOME_REFUSED);
	assert_string_equal(cm->items[1].text, "not sent: broker 1 is unreachable");
}

static void a_deselected_throttle_is_neither_sent_nor_journaled_as_an_item(void **state)
{
	struct gate_bench *be = *state;

	begin(be, &command_clear_throttles, NULL);
	assert_true(gate_toggle(be->gate, "broker 1 " RATE));
	assert_true(gate_toggle(be->gate, "topic orders " LIST));
	assert_non_null(
		strstr(findings_find(&be->cg->findings, "nothing", NULL)->text, "selected"));
	assert_true(gate_toggle(be->gate, "topic orders " LIST));
	assert_string_equal(be->cg->findings.words.title, "Remove 1 leftover throttle");
	confirm(be);
	assert_false(gate_toggle(be->gate, "topic orders " LIST));
	assert_string_equal(be->sent.s, "to -1: topic orders " LIST ";");
	assert_int_equal(be->index.v[0]->n_items, 1);
}

#define KEPT "follower.replication.throttled.rate"

static void our_own_removal_does_not_make_the_other_throttles_new(void **state)
{
	struct gate_bench *be = *state;

	fixture_znode(be->fx, "/config/brokers/1", CONFIG(KEPT, "7\",\"" RATE "\":\"1000"));
	fixture_znode(be->fx, "/config/topics/orders",
		CONFIG("follower.replication.throttled.replicas", "0:1\",\"" LIST "\":\"0:1"));
	be->fx->at += 300001;
	begin(be, &command_clear_throttles, NULL);
	assert_true(gate_toggle(be->gate, "broker 1 " KEPT));
	confirm(be);
	fixture_znode(be->fx, "/config/brokers/1", CONFIG(KEPT, "7"));
	answer(be, OUTCOME_DONE);
	assert_non_null(strstr(be->sent.s, "topic orders " LIST));
}

static void each_record_has_the_current_format(void **state)
{
	struct gate_bench *be = *state;

	begin(be, &command_elect_leaders, "orders");
	confirm(be);
	answer(be, OUTCOME_DONE);
	assert_true(str_starts(be->journal.s, "{\"v\":5,"));
	assert_int_equal(be->last->format, RECORD_VERSION);
}

static void a_large_election_is_journaled_in_parts(void **state)
{
	struct gate_bench *be = *state;
	struct strbuf node;
	char path[100];

	strbuf_init(&node);
	strbuf_put(&node, "{\"version\":1,\"partitions\":{");
	for (int i = 0; i <= RECORD_PART_MAX; i++)
		strbuf_printf(&node, "\"%d\":[1,2]%s", i, i < RECORD_PART_MAX ? "," : "}}");
	fixture_znode(be->fx, ORDERS, node.s);
	strbuf_fini(&node);
	for (int i = 0; i <= RECORD_PART_MAX; i++) {
		str_printf(path, sizeof(path), ORDERS "/partitions/%d/state", i);
		fixture_znode(be->fx, path, STATE("2", "2,1"));
	}
	begin(be, &command_elect_leaders, "orders");
	confirm(be);
	assert_int_equal(be->index.n, 1);
	assert_int_equal(record_count(be->index.v[0], RECORD_NO_OUTCOME), RECORD_PART_MAX + 1);
	answer(be, OUTCOME_DONE);
	assert_int_equal(be->index.n, 0);
}

static void submit(struct gate_bench *be, struct command *cm)
{
	assert_true(gate_begin(be->gate, cm));
	confirm(be);
}

/* orders:0 moves from 1,2 to 4,2. The topic keeps its czxid. */
static void start_move(struct gate_bench *be)
{
	be->fx->zxid = cluster_topic_find(facts(be).cl, "orders")->identity.czxid - 1001;
	fixture_znode(be->fx, ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,1],\"1\":[1,2]},\"adding_replicas\":{"
		"\"0\":[4]},\"removing_replicas\":{\"0\":[1]}}");
}

static const char *reassign(
	struct gate_bench *be, struct command *cm, int32_t partition, int32_t first)
{
	return command_add_reassignment(
		cm, facts(be).cl, "orders", partition, (int32_t[]){ first, 2 }, first > 0 ? 2 : 0)
		->reason;
}

static void a_bad_partition_does_not_stop_the_reassignment_of_the_others(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_reassign_partitions);

	assert_null(reassign(be, cm, 3, 5)); /* a dead replica may stay */
	assert_string_equal(reassign(be, cm, 1, 5), "broker-down");
	assert_string_equal(reassign(be, cm, 9, 4), "partition-changed");
	assert_null(reassign(be, cm, 0, 4));
	cm->run = "drain-1";
	submit(be, cm);
	assert_string_equal(be->sent.s, "to -1: orders:0; orders:3;");
	assert_non_null(strstr(be->journal.s, "\"before\":\"1,2\",\"after\":\"4,2\""));
	assert_string_equal(be->index.v[0]->run, "drain-1");
}

static void zookeeper_shows_a_reassignment_without_an_answer(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_reassign_partitions);

	reassign(be, cm, 0, 4);
	reassign(be, cm, 1, 4);
	submit(be, cm);
	answer(be, OUTCOME_UNKNOWN);
	start_move(be);
	be->fx->at += GATE_LOOK_MS;
	gate_update(be->gate, NULL);
	assert_int_equal(cm->items[0].state, ITEM_DONE);
	assert_int_equal(cm->items[1].state, ITEM_UNKNOWN);
}

static void no_request_drops_the_only_replica_in_sync(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_reassign_partitions);

	start_move(be);
	assert_null(reassign(be, cm, 0, BROKER_NONE));
	fixture_znode(be->fx, ORDERS "/partitions/0/state", STATE("4", "4"));
	assert_string_equal(reassign(be, cm, 0, 1), "no-original-in-sync");
	assert_true(gate_begin(be->gate, cm));
	assert_int_equal(gate_accept(be->gate), GATE_REFUSED);
}

static void a_cancel_does_not_rely_on_a_replica_in_an_offline_log_dir(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_reassign_partitions);

	start_move(be);
	fixture_znode(be->fx, ORDERS "/partitions/0/state", STATE("4", "4,2"));
	fixture_said(be->fx,
		"lives 1 2 4\nsays orders 0 leader=4 replicas=4,2,1 isr=4,2 offline=2\n"
		"metadata 1 some\n");
	assert_string_equal(reassign(be, cm, 0, BROKER_NONE), "no-original-in-sync");
	command_free(&cm);
}

static void each_broker_gets_one_dir_request_even_if_another_is_silent(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_move_log_dirs);

	fixture_said(be->fx, "dir /b\nholds orders 0 size=1\ndisks 1\n");
	for (int i = 0; i < 4; i++)
		command_add_log_dir(cm, facts(be).cl,
			(struct replica_name){ "orders", i / 2, 1 + i % 2 }, "/b");
	submit(be, cm);
	answer(be, OUTCOME_UNKNOWN);
	assert_int_equal(cm->items[0].state, ITEM_LOST); /* the report is older than the request */
	be->fx->at += GATE_LOOK_MS;
	fixture_said(be->fx,
		"dir /a\nholds orders 1 size=1 future\ndir /b\nholds orders 0 size=1\nholds orders "
		"1 size=1\ndisks 1\n");
	gate_update(be->gate, NULL);
	assert_int_equal(cm->items[0].state, ITEM_DONE);
	assert_int_equal(cm->items[1].state, ITEM_UNKNOWN);
	assert_string_equal(be->sent.s,
		"to 1: orders:0 on broker 1; orders:1 on broker 1;to 2: orders:0 on broker 2; "
		"orders:1 on broker 2;");
}

static void an_edit_and_its_inverse_restore_a_list_exactly(void **state)
{
	static const char *const lists[][2] = { { NULL, "0:4" }, { "", "0:4" }, { "*", "*" },
		{ "10:1,2:1", "10:1,2:1,0:4" } };
	const struct replica_name ours[] = { { NULL, 0, 4 }, { NULL, 0, 4 } };
	const struct follower_edit add = { .add = ours, .n_add = 2 };
	const char *with_blanks = "1:1 , 2:4";
	struct arena *ar = arena_new(0);

	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
		const char *text = lists[i][0];
		const struct follower_edit remove = {
			.remove = ours, .n_remove = 1, .keeps_key = text != NULL
		};

		assert_true(throttle_list_edit(&text, &add, ar));
		assert_true(throttle_list_edit(&text, &add, ar));
		assert_string_equal(text, lists[i][1]);
		assert_true(throttle_list_edit(&text, &remove, ar));
		assert_true(str_same(text, lists[i][0]));
	}
	assert_false(throttle_list_edit(&(const char *){ "0:x" }, &add, ar));
	assert_true(throttle_list_edit(&with_blanks, &add, ar));
	assert_string_equal(with_blanks, "1:1,2:4,0:4"); /* brokers fail on blanks */
	arena_free(&ar);
}

static struct command *throttle_move(struct gate_bench *be, int64_t rate, struct err *err)
{
	return command_throttle_moves(facts(be).cl,
		&(struct replica_name){ "orders", 0, BROKER_NONE }, 1,
		(struct move_rates){ rate, rate }, err);
}

static void a_foreign_move_gets_its_rates_and_no_new_leader_throttle(void **state)
{
	struct gate_bench *be = *state;

	assert_null(throttle_move(be, 7000, NULL));
	start_move(be);
	submit(be, throttle_move(be, 7000, NULL));
	answer(be, OUTCOME_DONE);
	answer(be, OUTCOME_DONE);
	assert_string_equal(be->sent.s,
		"to 1: broker 1 " RATE ";to 4: broker 4 " FOLLOWER_RATE
		";to -1: topic orders " FOLLOWERS ";");
	assert_non_null(strstr(be->journal.s, "\"before\":\"1000\",\"after\":\"7000\""));
}

static void a_list_that_has_just_changed_is_not_overwritten(void **state)
{
	struct gate_bench *be = *state;

	start_move(be);
	submit(be, throttle_move(be, 1000, NULL));
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(FOLLOWERS, "1:3"));
	answer(be, OUTCOME_DONE);
	assert_int_equal(be->cg->cm->items[1].state, ITEM_NOT_SENT);
}

static const char *find_run(const void *ctx, struct replica_name what)
{
	return what.partition == 1 || what.broker == 4 ? "drain-1" : NULL;
}

static void the_throttles_of_an_open_run_are_left_alone(void **state)
{
	struct gate_bench *be = *state;
	struct err err = { 0 };

	fixture_znode(be->fx, "/config/brokers/4", CONFIG(FOLLOWER_RATE, "1000"));
	fixture_znode(be->fx, "/config/topics/orders", CONFIG(FOLLOWERS, "1:4"));
	be->fx->at += 300001;
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 2);
	model_set_runs(be->fx->md, (struct run_lookup){ .find = find_run });
	assert_int_equal(gate_accept(be->gate), GATE_REFUSED);
	assert_int_equal(begin(be, &command_clear_throttles, NULL)->n_items, 0);
	start_move(be);
	assert_null(throttle_move(be, 7000, &err));
	assert_non_null(strstr(err.text, "Run drain-1"));
}

static void a_request_has_the_polls_and_the_time_of_its_command(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_reassign_partitions);

	reassign(be, cm, 0, 4);
	reassign(be, cm, 1, 4);
	submit(be, cm);
	assert_int_equal(be->request.refreshes, ASK_METADATA | ASK_TOPICS);
	assert_int_equal(be->request.timeout_ms, 15000 + 2 * 50);
}

static void items_of_two_consumer_groups_differ(void **state)
{
	struct command_item a = { .topic = "orders", .consumer_group = "audit" }, b = a;

	assert_int_equal(command_item_cmp(&a, &b), 0);
	b.consumer_group = "billing";
	assert_true(command_item_cmp(&a, &b) < 0);
}

/* ---- undo ---- */

/* Reads the journal's outcome of a new retention.ms for the topic orders. */
static struct record *edit_record(const char *cluster_id, const char *outcome, int64_t czxid)
{
	struct record *re = NULL;
	SCOPED_STRBUF(line);

	strbuf_printf(&line,
		"{\"v\":5,\"id\":\"0000000000000001\",\"at\":\"2026-01-02T03:04:05.678Z\","
		"\"phase\":\"outcome\",\"command\":\"%s\",\"cluster_id\":\"%s\",\"items\":["
		"{\"topic\":\"orders\",\"partition\":null,\"setting\":\"retention.ms\","
		"\"before\":\"1\",\"after\":\"2\",\"outcome\":\"%s\",\"czxid\":%lld}]}",
		command_alter_configs.name, cluster_id, outcome, (long long)czxid);
	assert_true(record_read(line.s, line.len, &re, NULL));
	return re;
}

static struct command *undo_of(struct gate_bench *be, const struct record *re, struct err *err)
{
	return command_undo(&command_alter_configs, &re, 1, re->id, facts(be).cl, err);
}

static void an_undo_leaves_out_a_recreated_topic(void **state)
{
	struct gate_bench *be = *state;
	struct record *re = edit_record(facts(be).cl->cluster_id, "taken", 987654);
	struct command *cm = undo_of(be, re, NULL);

	assert_int_equal(cm->n_items, 0);
	assert_string_equal(cm->left_out[0].reason, "recreated");
	assert_string_equal(cm->left_out[0].after, "1");
	command_free(&cm);
	record_free(&re);
}

static void a_refused_change_has_no_undo(void **state)
{
	struct gate_bench *be = *state;
	struct record *re = edit_record(facts(be).cl->cluster_id, "refused", 1);
	struct err err = { 0 };

	assert_null(undo_of(be, re, &err));
	assert_int_equal(err.code, ERR_NOT_FOUND);
	record_free(&re);
}

static void a_change_of_another_cluster_has_no_undo(void **state)
{
	struct record *re = edit_record("another", "taken", 1);
	struct err err = { 0 };

	assert_null(undo_of(*state, re, &err));
	assert_non_null(strstr(err.text, "this cluster"));
	record_free(&re);
}

static void a_change_of_throttles_has_no_undo(void **state)
{
	struct gate_bench *be = *state;
	struct command *cm = command_new(&command_set_throttles);
	struct err err = { 0 };

	command_add_rate(cm, facts(be).cl, 1, THROTTLE_LEADER_RATE, "7000");
	submit(be, cm);
	answer(be, OUTCOME_DONE);
	assert_null(undo_of(be, be->last, &err));
	assert_int_equal(err.code, ERR_REFUSED);
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(a_bad_partition_does_not_stop_the_reassignment_of_the_others),
		CLAIM(zookeeper_shows_a_reassignment_without_an_answer),
		CLAIM(no_request_drops_the_only_replica_in_sync),
		CLAIM(a_cancel_does_not_rely_on_a_replica_in_an_offline_log_dir),
		CLAIM(each_broker_gets_one_dir_request_even_if_another_is_silent),
		CLAIM(an_edit_and_its_inverse_restore_a_list_exactly),
		CLAIM(a_foreign_move_gets_its_rates_and_no_new_leader_throttle),
		CLAIM(a_list_that_has_just_changed_is_not_overwritten),
		CLAIM(the_throttles_of_an_open_run_are_left_alone),
		CLAIM(only_a_preferred_replica_in_sync_is_elected),
		CLAIM(no_leader_is_elected_on_a_broker_that_does_not_answer),
		CLAIM(a_replica_that_falls_behind_is_shown_and_skipped),
		CLAIM(no_other_broker_is_elected_than_was_shown),
		CLAIM(zookeeper_shows_an_election_without_an_answer),
		CLAIM(a_silent_broker_keeps_its_rate_and_does_not_block_the_lists),
		CLAIM(an_unchecked_broker_gets_no_change_of_its_own),
		CLAIM(a_rate_goes_to_its_broker_before_the_lists),
		CLAIM(the_lists_stay_if_a_rate_is_refused),
		CLAIM(list_and_rate_must_be_five_minutes_old),
		CLAIM(a_fast_clock_does_not_make_a_new_list_old),
		CLAIM(an_age_that_only_the_local_clock_shows_is_a_warning),
		CLAIM(a_throttle_that_serves_a_catch_up_is_not_leftover),
		CLAIM(no_leader_is_elected_in_an_offline_log_dir),
		CLAIM(no_leader_is_elected_after_the_topic_id_has_changed),
		CLAIM(an_election_warns_of_what_it_does_to_data_and_producers),
		CLAIM(a_list_of_all_replicas_and_its_rates_stay),
		CLAIM(only_the_value_in_the_journal_is_removed),
		CLAIM(a_move_that_starts_keeps_its_throttles),
		CLAIM(the_reason_to_stop_says_only_once_that_nothing_was_sent),
		CLAIM(a_deselected_throttle_is_neither_sent_nor_journaled_as_an_item),
		CLAIM(our_own_removal_does_not_make_the_other_throttles_new),
		CLAIM(each_record_has_the_current_format),
		CLAIM(a_large_election_is_journaled_in_parts),
		CLAIM(a_request_has_the_polls_and_the_time_of_its_command),
		CLAIM(items_of_two_consumer_groups_differ),
		CLAIM(an_undo_leaves_out_a_recreated_topic),
		CLAIM(a_refused_change_has_no_undo),
		CLAIM(a_change_of_another_cluster_has_no_undo),
		CLAIM(a_change_of_throttles_has_no_undo),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
