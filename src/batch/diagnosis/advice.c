/* SPDX-License-Identifier: Apache-2.0 */
/* What to try, once for all servers that stop at the same step. */
#include <string.h>

#include "core/change/address_map.h"
#include "core/settings/client_config.h"
#include "diagnosis_parts.h"

enum { ERRORS_MAX = 3, FORWARDS_MAX = 6, LOCAL_PORTS = 19000, COMMAND_LINES_MAX = 10 };
enum { AMPLE_TIMEOUT_MS = 10000 };

/* The bootstrap servers, or the brokers, that have failed at one step. All or none are mapped. */
struct stopped {
	const struct server **v;
	size_t n;
	const char *who;
};

static struct stopped group_of(
	struct diagnosis *dg, bool of_brokers, bool is_mapped, enum link_step step)
{
	struct stopped group = { 0 };
	struct ids ids = { 0 };

	group.v = arena_alloc(dg->ar, (dg->n_servers + 1) * sizeof(struct server *));
	for (size_t i = 0; i < dg->n_servers; i++) {
		const struct server *sv = &dg->servers[i];

		if (!sv->error || sv->step != step || (sv->broker != NULL) != of_brokers ||
			(sv->local != NULL) != is_mapped)
			continue;
		group.v[group.n++] = sv;
		if (of_brokers)
			ids_push(&ids, sv->broker->id);
	}
	group.who = of_brokers ? diagnosis_brokers(dg, &ids)
			       : str_counted(dg->ar, group.n, "bootstrap server");
	ids_fini(&ids);
	return group;
}

static void put_errors(struct diagnosis *dg, const struct stopped *group)
{
	size_t n_said = 0, most = group->v[0]->step <= STEP_NAME ? 1 : ERRORS_MAX;

	for (size_t i = 0; i < group->n && n_said < most; i++) {
		const struct server *sv = group->v[i];
		const char *where = sv->address;
		bool is_new = true;

		for (size_t k = 0; k < i; k++)
			is_new &= !str_same(group->v[k]->error, sv->error);
		if (sv->step == STEP_PROXY)
			where = diagnosis_address(dg, route_proxy(dg->route));
		else if (sv->step == STEP_ID)
			where = ""; /* the error names both addresses */
		else if (sv->local)
			where = arena_printf(
				dg->ar, "%s via %s", where, diagnosis_address(dg, sv->local));
		if (is_new)
			diagnosis_say(dg, 2, "%s%s%s", where, *where ? ": " : "", sv->error);
		n_said += is_new;
	}
}

/* ---- tunnels ---- */

static void put_option(struct diagnosis *dg, const char *option, const char *value)
{
	if (value)
		diagnosis_command(
			dg, arena_printf(dg->ar, "%s %s", option, diagnosis_quoted(dg, value)));
}

static void put_kafops(struct diagnosis *dg, const char *bootstrap)
{
	const struct options *opt = dg->job->opt;

	diagnosis_command(dg, "kafops info");
	put_option(dg, "--bootstrap-server", bootstrap);
	put_option(dg, "--command-config", opt->command_config);
}

static void put_map(struct diagnosis *dg, const struct server *sv, const char *local)
{
	put_option(dg, "--map-address", arena_printf(dg->ar, "%s=%s", sv->address, local));
}

static void put_proxy(struct diagnosis *dg, const struct server *first)
{
	diagnosis_say(dg, 2, "If a host JUMP reaches the brokers, use it as a proxy:");
	diagnosis_command(dg, "ssh -f -N -D 1080 JUMP");
	diagnosis_command(dg, NULL);
	put_kafops(dg, first->address);
	diagnosis_command(dg, "--proxy socks5://127.0.0.1:1080");
	diagnosis_command(dg, NULL);
}

/* The next local port that the map doesn't use. */
static int port_after(const struct diagnosis *dg, int port)
{
	do
		port++;
	while (route_is_local(dg->route, "127.0.0.1", port) ||
		route_is_local(dg->route, "localhost", port));
	return port;
}

/* With a map in use, prints only the options to add. */
static void put_forwards(struct diagnosis *dg, const struct stopped *group, const char *lead)
{
	size_t n = group->n <= FORWARDS_MAX ? group->n : 2;
	int port = LOCAL_PORTS;

	diagnosis_say(dg, 2, "%s%s:", lead,
		n < group->n ? arena_printf(dg->ar, ", as here for 2 of %zu", group->n) : "");
	diagnosis_command(dg, "ssh -f -N");
	for (size_t i = 0; i < n; i++) {
		port = port_after(dg, port);
		put_option(dg, "-L", arena_printf(dg->ar, "%d:%s", port, group->v[i]->address));
	}
	diagnosis_command(dg, "JUMP");
	diagnosis_command(dg, NULL);
	if (!route_is_set(dg->route))
		put_kafops(dg, group->v[0]->address);
	port = LOCAL_PORTS;
	for (size_t i = 0; i < n; i++) {
		port = port_after(dg, port);
		put_map(dg, group->v[i], arena_printf(dg->ar, "127.0.0.1:%d", port));
	}
	diagnosis_command(dg, NULL);
}

