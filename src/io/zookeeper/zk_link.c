/* SPDX-License-Identifier: Apache-2.0 */
/* The phases of one relayed connection. zk_link.h has the overview. */
#include "zk_link.h"

#include <poll.h>

#include "base/fd.h"
#include "base/mem.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/net/net_tls.h"
#include "io/net/sasl.h"
#include "io/net/sasl_first.h"
#include "io/shared_logins.h"
#include "zk_frames.h"

/* The server's name in DIGEST-MD5, whatever its host is (SecurityUtils). */
#define DIGEST_HOST "zk-sasl-md5"

enum { CONNECT_LIMIT_MS = 600 * 1000 }; /* the longest session timeout */

enum phase {
	CONNECTING,
	READING_REQUEST,
	OPENING_SESSION,
	AWAITING_TURN,
	AWAITING_TICKET,
	LOGGING_IN,
	COPYING
};

/* It is filled only when it is empty. */
struct buffer {
	uint8_t bytes[ZK_FRAME_MAX_BYTES];
	size_t n, n_sent;
};

struct zk_link {
	enum phase phase;
	int fd;
	struct net *net;
	const struct zkserver *server;
	const struct zk_access *access;
	mono_ms begun;
	dur_ms connect_time;
	struct sasl_first *first;
	struct sasl_login *sasl;
	bool is_sasl_done; /* the server has proved itself, and only has to accept our last token */
	bool was_login_cut;
	bool may_have_more; /* TLS may hold bytes that poll(2) doesn't show */
	struct buffer to_server, to_library, sasl_answer;
};

/* ---- bytes ---- */

static void mark_sent(struct buffer *buf, size_t n)
{
	buf->n_sent += n;
	if (buf->n_sent == buf->n)
		buf->n = buf->n_sent = 0;
}

static bool is_alive(enum net_io io)
{
	return io != NET_IO_CLOSED && io != NET_IO_FAILED;
}

static bool read_library(struct zk_link *link, size_t most)
{
	struct buffer *buf = &link->to_server;
	size_t n = 0;
	int ignored;
	enum net_io io = net_socket_read(link->fd, buf->bytes + buf->n, most, &n, &ignored);

	buf->n += n;
	return is_alive(io);
}

static bool write_library(struct zk_link *link)
{
	struct buffer *buf = &link->to_library;
	size_t n = 0;
	int ignored;
	enum net_io io;

	if (buf->n == 0)
		return true;
	io = net_socket_write(
		link->fd, buf->bytes + buf->n_sent, buf->n - buf->n_sent, &n, &ignored);
	mark_sent(buf, n);
	return is_alive(io);
}

static bool has_library_left(const struct zk_link *link)
{
	struct pollfd pfd = { .fd = link->fd, .events = POLLRDHUP };

	return poll(&pfd, 1, 0) > 0;
}

/* Reads until the buffer has `wanted` bytes, or no more have arrived. */
static bool read_server(struct zk_link *link, struct buffer *buf, size_t wanted, struct err *err)
{
	size_t n = 1;

	while (n > 0 && buf->n < wanted) {
		if (!net_read(link->net, buf->bytes + buf->n, wanted - buf->n, &n, err))
			return false;
		buf->n += n;
	}
	return true;
}

static bool write_server(struct zk_link *link, struct err *err)
{
	struct buffer *buf = &link->to_server;
	size_t n = 1;

	while (n > 0 && buf->n > 0) {
		if (!net_write(link->net, buf->bytes + buf->n_sent, buf->n - buf->n_sent, &n, err))
			return false;
		mark_sent(buf, n);
	}
	return true;
}

/* Sends the pending request, and reads on in the frame that answers it. */
static bool exchange(struct zk_link *link, struct buffer *answer, bool *is_whole, struct err *err)
{
	const char *other_service;
	size_t missing, size;

	*is_whole = false;
	if (!write_server(link, err) || !read_server(link, answer, ZK_LENGTH_BYTES, err))
		return false;
	if (answer->n < ZK_LENGTH_BYTES)
		return true;
	other_service = net_who_speaks(answer->bytes, answer->n);
	if (other_service)
		return err_set(err, ERR_FORMAT, "%s", other_service);
	if (!zk_frame_missing(answer->bytes, answer->n, &missing, err))
		return false;
	size = answer->n + missing;
	if (!read_server(link, answer, size, err))
		return false;
	*is_whole = answer->n == size;
	return true;
}

/* ---- the session ---- */

static bool connect_server(struct zk_link *link, struct err *err)
{
	if (!net_on_ready(link->net, clock_mono(), err))
		return false;
	if (net_state(link->net) == NET_OPEN)
		link->phase = READING_REQUEST;
	return true;
}

static bool read_request(struct zk_link *link, struct err *err)
{
	struct buffer *request = &link->to_server;
	size_t missing;

	while (zk_frame_missing(request->bytes, request->n, &missing, err)) {
		size_t before = request->n;

		if (missing == 0)
			link->phase = OPENING_SESSION;
		else if (!read_library(link, missing))
			return false;
		if (request->n == before)
			return true;
	}
	return false;
}

