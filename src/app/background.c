/* SPDX-License-Identifier: Apache-2.0 */
/* Forks a child for the work, and reads its output in a thread. */
#include "app/background.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "base/thread.h"

enum { CHUNK_BYTES = 16384, FILES_CLOSED = 4096, NICER_BY = 5 };

struct background {
	pid_t pid; /* not above 0: there is no child */
	int fd;
	struct thread *reader;
	struct strbuf out;
	bool is_whole;
};

/* The child closes its files, so that it holds no lock, no connection and no terminal. */
static void run_child(background_fn *work, const void *ctx, int fd)
{
	SCOPED_STRBUF(out);
	sigset_t all;

	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (int other = 0; other < fd + FILES_CLOSED; other++)
		if (other != fd)
			close(other);
	setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + NICER_BY);
	work(ctx, &out);
	if (!fd_write_all(fd, (const char *)&out.len, sizeof(out.len)) ||
		!fd_write_all(fd, out.s, out.len))
		_exit(1);
	_exit(0);
}

/* The thread receives no signals, so no read is interrupted. */
static void read_output(void *arg)
{
	struct background *bg = arg;
	char chunk[CHUNK_BYTES];
	size_t length = 0;
	ssize_t n = read(bg->fd, &length, sizeof(length));

	if (n != sizeof(length))
		return;
	while ((n = read(bg->fd, chunk, sizeof(chunk))) > 0)
		strbuf_putn(&bg->out, chunk, (size_t)n);
	bg->is_whole = bg->out.len == length;
}

static void destroy(void *arg)
{
	struct background *bg = arg;

	fd_close(bg->fd);
	while (bg->pid > 0 && waitpid(bg->pid, NULL, 0) < 0 && errno == EINTR)
		continue;
	strbuf_fini(&bg->out);
	mem_free(&bg);
}

static void start_child(struct background *bg, background_fn *work, const void *ctx)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0)
		return;
	bg->fd = ends[0];
	bg->pid = fork();
	if (bg->pid == 0)
		run_child(work, ctx, ends[1]);
	close(ends[1]);
	if (bg->pid > 0)
		bg->reader = thread_start(read_output, bg);
}

struct background *background_start(background_fn *work, const void *ctx)
{
	struct background *bg = mem_zalloc(sizeof(*bg));

	bg->fd = -1;
	strbuf_init(&bg->out);
	start_child(bg, work, ctx);
	if (!bg->reader) {
		work(ctx, &bg->out);
		bg->is_whole = true;
	}
	return bg;
}

bool background_is_done(struct background *bg)
{
	return !bg->reader || thread_is_done(bg->reader);
}

struct strbuf *background_wait(struct background *bg)
{
	if (bg->reader)
		thread_join(&bg->reader);
	return bg->is_whole ? &bg->out : NULL;
}

void background_free(struct background **pp)
{
	struct background *bg = *pp;

	if (!bg)
		return;
	struct thread *reader = bg->reader;

	*pp = NULL;
	if (bg->pid > 0)
		kill(bg->pid, SIGKILL);
	if (reader)
		thread_release(&reader, destroy);
	else
		destroy(bg);
}
