/* SPDX-License-Identifier: Apache-2.0 */
/* The findings and the transitions of an upgrade. */
#include "core/cluster/releases.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/health/report.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static const char two_brokers[] =
	"/brokers/ids/1\t{\"version\":1,\"host\":\"k1\",\"port\":9092}\n"
	"/brokers/ids/2\t{\"version\":1,\"host\":\"k2\",\"port\":9092}\n"
	"/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n"
	"/controller_epoch\t5\n"
	"/brokers/topics/a\t{\"version\":1,\"partitions\":{\"0\":[1,2]}}\n"
	"/brokers/topics/a/partitions/0/state\t"
	"{\"controller_epoch\":5,\"leader\":1,\"version\":1,\"leader_epoch\":0,\"isr\":[1,2]}\n"
	"/admin/delete_topics\t\n";

static struct fixture *fx;
static struct arena *ar;
static uint64_t position;

static int begin(void **unused)
{
	fx = fixture_new();
	fixture_load_text(fx, two_brokers);
	ar = arena_new(0);
	position = fixture_cluster(fx)->transitions.end;
	return 0;
}

static int end(void **unused)
{
	arena_free(&ar);
	fixture_free(&fx);
	return 0;
}

static void link_is(int32_t broker, struct link_info link)
{
	fx->at += 10;
	model_apply(fx->md, event_link(broker, &link, (mono_ms){ fx->at }, fixture_now(fx)));
}

static void runs(int32_t broker, int version, enum release_match match)
{
	link_is(broker,
		(struct link_info){
			.state = LINK_UP, .least_version = version, .release_match = match });
}

static void speaks(int32_t broker, const char *protocol)
{
	fixture_said(
		fx, arena_printf(ar, "settings %d " PROTOCOL_SETTING "=%s\n", broker, protocol));
}

static void both_run(int version, const char *protocol)
{
	for (int32_t broker = 1; broker <= 2; broker++) {
		runs(broker, version, RELEASE_EXACT);
		speaks(broker, protocol);
	}
}

static void reports(int64_t offset, int metadata, int share)
{
	struct event *ev =
		event_of_broker(EV_APPLIED, 1, NULL, (mono_ms){ ++fx->at }, fixture_now(fx));

	ev->u.number = offset;
	ev->features = mem_zalloc(sizeof(*ev->features));
	ev->features->epoch = offset;
	features_need(ev->features, METADATA_FEATURE)->finalized = (int16_t)metadata;
	if (share > 0)
		features_need(ev->features, "share.version")->finalized = (int16_t)share;
	model_apply(fx->md, ev);
}

/* The text, "none" or "undecided". */
static const char *finding(enum health_kind kind)
{
	struct health_report report =
		health_report_of(&(struct health_input){ .cl = fixture_cluster(fx) }, ar);

	if (report.of[kind].text) {
		assert_int_equal(report.headline, HEADLINE_HEALTHY);
		return report.of[kind].text;
	}
	return report.of[kind].is_undecided ? "undecided" : "none";
}

static const char *news(void)
{
	const struct transition *tr;
	SCOPED_STRBUF(text);

	while ((tr = transitions_next(&fixture_cluster(fx)->transitions, &position)))
		if (tr->kind == TRANSITION_RELEASE || tr->kind == TRANSITION_FEATURE)
			strbuf_printf(&text, "%d %s %s>%s;", tr->broker,
				tr->name ? tr->name : "release", tr->before.text, tr->after.text);
	return strbuf_to_arena(&text, ar);
}

static void a_new_cluster_has_no_finding_and_no_event(void **unused)
{
	assert_string_equal(finding(HEALTH_VERSIONS_DIFFER), "undecided");
	both_run(KAFKA_VERSION(2, 8), "2.8-IV1");
	assert_string_equal(finding(HEALTH_VERSIONS_DIFFER), "none");
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "none");
	assert_string_equal(news(), "");
}

