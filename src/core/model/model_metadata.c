/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Applies what brokers report. ZooKeeper owns
 * assignment, leader and ISR; the brokers' word fills in while the owner's isn't known,
 * and stands beside it where the two differ (struct reported_state).
 */
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/error_codes.h"
#include "core/cluster/health.h"
#include "core/cluster/metadata.h"
#include "core/settings/servers.h"
#include "model_priv.h"

/* The owner has not said it, so the brokers may. */
static bool may_fill(const struct fact *fa)
{
	return fa->know == KNOW_UNKNOWN || fa->source == SOURCE_BROKERS;
}

/* Answers in a row, as many as fit. */
static uint16_t one_more(uint16_t polls)
{
	return polls < UINT16_MAX ? (uint16_t)(polls + 1) : polls;
}

/* ---- a partition's word ---------------------------------------------------------------- */

void model_reported_free(struct reported_state **pp)
{
	if (*pp == NULL)
		return;
	mem_free(&(*pp)->isr);
	mem_free(&(*pp)->offline);
	mem_free(pp);
}

static bool reported_differs(const struct partition *pt, int32_t leader, const int32_t *isr, size_t n_isr)
{
	return pt->leader != leader || !ids_same_set(pt->isr, pt->n_isr, isr, n_isr);
}

static void set_differs(struct partition *pt, struct reported_state *wd, bool differs)
{
	wd->differs = differs;
	if (!differs)
		wd->polls = 0;
	if (!differs && wd->n_offline == 0)
		model_reported_free(&pt->reported);
}

void model_reported_meets_state(struct partition *pt)
{
	struct reported_state *wd = pt->reported;

	if (wd == NULL)
		return;
	wd->polls = 0; /* counted against this state, from the next answer on */
	if (pt->state.know != KNOW_PRESENT || pt->state.source != SOURCE_ZOOKEEPER || !reported_differs(pt, wd->leader, wd->isr, wd->n_isr))
		set_differs(pt, wd, false);
}

/* The ids among those it calls offline whose brokers it counts as living: what is offline there is a dir. */
static uint16_t dirs_offline(const struct metadata *md, const struct md_partition *mp, int32_t *out)
{
	uint16_t n = 0;

	for (uint32_t i = 0; i < model_bounded(mp->n_offline); i++)
		if (metadata_lists_broker(md, mp->offline[i]))
			out[n++] = mp->offline[i];
	return n;
}

/* What one answer says, for all its partitions. */
struct telling {
	struct model *md;
	const struct event *ev;
	const struct metadata *says;
};

/* In the first reading, another broker's answer replaces an old cache, so its changes have no known time. */
static bool dates_changes(const struct telling *te)
{
	const struct cluster *cl = &te->md->cl;
	bool is_other_source = cl->metadata_fact.know == KNOW_PRESENT && te->ev->id != cl->metadata_from;

	return cl->mode != MODE_ZOOKEEPER && (te->md->was_read || !is_other_source);
}

/* True when something changed for whoever looks. */
static bool take_word(const struct telling *te, struct partition *pt, const struct md_partition *mp, bool differs)
{
	int32_t offline[REPLICAS_MAX];
	uint16_t n_offline = mp->n_offline > 0 ? dirs_offline(te->says, mp, offline) : 0;
	struct reported_state *wd = pt->reported;
	bool is_new = wd == NULL || !wd->differs || wd->leader != mp->leader || !ids_same_set(wd->isr, wd->n_isr, mp->isr, mp->n_isr);
	bool changed;

	if (!differs && n_offline == 0) {
		model_reported_free(&pt->reported);
		return wd != NULL;
	}
	if (wd == NULL)
		wd = pt->reported = mem_zalloc(sizeof(*wd));
	changed = is_new || !ids_same_set(wd->offline, wd->n_offline, offline, n_offline);
	if (differs && wd->polls == 0)
		wd->since = te->ev->seen_wall;
	wd->polls = differs ? one_more(wd->polls) : 0;
	wd->differs = differs;
	wd->from = te->ev->id;
	wd->leader = mp->leader;
	wd->leader_epoch = mp->leader_epoch;
	wd->seen = te->ev->seen;
	model_ids_set(&wd->isr, &wd->n_isr, mp->isr, mp->n_isr);
	model_ids_set(&wd->offline, &wd->n_offline, offline, n_offline);
	return changed;
}

static bool is_new_state(const struct partition *pt, const struct md_partition *mp)
{
	return pt->state.know != KNOW_PRESENT || reported_differs(pt, mp->leader, mp->isr, mp->n_isr) ||
		pt->leader_epoch != mp->leader_epoch;
}

