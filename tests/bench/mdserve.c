/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The brokers of the cluster that zkseed seeds: each listens on a port of its own on 127.0.0.1 and answers what kafops
 * asks at once, mostly from bytes made once (tests/bench/answers). So what is measured is the console.
 *
 *   mdserve MODE [--topics N] [--partitions P] [--brokers B] [--new-brokers N] [--groups N]
 *           [--writes RECORDS-A-SECOND] [--old-topics N] [--prefix TEXT] [--newest-ms TIME]
 *           [--dirs N] [--share PARTITIONS-OF-A-GROUP]
 *
 * MODE is `answering`, or `refusing`: the ports are reserved, and connections are refused.
 * After SIGUSR1, the answers to DescribeLogDirs wait for SIGUSR2.
 * SIGHUP prints one line: for each API, NAME:REQUESTS:BYTES of its answers since the last SIGHUP.
 *
 * Prints the first broker's port (the next ones follow it), to be given to zkseed as --port.
 * Ends when its parent does, or by SIGTERM.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/str.h"
#include "tests/bench/answers.h"
#include "wire/api.h"
#include "tests/lib/api_find.h"

enum { BROKERS_MAX = 128, CLIENTS_MAX = 512, FRAME_MAX = 1 << 20, FIRST_PORT = 20000, LAST_PORT = 32000, TOPICS_MAX = 10000 };

struct client {
	int fd, broker;          /* index */
	uint8_t *buf;
	size_t n;
};

static struct {
	bool is_refusing, holds_dirs;
	struct answers an;
	int listeners[BROKERS_MAX];
	struct wire_writer metadata, logdirs[BROKERS_MAX], reassigning;
	struct client clients[CLIENTS_MAX];
	size_t n_clients;
	int signals;
	struct timespec begun;
	struct api_count {
		size_t requests, bytes;
	} counts[WIRE_APIS], *count;
} sv = { .an = { .prefix = "bench-", .topics = 2000, .partitions = 25, .rf = 3, .brokers = 3, .dirs = 2, .share = 20 } };

[[noreturn]] static void die(const char *what)
{
	fprintf(stderr, "mdserve: %s\n", what);
	exit(1);
}

/* ---- listening -------------------------------------------------------------------- */

static int listen_at(int port)
{
	struct sockaddr_in sa = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), one = 1;

	/* With SO_REUSEADDR another process could bind a port on which we don't listen. */
	if (!sv.is_refusing)
		setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof(one));
	if (bind(fd, (struct sockaddr *)&sa, sizeof(sa)) == 0 && (sv.is_refusing || listen(fd, 64) == 0))
		return fd;
	close(fd);
	return -1;
}

/* Ports in a row that nobody has. */
static void listen_all(void)
{
	int64_t n = 0;

	sv.an.port = FIRST_PORT + (int)getpid() % 1000 * 10;
	while (n < sv.an.brokers) {
		sv.listeners[n] = listen_at(sv.an.port + (int)n);
		if (sv.listeners[n] >= 0) {
			n++;
			continue;
		}
		sv.an.port += (int)n + 1;
		while (n > 0)
			close(sv.listeners[--n]);
		if (sv.an.port > LAST_PORT)
			die("no ports");
	}
}

static void take_client(int broker)
{
	int fd = accept(sv.listeners[broker], NULL, NULL);

	if (fd < 0)
		return;
	if (sv.n_clients == CLIENTS_MAX)
		die("too many connections");
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int)); /* as Kafka does */
	sv.clients[sv.n_clients++] = (struct client){ .fd = fd, .broker = broker, .buf = mem_alloc(FRAME_MAX) };
}

static void drop_client(size_t at)
{
	close(sv.clients[at].fd);
	mem_free(&sv.clients[at].buf);
	sv.clients[at] = sv.clients[--sv.n_clients];
}

/* ---- answering ------------------------------------------------------------------------ */

static void send_all(int fd, const uint8_t *v, size_t n, int flags)
{
	while (n > 0) {
		ssize_t sent = send(fd, v, n, MSG_NOSIGNAL | flags);

		if (sent <= 0)
			return; /* the next read says that it is gone */
		v += sent;
		n -= (size_t)sent;
	}
}

