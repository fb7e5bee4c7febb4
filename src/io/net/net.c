/* SPDX-License-Identifier: Apache-2.0 */
/*
 * resolving → connecting (up to NET_FDS_MAX addresses at a time) → asking the proxy → handshaking → open;
 * from each of them → failed, for good.
 */
#include "io/net/net.h"

#include <assert.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/route.h"
#include "io/net/net_tls.h"
#include "io/net/resolve.h"
#include "socks.h"

enum { NAME_MAX_BYTES = ZKCONNECT_HOST_MAX + 16, NAMED_MAX = 3, CALLER_PREFIX_BYTES = 20 };

struct attempt {
	int fd; /* -1: free */
	size_t address;
};

struct net {
	enum net_state state;
	struct err err;
	enum link_step step;
	struct zkserver server;        /* as advertised */
	struct zkserver target;        /* after the map */
	struct zkserver peer;          /* the proxy, or else the target */
	bool has_proxy;
	bool is_tunnel;                /* the peer only forwards */
	bool lacks_map;                /* there is a map, but without this address */
	struct socks socks;
	char name[3 * NAME_MAX_BYTES];
	struct net_tls *tls;           /* borrowed; NULL: plain */
	dur_ms timeout_ms;
	dur_ms after_lookup_ms; /* the timeout that follows a lookup with a limit of its own; 0: none */
	mono_ms until;
	struct resolve_lookup *lookup; /* while resolving */
	struct resolve_result addresses;
	size_t order[RESOLVE_ADDRS_MAX];
	int why[RESOLVE_ADDRS_MAX];    /* errno by address; 0 when it has not failed */
	size_t n_begun;                /* of `order` */
	size_t rotation;               /* where in `order` to begin */
	mono_ms last_begun;
	struct attempt attempts[NET_FDS_MAX];
	int fd;                        /* of the one that answered, else -1 */
	struct net_session *session;
	wall_ms certificate_expiry;
	bool wants_out, is_closed, has_heard;
};

/* ---- sockets ------------------------------------------------------------------ */

static enum net_io socket_result(ssize_t rc, enum net_io wants, size_t *n, int *sys_errno)
{
	*n = rc > 0 ? (size_t)rc : 0;
	if (rc >= 0)
		return NET_IO_DONE;
	if (errno == EAGAIN || errno == EINTR)
		return wants;
	*sys_errno = errno;
	return errno == ECONNRESET || errno == EPIPE ? NET_IO_CLOSED : NET_IO_FAILED;
}

enum net_io net_socket_read(int fd, void *buf, size_t size, size_t *n, int *sys_errno)
{
	ssize_t rc = recv(fd, buf, size, 0);

	return rc == 0 ? NET_IO_CLOSED : socket_result(rc, NET_IO_WANTS_IN, n, sys_errno);
}

enum net_io net_socket_write(int fd, const void *bytes, size_t size, size_t *n, int *sys_errno)
{
	return socket_result(send(fd, bytes, size, MSG_NOSIGNAL), NET_IO_WANTS_OUT, n, sys_errno);
}

/* Valid until the block ends. */
#define REASON(sys_errno) reason(sys_errno, ERRNO_TEXT(sys_errno))

static const char *reason(int sys_errno, const char *usual)
{
	switch (sys_errno) {
	case ECONNREFUSED:
		return "connection refused: nothing listens on this port";
	case EHOSTUNREACH:
	case ENETUNREACH:
	case EHOSTDOWN:
		return "no route to the host";
	case ETIMEDOUT:
		return "timed out";
	case ECONNRESET:
		return "the connection was reset";
	default:
		return usual;
	}
}

enum net_io net_socket_error(int sys_errno, struct err *err)
{
	bool is_late = sys_errno == ETIMEDOUT;

	err_because(err, is_late ? ERR_TIMEOUT : ERR_NET, is_late ? BECAUSE_TIME_LIMIT : 0, "%s", REASON(sys_errno));
	return NET_IO_FAILED;
}

/* ---- failing -------------------------------------------------------------------- */

static void let_go(struct net *nt)
{
	net_session_free(&nt->session);
	resolve_end(&nt->lookup);
	for (size_t i = 0; i < NET_FDS_MAX; i++) {
		fd_close(nt->attempts[i].fd);
		nt->attempts[i].fd = -1;
	}
	fd_close(nt->fd);
	nt->fd = -1;
}

