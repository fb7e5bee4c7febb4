/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Adds TLS, SASL and a proxy to ZooKeeper's client library, whose packaged builds lack them.
 *
 * The relay listens on one loopback port for each server, and the library gets those addresses.
 * The relay's thread carries each connection to its server (zk_link.h). Any process can connect
 * to a loopback port, so the relay closes each connection whose other end isn't in this process.
 * After a refused login it contacts no server for a while, because accounts get locked.
 */
#ifndef IO_ZOOKEEPER_ZK_RELAY_H
#define IO_ZOOKEEPER_ZK_RELAY_H

#include "base/err.h"
#include "core/cluster/types/step.h"
#include "io/net/resolve.h"
#include "io/zookeeper/zk.h"

struct zk_relay;

/* A new connection has reached a step, or has failed at it. */
struct zk_relay_report {
	size_t server; /* index in the connect string */
	enum link_step step;
	struct err err; /* ERR_NONE: it hasn't failed */
};

/* Thread: the relay's. A failure is reported before the library sees its connection close. */
typedef void zk_relay_fn(void *ctx, const struct zk_relay_report *report);

/* Borrows `opt` until zk_relay_stop. The caller owns `addrs`, the addresses for the library. */
struct zk_relay *zk_relay_new(const struct zk_options *opt, zk_relay_fn *report, void *ctx,
	struct resolve_result *addrs, struct err *err);
/* Ends the thread and its connections. The ports stay bound, so no other process can take them. */
void zk_relay_stop(struct zk_relay *relay);
void zk_relay_free(struct zk_relay **pp);

/* The time until the next login is allowed, or 0. Thread: any. */
dur_ms zk_relay_login_pause(struct zk_relay *relay);

#endif