static void answer(const struct client *cl, struct wire_writer *wr, int32_t id)
{
	uint32_t n = (uint32_t)wr->n;
	uint8_t prefix[4] = { (uint8_t)(n >> 24), (uint8_t)(n >> 16), (uint8_t)(n >> 8), (uint8_t)n };

	sv.count->requests++;
	sv.count->bytes += sizeof(prefix) + n;
	answers_set_id(wr, id);
	send_all(cl->fd, prefix, sizeof(prefix), MSG_MORE);
	send_all(cl->fd, wr->data, wr->n, 0);
}

static void answer_once(const struct client *cl, struct wire_writer *wr, int32_t id)
{
	answer(cl, wr, id);
	wire_writer_fini(wr);
}

/* The number behind the prefix; -1: it is no topic of ours. */
static int64_t topic_number(struct wire_span name)
{
	size_t skip = strlen(sv.an.prefix);
	char digits[24];
	int64_t n;

	if (name.n <= skip || memcmp(name.s, sv.an.prefix, skip) != 0 || !str_copyn(digits, sizeof(digits), name.s + skip, name.n - skip))
		return -1;
	for (size_t i = 0; digits[i] == '0' && digits[i + 1] != '\0'; i++)
		digits[i] = ' ';
	return str_to_i64(digits + strspn(digits, " "), 0, INT32_MAX, &n) ? n : -1;
}

/* Of all topics when the list is null. */
static void on_metadata(const struct client *cl, struct wire_reader *rd, int32_t id)
{
	static int64_t wanted[TOPICS_MAX];
	uint32_t n = wire_get_uvarint(rd, "topics");
	struct wire_writer wr;

	if (n == 0) {
		answer(cl, &sv.metadata, id);
		return;
	}
	n -= 1;
	if (n > TOPICS_MAX)
		die("too many topics asked for");
	for (uint32_t i = 0; i < n; i++) {
		wanted[i] = topic_number(wire_get_string(rd, "topic"));
		wire_skip_tags(rd);
	}
	answers_metadata(&sv.an, &wr, wanted, n);
	answer_once(cl, &wr, id);
}

static void follow_writes(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	int64_t ms = (now.tv_sec - sv.begun.tv_sec) * 1000 + (now.tv_nsec - sv.begun.tv_nsec) / 1000000;

	sv.an.written = sv.an.writes * ms / 1000;
}

/* Of all topics when the list is null. It answers all partitions of a requested topic. */
static void on_logdirs(const struct client *cl, struct wire_reader *rd, int32_t id)
{
	static int64_t wanted[TOPICS_MAX];
	uint32_t n_plus_1 = wire_get_uvarint(rd, "topics");
	struct wire_writer wr;
	size_t n = 0;

	if (n_plus_1 == 0 && sv.an.writes == 0) {
		answer(cl, &sv.logdirs[cl->broker], id);
		return;
	}
	for (; n + 1 < n_plus_1 && n < TOPICS_MAX; n++) {
		wanted[n] = topic_number(wire_get_string(rd, "topic"));
		for (uint32_t k = wire_get_count(rd, 1, 1, "partitions"); k > 0; k--)
			wire_get_i32(rd, "partition");
		wire_skip_tags(rd);
	}
	answers_logdirs(&sv.an, &wr, cl->broker + 1, n_plus_1 > 0 ? wanted : NULL, n);
	answer_once(cl, &wr, id);
}

