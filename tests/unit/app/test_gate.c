/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Every command x mode x answer gives exactly the calls and the journal lines that are expected, in their order: the journal and the write port are
 * fakes that write down what was asked of them, into one list.
 */
#include "app/gate.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/intents.h"
#include "core/cluster/error_codes.h"
#include "core/cluster/outcome.h"
#include "core/pattern/policy.h"
#include "core/change/port_write.h"
#include "core/change/record.h"
#include "io/files/journal.h"
#include "tests/lib/fixture.h"
#include "tests/lib/change.h"
#include "tests/lib/unit.h"

/* ---- the fakes ------------------------------------------------------------------------------------- */

enum { RECORDS_MAX = 64, NAMES_MAX = 64 };

struct world {
	struct fixture *fx;
	struct policy po;
	struct port_write port;
	struct record_who who;
	struct gate *g;
	struct command *cm;
	struct strbuf told;                /* what was asked of both, a line each */
	struct record *records[RECORDS_MAX];
	size_t n_records, journal_fails_at; /* the n-th write, from 1; 0: none does */
	bool keeps_time;
	bool journal_is_unreadable;
	bool port_fails;
	uint64_t id;                       /* of the last request */
	char *out[NAMES_MAX];              /* the names in it */
	size_t n_out;
	const struct change *cg;
	struct intents index;
	size_t n_indexed;
	const char *path;                  /* of a real journal; NULL: none */
};

static bool fake_write(void *ctx, const struct record *re, struct err *err)
{
	struct world *w = ctx;

	if (w->path != NULL)
		return journal_write(w->path, re, err);
	if (w->journal_fails_at && --w->journal_fails_at == 0) {
		strbuf_printf(&w->told, "journal full\n");
		w->journal_fails_at = 1; /* and stays so */
		return err_set(err, ERR_IO, "can't write to the journal /j: No space left on device. Free some space there");
	}
	strbuf_printf(&w->told, "journal %s %s", record_phase_name(re->phase), re->command);
	for (size_t i = 0; i < re->n_items; i++)
		strbuf_printf(&w->told, " %s%s%s", *re->items[i].topic ? re->items[i].topic : "-", re->items[i].outcome == RECORD_NO_OUTCOME ? "" : "=",
			      re->items[i].outcome == RECORD_NO_OUTCOME ? "" : record_outcome_name(re->items[i].outcome));
	strbuf_putc(&w->told, '\n');
	assert_true(w->n_records < RECORDS_MAX);
	w->records[w->n_records++] = record_copy(re);
	return true;
}

static const struct intents *fake_index(void *ctx, struct err *err)
{
	struct world *w = ctx;

	if (w->journal_is_unreadable) {
		err_set(err, ERR_IO, "can't read the journal /j: Permission denied. Check who owns it");
		return NULL;
	}
	while (w->n_indexed < w->n_records)
		intents_take(&w->index, w->records[w->n_indexed++]);
	return &w->index;
}

static void forget_out(struct world *w)
{
	while (w->n_out)
		mem_free(&w->out[--w->n_out]);
}

static bool fake_send(void *ctx, const struct request *rq, struct err *err)
{
	static const char *const calls[] = { [REQUEST_CREATE_MARKER] = "mark", [REQUEST_DELETE_CONTROLLER] = "move", [REQUEST_DELETE_TOPICS] = "delete" };
	struct world *w = ctx;

	assert_true(rq->timeout_ms > 0);
	assert_int_equal(rq->to, rq->api == REQUEST_DELETE_TOPICS ? TO_CONTROLLER : TO_ZOOKEEPER);
	if (rq->api == REQUEST_DELETE_CONTROLLER)
		assert_true(rq->items[0].identity.czxid == fixture_cluster(w->fx)->zk.controller_term.czxid);
	strbuf_printf(&w->told, "port %s", calls[rq->api]);
	forget_out(w);
	w->id = rq->id;
	for (size_t i = 0; i < rq->n; i++) {
		strbuf_printf(&w->told, " %s", *rq->items[i].name ? rq->items[i].name : "-");
		w->out[w->n_out++] = mem_strdup(rq->items[i].name);
	}
	strbuf_put(&w->told, w->port_fails ? ": can't\n" : "\n");
	return !w->port_fails || err_set(err, ERR_NET, "the controller is not connected");
}

static struct command_facts facts(void *ctx)
{
	struct world *w = ctx;

	return (struct command_facts){ .cl = fixture_cluster(w->fx), .po = &w->po, .now = fixture_now(w->fx) };
}

/* ---- the world ---------------------------------------------------------------------------------------- */

static struct world *world_new(const struct command_ops *kind, bool operate)
{
	static char login[] = "oncall", host[] = "ops1", version[] = "kafops test";
	struct world *w = mem_zalloc(sizeof(*w));

	w->fx = fixture_new();
	fixture_load(w->fx, fixture_case("fixture-a.zktree"));
	fixture_said(w->fx, kind == &command_mark_topics ? "link 2 failed refused\nasked\n" : "link 2 up\nasked\nsettings 2 delete.topic.enable=true\n");
	policy_init(&w->po);
	w->po.operate = operate;
	w->po.many_percent = 100;
	w->port = (struct port_write){ .ctx = w, .send = fake_send };
	w->who = (struct record_who){ .login = login, .uid = 1000, .host = host, .pid = 1, .version = version };
	strbuf_init(&w->told);
	w->g = gate_new(&(struct gate_options){
		.facts = facts, .port = operate ? &w->port : NULL, .ctx = w, .write = fake_write, .index = fake_index, .who = &w->who, .seed = 5,
		.waits_for_quota = true,
	});
	w->cm = command_new(kind);
	w->cg = gate_change(w->g);
	if (kind == &command_move_controller)
		kind->select(w->cm, &(struct command_facts){ .cl = fixture_cluster(w->fx) }, &(struct command_subject){ .topic = NULL });
	return w;
}