/* The state node isn't known: what the brokers say is all there is. */
static bool fill_state(const struct telling *te, const struct topic *tp, struct partition *pt, const struct md_partition *mp)
{
	bool changed = is_new_state(pt, mp);

	if (changed)
		model_note_state(te->md, tp, pt, (struct new_state){ mp->leader, mp->leader_epoch, mp->isr, .n_isr = mp->n_isr });
	pt->leader = mp->leader;
	pt->leader_epoch = mp->leader_epoch;
	pt->controller_epoch = -1;
	pt->recovering = false;
	if (changed) {
		model_ids_set(&pt->isr, &pt->n_isr, mp->isr, mp->n_isr);
		eligible_free(&pt->eligible);
	}
	pt->state = model_fact(te->ev);
	return changed;
}

/* Of a leader whose broker is down brokers say that there is none, the node (of Kafka 1.1, where nobody else could lead) names it
 * still; and of a partition without a leader those of 1.1 say no ISR. */
static bool is_leaderless_in_both(const struct cluster *cl, const struct partition *pt, const struct md_partition *mp)
{
	return mp->leader < 0 && (pt->leader < 0 || cluster_broker_alive(cl, pt->leader) == KNOW_ABSENT) &&
		(mp->n_isr == 0 || ids_same_set(pt->isr, pt->n_isr, mp->isr, mp->n_isr));
}

/* Whether the state node's word and this one differ in what both can say. */
static bool differs_from_state(const struct cluster *cl, const struct partition *pt, const struct md_partition *mp)
{
	if (pt->state.know == KNOW_ABSENT)
		return mp->leader >= 0;
	if (is_leaderless_in_both(cl, pt, mp))
		return false;
	return pt->state.know == KNOW_PRESENT && reported_differs(pt, mp->leader, mp->isr, mp->n_isr);
}

static bool take_partition(const struct telling *te, struct topic *tp, struct partition *pt, const struct md_partition *mp)
{
	bool is_alone = te->md->cl.mode != MODE_ZOOKEEPER;
	struct turn tu = { dates_changes(te), te->ev->seen_wall, te->ev->seen_wall };
	bool fills = may_fill(&pt->state), changed = false;
	bool differs = !fills && differs_from_state(&te->md->cl, pt, mp);
	bool had_grace = pt->grace_until.ms != 0;
	uint32_t flags = pt->flags;

	if (!fills && !differs && mp->n_offline == 0 && pt->reported == NULL)
		return false; /* nearly all, nearly always */
	if (is_alone && model_is_behind(pt, mp))
		return false;
	if (model_grace_holds_state(te->md, tp, pt, mp))
		return false;
	bool is_repeated = fills && mp->n_offline == 0 && pt->reported == NULL && !is_new_state(pt, mp);

	if (is_repeated && !had_grace) {
		pt->state = model_fact(te->ev);
		return false;
	}
	if (is_repeated && model_grace_awaits_moves(te->md, pt))
		return false;
	model_tally(te->md, tp, pt, -1);
	if (fills) {
		/* A new topic can appear with a move that isn't listed yet. The first Metadata shows none as new. */
		bool may_move = pt->state.know == KNOW_UNKNOWN && model_polls_moves(te->md);

		changed = fill_state(te, tp, pt, mp);
		model_grace_state(te->md, tp, pt);
		/* Rule G4. */
		if (may_move)
			model_grace_assignment(te->md, tp, pt);
		/* Rule G5. */
		if (may_move && health_misses_any(pt) && te->md->cl.topics_fact.know == KNOW_PRESENT)
			te->md->cl.moves_doubted_at = te->ev->seen;
	}
	changed |= take_word(te, pt, mp, differs);
	if (changed || had_grace)
		model_judge(te->md, tp, pt, &tu);
	model_tally(te->md, tp, pt, 1);
	return changed || flags != pt->flags;
}

/* Leaves the brokers that the answer doesn't list out of the ISR. As in Kafka, the ISR never becomes empty. */
static bool take_partition_without_dead(const struct telling *te, struct topic *tp, struct partition *pt, const struct md_partition *mp)
{
	int32_t isr[REPLICAS_MAX];
	struct md_partition live = *mp;

	live.isr = isr;
	live.n_isr = 0;
	for (uint32_t i = 0; i < model_bounded(mp->n_isr); i++)
		if (metadata_lists_broker(te->says, mp->isr[i]))
			isr[live.n_isr++] = mp->isr[i];
	return take_partition(te, tp, pt, live.n_isr > 0 ? &live : mp);
}

/* ---- topics ------------------------------------------------------------------------------ */

