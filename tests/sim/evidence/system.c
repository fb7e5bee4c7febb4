/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Replaces the threads, clocks, waits and random numbers of the C library while a history runs.
 * The linker sends each call of NAME to __wrap_NAME (tests/sim/local.mk). A thread is a task with
 * a stack of its own, which runs until it waits. Time passes only while all tasks wait.
 */
#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "evidence.h"
#include "wrap.h"

enum {
	STACK_BYTES = 1024 * 1024,
	GUARD_BYTES = 64 * 1024,
	FIRST_FD = 1 << 20,
	POLLS_PER_MS = 20, /* then a loop that doesn't wait has used a millisecond */
	LONGEST_SPIN_MS = 500,
	LONGEST_HISTORY_MS = 3600 * 1000
};

struct task {
	struct watcher *watcher;
	void (*run)(void *arg);
	void *(*run_thread)(void *arg);
	void *arg;
	char *stack;
	jmp_buf place;
	bool has_begun, is_done;
	int64_t due;
	const void *awaited; /* a condition variable, or a task */
	int64_t polled;      /* the time of its last poll */
	int n_polls;         /* at that time */
	int64_t spun;        /* milliseconds without a wait */
};

static struct {
	struct history *history;
	struct task *running; /* NULL: the loop of system_run */
	jmp_buf loop;
	const void *loop_stack;
	size_t loop_stack_bytes;
	struct task **live, **done;
	size_t n_live, n_done, cap_done;
	char **stacks; /* unused */
	size_t n_stacks, cap_stacks;
	struct descriptor **descriptors;
	size_t n_descriptors, cap_descriptors;
} os;

static int64_t now(void)
{
	return os.history->sim->now;
}

/* ---- tasks ---- */

/* swapcontext costs a system call. With _FORTIFY_SOURCE, _longjmp refuses another stack. */
extern void jump(jmp_buf place, int value) __asm__("_longjmp") __attribute__((noreturn));

/* AddressSanitizer must know each change of the stack. Without it, both are NULL. */
extern void __sanitizer_start_switch_fiber(void **saved, const void *stack, size_t bytes)
	__attribute__((weak));
extern void __sanitizer_finish_switch_fiber(void *saved, const void **stack, size_t *bytes)
	__attribute__((weak));

static void leave_stack(void **saved, const void *next, size_t bytes)
{
	if (__sanitizer_start_switch_fiber)
		__sanitizer_start_switch_fiber(saved, next, bytes);
}

static void enter_stack(void *saved, const void **last, size_t *bytes)
{
	if (__sanitizer_finish_switch_fiber)
		__sanitizer_finish_switch_fiber(saved, last, bytes);
}

static void wake_waiters(const void *awaited)
{
	for (size_t i = 0; i < os.n_live; i++)
		if (os.live[i]->awaited == awaited)
			task_wake(os.live[i]);
}

static void task_main(void)
{
	struct task *task = os.running;

	enter_stack(NULL, &os.loop_stack, &os.loop_stack_bytes);
	if (task->run)
		task->run(task->arg);
	else
		task->run_thread(task->arg);
	task->is_done = true;
	wake_waiters(task);
	leave_stack(NULL, os.loop_stack, os.loop_stack_bytes);
	jump(os.loop, 1);
}