static void world_free(struct world *w)
{
	gate_free(&w->g);
	forget_out(w);
	for (size_t i = 0; i < w->n_records; i++)
		record_free(&w->records[i]);
	command_free(&w->cm);
	strbuf_fini(&w->told);
	intents_fini(&w->index);
	policy_fini(&w->po);
	fixture_free(&w->fx);
	mem_free(&w);
}

static struct world *world_with(const struct command_ops *kind, bool operate)
{
	struct world *w = world_new(kind, operate);

	if (kind != &command_move_controller) {
		assert_true(command_add_topic(w->cm, fixture_cluster(w->fx), "orders", true));
		assert_true(command_add_topic(w->cm, fixture_cluster(w->fx), "payments_eu", true));
	}
	return w;
}

/* The gate takes its command, so it gets one that borrows the strings of the world's. */
static bool begin(struct world *w)
{
	struct command *cm = command_new(w->cm->ops);

	cm->items = mem_dup(w->cm->items, w->cm->n_items * sizeof(*cm->items));
	cm->n_items = w->cm->n_items;
	cm->pattern = w->cm->pattern;
	return gate_begin(w->g, cm);
}

static enum gate_verdict submit(struct world *w)
{
	assert_true(begin(w));
	return gate_accept(w->g);
}

/* What is asked for, whatever it is. */
static enum gate_verdict confirm(struct world *w)
{
	return gate_confirm(w->g, w->cg->findings.words.answer, w->cg->findings.words.cluster);
}

static void must_send(struct world *w)
{
	assert_int_equal(submit(w), GATE_OK);
	assert_int_equal(confirm(w), GATE_OK);
	assert_true(w->cg->id == w->id);
}

/* The answer to the request that is out: the same for each of its names. */
static bool answer(struct world *w, enum outcome_code code, int16_t kafka_error, const char *text)
{
	struct outcome *oc = outcome_new(w->id, w->n_out);
	bool taken;

	oc->throttle_ms = 3000;
	oc->broker = code == OUTCOME_UNKNOWN ? BROKER_NONE : 2;
	for (size_t i = 0; i < w->n_out; i++)
		oc->items[i] = (struct outcome_item){ .name = mem_strdup(w->out[i]), .code = (uint8_t)code, .kafka_error = kafka_error, .text = text ? mem_strdup(text) : NULL,
			.is_for_all = code == OUTCOME_REFUSED && (outcome_meaning(kafka_error) & OUTCOME_SAME_FOR_ALL) };
	taken = gate_outcome(w->g, oc);
	outcome_free(&oc);
	if (taken && code == OUTCOME_UNKNOWN && !w->keeps_time) { /* until the gate stops looking */
		w->fx->at += GATE_LOOK_MS;
		gate_update(w->g, NULL);
	}
	return taken;
}

static void assert_told(struct world *w, const char *expected)
{
	if (strcmp(w->told.s, expected) != 0)
		fail_msg("told:\n%sand not:\n%s", w->told.s, expected);
}

static void assert_has(const char *text, const char *part)
{
	if (!strstr(text, part))
		fail_msg("\"%s\" is not in \"%s\"", part, text);
}

static const char *message(struct world *w, bool is_bad)
{
	static char text[GATE_TEXT_MAX];
	bool bad;

	assert_true(gate_take_message(w->g, text, sizeof(text), &bad));
	assert_int_equal(bad, is_bad);
	assert_false(gate_take_message(w->g, (char[8]){ 0 }, 8, &bad));
	return text;
}

/* ---- the table -------------------------------------------------------------------------------------------- */

enum answer_kind { TAKEN, REFUSED, UNKNOWN, CANT_BE_HANDED_OVER, FULL_AT_INTENT, FULL_AT_OUTCOME, READ_ONLY, NOT_TYPED, CHECK_FAILS };

static const struct row {
	const struct command_ops *kind;
	enum answer_kind answer;
	const char *told;
} table[] = {
	{ &command_delete_topics, TAKEN,
	  "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\njournal outcome delete-topics orders=taken payments_eu=taken\n" },
	{ &command_delete_topics, REFUSED,
	  "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\njournal outcome delete-topics orders=refused payments_eu=refused\n" },
	{ &command_delete_topics, UNKNOWN,
	  "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\njournal outcome delete-topics orders=unknown payments_eu=unknown\n" },
	{ &command_delete_topics, CANT_BE_HANDED_OVER,
	  "journal intent delete-topics orders payments_eu\nport delete orders payments_eu: can't\njournal outcome delete-topics orders=refused payments_eu=refused\n" },
	{ &command_delete_topics, FULL_AT_INTENT, "journal full\n" },
	{ &command_delete_topics, FULL_AT_OUTCOME, "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\njournal full\n" },
	{ &command_delete_topics, READ_ONLY, "journal refused delete-topics orders payments_eu\n" },
	{ &command_delete_topics, NOT_TYPED, "journal refused delete-topics orders payments_eu\n" },
	{ &command_delete_topics, CHECK_FAILS, "journal refused delete-topics orders payments_eu\n" },

	{ &command_mark_topics, TAKEN,
	  "journal intent mark-topics orders payments_eu\nport mark orders\njournal outcome mark-topics orders=taken\n"
	  "port mark payments_eu\njournal outcome mark-topics payments_eu=taken\n" },
	{ &command_mark_topics, REFUSED,
	  "journal intent mark-topics orders payments_eu\nport mark orders\njournal outcome mark-topics orders=refused\n"
	  "port mark payments_eu\njournal outcome mark-topics payments_eu=refused\n" },
	{ &command_mark_topics, UNKNOWN,
	  "journal intent mark-topics orders payments_eu\nport mark orders\njournal outcome mark-topics orders=unknown\n"
	  "journal outcome mark-topics payments_eu=refused\n" },
	{ &command_mark_topics, CANT_BE_HANDED_OVER,
	  "journal intent mark-topics orders payments_eu\nport mark orders: can't\njournal outcome mark-topics orders=refused payments_eu=refused\n" },
	{ &command_mark_topics, FULL_AT_INTENT, "journal full\n" },
	{ &command_mark_topics, FULL_AT_OUTCOME, "journal intent mark-topics orders payments_eu\nport mark orders\njournal full\njournal full\n" },
	{ &command_mark_topics, READ_ONLY, "journal refused mark-topics orders payments_eu\n" },
	{ &command_mark_topics, NOT_TYPED, "journal refused mark-topics orders payments_eu\n" },
	{ &command_mark_topics, CHECK_FAILS, "journal refused mark-topics orders payments_eu\n" },

	{ &command_move_controller, TAKEN, "journal intent move-controller -\nport move -\njournal outcome move-controller -=taken\n" },
	{ &command_move_controller, REFUSED, "journal intent move-controller -\nport move -\njournal outcome move-controller -=refused\n" },
	{ &command_move_controller, UNKNOWN, "journal intent move-controller -\nport move -\njournal outcome move-controller -=unknown\n" },
	{ &command_move_controller, CANT_BE_HANDED_OVER, "journal intent move-controller -\nport move -: can't\njournal outcome move-controller -=refused\n" },
	{ &command_move_controller, FULL_AT_INTENT, "journal full\n" },
	{ &command_move_controller, FULL_AT_OUTCOME, "journal intent move-controller -\nport move -\njournal full\n" },
	{ &command_move_controller, READ_ONLY, "journal refused move-controller -\n" },
	{ &command_move_controller, NOT_TYPED, "journal refused move-controller -\n" },
	{ &command_move_controller, CHECK_FAILS, "journal refused move-controller -\n" },
};

