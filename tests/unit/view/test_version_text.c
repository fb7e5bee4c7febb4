/* SPDX-License-Identifier: Apache-2.0 */
/* The version of a cluster in one short text. */
#include "view/text/version_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/mem.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static struct fixture *fx;
static struct arena *ar;

static int begin(void **unused)
{
	fx = fixture_new();
	fixture_load_text(fx,
		"/brokers/ids/1\t{\"version\":1,\"host\":\"k1\",\"port\":9092}\n"
		"/brokers/ids/2\t{\"version\":1,\"host\":\"k2\",\"port\":9092}\n");
	ar = arena_new(0);
	return 0;
}

static int end(void **unused)
{
	arena_free(&ar);
	fixture_free(&fx);
	return 0;
}

static const char *text_after(int32_t broker, struct link_info link)
{
	link.state = LINK_UP;
	model_apply(fx->md, event_link(broker, &link, (mono_ms){ ++fx->at }, fixture_now(fx)));
	return cluster_version_text(fixture_cluster(fx), ar);
}

static struct link_info on_kraft(int version, enum release_match match)
{
	return (struct link_info){
		.least_version = version, .release_match = match, .is_kraft = true
	};
}

static void mixed_brokers_give_the_oldest_and_the_newest_version(void **unused)
{
	assert_null(cluster_version_text(fixture_cluster(fx), ar));
	assert_string_equal(text_after(1, on_kraft(401, RELEASE_EXACT)), "4.1");
	assert_string_equal(text_after(2, on_kraft(400, RELEASE_EXACT)), "4.0 > 4.1");
	assert_string_equal(text_after(2, on_kraft(404, RELEASE_BEYOND)), "4.1 > 4.4 or later");
	assert_string_equal(text_after(1, on_kraft(404, RELEASE_BEYOND)), "4.4 or later");
}

/* Those are the links of an old recording. */
static void a_lower_bound_is_exact_only_for_the_last_release_with_zookeeper(void **unused)
{
	assert_string_equal(text_after(1, on_kraft(309, RELEASE_AT_LEAST)), "3.9 or later");
	assert_string_equal(
		text_after(1, (struct link_info){ .least_version = 307 }), "3.7 or later ZK");
	assert_string_equal(text_after(1, (struct link_info){ .least_version = 309 }), "3.9 ZK");
}

static void another_server_has_no_version(void **unused)
{
	struct link_info link = { .least_version = 400, .is_other_server = true };

	assert_string_equal(text_after(1, link), "not Apache Kafka");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(mixed_brokers_give_the_oldest_and_the_newest_version),
		TEST(a_lower_bound_is_exact_only_for_the_last_release_with_zookeeper),
		TEST(another_server_has_no_version),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
