/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Leads librdkafka's connections through --proxy and --map-address. io/net makes each connection,
 * as for our own, and its socket replaces librdkafka's. librdkafka then adds TLS and the login,
 * with the advertised name. Thread: librdkafka's thread of a broker.
 */
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"
#include "io/clock.h"
#include "io/net/net.h"
#include "rdk_parts.h"

/* librdkafka holds the broker's lock meanwhile, so its other threads may wait as long. */
enum { CONNECT_MS = 4000, STOP_CHECK_MS = 50 };

/* Looks nothing up: on_connect ignores the address. Without `host`, librdkafka frees an answer. */
static int on_resolve(const char *host, const char *port, const struct addrinfo *hints,
	struct addrinfo **out, void *opaque)
{
	static struct sockaddr_in nowhere = { .sin_family = AF_INET };
	static struct addrinfo answer = { .ai_family = AF_INET,
		.ai_socktype = SOCK_STREAM,
		.ai_addrlen = sizeof(nowhere),
		.ai_addr = (struct sockaddr *)&nowhere };

	if (host)
		*out = &answer;
	return 0;
}

bool rdk_host_of(const char *name, char host[SERVER_HOST_MAX])
{
	const char *colon = strrchr(name, ':');
	size_t skip = name[0] == '[', n = colon ? (size_t)(colon - name) : strlen(name);

	return str_copyn(host, SERVER_HOST_MAX, name + skip, n - 2 * skip);
}

static int on_connect(
	int fd, const struct sockaddr *address, int size, const char *name, void *opaque)
{
	struct rdk *rd = opaque;
	const char *colon = strrchr(name, ':');
	char host[SERVER_HOST_MAX];
	struct net *nt = net_new(colon && rdk_host_of(name, host) ? host : "",
		colon ? str_number(colon + 1, SIZE_MAX) : 0, &rd->route, NULL, CONNECT_MS,
		clock_mono());
	struct pollfd fds[NET_FDS_MAX];
	struct err err = { 0 };
	int result = EHOSTUNREACH;

	while (net_on_ready(nt, clock_mono(), &err) && net_state(nt) != NET_OPEN &&
		!atomic_load(&rd->stop))
		poll(fds, net_poll(nt, fds), STOP_CHECK_MS);
	if (net_state(nt) == NET_OPEN)
		result = dup3(net_socket(nt), fd, O_CLOEXEC) < 0 ? errno : 0;
	net_free(&nt);
	pthread_mutex_lock(&rd->lock);
	if (err.code != ERR_NONE)
		rd->unreached = err;
	pthread_mutex_unlock(&rd->lock);
	return result;
}

void rdk_route_set(const struct rdk *rd, rd_kafka_conf_t *conf)
{
	char text[RDK_TEXT_MAX];

	if (!route_is_set(&rd->route))
		return;
	/* Else on_error wouldn't hear of a tunnel that closes. */
	(void)rd_kafka_conf_set(conf, "log.connection.close", "true", text, sizeof(text));
	rd_kafka_conf_set_resolve_cb(conf, on_resolve);
	rd_kafka_conf_set_connect_cb(conf, on_connect);
}

static bool is_closed_early(const char *text)
{
	static const char *const signs[] = { "Disconnected", "unexpected eof", "reset by peer",
		"Broken pipe" };

	if (!strstr(text, "in state SSL_HANDSHAKE") && !strstr(text, "in state APIVERSION_QUERY"))
		return false;
	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
		if (strstr(text, signs[i]))
			return true;
	return false;
}

bool rdk_route_explain(struct rdk *rd, const char *text, struct err *out)
{
	const char *name_end = strstr(text, ": ");

	if (!route_is_set(&rd->route) || !name_end)
		return false;
	if (is_closed_early(text)) {
		err_init(out);
		err_set(out, ERR_NET,
			"%.*s: the tunnel closed the connection before the broker answered",
			(int)(name_end - text), text);
		return true;
	}
	if (!strstr(text, "Failed to connect to broker at"))
		return false;
	pthread_mutex_lock(&rd->lock);
	*out = rd->unreached;
	pthread_mutex_unlock(&rd->lock);
	return true;
}