/* ZooKeeper gives no reason when it closes a new connection. */
static bool fail_session(const struct zk_link *link, const struct err *why, struct err *err)
{
	bool may_be_certificate =
		why->code == ERR_NET && (why->causes & BECAUSE_CLIENT_CERTIFICATE);
	bool is_closed = net_is_closed(link->net) && !(why->causes & BECAUSE_TUNNEL_CLOSED);
	const char *advice = "";

	if (!is_closed && !may_be_certificate)
		return err_copy(err, why);
	if (may_be_certificate)
		advice =
			" Does it accept the client certificate (zookeeper.ssl.keystore.location)?";
	else if (!link->access->tls)
		advice = " A TLS port needs --zk-tls-config-file";
	return err_set(err, ERR_NET,
		"the server closed the connection. Does it have a quorum? Is maxClientCnxns "
		"reached?%s",
		advice);
}

static bool open_session(struct zk_link *link, struct err *err)
{
	const struct client_login *login = link->access->login;
	struct buffer *answer = &link->to_library;
	struct err why = { 0 };
	bool is_whole;

	if (!exchange(link, answer, &is_whole, &why))
		return fail_session(link, &why, err);
	if (!is_whole)
		return true;
	if (!zk_frame_check_session(answer->bytes, answer->n, err))
		return false;
	link->connect_time = mono_since(clock_mono(), link->begun);
	link->phase = login ? AWAITING_TURN : COPYING;
	return true;
}

/* ---- the login ---- */

static bool await_turn(struct zk_link *link, struct err *err)
{
	const struct client_login *login = link->access->login;
	const char *host = login->mechanism == CLIENT_GSSAPI ? link->server->host : DIGEST_HOST;
	enum login_turn turn = shared_login_take_turn(login, link->connect_time, err);

	if (turn != LOGIN_MAY_TRY)
		return turn == LOGIN_MUST_WAIT;
	link->phase = AWAITING_TICKET;
	link->first = sasl_first_begin(login, host, clock_wall(), err);
	return link->first != NULL;
}

static bool send_token(struct zk_link *link, const struct secret *token, struct err *err)
{
	struct wire_writer wr;
	bool is_ok;

	wire_writer_init(&wr, sizeof(link->to_server.bytes));
	zk_frame_put_sasl(&wr, secret_reveal(token), token->n);
	is_ok = wire_writer_end(&wr, err);
	if (is_ok) {
		memcpy(link->to_server.bytes, wr.data, wr.n);
		link->to_server.n = wr.n;
		link->to_server.n_sent = 0;
	}
	wire_writer_fini(&wr);
	link->sasl_answer.n = 0;
	return is_ok && write_server(link, err);
}

static bool begin_login(struct zk_link *link, struct err *err)
{
	struct secret token = { 0 };
	bool is_ok, has_bad_keytab;

	if (!sasl_first_is_done(link->first))
		return true;
	has_bad_keytab =
		link->access->login->use_keytab && sasl_first_lacks_credentials(link->first);
	link->phase = LOGGING_IN;
	is_ok = sasl_first_take(link->first, &link->sasl, &token, &link->is_sasl_done, err) &&
		send_token(link, &token, err);
	/* A KDC counts wrong keys, too. */
	if (has_bad_keytab && err->code == ERR_REFUSED)
		err->causes |= BECAUSE_LOGIN_REFUSED;
	secret_fini(&token);
	sasl_first_end(&link->first);
	return is_ok;
}

/* The server's error code is the same for a wrong password and for a wrong mechanism. */
static bool fail_login(const struct zk_link *link, const char *verb, struct err *err)
{
	const struct client_login *login = link->access->login;

	if (login->mechanism == CLIENT_GSSAPI)
		return err_because(err, ERR_REFUSED, BECAUSE_LOGIN_REFUSED,
			"the server %s the Kerberos login. Check that the server uses Kerberos, "
			"and read its log",
			verb);
	return err_because(err, ERR_REFUSED, BECAUSE_LOGIN_REFUSED,
		"the server %s the login as %s. Check the password in the JAAS file, and that the "
		"server allows DIGEST-MD5 (zookeeper.fips-mode=false)",
		verb, STR_QUOTE(login->username, 64));
}

static bool answer_challenge(struct zk_link *link, struct wire_span challenge, struct err *err)
{
	struct secret token = { 0 };
	bool is_ok = sasl_login_step(
		link->sasl, challenge.s, challenge.n, &token, &link->is_sasl_done, err);

	if (!is_ok)
		err->causes |= BECAUSE_LOGIN_REFUSED;
	else if (link->is_sasl_done && token.n == 0)
		link->phase = COPYING;
	else
		is_ok = send_token(link, &token, err);
	secret_fini(&token);
	return is_ok;
}

