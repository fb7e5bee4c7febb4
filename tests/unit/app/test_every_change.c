/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Walks commands.def, and sends one item through the gate with each row. A row keeps all that it
 * declares, but loses its own check, so that only the rules for every change can stop the item.
 * In its place, the check can name harms that a seed has drawn.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "app/gate.h"
#include "base/array.h"
#include "base/err.h"
#include "core/change/check.h"
#include "core/change/intents.h"
#include "core/change/port_write.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "core/removal/removal.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define PROTECTED_TOPIC "connect-offsets"

enum { DRAWS = 200, DRAWN_TOPICS = 4 };

/* As a pattern, the first name matches the second. */
static const char *const drawn_topics[DRAWN_TOPICS] = { "a.b", "a_b", "c", "d" };

struct draw {
	enum harm harms[DRAWN_TOPICS];
	bool accepts_loss, accepts_topic[DRAWN_TOPICS];
};

static struct draw draw; /* a check has no context */

struct row_bench {
	struct command_ops ops;
	struct fixture *fx;
	struct policy po;
	struct port_write port;
	struct gate *gate;
	bool is_disk_full;
	size_t n_intents, n_requests;
	bool is_drawing;
};

static struct command_facts facts(void *ctx)
{
	struct row_bench *be = ctx;

	return (struct command_facts){
		.cl = fixture_cluster(be->fx), .po = &be->po, .now = fixture_now(be->fx)
	};
}

static bool write_record(void *ctx, const struct record *re, struct err *err)
{
	struct row_bench *be = ctx;

	if (be->is_disk_full)
		return err_set(err, ERR_IO, "No space left on device");
	assert_string_equal(re->command, be->ops.name);
	be->n_intents += re->phase == RECORD_INTENT;
	return true;
}

static const struct intents *empty_index(void *ctx, struct err *err)
{
	static const struct intents none;

	return &none;
}

static bool send_request(void *ctx, const struct request *rq, struct err *err)
{
	struct row_bench *be = ctx;

	assert_true(be->n_intents == 1 || be->is_drawing);
	be->n_requests++;
	return true;
}

static void check_nothing(struct check *ck)
{
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){ .title = "Change", .effect = "change", .request = "any" };
}

static void open_gate(struct row_bench *be)
{
	static const struct record_who who;

	gate_free(&be->gate);
	be->gate = gate_new(&(struct gate_options){
		be, facts, write_record, empty_index, .port = &be->port, .who = &who });
}

static int set_up(void **state)
{
	struct row_bench *be = mem_zalloc(sizeof(*be));

	be->ops = *(const struct command_ops *)*state;
	be->ops.check = check_nothing;
	be->ops.words = words;
	be->ops.route = NULL;
	be->ops.receiver = NULL;
	be->ops.fallback = NULL;
	be->fx = fixture_new();
	fixture_load(be->fx, fixture_case("fixture-a.zktree"));
	fixture_children(be->fx, "/brokers/topics",
		(const char *const[]){ "orders", "__consumer_offsets", PROTECTED_TOPIC, "a.b",
			"a_b", "c", "d", NULL });
	for (size_t i = 0; i < DRAWN_TOPICS; i++) {
		char path[64];

		str_printf(path, sizeof(path), "/brokers/topics/%s", drawn_topics[i]);
		fixture_znode(be->fx, path, "{\"version\":1,\"partitions\":{\"0\":[1]}}");
	}
	fixture_znode(be->fx, "/brokers/topics/" PROTECTED_TOPIC,
		"{\"version\":1,\"partitions\":{\"0\":[1]}}");
	policy_init(&be->po);
	be->po.operate = true;
	be->port = (struct port_write){ be, send_request };
	open_gate(be);
	*state = be;
	return 0;
}

static int tear_down(void **state)
{
	struct row_bench *be = *state;

	gate_free(&be->gate);
	policy_fini(&be->po);
	fixture_free(&be->fx);
	mem_free(&be);
	return 0;
}

