/* SPDX-License-Identifier: Apache-2.0 */
/* Runs `kafops plan` from its command line to its output, on fixture A and the cases. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "app/planfile.h"
#include "batch/job.h"
#include "tests/lib/casefile.h"
#include "tests/lib/fixture_logdirs.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

static struct fixture *fx;
static const struct cluster *cluster;
static char scratch[32]; /* an empty file */
static char *output;     /* of the last command, or its usage error */
static json_t *envelope;
static json_t *notes;
static bool is_refused;

static int set_up(void **state)
{
	size_t n;
	char *dirs = case_read("fixture-a.logdirs.json", &n);

	fx = fixture_new();
	fixture_load(fx, fixture_case("fixture-a.zktree"));
	fixture_log_dirs(fx, dirs, n);
	mem_free(&dirs);
	cluster = fixture_cluster(fx);
	str_printf(scratch, sizeof(scratch), "/tmp/kafops-plan-XXXXXX");
	return close(mkstemp(scratch));
}

static void forget_output(void)
{
	mem_free(&output);
	json_decref(envelope);
	json_decref(notes);
	envelope = notes = NULL;
}

static int tear_down(void **state)
{
	forget_output();
	fixture_free(&fx);
	return unlink(scratch);
}

static void print_answer(struct batch_job *job)
{
	struct envelope env = {
		.warnings = job->warnings, .fields = cmd_plan.fields, .stream = job->stream
	};
	size_t n;
	FILE *out = open_memstream(&output, &n);

	assert_true(print_envelope(out, job->opt->output, &env, cmd_plan.table_fields, NULL));
	fclose(out);
	envelope = json_read(output, n, NULL);
	notes = json_incref(job->notes);
	is_refused = job->is_refused;
}

/* `file` is the last argument, or NULL. */
static void plan(const char *words, const char *file)
{
	struct arena *ar = arena_new(0);
	char *rest = arena_printf(ar, "kafops plan %s", words), *argv[20];
	struct err err = { 0 };
	struct batch_job job;
	struct options opt;
	int argc = 0;

	forget_output();
	while (rest)
		argv[argc++] = strsep(&rest, " ");
	if (file)
		argv[argc++] = arena_strdup(ar, file);
	if (options_parse(argc, argv, &opt, &err)) {
		assert_true(batch_job_init(&job, &opt, cluster, &err));
		job.command = &cmd_plan;
		if (cmd_plan.prepare(&job, &err)) {
			cmd_plan.run(&job);
			print_answer(&job);
		}
		batch_job_fini(&job);
		options_fini(&opt);
	}
	if (!output)
		output = mem_strdup(err.text);
	arena_free(&ar);
}

static void assert_prints(const char *words)
{
	if (!strstr(output, words))
		fail_msg("no \"%s\" in: %.3000s", words, output);
}

static void check_case(const char *name, bool must_refuse, const char *words, const char *more)
{
	char file[128];

	str_printf(file, sizeof(file), "%s.plan.json", name);
	plan("--json --reassignment-json-file", fixture_case(file));
	assert_prints(words);
	assert_prints(more);
	assert_int_equal(is_refused, must_refuse);
	assert_true(json_is_object(json_object_get(envelope, "forecast")));
}

static void faulty_files_are_refused_with_the_reason(void **state)
{
	check_case("PV-02-duplicate-replica", true, "duplicate-replica",
		"\"payments.eu\",\"partition\":0,\"broker\":3");
	check_case("PV-03-unknown-broker", true, "Broker 9 is not registered", "1, 2, 3, 4");
	check_case("PV-05-logdirs-length", true, "length 3, but \\\"log_dirs\\\" has length 2",
		"length\",\"topic\":\"orders\",\"partition\":0");
	check_case("PV-10-version-2", true, "only version 1", "doesn't count edits");
	check_case("PV-12-trailing-comma", true, "\"line\":4,\"column\":54", "Remove the comma");
	check_case("PV-18-headers-included", true, "--use proposed", "\"items\":[]");
	check_case("PV-21-empty-partitions", true, "empty-list", "nothing to do");
	check_case("PV-27-no-such-partition", true, "unknown-partition", "3 partitions");
	check_case("PV-28-no-such-topic", true, "unknown-topic\",\"topic\":\"Orders\"",
		"another cluster");
	check_case("PV-29-topics-file", true, "\\\"topics\\\"", "--topics-to-move-json-file");
	check_case(
		"PV-46-bare-list", true, "an object with the field \\\"partitions", "not a list");
	check_case("G-01-two-headings", true, "has 2 plans", "Keep only the JSON of one plan");
	check_case("G-02-proposals", true, "proposals of Cruise Control", "\"items\":[]");
}