/* Replaces other advice where both don't fit. */
static void advise_map(struct net *nt)
{
	char address[NAME_MAX_BYTES], advice[2 * NAME_MAX_BYTES];
	struct err why = nt->err;

	zkserver_text(&nt->server, address, sizeof(address));
	str_printf(advice, sizeof(advice), "Add --map-address %s=HOST:PORT", address);
	if (CALLER_PREFIX_BYTES + strlen(why.text) + strlen(advice) >= LINK_ERROR_MAX)
		why.text[str_sentence(why.text)] = '\0';
	err_init(&nt->err);
	err_because(&nt->err, why.code, why.causes, "%s. %s", why.text, advice);
}

/* nt->err is set. */
static bool lacks_descriptor(const struct net *nt)
{
	for (size_t i = 0; nt->state == NET_CONNECTING && i < nt->addresses.n; i++)
		if (nt->why[i] == EMFILE || nt->why[i] == ENFILE)
			return true;
	return nt->addresses.lacks_descriptor || (nt->err.causes & BECAUSE_FILE_LIMIT);
}

static void failed(struct net *nt)
{
	bool is_own_fault = lacks_descriptor(nt);

	if (is_own_fault) {
		err_init(&nt->err);
		err_because(&nt->err, ERR_IO, BECAUSE_FILE_LIMIT, FILE_LIMIT_TEXT);
	}
	err_wrap(&nt->err, "%s", nt->name);
	nt->err.causes |= BECAUSE_CONNECTION;
	if (nt->lacks_map && !is_own_fault && (nt->step == STEP_NAME || nt->step == STEP_TCP))
		advise_map(nt);
	let_go(nt);
	nt->state = NET_FAILED;
}

/* "none of its 2 addresses answers: 10.0.0.1:9092 timed out; ..." */
static void put_addresses(const struct net *nt, struct strbuf *out)
{
	strbuf_printf(out, "can't connect to any of its %zu addresses: ", nt->addresses.n);
	for (size_t i = 0; i < nt->addresses.n && i < NAMED_MAX; i++)
		strbuf_printf(out, "%s%s %s", i > 0 ? "; " : "", nt->addresses.v[i].text,
			      nt->why[i] ? REASON(nt->why[i]) : "does not answer");
	if (nt->addresses.n > NAMED_MAX)
		strbuf_put(out, "; ...");
}

static void put_one_address(const struct net *nt, struct strbuf *out)
{
	const char *text = nt->addresses.v[0].text;

	if (!nt->is_tunnel && strcmp(text, nt->name) != 0)
		strbuf_printf(out, "%s: ", text);
	strbuf_put(out, REASON(nt->why[0]));
}

static void fail_refused(struct net *nt)
{
	SCOPED_STRBUF(text);

	if (nt->is_tunnel && nt->why[0] == ECONNREFUSED)
		strbuf_printf(&text, "the %s refuses the connection", nt->has_proxy ? "proxy" : "forwarded port");
	else if (nt->addresses.n == 1 || nt->is_tunnel)
		put_one_address(nt, &text);
	else
		put_addresses(nt, &text);
	if (nt->is_tunnel)
		strbuf_put(&text, nt->has_proxy ? ". Start the proxy (ssh -D), or check --proxy" :
						  ". Start the port forward, or check --map-address");
	err_because(&nt->err, ERR_NET, nt->why[0] == ETIMEDOUT ? BECAUSE_TIME_LIMIT : 0, "%s", text.s);
	failed(nt);
}

