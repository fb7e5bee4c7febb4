/* SPDX-License-Identifier: Apache-2.0 */
/* Begins a reading of records, at the brokers that are known to answer. */
#include <string.h>

#include "app/reach.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/servers.h"
#include "io/rdk/rdk.h"
#include "session_parts.h"

/* The listeners that have answered, else all. librdkafka may pick any address, and gives up at
 * the first listener that refuses our certificate or login. */
static struct broker_address *working_addresses(const struct session *ss, size_t *n)
{
	struct broker_address *list = live_addresses(ss, n);
	size_t n_working = 0;

	for (size_t i = 0; i < *n; i++) {
		const struct broker *broker = cluster_broker_find(session_cluster(ss), list[i].id);
		const struct link_info *link = &broker->link;
		bool has_answered = link->state == LINK_UP || link->last_answer.ms != 0;
		char address[sizeof(link->address)];

		servers_text(list[i].host, list[i].port, address, sizeof(address));
		if (has_answered && !link->error[0] && str_same(address, link->address))
			list[n_working++] = list[i];
	}
	if (n_working > 0)
		*n = n_working;
	return list;
}

/* The brokers that answer now. */
static size_t connected_addresses(
	const struct cluster *cl, struct broker_address out[SERVERS_MAX], struct arena *ar)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers && n < SERVERS_MAX; i++) {
		const struct link_info *link = &cl->brokers[i]->link;
		bool answers = cl->brokers[i]->up && link->state == LINK_UP && !link->error[0];
		struct zkserver server;

		if (answers && zkserver_parse(link->address, strlen(link->address), &server))
			out[n++] = (struct broker_address){ cl->brokers[i]->id,
				arena_strdup(ar, server.host), server.port };
	}
	return n;
}

struct rdk *live_connect_reading(
	struct session *ss, struct rdk_options opt, enum traffic_kind kind, struct err *err)
{
	struct live *li = &ss->live;
	struct broker_address connected[SERVERS_MAX], *working = NULL;
	struct arena *ar = arena_new(0);
	struct rdk *reading = NULL;

	opt.config = reach_config(li->reach);
	opt.client_id = reach_client_id(li->reach);
	/* A search has no time for a dead bootstrap server. */
	if (kind == TRAFFIC_RECORDS) {
		opt.may_be_remote = kafka_cancels_remote_reads(session_cluster(ss));
		opt.servers = connected;
		opt.n_servers = connected_addresses(session_cluster(ss), connected, ar);
	}
	if (opt.n_servers == 0) {
		opt.servers = li->bootstrap;
		opt.n_servers = li->n_bootstrap;
	}
	if (opt.n_servers == 0)
		opt.servers = working = working_addresses(ss, &opt.n_servers);
	if (opt.n_servers == 0)
		err_set(err, ERR_NET, "no broker answers");
	/* librdkafka would send a refused login again. */
	if (opt.n_servers > 0 && !kclient_is_login_refused(li->kafka, err))
		reading = rdk_connect(&opt, kind, li->queue, err);
	mem_free(&working);
	arena_free(&ar);
	return reading;
}
