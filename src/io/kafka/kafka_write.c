/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each request: whom to ask → connect → (who is the controller?) → send → answer → told.
 *
 * Callbacks of the connection only note what came (`step`, `oc`, `next`); the turn acts on it afterwards, for they must not free
 * the connection. What is certain of a failure is decided by `step` alone: from SENT on bytes may have left.
 */
#include "io/kafka/kafka_write.h"

#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/event.h"
#include "core/cluster/metadata.h"
#include "core/cluster/outcome.h"
#include "core/cluster/quorum.h"
#include "core/change/record.h"
#include "io/clock.h"
#include "io/files/lease.h"
#include "kafka_outcome.h"
#include "kclient_parts.h"
#include "request.h"
#include "io/net/net.h"
#include "wire/code.h"
#include "wire/metadata.h"

static const struct wire_change *const codecs[] = {
	[REQUEST_DELETE_TOPICS] = &wire_delete_topics,
	[REQUEST_ELECT_LEADERS] = &wire_elect_leaders,
	[REQUEST_ALTER_CONFIGS] = &wire_alter_configs,
	[REQUEST_ALTER_REASSIGNMENTS] = &wire_alter_reassignments,
	[REQUEST_ALTER_LOG_DIRS] = &wire_alter_log_dirs,
	[REQUEST_UNREGISTER_BROKER] = &wire_unregister_broker,
	[REQUEST_COMMIT_OFFSETS] = &wire_offset_commit,
	[REQUEST_DELETE_OFFSETS] = &wire_offset_delete,
	[REQUEST_ELECT_UNCLEAN] = &wire_elect_leaders,
	[REQUEST_ADD_PARTITIONS] = &wire_add_partitions,
	[REQUEST_ABORT_TRANSACTION] = &wire_write_markers,
	[REQUEST_DELETE_RECORDS] = &wire_delete_records,
	[REQUEST_DELETE_GROUPS] = &wire_delete_groups,
};

enum { LOGGED_ITEMS_MAX = 100 }; /* of a request; the journal has all */

struct kwrite_request {
	struct kwrite_request *next;
	struct request what;
	const struct wire_change *codec;
	struct arena *ar; /* for the items and the answers */
};

enum { PROBE_MS = 2000 }; /* short, because the check of the change gets older meanwhile */

enum { LEASE_CHECK_MS = 250 };

enum kwrite_step {
	KWRITE_PROBING,    /* the broker that is to be unregistered */
	KWRITE_CONNECTING, /* to ask who is the controller (`asks_who`), or to send */
	KWRITE_ASKED_WHO,
	KWRITE_SENT,
	KWRITE_MOVES,      /* to `next` */
	KWRITE_OVER        /* `oc` is what came of it */
};

/* A request that is under way. */
struct delivery {
	struct kclient *kc;
	struct kwrite_request *rq; /* NULL: its outcome is reported */
	struct kconn *conn;
	bool is_ready;             /* takes part in the next turn */
	bool asks_who;
	uint8_t step;              /* enum kwrite_step */
	uint8_t moves;
	int32_t broker;            /* connected to; BROKER_NONE: not known which it is */
	struct broker_address next; /* host is ours */
	struct outcome *oc;
	mono_ms lease_check_at;
};

struct kafka_write {
	struct kclient *kc;
	struct kwrite_request *in; /* the inbox; under kc->lock */

	/* The kafka thread's. */
	struct kwrite_request *waiting; /* taken from the inbox, in order */
	struct delivery **active;       /* all of one change */
	size_t n_active, cap_active;
};

/* ---- requests ------------------------------------------------------------------------------- */

static void append(struct kwrite_request **list, struct kwrite_request *more)
{
	while (*list)
		list = &(*list)->next;
	*list = more;
}

/* What a codec reads of an item. */
static struct command_item copy_item(struct arena *ar, const struct command_item *it)
{
	struct command_item copy = { .partition = it->partition, .broker = it->broker, .marker = it->marker };

