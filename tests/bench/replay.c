/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the requests that record.c has recorded, and reads the answers without decoding them.
 * Its time is the floor for the recorded command. It links only the C library.
 *
 *   replay FILE
 *
 * All connections work at once, each with one request in flight, as a broker serves them. The
 * others start after the first Metadata answer, because that answer names their brokers.
 * Prints a line for each request: port, API key, bytes of the request, bytes of the answer.
 */
#include <netinet/tcp.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "tests/bench/record.h"

enum { CONNECTIONS_MAX = 128, SIZE_BYTES = 4, KEY_METADATA = 3 };

struct connection {
	struct record_head head;
	unsigned char *requests;        /* frames with their sizes */
	size_t n_bytes, at;             /* `at` is the start of the request in flight */
	unsigned char size[SIZE_BYTES]; /* of its answer */
	size_t n_received;
};

struct replay {
	struct connection connections[CONNECTIONS_MAX];
	struct pollfd fds[CONNECTIONS_MAX];
	size_t n, n_started, n_done;
};

static void require(bool is_true, const char *failure)
{
	if (is_true)
		return;
	fprintf(stderr, "replay: %s\n", failure);
	exit(1);
}

static size_t frame_bytes(const unsigned char *frame)
{
	uint32_t size;

	memcpy(&size, frame, sizeof(size));
	return SIZE_BYTES + (size_t)ntohl(size);
}

static struct connection *connection_of(struct replay *rp, const struct record_head *head)
{
	for (size_t i = 0; i < rp->n; i++)
		if (rp->connections[i].head.local.sin_port == head->local.sin_port &&
			rp->connections[i].head.peer.sin_port == head->peer.sin_port)
			return &rp->connections[i];
	require(rp->n < CONNECTIONS_MAX, "too many connections");
	rp->connections[rp->n].head = *head;
	return &rp->connections[rp->n++];
}

static void load(struct replay *rp, const char *path)
{
	FILE *file = fopen(path, "rbe");
	struct record_head head;

	require(file, "can't open the recording");
	while (fread(&head, sizeof(head), 1, file) == 1) {
		struct connection *co = connection_of(rp, &head);

		co->requests = realloc(co->requests, co->n_bytes + head.n_bytes);
		require(co->requests && fread(co->requests + co->n_bytes, head.n_bytes, 1, file),
			"can't read the recording");
		co->n_bytes += head.n_bytes;
	}
	fclose(file);
	require(rp->n > 0, "the recording is empty");
}

static void send_request(const struct connection *co, int fd)
{
	size_t n = frame_bytes(co->requests + co->at);

	require(co->at + n <= co->n_bytes, "a request is incomplete");
	require(send(fd, co->requests + co->at, n, MSG_NOSIGNAL) == (ssize_t)n, "can't send");
}

static void start_next(struct replay *rp)
{
	const struct connection *co = &rp->connections[rp->n_started];
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
	require(connect(fd, (const struct sockaddr *)&co->head.peer, sizeof(co->head.peer)) == 0,
		"can't connect");
	rp->fds[rp->n_started++] = (struct pollfd){ .fd = fd, .events = POLLIN };
	send_request(co, fd);
}

/* True when the answer is complete. */
static bool receive(struct connection *co, int fd)
{
	static unsigned char bytes[1 << 18];
	ssize_t n = recv(fd, bytes, sizeof(bytes), 0);

	require(n > 0, "a broker closed the connection");
	for (size_t i = 0; i < (size_t)n && co->n_received + i < SIZE_BYTES; i++)
		co->size[co->n_received + i] = bytes[i];
	co->n_received += (size_t)n;
	return co->n_received >= SIZE_BYTES && co->n_received == frame_bytes(co->size);
}

static void finish_request(struct replay *rp, size_t i)
{
	struct connection *co = &rp->connections[i];
	const unsigned char *request = co->requests + co->at;
	int key = request[SIZE_BYTES] << 8 | request[SIZE_BYTES + 1];

	printf("%d %d %zu %zu\n", ntohs(co->head.peer.sin_port), key, frame_bytes(request),
		co->n_received);
	co->at += frame_bytes(request);
	co->n_received = 0;
	if (co->at < co->n_bytes) {
		send_request(co, rp->fds[i].fd);
	} else {
		rp->fds[i].fd = -1;
		rp->n_done++;
	}
	while (rp->n_started < rp->n && (key == KEY_METADATA || rp->n_done > 0))
		start_next(rp);
}

int main(int argc, char **argv)
{
	static struct replay rp;

	require(argc == 2, "usage: replay FILE");
	load(&rp, argv[1]);
	start_next(&rp);
	while (rp.n_done < rp.n) {
		require(poll(rp.fds, rp.n_started, 60000) > 0, "no answer within a minute");
		for (size_t i = 0; i < rp.n_started; i++)
			if (rp.fds[i].revents && receive(&rp.connections[i], rp.fds[i].fd))
				finish_request(&rp, i);
	}
	return 0;
}
