/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the topics that are queued for deletion, and their brokers, to the kafka thread. */
#include "base/mem.h"
#include "io/clock.h"
#include "io/kafka/kclient.h"
#include "session_parts.h"

/* Polls are more frequent for HOT_MS: of topics after a new marker, of log dirs after a change. */
enum { HOT_MS = 30000 };

/* {0} if the time is over. */
static mono_ms hot_until(wall_ms since)
{
	dur_ms left = since.ms + HOT_MS - clock_wall().ms;

	return (mono_ms){ left <= 0 ? 0 : clock_mono().ms + (left < HOT_MS ? left : HOT_MS) };
}

/* A removed marker is of interest until the controller lists the topic again. */
static bool is_followed(const struct deletion_history *history)
{
	bool is_listed = history->ctrl_lists == KNOW_PRESENT && history->ctrl_polls >= 3;

	return history->end == HISTORY_OPEN || (history->end == HISTORY_MARKER_GONE && !is_listed);
}

/* hosts[i] belongs to cl->brokers[i]. */
static void add_hosts(struct kclient_host *hosts, const struct cluster *cl,
	const struct deletion_history *history)
{
	mono_ms hot = hot_until(history->changed);

	for (size_t i = 0; i < history->n_replicas; i++) {
		size_t at = cluster_broker_place(cl, history->replicas[i].broker);

		if (at == cl->n_brokers || cl->brokers[at]->id != history->replicas[i].broker)
			continue;
		hosts[at].id = history->replicas[i].broker;
		hosts[at].hot_until = mono_latest(hosts[at].hot_until, hot);
	}
}

static struct kclient_queue queue_of(const struct cluster *cl)
{
	struct kclient_queue queue = { .hosts =
					       mem_array(cl->n_brokers + 1, sizeof(*queue.hosts)) };
	const char **topics = mem_array(cl->n_histories + 1, sizeof(*topics));
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		queue.hosts[i].id = BROKER_NONE;
	for (size_t i = 0; i < cl->n_histories; i++) {
		const struct deletion_history *history = cl->histories[i];

		if (!is_followed(history))
			continue;
		topics[n++] = history->topic;
		queue.hot_until = mono_latest(queue.hot_until, hot_until(history->first_seen));
		add_hosts(queue.hosts, cl, history);
	}
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (queue.hosts[i].id != BROKER_NONE)
			queue.hosts[queue.n_hosts++] = queue.hosts[i];
	strset_fill(&queue.topics, topics, n);
	mem_free(&topics);
	return queue;
}

void queue_tell(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	bool has_changed = model_changes(ss->model).bits & (CHG_DELETIONS | CHG_CLUSTER);

	/* The first round of a batch command waits for the queue, even if the queue is empty. */
	if (cl->zk.markers_fact.know == KNOW_UNKNOWN || (ss->live.has_sent_queue && !has_changed))
		return;
	kclient_queued(ss->live.kafka, queue_of(cl));
	ss->live.has_sent_queue = true;
}