static void fail_late(struct net *nt)
{
	char within[UNITS_TEXT_MAX];

	units_limit(within, nt->timeout_ms);
	if (nt->state == NET_RESOLVING)
		err_because(&nt->err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: no answer from the name server within %s", within);
	else if (nt->step == STEP_PROXY)
		err_because(&nt->err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: no answer from the proxy within %s. Check that --proxy names a running SOCKS5 proxy",
			within);
	else if (nt->step == STEP_TCP)
		err_because(&nt->err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: %scan't connect within %s. The host is down, or a firewall blocks the port",
			nt->has_proxy ? "the proxy " : "", within);
	else if (net_is_tunnel_silent(nt))
		(void)net_tunnel_late(nt, nt->timeout_ms, &nt->err);
	else
		err_because(&nt->err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: no answer to the TLS handshake within %s. Does this port use TLS?",
			within);
	failed(nt);
}

/* ssh accepts a connection before it tries the far end, and only closes it if that fails. */
static void note_closed(struct net *nt, const char *if_direct)
{
	nt->is_closed = true;
	if (!net_is_tunnel_silent(nt)) {
		err_set(&nt->err, ERR_NET, "%s", if_direct);
		return;
	}
	nt->step = STEP_TCP;
	err_because(&nt->err, ERR_NET, BECAUSE_TUNNEL_CLOSED, "the tunnel closed the connection before the broker answered. Check that its far end reaches the broker, "
		"then the client settings");
}

/* ---- resolving --------------------------------------------------------------------- */

/* The kinds of addresses in turn, beginning with the first; within a kind the resolver's order. */
static void put_in_turn(struct net *nt)
{
	sa_family_t first = nt->addresses.v[0].sa.ss_family;
	size_t at[2] = { 0, 0 }, n = nt->addresses.n;

	for (size_t i = 0, kind = 0; i < n; kind = 1 - kind) {
		size_t *a = &at[kind];

		while (*a < n && (nt->addresses.v[*a].sa.ss_family == first) != (kind == 0))
			++*a;
		if (*a < n)
			nt->order[i++] = (*a)++;
	}
}

static void step_resolving(struct net *nt)
{
	if (!resolve_take(nt->lookup, &nt->addresses))
		return;
	resolve_end(&nt->lookup);
	if (nt->addresses.n == 0) {
		err_set(&nt->err, ERR_NET, "%s%s", nt->addresses.why[0] ? nt->addresses.why[0] : "the host name has no address",
			nt->has_proxy ? ". Check --proxy" : nt->is_tunnel ? ". Check the local side of --map-address" : "");
		failed(nt);
		return;
	}
	put_in_turn(nt);
	nt->state = NET_CONNECTING;
	if (!nt->has_proxy)
		nt->step = STEP_TCP;
}

/* ---- connecting --------------------------------------------------------------------- */

static void reached_broker(struct net *nt)
{
	nt->wants_out = false;
	nt->state = nt->tls ? NET_HANDSHAKING : NET_OPEN;
	nt->step = nt->tls ? STEP_TLS : STEP_KAFKA;
	if (!nt->tls)
		return;
	nt->session = net_session_new(nt->tls, nt->server.host, nt->fd, &nt->err);
	if (!nt->session)
		failed(nt);
}

static void connected(struct net *nt, int fd)
{
	for (size_t i = 0; i < NET_FDS_MAX; i++)
		if (nt->attempts[i].fd == fd)
			nt->attempts[i].fd = -1;
	let_go(nt);
	nt->fd = fd;
	if (nt->has_proxy)
		nt->state = NET_ASKING_PROXY;
	else
		reached_broker(nt);
}

static int open_socket(sa_family_t family)
{
	int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), one = 1;

	/* Small requests are not to wait for each other; a connection that died unheard is to be noticed. */
	if (fd >= 0) {
		setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof(one));
		setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &one, sizeof(one));
	}
	return fd;
}

static void begin_attempt(struct net *nt, struct attempt *at, size_t address)
{
	const struct sockaddr_storage *sa = &nt->addresses.v[address].sa;
	socklen_t size = sa->ss_family == AF_INET6 ? sizeof(struct sockaddr_in6) : sizeof(struct sockaddr_in);
	int fd = open_socket(sa->ss_family);

	if (fd >= 0 && (connect(fd, (const struct sockaddr *)sa, size) == 0 || errno == EINPROGRESS)) {
		*at = (struct attempt){ fd, address };
		return;
	}
	nt->why[address] = errno;
	fd_close(fd);
}

/* A free slot; *n_busy counts the others. */
static struct attempt *free_attempt(struct net *nt, size_t *n_busy)
{
	struct attempt *found = NULL;

	*n_busy = 0;
	for (size_t i = 0; i < NET_FDS_MAX; i++) {
		if (nt->attempts[i].fd >= 0)
			++*n_busy;
		else
			found = &nt->attempts[i];
	}
	return found;
}

static void begin_attempts(struct net *nt, mono_ms now)
{
	size_t n_busy;
	struct attempt *at;

	while ((at = free_attempt(nt, &n_busy)) != NULL && nt->n_begun < nt->addresses.n) {
		if (n_busy > 0 && mono_since(now, nt->last_begun) < NET_NEXT_ADDRESS_MS)
			return;
		nt->last_begun = now;
		begin_attempt(nt, at, nt->order[(nt->rotation + nt->n_begun++) % nt->addresses.n]);
	}
	if (n_busy == 0)
		fail_refused(nt);
}

