/* SPDX-License-Identifier: Apache-2.0 */
/* The model's topics, partitions, topic configs and deletion markers. */
#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "model_priv.h"

/* ---- life of topics ----------------------------------------------------------------- */

void waiting_config_free(void *p)
{
	struct waiting_config *wc = p;

	kafka_config_fini(&wc->config);
	mem_free(&wc->why);
	mem_free(&wc);
}

static void wait_config(struct model *md, const char *name, struct waiting_config *wc)
{
	struct waiting_config *old = map_set(md->waiting, name, wc);

	if (old != NULL)
		waiting_config_free(old);
}

/* The override of min.insync.replicas; Kafka refuses values that are no numbers, so one here is nobody's. */
void model_topic_set_min_isr(struct topic *tp)
{
	const char *v = kafka_config_find(&tp->config, "min.insync.replicas");
	int64_t n;

	tp->min_isr = v != NULL && str_to_i64(v, 1, INT32_MAX, &n) ? (int32_t)n : -1;
}

static void topic_take_config(struct topic *tp, struct waiting_config *wc)
{
	kafka_config_fini(&tp->config);
	tp->config = wc->config;
	tp->config_fact = wc->fact;
	model_text_take(&tp->config_why, &wc->why);
	tp->config_changed = wc->changed;
	tp->last_change = wall_latest(tp->last_change, wc->changed);
	memset(&wc->config, 0, sizeof(wc->config));
	waiting_config_free(wc);
	model_topic_set_min_isr(tp);
}

/* The list of configs doesn't name it. */
static void topic_has_no_config(struct model *md, struct topic *tp)
{
	tp->config_fact = md->cl.zk.config_topics_fact;
	tp->config_fact.know = KNOW_ABSENT;
}

static struct topic *topic_new(struct model *md, const char *name, enum transition_kind how)
{
	struct topic *tp = mem_zalloc(sizeof(*tp));
	struct waiting_config *wc = map_remove(md->waiting, name);

	tp->name = mem_strdup(name);
	tp->internal = topic_is_internal(name);
	tp->deleting = strset_has(&md->cl.zk.markers, name);
	tp->rf = -1;
	tp->min_isr = -1;
	if (wc != NULL)
		topic_take_config(tp, wc);
	else if (md->cl.zk.config_topics_fact.know == KNOW_ABSENT ||
		 (md->cl.zk.config_topics_fact.know == KNOW_PRESENT && !strset_has(&md->configs, name)))
		topic_has_no_config(md, tp);
	map_set(md->cl.topic_by_name, name, tp);
	model_note_topic(md, how, tp);
	model_disks_size_topic(md, tp);
	model_disks_reflag(md, name);
	md->cl.topics_gen++;
	md->cl.structure_gen++;
	md->bits |= CHG_TOPICS;
	model_topic_mark(md, tp);
	return tp;
}

struct partition *model_partition_find(struct topic *tp, int32_t id)
{
	const struct partition *pt = topic_partition_find(tp, id);

	return pt != NULL ? &tp->parts[pt - tp->parts] : NULL;
}

static void partition_fini(struct partition *pt)
{
	mem_free(&pt->ids);
	mem_free(&pt->isr);
	mem_free(&pt->why);
	model_reported_free(&pt->reported);
	eligible_free(&pt->eligible);
}

static void free_partitions(struct topic *tp)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		partition_fini(&tp->parts[i]);
	mem_free(&tp->parts);
	tp->n_parts = 0;
}

/* The topic's config node may outlive it, and serve the next of its name. */
static void keep_config(struct model *md, struct topic *tp)
{
	struct waiting_config *wc;

	if (tp->config_fact.know != KNOW_PRESENT || tp->config_fact.source == SOURCE_BROKERS)
		return;
	wc = mem_zalloc(sizeof(*wc));
	wc->config = tp->config;
	wc->fact = tp->config_fact;
	wc->changed = tp->config_changed;
	memset(&tp->config, 0, sizeof(tp->config));
	wait_config(md, tp->name, wc);
}

