/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Whether an inter-broker address may be why replicas lag. kafops's network isn't the brokers', so
 * an address is a suspect only if kafops reaches that of another broker.
 */
#include "app/exit.h"
#include "app/probe.h"
#include "core/problems/inter_broker.h"
#include "diagnosis_parts.h"

enum { NAMED_MAX = 3 };

enum address_result { OPEN, CLOSED, MAPPED, NO_ADDRESS, NO_TIME, ADDRESS_RESULTS };

struct address_survey {
	struct zkserver *addresses; /* these arrays are in the order of cl->brokers */
	struct probe *probes;
	bool *is_needed;
	struct ids needed[ADDRESS_RESULTS];
	bool reaches_any;
};

/* A forwarded port accepts connections whatever is behind it, so a mapped address isn't tried. */
static void find_addresses(struct diagnosis *dg, struct address_survey *su)
{
	for (size_t i = 0; i < dg->cl->n_brokers; i++) {
		struct zkserver *at = &su->addresses[i];

		if (!dg->cl->brokers[i]->up ||
			!inter_broker_address(dg->cl, dg->cl->brokers[i], at))
			at->port = 0;
		else if (!route_find(dg->route, at->host, at->port))
			su->probes[i].server = *at;
	}
}

static void sort_results(struct diagnosis *dg, struct address_survey *su)
{
	for (size_t i = 0; i < dg->cl->n_brokers; i++) {
		const struct probe *probe = &su->probes[i];
		const char *key =
			arena_printf(dg->ar, "broker_%d_inter_broker", dg->cl->brokers[i]->id);
		enum address_result result = !su->addresses[i].port ? NO_ADDRESS
			: !probe->server.port                       ? MAPPED
			: probe->is_open                            ? OPEN
			: probe->err.code                           ? CLOSED
								    : NO_TIME;

		su->reaches_any |= result == OPEN;
		if (su->is_needed[i])
			ids_push(&su->needed[result], dg->cl->brokers[i]->id);
		diagnosis_item(dg, key, "address",
			result == NO_ADDRESS ? NULL : diagnosis_address(dg, &su->addresses[i]));
		diagnosis_item(dg, key, "tcp",
			result == OPEN             ? "ok"
				: result == CLOSED ? "failed"
						   : NULL);
	}
}

static void put_closed(struct diagnosis *dg, const struct address_survey *su)
{
	const struct ids *closed = &su->needed[CLOSED];
	const struct zkserver *first = &su->addresses[cluster_broker_place(dg->cl, closed->v[0])];

	if (su->reaches_any) {
		dg->suspect = arena_printf(
			dg->ar, "%s (broker %d)", diagnosis_address(dg, first), closed->v[0]);
		diagnosis_say(dg, 2,
			"Possible cause: kafops can't reach the inter-broker address of %s, but it "
			"reaches that of another broker.",
			diagnosis_brokers(dg, closed));
	} else {
		diagnosis_say(dg, 2,
			"kafops can't reach the inter-broker address of %s, or of any other "
			"broker. A wrong address is a possible cause, but they may all be on a "
			"network that kafops can't see%s.",
			diagnosis_brokers(dg, closed),
			dg->route->n_map > 0 ? ", and --map-address lacks them" : "");
	}
	for (size_t i = 0; i < closed->n && i < NAMED_MAX; i++)
		diagnosis_say(dg, 4, "broker %d: %s", closed->v[i],
			su->probes[cluster_broker_place(dg->cl, closed->v[i])].err.text);
	diagnosis_say(dg, 2,
		"kafops's network isn't the brokers', so try it on another broker's host. If that "
		"fails too, check advertised.listeners and the firewall.");
	diagnosis_command(dg,
		arena_printf(
			dg->ar, "nc -vz -- %s %d", diagnosis_quoted(dg, first->host), first->port));
	diagnosis_command(dg, NULL);
}

static void put_results(struct diagnosis *dg, const struct address_survey *su)
{
	static const char *const unchecked[] = {
		[MAPPED] = "it is mapped, and a forwarded port always accepts",
		[NO_ADDRESS] = "kafops can't read it from the broker's configs",
		[NO_TIME] = "--timeout left no time",
	};
	const struct ids *open = &su->needed[OPEN];

	for (size_t i = 0; i < open->n; i++) {
		const struct zkserver *at =
			&su->addresses[cluster_broker_place(dg->cl, open->v[i])];

		if (!host_is_loopback(at->host) || su->needed[CLOSED].n > 0)
			continue;
		diagnosis_say(dg, 2,
			"Broker %d advertises %s to brokers. That works only on one host.",
			open->v[i], diagnosis_address(dg, at));
		break;
	}
	if (open->n > 0 && su->needed[CLOSED].n == 0)
		diagnosis_say(dg, 2,
			"From here, the inter-broker address of %s accepts connections.",
			diagnosis_brokers(dg, open));
	for (int result = MAPPED; result < ADDRESS_RESULTS; result++)
		if (su->needed[result].n > 0)
			diagnosis_say(dg, 2, "The inter-broker address of %s is not checked: %s.",
				diagnosis_brokers(dg, &su->needed[result]), unchecked[result]);
	if (su->needed[CLOSED].n > 0)
		put_closed(dg, su);
}

void replication_put(struct diagnosis *dg, dur_ms limit)
{
	size_t n = dg->cl->n_brokers, n_lagging;
	struct address_survey su = { .is_needed = arena_alloc(dg->ar, (n + 1) * sizeof(bool)) };

	n_lagging = inter_broker_lagging(dg->cl, su.is_needed);
	if (n_lagging == 0)
		return;
	su.addresses = arena_alloc(dg->ar, n * sizeof(*su.addresses));
	su.probes = arena_alloc(dg->ar, n * sizeof(*su.probes));
	find_addresses(dg, &su);
	probe_all(su.probes, n, dg->route, limit);
	dg->job->loop.signal = exit_signal();
	sort_results(dg, &su);
	diagnosis_say(dg, 0, "Replicas of %s lag or are being moved, and their brokers are up",
		str_counted(dg->ar, n_lagging, "partition"));
	put_results(dg, &su);
	strbuf_putc(&dg->text, '\n');
	for (int result = 0; result < ADDRESS_RESULTS; result++)
		ids_fini(&su.needed[result]);
}