/* The node isn't known: partitions and replicas as the brokers have them. */
static bool fill_node(const struct telling *te, struct topic *tp, const struct md_topic *mt)
{
	bool changed = model_assign_reported(te->md, tp, mt, te->ev) || tp->node.know != KNOW_PRESENT;

	te->md->cl.n_topics_read -= tp->node.know == KNOW_PRESENT;
	tp->node = model_fact(te->ev);
	te->md->cl.n_topics_read += 1;
	if (te->md->cl.mode != MODE_ZOOKEEPER)
		model_identify(te->md, tp, mt);
	if (te->md->cl.mode != MODE_ZOOKEEPER && changed)
		model_disks_reflag(te->md, tp->name);
	return changed;
}

static void take_topic(const struct telling *te, struct topic *tp, const struct md_topic *mt)
{
	bool changed = tp->md_missing > 0;
	bool keeps_dead = kafka_keeps_dead_in_isr(&te->md->cl);

	tp->md_missing = 0;
	tp->md_visible = true;
	if (may_fill(&tp->node))
		changed |= fill_node(te, tp, mt);
	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		const struct partition *found = topic_partition_find(tp, mt->partitions[i].partition);

		if (found == NULL)
			continue;
		struct partition *pt = &tp->parts[found - tp->parts];

		if (keeps_dead)
			changed |= take_partition_without_dead(te, tp, pt, &mt->partitions[i]);
		else
			changed |= take_partition(te, tp, pt, &mt->partitions[i]);
	}
	if (changed)
		model_topic_mark(te->md, tp);
}

static void miss_topic(const struct telling *te, struct topic *tp)
{
	if (tp->md_missing == 0)
		tp->md_missing_since = te->ev->seen_wall;
	if (tp->md_missing < UINT8_MAX)
		tp->md_missing++;
	if (tp->md_visible)
		te->md->cl.last_activity = te->ev->seen;
	te->md->bits |= CHG_METADATA;
}

/* ---- topics that only they list ------------------------------------------------------------ */

static const char *md_only_name_at(const void *list, size_t i)
{
	const struct cluster *cl = list;

	return cl->md_only[i].name;
}

static void md_only_drop(struct model *md, size_t at)
{
	struct cluster *cl = &md->cl;

	mem_free(&cl->md_only[at].name);
	array_remove(cl->md_only, cl->n_md_only, at);
	md->bits |= CHG_METADATA;
}

static void md_only_note(const struct telling *te, const struct md_topic *mt)
{
	struct cluster *cl = &te->md->cl;
	bool is_there;
	size_t at = names_place(cl, cl->n_md_only, md_only_name_at, mt->name, &is_there);
	struct md_only *mo;

	if (!is_there) {
		array_insert(cl->md_only, cl->n_md_only, at);
		cl->md_only[at] = (struct md_only){ .name = mem_strdup(mt->name), .since = te->ev->seen_wall };
	}
	mo = &cl->md_only[at];
	mo->from = te->ev->id;
	mo->n_partitions = mt->n_partitions;
	mo->polls = one_more(mo->polls);
	mo->is_told = true;
	if (mo->polls > 1)
		model_history_disprove(te->md, mo->name);
	te->md->bits |= CHG_METADATA;
}

/* Those that this answer, if it was about all topics, did not name; and those that ZooKeeper lists by now. */
static void md_only_prune(const struct telling *te, bool is_all)
{
	struct cluster *cl = &te->md->cl;

	for (size_t i = cl->n_md_only; i-- > 0;) {
		bool is_told = cl->md_only[i].is_told;

		cl->md_only[i].is_told = false;
		if ((is_all && !is_told) || cluster_topic_find(cl, cl->md_only[i].name) != NULL)
			md_only_drop(te->md, i);
	}
}

/* ---- the answer ------------------------------------------------------------------------------ */

static void take_told(const struct telling *te, const struct md_topic *mt)
{
	struct cluster *cl = &te->md->cl;
	struct topic *tp = map_find(cl->topic_by_name, mt->name);
	enum transition_kind how = tp == NULL ? TRANSITION_TOPIC_CREATED : TRANSITION_TOPIC_RECREATED;

	if (mt->error != 0 && mt->n_partitions == 0) {
		if (tp != NULL && mt->error == ERROR_UNKNOWN_PARTITION) {
			tp->md_visible = true; /* without the right to see it the answer is another: 29 */
			miss_topic(te, tp);
		}
		if (mt->error == ERROR_UNKNOWN_PARTITION)
			model_observe_report(te->md, te->ev, mt->name, KNOW_ABSENT);
		return;
	}
	if (mt->n_partitions > 0)
		model_observe_report(te->md, te->ev, mt->name, KNOW_PRESENT);
	if (tp != NULL && cl->mode != MODE_ZOOKEEPER && model_is_recreated(te->md, tp, mt, te->ev)) {
		model_order_note(te->md, tp, false, te->ev->seen);
		model_topic_remove(te->md, tp);
		tp = NULL;
	}
	bool is_new = tp == NULL && may_fill(&cl->topics_fact);

	if (is_new)
		tp = model_topic_add(te->md, mt->name, how);
	if (tp != NULL)
		take_topic(te, tp, mt);
	else
		md_only_note(te, mt);
	if (is_new)
		model_order_note(te->md, tp, true, te->ev->seen);
}

