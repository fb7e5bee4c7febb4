/* SPDX-License-Identifier: Apache-2.0 */
#include "core/settings/route.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/cluster.h"
#include "tests/lib/unit.h"

typedef bool reader(struct route *rt, const char *text, struct err *err);

static void assert_refused(reader *read, const char *text, const char *part)
{
	struct route route = { 0 };
	struct err err = { 0 };

	if (read(&route, text, &err) || !strstr(err.text, part) || strstr(err.text, "hunter2"))
		fail_msg("%s: %s", text, err.text);
	assert_int_equal(err.code, ERR_USAGE);
	route_fini(&route);
}

static void both_schemes_name_a_proxy(void **state)
{
	struct route route = { 0 };

	assert_false(route_is_set(&route) || route_is_set(NULL));
	assert_true(route_set_proxy(&route, "socks5://jump:1080", NULL));
	assert_string_equal(route_proxy(&route)->host, "jump");
	assert_true(route_set_proxy(&route, " SOCKS5H://[::1]:1081/", NULL));
	assert_string_equal(route_proxy(&route)->host, "::1");
	assert_int_equal(route_proxy(&route)->port, 1081);
}

static void a_bad_proxy_is_refused_without_its_password(void **state)
{
	assert_refused(route_set_proxy, "socks5://jump", "has no port; write socks5://HOST:PORT");
	assert_refused(route_set_proxy, "socks5://", "write socks5://HOST:PORT");
	assert_refused(route_set_proxy, "jump:1080", "only SOCKS5");
	assert_refused(route_set_proxy, "http://jump:3128", "only SOCKS5");
	assert_refused(route_set_proxy, "socks5://a:1,b:2", "nothing may follow the port");
	assert_refused(route_set_proxy, "socks5://a:1?password=hunter2", "nothing may follow");
	assert_refused(route_set_proxy, "socks5://me:hunter2@jump:1080", "Remove the user");
	assert_refused(route_set_proxy, "http://me:hunter2@jump", "Remove the user");
}

static void the_map_ignores_case_and_the_spelling_of_ipv6(void **state)
{
	struct route route = { 0 };

	assert_true(
		route_add_map(&route, "Kafka1:9092 = localhost:1, [fd00::1]:9092=[::1]:2,", NULL));
	assert_int_equal(route_find(&route, "KAFKA1", 9092)->port, 1);
	assert_int_equal(route_find(&route, "fd00:0:0:0:0:0:0:1", 9092)->port, 2);
	assert_null(route_find(&route, "kafka1", 9093));
	assert_null(route_find(&route, "localhost", 1));
	assert_true(route_is_local(&route, "localhost", 1));
	route_fini(&route);
}

static void a_bootstrap_name_may_share_the_port_of_a_broker(void **state)
{
	struct route route = { 0 };

	assert_true(route_add_map(&route, "kafka:9092=localhost:1,kafka1:9092=localhost:1", NULL));
	route_fini(&route);
}

static void an_earlier_source_overrides_a_later_one(void **state)
{
	struct route route = { 0 };

	assert_true(route_add_map(&route, "a:1=x:1", NULL));
	route_settle(&route);
	assert_true(route_add_map(&route, "a:1=x:2,b:1=x:3", NULL));
	assert_int_equal(route_find(&route, "a", 1)->port, 1);
	assert_int_equal(route_find(&route, "b", 1)->port, 3);
	route_fini(&route);
}

static void a_bad_map_is_refused(void **state)
{
	char long_name[400] = "";

	assert_refused(route_add_map, "9092:kafka1:9092", "is not ADVERTISED=LOCAL");
	assert_refused(route_add_map, "a:1=", "is not ADVERTISED=LOCAL");
	assert_refused(route_add_map, "a:1=b:2=c:3", "is not ADVERTISED=LOCAL");
	assert_refused(route_add_map, " , ", "no address");
	assert_refused(route_add_map, "a=b:2", "\"a\" has no port");
	assert_refused(route_add_map, "a:1=19092", "\"19092\" has no port");
	assert_refused(route_add_map, "a:1=b:70000", "is not a port");
	assert_refused(route_add_map, "SSL://a:1=b:2", "Remove \"SSL://\"");
	assert_refused(route_add_map, "a:1=::1:2", "in brackets");
	assert_refused(route_add_map, "a:1=b:2,A:1=b:3", "A:1 is mapped twice");
	memset(long_name, 'a', 300);
	assert_true(str_copy(long_name + 300, 100, ":1=b:2"));
	assert_refused(route_add_map, long_name, "has 300 bytes; the limit is 255");
}

static void assert_known(enum link_map map, bool writes, bool groups)
{
	struct broker broker = { .link = { .map = (uint8_t)map } }, *brokers[] = { &broker };
	const struct cluster cl = { .brokers = brokers, .n_brokers = 1 };
	struct appraisal ap = { .writes_known = true, .groups_known = true };

	map_doubt_appraisal(&cl, &ap);
	assert_true(ap.writes_known == writes && !ap.why_writes == writes);
	assert_true(ap.groups_known == groups && !ap.why_groups == groups);
	appraisal_fini(&ap);
}

static void a_broker_that_the_map_lacks_hides_its_groups(void **state)
{
	struct broker mapped = { .id = 1, .up = true, .link.map = LINK_MAP_RIGHT };
	struct broker lacking = { .id = 3, .up = true, .link = { LINK_FAILED, .step = STEP_NAME } };
	struct broker *brokers[] = { &mapped, &lacking };
	struct cluster cl = { .brokers = brokers, .n_brokers = 2, .n_links_up = 1 };
	struct appraisal ap = { .groups_known = true, .groups_seen = 1, .groups_total = 1 };
	struct arena *ar = arena_new(0);

	cl.broker_ids_fact.know = KNOW_PRESENT;
	map_doubt_appraisal(&cl, &ap);
	assert_string_equal(appraisal_groups_unknown(ar, &ap, 1),
		"The list of consumer groups may be incomplete, because the address map lacks "
		"broker 3. Other groups may have offsets on this topic.");
	appraisal_fini(&ap);
	arena_free(&ar);
}

static void no_writes_and_no_groups_count_only_behind_a_checked_map(void **state)
{
	assert_known(LINK_UNMAPPED, true, true);
	assert_known(LINK_MAP_RIGHT, true, true);
	assert_known(LINK_MAP_UNCHECKED, true, false);
	assert_known(LINK_MAP_PENDING, false, false);
	assert_known(LINK_MAP_UNREACHED, false, false);
	assert_known(LINK_MAP_WRONG, false, false);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(both_schemes_name_a_proxy),
		cmocka_unit_test(a_bad_proxy_is_refused_without_its_password),
		cmocka_unit_test(the_map_ignores_case_and_the_spelling_of_ipv6),
		cmocka_unit_test(a_bootstrap_name_may_share_the_port_of_a_broker),
		cmocka_unit_test(an_earlier_source_overrides_a_later_one),
		cmocka_unit_test(a_bad_map_is_refused),
		cmocka_unit_test(no_writes_and_no_groups_count_only_behind_a_checked_map),
		cmocka_unit_test(a_broker_that_the_map_lacks_hides_its_groups),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
