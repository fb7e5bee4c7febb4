/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The model: one event at a time, total. This file has the connection, the
 * cluster's own facts and the brokers; model_topics.c has topics and partitions,
 * model_verdicts.c what is wrong with them.
 */
#include "core/model/model.h"

#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/rounds/store.h"
#include "model_priv.h"

struct fact model_fact(const struct event *ev)
{
	return (struct fact){ .know = ev->know, .source = ev->source, .is_forbidden = ev->is_forbidden,
		.round_trip = ev->round_trip, .epoch = ev->epoch, .seen = ev->seen };
}

void model_text_take(char **dst, char **src)
{
	mem_free(dst);
	*dst = *src;
	*src = NULL;
}

void model_take_fact(struct event *ev, struct fact *fact, char **why)
{
	*fact = model_fact(ev);
	model_text_take(why, &ev->why);
}

uint16_t model_bounded(uint32_t n)
{
	return n > REPLICAS_MAX ? REPLICAS_MAX : (uint16_t)n;
}

void model_ids_set(int32_t **dst, uint16_t *n_dst, const int32_t *v, uint32_t n)
{
	if (*n_dst != model_bounded(n)) {
		mem_free(dst);
		*n_dst = model_bounded(n);
		if (*n_dst > 0)
			*dst = mem_array(*n_dst, sizeof(**dst));
	}
	if (*n_dst > 0)
		memcpy(*dst, v, *n_dst * sizeof(*v));
}

/* ---- brokers ---------------------------------------------------------------- */

struct broker *model_broker_find(struct model *md, int32_t id)
{
	size_t at = cluster_broker_place(&md->cl, id);

	return at < md->cl.n_brokers && md->cl.brokers[at]->id == id ? md->cl.brokers[at] : NULL;
}

struct broker *model_broker_need(struct model *md, int32_t id)
{
	struct cluster *cl = &md->cl;
	size_t at = cluster_broker_place(cl, id);
	struct broker *br;

	if (at < cl->n_brokers && cl->brokers[at]->id == id)
		return cl->brokers[at];
	array_insert(cl->brokers, cl->n_brokers, at);
	br = mem_zalloc(sizeof(*br));
	br->id = id;
	br->min_isr = -1;
	br->link.latency = -1;
	br->config_fact.know = cl->zk.config_brokers_fact.know == KNOW_PRESENT ? KNOW_ABSENT : KNOW_UNKNOWN;
	cl->brokers[at] = br;
	cl->structure_gen++;
	model_broker_config_meet(md, br);
	md->bits |= CHG_BROKERS;
	return br;
}

static void broker_free(struct model *md, struct broker *br)
{
	model_disks_forget(md, br);
	md->cl.n_links_up -= br->link.state == LINK_UP;
	kafka_config_fini(&br->settings);
	mem_free(&br->settings_why);
	broker_description_fini(&br->description);
	mem_free(&br->description_why);
	broker_info_fini(&br->info);
	kafka_config_fini(&br->config);
	mem_free(&br->config_why);
	mem_free(&br->why);
	mem_free(&br);
}

void model_brokers_prune(struct model *md)
{
	struct cluster *cl = &md->cl;
	size_t keep = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker *br = cl->brokers[i];

		if (br->up || br->has_info || br->since.ms != 0 || br->replicas > 0 || br->leaders > 0)
			cl->brokers[keep++] = br;
		else {
			model_broker_config_leave(md, br);
			broker_free(md, br);
		}
	}
	if (keep != cl->n_brokers)
		md->bits |= CHG_BROKERS;
	cl->n_brokers = keep;
}

/* Returns true when up or down changed. */
static bool broker_set_up(struct model *md, struct broker *br, bool up, const struct event *ev)
{
	bool was_sure = br->reg.epoch == ev->epoch;

	if (up == br->up) {
		/* Said again in this epoch, so what stands is not old. */
		br->reg.epoch = ev->epoch;
		br->reg.seen = ev->seen;
		if (!up)
			br->reg.know = KNOW_ABSENT;
		return false;
	}
	model_note_broker(md, br, up);
	br->up = up;
	br->reg = model_fact(ev);
	br->reg.know = up ? KNOW_UNKNOWN : KNOW_ABSENT;
	mem_free(&br->why);
	br->since = up ? (wall_ms){ 0 } : ev->seen_wall;
	br->since_exact = !up && was_sure;
	return true;
}