static void valid_files_are_accepted(void **state)
{
	check_case("PV-06-logdirs-any", false,
		"\"items\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,2,3],"
		"\"log_dirs\":[\"/data/d1\",\"/data/d1\",\"/data/d1\"],\"target_replicas\":[4,1,2],"
		"\"target_log_dirs\":[\"any\",\"any\",\"any\"],\"adding\":[4],\"removing\":[3],"
		"\"bytes_to_copy\":1000000,\"change\":\"move\"}]",
		"{\"broker\":4,\"bytes_in\":1000000,");
	check_case("PV-09-no-version", false, "[2,4,1]", "\"move\"");
	check_case("PV-14-crlf-tabs", false, "[1,2,4]", "\"move\"");
	assert_null(strstr(output, "\\r"));
	check_case("PV-33-order-only", false, "\"bytes_to_copy\":0,\"change\":\"order\"",
		"preferred leader 1 -> 3, no data");
}

static void the_table_lists_changes_first_and_counts_harmless_rows(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(2);

	fixture_plan_topic(fp, "alone", "1", 10);
	fixture_plan_topic(fp, "pair", "1,2", 10);
	cluster = fixture_plan_apply(fp);
	plan("--demote 1", NULL);
	assert_prints("\npair ");
	assert_non_null(strstr(strstr(output, "\npair "), "\nalone "));
	plan("--broker-list 1 --topic alone", NULL);
	assert_prints("Not listed: 1 partition without a change.");
	assert_null(strstr(output, "\nalone "));
	plan("--broker-list 1 --topic alone --output tsv", NULL);
	assert_prints("alone\t0");
	fixture_plan_free(&fp);
}

static void generate_case(const char *name)
{
	json_t *input = json_load_file(fixture_case(name), 0, NULL);
	char words[128];

	assert_int_equal(json_dump_file(json_object_get(input, "topics-file"), scratch, 0), 0);
	str_printf(words, sizeof(words), "--json --broker-list %s --topics-to-move-json-file",
		json_string_value(json_object_get(input, "broker-list")));
	plan(words, scratch);
	json_decref(input);
}

static void assert_no_layout(const char *name, const char *words)
{
	generate_case(name);
	assert_true(is_refused);
	assert_prints("\"items\":[]");
	assert_prints(words);
}

static void an_impossible_layout_is_refused_with_the_reason(void **state)
{
	assert_no_layout("PG-02-rf-too-big.generate.json", "factor is 3");
	assert_prints("2 live brokers");
	assert_no_layout("PG-05-duplicate-topic.generate.json", "orders is listed twice");
}

static void a_layout_names_and_leaves_out_a_dead_broker(void **state)
{
	generate_case("PG-01-dead-broker.generate.json");
	assert_prints("Broker 5 was down when this plan was made");
	assert_int_equal(json_array_size(json_object_get(envelope, "items")), 2);
	assert_prints("\"target_replicas\":[2,3]");
	assert_prints("\"target_replicas\":[3,2]");
}

static void a_layout_is_even_over_racks_and_brokers(void **state)
{
	static const char *const racks[] = { "a", "b", "c" };
	struct fixture_plan *fp = fixture_plan_new(6);
	int leaders[6] = { 0 }, replicas[6] = { 0 };

	for (int i = 0; i < 6; i++)
		fixture_plan_broker(fp, i + 1)->rack = racks[i / 2];
	fixture_plan_topic(fp, "spread", "1,2,3 1,2,3 1,2,3 1,2,3 1,2,3 1,2,3", 1);
	cluster = fixture_plan_apply(fp);
	generate_case("PG-09-racks.generate.json");
	assert_false(is_refused);
	for (size_t i = 0; i < 6; i++) {
		json_t *item = json_array_get(json_object_get(envelope, "items"), i);
		json_t *ids = json_object_get(item, "target_replicas");
		unsigned used_racks = 0;

		for (size_t k = 0; k < json_array_size(ids); k++) {
			json_int_t broker = json_integer_value(json_array_get(ids, k)) - 1;

			used_racks |= 1U << broker / 2;
			leaders[broker] += k == 0;
			replicas[broker]++;
		}
		assert_int_equal(used_racks, 7);
	}
	for (int i = 0; i < 6; i++)
		assert_true(leaders[i] == 1 && replicas[i] == 3);
	fixture_plan_free(&fp);
}

