/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Notices a recreated topic without ZooKeeper. A topic can be deleted and created between two
 * polls. The topic id shows that. Without one, only a lost partition or a lower leader epoch does.
 */
#include <string.h>

#include "base/mem.h"
#include "core/cluster/metadata.h"
#include "model_priv.h"

/* Kafka prints an id in base64 for URLs, without padding. Zero means unknown, and gives "". */
static struct identity identity_of(const struct md_topic *mt)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
	static const uint8_t zero[MD_UUID_BYTES];
	struct identity id = { 0 };

	if (memcmp(mt->id, zero, sizeof(zero)) == 0)
		return id;
	for (int i = 0; i < TOPIC_ID_LENGTH; i++) {
		int at = i * 6 / 8;
		int pair = mt->id[at] << 8 | (at + 1 < MD_UUID_BYTES ? mt->id[at + 1] : 0);

		id.topic_id[i] = digits[pair >> (10 - i * 6 % 8) & 63];
	}
	return id;
}

bool model_is_behind(const struct partition *pt, const struct md_partition *mp)
{
	return pt && mp->leader_epoch >= 0 && mp->leader_epoch < pt->leader_epoch;
}

bool model_is_recreated(const struct model *md, const struct topic *tp, const struct md_topic *mt,
	const struct event *ev)
{
	struct identity id = identity_of(mt);

	if (topic_is(tp, &id) || topic_replaces(tp, &id))
		return topic_replaces(tp, &id);
	if (ev->id != md->cl.metadata_from) /* another broker's cache may only be older */
		return false;
	for (uint32_t i = 0; i < mt->n_partitions; i++)
		if (model_is_behind(topic_partition_find(tp, mt->partitions[i].partition),
			    &mt->partitions[i]))
			return true;
	return mt->n_partitions < tp->n_parts;
}

void model_identify(struct model *md, struct topic *tp, const struct md_topic *mt)
{
	if (tp->identity.topic_id[0])
		return;
	uint32_t serial = tp->identity.serial ? tp->identity.serial : ++md->serial;

	tp->identity = identity_of(mt);
	tp->identity.serial = serial;
	if (tp->identity.topic_id[0])
		tp->topic_id = mem_strdup(tp->identity.topic_id);
}
