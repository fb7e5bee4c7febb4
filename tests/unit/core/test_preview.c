/* SPDX-License-Identifier: Apache-2.0 */
#include "core/select/preview.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "tests/lib/casefile.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

struct bench {
	struct fixture *fx;
	struct policy po;
	struct previewer *pv;
	struct preview pr;
	size_t asks;         /* how often the clock was asked */
	size_t late_after;   /* of these it was not yet late */
};

static struct bench *bench_new(const char *tree)
{
	struct bench *be = mem_zalloc(sizeof(*be));

	be->fx = fixture_new();
	fixture_load_text(be->fx, tree);
	policy_init(&be->po);
	be->pv = previewer_new(fixture_cluster(be->fx), &be->po, NULL);
	be->late_after = SIZE_MAX;
	return be;
}

/* A topic a name, of one partition on broker 1. */
static struct bench *bench_of_names(const char *const *names)
{
	struct strbuf sb;
	struct bench *be;

	strbuf_init(&sb);
	for (; *names; names++)
		strbuf_printf(&sb, "/brokers/topics/%s\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n", *names);
	be = bench_new(sb.s);
	strbuf_fini(&sb);
	return be;
}

static void bench_free(struct bench **pp)
{
	previewer_free(&(*pp)->pv);
	policy_fini(&(*pp)->po);
	fixture_free(&(*pp)->fx);
	mem_free(pp);
}

static void protect(struct bench *be, const char *typed)
{
	struct err err;

	err_init(&err);
	be->po.protected_topics = mem_array(1, sizeof(*be->po.protected_topics));
	be->po.protected_topics[0] = pattern_new(typed, &err);
	assert_non_null(be->po.protected_topics[0]);
	be->po.n_protected = 1;
}

static bool is_late(void *ctx)
{
	struct bench *be = ctx;

	return be->asks++ >= be->late_after;
}

/* How many it marks; -1: it doesn't. */
static int marked(const struct bench *be, struct choice *ch)
{
	size_t n;

	return previewer_mark(be->pv, ch, &n) ? (int)n : -1;
}

static void look(struct bench *be, const char *typed)
{
	previewer_update(be->pv, NULL);
	be->asks = 0;
	previewer_look(be->pv, typed, is_late, be, &be->pr);
}

/* The names that would be marked, with a blank between. */
static void assert_listed(const struct bench *be, const char *expected)
{
	const struct cluster *cl = fixture_cluster(be->fx);
	struct strbuf sb;

	strbuf_init(&sb);
	for (size_t i = 0; i < be->pr.n_topics; i++)
		if (be->pr.roles[i] == PREVIEW_NEW)
			strbuf_printf(&sb, "%s%s", sb.len ? " " : "", cl->topics[i]->name);
	assert_string_equal(sb.s, expected);
	strbuf_fini(&sb);
}

static void assert_struck(const struct bench *be, const char *expected)
{
	struct strbuf sb;

	strbuf_init(&sb);
	choice_tally_text(&be->pr.struck, &sb);
	assert_string_equal(sb.s, expected);
	strbuf_fini(&sb);
}

static const char team_tree[] =
	"/brokers/ids/1\t{\"version\":0,\"host\":\"h\",\"port\":1}\n"
	"/brokers/topics/__consumer_offsets\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
	"/brokers/topics/team12.a\t{\"version\":2,\"partitions\":{\"0\":[1],\"1\":[1]}}\n"
	"/brokers/topics/team12.b\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
	"/brokers/topics/team12.ledger\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
	"/brokers/topics/team12.old\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
	"/brokers/topics/team13.a\t{\"version\":2,\"partitions\":{\"0\":[1]}}\n"
	"/admin/delete_topics/team12.old\t\n";

/* ---- what it takes ------------------------------------------------------------------- */

static void a_look_counts_what_would_be_marked_and_tells_the_rest(void **state)
{
	struct bench *be = bench_new(team_tree);

	protect(be, ".*\\.ledger");
	fixture_said(be->fx, "dir /d1\nholds team12.a 0 size=100\nholds team12.a 1 size=50\nholds team12.b 0 size=7\nholds team12.ledger 0 size=9\ndisks 1\n");
	look(be, "team12\\..*,__.*");
	assert_false(be->pr.is_bad || be->pr.is_late || be->pr.is_too_complex || be->pr.is_empty);
	assert_int_equal(be->pr.n_topics, 6);
	assert_int_equal(be->pr.n_looked, 6);
	assert_int_equal(be->pr.n_match, 5);
	assert_int_equal(be->pr.takes.topics, 5);
	assert_int_equal(be->pr.takes.partitions, 6);
	assert_int_equal(be->pr.takes.replicas, 6);
	assert_int_equal(be->pr.takes.bytes, 166);
	assert_true(be->pr.takes.is_whole);
	assert_listed(be, "__consumer_offsets team12.a team12.b team12.ledger team12.old");
	assert_struck(be, "D skips 1 internal (__consumer_offsets), 1 protected (team12.ledger), 1 already queued (team12.old)");
	bench_free(&be);
}

