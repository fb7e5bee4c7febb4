/* SPDX-License-Identifier: Apache-2.0 */
/* Leases between real processes. */
#include "io/files/lease.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "base/units.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"

static dur_ms clock_error;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names */
wall_ms __real_clock_wall(void);
wall_ms __wrap_clock_wall(void);

wall_ms __wrap_clock_wall(void)
{
	return (wall_ms){ __real_clock_wall().ms + clock_error };
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static bool can_take(bool expires_here)
{
	struct lease *lease = lease_take("lock", expires_here, NULL);
	bool is_taken = lease != NULL;

	lease_release(&lease);
	return is_taken;
}

/* Tries to take the lease when `start` closes, and stops. Then exits with 1 if it has the lease. */
static pid_t start_rival(const int *start)
{
	pid_t pid = fork();
	struct lease *lease;
	char byte;

	assert_true(pid >= 0);
	if (pid > 0)
		return pid;
	if (start != NULL && (close(start[1]) != 0 || read(start[0], &byte, 1) != 0))
		_exit(9);
	lease = lease_take("lock", false, NULL);
	raise(SIGSTOP);
	_exit(lease != NULL && (start != NULL || lease_renew(lease, NULL)));
}

static pid_t await_stop(pid_t pid)
{
	assert_int_equal(waitpid(pid, NULL, WUNTRACED), pid);
	return pid;
}

static int finish(pid_t pid)
{
	int status;

	kill(pid, SIGCONT);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return WEXITSTATUS(status);
}

static void a_live_process_on_this_host_keeps_its_lease_and_is_named(void **state)
{
	pid_t pid = await_stop(start_rival(NULL));
	char holder[LEASE_HOLDER_MAX], expected[32];

	scratch_age("lock", 3600);
	can_take(false);
	lease_holder("lock", holder);
	assert_int_equal(finish(pid), 1);
	str_printf(expected, sizeof(expected), "process %d on ", (int)pid);
	assert_true(str_starts(holder, expected));
}

static void a_killed_holder_frees_the_lease_while_it_is_still_a_zombie(void **state)
{
	pid_t pid = await_stop(start_rival(NULL));
	siginfo_t info;

	kill(pid, SIGKILL);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	assert_true(can_take(false));
	finish(pid);
}

static void a_stopped_process_notices_that_it_has_lost_the_lease(void **state)
{
	pid_t pid = await_stop(start_rival(NULL));

	scratch_age("lock", 62);
	can_take(true);
	assert_int_equal(finish(pid), 0);
}

static void a_lease_of_another_host_expires_after_a_minute(void **state)
{
	struct err err = { 0 };

	scratch_write("lock", "4711 999 ops-elsewhere\n");
	scratch_age("lock", 50);
	assert_null(lease_take("lock", false, &err));
	assert_string_equal(err.text, "process 4711 on ops-elsewhere");
	scratch_age("lock", 62);
	assert_true(can_take(false));
}

static bool can_take_with_clock_error(dur_ms error)
{
	bool is_taken;

	clock_error = error;
	is_taken = can_take(false);
	clock_error = 0;
	return is_taken;
}

static void a_wrong_local_clock_neither_shortens_nor_extends_a_lease(void **state)
{
	scratch_write("lock", "4711 999 ops-elsewhere\n");
	assert_false(can_take_with_clock_error(600000));
	scratch_age("lock", 62);
	assert_true(can_take_with_clock_error(-600000));
}

static void a_holder_that_is_suspended_or_does_not_renew_is_stalled(void **state)
{
	pid_t pid = await_stop(start_rival(NULL));
	char holder[LEASE_HOLDER_MAX];
	bool is_stalled = lease_holder("lock", holder);

	finish(pid);
	assert_true(is_stalled);
	scratch_write("lock", "4711 999 ops-elsewhere\n");
	assert_false(lease_holder("lock", holder));
	scratch_age("lock", 30);
	assert_true(lease_holder("lock", holder));
}

static void a_holder_that_has_lost_its_rights_to_the_lock_is_not_stalled(void **state)
{
	enum { NOBODY = 65534 };
	struct lease *lease = lease_take("lock", false, NULL);
	bool is_root = geteuid() == 0;
	char holder[LEASE_HOLDER_MAX];
	struct err err = { 0 };

	scratch_age("lock", 30);
	assert_int_equal(chmod("lock", 0444), 0);
	if (is_root && seteuid(NOBODY) != 0)
		skip();
	lease_renew(lease, &err);
	assert_int_equal(is_root ? seteuid(0) : 0, 0);
	bool is_stalled = lease_holder("lock", holder);

	lease_release(&lease);
	assert_string_equal(err.text, "can't renew lock: Permission denied");
	assert_false(is_stalled);
}

static void a_lock_that_is_a_link_to_another_file_is_refused(void **state)
{
	scratch_write("notes", "mine");
	assert_int_equal(link("notes", "lock"), 0);
	assert_false(can_take(false));
}

static void only_the_holder_can_renew_or_release(void **state)
{
	struct lease *first = lease_take("lock", true, NULL), *second;

	scratch_age("lock", 62);
	assert_true(lease_renew(first, NULL));
	assert_false(can_take(true));
	scratch_age("lock", 62);
	second = lease_take("lock", true, NULL);
	assert_false(lease_renew(first, NULL));
	lease_release(&first);
	assert_true(lease_renew(second, NULL));
	lease_release(&second);
}

static void exactly_one_of_many_processes_takes_over(void **state)
{
	for (int round = 0; round < 10; round++) {
		int start[2], winners = 0;
		pid_t pids[6];

		scratch_write("lock", round % 2 ? "4711 999 ops-elsewhere\n" : "damaged");
		scratch_age("lock", 62);
		assert_int_equal(pipe(start), 0);
		for (size_t i = 0; i < 6; i++)
			pids[i] = start_rival(start);
		close(start[0]);
		close(start[1]);
		for (size_t i = 0; i < 6; i++)
			await_stop(pids[i]);
		for (size_t i = 0; i < 6; i++)
			winners += finish(pids[i]);
		assert_int_equal(winners, 1);
	}
}

static void a_suspended_holder_loses_its_lease_to_one_of_two_takers(void **state)
{
	pid_t pid = await_stop(start_rival(NULL));
	long token = lease_token_at("lock");
	struct err err = { 0 };

	assert_false(lease_is_lost("lock", token));
	struct lease *lease = lease_take_from("lock", token, NULL);

	assert_null(lease_take_from("lock", token, &err));
	assert_int_equal(err.code, ERR_REFUSED);
	assert_true(lease_is_lost("lock", token));
	assert_int_equal(finish(pid), 0);
	assert_true(lease_renew(lease, NULL));
	lease_release(&lease);
}

static void a_holder_from_before_version_2_offers_no_takeover(void **state)
{
	scratch_write("lock", "4711 999 ops-elsewhere\n");
	assert_int_equal(lease_token_at("lock"), 0);
	scratch_write("lock", "4711 999 ops-elsewhere\n2");
	assert_int_equal(lease_token_at("lock"), 999);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, scratch_enter, scratch_leave)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_live_process_on_this_host_keeps_its_lease_and_is_named),
		TEST(a_killed_holder_frees_the_lease_while_it_is_still_a_zombie),
		TEST(a_stopped_process_notices_that_it_has_lost_the_lease),
		TEST(a_lease_of_another_host_expires_after_a_minute),
		TEST(a_wrong_local_clock_neither_shortens_nor_extends_a_lease),
		TEST(a_holder_that_is_suspended_or_does_not_renew_is_stalled),
		TEST(a_holder_that_has_lost_its_rights_to_the_lock_is_not_stalled),
		TEST(a_lock_that_is_a_link_to_another_file_is_refused),
		TEST(only_the_holder_can_renew_or_release),
		TEST(exactly_one_of_many_processes_takes_over),
		TEST(a_suspended_holder_loses_its_lease_to_one_of_two_takers),
		TEST(a_holder_from_before_version_2_offers_no_takeover),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
