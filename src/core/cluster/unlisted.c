/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/unlisted.h"

#include "base/str.h"

bool topic_is_unlisted(const struct cluster *cl, const char *topic)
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

	if (!topic_is_unlisted(cl, topic))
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

static size_t count_replicas(const struct cluster *cl, const struct broker *br, const char *dir)
{
	const char *topic = NULL;
	bool counts = false;
	size_t n = 0;

	for (size_t i = 0; i < br->disks->n_replicas; i++) {
		const struct disk_replica *log = &br->disks->replicas[i];

		if (log->topic != topic)
			counts = topic_is_unlisted(cl, log->topic);
		topic = log->topic;
		n += counts &&
			(dir ? str_same(br->disks->dirs[log->dir].path, dir) : !log->is_future);
	}
	return n;
}

int64_t unlisted_replicas(const struct cluster *cl, const struct broker *br, const char *dir)
{
	if (cluster_lists_all_topics(cl) || cl->topics_fact.know != KNOW_PRESENT)
		return 0;
	return reports_dirs(cl, br) ? (int64_t)count_replicas(cl, br, dir) : -1;
}

size_t unlisted_last_seen(const struct cluster *cl, const struct broker *br, const char *dir)
{
	return behaviour_of(cl)->hides_topics && br->disks ? count_replicas(cl, br, dir) : 0;
}

size_t unlisted_total(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += cl->brokers[i]->up ? unlisted_last_seen(cl, cl->brokers[i], NULL) : 0;
	return n;
}

size_t unlisted_moves(const struct cluster *cl, int32_t broker)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->reassigning.n; i++) {
		const struct reassigning *move = &cl->reassigning.v[i];

		n += topic_is_unlisted(cl, move->topic) &&
			(broker == BROKER_NONE ||
				ids_has(move->as.replicas.v, move->as.replicas.n, broker));
	}
	return n;
}