struct ids model_listed_brokers(const struct event *ev)
{
	struct ids ids = { 0 };

	for (size_t i = 0; ev->know == KNOW_PRESENT && i < ev->u.list.n; i++) {
		int32_t id = str_number(ev->u.list.v[i], SIZE_MAX);

		if (id >= 0)
			ids_push(&ids, id);
	}
	ids_sort(&ids);
	return ids;
}

static void on_broker_ids(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool first = cl->broker_ids_fact.know != ev->know;
	bool changed = false, is_lost = false;
	struct ids ids;

	if (!cluster_brokers_are_known(cl) || cl->broker_ids_fact.epoch != ev->epoch)
		cl->broker_ids_since = ev->seen_wall;
	model_take_fact(ev, &cl->broker_ids_fact, &cl->broker_ids_why);
	cl->zk.brokers_zxid = ev->stat.pzxid;
	md->bits |= CHG_BROKERS;
	if (ev->know == KNOW_UNREADABLE) {
		model_judge_led(md, BROKER_NONE, ev);
		return;
	}
	ids = model_listed_brokers(ev);
	for (size_t i = 0; i < ids.n; i++)
		model_broker_need(md, ids.v[i]);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker *br = cl->brokers[i];
		bool up = ids.n > 0 && bsearch(&br->id, ids.v, ids.n, sizeof(*ids.v), ids_cmp) != NULL;

		is_lost |= br->up && !up;
		changed |= broker_set_up(md, br, up, ev);
	}
	ids_fini(&ids);
	if (is_lost)
		model_attempts_lost(md);
	if (changed || first)
		model_judge_led(md, BROKER_NONE, ev);
}

static void on_broker(struct model *md, struct event *ev)
{
	struct broker *br = ev->know == KNOW_ABSENT ? model_broker_find(md, ev->id) : model_broker_need(md, ev->id);
	enum know was;

	/* The new list of brokers is still to come. */
	if (ev->know == KNOW_ABSENT && cluster_broker_alive(&md->cl, ev->id) == KNOW_PRESENT)
		md->cl.zk.brokers_zxid = 0;
	if (br == NULL)
		return;
	was = cluster_broker_alive(&md->cl, ev->id);
	broker_set_up(md, br, ev->know != KNOW_ABSENT, ev);
	br->reg = model_fact(ev);
	md->bits |= CHG_BROKERS;
	if (ev->know != KNOW_ABSENT) {
		model_text_take(&br->why, &ev->why);
		if (ev->stat.ctime.ms != 0) {
			br->since = ev->stat.ctime;
			br->since_exact = true;
			br->identity.czxid = ev->stat.czxid;
		}
	}
	if (ev->know == KNOW_PRESENT) {
		broker_info_fini(&br->info);
		br->info = ev->u.broker;
		br->has_info = true;
		memset(&ev->u.broker, 0, sizeof(ev->u.broker));
	}
	if (cluster_broker_alive(&md->cl, ev->id) != was)
		model_judge_led(md, BROKER_NONE, ev);
	model_history_broker(md, br);
}

/* ---- connection and the cluster's own facts ------------------------------------ */

static void on_conn(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;

	if (ev->u.conn->state != CONN_UP)
		cl->zk.loaded = false;
	cl->zk.conn = *ev->u.conn;
	cl->zk.conn_seen = ev->seen;
	md->bits |= CHG_CONN;
}

static void on_loaded(struct model *md, struct event *ev)
{
	md->cl.zk.loaded = true;
	md->cl.zk.loaded_once = true;
	md->bits |= CHG_CONN | CHG_PROGRESS | CHG_TOPIC;
}

/* The common part of a single fact; true when there is a payload to take. */
static bool take_fact(struct model *md, struct event *ev, struct fact *fact, char **why)
{
	model_take_fact(ev, fact, why);
	md->bits |= CHG_CLUSTER;
	return ev->know == KNOW_PRESENT;
}

