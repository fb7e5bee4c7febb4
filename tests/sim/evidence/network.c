/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Replaces the sockets and the name server. A broker answers one request of a connection at a time,
 * and the port says which broker it is. No packet leaves the process.
 */
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "evidence.h"
#include "wire/header.h"
#include "wrap.h"

enum { IO_THREADS = 8 /* num.io.threads */, ANSWER_MAX_BYTES = 1 << 20 };

enum connection_state { CONNECTING, OPEN, REFUSED, RESET };

struct connection {
	size_t number;
	struct watcher *watcher;
	struct descriptor *descriptor;
	int broker;
	enum connection_state state;
	bool is_closed; /* by kafops */
	bool is_busy;   /* the broker works on the first request */
	bool is_held;   /* its next step waits for a change of the cluster */
	struct strbuf requests, answers;
	size_t n_read, n_arrived, n_carried; /* bytes of `answers` */
};

static struct {
	struct history *history;
	struct connection **connections;
	size_t n, cap;
	struct wire_writer writer;
} network;

static const struct true_state *state(void)
{
	return true_now(&network.history->cluster);
}

static struct link present_link(void)
{
	return network.history->has_link ? network.history->link : (struct link){ 0 };
}

static bool is_unreachable(const struct connection *connection)
{
	return state()->unreachable & bit(connection->broker);
}

static void after(const struct connection *connection, int64_t ms, sim_fn step, size_t arg)
{
	sim_after(network.history->sim, ms, step, (int64_t)connection->number, (int64_t)arg, NULL);
}

/* ---- answers on their way ---- */

static void show_arrived(struct connection *connection)
{
	if (is_unreachable(connection) || connection->n_arrived == connection->n_carried)
		return;
	connection->n_arrived = connection->n_carried;
	descriptor_notify(connection->descriptor);
}

static void on_carried(struct sim *sim, int64_t number, int64_t n_bytes, void *unused)
{
	struct connection *connection = network.connections[number];

	connection->n_carried = MAX(connection->n_carried, (size_t)n_bytes);
	show_arrived(connection);
}

/* All connections of a watcher share its link. The first bytes of a large answer come early. */
static void carry(struct connection *connection, const struct wire_writer *answer)
{
	struct watcher *watcher = connection->watcher;
	struct link link = present_link();
	int64_t now = network.history->sim->now;
	int64_t start = MAX(watcher->link_free - now, 0);
	int64_t transfer =
		link.transfer * (int64_t)answer->n / (int64_t)network.history->metadata_bytes;

	if (transfer > 0)
		after(connection, start + link.delay, on_carried, connection->answers.len + 1);
	strbuf_putn(&connection->answers, (const char *)answer->data, answer->n);
	after(connection, start + transfer + link.delay, on_carried, connection->answers.len);
	watcher->link_free = now + start + transfer;
}

/* ---- the broker ---- */

static size_t request_bytes(const struct connection *connection)
{
	return wire_be32((const uint8_t *)connection->requests.s);
}

static enum request_kind kind_of(const struct connection *connection)
{
	return request_kind_of(
		connection->requests.s + WIRE_PREFIX_BYTES, request_bytes(connection));
}

static bool is_blocked(const struct connection *connection)
{
	bool is_cut_off = state()->cut_off & bit(connection->broker);
	bool is_stuck = state()->controller_hangs || state()->controller_loads;

	if (network.history->cluster.is_kraft)
		return kind_of(connection) == REQUEST_FOR_CONTROLLER && (is_cut_off || is_stuck);
	if (kind_of(connection) == REQUEST_FOR_CONTROLLER)
		return is_stuck && connection->broker == state()->controller;
	return kind_of(connection) == REQUEST_FOR_ZOOKEEPER && is_cut_off;
}

/* In ZooKeeper mode, a blocked request keeps its thread or its socket after kafops has left. */
static void check_load(const struct connection *blocked)
{
	int n_all = 0, n_own = 0;

	for (size_t i = 0; i < network.n; i++) {
		const struct connection *other = network.connections[i];

		if (!other->is_busy || !other->is_held || other->broker != blocked->broker ||
			kind_of(other) != kind_of(blocked))
			continue;
		n_all++;
		n_own += other->watcher == blocked->watcher;
	}
	if (kind_of(blocked) == REQUEST_FOR_ZOOKEEPER && n_all >= IO_THREADS / 2)
		sim_fail(network.history->sim, "load: %d requests wait for ZooKeeper", n_all);
	if (blocked->watcher->kind == WATCHER_CONSOLE && n_own > 1)
		sim_fail(network.history->sim, "load: the console has %d blocked requests", n_own);
}

static void take_request(struct connection *connection);

static void answer(struct connection *connection)
{
	struct history *history = network.history;
	struct strbuf *requests = &connection->requests;
	size_t n = WIRE_PREFIX_BYTES + request_bytes(connection);
	const char *words = answer_request(history, connection->broker,
		requests->s + WIRE_PREFIX_BYTES, request_bytes(connection), &network.writer);

	if (history->is_verbose)
		sim_say(history->sim, "    %s, connection %zu: broker %d answers %s",
			watcher_names[connection->watcher->kind], connection->number,
			history->cluster.first_id + connection->broker, words);
	memmove(requests->s, requests->s + n, requests->len - n);
	requests->len -= n;
	connection->is_busy = false;
	if (connection->is_closed)
		return;
	carry(connection, &network.writer);
	take_request(connection);
}

static void on_worked(struct sim *sim, int64_t number, int64_t unused, void *none)
{
	struct connection *connection = network.connections[number];

	if (connection->state != OPEN)
		return;
	connection->is_held = true;
	if (is_unreachable(connection) || (state()->paused & bit(connection->broker)))
		return;
	connection->is_held = is_blocked(connection);
	if (!connection->is_held)
		answer(connection);
	else if (!network.history->cluster.is_kraft)
		check_load(connection);
}

