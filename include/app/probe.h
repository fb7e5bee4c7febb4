/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tries whether addresses accept TCP connections, or reads their certificates. Sends no request
 * and no credentials. Thread: UI thread; it waits.
 */
#ifndef APP_PROBE_H
#define APP_PROBE_H

#include "base/err.h"
#include "base/units.h"
#include "core/settings/servers.h"

struct route;

struct probe {
	struct zkserver server; /* port 0: not to be tried */
	bool uses_tls;
	bool is_open;
	wall_ms expiry; /* of its certificate, which isn't verified; {0}: unknown */
	struct err err; /* why it isn't open; not set if there was no result in time */
};

/* Tries all at once, for at most `limit`. A signal that asks for the end ends it early. */
void probe_all(struct probe *probes, size_t n, const struct route *route, dur_ms limit);

#endif