static void on_controller(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;

	model_note_controller(md, ev->know == KNOW_PRESENT ? ev->u.controller.broker : BROKER_NONE, ev->stat.czxid);
	if (!take_fact(md, ev, &cl->controller_fact, &cl->controller_why))
		return;
	if (cl->controller.broker != ev->u.controller.broker || cl->zk.controller_term.czxid != ev->stat.czxid)
		cl->controller_denials = 0;
	cl->controller = ev->u.controller;
	cl->zk.controller_persistent = ev->stat.ephemeral_owner == 0;
	cl->zk.controller_since = ev->stat.ctime;
	cl->zk.controller_term.czxid = ev->stat.czxid;
	model_history_controller(md);
}

void model_broker_forget_info(struct broker *br)
{
	broker_info_fini(&br->info);
	br->has_info = br->up = false;
	br->since = (wall_ms){ 0 };
}

/* Brokers that are not registered here belong to the cluster read before. */
static void forget_brokers_down(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_brokers; i++) {
		struct broker *br = md->cl.brokers[i];

		if (br->up && br->reg.epoch == md->cl.zk.epoch)
			continue;
		model_broker_forget_info(br);
	}
	model_brokers_prune(md);
	md->bits |= CHG_BROKERS;
}

/* Servers of two ensembles in one connect string, or a chroot made anew by another cluster. */
static void on_cluster_id(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool brokers_said = cl->cluster_id_fact.source == SOURCE_BROKERS;

	if (!take_fact(md, ev, &cl->cluster_id_fact, &cl->cluster_id_why))
		return;
	if (cl->cluster_id && brokers_said && strcmp(cl->cluster_id, ev->u.text) != 0) {
		model_forget_reported(md, ev);
		model_text_take(&cl->foreign_id, &cl->cluster_id);
	} else if (cl->cluster_id && strcmp(cl->cluster_id, ev->u.text) != 0) {
		model_text_take(&cl->cluster_id_before, &cl->cluster_id);
		cl->cluster_id_changed = ev->seen_wall;
		forget_brokers_down(md);
		transitions_clear(&cl->transitions);
		model_histories_clear(md); /* its deletions are not these */
	}
	model_text_take(&cl->cluster_id, &ev->u.text);
}

static void on_reassign(struct model *md, struct event *ev)
{
	bool has = take_fact(md, ev, &md->cl.zk.reassign_fact, &md->cl.zk.reassign_why);

	md->bits |= CHG_REASSIGN;
	zk_reassign_fini(&md->cl.zk.reassign);
	memset(&md->cl.zk.reassign, 0, sizeof(md->cl.zk.reassign));
	md->cl.zk.reassign_changed = has ? ev->stat.mtime : (wall_ms){ 0 };
	if (has) {
		md->cl.zk.reassign = ev->u.reassign;
		memset(&ev->u.reassign, 0, sizeof(ev->u.reassign));
	}
}

static void on_election(struct model *md, struct event *ev)
{
	mem_free(&md->cl.zk.election_bad);
	if (ev->stops_controllers)
		model_text_take(&md->cl.zk.election_bad, &ev->why);
	md->bits |= CHG_CLUSTER;
}

static void on_root(struct model *md, struct event *ev)
{
	model_take_fact(ev, &md->cl.zk.root, &md->cl.zk.root_why);
	model_text_take(&md->cl.zk.root_missing, &ev->name);
	md->bits |= CHG_CONN;
}

static void on_progress(struct model *md, struct event *ev)
{
	md->cl.zk.load_done = ev->u.progress.done;
	md->cl.zk.load_total = ev->u.progress.total;
	md->bits |= CHG_PROGRESS;
}

