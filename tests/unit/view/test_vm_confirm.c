/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/vm_confirm.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/cluster.h"
#include "core/change/command.h"
#include "core/pattern/policy.h"
#include "tests/lib/unit.h"
#include "view/list/table.h"

struct bench {
	struct cluster cl;
	struct policy po;
	struct command_item topics[60];
	char names[60][16];
	struct command cm;
	struct finding found[60];
	struct change cg;
	struct command_facts fa;
	mono_ms now;
	struct vm_confirm vm;
};

static int32_t three[] = { 3 };
static char waits[] = "Broker 3 is down. The deletion will wait for the 2 replicas there.", down[] = "Broker 3 is down.", written[] = "Still receives writes.";

/* 60 topics, all of which would wait for broker 3, and one is written to, too. */
static void begin(struct bench *be)
{
	memset(be, 0, sizeof(*be));
	policy_init(&be->po);
	for (size_t i = 0; i < 60; i++) {
		str_printf(be->names[i], sizeof(be->names[i]), "team12.%02zu", i);
		be->topics[i] = (struct command_item){ .name = be->names[i], .n_partitions = 1, .n_replicas = 3, .size_bytes = 100, .size_is_whole = true };
		be->found[i] = (struct finding){
			.severity = SEVERITY_WARNING, .kind = "replica-on-dead-broker", .topic = be->names[i], .text = waits, .cause = down, .brokers = { three, 1 }, .n_replicas = 2,
		};
	}
	be->found[41] = (struct finding){ .severity = SEVERITY_WARNING, .kind = "last-writes", .topic = be->names[40], .text = written };
	be->cm = (struct command){ .ops = &command_delete_topics, .items = be->topics, .n_items = 60, .key = "D" };
	be->cg = (struct change){ .step = CHANGE_CONFIRMING, .cm = &be->cm };
	strbuf_init(&be->cg.difference);
	be->cg.findings = (struct findings){ .v = be->found, .n = 60, .n_warnings = 60, .words = { .title = "Delete", .warning = "This can't be undone." } };
	be->cl.n_partitions = 200;
	be->cl.topic_by_name = map_new();
	be->fa = (struct command_facts){ .cl = &be->cl, .po = &be->po };
	vm_confirm_init(&be->vm);
}

static bool remade(struct bench *be)
{
	return vm_confirm_update(&be->vm, &be->cg, &be->fa, be->now);
}

static void end(struct bench *be)
{
	page_fini(&be->vm.page);
	map_free(&be->cl.topic_by_name, NULL);
	strbuf_fini(&be->cg.difference);
	policy_fini(&be->po);
}

/* The line that has `text`, from 1; 0: none has. */
static size_t line_of(const struct bench *be, const char *text)
{
	const struct table *tb = &be->vm.page.tb;
	struct arena *ar = arena_new(0);
	size_t at = 0;

	for (size_t i = 0; i < tb->n_rows && at == 0; i++) {
		struct row row = { .mark = 0 };

		tb->fill(tb, i, &row, ar);
		at = row.cells[1].text != NULL && strstr(row.cells[1].text, text) != NULL ? i + 1 : 0;
	}
	arena_free(&ar);
	return at;
}

static void the_warnings_of_many_topics_take_a_few_lines(void **state)
{
	struct bench be;

	(void)state;
	begin(&be);
	assert_true(remade(&be));
	assert_int_equal(line_of(&be, "team12.40: Still receives writes"), 1);
	assert_int_equal(line_of(&be, "Broker 3 is down. The deletion will wait for the 118 replicas there."), 2);
	assert_int_equal(be.vm.below.n_vital, 2);
	end(&be);
}

static void a_partly_known_total_is_a_lower_bound(void **state)
{
	struct bench be;

	(void)state;
	begin(&be);
	be.topics[0].size_is_whole = false;
	assert_true(remade(&be));
	assert_string_equal(be.vm.page.tb.sort_text, "60 partitions (30.0 %), at least 5.9 KiB");
	end(&be);
}

