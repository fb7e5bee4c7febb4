/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The model's histories: when one begins, on what deletion, what may have made the controller try again, and how it ended.
 * What is seen of replicas and states meanwhile: model_observe.c.
 *
 * Events come in any order. So whatever decides (marker, topic node) is looked at anew whenever one of them changes (settle),
 * and only lists that ZooKeeper told count: that brokers list a topic no more says nothing of its node.
 */
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "model_priv.h"

enum {
	SAME_ELECTION_MS = 2000, /* Kafka writes /controller and /controller_epoch in one go */
	UNMARKED_MS = 5000       /* of the two lists that tell of one deletion the second is read by then */
};

/* ---- the list ------------------------------------------------------------------------- */

static bool is_before(const struct deletion_history *wi, const char *topic, int64_t key)
{
	int by = topic_name_cmp(wi->topic, topic);

	return by < 0 || (by == 0 && history_key(wi) < key);
}

/* Where it stands, or would. */
static size_t place(const struct cluster *cl, const char *topic, int64_t key)
{
	return lower_bound(i, cl->n_histories, is_before(cl->histories[i], topic, key));
}

static bool is_of(const struct cluster *cl, size_t at, const char *topic)
{
	return at < cl->n_histories && strcmp(cl->histories[at]->topic, topic) == 0;
}

/* Which of a name is meant: an open one before one whose marker is gone, that before the last that ended. */
static bool is_nearer(const struct deletion_history *a, const struct deletion_history *b)
{
	int by_a = a->end == HISTORY_OPEN ? 2 : a->end == HISTORY_MARKER_GONE, by_b = b->end == HISTORY_OPEN ? 2 : b->end == HISTORY_MARKER_GONE;

	return by_a != by_b ? by_a > by_b : a->ended.ms != b->ended.ms ? a->ended.ms > b->ended.ms : history_key(a) > history_key(b);
}

const struct deletion_history *cluster_history_find(const struct cluster *cl, const char *topic)
{
	const struct deletion_history *best = NULL;

	for (size_t at = place(cl, topic, INT64_MIN); is_of(cl, at, topic); at++)
		if (cl->histories[at]->end != HISTORY_REASSIGNED_AWAY && (best == NULL || is_nearer(cl->histories[at], best)))
			best = cl->histories[at];
	return best;
}

size_t cluster_unfollowed(const struct cluster *cl)
{
	size_t open = 0;

	for (size_t i = 0; i < cl->n_histories; i++)
		open += cl->histories[i]->end == HISTORY_OPEN;
	return cl->zk.markers.n > open ? cl->zk.markers.n - open : 0;
}

struct deletion_history *model_history_live(struct model *md, const char *topic)
{
	const struct cluster *cl = &md->cl;
	const struct deletion_history *wi = cl->n_histories > 0 ? cluster_history_find(cl, topic) : NULL;

	return wi != NULL && history_is_live(wi) ? cl->histories[place(cl, topic, history_key(wi))] : NULL;
}

static void take_out(struct model *md, size_t at)
{
	struct cluster *cl = &md->cl;

	array_remove(cl->histories, cl->n_histories, at);
	md->bits |= CHG_DELETIONS;
}

static void drop(struct model *md, size_t at)
{
	history_free(&md->cl.histories[at]);
	take_out(md, at);
}

void model_history_drop_retried(struct model *md, const struct deletion_history *wi)
{
	size_t at = place(&md->cl, wi->topic, history_key(wi));

	if (at == 0 || !is_of(&md->cl, at - 1, wi->topic))
		return;
	const struct history_request *earlier = &md->cl.histories[at - 1]->request;

	if (earlier->id == wi->request.id && earlier->is_refused)
		drop(md, at - 1);
}

static void put_in(struct model *md, struct deletion_history *wi)
{
	struct cluster *cl = &md->cl;
	size_t at = place(cl, wi->topic, history_key(wi));

	array_insert(cl->histories, cl->n_histories, at);
	cl->histories[at] = wi;
}

