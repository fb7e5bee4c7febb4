/* SPDX-License-Identifier: Apache-2.0 */
/* Forks the launcher, which forks a process for each run and passes on its report. */
#include "app/runs/launcher.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "base/fd.h"
#include "base/log.h"
#include "base/proctitle.h"

enum { START_MS = 10000, ANSWER_MS = START_MS + 2000 };

struct launch_report {
	long pid; /* 0: `why` says what has failed */
	char why[ERR_TEXT_MAX];
};

static struct {
	bool is_open;
	pid_t pid; /* not above 0: `error` says why there is no launcher */
	int fd;    /* to the next process in the chain: console, launcher, run */
	struct err error;
} launcher = { .fd = -1 };

static bool receive(int fd, struct launch_report *report, int limit_ms)
{
	struct pollfd wait = { .fd = fd, .events = POLLIN };
	int n_ready;

	do
		n_ready = poll(&wait, 1, limit_ms);
	while (n_ready < 0 && errno == EINTR);
	return n_ready > 0 && read(fd, report, sizeof(*report)) == sizeof(*report);
}

/* Returns as fork does. Each side gets its end of a channel in `fd`. */
static pid_t fork_with_channel(int *fd)
{
	int ends[2];

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return -1;
	pid_t pid = fork();

	fd_close(ends[pid == 0 ? 0 : 1]);
	*fd = ends[pid == 0 ? 1 : 0];
	if (pid < 0)
		fd_close(*fd);
	return pid;
}

/* ---- in the launcher ---- */

/* sshd and a script's $(...) wait until no process has their descriptors. */
static void leave_terminal(void)
{
	int null = open("/dev/null", O_RDWR);

	setsid();
	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		dup2(null, fd);
	for (int fd = STDERR_FILENO + 1; fd < OWN_FDS_MAX; fd++)
		if (fd != launcher.fd && fd != log_fd())
			close(fd);
}

static struct launch_report start_process(const struct launch *launch, launch_fn *drive, void *ctx)
{
	struct launch_report report = { 0 };
	int fd = -1;
	pid_t pid = fork_with_channel(&fd);

	if (pid == 0) {
		close(launcher.fd);
		launcher.fd = fd;
		signal(SIGCHLD, SIG_DFL);
		setsid();
		proctitle_set("kafops-run", launch->name);
		drive(launch, ctx);
	}
	if (pid < 0) {
		str_printf(report.why, sizeof(report.why), "%s", ERRNO_TEXT(errno));
		return report;
	}
	if (!receive(fd, &report, START_MS)) {
		kill(pid, SIGKILL);
		str_printf(report.why, sizeof(report.why), "it exited or hung during startup");
	}
	close(fd);
	return report;
}

static void serve(launch_fn *drive, void *ctx)
{
	struct launch launch;

	leave_terminal();
	signal(SIGCHLD, SIG_IGN); /* so that an ended run leaves no zombie */
	proctitle_set("kafops-launcher", NULL);
	while (read(launcher.fd, &launch, sizeof(launch)) == sizeof(launch)) {
		struct launch_report report = start_process(&launch, drive, ctx);

		fd_write_all(launcher.fd, (const char *)&report, sizeof(report));
	}
	_exit(0);
}

void launcher_report(const struct err *err)
{
	struct launch_report report = { .pid = err->code == ERR_NONE ? getpid() : 0 };

	str_printf(report.why, sizeof(report.why), "%s", err->text);
	fd_write_all(launcher.fd, (const char *)&report, sizeof(report));
	close(launcher.fd);
	launcher.fd = -1;
}

/* ---- in the process that opens it ---- */

void launcher_open(launch_fn *drive, void *ctx)
{
	launcher.pid = fork_with_channel(&launcher.fd);
	if (launcher.pid == 0)
		serve(drive, ctx);
	if (launcher.pid < 0)
		err_set(&launcher.error, ERR_IO, "%s", ERRNO_TEXT(errno));
	launcher.is_open = true;
}

static bool is_first_process;

/* The console of a cluster may be a child of the list of clusters. */
__attribute__((constructor)) static void note_first_process(void)
{
	is_first_process = getpid() == 1;
}

bool launcher_ends_with_us(void)
{
	return is_first_process;
}

bool launcher_is_open(void)
{
	return launcher.is_open;
}

void launcher_close(void)
{
	if (launcher.pid <= 0)
		return;
	close(launcher.fd);
	kill(launcher.pid, SIGKILL);
	while (waitpid(launcher.pid, NULL, 0) < 0 && errno == EINTR)
		continue;
	launcher.pid = 0;
}

long launcher_start(const struct launch *launch, struct err *err)
{
	struct launch_report report = { 0 };
	bool has_answered = launcher.pid > 0 &&
		fd_write_all(launcher.fd, (const char *)launch, sizeof(*launch)) &&
		receive(launcher.fd, &report, ANSWER_MS);

	if (!has_answered) {
		launcher_close();
		err_set(&launcher.error, ERR_IO, "the process kafops-launcher has ended or hangs");
		err_set(err, ERR_IO, "%s. Start kafops again", launcher.error.text);
	} else if (report.pid == 0) {
		err_set(err, ERR_IO, "%s", report.why);
	}
	return report.pid;
}
