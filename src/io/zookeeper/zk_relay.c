/* SPDX-License-Identifier: Apache-2.0 */
/* The relay's listeners and its loop. */
#include "zk_relay.h"

#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/eventfd.h>

#include "base/fd.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/thread.h"
#include "io/clock.h"
#include "io/shared_logins.h"
#include "zk_link.h"

enum {
	SLOTS = 16, /* the session, its lanes, a search, and some that are ending */
	ACCEPT_PAUSE_MS = 500,
	LOGIN_PAUSE_FIRST_MS = 30 * 1000,
	LOGIN_PAUSE_MAX_MS = 300 * 1000
};

struct listener {
	int fd;
	size_t failures; /* each one moves on to the name's next address */
};

struct relay_slot {
	struct zk_link *link; /* NULL: free */
	size_t server;
	enum link_step reported;
	bool follows_cut_login;
};

struct zk_relay {
	const struct zk_options *opt;
	zk_relay_fn *report;
	void *ctx;
	struct thread *thread;
	int stop_fd;
	struct listener listeners[ZKCONNECT_SERVERS_MAX];
	size_t n_listeners;
	mono_ms next_accept;
	bool has_warned;
	struct relay_slot slots[SLOTS];
	struct zk_relay_report refusal; /* of the last login */
	bool was_login_cut;             /* and none has succeeded since */
	dur_ms login_pause;
	atomic_llong next_login; /* monotonic */
};

/* ---- who connects ---- */

struct ends {
	struct sockaddr_in own, peer;
};

static bool get_ends(int fd, struct ends *out)
{
	socklen_t size = sizeof(out->own);

	*out = (struct ends){ .own.sin_family = AF_UNSPEC };
	return getsockname(fd, (struct sockaddr *)&out->own, &size) == 0 &&
		out->own.sin_family == AF_INET &&
		getpeername(fd, (struct sockaddr *)&out->peer, &size) == 0;
}

static bool is_same_address(const struct sockaddr_in *a, const struct sockaddr_in *b)
{
	return a->sin_port == b->sin_port && a->sin_addr.s_addr == b->sin_addr.s_addr;
}

/* Tries each descriptor, because a chroot may lack /proc. A new socket gets the lowest one. */
static bool is_from_this_process(int accepted)
{
	struct ends near, far;

	if (!get_ends(accepted, &near))
		return false;
	for (int fd = 0; fd < OWN_FDS_MAX; fd++) {
		bool is_other_end = get_ends(fd, &far) && is_same_address(&far.own, &near.peer) &&
			is_same_address(&far.peer, &near.own);

		/* Checks again, because the library may have reused the port after a reset. */
		if (is_other_end)
			return get_ends(accepted, &near);
	}
	return false;
}

static bool admits(struct zk_relay *relay, int fd)
{
	if (!is_from_this_process(fd)) {
		if (!relay->has_warned)
			log_put(LOG_INFO, "zk",
				"the relay closed a connection whose other end isn't open in this "
				"process");
		relay->has_warned = true;
		return false;
	}
	if (zk_relay_login_pause(relay) > 0) {
		relay->report(relay->ctx, &relay->refusal);
		return false;
	}
	return true;
}

static struct relay_slot *free_slot(struct zk_relay *relay)
{
	for (size_t i = 0; i < SLOTS; i++)
		if (!relay->slots[i].link)
			return &relay->slots[i];
	return NULL;
}

/* The listener stays readable, so the loop would spin without a pause. */
static void pause_accepting(struct zk_relay *relay, size_t server)
{
	struct zk_relay_report report = { .server = server, .step = STEP_TCP };

	relay->next_accept.ms = clock_mono().ms + ACCEPT_PAUSE_MS;
	err_because(&report.err, ERR_IO, BECAUSE_FILE_LIMIT, FILE_LIMIT_TEXT);
	relay->report(relay->ctx, &report);
}

static void accept_connection(struct zk_relay *relay, size_t server)
{
	const struct listener *listener = &relay->listeners[server];
	struct relay_slot *slot = free_slot(relay);
	int fd = accept4(listener->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	int yes = 1;

	if (fd < 0 && (errno == EMFILE || errno == ENFILE))
		pause_accepting(relay, server);
	if (fd < 0 || !slot || !admits(relay, fd)) {
		fd_close(fd);
		return;
	}
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof(yes));
	*slot = (struct relay_slot){ .server = server, .follows_cut_login = relay->was_login_cut };
	slot->link = zk_link_new(
		fd, &relay->opt->connect.servers[server], relay->opt->access, listener->failures);
}

/* ---- the loop ---- */

static void pause_logins(struct zk_relay *relay, const struct zk_relay_report *refusal)
{
	if (!(refusal->err.causes & BECAUSE_LOGIN_PAUSED))
		shared_login_refused(relay->opt->access->login, &refusal->err);
	relay->refusal = *refusal;
	relay->login_pause =
		dur_doubled(relay->login_pause, LOGIN_PAUSE_FIRST_MS, LOGIN_PAUSE_MAX_MS);
	atomic_store(&relay->next_login, clock_mono().ms + relay->login_pause);
}

dur_ms zk_relay_login_pause(struct zk_relay *relay)
{
	return dur_longer(atomic_load(&relay->next_login) - clock_mono().ms, 0);
}

/* Old servers refuse a login by closing the connection. A server that stops does that only once. */
static void excuse_cut_login(struct zk_relay *relay, struct err *err)
{
	relay->was_login_cut = true;
	*err = (struct err){ .code = ERR_NONE };
	err_set(err, ERR_NET, "the server closed the connection");
}