/* The one that ended first, of all or of those without a marker; *n: how many of these ended. */
static size_t ended_first(const struct cluster *cl, bool unmarked, size_t *n)
{
	size_t first = cl->n_histories;

	*n = 0;
	for (size_t i = 0; i < cl->n_histories; i++) {
		const struct deletion_history *wi = cl->histories[i];

		if (history_is_live(wi) || history_has_strays(wi) || (unmarked && !wi->is_unmarked))
			continue;
		(*n)++;
		if (first == cl->n_histories || wi->ended.ms < cl->histories[first]->ended.ms)
			first = i;
	}
	return first;
}

/* Makes room for one more. False: all go on. */
static bool make_room(struct model *md, bool unmarked)
{
	size_t n, first;

	if (!unmarked && md->cl.n_histories < HISTORIES_MAX)
		return true;
	first = ended_first(&md->cl, unmarked, &n);
	if (unmarked && n < HISTORIES_UNMARKED_MAX)
		return true;
	if (n == 0)
		return false;
	drop(md, first);
	return true;
}

void model_histories_clear(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_histories; i++)
		history_free(&md->cl.histories[i]);
	mem_free(&md->cl.histories);
	md->cl.n_histories = 0;
	md->history_due = (wall_ms){ 0 };
	md->bits |= CHG_DELETIONS;
}

/* ---- what changed --------------------------------------------------------------------- */

/* model_history_due is to be called again by then. */
static void due_at(struct model *md, int64_t ms)
{
	if (md->history_due.ms == 0 || ms < md->history_due.ms)
		md->history_due.ms = ms;
}

void model_history_touch(struct model *md, struct deletion_history *wi)
{
	struct topic *tp = map_find(md->cl.topic_by_name, wi->topic);

	wi->is_dirty = true;
	wi->dirtied = md->seen;
	wi->revision++;
	md->bits |= CHG_DELETIONS;
	if (tp != NULL)
		model_topic_mark(md, tp);
}

void model_history_moved(struct model *md, struct deletion_history *wi)
{
	struct history_attempt *last = wi->n_attempts > 0 ? &wi->attempts[wi->n_attempts - 1] : NULL;

	wi->changed = md->seen;
	if (last != NULL) {
		last->effect_seen = true;
		last->done = last->left = 0;
		last->rested = (wall_ms){ 0 };
		last->why[0] = '\0';
		last->is_blocked_by_broker = false;
	}
	due_at(md, md->seen.ms + HISTORY_REST_MS);
	model_history_touch(md, wi);
}

/* ---- attempts ------------------------------------------------------------------------- */

/* How far it was when the next one came. Of one that is older than our looking that was not seen. */
static void count_last(const struct model *md, struct deletion_history *wi, wall_ms until)
{
	struct history_attempt *last = wi->n_attempts > 0 ? &wi->attempts[wi->n_attempts - 1] : NULL;

	if (last == NULL || last->rested.ms != 0 || until.ms <= last->at.ms || until.ms <= wi->first_seen.ms)
		return;
	last->done = history_gone(wi);
	last->left = (uint32_t)wi->n_replicas - last->done;
	(void)model_attempt_note(md, wi);
}

void model_history_attempt(struct model *md, struct deletion_history *wi, enum history_trigger trigger, int32_t id, wall_ms at)
{
	struct history_attempt as = { .trigger = (uint8_t)trigger, .id = id, .epoch = cluster_controller_epoch(&md->cl), .at = at };

	count_last(md, wi, at);
	wi->revision++; /* a known attempt may get its broker */
	if (!history_attempt_add(wi, &as))
		return;
	wi->changed = md->seen;
	due_at(md, md->seen.ms + HISTORY_REST_MS);
	model_history_touch(md, wi);
}

/* A registration made since the marker came. */
static void broker_tries(struct model *md, struct deletion_history *wi, const struct broker *br)
{
	if (wi->marked.ms != 0 && br->up && !fact_is_provisional(&md->cl, &br->reg) && br->since_exact && br->since.ms > wi->marked.ms)
		model_history_attempt(md, wi, HISTORY_BROKER_STARTED, br->id, br->since);
}

