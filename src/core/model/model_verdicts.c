/* SPDX-License-Identifier: Apache-2.0 */
/* Verdicts on partitions, the counts of them, and the topics that changed. Counts by tallies: see core/model/model_priv.h. */
#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "core/cluster/health.h"
#include "model_priv.h"

/* ---- counts ------------------------------------------------------------------- */

static void tally_flags(struct topic_counts *c, uint32_t flags, int sign)
{
	for (unsigned rest = flags; rest != 0; rest &= rest - 1)
		c->by_flag[__builtin_ctz(rest)] += (uint32_t)sign;
}

static void tally_brokers(struct model *md, const struct partition *pt, int sign)
{
	for (uint32_t i = 0; i < pt->n_replicas; i++) {
		struct broker *br = model_broker_need(md, pt->ids[i]);

		br->replicas += (uint32_t)sign;
		if ((pt->flags & PT_UNDER) && health_misses(pt, br->id))
			br->under_followers += (uint32_t)sign;
	}
	if ((pt->flags & PT_KNOWN) && pt->leader >= 0)
		model_broker_need(md, pt->leader)->leaders += (uint32_t)sign;
}

static void tally_verdicts(struct model *md, struct topic *tp, const struct partition *pt, int sign)
{
	tally_flags(&tp->counts, pt->flags, sign);
	tally_flags(&md->cl.totals, pt->flags, sign);
	md->bits |= CHG_COUNTS;
}

void model_tally(struct model *md, struct topic *tp, const struct partition *pt, int sign)
{
	tally_verdicts(md, tp, pt, sign);
	tally_brokers(md, pt, sign);
	md->cl.n_partitions += (size_t)sign;
	md->cl.n_replicas += (size_t)sign * pt->n_replicas;
}

void model_tally_topic(struct model *md, struct topic *tp, int sign)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		model_tally(md, tp, &tp->parts[i], sign);
}

void model_topic_mark(struct model *md, struct topic *tp)
{
	md->bits |= CHG_TOPIC;
	if (tp->dirty)
		return;
	array_reserve(md->changed, md->cap_changed, md->n_changed + 1);
	tp->dirty = true;
	tp->dirty_at = (uint32_t)md->n_changed;
	md->changed[md->n_changed++] = tp;
}

void model_topic_unmark(struct model *md, struct topic *tp)
{
	struct topic *last;

	if (!tp->dirty)
		return;
	last = md->changed[--md->n_changed];
	md->changed[tp->dirty_at] = last;
	last->dirty_at = tp->dirty_at;
	tp->dirty = false;
}

/* ---- verdicts -------------------------------------------------------------------- */

struct turn model_turn(const struct event *ev, bool was_sure)
{
	return (struct turn){ was_sure, ev->stat.mtime.ms != 0 ? ev->stat.mtime : ev->seen_wall, ev->seen_wall };
}

/* The last write of a partition's state; of the assignment that named it, where there never was a state. */
static wall_ms state_write(const struct topic *tp, const struct partition *pt)
{
	return pt->state.know == KNOW_ABSENT ? tp->changed : pt->changed;
}

/*
 * At least since when it has no live leader: the write that says there is none, or the going of the leader's broker. {0} unknown.
 * No more than a bound: a controller that moves writes the state of an offline partition anew, with leader -1 again, the next
 * leader_epoch and a new mtime (seen with Kafka 2.8.2).
 */
static wall_ms leaderless_from(const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	const struct broker *br = pt->leader >= 0 ? cluster_broker_find(cl, pt->leader) : NULL;

	if (pt->leader < 0)
		return state_write(tp, pt);
	return br != NULL && br->since.ms != 0 ? wall_latest(br->since, pt->changed) : (wall_ms){ 0 };
}

static wall_ms under_min_from(const struct topic *tp, const struct partition *pt)
{
	if (tp->min_isr >= 0 && pt->n_isr < tp->min_isr)
		return wall_latest(state_write(tp, pt), tp->config_changed);
	return pt->offline_since.at;
}

/* What a partition's verdict was, and what it is judged again for. */
struct judgement {
	const struct partition *pt;
	uint32_t old;
	const struct turn *tu;
	bool was_sure;
};