/* RFC 1918, RFC 6598 and RFC 4193. */
static bool is_private(const char *host)
{
	const char *dot = strchr(host, '.');
	int second = dot ? str_number(dot + 1, strcspn(dot + 1, ".")) : -1;

	if (host[strspn(host, "0123456789.")])
		return str_starts(host, "fd") && strchr(host, ':');
	return str_starts(host, "10.") || str_starts(host, "192.168.") ||
		(str_starts(host, "172.") && second >= 16 && second < 32) ||
		(str_starts(host, "100.") && second >= 64 && second < 128);
}

static bool has_shared_address(const struct stopped *group)
{
	for (size_t i = 1; i < group->n; i++)
		if (str_same(group->v[i]->address, group->v[0]->address))
			return true;
	return false;
}

/* The brokers were named by a bootstrap server or by ZooKeeper, but their addresses don't work. */
static void advise_advertised(struct diagnosis *dg, const struct stopped *group)
{
	const struct server *first = group->v[0], *entry = dg->entry;
	bool is_local = host_is_loopback(first->at.host);

	diagnosis_say(dg, 2, "%s%s (advertised.listeners).",
		entry && !entry->broker ? "The bootstrap server works, but the brokers advertise "
					: "The brokers advertise ",
		first->step == STEP_NAME ? "names that don't resolve here"
			: is_local       ? "a loopback address, which works only on their own host"
			: is_private(first->at.host)
			? "private addresses that this host can't reach"
			: "addresses that this host can't reach");
	if (dg->n_brokers == 1 && entry && !entry->broker && !entry->local) {
		diagnosis_say(dg, 2, "There is only one broker, so use the address that works:");
		put_kafops(dg, entry->address);
		put_map(dg, first, entry->address);
		diagnosis_command(dg, NULL);
	} else if (has_shared_address(group)) {
		diagnosis_say(dg, 2,
			"Several brokers advertise the same address, so no tunnel helps. Give each "
			"broker an address of its own there.");
	} else {
		if (is_local)
			diagnosis_say(
				dg, 2, "Correct that setting, or use their host as JUMP below.");
		put_proxy(dg, first);
		put_forwards(dg, group, "Or forward a port for each broker");
	}
}

static bool reaches_any_directly(const struct diagnosis *dg)
{
	for (size_t i = dg->n_servers - dg->n_brokers; i < dg->n_servers; i++)
		if (!dg->servers[i].local && dg->servers[i].step > STEP_TCP)
			return true;
	return false;
}

static void advise_network(struct diagnosis *dg, const struct stopped *group)
{
	const struct server *first = group->v[0];

	if (route_proxy(dg->route)) {
		diagnosis_say(dg, 2,
			"Check that the proxy's host reaches this name and port; ssh -D prints the "
			"reason if it doesn't.");
	} else if (first->local) {
		diagnosis_say(dg, 2,
			"Check that the forward at %s is running (ssh -L, kubectl port-forward), "
			"and that its far end reaches the broker.",
			diagnosis_address(dg, first->local));
	} else if (!first->broker && dg->entry) {
		diagnosis_say(
			dg, 2, "Another server works, so this only delays kafops. Check the list.");
	} else if (!first->broker) {
		diagnosis_say(dg, 2, "Check %s, and your VPN or firewall.",
			first->step == STEP_NAME ? "the spelling"
						 : "the port, that the broker is running");
		if (host_is_loopback(first->at.host))
			return;
		put_proxy(dg, first);
		put_forwards(dg, group, "Or forward the bootstrap address first");
		diagnosis_say(dg, 2,
			"That command then shows the brokers' ports that still need a forward. "
			"The proxy needs no such second step.");
	} else if (first->step == STEP_TCP && reaches_any_directly(dg)) {
		diagnosis_say(dg, 2,
			"Other brokers can be reached. Check that the broker is running, that "
			"advertised.listeners has its right address, and that no firewall blocks "
			"it.");
	} else if (route_is_set(dg->route)) {
		put_forwards(dg, group,
			"Forward a port for each of these brokers through a host JUMP, and add the "
			"options");
	} else {
		advise_advertised(dg, group);
	}
	if (first->causes & BECAUSE_TUNNEL_CLOSED)
		diagnosis_say(dg, 2,
			"If it does, the port may be a listener with another security.protocol "
			"than %s.",
			client_protocol_name(dg->config->protocol));
}