/* The next topics, of `most` partitions or a little more. */
static void take_topics(const struct telling *te, struct metadata_answer *ma, uint32_t most)
{
	uint32_t done = 0;

	while (ma->n_taken < ma->md.n_topics && done < most) {
		const struct md_topic *mt = &ma->md.topics[ma->n_taken++];

		take_told(te, mt);
		done += 1 + mt->n_partitions;
	}
}

/* Topics that an answer about all of them did not name. Both lists are sorted; from the end, for topics may go. */
static void take_absences(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	bool fills = may_fill(&cl->topics_fact);
	uint32_t n = te->says->n_topics;

	for (size_t i = cl->n_topics; i-- > 0;) {
		int by = -1;

		while (n > 0 && (by = topic_name_cmp(te->says->topics[n - 1].name, cl->topics[i]->name)) > 0)
			n--;
		if (n > 0 && by == 0)
			continue;
		if (fills) {
			model_note_topic(te->md, TRANSITION_TOPIC_DELETED, cl->topics[i]);
			model_order_note(te->md, cl->topics[i], false, te->ev->seen);
			model_topic_remove(te->md, cl->topics[i]);
			continue;
		}
		miss_topic(te, cl->topics[i]);
		if (cl->topics[i]->md_visible)
			model_observe_report(te->md, te->ev, cl->topics[i]->name, KNOW_ABSENT);
	}
	/* Rule V8. */
	if (fills && !model_grace_is_holding(te->md))
		cl->topics_fact = model_fact(te->ev);
	cl->previous_round_trip = cl->metadata_fact.round_trip;
	cl->metadata_fact = model_fact(te->ev);
	cl->metadata_from = te->ev->id;
	te->md->bits |= cl->outdated_at.ms ? CHG_CLUSTER : 0;
	cl->outdated_at.ms = 0;
}

static bool is_same_info(const struct broker *br, const struct md_broker *mb)
{
	const struct endpoint *ep = br->info.endpoints;

	return br->up && br->reg.source == SOURCE_BROKERS && br->info.n_endpoints == 1 && ep->port == mb->port &&
		str_same(ep->host, mb->host) && str_same(br->info.rack, mb->rack);
}

void model_broker_set_address(struct broker *br, const struct md_broker *mb)
{
	if (br->has_info)
		broker_info_fini(&br->info);
	br->info = (struct broker_info){ .endpoints = mem_zalloc(sizeof(*br->info.endpoints)), .n_endpoints = 1, .jmx_port = -1 };
	br->info.endpoints[0] = (struct endpoint){
		.listener = mem_strdup(""), .protocol = mem_strdup(""), .host = mem_strdup(mb->host), .port = mb->port,
	};
	br->info.rack = mem_strdup_or_null(mb->rack);
	br->has_info = true;
}

/* True when it was not up before. */
static bool fill_broker(const struct telling *te, const struct md_broker *mb)
{
	struct broker *br = model_broker_need(te->md, mb->id);
	bool was_up = br->up;

	if (!is_same_info(br, mb))
		te->md->bits |= CHG_BROKERS;
	if (!was_up && te->md->cl.mode != MODE_ZOOKEEPER) {
		br->identity = (struct identity){ .serial = ++te->md->serial };
		br->since_exact = cluster_brokers_are_known(&te->md->cl) && dates_changes(te);
		br->since = br->since_exact ? te->ev->seen_wall : (wall_ms){ 0 };
	}
	model_note_broker(te->md, br, true);
	br->up = true;
	br->runs_unregistered = br->lacks_listener = false;
	br->reg = model_fact(te->ev);
	model_broker_set_address(br, mb);
	if (!was_up)
		model_history_broker(te->md, br);
	return !was_up;
}

/* A broker that a migration has restarted in KRaft mode is only in Metadata. */
static void note_listed_brokers(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	bool had_left = cluster_has_left_zookeeper(cl);

	ids_fini(&cl->listed_brokers);
	for (uint32_t i = 0; i < te->says->n_brokers; i++)
		ids_push(&cl->listed_brokers, te->says->brokers[i].id);
	if (cluster_has_left_zookeeper(cl) != had_left)
		te->md->bits |= CHG_CLUSTER;
}

