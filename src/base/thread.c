/* SPDX-License-Identifier: Apache-2.0 */
/* Owned threads on top of POSIX threads. */
#include "base/thread.h"

#include <errno.h>
#include <signal.h>
#include <time.h>

#include "base/mem.h"

struct thread {
	pthread_t id;
	void (*run)(void *arg);
	void *arg;
	pthread_mutex_t lock; /* guards the fields below */
	pthread_cond_t done;
	bool is_done, is_released;
	void (*destroy)(void *arg);
};

static void thread_free(struct thread *th)
{
	if (th->destroy != NULL)
		th->destroy(th->arg);
	pthread_cond_destroy(&th->done);
	pthread_mutex_destroy(&th->lock);
	mem_free(&th);
}

static void *thread_main(void *arg)
{
	struct thread *th = arg;
	bool is_released;

	th->run(th->arg);
	pthread_mutex_lock(&th->lock);
	th->is_done = true;
	is_released = th->is_released;
	pthread_cond_signal(&th->done);
	pthread_mutex_unlock(&th->lock);
	if (is_released)
		thread_free(th);
	return NULL;
}

struct thread *thread_start(void (*run)(void *arg), void *arg)
{
	/* A blocked crash signal would end the program before the terminal is restored. */
	static const int crashes[] = { SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGTRAP, SIGSYS };
	struct thread *th = mem_alloc(sizeof(*th));
	sigset_t blocked, before;
	int error;

	*th = (struct thread){ .run = run, .arg = arg };
	pthread_mutex_init(&th->lock, NULL);
	thread_cond_init(&th->done);
	sigfillset(&blocked);
	for (size_t i = 0; i < sizeof(crashes) / sizeof(*crashes); i++)
		sigdelset(&blocked, crashes[i]);
	pthread_sigmask(SIG_SETMASK, &blocked, &before);
	error = pthread_create(&th->id, NULL, thread_main, th);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (error == 0)
		return th;
	thread_free(th);
	errno = error;
	return NULL;
}

bool thread_start_released(void (*run)(void *arg), void *arg)
{
	struct thread *th = thread_start(run, arg);

	if (th == NULL)
		return false;
	thread_release(&th, NULL);
	return true;
}

bool thread_is_done(struct thread *th)
{
	return thread_wait(th, (mono_ms){ 0 });
}

bool thread_wait(struct thread *th, mono_ms deadline)
{
	bool is_done;

	pthread_mutex_lock(&th->lock);
	while (!th->is_done && thread_cond_wait(&th->done, &th->lock, deadline))
		continue;
	is_done = th->is_done;
	pthread_mutex_unlock(&th->lock);
	return is_done;
}

void thread_join(struct thread **pp)
{
	struct thread *th = *pp;

	*pp = NULL;
	pthread_join(th->id, NULL);
	thread_free(th);
}

void thread_release(struct thread **pp, void (*destroy)(void *arg))
{
	struct thread *th = *pp;
	bool is_done;

	*pp = NULL; /* first, because `destroy` may free the memory of *pp */
	pthread_mutex_lock(&th->lock);
	th->destroy = destroy;
	th->is_released = true;
	is_done = th->is_done;
	if (!is_done)
		pthread_detach(th->id);
	pthread_mutex_unlock(&th->lock);
	if (is_done)
		thread_join(&th);
}

void thread_cond_init(pthread_cond_t *cond)
{
	pthread_condattr_t attr;

	pthread_condattr_init(&attr);
	pthread_condattr_setclock(&attr, CLOCK_MONOTONIC);
	pthread_cond_init(cond, &attr);
	pthread_condattr_destroy(&attr);
}

bool thread_cond_wait(pthread_cond_t *cond, pthread_mutex_t *lock, mono_ms deadline)
{
	struct timespec until = { deadline.ms / 1000, deadline.ms % 1000 * 1000000 };

	return pthread_cond_timedwait(cond, lock, &until) == 0;
}
