/* SPDX-License-Identifier: Apache-2.0 */
/* batch/changes/deletion_item: what `kafops deletions --watch` tells of a deletion, event by event. */
#include "src/batch/changes/deletion_item.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/history.h"
#include "tests/lib/fixture_deletion.h"
#include "tests/lib/unit.h"

struct watched {
	struct stage *st;
	struct deletion_watch *dw;
	bool is_marked;
	struct strbuf told;         /* "queued after marker-removed; ", an event each */
};

static bool take(void *ctx, json_t *line)
{
	struct watched *wd = ctx;
	const char *before = json_string_value(json_object_get(line, "before")), *event = json_string_value(json_object_get(line, "event"));
	bool is_of_state = json_object_get(line, "item") != NULL;

	strbuf_printf(&wd->told, "%s%s%s; ", event, is_of_state && before ? " after " : "", is_of_state && before ? before : "");
	json_decref(line);
	return true;
}

static void look(struct watched *wd)
{
	strbuf_clear(&wd->told);
	if (deletions_count(wd->st->ds) > 0 || wd->is_marked)
		stage_look(wd->st);
	else
		stage_turn(wd->st);
	assert_true(deletion_watch_look(wd->dw, &wd->st->cl, wd->st->ds, fixture_now(wd->st->fx), NULL, take, wd));
}

static void mark(struct watched *wd)
{
	stage_mark(wd->st);
	wd->is_marked = true;
}

static void watched_init(struct watched *wd)
{
	*wd = (struct watched){ .st = stage_new(), .dw = deletion_watch_new() };
	strbuf_init(&wd->told);
	look(wd);
	assert_string_equal(wd->told.s, "");
}

static void watched_fini(struct watched *wd)
{
	strbuf_fini(&wd->told);
	deletion_watch_free(&wd->dw);
	stage_free(&wd->st);
}

static void an_election_is_reported_once(void **state)
{
	struct watched wd;

	watched_init(&wd);
	stage_elect(wd.st, 2);
	look(&wd);
	assert_string_equal(wd.told.s, "controller-changed; ");
	look(&wd);
	assert_string_equal(wd.told.s, "");
	watched_fini(&wd);
}

static void what_the_snapshot_has_is_not_told(void **state)
{
	struct watched wd = { .st = stage_new(), .dw = deletion_watch_new() };

	(void)state;
	strbuf_init(&wd.told);
	mark(&wd);
	look(&wd);
	assert_string_equal(wd.told.s, "");
	look(&wd);
	assert_string_equal(wd.told.s, "");
	watched_fini(&wd);
}

static void a_deletion_that_comes_is_told_as_queued(void **state)
{
	struct watched wd;

	(void)state;
	watched_init(&wd);
	mark(&wd);
	look(&wd);
	assert_true(str_starts(wd.told.s, "queued; attempt; "));
	look(&wd);
	assert_string_equal(wd.told.s, "");
	watched_fini(&wd);
}

static void a_marker_put_again_is_told_as_queued_again(void **state)
{
	struct watched wd;

	(void)state;
	watched_init(&wd);
	mark(&wd);
	look(&wd);
	stage_rest(wd.st, 20000);
	stage_unmark(wd.st);
	look(&wd);
	assert_non_null(strstr(wd.told.s, " after queued; "));
	assert_true(deletion_state_is_end(wd.st->de->state));
	mark(&wd);
	look(&wd);
	assert_false(deletion_state_is_end(wd.st->de->state));
	assert_true(str_starts(wd.told.s, "queued after "));
	watched_fini(&wd);
}

static void a_blocker_that_becomes_certain_is_reported_again(void **state)
{
	struct watched wd;

	(void)state;
	watched_init(&wd);
	stage_down(wd.st, 3);
	mark(&wd);
	stage_pass(wd.st);
	wd.st->ctrl = KNOW_ABSENT;
	look(&wd);
	stage_rest(wd.st, 20000);
	stage_unmark(wd.st);
	look(&wd);
	assert_non_null(strstr(stage_topic(wd.st), "forgotten likely"));
	stage_assign(wd.st, "", "");
	look(&wd);
	assert_string_equal(wd.told.s, "blocked; ");
	watched_fini(&wd);
}

