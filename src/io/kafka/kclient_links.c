/* SPDX-License-Identifier: Apache-2.0 */
/* The connections: to whom, when again after a failure, and what is told of them. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "core/settings/client_config.h"
#include "core/settings/route.h"
#include "core/settings/servers.h"
#include "io/clock.h"
#include "kclient_parts.h"
#include "kconn.h"
#include "steps.h"

enum { RETURN_RETRY_MS = 4000 };

/* ---- telling ------------------------------------------------------------------------------ */

int32_t klink_broker(const struct klink *ln)
{
	return ln->id < BROKER_NONE ? BROKER_NONE : ln->id;
}

/* Without the "broker 3: " of the link's own connection. */
static const char *without_name(const struct klink *ln, const struct err *err, bool is_own)
{
	return is_own && ln->id >= 0 ? err_unwrap(err->text) : err->text;
}

const char *klink_why(const struct klink *ln)
{
	return without_name(ln, &ln->err, ln->is_err_own);
}

/* The error of a connection reads "NAME: ADDRESS: reason", or "NAME: ADDRESS=LOCAL reason" if the map is wrong. */
static void put_error(const struct klink *ln, struct link_info *li)
{
	const struct route *route = &ln->kc->opt.config->route;
	bool is_wrong = ln->map == LINK_MAP_WRONG, is_own = is_wrong || ln->is_err_own;
	const struct err *err = is_wrong ? &ln->map_err : &ln->err;
	const char *address, *equals;

	str_copy_message(li->error, sizeof(li->error), without_name(ln, err, is_own));
	li->causes = (uint16_t)err->causes;
	if (!is_own || !li->error[0])
		return;
	address = ln->id >= 0 ? li->error : err_unwrap(li->error);
	equals = address + strcspn(address, "= ");
	li->reason_at = (uint8_t)((!is_wrong ? err_unwrap(address) : *equals == '=' ? equals + 1 : address) - li->error);
	li->has_via = !is_wrong && (route_proxy(route) || route_find(route, ln->host, ln->port));
}

enum { FIRST_DIRS_WITH_CORDONS = 5 };

/* A Kafka-compatible service can lack any API, whichever version the others suggest. */
static void put_missing_apis(const struct kconn *conn, struct link_info *li)
{
	int16_t version;
	struct err err;

	err_init(&err);
	li->lacks_config_api = !kconn_choose(conn, WIRE_ALTER_CONFIGS, &version, &err);
	li->is_other_server = kconn_is_foreign(conn);
	li->is_migrating = kconn_is_migrating(conn);
	li->keeps_offsets = !kconn_choose(conn, WIRE_OFFSET_DELETE, &version, &err);
	if (kconn_choose(conn, WIRE_OFFSET_COMMIT, &version, &err))
		li->lacks_fixed_expiry = version > WIRE_LAST_COMMIT_WITH_RETENTION;
	if (kconn_choose(conn, WIRE_DESCRIBE_LOG_DIRS, &version, &err))
		li->has_cordons = version >= FIRST_DIRS_WITH_CORDONS;
}

void klink_tell(struct klink *ln)
{
	struct link_info li = { .state = ln->state, .tries = ln->tries, .last_answer = ln->last_answer, .latency = ln->latency };

	/* Until the check of the map, another broker may have answered. */
	if (ln->conn && kconn_map(ln->conn) != LINK_MAP_PENDING && kconn_map(ln->conn) != LINK_MAP_WRONG) {
		struct wire_release release = kconn_release(ln->conn);

		li.least_version = release.version;
		li.release_match = (uint8_t)release.match;
		li.metadata_level = release.metadata_level;
		li.is_kraft = kconn_is_kraft(ln->conn);
	}
	if (ln->conn && kconn_state(ln->conn) == KCONN_READY)
		put_missing_apis(ln->conn, &li);
	li.is_plain = ln->kc->opt.config->protocol == CLIENT_PLAINTEXT;
	li.step = ln->step;
	li.map = ln->map;
	li.is_held = ln->is_held;
	servers_text(ln->host, ln->port, li.address, sizeof(li.address));
	if (ln->state != LINK_UP || ln->answering == ANSWERS_NOT)
		put_error(ln, &li);
	struct event *ev = event_link(klink_broker(ln), &li, ln->kc->now, clock_wall());

	/* A batch command rarely polls the applied offset, so it needs the levels of the handshake. */
	if (ln->state == LINK_UP && li.is_kraft && ln->up_at.ms == ln->kc->now.ms)
		ev->features = mem_dup(kconn_features(ln->conn), sizeof(*ev->features));
	ln->told_at = ln->kc->now;
	kclient_emit(ln->kc, ev);
}