	copy.name = arena_strdup(ar, it->name);
	copy.topic = arena_strdup(ar, it->topic);
	copy.setting = it->setting ? arena_strdup(ar, it->setting) : NULL;
	copy.consumer_group = it->consumer_group ? arena_strdup(ar, it->consumer_group) : NULL;
	copy.after = it->after ? arena_strdup(ar, it->after) : NULL;
	copy.metadata_after = it->metadata_after ? arena_strdup(ar, it->metadata_after) : NULL;
	if (it->target.n > 0) {
		size_t size = it->target.n * sizeof(*it->target.v);

		copy.target = (struct ids){ memcpy(arena_alloc(ar, size), it->target.v, size), it->target.n };
	}
	if (it->retired) {
		struct retired_broker *retired = arena_alloc(ar, sizeof(*retired));

		*retired = *it->retired;
		retired->host = retired->host ? arena_strdup(ar, retired->host) : NULL;
		copy.retired = retired;
	}
	return copy;
}

bool kafka_write_send(struct kclient *kc, const struct request *what, struct err *err)
{
	struct kafka_write *kw = kc->write;
	struct kwrite_request *rq;
	struct command_item *items;

	assert(kc->magic == KCLIENT_MAGIC && kw && what->n > 0 && codecs[what->api]);
	assert(what->timeout_ms > 0 && what->timeout_ms <= INT32_MAX);
	for (size_t i = 0; i < what->n; i++)
		if (what->items[i].name[0] == '\0' || strlen(what->items[i].topic) > TOPIC_NAME_MAX)
			return err_set(err, ERR_USAGE, "Kafka doesn't allow the topic name \"%s\"", what->items[i].topic);
	rq = mem_alloc(sizeof(*rq));
	*rq = (struct kwrite_request){ NULL, *what, codecs[what->api], arena_new(0) };
	rq->what.lease.path = what->lease.path ? arena_strdup(rq->ar, what->lease.path) : NULL;
	rq->what.items = items = arena_alloc(rq->ar, what->n * sizeof(*items));
	for (size_t i = 0; i < what->n; i++)
		items[i] = copy_item(rq->ar, &what->items[i]);
	pthread_mutex_lock(&kc->lock);
	append(&kw->in, rq);
	pthread_mutex_unlock(&kc->lock);
	kclient_wake(kc);
	return true;
}

void kafka_write_take_inbox(struct kafka_write *kw)
{
	append(&kw->waiting, kw->in);
	kw->in = NULL;
}

static struct kwrite_request *take_request(struct kafka_write *kw)
{
	struct kwrite_request *rq = kw->waiting;

	if (rq)
		kw->waiting = rq->next;
	return rq;
}

/* ---- the end of one ------------------------------------------------------------------------ */

/* Tells, once, and is done with the request. Takes `oc`. */
static void tell(struct kclient *kc, struct kwrite_request **rq, struct outcome *oc)
{
	for (size_t i = 0; i < oc->n && i < LOGGED_ITEMS_MAX; i++)
		log_put(oc->items[i].code == OUTCOME_DONE ? LOG_INFO : LOG_WARN, "kafka_write", "request %llu: %s %s: %s: %s",
			(unsigned long long)oc->id, wire_api_get((*rq)->codec->api)->name, oc->items[i].name, record_outcome_name(oc->items[i].code), oc->items[i].text);
	oc->receiver = (*rq)->what.broker;
	kclient_emit(kc, event_outcome(oc, clock_mono(), clock_wall()));
	arena_free(&(*rq)->ar);
	mem_free(rq);
}

static void over(struct delivery *dv, struct outcome *oc)
{
	assert(!dv->oc);
	dv->oc = oc;
	dv->step = KWRITE_OVER;
}

/* A KRaft broker passes it to the controllers, and retries for a minute after kafops has disconnected. */
static bool is_forwarded(const struct delivery *dv)
{
	return dv->kc->is_kraft && !dv->rq->codec->is_local;
}

