/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/unlisted.h"

#include "base/str.h"

static bool is_unlisted(const struct cluster *cl, const char *topic)
{
	return !cluster_lists_all_topics(cl) && cl->topics_fact.know == KNOW_PRESENT &&
		!cluster_topic_find(cl, topic);
}

static bool reports_dirs(const struct cluster *cl, const struct broker *br)
{
	return br && br->up && br->disks && br->disks_fact.know == KNOW_PRESENT &&
		!cluster_broker_is_silent(cl, br);
}

bool unlisted_topic_remains(const struct cluster *cl, const char *topic)
{
	size_t n;

	if (!is_unlisted(cl, topic))
		return false;
	for (size_t i = 0; i < cl->reassigning.n; i++)
		if (str_same(cl->reassigning.v[i].topic, topic))
			return true;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (reports_dirs(cl, cl->brokers[i]) &&
			disks_topic(cl->brokers[i]->disks, topic, &n))
			return true;
	return false;
}

int64_t unlisted_replicas(const struct cluster *cl, const struct broker *br, const char *dir)
{
	const char *topic = NULL;
	bool counts = false;
	int64_t n = 0;

	if (cluster_lists_all_topics(cl) || cl->topics_fact.know != KNOW_PRESENT)
		return 0;
	if (!reports_dirs(cl, br))
		return -1;
	for (size_t i = 0; i < br->disks->n_replicas; i++) {
		const struct disk_replica *log = &br->disks->replicas[i];

		if (log->topic != topic)
			counts = is_unlisted(cl, log->topic);
		topic = log->topic;
		n += counts &&
			(dir ? str_same(br->disks->dirs[log->dir].path, dir) : !log->is_future);
	}
	return n;
}

size_t unlisted_moves(const struct cluster *cl, int32_t broker)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->reassigning.n; i++) {
		const struct reassigning *move = &cl->reassigning.v[i];

		n += is_unlisted(cl, move->topic) &&
			(broker == BROKER_NONE ||
				ids_has(move->as.replicas.v, move->as.replicas.n, broker));
	}
	return n;
}