/* Without ZooKeeper's list, who is up is what the brokers say. */
static void take_brokers(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	bool changed = cl->broker_ids_fact.know != KNOW_PRESENT;

	note_listed_brokers(te);
	if (!may_fill(&cl->broker_ids_fact))
		return;
	for (uint32_t i = 0; i < te->says->n_brokers; i++)
		if (te->says->brokers[i].id >= 0) /* Kafka has no other; -1 is BROKER_NONE */
			changed |= fill_broker(te, &te->says->brokers[i]);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker *br = cl->brokers[i];

		if (metadata_lists_broker(te->says, br->id) || !br->up || !may_fill(&br->reg))
			continue;
		changed = true;
		model_note_broker(te->md, br, false);
		br->up = false;
		br->reg = model_fact(te->ev);
		br->reg.know = KNOW_ABSENT;
		br->since = te->ev->seen_wall;
		br->since_exact = dates_changes(te);
	}
	if (cl->broker_ids_fact.know == KNOW_UNKNOWN)
		cl->broker_ids_since = te->ev->seen_wall;
	cl->broker_ids_fact = model_fact(te->ev);
	if (!changed)
		return;
	te->md->bits |= CHG_BROKERS;
	model_judge_led(te->md, BROKER_NONE, te->ev);
}

/*
 * Metadata omits a broker without kafops's listener, but not from the ISRs. After a broker's death,
 * a controller with ZooKeeper shrinks the ISRs in steps, and reports its replicas as offline.
 */
static bool works_unlisted(const struct telling *te, int32_t id)
{
	bool is_in_sync = false;

	for (uint32_t i = 0; i < te->says->n_partitions; i++) {
		const struct md_partition *mp = &te->says->partitions[i];
		bool has_other_leader = mp->leader >= 0 && mp->leader != id;

		if (te->md->cl.mode != MODE_KRAFT && ids_has(mp->offline, mp->n_offline, id))
			return false;
		/* With ZooKeeper, a dead leader can have this error too. */
		if (has_other_leader || (mp->error == ERROR_NO_LISTENER && te->md->cl.mode == MODE_KRAFT))
			is_in_sync |= ids_has(mp->isr, mp->n_isr, id);
	}
	return is_in_sync;
}

static void take_unlisted_brokers(const struct telling *te)
{
	const struct cluster *cl = &te->md->cl;

	if (cl->mode == MODE_ZOOKEEPER || kafka_keeps_dead_in_isr(cl))
		return;
	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker *br = cl->brokers[i];
		bool lacks_listener = !br->up && works_unlisted(te, br->id);

		if (lacks_listener != br->lacks_listener)
			te->md->bits |= CHG_BROKERS;
		br->lacks_listener = lacks_listener;
	}
}

/* What the named broker itself reports, apart from others that may not have heard of it. */
static void take_denial(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;

	if (cl->controller_fact.source != SOURCE_ZOOKEEPER || cl->controller_fact.know != KNOW_PRESENT || te->ev->id != cl->controller.broker)
		return;
	if (cl->controller.broker == te->says->controller) {
		te->md->bits |= cl->controller_denials > 0 ? CHG_METADATA : 0;
		cl->controller_denials = 0;
		return;
	}
	if (cl->controller_denials == 0)
		cl->controller_denied_since = te->ev->seen_wall;
	cl->controller_denials = one_more(cl->controller_denials);
	te->md->bits |= CHG_METADATA;
}

static void take_controller(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	int32_t says = te->says->controller;

	te->md->bits |= cl->metadata_controller != says ? CHG_METADATA : 0;
	cl->metadata_controller = says;
	if (may_fill(&cl->controller_fact)) {
		if (!cluster_controller_may_be_random(cl))
			model_note_controller(te->md, says, 0);
		if (cl->controller_fact.know == KNOW_UNKNOWN || cl->controller.broker != says)
			te->md->bits |= CHG_CLUSTER;
		cl->controller_fact = model_fact(te->ev);
		cl->controller_fact.know = says >= 0 ? KNOW_PRESENT : KNOW_ABSENT;
		cl->controller = (struct zk_controller){ .broker = says, .kraft_epoch = -1 };
		cl->zk.controller_since = (wall_ms){ 0 };
		cl->zk.controller_term.czxid = 0;
	}
	model_grace_controller(te->md);
	take_denial(te);
	if (cl->controller_fact.source != SOURCE_ZOOKEEPER || cl->controller_fact.know != KNOW_PRESENT || cl->controller.broker == says) {
		cl->controller_polls = 0;
		return;
	}
	cl->controller_polls = one_more(cl->controller_polls);
	te->md->bits |= CHG_METADATA;
}