/* Ends the request without an answer. */
static void give_up(struct delivery *dv, const char *why)
{
	const struct kwrite_request *rq = dv->rq;
	bool is_sent = dv->step == KWRITE_SENT;
	const char *text = is_sent ? arena_printf(rq->ar, "sent, no answer: %s; %s", why,
				   is_forwarded(dv) ? "the controllers may still execute the request within a minute" : rq->codec->find_out)
				   : arena_printf(rq->ar, "nothing was %s: %s", dv->moves > 0 ? "done" : "sent", why);
	struct outcome *oc = kafka_outcome_of_all(&rq->what, is_sent ? OUTCOME_UNKNOWN : OUTCOME_REFUSED, text);

	for (size_t i = 0; i < oc->n && dv->moves > 0; i++)
		oc->items[i].is_unsent = false; /* a broker has got it, but wasn't the controller */
	over(dv, oc);
}

/* ---- whom to ask ----------------------------------------------------------------------------- */

/* By the listener that is used with it in any case. */
static const struct broker_address *address_of(const struct kclient *kc, int32_t id)
{
	const struct address_list *l = kc->needs.brokers.n > 0 ? &kc->needs.brokers : &kc->told;
	const struct klink *ln = klink_find(kc, id);

	/* Of several listeners the one that could be reached. */
	for (size_t i = 0; ln && i < l->n; i++)
		if (l->v[i].id == id && l->v[i].port == ln->port && strcmp(l->v[i].host, ln->host) == 0)
			return &l->v[i];
	return address_list_find(l, id);
}

/* Somebody who can say who the controller is: one that is connected, if there is any. */
static const struct broker_address *anybody(const struct kclient *kc)
{
	const struct address_list *l = kc->needs.brokers.n > 0 ? &kc->needs.brokers : kc->told.n > 0 ? &kc->told : &kc->bootstrap;

	for (size_t i = 0; i < l->n; i++) {
		const struct klink *ln = klink_find(kc, l->v[i].id);

		if (ln && ln->state == LINK_UP && !(kc->is_kraft && ln->answering != ANSWERS_IN_TIME))
			return &l->v[i];
	}
	return l->n > 0 ? &l->v[0] : NULL;
}

/* Servers lock an account after a few refused logins, and a run repeats its requests. */
static bool may_log_in(struct delivery *dv)
{
	struct err err = { 0 };

	if (klogin_may_try(dv->kc, dv->broker, &err))
		return true;
	give_up(dv, err.text);
	return false;
}

static void connect_to(struct delivery *dv, const struct broker_address *ad, bool asks_who)
{
	struct kclient *kc = dv->kc;
	struct kconn_where where = kclient_where(kc, ad->id >= 0 ? ad->id : BROKER_NONE, ad->host, ad->port);

	where.waits_for_turn = where.may_write = true;
	kconn_free(&dv->conn);
	dv->broker = where.broker;
	dv->asks_who = asks_who;
	dv->step = KWRITE_CONNECTING;
	if (!may_log_in(dv))
		return;
	dv->conn = kconn_new(&where, kc->now);
	dv->is_ready = true;
}

static void connect_to_target(struct delivery *dv)
{
	const struct kwrite_request *rq = dv->rq;
	const struct kclient *kc = dv->kc;
	int32_t controller = kc->needs.has_controller ? kc->needs.controller : kc->controller;
	const struct broker_address *ad = address_of(kc, rq->what.to == TO_BROKER ? rq->what.broker : controller);
	bool is_for_any = rq->what.to == TO_CONTROLLER && (ad == NULL || kc->is_kraft);

	kconn_free(&dv->conn);
	dv->step = KWRITE_CONNECTING;
	if (is_for_any)
		ad = anybody(kc);
	if (ad)
		connect_to(dv, ad, is_for_any && !kc->is_kraft);
	else
		give_up(dv, is_for_any ? "kafops knows no broker's address" : "the broker's address is unknown");
}

/* A broker that can't reach the controllers is fenced, but still answers. No login: another host may have the address by now. */
static void probe(struct delivery *dv, const struct retired_broker *retired)
{
	struct kconn_where where = kclient_where(dv->kc, retired->id, retired->host, retired->port);

	where.login = NULL;
	where.cluster_id = NULL; /* any broker that answers there stops the request */
	where.ready_timeout_ms = PROBE_MS;
	dv->step = KWRITE_PROBING;
	dv->conn = kconn_new(&where, dv->kc->now);
	dv->is_ready = true;
}