/* False: it is nothing that these brokers answer. */
static bool on_request(const struct client *cl, const uint8_t *frame, size_t n)
{
	const struct wire_api_row *row;
	struct wire_reader rd;
	struct wire_writer wr;
	int16_t key, version;
	int32_t id;

	wire_reader_init(&rd, frame, n, false);
	key = wire_get_i16(&rd, "key");
	version = wire_get_i16(&rd, "version");
	id = wire_get_i32(&rd, "correlation id");
	(void)wire_get_string_or_null(&rd, "client id");
	row = wire_api_find(key);
	if (row == NULL || !wire_reader_ok(&rd))
		return false;
	rd.is_flexible = version >= row->flexible_from;
	wire_skip_tags(&rd);
	sv.count = &sv.counts[row - wire_api_get(0)];
	follow_writes();
	if (key == wire_api_get(WIRE_API_VERSIONS)->key) {
		answers_versions(&wr, version);
		answer_once(cl, &wr, id);
	} else if (key == wire_api_get(WIRE_METADATA)->key && version == ANSWERS_VERSION_METADATA) {
		on_metadata(cl, &rd, id);
	} else if (key == wire_api_get(WIRE_DESCRIBE_LOG_DIRS)->key && version == ANSWERS_VERSION_LOGDIRS) {
		on_logdirs(cl, &rd, id);
	} else if (key == wire_api_get(WIRE_DESCRIBE_CONFIGS)->key && version == ANSWERS_VERSION_CONFIGS) {
		answers_requested_configs(&wr, &rd);
		answer_once(cl, &wr, id);
	} else if (key == wire_api_get(WIRE_LIST_REASSIGNMENTS)->key) {
		answer(cl, &sv.reassigning, id);
	} else if (key == wire_api_get(WIRE_LIST_GROUPS)->key && version == ANSWERS_VERSION_GROUPS) {
		answers_groups(&sv.an, &wr, cl->broker + 1);
		answer_once(cl, &wr, id);
	} else if (key == wire_api_get(WIRE_DESCRIBE_GROUPS)->key && version == ANSWERS_VERSION_GROUPS) {
		answers_members(&sv.an, &wr, &rd);
		answer_once(cl, &wr, id);
	} else if (key == wire_api_get(WIRE_OFFSET_FETCH)->key && version == ANSWERS_VERSION_COMMITS) {
		answers_commits(&sv.an, &wr, &rd);
		answer_once(cl, &wr, id);
	} else if (key == wire_api_get(WIRE_LIST_OFFSETS)->key && version == ANSWERS_VERSION_OFFSETS) {
		answers_offsets(&sv.an, &wr, &rd);
		answer_once(cl, &wr, id);
	} else {
		return false;
	}
	return true;
}

static bool is_held(const uint8_t *frame)
{
	return sv.holds_dirs && (frame[0] << 8 | frame[1]) == wire_api_get(WIRE_DESCRIBE_LOG_DIRS)->key;
}

/* False: these brokers can't answer a request. */
static bool answer_client(struct client *cl)
{
	while (cl->n >= 4) {
		size_t n = (size_t)cl->buf[0] << 24 | (size_t)cl->buf[1] << 16 | (size_t)cl->buf[2] << 8 | cl->buf[3];

		if (n > FRAME_MAX - 4)
			return false;
		if (cl->n < n + 4 || is_held(cl->buf + 4))
			break;
		if (!on_request(cl, cl->buf + 4, n))
			return false;
		memmove(cl->buf, cl->buf + 4 + n, cl->n - 4 - n);
		cl->n -= 4 + n;
	}
	return true;
}

/* False: gone, or of no use. */
static bool read_client(struct client *cl)
{
	ssize_t got = recv(cl->fd, cl->buf + cl->n, FRAME_MAX - cl->n, 0);

	if (got <= 0)
		return false;
	cl->n += (size_t)got;
	return answer_client(cl);
}

static void print_counts(void)
{
	for (enum wire_api api = 0; api < WIRE_APIS; api++)
		if (sv.counts[api].requests > 0)
			printf("%s:%zu:%zu ", wire_api_get(api)->name, sv.counts[api].requests, sv.counts[api].bytes);
	putchar('\n');
	fflush(stdout);
	memset(sv.counts, 0, sizeof(sv.counts));
}

/* False when the end is asked for. */
static bool on_signal(void)
{
	struct signalfd_siginfo si;

	if (read(sv.signals, &si, sizeof(si)) != sizeof(si))
		return true;
	if (si.ssi_signo == SIGHUP) {
		print_counts();
		return true;
	}
	sv.holds_dirs = si.ssi_signo == SIGUSR1;
	for (size_t i = sv.n_clients; i-- > 0;)
		if (!answer_client(&sv.clients[i]))
			drop_client(i);
	return si.ssi_signo != SIGTERM;
}