/* `found`: since when it has been so at least, if it wasn't seen to turn. */
static void since_keep(struct since *si, const struct judgement *ju, unsigned flag, wall_ms found)
{
	bool was_decided = (ju->old & PT_KNOWN) && !(ju->old & health_doubts(flag));

	if (!(ju->pt->flags & flag)) {
		*si = (struct since){ { 0 }, false };
		return;
	}
	if ((ju->old & flag) && si->at.ms != 0)
		return;
	si->exact = ju->was_sure && was_decided && !(ju->old & flag);
	si->at = si->exact ? ju->tu->at : found.ms != 0 ? found : ju->tu->seen;
}

static void set_flags(const struct cluster *cl, const struct topic *tp, struct partition *pt, uint32_t flags, const struct turn *tu)
{
	struct judgement ju = { pt, pt->flags, tu, tu->was_sure && tp->node.epoch == cl->zk.epoch && pt->state.epoch == cl->zk.epoch };

	pt->flags = flags;
	/* Nearly all partitions are healthy, and need none of the times. */
	if (!(flags & (PT_OFFLINE | PT_UNDER | PT_UNDER_MIN))) {
		pt->offline_since = pt->under_since = pt->under_min_since = (struct since){ { 0 }, false };
		return;
	}
	since_keep(&pt->offline_since, &ju, PT_OFFLINE, leaderless_from(cl, tp, pt));
	since_keep(&pt->under_since, &ju, PT_UNDER, wall_latest(tp->changed, pt->changed));
	since_keep(&pt->under_min_since, &ju, PT_UNDER_MIN, under_min_from(tp, pt));
}

void model_judge(struct model *md, struct topic *tp, struct partition *pt, const struct turn *tu)
{
	set_flags(&md->cl, tp, pt, health_partition(&md->cl, tp, pt), tu);
}

/* Judges a partition again where only its surroundings changed; true when the verdict did. */
static bool rejudge(struct model *md, struct topic *tp, struct partition *pt, const struct turn *tu)
{
	uint32_t fresh = health_partition(&md->cl, tp, pt);
	/* The brokers' counts depend on no other flag. */
	void (*tally)(struct model *, struct topic *, const struct partition *, int) =
		(fresh ^ pt->flags) & (PT_UNDER | PT_KNOWN) ? model_tally : tally_verdicts;

	if (fresh == pt->flags)
		return false;
	tally(md, tp, pt, -1);
	set_flags(&md->cl, tp, pt, fresh, tu);
	tally(md, tp, pt, 1);
	return true;
}

void model_judge_topic(struct model *md, struct topic *tp, const struct turn *tu)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		rejudge(md, tp, &tp->parts[i], tu);
	model_topic_mark(md, tp);
}

/* The node read was another than the partition's: only its being noticed has a time. That is exact if the leader's broker was seen to go. */
static bool judge_again(struct model *md, struct topic *tp, struct partition *pt, const struct event *ev)
{
	const struct broker *br = pt->leader >= 0 ? cluster_broker_find(&md->cl, pt->leader) : NULL;
	struct turn tu = { br != NULL && !br->up && br->since_exact, ev->seen_wall, ev->seen_wall };

	return rejudge(md, tp, pt, &tu);
}

void model_judge_led(struct model *md, int32_t broker, const struct event *ev)
{
	for (size_t i = 0; i < md->cl.n_topics; i++) {
		struct topic *tp = md->cl.topics[i];
		bool changed = false;

		for (size_t j = 0; j < tp->n_parts; j++)
			if (broker == BROKER_NONE || tp->parts[j].leader == broker)
				changed |= judge_again(md, tp, &tp->parts[j], ev);
		if (changed)
			model_topic_mark(md, tp);
	}
}

/* ---- times from the history ------------------------------------------------------------ */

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

void model_doubt_times(struct model *md, wall_ms from)
{
	if (behaviour_of(&md->cl)->knows_times)
		return;
	for (size_t i = 0; i < md->cl.n_topics; i++) {
		struct topic *tp = md->cl.topics[i];

		if (topic_count(&tp->counts, PT_UNDER) + topic_count(&tp->counts, PT_UNDER_MIN) == 0)
			continue;
		for (struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
			pt->offline_since.exact &= pt->offline_since.at.ms <= from.ms;
			pt->under_since.exact &= pt->under_since.at.ms <= from.ms;
			pt->under_min_since.exact &= pt->under_min_since.at.ms <= from.ms;
		}
		model_topic_mark(md, tp);
	}
}
