/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Follows the deletions that kafops requested without ZooKeeper. A deletion that waits for a dead
 * broker has left Metadata and the log dirs of the other brokers, like one that is done. So it ends
 * only when each broker that had a replica reports it as deleted, or the controller reports
 * that the deletion is done. In KRaft mode, it ends with the controller's answer.
 */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/outcome.h"
#include "core/strays/strays.h"
#include "model_priv.h"

/* Another broker than the controller may list a queued topic for this long. */
enum { METADATA_LAG_MS = 10000 };
/* A request can wait unread in a paused broker for this long. */
enum { REQUEST_WAITS_MS = 600000 };

static bool is_open_request(const struct deletion_history *hist)
{
	return hist != NULL && hist->request.id != 0 && hist->end == HISTORY_OPEN;
}

/* A serial means nothing to another process. */
static bool has_other_id(const struct deletion_history *hist, const struct topic *tp)
{
	return hist->request.topic.topic_id[0] && tp->identity.topic_id[0] &&
		topic_replaces(tp, &hist->request.topic);
}

/* ---- requests and answers ---- */

static struct deletion_history *begin(struct model *md, const struct topic *tp, uint64_t id)
{
	struct deletion_history *hist = history_new(tp->name, 0);

	hist->request = (struct history_request){ .id = id, .topic = tp->identity };
	hist->marked = hist->first_seen = hist->changed = md->seen;
	hist->came = true;
	if (!model_history_add(md, hist))
		return NULL;
	model_observe_assignment(md, hist, tp);
	return hist;
}

static void note_strays(
	const struct cluster *cl, struct deletion_history *hist, const struct topic *tp)
{
	for (size_t i = 0; i < hist->n_replicas; i++) {
		struct history_replica *replica = &hist->replicas[i];
		const struct partition *pt = topic_partition_find(tp, replica->partition);
		struct stray stray =
			pt ? stray_of(cl, tp, pt, replica->broker) : (struct stray){ 0 };

		replica->stray = (uint8_t)stray.cause;
		if (replica->dir == NULL)
			replica->dir = mem_strdup_or_null(stray.dir);
	}
}

void model_request_deletion(struct model *md, const char *topic, uint64_t id, wall_ms now)
{
	const struct topic *tp = cluster_topic_find(&md->cl, topic);
	struct deletion_history *hist = model_history_live(md, topic);

	if (md->cl.mode == MODE_ZOOKEEPER || tp == NULL)
		return;
	md->seen = now;
	if (hist != NULL && hist->request.was_unlisted) {
		model_history_end(md, hist,
			topic_is(tp, &hist->request.topic) ? HISTORY_NOT_DELETED
							   : HISTORY_RECREATED);
		hist = NULL;
	}
	if (hist == NULL && (hist = begin(md, tp, id)) == NULL)
		return;
	hist->request.id = id;
	hist->request.topic = tp->identity;
	hist->request.answered = (wall_ms){ 0 };
	model_observe_assignment(md, hist, tp);
	note_strays(&md->cl, hist, tp);
	model_history_attempt(md, hist, HISTORY_MARKED, BROKER_NONE, now);
}

void model_dismiss_strays(struct model *md, const char *topic, uint64_t id, wall_ms now)
{
	for (size_t i = 0; i < md->cl.n_histories; i++) {
		struct deletion_history *hist = md->cl.histories[i];

		if (hist->request.id != id || !str_same(hist->topic, topic))
			continue;
		hist->request.dismissed = now;
		model_history_touch(md, hist);
	}
}

static bool is_first_request(const struct deletion_history *hist)
{
	size_t n = 0;

	for (size_t i = 0; i < hist->n_attempts; i++)
		n += hist->attempts[i].trigger == HISTORY_MARKED;
	return n <= 1;
}

void model_request_outcome(struct model *md, struct event *ev)
{
	const struct outcome *oc = ev->u.outcome;

	if (oc->has_unregistered)
		model_unregistered(md, oc->unregistered);
	for (const struct outcome_item *it = oc->items; it < oc->items + oc->n; it++) {
		struct deletion_history *hist = it->name ? model_history_live(md, it->name) : NULL;

		if (!is_open_request(hist) || hist->request.id != oc->id)
			continue;
		/* Only now, because the save before the request removes that refusal from the file.
		 */
		model_history_drop_retried(md, hist);
		hist->request.answered = md->seen;
		hist->request.is_accepted |= it->code == OUTCOME_DONE;
		/* The controller reports success only after the topic has left its Metadata. */
		hist->request.was_unlisted |= it->code == OUTCOME_DONE && it->kafka_error == 0;
		model_history_touch(md, hist);
		/* An earlier request with an unknown outcome may still be executed. */
		if (it->code == OUTCOME_REFUSED && is_first_request(hist)) {
			hist->request.is_refused = true;
			hist->request.refusal = it->kafka_error;
			hist->request.was_unlisted = false;
			model_history_end(md, hist, HISTORY_NOT_DELETED);
		}
	}
}