static void on_controller_epoch(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool rose = cl->zk.controller_epoch_fact.know == KNOW_PRESENT && ev->know == KNOW_PRESENT && ev->u.number > cl->zk.controller_epoch;

	model_note_number(md, (struct transition){ .kind = TRANSITION_CONTROLLER_EPOCH }, cluster_controller_epoch(cl),
		ev->know == KNOW_PRESENT ? (int32_t)ev->u.number : -1);
	cl->zk.controller_epoch_is_bad = ev->stops_controllers;
	if (!take_fact(md, ev, &cl->zk.controller_epoch_fact, &cl->zk.controller_epoch_why))
		return;
	cl->zk.controller_epoch = (int32_t)ev->u.number;
	md->cl.zk.epoch_written = ev->stat.mtime.ms != 0 || !rose ? ev->stat.mtime : ev->seen_wall;
	model_history_controller(md);
	if (!rose)
		return;
	memmove(&cl->zk.epoch_rises[1], &cl->zk.epoch_rises[0], (EPOCH_RISES - 1) * sizeof(*cl->zk.epoch_rises));
	cl->zk.epoch_rises[0] = ev->stat.mtime.ms != 0 ? ev->stat.mtime : ev->seen_wall;
}

static void on_config_changes(struct model *md, struct event *ev)
{
	md->cl.zk.n_config_changes = ev->u.list.n;
	md->cl.zk.knows_config_changes = ev->know != KNOW_UNREADABLE;
}

static void on_feature(struct model *md, struct event *ev)
{
	if (take_fact(md, ev, &md->cl.zk.feature_fact, &md->cl.zk.feature_why))
		md->cl.zk.feature = ev->u.feature;
}

static void on_migration(struct model *md, struct event *ev)
{
	if (!take_fact(md, ev, &md->cl.zk.migration_fact, &md->cl.zk.migration_why))
		return;
	md->cl.zk.migration = ev->u.migration;
	md->cl.zk.migration_written = ev->stat.mtime;
}

static void on_traffic(struct model *md, struct event *ev)
{
	if (ev->u.traffic->kind == TRAFFIC_SIZES)
		model_sizes(md, ev);
	else if (traffic_take(&md->cl, ev))
		md->bits |= CHG_GROUPS;
}

/* NULL: the event is only a hint. */
static void (*const handlers[EV_OUTCOME + 1])(struct model *md, struct event *ev) = {
	[EV_CONN] = on_conn, [EV_PROGRESS] = on_progress, [EV_LOADED] = on_loaded,
	[EV_BROKER_IDS] = on_broker_ids, [EV_BROKER] = on_broker,
	[EV_TOPICS] = model_topics_list, [EV_TOPIC] = model_topic_node, [EV_STATE] = model_state,
	[EV_CONTROLLER] = on_controller, [EV_CONTROLLER_EPOCH] = on_controller_epoch, [EV_CLUSTER_ID] = on_cluster_id,
	[EV_DELETE_TOPICS] = model_markers, [EV_MARKER] = model_history_marker, [EV_REASSIGN] = on_reassign,
	[EV_ELECTION] = on_election,
	[EV_CONFIG_TOPICS] = model_topic_configs_list, [EV_TOPIC_CONFIG] = model_topic_config,
	[EV_CONFIG_BROKERS] = model_broker_configs_list, [EV_BROKER_CONFIG] = model_broker_config,
	[EV_FEATURE] = on_feature, [EV_MIGRATION] = on_migration, [EV_ROOT] = on_root, [EV_CONFIG_CHANGES] = on_config_changes,
	[EV_LINK] = model_link, [EV_BROKERS_ASKED] = model_brokers_asked,
#define POLL(id, type, event, name, payload, free, handler, fact) [event] = handler,
#include "core/cluster/reads.def"
	[EV_TRAFFIC] = on_traffic, [EV_OUTCOME] = model_request_outcome,
};

static void take_doubt(struct model *md, const struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool was_overdue = cl->is_overdue, lacked_controller = cl->lacks_controller;

	if (ev->kind == EV_REASSIGNING) {
		cl->lacks_controller = ev->doubt != DOUBT_NONE;
		cl->probed_broker = ev->id;
	}
	if (ev->doubt == DOUBT_ZOOKEEPER) {
		cl->is_overdue = true;
		md->overdue_kind = ev->kind;
	} else if (ev->know == KNOW_PRESENT && (ev->kind == md->overdue_kind || ev->kind == EV_TOPIC_CONFIGS)) {
		cl->is_overdue = false;
	}
	if (cl->is_overdue != was_overdue || cl->lacks_controller != lacked_controller)
		md->bits |= CHG_CONN | CHG_CLUSTER;
}