/* True when the brokers are those of the cluster that ZooKeeper shows, as far as either says. */
static bool take_cluster_id(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	const char *says = te->says->cluster_id;

	if (says == NULL)
		return true;
	if (may_fill(&cl->cluster_id_fact) && (cl->mode == MODE_ZOOKEEPER || cl->cluster_id == NULL)) {
		char *copy = mem_strdup(says);

		te->md->bits |= str_same(cl->cluster_id, says) ? 0 : CHG_CLUSTER;
		cl->cluster_id_fact = model_fact(te->ev);
		model_text_take(&cl->cluster_id, &copy);
		cl->is_other_server |= kafka_keeps_dead_in_isr(cl);
	}
	if (cl->cluster_id != NULL && strcmp(cl->cluster_id, says) != 0) {
		char *copy = mem_strdup(says);

		if (cl->cluster_id_fact.source != SOURCE_BROKERS) /* else all facts are from the right brokers */
			model_forget_reported(te->md, te->ev);
		model_text_take(&cl->foreign_id, &copy);
		te->md->bits |= CHG_CLUSTER;
		return false;
	}
	te->md->bits |= cl->foreign_id != NULL ? CHG_CLUSTER : 0;
	mem_free(&cl->foreign_id);
	return true;
}

/* With a new list of brokers, the old leaders would look like offline partitions. */
static bool changes_brokers(const struct telling *te)
{
	const struct cluster *cl = &te->md->cl;

	if (cl->mode == MODE_ZOOKEEPER || cl->topics_fact.know != KNOW_PRESENT)
		return false;
	size_t n_listed = 0;

	for (uint32_t i = 0; i < te->says->n_brokers; i++) {
		if (te->says->brokers[i].id < 0)
			continue;
		if (cluster_broker_alive(cl, te->says->brokers[i].id) != KNOW_PRESENT)
			return true;
		n_listed++;
	}
	return n_listed != cluster_brokers_up(cl);
}

/* The session then requests all topics. */
static void note_outdated(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;

	if (cl->outdated_at.ms)
		return;
	cl->outdated_at.ms = te->ev->seen.ms - te->ev->round_trip;
	te->md->bits |= CHG_CLUSTER;
}

/* All but the topics. False: there is no more to take. */
static bool take_head(const struct telling *te)
{
	te->md->cl.brokers_seen = te->ev->seen;
	if (model_is_older_view(te->md, te->ev) || !take_cluster_id(te))
		return false;
	if (model_drops_older_cache(te->md, te->ev))
		return false;
	bool fits = te->ev->u.metadata->is_all || !changes_brokers(te);

	if (fits)
		take_brokers(te);
	else
		note_outdated(te);
	if (te->md->cl.mode != MODE_KRAFT) /* else Metadata names a random broker */
		take_controller(te);
	return fits;
}

/* The brokers and the controller arrive in a cache before the topics. */
static void take_partial(const struct telling *te)
{
	struct cluster *cl = &te->md->cl;
	char *why = mem_strdup("the broker has just started, and its metadata is incomplete");

	if (te->says->n_brokers > 0)
		(void)take_head(te);
	cl->metadata_fact = model_fact(te->ev);
	cl->metadata_fact.know = KNOW_UNREADABLE;
	model_text_take(&cl->metadata_why, &why);
}

/* Comparisons with ZooKeeper and deletions count answers. Otherwise an unchanged answer sets no bit. */
static bool counts_answers(const struct cluster *cl)
{
	return cl->mode == MODE_ZOOKEEPER || cl->n_histories > 0;
}

bool model_metadata_part(struct model *md, struct event *ev)
{
	struct metadata_answer *ma = ev->u.metadata;
	struct telling te = { md, ev, NULL };

	if (ev->know != KNOW_PRESENT) {
		md->cl.brokers_seen = ev->seen;
		md->cl.metadata_fact = model_fact(ev);
		model_text_take(&md->cl.metadata_why, &ev->why);
		return true;
	}
	te.says = &ma->md;
	if (!ma->is_begun)
		model_judge_cache(md, ev);
	if (md->cl.is_cache_partial) {
		take_partial(&te);
		return true;
	}
	uint32_t most = changes_brokers(&te) ? UINT32_MAX : MODEL_PART;

	if (!ma->is_begun && !take_head(&te))
		return true;
	ma->is_begun = true;
	take_topics(&te, ma, most);
	if (counts_answers(&md->cl) || md->cl.metadata_fact.know != KNOW_PRESENT)
		md->bits |= CHG_COUNTS;
	if (ma->n_taken < ma->md.n_topics)
		return false;
	md_only_prune(&te, ma->is_all);
	if (ma->is_all) {
		take_absences(&te);
		take_unlisted_brokers(&te);
	}
	model_brokers_prune(md);
	return true;
}

void model_metadata(struct model *md, struct event *ev)
{
	while (!model_metadata_part(md, ev))
		;
}