static void set_queue(struct model *md, struct deletion_history *hist, enum queue_state state)
{
	if (hist->request.queue == state)
		return;
	hist->request.queue = (uint8_t)state;
	hist->request.queue_since = md->seen;
	model_history_touch(md, hist);
}

void model_deletion_queue(struct model *md, struct event *ev)
{
	const struct queue_answer *answer = &ev->u.queue;

	for (size_t i = 0; ev->know != KNOW_PRESENT && i < md->cl.n_histories; i++)
		if (is_open_request(md->cl.histories[i]))
			set_queue(md, md->cl.histories[i], QUEUE_FORBIDDEN);
	for (size_t i = 0; ev->know == KNOW_PRESENT && i < answer->n; i++) {
		struct deletion_history *hist = model_history_live(md, answer->v[i].topic);

		/* An answer to an older question may be about an earlier topic of this name. */
		if (is_open_request(hist) && md->seen.ms - answer->round_trip >= hist->marked.ms)
			set_queue(md, hist, answer->v[i].state);
	}
}

/* ---- the stray folders of moves ---- */

/* The moves of a topic share one history until it is dismissed. NULL: no room. */
static struct deletion_history *need_moves(struct model *md, const struct topic *tp, uint64_t id)
{
	struct deletion_history *hist;

	for (size_t i = 0; i < md->cl.n_histories; i++) {
		hist = md->cl.histories[i];
		if (hist->end == HISTORY_REASSIGNED_AWAY && !hist->request.dismissed.ms &&
			str_same(hist->topic, tp->name) && !has_other_id(hist, tp))
			return hist;
	}
	hist = history_new(tp->name, 0);
	hist->request = (struct history_request){ .id = id, .topic = tp->identity };
	hist->request.topic.serial = ++md->serial; /* a later deletion has the topic's serial */
	hist->marked = hist->first_seen = hist->ended = md->seen;
	hist->end = HISTORY_REASSIGNED_AWAY;
	return model_history_add(md, hist) ? hist : NULL;
}

static void note_moved(struct model *md, struct deletion_history *hist, struct stray stray)
{
	struct history_replica replica = { stray.partition, stray.broker,
		mem_strdup_or_null(stray.dir), stray.bytes, .gone_epoch = -1,
		.dir_failed_epoch = -1, .stray = (uint8_t)stray.cause };

	if (!history_replica_find(hist, stray.partition, stray.broker))
		history_replica_add(hist, &replica);
	mem_free(&replica.dir);
	hist->changed = md->seen;
	model_history_touch(md, hist);
}

void model_request_move(struct model *md, const char *topic, int32_t partition,
	const struct ids *target, uint64_t id, wall_ms now)
{
	const struct topic *tp = cluster_topic_find(&md->cl, topic);
	const struct partition *pt = topic_partition_find(tp, partition);

	md->seen = now;
	for (size_t i = 0; pt && i < pt->n_replicas; i++) {
		struct stray stray = stray_of(&md->cl, tp, pt, pt->ids[i]);
		bool is_removed = target->n > 0
			? !ids_has(target->v, target->n, pt->ids[i])
			: ids_has(partition_adding(pt), pt->n_adding, pt->ids[i]);
		struct deletion_history *hist =
			is_removed && stray.cause != STRAY_NONE ? need_moves(md, tp, id) : NULL;

		if (hist)
			note_moved(md, hist, stray);
	}
}

/* Drops the history if all moves were refused or cancelled. */
static void settle_moves(struct model *md, struct deletion_history *hist)
{
	const struct cluster *cl = &md->cl;
	const struct topic *tp = cluster_topic_find(cl, hist->topic);
	bool is_needed = md->seen.ms - hist->changed.ms < FORWARDED_RETRY_MS ||
		!cluster_shows_moves(cl) || cluster_is_stale(cl);

	for (size_t i = 0; i < hist->n_replicas; i++) {
		struct history_replica *replica = &hist->replicas[i];
		const struct partition *pt = topic_partition_find(tp, replica->partition);

		if (!replica->gone.ms &&
			(!pt || has_other_id(hist, tp) ||
				!ids_has(pt->ids, pt->n_replicas, replica->broker))) {
			replica->gone = md->seen;
			model_history_touch(md, hist);
		}
		is_needed |= replica->gone.ms || (pt && (pt->flags & PT_MOVING)) ||
			cluster_listed_move(cl, hist->topic, replica->partition);
	}
	if (!is_needed)
		model_dismiss_strays(md, hist->topic, hist->request.id, md->seen);
}

/* ---- the end ---- */

static bool is_down(const struct cluster *cl, int32_t broker)
{
	return cluster_broker_alive(cl, broker) == KNOW_ABSENT;
}

/* The broker can report its log dirs, and no answer is to a request sent after `since`. */
static bool will_report(const struct model *md, int32_t broker, wall_ms since)
{
	const struct broker *br = cluster_broker_find(&md->cl, broker);

	/* A broker's return can end the deletion before Metadata shows that broker. */
	if (br == NULL || !br->up || cluster_broker_is_silent(&md->cl, br))
		return md->seen.ms - since.ms < METADATA_LAG_MS;
	if (br->disks_fact.know == KNOW_UNREADABLE)
		return false;
	return br->disks == NULL || br->disks_seen.ms - br->disks->round_trip < since.ms;
}