static void set_state(struct klink *ln, enum link_state state)
{
	ln->state = (uint8_t)state;
	ln->answering = ANSWERS_IN_TIME;
	klink_tell(ln);
	if (state != LINK_CONNECTING)
		kasks_report_lost_probe(ln);
}

static bool is_at(const struct klink *ln, const struct broker_address *ad)
{
	return ln->id == ad->id && ln->port == ad->port && strcmp(ln->host, ad->host) == 0;
}

/* ---- one connection -------------------------------------------------------------------------- */

static void connect_link(struct klink *ln)
{
	struct kclient *kc = ln->kc;
	struct kconn_where where = kclient_where(kc, klink_broker(ln), ln->host, ln->port);

	where.waits_for_turn = true;
	where.was_answered &= kc->opt.is_alone;
	ln->conn = kconn_new(&where, kc->now);
	if (kconn_map(ln->conn) == LINK_UNMAPPED)
		ln->map = LINK_UNMAPPED;
	else if (ln->map == LINK_UNMAPPED)
		ln->map = ln->is_settled ? LINK_MAP_UNREACHED : LINK_MAP_PENDING;
	ln->is_ready = true;
	ln->unsupported = 0;
	call_queue_fini(&ln->calls);
	for (int k = 0; k < POLL_KINDS; k++)
		ln->asks[k].is_out = false;
	ln->ping = (struct kask){ .ln = ln, .kind = POLL_APPLIED };
	ln->listened = kc->now;
	ln->tries++;
	ln->was_tried = true;
	set_state(ln, LINK_CONNECTING);
}

static void on_up(struct klink *ln)
{
	char address[160];

	servers_text(ln->host, ln->port, address, sizeof(address));
	log_put(LOG_INFO, "kclient", "%s: %s: connected", kconn_name(ln->conn), address);
	ln->tries = 0;
	ln->n_tried = 0;
	ln->login_wait = 0;
	klogin_accepted(ln->kc);
	ln->wants_back = ln->is_held = false;
	ln->step = STEP_DONE;
	ln->map = (uint8_t)kconn_map(ln->conn);
	ln->is_settled = true;
	ln->up_at = ln->kc->now;
	err_init(&ln->err);
	if (ln->kc->opt.is_alone && kconn_is_kraft(ln->conn)) {
		ln->kc->is_kraft = true;
		schedule_kraft(ln->kc->polls);
		schedule_offset(ln->kc->polls, ln->id, kconn_applied_offset(ln->conn), ln->kc->now);
		ln->applied_asked = ln->listened;
		schedule_handshake(ln->kc->polls, ln->id, kconn_release(ln->conn).version);
	}
	schedule_link(ln->kc->polls, ln->id, LINK_UP, ln->kc->now);
	set_state(ln, LINK_UP);
}

static void plan_retry(struct klink *ln)
{
	ln->retry_at = (mono_ms){ ln->kc->now.ms + schedule_retry(ln->kc->polls, &ln->backoff, ln->err.code == ERR_REFUSED, ln->kc->now) };
}

/* It was closed with nothing asked, after long enough for that to be the reason (connections.max.idle.ms). */
static bool was_idle(const struct klink *ln, const struct err *err)
{
	mono_ms used = mono_latest(ln->last_answer, ln->up_at);

	return ln->state == LINK_UP && !ln->has_lost && err->code == ERR_NET && mono_since(ln->kc->now, used) >= ln->kc->times.idle;
}

/* Another listener of the same protocol: true when there is one that was not tried since the broker was last reached. */
static bool take_next_listener(struct klink *ln)
{
	const struct address_list *l = &ln->kc->needs.brokers;
	const struct broker_address *next = NULL;
	bool is_behind = false;
	size_t n = 0;

	for (size_t i = 0; i < l->n; i++) {
		const struct broker_address *ad = &l->v[i];

		if (ad->id != ln->id)
			continue;
		if (!next || is_behind)
			next = ad;
		is_behind = is_at(ln, ad);
		n++;
	}
	if (n < 2)
		return false;
	mem_free(&ln->host);
	ln->host = mem_strdup(next->host);
	ln->port = next->port;
	ln->n_tried = (ln->n_tried + 1) % n;
	return ln->n_tried > 0;
}

