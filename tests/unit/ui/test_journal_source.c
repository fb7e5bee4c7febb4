/* SPDX-License-Identifier: Apache-2.0 */
/* ui/views/journal_source: what this console itself is carrying out is under way, not unknown. The gate is the real one, over a write port that never answers. */
#include "ui/views/journal_source.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/audit.h"
#include "app/gate.h"
#include "app/session/operate.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/policy.h"
#include "core/change/port_write.h"
#include "core/change/record.h"
#include "io/files/journal.h"
#include "tests/lib/fixture.h"
#include "view/list/table.h"
#include "core/change/intents.h"
#include "tests/lib/unit.h"

enum { OUTCOME_COLUMN = 3 };

static bool take_request(void *ctx, const struct request *rq, struct err *err)
{
	return true;
}

/* ---- the console ---------------------------------------------------------------------------- */

struct console_like {
	char folder[64], path[JOURNAL_PATH_MAX];
	struct fixture *fx;
	struct policy po;
	struct port_write port;
	struct record_who who;
	struct operate op;
	struct view *list;
	struct journal_source source;
};

static struct command_facts facts(void *ctx)
{
	struct console_like *co = ctx;

	return (struct command_facts){ .cl = fixture_cluster(co->fx), .po = &co->po, .now = fixture_now(co->fx) };
}

static bool write_record(void *ctx, const struct record *re, struct err *err)
{
	return journal_write(((struct console_like *)ctx)->path, re, err);
}

static const struct intents *empty_index(void *ctx, struct err *err)
{
	static const struct intents none;

	return &none;
}

static void begin(struct console_like *co)
{
	struct err err;

	memset(co, 0, sizeof(*co));
	err_init(&err);
	assert_true(str_copy(co->folder, sizeof(co->folder), "/tmp/kafops-scr-journal-XXXXXX"));
	assert_non_null(mkdtemp(co->folder));
	assert_int_equal(setenv("XDG_STATE_HOME", co->folder, 1), 0);
	assert_true(journal_default_path(co->path, &err));
	co->fx = fixture_new();
	fixture_load(co->fx, fixture_case("fixture-a.zktree"));
	fixture_said(co->fx, "link 2 up\nasked\nsettings 2 delete.topic.enable=true\n");
	policy_init(&co->po);
	co->po.operate = true;
	co->po.many_percent = 100;
	co->port = (struct port_write){ .ctx = co, .send = take_request };
	co->who = (struct record_who){ .uid = -1, .pid = 1 };
	co->op.gate = gate_new(&(struct gate_options){
		.ctx = co, .facts = facts, .port = &co->port, .write = write_record, .index = empty_index, .who = &co->who, .seed = 5 });
	co->op.change = gate_change(co->op.gate);
	co->list = view_new(&journal_list, co->fx->world, NULL);
	co->fx->world->operate = &co->op;
}

static void end(struct console_like *co)
{
	char command[128];

	gate_free(&co->op.gate);
	journal_source_fini(&co->source);
	view_free(&co->list);
	policy_fini(&co->po);
	fixture_free(&co->fx);
	str_printf(command, sizeof(command), "rm -rf '%s'", co->folder);
	assert_int_equal(system(command), 0);
}

static void send(struct console_like *co)
{
	struct command *cm = command_new(&command_delete_topics);

	assert_true(command_add_topic(cm, fixture_cluster(co->fx), "orders", true));
	assert_true(gate_begin(co->op.gate, cm));
	assert_int_equal(gate_accept(co->op.gate), GATE_OK);
	assert_int_equal(gate_confirm(co->op.gate, "orders", NULL), GATE_OK);
}

/* Of the first row. Static storage. */
static const char *outcome(struct console_like *co)
{
	static char text[64];
	struct query qu = fixture_query("", -1, false);
	struct arena *ar = arena_new(0);
	const struct table *tb;
	struct row ro;

	memset(&ro, 0, sizeof(ro));
	journal_source_read(&co->source, co->list, fixture_now(co->fx));
	view_update(co->list, NULL, &qu, (wall_ms){ fixture_now(co->fx).ms + 1000 });
	tb = view_table(co->list);
	assert_int_equal(tb->n_rows, 1);
	tb->fill(tb, 0, &ro, ar);
	str_printf(text, sizeof(text), "%s", ro.cells[OUTCOME_COLUMN].text);
	arena_free(&ar);
	return text;
}

/* ---- claims ----------------------------------------------------------------------------------- */

static void what_this_console_carries_out_is_under_way(void **state)
{
	struct console_like co;

	(void)state;
	begin(&co);
	send(&co);
	assert_string_equal(outcome(&co), "sending");
	end(&co);
}

static void what_another_one_left_is_unknown(void **state)
{
	struct console_like co;

	(void)state;
	begin(&co);
	send(&co);
	co.fx->world->operate = NULL;
	assert_string_equal(outcome(&co), "OUTCOME UNKNOWN");
	end(&co);
}

static void append(const struct console_like *co, const char *line)
{
	FILE *file = fopen(co->path, "a");

	assert_non_null(file);
	fprintf(file, "%s\n", line);
	assert_int_equal(fclose(file), 0);
}

/* The appended lines are no records, so each line that is parsed counts as bad. */
static void a_deletion_parses_only_the_lines_of_its_topics(void **state)
{
	struct command *cm = command_new(&command_delete_topics);
	struct audit *au = audit_new_index();
	struct console_like co;

	begin(&co);
	send(&co);
	struct command_facts fa = facts(&co);

	assert_true(command_add_topic(cm, fa.cl, "orders", true));
	append(&co, "{\"items\":[{\"topic\":\"order\"},{\"topic\":\"orders2\"},{\"topic\":null}]}");
	append(&co, "{\"items\":[{\"topic\":\"orders\"}],\"run\":\"drain\"}");
	audit_refresh(au);
	assert_int_equal(audit_state(au).n_bad_all, 2);

	audit_limit_to_deletion(au, cm);
	assert_true(intents_recall(audit_index(au, NULL), cm, &fa));
	assert_int_not_equal(cm->items[0].earlier.id, 0);
	assert_int_equal(audit_state(au).n_bad_all, 0);

	append(&co, "{\"items\":[{\"topic\":\"other\"},{\"topic\":\"orders\"}]}");
	append(&co, "{\"items\":[{\"topic\" : \"orders\"}]}");
	append(&co, "{\"items\":[{\"topic\":\"\\u006frders\"}]}");
	audit_refresh(au);
	assert_int_equal(audit_state(au).n_bad_all, 3);
	audit_free(&au);
	command_free(&cm);
	end(&co);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_this_console_carries_out_is_under_way),
		cmocka_unit_test(what_another_one_left_is_unknown),
		cmocka_unit_test(a_deletion_parses_only_the_lines_of_its_topics),
	};

	return cmocka_run_group_tests_name("ui/views/journal_source", tests, NULL, NULL);
}
