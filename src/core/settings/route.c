/* SPDX-License-Identifier: Apache-2.0 */
/* Reads --proxy and --map-address, and looks addresses up in the map. */
#include "core/settings/route.h"

#include <arpa/inet.h>
#include <strings.h>

#include "base/array.h"
#include "base/err.h"
#include "base/str.h"
#include "span.h"

#define PROXY_FORM "socks5://HOST:PORT"
#define MAP_FORM "ADVERTISED=LOCAL, such as kafka1:9092=127.0.0.1:19092"

enum { QUOTED_MAX = 80 };

/* Java advertises ::1 as 0:0:0:0:0:0:0:1. */
static bool is_same(const struct zkserver *server, const char *host, int port)
{
	struct in6_addr a, b;

	if (server->port != port)
		return false;
	if (inet_pton(AF_INET6, server->host, &a) == 1 && inet_pton(AF_INET6, host, &b) == 1)
		return memcmp(&a, &b, sizeof(a)) == 0;
	return strcasecmp(server->host, host) == 0;
}

static size_t index_of(const struct route *rt, const char *host, int port)
{
	size_t i = 0;

	while (i < rt->n_map && !is_same(&rt->map[i].advertised, host, port))
		i++;
	return i;
}

/* `text` has no comma. */
static bool read_address(
	struct span text, const struct servers_form *form, struct zkserver *out, struct err *err)
{
	struct err why = { 0 };
	size_t n;

	return (servers_check_bytes(text.s, text.n, &why) &&
		       servers_read(text.s, text.n, form, out, &n, &why)) ||
		err_set(err, ERR_USAGE, "%s", why.text);
}

bool route_set_proxy(struct route *rt, const char *url, struct err *err)
{
	static const struct servers_form form = { "the host", PROXY_FORM, 0, 1080, false };
	struct span rest = span_trim((struct span){ url, strlen(url) });
	size_t skip = strncasecmp(rest.s, "socks5://", 9) == 0 ? 9 : 0;

	if (strncasecmp(rest.s, "socks5h://", 10) == 0)
		skip = 10;
	if (span_has(rest, '@'))
		return err_set(err, ERR_USAGE,
			"kafops can't log in to a proxy. Remove the user and the password, and use "
			"a proxy that needs none, such as ssh -D");
	if (skip == 0)
		return err_set(err, ERR_USAGE, "kafops supports only SOCKS5. Write " PROXY_FORM);
	rest = (struct span){ rest.s + skip, rest.n - skip };
	rest.n -= rest.n > 0 && rest.s[rest.n - 1] == '/';
	if (span_has(rest, ',') || span_has(rest, '/') || span_has(rest, '?'))
		return err_set(err, ERR_USAGE, "nothing may follow the port. Write " PROXY_FORM);
	return read_address(rest, &form, &rt->proxy, err);
}

static bool add_entry(struct route *rt, struct span text, struct err *err)
{
	static const struct servers_form form = { "an address", "HOST:PORT on each side of =", 0,
		9092, false };
	struct span left = span_until(text, '='), right = span_behind(text, left);
	struct route_entry entry;
	char name[SERVER_HOST_MAX + 16];
	size_t at;

	if (left.n == 0 || right.n == 0 || span_has(right, '='))
		return err_set(err, ERR_USAGE, "\"%s\" is not " MAP_FORM,
			STR_QUOTEN(text.s, text.n, QUOTED_MAX));
	if (!read_address(left, &form, &entry.advertised, err) ||
		!read_address(right, &form, &entry.local, err))
		return false;
	at = index_of(rt, entry.advertised.host, entry.advertised.port);
	if (at < rt->n_settled)
		return true;
	zkserver_text(&entry.advertised, name, sizeof(name));
	if (at < rt->n_map)
		return err_set(err, ERR_USAGE, "%s is mapped twice. Remove one entry", name);
	if (rt->n_map == ROUTE_MAP_MAX)
		return err_set(
			err, ERR_USAGE, "more than %d addresses. Use --proxy", ROUTE_MAP_MAX);
	array_insert(rt->map, rt->n_map, at);
	rt->map[at] = entry;
	return true;
}

bool route_add_map(struct route *rt, const char *text, struct err *err)
{
	struct span list = { text, strlen(text) };
	bool has_entry = false;

	while (list.n > 0) {
		struct span part = span_until(list, ','), entry = span_trim(part);

		list = span_behind(list, part);
		if (entry.n > 0 && !add_entry(rt, entry, err))
			return false;
		has_entry |= entry.n > 0;
	}
	return has_entry || err_set(err, ERR_USAGE, "no address. Write " MAP_FORM);
}

void route_settle(struct route *rt)
{
	rt->n_settled = rt->n_map;
}

void route_copy(const struct route *from, struct route *to)
{
	*to = *from;
	to->map = from->n_map > 0 ? mem_dup(from->map, from->n_map * sizeof(*to->map)) : NULL;
}

void route_fini(struct route *rt)
{
	mem_free(&rt->map);
	*rt = (struct route){ .n_map = 0 };
}

const struct zkserver *route_proxy(const struct route *rt)
{
	return rt && rt->proxy.port != 0 ? &rt->proxy : NULL;
}

const struct zkserver *route_find(const struct route *rt, const char *host, int port)
{
	size_t at = rt ? index_of(rt, host, port) : 0;

	return rt && at < rt->n_map ? &rt->map[at].local : NULL;
}

bool route_is_local(const struct route *rt, const char *host, int port)
{
	for (size_t i = 0; rt && i < rt->n_map; i++)
		if (is_same(&rt->map[i].local, host, port))
			return true;
	return false;
}

bool route_is_set(const struct route *rt)
{
	return route_proxy(rt) || (rt && rt->n_map > 0);
}

void route_put_map(const struct route *rt, struct strbuf *out)
{
	char advertised[SERVER_HOST_MAX + 16], local[SERVER_HOST_MAX + 16];

	for (size_t i = 0; i < rt->n_map; i++) {
		zkserver_text(&rt->map[i].advertised, advertised, sizeof(advertised));
		zkserver_text(&rt->map[i].local, local, sizeof(local));
		strbuf_printf(out, "%s%s=%s", i > 0 ? "," : "", advertised, local);
	}
}
