/* SPDX-License-Identifier: Apache-2.0 */
/* What all files of the session use: the model, the needs, the trace and the brokers' addresses. */
#include "app/reach.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "core/settings/servers.h"
#include "io/files/trace.h"
#include "session_parts.h"

struct model *session_model(const struct session *ss)
{
	return ss->model;
}

const struct cluster *session_cluster(const struct session *ss)
{
	return model_cluster(ss->model);
}

struct changes session_changes(const struct session *ss)
{
	return model_changes(ss->model);
}

const struct need_list *session_needs(const struct session *ss)
{
	return &ss->declared.merged;
}

const struct need_list *session_needs_of(const struct session *ss, const void *owner)
{
	return declarations_of(&ss->declared, owner);
}

void live_record(struct session *ss, const struct event *ev)
{
	struct err err = { 0 };

	if (ss->live.record == NULL || trace_write(ss->live.record, ev, &err))
		return;
	trace_close(&ss->live.record);
	log_put(LOG_ERROR, "session", "recording stopped: %s", err.text);
	str_printf(ss->message, sizeof(ss->message), "recording stopped: %s", err.text);
}

bool live_is_registered(const struct broker *br)
{
	return br->up && br->reg.know == KNOW_PRESENT;
}

struct broker_address *live_addresses(const struct session *ss, size_t *n)
{
	const struct cluster *cl = model_cluster(ss->model);
	enum client_protocol protocol = reach_config(ss->live.reach)->protocol;
	struct broker_address *list;
	size_t most = 1;

	for (size_t i = 0; i < cl->n_brokers; i++)
		most += cl->brokers[i]->info.n_endpoints;
	list = mem_array(most, sizeof(*list));
	*n = 0;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const struct endpoint *ep = live_is_registered(br)
			? broker_endpoint_next(&br->info, protocol, NULL)
			: NULL;

		for (; ep != NULL; ep = broker_endpoint_next(&br->info, protocol, ep))
			list[(*n)++] = (struct broker_address){ br->id, ep->host, ep->port };
	}
	return list;
}

const char *live_why_no_brokers(const struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);

	if (!cluster_brokers_are_known(cl))
		return "can't read the list of brokers in ZooKeeper";
	return cluster_brokers_up(cl) == 0 ? "all brokers are down" : NULL;
}