static void probe_turn(struct delivery *dv)
{
	const struct retired_broker *retired = dv->rq->what.items[0].retired;
	struct err err = { 0 };

	dv->is_ready = false;
	if (!kconn_on_ready(dv->conn, dv->kc->now, &err))
		connect_to_target(dv);
	else if (kconn_state(dv->conn) == KCONN_READY)
		give_up(dv, arena_printf(dv->rq->ar, "a broker still answers at %s:%d. Stop it first", retired->host, (int)retired->port));
}

static struct delivery *begin(struct kclient *kc, struct kwrite_request *rq)
{
	const struct retired_broker *retired = rq->what.items[0].retired;
	struct delivery *dv = mem_alloc(sizeof(*dv));

	*dv = (struct delivery){ .kc = kc, .rq = rq };
	if (retired && retired->host)
		probe(dv, retired);
	else
		connect_to_target(dv);
	return dv;
}

/* ---- who is the controller? -------------------------------------------------------------------- */

static void take_who(struct delivery *dv, const struct metadata *md)
{
	const struct broker_address *known = address_of(dv->kc, md->controller);

	if (md->controller < 0) {
		give_up(dv, "no broker is the controller at the moment. Try again in a moment");
		return;
	}
	if (md->controller == dv->broker && dv->moves > 0) {
		give_up(dv, "the controller is moving. Try again in a moment");
		return;
	}
	for (uint32_t i = 0; i < md->n_brokers; i++) {
		struct broker_address said = { md->brokers[i].id, md->brokers[i].host, md->brokers[i].port };

		if (said.id != md->controller)
			continue;
		said = known ? *known : said;
		mem_free(&dv->next.host);
		dv->next = (struct broker_address){ said.id, mem_strdup(said.host), said.port };
		dv->step = KWRITE_MOVES;
		return;
	}
	give_up(dv, "the controller is not among the live brokers. Try again in a moment");
}

static void on_who(void *ctx, const struct kconn_answer *an)
{
	struct delivery *dv = ctx;
	struct metadata md;
	struct err err = { 0 };

	if (an->err)
		return; /* the turn sees to it */
	if (wire_metadata_decode(an->rd, an->version, dv->rq->ar, &md, &err))
		take_who(dv, &md);
	else
		give_up(dv, err.text);
}

/* ---- the request itself -------------------------------------------------------------------------- */

static void on_answer(void *ctx, const struct kconn_answer *an)
{
	struct delivery *dv = ctx;
	const struct kwrite_request *rq = dv->rq;
	struct wire_results ds;
	struct err err = { 0 };

	if (an->err)
		return;
	kconn_limit_delivery(dv->conn, 0);
	if (!wire_change_decode(rq->codec, an->rd, an->version, rq->ar, &ds, &err)) {
		give_up(dv, err.text);
	} else if (is_forwarded(dv) && kafka_outcome_lost_controller(&ds)) {
		give_up(dv, "the broker has lost the controller");
	} else if (rq->what.to == TO_CONTROLLER && kafka_outcome_is_elsewhere(&ds) && dv->moves < KAFKA_WRITE_MOVES) {
		dv->moves++;
		dv->asks_who = true;
		dv->step = KWRITE_CONNECTING; /* it is up: the turn asks it */
		log_put(LOG_INFO, "kafka_write", "request %llu: %s is not the controller", (unsigned long long)rq->what.id, kconn_name(dv->conn));
	} else {
		over(dv, kafka_outcome_answered(rq->codec, &rq->what, dv->broker, an->version, &ds));
	}
}

static bool send_who(struct delivery *dv, struct err *err)
{
	struct kclient *kc = dv->kc;
	int16_t version;

	if (!request_choose(kc, dv->conn, WIRE_METADATA, &version, err))
		return false;
	wire_metadata_encode(kconn_begin(dv->conn, WIRE_METADATA, version), version, (const char *const[]){ NULL }, 0);
	dv->step = KWRITE_ASKED_WHO;
	return kconn_send(dv->conn, kc->now, kclient_patience(kc), on_who, dv, err);
}

