/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Between sessions: how long to wait after a round through all servers that brought none, what is said meanwhile; and, while the session is with a
 * server that has lost its quorum, the search for one that has it.
 *
 * The library has a search of its own, which leaves a socket behind each time that it finds a server down (3.8.0, ping_rw_server).
 * With one address alone it asks the server that it is connected to, and leaves none. So a session on a read-only server has
 * one address, and the search is made here, with a session of the ordinary kind. Thread: owner.
 */
#include "zk_parts.h"

#include "base/log.h"
#include "base/str.h"
#include "io/clock.h"

enum {
	REFUSED_FOR_MS = 1000,   /* a server that is being restarted has a chance */
	TELL_PAUSE_MS = 1500,    /* a longer one is told */
	SEARCH_EVERY_MS = 15000, SEARCH_FOR_MS = 3000
};

/* ---- rounds ---- */

bool zk_round_failed(struct zk *zk, bool is_refused)
{
	mono_ms now = clock_mono();

	pthread_mutex_lock(&zk->lock);
	is_refused = is_refused || (zk->refusals > 0 && zk->refusals == zk->failures);
	if (!is_refused)
		zk->refused_since.ms = 0;
	else if (zk->refused_since.ms == 0)
		zk->refused_since = now;
	if (zk->conn.loss != CONN_LOSS_AUTH)
		zk->conn.is_refused = is_refused && mono_since(now, zk->refused_since) >= REFUSED_FOR_MS;
	if (zk->conn.is_refused)
		zk_tell_failure(zk);
	pthread_mutex_unlock(&zk->lock);
	return is_refused;
}

void zk_tell_pause(struct zk *zk, dur_ms d)
{
	struct conn_info *co = &zk->conn;
	char error[sizeof(co->error)];

	if (d < TELL_PAUSE_MS || zk->opt.once)
		return;
	pthread_mutex_lock(&zk->lock);
	if (str_printf(error, sizeof(error), "%s; next try in %lld s", co->error[0] ? co->error : "ends each session at once",
		       (long long)(d + 500) / 1000)) {
		zk_set_error(zk, co->cause, error);
		zk_tell_failure(zk);
	}
	pthread_mutex_unlock(&zk->lock);
}

/* ---- a server with a quorum ---- */

/* Thread: the completion thread of the search's own handle. */
static void on_event(zhandle_t *zh, int type, int state, const char *path, void *ctx)
{
	struct zk *zk = ctx;

	if (type != ZOO_SESSION_EVENT || state != ZOO_CONNECTED_STATE)
		return;
	pthread_mutex_lock(&zk->lock);
	zk->search.is_found = true;
	zk->search.due.ms = 0;
	pthread_cond_signal(&zk->changed);
	pthread_mutex_unlock(&zk->lock);
}

void zk_search_end(struct zk *zk)
{
	if (zk->search.zh != NULL)
		zookeeper_close(zk->search.zh);
	zk->search.zh = NULL;
	zk->search.due.ms = clock_mono().ms + SEARCH_EVERY_MS;
}

void zk_search_turn(struct zk_handle *h, const char *hosts)
{
	struct zk *zk = h->zk;
	bool is_found;

	if (zk->search.zh == NULL) {
		zk->search.is_found = false;
		zk->search.due.ms = clock_mono().ms + SEARCH_FOR_MS;
		zk->search.zh = zk_client_open(zk, hosts, on_event, zk, 0, zk_on_other_log);
		if (zk->search.zh == NULL)
			zk_search_end(zk);
		return;
	}
	pthread_mutex_lock(&zk->lock);
	is_found = zk->search.is_found;
	pthread_mutex_unlock(&zk->lock);
	zk_search_end(zk);
	if (!is_found)
		return;
	log_put(LOG_INFO, "zk", "another server has a quorum: the session with the read-only server ends");
	pthread_mutex_lock(&h->turn);
	zk_handle_lost(h, ZOO_CONNECTING_STATE);
	pthread_mutex_unlock(&h->turn);
}
