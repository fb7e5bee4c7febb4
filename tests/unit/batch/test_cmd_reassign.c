/* SPDX-License-Identifier: Apache-2.0 */
/* The command line and the exit status of `kafops reassign`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "src/batch/runs/reassign.h"
#include "tests/lib/unit.h"

#define PLAN "--reassignment-json-file /dev/null"

/* Expects `text` in the usage error, or else in the command that resumes the run. */
static void assert_says(const char *words, const char *text)
{
	struct arena *ar = arena_new(0);
	char *rest = arena_printf(ar, "kafops %s", words), *argv[20];
	const struct run_entry entry = { .argument = "ID" };
	struct err err = { 0 };
	const char *said = err.text;
	struct batch_job job;
	struct options opt;
	int argc = 0;

	while (rest)
		argv[argc++] = strsep(&rest, " ");
	if (options_parse(argc, argv, &opt, &err)) {
		assert_true(batch_job_init(&job, &opt, NULL, &err));
		job.command = &cmd_reassign;
		if (cmd_reassign.prepare(&job, &err))
			said = arena_strdup(ar, reassign_command(job.reassign, "--resume", &entry));
		batch_job_fini(&job);
		options_fini(&opt);
	}
	assert_int_equal(err.code, said == err.text ? ERR_USAGE : ERR_NONE);
	if (!strstr(said, text))
		fail_msg("kafops %s: %s", words, said);
	arena_free(&ar);
}

static void a_command_has_exactly_one_mode(void **state)
{
	assert_says("reassign", "which plan?");
	assert_says("reassign --verify", "which plan?");
	assert_says("reassign --pause", "which run?");
	assert_says("reassign --resume a --undo b", "use either --resume or --undo");
	assert_says("reassign --undo a --undo b", "given twice");
	assert_says("reassign --control a", "--control needs");
	assert_says("reassign --control a --pause --stop", "only one of");
}

static void no_mode_ignores_an_option(void **state)
{
	assert_says("reassign --verify --execute " PLAN, "--execute doesn't work with --verify");
	assert_says("reassign --resume --parallel 3", "--parallel doesn't work with --resume");
	assert_says("reassign --cancel --topic a", "--topic doesn't work");
	assert_says("reassign --zookeeper z:1 --cancel my-run " PLAN, "use either --cancel RUN");
	assert_says("reassign --undo a --execute --output plan", "without --execute");
}

static void only_a_plan_and_a_cancel_of_all_need_the_count(void **state)
{
	assert_says("reassign --zookeeper z:1 --execute " PLAN, "needs --expect-partitions");
	assert_says("reassign --zookeeper z:1 --execute --cancel", "needs --expect-partitions");
	assert_says("reassign --zookeeper z:1 --execute --cancel " PLAN, "--resume ID");
	assert_says("reassign --zookeeper z:1 --execute --undo a", "--resume ID");
	assert_says("reassign --cancel --expect-partitions all", "not a number");
	assert_says("reassign --undo a --parallel 0", "not a number from 1");
}

static void the_run_to_resume_is_optional(void **state)
{
	assert_says("reassign --resume", "--resume ID");
	assert_says("reassign --resume --operate", "--resume ID");
	assert_says("--resume reassign", "--resume ID");
	assert_says("reassign --resume /a/b.json", "--resume ID");
	assert_says("reassign --resume=b", "--resume ID");
}

static void the_command_to_resume_repeats_the_connection(void **state)
{
	assert_says("reassign --list --bootstrap-server k:1", "k:1 --operate");
	assert_says("reassign --runs-dir /a;b --zookeeper z:1/k --throttle 5MB " PLAN,
		"kafops reassign --zookeeper z:1/k --runs-dir '/a;b' --operate --execute --resume "
		"ID");
}

static void habits_from_kafkas_tool_lead_to_the_right_command(void **state)
{
	assert_says(
		"reassign --generate --broker-list 1,2", "Write: kafops plan --broker-list 1,2");
	assert_says("--verify " PLAN, "Write: kafops reassign --verify " PLAN);
	assert_says("reassign --list -o json", "Write: kafops reassign --list --output json");
	assert_says("reassign a.json", "Write: kafops reassign --reassignment-json-file a.json");
	assert_says("reassign --drain 8", "--drain is an option of kafops plan");
	assert_says("reassign --verify --preserve-throttles " PLAN, "--resume ID");
}

static void a_stopped_or_cancelled_run_is_no_success(void **state)
{
	struct run run = { 0 };

	assert_int_equal(reassign_status(&run, DRIVER_SUBMITTED), 0);
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 4);
	assert_int_equal(reassign_status(&run, DRIVER_LEFT_OPEN), 5);
	run.ended_at.ms = 1;
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 0);
	run.is_goal_missed = true;
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 5);
	run.is_goal_missed = false;
	run.by_state[PART_CANCELLED] = 1;
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 5);
	run.only_cancels = true;
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 0);
	run.by_state[PART_FAILED] = 1;
	assert_int_equal(reassign_status(&run, DRIVER_ENDED), 5);
}

static void a_controller_without_the_api_does_not_prove_that_nothing_moves(void **state)
{
	struct cluster cl = { .reassigning_fact.know = KNOW_ABSENT };
	struct options opt = { 0 };
	struct batch_job job;
	struct reassign re = { .job = &job, .plan = plan_new() };

	assert_true(batch_job_init(&job, &opt, &cl, NULL));
	job.world.moves = moves_new();
	job.world.facts.runs = &(struct run_list){ 0 };
	reassign_list(&re);
	assert_true(job.is_undecided);
	moves_free(&job.world.moves);
	batch_job_fini(&job);
	plan_free(&re.plan);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_has_exactly_one_mode),
		cmocka_unit_test(no_mode_ignores_an_option),
		cmocka_unit_test(only_a_plan_and_a_cancel_of_all_need_the_count),
		cmocka_unit_test(the_run_to_resume_is_optional),
		cmocka_unit_test(the_command_to_resume_repeats_the_connection),
		cmocka_unit_test(habits_from_kafkas_tool_lead_to_the_right_command),
		cmocka_unit_test(a_stopped_or_cancelled_run_is_no_success),
		cmocka_unit_test(a_controller_without_the_api_does_not_prove_that_nothing_moves),
	};

	return cmocka_run_group_tests_name("batch/cmd_reassign", tests, NULL, NULL);
}
