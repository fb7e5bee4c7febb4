/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A thread with one owner, who either joins it or releases it.
 * The thread receives only the signals of its own crash. The UI thread handles all others.
 */
#ifndef BASE_THREAD_H
#define BASE_THREAD_H

#include <pthread.h>

#include "base/units.h"

struct thread;

/* Calls run(arg) in a new thread. Returns NULL and sets errno if the thread can't start. */
struct thread *thread_start(void (*run)(void *arg), void *arg);
/* Starts a thread and releases it at once. Returns false and sets errno if it can't start. */
bool thread_start_released(void (*run)(void *arg), void *arg);

bool thread_is_done(struct thread *th);
/* Waits until `run` has returned (true) or the deadline has passed (false). */
bool thread_wait(struct thread *th, mono_ms deadline);
/* Waits until `run` has returned, and frees the thread. */
void thread_join(struct thread **pp);
/*
 * Gives the thread up without waiting for `run`. destroy(arg), unless NULL, is called once:
 * here if `run` has returned, otherwise in the thread when `run` returns.
 */
void thread_release(struct thread **pp, void (*destroy)(void *arg));

/* A condition variable on the monotonic clock. The wait returns false at the deadline. */
void thread_cond_init(pthread_cond_t *cond);
bool thread_cond_wait(pthread_cond_t *cond, pthread_mutex_t *lock, mono_ms deadline);

#endif