static void run_slot(struct zk_relay *relay, struct relay_slot *slot)
{
	struct zk_relay_report report = { .server = slot->server };
	bool is_alive = zk_link_run(slot->link, &report.err);
	bool has_failed, has_advanced;

	if (zk_link_was_login_cut(slot->link) && !slot->follows_cut_login)
		excuse_cut_login(relay, &report.err);
	report.step = zk_link_step(slot->link);
	has_failed = report.err.code != ERR_NONE && slot->reported != STEP_DONE;
	has_advanced = is_alive && report.step != slot->reported;
	slot->reported = report.step;
	if (report.err.causes & BECAUSE_LOGIN_REFUSED)
		pause_logins(relay, &report);
	if (has_advanced && report.step == STEP_DONE) {
		shared_login_accepted(relay->opt->access->login);
		relay->login_pause = 0;
		relay->was_login_cut = false;
	}
	if (has_failed || has_advanced)
		relay->report(relay->ctx, &report);
	if (is_alive)
		return;
	if (report.step != STEP_DONE) {
		shared_login_undecided(relay->opt->access->login);
		relay->listeners[slot->server].failures++;
	}
	zk_link_free(&slot->link);
}

/* False when the relay is to stop. */
static bool run_turn(struct zk_relay *relay)
{
	struct pollfd fds[1 + ZKCONNECT_SERVERS_MAX + SLOTS * ZK_LINK_FDS_MAX];
	bool is_accepting = clock_mono().ms >= relay->next_accept.ms;
	size_t n_listeners = is_accepting ? relay->n_listeners : 0;
	dur_ms wait = is_accepting ? -1 : ACCEPT_PAUSE_MS;
	size_t n = 0;

	fds[n++] = (struct pollfd){ .fd = relay->stop_fd, .events = POLLIN };
	for (size_t i = 0; i < n_listeners; i++)
		fds[n++] = (struct pollfd){ .fd = relay->listeners[i].fd, .events = POLLIN };
	for (size_t i = 0; i < SLOTS; i++)
		if (relay->slots[i].link)
			n += zk_link_poll(relay->slots[i].link, fds + n, &wait);
	poll(fds, n, (int)wait);
	for (size_t i = 0; i < n_listeners; i++)
		if (fds[1 + i].revents)
			accept_connection(relay, i);
	for (size_t i = 0; i < SLOTS; i++)
		if (relay->slots[i].link)
			run_slot(relay, &relay->slots[i]);
	return fds[0].revents == 0;
}

static void run(void *arg)
{
	struct zk_relay *relay = arg;

	while (run_turn(relay))
		continue;
	for (size_t i = 0; i < SLOTS; i++)
		zk_link_free(&relay->slots[i].link);
}

/* ---- start and end ---- */

static bool add_listener(struct zk_relay *relay, struct resolve_addr *addr)
{
	struct sockaddr_in any_port = { .sin_family = AF_INET,
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	struct sockaddr *bound = (struct sockaddr *)&addr->sa;
	socklen_t size = sizeof(addr->sa);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return false;
	addr->server = relay->n_listeners;
	relay->listeners[relay->n_listeners++].fd = fd;
	return bind(fd, (struct sockaddr *)&any_port, sizeof(any_port)) == 0 &&
		listen(fd, SOMAXCONN) == 0 && getsockname(fd, bound, &size) == 0 &&
		resolve_text(bound, addr->text);
}

/* A failure sets errno. */
static bool start(struct zk_relay *relay, struct resolve_result *addrs)
{
	relay->stop_fd = eventfd(0, EFD_CLOEXEC);
	if (relay->stop_fd < 0)
		return false;
	for (size_t i = 0; i < addrs->n; i++) {
		const struct zkserver *server = &relay->opt->connect.servers[i];

		if (!add_listener(relay, &addrs->v[i]))
			return false;
		log_put(LOG_INFO, "zk", "the relay at %s leads to %s, port %d", addrs->v[i].text,
			server->host, server->port);
	}
	relay->thread = thread_start(run, relay);
	return relay->thread != NULL;
}

struct zk_relay *zk_relay_new(const struct zk_options *opt, zk_relay_fn *report, void *ctx,
	struct resolve_result *addrs, struct err *err)
{
	struct zk_relay *relay = mem_zalloc(sizeof(*relay));

	relay->opt = opt;
	relay->report = report;
	relay->ctx = ctx;
	*addrs = (struct resolve_result){ .n = opt->connect.n_servers };
	addrs->v = mem_array(addrs->n, sizeof(*addrs->v));
	if (!start(relay, addrs)) {
		err_set(err, ERR_IO,
			"can't open a port on 127.0.0.1 for the connection to ZooKeeper: %s",
			ERRNO_TEXT(errno));
		zk_relay_free(&relay);
	}
	return relay;
}

void zk_relay_stop(struct zk_relay *relay)
{
	if (!relay || !relay->thread)
		return;
	(void)eventfd_write(relay->stop_fd, 1);
	thread_join(&relay->thread);
}

void zk_relay_free(struct zk_relay **pp)
{
	struct zk_relay *relay = *pp;

	if (!relay)
		return;
	zk_relay_stop(relay);
	for (size_t i = 0; i < relay->n_listeners; i++)
		fd_close(relay->listeners[i].fd);
	fd_close(relay->stop_fd);
	mem_free(pp);
}
