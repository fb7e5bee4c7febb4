/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the times from the history. */
#include "base/map.h"
#include "model_priv.h"

void model_recall_broker(struct model *md, int32_t broker, const char *dir, struct since since)
{
	struct broker *br = model_broker_find(md, broker);
	struct since *old = dir ? &disks_dir(br->disks, dir)->recalled : &br->recalled;

	if (old->at.ms != since.at.ms || old->exact != since.exact)
		md->bits |= dir ? CHG_DISKS : CHG_BROKERS;
	*old = since;
}

void model_recall_partition(
	struct model *md, const char *topic, int32_t partition, unsigned flag, struct since since)
{
	struct topic *tp = map_find(md->cl.topic_by_name, topic);
	struct partition *pt = model_partition_find(tp, partition);
	struct since *old = flag == PT_OFFLINE ? &pt->offline_since
		: flag == PT_UNDER             ? &pt->under_since
					       : &pt->under_min_since;

	if (old->exact || !since.at.ms || (!since.exact && since.at.ms >= old->at.ms))
		return;
	*old = since;
	model_topic_mark(md, tp);
}