static bool log_in(struct zk_link *link, struct err *err)
{
	struct buffer *frame = &link->sasl_answer;
	struct zk_sasl_answer answer;
	struct err why = { 0 };
	bool is_whole;

	if (!exchange(link, frame, &is_whole, &why)) {
		link->was_login_cut = net_is_closed(link->net);
		if (link->was_login_cut)
			return fail_login(link, "closed the connection during", err);
		return err_copy(err, &why);
	}
	if (!is_whole)
		return true;
	if (!zk_frame_read_sasl(frame->bytes, frame->n, &answer, err))
		return false;
	if (answer.error != 0)
		return fail_login(link, "refused", err);
	if (link->is_sasl_done) {
		link->phase = COPYING;
		return true;
	}
	if (!answer.token.s)
		return err_because(err, ERR_REFUSED, BECAUSE_LOGIN_REFUSED,
			"the server ignored the login. It has no SASL, or it tolerates failed "
			"logins. Check the credentials, or connect without --zk-auth");
	return answer_challenge(link, answer.token, err);
}

/* ---- copying ---- */

/* Copies at most one buffer each way, so that other links get their turn. */
static bool copy(struct zk_link *link, struct err *err)
{
	struct buffer *answers = &link->to_library;
	bool is_server_alive = true;

	if (!write_library(link))
		return false;
	if (answers->n == 0) {
		is_server_alive = read_server(link, answers, sizeof(answers->bytes), err);
		link->may_have_more = answers->n == sizeof(answers->bytes);
	}
	/* The last answer of a server may say why it has closed the connection. */
	if (!write_library(link) || !is_server_alive)
		return false;
	if (link->to_server.n == 0 && !read_library(link, sizeof(link->to_server.bytes)))
		return false;
	return write_server(link, err);
}

/* ---- the whole ---- */

struct zk_link *zk_link_new(
	int fd, const struct zkserver *server, const struct zk_access *access, size_t rotation)
{
	struct zk_link *link = mem_zalloc(sizeof(*link));

	link->begun = clock_mono();
	link->fd = fd;
	link->server = server;
	link->access = access;
	link->net = net_new(server->host, server->port, access->route, access->tls,
		CONNECT_LIMIT_MS, clock_mono());
	net_rotate(link->net, rotation);
	return link;
}

void zk_link_free(struct zk_link **pp)
{
	struct zk_link *link = *pp;

	if (!link)
		return;
	net_free(&link->net);
	fd_close(link->fd);
	sasl_first_end(&link->first);
	sasl_login_free(&link->sasl);
	explicit_bzero(link, sizeof(*link)); /* the buffers have held credentials */
	mem_free(pp);
}

static void poll_copying(const struct zk_link *link, struct pollfd *library, struct pollfd *server)
{
	*server = (struct pollfd){ .fd = net_socket(link->net) };
	if (link->to_server.n > 0)
		server->events |= POLLOUT;
	else
		library->events |= POLLIN;
	if (link->to_library.n > 0)
		library->events |= POLLOUT;
	else
		server->events |= POLLIN;
	if (server->events == 0)
		server->fd = -1; /* poll(2) would report a hang-up again and again */
}

size_t zk_link_poll(const struct zk_link *link, struct pollfd *fds, dur_ms *wait)
{
	mono_ms deadline = net_deadline(link->net);

	if (deadline.ms != 0)
		*wait = dur_sooner(*wait, dur_longer(deadline.ms - clock_mono().ms, 0));
	if (link->may_have_more && link->to_library.n == 0)
		*wait = 0;
	fds[0] = (struct pollfd){ .fd = link->fd, .events = POLLRDHUP };
	switch (link->phase) {
	case READING_REQUEST:
		fds[0].events |= POLLIN;
		return 1;
	case AWAITING_TURN:
		*wait = dur_sooner(*wait, SHARED_LOGIN_RECHECK_MS);
		return 1;
	case AWAITING_TICKET:
		fds[1] = (struct pollfd){ .fd = sasl_first_fd(link->first), .events = POLLIN };
		return 2;
	case COPYING:
		poll_copying(link, &fds[0], &fds[1]);
		return 2;
	default:
		return 1 + net_poll(link->net, fds + 1);
	}
}

bool zk_link_run(struct zk_link *link, struct err *err)
{
	static bool (*const phases[])(struct zk_link *, struct err *) = {
		[CONNECTING] = connect_server,
		[READING_REQUEST] = read_request,
		[OPENING_SESSION] = open_session,
		[AWAITING_TURN] = await_turn,
		[AWAITING_TICKET] = begin_login,
		[LOGGING_IN] = log_in,
		[COPYING] = copy,
	};
	bool will_read_library = link->phase == COPYING && link->to_server.n == 0;
	enum phase before;

	if (!will_read_library && has_library_left(link))
		return false;
	do {
		before = link->phase;
		if (!phases[before](link, err))
			return false;
	} while (link->phase != before);
	return true;
}

bool zk_link_was_login_cut(const struct zk_link *link)
{
	return link->was_login_cut;
}

enum link_step zk_link_step(const struct zk_link *link)
{
	if (link->phase == COPYING)
		return STEP_DONE;
	if (link->phase >= AWAITING_TURN)
		return STEP_LOGIN;
	return net_step(link->net);
}
