/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a cluster's console as a child that has the terminal, and passes signals on to it. */
#include "app/clusters/switching.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <termios.h>

#include "app/exit.h"
#include "base/fd.h"

/* No profile has this name. */
#define LIST_NAME ":clusters"

static struct {
	struct destination *next; /* shared with the child */
	bool has_list;
} visit;

bool switching_returns_to_list(void)
{
	return visit.has_list;
}

void switching_leave(const struct destination *to)
{
	*visit.next = *to;
}

/* These signals reach the whole job, but this process stops only after its child. */
static void handle_stops(sighandler_t handler)
{
	(void)signal(SIGTSTP, handler);
	(void)signal(SIGTTIN, handler);
	(void)signal(SIGTTOU, handler);
}

/* The shell takes the terminal when this process stops, so the child must have given it back. */
static void suspend_with_child(int sig)
{
	if (sig == SIGSTOP) /* it was sent to the child alone */
		return;
	if (exit_signal() != 0)
		return;
	(void)signal(SIGTSTP, SIG_DFL);
	(void)raise(SIGTSTP);
	(void)signal(SIGTSTP, SIG_IGN);
}

static struct child_news await_console(
	struct profile_child *child, struct watchers *ws, struct strbuf *errors)
{
	struct pollfd fds[] = { { .fd = exit_fd(), .events = POLLIN },
		{ .fd = watchers_fd(ws), .events = POLLIN } };
	bool has_passed_on = false;

	for (;;) {
		if (exit_signal() != 0 && !has_passed_on) {
			exit_pass_on(child->pid);
			has_passed_on = true;
		}
		struct child_news news = profile_child_check(child, errors);

		if (news.state == CHILD_IS_SUSPENDED)
			suspend_with_child(news.number);
		else if (news.state != CHILD_RUNS)
			return news;
		watchers_update(ws);
		poll(fds, sizeof(fds) / sizeof(*fds), (int)watchers_wait(ws));
	}
}

static struct child_news run_console(
	const struct child_job *job, struct watchers *ws, struct strbuf *errors)
{
	struct child_news news = { .state = CHILD_HAS_EXITED, .number = EXIT_FAILED };
	struct profile_child child = { 0 };
	struct termios modes;
	struct err err = { 0 };
	bool has_modes = tcgetattr(STDIN_FILENO, &modes) == 0;

	if (!profile_child_start(&child, job, &err)) {
		str_copy_message(news.reason, sizeof(news.reason), err.text);
		return news;
	}
	handle_stops(SIG_IGN);
	news = await_console(&child, ws, errors);
	handle_stops(SIG_DFL);
	if (news.state == CHILD_WAS_KILLED && has_modes && tcgetpgrp(STDIN_FILENO) == getpgrp())
		tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	return news;
}

int switching_visit(const struct options *opt, program_fn *program, struct watchers *ws,
	bool has_list, struct destination *to)
{
	const struct destination from = *to;
	struct child_job job = { .opt = opt,
		.program = program,
		.profile = from.profile,
		.role = ROLE_CONSOLE,
		.output = -1 };
	SCOPED_STRBUF(errors);

	visit.has_list = has_list;
	visit.next =
		mmap(NULL, sizeof(*to), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (visit.next == MAP_FAILED)
		exit_die(EXIT_FAILED, "can't share memory: %s", ERRNO_TEXT(errno));
	struct child_news news = run_console(&job, ws, &errors);

	visit.has_list = false;
	*to = *visit.next;
	munmap(visit.next, sizeof(*to));
	fputs(errors.s, stderr);
	if (exit_signal() != 0) {
		to->kind = TO_SHELL;
		return exit_status_of_signal(exit_signal());
	}
	to->has_failed = news.state == CHILD_WAS_KILLED || news.number == EXIT_FAILED ||
		news.number == EXIT_USAGE;
	/* The list would connect to clusters that the user hasn't named. */
	if (to->has_failed)
		to->kind = has_list ? TO_LIST : TO_SHELL;
	if (to->has_failed || errors.len > 0)
		str_printf(to->message, sizeof(to->message), "%s: %s", from.profile, news.reason);
	if (news.state != CHILD_WAS_KILLED)
		return news.number;
	if (!has_list)
		fprintf(stderr, "kafops: %s\n", to->message);
	return exit_status_of_signal(news.number);
}

struct variable_name {
	char s[48];
};

/* The name has the pid, which exec keeps, so other processes ignore the variable. */
static struct variable_name variable_name(void)
{
	struct variable_name name;

	str_printf(name.s, sizeof(name.s), "KAFOPS_SWITCH_%ld", (long)getpid());
	return name;
}

/* Uses /proc/self/exe, because an upgrade may have replaced the file. */
void switching_restart(const struct options *opt, const struct destination *to, struct err *err)
{
	fflush(NULL);
	exit_block();
	setenv(variable_name().s, to->kind == TO_CLUSTER ? to->profile : LIST_NAME, true);
	execv("/proc/self/exe", opt->argv);
	err_set(err, ERR_IO, "can't restart kafops to switch clusters: /proc/self/exe: %s",
		ERRNO_TEXT(errno));
}

struct destination switching_take_destination(void)
{
	const char *name = getenv(variable_name().s);
	struct destination to = { .kind = TO_SHELL };

	if (!name)
		return to;
	to.kind = str_same(name, LIST_NAME) ? TO_LIST : TO_CLUSTER;
	str_printf(to.profile, sizeof(to.profile), "%s", name);
	unsetenv(variable_name().s);
	prctl(PR_SET_NAME, "kafops"); /* instead of "exe" */
	return to;
}
