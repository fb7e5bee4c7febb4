/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The completion side of a handle: the session comes up, the chroot is looked at,
 * zk_watch is fed with answers and firings, the session is lost. Everything here
 * runs on the library's completion thread, but for zk_handle_probe.
 */
#include "zk_parts.h"

#include <assert.h>
#include <string.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/clock.h"
#include "io/evq.h"

enum {
	SESSION_TIMEOUT_MOST_MS = 24 * 3600 * 1000 /* no server gives one longer, whatever it was asked for */
};

zhandle_t *zk_client_open(const struct zk *zk, const char *hosts, watcher_fn watcher, void *ctx, int flags, log_callback_fn log)
{
	zhandle_t *zh = zookeeper_init2(hosts, watcher, (int)zk->opt.session_timeout, NULL, ctx, flags | ZOO_NO_LOG_CLIENTENV, log);

	if (zh != NULL)
		zoo_set_servers_resolution_delay(zh, -1);
	return zh;
}

/* ---- losing a session ---- */

/* Dropped, or gone for longer than the server keeps a session. */
static enum conn_loss loss_kind(const struct zk_handle *h, int state)
{
	int64_t now = clock_boot_ms(), timeout = atomic_load(&h->timeout_ms);
	int64_t silence = atomic_load(&h->silence_boot);

	if (state == ZOO_AUTH_FAILED_STATE || state == ZK_LOGIN_DEMANDED)
		return CONN_LOSS_AUTH;
	if (state == ZOO_EXPIRED_SESSION_STATE || now - atomic_load(&h->answer_boot) > timeout ||
	    (silence != 0 && now - silence < timeout))
		return CONN_LOSS_EXPIRED;
	return CONN_LOSS_DROPPED;
}

/* The server is the subject. */
static const char *login_text(const struct zk *zk, int state)
{
	if (state == ZK_LOGIN_DEMANDED)
		return !zk->has_credentials ? "demands a login. Add --zk-auth sasl:JAAS_FILE" :
			"demands another login than that of --zk-auth. For SASL, use --zk-auth sasl:JAAS_FILE";
	return "refuses the credentials of --zk-auth";
}

/* Thread: zk completion. */
void zk_handle_lost(struct zk_handle *h, int state)
{
	struct zk *zk = h->zk;

	if (h->is_dead)
		return;
	h->is_dead = true;
	pthread_mutex_lock(&zk->lock);
	if (zk->h == h && !zk->is_lost) {
		zk->is_lost = true;
		zk->conn.loss = (uint8_t)loss_kind(h, state);
		zk->conn.state = CONN_CONNECTING;
		zk->conn.readonly_server = false;
		zk->conn.latency = -1;
		zk->conn.session_timeout = 0;
		zk->conn.session_id = 0;
		if (zk->conn.loss == CONN_LOSS_AUTH) {
			zk_set_error(zk, CONN_CAUSE_OTHER, login_text(zk, state));
			zk->conn.is_refused = true;
		}
		zk_tell_conn(zk);
		pthread_cond_signal(&zk->changed);
	}
	pthread_mutex_unlock(&zk->lock);
	log_put(LOG_WARN, "zk", "session lost (state %d)", state);
}

/* ---- an answer, of any kind ---- */

bool zk_is_session_gone(int rc)
{
	return rc == ZCONNECTIONLOSS || rc == ZOPERATIONTIMEOUT || rc == ZCLOSING || rc == ZSESSIONEXPIRED ||
	       rc == ZINVALIDSTATE || rc == ZSESSIONMOVED || rc == ZAUTHFAILED || rc == ZK_LOGIN_DEMANDED;
}

static void note_answer(struct zk_handle *h)
{
	int64_t now = clock_boot_ms(), before = atomic_load_explicit(&h->answer_boot, memory_order_relaxed);

	if (before != 0 && now - before > atomic_load(&h->timeout_ms))
		atomic_store(&h->silence_boot, now);
	atomic_store_explicit(&h->answer_boot, now, memory_order_relaxed);
	atomic_store_explicit(&h->answer_at, clock_mono().ms, memory_order_relaxed);
}

/* Call only when a call succeeded, or its answer came. */
void zk_out_minus_one(struct zk_handle *h)
{
	if (atomic_fetch_sub(&h->out, 1) == 1 && (atomic_load(&h->is_closing) || h->is_dead)) {
		pthread_mutex_lock(&h->zk->lock);
		pthread_cond_signal(&h->zk->changed);
		pthread_mutex_unlock(&h->zk->lock);
	}
}

