/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Walks commands.def, and sends one item through the gate with each row. A row keeps all that it
 * declares, but loses its own check, so that only the rules for every change can stop the item.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "app/gate.h"
#include "base/err.h"
#include "core/change/check.h"
#include "core/change/intents.h"
#include "core/change/port_write.h"
#include "core/pattern/policy.h"
#include "core/removal/removal.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define PROTECTED_TOPIC "connect-offsets"

struct row_bench {
	struct command_ops ops;
	struct fixture *fx;
	struct policy po;
	struct port_write port;
	struct gate *gate;
	bool is_disk_full;
	size_t n_intents, n_requests;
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

	assert_int_equal(be->n_intents, 1);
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

static int set_up(void **state)
{
	static const struct record_who who;
	struct row_bench *be = mem_zalloc(sizeof(*be));

	be->ops = *(const struct command_ops *)*state;
	be->ops.check = check_nothing;
	be->ops.words = words;
	be->ops.route = NULL;
	be->ops.fallback = NULL;
	be->fx = fixture_new();
	fixture_load(be->fx, fixture_case("fixture-a.zktree"));
	fixture_children(be->fx, "/brokers/topics",
		(const char *const[]){ "orders", "__consumer_offsets", PROTECTED_TOPIC, NULL });
	fixture_znode(be->fx, "/brokers/topics/" PROTECTED_TOPIC,
		"{\"version\":1,\"partitions\":{\"0\":[1]}}");
	policy_init(&be->po);
	be->po.operate = true;
	be->port = (struct port_write){ be, send_request };
	be->gate = gate_new(&(struct gate_options){
		be, facts, write_record, empty_index, .port = &be->port, .who = &who });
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
	bool deletes = ops->api == REQUEST_DELETE_TOPICS || ops->api == REQUEST_CREATE_MARKER;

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

#define CLAIM(id, fn) { #id ": " #fn, fn, set_up, tear_down, (void *)(uintptr_t)&command_##id },

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
#define COMMAND(id) \
	CLAIM(id, read_only_sends_nothing) \
	CLAIM(id, the_journal_comes_first) \
	CLAIM(id, its_effect_guards_protected_topics)
#include "core/change/commands.def"
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
