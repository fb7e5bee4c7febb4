/* SPDX-License-Identifier: Apache-2.0 */
#include "core/problems/inter_broker.h"

#include <string.h>
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"

/* All brokers must use the same listener, so any broker's settings do. NULL: unknown. */
static const char *listener_name(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *name = broker_setting(cl->brokers[i], "inter.broker.listener.name");

		if (!name)
			name = broker_setting(cl->brokers[i], "security.inter.broker.protocol");
		if (name)
			return name;
	}
	return NULL;
}

static bool find_registered(const struct broker *br, const char *name, struct zkserver *out)
{
	for (size_t i = 0; i < br->info.n_endpoints; i++) {
		const struct endpoint *ep = &br->info.endpoints[i];

		if (name ? strcasecmp(ep->listener, name) != 0 : br->info.n_endpoints > 1)
			continue;
		out->port = ep->port;
		return ep->host && ep->host[0] && ep->port > 0 &&
			str_copy(out->host, sizeof(out->host), ep->host);
	}
	return false;
}

/* Of an entry without a host, only the broker knows the name that it advertises. */
static bool find_listed(const char *list, const char *name, struct zkserver *out)
{
	size_t n = strlen(name);

	while (*(list += strspn(list, ", \t")) != '\0') {
		size_t length = strcspn(list, ",");

		if (length > n + 3 && strncasecmp(list, name, n) == 0 &&
			str_starts(list + n, "://"))
			return zkserver_parse(list + n + 3, length - n - 3, out);
		list += length;
	}
	return false;
}

bool inter_broker_address(const struct cluster *cl, const struct broker *br, struct zkserver *out)
{
	const char *name = listener_name(cl);

	if (behaviour_of(cl)->has_znodes)
		return find_registered(br, name, out);
	return name && find_listed(broker_advertised_listeners(br), name, out);
}

/* Takes the next "NAME:VALUE" from a list with commas. Returns NAME, or NULL at the end. */
static const char *next_pair(const char **list, const char **value, struct arena *ar)
{
	const char *name = *list + strspn(*list, ", \t");
	size_t n_name = strcspn(name, ":, \t");
	const char *rest = name + n_name + strspn(name + n_name, ":/ \t");
	size_t n_value = strcspn(rest, ", \t");

	*list = rest + n_value;
	*value = arena_strndup(ar, rest, n_value);
	return *name != '\0' ? arena_strndup(ar, name, n_name) : NULL;
}

static const char *protocol_of(const struct broker *br, const char *listener, struct arena *ar)
{
	const char *map = broker_setting(br, "listener.security.protocol.map"), *name, *protocol;

	while (map && (name = next_pair(&map, &protocol, ar)))
		if (strcasecmp(name, listener) == 0)
			return protocol;
	return listener;
}

static bool is_tls(const char *protocol)
{
	return strcasecmp(protocol, "SSL") == 0 || strcasecmp(protocol, "SASL_SSL") == 0;
}

enum { LISTENERS_MAX = 32 };

static size_t add_registered(const struct broker *br, struct tls_listener *v)
{
	size_t n = 0;

	for (size_t i = 0; i < br->info.n_endpoints && n < LISTENERS_MAX; i++) {
		const struct endpoint *ep = &br->info.endpoints[i];

		if (ep->protocol && is_tls(ep->protocol) &&
			find_registered(br, ep->listener, &v[n].at))
			v[n++].name = ep->listener;
	}
	return n;
}

/* An entry without a host listens on all interfaces, so the host that kafops uses leads to it. */
static size_t add_listed(const struct broker *br, struct tls_listener *v, struct arena *ar)
{
	const char *list = broker_advertised_listeners(br), *own = br->link.address, *name,
		   *address;
	const char *own_port = strrchr(own, ':');
	size_t n = 0;

	while (n < LISTENERS_MAX && (name = next_pair(&list, &address, ar))) {
		if (own_port && !strchr(address, ':'))
			address = arena_printf(ar, "%.*s:%s", (int)(own_port - own), own, address);
		if (is_tls(protocol_of(br, name, ar)) &&
			zkserver_parse(address, strlen(address), &v[n].at))
			v[n++].name = name;
	}
	return n;
}

struct tls_listener *broker_tls_listeners(
	const struct cluster *cl, const struct broker *br, struct arena *ar, size_t *n)
{
	struct tls_listener *v = arena_alloc(ar, LISTENERS_MAX * sizeof(*v));
	const char *inner = listener_name(cl);

	*n = behaviour_of(cl)->has_znodes ? add_registered(br, v) : add_listed(br, v, ar);
	for (size_t i = 0; i < *n; i++)
		v[i].is_inter_broker = inner && strcasecmp(v[i].name, inner) == 0;
	return v;
}