/* `ln` has no connection, and ln->err says why. */
static void tell_failed(struct klink *ln)
{
	unsigned given_up = schedule_link(ln->kc->polls, ln->id, LINK_FAILED, ln->kc->now);

	if (ln->map == LINK_MAP_PENDING)
		ln->map = LINK_MAP_UNREACHED;
	ln->is_settled = true;
	set_state(ln, LINK_FAILED);
	kasks_give_up(ln->kc, ln, given_up);
}

void klinks_hold(struct kclient *kc, const struct klink *except, int32_t refuser, const struct err *why)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		struct klink *other = kc->links[i];

		if (other == except || other->state == LINK_UP)
			continue;
		other->is_held = !kc->opt.diagnoses || other->err.code == ERR_NONE || other->is_held;
		kconn_free(&other->conn);
		if (other->is_held) {
			other->err = *why;
			other->is_err_own = other->id >= 0 && other->id == refuser;
		}
		tell_failed(other);
	}
}

/* The link's own connection has found that, or another one to its address. */
static void fail_as_wrong(struct klink *ln, const struct err *why)
{
	log_put(LOG_ERROR, "kclient", "%s", why->text);
	ln->step = STEP_ID;
	kconn_free(&ln->conn);
	ln->is_held = false;
	ln->map = LINK_MAP_WRONG;
	ln->err = ln->map_err = *why;
	ln->is_err_own = true;
	kasks_note(ln->kc, why);
	plan_retry(ln);
	tell_failed(ln);
}

void klinks_take_failure(struct kclient *kc, const struct kconn *conn, const struct err *why)
{
	for (size_t i = 0; kconn_map(conn) == LINK_MAP_WRONG && i < kc->n_links; i++)
		if (kconn_goes_to(conn, klink_broker(kc->links[i]), kc->links[i]->host, kc->links[i]->port))
			fail_as_wrong(kc->links[i], why);
	if (!kconn_is_login_refused(conn))
		return;
	klogin_hold(kc, why);
	klinks_hold(kc, NULL, kconn_broker(conn), why);
}

static void on_failure(struct klink *ln, const struct err *err)
{
	struct kclient *kc = ln->kc;
	bool is_idle = was_idle(ln, err), was_up = ln->state == LINK_UP, is_login = kconn_is_login_refused(ln->conn);

	ln->step = (uint8_t)kconn_step(ln->conn);
	ln->is_held = false;
	kconn_free(&ln->conn);
	if (is_idle) {
		log_put(LOG_INFO, "kclient", "%s (idle)", err->text);
		schedule_link(kc->polls, ln->id, LINK_NONE, kc->now);
		set_state(ln, LINK_NONE);
		return;
	}
	log_put(LOG_WARN, "kclient", "%s", err->text);
	ln->err = *err;
	ln->is_err_own = true;
	if (!is_login && !was_up && ln->map != LINK_MAP_WRONG && take_next_listener(ln)) {
		connect_link(ln);
		return;
	}
	/* An answer alone says little: who closes after each would be connected to again and again. */
	if (was_up && mono_since(kc->now, ln->up_at) >= kc->times.backoff_most)
		ln->backoff = 0;
	ln->wants_back = (ln->wants_back || was_up) && !kc->opt.once;
	/* An old cache lists a broker all through its restart, so only an attempt shows its return. */
	if (ln->wants_back && !was_up && kc->opt.is_alone && err->code == ERR_NET)
		ln->backoff = dur_sooner(ln->backoff, RETURN_RETRY_MS / 2);
	kasks_note(kc, err);
	plan_retry(ln);
	if (is_login && klogin_refused(ln))
		klinks_hold(kc, ln, ln->id, &ln->err);
	tell_failed(ln);
}

/* Each of its answers may come in time, and their sum still too late. */
static void give_up_if_slow(struct klink *ln)
{
	mono_ms at = kasks_too_slow_at(ln);

	if (!at.ms || ln->kc->now.ms < at.ms)
		return;
	char address[160];
	struct err err = { 0 };

	servers_text(ln->host, ln->port, address, sizeof(address));
	err_because(&err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "%s: %s: timed out: over %s slower than the fastest broker",
		    kconn_name(ln->conn), address, UNITS_LIMIT(kclient_patience(ln->kc)));
	on_failure(ln, &err);
}

