/* SPDX-License-Identifier: Apache-2.0 */
/* A broker's addresses and rack, from its registration or from Metadata. */
#ifndef CORE_CLUSTER_TYPES_BROKER_INFO_H
#define CORE_CLUSTER_TYPES_BROKER_INFO_H

#include "core/settings/client_config.h"

#define KAFKA_VERSION(major, minor) (100 * (major) + (minor))
/* For a new release, also extend the tables in wire/release.c and core/cluster/releases.c. */
#define KAFKA_NEWEST KAFKA_VERSION(4, 4)

struct endpoint {
	char *listener; /* "INTERNAL"; "" in Metadata */
	char *protocol; /* from listener_security_protocol_map, else the listener's name */
	char *host;     /* without brackets; may be NULL */
	int32_t port;   /* may be -1 */
};

struct broker_info {
	int32_t json_version;
	struct endpoint *endpoints; /* in the broker's order */
	size_t n_endpoints;
	char *rack; /* NULL: not set */
	int32_t jmx_port;
};

void broker_info_fini(struct broker_info *b);
/* The first PLAINTEXT endpoint, else the first; NULL if there is none. */
const struct endpoint *broker_main_endpoint(const struct broker_info *b);
/*
 * The next endpoint after `after` (NULL: the first) with this protocol, a host and a port, or NULL.
 * If two listeners have one protocol, the registration doesn't show which is meant for clients.
 */
const struct endpoint *broker_endpoint_next(
	const struct broker_info *b, enum client_protocol protocol, const struct endpoint *after);
/* "host:port", with brackets around an IPv6 host. Only the host if there is no port. */
void endpoint_text(const struct endpoint *ep, char *out, size_t size);

#endif
