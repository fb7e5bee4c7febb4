/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the files of plans. In the texts, a backtick stands for a double quote. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_json.h"
#include "tests/lib/unit.h"

#define ENTRY "{`topic`:`a`,`partition`:0,`replicas`:[1]}"
#define PLAN "{`partitions`:[" ENTRY "]}"
#define CURRENT "Current partition replica assignment\n"
#define PROPOSED "Proposed partition reassignment configuration\n"
#define PROPOSAL "{`topicPartition`:{`topic`:`partitions`,`partition`:0},`newReplicas`:[1]}"
/* The fields begin in line 2, column 1. */
#define WITH(fields) "{`partitions`:[{`topic`:`a`,`partition`:0,\n" fields "}]}"

static char *quoted(const char *text)
{
	char *copy = mem_strdup(text);

	for (char *p = copy; (p = strchr(p, '`'));)
		*p = '"';
	return copy;
}

static struct plan *read_with(const char *text, enum plan_use use)
{
	struct plan *plan = plan_new();
	char *json = quoted(text);

	plan_read(plan, json, strlen(json), use);
	mem_free(&json);
	return plan;
}

/* Takes the plan. In `expected`, "?" marks a warning. The first finding must contain `words`. */
static void assert_findings(struct plan *plan, const char *expected, const char *words)
{
	struct strbuf found;

	strbuf_init(&found);
	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *fi = &plan->findings[i];

		strbuf_printf(&found, "%s%u:%u %s%s", i ? ", " : "", fi->line, fi->column, fi->kind,
			fi->severity == SEVERITY_ERROR ? "" : "?");
	}
	assert_string_equal(found.s, expected);
	if (plan->n_findings > 0 && !strstr(plan->findings[0].text, words))
		fail_msg("no \"%s\" in: %s", words, plan->findings[0].text);
	strbuf_fini(&found);
	plan_free(&plan);
}

static void finds(const char *text, const char *expected, const char *words)
{
	assert_findings(read_with(text, PLAN_USE_NONE), expected, words);
}

static void a_plan_is_sorted_and_written_with_or_without_its_origin(void **state)
{
	struct plan *plan = read_with(
		"{`partitions`:[{`log_dirs`:[`any`,`\\/d\\`\\u00e9`],`from`:[3],"
		"`replicas`:[2,0],`partition`:10,`topic`:`a`}," ENTRY "],`goal`:`drain 3`}",
		PLAN_USE_NONE);
	char *expected = quoted("{`version`:1,`goal`:`drain 3`,`partitions`:[\n"
				"{`topic`:`a`,`partition`:0,`replicas`:[1],`log_dirs`:[`any`]},\n"
				"{`topic`:`a`,`partition`:10,`replicas`:[2,0],`from`:[3],`log_dirs`"
				":[`any`,`/d\\`é`]}\n]}\n");
	struct strbuf out;

	strbuf_init(&out);
	plan_write(&out, plan, true);
	assert_string_equal(out.s, expected);
	strbuf_clear(&out);
	plan_write(&out, plan, false);
	assert_false(strstr(out.s, "from") || strstr(out.s, "goal"));
	strbuf_fini(&out);
	mem_free(&expected);
	assert_findings(plan, "", "");
}

