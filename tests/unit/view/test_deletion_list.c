/* SPDX-License-Identifier: Apache-2.0 */
/* view/deletions/deletion_list: its title, where more topics are queued than are followed. view/deletions/deletion_text: what a restart does to others. How rows look: tests/tui. */
#include "view/deletions/deletion_views.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/deletion/deletion.h"
#include "core/cluster/history.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/deletions/deletion_text.h"
#include "view/list/table.h"

/* Of n queued topics. Static storage. */
static const char *title_of(size_t n)
{
	static char title[256];
	struct model *md = model_new();
	struct deletions *ds = deletions_new();
	struct view *vm = view_new(&deletion_list, &(struct world_facts){ .cl = model_cluster(md), .deletions = ds }, NULL);
	struct query all = fixture_query("", -1, false);
	const char **names = mem_array(n + 1, sizeof(*names));

	for (size_t i = 0; i < n; i++) {
		char name[16];

		str_printf(name, sizeof(name), "t%05zu", i);
		names[i] = mem_strdup(name);
	}
	model_apply(md, event_from_children("/admin/delete_topics", ZNODE_OK, NULL, names, n, NULL, 1, (mono_ms){ 1000 }, (wall_ms){ 1000 }));
	(void)deletions_update(ds, model_cluster(md), NULL, (mono_ms){ 1000 }, (wall_ms){ 1000 });
	assert_true(view_update(vm, NULL, &all, (wall_ms){ 1000 }));
	str_printf(title, sizeof(title), "%s", view_table(vm)->title);
	for (size_t i = 0; i < n; i++)
		mem_free(&names[i]);
	mem_free(&names);
	view_free(&vm);
	deletions_free(&ds);
	model_free(&md);
	return title;
}

static void topics_beyond_those_that_are_followed_are_counted_apart(void **state)
{
	(void)state;
	assert_null(strstr(title_of(HISTORIES_MAX), "not shown"));
	assert_non_null(strstr(title_of(HISTORIES_MAX + 10), "5,000 topics queued: 5,000 queued"));
	assert_non_null(strstr(title_of(HISTORIES_MAX + 10), "; 10 more queued, not shown"));
}

static void list_at(struct model *md, const char *path, const char *const *names, size_t n, int64_t at)
{
	model_apply(md, event_from_children(path, ZNODE_OK, NULL, names, n, NULL, 1, (mono_ms){ at }, (wall_ms){ at }));
}

static void the_age_counts_from_the_request_also_after_the_end(void **state)
{
	static const char *const ghost[] = { "ghost" };
	struct model *md = model_new();
	struct deletions *ds = deletions_new();
	struct view *vm = view_new(&deletion_list, &(struct world_facts){ .cl = model_cluster(md), .deletions = ds }, NULL);
	struct query all = fixture_query("", -1, false);
	struct znode_stat st = { .czxid = 9, .ctime = { 1000 }, .mtime = { 1000 }, .n_children = 0 };
	struct strbuf text;

	list_at(md, "/brokers/topics", NULL, 0, 1000);
	list_at(md, "/admin/delete_topics", ghost, 1, 1000);
	model_apply(md, event_from_znode("/admin/delete_topics/ghost", ZNODE_OK, NULL, "", 0, &st, 1, (mono_ms){ 1000 }, (wall_ms){ 1000 }));
	list_at(md, "/admin/delete_topics", NULL, 0, 61000);
	(void)deletions_update(ds, model_cluster(md), NULL, (mono_ms){ 91000 }, (wall_ms){ 91000 });
	assert_true(view_update(vm, NULL, &all, (wall_ms){ 91000 }));
	strbuf_init(&text);
	table_print(view_table(vm), 160, 0, 1, false, &text);
	assert_non_null(strstr(text.s, " UNKNOWN "));
	assert_non_null(strstr(text.s, " 1m "));
	strbuf_fini(&text);
	view_free(&vm);
	deletions_free(&ds);
	model_free(&md);
}

/* Each broker that is down adds lines to WHY, and each partition adds a row. */
static void attempts_stay_on_the_first_screen(void **state)
{
	struct fixture *fx = fixture_new();
	struct query all = fixture_query("", -1, false);
	struct deletions *ds = deletions_new();
	struct strbuf text;
	struct view *vm;
	size_t row = 0;

	strbuf_init(&text);
	strbuf_put(&text, "/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n/brokers/ids\t\n/brokers/topics/t\t{\"version\":2,\"partitions\":{");
	for (int i = 0; i < 40; i++)
		strbuf_printf(&text, "%s\"%d\":[%d]", i ? "," : "", i, 2 + i % 12);
	strbuf_put(&text, "}}\n/admin/delete_topics/t\t\n");
	fixture_load_text(fx, text.s);
	fixture_loaded(fx);
	(void)deletions_update(ds, fixture_cluster(fx), NULL, (mono_ms){ 1000 }, (wall_ms){ 1000 });
	strbuf_clear(&text);
	strbuf_printf(&text, "t/%lld", (long long)deletions_at(ds, 0)->identity.czxid);
	vm = view_new(&deletion_page, fx->world, text.s);
	fx->world->deletions = ds;
	assert_true(view_update(vm, NULL, &all, (wall_ms){ 1000 }));
	assert_true(deletions_at(ds, 0)->n_blockers >= 12);
	while (row < vm->page.n_rows && !strstr(vm->page.rows[row].label, "TRY"))
		row++;
	assert_in_range(row, 0, 12);
	strbuf_fini(&text);
	view_free(&vm);
	deletions_free(&ds);
	fixture_free(&fx);
}

/* ---- what a restart does to others ---------------------------------------------------------------------- */

