/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers' listeners, and the replicas that depend on the inter-broker one. */
#ifndef CORE_PROBLEMS_INTER_BROKER_H
#define CORE_PROBLEMS_INTER_BROKER_H

#include "core/cluster/cluster.h"
#include "core/settings/servers.h"

struct arena;

struct tls_listener {
	const char *name;
	struct zkserver at; /* as advertised */
	bool is_inter_broker;
};

/* The advertised listeners with TLS, as far as the registration or the settings show them. */
struct tls_listener *broker_tls_listeners(
	const struct cluster *cl, const struct broker *br, struct arena *ar, size_t *n);

/* A listener that only some of the brokers advertise. */
struct partial_listener {
	const char *name; /* NULL: none */
	struct ids lacking;
	/* Led by these brokers. 0 unless most brokers have it, because it may be meant for a few.
	 */
	size_t n_unreachable;
};

/* The one with the most unreachable partitions. Brokers with unknown listeners don't count. */
struct partial_listener partial_listener_of(const struct cluster *cl, struct arena *ar);
/* "the listener SSL", or "the listener that kafops uses" if its name is unknown. */
const char *own_listener_text(const struct cluster *cl, struct arena *ar);

/* False: unknown. */
bool inter_broker_address(const struct cluster *cl, const struct broker *br, struct zkserver *out);

/*
 * Counts the partitions with a replica that isn't in sync although its broker and the leader are
 * up. Sets is_needed[i] if one of these replicas needs a connection to cl->brokers[i].
 */
size_t inter_broker_lagging(const struct cluster *cl, bool *is_needed);

#endif