static bool is_deleted(const struct model *md, const struct deletion_history *hist)
{
	const struct history_request *rq = &hist->request;

	if (rq->queue == QUEUE_QUEUED || rq->queue == QUEUE_EXISTS)
		return false;
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (hist->replicas[i].gone.ms == 0 &&
			(rq->queue != QUEUE_GONE ||
				will_report(md, hist->replicas[i].broker, rq->queue_since)))
			return false;
	return hist->n_replicas > 0 || rq->queue == QUEUE_GONE;
}

static bool waits_for_broker(const struct cluster *cl, const struct deletion_history *hist)
{
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (hist->replicas[i].gone.ms == 0 && is_down(cl, hist->replicas[i].broker))
			return true;
	return false;
}

/* The topic had left Metadata, and the answer that lists its name is newer than that. */
static bool is_listed_again(
	const struct model *md, const struct deletion_history *hist, const struct topic *tp)
{
	const struct cluster *cl = &md->cl;

	if (!hist->request.was_unlisted || tp->identity.serial == hist->request.topic.serial)
		return false;
	return cl->metadata_from == cl->controller.broker ||
		md->seen.ms - hist->marked.ms >= METADATA_LAG_MS;
}

static enum history_end end_while_listed(
	const struct model *md, const struct deletion_history *hist, const struct topic *tp)
{
	const struct history_request *rq = &hist->request;
	bool exists = rq->queue == QUEUE_EXISTS;
	wall_ms last = wall_latest(hist->marked, rq->answered);

	if (has_other_id(hist, tp))
		return HISTORY_RECREATED;
	if (rq->queue == QUEUE_QUEUED)
		return HISTORY_OPEN;
	if (is_listed_again(md, hist, tp) && topic_is(tp, &rq->topic))
		return exists ? HISTORY_NOT_DELETED : HISTORY_OPEN;
	if (is_listed_again(md, hist, tp))
		return exists || !waits_for_broker(&md->cl, hist) ? HISTORY_RECREATED
								  : HISTORY_OPEN;
	if (md->seen.ms - last.ms >= REQUEST_WAITS_MS && (exists || !rq->is_accepted))
		return HISTORY_NOT_DELETED;
	return HISTORY_OPEN;
}

static void settle(struct model *md, struct deletion_history *hist)
{
	const struct topic *tp = cluster_topic_find(&md->cl, hist->topic);
	enum history_end end = HISTORY_OPEN;

	if (tp == NULL && !hist->request.was_unlisted) {
		hist->request.was_unlisted = true;
		model_history_moved(md, hist);
	}
	if (md->cl.mode == MODE_KRAFT && hist->request.was_unlisted)
		end = tp != NULL && has_other_id(hist, tp) ? HISTORY_RECREATED : HISTORY_GONE;
	else if (tp != NULL)
		end = end_while_listed(md, hist, tp);
	else if (is_deleted(md, hist))
		end = HISTORY_GONE;
	if (end != HISTORY_OPEN)
		model_history_end(md, hist, end);
}

/* An operator or a client can create the topic long after its deletion has ended. */
static void note_return(struct model *md, struct deletion_history *hist)
{
	const struct topic *tp = cluster_topic_find(&md->cl, hist->topic);

	if (tp == NULL || !has_other_id(hist, tp))
		return;
	hist->end = HISTORY_RECREATED;
	model_history_touch(md, hist);
}

static bool are_strays_retired(const struct cluster *cl, const struct deletion_history *hist)
{
	for (size_t i = 0; i < hist->n_replicas; i++)
		if (hist->replicas[i].stray &&
			!cluster_broker_is_unregistered(cl, hist->replicas[i].broker))
			return false;
	return true;
}

void model_requests_settle(struct model *md)
{
	struct cluster *cl = &md->cl;

	if (cl->mode == MODE_ZOOKEEPER || cl->topics_fact.know != KNOW_PRESENT)
		return;
	for (size_t i = 0; i < cl->n_histories; i++) {
		struct deletion_history *hist = cl->histories[i];

		if (hist->end == HISTORY_REASSIGNED_AWAY && !hist->request.dismissed.ms)
			settle_moves(md, hist);
		if (history_has_strays(hist) && are_strays_retired(cl, hist))
			model_dismiss_strays(md, hist->topic, hist->request.id, md->seen);
		if (hist->end == HISTORY_GONE)
			note_return(md, hist);
		if (!is_open_request(hist))
			continue;
		/* Another process has deleted a later topic of this name. */
		if (i + 1 < cl->n_histories && str_same(cl->histories[i + 1]->topic, hist->topic) &&
			cl->histories[i + 1]->request.was_unlisted)
			model_history_end(md, hist,
				hist->request.was_unlisted ? HISTORY_RECREATED
							   : HISTORY_NOT_DELETED);
		else
			settle(md, hist);
	}
}
