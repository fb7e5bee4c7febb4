/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Signals end in flags and one byte in a pipe. What runs in a handler is
 * async-signal-safe: write(2), sigaction(2), raise(3), and the terminal's emergency restore.
 */
#include "app/exit.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#include "base/fd.h"
#include "base/mem.h"
#include "io/token/child.h"

enum { END_WITHIN_S = 5 };

/* Whatever would end us by default restores the terminal first. */
static const int end_signals[] = {
	SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGUSR1, SIGUSR2, SIGXCPU, SIGVTALRM, SIGPROF, SIGIO,
#ifdef SIGPWR
	SIGPWR,
#endif
};
static const int crash_signals[] = { SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS, SIGTRAP };

static int wake_pipe[2] = { -1, -1 };
static bool is_nohup;
static volatile sig_atomic_t first_signal;
static volatile sig_atomic_t continued, forbids_core, has_child_news;
static void (*volatile restore)(void);

static void restore_terminal(void)
{
	void (*fn)(void) = restore;

	restore = NULL; /* once: a crash while restoring must not come back here */
	if (fn != NULL)
		fn();
}

static void wake(void)
{
	int saved = errno;

	fd_write_all(wake_pipe[1], "x", 1); /* a full pipe wakes as well */
	errno = saved;
}

static void handle(int sig, void (*fn)(int), int flags)
{
	struct sigaction sa = { .sa_handler = fn, .sa_flags = flags };

	sigemptyset(&sa.sa_mask);
	/* The parent passes on a signal that this process may also get. That copy must come second. */
	sigaddset(&sa.sa_mask, SIGRTMIN);
	sigaction(sig, &sa, NULL);
}

static void die_of(int sig)
{
	sigset_t set;

	child_kill();
	/* A core_pattern with a pipe ignores RLIMIT_CORE. Done earlier, this would also lock out debuggers. */
	if (forbids_core)
		prctl(PR_SET_DUMPABLE, 0);
	handle(sig, SIG_DFL, 0);
	sigemptyset(&set);
	sigaddset(&set, sig);
	pthread_sigmask(SIG_UNBLOCK, &set, NULL);
	raise(sig);
}

static void end_now(int sig)
{
	restore_terminal();
	die_of(sig);
}

/* Asked twice, in whatever words: at once. */
static void on_end(int sig)
{
	if (first_signal != 0)
		end_now(sig);
	first_signal = sig;
	alarm(END_WITHIN_S);
	wake();
}

/* Asked once, and something holds us up: a terminal that takes nothing blocks every write to it. */
static void on_late(int sig)
{
	end_now(first_signal != 0 ? first_signal : sig);
}

static void on_continue(int sig)
{
	continued = 1;
	wake();
}

static void on_child(int sig)
{
	has_child_news = 1;
	wake();
}

static void on_passed_on(int sig, siginfo_t *info, void *context)
{
	if (first_signal == 0)
		on_end(info->si_code == SI_QUEUE ? info->si_value.sival_int : sig);
}

/* Of a program that has crashed or is out of memory, in any thread: async-signal-safe calls only. */
static void last_words(const char *text)
{
	restore_terminal();
	child_kill();
	fd_write_all(STDERR_FILENO, "kafops: ", strlen("kafops: "));
	fd_write_all(STDERR_FILENO, text, strlen(text));
	fd_write_all(STDERR_FILENO, "\n", 1);
}

static void on_crash(int sig)
{
	char text[] = "crashed (signal 00).", *digits = strchr(text, '0');

	digits[0] = (char)('0' + sig / 10 % 10);
	digits[1] = (char)('0' + sig % 10);
	last_words(text);
	die_of(sig);
}

/* A crash on an overrun stack needs another one to run the handler on. */
static void use_other_stack(void)
{
	static char stack[64 * 1024];
	stack_t ss = { .ss_sp = stack, .ss_size = sizeof(stack) };

	sigaltstack(&ss, NULL);
}

static void set_blocked(int how)
{
	sigset_t set;

	sigfillset(&set);
	/* A fault in a thread that blocks it would end us without a restore. */
	for (size_t i = 0; i < sizeof(crash_signals) / sizeof(*crash_signals); i++)
		sigdelset(&set, crash_signals[i]);
	pthread_sigmask(how, &set, NULL);
}

bool exit_init(void)
{
	struct sigaction hangup;

	is_nohup = sigaction(SIGHUP, NULL, &hangup) == 0 && hangup.sa_handler == SIG_IGN;
	if (pipe2(wake_pipe, O_NONBLOCK | O_CLOEXEC) != 0)
		return false;
	set_blocked(SIG_BLOCK);
	use_other_stack();
	for (size_t i = 0; i < sizeof(end_signals) / sizeof(*end_signals); i++)
		handle(end_signals[i], on_end, 0);
	for (size_t i = 0; i < sizeof(crash_signals) / sizeof(*crash_signals); i++)
		handle(crash_signals[i], on_crash, SA_ONSTACK);
	handle(SIGALRM, on_late, 0);
	handle(SIGCONT, on_continue, SA_RESTART);
	sigaction(SIGRTMIN, &(struct sigaction){ .sa_sigaction = on_passed_on, .sa_flags = SA_SIGINFO }, NULL);
	handle(SIGPIPE, SIG_IGN, 0);
	handle(SIGXFSZ, SIG_IGN, 0); /* write(2) says it as well */
	mem_on_exhausted(last_words);
	return true;
}

void exit_forbid_core(void)
{
	forbids_core = 1;
	setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 });
}

bool exit_obey_nohup(void)
{
	if (is_nohup)
		handle(SIGHUP, SIG_IGN, 0);
	return is_nohup;
}

void exit_unblock(void)
{
	set_blocked(SIG_UNBLOCK);
}

void exit_block(void)
{
	set_blocked(SIG_BLOCK);
}

int exit_fd(void)
{
	return wake_pipe[0];
}

int exit_signal(void)
{
	char bytes[64];

	while (read(wake_pipe[0], bytes, sizeof(bytes)) > 0)
		;
	return first_signal;
}

bool exit_take_continue(void)
{
	bool was = continued != 0;

	continued = 0;
	return was;
}

long exit_fork(void)
{
	sigset_t before;

	pthread_sigmask(SIG_SETMASK, NULL, &before);
	set_blocked(SIG_BLOCK);
	pid_t pid = fork();

	if (pid != 0)
		pthread_sigmask(SIG_SETMASK, &before, NULL);
	return pid;
}

void exit_forget_parent(void)
{
	restore = NULL;
	first_signal = continued = 0;
	close(wake_pipe[0]);
	close(wake_pipe[1]);
	handle(SIGCHLD, SIG_DFL, 0);
}

void exit_wake_for_children(void)
{
	handle(SIGCHLD, on_child, SA_RESTART);
}

bool exit_take_child_news(void)
{
	bool has_news = has_child_news != 0;

	if (has_news)
		has_child_news = 0;
	return has_news;
}

void exit_pass_on(long child)
{
	sigqueue((pid_t)child, SIGRTMIN, (union sigval){ .sival_int = first_signal });
	kill((pid_t)child, SIGCONT);
}

void exit_on_restore(void (*emergency)(void))
{
	restore = emergency;
}

int exit_status_of_signal(int sig)
{
	return 128 + sig;
}

void exit_die(int status, const char *fmt, ...)
{
	va_list ap;

	restore_terminal();
	child_kill();
	fputs("kafops: ", stderr);
	va_start(ap, fmt);
	vfprintf(stderr, fmt, ap);
	va_end(ap);
	fputc('\n', stderr);
	exit(status);
}
