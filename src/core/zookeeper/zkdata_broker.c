/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Broker registrations. Kafka: BrokerIdZNode.decode in kafka.zk.ZkData,
 * EndPoint.createEndPoint (up to 3.8) and SocketServerConfigs (3.9),
 * ListenerName.normalised, SecurityProtocol.forName. `features` is not read.
 *
 * Version 2 adds `endpoints`, 3 `rack`, 4 `listener_security_protocol_map`, and 5 `features`.
 * A broker writes 2 before IBP 0.10.0-IV1, 4 before 2.7-IV0, and else 5.
 */
#include "core/zookeeper/zkdata.h"

#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/servers.h"
#include "zkdata_read.h"

enum { ENDPOINTS_MAX = 1024 }; /* per broker, bound on input */

static const char map_key[] = "listener_security_protocol_map";

/* ---- protocols ------------------------------------------------------------ */

/* The protocol in Kafka's spelling; NULL when there is no such. */
static const char *protocol_find(const char *name)
{
	static const char *const names[] = { "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (strcasecmp(name, names[i]) == 0)
			return names[i];
	return NULL;
}

/* The map of a node; NULL when it has none. */
static bool read_map(json_t *node, json_t **out, struct err *err)
{
	const char *listener;
	json_t *v;

	*out = json_object_get(node, map_key);
	if (!*out)
		return true;
	if (!json_is_object(*out))
		return zkread_unexpected(map_key, "an object", *out, err);
	json_object_foreach(*out, listener, v) {
		if (!json_is_string(v))
			return err_set(err, ERR_FORMAT, "%s.%s: expected a string, found %s",
				       map_key, listener, json_kind(v));
		if (!protocol_find(json_string_value(v)))
			return err_set(err, ERR_FORMAT, "%s.%s: \"%s\" is not a security protocol",
				       map_key, listener, json_string_value(v));
	}
	return true;
}

static bool read_protocol(const char *listener, const json_t *map, const char **out, struct err *err)
{
	const json_t *v = json_object_get(map, listener);

	*out = protocol_find(map ? json_is_string(v) ? json_string_value(v) : "" : listener);
	if (*out)
		return true;
	if (map)
		return err_set(err, ERR_FORMAT, "listener %s is not in %s", listener, map_key);
	return err_set(err, ERR_FORMAT, "listener %s is not a security protocol, and there is no %s",
		       listener, map_key);
}

/* ---- endpoints ------------------------------------------------------------ */

struct endpoint_span {
	const char *s;
	size_t n;
};

/*
 * Kafka's expression ^(.*)://\[?([0-9a-zA-Z\-%._:]*)\]?:(-?[0-9]+)$ by hand.
 * A host holds no slash, so the last "://" is the one; the port stands behind
 * the last colon.
 */
static bool split_endpoint(const char *s, struct endpoint_span *listener, struct endpoint_span *host, int32_t *port)
{
	const char *end = s + strlen(s), *slash = strrchr(s, '/'), *colon = strrchr(s, ':');

	if (!slash || slash - s < 2 || slash[-1] != '/' || slash[-2] != ':' || colon < slash)
		return false;
	*listener = (struct endpoint_span){ s, (size_t)(slash - 2 - s) };
	if (strcspn(s, "\r\n") < listener->n)
		return false;
	if (colon[1] == '+' || !zkread_parse_int(colon + 1, (size_t)(end - colon - 1), port))
		return false;
	*host = (struct endpoint_span){ slash + 1, (size_t)(colon - slash - 1) };
	if (host->n > 0 && host->s[0] == '[')
		*host = (struct endpoint_span){ host->s + 1, host->n - 1 };
	if (host->n > 0 && host->s[host->n - 1] == ']')
		host->n--;
	for (size_t i = 0; i < host->n; i++)
		if (!ascii_is_alnum_or(host->s[i], "-%._:"))
			return false;
	return true;
}

static bool is_blank(const char *s)
{
	return s[strspn(s, " \t\r\n\v\f")] == '\0';
}

static bool read_endpoint(const char *s, const json_t *map, struct endpoint *ep, struct err *err)
{
	struct endpoint_span listener, host;
	const char *protocol;

	if (!split_endpoint(s, &listener, &host, &ep->port))
		return err_set(err, ERR_FORMAT, "expected LISTENER://host:port, found \"%s\"", s);
	ep->listener = mem_strndup(listener.s, listener.n);
	for (char *p = ep->listener; *p != '\0'; p++)
		if (*p >= 'a' && *p <= 'z')
			*p = (char)(*p - 'a' + 'A');
	if (is_blank(ep->listener))
		err_set(err, ERR_FORMAT, "no listener name in \"%s\"", s);
	else if (read_protocol(ep->listener, map, &protocol, err)) {
		ep->protocol = mem_strdup(protocol);
		ep->host = host.n > 0 ? mem_strndup(host.s, host.n) : NULL; /* as EndPoint.createEndPoint has it */
		return true;
	}
	mem_free(&ep->listener);
	return false;
}

static bool read_endpoints(json_t *node, struct broker_info *br, struct err *err)
{
	json_t *map, *list;
	size_t n;

	if (!read_map(node, &map, err) || !json_need_arr(node, "endpoints", &list, err))
		return false;
	n = json_array_size(list);
	if (n > ENDPOINTS_MAX)
		return err_set(err, ERR_LIMIT, "endpoints: %zu of them, the limit is %d", n,
			       ENDPOINTS_MAX);
	if (n > 0)
		br->endpoints = mem_array(n, sizeof(*br->endpoints));
	for (; br->n_endpoints < n; br->n_endpoints++) {
		const json_t *v = json_array_get(list, br->n_endpoints);

		if (!json_is_string(v))
			return err_set(err, ERR_FORMAT, "endpoints[%zu]: expected a string, found %s",
				       br->n_endpoints, json_kind(v));
		if (!read_endpoint(json_string_value(v), map, &br->endpoints[br->n_endpoints], err))
			return err_wrap(err, "endpoints[%zu]", br->n_endpoints);
	}
	return true;
}

/* Version 1 has one listener, by host and port. */
static bool read_host_port(json_t *node, struct broker_info *br, struct err *err)
{
	const char *host = NULL;
	int32_t port;

	if (!json_need_str(node, "host", &host, err) || !zkread_need_int32(node, "port", &port, err))
		return false;
	br->endpoints = mem_array(1, sizeof(*br->endpoints));
	br->n_endpoints = 1;
	br->endpoints[0] = (struct endpoint){
		.listener = mem_strdup("PLAINTEXT"),
		.protocol = mem_strdup("PLAINTEXT"),
		.host = host[0] != '\0' ? mem_strdup(host) : NULL,
		.port = port,
	};
	return true;
}

/* ---- the node ------------------------------------------------------------- */

static bool read_broker(json_t *node, struct broker_info *br, struct err *err)
{
	const char *rack = NULL;

	if (!zkread_need_int32(node, "version", &br->json_version, err) ||
	    !zkread_need_int32(node, "jmx_port", &br->jmx_port, err))
		return false;
	if (br->json_version < 1)
		return err_set(err, ERR_UNSUPPORTED, "no broker writes version %d",
			       (int)br->json_version);
	if (!(br->json_version == 1 ? read_host_port : read_endpoints)(node, br, err) ||
	    !json_opt_str(node, "rack", &rack, err))
		return false;
	br->rack = mem_strdup_or_null(rack);
	return true;
}

bool zk_broker_decode(const char *data, size_t n, struct broker_info *out, struct err *err)
{
	struct broker_info br = { 0 };
	json_t *node;
	bool ok;

	/* A registration is created empty and filled in one step (KafkaZkClient.registerBroker):
	 * nobody should ever see this. */
	if (n == 0)
		return err_set(err, ERR_FORMAT, "empty data: the broker is still registering");
	node = zkread_object(data, n, err);
	ok = node && read_broker(node, &br, err);
	json_decref(node);
	if (ok)
		*out = br;
	else
		broker_info_fini(&br);
	return ok;
}