/* True when it is connected. */
static bool look_at(struct net *nt, struct attempt *at)
{
	struct pollfd pfd = { .fd = at->fd, .events = POLLOUT };
	int sys_errno = 0;
	socklen_t size = sizeof(sys_errno);

	if (at->fd < 0 || poll(&pfd, 1, 0) <= 0)
		return false;
	getsockopt(at->fd, SOL_SOCKET, SO_ERROR, &sys_errno, &size);
	if (sys_errno == 0 && (pfd.revents & POLLOUT))
		return true;
	nt->why[at->address] = sys_errno ? sys_errno : ECONNREFUSED;
	close(at->fd);
	at->fd = -1;
	/* The next one need not wait. */
	nt->last_begun = (mono_ms){ nt->last_begun.ms - NET_NEXT_ADDRESS_MS };
	return false;
}

static void step_connecting(struct net *nt, mono_ms now)
{
	for (size_t i = 0; i < NET_FDS_MAX; i++)
		if (look_at(nt, &nt->attempts[i])) {
			connected(nt, nt->attempts[i].fd);
			return;
		}
	begin_attempts(nt, now);
}

/* ---- asking the proxy ------------------------------------------------------------------ */

static enum net_io talk_to_proxy(struct net *nt)
{
	struct socks *sk = &nt->socks;
	enum net_io io;
	int sys_errno = 0;
	size_t n = 0;

	if (sk->n_written < sk->n_out) {
		io = net_socket_write(nt->fd, sk->out + sk->n_written, sk->n_out - sk->n_written, &n, &sys_errno);
		sk->n_written += n;
	} else {
		io = net_socket_read(nt->fd, sk->in + sk->n_in, sk->n_wanted - sk->n_in, &n, &sys_errno);
		if (io == NET_IO_DONE && !socks_take(sk, n, &nt->err))
			return NET_IO_FAILED;
	}
	return io == NET_IO_FAILED ? net_socket_error(sys_errno, &nt->err) : io;
}

static void step_asking_proxy(struct net *nt)
{
	enum net_io io = NET_IO_DONE;

	while (io == NET_IO_DONE && nt->socks.phase != SOCKS_DONE)
		io = talk_to_proxy(nt);
	nt->wants_out = io == NET_IO_WANTS_OUT;
	if (nt->socks.phase != SOCKS_GREETING)
		nt->step = STEP_TCP;
	if (io == NET_IO_CLOSED && nt->step == STEP_PROXY)
		err_set(&nt->err, ERR_NET, "the proxy closed the connection without an answer. Check that --proxy names a running SOCKS5 proxy");
	else if (io == NET_IO_CLOSED)
		err_set(&nt->err, ERR_NET, "the proxy closed the connection instead of connecting to the broker. Check the proxy's log");
	if (nt->err.code)
		failed(nt);
	else if (io == NET_IO_DONE)
		reached_broker(nt);
}

/* ---- handshaking ---------------------------------------------------------------------- */

static void step_handshaking(struct net *nt)
{
	enum net_io io = net_session_handshake(nt->session, &nt->err);

	nt->wants_out = io == NET_IO_WANTS_OUT;
	nt->certificate_expiry = net_session_expiry(nt->session);
	nt->has_heard = net_session_has_heard(nt->session);
	if (io == NET_IO_DONE) {
		nt->state = NET_OPEN;
		nt->step = STEP_KAFKA;
	}
	if (io == NET_IO_CLOSED)
		note_closed(nt, "the server closed the connection during the TLS handshake. Does this port use TLS? Check security.protocol");
	if (nt->err.code)
		failed(nt);
}

/* ---- the whole ------------------------------------------------------------------------- */

