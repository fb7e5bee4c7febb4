/* SPDX-License-Identifier: Apache-2.0 */
#include "app/probe.h"

#include <poll.h>

#include "app/exit.h"
#include "base/mem.h"
#include "core/settings/route.h"
#include "io/clock.h"
#include "io/net/net.h"

/*
 * ssh -D reports success at once, and closes the connection if the far end refuses it. So through a
 * proxy, a connection counts only if it lasts until the limit.
 */
static void turn(struct probe *probe, struct net **net, bool has_proxy, mono_ms now)
{
	bool is_ok = net_on_ready(*net, now, &probe->err);
	char byte;
	size_t n = 0;

	if (is_ok && has_proxy && net_state(*net) == NET_OPEN)
		is_ok = net_read(*net, &byte, 1, &n, &probe->err);
	probe->is_open = is_ok && net_state(*net) == NET_OPEN;
	probe->expiry = net_certificate_expiry(*net);
	if (!is_ok || probe->expiry.ms || (probe->is_open && (!has_proxy || n > 0)))
		net_free(net);
}

void probe_all(struct probe *probes, size_t n, const struct route *route, dur_ms limit)
{
	struct net **nets = mem_array(n + 1, sizeof(struct net *));
	struct pollfd *fds = mem_array(n * NET_FDS_MAX + 1, sizeof(*fds));
	struct net_tls *tls = net_tls_new_unverified();
	mono_ms now = clock_mono(), end = { now.ms + limit };

	for (size_t i = 0; i < n && limit > 0; i++)
		if (probes[i].server.port > 0)
			nets[i] = net_new(probes[i].server.host, probes[i].server.port, route,
				probes[i].uses_tls ? tls : NULL, limit, now);
	for (; exit_signal() == 0; now = clock_mono()) {
		mono_ms until = end;
		size_t n_fds = 1;

		fds[0] = (struct pollfd){ .fd = exit_fd(), .events = POLLIN };
		for (size_t i = 0; i < n; i++) {
			if (nets[i])
				turn(&probes[i], &nets[i], route_proxy(route) != NULL, now);
			if (!nets[i])
				continue;
			n_fds += net_poll(nets[i], &fds[n_fds]);
			until = mono_earliest(until, net_deadline(nets[i]));
		}
		if (n_fds == 1 || now.ms >= end.ms)
			break;
		poll(fds, n_fds, (int)dur_longer(until.ms - now.ms, 1));
	}
	for (size_t i = 0; i < n; i++)
		net_free(&nets[i]);
	net_tls_free(&tls);
	mem_free(&fds);
	mem_free(&nets);
}
