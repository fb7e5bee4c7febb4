/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/err.h"
#include "core/health/thresholds.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define REASSIGN "/admin/reassign_partitions"
#define ENTRY "{\"version\":1,\"partitions\":[{\"topic\":\"a\",\"partition\":0,\"replicas\":[2]}]}"

static const char healthy[] =
	"/brokers/ids/1\t{\"version\":1,\"host\":\"k1\",\"port\":9092}\n"
	"/brokers/ids/2\t{\"version\":1,\"host\":\"k2\",\"port\":9092}\n"
	"/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n"
	"/controller_epoch\t5\n"
	"/brokers/topics/a\t{\"version\":2,\"partitions\":{\"0\":[1,2]},"
	"\"adding_replicas\":{},\"removing_replicas\":{}}\n"
	"/brokers/topics/a/partitions/0/state\t"
	"{\"controller_epoch\":5,\"leader\":1,\"version\":1,\"leader_epoch\":0,\"isr\":[1,2]}\n"
	"/admin/delete_topics\t\n";

static struct fixture *fx;
static struct problems *problems;
static struct arena *ar;

static int begin(void **state)
{
	fx = fixture_new();
	fixture_load_text(fx, healthy);
	problems = problems_new();
	ar = arena_new(0);
	return 0;
}

static int end(void **state)
{
	arena_free(&ar);
	problems_free(&problems);
	fixture_free(&fx);
	return 0;
}

static struct health_report report_after(dur_ms time)
{
	struct health_input in = { .cl = fixture_cluster(fx), .problems = problems };

	fx->at += time;
	problems_update(problems, in.cl, NULL, (mono_ms){ 1 + fx->at }, fixture_now(fx));
	return health_report_of(&in, ar);
}

static enum health_level status_after(dur_ms time)
{
	struct health_report report = report_after(time);

	return thresholds_status(&(struct thresholds){ 0 }, &report);
}

static void a_plan_that_was_just_written_is_not_suspected(void **state)
{
	fixture_znode(fx, REASSIGN, ENTRY);
	assert_int_equal(status_after(0), HEALTH_OK);
	assert_int_equal(status_after(30000), HEALTH_CRITICAL);
}

static void a_critical_problem_of_unknown_age_is_not_healthy(void **state)
{
	fixture_znode(fx, REASSIGN, ENTRY);
	fx->at += 30000;
	assert_string_equal(report_after(0).summary, "suspected: leftover reassignment entry");
	assert_int_equal(status_after(0), HEALTH_UNKNOWN);
	assert_int_equal(status_after(30000), HEALTH_CRITICAL);
}

static void link_with_version(int version)
{
	struct link_info link = { .state = LINK_UP, .least_version = version };

	model_apply(fx->md, event_link(1, &link, (mono_ms){ fx->at }, fixture_now(fx)));
}

static void few_replicas_are_minor_only_if_the_leader_is_known_to_cap_min_isr(void **state)
{
	fixture_znode(fx, "/config/topics/a",
		"{\"version\":1,\"config\":{\"min.insync.replicas\":\"3\"}}");
	assert_int_equal(status_after(0), HEALTH_CRITICAL);
	link_with_version(KAFKA_VERSION(3, 7));
	assert_int_equal(status_after(0), HEALTH_OK);
	assert_int_equal(report_after(0).of[HEALTH_FEW_REPLICAS].count, 1);
	link_with_version(KAFKA_VERSION(3, 5));
	assert_int_equal(status_after(0), HEALTH_CRITICAL);
}

static void an_ignored_finding_does_not_hide_a_suspected_problem(void **state)
{
	struct thresholds th = { .warning[HEALTH_UNDER_REPLICATED] = {
					 .is_set = true, .from = 10 } };

	fixture_znode(fx, REASSIGN, ENTRY);
	fx->at += 30000;
	fixture_znode(fx, "/brokers/topics/a/partitions/0/state",
		"{\"controller_epoch\":5,\"leader\":2,\"version\":1,\"leader_epoch\":1,\"isr\":[2]"
		"}");
	struct health_report report = report_after(0);

	assert_int_equal(report.headline, HEADLINE_UNHEALTHY);
	assert_int_equal(thresholds_status(&th, &report), HEALTH_UNKNOWN);
}

static void an_unreadable_controller_is_not_counted_as_working(void **state)
{
	assert_false(report_after(0).of[HEALTH_NO_CONTROLLER].is_undecided);
	fixture_znode(fx, "/controller", "rubbish");
	assert_true(report_after(0).of[HEALTH_NO_CONTROLLER].is_undecided);
}