/* The marker was found, and a broker registered before that. */
static void found(struct deletion_history *wi)
{
	const struct history_attempt started = { .trigger = HISTORY_BROKER_STARTED, .id = 2, .at = { wi->first_seen.ms - 1000 } };

	wi->came = false;
	wi->attempts[0].trigger = HISTORY_FOUND;
	wi->attempts[0].at.ms = wi->first_seen.ms - 5000;
	(void)history_attempt_add(wi, &started);
}

/* ---- items ------------------------------------------------------------------------------------------- */

static bool is_null(json_t *item, const char *key)
{
	json_t *v = json_object_get(item, key);

	assert_non_null(v);
	return json_is_null(v);
}

static void why_and_when_a_deletion_ended_is_in_its_item(void **state)
{
	struct stage *st = stage_new();
	json_t *item;

	(void)state;
	stage_mark(st);
	item = batch_deletion_item(stage_look(st));
	assert_true(is_null(item, "ended_at") && is_null(item, "end_reason"));
	json_decref(item);
	stage_said(st, "settings 4 delete.topic.enable=false\n");
	stage_unmark(st);
	item = batch_deletion_item(stage_look(st));
	assert_string_equal(json_string_value(json_object_get(item, "state")), "refused");
	assert_false(is_null(item, "ended_at"));
	assert_string_equal(json_string_value(json_object_get(item, "end_reason")),
		"The controller (broker 4) refused the deletion: delete.topic.enable was false. The topic is unchanged.");
	json_decref(item);
	stage_free(&st);
}

/* As a batch command finds it: the first reading of the list has the marker. What the times of nodes tell is no attempt that was seen. */
static void attempts_that_no_kafops_saw_are_null(void **state)
{
	static const char *const none[] = { NULL }, *const marked[] = { "t", NULL };
	struct stage *st = stage_new();
	json_t *item;

	(void)state;
	stage_mark(st);
	item = batch_deletion_item(stage_look(st));
	assert_int_equal(json_integer_value(json_object_get(item, "attempts")), 1);
	assert_false(is_null(item, "marked_at"));
	json_decref(item);
	stage_free(&st);
	st = stage_new();
	fixture_children(st->fx, "/brokers/topics", none); /* too fast to follow: no marker was seen */
	item = batch_deletion_item(stage_look(st));
	assert_true(is_null(item, "attempts") && is_null(item, "marked_at"));
	json_decref(item);
	stage_free(&st);
	st = stage_new();
	fixture_new_epoch(st->fx);
	fixture_children(st->fx, "/admin/delete_topics", marked); /* put while nobody was connected */
	fixture_znode(st->fx, "/admin/delete_topics/t", "");
	st->edit = found;
	stage_look(st);
	assert_int_equal(st->de->n_attempts, 2);
	item = batch_deletion_item(st->de);
	assert_true(is_null(item, "attempts"));
	json_decref(item);
	stage_free(&st);
}

static void the_item_names_a_missing_controller(void **state)
{
	struct stage *st = stage_new();
	json_t *item, *blocker;

	(void)state;
	stage_no_controller(st);
	stage_mark(st);
	stage_look(st);
	stage_rest(st, 30000);
	item = batch_deletion_item(stage_look(st));
	blocker = json_array_get(json_object_get(item, "blockers"), 0);
	assert_non_null(blocker);
	assert_string_equal(json_string_value(json_object_get(blocker, "kind")), "controller-absent");
	json_decref(item);
	stage_free(&st);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_election_is_reported_once),
		cmocka_unit_test(what_the_snapshot_has_is_not_told),
		cmocka_unit_test(a_deletion_that_comes_is_told_as_queued),
		cmocka_unit_test(a_marker_put_again_is_told_as_queued_again),
		cmocka_unit_test(a_blocker_that_becomes_certain_is_reported_again),
		cmocka_unit_test(why_and_when_a_deletion_ended_is_in_its_item),
		cmocka_unit_test(attempts_that_no_kafops_saw_are_null),
		cmocka_unit_test(the_item_names_a_missing_controller),
	};

	return cmocka_run_group_tests_name("batch/changes/deletion_item", tests, NULL, NULL);
}