static void what_is_marked_is_what_was_seen(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct choice *ch = choice_new();
	size_t n;
	struct choice_mark *list;

	protect(be, ".*\\.ledger");
	look(be, "team12.*");
	assert_int_equal(marked(be, ch), 4);
	assert_int_equal(marked(be, ch), 0);
	list = choice_list(ch, &n);
	assert_int_equal(n, 4);
	assert_string_equal(list[0].name, "team12.a");
	assert_string_equal(list[1].name, "team12.b");
	assert_false(list[0].by_hand);
	mem_free(&list);
	choice_free(&ch);
	bench_free(&be);
}

static void sizes_are_not_whole_while_a_broker_is_silent(void **state)
{
	struct bench *be = bench_new(team_tree);

	look(be, "team12.a");
	assert_int_equal(be->pr.takes.bytes, 0);
	assert_false(be->pr.takes.is_whole);
	bench_free(&be);
}

static void nothing_typed_takes_nothing(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct choice *ch = choice_new();

	look(be, "team12.*");
	look(be, "  ");
	assert_true(be->pr.is_empty);
	assert_int_equal(be->pr.n_match, 0);
	assert_int_equal(marked(be, ch), -1);
	choice_free(&ch);
	bench_free(&be);
}

static void what_changes_shows_in_the_next_look(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct changes ch;

	look(be, "team12.*");
	assert_int_equal(be->pr.takes.topics, 4);
	model_changes_clear(be->fx->md);
	ch = model_changes(be->fx->md);
	assert_false(previewer_update(be->pv, &ch));
	fixture_children(be->fx, "/admin/delete_topics", (const char *const[]){ "team12.old", "team12.b", NULL });
	ch = model_changes(be->fx->md);
	assert_true(previewer_update(be->pv, &ch));
	previewer_look(be->pv, "team12.*", is_late, be, &be->pr);
	assert_listed(be, "team12.a team12.b team12.ledger team12.old");
	assert_struck(be, "D skips 2 already queued (team12.b, team12.old)");
	fixture_children(be->fx, "/brokers/topics", (const char *const[]){ "team12.a", NULL });
	ch = model_changes(be->fx->md);
	assert_true(previewer_update(be->pv, &ch));
	previewer_look(be->pv, "team12.*", is_late, be, &be->pr);
	assert_listed(be, "team12.a");
	bench_free(&be);
}

/* Marks go by index: a list that has changed since must not give them to others. */
static void a_list_that_changed_since_the_look_marks_nothing(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct choice *ch = choice_new();

	look(be, "team12.*");
	fixture_children(be->fx, "/brokers/topics", (const char *const[]){ "team12.b", "team13.a", NULL });
	assert_int_equal(marked(be, ch), -1);
	choice_free(&ch);
	bench_free(&be);
}

/* ---- what was meant ----------------------------------------------------------------------- */

static void assert_hint(struct bench *be, const char *typed, const char *expected)
{
	look(be, typed);
	assert_string_equal(be->pr.hint, expected);
}

static void a_name_that_takes_more_as_a_pattern_is_called_out(void **state)
{
	struct bench *be = bench_of_names((const char *const[]){ "test.a", "test_a", "x.y", "x-y", "testXa.v1", "plain", NULL });

	assert_hint(be, "test.a", "A dot matches any character, so `test.a` also matches `test_a`. Type test\\.a for that topic alone");
	assert_hint(be, "x.y,test.a", "A dot matches any character, so `x.y|test.a` also matches `test_a`. Type x\\.y,test\\.a for those topics alone");
	assert_hint(be, "x_y", "");
	assert_hint(be, "x.y,plain", "A dot matches any character, so `x.y|plain` also matches `x-y`. Type x\\.y,plain for those topics alone");
	assert_hint(be, "test\\.a", "");
	assert_hint(be, "test.*", "");
	assert_hint(be, " test.* ", "");
	assert_hint(be, "test .*", "Blanks don't count, so the pattern is `test.*`");
	assert_hint(be, "plain", "");
	bench_free(&be);
}

static void a_name_that_is_none_and_takes_another_is_called_out(void **state)
{
	struct bench *be = bench_of_names((const char *const[]){ "test_a", NULL });

	assert_hint(be, "test.a", "No topic is named `test.a`. As a pattern it matches `test_a`, because \".\" is any character");
	bench_free(&be);
}