struct listener_names {
	const char *v[LISTENERS_MAX];
	size_t n;
};

static bool has_name(const struct listener_names *names, const char *name)
{
	for (size_t i = 0; i < names->n; i++)
		if (strcasecmp(names->v[i], name) == 0)
			return true;
	return false;
}

static void add_name(struct listener_names *names, const char *name)
{
	if (name && *name && names->n < LISTENERS_MAX && !has_name(names, name))
		names->v[names->n++] = name;
}

/* None: unknown. The listeners of a KRaft controller are for no client. */
static struct listener_names names_of(
	const struct cluster *cl, const struct broker *br, struct arena *ar)
{
	struct listener_names names = { 0 }, of_controller = { 0 };
	const char *list = broker_setting(br, "controller.listener.names"), *name, *address;

	if (behaviour_of(cl)->has_znodes) {
		for (size_t i = 0; i < br->info.n_endpoints; i++)
			add_name(&names, br->info.endpoints[i].listener);
		return names;
	}
	while (list && (name = next_pair(&list, &address, ar)))
		add_name(&of_controller, name);
	list = broker_advertised_listeners(br);
	while ((name = next_pair(&list, &address, ar)))
		if (!has_name(&of_controller, name))
			add_name(&names, name);
	return names;
}

/* names[i] belongs to cl->brokers[i]. */
static struct partial_listener compare_listener(const struct cluster *cl,
	const struct listener_names *names, const char *name, struct arena *ar)
{
	struct partial_listener found = { .name = name,
		.lacking.v = arena_alloc(ar, cl->n_brokers * sizeof(int32_t)) };
	size_t n_having = 0, n_led = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		if (has_name(&names[i], name)) {
			n_having++;
		} else if (names[i].n > 0) {
			found.lacking.v[found.lacking.n++] = cl->brokers[i]->id;
			n_led += cl->brokers[i]->leaders;
		}
	}
	if (n_having > found.lacking.n)
		found.n_unreachable = n_led;
	return found;
}

struct partial_listener partial_listener_of(const struct cluster *cl, struct arena *ar)
{
	struct listener_names *names = mem_array(cl->n_brokers + 1, sizeof(*names)), all = { 0 };
	struct partial_listener worst = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		if (cl->brokers[i]->up)
			names[i] = names_of(cl, cl->brokers[i], ar);
		for (size_t k = 0; k < names[i].n; k++)
			add_name(&all, names[i].v[k]);
	}
	for (size_t i = 0; i < all.n; i++) {
		struct partial_listener found = compare_listener(cl, names, all.v[i], ar);

		if (found.lacking.n > 0 &&
			(!worst.name || found.n_unreachable > worst.n_unreachable))
			worst = found;
	}
	mem_free(&names);
	return worst;
}

const char *own_listener_text(const struct cluster *cl, struct arena *ar)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const char *list = broker_advertised_listeners(br), *name, *address;

		while (br->up && (name = next_pair(&list, &address, ar)))
			if (*address && str_ends(br->link.address, address))
				return arena_printf(ar, "the listener %s", name);
	}
	return "the listener that kafops uses";
}

static bool note_partition(const struct cluster *cl, const struct partition *pt, bool *is_needed)
{
	bool lags = false;

	if (cluster_broker_alive(cl, pt->leader) != KNOW_PRESENT)
		return false;
	for (size_t i = 0; i < pt->n_replicas; i++) {
		enum replica_state state = health_replica(cl, pt, pt->ids[i]);

		if ((state != REPLICA_OUT_OF_SYNC && state != REPLICA_ADDING) ||
			ids_has(pt->isr, pt->n_isr, pt->ids[i]) ||
			cluster_broker_alive(cl, pt->ids[i]) != KNOW_PRESENT)
			continue;
		lags = is_needed[cluster_broker_place(cl, pt->leader)] = true;
		/* With ZooKeeper, the controller connects to the follower to start its copy. */
		is_needed[cluster_broker_place(cl, pt->ids[i])] |= !behaviour_of(cl)->has_quorum;
	}
	return lags;
}

size_t inter_broker_lagging(const struct cluster *cl, bool *is_needed)
{
	size_t n = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t p = 0; !tp->deleting && p < tp->n_parts; p++)
			if (tp->parts[p].flags & (PT_UNDER | PT_MOVING))
				n += note_partition(cl, &tp->parts[p], is_needed);
	}
	return n;
}