/* ---- the other steps ---- */

static void advise_proxy(struct diagnosis *dg)
{
	const struct zkserver *proxy = route_proxy(dg->route);

	if (!host_is_loopback(proxy->host)) {
		diagnosis_say(
			dg, 2, "No broker was tried. Check --proxy, and that the proxy runs.");
		return;
	}
	diagnosis_say(dg, 2, "No broker was tried. To start the proxy through a host JUMP:");
	diagnosis_command(dg, arena_printf(dg->ar, "ssh -f -N -D %d JUMP", proxy->port));
	diagnosis_command(dg, NULL);
}

/* Returns false if kafops has no advice for this error. */
static bool advise_certificates(struct diagnosis *dg, const struct server *sv)
{
	const struct reach *reach = dg->job->reach;
	SCOPED_STRBUF(names);
	bool is_said = true;

	if ((sv->causes & BECAUSE_CLIENT_CERTIFICATE) && reach_put_identity(&names, reach)) {
		diagnosis_say(dg, 2, "The client certificate is %s.", names.s);
		diagnosis_say(dg, 2,
			"The certificate must be valid, and the broker's trust store needs that "
			"issuer. Add the issuer there, or use a certificate from a CA that the "
			"broker trusts.");
	} else if ((sv->causes & BECAUSE_UNTRUSTED) && reach_put_trust(&names, reach)) {
		diagnosis_say(dg, 2, "The trust store has %s.", names.s);
		diagnosis_say(dg, 2,
			"Get this cluster's CA certificate from its operators, and add it to the "
			"trust store.");
	} else if ((sv->causes & BECAUSE_WRONG_HOST) && !sv->broker &&
		host_is_loopback(sv->at.host)) {
		diagnosis_say(dg, 2,
			"If this is a forwarded port, keep the check. Name the broker as it "
			"advertises itself, and map that address:");
		put_kafops(dg, "BROKER:PORT");
		put_option(
			dg, "--map-address", arena_printf(dg->ar, "BROKER:PORT=%s", sv->address));
		diagnosis_command(dg, NULL);
	} else {
		is_said = false;
	}
	return is_said;
}

/* The last lines of the token command or of aws. */
static void put_command_errors(struct diagnosis *dg)
{
	const char *lines[COMMAND_LINES_MAX];
	SCOPED_STRBUF(text);
	char *rest = NULL;
	size_t n = 0;

	reach_put_command_errors(&text);
	for (char *line = strtok_r(arena_strdup(dg->ar, text.s), "\r\n", &rest); line;
		line = strtok_r(NULL, "\r\n", &rest))
		lines[n++ % COMMAND_LINES_MAX] = line;
	if (n > 0)
		diagnosis_say(dg, 2, "The command's error output ends with:");
	for (size_t i = n > COMMAND_LINES_MAX ? n - COMMAND_LINES_MAX : 0; i < n; i++)
		diagnosis_say(dg, 4, "| %s", lines[i % COMMAND_LINES_MAX]);
}

static const char *login_advice(struct diagnosis *dg, unsigned causes, const char *file)
{
	if (!client_protocol_has_sasl(dg->config->protocol))
		return arena_printf(dg->ar,
			"For a login, set security.protocol to SASL_%s, sasl.mechanism and "
			"sasl.jaas.config in %s.",
			client_protocol_has_tls(dg->config->protocol) ? "SSL" : "PLAINTEXT", file);
	if (causes & BECAUSE_TOKEN_COMMAND)
		return "Check that the command works in your shell.";
	return arena_printf(dg->ar, "Check the sasl.* settings in %s.%s", file,
		(causes & BECAUSE_LOGIN_REFUSED) && !dg->entry
			? " kafops has tried the login only once, because each refusal can count "
			  "towards locking the account."
			: "");
}

static const char *advice_of(struct diagnosis *dg, const struct stopped *group)
{
	const struct server *first = group->v[0];
	const char *file = reach_file(dg->job->reach);

	/* Other client settings would break the connection that works. */
	if (first->broker && dg->entry && (first->step == STEP_TLS || first->step == STEP_KAFKA))
		return arena_printf(dg->ar,
			"The client settings work for %s. Check %sadvertised.listeners of %s. "
			"The address must lead to a working broker listener for %s.",
			dg->entry->address, first->local ? "the forward, and " : "", group->who,
			client_protocol_name(dg->config->protocol));
	file = file ? file : "a file for --command-config";
	switch (group->v[0]->step) {
	case STEP_TLS:
		return arena_printf(
			dg->ar, "Check security.protocol and the ssl.* settings in %s.", file);
	case STEP_LOGIN:
		return login_advice(dg, first->causes, file);
	case STEP_ID:
		return "kafops sends no change while an entry of the map is wrong.";
	case STEP_DONE:
		return "The connection worked at first. Check the broker's load and its "
		       "server.log.";
	case STEP_NONE: /* no listener of its registration fits */
		return arena_printf(dg->ar, "Set security.protocol to one of these in %s.", file);
	default:
		return arena_printf(dg->ar,
			"kafops uses security.protocol %s. Check that the port is a broker's "
			"listener for it, or set another protocol in %s.",
			client_protocol_name(dg->config->protocol), file);
	}
}