static void controller_tries(struct model *md, struct deletion_history *wi)
{
	const struct cluster *cl = &md->cl;
	int64_t apart = cl->zk.controller_since.ms - md->cl.zk.epoch_written.ms;
	bool is_known = cl->controller_fact.know == KNOW_PRESENT && cl->controller_fact.source == SOURCE_ZOOKEEPER &&
		apart > -SAME_ELECTION_MS && apart < SAME_ELECTION_MS;

	if (wi->marked.ms != 0 && md->cl.zk.epoch_written.ms > wi->marked.ms)
		model_history_attempt(md, wi, HISTORY_CONTROLLER, is_known ? cl->controller.broker : BROKER_NONE, md->cl.zk.epoch_written);
}

/* All that came since the marker, as far as it is known. */
static void look_for_tries(struct model *md, struct deletion_history *wi)
{
	if (!history_is_live(wi))
		return;
	controller_tries(md, wi);
	for (size_t i = 0; i < wi->n_replicas; i++) {
		const struct broker *br = model_broker_find(md, wi->replicas[i].broker);

		if (br != NULL)
			broker_tries(md, wi, br);
	}
}

static bool is_host(const struct deletion_history *wi, int32_t broker)
{
	for (size_t i = 0; i < wi->n_replicas; i++)
		if (wi->replicas[i].broker == broker)
			return true;
	return false;
}

void model_history_broker(struct model *md, const struct broker *br)
{
	for (size_t i = 0; i < md->cl.n_histories; i++) {
		struct deletion_history *wi = md->cl.histories[i];

		if (history_is_live(wi) && is_host(wi, br->id))
			broker_tries(md, wi, br);
	}
}

void model_history_controller(struct model *md)
{
	int32_t epoch = cluster_controller_epoch(&md->cl);

	for (size_t i = 0; i < md->cl.n_histories; i++) {
		struct deletion_history *wi = md->cl.histories[i];

		if (!history_is_live(wi))
			continue;
		if (wi->epoch_first < 0)
			wi->epoch_first = epoch;
		controller_tries(md, wi);
		model_refuser_controller(md, wi);
	}
}

/* ---- beginnings ------------------------------------------------------------------------- */

/* The node of the topic as ZooKeeper has it; NULL: it is not there, or not read. */
static struct topic *topic_read(struct model *md, const char *name)
{
	struct topic *tp = map_find(md->cl.topic_by_name, name);

	return tp != NULL && tp->node.know == KNOW_PRESENT && tp->node.source == SOURCE_ZOOKEEPER ? tp : NULL;
}

static bool list_is_read(const struct fact *fa)
{
	return fa->source == SOURCE_ZOOKEEPER && fact_is_known(fa);
}

static void begin(struct model *md, const char *name, bool came)
{
	struct topic *tp = topic_read(md, name);
	int64_t czxid = tp != NULL ? tp->identity.czxid : 0;
	size_t at = place(&md->cl, name, czxid);
	struct deletion_history *wi;

	if (is_of(&md->cl, at, name) && md->cl.histories[at]->czxid == czxid) /* an earlier one without a topic, say */
		drop(md, at);
	else if (!make_room(md, false))
		return;
	wi = history_new(name, czxid);
	wi->first_seen = wi->changed = md->seen;
	wi->came = came;
	wi->epoch_first = cluster_controller_epoch(&md->cl);
	put_in(md, wi);
	if (tp != NULL) {
		model_observe_assignment(md, wi, tp);
		model_observe_states(md, wi, tp);
	}
	model_history_touch(md, wi);
}

/* Two of one deletion: what one of them saw goes to the other. */
static void join(struct model *md, size_t at, struct deletion_history *other)
{
	struct deletion_history *wi = md->cl.histories[at];

	wi->is_remembered |= other->is_remembered;
	if (history_merge(wi, other))
		model_history_touch(md, wi);
	history_free(&other);
}

/* The marker was there before the node was read. */
static void adopt(struct model *md, struct deletion_history *wi, int64_t czxid)
{
	size_t at = place(&md->cl, wi->topic, wi->czxid), there;

	take_out(md, at);
	wi->czxid = czxid;
	there = place(&md->cl, wi->topic, czxid);
	put_in(md, wi);
	if (is_of(&md->cl, there + 1, wi->topic) && md->cl.histories[there + 1]->czxid == czxid) {
		struct deletion_history *other = md->cl.histories[there + 1];

		take_out(md, there + 1);
		join(md, there, other);
	}
	model_history_touch(md, wi);
}