static void many_errors_of_a_kind_are_counted(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(4);
	FILE *file = fopen(scratch, "w");

	fixture_plan_fill(fp, 400, 50, 1, 1000);
	cluster = fixture_plan_apply(fp);
	fputs("{\"partitions\":[", file);
	for (int i = 0; i < 20000; i++)
		fprintf(file, "%s{\"topic\":\"t%05d\",\"partition\":%d,\"replicas\":[%d]}\n",
			i ? "," : "", i % 19998 / 50, i % 19998 % 50, i < 133 ? 9 : 1);
	fputs("]}", file);
	fclose(file);
	plan("--reassignment-json-file", scratch);
	assert_true(is_refused);
	assert_prints("and 130 more");
	assert_prints("135 errors");
	fixture_plan_free(&fp);
}

static void the_table_fits_80_columns_without_cutting_names(void **state)
{
	const char *name = "team12.clickstream.enriched.sessions-by-customer.nightly.v2";
	struct fixture_plan *fp = fixture_plan_new(4);

	fixture_plan_dirs(fp, 2, 1000000);
	fixture_plan_topic(fp, name, "1,2,3 2,3,4", 1000);
	cluster = fixture_plan_apply(fp);
	plan("--drain 3", NULL);
	assert_prints(name);
	for (const char *line = output; *line; line = strchr(line, '\n') + 1)
		assert_in_range(strcspn(line, "\n"), 0, 80);
	fixture_plan_free(&fp);
}

static void a_plan_with_an_error_is_neither_printed_nor_saved(void **state)
{
	plan("--replication-factor 1 --topic orders --output plan --output-file", scratch);
	assert_true(is_refused);
	assert_string_equal(output, "");
	plan("--reassignment-json-file", scratch);
	assert_prints("The file is empty");
}

static void a_saved_plan_is_refused_after_the_replicas_have_changed(void **state)
{
	plan("--replace 4=2 --topic tmp-load-01 --output plan --output-file", scratch);
	assert_prints("\"replicas\":[2],\"log_dirs\"");
	plan("--reassignment-json-file", scratch);
	assert_false(is_refused);
	fixture_znode(
		fx, "/brokers/topics/tmp-load-01", "{\"version\":1,\"partitions\":{\"0\":[4,1]}}");
	plan("--reassignment-json-file", scratch);
	assert_true(is_refused);
}

static void saving_a_loaded_plan_adds_the_present_replicas(void **state)
{
	struct strbuf saved;
	char words[128];

	str_printf(words, sizeof(words), "--output-file %s --reassignment-json-file", scratch);
	plan(words, fixture_case("PV-33-order-only.plan.json"));
	strbuf_init(&saved);
	assert_true(planfile_read(scratch, &saved, NULL));
	assert_non_null(strstr(saved.s, "\"replicas\":[3,1,2],\"from\":[1,2,3]"));
	strbuf_fini(&saved);
}

static void sizes_come_from_the_profile_and_the_options(void **state)
{
	FILE *file = fopen(scratch, "w");

	fputs("[profile a]\nlog-dir-size = 1GB\nlog-dir-size = 2:/data/d1/=1.5KiB\nmax-fill = "
	      "70%\n",
		file);
	fclose(file);
	plan("--replace 4=2 --topic tmp-load-01 --json --throttle 12MiB/s --log-dir-size 2G "
	     "--cluster a --config",
		scratch);
	assert_prints("\"total_bytes\":1536}");
	assert_prints("\"total_bytes\":2147483648}");
	assert_prints("\"throttle\":12582912,");
}