static void begin_epoch(struct model *md, uint32_t epoch)
{
	md->cl.zk.epoch = epoch;
	md->cl.zk.loaded = false;
	md->has_zk_offset = md->cl.zk.is_clock_seen = false; /* another server may have another clock */
	md->cl.zk.load_done = md->cl.zk.load_total = 0;
	md->bits |= CHG_CONN | CHG_PROGRESS;
}

/* A broker of another cluster says nothing of this one; its Metadata tells whether it still is. */
static bool is_foreign(const struct model *md, const struct event *ev)
{
	return md->cl.foreign_id != NULL && ev->kind > EV_METADATA && ev->kind < EV_BROKERS_ASKED;
}

void model_set_clock(struct model *md, mono_ms now)
{
	md->cl.now = now;
}

static void take_confirmation(struct model *md, const struct event *ev)
{
	if (!ev->confirmation.is_required && md->cl.mode != MODE_KRAFT) /* a migration ends the need */
		return;
	if (ev->confirmation.is_source_changing != md->cl.confirmation.is_source_changing ||
	    ev->confirmation.controller != md->cl.confirmation.controller ||
	    ev->confirmation.is_contradicted != md->cl.confirmation.is_contradicted)
		md->bits |= CHG_CONN | CHG_CLUSTER;
	md->cl.confirmation = ev->confirmation;
}

static void begin_event(struct model *md, const struct event *ev)
{
	md->seen = ev->seen_wall;
	md->seen_mono = ev->seen;
	md->source = ev->source;
	md->was_read = cluster_was_read(&md->cl);
}

bool model_apply_part(struct model *md, struct event **pp)
{
	struct event *ev = *pp;

	begin_event(md, ev);
	if (ev->kind != EV_METADATA) {
		*pp = NULL;
		model_apply(md, ev);
		return true;
	}
	md->cl.facts_gen++;
	if (!model_metadata_part(md, ev))
		return false;
	take_confirmation(md, ev); /* only now, because a console draws between the parts */
	model_requests_settle(md);
	model_history_due(md);
	event_free(pp);
	return true;
}

/* An event over an older connection is of no use. */
static bool is_old(const struct model *md, const struct event *ev)
{
	return ev->source != SOURCE_BROKERS && ev->epoch < md->cl.zk.epoch;
}

/* Probes of the session and answers of brokers arrive all the time, also when nothing changes. */
static void note_znode(struct cluster *cl, const struct event *ev)
{
	if (ev->source == SOURCE_BROKERS || ev->kind == EV_CONN || ev->kind == EV_PROGRESS)
		return;
	cl->structure_gen += ev->kind != EV_STATE;
	if (cl->zk.loaded_once)
		cl->last_activity = ev->seen;
}

void model_apply(struct model *md, struct event *ev)
{
	md->cl.facts_gen++;
	if (!is_old(md, ev) && !is_foreign(md, ev)) {
		take_confirmation(md, ev);
		begin_event(md, ev);
		if (ev->source != SOURCE_BROKERS && ev->epoch > md->cl.zk.epoch)
			begin_epoch(md, ev->epoch);
		note_znode(&md->cl, ev);
		model_clock_note(md, ev);
		take_doubt(md, ev);
		assert(ev->kind < sizeof(handlers) / sizeof(handlers[0]));
		if (handlers[ev->kind] != NULL)
			handlers[ev->kind](md, ev);
		model_grace_controller(md);
		model_requests_settle(md);
		model_history_due(md);
	}
	event_free(&ev);
}

/* ---- life ------------------------------------------------------------------------- */

static void model_init(struct model *md)
{
	memset(md, 0, sizeof(*md));
	md->cl.topic_by_name = map_new();
	md->cl.zk.conn.latency = -1;
	md->cl.metadata_controller = BROKER_NONE;
	md->cl.traffic = traffic_new();
	md->waiting = map_new();
}