/* ---- ends --------------------------------------------------------------------------------- */

void model_history_end(struct model *md, struct deletion_history *wi, enum history_end how)
{
	struct history_attempt *last = wi->n_attempts > 0 ? &wi->attempts[wi->n_attempts - 1] : NULL;

	wi->end = (uint8_t)how;
	wi->ended = md->seen;
	wi->awaits_topic = how == HISTORY_MARKER_GONE;
	/* Called at rest before a slow broker was through: the end takes that back. */
	if ((how == HISTORY_GONE || how == HISTORY_RECREATED) && last != NULL && (last->rested.ms == 0 || last->left > 0)) {
		last->rested = md->seen;
		last->effect_seen = true;
		last->done = (uint32_t)wi->n_replicas; /* Kafka takes the node away when all are (TopicDeletionManager.completeDeleteTopic) */
		last->left = 0;
		last->why[0] = '\0';
		last->is_blocked_by_broker = false;
	}
	if (how == HISTORY_MARKER_GONE)
		model_refuser_note(md, wi);
	due_at(md, md->seen.ms + HISTORY_KEPT_MS);
	model_history_touch(md, wi);
}

static void recreated(struct model *md, struct deletion_history *wi, int64_t czxid)
{
	if (history_is_live(wi))
		model_history_end(md, wi, HISTORY_RECREATED);
	wi->end = HISTORY_RECREATED;
	wi->new_czxid = czxid;
	model_history_touch(md, wi);
}

static void reopen(struct model *md, struct deletion_history *wi)
{
	wi->end = HISTORY_OPEN;
	wi->ended = (wall_ms){ 0 };
	wi->end_controller = BROKER_NONE;
	wi->end_enabled = -1;
	wi->end_is_open = false;
	wi->marker_czxid = 0;
	wi->marked = (wall_ms){ 0 }; /* of the new one, once it is read */
	model_history_touch(md, wi);
}

/* How one stands by what is known of marker and topic node now. */
static void settle(struct model *md, struct deletion_history *wi)
{
	const struct cluster *cl = &md->cl;
	const struct topic *tp = topic_read(md, wi->topic);
	bool is_marked = strset_has(&cl->zk.markers, wi->topic);

	if (!list_is_read(&cl->zk.markers_fact))
		return;
	if (tp != NULL && wi->czxid == 0 && tp->identity.czxid != 0 && history_is_live(wi))
		adopt(md, wi, tp->identity.czxid);
	if (tp != NULL && tp->identity.czxid != wi->czxid) {
		if (wi->end != HISTORY_RECREATED && wi->czxid != 0) /* of a marker without a topic nothing comes back */
			recreated(md, wi, tp->identity.czxid);
	} else if (is_marked && wi->end == HISTORY_MARKER_GONE) {
		reopen(md, wi);
	} else if (!is_marked && tp != NULL && tp->node.epoch == cl->zk.epoch && wi->end == HISTORY_OPEN) {
		model_history_end(md, wi, HISTORY_MARKER_GONE);
	} else if (!is_marked && history_is_live(wi) && list_is_read(&cl->topics_fact) && cluster_topic_find(cl, wi->topic) == NULL) {
		model_history_end(md, wi, HISTORY_GONE);
	}
}

static void settle_name(struct model *md, const char *of_whom)
{
	char *name = mem_strdup(of_whom); /* which may be of one that goes */
	struct deletion_history *of[8]; /* of one name there are few: what is there beyond is settled with the next change */
	size_t n = 0;

	for (size_t at = place(&md->cl, name, INT64_MIN); is_of(&md->cl, at, name) && n < 8; at++)
		of[n++] = md->cl.histories[at];
	for (size_t i = 0; i < n; i++) {
		/* adopting one takes another one away */
		size_t at = place(&md->cl, name, INT64_MIN);

		while (is_of(&md->cl, at, name) && md->cl.histories[at] != of[i])
			at++;
		if (is_of(&md->cl, at, name))
			settle(md, of[i]);
	}
	mem_free(&name);
}

