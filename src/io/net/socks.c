/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes the greeting and the request of SOCKS5, and decodes their answers. */
#include "socks.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/err.h"

enum { SOCKS5 = 5, NO_LOGIN = 0, CONNECT = 1 };
enum { TYPE_IPV4 = 1, TYPE_NAME = 3, TYPE_IPV6 = 4 };
/* A reply has version, status, a zero, the type of its address, the address and a port. */
enum { REPLY_STATUS = 1, REPLY_TYPE = 3, REPLY_HEAD = 4 };

void socks_init(struct socks *sk, const struct zkserver *target)
{
	*sk = (struct socks){
		.target = target, .out = { SOCKS5, 1, NO_LOGIN }, .n_out = 3, .n_wanted = 2
	};
}

static void put_request(struct socks *sk)
{
	const char *host = sk->target->host;
	uint8_t *address = sk->out + 4;
	size_t n = strlen(host);

	sk->out[1] = CONNECT;
	if (inet_pton(AF_INET, host, address) == 1) {
		sk->out[3] = TYPE_IPV4;
		n = 4;
	} else if (inet_pton(AF_INET6, host, address) == 1) {
		sk->out[3] = TYPE_IPV6;
		n = 16;
	} else {
		sk->out[3] = TYPE_NAME;
		*address++ = (uint8_t)n;
		for (size_t i = 0; i < n; i++)
			address[i] = (uint8_t)host[i];
	}
	address[n] = (uint8_t)(sk->target->port >> 8);
	address[n + 1] = (uint8_t)sk->target->port;
	sk->n_out = (size_t)(address - sk->out) + n + 2;
	sk->n_written = sk->n_in = 0;
	sk->phase = SOCKS_CONNECTING;
}

static bool take_greeting(struct socks *sk, struct err *err)
{
	const char *who = memcmp(sk->in, "HT", 2) == 0 ? "an HTTP server or HTTP proxy"
		: memcmp(sk->in, "SS", 2) == 0         ? "an SSH server"
						       : "another service";

	if (sk->in[0] != SOCKS5)
		return err_set(err, ERR_FORMAT,
			"%s answers there, not a SOCKS5 proxy. Give --proxy the port of ssh -D",
			who);
	if (sk->in[1] != NO_LOGIN)
		return err_set(err, ERR_REFUSED,
			"the proxy requires a login, which kafops doesn't support. Use a proxy "
			"that needs none, such as ssh -D");
	put_request(sk);
	return true;
}

static const char *status_text(uint8_t status)
{
	switch (status) {
	case 2:
		return "the proxy's rules forbid this address. Allow it there";
	case 3:
	case 4:
		return "the proxy can't resolve or reach the host. Try it from the proxy's machine";
	case 5:
		return "the proxy reports a refused connection: nothing listens on the broker's "
		       "port";
	case 6:
		return "the proxy reports a timeout. The host is down, or a firewall blocks the "
		       "port";
	case 7:
	case 8:
		return "the proxy doesn't support this request. Use another proxy, such as ssh -D";
	default:
		return "the proxy can't connect to the broker. Check the proxy's log";
	}
}

static bool take_reply(struct socks *sk, struct err *err)
{
	uint8_t type = sk->in[REPLY_TYPE];

	if (sk->in[0] == SOCKS5 && sk->in[REPLY_STATUS] != 0)
		return err_set(err, ERR_NET, "%s", status_text(sk->in[REPLY_STATUS]));
	if (sk->in[0] == SOCKS5 && sk->n_in <= REPLY_HEAD) {
		sk->n_wanted = REPLY_HEAD + 1; /* with the length of a name */
		return true;
	}
	if (sk->in[0] != SOCKS5 || (type != TYPE_IPV4 && type != TYPE_IPV6 && type != TYPE_NAME))
		return err_set(
			err, ERR_FORMAT, "the proxy's answer is not SOCKS5. Check the proxy's log");
	sk->n_wanted = REPLY_HEAD + 2 +
		(type == TYPE_NAME                  ? 1U + sk->in[REPLY_HEAD]
				: type == TYPE_IPV4 ? 4U
						    : 16U);
	if (sk->n_in == sk->n_wanted)
		sk->phase = SOCKS_DONE;
	return true;
}

bool socks_take(struct socks *sk, size_t n, struct err *err)
{
	sk->n_in += n;
	if (sk->n_in < sk->n_wanted)
		return true;
	return sk->phase == SOCKS_GREETING ? take_greeting(sk, err) : take_reply(sk, err);
}