static void choose_way(struct net *nt, const struct route *route)
{
	const struct zkserver *local = route_find(route, nt->server.host, nt->server.port), *proxy = route_proxy(route);
	bool is_forward = local || route_is_local(route, nt->server.host, nt->server.port);
	char server[NAME_MAX_BYTES], target[NAME_MAX_BYTES], peer[NAME_MAX_BYTES];

	nt->target = local ? *local : nt->server;
	nt->peer = proxy ? *proxy : nt->target;
	nt->has_proxy = proxy != NULL;
	nt->is_tunnel = proxy || is_forward;
	nt->lacks_map = route && route->n_map > 0 && !is_forward;
	nt->step = proxy ? STEP_PROXY : STEP_NAME;
	socks_init(&nt->socks, &nt->target);
	zkserver_text(&nt->server, server, sizeof(server));
	zkserver_text(&nt->target, target, sizeof(target));
	zkserver_text(&nt->peer, peer, sizeof(peer));
	str_printf(nt->name, sizeof(nt->name), "%s%s%s%s%s", server, local ? " via " : "", local ? target : "",
		   proxy ? " via proxy " : "", proxy ? peer : "");
}

struct net *net_new(const char *host, int port, const struct route *route, struct net_tls *tls, dur_ms timeout_ms, mono_ms now)
{
	struct net *nt = mem_zalloc(sizeof(*nt));

	nt->fd = -1;
	for (size_t i = 0; i < NET_FDS_MAX; i++)
		nt->attempts[i].fd = -1;
	nt->tls = tls;
	nt->timeout_ms = timeout_ms;
	nt->until = (mono_ms){ now.ms + timeout_ms };
	nt->server.port = port;
	if (!str_copy(nt->server.host, sizeof(nt->server.host), host) || *host == '\0' || port < 1 || port > 65535)
		err_set(&nt->err, ERR_NET, *host == '\0' ? "not a host name" : "not a host name and port");
	choose_way(nt, route);
	if (!nt->err.code)
		nt->lookup = resolve_begin(&nt->peer, &nt->err);
	if (nt->err.code)
		failed(nt);
	return nt;
}

void net_limit_lookup(struct net *nt, dur_ms limit_ms, mono_ms now)
{
	nt->after_lookup_ms = nt->timeout_ms;
	nt->timeout_ms = limit_ms;
	nt->until = (mono_ms){ now.ms + limit_ms };
}

mono_ms net_timeout_at(const struct net *nt)
{
	return nt->until;
}

void net_free(struct net **pp)
{
	if (*pp == NULL)
		return;
	let_go(*pp);
	resolve_fini(&(*pp)->addresses);
	mem_free(pp);
}

void net_rotate(struct net *nt, size_t n)
{
	nt->rotation = n;
}

enum net_state net_state(const struct net *nt)
{
	return nt->state;
}

enum link_step net_step(const struct net *nt)
{
	return nt->step;
}

wall_ms net_certificate_expiry(const struct net *nt)
{
	return nt->certificate_expiry;
}

void net_limit_delivery(struct net *nt, dur_ms limit_ms)
{
	struct linger resets = { .l_onoff = limit_ms > 0 };
	unsigned timeout = (unsigned)limit_ms;

	setsockopt(nt->fd, SOL_SOCKET, SO_LINGER, &resets, sizeof(resets));
	setsockopt(nt->fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout, sizeof(timeout));
}

int net_socket(const struct net *nt)
{
	return nt->fd;
}

bool net_is_tunnel_silent(const struct net *nt)
{
	return nt->is_tunnel && !nt->has_heard;
}

const char *net_other_end(const struct net *nt)
{
	return nt->is_tunnel ? "the broker or the tunnel" : "the broker";
}

bool net_tunnel_late(struct net *nt, dur_ms limit_ms, struct err *err)
{
	nt->step = STEP_TCP;
	return err_because(err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: no answer through the tunnel within %s. Check that its far end reaches the broker, "
		       "then the client settings", UNITS_LIMIT(limit_ms));
}

const char *net_name(const struct net *nt)
{
	return nt->name;
}

bool net_is_closed(const struct net *nt)
{
	return nt->is_closed;
}

size_t net_poll(const struct net *nt, struct pollfd *fds)
{
	size_t n = 0;

	switch (nt->state) {
	case NET_RESOLVING:
		fds[n++] = (struct pollfd){ .fd = resolve_fd(nt->lookup), .events = POLLIN };
		break;
	case NET_CONNECTING:
		for (size_t i = 0; i < NET_FDS_MAX; i++)
			if (nt->attempts[i].fd >= 0)
				fds[n++] = (struct pollfd){ .fd = nt->attempts[i].fd, .events = POLLOUT };
		break;
	case NET_FAILED:
		break;
	default:
		fds[n++] = (struct pollfd){ .fd = nt->fd, .events = (short)(nt->wants_out ? POLLIN | POLLOUT : POLLIN) };
	}
	return n;
}

