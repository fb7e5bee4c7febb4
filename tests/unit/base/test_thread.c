/* SPDX-License-Identifier: Apache-2.0 */
/* Who frees what when a thread ends, and which signals a thread receives. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <semaphore.h>
#include <signal.h>

#include "base/thread.h"
#include "tests/lib/unit.h"

static sem_t may_end, destroyed;

static void run_until_allowed(void *arg)
{
	sem_wait(&may_end);
}

static void destroy(void *arg)
{
	*(pthread_t *)arg = pthread_self();
	sem_post(&destroyed);
}

static struct thread *start(pthread_t *destroyer)
{
	sem_init(&may_end, 0, 0);
	sem_init(&destroyed, 0, 0);
	return thread_start(run_until_allowed, destroyer);
}

static void the_owner_destroys_the_data_of_a_thread_that_is_done(void **state)
{
	pthread_t destroyer;
	struct thread *th = start(&destroyer);

	assert_false(thread_is_done(th));
	sem_post(&may_end);
	assert_true(thread_wait(th, (mono_ms){ INT64_C(1000) * INT32_MAX }));
	thread_release(&th, destroy);
	assert_int_equal(sem_trywait(&destroyed), 0);
	assert_true(pthread_equal(destroyer, pthread_self()));
}

static void a_thread_that_is_released_early_destroys_its_data_at_its_end(void **state)
{
	pthread_t destroyer;
	struct thread *th = start(&destroyer);

	thread_release(&th, destroy);
	assert_null(th);
	assert_int_equal(sem_trywait(&destroyed), -1);
	sem_post(&may_end);
	sem_wait(&destroyed);
	assert_false(pthread_equal(destroyer, pthread_self()));
}

static void read_mask(void *arg)
{
	pthread_sigmask(SIG_SETMASK, NULL, arg);
}

static void a_thread_receives_crashes_and_leaves_other_signals_to_its_owner(void **state)
{
	sigset_t blocked;
	struct thread *th = thread_start(read_mask, &blocked);

	thread_join(&th);
	assert_true(sigismember(&blocked, SIGTERM));
	assert_false(sigismember(&blocked, SIGSEGV));
	read_mask(&blocked);
	assert_false(sigismember(&blocked, SIGTERM));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_owner_destroys_the_data_of_a_thread_that_is_done),
		cmocka_unit_test(a_thread_that_is_released_early_destroys_its_data_at_its_end),
		cmocka_unit_test(a_thread_receives_crashes_and_leaves_other_signals_to_its_owner),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