static void answer_all(struct world *w, enum outcome_code code)
{
	while (change_running(w->cg))
		assert_true(answer(w, code, code == OUTCOME_REFUSED ? 29 : 0, code == OUTCOME_DONE ? NULL : "so it is"));
	assert_false(answer(w, code, 0, NULL)); /* a second answer is nobody's */
}

static void play(struct world *w, enum answer_kind answer_kind)
{
	static const enum outcome_code codes[] = { [TAKEN] = OUTCOME_DONE, [REFUSED] = OUTCOME_REFUSED, [UNKNOWN] = OUTCOME_UNKNOWN };

	switch (answer_kind) {
	case TAKEN:
	case REFUSED:
	case UNKNOWN:
		must_send(w);
		answer_all(w, codes[answer_kind]);
		message(w, answer_kind != TAKEN);
		break;
	case CANT_BE_HANDED_OVER:
		w->port_fails = true;
		assert_int_equal(submit(w), GATE_OK);
		assert_int_equal(confirm(w), GATE_REFUSED);
		assert_has(w->cg->refused, "Nothing was sent: the controller is not connected");
		break;
	case FULL_AT_INTENT:
		assert_int_equal(submit(w), GATE_OK);
		w->journal_fails_at = 1;
		assert_int_equal(confirm(w), GATE_REFUSED);
		assert_has(w->cg->refused, "Not sent: ");
		assert_has(w->cg->refused, "No space left on device");
		break;
	case FULL_AT_OUTCOME:
		must_send(w);
		w->journal_fails_at = 1;
		answer_all(w, OUTCOME_DONE);
		assert_has(message(w, true), "WAS SENT, but the outcome is not in the journal: can't write to the journal /j: No space left");
		break;
	case READ_ONLY:
		assert_int_equal(submit(w), GATE_REFUSED);
		assert_string_equal(w->cg->refused, "read-only: start with --operate");
		assert_int_equal(w->cg->step, CHANGE_CHECKED);
		break;
	case NOT_TYPED:
		assert_int_equal(submit(w), GATE_OK);
		assert_int_equal(gate_confirm(w->g, "yes", NULL), GATE_REFUSED);
		assert_has(w->cg->refused, "Not confirmed");
		break;
	case CHECK_FAILS:
		fixture_new_epoch(w->fx);
		assert_int_equal(submit(w), GATE_REFUSED);
		assert_has(w->cg->refused, "ZooKeeper");
		assert_true(w->cg->findings.n_errors > 0);
		break;
	}
	assert_false(change_running(w->cg));
}

static void every_command_and_answer_gives_exactly_its_calls_and_lines(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++) {
		struct world *w = world_with(table[i].kind, table[i].answer != READ_ONLY);

		play(w, table[i].answer);
		assert_told(w, table[i].told);
		world_free(w);
	}
}

/* ---- one by one ------------------------------------------------------------------------------------------------ */

static void nothing_but_the_exact_words_confirm(void **state)
{
	static const char *const wrong[] = { "", "2 ", " 2", "2\n", "02", "orders", "3", "y" };
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	w->po.many_topics = 1;
	w->po.profile = mem_strdup("prod-eu");
	assert_int_equal(submit(w), GATE_OK);
	assert_string_equal(w->cg->findings.words.answer, "2");
	assert_string_equal(w->cg->findings.words.cluster, "prod-eu");
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		assert_int_equal(gate_confirm(w->g, wrong[i], "prod-eu"), GATE_REFUSED);
	assert_int_equal(gate_confirm(w->g, NULL, "prod-eu"), GATE_REFUSED);
	assert_int_equal(gate_confirm(w->g, "2", NULL), GATE_REFUSED);
	assert_int_equal(gate_confirm(w->g, "2", "prod-eu\n"), GATE_REFUSED);
	assert_int_equal(gate_confirm(w->g, "2", "prod"), GATE_REFUSED);
	assert_true(w->cg->step == CHANGE_CONFIRMING); /* one may correct oneself */
	assert_int_equal(gate_confirm(w->g, "2", "prod-eu"), GATE_OK);
	world_free(w);
}

