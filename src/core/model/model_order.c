/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Recognizes Metadata from another broker whose cache is older than the model (rule V13). Leader
 * epochs only rise, and the id of a deleted topic never returns.
 */
#include "core/cluster/metadata.h"
#include "model_priv.h"

void model_order_note(struct model *md, const struct topic *tp, bool exists, mono_ms now)
{
	struct topic_change *oldest = md->order.changes;

	/* In the first reading, a later answer may only correct an old cache. */
	if (!md->was_read || !tp->identity.topic_id[0])
		return;
	for (size_t i = 0; i < ORDER_CHANGES; i++) {
		struct topic_change *change = &md->order.changes[i];

		if (topic_is(tp, &change->identity)) {
			oldest = change;
			break;
		}
		if (change->seen.ms < oldest->seen.ms)
			oldest = change;
	}
	*oldest = (struct topic_change){ .identity = tp->identity, .exists = exists, .seen = now };
}

/* How an answer differs from the model. */
struct cache_difference {
	bool has_lower_epoch, has_higher_epoch;
	bool has_new_fault;
	bool is_listed[ORDER_CHANGES]; /* the topic of each change */
};

static void compare_topic(
	const struct model *md, const struct md_topic *mt, struct cache_difference *diff)
{
	const struct topic *tp = cluster_topic_find(&md->cl, mt->name);
	struct identity id = model_identity_of(mt);

	for (size_t i = 0; i < ORDER_CHANGES; i++) {
		if (!identity_same(&id, &md->order.changes[i].identity))
			continue;
		diff->is_listed[i] = true;
		if (!md->order.changes[i].exists)
			return;
	}
	/* Only the id shows that a topic with lower epochs isn't a new one. */
	if (!topic_is(tp, &id))
		tp = NULL;
	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		const struct md_partition *mp = &mt->partitions[i];
		const struct partition *pt = topic_partition_find(tp, mp->partition);

		if (!pt) {
			diff->has_new_fault |= mp->leader < 0 || mp->n_isr < mp->n_replicas;
			continue;
		}
		diff->has_lower_epoch |= model_is_behind(pt, mp);
		diff->has_higher_epoch |= mp->leader_epoch > pt->leader_epoch;
		diff->has_new_fault |= mp->n_isr < pt->n_isr;
	}
}

static bool undoes_topic_change(
	const struct model *md, const struct cache_difference *diff, mono_ms now)
{
	for (size_t i = 0; i < ORDER_CHANGES; i++) {
		const struct topic_change *change = &md->order.changes[i];
		bool is_recent =
			change->seen.ms && mono_since(now, change->seen) <= LONG_CACHE_LAG_MS;

		if (is_recent && diff->is_listed[i] != change->exists)
			return true;
	}
	return false;
}

static bool is_older(const struct model *md, const struct metadata_answer *answer, mono_ms now)
{
	struct cache_difference diff = { .has_new_fault = answer->md.n_brokers <
			cluster_brokers_up(&md->cl) };

	for (uint32_t t = 0; t < answer->md.n_topics; t++)
		compare_topic(md, &answer->md.topics[t], &diff);
	if (diff.has_higher_epoch)
		return false;
	if (diff.has_lower_epoch)
		return true;
	/* A new topic may also have been deleted again, so this sign must hide no fault. */
	return answer->is_all && !diff.has_new_fault && undoes_topic_change(md, &diff, now);
}

bool model_drops_older_cache(struct model *md, const struct event *ev)
{
	const struct metadata_answer *answer = ev->u.metadata;
	const struct cluster *cl = &md->cl;

	if (cl->mode == MODE_ZOOKEEPER || ev->id == cl->metadata_from)
		return false;
	/* A cluster that was restored from a backup keeps its lower epochs. */
	if (mono_since(ev->seen, cl->topics_fact.seen) > LONG_CACHE_LAG_MS)
		return false;
	/* A part of Metadata may have nothing to compare. */
	if (!answer->is_all && md->order.has_dropped && ev->id == md->order.compared_from)
		return true;
	md->order.has_dropped = is_older(md, answer, ev->seen);
	md->order.compared_from = ev->id;
	return md->order.has_dropped;
}