mono_ms net_deadline(const struct net *nt)
{
	mono_ms next = { nt->last_begun.ms + NET_NEXT_ADDRESS_MS };

	if (nt->state >= NET_OPEN)
		return (mono_ms){ 0 };
	if (nt->state == NET_CONNECTING && nt->n_begun < nt->addresses.n && next.ms < nt->until.ms)
		return next;
	return nt->until;
}

bool net_on_ready(struct net *nt, mono_ms now, struct err *err)
{
	if (nt->state == NET_RESOLVING)
		step_resolving(nt);
	if (nt->state != NET_RESOLVING && nt->after_lookup_ms > 0) {
		nt->timeout_ms = nt->after_lookup_ms;
		nt->until = (mono_ms){ now.ms + nt->timeout_ms };
		nt->after_lookup_ms = 0;
	}
	if (nt->state == NET_CONNECTING)
		step_connecting(nt, now);
	if (nt->state == NET_ASKING_PROXY)
		step_asking_proxy(nt);
	if (nt->state == NET_HANDSHAKING)
		step_handshaking(nt);
	if (nt->state < NET_OPEN && now.ms >= nt->until.ms)
		fail_late(nt);
	return nt->state != NET_FAILED || err_copy(err, &nt->err);
}

/* Of a read or write in NET_OPEN. */
static bool finish(struct net *nt, enum net_io io, int sys_errno, size_t *n, struct err *err)
{
	char closed[64];

	if (io != NET_IO_DONE)
		*n = 0;
	if (io == NET_IO_CLOSED) {
		str_printf(closed, sizeof(closed), "%s closed the connection", net_other_end(nt));
		note_closed(nt, sys_errno == ECONNRESET ? "the connection was reset" : closed);
	}
	if (io == NET_IO_FAILED && !nt->err.code)
		(void)net_socket_error(sys_errno, &nt->err);
	if (!nt->err.code)
		return true;
	failed(nt);
	return err_copy(err, &nt->err);
}

bool net_read(struct net *nt, void *buf, size_t size, size_t *n, struct err *err)
{
	enum net_io io;
	int sys_errno = 0;

	*n = 0;
	if (nt->state == NET_FAILED)
		return err_copy(err, &nt->err);
	assert(nt->state == NET_OPEN);
	io = nt->session ? net_session_read(nt->session, buf, size, n, &nt->err) :
			   net_socket_read(nt->fd, buf, size, n, &sys_errno);
	if (io == NET_IO_WANTS_OUT)
		nt->wants_out = true;
	nt->has_heard |= io == NET_IO_DONE && *n > 0;
	return finish(nt, io, sys_errno, n, err);
}

/* A peer that refuses our certificate by TLS 1.3 says so after the handshake, and closes: its alert may lie unread. */
static enum net_io last_words(struct net *nt)
{
	char scratch[256];
	size_t n;

	return net_session_read(nt->session, scratch, sizeof(scratch), &n, &nt->err) == NET_IO_FAILED ? NET_IO_FAILED : NET_IO_CLOSED;
}

bool net_write(struct net *nt, const void *bytes, size_t size, size_t *n, struct err *err)
{
	enum net_io io;
	int sys_errno = 0;

	*n = 0;
	if (nt->state == NET_FAILED)
		return err_copy(err, &nt->err);
	assert(nt->state == NET_OPEN);
	io = nt->session ? net_session_write(nt->session, bytes, size, n, &nt->err) :
			   net_socket_write(nt->fd, bytes, size, n, &sys_errno);
	if (io == NET_IO_CLOSED && nt->session)
		io = last_words(nt);
	nt->wants_out = io == NET_IO_WANTS_OUT || (io == NET_IO_DONE && *n < size);
	return finish(nt, io, sys_errno, n, err);
}

const char *net_who_speaks(const void *first, size_t n)
{
	const unsigned char *v = first;

	if (n < 4)
		return NULL;
	if (memcmp(v, "HTTP", 4) == 0)
		return "a web server (HTTP) answers on this port, not a Kafka broker";
	if (memcmp(v, "SSH-", 4) == 0)
		return "an SSH server answers on this port, not a Kafka broker";
	if (v[0] >= 20 && v[0] <= 23 && v[1] == 3 && v[2] <= 4)
		return "this port uses TLS. Set security.protocol to SSL or SASL_SSL";
	return NULL;
}
