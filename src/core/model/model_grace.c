/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Grace periods. Kafka does routine work in several writes, and the state between two of them looks
 * like a fault. A grace period begins only with a sign of such work, and ends with the next write.
 */
#include "core/cluster/health.h"
#include "core/cluster/metadata.h"
#include "model_priv.h"

enum { SHRINK_HELD_MS = 800 }; /* a little less than the time between two polls */

void model_allow_grace(struct model *md)
{
	md->grace.is_allowed = true;
}

static void keep_earliest(wall_ms *due, wall_ms until)
{
	if (until.ms != 0 && (due->ms == 0 || until.ms < due->ms))
		*due = until;
}

static void begin(struct model *md, struct topic *tp, struct partition *pt, dur_ms length)
{
	if (!md->grace.is_allowed || length <= 0)
		return;
	pt->grace_until.ms = md->seen.ms + length;
	keep_earliest(&tp->grace_due, pt->grace_until);
	keep_earliest(&md->grace.due, pt->grace_until);
}

/* ---- new partitions ---- */

void model_grace_new_partition(struct model *md, struct topic *tp, struct partition *pt)
{
	if (md->source != SOURCE_ZOOKEEPER)
		return;
	/* ZooKeeper's clock may be ahead of ours, which must not hide a problem for longer. */
	dur_ms age = dur_longer(cluster_age(&md->cl, tp->changed, md->seen), 0);

	begin(md, tp, pt, MODEL_CREATING_MS - age);
}

/* ---- moves ---- */

/* Rule G2. The assignment and the ISR are two znodes or two answers, and one of them is older. */
static void await_other_fact(struct model *md, struct topic *tp, struct partition *pt)
{
	bool is_news = !(pt->flags & PT_UNDER) && pt->grace_until.ms == 0;

	if (md->was_read && is_news && health_misses_any(pt))
		begin(md, tp, pt, dur_longer(MODEL_GRACE_MS, cluster_cache_delay(&md->cl)));
}

/* Kafka makes a replica a full member only after it has joined the ISR. */
void model_grace_assignment(struct model *md, struct topic *tp, struct partition *pt)
{
	if (pt->state.know == KNOW_PRESENT)
		await_other_fact(md, tp, pt);
}

static bool has_unassigned_member(const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_isr; i++)
		if (!ids_has(pt->ids, pt->n_replicas, pt->isr[i]))
			return true;
	return false;
}

void model_grace_state(struct model *md, struct topic *tp, struct partition *pt)
{
	if (pt->state.know != KNOW_PRESENT)
		return;
	if (has_unassigned_member(pt))
		await_other_fact(md, tp, pt);
	else
		pt->grace_until.ms = 0;
}

void model_doubt_moves(struct model *md)
{
	if (model_polls_moves(md))
		md->cl.moves_doubted_at.ms = md->cl.reassigning_asked.ms + 1;
}

bool model_grace_awaits_moves(const struct model *md, const struct partition *pt)
{
	return model_polls_moves(md) && md->cl.reassigning_asked.ms < pt->state.seen.ms;
}

/* Only the controller raises the leader epoch. A leader that drops a slow follower doesn't. */
static bool controller_drops_live_replica(
	const struct cluster *cl, const struct partition *pt, const struct md_partition *mp)
{
	struct partition next = *pt;

	if (mp->leader_epoch <= pt->leader_epoch || mp->leader < 0 || mp->n_offline > 0)
		return false;
	next.isr = (int32_t *)(uintptr_t)mp->isr; /* only read */
	next.n_isr = model_bounded(mp->n_isr);
	return health_misses_any(&next) && !health_has_failed_replica(cl, pt);
}

/*
 * Rule G3. A move that only removes replicas is never listed as a reassignment. In ZooKeeper mode,
 * the controller shrinks its ISR first, as for a broker that shuts down, and then its replicas. It
 * ends one move at a time, so a second such partition in the same answer is a fault.
 */