/* The broker works, and answers the other polls on a new connection. */
static void leave_controller_queue(struct klink *ln)
{
	kasks_give_up_controller(ln);
	kconn_free(&ln->conn);
	schedule_link(ln->kc->polls, ln->id, LINK_NONE, ln->kc->now);
	connect_link(ln);
}

static void turn(struct klink *ln)
{
	bool is_held = kasks_is_held_by_controller(ln);
	struct err err = { 0 };

	ln->is_ready = ln->has_lost = false;
	if (!kconn_on_ready(ln->conn, ln->kc->now, &err)) {
		if (kconn_map(ln->conn) == LINK_MAP_WRONG)
			fail_as_wrong(ln, &err);
		else if (is_held && err.code == ERR_TIMEOUT) /* rule H5 */
			leave_controller_queue(ln);
		else
			on_failure(ln, &err);
	} else if (ln->state == LINK_CONNECTING && kconn_state(ln->conn) == KCONN_READY) {
		on_up(ln);
	} else if (ln->kc->opt.diagnoses && ln->err.code == ERR_NONE && ln->step != kconn_step(ln->conn)) {
		ln->step = (uint8_t)kconn_step(ln->conn);
		klink_tell(ln);
	}
}

/* ---- all of them --------------------------------------------------------------------------------- */

struct klink *klink_find(const struct kclient *kc, int32_t id)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->id == id)
			return kc->links[i];
	return NULL;
}

const struct klink *klinks_find_map(const struct kclient *kc, enum link_map map)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->map == map)
			return kc->links[i];
	return NULL;
}

void klinks_take_cluster_id(struct kclient *kc, const char *id)
{
	bool was_other = kc->cluster_id != NULL;

	if (str_same(kc->cluster_id, id))
		return;
	mem_free(&kc->cluster_id);
	kc->cluster_id = mem_strdup(id);
	for (size_t i = 0; was_other && i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];

		if (ln->map == LINK_UNMAPPED)
			continue;
		remote_close(ln);
		kconn_free(&ln->conn);
		schedule_link(kc->polls, ln->id, LINK_NONE, kc->now);
		ln->map = LINK_MAP_PENDING;
		connect_link(ln);
	}
}

/* A change needs all entries of the map checked, and only a new check finds that one was repaired. */
static bool needs_check(const struct klink *ln)
{
	if (ln->map == LINK_MAP_WRONG)
		return !ln->kc->opt.once;
	return !ln->is_settled && route_is_forwarded(&ln->kc->opt.config->route, ln->host, ln->port);
}

/* When to connect to it again; {0}: at once. */
static mono_ms retry_due(const struct klink *ln)
{
	return mono_latest(klogin_due(ln), ln->retry_at);
}

static bool is_wanted(const struct klink *ln)
{
	const struct kclient *kc = ln->kc;

	/* Not earlier, so that the same server answers as for other commands, and the login is known to work. */
	if (kc->opt.diagnoses && kc->has_metadata && ln->id < 0 && !ln->was_tried)
		return true;
	return needs_check(ln) || steps_need(kc, ln->id) || schedule_needs(kc->polls, ln->id, kc->now) || (ln->wants_back && !kc->needs.is_idle);
}

/* Rule L5. Bootstrap servers have done their part once a broker is there. */
static void let_go_of_bootstrap(struct kclient *kc)
{
	bool is_up = false;

	for (size_t i = 0; i < kc->n_links; i++)
		is_up = is_up || (kc->links[i]->id >= 0 && kc->links[i]->state == LINK_UP);
	for (size_t i = 0; is_up && i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];

		if (ln->id >= 0 || ln->is_unlisted)
			continue;
		ln->wants_back = false;
		if (!ln->conn || ln->map == LINK_MAP_PENDING || ln->map == LINK_MAP_WRONG || kconn_waiting(ln->conn) > 0 ||
		    (kc->opt.diagnoses && ln->state == LINK_CONNECTING) || is_wanted(ln))
			continue;
		kconn_free(&ln->conn);
		schedule_link(kc->polls, ln->id, LINK_NONE, kc->now);
		set_state(ln, LINK_NONE);
	}
}

void klinks_turn(struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];
		mono_ms due = ln->conn ? kconn_deadline(ln->conn) : retry_due(ln);

		if (!ln->conn && kc->now.ms >= due.ms && is_wanted(ln))
			connect_link(ln);
		if (ln->conn && (ln->is_ready || (due.ms && kc->now.ms >= due.ms)))
			turn(ln);
		kasks_note_silence(ln);
		give_up_if_slow(ln);
		remote_turn(ln);
		kasks_bypass(ln);
		if (atomic_load(&kc->stop))
			return;
		kc->now = clock_mono(); /* a turn can take a while: an answer, a step of a login */
	}
	let_go_of_bootstrap(kc);
}