static void a_part_alone_says_how_to_take_what_has_it(void **state)
{
	struct bench *be = bench_new(team_tree);

	assert_hint(be, "team12.", "The whole name must match. 4 names start with this: type team12\\..*");
	assert_hint(be, "team13", "The whole name must match. 1 name starts with this: type team13.*");
	assert_hint(be, "13", "The whole name must match. 1 name contains this: type .*13.*");
	assert_hint(be, "2.", "The whole name must match. 4 names contain this: type .*2\\..*");
	assert_hint(be, "nobody", "");
	bench_free(&be);
}

static void a_star_is_called_out_although_the_pattern_matches(void **state)
{
	struct bench *be = bench_new("/brokers/topics/orders\t{\"version\":1,\"partitions\":{\"0\":[1]}}\n"
				     "/brokers/topics/orders-dlq\t{\"version\":1,\"partitions\":{\"0\":[1]}}\n");

	assert_hint(be, "orders*", "`*` repeats the character before it. Any text is `.*`: `orders.*` matches 2");
	assert_hint(be, "orders-dlq*", "");
	bench_free(&be);
}

static void a_star_that_was_meant_as_any_text_is_called_out(void **state)
{
	struct bench *be = bench_new(team_tree);

	assert_hint(be, "team*", "`*` repeats the character before it. Any text is `.*`: `team.*` matches 5");
	assert_hint(be, "team12.(a|b|x)*", "");
	assert_hint(be, "(team12|team13)\\.l*", "`*` repeats the character before it. Any text is `.*`: `(team12|team13)\\.l.*` matches 1");
	assert_hint(be, "team1[23*]", "");
	assert_hint(be, "\\d*", "");
	assert_hint(be, "nobody*", "");
	assert_hint(be, "_*", "`*` repeats the character before it. Any text is `.*`: `_.*` matches 1");
	bench_free(&be);
}

/* ---- bad input ------------------------------------------------------------------------------- */

static void a_bad_pattern_says_where_and_why_and_marks_nothing(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct choice *ch = choice_new();

	look(be, "team.*");
	look(be, "team[");
	assert_true(be->pr.is_bad);
	assert_string_equal(be->pr.err.text, "pattern \"team[\", column 5: the bracket is never closed");
	assert_int_equal(marked(be, ch), -1);
	choice_free(&ch);
	bench_free(&be);
}

static void a_name_that_is_too_much_ends_the_look_at_once(void **state)
{
	char hard[201];
	struct bench *be;
	struct choice *ch = choice_new();

	memset(hard, 'a', 200);
	hard[200] = '\0';
	be = bench_of_names((const char *const[]){ "0", hard, "b", NULL });
	look(be, "([a-z]+)*[0-9]");
	assert_true(be->pr.is_too_complex);
	assert_int_equal(be->pr.n_looked, 1);
	assert_non_null(strstr(be->pr.err.text, "can't decide whether the pattern"));
	assert_int_equal(marked(be, ch), -1);
	look(be, "[0-9]"); /* typing goes on */
	assert_int_equal(be->pr.takes.topics, 1);
	choice_free(&ch);
	bench_free(&be);
}

static void a_late_look_is_cut_off_and_marks_nothing(void **state)
{
	struct bench *be = bench_new(team_tree);
	struct choice *ch = choice_new();

	be->late_after = 1;
	look(be, "team.*");
	assert_true(be->pr.is_late);
	assert_in_range(be->pr.n_looked, 1, 5);
	assert_int_equal(marked(be, ch), -1);
	be->late_after = SIZE_MAX;
	look(be, "team.*");
	assert_false(be->pr.is_late);
	assert_int_equal(marked(be, ch), 5);
	choice_free(&ch);
	bench_free(&be);
}

static void names_with_metacharacters_are_names(void **state)
{
	struct bench *be = bench_of_names((const char *const[]){ "a+b", "a(b", "a|b", "aab", NULL });

	look(be, "a.b");
	assert_int_equal(be->pr.takes.topics, 4);
	look(be, "a\\+b");
	assert_listed(be, "a+b");
	bench_free(&be);
}

static void a_stray_blank_changes_nothing(void **state)
{
	struct bench *be = bench_new(team_tree);

	look(be, " team12.a , team13.a ");
	assert_listed(be, "team12.a team13.a");
	bench_free(&be);
}

/* ---- cases -------------------------------------------------------------------------------------- */