static void slips_in_the_syntax_are_named(void **state)
{
	finds("", "1:1 not-json", "empty");
	finds("a,0,1\n", "1:1 not-json", "no JSON object");
	finds(WITH("`replicas`:[1,]"), "2:14 not-json", "no comma before ']'");
	finds(WITH("`replicas`:[1,,2]"), "2:15 not-json", "No value");
	finds(WITH("`replicas`:[1 2]"), "2:15 not-json", "comma is missing");
	finds(WITH("`replicas`:[1"), "2:14 not-json", "found '}'");
	finds(WITH("`replicas`:[01]"), "2:13 not-json", "leading zero");
	finds(WITH("`replicas`:[$B]"), "2:13 not-json", "$B");
	finds(WITH("'replicas':[1]"), "2:1 not-json", "single quotes");
	finds(WITH("replicas:[1]"), "2:1 not-json", "double quotes");
	finds(WITH("`repl\nicas`:[1]"), "2:6 not-json", "end of the line");
	finds(WITH("`replicas`:[1/*,2*/]// x\n"), "2:14 not-json, 2:21 not-json", "comment");
	finds(WITH("`replicas`:[1],`log_dirs`:[`C:\\d`]"), "2:28 not-json", "escape");
	finds(WITH("`replicas`:[1],`log_dirs`:[`/d\\u0000`]"), "2:28 not-json", "NUL");
	finds("# drain\n" PLAN, "1:1 not-json", "comment");
	finds(PLAN "\n]}", "2:1 not-json", "outside");
	finds(PLAN "\r\n\x1a", "2:1 not-json", "U+001A");
	finds("\x1b[1m" PLAN "\x1b[0m", "1:1 not-json", "color codes");
	finds(PLAN "\n" PLAN, "2:1 several-documents", "second");
}

static void a_file_that_is_cut_anywhere_has_one_error_and_no_entry(void **state)
{
	char text[] = PLAN;

	for (size_t n = strlen(text); n-- > 0;) {
		struct plan *plan;

		text[n] = '\0';
		plan = read_with(text, PLAN_USE_NONE);
		assert_true(plan_has_error(plan) && plan->n_findings == 1 && plan->n == 0);
		plan_free(&plan);
	}
}

static void odd_characters_and_encodings_are_named(void **state)
{
	finds(WITH("“replicas”:[1]"), "2:1 not-json, 2:10 not-json", "curly quote (U+201C)");
	finds(WITH("`replicas”:[1]"), "2:10 not-json", "curly quote");
	finds(WITH("\u00a0`replicas`:[1]"), "2:1 not-json", "no-break space");
	finds("\u200b" PLAN, "1:1 not-json", "zero-width");
	finds("{`partitions`:[{`topic`:`a–b`,`partition`:0,`replicas`:[1]}]}", "1:25 odd-character",
		"long dash");
	finds(WITH("`replicas`:[1],`log_dirs`:[`/\xe9`]"), "2:28 not-json", "UTF-8");
	finds("\ufeff" PLAN, "1:1 byte-order-mark?", "byte order mark");
	finds(WITH("`replicas`:[1],`x`:`see “a”,“b”`"), "2:16 unknown-field?", "");
}

static void utf_16_is_read_after_a_byte_order_mark_and_else_named(void **state)
{
	static const uint16_t wide[] =
		u"\ufeff{\"partitions\":[{\"topic\":\"a\",\"partition\":7,\"replicas\":[1]}]}";
	struct plan *plan = plan_new();

	plan_read(plan, (const char *)wide, sizeof(wide) - sizeof(*wide), PLAN_USE_NONE);
	assert_int_equal(plan->n, 1);
	assert_int_equal(plan->v[0].partition, 7);
	assert_findings(plan, "1:1 byte-order-mark?", "Kafka's tool needs plain UTF-8");
	plan = plan_new();
	plan_read(plan, "{\0}\0", 4, PLAN_USE_NONE);
	assert_findings(plan, "1:2 encoding", "Save it as UTF-8");
}

static void all_faults_are_reported_at_once(void **state)
{
	finds(WITH("`replicas`:[`1`,\r\n1.0,\r-1,\n4294967297,\n99999999999999999999,\nnull,]"),
		"2:13 wrong-type, 3:1 wrong-type, 4:1 wrong-type, 5:1 wrong-type, 6:1 wrong-type, "
		"7:1 wrong-type, 7:5 not-json",
		"without quotes");
}

static void fields_are_checked(void **state)
{
	finds(WITH("`replica`:[1]"), "2:1 unknown-field?, 1:16 missing-field", "\"replicas\"?");
	finds(WITH("`replicas`:[1],`logDirs`:1,`logDirs`:1"), "2:16 unknown-field?", "log_dirs");
	finds(WITH("`replicas`:[1],`replicas`:[2]"), "2:16 duplicate-field", "twice");
	finds(WITH("`replicas`:[1],`log_dirs`:null"), "2:27 wrong-type", "not null");
	finds(WITH("`replicas`:[1],`log_dirs`:[]"), "2:27 log-dirs-length", "length 0");
	finds("{`partitions`:[\n" ENTRY ",\n" ENTRY "]}", "3:1 duplicate-partition", "line 2");
	finds("{`version`:`1`}", "1:12 wrong-type, 1:1 missing-field", "version");
}

