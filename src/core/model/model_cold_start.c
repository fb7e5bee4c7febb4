/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Recognizes Metadata from a cache that isn't filled yet. A broker starts with an empty cache. A
 * new controller first sends the list of brokers, and then the partitions in several requests
 * (KafkaController.onControllerFailover). No field shows when it has finished.
 */
#include "core/cluster/metadata.h"
#include "model_priv.h"

void model_suspect_start(struct model *md)
{
	md->may_be_starting = md->cl.mode == MODE_BROKERS;
	md->controlled_since = (mono_ms){ 0 };
}

static bool lists_known_partitions(const struct cluster *cl, const struct metadata_answer *answer)
{
	size_t n_listed = 0;

	for (uint32_t i = 0; i < answer->md.n_topics; i++) {
		const struct topic *tp = cluster_topic_find(cl, answer->md.topics[i].name);

		if (tp && answer->md.topics[i].n_partitions < tp->n_parts)
			return false;
		n_listed += tp != NULL;
	}
	return cl->topics_fact.know == KNOW_PRESENT &&
		(!answer->is_all || n_listed == cl->n_topics);
}

static bool is_partial(struct model *md, const struct event *ev)
{
	const struct metadata_answer *answer = ev->u.metadata;

	if (answer->md.n_brokers == 0)
		model_suspect_start(md);
	if (!md->may_be_starting)
		return false;
	if (answer->md.controller < 0 || md->cl.lacks_controller)
		md->controlled_since = (mono_ms){ 0 };
	else if (!md->controlled_since.ms)
		md->controlled_since = ev->seen;
	if (md->controlled_since.ms && mono_since(ev->seen, md->controlled_since) >= CACHE_FILL_MS)
		md->may_be_starting = false;
	else if (answer->md.n_brokers == 0 || !lists_known_partitions(&md->cl, answer))
		return true;
	else if (answer->is_all)
		md->may_be_starting = false;
	return md->may_be_starting && md->cl.is_cache_partial;
}

/* Rule V7. */
void model_judge_cache(struct model *md, const struct event *ev)
{
	bool was_partial = md->cl.is_cache_partial;

	md->cl.is_cache_partial = is_partial(md, ev);
	if (md->cl.is_cache_partial != was_partial)
		md->bits |= CHG_CONN | CHG_CLUSTER;
	/* Rule V5. The last answer with all topics was ignored. */
	if (was_partial && !md->cl.is_cache_partial && !ev->u.metadata->is_all)
		md->cl.doubt_ended_at = ev->seen;
}