static void model_fini(struct model *md)
{
	struct cluster *cl = &md->cl;

	for (size_t i = 0; i < cl->n_brokers; i++)
		disks_free(&cl->brokers[i]->disks);
	cl->n_disks = 0;
	transitions_clear(&cl->transitions);
	traffic_free(&cl->traffic);
	model_histories_clear(md);
	model_topics_clear(md);
	mem_free(&cl->topics);
	map_free(&cl->topic_by_name, NULL);
	for (size_t i = 0; i < cl->n_brokers; i++)
		broker_free(md, cl->brokers[i]);
	mem_free(&cl->brokers);
	model_broker_configs_clear(md);
	zk_reassign_fini(&cl->zk.reassign);
	strset_fini(&cl->zk.markers);
	strset_fini(&md->configs);
	mem_free(&cl->cluster_id);
	mem_free(&cl->cluster_id_why);
	mem_free(&cl->cluster_id_before);
	mem_free(&cl->zk.root_missing);
	mem_free(&cl->zk.root_why);
	mem_free(&cl->controller_why);
	mem_free(&cl->kraft.quorum_why);
	mem_free(&cl->kraft.fenced_why);
	quorum_fini(&cl->kraft.quorum);
	ids_fini(&cl->kraft.unregistered);
	ids_fini(&cl->listed_brokers);
	mem_free(&cl->metadata_why);
	mem_free(&cl->zk.controller_epoch_why);
	mem_free(&cl->zk.feature_why);
	mem_free(&cl->zk.migration_why);
	mem_free(&cl->zk.reassign_why);
	mem_free(&cl->zk.election_bad);
	mem_free(&cl->broker_ids_why);
	mem_free(&cl->topics_why);
	mem_free(&cl->zk.markers_why);
	mem_free(&cl->zk.config_topics_why);
	mem_free(&cl->zk.config_brokers_why);
	mem_free(&cl->asked_why);
	mem_free(&cl->bootstrap.v);
	mem_free(&cl->foreign_id);
	mem_free(&cl->reassigning_why);
	mem_free(&cl->topic_configs_why);
	mem_free(&cl->eligible_why);
	reassigning_list_fini(&cl->reassigning);
	for (size_t i = 0; i < cl->n_md_only; i++)
		mem_free(&cl->md_only[i].name);
	mem_free(&cl->md_only);
	mem_free(&md->changed);
	map_free(&md->waiting, waiting_config_free);
}

struct model *model_new(void)
{
	struct model *md = mem_alloc(sizeof(*md));

	model_init(md);
	return md;
}

void model_free(struct model **pp)
{
	if (*pp == NULL)
		return;
	model_fini(*pp);
	mem_free(pp);
}

void model_set_mode(struct model *md, enum cluster_mode mode)
{
	md->cl.mode = mode;
}

void model_set_replayed(struct model *md)
{
	md->cl.is_replayed = true;
}

void model_set_runs(struct model *md, struct run_lookup runs)
{
	md->cl.runs = runs;
	md->cl.facts_gen++;
	md->cl.structure_gen++;
	md->bits |= CHG_REASSIGN;
}

void model_reset(struct model *md)
{
	struct run_lookup runs = md->cl.runs;
	uint64_t gen = md->cl.topics_gen, facts = md->cl.facts_gen, structure = md->cl.structure_gen;
	bool allows_grace = md->grace.is_allowed, is_replayed = md->cl.is_replayed;
	enum cluster_mode mode = md->cl.mode == MODE_KRAFT ? MODE_BROKERS : md->cl.mode;
	uint64_t position = md->cl.transitions.end + 1; /* behind it, every reader gets a gap */

	model_fini(md);
	model_init(md);
	md->cl.transitions.first = md->cl.transitions.end = position;
	md->grace.is_allowed = allows_grace;
	md->cl.mode = mode;
	md->cl.is_replayed = is_replayed;
	md->cl.runs = runs;
	md->cl.topics_gen = gen + 1;
	md->cl.facts_gen = facts + 1;
	md->cl.structure_gen = structure + 1;
	md->bits = ~(uint32_t)0;
}

const struct cluster *model_cluster(const struct model *md)
{
	return &md->cl;
}

struct changes model_changes(const struct model *md)
{
	return (struct changes){
		.bits = md->bits,
		.topics = (const struct topic *const *)md->changed,
		.n_topics = md->n_changed,
	};
}

void model_changes_clear(struct model *md)
{
	for (size_t i = 0; i < md->n_changed; i++)
		md->changed[i]->dirty = false;
	md->n_changed = 0;
	md->bits = 0;
}