/* False when there is nothing more to be done for this handle. */
bool zk_answer_begins(struct zk_handle *h, int rc)
{
	assert(h->magic == HANDLE_MAGIC);
	zk_out_minus_one(h);
	if (h->is_dead || atomic_load(&h->is_closing))
		return false;
	if (zk_is_session_gone(rc)) {
		zk_handle_lost(h, rc == ZSESSIONEXPIRED ? ZOO_EXPIRED_SESSION_STATE : rc == ZAUTHFAILED ? ZOO_AUTH_FAILED_STATE :
			       rc == ZK_LOGIN_DEMANDED ? rc : ZOO_CONNECTING_STATE);
		return false;
	}
	note_answer(h);
	return true;
}

enum znode_rc zk_rc_of(const struct zk_handle *h, int rc, char *text, size_t size, const char **rc_text)
{
	*rc_text = NULL;
	if (rc == ZOK)
		return ZNODE_OK;
	if (rc == ZNONODE)
		return ZNODE_ABSENT;
	*rc_text = text;
	if (rc == ZNOAUTH) {
		/* READ is the one right that anything here asks for. */
		zk_set_text(text, size, !h->zk->has_credentials ? "no permission: ZooKeeper's access list lacks the right r (read). Log in with --zk-auth" :
			    "no permission: the user in --zk-auth lacks the right r (read)");
		return ZNODE_NO_PERMISSION;
	}
	if (!str_printf(text, size, rc == ZBADARGUMENTS ? "the ZooKeeper client rejects this path" :
			"ZooKeeper answers \"%s\" (%d)", zerror(rc), rc))
		text[size - 1] = '\0';
	return ZNODE_FAILED;
}

/* ---- the root ---- */

static void root_tell(struct zk_handle *h, enum root_state state, const char *why)
{
	const char *chroot = h->zk->opt.connect.chroot;
	struct event *ev;

	if (h->root == state && (state == ROOT_PRESENT || h->root_len == h->prefix_len))
		return;
	h->root = state;
	h->root_len = h->prefix_len;
	ev = event_new(EV_ROOT, h->epoch, clock_mono(), clock_wall());
	ev->know = state == ROOT_PRESENT ? KNOW_PRESENT : state == ROOT_ABSENT ? KNOW_ABSENT : KNOW_UNREADABLE;
	if (state == ROOT_ABSENT)
		ev->name = mem_strndup(chroot, h->prefix_len);
	ev->why = mem_strdup_or_null(why);
	zk_emit(h->zk, ev);
	if (state == ROOT_PRESENT && h->watch == NULL)
		zk_reads_begin(h);
}

static void root_look(struct zk_handle *h, size_t known);

/* From 3.8 on a server shows the existence of a node only to those who may read it. What is below has its own rights, so Kafka's
 * clients don't mind, and neither do we: the reads themselves show what we may. */
static bool is_there(int rc)
{
	return rc == ZOK || rc == ZNOAUTH;
}

/* Whether Kafka is near is known now. */
static void root_searched(struct zk_handle *h, const char *text)
{
	h->is_root_reading = false;
	if (h->is_root_dirty)
		root_look(h, 0);
	else
		root_tell(h, h->searched_state, text);
}

/* There is no Kafka here: is it near? */
static void root_search(struct zk_handle *h, enum root_state state)
{
	h->searched_state = state;
	h->is_root_reading = true;
	if (!zk_near_begin(h, root_searched))
		root_searched(h, NULL);
}

static void on_brokers(int rc, const struct Stat *st, const void *data)
{
	struct zk_handle *h = (struct zk_handle *)(uintptr_t)data;

	pthread_mutex_lock(&h->turn);
	if (zk_answer_begins(h, rc)) {
		h->is_root_reading = false;
		if (rc == ZNONODE)
			root_search(h, ROOT_PRESENT);
		else
			root_tell(h, ROOT_PRESENT, NULL);
	}
	pthread_mutex_unlock(&h->turn);
}

/* The chroot is there. Is Kafka? */
static void root_found(struct zk_handle *h)
{
	char path[ZKCONNECT_CHROOT_MAX + sizeof("/brokers")];

	if (h->watch != NULL) { /* all of it is being read already */
		root_tell(h, ROOT_PRESENT, NULL);
		return;
	}
	str_printf(path, sizeof(path), "%s/brokers", h->zk->opt.connect.chroot);
	atomic_fetch_add(&h->out, 1);
	h->is_root_reading = true;
	if (zoo_aexists(h->zh, path, 0, on_brokers, h) == ZOK)
		return;
	h->is_root_reading = false;
	zk_out_minus_one(h);
	zk_handle_lost(h, ZOO_CONNECTING_STATE);
}

