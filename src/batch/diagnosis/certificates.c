/* SPDX-License-Identifier: Apache-2.0 */
/*
 * When the certificate of each TLS listener expires. Open connections outlast a certificate, so an
 * expired one often shows only when another broker or a client restarts.
 */
#include <ctype.h>

#include "app/exit.h"
#include "app/probe.h"
#include "base/array.h"
#include "core/problems/inter_broker.h"
#include "core/settings/client_config.h"
#include "diagnosis_parts.h"

struct certificate {
	int32_t broker;
	struct tls_listener listener; /* without a name: only kafops's own connection shows it */
	const char *title, *state;
	bool has_expired, is_listed;
};

struct certificates {
	struct certificate *v;
	size_t n, cap;
};

static void add(struct certificates *all, const struct server *sv, struct tls_listener listener)
{
	*array_push(all->v, all->n, all->cap) =
		(struct certificate){ .broker = sv->broker->id, .listener = listener };
}

static void add_broker(struct diagnosis *dg, struct certificates *all, const struct server *sv)
{
	size_t n;
	const struct tls_listener *listeners = broker_tls_listeners(dg->cl, sv->broker, dg->ar, &n);
	bool lacks_own = client_protocol_has_tls(dg->config->protocol) && sv->at.port > 0;

	for (size_t i = 0; i < n; i++) {
		const struct zkserver *at = &listeners[i].at;

		/* The loopback address of a remote broker would lead to this host. */
		if (host_is_loopback(at->host) && sv->at.port > 0 && !host_is_loopback(sv->at.host))
			continue;
		if (at->port == sv->at.port && str_same(at->host, sv->at.host))
			lacks_own = false;
		add(all, sv, listeners[i]);
	}
	if (lacks_own)
		add(all, sv, (struct tls_listener){ .at = sv->at });
}

/* As in the names of Kafka's settings. */
static const char *lower_name(struct diagnosis *dg, const struct tls_listener *listener)
{
	char *name = arena_strdup(dg->ar, listener->name ? listener->name : "unnamed");

	for (char *c = name; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	return name;
}

static void take_probe(struct diagnosis *dg, struct certificate *cert, const struct probe *probe)
{
	const struct tls_listener *listener = &cert->listener;
	const char *key = arena_printf(
		dg->ar, "broker_%d_listener_%s", cert->broker, lower_name(dg, listener));
	dur_ms left = probe->expiry.ms - dg->job->now.ms;
	const char *time = NULL, *result = NULL;

	cert->title = "the listener that kafops uses";
	if (listener->name)
		cert->title = arena_printf(dg->ar, "%s%s", listener->name,
			listener->is_inter_broker ? " (inter-broker)" : "");
	if (probe->expiry.ms)
		time = arena_strdup(dg->ar, UNITS_RFC3339(probe->expiry));
	cert->has_expired = time && left < 0;
	if (cert->has_expired) {
		result = "expired";
		cert->state =
			arena_printf(dg->ar, "EXPIRED on %.10s, %s ago", time, UNITS_AGE(-left));
	} else if (time) {
		result = "ok";
		cert->state =
			arena_printf(dg->ar, "expires on %.10s, in %s", time, UNITS_AGE(left));
	} else if (probe->err.code) {
		cert->state = "unknown, no TLS connection from here";
	} else {
		cert->state = "unknown, --timeout left no time";
	}
	diagnosis_item(dg, key, "address", diagnosis_address(dg, &listener->at));
	diagnosis_item(dg, key, "certificate", result);
	diagnosis_item(dg, key, "expires", time);
}

/* Brokers with the same listener and result share a line. */
static void put_list(struct diagnosis *dg, struct certificates *all)
{
	diagnosis_say(dg, 0, "Certificates of the TLS listeners");
	for (size_t i = 0; i < all->n; i++) {
		const struct certificate *first = &all->v[i];
		struct ids brokers = { 0 };

		if (first->is_listed)
			continue;
		for (struct certificate *cert = &all->v[i]; cert < all->v + all->n; cert++) {
			if (!str_same(cert->title, first->title) ||
				!str_same(cert->state, first->state))
				continue;
			cert->is_listed = true;
			ids_add(&brokers, cert->broker);
		}
		diagnosis_say(dg, 2, "%s, %s: %s", diagnosis_brokers(dg, &brokers), first->title,
			first->state);
		ids_fini(&brokers);
	}
	strbuf_putc(&dg->text, '\n');
}

/* Advises on the listener of all->v[at], unless an earlier broker has the same fault. */
static void advise(struct diagnosis *dg, const struct certificates *all, size_t at)
{
	const struct certificate *cert = &all->v[at];
	const struct tls_listener *listener = &cert->listener;
	struct ids brokers = { 0 };

	for (size_t i = 0; i < all->n; i++) {
		if (!all->v[i].has_expired || !str_same(all->v[i].title, cert->title))
			continue;
		if (i < at)
			return;
		ids_add(&brokers, all->v[i].broker);
	}
	diagnosis_say(dg, 0, "FAIL: the certificate of %s has expired on %s", cert->title,
		diagnosis_brokers(dg, &brokers));
	if (listener->is_inter_broker)
		diagnosis_say(dg, 2,
			"Other brokers can't open new connections to it, so their replicas can't "
			"catch up after a restart. Renew it before you restart another broker.");
	else
		diagnosis_say(dg, 2, "Clients can't open new connections to this listener.");
	diagnosis_say(dg, 2,
		"Put a new certificate into the broker's key store, and restart that broker. The "
		"store is listener.name.%s.ssl.keystore.location, or else ssl.keystore.location.",
		listener->name ? lower_name(dg, listener) : "NAME");
	strbuf_putc(&dg->text, '\n');
	ids_fini(&brokers);
}

static void put_faults(struct diagnosis *dg, const struct certificates *all)
{
	struct ids brokers = { 0 };

	for (size_t i = 0; i < all->n; i++) {
		if (!all->v[i].has_expired)
			continue;
		ids_add(&brokers, all->v[i].broker);
		advise(dg, all, i);
	}
	if (brokers.n > 0)
		dg->expired = diagnosis_brokers(dg, &brokers);
	ids_fini(&brokers);
}

void certificates_put(struct diagnosis *dg, dur_ms limit)
{
	struct certificates all = { 0 };

	for (size_t i = 0; i < dg->n_servers; i++)
		if (dg->servers[i].broker)
			add_broker(dg, &all, &dg->servers[i]);
	if (all.n == 0)
		return;
	struct probe *probes = arena_alloc(dg->ar, all.n * sizeof(*probes));

	for (size_t i = 0; i < all.n; i++)
		probes[i] = (struct probe){ .server = all.v[i].listener.at, .uses_tls = true };
	probe_all(probes, all.n, dg->route, limit);
	dg->job->loop.signal = exit_signal();
	for (size_t i = 0; i < all.n; i++)
		take_probe(dg, &all.v[i], &probes[i]);
	put_list(dg, &all);
	put_faults(dg, &all);
	mem_free(&all.v);
}
