/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Notices a recreated topic without ZooKeeper. A topic can be deleted and created between two
 * polls. The topic id shows that. Without one, there are only signs: a lost partition, a lower
 * leader epoch, a log that has become shorter, or another record at the first offset.
 */
#include <string.h>

#include "base/base64.h"
#include "base/map.h"
#include "base/mem.h"
#include "core/cluster/metadata.h"
#include "model_priv.h"

/* Kafka prints an id in base64 for URLs, without padding. Zero means unknown, and gives "". */
struct identity model_identity_of(const struct md_topic *mt)
{
	static const uint8_t zero[MD_UUID_BYTES];
	struct identity id = { 0 };
	char text[BASE64_SIZE(MD_UUID_BYTES)];

	if (memcmp(mt->id, zero, sizeof(zero)) != 0)
		memcpy(id.topic_id, base64_url(text, mt->id, MD_UUID_BYTES), TOPIC_ID_LENGTH);
	return id;
}

bool model_is_behind(const struct partition *pt, const struct md_partition *mp)
{
	return pt && mp->leader_epoch >= 0 && mp->leader_epoch < pt->leader_epoch;
}

bool model_is_recreated(const struct model *md, const struct topic *tp, const struct md_topic *mt,
	const struct event *ev)
{
	struct identity id = model_identity_of(mt);

	if (topic_is(tp, &id) || topic_replaces(tp, &id))
		return topic_replaces(tp, &id);
	if (tp->is_replaced)
		return true;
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

	tp->identity = model_identity_of(mt);
	tp->identity.serial = serial;
	if (tp->identity.topic_id[0])
		tp->topic_id = mem_strdup(tp->identity.topic_id);
}

/* After an election, the new leader may have a shorter log, or older segments. */
static bool contradicts(const struct log_mark *old, const struct log_mark *now)
{
	if (!old->asked.ms || old->position.offset < 0 || now->position.offset < 0)
		return false;
	if (now->position.offset == old->position.offset)
		return now->position.timestamp != old->position.timestamp;
	return now->position.offset < old->position.offset &&
		now->leader_epoch == old->leader_epoch;
}

static void take_mark(struct topic *tp, int32_t partition, bool is_end, struct log_mark mark)
{
	if (tp->n_marks < tp->n_parts) {
		tp->marks = mem_realloc_array(tp->marks, tp->n_parts, sizeof(*tp->marks));
		memset(tp->marks + tp->n_marks, 0,
			(tp->n_parts - tp->n_marks) * sizeof(*tp->marks));
		tp->n_marks = (uint32_t)tp->n_parts;
	}
	if ((uint32_t)partition >= tp->n_marks)
		return;
	struct log_mark *old = is_end ? &tp->marks[partition].end : &tp->marks[partition].first;

	tp->is_replaced |= contradicts(old, &mark);
	*old = mark;
}

void model_offsets(struct model *md, struct event *ev)
{
	const struct offset_list *list = &ev->u.offsets;
	struct fact fact = model_fact(ev);

	for (size_t i = 0; ev->know == KNOW_PRESENT && i < list->n; i++) {
		struct topic *tp = map_find(md->cl.topic_by_name, list->v[i].topic);
		const struct partition *pt = topic_partition_find(tp, list->v[i].partition);

		if (pt && pt->leader == ev->id && identity_is_guessed(&tp->identity))
			take_mark(tp, pt->id, ev->kind == EV_END_OFFSETS,
				(struct log_mark){ list->v[i].position, pt->leader_epoch,
					fact_as_of(&md->cl, &fact, ev->seen) });
	}
}