/* The list of markers came after that of the topics: its topic had just been seen to go. */
static bool marks_at_last(struct model *md, const char *name)
{
	const struct deletion_history *last = cluster_history_find(&md->cl, name);
	struct deletion_history *wi;

	if (last == NULL || !last->is_unmarked || last->end != HISTORY_GONE || md->seen.ms - last->ended.ms > UNMARKED_MS)
		return false;
	wi = md->cl.histories[place(&md->cl, name, last->czxid)];
	wi->is_unmarked = false;
	reopen(md, wi);
	return true;
}

/* There is one that is open for each marker. */
static void need(struct model *md, const char *name, bool came)
{
	const struct deletion_history *wi = model_history_live(md, name);

	if ((wi == NULL || wi->end != HISTORY_OPEN) && !marks_at_last(md, name))
		begin(md, name, came);
}

/* It ends as it is dropped: settle. */
void model_history_vanished(struct model *md, const struct topic *tp)
{
	const struct cluster *cl = &md->cl;
	struct deletion_history *wi;

	if (!list_is_read(&cl->zk.markers_fact) || cl->zk.markers_fact.epoch != cl->zk.epoch || strset_has(&cl->zk.markers, tp->name) ||
	    model_history_live(md, tp->name) != NULL)
		return;
	/* Where nodes are removed by the thousand, the last ones stand for the rest. */
	make_room(md, true);
	begin(md, tp->name, false);
	wi = model_history_live(md, tp->name);
	if (wi != NULL)
		wi->is_unmarked = true;
}

void model_history_disprove(struct model *md, const char *name)
{
	const struct deletion_history *last = cluster_history_find(&md->cl, name);

	if (last == NULL || !last->is_unmarked || history_is_live(last) || md->seen.ms - last->ended.ms <= UNMARKED_MS)
		return;
	drop(md, place(&md->cl, name, last->czxid));
}

void model_history_markers(struct model *md, const struct strset *old, bool was_read)
{
	const struct strset *now = &md->cl.zk.markers;

	model_history_topics(md);
	for (size_t i = 0; i < now->n; i++)
		need(md, now->v[i], was_read && !strset_has(old, now->v[i]));
}

void model_history_marker(struct model *md, struct event *ev)
{
	struct deletion_history *wi = model_history_live(md, ev->name);

	md->bits |= CHG_DELETIONS;
	if (wi == NULL || wi->end != HISTORY_OPEN || ev->know != KNOW_PRESENT)
		return; /* that it is gone the list tells */
	if (wi->n_children != ev->stat.n_children)
		model_history_touch(md, wi);
	wi->n_children = ev->stat.n_children;
	if (wi->marker_czxid != ev->stat.czxid || wi->n_attempts == 0) {
		wi->marker_czxid = ev->stat.czxid;
		wi->marked = ev->stat.ctime;
		model_history_attempt(md, wi, wi->came || wi->n_attempts > 0 ? HISTORY_MARKED : HISTORY_FOUND, BROKER_NONE, ev->stat.ctime);
		model_history_touch(md, wi);
	}
	look_for_tries(md, wi);
}

void model_history_topic(struct model *md, const char *name)
{
	struct topic *tp;
	struct deletion_history *wi;

	if (md->cl.n_histories == 0)
		return;
	settle_name(md, name);
	if (strset_has(&md->cl.zk.markers, name))
		need(md, name, false);
	tp = topic_read(md, name);
	wi = model_history_live(md, name);
	if (tp == NULL || wi == NULL || wi->czxid != tp->identity.czxid)
		return;
	if (wi->awaits_topic)
		model_history_touch(md, wi);
	wi->awaits_topic = false;
	model_observe_assignment(md, wi, tp);
	model_observe_states(md, wi, tp);
	look_for_tries(md, wi);
}

void model_history_topics(struct model *md)
{
	for (size_t i = md->cl.n_histories; i-- > 0;)
		if (i < md->cl.n_histories)
			settle_name(md, md->cl.histories[i]->topic);
}

void model_history_reassigned(struct model *md, const struct topic *tp, wall_ms at)
{
	struct deletion_history *wi = model_history_live(md, tp->name);

	if (wi != NULL && wi->czxid == tp->identity.czxid)
		model_history_attempt(md, wi, HISTORY_REASSIGNED, BROKER_NONE, at);
}

