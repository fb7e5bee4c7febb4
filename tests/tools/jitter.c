/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A library for LD_PRELOAD that makes rare thread orders common. A thread pauses at random after
 * the calls through which threads and processes hand over work.
 *
 *   JITTER_MS    the longest pause (default: 5)
 *   JITTER_ONLY  a function's name: pause only after that function, but always, and for JITTER_MS
 *   JITTER_STEP  a symbolic link whose target is a number: the wall clock is so many seconds ahead
 *   JITTER_LEAP  the same for the monotonic clock
 */
#include <dlfcn.h>
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { PAUSE_ONE_IN = 4 };

static long longest_us = 5000;
static const char *only, *step, *leap;

__attribute__((constructor)) static void read_environment(void)
{
	const char *ms = getenv("JITTER_MS");

	if (ms)
		longest_us = strtol(ms, NULL, 10) * 1000;
	only = getenv("JITTER_ONLY");
	step = getenv("JITTER_STEP");
	leap = getenv("JITTER_LEAP");
}

static long pause_us(const char *function)
{
	unsigned dice = 0;

	if (only)
		return strcmp(function, only) == 0 ? longest_us : 0;
	if (strcmp(function, "clock_gettime") == 0) /* too frequent for random pauses */
		return 0;
	if (getrandom(&dice, sizeof(dice), 0) < 0 || dice % PAUSE_ONE_IN != 0)
		return 0;
	return dice / PAUSE_ONE_IN % (longest_us + 1);
}

static void pause_after(const char *function)
{
	int saved = errno;
	long us = pause_us(function);

	if (us > 0)
		nanosleep(&(struct timespec){ us / 1000000, us % 1000000 * 1000 }, NULL);
	errno = saved;
}

#define WITH_PAUSE(type, name, parameters, arguments) \
	__attribute__((visibility("default"))) type name parameters \
	{ \
		union { \
			void *symbol; \
			type(*call) parameters; \
		} next = { dlsym(RTLD_NEXT, #name) }; \
		type result = next.call arguments; \
\
		pause_after(#name); \
		return result; \
	}

WITH_PAUSE(ssize_t, write, (int fd, const void *buf, size_t n), (fd, buf, n))
WITH_PAUSE(ssize_t, send, (int fd, const void *buf, size_t n, int flags), (fd, buf, n, flags))
WITH_PAUSE(ssize_t, recv, (int fd, void *buf, size_t n, int flags), (fd, buf, n, flags))
WITH_PAUSE(int, poll, (struct pollfd * fds, nfds_t nfds, int timeout), (fds, nfds, timeout))
WITH_PAUSE(int, close, (int fd), (fd))
WITH_PAUSE(int, pthread_cond_signal, (pthread_cond_t * cond), (cond))
WITH_PAUSE(int, pthread_cond_broadcast, (pthread_cond_t * cond), (cond))

/* A numeric address needs no name server. */
__attribute__((visibility("default"))) int getaddrinfo(
	const char *name, const char *service, const struct addrinfo *req, struct addrinfo **pai)
{
	union {
		void *symbol;
		typeof(getaddrinfo) *call;
	} next = { dlsym(RTLD_NEXT, "getaddrinfo") };
	int result = next.call(name, service, req, pai);

	if (!req || !(req->ai_flags & AI_NUMERICHOST))
		pause_after("getaddrinfo");
	return result;
}

/* The sanitizer's free() reads the clock and dlsym() frees, so this goes straight to the kernel. */
__attribute__((visibility("default"))) int clock_gettime(clockid_t clock_id, struct timespec *tp)
{
	int result = (int)syscall(SYS_clock_gettime, clock_id, tp);
	const char *link = clock_id == CLOCK_REALTIME ? step : leap;
	char seconds[32] = "";

	if (link && readlink(link, seconds, sizeof(seconds) - 1) > 0)
		tp->tv_sec += strtol(seconds, NULL, 10);
	pause_after("clock_gettime");
	return result;
}

/* Pauses without the lock, like a thread that the scheduler wakes late. */
__attribute__((visibility("default"))) int pthread_cond_wait(
	pthread_cond_t *cond, pthread_mutex_t *mutex)
{
	union {
		void *symbol;
		int (*call)(pthread_cond_t *, pthread_mutex_t *);
	} next = { dlsym(RTLD_NEXT, "pthread_cond_wait") };
	int result = next.call(cond, mutex);

	pthread_mutex_unlock(mutex);
	pause_after("pthread_cond_wait");
	pthread_mutex_lock(mutex);
	return result;
}
