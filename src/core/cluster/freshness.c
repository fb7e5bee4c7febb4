/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/cluster.h"

bool cluster_is_stale(const struct cluster *cl)
{
	return cl->zk.conn.state != CONN_UP || !cl->zk.loaded;
}

const char *cluster_stale_reason(const struct cluster *cl)
{
	if (cl->zk.conn.state == CONN_UP)
		return cl->zk.loaded_once ? "reading again" : "still reading";
	return cl->zk.loaded_once ? "no answer from ZooKeeper" : "not connected to ZooKeeper yet";
}

const char *cluster_stale_advice(const struct cluster *cl)
{
	if (cl->zk.conn.state == CONN_UP)
		return "kafops is still reading ZooKeeper. Try again in a moment.";
	return "No ZooKeeper session, so the data may be old. Try again when the connection is "
	       "live.";
}

bool cluster_was_read(const struct cluster *cl)
{
	return cl->zk.loaded_once;
}

bool cluster_is_reading(const struct cluster *cl, unsigned *done, unsigned *total)
{
	*done = cl->zk.load_done;
	*total = cl->zk.load_total;
	return !cl->zk.loaded && *total > 0;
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
