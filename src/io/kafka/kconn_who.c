/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A bootstrap server that closes the connection without an answer may be a ZooKeeper server, whose
 * port is often taken for a broker's. It is asked with the four letters "srvr" (ZooKeeper
 * Administrator's Guide), which ZooKeeper answers or refuses by name. A broker takes them for the
 * size of a request that is too large, and closes the connection.
 */
#include "kconn_parts.h"

#include <string.h>

#include "io/net/net.h"

enum { WHO_MS = 1000 };

bool kconn_ask_who(struct kconn *kc)
{
	if (kc->where.broker != BROKER_NONE || kc->versions || kc->phase > KCONN_TO_HEAR_VERSIONS ||
	    !net_is_closed(kc->net))
		return false;
	kc->closed = kc->err;
	err_init(&kc->err);
	kc->writing = NULL;
	net_free(&kc->net);
	kc->net = net_new(kc->where.host, kc->where.port, kc->where.route, NULL, WHO_MS, kc->now);
	kc->until = (mono_ms){ kc->now.ms + WHO_MS };
	kc->phase = KCONN_TO_HEAR_WHO;
	return true;
}

static bool is_zookeeper(const struct kconn *kc)
{
	static const char *const signs[] = { "Zookeeper version:", "ZooKeeper instance",
					    "srvr is not executed" };

	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
		if (memmem(kc->who, kc->n_who, signs[i], strlen(signs[i])) != NULL)
			return true;
	return false;
}

/* Always false: the connection has failed in any case. */
static bool end(struct kconn *kc)
{
	if (is_zookeeper(kc))
		return err_set(&kc->err, ERR_FORMAT,
			       "this is a ZooKeeper server, not a Kafka broker. Use --zookeeper "
			       "for it");
	kc->err = kc->closed;
	return false;
}

bool kconn_hear_who(struct kconn *kc)
{
	struct err ignored = { 0 };
	size_t n;

	if (!net_on_ready(kc->net, kc->now, &ignored) || kc->now.ms >= kc->until.ms)
		return end(kc);
	if (net_state(kc->net) != NET_OPEN)
		return true;
	if (!kc->is_who_asked && (!net_write(kc->net, "srvr", 4, &n, &ignored) || n != 4))
		return end(kc);
	kc->is_who_asked = true;
	while (kc->n_who < sizeof(kc->who) && !is_zookeeper(kc)) {
		if (!net_read(kc->net, kc->who + kc->n_who, sizeof(kc->who) - kc->n_who, &n,
			      &ignored))
			break;
		if (n == 0)
			return true;
		kc->n_who += n;
	}
	return end(kc);
}
