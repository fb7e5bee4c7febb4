/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/types/broker_info.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/settings/servers.h"

void broker_info_fini(struct broker_info *b)
{
	for (size_t i = 0; i < b->n_endpoints; i++) {
		mem_free(&b->endpoints[i].listener);
		mem_free(&b->endpoints[i].protocol);
		mem_free(&b->endpoints[i].host);
	}
	mem_free(&b->endpoints);
	mem_free(&b->rack);
	b->n_endpoints = 0;
}

const struct endpoint *broker_main_endpoint(const struct broker_info *b)
{
	for (size_t i = 0; i < b->n_endpoints; i++)
		if (strcmp(b->endpoints[i].protocol, "PLAINTEXT") == 0)
			return &b->endpoints[i];
	return b->n_endpoints > 0 ? &b->endpoints[0] : NULL;
}

const struct endpoint *broker_endpoint_next(
	const struct broker_info *b, enum client_protocol protocol, const struct endpoint *after)
{
	const char *name = client_protocol_name(protocol);

	for (size_t i = after ? (size_t)(after - b->endpoints) + 1 : 0; i < b->n_endpoints; i++) {
		const struct endpoint *ep = &b->endpoints[i];

		if (strcmp(ep->protocol, name) == 0 && ep->host && ep->port > 0)
			return ep;
	}
	return NULL;
}

void endpoint_text(const struct endpoint *ep, char *out, size_t size)
{
	if (ep->port < 0)
		str_printf(
			out, size, "%s", ep->host ? ep->host : "?"); /* cut when it doesn't fit */
	else
		servers_text(ep->host ? ep->host : "?", (int)ep->port, out, size);
}
