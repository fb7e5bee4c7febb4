/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/cluster.h"

/* Why brokers alone don't give a live view. */
struct staleness {
	const char *reason, *advice;
};

static struct staleness staleness_of_brokers(const struct cluster *cl)
{
	const struct broker *controller = cluster_broker_find(cl, cl->controller.broker);

	if (!cluster_was_read(cl))
		return (struct staleness){ "no metadata from the brokers yet",
			"kafops has no metadata from the brokers yet. Try again in a moment." };
	if (cl->n_links_up == 0 || cl->metadata_fact.know != KNOW_PRESENT)
		return (struct staleness){ "no answer from the brokers",
			"No broker answers, so the data may be old. Try again when one answers." };
	if (cl->controller_fact.know != KNOW_PRESENT || !controller || cl->lacks_controller ||
		cluster_broker_is_silent(cl, controller))
		return (struct staleness){ "no working controller",
			"No controller answers, so the data may be old. "
			"Try again when the cluster has a working controller." };
	if (cl->is_overdue)
		return (struct staleness){ "ZooKeeper may be down",
			"A request that needs ZooKeeper on the broker has no answer. Without "
			"ZooKeeper, brokers report old data. Try again when ZooKeeper works." };
	return (struct staleness){ 0 };
}

bool cluster_is_stale(const struct cluster *cl)
{
	if (cl->mode == MODE_BROKERS)
		return staleness_of_brokers(cl).reason != NULL;
	return cl->zk.conn.state != CONN_UP || !cl->zk.loaded;
}

const char *cluster_stale_reason(const struct cluster *cl)
{
	if (cl->mode == MODE_BROKERS)
		return staleness_of_brokers(cl).reason;
	if (cl->zk.conn.state == CONN_UP)
		return cl->zk.loaded_once ? "reading again" : "still reading";
	return cl->zk.loaded_once ? "no answer from ZooKeeper" : "not connected to ZooKeeper yet";
}

const char *cluster_stale_advice(const struct cluster *cl)
{
	if (cl->mode == MODE_BROKERS)
		return staleness_of_brokers(cl).advice;
	if (cl->zk.conn.state == CONN_UP)
		return "kafops is still reading ZooKeeper. Try again in a moment.";
	return "No ZooKeeper session, so the data may be old. Try again when the connection is "
	       "live.";
}

bool cluster_was_read(const struct cluster *cl)
{
	if (cl->mode == MODE_BROKERS)
		return cl->topics_fact.know == KNOW_PRESENT &&
			(cl->reassigning_fact.know != KNOW_UNKNOWN ||
				cl->asked_fact.know != KNOW_UNKNOWN);
	return cl->zk.loaded_once;
}

bool cluster_is_reading(const struct cluster *cl, unsigned *done, unsigned *total)
{
	*done = cl->zk.load_done;
	*total = cl->zk.load_total;
	return cl->mode == MODE_ZOOKEEPER && !cl->zk.loaded && *total > 0;
}

bool cluster_lacks_quorum(const struct cluster *cl)
{
	return cl->zk.conn.state == CONN_UP && cl->zk.conn.readonly_server;
}

bool fact_is_old(const struct cluster *cl, const struct fact *fact)
{
	if (fact->know == KNOW_UNKNOWN)
		return false;
	return fact->source == SOURCE_BROKERS ? cl->n_links_up == 0 : fact->epoch < cl->zk.epoch;
}

bool fact_is_provisional(const struct cluster *cl, const struct fact *fact)
{
	return fact->source == SOURCE_BROKERS && cl->mode == MODE_ZOOKEEPER;
}

bool fact_is_confirmed(const struct cluster *cl, const struct fact *fact)
{
	return fact->know == KNOW_PRESENT && !fact_is_provisional(cl, fact);
}