static void a_confirmation_is_good_for_its_command_alone_and_once(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	assert_int_equal(gate_confirm(w->g, NULL, NULL), GATE_REFUSED);
	assert_int_equal(submit(w), GATE_OK);
	assert_true(begin(w));
	assert_int_equal(confirm(w), GATE_REFUSED);
	assert_int_equal(gate_accept(w->g), GATE_OK);
	gate_drop(w->g);
	assert_int_equal(confirm(w), GATE_REFUSED);
	assert_told(w, "");
	must_send(w);
	assert_int_equal(confirm(w), GATE_REFUSED);
	answer_all(w, OUTCOME_DONE);
	assert_int_equal(gate_accept(w->g), GATE_REFUSED);
	assert_int_equal(confirm(w), GATE_REFUSED);
	assert_int_equal(w->n_records, 2);
	world_free(w);
}

static unsigned n_checks;

static void count_check(struct check *ck)
{
	n_checks++;
	command_delete_topics.check(ck);
}

static void the_check_runs_once_for_each_change_of_facts(void **state)
{
	struct command_ops counting = command_delete_topics;
	struct world *w = world_with(&counting, true);

	counting.check = count_check;
	must_send(w);
	answer_all(w, OUTCOME_DONE);
	assert_int_equal(n_checks, 1);
	assert_int_equal(submit(w), GATE_OK);
	fixture_said(w->fx, "link 1 up\n");
	assert_int_equal(confirm(w), GATE_OK);
	assert_int_equal(n_checks, 3);
	world_free(w);
}

static void a_change_that_could_not_be_sent_can_be_tried_again(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	play(w, CANT_BE_HANDED_OVER);
	strbuf_clear(&w->told);
	w->port_fails = false;
	assert_int_equal(gate_accept(w->g), GATE_OK);
	assert_int_equal(confirm(w), GATE_OK);
	answer_all(w, OUTCOME_DONE);
	assert_told(w, table[0].told);
	world_free(w);
}

static void facts_that_changed_are_shown_before_anything_is_sent(void **state)
{
	static const char *const markers[] = { "orders", NULL };
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	assert_int_equal(submit(w), GATE_OK);
	fixture_children(w->fx, "/admin/delete_topics", markers);
	assert_int_equal(confirm(w), GATE_CHANGED);
	assert_has(w->cg->difference.s, "orders was queued for deletion outside this console");
	assert_int_equal(gate_accept(w->g), GATE_OK);
	assert_told(w, "");
	fixture_children(w->fx, "/admin/delete_topics", (const char *const[]){ NULL });
	assert_int_equal(confirm(w), GATE_CHANGED);
	assert_has(w->cg->difference.s, "orders is no longer queued for deletion");
	assert_int_equal(gate_accept(w->g), GATE_OK);
	assert_int_equal(confirm(w), GATE_OK);
	world_free(w);
}

static void a_topic_made_again_between_check_and_act_is_refused(void **state)
{
	static const char *const without[] = { "orders", NULL }, *const with[] = { "orders", "payments_eu", NULL };
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	assert_int_equal(submit(w), GATE_OK);
	fixture_children(w->fx, "/brokers/topics", without);
	fixture_children(w->fx, "/brokers/topics", with);
	fixture_znode(w->fx, "/brokers/topics/payments_eu", "{\"version\":3,\"partitions\":{\"0\":[2,3]}}");
	assert_int_equal(confirm(w), GATE_REFUSED);
	assert_has(w->cg->refused, "payments_eu: The topic was deleted and recreated");
	assert_int_equal(w->cg->step, CHANGE_CHECKED);
	assert_told(w, "journal refused delete-topics orders payments_eu\n");
	world_free(w);
}

static void one_that_is_queued_already_is_never_asked_for(void **state)
{
	static const char *const markers[] = { "orders", NULL };
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	fixture_children(w->fx, "/admin/delete_topics", markers);
	must_send(w);
	answer_all(w, OUTCOME_DONE);
	assert_told(w, "journal intent delete-topics payments_eu\nport delete payments_eu\njournal outcome delete-topics payments_eu=taken\n");
	assert_string_equal(message(w, false), "1 topic is queued for deletion");
	assert_int_equal(w->records[0]->n_findings > 0, true);
	world_free(w);
}

static struct world *world_of_five(uint32_t group)
{
	static const char *const names[] = { "legacy.audit", "orders", "payments.eu", "payments_eu", "tmp-load-01" };
	struct world *w = world_new(&command_delete_topics, true);

	w->po.group_topics = group;
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		assert_true(command_add_topic(w->cm, fixture_cluster(w->fx), names[i], true));
	return w;
}

static void groups_go_one_after_the_answer_of_the_other(void **state)
{
	struct world *w = world_of_five(2);
	struct command_totals pr;

	(void)state;
	must_send(w);
	pr = command_totals(w->cg->cm);
	assert_int_equal(pr.n_unanswered, 2);
	assert_int_equal(pr.n[ITEM_PENDING], 3);
	answer_all(w, OUTCOME_DONE);
	assert_told(w, "journal intent delete-topics legacy.audit orders payments.eu payments_eu tmp-load-01\n"
		"port delete legacy.audit orders\njournal outcome delete-topics legacy.audit=taken orders=taken\n"
		"port delete payments.eu payments_eu\njournal outcome delete-topics payments.eu=taken payments_eu=taken\n"
		"port delete tmp-load-01\njournal outcome delete-topics tmp-load-01=taken\n");
	pr = command_totals(w->cg->cm);
	assert_int_equal(pr.n[ITEM_DONE], 5);
	for (size_t i = 0; i < w->n_records; i++)
		assert_true(w->records[i]->id == w->id);
	world_free(w);
}

static void queued_topics_are_deleted_when_none_of_them_exists(void **state)
{
	static const char *const last[] = { "orders", NULL }, *const none[] = { "other", NULL };
	struct world *w = world_of_five(2);

	(void)state;
	assert_false(gate_has_deleted(w->g));
	must_send(w);
	answer_all(w, OUTCOME_DONE);
	assert_false(gate_has_deleted(w->g));
	fixture_children(w->fx, "/brokers/topics", last);
	assert_false(gate_has_deleted(w->g));
	fixture_children(w->fx, "/brokers/topics", none);
	assert_true(gate_has_deleted(w->g));
	world_free(w);
}