/* The item can remove records, whatever the row's effect is. */
static bool sends(struct row_bench *be, const char *topic, bool by_hand)
{
	static const struct removal removal = { .is_possible = true };
	struct command *cm = command_new(&be->ops);
	struct command_item *it = command_add_topic(cm, fixture_cluster(be->fx), topic, by_hand);

	assert_non_null(it);
	it->setting = "retention.ms";
	it->removal = &removal;
	assert_true(gate_begin(be->gate, cm));
	gate_accept(be->gate);
	gate_confirm(be->gate, NULL, NULL);
	/* A change with steps has no request: its driver begins when it runs. */
	if (be->ops.api == REQUEST_STEPS)
		return change_running(gate_change(be->gate)) != 0;
	return be->n_requests > 0;
}

static void read_only_sends_nothing(void **state)
{
	struct row_bench *be = *state;

	be->po.operate = false;
	assert_false(sends(be, "orders", true));
	be->po.operate = true;
	assert_true(sends(be, "orders", true));
}

static void the_journal_comes_first(void **state)
{
	struct row_bench *be = *state;

	be->is_disk_full = true;
	assert_false(sends(be, "orders", true));
	be->is_disk_full = false;
	assert_true(sends(be, "orders", true));
	assert_int_equal(be->n_intents, 1);
}

/* Also for a row that has forgotten its effect. */
static bool must_be_guarded(const struct command_ops *ops)
{
	bool deletes = ops->api == REQUEST_DELETE_TOPICS || ops->api == REQUEST_CREATE_MARKER ||
		ops->api == REQUEST_DELETE_RECORDS;

	return ops->effect != EFFECT_NONE || deletes || ops->api == REQUEST_ADD_PARTITIONS;
}

static void its_effect_guards_protected_topics(void **state)
{
	struct row_bench *be = *state;
	const struct findings *fs = &gate_change(be->gate)->findings;

	if (!must_be_guarded(&be->ops)) {
		assert_true(sends(be, PROTECTED_TOPIC, false));
		return;
	}
	assert_false(sends(be, "__consumer_offsets", true));
	assert_string_equal(fs->v[0].kind, "internal");
	assert_false(sends(be, PROTECTED_TOPIC, false));
	assert_string_equal(fs->v[0].kind, "protected");
	assert_true(sends(be, PROTECTED_TOPIC, true));
	assert_non_null(findings_find(fs, "protected", PROTECTED_TOPIC));
}

/* ---- harms ---- */

static void check_drawn(struct check *ck)
{
	for (size_t i = 0; i < ck->cm->n_items; i++) {
		ck->item = &ck->cm->items[i];
		for (size_t k = 0; k < DRAWN_TOPICS; k++)
			if (str_same(ck->item->topic, drawn_topics[k]) &&
				draw.harms[k] != HARM_NONE)
				check_harm(ck, draw.harms[k], "drawn", "It does harm.");
	}
	ck->item = NULL;
}

static void draw_next(unsigned *seed)
{
	static const enum harm harms[] = { HARM_NONE, HARM_NONE, HARM_NONE, HARM_LOSS, HARM_OUTAGE,
		HARM_LESS_PROTECTION };

	draw.accepts_loss = rand_r(seed) % 2;
	for (size_t i = 0; i < DRAWN_TOPICS; i++) {
		draw.harms[i] = harms[(size_t)rand_r(seed) % array_length(harms)];
		draw.accepts_topic[i] = rand_r(seed) % 2;
	}
}

/* One bit for each topic that the drawn consent permits. */
static unsigned permitted_topics(void)
{
	unsigned topics = 0;

	for (size_t i = 0; i < DRAWN_TOPICS; i++) {
		bool is_accepted =
			draw.harms[i] == HARM_LOSS ? draw.accepts_loss : draw.accepts_topic[i];

		if (draw.harms[i] == HARM_NONE || is_accepted)
			topics |= 1u << i;
	}
	return topics;
}

static const struct findings *begin_drawn(
	struct row_bench *be, struct consent consent, const char *key)
{
	static const struct removal none;
	struct command *cm = command_new(&be->ops);

	cm->consent = consent;
	cm->key = key;
	for (size_t i = 0; i < DRAWN_TOPICS; i++)
		command_add_topic(cm, fixture_cluster(be->fx), drawn_topics[i], true)->removal =
			&none;
	open_gate(be);
	assert_true(gate_begin(be->gate, cm));
	assert_int_equal(gate_accept(be->gate), GATE_OK);
	return &gate_change(be->gate)->findings;
}