static void wrong_usage_is_explained(void **state)
{
	static const char *const cases[][2] = {
		{ "--json", "which goal?" },
		{ "--drain 1 --fix-racks", "one goal" },
		{ "--to 2,4", "--to needs --topic" },
		{ "--drain 1 --to 1,2", "broker 1 can't be both drained and a target" },
		{ "--add 4 --exclude-brokers 4", "both a target and excluded" },
		{ "--rebalance --to 2 --exclude-brokers 2", "both a target and excluded" },
		{ "--drain 1 --max-bytes 1GB", "It is for --rebalance and --add" },
		{ "--demote 1 --to 2", "--to doesn't work with --demote" },
		{ "--rebalance --tolerance 101", "from 0 to 100" },
		{ "--rebalance --max-bytes 0", "a size above 0" },
		{ "--rebalance --exclude-topic (", "--exclude-topic: " },
		{ "--free 1:/d1", "such as 3:/data/d2=500GB" },
		{ "--reassignment-json-file p --exclude-topic a", "limits a goal" },
		{ "--drain 1 --drain 2", "given twice" },
		{ "--drain 8 b", "argument; see kafops plan --help" },
		{ "p.json", "plan --reassignment-json-file p.json" },
		{ "--drain x", "--drain x: " },
		{ "--drain 1 --start 0", "need --broker-list" },
		{ "--drain 1 --use current", "--use needs" },
		{ "--broker-list 1,2", "which topics?" },
		{ "--throttle 50Mb", "bytes per second" },
		{ "--throttle 50.000", "bytes per second" },
		{ "--throttle 99999PB", "bytes per second" },
		{ "--throttle 1 --within 1h", "chooses the throttle" },
		{ "--log-dir-size 1:d1=2TB", "write a size" },
		{ "--max-fill 96", "from 1 to 95" },
		{ "--reassignment-json-file .", "folder" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		plan(cases[i][0], NULL);
		assert_prints(cases[i][1]);
	}
	assert_int_equal(truncate(scratch, PLAN_FILE_MAX_BYTES + 1), 0);
	plan("--reassignment-json-file", scratch);
	assert_prints("larger than 128 MiB");
}

static void without_zookeeper_the_controller_reports_the_moves(void **state)
{
	model_free(&fx->md);
	fx->md = model_new();
	model_set_mode(fx->md, MODE_BROKERS);
	cluster = fixture_cluster(fx);
	fixture_said(fx,
		"lives 1 2 3 4\nsays t 0 leader=1 replicas=1,3,2 isr=1,2\nmetadata 1 all "
		"controller=1");
	plan("--json --replace 1=4", NULL);
	assert_prints("whether partitions are moving");
	fixture_said(fx, "reassigns t 0 replicas=1,3,2 adding=3 removing=2\nreassigning 1");
	plan("--json --replace 1=4", NULL);
	assert_true(is_refused);
	assert_prints("already moving to 1,3,");
	assert_prints("\"target_replicas\":[4,3]");
	assert_prints("other-moves");
	plan("--json --drain 2", NULL);
	assert_prints("already moving 1 replica off broker 2");
}

static void write_scratch(const char *text)
{
	FILE *file = fopen(scratch, "w");

	fputs(text, file);
	fclose(file);
}

static void any_log_dir_applies_only_to_added_replicas(void **state)
{
	plan("--replace 4=2 --topic tmp-load-01 --json --any-log-dir", NULL);
	assert_prints("\"target_log_dirs\":[\"any\"]");
	write_scratch("{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,4],"
		      "\"log_dirs\":[\"/data/d2\",\"/data/d1\"]}]}");
	plan("--json --any-log-dir --reassignment-json-file", scratch);
	assert_prints("\"target_log_dirs\":[\"/data/d2\",\"any\"]");
}

static void an_empty_origin_is_refused(void **state)
{
	write_scratch("{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,"
		      "\"replicas\":[2,1,3],\"from\":[]}]}");
	plan("--reassignment-json-file", scratch);
	assert_true(is_refused);
}

static void an_unreadable_plan_is_not_said_to_copy_nothing(void **state)
{
	write_scratch("");
	plan("--reassignment-json-file", scratch);
	assert_prints("1 error, 0 warnings");
	assert_null(strstr(output, "no data to copy"));
}

static void saving_an_empty_plan_says_that_it_cannot_run(void **state)
{
	plan("--replication-factor 3 --topic orders --output-file", scratch);
	assert_non_null(strstr(json_string_value(json_array_get(notes, 0)), "refuse"));
}

static void a_saved_plan_keeps_its_throttle(void **state)
{
	plan("--spread-leaders --throttle 1MB --output-file", scratch);
	plan("--json --reassignment-json-file", scratch);
	assert_prints("\"throttle\":1000000");
	plan("--json --throttle 2MB --reassignment-json-file", scratch);
	assert_prints("\"throttle\":2000000");
	plan("--json --throttle none --reassignment-json-file", scratch);
	assert_prints("\"throttle\":null");
	plan("--output plan --reassignment-json-file", scratch);
	assert_null(strstr(output, "throttle"));
	write_scratch("{\"throttle\":0,\"partitions\":[]}");
	plan("--json --reassignment-json-file", scratch);
	assert_prints("invalid-throttle");
}

static void the_same_list_for_every_partition_is_a_warning(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(3);

	fixture_plan_topic(fp, "web", "1,2,3 2,3,1 3,1,2 1,3,2 2,1,3 3,2,1", 10);
	cluster = fixture_plan_apply(fp);
	check_case("same-order", false, "leaders-on-one-broker", "6 of the plan's 6");
	fixture_plan_free(&fp);
}

static void an_old_copy_on_a_target_needs_an_option(void **state)
{
	struct fixture_plan *fp = fixture_plan_new(3);

	fixture_plan_topic(fp, "reused", "1,2", 10);
	fixture_plan_partition(fp, "reused", 0)->orphan_on = 3;
	cluster = fixture_plan_apply(fp);
	check_case("onto-old-copy", true, "old-copy", "--reuse-old-copies");
	plan("--reuse-old-copies --reassignment-json-file",
		fixture_case("onto-old-copy.plan.json"));
	assert_prints("old copy");
	assert_false(is_refused);
	plan("--reuse-old-copies --drain 1", NULL);
	assert_false(is_refused);
	fixture_plan_free(&fp);
}

static void a_plan_with_observers_is_refused(void **state)
{
	write_scratch("{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,"
		      "\"replicas\":[1,2,3],\"observers\":[3]}]}");
	plan("--json --reassignment-json-file", scratch);
	assert_prints("\"error\",\"kind\":\"observers\",\"topic\":\"orders\"");
	assert_true(is_refused);
}

static void a_plan_over_the_limit_is_refused_before_it_is_parsed(void **state)
{
	FILE *file = fopen(scratch, "w");

	for (int i = 0; i <= 500000; i++)
		fputs("{\"topic\":", file);
	assert_int_equal(fclose(file), 0);
	plan("--reassignment-json-file", scratch);
	assert_prints(scratch);
	assert_prints("more than 500,000 entries, the limit for a plan");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			an_unreadable_plan_is_not_said_to_copy_nothing, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_layout_names_and_leaves_out_a_dead_broker, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			faulty_files_are_refused_with_the_reason, set_up, tear_down),
		cmocka_unit_test_setup_teardown(valid_files_are_accepted, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_impossible_layout_is_refused_with_the_reason, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_layout_is_even_over_racks_and_brokers, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			many_errors_of_a_kind_are_counted, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_table_fits_80_columns_without_cutting_names, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_plan_with_an_error_is_neither_printed_nor_saved, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_saved_plan_is_refused_after_the_replicas_have_changed, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			sizes_come_from_the_profile_and_the_options, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			saving_a_loaded_plan_adds_the_present_replicas, set_up, tear_down),
		cmocka_unit_test_setup_teardown(wrong_usage_is_explained, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			without_zookeeper_the_controller_reports_the_moves, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			any_log_dir_applies_only_to_added_replicas, set_up, tear_down),
		cmocka_unit_test_setup_teardown(an_empty_origin_is_refused, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			saving_an_empty_plan_says_that_it_cannot_run, set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_saved_plan_keeps_its_throttle, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_plan_with_observers_is_refused, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_same_list_for_every_partition_is_a_warning, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_old_copy_on_a_target_needs_an_option, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_table_lists_changes_first_and_counts_harmless_rows, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_plan_over_the_limit_is_refused_before_it_is_parsed, set_up, tear_down),
	};

	return cmocka_run_group_tests_name("batch/cmd_plan", tests, NULL, NULL);
}