/* ---- the rest ----------------------------------------------------------------------------------- */

/* A broker that the others don't list has answered, and lists itself. The answers of listed brokers, which have a link, are only for a recording. */
void model_peer_metadata(struct model *md, struct event *ev)
{
	struct broker *br = model_broker_find(md, ev->id);

	if (ev->know != KNOW_PRESENT || br == NULL || br->up || br->runs_unregistered || br->link.state == LINK_UP)
		return;
	const struct metadata *own = &ev->u.metadata->md;

	for (uint32_t i = 0; i < own->n_brokers; i++) {
		if (own->brokers[i].id != br->id || !str_same(own->cluster_id, md->cl.cluster_id))
			continue;
		model_broker_set_address(br, &own->brokers[i]);
		br->runs_unregistered = true;
		md->bits |= CHG_BROKERS;
	}
}

static void note_lost_server(struct model *md, const struct link_info *link)
{
	for (size_t i = 0; i < md->cl.n_brokers; i++) {
		struct broker *br = md->cl.brokers[i];
		char address[sizeof(link->address)];

		if (!br->runs_unregistered || br->info.n_endpoints == 0)
			continue;
		servers_text(br->info.endpoints[0].host, br->info.endpoints[0].port, address, sizeof(address));
		br->runs_unregistered = !str_same(address, link->address);
		md->bits |= CHG_BROKERS;
	}
}

/* A bootstrap server that is closed after its use keeps its result. */
static void take_bootstrap_link(struct cluster *cl, const struct link_info *link)
{
	size_t at = 0;

	while (at < cl->bootstrap.n && !str_same(cl->bootstrap.v[at].address, link->address))
		at++;
	if (link->state == LINK_NONE || at == SERVERS_MAX)
		return;
	if (at == cl->bootstrap.n)
		cl->bootstrap.v = mem_realloc_array(cl->bootstrap.v, ++cl->bootstrap.n, sizeof(*link));
	cl->bootstrap.v[at] = *link;
}

static bool caps_min_isr(const struct model *md, int32_t broker)
{
	return kafka_caps_min_isr(&md->cl, broker) == KNOW_PRESENT;
}

static bool answers_again(const struct broker *br, const struct link_info *link)
{
	return cluster_broker_accepts(br) == KNOW_ABSENT && link->state == LINK_UP && !link->error[0];
}

void model_link(struct model *md, struct event *ev)
{
	bool was_capping = caps_min_isr(md, ev->id);
	struct broker *br;

	md->bits |= CHG_LINKS;
	if (ev->u.link->is_kraft && md->cl.mode == MODE_BROKERS)
		md->cl.mode = MODE_KRAFT;
	md->cl.is_other_server |= ev->u.link->is_other_server;
	if (ev->id == BROKER_NONE) {
		take_bootstrap_link(&md->cl, ev->u.link);
		if (ev->u.link->state != LINK_UP || ev->u.link->error[0])
			note_lost_server(md, ev->u.link);
		return;
	}
	br = model_broker_need(md, ev->id);
	if (md->cl.n_links_up == 1 && br->link.state == LINK_UP && ev->u.link->state != LINK_UP && cluster_was_read(&md->cl))
		model_suspect_start(md);
	md->cl.n_links_up -= br->link.state == LINK_UP;
	model_take_release(md, br, ev->u.link);
	/* The poll's answer also has the features that a handshake omits. */
	if (ev->features && !md->cl.kraft.advanced.ms)
		model_take_features(md, ev->features);
	if (md->cl.mode != MODE_ZOOKEEPER && br->up && answers_again(br, ev->u.link))
		md->cl.doubt_ended_at = ev->seen;
	br->link = *ev->u.link;
	if (br->disks != NULL && cluster_broker_accepts(br) == KNOW_ABSENT)
		br->disks->was_unreachable = true;
	md->cl.n_links_up += br->link.state == LINK_UP;
	if (br->leaders > 0 && caps_min_isr(md, ev->id) != was_capping)
		model_judge_led(md, br->id, ev);
}

bool model_polls_moves(const struct model *md)
{
	const struct cluster *cl = &md->cl;

	return cl->mode != MODE_ZOOKEEPER && cl->reassigning_asked.ms && !cl->reassigning_fact.is_forbidden;
}

