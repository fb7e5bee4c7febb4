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

static size_t count_of_topic(const struct disks *disks, const char *topic, const char *dir)
{
	size_t n_logs, n = 0;
	const struct disk_replica *logs = disks_topic(disks, topic, &n_logs);

	for (size_t i = 0; i < n_logs; i++)
		n += dir ? str_same(disks->dirs[logs[i].dir].path, dir) : !logs[i].is_future;
	return n;
}

/* The usual case: each log counts for the size of a listed topic, so none is a future log. */
static bool are_all_logs_listed(const struct cluster *cl)
{
	size_t n_logs = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks)
			n_logs += cl->brokers[i]->disks->n_replicas;
	return n_logs == cl->n_sized;
}

/* Walks both sorted lists together. */
static size_t count_replicas(const struct cluster *cl, const struct broker *br, const char *dir)
{
	size_t n = 0, at = 0;

	if (are_all_logs_listed(cl))
		return 0;
	for (size_t i = 0; i < br->disks->n_names; i++) {
		const char *name = br->disks->names[i];
		int order = 1;

		while (at < cl->n_topics &&
			(order = topic_name_cmp(cl->topics[at]->name, name)) < 0)
			at++;
		if (order == 0)
			at++;
		else if (topic_is_unlisted(cl, name))
			n += count_of_topic(br->disks, name, dir);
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

/* A replica on disk counts for the size of a listed topic, or else it is unlisted. */
size_t unlisted_total(const struct cluster *cl)
{
	size_t n_on_disk = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct disks *disks = cl->brokers[i]->disks;

		for (size_t d = 0; disks && d < disks->n_dirs; d++)
			n_on_disk += disks->dirs[d].n_replicas;
	}
	size_t n = 0;

	for (size_t i = 0; n_on_disk != cl->n_sized && i < cl->n_brokers; i++)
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