static void topic_drop(struct model *md, struct topic *tp)
{
	model_tally_topic(md, tp, -1);
	md->cl.n_topics_read -= tp->node.know == KNOW_PRESENT;
	md->cl.n_sized -= tp->n_sized;
	md->cl.n_configs_refused -= model_config_is_refused(tp);
	model_topic_unmark(md, tp);
	keep_config(md, tp);
	map_remove(md->cl.topic_by_name, tp->name);
	free_partitions(tp);
	kafka_config_fini(&tp->config);
	mem_free(&tp->config_why);
	mem_free(&tp->topic_id);
	mem_free(&tp->former_id);
	mem_free(&tp->marks);
	mem_free(&tp->why);
	mem_free(&tp->stops_controllers);
	model_disks_reflag(md, tp->name);
	model_history_topic(md, tp->name);
	mem_free(&tp->name);
	mem_free(&tp);
	md->cl.topics_gen++;
	md->cl.structure_gen++;
	md->bits |= CHG_TOPICS;
}

void model_topics_clear(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_topics; i++) {
		free_partitions(md->cl.topics[i]); /* the model ends, so their counts don't matter */
		topic_drop(md, md->cl.topics[i]);
	}
	md->cl.n_topics = 0;
}

struct topic *model_topic_add(struct model *md, const char *name, enum transition_kind how)
{
	struct cluster *cl = &md->cl;
	size_t at = cluster_topic_place(cl, name, NULL);
	struct topic *tp = topic_new(md, name, how);

	array_insert(cl->topics, cl->n_topics, at);
	cl->topics[at] = tp;
	return tp;
}

void model_topic_remove(struct model *md, struct topic *tp)
{
	struct cluster *cl = &md->cl;
	size_t at = cluster_topic_place(cl, tp->name, NULL);

	assert(cl->topics[at] == tp);
	array_remove(cl->topics, cl->n_topics, at);
	topic_drop(md, tp);
	model_brokers_prune(md);
}

/* The list was read over this connection. */
static bool topics_are_watched(const struct cluster *cl)
{
	return cl->topics_fact.source == SOURCE_ZOOKEEPER && cl->topics_fact.know == KNOW_PRESENT && cl->topics_fact.epoch == cl->zk.epoch;
}

static void topic_vanish(struct model *md, struct topic *tp, bool was_read)
{
	model_note_topic(md, TRANSITION_TOPIC_DELETED, tp);
	if (was_read)
		model_history_vanished(md, tp);
	topic_drop(md, tp);
}

/* Merges the sorted list with the sorted topics: drops, keeps, adds. */
static void topics_merge(struct model *md, const struct strset *l, bool was_read)
{
	struct cluster *cl = &md->cl;
	struct topic **old = cl->topics, **fresh = NULL;
	size_t n_old = cl->n_topics, i = 0, n = 0;

	if (l->n > 0)
		fresh = mem_array(l->n, sizeof(struct topic *));
	for (size_t j = 0; j < l->n; j++) {
		while (i < n_old && topic_name_cmp(old[i]->name, l->v[j]) < 0)
			topic_vanish(md, old[i++], was_read);
		if (i < n_old && strcmp(old[i]->name, l->v[j]) == 0)
			fresh[n++] = old[i++];
		else
			fresh[n++] = topic_new(md, l->v[j], TRANSITION_TOPIC_CREATED);
	}
	while (i < n_old)
		topic_vanish(md, old[i++], was_read);
	mem_free(&cl->topics);
	cl->topics = fresh;
	cl->n_topics = n;
	model_brokers_prune(md);
}

/* Known now and not before, or the other way round, or by another source. */
static bool is_other_word(const struct fact *was, const struct event *ev)
{
	return was->know != ev->know || was->source != ev->source;
}

void model_topics_list(struct model *md, struct event *ev)
{
	bool is_other = is_other_word(&md->cl.topics_fact, ev), was_read = topics_are_watched(&md->cl);

	model_take_fact(ev, &md->cl.topics_fact, &md->cl.topics_why);
	md->bits |= CHG_TOPICS | CHG_COUNTS;
	if (ev->know == KNOW_PRESENT)
		topics_merge(md, &ev->u.list, was_read && ev->source == SOURCE_ZOOKEEPER);
	else if (ev->know == KNOW_ABSENT)
		topics_merge(md, &(struct strset){ NULL, 0 }, false);
	if (is_other) {
		model_disks_reflag_all(md);
		model_history_topics(md);
	}
}