void klinks_watch(struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];

		kclient_watch(kc, ln->conn, &ln->is_ready);
		kclient_watch(kc, ln->remote.conn, &ln->remote.is_ready);
		if (kasks_bypass_at(ln).ms > kc->now.ms)
			kclient_wake_at(kc, kasks_bypass_at(ln));
		if (ln->conn)
			kclient_wake_at(kc, mono_earliest(kasks_silent_at(ln), kasks_too_slow_at(ln)));
		else if (is_wanted(ln))
			kclient_wake_at(kc, retry_due(ln).ms ? retry_due(ln) : kc->now);
	}
}

/* ---- the list -------------------------------------------------------------------------------------- */

static struct klink *link_new(struct kclient *kc, const struct broker_address *ad)
{
	struct klink *ln = mem_zalloc(sizeof(*ln));

	ln->kc = kc;
	ln->id = ad->id;
	ln->host = mem_strdup(ad->host);
	ln->port = ad->port;
	ln->latency = -1;
	for (int k = 0; k < POLL_KINDS; k++)
		ln->asks[k] = (struct kask){ .ln = ln, .kind = (enum poll_kind)k, .took = -1 };
	return ln;
}

static void link_free(struct klink **pp)
{
	remote_close(*pp);
	kconn_free(&(*pp)->conn);
	call_queue_fini(&(*pp)->calls);
	mem_free(&(*pp)->host);
	mem_free(pp);
}

/* Of one that is not asked any more, or not there. */
static void part_with(struct klink **pp)
{
	struct klink *ln = *pp;

	schedule_link(ln->kc->polls, ln->id, LINK_NONE, ln->kc->now);
	err_init(&ln->err);
	ln->map = LINK_UNMAPPED;
	if (ln->state != LINK_NONE)
		set_state(ln, LINK_NONE);
	link_free(pp);
}

/* By any listener of its broker. */
static bool is_listed(const struct address_list *l, const struct klink *ln)
{
	for (size_t i = 0; i < l->n; i++)
		if (is_at(ln, &l->v[i]))
			return true;
	return false;
}

/* The link of an address, taken out of the old ones where it is there. */
static struct klink *take_link(struct kclient *kc, const struct broker_address *ad)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];

		if (!ln || ln->id != ad->id || !(is_at(ln, ad) || is_listed(&kc->needs.brokers, ln)))
			continue;
		kc->links[i] = NULL;
		return ln;
	}
	return link_new(kc, ad);
}

static void wish(struct address_list *l, const struct address_list *more, size_t from)
{
	for (size_t i = 0; i < more->n; i++) {
		const struct broker_address *ad = address_list_find(more, more->v[(from + i) % more->n].id);

		if (!address_list_find(l, ad->id))
			address_list_add(l, ad->id, ad->host, ad->port);
	}
}

void klinks_take_list(struct kclient *kc)
{
	const struct address_list *known = kc->needs.brokers.n > 0 ? &kc->needs.brokers : &kc->told;
	struct address_list wanted = { NULL, 0 };
	struct klink **links;
	int32_t *ids;

	kc->is_list_new = false;
	/* Each console begins with another one. */
	wish(&wanted, known, (size_t)schedule_jitter(kc->polls, 1000));
	if (kc->needs.brokers.n == 0)
		wish(&wanted, &kc->bootstrap, 0);
	links = mem_array(wanted.n + 1, sizeof(struct klink *));
	ids = mem_array(wanted.n + 1, sizeof(*ids));
	for (size_t i = 0; i < wanted.n; i++) {
		links[i] = take_link(kc, &wanted.v[i]);
		ids[i] = wanted.v[i].id;
	}
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i])
			part_with(&kc->links[i]);
	mem_free(&kc->links);
	kc->links = links;
	kc->n_links = wanted.n;
	schedule_brokers(kc->polls, ids, wanted.n, kc->now);
	schedule_follow(kc->polls, &kc->needs);
	mem_free(&ids);
	address_list_clear(&wanted);
}

void klinks_free(struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++)
		link_free(&kc->links[i]);
	mem_free(&kc->links);
	kc->n_links = 0;
}