static void an_operator_stops_between_two_groups(void **state)
{
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	gate_stop(w->g);
	assert_true(w->cg->stopped);
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_told(w, "journal intent delete-topics legacy.audit orders payments.eu payments_eu tmp-load-01\n"
		"port delete legacy.audit orders\njournal outcome delete-topics legacy.audit=taken orders=taken\n"
		"journal outcome delete-topics payments.eu=refused payments_eu=refused tmp-load-01=refused\n");
	assert_string_equal(w->records[2]->items[0].text, "not sent: stopped by the user");
	assert_has(message(w, true), "2 topics are queued for deletion; 3 refused or not sent: stopped by the user");
	world_free(w);
}

static void an_outcome_that_is_not_known_stops_the_rest(void **state)
{
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	assert_true(answer(w, OUTCOME_UNKNOWN, 0, "the connection was lost"));
	assert_false(change_running(w->cg));
	assert_int_equal(command_totals(w->cg->cm).n[ITEM_UNKNOWN], 2);
	assert_int_equal(command_totals(w->cg->cm).n_refused, 3);
	assert_has(message(w, true), "OUTCOME UNKNOWN for 2 topics");
	world_free(w);
}

static void no_semicolon_follows_a_whole_sentence(void **state)
{
	struct world *w = world_of_five(2);

	must_send(w);
	gate_stop_because(w->g, "The brokers lag.");
	assert_true(answer(w, OUTCOME_UNKNOWN, 0, "the connection was lost"));
	assert_has(message(w, true), "The brokers lag. OUTCOME UNKNOWN");
	world_free(w);
}

static void look(struct world *w)
{
	gate_update(w->g, NULL);
}

static void after_the_quotas_delay_only_the_confirmed_topics_are_sent_again(void **state)
{
	static const char *const without[] = { "orders", NULL }, *const with[] = { "orders", "payments_eu", NULL };
	struct world *w = world_with(&command_delete_topics, true);

	must_send(w);
	assert_true(answer(w, OUTCOME_REFUSED, ERROR_OVER_QUOTA, "over the quota"));
	w->fx->at += 2999;
	look(w);
	assert_told(w, "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\n");
	fixture_children(w->fx, "/brokers/topics", without);
	fixture_children(w->fx, "/brokers/topics", with);
	fixture_znode(w->fx, "/brokers/topics/payments_eu", "{\"version\":3,\"partitions\":{\"0\":[2,3]}}");
	strbuf_clear(&w->told);
	w->fx->at += 1;
	look(w);
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_told(w, "port delete orders\njournal outcome delete-topics orders=taken payments_eu=refused\n");
	assert_has(message(w, true), "recreated");
	world_free(w);
}

static void a_stop_ends_the_wait_for_the_quota_at_once(void **state)
{
	struct world *w = world_of_five(2);

	must_send(w);
	assert_true(answer(w, OUTCOME_REFUSED, ERROR_OVER_QUOTA, "over the quota"));
	assert_true(change_running(w->cg));
	gate_stop(w->g);
	assert_false(change_running(w->cg));
	assert_int_equal(record_count(w->records[1], OUTCOME_REFUSED), 5);
	world_free(w);
}

/* The broker closes the connection after it wrote the marker of one topic; another one is deleted already, and of the third there is no sign. */
static void without_an_answer_the_marker_or_the_missing_topic_is_the_outcome(void **state)
{
	struct world *w = world_new(&command_delete_topics, true);
	const char *const topics[] = { "orders", "legacy.audit", NULL }, *const marker[] = { "orders", NULL };

	(void)state;
	for (size_t i = 0; i < 3; i++)
		assert_true(command_add_topic(w->cm, fixture_cluster(w->fx), ((const char *const[]){ "orders", "legacy.audit", "payments_eu" })[i], true));
	must_send(w);
	w->keeps_time = true;
	assert_true(answer(w, OUTCOME_UNKNOWN, 0, "sent, no answer"));
	assert_true(change_running(w->cg));
	assert_int_equal(command_totals(w->cg->cm).n_unanswered, 3);
	fixture_children(w->fx, "/admin/delete_topics", marker);
	fixture_children(w->fx, "/brokers/topics", topics);
	look(w);
	assert_int_equal(command_totals(w->cg->cm).n_unanswered, 1);
	assert_int_equal(command_totals(w->cg->cm).n[ITEM_DONE], 2);
	w->fx->at += GATE_LOOK_MS;
	look(w);
	assert_false(change_running(w->cg));
	assert_int_equal(command_totals(w->cg->cm).n[ITEM_UNKNOWN], 1);
	assert_told(w, "journal intent delete-topics legacy.audit orders payments_eu\nport delete legacy.audit orders payments_eu\n"
		"journal outcome delete-topics legacy.audit=unknown orders=taken payments_eu=taken\n");
	assert_has(w->records[1]->items[1].text, "the deletion marker is in ZooKeeper");
	assert_has(w->records[1]->items[2].text, "the topic no longer exists");
	world_free(w);
}

/* Then the next group goes out, and what was sent is never sent again. */
static void an_outcome_that_zookeeper_shows_lets_the_rest_go_on(void **state)
{
	struct world *w = world_of_five(2);
	struct strbuf sent;

	(void)state;
	must_send(w);
	w->keeps_time = true;
	assert_true(answer(w, OUTCOME_UNKNOWN, 0, "sent, no answer"));
	fixture_children(w->fx, "/admin/delete_topics", (const char *const[]){ w->out[0], w->out[1], NULL });
	strbuf_init(&sent);
	strbuf_printf(&sent, "port delete %s %s\n", w->out[0], w->out[1]);
	look(w);
	assert_true(change_running(w->cg));
	assert_int_equal(command_totals(w->cg->cm).n[ITEM_DONE], 2);
	assert_int_equal(command_totals(w->cg->cm).n_unanswered, 2);
	assert_null(strstr(strstr(w->told.s, sent.s) + 1, sent.s));
	strbuf_fini(&sent);
	world_free(w);
}