bool model_grace_holds_state(struct model *md, const struct topic *tp, const struct partition *pt,
	const struct md_partition *mp)
{
	struct held_shrink *held = &md->grace.shrink;
	bool applies = md->grace.is_allowed && md->was_read && md->cl.mode == MODE_BROKERS;
	bool was_in_sync = (pt->flags & PT_KNOWN) && !(pt->flags & PT_UNDER);

	if (!applies || !was_in_sync || !controller_drops_live_replica(&md->cl, pt, mp))
		return false;
	if (held->answer.ms == md->seen_mono.ms)
		return false;
	bool is_same = held->topic_serial == tp->identity.serial && held->partition == pt->id &&
		held->leader_epoch == pt->leader_epoch;

	if (!is_same)
		*held = (struct held_shrink){ .topic_serial = tp->identity.serial,
			.partition = pt->id,
			.leader_epoch = pt->leader_epoch,
			.since = md->seen_mono };
	held->answer = md->seen_mono;
	return model_grace_is_holding(md);
}

bool model_grace_is_holding(const struct model *md)
{
	const struct held_shrink *held = &md->grace.shrink;

	return held->answer.ms && held->answer.ms == md->seen_mono.ms &&
		mono_since(held->answer, held->since) < SHRINK_HELD_MS;
}

/* ---- the controller ---- */

/* Rule H8. */
void model_grace_controller(struct model *md)
{
	struct cluster *cl = &md->cl;
	bool had_controller = md->grace.has_controller;

	md->grace.has_controller = cl->controller_fact.know != KNOW_ABSENT && !cl->lacks_controller;
	if (md->grace.has_controller || cl->mode == MODE_KRAFT)
		cl->election_until.ms = 0;
	else if (had_controller && md->grace.is_allowed && md->was_read)
		cl->election_until.ms = md->seen.ms + MODEL_GRACE_MS;
	keep_earliest(&md->grace.due, cl->election_until);
}

/* ---- time ---- */

static bool has_passed(wall_ms until, wall_ms now)
{
	return until.ms != 0 && until.ms <= now.ms;
}

static void settle_topic(struct model *md, struct topic *tp, wall_ms now)
{
	bool has_expired = false;

	tp->grace_due.ms = 0;
	for (size_t i = 0; i < tp->n_parts; i++) {
		struct partition *pt = &tp->parts[i];

		if (has_passed(pt->grace_until, now)) {
			pt->grace_until.ms = 0;
			has_expired = true;
		}
		keep_earliest(&tp->grace_due, pt->grace_until);
	}
	if (has_expired)
		model_judge_topic(md, tp, &(struct turn){ .at = now, .seen = now });
}

/* Rule H9. A process that was suspended has had no chance to see the new controller. */
static void settle_election(struct model *md, wall_ms now)
{
	struct cluster *cl = &md->cl;

	if (!cl->is_replayed && has_overslept(now.ms - cl->election_until.ms)) {
		cl->election_until.ms = now.ms + MODEL_GRACE_MS;
		return;
	}
	cl->election_until.ms = 0;
	md->bits |= CHG_CONN | CHG_CLUSTER;
}

void model_settle(struct model *md, wall_ms now)
{
	struct cluster *cl = &md->cl;

	if (!has_passed(md->grace.due, now))
		return;
	if (has_passed(cl->election_until, now))
		settle_election(md, now);
	md->grace.due = cl->election_until;
	for (size_t i = 0; i < cl->n_topics; i++) {
		if (has_passed(cl->topics[i]->grace_due, now))
			settle_topic(md, cl->topics[i], now);
		keep_earliest(&md->grace.due, cl->topics[i]->grace_due);
	}
}

dur_ms model_settle_wait(const struct model *md, wall_ms now)
{
	if (md->grace.due.ms == 0)
		return -1;
	return dur_longer(md->grace.due.ms - now.ms, 0);
}
