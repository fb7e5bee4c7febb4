/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Applies the quorum, the applied offset and the fenced brokers of a KRaft cluster. Without a
 * majority of controllers, brokers repeat their last view without any error, so only the quorum and
 * the offset show that it is old. Also applies the eligible leader replicas.
 */
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/metadata.h"
#include "model_priv.h"

enum { QUORUM_CURRENT_MS = 3000 };

/* The last answer is recent, and was requested during the standstill. */
static bool quorum_is_current(const struct kraft_facts *kraft, mono_ms now)
{
	const struct fact *fact = &kraft->quorum_fact;

	return fact->know == KNOW_PRESENT &&
		mono_since(now, fact->seen) <= QUORUM_CURRENT_MS + fact->round_trip &&
		mono_since(fact->seen, kraft->advanced) - fact->round_trip >= STANDSTILL_CHECK_MS;
}

/* Rule Q8. One broker may lag, while the one that forwards the query of the quorum is paused. */
static bool suspects_controllers(const struct cluster *cl)
{
	bool is_confirmed = cl->kraft.is_shared || cluster_brokers_up(cl) < 2;

	return is_confirmed && cl->kraft.round_trip < SLOW_ANSWER_MS;
}

/* A controller can be set to write no ticks. Then only the quorum shows that nothing is missing. */
static enum standstill explain_standstill(const struct cluster *cl, mono_ms now)
{
	const struct kraft_facts *kraft = &cl->kraft;
	const struct fact *fact = &kraft->quorum_fact;
	const struct quorum *quorum = &kraft->quorum;

	if (fact->know == KNOW_UNREADABLE)
		return STANDSTILL_UNEXPLAINED;
	if (!quorum_is_current(kraft, now))
		return suspects_controllers(cl) ? STANDSTILL_QUORUM : STANDSTILL_SLOW;
	/* The high watermark is the offset after the last committed record. */
	if (kraft->applied < quorum->high_watermark - 1 || kraft->applied < kraft->newest)
		return STANDSTILL_BROKER;
	return quorum->has_uncommitted ? STANDSTILL_QUORUM : STANDSTILL_NONE;
}

/* Rule Q6. A batch command has only one answer of the quorum. */
static bool stays_behind(const struct kraft_facts *kraft)
{
	return kraft->advanced.ms && kraft->quorum_fact.know == KNOW_PRESENT &&
		kraft->applied < quorum_least_offset(&kraft->quorum) &&
		(kraft->lags || mono_since(kraft->asked, kraft->quorum_fact.seen) >= STANDSTILL_MS);
}

static enum standstill standstill_of(const struct cluster *cl, mono_ms now)
{
	const struct kraft_facts *kraft = &cl->kraft;
	enum know know = kraft->quorum_fact.know;
	/* Rule Q7. A late answer shows no standstill. Only an answer with the same offset does. */
	dur_ms stood = kraft->advanced.ms ? mono_since(kraft->asked, kraft->advanced) : 0;
	bool is_late = kraft->advanced.ms && mono_since(now, kraft->advanced) >= STANDSTILL_MS;

	if (kraft->has_advanced && !is_late)
		return kraft->lags || stays_behind(kraft) ? STANDSTILL_BROKER : STANDSTILL_NONE;
	if (kraft->is_quorum_silent ||
		(know == KNOW_PRESENT && !quorum_has_majority(&kraft->quorum, VOTER_LOST_MS)))
		return STANDSTILL_QUORUM;
	if (is_late && quorum_is_current(kraft, now) &&
		!quorum_has_majority(&kraft->quorum, TICK_LATE_MS))
		return STANDSTILL_QUORUM;
	if (stays_behind(kraft))
		return STANDSTILL_BROKER;
	if (stood < (know == KNOW_UNREADABLE ? TICK_LATE_MS : STANDSTILL_MS))
		return STANDSTILL_NONE;
	return explain_standstill(cl, now);
}

static void judge(struct model *md, mono_ms now)
{
	enum standstill standstill = standstill_of(&md->cl, now);
	bool has_ended =
		md->cl.kraft.standstill != STANDSTILL_NONE && standstill == STANDSTILL_NONE;

	if (standstill != md->cl.kraft.standstill)
		md->bits |= CHG_CONN | CHG_CLUSTER;
	if (has_ended) /* rule V5 */
		md->cl.doubt_ended_at = now;
	md->cl.kraft.standstill = standstill;
}

static void confirm_metadata(struct cluster *cl, const struct event *ev)
{
	mono_ms read = fact_as_of(cl, &cl->topics_fact, ev->seen);

	if (ev->quiet_since.ms && read.ms >= ev->quiet_since.ms)
		cl->kraft.unchanged_until.ms = cl->kraft.asked.ms - TICK_MOST_MS;
}