/* A session that was lost shows nothing: what is old may be wrong. */
static void old_facts_are_no_outcome(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	must_send(w);
	w->keeps_time = true;
	fixture_new_epoch(w->fx);
	assert_true(answer(w, OUTCOME_UNKNOWN, 0, "sent, no answer"));
	fixture_children(w->fx, "/brokers/topics", (const char *const[]){ NULL });
	look(w);
	assert_int_equal(command_totals(w->cg->cm).n_unanswered, 2);
	world_free(w);
}

static void a_refusal_of_one_topic_does_not_stop_the_rest_but_one_of_all_does(void **state)
{
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	assert_true(answer(w, OUTCOME_REFUSED, 29, "no permission to delete it"));
	assert_true(change_running(w->cg));
	assert_true(answer(w, OUTCOME_REFUSED, 73, "deletion is off"));
	assert_false(change_running(w->cg));
	assert_string_equal(w->cg->stopped, "deletion is off");
	world_free(w);
}

static void an_answer_that_leaves_a_topic_out_is_not_known_of_it(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);
	struct outcome *oc;

	(void)state;
	must_send(w);
	oc = outcome_new(w->id, 1);
	oc->items[0].name = mem_strdup("payments_eu");
	assert_true(gate_outcome(w->g, oc));
	outcome_free(&oc);
	w->fx->at += GATE_LOOK_MS;
	look(w);
	assert_told(w, "journal intent delete-topics orders payments_eu\nport delete orders payments_eu\njournal outcome delete-topics payments_eu=taken\n"
		"journal outcome delete-topics orders=unknown\n");
	world_free(w);
}

static void an_outcome_of_something_else_is_passed_over(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);
	struct outcome *oc = outcome_new(1, 0);

	(void)state;
	assert_false(gate_outcome(w->g, oc));
	must_send(w);
	assert_false(gate_outcome(w->g, oc));
	assert_true(change_running(w->cg));
	outcome_free(&oc);
	world_free(w);
}

static void what_the_facts_forbid_by_now_is_left_out_of_the_next_group(void **state)
{
	static const char *const markers[] = { "payments.eu", NULL };
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	fixture_children(w->fx, "/admin/delete_topics", markers);
	fixture_znode(w->fx, "/brokers/topics/payments_eu", "{\"version\":3,\"partitions\":{\"0\":[2,3,4]},\"adding_replicas\":{\"0\":[4]},\"removing_replicas\":{}}");
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_told(w, "journal intent delete-topics legacy.audit orders payments.eu payments_eu tmp-load-01\n"
		"port delete legacy.audit orders\njournal outcome delete-topics legacy.audit=taken orders=taken\n"
		"port delete tmp-load-01\njournal outcome delete-topics payments.eu=refused payments_eu=refused tmp-load-01=taken\n");
	world_free(w);
}

static void the_last_group_is_checked_again_too(void **state)
{
	struct world *w = world_of_five(2);

	must_send(w);
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	fixture_znode(w->fx, "/brokers/topics/tmp-load-01",
		"{\"version\":3,\"partitions\":{\"0\":[2,3,4]},\"adding_replicas\":{\"0\":[4]}}");
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_false(change_running(w->cg));
	assert_null(strstr(w->told.s, "port delete tmp-load-01"));
	assert_has(message(w, true), "4 topics are queued for deletion; 1 refused or not sent");
	world_free(w);
}

static void facts_that_went_stale_stop_the_next_group(void **state)
{
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	fixture_new_epoch(w->fx);
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_false(change_running(w->cg));
	assert_int_equal(command_totals(w->cg->cm).n[ITEM_DONE], 2);
	assert_has(w->cg->stopped, "still reading ZooKeeper");
	world_free(w);
}

static void a_full_disk_at_an_outcome_stops_the_next_group(void **state)
{
	struct world *w = world_of_five(2);

	(void)state;
	must_send(w);
	w->journal_fails_at = 1;
	assert_true(answer(w, OUTCOME_DONE, 0, NULL));
	assert_false(change_running(w->cg));
	assert_told(w, "journal intent delete-topics legacy.audit orders payments.eu payments_eu tmp-load-01\nport delete legacy.audit orders\njournal full\njournal full\n");
	assert_has(message(w, true), "WAS SENT");
	world_free(w);
}

static void one_command_at_a_time(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	must_send(w);
	assert_false(begin(w));
	assert_true(change_running(w->cg) == w->id);
	answer_all(w, OUTCOME_DONE);
	assert_int_equal(submit(w), GATE_OK);
	world_free(w);
}

static void an_end_in_between_leaves_the_rest_unsent_and_the_request_open(void **state)
{
	struct world *w = world_of_five(2);
	struct intents in;

	(void)state;
	must_send(w);
	gate_free(&w->g);
	assert_told(w, "journal intent delete-topics legacy.audit orders payments.eu payments_eu tmp-load-01\nport delete legacy.audit orders\n"
		"journal outcome delete-topics payments.eu=refused payments_eu=refused tmp-load-01=refused\n");
	intents_init(&in);
	for (size_t i = 0; i < w->n_records; i++)
		intents_take(&in, w->records[i]);
	assert_int_equal(in.n, 1);
	assert_int_equal(record_count(in.v[0], RECORD_NO_OUTCOME), 2);
	intents_fini(&in);
	world_free(w);
}

static void a_refusal_that_cannot_be_written_says_so(void **state)
{
	struct world *w = world_with(&command_delete_topics, false);

	(void)state;
	w->journal_fails_at = 1;
	assert_int_equal(submit(w), GATE_REFUSED);
	assert_has(w->cg->refused, "read-only: start with --operate (not in the journal: ");
	assert_int_equal(w->cg->id, 0);
	world_free(w);
}