static char *take_stack(void)
{
	if (os.n_stacks > 0)
		return os.stacks[--os.n_stacks];
	char *start = mmap(NULL, GUARD_BYTES + STACK_BYTES, PROT_READ | PROT_WRITE,
		MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (start == MAP_FAILED || mprotect(start, GUARD_BYTES, PROT_NONE) != 0)
		abort();
	return start + GUARD_BYTES;
}

static void begin(struct task *task)
{
	static ucontext_t context;

	task->has_begun = true;
	getcontext(&context);
	context.uc_stack = (stack_t){ .ss_sp = task->stack, .ss_size = STACK_BYTES };
	makecontext(&context, task_main, 0);
	setcontext(&context);
}

static void resume(struct task *task)
{
	static void *saved;

	os.running = task;
	if (_setjmp(os.loop) == 0) {
		leave_stack(&saved, os.running->stack, STACK_BYTES);
		if (!os.running->has_begun)
			begin(os.running);
		jump(os.running->place, 1);
	}
	enter_stack(saved, NULL, NULL);
	os.running = NULL;
}

static void wait_until(int64_t due, const void *awaited)
{
	void *saved = NULL;

	os.running->due = due;
	os.running->awaited = awaited;
	if (_setjmp(os.running->place) == 0) {
		leave_stack(&saved, os.loop_stack, os.loop_stack_bytes);
		jump(os.loop, 1);
	}
	enter_stack(saved, NULL, NULL);
}

struct task *task_start(struct watcher *watcher, void (*run)(void *arg), void *arg)
{
	struct task *task = mem_alloc(sizeof(*task));

	*task = (struct task){
		.watcher = watcher, .run = run, .arg = arg, .stack = take_stack(), .due = now()
	};
	array_insert(os.live, os.n_live, os.n_live);
	os.live[os.n_live - 1] = task;
	return task;
}

bool task_is_done(const struct task *task)
{
	return task->is_done;
}

void task_sleep(int64_t ms)
{
	wait_until(now() + ms, NULL);
}

void task_wake(struct task *task)
{
	task->due = MIN(task->due, now());
}

struct watcher *task_watcher(void)
{
	return os.running ? os.running->watcher : NULL;
}

static int64_t due_of(const struct task *task)
{
	bool is_console = task->watcher && task->watcher->kind == WATCHER_CONSOLE;

	return is_console && true_now(&os.history->cluster)->is_suspended ? NEVER : task->due;
}

static void run_task(size_t at)
{
	struct task *task = os.live[at];
	FILE *out = stdout, *errors = stderr;

	if (task->watcher && task->watcher->output)
		stdout = stderr = task->watcher->output;
	resume(task);
	stdout = out;
	stderr = errors;
	if (!task->is_done)
		return;
	*array_push(os.stacks, os.n_stacks, os.cap_stacks) = task->stack;
	*array_push(os.done, os.n_done, os.cap_done) = task;
	array_remove(os.live, os.n_live, at);
}

void system_run(struct history *history, void (*script)(void *history))
{
	os.history = history;
	task_start(NULL, script, history);
	while (os.n_live > 0) {
		size_t first = 0;

		for (size_t i = 1; i < os.n_live; i++)
			if (due_of(os.live[i]) < due_of(os.live[first]))
				first = i;
		if (!sim_step_until(history->sim, due_of(os.live[first])))
			run_task(first);
		assert(now() < LONGEST_HISTORY_MS);
	}
	while (os.n_done > 0)
		mem_free(&os.done[--os.n_done]);
	while (os.n_descriptors > 0)
		mem_free(&os.descriptors[--os.n_descriptors]);
	os.history = NULL;
}

/* ---- threads ---- */

WRAP(int, pthread_create, pthread_t *id, const pthread_attr_t *attr, void *(*run)(void *),
	void *arg)
{
	if (!os.running)
		return __real_pthread_create(id, attr, run, arg);
	struct task *task = task_start(os.running->watcher, NULL, arg);

	task->run_thread = run;
	*id = (pthread_t)task;
	return 0;
}

WRAP(int, pthread_join, pthread_t id, void **result)
{
	if (!os.running)
		return __real_pthread_join(id, result);
	while (!((struct task *)id)->is_done)
		wait_until(NEVER, (struct task *)id);
	return 0;
}

WRAP(int, pthread_detach, pthread_t id)
{
	return os.running ? 0 : __real_pthread_detach(id);
}

WRAP(int, pthread_cond_signal, pthread_cond_t *cond)
{
	if (!os.running)
		return __real_pthread_cond_signal(cond);
	wake_waiters(cond);
	return 0;
}

static int64_t ms_of(const struct timespec *time)
{
	return time->tv_sec * 1000 + time->tv_nsec / 1000000;
}

WRAP(int, pthread_cond_timedwait, pthread_cond_t *cond, pthread_mutex_t *lock,
	const struct timespec *until)
{
	if (!os.running)
		return __real_pthread_cond_timedwait(cond, lock, until);
	int64_t due = now() + ms_of(until) - sim_mono(os.history->sim).ms;

	if (due <= now())
		return ETIMEDOUT;
	pthread_mutex_unlock(lock);
	wait_until(due, cond);
	pthread_mutex_lock(lock);
	return 0;
}

WRAP(int, pthread_sigmask, int how, const sigset_t *set, sigset_t *before)
{
	if (!os.running)
		return __real_pthread_sigmask(how, set, before);
	return before ? sigemptyset(before) : 0;
}

WRAP(int, exit_signal, void)
{
	return task_watcher() ? task_watcher()->signal : __real_exit_signal();
}

/* ---- time and chance ---- */

WRAP(int, clock_gettime, clockid_t clock, struct timespec *time)
{
	if (!os.running)
		return __real_clock_gettime(clock, time);
	const struct sim *sim = os.history->sim;
	int64_t ms = clock == CLOCK_REALTIME ? sim_wall(sim).ms : sim_mono(sim).ms;

	*time = (struct timespec){ .tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000 };
	return 0;
}

WRAP(int, nanosleep, const struct timespec *time, struct timespec *left)
{
	if (!os.running)
		return __real_nanosleep(time, left);
	task_sleep(ms_of(time));
	return 0;
}

/* A file would show the real time. io/files/teamfile then reads the clock instead. */
WRAP(int, futimens, int fd, const struct timespec times[2])
{
	if (!os.running)
		return __real_futimens(fd, times);
	errno = EPERM;
	return -1;
}

WRAP(int, fsync, int fd)
{
	return os.running ? 0 : __real_fsync(fd);
}

WRAP(ssize_t, getrandom, void *buffer, size_t n, unsigned flags)
{
	if (!os.running)
		return __real_getrandom(buffer, n, flags);
	memset(buffer, 0, n);
	/* Only base/map has no flag. It draws its key once, so the key can't depend on the seed. */
	for (size_t i = 0; flags != 0 && i < n; i++)
		((uint8_t *)buffer)[i] = (uint8_t)sim_below(os.history->sim, 256);
	return (ssize_t)n;
}

/* ---- descriptors ---- */

int descriptor_open(struct connection *connection)
{
	struct descriptor *descriptor = mem_zalloc(sizeof(*descriptor));

	descriptor->connection = connection;
	*array_push(os.descriptors, os.n_descriptors, os.cap_descriptors) = descriptor;
	return FIRST_FD + (int)os.n_descriptors - 1;
}

struct descriptor *descriptor_find(int fd)
{
	return os.history && fd >= FIRST_FD ? os.descriptors[fd - FIRST_FD] : NULL;
}

/* A thread needs a moment to wake up, so it may find several events. */
void descriptor_notify(struct descriptor *descriptor)
{
	struct task *waiter = descriptor->waiter;

	if (!waiter)
		return;
	int64_t woken = now() + sim_below(os.history->sim, 3);

	waiter->due = MIN(waiter->due, woken);
}

WRAP(int, eventfd, unsigned value, int flags)
{
	return os.running ? descriptor_open(NULL) : __real_eventfd(value, flags);
}

WRAP(int, eventfd_write, int fd, uint64_t value)
{
	struct descriptor *descriptor = descriptor_find(fd);

	if (!descriptor)
		return __real_eventfd_write(fd, value);
	descriptor->counter += value;
	descriptor_notify(descriptor);
	return 0;
}

WRAP(ssize_t, write, int fd, const void *bytes, size_t n)
{
	if (!descriptor_find(fd))
		return __real_write(fd, bytes, n);
	__wrap_eventfd_write(fd, 1);
	return (ssize_t)n;
}

WRAP(ssize_t, read, int fd, void *buffer, size_t n)
{
	struct descriptor *descriptor = descriptor_find(fd);

	if (!descriptor)
		return __real_read(fd, buffer, n);
	errno = EAGAIN;
	if (descriptor->counter == 0)
		return -1;
	memcpy(buffer, &descriptor->counter, sizeof(descriptor->counter));
	descriptor->counter = 0;
	return sizeof(descriptor->counter);
}

WRAP(int, close, int fd)
{
	struct descriptor *descriptor = descriptor_find(fd);

	if (!descriptor)
		return __real_close(fd);
	if (descriptor->connection)
		connection_close(descriptor->connection);
	return 0;
}

/* No real descriptor is ever ready. */
static int find_ready(struct pollfd *fds, nfds_t n, struct task *waiter)
{
	int n_ready = 0;

	for (nfds_t i = 0; i < n; i++) {
		struct descriptor *descriptor = descriptor_find(fds[i].fd);

		fds[i].revents = 0;
		if (!descriptor)
			continue;
		descriptor->waiter = waiter;
		if (descriptor->connection)
			fds[i].revents = connection_events(descriptor->connection) & fds[i].events;
		else if (descriptor->counter > 0)
			fds[i].revents = POLLIN;
		n_ready += fds[i].revents != 0;
	}
	return n_ready;
}

static void count_poll(struct task *task)
{
	if (task->polled != now())
		task->n_polls = task->spun = 0;
	if (++task->n_polls > POLLS_PER_MS) {
		task_sleep(1);
		task->n_polls = 0;
		if (++task->spun > LONGEST_SPIN_MS)
			sim_fail(os.history->sim, "load: a thread loops without waiting");
	}
	task->polled = now();
}

WRAP(int, poll, struct pollfd *fds, nfds_t n, int timeout)
{
	if (!os.running)
		return __real_poll(fds, n, timeout);
	count_poll(os.running);
	if (find_ready(fds, n, os.running) == 0 && timeout != 0)
		wait_until(timeout < 0 ? NEVER : now() + timeout, NULL);
	return find_ready(fds, n, NULL);
}

WRAP(int, ppoll, struct pollfd *fds, nfds_t n, const struct timespec *time, const sigset_t *mask)
{
	if (!os.running)
		return __real_ppoll(fds, n, time, mask);
	return __wrap_poll(fds, n, time ? (int)ms_of(time) : -1);
}

/* With _FORTIFY_SOURCE, the program calls these. */

WRAP(int, __poll_chk, struct pollfd *fds, nfds_t n, int timeout, size_t room)
{
	return __wrap_poll(fds, n, timeout);
}

WRAP(int, __ppoll_chk, struct pollfd *fds, nfds_t n, const struct timespec *time,
	const sigset_t *mask, size_t room)
{
	return __wrap_ppoll(fds, n, time, mask);
}
