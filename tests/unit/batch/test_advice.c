/* SPDX-License-Identifier: Apache-2.0 */
/* The advice of kafops info about addresses that no test may connect to. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "base/err.h"
#include "core/settings/client_config.h"
#include "src/batch/diagnosis/diagnosis_parts.h"
#include "tests/lib/unit.h"

/* The bootstrap server works, and two brokers at these hosts stop at TCP with this error. */
static bool advises_on(
	const char *error, unsigned causes, const char *first, const char *second, const char *text)
{
	static const struct client_config config;
	static const struct options opt;
	static const struct cluster cl = { .n_brokers = 2 };
	static const struct broker brokers[] = { { .id = 1 }, { .id = 2 } };
	struct batch_job job = { .opt = &opt };
	struct server servers[3] = { { .address = "entry:9092", .step = STEP_DONE } };
	struct diagnosis dg = { &job, &cl, &config, .route = &opt.route, .ar = arena_new(0),
		.servers = servers, .n_servers = 3, .n_brokers = 2, .entry = servers };
	bool is_said;

	for (size_t i = 0; i < 2; i++) {
		struct server *sv = &servers[i + 1];

		*sv = (struct server){ &brokers[i], .at.port = 9092, .step = STEP_TCP,
			.error = error, .causes = causes };
		str_printf(sv->at.host, sizeof(sv->at.host), "%s", i ? second : first);
		sv->address = diagnosis_address(&dg, &sv->at);
	}
	strbuf_init(&dg.text);
	advice_put(&dg);
	is_said = strstr(dg.text.s, text) != NULL;
	strbuf_fini(&dg.text);
	arena_free(&dg.ar);
	return is_said;
}

static bool advises(const char *first, const char *second, const char *text)
{
	return advises_on("timed out", BECAUSE_TIME_LIMIT, first, second, text);
}

static void a_reworded_error_keeps_its_advice(void **state)
{
	assert_true(advises_on("too slow", BECAUSE_TIME_LIMIT, "a", "b", "--timeout 30s"));
	assert_true(advises_on("it hung up", BECAUSE_TUNNEL_CLOSED, "a", "b", "security.protocol"));
}

static void words_without_a_cause_give_no_advice(void **state)
{
	assert_false(advises_on("timed out", 0, "a", "b", "--timeout 30s"));
	assert_false(advises_on("the tunnel closed", 0, "a", "b", "security.protocol"));
}

static void private_addresses_are_called_private(void **state)
{
	assert_true(advises("10.0.0.1", "10.0.0.2", "private"));
	assert_true(advises("172.31.0.1", "172.31.0.2", "private"));
	assert_true(advises("fd00::1", "fd00::2", "private"));
	assert_false(advises("172.32.0.1", "172.32.0.2", "private"));
	assert_false(advises("10.example", "11.example", "private"));
}

static void brokers_with_one_address_get_no_tunnel(void **state)
{
	assert_true(advises("10.0.0.1", "10.0.0.2", "-L 19002:10.0.0.2:9092 JUMP"));
	assert_false(advises("localhost", "localhost", "ssh"));
}

static void a_host_name_stays_one_word_of_the_shell(void **state)
{
	assert_true(advises("a;b", "$(c)", "-L '19001:a;b:9092' -L '19002:$(c):9092'"));
	assert_false(advises("a\033[2J", "b", "\033"));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_reworded_error_keeps_its_advice),
		cmocka_unit_test(words_without_a_cause_give_no_advice),
		cmocka_unit_test(private_addresses_are_called_private),
		cmocka_unit_test(brokers_with_one_address_get_no_tunnel),
		cmocka_unit_test(a_host_name_stays_one_word_of_the_shell),
	};

	return cmocka_run_group_tests_name("batch/advice", tests, NULL, NULL);
}
