/* SPDX-License-Identifier: Apache-2.0 */
#include "io/token/child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "io/clock.h"

enum { END_WAIT_MS = 2000, END_STEP_MS = 5, CHUNK_BYTES = 1024 };

static atomic_int running; /* the process group of the program, if positive */
static atomic_bool keeps_errors;
static pthread_mutex_t kept_lock = PTHREAD_MUTEX_INITIALIZER;
static char kept[CHUNK_BYTES];
static size_t n_kept;

/* Leaves the program to waitpid. */
static bool has_exited(pid_t pid)
{
	siginfo_t info = { 0 };

	return waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid;
}

void child_kill(void)
{
	pid_t pid = atomic_load(&running);

	if (pid > 0 && !has_exited(pid))
		kill(-pid, SIGKILL);
}

void child_keep_errors(void)
{
	atomic_store(&keeps_errors, true);
}

void child_put_errors(struct strbuf *out)
{
	pthread_mutex_lock(&kept_lock);
	strbuf_putn(out, kept, n_kept);
	pthread_mutex_unlock(&kept_lock);
}

static size_t count_words(const char *const *words)
{
	size_t n = 0;

	while (words && words[n])
		n++;
	return n;
}

static bool is_changed(const char *const *changes, const char *variable)
{
	for (; changes && *changes; changes++) {
		size_t n = strcspn(*changes, "=");

		if (strncmp(*changes, variable, n) == 0 && variable[n] == '=')
			return true;
	}
	return false;
}

/* The strings are borrowed. */
static const char **environment_new(const char *const *changes)
{
	const char *const *own = (const char *const *)environ;
	const char **all = mem_array(count_words(own) + count_words(changes) + 1, sizeof(*all));
	size_t n = 0;

	for (; own && *own; own++)
		if (!is_changed(changes, *own))
			all[n++] = *own;
	for (; changes && *changes; changes++)
		if (strchr(*changes, '='))
			all[n++] = *changes;
	all[n] = NULL;
	return all;
}

/*
 * ZooKeeper's library opens its sockets without SOCK_CLOEXEC, and they carry our login.
 * Other descriptors stay open, because the command may read one that the user passed to kafops.
 */
static void close_network_sockets(void)
{
	for (int fd = STDERR_FILENO + 1; fd < OWN_FDS_MAX; fd++) {
		int domain = AF_UNIX;
		socklen_t size = sizeof(domain);

		if (getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &size) == 0 && domain != AF_UNIX)
			close(fd);
	}
}

/* Runs after fork. The program gets its own process group, so that its children end with it. */
static void execute(const char *const *argv, const char *const *env, int out, int errors)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	sigset_t none;

	setpgid(0, 0);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGPIPE, SIG_DFL);
	close_network_sockets();
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	if (null >= 0 && dup2(null, STDIN_FILENO) >= 0 && dup2(out, STDOUT_FILENO) >= 0 &&
		dup2(atomic_load(&keeps_errors) ? errors : null, STDERR_FILENO) >= 0)
		execvpe(argv[0], (char *const *)(uintptr_t)argv, (char *const *)(uintptr_t)env);
	_exit(CHILD_NOT_FOUND);
}

/* Returns false at the end of the error output. */
static bool keep_errors(int from, bool is_first)
{
	char chunk[CHUNK_BYTES];
	ssize_t n = read(from, chunk, sizeof(chunk));
	size_t n_old;

	if (n <= 0)
		return false;
	pthread_mutex_lock(&kept_lock);
	n_old = is_first ? 0 : n_kept;
	if (n_old + (size_t)n > sizeof(kept))
		n_old = sizeof(kept) - (size_t)n;
	memmove(kept, kept + n_kept - n_old, n_old);
	for (n_kept = n_old; n_kept < n_old + (size_t)n; n_kept++)
		kept[n_kept] = chunk[n_kept - n_old] ? chunk[n_kept - n_old] : ' ';
	pthread_mutex_unlock(&kept_lock);
	explicit_bzero(chunk, sizeof(chunk));
	return true;
}

/* Reads until the output ends, or the program does: its children may keep the output open. */
static bool read_output(pid_t pid, int output, int errors, struct secret *out, struct err *err)
{
	struct pollfd fds[] = { { output, POLLIN, 0 }, { errors, POLLIN, 0 } };
	mono_ms begun = clock_mono();
	char chunk[CHUNK_BYTES];
	bool is_first = true;

	while (out->n <= CHILD_OUTPUT_MAX_BYTES) {
		bool is_over = has_exited(pid);
		ssize_t n;

		if (mono_since(clock_mono(), begun) >= CHILD_WAIT_MS)
			return err_set(err, ERR_TIMEOUT, "the command didn't end within %d s",
				CHILD_WAIT_MS / 1000);
		n = poll(fds, 2, is_over ? 0 : END_STEP_MS);
		if (n == 0 && is_over)
			return true;
		if (n <= 0)
			continue;
		if (fds[1].revents) {
			fds[1].fd = keep_errors(errors, is_first) ? errors : -1;
			is_first = false;
			continue;
		}
		n = read(output, chunk, sizeof(chunk));
		if (n <= 0)
			return n == 0 || err_set(err, ERR_IO, "can't read the command's output");
		secret_putn(out, chunk, (size_t)n);
		explicit_bzero(chunk, sizeof(chunk));
	}
	return err_set(err, ERR_LIMIT, "the command's output has more than %d bytes",
		CHILD_OUTPUT_MAX_BYTES);
}

static bool wait_for_exit(pid_t pid, int *status, struct err *err)
{
	mono_ms begun = clock_mono();

	while (waitpid(pid, status, WNOHANG) != pid) {
		if (mono_since(clock_mono(), begun) >= END_WAIT_MS)
			return err_set(err, ERR_TIMEOUT,
				"the command closed its output, but didn't end within %d s",
				END_WAIT_MS / 1000);
		(void)poll(NULL, 0, END_STEP_MS);
	}
	return true;
}

static bool check_status(struct child *child, int status, struct err *err)
{
	if (!WIFEXITED(status))
		return err_set(err, ERR_IO, "signal %d ended the command", WTERMSIG(status));
	child->status = WEXITSTATUS(status);
	return child->status == 0 ||
		err_because(err, ERR_IO, BECAUSE_TOKEN_COMMAND,
			"the command exited with status %d%s", child->status,
			atomic_load(&keeps_errors)
				? ""
				: ". kafops info on a terminal shows its error output");
}

bool child_run(struct child *child, struct secret *out, struct err *err)
{
	const char **env = environment_new(child->env);
	int output[2] = { -1, -1 }, errors[2] = { -1, -1 }, status = 0;
	pid_t pid = pipe2(output, O_CLOEXEC) == 0 && pipe2(errors, O_CLOEXEC) == 0 ? fork() : -1;
	bool has_ended;

	if (pid == 0)
		execute(child->argv, env, output[1], errors[1]);
	if (pid < 0)
		err_set(err, ERR_IO, "can't start the command: %s", strerror(errno));
	atomic_store(&running, pid);
	child->status = -1;
	mem_free(&env);
	fd_close(output[1]);
	fd_close(errors[1]);
	has_ended = pid > 0 && read_output(pid, output[0], errors[0], out, err) &&
		wait_for_exit(pid, &status, err);
	fd_close(output[0]);
	fd_close(errors[0]);
	if (pid > 0 && !has_ended) {
		kill(-pid, SIGKILL);
		waitpid(pid, NULL, 0);
	}
	atomic_store(&running, 0);
	return has_ended && check_status(child, status, err);
}