/* An offset from before the broker's next fetch proves no lag. */
static bool is_behind(const struct kraft_facts *kraft, struct commit commit)
{
	return kraft->applied < commit.offset &&
		kraft->applied < kraft->quorum.high_watermark - 1 &&
		mono_since(kraft->asked, commit.seen) >= QUORUM_TICK_MS;
}

void model_applied(struct model *md, struct event *ev)
{
	struct kraft_facts *kraft = &md->cl.kraft;

	if (ev->know != KNOW_PRESENT) {
		judge(md, ev->seen);
		return;
	}
	bool has_left_standstill = ev->id != kraft->broker && kraft->advanced.ms &&
		mono_since(kraft->asked, kraft->advanced) >= STANDSTILL_CHECK_MS;
	bool is_past_quorum =
		quorum_is_current(kraft, ev->seen) && ev->u.number > kraft->latest.offset;

	if (has_left_standstill)
		kraft->is_shared |= ev->u.number == kraft->applied;
	if (ev->is_overtaken && ev->u.number == kraft->newest)
		kraft->is_shared = false;
	kraft->broker = ev->id;
	kraft->applied = ev->u.number;
	kraft->asked.ms = ev->seen.ms - ev->round_trip;
	kraft->round_trip = ev->round_trip;
	kraft->lags &= kraft->applied < kraft->quorum.high_watermark - 1;
	kraft->lags |= is_behind(kraft, kraft->previous);
	if (!kraft->advanced.ms || kraft->applied > kraft->newest) {
		kraft->has_advanced = kraft->advanced.ms != 0;
		kraft->newest = kraft->applied;
		kraft->is_shared = false;
		/* Rule Q9. This broker may stand still too, only since a later record. */
		if (!has_left_standstill || is_past_quorum)
			kraft->advanced =
				mono_latest(kraft->advanced, mono_earliest(ev->reached, ev->seen));
	}
	if (ev->features)
		model_take_features(md, ev->features);
	judge(md, ev->seen);
	if (kraft->standstill == STANDSTILL_NONE)
		confirm_metadata(&md->cl, ev);
}

/* Rule Q3. */
bool model_is_older_view(struct model *md, const struct event *ev)
{
	struct kraft_facts *kraft = &md->cl.kraft;

	if (md->cl.metadata_fact.know == KNOW_UNKNOWN)
		return false;
	/* Another cluster has another log. */
	if (md->cl.foreign_id || !str_same(md->cl.cluster_id, ev->u.metadata->md.cluster_id)) {
		kraft->advanced = (mono_ms){ 0 };
		kraft->features = (struct features){ 0 };
	}
	return kraft->advanced.ms && (ev->id != kraft->broker || kraft->applied < kraft->newest);
}

static void compare_offsets(struct kraft_facts *kraft, const struct event *ev)
{
	bool is_later = mono_since(ev->seen, kraft->advanced) > ev->round_trip;

	/* The cluster was set up again with the same id. */
	if (is_later && ev->u.quorum.high_watermark > 0 &&
		ev->u.quorum.high_watermark < kraft->newest) {
		kraft->newest = kraft->applied;
		kraft->features = (struct features){ 0 };
	}
	int64_t committed = ev->u.quorum.high_watermark - 1;
	bool is_lower = kraft->applied < committed && kraft->applied < kraft->compared.offset;

	kraft->previous = kraft->latest;
	kraft->latest = (struct commit){ .offset = committed, .seen = ev->seen };
	if (is_lower && mono_since(kraft->asked, kraft->compared.seen) < QUORUM_TICK_MS)
		return;
	kraft->lags = is_lower || (is_behind(kraft, kraft->previous) && kraft->applied < committed);
	kraft->compared = kraft->latest;
}

static void take_quorum(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	struct quorum *quorum = &cl->kraft.quorum;

	md->bits |= quorum->epoch != ev->u.quorum.epoch ? CHG_CLUSTER : CHG_LINKS;
	if (cl->kraft.quorum_seen.ms)
		model_note_controller(md, ev->u.quorum.leader, 0);
	if (cl->controller_fact.know == KNOW_PRESENT)
		model_note_number(md, (struct transition){ .kind = TRANSITION_CONTROLLER_EPOCH },
			quorum->epoch, ev->u.quorum.epoch);
	compare_offsets(&cl->kraft, ev);
	quorum_fini(quorum);
	*quorum = ev->u.quorum;
	ev->u.quorum = (struct quorum){ 0 };
	cl->kraft.quorum_seen = ev->seen_wall;
	cl->controller = (struct zk_controller){ .broker = quorum->leader, .kraft_epoch = -1 };
}