static void a_policy_that_does_not_operate_refuses_even_with_a_port(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	w->po.operate = false;
	assert_true(begin(w));
	assert_non_null(w->cg->read_only);
	assert_int_equal(submit(w), GATE_REFUSED);
	assert_string_equal(w->cg->refused, "read-only: start with --operate");
	world_free(w);
}

static void the_record_tells_who_what_and_how(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);
	const struct record *re;

	(void)state;
	w->cm->pattern = "orders|payments_eu";
	must_send(w);
	re = w->records[0];
	assert_string_equal(re->who.login, "oncall");
	assert_string_equal(re->cluster_id, "Zml4dHVyZS1jbHVzdGVyLQ");
	assert_string_equal(re->mode, "operate");
	assert_string_equal(re->way, "api");
	assert_string_equal(re->pattern, "orders|payments_eu");
	assert_string_equal(re->effect, "delete 2 topics: orders, payments_eu; 4 partitions, 11 replicas");
	assert_string_equal(re->request, "DeleteTopics to the controller, at most 20 topics at a time");
	assert_int_equal(re->danger, 3);
	assert_int_equal(re->items[0].partitions, 3);
	assert_true(re->items[0].identity.czxid != 0);
	world_free(w);
}

static void a_journal_that_cannot_be_read_is_said_once(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	w->journal_is_unreadable = true;
	w->journal_fails_at = 1;
	assert_int_equal(submit(w), GATE_REFUSED);
	assert_string_equal(w->cg->refused, "Not sent: can't read the journal /j: Permission denied. Check who owns it");
	world_free(w);
}

/* ---- a console that is killed ------------------------------------------------------------------------------------- */

enum dies { DIES_BEFORE_INTENT, DIES_AT_THE_PORT, DIES_AFTER_THE_PORT, DIES_AFTER_OUTCOME, DEATHS };

static bool deadly_delete(void *ctx, const struct request *rq, struct err *err)
{
	raise(SIGKILL);
	return true;
}

/* Goes as far as that, with a journal in a file, and dies. */
static void live_and_die(const char *path, enum dies dies)
{
	struct world *w = world_with(&command_delete_topics, true);

	w->path = path;
	if (dies == DIES_AT_THE_PORT)
		w->port.send = deadly_delete;
	assert_int_equal(submit(w), GATE_OK);
	if (dies == DIES_BEFORE_INTENT)
		raise(SIGKILL);
	assert_int_equal(confirm(w), GATE_OK);
	if (dies == DIES_AFTER_THE_PORT)
		raise(SIGKILL);
	answer_all(w, OUTCOME_DONE);
	raise(SIGKILL);
}

static void a_killed_console_leaves_what_was_asked_and_is_not_known(void **state)
{
	static const size_t open[DEATHS] = { 0, 1, 1, 0 };
	char folder[] = "/tmp/gate.XXXXXX", path[64], command[80];

	(void)state;
	assert_non_null(mkdtemp(folder));
	str_printf(path, sizeof(path), "%s/journal", folder);
	for (int dies = 0; dies < DEATHS; dies++) {
		struct intents in;
		struct err err;
		int status;
		pid_t pid = fork();

		if (pid == 0) {
			live_and_die(path, (enum dies)dies);
			_exit(0);
		}
		assert_int_equal(waitpid(pid, &status, 0), pid);
		assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
		err_init(&err);
		assert_true(journal_open_intents(path, &in, &err));
		assert_int_equal(in.n, open[dies]);
		if (in.n)
			assert_int_equal(record_count(in.v[0], RECORD_NO_OUTCOME), 2);
		intents_fini(&in);
		unlink(path);
	}
	str_printf(command, sizeof(command), "rm -rf '%s'", folder);
	assert_int_equal(system(command), 0);
}

/* ---- a marker never goes around a no ------------------------------------------------------------------------------ */

static void answered_before(struct world *w, int outcome, int16_t kafka_error)
{
	struct record *re = record_new();

	re->id = 1;
	re->at = fixture_now(w->fx);
	re->phase = outcome == RECORD_NO_OUTCOME ? RECORD_INTENT : RECORD_OUTCOME;
	re->way = mem_strdup("api");
	re->command = mem_strdup("delete-topics");
	re->cluster_id = mem_strdup(fixture_cluster(w->fx)->cluster_id);
	re->n_items = 1;
	re->items = mem_array(1, sizeof(*re->items));
	re->items[0] = (struct record_item){ .topic = mem_strdup("orders"), .identity.czxid = w->cm->items[0].identity.czxid, .outcome = outcome, .kafka_error = kafka_error };
	w->records[w->n_records++] = re;
}

static void a_marker_never_goes_around_an_answer_that_refuses(void **state)
{
	static const int16_t noes[] = { 29, 31, 42, 44, 73, 89 };

	(void)state;
	for (size_t i = 0; i < sizeof(noes) / sizeof(noes[0]); i++) {
		struct world *w = world_with(&command_mark_topics, true);

		answered_before(w, OUTCOME_REFUSED, noes[i]);
		assert_int_equal(submit(w), GATE_REFUSED);
		assert_has(w->cg->refused, "kafops doesn't bypass that");
		world_free(w);
	}
}

static void a_marker_waits_for_what_came_of_a_request(void **state)
{
	struct world *w = world_with(&command_mark_topics, true);

	(void)state;
	answered_before(w, RECORD_NO_OUTCOME, 0);
	assert_int_equal(submit(w), GATE_REFUSED);
	assert_has(w->cg->refused, "is unknown");
	answered_before(w, OUTCOME_UNKNOWN, 0);
	assert_int_equal(submit(w), GATE_REFUSED);
	w->fx->at += 600000;
	assert_int_equal(submit(w), GATE_OK);
	world_free(w);
}