void model_reassigning(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool was_known = cl->reassigning_fact.know == KNOW_PRESENT;
	/* Rule H11 of core/cluster/rules.md. */
	bool is_for_controller = ev->id == cl->controller.broker || cluster_may_be_migrating(cl);

	cl->brokers_seen = ev->seen;
	cl->reassigning_fact = model_fact(ev);
	model_set_stuck_list(md, is_for_controller && str_same(ev->why, CONTROLLER_HANGS_TEXT));
	model_text_take(&cl->reassigning_why, &ev->why);
	if (cl->reassigning_fact.is_forbidden)
		cl->moves_doubted_at.ms = 0;
	if (counts_answers(cl) || !was_known || ev->know != KNOW_PRESENT || cl->reassigning.n + ev->u.reassigning.n > 0)
		md->bits |= CHG_METADATA;
	if (ev->know == KNOW_UNREADABLE)
		return;
	reassigning_list_fini(&cl->reassigning);
	if (ev->know == KNOW_PRESENT) {
		cl->reassigning = ev->u.reassigning;
		cl->reassigning_asked = (mono_ms){ ev->seen.ms - cl->reassigning.round_trip };
		memset(&ev->u.reassigning, 0, sizeof(ev->u.reassigning));
		model_assign_listed(md, ev);
	}
	if (cl->mode != MODE_ZOOKEEPER && !was_known) {
		cl->structure_gen++;
		model_disks_reflag_all(md);
	}
}

void model_broker_settings(struct model *md, struct event *ev)
{
	struct broker *br = model_broker_need(md, ev->id);
	bool was_capping = caps_min_isr(md, ev->id);
	const char *min_isr;
	int64_t n = -1;

	md->cl.brokers_seen = ev->seen;
	br->settings_fact = model_fact(ev);
	if (md->cl.mode != MODE_ZOOKEEPER)
		model_reported_configs(md, br, ev);
	model_text_take(&br->settings_why, &ev->why);
	md->bits |= CHG_BROKERS | CHG_METADATA;
	if (ev->know != KNOW_PRESENT)
		return;
	model_note_protocol(md, br, &ev->u.config);
	kafka_config_fini(&br->settings);
	br->settings = ev->u.config;
	memset(&ev->u.config, 0, sizeof(ev->u.config));
	model_refuser_settings(md, br);
	min_isr = kafka_config_find(&br->settings, "min.insync.replicas");
	if (min_isr == NULL || !str_to_i64(min_isr, 1, INT32_MAX, &n))
		n = -1;
	if (br->min_isr == (int32_t)n && caps_min_isr(md, ev->id) == was_capping)
		return;
	br->min_isr = (int32_t)n;
	model_judge_led(md, br->id, ev);
}

void model_broker_description(struct model *md, struct event *ev)
{
	struct broker *br = model_broker_need(md, ev->id);

	br->description_fact = model_fact(ev);
	model_text_take(&br->description_why, &ev->why);
	broker_description_fini(&br->description);
	br->description = ev->u.description;
	ev->u.description = (struct broker_description){ 0 };
	md->bits |= CHG_METADATA;
}

void model_brokers_asked(struct model *md, struct event *ev)
{
	md->cl.asked_fact = model_fact(ev);
	model_text_take(&md->cl.asked_why, &ev->why);
	md->bits |= CHG_LINKS;
}

enum { ACL_DELETE = 1 << 6, ACL_ALTER = 1 << 7, ACL_DESCRIBE = 1 << 8, ACL_ALTER_CONFIGS = 1 << 11 };

/* A listed topic may be described, so without that bit the broker reports no operations at all. */
static enum know has_right(int32_t operations, int32_t wanted)
{
	if (!(operations & ACL_DESCRIBE))
		return KNOW_UNREADABLE;
	return operations & wanted ? KNOW_PRESENT : KNOW_ABSENT;
}

static enum know has_topic_right(const struct md_topic *reported, int32_t wanted)
{
	return reported->error == ERROR_TOPIC_FORBIDDEN ? KNOW_ABSENT : has_right(reported->operations, wanted);
}

void model_rights(struct model *md, struct event *ev)
{
	int32_t on_cluster = ev->know == KNOW_PRESENT ? ev->u.metadata->md.operations : 0;

	md->cl.rights_seen = model_fact(ev).seen;
	md->cl.may_alter = (uint8_t)has_right(on_cluster, ACL_ALTER);
	md->cl.may_configure = (uint8_t)has_right(on_cluster, ACL_ALTER_CONFIGS);
	for (uint32_t i = 0; ev->know == KNOW_PRESENT && i < ev->u.metadata->md.n_topics; i++) {
		const struct md_topic *reported = &ev->u.metadata->md.topics[i];
		struct topic *tp = map_find(md->cl.topic_by_name, reported->name);
		enum know right = has_topic_right(reported, ACL_DELETE);

		if (tp == NULL)
			continue;
		tp->may_configure = (uint8_t)has_topic_right(reported, ACL_ALTER_CONFIGS);
		if (tp->may_delete == right)
			continue;
		tp->may_delete = (uint8_t)right;
		model_topic_mark(md, tp);
	}
}