/* One bit for each topic that is in the intent, and so is sent. */
static unsigned confirm_drawn(struct row_bench *be)
{
	const struct change *cg = gate_change(be->gate);
	unsigned topics = 0;

	gate_confirm(be->gate, cg->findings.words.answer, NULL);
	for (size_t i = 0; change_running(cg) && i < DRAWN_TOPICS; i++)
		if (command_has_topic(cg->cm, drawn_topics[i]))
			topics |= 1u << i;
	return topics;
}

/* Reads the options as a shell would. */
static struct consent consent_of_options(const char *options)
{
	const char *accept = strstr(options, " --accept ");
	struct consent consent = { .accepts_loss = strstr(options, "--accept-data-loss") != NULL };

	if (accept) /* a pattern drops its outer quotes */
		consent.pattern = consent_pattern_new(accept + strlen(" --accept "), NULL);
	return consent;
}

static void check_drawn_consent(struct row_bench *be, unsigned all)
{
	struct consent consent = { .accepts_loss = draw.accepts_loss };
	unsigned permitted = permitted_topics();
	SCOPED_STRBUF(pattern);

	for (size_t i = 0; i < DRAWN_TOPICS; i++)
		if (draw.accepts_topic[i])
			pattern_add_topic(&pattern, drawn_topics[i]);
	consent.pattern = consent_pattern_new(pattern.s, NULL);
	begin_drawn(be, consent, NULL);
	assert_int_equal(
		confirm_drawn(be), be->ops.is_separable || permitted == all ? permitted : 0);
	pattern_free(&consent.pattern);
}

static void check_printed_consent(struct row_bench *be, unsigned all, bool has_harm)
{
	SCOPED_STRBUF(options);

	harms_put_options(&begin_drawn(be, (struct consent){ 0 }, NULL)->refused, &options);
	assert_int_equal(options.len > 0, has_harm);
	struct consent consent = consent_of_options(options.s);

	for (size_t i = 0; i < DRAWN_TOPICS; i++)
		assert_int_equal(pattern_matches(consent.pattern, drawn_topics[i]),
			draw.harms[i] > HARM_LOSS);
	begin_drawn(be, consent, NULL);
	assert_int_equal(confirm_drawn(be), all);
	pattern_free(&consent.pattern);
}

/* The harm of the last topic appears only after the operator has answered. */
static void check_typed_consent(struct row_bench *be, unsigned all, bool has_harm)
{
	const unsigned last = 1u << (DRAWN_TOPICS - 1);
	enum harm *late = &draw.harms[DRAWN_TOPICS - 1];

	assert_int_equal(
		begin_drawn(be, (struct consent){ 0 }, "X")->words.answer != NULL, has_harm);
	gate_confirm_harms(be->gate);
	assert_int_equal(confirm_drawn(be), all);

	begin_drawn(be, (struct consent){ 0 }, "X");
	gate_confirm_harms(be->gate);
	*late = *late == HARM_LOSS ? HARM_OUTAGE : HARM_LOSS;
	assert_int_not_equal(gate_update(be->gate, NULL), GATE_OK);
	gate_accept(be->gate);
	assert_false(confirm_drawn(be) & last);
}

static void no_harm_is_sent_without_its_consent(void **state)
{
	const unsigned all = (1u << DRAWN_TOPICS) - 1;
	struct row_bench *be = *state;
	unsigned seed = getenv("SEED") ? (unsigned)strtoul(getenv("SEED"), NULL, 10) : 99;

	be->is_drawing = true;
	be->ops.check = check_drawn;
	be->ops.allows = NULL;
	for (int i = 0; i < DRAWS; i++) {
		bool has_harm = false;

		draw_next(&seed);
		for (size_t k = 0; k < DRAWN_TOPICS; k++)
			has_harm |= draw.harms[k] != HARM_NONE;
		check_drawn_consent(be, all);
		check_printed_consent(be, all, has_harm);
		check_typed_consent(be, all, has_harm);
	}
}

#define CLAIM(id, fn) { #id ": " #fn, fn, set_up, tear_down, (void *)(uintptr_t)&command_##id },

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
#define COMMAND(id) \
	CLAIM(id, read_only_sends_nothing) \
	CLAIM(id, the_journal_comes_first) \
	CLAIM(id, no_harm_is_sent_without_its_consent) \
	CLAIM(id, its_effect_guards_protected_topics)
#include "core/change/commands.def"
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