static void what_was_said_of_another_topic_of_that_name_does_not_count(void **state)
{
	struct world *w = world_with(&command_mark_topics, true);

	(void)state;
	answered_before(w, OUTCOME_REFUSED, 29);
	w->records[0]->items[0].identity.czxid++;
	assert_int_equal(submit(w), GATE_OK);
	answered_before(w, OUTCOME_REFUSED, 3);
	assert_int_equal(submit(w), GATE_OK);
	world_free(w);
}

/* A console was killed between sending and the answer: the second request is a conscious one. */
static void a_request_without_an_outcome_is_told_before_the_next(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);
	const struct finding *fi;

	(void)state;
	answered_before(w, RECORD_NO_OUTCOME, 0);
	w->records[0]->who.login = mem_strdup("night");
	w->records[0]->broker = 3;
	assert_int_equal(submit(w), GATE_OK);
	fi = findings_find(&w->cg->findings, "asked-before", "orders");
	assert_non_null(fi);
	assert_int_equal(fi->severity, SEVERITY_WARNING);
	assert_has(fi->text, "(journal 0000000000000001), outcome unknown. Broker 3 may still execute that request");
	assert_null(findings_find(&w->cg->findings, "asked-before", "payments_eu"));
	answered_before(w, OUTCOME_UNKNOWN, 0);
	assert_int_equal(submit(w), GATE_OK);
	assert_non_null(findings_find(&w->cg->findings, "asked-before", "orders"));
	w->fx->at += INTENT_HOLDS_MS;
	assert_int_equal(submit(w), GATE_OK);
	assert_null(findings_find(&w->cg->findings, "asked-before", "orders"));
	world_free(w);
}

static void a_request_is_open_until_its_own_outcome(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);

	(void)state;
	answered_before(w, RECORD_NO_OUTCOME, 0);
	answered_before(w, OUTCOME_REFUSED, 29);
	w->records[1]->id = 2;
	assert_int_equal(submit(w), GATE_OK);
	assert_non_null(findings_find(&w->cg->findings, "asked-before", "orders"));
	answered_before(w, OUTCOME_REFUSED, 29);
	assert_int_equal(submit(w), GATE_OK);
	assert_null(findings_find(&w->cg->findings, "asked-before", "orders"));
	world_free(w);
}

static void an_intent_says_to_whom_it_goes(void **state)
{
	struct world *w = world_with(&command_delete_topics, true);
	const struct cluster *cl = fixture_cluster(w->fx);

	(void)state;
	must_send(w);
	assert_int_equal(w->records[0]->broker, cl->controller.broker);
	assert_int_equal(w->records[0]->controller_epoch, cl->zk.controller_epoch);
	world_free(w);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_command_and_answer_gives_exactly_its_calls_and_lines),
		cmocka_unit_test(nothing_but_the_exact_words_confirm),
		cmocka_unit_test(the_check_runs_once_for_each_change_of_facts),
		cmocka_unit_test(a_change_that_could_not_be_sent_can_be_tried_again),
		cmocka_unit_test(a_confirmation_is_good_for_its_command_alone_and_once),
		cmocka_unit_test(facts_that_changed_are_shown_before_anything_is_sent),
		cmocka_unit_test(a_topic_made_again_between_check_and_act_is_refused),
		cmocka_unit_test(one_that_is_queued_already_is_never_asked_for),
		cmocka_unit_test(groups_go_one_after_the_answer_of_the_other),
		cmocka_unit_test(queued_topics_are_deleted_when_none_of_them_exists),
		cmocka_unit_test(after_the_quotas_delay_only_the_confirmed_topics_are_sent_again),
		cmocka_unit_test(a_stop_ends_the_wait_for_the_quota_at_once),
		cmocka_unit_test(an_operator_stops_between_two_groups),
		cmocka_unit_test(an_outcome_that_is_not_known_stops_the_rest),
		cmocka_unit_test(no_semicolon_follows_a_whole_sentence),
		cmocka_unit_test(without_an_answer_the_marker_or_the_missing_topic_is_the_outcome),
		cmocka_unit_test(an_outcome_that_zookeeper_shows_lets_the_rest_go_on),
		cmocka_unit_test(old_facts_are_no_outcome),
		cmocka_unit_test(a_refusal_of_one_topic_does_not_stop_the_rest_but_one_of_all_does),
		cmocka_unit_test(an_answer_that_leaves_a_topic_out_is_not_known_of_it),
		cmocka_unit_test(an_outcome_of_something_else_is_passed_over),
		cmocka_unit_test(what_the_facts_forbid_by_now_is_left_out_of_the_next_group),
		cmocka_unit_test(the_last_group_is_checked_again_too),
		cmocka_unit_test(facts_that_went_stale_stop_the_next_group),
		cmocka_unit_test(a_full_disk_at_an_outcome_stops_the_next_group),
		cmocka_unit_test(one_command_at_a_time),
		cmocka_unit_test(an_end_in_between_leaves_the_rest_unsent_and_the_request_open),
		cmocka_unit_test(a_refusal_that_cannot_be_written_says_so),
		cmocka_unit_test(a_policy_that_does_not_operate_refuses_even_with_a_port),
		cmocka_unit_test(the_record_tells_who_what_and_how),
		cmocka_unit_test(a_killed_console_leaves_what_was_asked_and_is_not_known),
		cmocka_unit_test(a_marker_never_goes_around_an_answer_that_refuses),
		cmocka_unit_test(a_request_without_an_outcome_is_told_before_the_next),
		cmocka_unit_test(a_request_is_open_until_its_own_outcome),
		cmocka_unit_test(an_intent_says_to_whom_it_goes),
		cmocka_unit_test(a_marker_waits_for_what_came_of_a_request),
		cmocka_unit_test(what_was_said_of_another_topic_of_that_name_does_not_count),
		cmocka_unit_test(a_journal_that_cannot_be_read_is_said_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