/* The gate has refused what was known then. This connection's own check comes later. */
static bool map_allows(const struct delivery *dv, struct err *err)
{
	const struct klink *wrong = klinks_find_map(dv->kc, LINK_MAP_WRONG);

	if (wrong)
		return err_set(err, ERR_REFUSED, "%s", wrong->map_err.text);
	if (dv->rq->what.to == TO_BROKER && kconn_map(dv->conn) == LINK_MAP_UNCHECKED)
		return err_set(err, ERR_REFUSED, MAP_UNCHECKED_TEXT, dv->broker);
	return true;
}

static bool send_request(struct delivery *dv, struct err *err)
{
	struct kclient *kc = dv->kc;
	const struct kwrite_request *rq = dv->rq;
	dur_ms deadline = is_forwarded(dv) ? FORWARDED_DEADLINE_MS : rq->what.timeout_ms + kclient_patience(kc);
	int16_t version;

	if (!map_allows(dv, err))
		return false;
	if (!kconn_choose(dv->conn, rq->codec->api, &version, err)) {
		if (err->code != ERR_UNSUPPORTED || rq->what.api == REQUEST_DELETE_TOPICS)
			return false;
		/* With an error code, a run knows that more attempts won't help. */
		give_up(dv, err->text);
		for (size_t i = 0; i < dv->oc->n; i++)
			dv->oc->items[i].kafka_error = WIRE_UNSUPPORTED_VERSION;
		return true;
	}
	rq->codec->encode(kconn_begin(dv->conn, rq->codec->api, version), &rq->what);
	if (!kconn_send(dv->conn, kc->now, deadline, on_answer, dv, err))
		return false;
	if (rq->what.lease.path)
		kconn_limit_delivery(dv->conn, deadline);
	dv->step = KWRITE_SENT;
	log_put(LOG_INFO, "kafka_write", "request %llu: %s v%d of %zu %ss, to %s", (unsigned long long)rq->what.id,
		wire_api_get(rq->codec->api)->name, version, rq->what.n, rq->codec->noun, kconn_name(dv->conn));
	return true;
}

/* ---- turns ------------------------------------------------------------------------------------------ */

static void conn_turn(struct delivery *dv)
{
	struct err err = { 0 };

	dv->is_ready = false;
	if (!kconn_on_ready(dv->conn, dv->kc->now, &err)) {
		klinks_take_failure(dv->kc, dv->conn, &err);
		if (dv->step == KWRITE_SENT && is_forwarded(dv) && err.code == ERR_TIMEOUT)
			give_up(dv, arena_printf(dv->rq->ar, "kafops has waited %d s", FORWARDED_DEADLINE_MS / 1000));
		else if (dv->step != KWRITE_OVER && dv->step != KWRITE_MOVES)
			give_up(dv, err.text);
		return;
	}
	if (dv->step != KWRITE_CONNECTING || kconn_state(dv->conn) != KCONN_READY)
		return;
	klogin_accepted(dv->kc);
	dv->is_ready = true;
	if (!(dv->asks_who ? send_who(dv, &err) : send_request(dv, &err)))
		give_up(dv, err.text);
}

/* Makes the polls that show the change due. The session chooses the topics whose configs are read. */
static void refresh(struct delivery *dv, struct outcome *oc)
{
	const struct request *rq = &dv->rq->what;

	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++)
		if (rq->refreshes >> kind & 1)
			schedule_changed(dv->kc->polls, kind, rq->broker, dv->kc->now);
	for (size_t i = 0; (rq->refreshes & ASK_TOPIC_CONFIGS) && i < oc->n; i++)
		if (rq->items[i].topic[0] != '\0')
			oc->items[i].configured_topic = mem_strdup(rq->items[i].topic);
}

/* What is due after a turn of the connection. */
static void act(struct delivery *dv)
{
	if (dv->step == KWRITE_MOVES) {
		connect_to(dv, &dv->next, false);
	} else if (dv->step == KWRITE_OVER) {
		struct outcome *oc = dv->oc;

		kconn_free(&dv->conn);
		dv->oc = NULL;
		refresh(dv, oc);
		tell(dv->kc, &dv->rq, oc);
	}
}