/* ---- start --------------------------------------------------------------------------------- */

static void serve(void)
{
	for (;;) {
		struct pollfd fds[1 + BROKERS_MAX + CLIENTS_MAX];
		size_t n = 0, n_clients = sv.n_clients;

		fds[n++] = (struct pollfd){ .fd = sv.signals, .events = POLLIN };
		for (int64_t b = 0; b < sv.an.brokers; b++)
			fds[n++] = (struct pollfd){ .fd = sv.is_refusing ? -1 : sv.listeners[b], .events = POLLIN };
		for (size_t i = 0; i < n_clients; i++)
			fds[n++] = (struct pollfd){ .fd = sv.clients[i].fd, .events = POLLIN };
		if (poll(fds, n, -1) < 0 && errno != EINTR)
			die(strerror(errno));
		for (size_t i = n_clients; i-- > 0;)
			if (fds[1 + (size_t)sv.an.brokers + i].revents != 0 && !read_client(&sv.clients[i]))
				drop_client(i);
		for (int64_t b = 0; b < sv.an.brokers; b++)
			if (fds[1 + b].revents != 0)
				take_client((int)b);
		if (fds[0].revents != 0 && !on_signal())
			return;
	}
}

static void make_answers(void)
{
	answers_metadata(&sv.an, &sv.metadata, NULL, 0);
	answers_reassigning(&sv.reassigning);
	for (int64_t b = 0; b < sv.an.brokers; b++)
		answers_logdirs(&sv.an, &sv.logdirs[b], b + 1, NULL, 0);
}

static void take_signals(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGUSR1);
	sigaddset(&set, SIGUSR2);
	sigaddset(&set, SIGHUP);
	sigaddset(&set, SIGTERM);
	sigprocmask(SIG_BLOCK, &set, NULL);
	sv.signals = signalfd(-1, &set, SFD_CLOEXEC);
	prctl(PR_SET_PDEATHSIG, SIGTERM);
}

static void options(int argc, char **argv)
{
	const struct { const char *name; int64_t *v, most; } numbers[] = {
		{ "--topics", &sv.an.topics, 100000 }, { "--partitions", &sv.an.partitions, 200000 }, { "--groups", &sv.an.groups, 100000 },
		{ "--brokers", &sv.an.brokers, BROKERS_MAX }, { "--new-brokers", &sv.an.new_brokers, BROKERS_MAX },
		{ "--writes", &sv.an.writes, 100000 }, { "--old-topics", &sv.an.old_topics, 100000 },
		{ "--newest-ms", &sv.an.newest_ms, INT64_MAX }, { "--dirs", &sv.an.dirs, 100 }, { "--share", &sv.an.share, 200000 },
	};
	const char *mode = argc > 1 ? argv[1] : "";

	sv.is_refusing = strcmp(mode, "refusing") == 0;
	if (!sv.is_refusing && strcmp(mode, "answering") != 0)
		die("the first argument must be answering or refusing");
	for (int i = 2; i < argc; i += 2) {
		bool ok = i + 1 < argc && strcmp(argv[i], "--prefix") == 0;

		if (ok)
			sv.an.prefix = argv[i + 1];
		for (size_t k = 0; i + 1 < argc && k < sizeof(numbers) / sizeof(numbers[0]); k++)
			if (strcmp(argv[i], numbers[k].name) == 0)
				ok = str_to_i64(argv[i + 1], 1, numbers[k].most, numbers[k].v);
		if (!ok)
			die("usage: mdserve MODE [--topics N] [--partitions P] [--brokers B] [--new-brokers N] [--groups N] "
			"[--writes N] [--old-topics N] [--prefix TEXT] [--newest-ms TIME] [--dirs N] [--share N]");
	}
}

int main(int argc, char **argv)
{
	options(argc, argv);
	clock_gettime(CLOCK_MONOTONIC, &sv.begun);
	take_signals();
	listen_all();
	make_answers();
	printf("%d\n", sv.an.port);
	fflush(stdout);
	serve();
	return 0;
}