/* The names of a case's .rx as a cluster, its pattern typed. */
static struct bench *bench_of_case(const char *file, char *typed, size_t size)
{
	const char *names[64];
	size_t n, len = 0;
	char *rx = case_read(file, &n), *name = strstr(rx, "\n---\n");
	struct bench *be;

	assert_non_null(name);
	assert_true(str_copyn(typed, size, rx, (size_t)(name - rx)));
	for (name += 5; *name && len + 1 < sizeof(names) / sizeof(names[0]);) {
		names[len++] = name;
		name += strcspn(name, "\n");
		if (*name)
			*name++ = '\0';
	}
	names[len] = NULL;
	be = bench_of_names(names);
	mem_free(&rx);
	return be;
}

static void case_all_names_internal_topics(void **state)
{
	char typed[64];
	struct bench *be = bench_of_case("RX-01-all.rx", typed, sizeof(typed));

	look(be, typed);
	assert_int_equal(be->pr.n_match, 11);
	assert_int_equal(be->pr.takes.topics, 11);
	assert_struck(be, "D skips 2 internal (__consumer_offsets, __transaction_state)");
	bench_free(&be);
}

static void case_dot_points_out_that_a_dot_is_any_character(void **state)
{
	char typed[64];
	struct bench *be = bench_of_case("RX-03-dot.rx", typed, sizeof(typed));

	look(be, typed);
	assert_listed(be, "payments.eu paymentsXeu payments_eu");
	assert_string_equal(be->pr.hint, "A dot matches any character, so `payments.eu` also matches `paymentsXeu`. Type payments\\.eu for that topic alone");
	bench_free(&be);
}

static void case_escaped_dot_takes_one(void **state)
{
	char typed[64];
	struct bench *be = bench_of_case("RX-04-dot-escaped.rx", typed, sizeof(typed));

	look(be, typed);
	assert_listed(be, "payments.eu");
	assert_string_equal(be->pr.hint, "");
	bench_free(&be);
}

static void case_internal_by_prefix_leaves_an_ordinary_topic(void **state)
{
	char typed[64];
	struct bench *be = bench_of_case("RX-17-internal.rx", typed, sizeof(typed));

	look(be, typed);
	assert_int_equal(be->pr.n_match, 3);
	assert_listed(be, "__audit_app __consumer_offsets __transaction_state");
	assert_struck(be, "D skips 2 internal (__consumer_offsets, __transaction_state)");
	bench_free(&be);
}

static void case_bad_patterns_take_nothing(void **state)
{
	static const struct { const char *file, *text; } cases[] = {
		{ "RX-13-glob-star.rx", "nothing to repeat before \"*\"; any text is \".*\"" },
		{ "RX-28-unbalanced.rx", "column 5: the bracket is never closed" },
	};

	for (size_t i = 0; i < 2; i++) {
		char typed[64];
		struct bench *be = bench_of_case(cases[i].file, typed, sizeof(typed));

		look(be, typed);
		assert_true(be->pr.is_bad);
		assert_non_null(strstr(be->pr.err.text, cases[i].text));
		assert_int_equal(be->pr.n_match, 0);
		bench_free(&be);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_look_counts_what_would_be_marked_and_tells_the_rest),
		cmocka_unit_test(what_is_marked_is_what_was_seen),
		cmocka_unit_test(sizes_are_not_whole_while_a_broker_is_silent),
		cmocka_unit_test(nothing_typed_takes_nothing),
		cmocka_unit_test(what_changes_shows_in_the_next_look),
		cmocka_unit_test(a_list_that_changed_since_the_look_marks_nothing),
		cmocka_unit_test(a_name_that_takes_more_as_a_pattern_is_called_out),
		cmocka_unit_test(a_name_that_is_none_and_takes_another_is_called_out),
		cmocka_unit_test(a_part_alone_says_how_to_take_what_has_it),
		cmocka_unit_test(a_star_is_called_out_although_the_pattern_matches),
		cmocka_unit_test(a_star_that_was_meant_as_any_text_is_called_out),
		cmocka_unit_test(a_bad_pattern_says_where_and_why_and_marks_nothing),
		cmocka_unit_test(a_name_that_is_too_much_ends_the_look_at_once),
		cmocka_unit_test(a_late_look_is_cut_off_and_marks_nothing),
		cmocka_unit_test(names_with_metacharacters_are_names),
		cmocka_unit_test(a_stray_blank_changes_nothing),
		cmocka_unit_test(case_all_names_internal_topics),
		cmocka_unit_test(case_dot_points_out_that_a_dot_is_any_character),
		cmocka_unit_test(case_escaped_dot_takes_one),
		cmocka_unit_test(case_internal_by_prefix_leaves_an_ordinary_topic),
		cmocka_unit_test(case_bad_patterns_take_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