static void pasted_output_is_read_with_a_warning(void **state)
{
	finds(PROPOSED PLAN, "1:1 pasted-output?", "proposed");
	finds("[ops@b1 ~]$ cat p.json\n" PLAN "[ops@b1 ~]$ ", "1:1 pasted-output?", "other text");
	finds("[2024-01-01] WARN x\n" CURRENT "\n" PLAN
	      "\n\nSave this to use as the --reassignment-json-file option during rollback\n",
		"2:1 pasted-output?", "rollback");
}

static void one_of_two_plans_is_read_only_by_choice(void **state)
{
	const char *both = CURRENT PLAN "\n\n" PROPOSED WITH("`replicas`:[2]");
	struct plan *current = read_with(both, PLAN_USE_CURRENT);
	struct plan *proposed = read_with(both, PLAN_USE_PROPOSED);

	assert_int_equal(current->v[0].replicas[0], 1);
	assert_int_equal(proposed->v[0].replicas[0], 2);
	assert_int_equal(proposed->v[0].line, 5);
	assert_findings(current, "1:1 pasted-output?", "Current");
	assert_findings(proposed, "1:1 pasted-output?", "proposed");
	finds(both, "1:1 two-plans", "--use");
	finds(CURRENT PLAN "\n" PROPOSED, "1:1 two-plans", "--use");
	assert_findings(read_with(CURRENT PLAN, PLAN_USE_PROPOSED), "1:1 missing-plan", "Proposed");
}

static void plans_under_other_headings_are_named_and_never_chosen(void **state)
{
	const char *half_known = "OLD:\n" PLAN "\n" PROPOSED PLAN;

	finds("OLD: \r\n" PLAN "\r\n\r\n# new\r\n-----\r\n" PLAN, "6:1 several-documents",
		"2 plans, and kafops can't tell which one you mean: line 2 under \"OLD:\", line 6 "
		"under \"# new\". Keep only");
	finds("`a`: " PLAN "\n`b`: " PLAN, "2:6 several-documents", "2 plans");
	finds(PLAN "\nназад\n" PLAN, "3:1 several-documents", "line 1, line 3 under \"назад\".");
	finds("\ufeffa\n" PLAN "\nb\n" PLAN, "1:1 byte-order-mark?, 4:1 several-documents", "");
	finds("a\n" PLAN PLAN PLAN PLAN, "2:60 several-documents", "4 plans");
	finds(CURRENT PLAN "\nNEW:\n" PLAN, "4:1 several-documents", "line 4 under \"NEW:\"");
	finds(CURRENT PLAN "\n" PROPOSED PLAN "\n" CURRENT PLAN, "4:1 several-documents",
		"3 plans");
	finds(half_known, "4:1 several-documents", "\"OLD:\"");
	assert_findings(read_with(half_known, PLAN_USE_CURRENT), "4:1 several-documents", "--use");
	assert_findings(read_with(half_known, PLAN_USE_PROPOSED), "4:1 several-documents", "--use");
}

static void known_headings_count_in_either_order(void **state)
{
	const char *reversed = PROPOSED WITH("`replicas`:[2]") "\n" CURRENT PLAN;
	struct plan *current = read_with(reversed, PLAN_USE_CURRENT);

	assert_int_equal(current->v[0].replicas[0], 1);
	assert_findings(current, "1:1 pasted-output?", "Current");
	finds(reversed, "1:1 two-plans", "--use");
	finds("$ cat out\n" PLAN "\n" PROPOSED PLAN, "1:1 two-plans", "--use");
}

