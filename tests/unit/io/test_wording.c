/* SPDX-License-Identifier: Apache-2.0 */
/* The errors of released traces get their causes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "src/io/files/wording.h"
#include "tests/lib/unit.h"

static enum conn_cause cause_of(const char *error)
{
	struct conn_info conn = { 0 };

	str_printf(conn.error, sizeof(conn.error), "%s", error);
	wording_explain_conn(&conn);
	return conn.cause;
}

static struct link_info link_of(enum link_map map, const char *error)
{
	struct link_info link = { .map = (uint8_t)map };

	str_printf(link.error, sizeof(link.error), "%s", error);
	wording_explain_link(&link);
	return link;
}

static void the_error_of_an_old_recording_gets_the_same_advice(void **state)
{
	assert_int_equal(cause_of("is not a ZooKeeper server"), CONN_CAUSE_OTHER_SERVICE);
	assert_int_equal(cause_of("answers, but not as ZooKeeper does"), CONN_CAUSE_OTHER_SERVICE);
	assert_int_equal(cause_of("refuses the credentials of --zk-auth"), CONN_CAUSE_OTHER);
	assert_int_equal(cause_of("name does not resolve"), CONN_CAUSE_NAME);
	assert_int_equal(cause_of("refused; next try in 4 s"), CONN_CAUSE_REFUSED);
}

static void a_recorded_link_error_is_split_after_its_address(void **state)
{
	struct link_info direct = link_of(LINK_UNMAPPED, "k:1: no way via this port");
	struct link_info tunnel = link_of(LINK_MAP_RIGHT, "k:1 via l:2: closed");
	struct link_info wrong = link_of(LINK_MAP_WRONG, "k:1=l:2 leads to broker 3");

	assert_string_equal(direct.error + direct.reason_at, "no way via this port");
	assert_false(direct.has_via);
	assert_string_equal(tunnel.error + tunnel.reason_at, "closed");
	assert_true(tunnel.has_via);
	assert_string_equal(wrong.error + wrong.reason_at, "l:2 leads to broker 3");
}

static void the_recorded_refusal_of_another_link_stays_whole(void **state)
{
	struct link_info held = link_of(LINK_UNMAPPED, "broker 2: k:1: refused. Next login in 5m");

	assert_int_equal(held.reason_at, 0);
	assert_int_equal(held.causes, BECAUSE_LOGIN_PAUSED);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_error_of_an_old_recording_gets_the_same_advice),
		cmocka_unit_test(a_recorded_link_error_is_split_after_its_address),
		cmocka_unit_test(the_recorded_refusal_of_another_link_stays_whole),
	};

	return cmocka_run_group_tests_name("io/wording", tests, NULL, NULL);
}