/* kafops writes each request whole. */
static void take_request(struct connection *connection)
{
	if (connection->is_busy || connection->requests.len == 0)
		return;
	connection->is_busy = true;
	after(connection, present_link().work + sim_between(network.history->sim, 1, 3), on_worked,
		0);
}

static void on_connected(struct sim *sim, int64_t number, int64_t unused, void *none)
{
	struct connection *connection = network.connections[number];

	connection->is_held = is_unreachable(connection);
	if (connection->is_held)
		return;
	connection->state = state()->dead & bit(connection->broker) ? REFUSED : OPEN;
	descriptor_notify(connection->descriptor);
}

void network_follow(void)
{
	for (size_t i = 0; i < network.n; i++) {
		struct connection *connection = network.connections[i];

		show_arrived(connection);
		if (connection->state == OPEN && (state()->dead & bit(connection->broker))) {
			connection->state = RESET;
			connection->is_busy = connection->is_held = false;
			descriptor_notify(connection->descriptor);
		}
		if (connection->is_held)
			after(connection, 0, connection->is_busy ? on_worked : on_connected, 0);
	}
}

void network_begin(struct history *history)
{
	network.history = history;
	wire_writer_init(&network.writer, ANSWER_MAX_BYTES);
}

void network_end(void)
{
	while (network.n > 0) {
		struct connection *connection = network.connections[--network.n];

		strbuf_fini(&connection->requests);
		strbuf_fini(&connection->answers);
		mem_free(&connection);
	}
	wire_writer_fini(&network.writer);
	network.history = NULL;
}

/* ---- the sockets of kafops ---- */

short connection_events(const struct connection *connection)
{
	if (connection->state == CONNECTING)
		return 0;
	if (connection->state != OPEN || connection->n_read < connection->n_arrived)
		return POLLIN | POLLOUT;
	return POLLOUT;
}

void connection_close(struct connection *connection)
{
	connection->is_closed = true;
	strbuf_fini(&connection->answers);
}

static struct connection *connection_of(int fd)
{
	return descriptor_find(fd) ? descriptor_find(fd)->connection : NULL;
}

WRAP(int, socket, int family, int type, int protocol)
{
	if (!task_watcher())
		return __real_socket(family, type, protocol);
	struct connection *connection = mem_zalloc(sizeof(*connection));
	int fd = descriptor_open(connection);

	connection->number = network.n;
	connection->watcher = task_watcher();
	connection->descriptor = descriptor_find(fd);
	strbuf_init(&connection->requests);
	strbuf_init(&connection->answers);
	*array_push(network.connections, network.n, network.cap) = connection;
	return fd;
}

WRAP(int, connect, int fd, const void *address, socklen_t size)
{
	struct connection *connection = connection_of(fd);

	if (!connection)
		return __real_connect(fd, address, size);
	connection->broker = ntohs(((const struct sockaddr_in *)address)->sin_port) - FIRST_PORT;
	after(connection, sim_between(network.history->sim, 0, 2), on_connected, 0);
	errno = EINPROGRESS;
	return -1;
}

WRAP(int, setsockopt, int fd, int level, int name, const void *value, socklen_t size)
{
	return connection_of(fd) ? 0 : __real_setsockopt(fd, level, name, value, size);
}

WRAP(int, getsockopt, int fd, int level, int name, void *value, socklen_t *size)
{
	const struct connection *connection = connection_of(fd);

	if (!connection)
		return __real_getsockopt(fd, level, name, value, size);
	*(int *)value = connection->state == REFUSED ? ECONNREFUSED : 0;
	return 0;
}

WRAP(ssize_t, send, int fd, const void *bytes, size_t n, int flags)
{
	struct connection *connection = connection_of(fd);

	if (!connection)
		return __real_send(fd, bytes, n, flags);
	errno = EPIPE;
	if (connection->state != OPEN)
		return -1;
	strbuf_putn(&connection->requests, bytes, n);
	take_request(connection);
	return (ssize_t)n;
}

WRAP(ssize_t, recv, int fd, void *buffer, size_t room, int flags)
{
	struct connection *connection = connection_of(fd);

	if (!connection)
		return __real_recv(fd, buffer, room, flags);
	size_t n = MIN(room, connection->n_arrived - connection->n_read);

	errno = EAGAIN;
	if (n == 0)
		return connection->state == OPEN ? -1 : 0;
	memcpy(buffer, connection->answers.s + connection->n_read, n);
	connection->n_read += n;
	return (ssize_t)n;
}

/* ---- the name server ---- */

struct found_address {
	struct addrinfo info;
	struct sockaddr_in address;
};

WRAP(int, getaddrinfo, const char *host, const char *port, const struct addrinfo *hints,
	struct addrinfo **out)
{
	if (!task_watcher())
		return __real_getaddrinfo(host, port, hints, out);
	if (hints->ai_flags & AI_NUMERICHOST)
		return EAI_NONAME;
	task_sleep(present_link().lookup);
	struct found_address *found = mem_zalloc(sizeof(*found));

	found->address.sin_family = AF_INET;
	found->address.sin_port = htons((uint16_t)strtol(port, NULL, 10));
	found->address.sin_addr.s_addr = htonl(0xc0000201); /* 192.0.2.1, RFC 5737 */
	found->info.ai_family = AF_INET;
	found->info.ai_addr = (struct sockaddr *)&found->address;
	found->info.ai_addrlen = sizeof(found->address);
	*out = &found->info;
	return 0;
}

WRAP(void, freeaddrinfo, struct addrinfo *found)
{
	if (task_watcher())
		mem_free(&found);
	else
		__real_freeaddrinfo(found);
}
