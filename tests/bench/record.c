/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A library for LD_PRELOAD that appends the API key of each request to the file $RECORD_FILE.
 * It expects whole requests in each call of send, as on the loopback interface without TLS.
 */
#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

static void record(const char *bytes, size_t n)
{
	const char *path = getenv("RECORD_FILE");
	FILE *file = path ? fopen(path, "ae") : NULL;
	struct {
		uint32_t size;
		uint16_t key, version;
	} head;
	size_t at = 0;

	if (!file)
		abort();
	while (at + sizeof(head) <= n) {
		memcpy(&head, bytes + at, sizeof(head));
		fprintf(file, "%d\n", ntohs(head.key));
		at += sizeof(head.size) + ntohl(head.size);
	}
	if (fclose(file) != 0 || at != n)
		abort();
}

ssize_t send(int fd, const void *buf, size_t n, int flags)
{
	ssize_t sent = sendto(fd, buf, n, flags, NULL, 0);

	if (sent > 0)
		record(buf, (size_t)sent);
	return sent;
}
