/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The way to brokers whose advertised addresses can't be reached from here: --map-address and
 * --proxy. The map comes first, and replaces an address. With a proxy, every connection then goes
 * through it, also to the local side of a map, and the proxy resolves the name.
 * TLS and logins always use the advertised name. A zeroed route connects directly.
 */
#ifndef CORE_SETTINGS_ROUTE_H
#define CORE_SETTINGS_ROUTE_H

#include <stddef.h>

#include "core/settings/servers.h"

struct err;
struct strbuf;

enum { ROUTE_MAP_MAX = 1000 };

struct route_entry {
	struct zkserver advertised, local;
};

struct route {
	struct zkserver proxy;   /* SOCKS5; port 0: none */
	struct route_entry *map; /* several entries may have the same local side */
	size_t n_map;
	size_t n_settled; /* entries of an earlier source; see route_settle */
};

/* Reads socks5://HOST:PORT or socks5h://HOST:PORT. Errors are ERR_USAGE and quote no password. */
bool route_set_proxy(struct route *rt, const char *url, struct err *err)
	__attribute__((warn_unused_result));
/* Adds ADVERTISED=LOCAL[,ADVERTISED=LOCAL...]. Errors are ERR_USAGE. */
bool route_add_map(struct route *rt, const char *text, struct err *err)
	__attribute__((warn_unused_result));
/* Ends a source, such as the command line. Its entries override later ones for the same address. */
void route_settle(struct route *rt);
void route_copy(const struct route *from, struct route *to);
void route_fini(struct route *rt);

/* In the functions below, `rt` may be NULL. Hosts have no brackets, and their case is ignored. */

/* NULL: there is none. */
const struct zkserver *route_proxy(const struct route *rt);
/* The local side of an advertised address. NULL: the address isn't mapped. */
const struct zkserver *route_find(const struct route *rt, const char *host, int port);
/* Is this address the local side of an entry? */
bool route_is_local(const struct route *rt, const char *host, int port);
/* Is it either side of an entry? Then another broker than the one that is meant may answer. */
static inline bool route_is_forwarded(const struct route *rt, const char *host, int port)
{
	return route_find(rt, host, port) != NULL || route_is_local(rt, host, port);
}
/* Is there a proxy or a map? */
bool route_is_set(const struct route *rt);

/* Appends the map as route_add_map reads it. */
void route_put_map(const struct route *rt, struct strbuf *out);

#endif