static void a_new_critical_problem_may_still_pass(void **state)
{
	assert_int_equal(status_after(0), HEALTH_OK);
	fixture_znode(fx, REASSIGN, ENTRY);
	assert_int_equal(status_after(0), HEALTH_OK);
	assert_int_equal(status_after(30000), HEALTH_CRITICAL);
}

static void registered_brokers_that_all_refuse_are_not_healthy(void **state)
{
	fixture_said(fx, "link 1 failed refused\nlink 2 failed refused\n");
	assert_int_equal(status_after(0), HEALTH_UNKNOWN);
	assert_true(report_after(0).of[HEALTH_BROKER_SILENT].is_undecided);
	fixture_said(fx, "link 1 up\n");
	assert_int_equal(status_after(0), HEALTH_CRITICAL);
}

static void old_findings_decide_nothing(void **state)
{
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", NULL });
	assert_int_equal(status_after(0), HEALTH_CRITICAL);
	fixture_new_epoch(fx);
	assert_int_equal(status_after(0), HEALTH_UNKNOWN);
}

static void thresholds_set_the_level_from_a_count_on(void **state)
{
	static const struct {
		const char *warning, *critical;
		enum health_kind kind;
		const char *levels; /* of the counts 0 to 3 */
	} cases[] = {
		{ NULL, NULL, HEALTH_BROKER_DOWN, "0222" },
		{ "broker-down=1", NULL, HEALTH_BROKER_DOWN, "0111" },
		{ "broker-down=2", "broker-down=3", HEALTH_BROKER_DOWN, "0012" },
		{ NULL, "broker-down=2", HEALTH_BROKER_DOWN, "0122" },
		{ NULL, "broker-down=0", HEALTH_BROKER_DOWN, "0000" },
		{ "broker-down=0", "broker-down=3", HEALTH_BROKER_DOWN, "0002" },
		{ NULL, "broker-down=off", HEALTH_BROKER_DOWN, "0000" },
		{ "offline=OFF, Broker_Down = 2", NULL, HEALTH_BROKER_DOWN, "0011" },
		{ "offline=0", NULL, HEALTH_BROKER_DOWN, "0222" },
		{ "offline=1,problem=2", NULL, HEALTH_PROBLEM, "0011" },
		{ NULL, "problem=2", HEALTH_PROBLEM, "0022" },
		{ NULL, "incomplete=2", HEALTH_INCOMPLETE, "0322" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct thresholds th = { 0 };
		struct err err = { 0 };
		char levels[5] = "";

		assert_true(
			!cases[i].warning || thresholds_parse(th.warning, cases[i].warning, &err));
		assert_true(!cases[i].critical ||
			thresholds_parse(th.critical, cases[i].critical, &err));
		for (size_t count = 0; count < 4; count++)
			levels[count] = (char)('0' + thresholds_level(&th, cases[i].kind, count));
		assert_string_equal(levels, cases[i].levels);
	}
}

static void a_malformed_threshold_is_refused(void **state)
{
	static const char *const texts[] = { "", "offline", "offline=", "offline=-1", "offline=1x",
		"offline=1,", "offline,problem=1", "offline=99999999999", "off=1", "stale=0",
		"stale=off", "offline=1 2" };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		struct thresholds th = { 0 };
		struct err err = { 0 };

		assert_false(thresholds_parse(th.warning, texts[i], &err));
	}
}

#define CLAIM(test) cmocka_unit_test_setup_teardown(test, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(a_critical_problem_of_unknown_age_is_not_healthy),
		CLAIM(few_replicas_are_minor_only_if_the_leader_is_known_to_cap_min_isr),
		CLAIM(a_plan_that_was_just_written_is_not_suspected),
		CLAIM(an_ignored_finding_does_not_hide_a_suspected_problem),
		CLAIM(an_unreadable_controller_is_not_counted_as_working),
		CLAIM(a_new_critical_problem_may_still_pass),
		CLAIM(registered_brokers_that_all_refuse_are_not_healthy),
		CLAIM(old_findings_decide_nothing),
		CLAIM(thresholds_set_the_level_from_a_count_on),
		CLAIM(a_malformed_threshold_is_refused),
	};

	return cmocka_run_group_tests_name("core/health", tests, NULL, NULL);
}
