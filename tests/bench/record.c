/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A library for LD_PRELOAD that records what a program sends to IPv4 peers, for replay.c.
 * It appends to the file $RECORD_FILE.
 */
#include "tests/bench/record.h"

#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

static void record(int fd, const void *bytes, size_t n)
{
	struct record_head head = { .n_bytes = n };
	socklen_t size = sizeof(head.peer);
	const char *path = getenv("RECORD_FILE");

	if (!path || getpeername(fd, (struct sockaddr *)&head.peer, &size) != 0 ||
		head.peer.sin_family != AF_INET ||
		getsockname(fd, (struct sockaddr *)&head.local, &size) != 0)
		return;
	struct iovec parts[] = { { &head, sizeof(head) }, { (void *)(uintptr_t)bytes, n } };
	int file = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);

	if (writev(file, parts, 2) != (ssize_t)(sizeof(head) + n))
		abort();
	close(file);
}

ssize_t send(int fd, const void *buf, size_t n, int flags)
{
	ssize_t sent = sendto(fd, buf, n, flags, NULL, 0);

	if (sent > 0)
		record(fd, buf, (size_t)sent);
	return sent;
}