/* ---- memory --------------------------------------------------------------------------------- */

bool model_history_add(struct model *md, struct deletion_history *wi)
{
	if (!make_room(md, false)) {
		history_free(&wi);
		return false;
	}
	put_in(md, wi);
	model_history_touch(md, wi);
	return true;
}

/* A request may be in the model already: the memory is read again when topics change. */
static void remember_request(struct model *md, struct deletion_history *wi)
{
	const struct cluster *cl = &md->cl;
	size_t at = place(cl, wi->topic, history_key(wi));

	if (is_of(cl, at, wi->topic) && history_key(cl->histories[at]) == history_key(wi)) {
		if (history_is_live(cl->histories[at]) || history_has_strays(cl->histories[at]))
			join(md, at, wi);
		else
			history_free(&wi);
		return;
	}
	if (wi->request.dismissed.ms != 0) {
		history_free(&wi);
		return;
	}
	wi->is_remembered = true;
	wi->request.topic.serial = ++md->serial;
	if (!model_history_add(md, wi))
		return;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->disks != NULL && cl->brokers[i]->disks_seen.ms > wi->changed.ms)
			model_observe_host(md, wi, cl->brokers[i]);
	due_at(md, md->seen.ms > 0 ? md->seen.ms : 1);
}

static void remember_marked(struct model *md, struct deletion_history *wi)
{
	size_t at = place(&md->cl, wi->topic, wi->czxid);
	char *name = mem_strdup(wi->topic);

	wi->is_remembered = true;
	wi->came = false; /* nobody watched in between */
	if (is_of(&md->cl, at, name) && md->cl.histories[at]->czxid == wi->czxid) {
		join(md, at, wi);
	} else if (model_history_add(md, wi)) {
		due_at(md, md->seen.ms > 0 ? md->seen.ms : 1);
	}
	model_history_topic(md, name);
	mem_free(&name);
}

void model_remember(struct model *md, struct deletion_history *wi)
{
	if (wi->request.id != 0)
		remember_request(md, wi);
	else
		remember_marked(md, wi);
}

void model_histories_kept(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_histories; i++)
		md->cl.histories[i]->is_dirty = false;
}

/* ---- time --------------------------------------------------------------------------------------- */

/* While the controller goes on with a topic whose marker was taken away, that is not over. */
static bool is_kept(const struct deletion_history *wi, wall_ms now)
{
	return wi->end == HISTORY_OPEN || (wi->end == HISTORY_MARKER_GONE && wi->ctrl_lists == KNOW_ABSENT) ||
		history_has_strays(wi) || now.ms < wall_latest(wi->ended, wi->request.dismissed).ms + HISTORY_KEPT_MS;
}

static void rest(struct model *md, struct deletion_history *wi)
{
	struct history_attempt *last = wi->n_attempts > 0 ? &wi->attempts[wi->n_attempts - 1] : NULL;

	if (last == NULL || last->rested.ms != 0 || !history_is_live(wi))
		return;
	if (wi->changed.ms > md->seen.ms)
		wi->changed = md->seen; /* the clock was set back */
	if (md->seen.ms - wi->changed.ms < HISTORY_REST_MS) {
		due_at(md, wi->changed.ms + HISTORY_REST_MS);
		return;
	}
	last->rested = wi->changed;
	last->done = history_gone(wi);
	last->left = (uint32_t)wi->n_replicas - last->done;
	(void)model_attempt_note(md, wi);
	model_history_touch(md, wi);
}

void model_history_due(struct model *md)
{
	if (md->history_due.ms == 0 || md->seen.ms < md->history_due.ms)
		return;
	md->history_due = (wall_ms){ 0 };
	for (size_t i = md->cl.n_histories; i-- > 0;) {
		struct deletion_history *wi = md->cl.histories[i];

		rest(md, wi);
		if (is_kept(wi, md->seen)) {
			if (wi->end != HISTORY_OPEN)
				due_at(md, wi->ended.ms + HISTORY_KEPT_MS > md->seen.ms ? wi->ended.ms + HISTORY_KEPT_MS : md->seen.ms + 60000);
			continue;
		}
		drop(md, i);
	}
}