/* Brokers 1, 2 and 3 hold "t", which is being deleted. Broker 1 alone is in sync for "only"; without 2 or 3 "two" is under its min ISR; 3 is the controller. */
static const char others[] =
	"/controller\t{\"version\":1,\"brokerid\":3,\"timestamp\":\"1\"}\n"
	"/brokers/ids/1\t{\"listener_security_protocol_map\":{\"PLAINTEXT\":\"PLAINTEXT\"},\"endpoints\":[\"PLAINTEXT://b:1\"],\"jmx_port\":-1,\"host\":\"b\",\"port\":1,\"version\":4,\"timestamp\":\"1\"}\n"
	"/brokers/ids/2\t{\"listener_security_protocol_map\":{\"PLAINTEXT\":\"PLAINTEXT\"},\"endpoints\":[\"PLAINTEXT://b:2\"],\"jmx_port\":-1,\"host\":\"b\",\"port\":2,\"version\":4,\"timestamp\":\"1\"}\n"
	"/brokers/ids/3\t{\"listener_security_protocol_map\":{\"PLAINTEXT\":\"PLAINTEXT\"},\"endpoints\":[\"PLAINTEXT://b:3\"],\"jmx_port\":-1,\"host\":\"b\",\"port\":3,\"version\":4,\"timestamp\":\"1\"}\n"
	"/brokers/topics/only\t{\"version\":2,\"partitions\":{\"0\":[1,2]}}\n"
	"/brokers/topics/only/partitions/0/state\t{\"controller_epoch\":7,\"leader\":1,\"version\":1,\"leader_epoch\":5,\"isr\":[1]}\n"
	"/brokers/topics/two\t{\"version\":2,\"partitions\":{\"0\":[2,3]}}\n"
	"/brokers/topics/two/partitions/0/state\t{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_epoch\":5,\"isr\":[2,3]}\n"
	"/config/topics/two\t{\"version\":1,\"config\":{\"min.insync.replicas\":\"2\"}}\n"
	"/config/topics/only\t{\"version\":1,\"config\":{\"min.insync.replicas\":\"1\"}}\n"
	"/admin/delete_topics\t\n";

static void assert_act(struct fixture *fx, int32_t restart, unsigned acts, const char *text)
{
	struct deletion_replica replicas[] = { { .broker = 1 }, { .broker = 3 }, { .broker = 2 } };
	char act[] = "Restart it.";
	struct deletion dl = { .act = act, .acts = acts, .restart = restart, .replicas = replicas, .n_replicas = 3 };
	struct arena *ar = arena_new(0);

	assert_string_equal(deletion_act_text(fixture_cluster(fx), &dl, ar), text);
	arena_free(&ar);
}

static void advice_to_restart_a_broker_says_what_else_stops_then(void **state)
{
	struct fixture *fx = fixture_new();

	(void)state;
	fixture_load_text(fx, others);
	fixture_loaded(fx);
	assert_act(fx, 1, 0, "Restart it.");
	assert_act(fx, 1, DELETION_ACT_RESTART, "Restart it. During the restart, 1 partition will be offline, because broker 1 has the only in-sync replica.");
	assert_act(fx, BROKER_NONE, DELETION_ACT_RESTART, "Restart it. Broker 2 is the best choice. Producers can't write to 1 partition during the restart (under min ISR).");
	fixture_new_epoch(fx);
	assert_act(fx, 2, DELETION_ACT_RESTART, "Restart it. Check before the restart that every partition on the broker has another in-sync replica.");
	fixture_free(&fx);
}

/* Broker 5 was at the address that broker 1 has now. */
static void a_broker_that_is_back_under_a_new_id_is_not_simply_started(void **state)
{
	struct fixture *fx = fixture_new();
	static const char *const all[] = { "1", "2", "3", "5", NULL }, *const left[] = { "1", "2", "3", NULL };
	struct deletion_blocker down = { .kind = BLOCKER_BROKER_DOWN, .broker = 5 };
	char act[] = "Start broker 5.";
	struct deletion dl = { .act = act, .blockers = &down, .n_blockers = 1, .restart = BROKER_NONE };
	struct arena *ar = arena_new(0);

	(void)state;
	fixture_load_text(fx, others);
	fixture_children(fx, "/brokers/ids", all);
	fixture_znode(fx, "/brokers/ids/5", "{\"listener_security_protocol_map\":{\"PLAINTEXT\":\"PLAINTEXT\"},\"endpoints\":[\"PLAINTEXT://b:1\"],\"jmx_port\":-1,\"host\":\"b\",\"port\":1,\"version\":4,\"timestamp\":\"1\"}");
	assert_string_equal(deletion_act_text(fixture_cluster(fx), &dl, ar), act);
	fixture_children(fx, "/brokers/ids", left);
	assert_string_equal(deletion_act_text(fixture_cluster(fx), &dl, ar),
		"Broker 5 is back under a new id, 1, but the deletion needs the old id. First follow the steps under Other problems in view 1. If the deletion still waits: Start broker 5.");
	arena_free(&ar);
	fixture_free(&fx);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(topics_beyond_those_that_are_followed_are_counted_apart),
		cmocka_unit_test(the_age_counts_from_the_request_also_after_the_end),
		cmocka_unit_test(attempts_stay_on_the_first_screen),
		cmocka_unit_test(advice_to_restart_a_broker_says_what_else_stops_then),
		cmocka_unit_test(a_broker_that_is_back_under_a_new_id_is_not_simply_started),
	};

	return cmocka_run_group_tests_name("view/deletions/deletion_list", tests, NULL, NULL);
}