static void an_upgrade_is_mixed_and_then_not_finalized(void **unused)
{
	both_run(KAFKA_VERSION(2, 8), "2.8-IV1");
	runs(1, KAFKA_VERSION(3, 9), RELEASE_EXACT);
	speaks(1, "2.8-IV1");
	assert_string_equal(finding(HEALTH_VERSIONS_DIFFER), "broker 2 not upgraded to Kafka 3.9");
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "none");
	both_run(KAFKA_VERSION(3, 9), "2.8-IV1");
	assert_string_equal(finding(HEALTH_VERSIONS_DIFFER), "none");
	assert_string_equal(finding(HEALTH_NOT_FINALIZED),
		"upgrade to 3.9 not finalized: inter.broker.protocol.version is 2.8-IV1");
	assert_string_equal(news(), "1 release 2.8>3.9;2 release 2.8>3.9;");
	speaks(1, "3.9");
	assert_string_equal(news(), "1 inter.broker.protocol.version 2.8-IV1>3.9;");
	speaks(1, "3.9-IV0");
	assert_string_equal(news(), "");
	speaks(2, "3.9");
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "none");
}

static void settings_of_the_former_release_prove_nothing(void **unused)
{
	both_run(KAFKA_VERSION(2, 8), "2.8-IV1");
	runs(1, KAFKA_VERSION(3, 9), RELEASE_EXACT);
	speaks(1, "3.9-IV0");
	runs(2, KAFKA_VERSION(3, 9), RELEASE_EXACT);
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "undecided");
}

static void a_broker_that_is_unreachable_or_down_may_hold_the_upgrade_back(void **unused)
{
	both_run(KAFKA_VERSION(3, 9), "2.8");
	link_is(2, (struct link_info){ .state = LINK_FAILED });
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "undecided");
	both_run(KAFKA_VERSION(3, 9), "2.8");
	fixture_children(fx, "/brokers/ids", (const char *[]){ "1", NULL });
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "undecided");
	assert_string_equal(news(), "");
}

static void a_lower_bound_is_older_than_no_release(void **unused)
{
	runs(1, KAFKA_VERSION(2, 7), RELEASE_AT_LEAST);
	runs(2, KAFKA_VERSION(3, 5), RELEASE_EXACT);
	speaks(1, "2.8");
	speaks(2, "2.8");
	assert_string_equal(
		release_name(cluster_releases(fixture_cluster(fx)).oldest, ar), "2.8 or later");
	assert_string_equal(finding(HEALTH_VERSIONS_DIFFER), "none");
	assert_string_equal(finding(HEALTH_NOT_FINALIZED), "undecided");
}

static void the_newest_known_release_is_older_than_an_unknown_one(void **unused)
{
	runs(1, KAFKA_NEWEST, RELEASE_BEYOND);
	runs(2, KAFKA_NEWEST, RELEASE_EXACT);
	assert_string_equal(
		finding(HEALTH_VERSIONS_DIFFER), "broker 2 not upgraded to Kafka 4.4 or later");
}

static void a_cache_that_lags_changes_no_level(void **unused)
{
	reports(100, 25, 0);
	assert_string_equal(news(), "");
	reports(110, 27, 1);
	assert_string_equal(news(), "-1 metadata.version 4.0-IV3>4.1-IV1;-1 share.version 0>1;");
	reports(105, 25, 0);
	reports(111, 0, 0);
	assert_string_equal(news(), "");
	reports(112, 40, 0);
	assert_string_equal(news(), "-1 metadata.version 4.1-IV1>level 40;-1 share.version 1>0;");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_new_cluster_has_no_finding_and_no_event),
		TEST(an_upgrade_is_mixed_and_then_not_finalized),
		TEST(settings_of_the_former_release_prove_nothing),
		TEST(a_broker_that_is_unreachable_or_down_may_hold_the_upgrade_back),
		TEST(a_lower_bound_is_older_than_no_release),
		TEST(the_newest_known_release_is_older_than_an_unknown_one),
		TEST(a_cache_that_lags_changes_no_level),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