static void root_answered(struct zk_handle *h, int rc)
{
	const char *why;
	char text[120];

	if (!zk_answer_begins(h, rc))
		return;
	h->is_root_reading = false;
	if (h->is_root_dirty)
		root_look(h, 0);
	else if (is_there(rc) && h->zk->opt.connect.chroot[h->prefix_len] == '\0')
		root_found(h);
	else if (is_there(rc))
		root_look(h, h->prefix_len);
	else if (zk_rc_of(h, rc, text, sizeof(text), &why) == ZNODE_ABSENT)
		root_search(h, ROOT_ABSENT);
	else
		root_tell(h, ROOT_UNREADABLE, why);
}

static void on_root(int rc, const struct Stat *st, const void *data)
{
	struct zk_handle *h = (struct zk_handle *)(uintptr_t)data;

	pthread_mutex_lock(&h->turn);
	root_answered(h, rc);
	pthread_mutex_unlock(&h->turn);
}

/* Looks at the node after the first `known` bytes of the chroot, with a watch that fires when
 * the node comes or goes; then at the next node. Only one read is in flight, so prefix_len is that of its answer. */
static void root_look(struct zk_handle *h, size_t known)
{
	const char *chroot = h->zk->opt.connect.chroot;
	char prefix[ZKCONNECT_CHROOT_MAX];
	const char *why;
	char text[120];
	int rc;

	if (h->is_root_reading) {
		h->is_root_dirty = true;
		return;
	}
	h->is_root_dirty = false;
	h->prefix_len = known + 1 + strcspn(chroot + known + 1, "/");
	if (!str_copyn(prefix, sizeof(prefix), chroot, h->prefix_len))
		return;
	atomic_fetch_add(&h->out, 1);
	rc = zoo_awexists(h->zh, prefix, h->zk->opt.once ? NULL : zk_on_event, h, on_root, h);
	h->is_root_reading = rc == ZOK;
	if (rc == ZOK)
		return;
	zk_out_minus_one(h);
	if (rc != ZBADARGUMENTS) {
		zk_handle_lost(h, ZOO_CONNECTING_STATE);
		return;
	}
	zk_rc_of(h, rc, text, sizeof(text), &why);
	root_tell(h, ROOT_UNREADABLE, why);
}

/* ---- firings and session events ---- */

/* A watch fired at the server's `path`. */
static void handle_fired(struct zk_handle *h, const char *path)
{
	const char *chroot = h->zk->opt.connect.chroot;
	size_t len = strlen(path), root = strlen(chroot);

	if (len <= root && strncmp(chroot, path, len) == 0 && (chroot[len] == '/' || chroot[len] == '\0')) {
		root_look(h, 0);
	} else if (h->watch != NULL && strncmp(path, chroot, root) == 0 && path[root] == '/') {
		zk_reads_take_want(h);
		zk_watch_fired(h->watch, path + root);
		zk_reads_leave(h);
	}
}

/* 1 + the server we are connected to; 0 when it can't be told. Under the lock. */
static size_t server_of(struct zk *zk, zhandle_t *zh)
{
	struct sockaddr_storage sa;
	socklen_t len = sizeof(sa);
	char text[RESOLVE_TEXT_MAX];
	const struct resolve_addr *ad;

	memset(&sa, 0, sizeof(sa));
	/* The library says NULL on a read-only server, and what zoo_get_current_server says another thread of it may be writing. */
	if (zookeeper_get_connected_host(zh, (struct sockaddr *)&sa, &len) == NULL ||
	    !resolve_text((const struct sockaddr *)&sa, text))
		return zk->tried;
	ad = resolve_find(&zk->addrs, text);
	return ad != NULL ? 1 + ad->server : 0;
}

/* A session has a number and a time-out, and a server without quorum refuses who hasn't asked for one such. */
static bool is_zookeeper(const struct zk_handle *h, zhandle_t *zh, int state)
{
	int timeout = zoo_recv_timeout(zh);

	return zoo_client_id(zh)->client_id != 0 && timeout > 0 && timeout <= SESSION_TIMEOUT_MOST_MS &&
	       (state != ZOO_READONLY_STATE || h->with_readonly);
}

static void handle_stranger(struct zk_handle *h)
{
	struct zk *zk = h->zk;

	h->is_dead = true;
	pthread_mutex_lock(&zk->lock);
	if (zk->h == h && !zk->is_lost) {
		zk->is_lost = true;
		zk->stranger = zk->tried;
		zk_set_server(zk, zk->tried);
		zk_set_error(zk, CONN_CAUSE_OTHER_SERVICE, "is not a ZooKeeper server");
		zk->conn.tries++;
		zk->failures++;
		zk_tell_failure(zk);
		pthread_cond_signal(&zk->changed);
	}
	pthread_mutex_unlock(&zk->lock);
	log_put(LOG_WARN, "zk", "the peer is not a ZooKeeper server: the session is not used");
}