/* ---- topic node --------------------------------------------------------------------- */

static void partition_assign(struct partition *pt, const struct assignment *as)
{
	int32_t *old = pt->ids;
	size_t n;

	pt->n_replicas = model_bounded(as->replicas.n);
	pt->n_adding = model_bounded(as->adding.n);
	pt->n_removing = model_bounded(as->removing.n);
	n = (size_t)pt->n_replicas + pt->n_adding + pt->n_removing;
	pt->ids = mem_alloc((n ? n : 1) * sizeof(int32_t));
	if (pt->n_replicas)
		memcpy(pt->ids, as->replicas.v, pt->n_replicas * sizeof(int32_t));
	if (pt->n_adding)
		memcpy(pt->ids + pt->n_replicas, as->adding.v, pt->n_adding * sizeof(int32_t));
	if (pt->n_removing)
		memcpy(pt->ids + pt->n_replicas + pt->n_adding, as->removing.v, pt->n_removing * sizeof(int32_t));
	mem_free(&old);
}

/* The partitions of the payload, with the states already known of those that stay. Nothing is in the counts. */
static void topic_merge_parts(struct model *md, struct topic *tp, const struct assignment *list, size_t n)
{
	struct partition *fresh = NULL;
	size_t i = 0;

	if (n > 0)
		fresh = mem_array(n, sizeof(*fresh));
	for (size_t j = 0; j < n; j++) {
		struct partition *pt = &fresh[j];

		while (i < tp->n_parts && tp->parts[i].id < list[j].partition)
			partition_fini(&tp->parts[i++]);
		if (i < tp->n_parts && tp->parts[i].id == list[j].partition) {
			*pt = tp->parts[i++];
		} else {
			pt->id = list[j].partition;
			pt->leader = BROKER_NONE;
			pt->leader_epoch = pt->controller_epoch = -1;
		}
		if (pt->state.know == KNOW_UNKNOWN)
			model_grace_new_partition(md, tp, pt);
		model_note_assignment(md, tp, pt, &list[j]);
		partition_assign(pt, &list[j]);
		model_grace_assignment(md, tp, pt);
	}
	while (i < tp->n_parts)
		partition_fini(&tp->parts[i++]);
	mem_free(&tp->parts);
	tp->parts = fresh;
	tp->n_parts = n;
}

static void topic_summarise(struct topic *tp)
{
	tp->rf = tp->n_parts > 0 ? partition_rf(&tp->parts[0]) : -1;
	tp->mixed_replication = false;
	for (size_t i = 1; i < tp->n_parts; i++)
		tp->mixed_replication |= partition_rf(&tp->parts[i]) != tp->rf;
}

static void topic_take_stat(struct model *md, struct topic *tp, const struct event *ev)
{
	struct identity now = { .czxid = ev->stat.czxid };

	/* Another node under the same name: nothing known of the partitions holds any more. */
	if (topic_replaces(tp, &now)) {
		model_note_topic(md, TRANSITION_TOPIC_RECREATED, tp);
		free_partitions(tp);
	}
	if (tp->topic_id != NULL && strlen(tp->topic_id) == TOPIC_ID_LENGTH)
		memcpy(now.topic_id, tp->topic_id, TOPIC_ID_LENGTH);
	tp->identity = now;
	tp->created = ev->stat.ctime;
	tp->changed = ev->stat.mtime;
	tp->last_change = wall_latest(tp->last_change, ev->stat.mtime);
}

void model_topic_assign(struct model *md, struct topic *tp, const struct assignment *list, size_t n, const struct event *ev)
{
	struct turn tu = model_turn(ev, ev->source == SOURCE_ZOOKEEPER && tp->node.epoch == ev->epoch && tp->node.know == KNOW_PRESENT);

	model_tally_topic(md, tp, -1);
	if (ev->source == SOURCE_ZOOKEEPER)
		topic_take_stat(md, tp, ev);
	topic_merge_parts(md, tp, list, n);
	topic_summarise(tp);
	for (size_t i = 0; i < tp->n_parts; i++)
		model_judge(md, tp, &tp->parts[i], &tu);
	model_tally_topic(md, tp, 1);
	model_brokers_prune(md);
}

