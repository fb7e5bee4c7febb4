/* SPDX-License-Identifier: Apache-2.0 */
/* Forks the process for a profile, and reports how it ends. */
#include "app/clusters/profile_child.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include "app/exit.h"
#include "base/fd.h"
#include "base/log.h"
#include "base/minmax.h"
#include "io/clock.h"
#include "io/rdk/rdk.h"
#include "io/shared_logins.h"
#include "io/token/child.h"

enum { END_MS = 1000, ERRORS_MAX_BYTES = 64 * 1024, REAP_STEP_MS = 2 };

static const char message_prefix[] = "kafops: ";

static int highest_fd;

/* ---- in the child ---- */

/* Closes the descriptors that exec would close. The others stay open, because a setting may name
 * one that the user passed. */
static void close_own_descriptors(void)
{
	for (int fd = STDERR_FILENO + 1; fd <= highest_fd; fd++)
		if (fcntl(fd, F_GETFD) > 0)
			close(fd);
}

/* In a session of its own, a token command can't open the terminal. */
static void leave_terminal(const struct child_job *job)
{
	int null = open("/dev/null", O_RDONLY);

	setsid();
	dup2(null, STDIN_FILENO);
	fd_close(null);
	dup2(job->output, STDOUT_FILENO);
	prctl(PR_SET_NAME, job->role == ROLE_WATCHER ? "kafops-watcher" : "kafops-status");
	shared_logins_join(job->profile, job->is_retry);
}

/* A suspended child can't handle the signal, so the closing of its error pipe sends it SIGCONT. */
static void end_with_parent(const struct child_job *job, pid_t parent)
{
	prctl(PR_SET_PDEATHSIG, job->role == ROLE_CONSOLE ? SIGHUP : SIGTERM);
	fcntl(STDERR_FILENO, F_SETOWN, getpid());
	fcntl(STDERR_FILENO, F_SETSIG, SIGCONT);
	fcntl(STDERR_FILENO, F_SETFL, O_NONBLOCK | O_ASYNC);
	if (getppid() != parent)
		_exit(EXIT_FAILED);
}

static void run_child(const struct child_job *job, int errors, pid_t parent)
{
	struct options opt;
	struct err err = { 0 };

	log_close();
	dup2(errors, STDERR_FILENO);
	if (job->role != ROLE_CONSOLE)
		leave_terminal(job);
	exit_forget_parent();
	close_own_descriptors();
	end_with_parent(job, parent);
	if (!exit_init())
		exit_die(EXIT_FAILED, "no pipe for signals: %s", ERRNO_TEXT(errno));
	if (!options_for_profile(job->opt, job->profile, job->role, &opt, &err))
		exit_die(EXIT_USAGE, "%s", err.text);
	int status = job->program(&opt);

	log_close();
	child_kill();
	rdk_exit(status);
}

static bool has_reading_limit(const struct options *opt)
{
	return opt->role == ROLE_WATCHER || opt->role == ROLE_STATUS;
}

void profile_child_begin_reading(const struct options *opt)
{
	if (has_reading_limit(opt))
		alarm(CHILD_READING_S);
}

void profile_child_end_reading(const struct options *opt)
{
	if (has_reading_limit(opt) && exit_signal() == 0)
		alarm(0);
}

/* ---- in the parent ---- */

bool profile_child_start(struct profile_child *child, const struct child_job *job, struct err *err)
{
	pid_t parent = getpid();
	int errors[2];

	if (!shared_logins_open(err))
		return false;
	if (pipe2(errors, O_CLOEXEC | O_NONBLOCK) != 0)
		return err_set(err, ERR_IO, "can't start a process: %s", ERRNO_TEXT(errno));
	highest_fd = MAX(highest_fd, MAX(errors[1], job->output));
	exit_wake_for_children();
	fflush(NULL);
	long pid = exit_fork();

	if (pid == 0)
		run_child(job, errors[1], parent);
	fd_close(errors[1]);
	if (pid < 0) {
		fd_close(errors[0]);
		return err_set(err, ERR_IO, "can't start a process: %s", ERRNO_TEXT(errno));
	}
	*child = (struct profile_child){ .pid = pid, .errors = errors[0] };
	return true;
}

static void explain_end(struct child_news *news, const char *messages)
{
	size_t size = sizeof(news->reason), n_prefix = strlen(message_prefix);

	if (strncmp(messages, message_prefix, n_prefix) == 0)
		messages += n_prefix;
	if (news->state == CHILD_HAS_EXITED && *messages)
		str_printf(news->reason, size, "%.*s", (int)strcspn(messages, "\n"), messages);
	else if (news->state == CHILD_HAS_EXITED)
		str_printf(news->reason, size, "the process for this cluster exited with status %d",
			news->number);
	else if (news->number == SIGALRM)
		str_printf(news->reason, size, "can't read the settings or key stores within %ds",
			CHILD_READING_S);
	else
		str_printf(news->reason, size, "signal %d ended the process for this cluster",
			news->number);
}

struct child_news profile_child_check(struct profile_child *child, struct strbuf *errors)
{
	struct child_news news = { .state = CHILD_RUNS };
	SCOPED_STRBUF(messages);
	int status = 0;

	if (child->pid == 0 || waitpid((pid_t)child->pid, &status, WNOHANG | WUNTRACED) <= 0)
		return news;
	if (WIFSTOPPED(status))
		return (struct child_news){ .state = CHILD_IS_SUSPENDED,
			.number = WSTOPSIG(status) };
	news.state = WIFEXITED(status) ? CHILD_HAS_EXITED : CHILD_WAS_KILLED;
	news.number = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
	while (fd_read_some(child->errors, ERRORS_MAX_BYTES, &messages) > 0)
		continue;
	explain_end(&news, messages.s);
	if (errors)
		strbuf_put(errors, messages.s);
	close(child->errors);
	*child = (struct profile_child){ 0 };
	return news;
}

void profile_child_stop(struct profile_child *child)
{
	mono_ms now = clock_mono();

	if (child->pid == 0)
		return;
	if (child->kill_at.ms == 0) {
		child->kill_at = (mono_ms){ now.ms + END_MS };
		kill((pid_t)child->pid, SIGTERM);
		kill((pid_t)child->pid, SIGCONT);
	} else if (now.ms >= child->kill_at.ms) {
		kill((pid_t)child->pid, SIGKILL);
	}
}

void profile_child_reap(struct profile_child *child)
{
	while (child->pid != 0) {
		profile_child_stop(child);
		if (profile_child_check(child, NULL).state < CHILD_HAS_EXITED)
			poll(NULL, 0, REAP_STEP_MS);
	}
}