/* Before the owner may probe and anything is read. Nobody waits for the answer: the server refuses only what is no digest, by ending
 * the session (CONN_LOSS_AUTH); for a wrong password there is no permission. */
void zk_say_who(struct zk_handle *h, zhandle_t *zh)
{
	const struct secret *digest = h->zk->opt.digest;
	int rc = digest != NULL ? zoo_add_auth(zh, "digest", secret_reveal(digest), (int)digest->n, NULL, NULL) : ZOK;

	if (rc != ZOK)
		log_put(LOG_WARN, "zk", "can't send the credentials of --zk-auth: %s (%d)", zerror(rc), rc);
}

static void handle_up(struct zk_handle *h, zhandle_t *zh, int state)
{
	struct zk *zk = h->zk;

	h->zh = h->lanes[0].zh = zh;
	zk_say_who(h, zh);
	atomic_store(&h->timeout_ms, zoo_recv_timeout(zh));
	note_answer(h);
	pthread_mutex_lock(&zk->lock);
	h->is_up = true;
	zk->conn.state = CONN_UP;
	if (zk->relay)
		zk->conn.step = STEP_DONE;
	zk->conn.tries = 0;
	zk->conn.is_refused = false;
	zk->refused_since = (mono_ms){ 0 };
	zk->conn.readonly_server = state == ZOO_READONLY_STATE;
	zk->conn.latency = -1;
	zk->conn.session_timeout = zoo_recv_timeout(zh);
	zk->conn.session_id = zoo_client_id(zh)->client_id;
	zk_set_server(zk, server_of(zk, zh));
	zk_set_error(zk, CONN_CAUSE_OTHER, "");
	zk->is_taken = zk->awaits_watcher = false;
	zk->stranger = 0;
	log_put(LOG_INFO, "zk", "session 0x%llx up at %s%s, epoch %u", (unsigned long long)zk->conn.session_id, zk->conn.server,
		zk->conn.readonly_server ? " (read-only server)" : "", h->epoch);
	zk_tell_conn(zk);
	pthread_cond_signal(&zk->changed);
	pthread_mutex_unlock(&zk->lock);
	if (zk->opt.connect.chroot[0] == '\0')
		root_found(h);
	else
		root_look(h, 0);
}

static void take_event(struct zk_handle *h, zhandle_t *zh, int type, int state, const char *path)
{
	bool is_up = h->zh != NULL;

	if (h->is_dead || atomic_load(&h->is_closing))
		return;
	if (type != ZOO_SESSION_EVENT)
		handle_fired(h, path);
	else if (state != ZOO_CONNECTED_STATE && state != ZOO_READONLY_STATE)
		zk_handle_lost(h, state);
	else if (!is_up && !is_zookeeper(h, zh, state))
		handle_stranger(h);
	else if (!is_up)
		handle_up(h, zh, state);
}

void zk_on_event(zhandle_t *zh, int type, int state, const char *path, void *ctx)
{
	struct zk_handle *h = ctx;

	assert(h->magic == HANDLE_MAGIC);
	pthread_mutex_lock(&h->turn);
	take_event(h, zh, type, state, path);
	pthread_mutex_unlock(&h->turn);
}

/* ---- the probe ---- */

static void probe_answered(struct zk_handle *h, int rc)
{
	struct zk *zk = h->zk;

	atomic_store(&h->is_probing, false);
	if (!zk_answer_begins(h, rc))
		return;
	pthread_mutex_lock(&zk->lock);
	if (zk->h == h && !zk->is_lost) {
		zk->conn.latency = clock_mono().ms - atomic_load(&h->probe_at);
		zk_tell_conn(zk);
	}
	pthread_mutex_unlock(&zk->lock);
	if (h->watch != NULL) {
		zk_reads_take_want(h);
		zk_watch_tick(h->watch);
		zk_reads_leave(h);
	}
}

static void on_probe(int rc, const struct Stat *st, const void *data)
{
	struct zk_handle *h = (struct zk_handle *)(uintptr_t)data;

	pthread_mutex_lock(&h->turn);
	probe_answered(h, rc);
	pthread_mutex_unlock(&h->turn);
}

void zk_handle_probe(struct zk_handle *h)
{
	if (atomic_exchange(&h->is_probing, true))
		return;
	atomic_store(&h->probe_at, clock_mono().ms);
	atomic_fetch_add(&h->out, 1);
	if (zoo_aexists(h->owners_zh, "/", 0, on_probe, h) != ZOK) {
		atomic_store(&h->is_probing, false);
		atomic_fetch_sub(&h->out, 1);
	}
}