static void all_warnings_that_the_title_counts_are_in_the_list(void **state)
{
	static char groups[] = "Consumer groups with offsets on these topics: billing.";
	static const char *const billing[] = { "billing" };
	struct appraisal ap = { .writes_known = true, .groups_known = true, .groups = billing, .n_groups = 1, .groups_seen = 1, .groups_total = 1 };
	struct bench be;

	(void)state;
	begin(&be);
	be.cg.step = CHANGE_CHECKED;
	be.fa.ap = &ap;
	be.found[59] = (struct finding){ .severity = SEVERITY_WARNING, .kind = "consumer-groups", .text = groups };
	assert_true(remade(&be));
	assert_non_null(strstr(be.vm.page.tb.title, ": 3 warnings"));
	assert_in_range(line_of(&be, groups), 1, be.vm.below.n_vital);
	end(&be);
}

static void an_unclear_answer_is_not_called_no_answer(void **state)
{
	struct bench be;

	begin(&be);
	be.cg.step = CHANGE_SENDING;
	be.topics[0] = (struct command_item){ .name = "t", .state = ITEM_LOST, .text = "UNKNOWN_SERVER_ERROR" };
	assert_true(remade(&be));
	assert_true(line_of(&be, "sent, checking the outcome: UNKNOWN_SERVER_ERROR"));
	end(&be);
}

static void the_result_names_the_skipped_items(void **state)
{
	struct command_item skipped = { .name = "t:0", .state = ITEM_NOT_NEEDED, .reason = "preferred-down", .text = down };
	struct bench be;

	begin(&be);
	be.cg.step = CHANGE_DONE;
	be.cm.left_out = &skipped;
	be.cm.n_left_out = 1;
	assert_true(remade(&be));
	assert_in_range(line_of(&be, "Left out: t:0: Broker 3 is down."), 1, 5);
	end(&be);
}

static void that_nothing_was_sent_is_said_once(void **state)
{
	static char texts[][60] = { "not sent: stopped by the user", "nothing was sent: no broker is the controller" };
	struct bench be;

	(void)state;
	begin(&be);
	be.cg.step = CHANGE_DONE;
	be.cm.n_items = 2;
	for (size_t i = 0; i < 2; i++)
		be.topics[i] = (struct command_item){ .name = "t", .state = ITEM_NOT_SENT, .text = texts[i], .is_unsent = true };
	assert_true(remade(&be));
	assert_in_range(line_of(&be, "refused or not sent: stopped by the user"), 1, 14);
	assert_in_range(line_of(&be, "refused or not sent: no broker is the controller"), 1, 14);
	end(&be);
}

static void a_page_is_made_again_only_when_something_on_it_differs(void **state)
{
	struct appraisal ap = { .writes_pending = true, .writes_again = { 9000 } };
	struct bench be;
	char dir[] = "another";

	(void)state;
	begin(&be);
	assert_true(remade(&be));
	assert_false(remade(&be));
	be.vm.page.width = 120;
	assert_true(remade(&be));
	be.cg.step = CHANGE_CHECKED;
	assert_true(remade(&be));
	strbuf_put(&be.cg.difference, "one");
	assert_true(remade(&be));
	strbuf_clear(&be.cg.difference);
	be.cg.refused = "one";
	assert_true(remade(&be));
	be.found[7].text = dir;
	assert_true(remade(&be));
	be.cl.n_partitions++;
	assert_true(remade(&be));
	be.cg.offers_fallback = true;
	assert_true(remade(&be));
	assert_false(remade(&be));
	be.fa.ap = &ap;
	be.found[8] = (struct finding){ .kind = "last-writes-unknown", .text = "Still checking." };
	assert_true(remade(&be));
	be.now.ms += 1000;
	assert_true(remade(&be)); /* "asking again in 8 s" */
	assert_false(remade(&be));
	be.cg.step = CHANGE_SENDING;
	assert_true(remade(&be));
	be.topics[59].state = ITEM_DONE;
	assert_true(remade(&be));
	assert_false(remade(&be));
	be.cg.step = CHANGE_NONE;
	assert_true(remade(&be));
	assert_false(remade(&be));
	end(&be);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_warnings_that_the_title_counts_are_in_the_list),
		cmocka_unit_test(a_partly_known_total_is_a_lower_bound),
		cmocka_unit_test(an_unclear_answer_is_not_called_no_answer),
		cmocka_unit_test(the_result_names_the_skipped_items),
		cmocka_unit_test(that_nothing_was_sent_is_said_once),
		cmocka_unit_test(the_warnings_of_many_topics_take_a_few_lines),
		cmocka_unit_test(a_page_is_made_again_only_when_something_on_it_differs),
	};

	return cmocka_run_group_tests_name("view/changes/vm_confirm", tests, NULL, NULL);
}