/* A new controller gives each topic without an id a new one. That is harmless only if no topic had an id before. */
static bool is_id_made_up(const struct model *md, const struct topic *tp, const struct event *ev)
{
	int64_t elected = md->cl.zk.controller_since.ms;

	return md->first_topic_id.ms != 0 && md->first_topic_id.ms < elected && tp->changed.ms < elected && ev->stat.mtime.ms >= elected;
}

static void topic_note_id(struct model *md, struct topic *tp, const struct event *ev)
{
	const char *id = ev->u.topic.topic_id;

	if (id != NULL && (md->first_topic_id.ms == 0 || ev->stat.mtime.ms < md->first_topic_id.ms))
		md->first_topic_id = ev->stat.mtime;
	if (tp->identity.czxid == 0 || ev->stat.czxid != tp->identity.czxid || (id != NULL && str_same(id, tp->former_id))) {
		mem_free(&tp->former_id);
		return;
	}
	if (str_same(id, tp->topic_id))
		return;
	if (tp->former_id == NULL && id != NULL && tp->topic_id != NULL && topic_count(&tp->counts, PT_UNDER) > 0)
		return; /* probably an operator repairs a fault from before kafops started */
	tp->id_changed = ev->stat.mtime;
	if (tp->former_id == NULL && (tp->topic_id != NULL || is_id_made_up(md, tp, ev)))
		tp->former_id = mem_strdup(tp->topic_id != NULL ? tp->topic_id : "");
	else if (str_same(tp->former_id, ""))
		mem_free(&tp->former_id); /* an operator has written the replicas' id */
}

static void topic_take_node(struct model *md, struct topic *tp, struct event *ev)
{
	topic_note_id(md, tp, ev);
	tp->json_version = ev->u.topic.json_version;
	tp->quoted_ids = ev->u.topic.quoted_ids;
	tp->negative_partition = ev->u.topic.negative_partition;
	model_text_take(&tp->topic_id, &ev->u.topic.topic_id);
	model_topic_assign(md, tp, ev->u.topic.parts, ev->u.topic.n_parts, ev);
}

void model_topic_node(struct model *md, struct event *ev)
{
	struct topic *tp = map_find(md->cl.topic_by_name, ev->name);
	size_t n_moving = 0;
	int64_t was = 0;
	bool is_same;

	if (ev->know == KNOW_ABSENT) {
		if (tp == NULL)
			return;
		model_note_topic(md, TRANSITION_TOPIC_DELETED, tp);
		if (topics_are_watched(&md->cl))
			model_history_vanished(md, tp);
		model_topic_remove(md, tp);
		return;
	}
	if (tp == NULL)
		tp = model_topic_add(md, ev->name, TRANSITION_TOPIC_CREATED);
	if (tp->node.know == KNOW_PRESENT && tp->node.source == SOURCE_ZOOKEEPER) {
		n_moving = topic_count(&tp->counts, PT_MOVING);
		was = tp->identity.czxid;
	}
	is_same = tp->node.know == KNOW_PRESENT && tp->identity.czxid == ev->stat.czxid && tp->changed.ms == ev->stat.mtime.ms;
	if (ev->know == KNOW_PRESENT)
		topic_take_node(md, tp, ev);
	md->cl.n_topics_read -= tp->node.know == KNOW_PRESENT;
	tp->node = model_fact(ev);
	md->cl.n_topics_read += tp->node.know == KNOW_PRESENT;
	if (!is_same)
		model_disks_reflag(md, tp->name);
	md->bits |= CHG_COUNTS;
	mem_free(&tp->stops_controllers);
	if (ev->stops_controllers) {
		tp->stops_controllers = mem_strdup(ev->why);
		tp->quoted_ids = false; /* of the data before */
	}
	model_text_take(&tp->why, &ev->why);
	model_topic_mark(md, tp);
	model_history_topic(md, tp->name);
	if (ev->know == KNOW_PRESENT && was == tp->identity.czxid && topic_count(&tp->counts, PT_MOVING) < n_moving)
		model_history_reassigned(md, tp, ev->stat.mtime.ms != 0 ? ev->stat.mtime : ev->seen_wall);
}

