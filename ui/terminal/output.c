/* SPDX-License-Identifier: Apache-2.0 */
/* Collects what curses writes, and passes it to the terminal without waiting. */
#include "ui/terminal/output.h"

#include <errno.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include "base/fd.h"

enum { CHUNK_BYTES = 65536, ROOM_BYTES = 4 * 1024 * 1024 };

static struct {
	int terminal; /* -1: nothing is captured */
	off_t n_sent;
} output = { .terminal = -1 };

/* The limit of `ulimit -f` also applies to a file in memory. */
static bool has_room(void)
{
	struct rlimit limit;

	return getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur >= ROOM_BYTES;
}

void output_capture(void)
{
	if (output.terminal >= 0 || !has_room())
		return;
	int memory = memfd_create("screen", MFD_CLOEXEC);

	if (memory < 0)
		return;
	fflush(stdout);
	output.n_sent = 0;
	output.terminal = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	if (output.terminal >= 0)
		dup2(memory, STDOUT_FILENO);
	close(memory);
}

size_t output_backlog(void)
{
	if (output.terminal < 0)
		return 0;
	off_t end = lseek(STDOUT_FILENO, 0, SEEK_CUR);

	return end > output.n_sent ? (size_t)(end - output.n_sent) : 0;
}

/* A signal ends a wait. The bytes for a terminal that has failed are dropped. */
static void send_backlog(void)
{
	static char chunk[CHUNK_BYTES];
	ssize_t n;

	while ((n = pread(STDOUT_FILENO, chunk, sizeof(chunk), output.n_sent)) > 0) {
		ssize_t n_taken = write(output.terminal, chunk, (size_t)n);

		if (n_taken < 0 && (errno == EAGAIN || errno == EINTR))
			return;
		output.n_sent += n_taken > 0 ? n_taken : n;
	}
	if (ftruncate(STDOUT_FILENO, 0) == 0)
		output.n_sent = lseek(STDOUT_FILENO, 0, SEEK_SET);
}

/* The shell shares the descriptor's flags, so they change only for this moment. */
void output_send(void)
{
	if (output_backlog() == 0)
		return;
	int flags = fcntl(output.terminal, F_GETFL);

	fcntl(output.terminal, F_SETFL, flags | O_NONBLOCK);
	send_backlog();
	fcntl(output.terminal, F_SETFL, flags);
}

void output_abandon(void)
{
	int terminal = output.terminal;

	if (terminal < 0)
		return;
	dup2(terminal, STDOUT_FILENO);
	output.terminal = -1;
	close(terminal);
}

void output_release(void)
{
	if (output_backlog() > 0)
		send_backlog();
	output_abandon();
}

int output_terminal_fd(void)
{
	return output.terminal >= 0 ? output.terminal : STDOUT_FILENO;
}