void model_quorum(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	struct kraft_facts *kraft = &cl->kraft;

	if (ev->know != kraft->quorum_fact.know)
		md->bits |= CHG_CLUSTER;
	if (ev->know == KNOW_PRESENT)
		take_quorum(md, ev);
	kraft->quorum_fact = model_fact(ev);
	model_text_take(&kraft->quorum_why, &ev->why);
	kraft->is_quorum_silent = ev->doubt == DOUBT_CONTROLLER;
	cl->controller_fact = ev->know == KNOW_PRESENT ? model_fact(ev) : (struct fact){ 0 };
	judge(md, ev->seen);
}

/* model_brokers_prune then drops it. */
static void forget_if_retired(struct broker *br)
{
	if (!br->up && br->replicas == 0)
		model_broker_forget_info(br);
}

static enum registration registration_of(const struct metadata *list, int32_t id)
{
	for (uint32_t i = 0; i < list->n_brokers; i++)
		if (list->brokers[i].id == id)
			return list->brokers[i].is_fenced ? REGISTRATION_FENCED
							  : REGISTRATION_ACTIVE;
	return REGISTRATION_NONE;
}

/* Only Metadata decides who is up, because it also has the partitions of that moment. */
static void take_registrations(struct model *md, const struct metadata *list)
{
	for (uint32_t i = 0; i < list->n_brokers; i++) {
		const struct md_broker *from = &list->brokers[i];

		if (from->is_fenced && from->id >= 0 && !model_broker_need(md, from->id)->up)
			model_broker_set_address(model_broker_find(md, from->id), from);
	}
	for (size_t i = 0; i < md->cl.n_brokers; i++) {
		struct broker *br = md->cl.brokers[i];
		enum registration registration = registration_of(list, br->id);

		md->bits |= registration != br->registration ? CHG_BROKERS : 0;
		br->registration = registration;
		if (registration == REGISTRATION_NONE)
			forget_if_retired(br);
	}
	model_brokers_prune(md);
}

void model_fenced(struct model *md, struct event *ev)
{
	struct kraft_facts *kraft = &md->cl.kraft;

	if (ev->know == KNOW_PRESENT) {
		if (md->cl.cluster_id &&
			!str_same(md->cl.cluster_id, ev->u.metadata->md.cluster_id))
			return;
		if (kraft->fenced_fact.know == KNOW_PRESENT && model_is_older_view(md, ev))
			return;
		take_registrations(md, &ev->u.metadata->md);
	}
	md->bits |= ev->know != kraft->fenced_fact.know ? CHG_BROKERS : 0;
	kraft->fenced_fact = model_fact(ev);
	model_text_take(&kraft->fenced_why, &ev->why);
}

void model_retire_broker(struct model *md, int32_t id)
{
	struct broker *br = model_broker_find(md, id);

	if (!br)
		return;
	forget_if_retired(br);
	model_brokers_prune(md);
}

/* Before Kafka 4.0, no later answer shows it. */
void model_unregistered(struct model *md, int32_t id)
{
	ids_add(&md->cl.kraft.unregistered, id);
	if (md->cl.kraft.fenced_fact.know != KNOW_PRESENT)
		model_retire_broker(md, id);
}

static void take_eligible(struct model *md, struct topic *tp, struct partition *pt,
	struct eligible_entry *entry, mono_ms seen)
{
	if (pt->leader >= 0)
		return;
	/* An answer from after an election must not erase the list that shows it was unclean. */
	if (!pt->eligible || entry->partition < 0 || entry->leader_epoch <= pt->leader_epoch) {
		eligible_free(&pt->eligible);
		pt->eligible = mem_zalloc(sizeof(*pt->eligible));
	}
	if (entry->eligible.is_known && entry->leader_epoch == pt->leader_epoch) {
		*pt->eligible = entry->eligible;
		entry->eligible = (struct eligible){ 0 };
	}
	pt->eligible->seen = seen;
	model_topic_mark(md, tp);
}

void model_eligible(struct model *md, struct event *ev)
{
	md->cl.eligible_fact = model_fact(ev);
	model_text_take(&md->cl.eligible_why, &ev->why);
	for (size_t i = 0; ev->know == KNOW_PRESENT && i < ev->u.eligible.n; i++) {
		struct eligible_entry *entry = &ev->u.eligible.v[i];
		struct topic *tp = map_find(md->cl.topic_by_name, entry->topic);
		struct partition *pt = model_partition_find(tp, entry->partition);

		if (pt)
			take_eligible(md, tp, pt, entry, ev->seen);
		for (size_t p = 0; tp && entry->partition < 0 && p < tp->n_parts; p++)
			take_eligible(md, tp, &tp->parts[p], entry, ev->seen);
	}
}