/* ---- partition state ------------------------------------------------------------------ */

static void partition_take_state(struct partition *pt, struct event *ev)
{
	const struct zk_state *zs = &ev->u.state;

	if (ev->know == KNOW_PRESENT) {
		pt->leader = zs->leader;
		pt->leader_epoch = zs->leader_epoch;
		pt->controller_epoch = zs->controller_epoch;
		pt->recovering = zs->recovering;
		model_ids_set(&pt->isr, &pt->n_isr, zs->isr.v, zs->isr.n);
		pt->changed = ev->stat.mtime;
	} else if (ev->know == KNOW_ABSENT) { /* never elected */
		pt->leader = BROKER_NONE;
		pt->leader_epoch = pt->controller_epoch = -1;
		pt->recovering = false;
		model_ids_set(&pt->isr, &pt->n_isr, NULL, 0);
		pt->changed = (wall_ms){ 0 };
	}
	model_take_fact(ev, &pt->state, &pt->why);
	pt->stops_controllers = ev->stops_controllers;
}

/* The state told in an earlier epoch isn't the one before this: it was written while nobody looked, perhaps more than once. */
static bool was_written_unseen(const struct partition *pt, const struct event *ev)
{
	if (pt->state.epoch == ev->epoch)
		return false;
	return pt->state.know != ev->know || (ev->know == KNOW_PRESENT &&
		(pt->changed.ms != ev->stat.mtime.ms || pt->leader_epoch != ev->u.state.leader_epoch));
}

void model_state(struct model *md, struct event *ev)
{
	struct topic *tp = map_find(md->cl.topic_by_name, ev->name);
	struct partition *pt = model_partition_find(tp, ev->id), was;
	struct turn tu;

	if (pt == NULL)
		return;
	was = *pt;
	tu = model_turn(ev, pt->state.epoch == ev->epoch);
	model_tally(md, tp, pt, -1);
	if (was_written_unseen(pt, ev)) /* and may have been well in between */
		pt->offline_since = pt->under_since = pt->under_min_since = (struct since){ { 0 }, false };
	if (ev->know == KNOW_PRESENT)
		model_note_state(md, tp, pt, (struct new_state){ ev->u.state.leader, ev->u.state.leader_epoch, ev->u.state.isr.v, ev->u.state.isr.n,
			ev->stat.version == (int64_t)pt->state_version + 1, ev->u.state.recovering });
	pt->state_version = ev->stat.version;
	if (ev->stat.mzxid > tp->states_zxid)
		tp->states_zxid = ev->stat.mzxid;
	partition_take_state(pt, ev);
	if (pt->controller_epoch > tp->states_epoch)
		tp->states_epoch = pt->controller_epoch;
	model_reported_meets_state(pt);
	model_grace_state(md, tp, pt);
	model_judge(md, tp, pt, &tu);
	model_tally(md, tp, pt, 1);
	tp->last_change = wall_latest(tp->last_change, pt->changed);
	model_topic_mark(md, tp);
	model_observe_state(md, tp, &was, pt);
}

/* ---- config ------------------------------------------------------------------------------ */

/* The overrides had been read before in this epoch. */
static bool config_is_sure(const struct topic *tp, const struct event *ev)
{
	return tp->config_fact.epoch == ev->epoch && fact_is_known(&tp->config_fact);
}

