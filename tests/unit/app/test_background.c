/* SPDX-License-Identifier: Apache-2.0 */
/* Work in the background never makes its caller wait. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <signal.h>
#include <unistd.h>

#include "app/background.h"
#include "tests/lib/unit.h"

static void write_blanks(const void *n, struct strbuf *out)
{
	strbuf_printf(out, "%*s", *(const int *)n, "");
}

static void the_output_is_whole_and_of_the_moment_of_the_start(void **state)
{
	int n = 1000000;
	struct background *bg = background_start(write_blanks, &n);

	n = 1;
	assert_int_equal(background_wait(bg)->len, 1000000);
	assert_true(background_is_done(bg));
	background_free(&bg);
}

static void never_end(const void *ctx, struct strbuf *out)
{
	pause();
}

static void die(const void *ctx, struct strbuf *out)
{
	kill(getpid(), SIGKILL);
}

static void endless_work_can_be_ended(void **state)
{
	struct background *bg = background_start(never_end, NULL);

	assert_false(background_is_done(bg));
	background_free(&bg);
}

static void a_killed_child_has_no_output(void **state)
{
	struct background *bg = background_start(die, NULL);

	assert_null(background_wait(bg));
	background_free(&bg);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_output_is_whole_and_of_the_moment_of_the_start),
		cmocka_unit_test(endless_work_can_be_ended),
		cmocka_unit_test(a_killed_child_has_no_output),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