/* A broker lists these nodes when it starts. Each takes 28 bytes, and jute.maxbuffer is 4 MiB. */
static bool has_too_many_changes(const struct cluster *cl)
{
	return cl->zk.n_config_changes > (4 << 20) / 28;
}

static const char *put_group(struct diagnosis *dg, const struct stopped *group)
{
	enum link_step step = group->v[0]->step;
	const char *stop = arena_printf(
		dg->ar, "%s stop%s at %s", group->who, group->n == 1 ? "s" : "", step_title(step));

	diagnosis_say(dg, 0, "FAIL: %s", stop);
	put_errors(dg, group);
	if (step == STEP_LOGIN)
		put_command_errors(dg);
	if (step == STEP_PROXY)
		advise_proxy(dg);
	else if (step == STEP_NAME || step == STEP_TCP)
		advise_network(dg, group);
	else if (step == STEP_KAFKA && has_too_many_changes(dg->cl))
		diagnosis_say(
			dg, 2, "The broker may be failing to start: see /config/changes below.");
	else if (step == STEP_LOGIN || !advise_certificates(dg, group->v[0]))
		diagnosis_say(dg, 2, "%s", advice_of(dg, group));
	if (dg->job->opt->timeout < AMPLE_TIMEOUT_MS && (group->v[0]->causes & BECAUSE_TIME_LIMIT))
		diagnosis_say(dg, 2, "If this step is only slow, use --timeout 30s.");
	strbuf_putc(&dg->text, '\n');
	return stop;
}

/* Returns where the last group stops, or `last` if all are empty. */
static const char *put_groups(struct diagnosis *dg, bool of_brokers, const char *last)
{
	for (int step = STEP_DONE; step >= STEP_NONE; step--) {
		for (int is_mapped = 0; is_mapped <= 1; is_mapped++) {
			struct stopped group =
				group_of(dg, of_brokers, is_mapped, (enum link_step)step);

			if (group.n > 0)
				last = put_group(dg, &group);
		}
	}
	return last;
}

static const char *reached_text(struct diagnosis *dg)
{
	if (dg->n_brokers_reached == 0)
		return "kafops reaches no broker";
	return arena_printf(dg->ar, "kafops reaches %zu of %s", dg->n_brokers_reached,
		str_counted(dg->ar, dg->n_brokers, "broker"));
}

void advice_put(struct diagnosis *dg)
{
	const char *stop = put_groups(dg, true, put_groups(dg, false, NULL));
	size_t n_down = dg->cl->n_brokers - dg->n_brokers;

	diagnosis_say(
		dg, 0, "Result: %s%s%s.", reached_text(dg), stop ? "; " : "", stop ? stop : "");
	if (n_down > 0)
		diagnosis_say(dg, 2, "Not tried: %s that %s down.",
			str_counted(dg->ar, n_down, "broker"), n_down == 1 ? "is" : "are");
	if (has_too_many_changes(dg->cl))
		diagnosis_say(dg, 2,
			"/config/changes has %s children. With the default jute.maxbuffer, a "
			"broker can't list them and fails to start. Raise it on the brokers.",
			UNITS_COUNT((int64_t)dg->cl->zk.n_config_changes));
	if (rights_are_lacking(dg))
		diagnosis_say(dg, 2, "This login lacks rights; see above.");
	for (size_t i = 0; i < dg->n_servers; i++) {
		const struct broker *br = dg->servers[i].broker;

		if (!br || br->link.map != LINK_MAP_UNCHECKED)
			continue;
		diagnosis_say(dg, 2,
			MAP_UNCHECKED_TEXT ". Changes for a broker with ? under ID are refused.",
			br->id);
		break;
	}
	if (dg->expired)
		diagnosis_say(dg, 2, "A certificate has expired on %s; see above.", dg->expired);
	if (dg->suspect)
		diagnosis_say(
			dg, 2, "Replicas lag. A possible cause is the address %s.", dg->suspect);
	/* ZooKeeper has failed, or the brokers belong to another cluster. */
	if (dg->job->failure && (!stop || dg->job->cl))
		diagnosis_say(dg, 2, "%s", dg->job->failure);
}