void model_topic_config(struct model *md, struct event *ev)
{
	struct topic *tp = map_find(md->cl.topic_by_name, ev->name);
	struct waiting_config *wc = mem_zalloc(sizeof(*wc));
	struct turn tu;

	model_take_fact(ev, &wc->fact, &wc->why);
	wc->changed = ev->stat.mtime;
	if (ev->know != KNOW_ABSENT) { /* of an unreadable one: which setting is to blame */
		wc->config = ev->u.config;
		memset(&ev->u.config, 0, sizeof(ev->u.config));
	}
	if (tp == NULL) {
		wait_config(md, ev->name, wc);
		return;
	}
	tu = model_turn(ev, config_is_sure(tp, ev));
	if (fact_is_known(&tp->config_fact) && ev->know != KNOW_UNREADABLE)
		model_note_config(md, tp->name, BROKER_NONE, &tp->config, &wc->config);
	topic_take_config(tp, wc);
	model_judge_topic(md, tp, &tu);
}

static void topic_drop_config(struct model *md, struct topic *tp, const struct event *ev)
{
	bool had = tp->config_fact.know != KNOW_ABSENT;
	/* The list is another node: only its being noticed has a time. */
	struct turn tu = { config_is_sure(tp, ev), ev->seen_wall, ev->seen_wall };

	topic_has_no_config(md, tp);
	if (!had)
		return;
	model_note_config(md, tp->name, BROKER_NONE, &tp->config, NULL);
	kafka_config_fini(&tp->config);
	mem_free(&tp->config_why);
	tp->config_changed = (wall_ms){ 0 };
	model_topic_set_min_isr(tp);
	model_judge_topic(md, tp, &tu);
}

/* Empty if the node is absent. */
static struct strset take_list(struct event *ev)
{
	struct strset list = ev->u.list;

	ev->u.list = (struct strset){ 0 };
	return list;
}

void model_topic_configs_list(struct model *md, struct event *ev)
{
	struct map_iter it = map_iter(md->waiting);
	const char *name;

	model_take_fact(ev, &md->cl.zk.config_topics_fact, &md->cl.zk.config_topics_why);
	md->bits |= CHG_CLUSTER;
	if (ev->know == KNOW_UNREADABLE)
		return;
	strset_fini(&md->configs);
	md->configs = take_list(ev);
	for (size_t i = 0; i < md->cl.n_topics; i++)
		if (!strset_has(&md->configs, md->cl.topics[i]->name))
			topic_drop_config(md, md->cl.topics[i], ev);
	while (map_next(&it, &name, NULL))
		if (!strset_has(&md->configs, name))
			waiting_config_free(map_remove(md->waiting, name));
}

/* ---- deletion markers ------------------------------------------------------------------------ */

static void set_deleting(struct model *md, const char *name, bool deleting, const struct event *ev)
{
	struct topic *tp = map_find(md->cl.topic_by_name, name);

	if (tp != NULL) {
		model_note_number(md, (struct transition){ TRANSITION_DELETION, .topic = name }, tp->deleting, deleting);
		tp->deleting = deleting;
	}
	model_disks_reflag(md, name);
	if (tp == NULL)
		return;
	/* Nothing turns by it: what is no longer excused was so before. */
	model_judge_topic(md, tp, &(struct turn){ false, ev->seen_wall, ev->seen_wall });
}

static void take_markers(struct model *md, struct event *ev, bool was_read)
{
	struct strset old = md->cl.zk.markers;

	md->cl.zk.markers = take_list(ev);
	for (size_t i = 0; i < old.n; i++)
		if (!strset_has(&md->cl.zk.markers, old.v[i]))
			set_deleting(md, old.v[i], false, ev);
	for (size_t i = 0; i < md->cl.zk.markers.n; i++)
		if (!strset_has(&old, md->cl.zk.markers.v[i]))
			set_deleting(md, md->cl.zk.markers.v[i], true, ev);
	model_history_markers(md, &old, was_read);
	strset_fini(&old);
}

void model_markers(struct model *md, struct event *ev)
{
	bool is_other = is_other_word(&md->cl.zk.markers_fact, ev);
	bool was_read = fact_is_known(&md->cl.zk.markers_fact);

	model_take_fact(ev, &md->cl.zk.markers_fact, &md->cl.zk.markers_why);
	md->bits |= CHG_DELETIONS;
	if (ev->know != KNOW_UNREADABLE)
		take_markers(md, ev, was_read);
	if (is_other)
		model_disks_reflag_all(md);
}