static bool is_due(const struct delivery *dv)
{
	mono_ms due = kconn_deadline(dv->conn);

	return dv->is_ready || (due.ms && dv->kc->now.ms >= due.ms);
}

/* The connection and the login take time, and the process may have been suspended since the gate's check. */
static void check_lease(struct delivery *dv)
{
	const struct request_lease *lease = &dv->rq->what.lease;

	if (!lease->path || dv->step == KWRITE_OVER || (!is_due(dv) && dv->kc->now.ms < dv->lease_check_at.ms))
		return;
	dv->lease_check_at.ms = dv->kc->now.ms + LEASE_CHECK_MS;
	if (lease_is_lost(lease->path, lease->token))
		give_up(dv, "this process no longer drives the run");
}

static void advance(struct delivery *dv)
{
	do {
		if (dv->conn)
			check_lease(dv);
		if (dv->conn && dv->step != KWRITE_OVER && is_due(dv))
			(dv->step == KWRITE_PROBING ? probe_turn : conn_turn)(dv);
		if (dv->conn && dv->step != KWRITE_OVER && kconn_awaits_turn(dv->conn))
			may_log_in(dv);
		act(dv);
	} while (dv->rq && (!dv->conn || is_due(dv)));
}

static void drop_ended(struct kafka_write *kw)
{
	size_t n_kept = 0;

	for (size_t i = 0; i < kw->n_active; i++) {
		struct delivery *dv = kw->active[i];

		if (dv->rq) {
			kw->active[n_kept++] = dv;
			continue;
		}
		mem_free(&dv->next.host);
		mem_free(&dv);
	}
	kw->n_active = n_kept;
}

static bool may_begin(const struct kafka_write *kw)
{
	if (!kw->waiting || klinks_find_map(kw->kc, LINK_MAP_PENDING))
		return false;
	return kw->n_active == 0 || kw->active[0]->rq->what.id == kw->waiting->what.id;
}

void kafka_write_turn(struct kafka_write *kw)
{
	for (size_t i = 0; i < kw->n_active; i++)
		advance(kw->active[i]);
	drop_ended(kw);
	while (may_begin(kw)) {
		struct delivery *dv = begin(kw->kc, take_request(kw));

		*array_push(kw->active, kw->n_active, kw->cap_active) = dv;
		advance(dv);
		drop_ended(kw);
	}
}

size_t kafka_write_count(const struct kafka_write *kw)
{
	return kw ? kw->n_active : 0;
}

struct kconn *kafka_write_conn(const struct kafka_write *kw, size_t index)
{
	return kw->active[index]->conn;
}

void kafka_write_watch(struct kafka_write *kw)
{
	for (size_t i = 0; i < kw->n_active; i++) {
		struct delivery *dv = kw->active[i];

		kclient_watch(kw->kc, dv->conn, &dv->is_ready);
		if (dv->rq->what.lease.path)
			kclient_wake_at(kw->kc, dv->lease_check_at);
	}
}

/* ---- life --------------------------------------------------------------------------------------------- */

struct kafka_write *kafka_write_new(struct kclient *kc)
{
	struct kafka_write *kw = mem_zalloc(sizeof(*kw));

	kw->kc = kc;
	return kw;
}

void kafka_write_end(struct kafka_write *kw)
{
	struct kwrite_request *rq;

	for (size_t i = 0; i < kw->n_active; i++) {
		if (kw->active[i]->step != KWRITE_OVER)
			give_up(kw->active[i], "kafops exited");
		act(kw->active[i]);
	}
	drop_ended(kw);
	pthread_mutex_lock(&kw->kc->lock);
	kafka_write_take_inbox(kw);
	pthread_mutex_unlock(&kw->kc->lock);
	while ((rq = take_request(kw)) != NULL)
		tell(kw->kc, &rq, kafka_outcome_of_all(&rq->what, OUTCOME_REFUSED, "nothing was sent: kafops exited"));
}

void kafka_write_free(struct kafka_write **pp)
{
	if (!*pp)
		return;
	assert((*pp)->n_active == 0 && !(*pp)->in && !(*pp)->waiting);
	mem_free(&(*pp)->active);
	mem_free(pp);
}