static void each_form_of_cruise_control_is_named(void **state)
{
	finds("{`proposals`:[" PROPOSAL "]}", "1:1 wrong-file", "jq '");
	finds("$ curl cc\r\n[" PROPOSAL "]\r\n", "1:1 wrong-file", "jq '");
	finds("{`summary`:{`numReplicaMovements` : 1}}", "1:1 wrong-file", "verbose=true");
	finds("{`goalSummary`:[],`proposals`:[]}", "1:1 wrong-file", "nothing to convert");
	finds("[{web-0, oldLeader: 1, [1, 2] -> [1, 4]}]", "1:1 wrong-file", "json=true");
	finds("\n\nOptimization has 1 inter-broker replica(3 MB) moves, 0 intra-broker replica(0 "
	      "MB) "
	      "moves and 0 leadership moves with a cluster model of 1 recent windows",
		"1:1 wrong-file", "Cruise Control");
	finds(WITH("`replicas`:[1],`oldLeader`:1"), "2:16 unknown-field?", "oldLeader");
}

static struct plan *read_repeated(const char *start, const char *piece, size_t n, const char *end)
{
	struct strbuf text;
	struct plan *plan;

	strbuf_init(&text);
	strbuf_put(&text, start);
	while (n-- > 0)
		strbuf_put(&text, piece);
	strbuf_put(&text, end);
	plan = read_with(text.s, PLAN_USE_NONE);
	strbuf_fini(&text);
	return plan;
}

static void depth_lists_and_findings_are_bounded(void **state)
{
	struct plan *plan = read_repeated("{`partitions`:[", "1,", 49999, "1]}");

	assert_int_equal(plan->n_findings, 1001);
	assert_non_null(strstr(plan->findings[1000].text, "50,000 errors"));
	plan_free(&plan);
	assert_findings(
		read_repeated("{`x`:", "[", 10000, ""), "1:2 unknown-field?, 1:69 not-json", "");
	assert_findings(read_repeated("{`partitions`:[{`replicas`:[", "1,", REPLICAS_MAX,
				"1],`topic`:`a`,`partition`:0}]}"),
		"1:28 too-long", "4096");
}

static void topics_have(const char *text, size_t n, const char *expected, const char *words)
{
	struct plan *plan = plan_new();
	struct strset topics = { 0 };
	char *json = quoted(text);

	assert_int_equal(plan_read_topics(plan, json, strlen(json), &topics), *expected == '\0');
	assert_int_equal(topics.n, n);
	assert_findings(plan, expected, words);
	strset_fini(&topics);
	mem_free(&json);
}

static void a_topics_file_is_read_by_the_same_rules(void **state)
{
	topics_have("{`topics`:[{`topic`:`b`},{`topic`:`a`}]}", 2, "", "");
	topics_have("{`topics`:[`a`]}", 0, "1:12 wrong-type", "{\"topic\":");
	topics_have("{`topics`:[]}", 0, "1:11 empty-list", "empty");
	topics_have(PLAN, 0, "1:2 wrong-file", "--reassignment-json-file");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_plan_is_sorted_and_written_with_or_without_its_origin),
		cmocka_unit_test(slips_in_the_syntax_are_named),
		cmocka_unit_test(a_file_that_is_cut_anywhere_has_one_error_and_no_entry),
		cmocka_unit_test(odd_characters_and_encodings_are_named),
		cmocka_unit_test(utf_16_is_read_after_a_byte_order_mark_and_else_named),
		cmocka_unit_test(all_faults_are_reported_at_once),
		cmocka_unit_test(fields_are_checked),
		cmocka_unit_test(pasted_output_is_read_with_a_warning),
		cmocka_unit_test(one_of_two_plans_is_read_only_by_choice),
		cmocka_unit_test(plans_under_other_headings_are_named_and_never_chosen),
		cmocka_unit_test(known_headings_count_in_either_order),
		cmocka_unit_test(each_form_of_cruise_control_is_named),
		cmocka_unit_test(depth_lists_and_findings_are_bounded),
		cmocka_unit_test(a_topics_file_is_read_by_the_same_rules),
	};

	return cmocka_run_group_tests_name("core/plan_json", tests, NULL, NULL);
}
